"""Builds what the page shows of each of several incidents."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import AROUND_INCIDENT
from ha_report.content.answer.remaining_risks import pressing_findings
from ha_report.content.answer.told_incident import incident_verdict, leading_finding, untold_findings
from ha_report.content.build_summary import state_lines_for
from ha_report.content.chosen_evidence import with_evidence
from ha_report.content.postmortem.build_postmortem import postmortem_of
from ha_report.content.story_steps import ranked_story
from ha_report.content.ticket_details import ticket_details
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.story.outdated import is_older_than_logs
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from ha_report.times import utc
from reports.content.report_data import IncidentTab, Report
from reports.summary.summary_data import Verdict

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
            story=ranked_story([step for step in report.story if entry.number in step.incidents], entry),
            linked_findings=_other_errors(report, findings, verdict),
            also_found=untold_findings(pressing_findings(findings, verdict), verdict, entry.account),
        )
        tabs.append(tab._replace(ticket=ticket_details(data, report.on_tab(tab), until_us=entry.end_us)))
    return tuple(tabs)


def _other_errors(report: Report, findings: Sequence[Finding], verdict: Verdict) -> tuple[Finding, ...]:
    """Return an incident's errors besides its headline, if the page has a card to link to."""
    with_cards = set(map(id, report.findings)) - {id(verdict.finding), id(verdict.fault)}
    return tuple(finding for finding in findings if finding.severity == "error" and id(finding) in with_cards)


def tab_periods(report: Report) -> dict[int | None, tuple[datetime | None, datetime | None]]:
    """Return the period of the told incident and of each tab, with a margin."""
    periods = {}
    for entry in filter(None, (report.told_incident, *(tab.entry for tab in report.tabs))):
        begin_us = entry.begin.earliest_us
        end = utc(entry.end_us + AROUND_INCIDENT) if entry.end_us else report.window[1]
        periods[entry.number] = utc(begin_us and begin_us - AROUND_INCIDENT), end
    return periods
