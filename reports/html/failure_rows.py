"""The rows of the table of failed operations, of which only the first are in view."""

from collections.abc import Collection
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.facts.model import FactKind
from reports.content.report_data import Report
from reports.summary.summary_data import FailureGroup


class FailureRow(NamedTuple):
    """One row of the table."""

    number: int  # in links; counted from the earliest failure
    group: FailureGroup
    incidents: list[int]  # to which its failures belong, the latest first


def latest_failures_first(report: Report, shown_incidents: Collection[int | None]) -> list[FailureRow]:
    """Return the rows of `report` by their last failure, each with those of `shown_incidents` that it belongs to.

    Rows without a time lead, as a status still lists them.
    """
    incident_of = _incidents_by_line(report, shown_incidents)
    undated, dated = [], []
    for number, group in enumerate(report.failure_groups, 1):
        incidents = {incident_of[line] for line in group.sources if line in incident_of}
        row = FailureRow(number, group, sorted(incidents, reverse=True))
        if group.last_time is None:
            undated.append(row)
        else:
            dated.append((group.last_time, row))
    return undated + [row for _, row in sorted(dated, reverse=True)]


def _incidents_by_line(report: Report, numbers: Collection[int | None]) -> dict[Source, int]:
    """Map each line that reports a failed operation to the number of its incident, if that is among `numbers`."""
    lines = {fact.id: fact.sources for fact, _ in report.facts if fact.kind is FactKind.FAILED}
    return {
        line: entry.number
        for entry in report.incidents
        if entry.number and entry.number in numbers
        for fact_id in entry.facts
        for line in lines.get(fact_id, ())
    }
