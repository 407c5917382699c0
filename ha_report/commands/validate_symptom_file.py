"""Validates a symptom file: its structure, examples, near misses, placeholders and the speed of its regexes."""

from collections.abc import Iterator
from dataclasses import fields
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.advice.symptom_steps import command_of
from ha_report.diagnosis.causes.row_causes import match_candidate
from ha_report.diagnosis.engine import rules
from ha_report.diagnosis.messages.daemon_problems import symptom_of
from ha_report.diagnosis.probes.row_tests import TESTS
from ha_report.diagnosis.symptom_match import symptom_in_messages
from ha_report.knowledge.base import active_site, built_in_symptoms
from ha_report.knowledge.model import Symptom
from ha_report.knowledge.row_steps import Advice, RowStep
from ha_report.knowledge.schema import KeyPath, did_you_mean
from ha_report.knowledge.site import using_files
from ha_report.knowledge.slow_expressions import find_slow_line
from ha_report.knowledge.symptom_file import Remark, SymptomFile
from ha_report.knowledge.templates import fill_template
from parsers.logs.line_headers import LineReader
from parsers.logs.message_matching import anchors_of

# The placeholders that a symptom's texts can use in addition to the groups of its regex.
AGENT_PLACEHOLDERS = frozenset("resource node nodes operation agent agent_type plug sid time_us users".split())
DAEMON_PLACEHOLDERS = frozenset("node writer time disk watchdog".split())
EVENT_PLACEHOLDERS = frozenset("writer node resource operation value reason status".split())
_PLACEHOLDER = lazy_compile(r"\{(\w+)[|}]")
_GROUP_NUMBER = lazy_compile(r"_\d+$")


class SymptomFileCheck(NamedTuple):
    """The result of validating a symptom file."""

    mistakes: list[Remark]
    notes: list[Remark]  # surprising things that may be intended
    rows: int = 0


def check(file: SymptomFile, *, speed: bool = True) -> SymptomFileCheck:
    """Validate a file together with the symptoms in use; `speed` also times its regexes on long lines."""
    if mistakes := file.mistakes():
        return SymptomFileCheck(mistakes, [])
    result = SymptomFileCheck([], [], len(file.symptoms))
    with using_files(() if file.is_built_in else (*active_site().files, (file.name, file.data))):
        for number, row in enumerate(file.symptoms):
            errors = [*_slow_regex_errors(row)] if speed else []
            errors = errors or [
                *_id_errors(row, built_in=file.is_built_in),
                *_example_errors(row),
                *_placeholder_errors(row),
            ]
            notes = () if file.is_built_in else _notes(row)
            for remarks, messages in ((result.mistakes, errors), (result.notes, notes)):
                remarks.extend(
                    file.remark(("symptom", number, *key_path), f"{row.id}: {words}") for key_path, words in messages
                )
    return result


def _slow_regex_errors(row: Symptom) -> Iterator[tuple[KeyPath, str]]:
    if row.regex and (line := find_slow_line(row.pattern, row.examples)) is not None:
        yield ("regex",), f"regex takes too long for a long line like {line!r}; avoid repetitions that overlap"
    for number, candidate in enumerate(row.candidates):
        if candidate.words and (line := find_slow_line(candidate.pattern, [candidate.example])) is not None:
            yield ("candidates", number, "words"), f"words takes too long for a long line like {line!r}"


def _id_errors(row: Symptom, *, built_in: bool) -> Iterator[tuple[KeyPath, str]]:
    if any(rule.id == row.id for rule in rules()):
        yield ("id",), "a rule has this name"
    if row.event and not anchors_of(row.event):
        yield ("event",), f"no message makes an event {row.event}"
    if built_in and not any(
        other.id == row.id and _indexed_fields(other) == _indexed_fields(row) for other in built_in_symptoms()
    ):
        yield (), "the index has another version of this row: run make knowledge"


def _indexed_fields(row: Symptom) -> list[object]:
    return [getattr(row, field.name) for field in fields(row) if field.name not in ("file", "table")]


def _example_errors(row: Symptom) -> Iterator[tuple[KeyPath, str]]:
    for number, line in enumerate(row.examples):
        if (matched_id := _matching_symptom_id(row, line)) != row.id:
            yield ("examples", number), _mismatch_reason(row, line, matched_id)
    for number, line in enumerate(row.near_misses):
        if _matching_symptom_id(row, line) == row.id:
            yield ("near_misses", number), "the row matches this near miss"
    for number, candidate in enumerate(row.candidates):
        first = next(
            (other for other in row.candidates if other.words and match_candidate(other, [candidate.example])[0].holds),
            None,
        )
        if candidate.words and first is not candidate:
            why = f"the candidate {first.say or first.words!r} comes first for" if first else "words does not match"
            yield ("candidates", number, "example"), f"{why} this example"


