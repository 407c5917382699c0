"""The strip of the whole period at the top of the page, and the ticket text of each incident."""

from dataclasses import replace
from datetime import datetime
from typing import NamedTuple

from ha_report.cluster.time_tolerances import AROUND_INCIDENT
from ha_report.times import local, microseconds
from reports.content.report_data import IncidentTab, Report
from reports.incident_list.model import IncidentEntry
from reports.markdown import ticket

_NARROWEST = 0.5  # per cent of the strip
_MAX_MARKS = 500


class StripMark(NamedTuple):
    """An incident on the strip."""

    entry: IncidentEntry
    left: float  # in per cent, as is `width`
    width: float


def strip_marks(report: Report) -> list[StripMark]:
    """Return the latest incidents that have a time, placed within the period of the files."""
    begin, end = report.window
    if begin is None or end is None or begin >= end:
        return []
    first_us, last_us, marks = microseconds(begin), microseconds(end), []
    for entry in report.incidents[-_MAX_MARKS:]:
        if entry.begin.earliest_us:
            times_us = entry.begin.earliest_us, entry.end_us or last_us
            left, right = (max(100 * (time_us - first_us) / (last_us - first_us), 0) for time_us in times_us)
            width = max(right - left, _NARROWEST)
            marks.append(StripMark(entry, round(min(left, 100 - _NARROWEST), 2), round(width, 2)))
    return marks


def shown_period(report: Report, entry: IncidentEntry) -> tuple[datetime | None, datetime | None]:
    """Return the period that the page selects for an incident."""
    begin_us, end_us = entry.begin.earliest_us, entry.end_us
    end = local(end_us + AROUND_INCIDENT, report.zone) if end_us else report.window[1]
    return local(begin_us and begin_us - AROUND_INCIDENT, report.zone), end


def ticket_of(report: Report, language: str, tab: IncidentTab) -> str:
    """Return the ticket text on one of the other incidents."""
    facts, (begin, end) = set(tab.entry.facts), shown_period(report, tab.entry)
    story = [step for step in report.story if not facts.isdisjoint(step.facts)]
    if begin and end:
        story = [step for step in story if step.time and begin <= step.time <= end]
    narrowed = replace(
        report,
        verdict=tab.verdict,
        findings=tab.findings,
        state_lines=tab.state_lines,
        told=tab.entry.number,
        incidents=(tab.entry,),
        story=tuple(story),
        changes=tuple(change for change in report.changes if end is None or change.time_us <= microseconds(end)),
        timeline=None,
        failure_groups=(),
        differences=(),
        facts=(),
        tabs=(),
    )
    return ticket.render(narrowed, language)
