"""Adds up the incidents and the segments of each service."""

from collections import Counter
from collections.abc import Sequence
from functools import cache

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.time_bounds import Bounds, is_later
from ha_report.common.time_spans import SpanUs
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.client_services import services_of
from ha_report.incidents.model import ServiceOutage
from ha_report.incidents.monitor_records import running_without_monitor
from ha_report.incidents.segments.model import Segment, Served, Why, clipped, downtime_of
from ha_report.incidents.segments.of_services import service_segments
from ha_report.incidents.service_downtime import services_without_downtime
from ha_report.incidents.unnoticed_outages import unnoticed_downtime
from ha_report.views.incident_list.failed_services import failed_services
from ha_report.views.incident_list.segment_kinds import SegmentKind, kind_of
from reports.incident_list.model import FULL_SHARE, ListedTotals, ServiceAvailability, ServiceSpan, Share, SpanKind

_UNPLANNED = (SegmentKind.FAULT, SegmentKind.PERHAPS_PLANNED)
_UNOBSERVED = (SegmentKind.UNSEEN, SegmentKind.UNMONITORED)
_SPAN_KINDS: dict[SegmentKind, SpanKind] = {
    SegmentKind.FAULT_IN_GAP: "unseen",
    SegmentKind.UNSEEN: "unseen",
    SegmentKind.UNMONITORED: "unmonitored",
    SegmentKind.MAINTENANCE: "unmonitored",
    SegmentKind.PLANNED: "planned",
    SegmentKind.SWITCHED_OFF: "planned",
    SegmentKind.NOT_IN_SERVICE: "unused",
}


def availability_of(data: ClusterData, period: SpanUs) -> list[ServiceAvailability]:
    """Return the totals of all services in a period, those with the most downtime first."""
    incidents = incidents_of(data)
    incident_counts: Counter[str] = Counter()
    unmeasured: dict[str, list[SpanUs]] = {}  # the incidents in which a service failed without a known outage
    outages: dict[str, list[ServiceOutage]] = {}
    for incident in incidents:
        if is_later(incident.widest_begin.earliest_us, period[1]):
            continue
        incident_counts.update({outage.service for outage in incident.outages})
        for name in failed_services(data, incident):
            incident_counts[name] += 1
        for name in services_without_downtime(data, incident):
            unmeasured.setdefault(name, []).append(incident.span)
        for outage in incident.outages:
            outages.setdefault(outage.service, []).append(outage)
    for outage in unnoticed_downtime(data, period):
        if outage.end is None:
            outages.setdefault(outage.service, []).append(outage)
    has_work = bool(planned_work_of(data)) or any(incident.may_be_planned for incident in incidents)
    unmonitored = set(running_without_monitor(data))
    rows = []
    for service in services_of(data):
        segments = clipped(service_segments(data, service), period)
        row = _totals(data, service.name, segments, has_work=has_work)
        row = _as_open_as_its_rows(row, outages.get(service.name, ()), period)
        failures = unmeasured.get(service.name, [])
        is_monitored = unmonitored.isdisjoint(service.resources)
        if failures or not is_monitored:
            row = _without_upper_bounds(row, is_in_unseen_time=is_monitored and _are_unseen(row, failures))
        rows.append(row._replace(incidents=incident_counts[service.name] + len(failures)))
    return sorted(rows, key=_possible_downtime_us, reverse=True)


def _possible_downtime_us(row: ServiceAvailability) -> int:
    return sum(span.length_us for span in row.spans if span.kind in ("down", "maybe"))


def _totals(data: ClusterData, service: str, segments: Sequence[Segment], *, has_work: bool) -> ServiceAvailability:
    kinds = [(kind_of(data, segment), segment) for segment in segments]
    lengths_us: Counter[SegmentKind] = Counter()
    for kind, segment in kinds:
        lengths_us[kind] += segment.end_us - segment.begin_us

    @cache
    def downtime_in(present: frozenset[SegmentKind]) -> tuple[int, int]:
        return downtime_of([segment for kind, segment in kinds if kind in present])

    def downtime(*wanted: SegmentKind) -> tuple[int, int]:
        """Return the least and the most downtime in the segments of some kinds."""
        return downtime_in(frozenset(wanted).intersection(lengths_us))

    def length_us(*wanted: SegmentKind) -> int:
        return sum(lengths_us[kind] for kind in wanted)

    least_us, _ = downtime(SegmentKind.FAULT)
    _, observed_most_us = downtime(*_UNPLANNED)
    _, most_in_period_us = downtime(*_UNPLANNED, SegmentKind.FAULT_IN_GAP)
    first_kind, first_segment = kinds[0]
    most_us = most_in_period_us + _lead_us(first_kind, first_segment)
    planned = Bounds(*downtime(SegmentKind.PLANNED))
    unseen_us = length_us(*_UNOBSERVED)
    existed_us = length_us(*SegmentKind) - length_us(SegmentKind.NOT_IN_SERVICE)
    observed_us = existed_us - unseen_us - length_us(SegmentKind.FAULT_IN_GAP)
    is_new = segments[0].why is Why.MISSING
    # A start that failed is no time in service.  Before an outage that the cluster did not notice, a start has succeeded.
    has_never_run = is_new and observed_most_us == existed_us and not any(segment.lapse for segment in segments)
    lost_us = existed_us if has_never_run else least_us
    # Anybody may stop an unmonitored service by hand.  Without any planned work, unseen time is not booked as such.
    is_planned_unknown = length_us(SegmentKind.UNMONITORED, SegmentKind.MAINTENANCE) or (unseen_us and not has_work)
    most_planned_us = downtime(SegmentKind.PLANNED, SegmentKind.PERHAPS_PLANNED)[1] + unseen_us
    return ServiceAvailability(
        service=service,
        incidents=0,
        downtime=Bounds(least_us, most_us + unseen_us),
        planned_downtime=Bounds(planned.earliest_us, None if is_planned_unknown else most_planned_us),
        in_service=_share(existed_us, lost_us, most_us + unseen_us),
        observed=_share(observed_us, lost_us, observed_most_us),
        listed=ListedTotals(Bounds(least_us, most_in_period_us), planned),
        unseen_us=unseen_us,
        spans=_spans(kinds),
    )


