"""Reads a file of symptoms that may have mistakes, and finds those that would keep its rows from working."""

import re
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.files.safe_regex import always_has, from_run_start, needed, when_used
from ha_report.knowledge.base import commands
from ha_report.knowledge.model import INDEXED, Symptom, symptom_from
from ha_report.knowledge.schema import Place, departures, suggestion
from ha_report.knowledge.toml_files import DATA, Table, parsed, rows_in, shared_candidates

# The functions of `ha_report.diagnosis.advice` that a site's rows may name, with their arguments.
ADVICE = {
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
_CHANGING = ("cleanup", "delete_parameter", "set_meta", "set_parameter", "start_cluster", "validate")
_OF_MESSAGES = (
    "regex anchors examples near_misses confidence stated_in test verify versions references candidates subject"
)
# The kinds of rows, by the key that makes one, with the keys that not all kinds have.
_KEYS = {
    "agents": frozenset(
        f"{_OF_MESSAGES} operations rcs system_log waits time_helps in_use error_class similar changed_by".split()
    ),
    "programs": frozenset(
        f"{_OF_MESSAGES} severity down follows least expected_near lasting departure needs_network".split()
    ),
    "event": frozenset("severity candidates values beside_status succeeded of_itself".split()),
}
_SHORTEST_ANCHOR = 3
_LINE_END = when_used(r"\r\r?\n|\r|\n")  # terminals and transfers leave carriage returns that TOML does not allow
_FENCE = when_used(r"\s*(?:`{3,}|~{3,})\w*\s*")
_ROW = when_used(r"\s*\[\[\s*symptom\s*\]\]")
_CANDIDATE = when_used(r"\s*\[\[\s*symptom\.candidates\s*\]\]")
_POSITION = when_used(r" \(at (?:line (\d+), column \d+|end of document)\)$")
_QUOTED = when_used(r"""\\.|'([^']*)'|"((?:[^"\\]|\\.)*)"|`([^`]*)`""")
_NAME = when_used(r"\{\w+[|}]")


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
        return _without_fence(_LINE_END.split(self.data.decode("utf-8-sig")))

    @cached_property
    def _content(self) -> dict[str, Any]:
        return parsed("\n".join(self._lines))

    @cached_property
    def symptoms(self) -> tuple[Symptom, ...]:
        """Its rows; only for a file without mistakes."""
        rows = ({"file": self.name, "anchors": _anchors(row), **row} for row in rows_in(self._content))
        return tuple(symptom_from({key: row[key] for key in row.keys() & INDEXED}, row) for row in rows)

    def mistakes(self) -> list[Remark]:
        """Return what keeps it from being used."""
        try:
            found = [*departures(self._content)] or [*self._in_rows()]
        except UnicodeDecodeError as problem:
            return [Remark(self.name, self.data.count(b"\n", 0, problem.start) + 1, "this is not UTF-8")]
        except (ValueError, RecursionError) as problem:
            return [self._not_toml(str(problem))]
        return [self.remark(place, words) for place, words in found]

    def _not_toml(self, problem: str) -> Remark:
        at = _POSITION.search(problem)
        line = int(at[1]) if at and at[1] else len(self.data.splitlines())
        fence = next((number for number, text in enumerate(self._lines, 1) if _FENCE.fullmatch(text)), None)
        if fence is not None and (fence == line or not any(map(_ROW.match, self._lines[:fence]))):
            return Remark(self.name, fence, "this is Markdown: keep only the TOML inside its code fences")
        return Remark(self.name, line, f"this is not TOML: {_POSITION.sub('', problem)}")

    def _in_rows(self) -> Iterator[tuple[Place, str]]:
        ids: set[str] = set()
        for number, row in enumerate(rows_in(self._content)):
            found = [*_in_keys(row)] or [
                *_in_expressions(row),
                *_in_steps(row, ("remedy", "verify"), any_advice=self.is_built_in),
                *_in_candidates(row, any_advice=self.is_built_in),
            ]
            found += [(("id",), f"an earlier row has the id {row['id']}, too")] if row["id"] in ids else []
            yield from ((("symptom", number, *place), words) for place, words in found)
            ids.add(row["id"])

    def remark(self, place: Place, words: str) -> Remark:
        """Return a remark on a value, with the nearest line that can be found: TOML's parser keeps no positions."""
        lines, at, end = self._lines, 0, len(self._lines)
        if place[:1] == ("symptom",) and len(place) > 1 and isinstance(place[1], int) and place[1] < len(self._rows):
            (at, end), within = (*self._rows, end)[place[1] : place[1] + 2], place[2:]
        else:
            within = place
        if within[:1] == ("candidates",) and len(within) > 1 and isinstance(within[1], int):
            heads = [number for number in range(at, end) if _CANDIDATE.match(lines[number])]
            if within[1] < len(heads):
                (at, end), within = (*heads, end)[within[1] : within[1] + 2], within[2:]
        if within:
            key = re.compile(rf"\s*(?:\[+\s*)?{re.escape(str(within[0]))}\s*[=\]]")
            at = next((number for number in range(at, end) if key.match(lines[number])), at)
        if len(within) > 1 and isinstance(within[1], int) and lines[at].partition("#")[0].rstrip().endswith("["):
            items = [number for number in range(at + 1, end) if lines[number].partition("#")[0].strip()]
            at = items[within[1]] if within[1] < len(items) else at  # right if each item has a line of its own
        return Remark(self.name, at + 1, words)

    @cached_property
    def _rows(self) -> list[int]:
        return [number for number, line in enumerate(self._lines) if _ROW.match(line)]


def _without_fence(lines: list[str]) -> list[str]:
    """Return the lines with blanks for a Markdown fence around all of them, as it is copied from a wiki or a chat."""
    filled = [number for number, line in enumerate(lines) if line.strip()]
    fences = [number for number in filled if _FENCE.fullmatch(lines[number])]
    if fences != filled[:1] + filled[-1:]:
        return lines
    return ["" if number in fences else line for number, line in enumerate(lines)]


def _anchors(row: Table) -> list[str]:
    return row.get("anchors") or ([*needed(row["regex"])] if "regex" in row else [])


def _in_keys(row: Table) -> Iterator[tuple[Place, str]]:
    kinds = [kind for kind in _KEYS if kind in row]
    if len(kinds) != 1:
        yield (), "a row needs either agents or programs"
        return
    for key in row:
        if key not in _KEYS[kinds[0]] and any(key in keys for keys in _KEYS.values()):
            yield (key,), f"{key} has no meaning in a row with {kinds[0]}"
        elif "\\x00" in repr(row[key]).replace("\\\\", ""):
            yield (key,), f"{key} has a NUL character"
    yield from (((), f"{key} is missing") for key in ("regex", "examples") if key in _KEYS[kinds[0]] - row.keys())


def _in_expressions(row: Table) -> Iterator[tuple[Place, str]]:
    for key in ("system_log", "similar", "changed_by", "regex"):
        try:
            re.compile(row.get(key, ""))
            groups = re.compile(from_run_start(row.get(key, ""))).groupindex
        except (re.error, OverflowError, FutureWarning) as problem:
            yield (key,), f"{key} is not a regular expression: {problem}"
            return
    if "stated_in" in row and row["stated_in"] not in groups:
        yield ("stated_in",), f"regex has no group {row['stated_in']}"
    anchors = _anchors(row)
    if "anchors" in row and not always_has(row["regex"], anchors):
        yield ("anchors",), "regex can match a message that has none of the anchors"
    elif any(len(anchor) < _SHORTEST_ANCHOR for anchor in anchors):
        yield ("regex",), "each alternative of regex needs literal text outside groups, without (?i); or give anchors"


def _in_candidates(row: Table, *, any_advice: bool) -> Iterator[tuple[Place, str]]:
    written = row.get("candidates", ())
    if isinstance(written, str):
        if written not in shared_candidates():
            yield ("candidates",), f"the built-in lists of candidates are: {', '.join(shared_candidates())}"
        return
    for number, candidate in enumerate(written):
        found = [*_in_candidate(candidate), *_in_steps(candidate, ("fix", "check"), any_advice=any_advice)]
        yield from ((("candidates", number, *place), words) for place, words in found)


def _in_candidate(candidate: Table) -> Iterator[tuple[Place, str]]:
    try:
        re.compile(candidate.get("words", ""))
        re.compile(from_run_start(candidate.get("words", "")))
    except (re.error, OverflowError, FutureWarning) as problem:
        yield ("words",), f"words is not a regular expression: {problem}"
    deciders = candidate.keys() & {"words", "test"}
    if len(deciders) > 1:
        yield ("test",), "a candidate has either words or a test"
    elif not deciders:
        yield from (((key,), f"{key} needs words or a test") for key in ("title", "cause", "fix") if key in candidate)
    for number, step in enumerate(candidate.get("check", ())):
        if not isinstance(step, str) and _changes(step):
            yield ("check", number), "a check must only read: its cause is not confirmed"


def _changes(step: Table) -> bool:
    if "advice" in step:
        return step["advice"] in _CHANGING
    known = commands().get(step.get("run", ""))
    return bool((known.effect if known else step.get("effect", "reads")) != "reads")


def _in_steps(row: Table, keys: tuple[str, ...], *, any_advice: bool) -> Iterator[tuple[Place, str]]:
    for key in keys:
        for number, step in enumerate(row.get(key, ())):
            if (words := _in_step(step, any_advice=any_advice)) is not None:
                yield (key, number), words


def _in_step(step: str | Table, *, any_advice: bool) -> str | None:
    if isinstance(step, str):
        return 'write a command as { command = "...", effect = "..." }' if step.startswith("$ ") else None
    if len(step.keys() & {"command", "run", "advice"}) != 1:
        return "a step needs one of command, run and advice"
    if "run" in step and step["run"] not in commands():
        return f"{step['run']!r} is not a built-in command{suggestion(step['run'], [*commands()])}"
    if "advice" in step and not any_advice:
        if step["advice"] not in ADVICE:
            return f"advice must be one of {', '.join(ADVICE)}"
        if len(step.get("arguments", ())) != len(wanted := ADVICE[step["advice"]]):
            return f"the arguments of {step['advice']} are: {', '.join(wanted) or 'none'}"
    if any(_NAME.search("".join(parts)) for parts in _QUOTED.findall(step.get("command", ""))):
        return "a {name} in a command must not be inside quotes: its value comes from a log, and gets its own quotes"
    return None
