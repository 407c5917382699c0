"""Reads and validates a TOML file of symptoms."""

import re
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.common.safe_regex import always_contains, anchor_leading_runs, lazy_compile, required_literals
from ha_report.knowledge.base import commands
from ha_report.knowledge.model import INDEXED_KEYS, Symptom, symptom_from
from ha_report.knowledge.row_steps import COMMAND_KEYS, SENTENCE_KEYS
from ha_report.knowledge.schema import KeyPath, did_you_mean, schema_violations
from ha_report.knowledge.toml_files import DATA, Table, parse_toml, rows_in, shared_candidates, with_class_texts

# The functions of `ha_report.diagnosis.advice` that a site's rows may name, with their arguments.
SITE_ADVICE_FUNCTIONS = {
    "agent_log": ("resource",),
    "cleanup": ("resource", "node"),
    "constraints_of": ("resource",),
    "delete_parameter": ("resource", "name"),
    "fencing_history": (),
    "locate": ("resource",),
    "set_meta": ("resource", "name", "value"),
    "set_parameter": ("resource", "name", "value"),
    "show_configuration": (),
    "show_resource": ("resource",),
    "start_cluster": (),
    "validate": ("resource",),
    "watch": (),
}
_MODIFYING_ADVICE = ("cleanup", "delete_parameter", "set_meta", "set_parameter", "start_cluster", "validate")
_MESSAGE_KEYS = (
    "regex anchors examples near_misses confidence stated_in test verify versions references candidates subject"
)
# The key that defines each kind of symptom, and the further keys that this kind allows.
_KEYS_BY_KIND = {
    "agents": frozenset(
        f"{_MESSAGE_KEYS} operations rcs system_log waits time_helps in_use error_class defect similar changed_by explained_by".split()
    ),
    "programs": frozenset(
        f"{_MESSAGE_KEYS} severity down follows least expected_near lasting departure needs_network".split()
    ),
    "event": frozenset("severity candidates values beside_status succeeded of_itself".split()),
}
_SHORTEST_ANCHOR = 3
_LINE_END = lazy_compile(r"\r\r?\n|\r|\n")  # terminals and transfers leave carriage returns that TOML does not allow
_CODE_FENCE = lazy_compile(r"\s*(?:`{3,}|~{3,})\w*\s*")
_ROW_HEADER = lazy_compile(r"\s*\[\[\s*symptom\s*\]\]")
_CANDIDATE_HEADER = lazy_compile(r"\s*\[\[\s*symptom\.candidates\s*\]\]")
_POSITION = lazy_compile(r" \(at (?:line (\d+), column \d+|end of document)\)$")
_QUOTED = lazy_compile(r"""\\.|'([^']*)'|"((?:[^"\\]|\\.)*)"|`([^`]*)`""")
_PLACEHOLDER = lazy_compile(r"\{\w+[|}]")


class Remark(NamedTuple):
    """A mistake in a file, or something else that its author should know."""

    file: str
    line: int
    words: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: {self.words}"


