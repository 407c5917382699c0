"""Runs all rules on an incident, keeps the best explanation of each failure, and sorts the findings by their impact."""

from __future__ import annotations

import ha_report.diagnosis.rules
from ha_report.diagnosis.advice import for_this_cluster
from ha_report.diagnosis.best_explanations import best_explanations
from ha_report.diagnosis.confidence import with_shown_confidence
from ha_report.diagnosis.impact import impact_of
from ha_report.diagnosis.linked_causes import with_linked_cause
from ha_report.diagnosis.redundant_findings import without_explained
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.unmentioned_errors import with_unmentioned_error
from ha_report.incident.chapters import chapters
from ha_report.incident.finding import Finding
from ha_report.incident.history.last_state import has_outage
from ha_report.incident.incident import Incident
from ha_report.incident.phrases import clock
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
    found = [finding for rule in known if not (rule.after_others or rule.last_resort) for finding in rule(incident)]
    found += [finding for rule in known if rule.last_resort for finding in rule(incident, found)]
    rows = {rule.id: rule for rule in known}
    kept = _folded(without_explained(best_explanations(incident, found, rows)), rows)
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
        remedy=for_this_cluster(incident, finding.remedy),
        verify=for_this_cluster(incident, finding.verify),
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
