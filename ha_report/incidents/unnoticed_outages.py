"""Makes the record of each outage that the cluster did not notice, and ties such outages to the findings on them."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, quotes
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.time_bounds import Bounds, last_of
from ha_report.common.time_spans import SpanUs
from ha_report.facts.lapse import Lapse
from ha_report.incidents.account.of_lapses import lapse_links
from ha_report.incidents.client_services import service_name, services_of
from ha_report.incidents.lapses import lapses_of
from ha_report.incidents.model import NoticedBy, ServiceOutage
from ha_report.incidents.outage_names import outage_name
from ha_report.incidents.segments.model import Segment, Served, clipped, downtime_of
from ha_report.incidents.segments.of_services import service_segments
from ha_report.incidents.service_labels import service_labels
from ha_report.results.finding import Finding
from ha_report.wording.times import enclosing_bounds


@per_cluster
def unnoticed_outages(data: ClusterData) -> list[ServiceOutage]:
    """Return the outages that the cluster did not notice, in order of time.  Their lengths are not measured."""
    return [outage_of_lapse(data, lapse) for lapse in lapses_of(data)]


def unnoticed_downtime(data: ClusterData, period: SpanUs) -> tuple[ServiceOutage, ...]:
    """Return the unnoticed outages that add to the downtime in `period`, each without the time that an incident has."""
    records = dict(zip(lapses_of(data), unnoticed_outages(data), strict=True))
    outages: list[ServiceOutage] = []
    for service in services_of(data):
        segments = clipped(service_segments(data, service), period)
        shared = grouped(_shared_segments(segments), lambda segment: segment.lapse)
        for lapse, own in grouped(segments, lambda segment: segment.lapse).items():
            if lapse and downtime_of(own)[1] > ROUNDING:
                whole = sorted([*own, *shared.get(lapse, ())], key=lambda segment: segment.begin_us)
                outages.append(_measured(records[lapse], whole, period))
    return tuple(sorted(outages, key=lambda outage: outage.begin.time_us or period[0]))


def outage_of_lapse(data: ClusterData, lapse: Lapse) -> ServiceOutage:
    """Return the record of `lapse`, without a length."""
    service = service_name(data, lapse.resource)
    name = outage_name(data, service, [lapse.resource])
    return ServiceOutage(
        service=service,
        name=name,
        label=service_labels(data).get(name),
        parts=(lapse.resource,),
        facts=(),
        begin=lapse.begin,
        end=lapse.end,
        since=None if lapse.end else lapse.begin,
        length=Bounds(),
        elapsed=Bounds(),
        is_certain=lapse.is_certain,
        noticed_by=NoticedBy.LOOK,
        cause=lapse.why,
        proof=quotes(data, lapse.sources),
        account=lapse_links(data, lapse),
    )


def _shared_segments(segments: Sequence[Segment]) -> Iterator[Segment]:
    """Yield a segment for each time in which a lapse may have held, but which `segments` give to an adjoining lapse.

    Without that time, an outage's bounds would be too narrow.  Certain downtime still belongs to one outage only.
    """
    unnoticed = (segment for segment in segments if segment.lapse)
    for run in in_runs(unnoticed, lambda run, segment: run[-1].end_us == segment.begin_us):
        for lapse in dict.fromkeys(segment.lapse for segment in run if segment.lapse):
            begin_us = lapse.begin.earliest_us or START_OF_TIME
            end_us = (lapse.end or Bounds()).latest_us or END_OF_TIME
            for segment in clipped(run, (begin_us, end_us)):
                if segment.lapse != lapse:
                    yield segment._replace(served=Served.UNKNOWN, lapse=lapse)


def _measured(outage: ServiceOutage, segments: Sequence[Segment], period: SpanUs) -> ServiceOutage:
    """Return `outage` with the bounds and the length of its `segments`.  The edges of `period` are no bounds."""
    first_us, last_us = segments[0].begin_us, segments[-1].end_us
    down = [segment for segment in segments if segment.served is Served.NO]
    begun_us = down[0].begin_us if down else min(last_of(first_us, outage.begin.time_us), last_us)
    least_us, most_us = downtime_of(segments)
    may_begin_earlier = outage.span[0] < first_us == period[0]
    may_end_later = outage.end is not None and outage.span[1] > last_us == period[1]
    if not may_begin_earlier:
        outage = outage._replace(begin=Bounds(first_us, begun_us))
    if outage.end and not may_end_later:
        outage = outage._replace(end=Bounds(down[-1].end_us if down else begun_us, last_us))
    elapsed = Bounds(least_us, None if may_begin_earlier or may_end_later else most_us)
    return outage._replace(length=elapsed if outage.end else Bounds(least_us, None), elapsed=elapsed)


def with_other_faults(outage: ServiceOutage, outages: Sequence[ServiceOutage]) -> ServiceOutage:
    """Return `outage` as that of its whole service.  If it lasts, it may have begun with any of `outages` that lasts."""
    if outage.end:
        return outage
    lasting = [each for each in outages if each.service == outage.service and each.end is None]
    begin = outage.begin._replace(earliest_us=enclosing_bounds([each.begin for each in lasting]).earliest_us)
    elapsed = outage.elapsed._replace(latest_us=enclosing_bounds([each.elapsed for each in lasting]).latest_us)
    return outage._replace(begin=begin, elapsed=elapsed)


def services_named_by(data: ClusterData, finding: Finding) -> set[str]:
    """Return the services that a finding is about."""
    claim = finding.claim
    names = [finding.resource, *claim.resources, *claim.outages]
    if claim.at_end.is_live_warning and claim.reasoning.trouble_id:  # only the trouble names a running resource
        names.append(claim.reasoning.trouble_id.resource)
    return {service_name(data, name) for name in names if name}


def rests_on(finding: Finding, lines: Iterable[Source]) -> bool:
    """Say whether the proof of `finding` has one of an outage's `lines`.

    A finding without a failure names no resource, so it can only be matched by its lines.
    """
    proof = {(line.file, line.line) for line in finding.evidence}
    return not proof.isdisjoint(lines)