class SymptomFile:
    """A TOML file with symptoms."""

    def __init__(self, name: str, data: bytes) -> None:
        self.name, self.data = name, data

    @cached_property
    def is_built_in(self) -> bool:
        """Whether it is a file of `data/`."""
        return Path(self.name).resolve().is_relative_to(DATA.resolve())

    @cached_property
    def _lines(self) -> list[str]:
        return _without_code_fence(_LINE_END.split(self.data.decode("utf-8-sig")))

    @cached_property
    def _content(self) -> dict[str, Any]:
        return parse_toml("\n".join(self._lines))

    @cached_property
    def symptoms(self) -> tuple[Symptom, ...]:
        """Its rows; only for a file without mistakes."""
        rows = (
            {"file": self.name, "anchors": _anchors(row), **with_class_texts(row)} for row in rows_in(self._content)
        )
        defaults = {"warns_of_data": not self.is_built_in}  # nothing else tells whether a site's cause does
        return tuple(symptom_from(defaults | {key: row[key] for key in row.keys() & INDEXED_KEYS}, row) for row in rows)

    def mistakes(self) -> list[Remark]:
        """Return the mistakes that make the file unusable."""
        try:
            errors = [*schema_violations(self._content)] or [*self._row_mistakes()]
        except UnicodeDecodeError as problem:
            return [Remark(self.name, self.data.count(b"\n", 0, problem.start) + 1, "this is not UTF-8")]
        except (ValueError, RecursionError) as problem:
            return [self._syntax_error_remark(str(problem))]
        return [self.remark(key_path, message) for key_path, message in errors]

    def _syntax_error_remark(self, problem: str) -> Remark:
        position = _POSITION.search(problem)
        line = int(position[1]) if position and position[1] else len(self.data.splitlines())
        fence = next((number for number, text in enumerate(self._lines, 1) if _CODE_FENCE.fullmatch(text)), None)
        if fence is not None and (fence == line or not any(map(_ROW_HEADER.match, self._lines[:fence]))):
            return Remark(self.name, fence, "this is Markdown: keep only the TOML inside its code fences")
        return Remark(self.name, line, f"this is not TOML: {_POSITION.sub('', problem)}")

    def _row_mistakes(self) -> Iterator[tuple[KeyPath, str]]:
        ids: set[str] = set()
        for number, row in enumerate(rows_in(self._content)):
            errors = [*_key_mistakes(row)] or [
                *_regex_mistakes(row),
                *_step_list_mistakes(row, ("remedy", "verify"), allow_any_advice=self.is_built_in),
                *_candidate_list_mistakes(row, allow_any_advice=self.is_built_in),
            ]
            if row["id"] in ids:
                errors.append((("id",), f"an earlier row has the id {row['id']}, too"))
            yield from ((("symptom", number, *key_path), message) for key_path, message in errors)
            ids.add(row["id"])

    def remark(self, key_path: KeyPath, message: str) -> Remark:
        """Return a remark on a value, with the nearest line that can be found: TOML's parser keeps no positions."""
        lines, index, end = self._lines, 0, len(self._lines)
        if (
            key_path[:1] == ("symptom",)
            and len(key_path) > 1
            and isinstance(key_path[1], int)
            and key_path[1] < len(self._row_starts)
        ):
            (index, end), inner_path = (*self._row_starts, end)[key_path[1] : key_path[1] + 2], key_path[2:]
        else:
            inner_path = key_path
        if inner_path[:1] == ("candidates",) and len(inner_path) > 1 and isinstance(inner_path[1], int):
            heads = [number for number in range(index, end) if _CANDIDATE_HEADER.match(lines[number])]
            if inner_path[1] < len(heads):
                (index, end), inner_path = (*heads, end)[inner_path[1] : inner_path[1] + 2], inner_path[2:]
        if inner_path:
            key = re.compile(rf"\s*(?:\[+\s*)?{re.escape(str(inner_path[0]))}\s*[=\]]")
            index = next((number for number in range(index, end) if key.match(lines[number])), index)
        if (
            len(inner_path) > 1
            and isinstance(inner_path[1], int)
            and lines[index].partition("#")[0].rstrip().endswith("[")
        ):
            items = [number for number in range(index + 1, end) if lines[number].partition("#")[0].strip()]
            index = (
                items[inner_path[1]] if inner_path[1] < len(items) else index
            )  # right if each item has a line of its own
        return Remark(self.name, index + 1, message)

    @cached_property
    def _row_starts(self) -> list[int]:
        return [number for number, line in enumerate(self._lines) if _ROW_HEADER.match(line)]


def _without_code_fence(lines: list[str]) -> list[str]:
    """Blank out a Markdown code fence around the whole text, as left by copying from a wiki or a chat."""
    non_empty = [number for number, line in enumerate(lines) if line.strip()]
    fences = [number for number in non_empty if _CODE_FENCE.fullmatch(lines[number])]
    if fences != non_empty[:1] + non_empty[-1:]:
        return lines
    return ["" if number in fences else line for number, line in enumerate(lines)]


def _anchors(row: Table) -> list[str]:
    return row.get("anchors") or ([*required_literals(row["regex"])] if "regex" in row else [])


def _key_mistakes(row: Table) -> Iterator[tuple[KeyPath, str]]:
    kinds = [kind for kind in _KEYS_BY_KIND if kind in row]
    if len(kinds) != 1:
        yield (), "a row needs either agents or programs"
        return
    for key in row:
        if key not in _KEYS_BY_KIND[kinds[0]] and any(key in keys for keys in _KEYS_BY_KIND.values()):
            yield (key,), f"{key} has no meaning in a row with {kinds[0]}"
        elif "\\x00" in repr(row[key]).replace("\\\\", ""):
            yield (key,), f"{key} has a NUL character"
    yield from (
        ((), f"{key} is missing") for key in ("regex", "examples") if key in _KEYS_BY_KIND[kinds[0]] - row.keys()
    )


