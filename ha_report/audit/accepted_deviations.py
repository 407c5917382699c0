"""Reads and applies the file of `audit --accept`, in which a site lists the problems that it accepts."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.common.translation import Phrase
from ha_report.errors import UserError
from ha_report.knowledge.toml_files import parse_toml
from ha_report.results.audit import Problem

_STRING_KEYS = ("check", "reason", "resource", "node", "cluster")
_HINT = 'An entry is [[accept]] with check = "NAME" and reason = "...", and may have resource, node, cluster and until.'


class Deviation(NamedTuple):
    """An [[accept]] entry; an omitted key matches anything."""

    check: str
    reason: str
    resource: str | None = None
    node: str | None = None
    cluster: str | None = None
    until: date | None = None  # the last day

    def covers(self, problem: Problem, resource: str | None, node: str | None) -> bool:
        """Return whether it accepts a problem for one of its resources and nodes."""
        return self.check == problem.rule and self.resource in (None, resource) and self.node in (None, node)


def read_deviations(path: Path, checks: Collection[str]) -> list[Deviation]:
    """Return the entries of a file; raises UserError at the first mistake, as a lost entry would raise a false alarm."""
    try:
        content = parse_toml(path.read_text("utf-8-sig"))
    except OSError as error:
        raise UserError(f"{path} could not be read: {error.strerror}.") from error
    except ValueError as error:
        raise UserError(f"{path} is not valid TOML: {error}.") from error
    entries = content.get("accept", [])
    if (
        content.keys() - {"accept"}
        or not isinstance(entries, list)
        or not all(isinstance(row, dict) for row in entries)
    ):
        raise UserError(f"{path} may contain only [[accept]] tables.\n{_HINT}")
    for number, entry in enumerate(entries, 1):
        if mistake := _validation_error(entry, checks):
            raise UserError(f"{path}, entry {number}: {mistake}.\n{_HINT}")
    return [Deviation(**entry) for entry in entries]


def _validation_error(entry: Mapping[str, Any], checks: Collection[str]) -> str | None:
    for key, value in entry.items():
        if key not in Deviation._fields:
            return f"unknown key {key!r}"
        if key in _STRING_KEYS and not (isinstance(value, str) and value.strip()):
            return f"{key} must be a text that is not empty"
        if key == "until" and (not isinstance(value, date) or isinstance(value, datetime)):
            return "until must be a date without quotes, such as 2027-03-31"
    if missing := next((key for key in ("check", "reason") if key not in entry), None):
        return f"{missing} is missing"
    return None if entry["check"] in checks else f"there is no check {entry['check']!r}"


def apply_deviations(
    problems: Sequence[Problem], deviations: Iterable[Deviation], cluster: str | None, today: date
) -> tuple[list[Problem], list[str]]:
    """Return the problems, the accepted ones with their reasons, and a note on each entry that has no effect."""
    applicable = [entry for entry in deviations if entry.cluster in (None, cluster)]
    valid = [entry for entry in applicable if entry.until is None or entry.until >= today]
    notes: list[str] = [
        Phrase("The acceptance of {check} ended on {date}.", check=entry.check, date=str(entry.until))
        for entry in applicable
        if entry not in valid
    ]
    notes += [
        Phrase("The acceptance of {check} matches no problem.", check=" ".join(filter(None, (entry.check, entry.resource, entry.node))))
        for entry in valid
        if not any(entry.covers(problem, *subject) for problem in problems for subject in _resource_node_pairs(problem))
    ]  # fmt: skip
    return [problem._replace(accepted=_acceptance_reason(problem, valid)) for problem in problems], notes


def _resource_node_pairs(problem: Problem) -> list[tuple[str | None, str | None]]:
    return [(resource, node) for resource in problem.resources or [None] for node in problem.nodes or [None]]


def _acceptance_reason(problem: Problem, deviations: Sequence[Deviation]) -> str | None:
    """Return why a problem is accepted; None unless it is accepted for all its resources and nodes."""
    reasons = [
        next((entry.reason for entry in deviations if entry.covers(problem, *subject)), None)
        for subject in _resource_node_pairs(problem)
    ]
    return " ".join(dict.fromkeys(filter(None, reasons))) if all(reasons) else None