def _matching_symptom_id(row: Symptom, line: str) -> str | None:
    """Return the id of the symptom that matches `line`, assuming the agent, operation and exit code of `row`."""
    if row.agents:
        operation, rc = next(iter(row.operations), None), next(iter(row.rcs), None)
        texts = [LineReader().read(line).message, line]
        agent_match = symptom_in_messages(row.agents[0].replace("*", "x"), texts, operation, rc)
        return agent_match.symptom.id if agent_match else None
    parsed = LineReader().read(line)
    match = symptom_of(parsed.program, parsed.message)
    return match[0].id if match else None


def _mismatch_reason(row: Symptom, line: str, matched_id: str | None) -> str:
    parsed = LineReader().read(line)
    if not (row.search(parsed.message) or (row.agents and row.search(line))):
        return f"regex does not match the message of this example, {parsed.message!r}"
    if row.programs and parsed.program not in (None, *row.programs):
        return f"this example is a line of {parsed.program}, which is not in programs"
    if matched_id:
        return f"the row {matched_id} comes first for this example"
    return "the row is not found in this example"


def _placeholder_errors(row: Symptom) -> Iterator[tuple[KeyPath, str]]:
    for key_path, text in _texts(row):
        placeholders = dict.fromkeys(_known_placeholders(row, key_path), "x")
        names = _PLACEHOLDER.findall(text)
        if text in row.sentences and "{" in (fill_template(text, dict.fromkeys(names, "x")) or ""):
            yield key_path, "a { does not begin a name such as {node} or {node|the node}"
        elif (
            not row.agents and fill_template(text, placeholders) is None
        ):  # an agent's row also has the resource's parameters
            name = next(name for name in names if name not in placeholders)
            yield key_path, f"nothing fills {{{name}}}{did_you_mean(name, [*placeholders])}"


def _notes(row: Symptom) -> Iterator[tuple[KeyPath, str]]:
    if any(other.id == row.id for other in built_in_symptoms()):
        yield ("id",), "replaces the built-in row with this id"
    noted: set[str] = set()
    if not row.agents:
        return
    for key_path, text in _texts(row):
        placeholders = _known_placeholders(row, key_path)
        for name in (name for name in _PLACEHOLDER.findall(text) if name not in placeholders | noted):
            yield key_path, f"{{{name}}} is taken for a parameter of the resource{did_you_mean(name, [*placeholders])}"
            noted.add(name)


def _known_placeholders(row: Symptom, key_path: KeyPath) -> set[str]:
    """Return the placeholders available to a text; a candidate's texts can also use the values that confirmed it."""
    groups = {*row.pattern.groupindex, *(["subject"] if row.subject else [])}
    if len(key_path) > 2 and isinstance(key_path[1], int) and key_path[2] in ("title", "cause", "fix"):  # noqa: PLR2004
        candidate = row.candidates[key_path[1]]
        groups |= {*candidate.pattern.groupindex, *(TESTS[candidate.test].names if candidate.test else ())}
    if row.agents:
        return {*AGENT_PLACEHOLDERS, *(_GROUP_NUMBER.sub("", group) for group in groups)}
    if row.programs:
        return {*DAEMON_PLACEHOLDERS, *groups, *(["peer"] if "nodeid" in groups else [])}
    return {*EVENT_PLACEHOLDERS, *groups}


def _texts(row: Symptom) -> Iterator[tuple[KeyPath, str]]:
    yield from ((("title",), row.title), (("cause",), row.cause))
    for key, steps in (("remedy", row.remedy), ("verify", row.verify)):
        yield from (((key, number), text) for number, text in enumerate(_entry_texts(steps)))
    for index, candidate in enumerate(row.candidates):
        yield from ((("candidates", index, key), getattr(candidate, key)) for key in ("say", "title", "cause"))
        for key, steps in (("fix", candidate.fix), ("check", candidate.check)):
            yield from ((("candidates", index, key, number), text) for number, text in enumerate(_entry_texts(steps)))


def _entry_texts(steps: tuple[RowStep, ...]) -> Iterator[str]:
    """Yield the templates of each item of the list from which the steps were read."""
    for step in steps:
        if step.sentence:
            yield step.sentence
        for entry in step.commands:
            text = " ".join(entry.arguments) if isinstance(entry, Advice) else command_of(entry).template
            yield f"{text} {{{entry.on}}}" if isinstance(entry.on, str) else text
