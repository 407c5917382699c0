"""The rows of `list` as typed data.  All times and lengths are seconds."""

import math
from datetime import UTC
from typing import NamedTuple

from ha_report.cluster.cluster_data import ALL_TIMES
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.coverage.collected_period import covered_period
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.client_services import service_of
from ha_report.incidents.their_findings import findings_by_number
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.incident_list.entries import incident_entries, planned_entries
from tests.lab.truth.spans import NEVER, Moment, Span


class Outage(NamedTuple):
    service: str
    span: Span
    length: Moment


class Fault(NamedTuple):
    kind: str
    resource: str | None
    node: str | None


class Row(NamedTuple):
    number: int | None  # None for planned work
    begin: Moment
    end: float
    outages: tuple[Outage, ...]
    downtimes: dict[str, Moment]  # the main service first
    trouble_times: tuple[float, ...]
    recovery_node: str | None
    fault: Fault | None
    cause: tuple[str, str | None] | None  # the rule and the symptom, if it claims a cause

    @property
    def is_planned(self):
        return self.number is None

    @property
    def period(self):
        """From when it had surely begun until it was over."""
        return Moment(self.begin.latest, self.end)

    def __str__(self):
        lengths = ", ".join(f"{name} {length_text(length)}" for name, length in self.downtimes.items())
        return f"{'planned work' if self.is_planned else f'#{self.number}'} at {self.begin} ({lengths})"


class Start(NamedTuple):
    """A start or a promotion of a part of a service."""

    service: str
    node: str
    time: Moment


class Listing(NamedTuple):
    period: Moment
    rows: list[Row]
    starts: list[Start]


def length_text(length):
    return f"{length.earliest:.1f} to {length.latest:.1f} s"


def moment_of(bounds, lowest=-math.inf):
    earliest_us, latest_us = bounds
    return Moment(
        lowest if earliest_us is None else earliest_us / SECOND, math.inf if latest_us is None else latest_us / SECOND
    )


def listing_in(source, real_name=str, *, with_causes=True):
    """Read a bundle of the labs.  `real_name` undoes pseudonyms.  The causes take most of the time."""
    with read_cluster_data([str(source)], UTC, lambda _line: None, jobs=1) as (data, _problems):
        return listing_of(data, findings_of(data) if with_causes else [], real_name)


def listing_of(data, findings, real_name=str):
    entries = *incident_entries(data, findings), *planned_entries(data)
    by_number = findings_by_number(data, findings)
    rows = []
    for incident, entry in zip((*incidents_of(data), *planned_work_of(data)), entries, strict=True):
        finding = None
        if not incident.is_planned and incident.number in by_number:
            finding = account_of(data, incident, by_number[incident.number], entry.course).fault.finding
        rows.append(_row(incident, entry, finding, real_name))
    starts = [
        Start(real_name(service.name), real_name(run.node), moment_of(run.begin))
        for run in facts_of(data, FactKind.RAN, FactKind.PROMOTED)
        if run.node and (service := service_of(data, run.resource))
    ]
    period = covered_period(data, ALL_TIMES)
    return Listing(moment_of(period) if period else NEVER, rows, starts)


def _row(incident, entry, finding, real_name):
    first = next(iter(incident.troubles), None)
    return Row(
        number=entry.number,
        begin=moment_of(entry.begin),
        end=entry.end_us / SECOND if entry.end_us else math.inf,
        outages=tuple(_outage(outage, real_name) for outage in incident.outages),
        downtimes={real_name(name): moment_of(length, lowest=0) for name, length in entry.downtimes},
        trouble_times=tuple(trouble.time_us / SECOND for trouble in incident.troubles if trouble.time_us),
        recovery_node=next((real_name(link.node) for link in entry.account if link.brief and link.node), None),
        fault=first and Fault(first.kind.value, *(name and real_name(name) for name in (first.resource, first.node))),
        cause=(finding.rule, finding.symptom) if finding and finding.basis.names_cause else None,
    )


def _outage(outage, real_name):
    span = Span(moment_of(outage.begin), moment_of(outage.end) if outage.end else NEVER)
    return Outage(real_name(outage.service), span, moment_of(outage.length, lowest=0))
