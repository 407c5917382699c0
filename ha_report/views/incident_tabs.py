"""Builds what the page shows of each of several incidents."""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.answer.build_answer import whole_answer
from ha_report.answer.headline import finding_on_fault
from ha_report.answer.subject import Subject
from ha_report.answer.subject_choice import choice_of_incident
from ha_report.cluster.cluster_data import ClusterData
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.incidents.story.outdated import is_older_than_logs
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from ha_report.views.postmortem.build_postmortem import postmortem_of
from ha_report.views.story_steps import ranked_story, steps_of_incident, with_chronicle
from ha_report.views.ticket_details import ticket_details
from reports.content.report_data import IncidentTab, Report

MAX_TABS = 20  # the latest, besides as many that last; `analyze --incident` reports on any other


def _incidents_with_tabs(data: ClusterData) -> list[Incident]:
    incidents = incidents_of(data)
    lasting = [incident for incident in incidents[:-MAX_TABS] if incident.lasts]
    return [*lasting[-MAX_TABS:], *incidents[-MAX_TABS:]]


def tab_findings(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings that are the headlines of tabs."""
    by_number = findings_by_number(data, findings)
    subjects = (Subject(each, by_number.get(each.number, ())) for each in _incidents_with_tabs(data))
    return [finding for subject in subjects if (finding := finding_on_fault(data, subject))]


def other_tabs(data: ClusterData, report: Report) -> tuple[IncidentTab, ...]:
    """Return a tab for each incident in the logs besides the one that the answer is about."""
    tabs, entries = [], {entry.number: entry for entry in report.incidents}
    told = {finding.number for finding in report.answer.findings}
    by_number = findings_by_number(data, report.findings)
    for incident in _incidents_with_tabs(data):
        entry = entries[incident.number]
        is_in_answer = entry.number == report.answer.incident or report.incident_count == 1
        if is_in_answer or is_older_than_logs(data, incident.span[1]):
            continue
        choice = choice_of_incident(incident, report.findings, by_number)
        is_told = entry.end_us is None and told.issuperset(each.number for each in choice.subject.findings)
        if is_told and not data.event_rows:
            continue  # without logs, the answer has all that is known of it
        answer = whole_answer(data, choice, report.findings, report.state)
        story = with_chronicle(data, steps_of_incident(report.story, answer), answer)
        tab = IncidentTab(
            entry=entry,
            answer=answer,
            findings=tuple(choice.subject.findings),
            postmortem=postmortem_of(data, replace(report, answer=answer)),
            story=ranked_story(story, answer.chronicle, entry.number),
        )
        tabs.append(tab._replace(ticket=ticket_details(data, report.on_tab(tab), until_us=entry.end_us)))
    return tuple(tabs)
