"""Runs all rules on an incident, keeps the best explanation of each failure, and sorts the findings by their impact.

A finding explains a failed operation if it quotes one of its log lines.  If several findings explain a failure, the one
with the highest confidence stays, and of equal ones the one that explains the most failures.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

import ha_report.diagnosis.rules
from ha_report.diagnosis.advice.nodes import for_cluster_layer
from ha_report.diagnosis.confidence import rank_of, with_shown_confidence
from ha_report.diagnosis.impact import impact_of
from ha_report.diagnosis.linked_causes import with_linked_cause
from ha_report.diagnosis.redundant_findings import without_explained
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.unmentioned_errors import with_unmentioned_error
from ha_report.incident.chapters import chapters
from ha_report.incident.failures import Failure, failures
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import Source
from ha_report.incident.phrases import clock
from ha_report.incident.placement import has_outage
from ha_report.row_tables import rows_of
from ha_report.times import microseconds
from ha_report.translation import Phrase

_RULES: tuple[Rule, ...] = tuple(sorted(rows_of(ha_report.diagnosis.rules, "RULES"), key=lambda rule: rule.general))


def rules() -> tuple[Rule, ...]:
    """Return all rules."""
    return _RULES


def findings_of(incident: Incident) -> list[Finding]:
    """Return the findings of all rules, the most important first."""
    known = rules()
    found = [finding for rule in known if not rule.after_others for finding in rule(incident)]
    rows = {rule.id: rule for rule in known}
    kept = _folded(without_explained(_best_explanations(incident, found, rows)), rows)
    if has_outage(incident) and all(rows[finding.rule].background and finding.severity == "notice" for finding in kept):
        kept = []
    for rule in known:
        if rule.after_others:
            kept += list(rule(incident, kept))
    later = {
        id(finding): number
        for number, chapter in enumerate(reversed(chapters(incident, kept)))
        for finding in chapter.findings
    }
    latest = max((finding.time for finding in kept if finding.time and finding.severity == "error"), default=None)
    kept.sort(key=lambda finding: impact_of(incident, finding, rows[finding.rule], later.get(id(finding), 0), latest))
    kept = with_unmentioned_error(incident, with_linked_cause(incident, kept))
    return [with_shown_confidence(_finished(incident, finding)) for finding in kept]


def _finished(incident: Incident, finding: Finding) -> Finding:
    """Return a finding with each line of its proof once, and with commands that its cluster has."""
    return finding._replace(
        evidence=tuple(dict.fromkeys(finding.evidence)),
        remedy=for_cluster_layer(incident, finding.remedy),
        verify=for_cluster_layer(incident, finding.verify),
    )


def _folded(found: list[Finding], rows: dict[str, Rule]) -> list[Finding]:
    """Return the findings with repeated ones merged into the first, which has their number."""
    groups: dict[tuple[object, ...], list[Finding]] = {}
    for number, finding in enumerate(found):
        key = (finding.rule, finding.severity, finding.resource, finding.node)
        groups.setdefault(
            key if rows[finding.rule].repeats and (finding.node or finding.resource) else (number,), []
        ).append(finding)
    return [_counted(group) for group in groups.values()]


def _counted(group: list[Finding]) -> Finding:
    first, last = group[0], group[-1]
    if len(group) == 1:
        return first
    until = Phrase(", the last time at {time}", time=clock(microseconds(last.time))) if last.time else ""
    often = Phrase("It happened {count} times{until}.", count=len(group), until=until)
    return first._replace(cause=Phrase.joined([first.cause, often]))


def _best_explanations(incident: Incident, found: list[Finding], rows: dict[str, Rule]) -> list[Finding]:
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