def _lead_us(kind: SegmentKind, first: Segment) -> int:
    """Return how long before the period an outage may have begun, if that is brief."""
    if kind not in _UNPLANNED or first.fact is None or first.served is Served.NO:
        return 0
    lead_us = first.begin_us - first.fact.span[0]
    return lead_us if 0 < lead_us <= SETTLED else 0


def _as_open_as_its_rows(
    row: ServiceAvailability, outages: Sequence[ServiceOutage], period: SpanUs
) -> ServiceAvailability:
    """Widen the listed downtime, as a total must not be surer than its rows.

    An outage may reach beyond the period, or into the planned stop that led to it.
    """
    first_us, last_us = period
    least_us, most_us = row.listed.downtime.earliest_us, row.listed.downtime.latest_us or 0
    is_open, lead_us, longest_us = False, 0, 0
    for outage in outages:
        begin_us, end_us = outage.span
        if end_us < first_us:
            continue
        has_just_begun = outage.end is None and not outage.elapsed.latest_us
        if outage.elapsed.latest_us is None or has_just_begun:
            is_open = True
        elif first_us <= (outage.begin.latest_us or first_us):  # else the period was chosen to leave some of it out
            lead_us = max(lead_us, first_us - begin_us)
            counted_until_us = begin_us + outage.elapsed.latest_us if outage.end is None else end_us
            if first_us <= begin_us and counted_until_us <= last_us:
                longest_us = max(longest_us, outage.elapsed.latest_us)
    # An outage that begins with the last line, or in time that was not observed, is no reason to claim 100%.
    if is_open and row.observed.least == FULL_SHARE:
        row = row._replace(observed=row.observed._replace(least=None))
    if is_open or most_us + lead_us > last_us - first_us:
        downtime = Bounds(least_us, None)
    else:
        downtime = Bounds(least_us, max(most_us + lead_us, longest_us))
    return row._replace(listed=row.listed._replace(downtime=downtime))


def _share(length_us: int, least_down_us: int, most_down_us: int) -> Share:
    if not length_us:
        return Share(0, None, FULL_SHARE)
    least, most = (FULL_SHARE * max(0, 1 - down_us / length_us) for down_us in (most_down_us, least_down_us))
    return Share(length_us, least, most)


def _are_unseen(row: ServiceAvailability, periods: Sequence[SpanUs]) -> bool:
    """Say whether each of `periods` lies in a time in which the files do not show the service of `row`."""
    unseen = TimeIndex(((span.begin_us, span.end_us) for span in row.spans if span.kind == "unseen"), lambda span: span)
    return all(
        any(end_us <= span[1] for span in unseen.overlapping(begin_us, begin_us)) for begin_us, end_us in periods
    )


def _without_upper_bounds(row: ServiceAvailability, *, is_in_unseen_time: bool) -> ServiceAvailability:
    """Return the totals of a service that may have had an outage which the files do not show.

    The bounds that count all unseen time as downtime still hold for a failure in that time.
    """
    downtime = Bounds(row.downtime.earliest_us, None)
    row = row._replace(observed=row.observed._replace(least=None), listed=row.listed._replace(downtime=downtime))
    if is_in_unseen_time:
        return row
    return row._replace(downtime=downtime, in_service=row.in_service._replace(least=None))


def _spans(kinds: Sequence[tuple[SegmentKind, Segment]]) -> tuple[ServiceSpan, ...]:
    """Return the times in which a service is not known to have run.  Neighbours that look alike become one."""
    spans = (
        ServiceSpan(*segment.span, _span_kind(kind, segment)) for kind, segment in kinds if kind is not SegmentKind.UP
    )
    runs = in_runs(spans, lambda run, span: (run[-1].end_us, run[-1].kind) == (span.begin_us, span.kind))
    return tuple(ServiceSpan(run[0].begin_us, run[-1].end_us, run[0].kind) for run in runs)


def _span_kind(kind: SegmentKind, segment: Segment) -> SpanKind:
    if kind in _UNPLANNED:
        return "down" if (kind, segment.served) == (SegmentKind.FAULT, Served.NO) else "maybe"
    return _SPAN_KINDS[kind]