def _regex_mistakes(row: Table) -> Iterator[tuple[KeyPath, str]]:
    for key in ("system_log", "similar", "changed_by", "regex"):
        try:
            re.compile(row.get(key, ""))
            groups = re.compile(anchor_leading_runs(row.get(key, ""))).groupindex
        except (re.error, OverflowError, FutureWarning) as problem:
            yield (key,), f"{key} is not a regular expression: {problem}"
            return
    if "stated_in" in row and row["stated_in"] not in groups:
        yield ("stated_in",), f"regex has no group {row['stated_in']}"
    anchors = _anchors(row)
    if "anchors" in row and not always_contains(row["regex"], anchors):
        yield ("anchors",), "regex can match a message that has none of the anchors"
    elif any(len(anchor) < _SHORTEST_ANCHOR for anchor in anchors):
        yield ("regex",), "each alternative of regex needs literal text outside groups, without (?i); or give anchors"


def _candidate_list_mistakes(row: Table, *, allow_any_advice: bool) -> Iterator[tuple[KeyPath, str]]:
    candidates = row.get("candidates", ())
    if isinstance(candidates, str):
        if candidates not in shared_candidates():
            yield ("candidates",), f"the built-in lists of candidates are: {', '.join(shared_candidates())}"
        return
    for number, candidate in enumerate(candidates):
        errors = [
            *_candidate_mistakes(candidate),
            *_step_list_mistakes(candidate, ("fix", "check"), allow_any_advice=allow_any_advice),
        ]
        yield from ((("candidates", number, *key_path), message) for key_path, message in errors)


def _candidate_mistakes(candidate: Table) -> Iterator[tuple[KeyPath, str]]:
    try:
        re.compile(candidate.get("words", ""))
        re.compile(anchor_leading_runs(candidate.get("words", "")))
    except (re.error, OverflowError, FutureWarning) as problem:
        yield ("words",), f"words is not a regular expression: {problem}"
    if not any(keys <= candidate.keys() for keys in ({"say"}, {"words", "cause"}, {"test", "title"})):
        yield (), "say is missing"
    deciders = candidate.keys() & {"words", "test"}
    if len(deciders) > 1:
        yield ("test",), "a candidate has either words or a test"
    elif not deciders:
        yield from (((key,), f"{key} needs words or a test") for key in ("title", "cause", "fix") if key in candidate)
    for number, step in enumerate(candidate.get("check", ())):
        if not isinstance(step, str) and _is_modifying(step):
            yield ("check", number), "a check must only read: its cause is not confirmed"


def _is_modifying(step: Table) -> bool:
    if "advice" in step:
        return step["advice"] in _MODIFYING_ADVICE
    command = commands().get(step.get("run", ""))
    return bool((command.effect if command else step.get("effect", "reads")) != "reads")


def _step_list_mistakes(row: Table, keys: tuple[str, ...], *, allow_any_advice: bool) -> Iterator[tuple[KeyPath, str]]:
    for key in keys:
        for number, step in enumerate(row.get(key, ())):
            if (message := _step_mistake(step, allow_any_advice=allow_any_advice)) is not None:
                yield (key, number), message
            elif number == 0 and not isinstance(step, str) and "or" in step:
                yield (key, number), "an alternative needs a step before it"


def _step_mistake(step: str | Table, *, allow_any_advice: bool) -> str | None:
    if isinstance(step, str):
        if not step.startswith("$ "):
            return None
        return 'write a command as { command = "...", effect = "..." }'
    if role := next((key for key in SENTENCE_KEYS if key in step), None):
        if len(step) > 1:
            return f"{role} takes no other key: its commands follow it in the list"
        return _step_mistake(step[role], allow_any_advice=allow_any_advice)
    return _command_mistake(step, allow_any_advice=allow_any_advice)


def _command_mistake(step: Table, *, allow_any_advice: bool) -> str | None:
    if len(step.keys() & COMMAND_KEYS) != 1:
        return "a step needs one of command, run and advice"
    if "run" in step and step["run"] not in commands():
        return f"{step['run']!r} is not a built-in command{did_you_mean(step['run'], [*commands()])}"
    if "advice" in step and not allow_any_advice:
        if step["advice"] not in SITE_ADVICE_FUNCTIONS:
            return f"advice must be one of {', '.join(SITE_ADVICE_FUNCTIONS)}"
        if len(step.get("arguments", ())) != len(wanted := SITE_ADVICE_FUNCTIONS[step["advice"]]):
            return f"the arguments of {step['advice']} are: {', '.join(wanted) or 'none'}"
    if any(_PLACEHOLDER.search("".join(parts)) for parts in _QUOTED.findall(step.get("command", ""))):
        return "a {name} in a command must not be inside quotes: its value comes from a log, and gets its own quotes"
    return None
