"""Builds what the page shows of each of several incidents."""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.content.chosen_evidence import with_evidence
from ha_report.content.postmortem.build_postmortem import postmortem_of
from ha_report.content.summary.build_summary import state_lines_for
from ha_report.content.summary.told_incident import incident_verdict, leading_finding
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.story.outdated import is_older_than_logs
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from reports.content.report_data import IncidentTab, Report

MAX_TABS = 20  # the latest; `analyze --incident` reports on any other


def with_evidence_for_tabs(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings, with evidence on each that leads a tab."""
    by_number = findings_by_number(data, findings)
    leading = {id(leading_finding(by_number.get(each.number, ()))) for each in incidents_of(data)[-MAX_TABS:]}

    def completed(finding: Finding) -> Finding:
        claim = finding.claim._replace(repeats=tuple(map(completed, finding.claim.repeats)))
        if id(finding) in leading:
            finding = with_evidence(data, [finding])[0]
        return finding._replace(claim=claim)

    return list(map(completed, findings))


def other_tabs(data: ClusterData, report: Report) -> tuple[IncidentTab, ...]:
    """Return a tab for each incident in the logs besides the one that the report tells."""
    by_number, tabs = findings_by_number(data, report.findings), []
    for incident, entry in zip(incidents_of(data)[-MAX_TABS:], report.incidents[-MAX_TABS:], strict=True):
        is_told = entry.number == report.told or report.incident_count == 1
        if is_told or is_older_than_logs(data, incident.span[1]):
            continue
        findings = tuple(by_number.get(entry.number, ()))
        verdict = incident_verdict(data, incident, findings)
        if entry.end_us is None and verdict.finding in (None, report.verdict.finding):
            continue  # the first screen says all that is known of it
        tab = IncidentTab(
            entry=entry,
            verdict=verdict,
            findings=findings,
            state_lines=state_lines_for(data, report.state, verdict, incident),
            postmortem=postmortem_of(data, replace(report, verdict=verdict, told=entry.number)),
        )
        tabs.append(tab)
    return tuple(tabs)
