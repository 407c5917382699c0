"""The strip of the whole period at the top of the page."""

from typing import NamedTuple

from ha_report.common.times import microseconds
from reports.content.report_data import Report
from reports.incident_list.model import IncidentEntry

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
