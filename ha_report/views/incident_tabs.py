"""Builds what the page shows of each of several incidents."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from ha_report.answer.build_answer import whole_answer
from ha_report.answer.headline import finding_on_fault
from ha_report.answer.subject import Question, Subject, choose_subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME
from ha_report.common.times import utc
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.story.outdated import is_older_than_logs
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from ha_report.views.postmortem.build_postmortem import postmortem_of
from ha_report.views.story_steps import ranked_story
from ha_report.views.ticket_details import ticket_details
from reports.content.report_data import IncidentTab, Report

MAX_TABS = 20  # the latest; `analyze --incident` reports on any other


def tab_findings(data: ClusterData, findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings that are the headlines of tabs."""
    by_number = findings_by_number(data, findings)
    subjects = (Subject(each, by_number.get(each.number, ())) for each in incidents_of(data)[-MAX_TABS:])
    return [finding for subject in subjects if (finding := finding_on_fault(data, subject))]


def other_tabs(data: ClusterData, report: Report) -> tuple[IncidentTab, ...]:
    """Return a tab for each incident in the logs besides the one that the answer is about."""
    tabs, on_first_screen = [], set(map(id, report.answer.findings))
    for incident, entry in zip(incidents_of(data)[-MAX_TABS:], report.incidents[-MAX_TABS:], strict=True):
        is_in_answer = entry.number == report.answer.incident or report.incident_count == 1
        if is_in_answer or is_older_than_logs(data, incident.span[1]):
            continue
        choice = choose_subject(data, report.findings, report.state, Question(incident))
        if entry.end_us is None and on_first_screen.issuperset(map(id, choice.subject.findings)):
            continue  # the first screen says all that is known of it
        answer = whole_answer(data, choice, report.findings, report.state)
        tab = IncidentTab(
            entry=entry,
            answer=answer,
            findings=tuple(choice.subject.findings),
            postmortem=postmortem_of(data, replace(report, answer=answer)),
            story=ranked_story([step for step in report.story if entry.number in step.incidents], entry),
        )
        tabs.append(tab._replace(ticket=ticket_details(data, report.on_tab(tab), until_us=entry.end_us)))
    return tuple(tabs)


def tab_periods(report: Report) -> dict[int | None, tuple[datetime | None, datetime | None]]:
    """Return the period of the headline's incident and of each tab, with a margin."""
    periods = {}
    for entry in filter(None, (report.main_incident, *(tab.entry for tab in report.tabs))):
        begin_us = entry.begin.earliest_us
        end = utc(entry.end_us + APPROXIMATE_TIME) if entry.end_us else report.window[1]
        periods[entry.number] = utc(begin_us and begin_us - APPROXIMATE_TIME), end
    return periods
