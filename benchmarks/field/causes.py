"""Compares report.json with the `expect.json` of a case, which tests/README.md describes."""

import json
import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks.field.cases import Program, input_of
from benchmarks.field.verdict import RIGHT, Verdict

Json = dict[str, Any]


class Label(NamedTuple):
    """The contents of an `expect.json`."""

    cause: str
    first: Sequence[str] = ()
    also: Sequence[str] = ()
    never: Sequence[str] = ()
    up: Sequence[str] = ()
    down: Sequence[str] = ()
    not_lost: Sequence[str] = ()
    quiet: bool = False
    known: bool = True
    options: Sequence[str] = ()
    at: str = ""  # for people, like the cause
    label: str = ""  # who labelled it


def score(program: Program, case: Path) -> Verdict:
    """Report on a case, and judge the report."""
    label = Label(**json.loads((case / "expect.json").read_bytes()))
    with input_of(case) as folder:
        text = program.analyze(folder, "report.json", label.options).text
    return judge(label, json.loads(text) if text else None)


def judge(label: Label, report: Json | None) -> Verdict:
    """Return the verdict on a report, or on the lack of one."""
    if report is None:
        return Verdict("missed", "no report")
    if false := list(_false_statements(label, report)):
        return Verdict("wrong", "; ".join(false))
    if lacking := list(_omissions(label, report)):
        return Verdict("missed", "; ".join(lacking))
    return RIGHT


def _false_statements(label: Label, report: Json) -> Iterator[str]:
    findings, errors = report["findings"], _errors(report)
    text = _text_of(findings, "title", "cause", "remedy", "verify")
    for pattern in label.never:
        if found := re.search(pattern, text, re.IGNORECASE):
            yield f"says {found[0]!r}"
    for name in _matching(label.up, _outages(report)):
        yield f"{name} is not down"
    lost = [node["node"] for node in report["state"]["nodes_down"] if node["lost"]]
    for name in _matching(label.not_lost, lost):
        yield f"{name} is not lost"
    if not errors:
        return
    if label.quiet:
        yield f"false alarm: {errors[0]['title']}"
    if not label.known and errors[0] is findings[0] and errors[0]["confidence"] == "certain":
        yield "certain of what the files do not tell"


def _omissions(label: Label, report: Json) -> Iterator[str]:
    for patterns, findings in ((label.first, report["findings"][:1]), (label.also, _errors(report))):
        text = _text_of(findings, "title", "cause")
        for pattern in patterns:
            if not re.search(pattern, text, re.IGNORECASE):
                yield f"lacks {pattern!r}"
    for pattern in label.down:
        if not _matching([pattern], _outages(report)):
            yield f"{pattern!r} is not among the outages"


def _errors(report: Json) -> list[Json]:
    return [finding for finding in report["findings"] if finding["severity"] == "error"]


def _outages(report: Json) -> list[str]:
    return [outage["resource"] for outage in report["state"]["outages"]]


def _text_of(findings: Sequence[Json], *fields: str) -> str:
    lines = []
    for value in (finding.get(field) for finding in findings for field in fields):
        if isinstance(value, str):
            lines.append(value)
        elif value:
            lines.extend(value)
    return "\n".join(lines)


def _matching(patterns: Sequence[str], names: Sequence[str]) -> list[str]:
    return [name for name in names if any(re.fullmatch(pattern, name, re.IGNORECASE) for pattern in patterns)]
