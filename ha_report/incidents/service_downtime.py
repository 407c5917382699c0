"""Joins the outages of resources into those of their services, and measures them by their segments."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.clocks.steps import joint_stopwatch
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.time_tolerances import ONE_MOMENT, SETTLED
from ha_report.facts.interruptions import interruptions, spanning_outage
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.facts.seen_spans import seen_from_us, seen_span, seen_until_us
from ha_report.facts.specifics import Operation, StopCause
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.time_bounds import UNKNOWN_TIME, Bounds, first_of, within
from ha_report.history.unlogged_operations import long_gaps
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident, ServiceOutage, is_deletion
from ha_report.incidents.segments.counted_outages import as_counted, counted_outages, is_intended
from ha_report.incidents.segments.doubts import time_to_notice_relapse_us, unlogged_doubts
from ha_report.incidents.segments.model import (
    Segment,
    Served,
    Wanted,
    Why,
    certain_span,
    clipped,
    downtime_of,
    overlay,
    wanted_in,
)
from ha_report.incidents.trouble_pieces import onset_us


@per_cluster
def service_outages(data: ClusterData) -> list[ServiceOutage]:
    """Return the outages of all services in order of time.  A part that is disabled hides no outage of the others."""
    by_service: dict[tuple[str, bool, bool], list[Fact]] = {}
    for service, fact in counted_outages(data):
        by_service.setdefault((service, fact.is_intended, is_deletion(fact)), []).append(fact)
    outages: list[ServiceOutage] = []
    for (service, *_), facts in by_service.items():
        parts = _joined(data, interruptions(facts, lambda fact: seen_span(data, fact)[1]))
        for before, part, after in zip([[], *parts], parts, [*parts[1:], []], strict=False):
            outages.append(_service_outage(data, service, part, before, after))
    return sorted(outages, key=lambda outage: order_of(outage.facts[0]))


def with_planned_stop(data: ClusterData, outage: ServiceOutage) -> ServiceOutage:
    """Return an outage as clients saw it: if the service did not come back from a planned stop, from that stop on."""
    stop = planned_stop_before(data, outage.facts[0])
    planned = _outages_by_fact(data).get(stop.id) if stop else None
    if stop is None or planned is None:
        return outage
    end_us = max(fact.span[1] for fact in outage.facts)
    # The parts that were enabled with it; one that stays disabled may have been so for months.
    stops = [fact for fact in planned.facts if stop.span[1] <= fact.span[1] <= end_us and fact.end]
    whole = spanning_outage(interruptions(stops)[0])._replace(end=outage.end)
    whole = whole._replace(stopwatch=joint_stopwatch([whole.stopwatch, outage.stopwatch]))
    facts = [*stops, *outage.facts]
    return _measured(data, outage.service, facts, as_counted(data, facts), whole)._replace(includes_planned_stop=True)


@per_cluster
def _outages_by_fact(data: ClusterData) -> dict[str, ServiceOutage]:
    return {fact.id: outage for outage in service_outages(data) for fact in outage.facts}


def _joined(data: ClusterData, parts: Sequence[list[Fact]]) -> list[list[Fact]]:
    """Join an interruption with the next if that may have begun first, as when an address moves during a demotion."""
    joined: list[list[Fact]] = []
    for part in parts:
        facts = part
        begin_us = max(onset_us(spanning_outage(part).begin), min(seen_span(data, fact)[0] for fact in part))
        while joined and begin_us < onset_us(spanning_outage(joined[-1]).begin):
            facts = joined.pop() + facts
        joined.append(facts)
    return joined


def _service_outage(
    data: ClusterData, service: str, facts: Sequence[Fact], before: Sequence[Fact], after: Sequence[Fact]
) -> ServiceOutage:
    """Return the outage that some facts make up, given those of the outages next to it."""
    counted = as_counted(data, facts)
    begin = within(spanning_outage(counted).begin.earliest_us, first_of(*(fact.begin.latest_us for fact in counted)))
    if unproven_us := time_to_notice_relapse_us(data, before, facts, begin):
        next_us = spanning_outage(after).begin.earliest_us if after else None
        counted = [_with_unproven_end(data, fact, unproven_us, next_us) for fact in counted]
    whole, seen = _across_gaps(data, facts, spanning_outage(counted)._replace(begin=begin))
    return _measured(data, service, facts, counted, whole, seen)


def _with_unproven_end(data: ClusterData, outage: Fact, unproven_us: int, next_us: int | None) -> Fact:
    """Return an outage that may have gone on after its restart.  If the files end before that time, it has no limit."""
    if outage.end is None or outage.end.latest_us is None:
        return outage
    proven_us = min(outage.end.latest_us + unproven_us, next_us or END_OF_TIME)
    if proven_us <= outage.end.latest_us + ONE_MOMENT:
        return outage
    is_covered = proven_us <= (data.window_us[1] or START_OF_TIME)
    return outage._replace(end=Bounds(outage.end.earliest_us, proven_us if is_covered else None))


def _across_gaps(data: ClusterData, facts: Sequence[Fact], whole: Fact) -> tuple[Fact, Bounds]:
    """Return an outage with bounds that allow for gaps in the logs, and the ends of the long gaps around it."""
    first = facts[0]
    if first.time_us is None or not coverage_of(data).has_any_log:
        return whole, Bounds()
    from_us = min(seen_from_us(data, fact) or fact.span[0] for fact in facts)
    until_us = max(seen_until_us(data, fact) or fact.span[1] for fact in facts)
    beginnings, gaps = unlogged_doubts(data, first, until_us)
    if beginnings and from_us == START_OF_TIME:
        from_us = first.time_us
    begins_us, ends_us = zip(whole.span, *beginnings, *gaps, strict=True)
    begin, end = whole.begin, whole.end
    if not any(fact.stop_cause is StopCause.LOST_NODE for fact in facts):  # else it ran until then
        begin = Bounds(min(begins_us) or None, begin.latest_us)
    may_have_ended_unseen = end and long_gaps(data, until_us, max(ends_us))
    if end:
        earliest_us = until_us if may_have_ended_unseen else end.earliest_us
        end = Bounds(earliest_us, None if max(ends_us) == END_OF_TIME else max(ends_us))
    if (begin, end) != (whole.begin, whole.end):
        whole = whole._replace(begin=begin, end=end)
    return whole, Bounds(
        from_us if from_us - whole.span[0] > SETTLED else None, until_us if may_have_ended_unseen else None
    )


def _measured(
    data: ClusterData,
    service: str,
    facts: Sequence[Fact],
    counted: Sequence[Fact],
    whole: Fact,
    seen: Bounds = UNKNOWN_TIME,
) -> ServiceOutage:
    claims, was_asked_for = tuple(_claims(counted, whole, seen)), is_intended(data, facts)
    if was_asked_for and not facts[0].is_intended:
        claims = tuple(claim._replace(wanted=Wanted.DISABLED) for claim in claims)
    least_us, most_us = downtime_of(clipped(overlay(claims), (START_OF_TIME, _end_of_files_us(data, whole))))
    elapsed = length = Bounds(least_us, whole.length.latest_us)
    has_close_bounds = data.window_us[1] and whole.begin.earliest_us == onset_us(whole.begin)
    if whole.lasts and has_close_bounds:
        elapsed = Bounds(least_us, most_us)
    return ServiceOutage(
        service=service,
        facts=tuple(facts),
        begin=whole.begin,
        end=whole.end,
        length=length,
        elapsed=elapsed,
        claims=claims,
        is_intended=was_asked_for,
        stopwatch=whole.stopwatch,
        seen_from_us=seen.earliest_us,
        seen_until_us=seen.latest_us,
    )


def _end_of_files_us(data: ClusterData, whole: Fact) -> int:
    return (data.window_us[1] or START_OF_TIME) if whole.lasts else END_OF_TIME


def _claims(counted: Sequence[Fact], whole: Fact, seen: Bounds) -> Iterator[Segment]:
    """Yield when each part was certainly down, and then when the service may have been."""
    for fact in sorted(counted, key=lambda fact: fact.kind is FactKind.NOT_PROMOTED):
        if fact.kind is not FactKind.UNSEEN and (span := certain_span(fact)):
            yield Segment(*span, Served.NO, Why.OUTAGE, fact.resource, wanted_in(fact), fact)
    doubts = [Segment(*fact.span, Served.UNKNOWN, Why.OUTAGE, fact.resource, wanted_in(fact), fact) for fact in counted]
    doubts.append(Segment(*whole.span, Served.UNKNOWN, Why.OUTAGE, None, wanted_in(whole), whole))
    for doubt in doubts:
        yield from clipped([doubt], (seen.earliest_us or START_OF_TIME, seen.latest_us or END_OF_TIME))
    if any(seen):
        yield from (doubt._replace(why=Why.OUT_OF_SIGHT) for doubt in doubts)


def services_without_downtime(data: ClusterData, incident: Incident) -> list[str]:
    """Return the services whose only instance failed its monitor, although the files show no outage."""
    failed = (fact.resource for fact in incident.troubles if fact.operation is Operation.MONITOR)
    services = (service_of(data, name) for name in failed if name and name not in multi_node_resources(data))
    names = [service.name for service in services if service]
    measured = {outage.service for outage in incident.outages}
    return [name for name in dict.fromkeys(names) if name not in measured]
