"""Builds the rows for the outages that the cluster did not notice."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, quotes
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.facts.lapse import Lapse
from ha_report.history.coverage.spans import SpanUs
from ha_report.history.time_bounds import Bounds, last_of
from ha_report.incidents.account.of_lapses import lapse_links
from ha_report.incidents.client_services import services_of
from ha_report.incidents.segments.model import Segment, Served, clipped, downtime_of
from ha_report.incidents.segments.of_services import service_segments
from reports.incident_list.model import UnnoticedEntry


def unnoticed_entries(data: ClusterData, period: SpanUs) -> tuple[UnnoticedEntry, ...]:
    """Return a row for each lapse that adds to the downtime in a period, in order of time."""
    entries = []
    for service in services_of(data):
        segments = clipped(service_segments(data, service), period)
        shared = grouped(_shared_segments(segments), lambda segment: segment.lapse)
        for lapse, own in grouped(segments, lambda segment: segment.lapse).items():
            if lapse and downtime_of(own)[1] > ROUNDING:
                whole = sorted([*own, *shared.get(lapse, ())], key=lambda segment: segment.begin_us)
                entries.append(_entry(data, service.name, lapse, whole, period))
    return tuple(sorted(entries, key=lambda entry: entry.begin.time_us or period[0]))


def _shared_segments(segments: Sequence[Segment]) -> Iterator[Segment]:
    """Yield a segment for each time in which a lapse may have held, but which `segments` give to an adjoining lapse.

    Without that time, a row's bounds would be too narrow.  Certain downtime still belongs to one row only.
    """
    unnoticed = (segment for segment in segments if segment.lapse)
    for run in in_runs(unnoticed, lambda run, segment: run[-1].end_us == segment.begin_us):
        for lapse in dict.fromkeys(segment.lapse for segment in run if segment.lapse):
            begin_us = lapse.begin.earliest_us or START_OF_TIME
            end_us = (lapse.end or Bounds()).latest_us or END_OF_TIME
            for segment in clipped(run, (begin_us, end_us)):
                if segment.lapse != lapse:
                    yield segment._replace(served=Served.UNKNOWN, lapse=lapse)


def _entry(
    data: ClusterData, service: str, lapse: Lapse, segments: Sequence[Segment], period: SpanUs
) -> UnnoticedEntry:
    first_us, last_us = segments[0].begin_us, segments[-1].end_us
    down = [segment for segment in segments if segment.served is Served.NO]
    begin_us = down[0].begin_us if down else min(last_of(first_us, lapse.begin.time_us), last_us)
    end = lapse.end and Bounds(down[-1].end_us if down else begin_us, last_us)
    # The edges of the period are no bounds of the lapse.
    may_begin_earlier = (lapse.begin.earliest_us or START_OF_TIME) < first_us == period[0]
    may_end_later = lapse.end is not None and (lapse.end.latest_us or END_OF_TIME) > last_us == period[1]
    least_us, most_us = downtime_of(segments)
    elapsed = Bounds(least_us, None if may_begin_earlier or may_end_later else most_us)
    return UnnoticedEntry(
        service=service,
        begin=lapse.begin if may_begin_earlier else Bounds(first_us, begin_us),
        end=lapse.end if may_end_later else end,
        length=elapsed if lapse.end else Bounds(least_us, None),
        elapsed=elapsed,
        is_certain=lapse.is_certain,
        cause=lapse.why,
        proof=quotes(data, lapse.sources),
        account=lapse_links(data, lapse),
    )
