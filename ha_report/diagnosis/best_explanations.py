"""Keeps the best explanation of each failure, where several rules have one.

A finding explains a failed operation if it quotes one of its log lines.  If several findings explain a failure, the one
with the highest confidence stays, and of equal ones the one that explains the most failures.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping

from ha_report.diagnosis.confidence import rank_of
from ha_report.diagnosis.rule import Rule
from ha_report.incident.failures import Failure, failures
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source


def best_explanations(incident: Incident, found: list[Finding], rows: dict[str, Rule]) -> list[Finding]:
    """Return the findings without those that only explain failures for which there is a better one."""
    failures_by_line = _failures_by_line(failures(incident))
    explained = [_explained(finding, failures_by_line) for finding in found]
    candidates: dict[int, list[int]] = defaultdict(list)
    for number, numbers_explained in enumerate(explained):
        for failure in numbers_explained:
            candidates[failure].append(number)
    best = {
        min(numbers, key=lambda number: _explanation_rank(found[number], len(explained[number]), rows))
        for numbers in candidates.values()
    }
    return [finding for number, finding in enumerate(found) if number in best or not explained[number]]


def explained_failures(incident: Incident, findings: Iterable[Finding]) -> set[Failure]:
    """Return the failures that one of `findings` explains."""
    known = failures(incident)
    failures_by_line = _failures_by_line(known)
    numbers = {number for finding in findings for number in _explained(finding, failures_by_line)}
    return {known[number] for number in numbers}


def _failures_by_line(known: tuple[Failure, ...]) -> dict[Source, list[int]]:
    """Return the numbers of the failures that each line reports."""
    found: dict[Source, list[int]] = defaultdict(list)
    for number, failure in enumerate(known):
        for source in failure.sources:
            found[source].append(number)
    return found


def _explained(finding: Finding, failures_by_line: Mapping[Source, list[int]]) -> frozenset[int]:
    """Return the numbers of the failures that an error finding explains."""
    if finding.severity != "error":
        return frozenset()
    return frozenset(
        number for line in finding.evidence for number in failures_by_line.get(Source(line.file, line.line), ())
    )


def _explanation_rank(finding: Finding, explained: int, rows: dict[str, Rule]) -> tuple[bool, int, int]:
    """Return a sort key, the best explanation first; `explained` is the number of failures that it explains."""
    return rows[finding.rule].last_resort, rank_of(finding.confidence), -explained
