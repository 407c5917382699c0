"""Joins the outages of resources into those of their services, and measures them by their segments.

A service is down while any of its *parts*, the resources, is down.  Outages of parts that overlap form one
*interruption*, which becomes one `ServiceOutage`.  The functions here pass it on in these forms:

- `facts`: the outages of the parts, as the history has them.
- `counted`: the same, each adjusted to begin when the part stopped serving, such as at its failed monitor.
- `whole`: one fact that spans them all.
- `seen`: the first and last time at which the logs show the outage.  Each is None unless a long gap lies on that side.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.clocks.steps import joint_stopwatch
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.time_tolerances import ONE_MOMENT, SETTLED
from ha_report.common.time_bounds import UNKNOWN_TIME, Bounds, first_of, within
from ha_report.facts.interruptions import interruptions, spanning_outage
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.planned_stops import planned_stop_before
from ha_report.facts.seen_spans import seen_from_us, seen_span, seen_until_us
from ha_report.facts.specifics import Operation, StopCause
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.unlogged_operations import long_gaps
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident, ServiceOutage, is_deletion
from ha_report.incidents.outage_names import outage_name
from ha_report.incidents.outage_onset import since_of, with_forerunners
from ha_report.incidents.planned_work import unexplained_until_us
from ha_report.incidents.segments.counted_outages import as_counted, counted_outages, is_intended
from ha_report.incidents.segments.doubts import time_to_notice_relapse_us, unlogged_gaps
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
from ha_report.incidents.service_labels import service_labels
from ha_report.incidents.trouble_pieces import onset_us

_MIN_SHARE_OF_UPPER_BOUND = 0.1  # that a lower bound must reach after the loss of a node


@per_cluster
def service_outages(data: ClusterData) -> list[ServiceOutage]:
    """Return the outages of all services in order of time.  A part that is disabled hides no outage of the others."""
    by_service: dict[tuple[str, bool, bool], list[Fact]] = {}
    for service, fact in counted_outages(data):
        by_service.setdefault((service, fact.is_intended, is_deletion(fact)), []).append(fact)
    outages: list[ServiceOutage] = []
    for (service, *_), facts in by_service.items():
        runs_of_facts = _joined(data, interruptions(facts, lambda fact: seen_span(data, fact)[1]))
        for position, interruption in enumerate(runs_of_facts):
            before = runs_of_facts[position - 1] if position > 0 else []
            after = runs_of_facts[position + 1] if position + 1 < len(runs_of_facts) else []
            outages.append(_service_outage(data, service, interruption, before, after))
    return sorted(outages, key=lambda outage: order_of(outage.facts[0]))


def with_planned_stop(data: ClusterData, outage: ServiceOutage) -> ServiceOutage:
    """Return `outage`, extended back to a planned stop from which the service did not come back, if any."""
    stop = planned_stop_before(data, outage.facts[0])
    if stop is None:
        return outage
    planned = _outages_by_fact(data).get(stop.id)
    if planned is None:
        return outage
    end_us = max(fact.span[1] for fact in outage.facts)
    # The parts that were enabled with it; one that stays disabled may have been so for months.
    stops = []
    for fact in planned.facts:
        was_enabled_with_it = stop.span[1] <= fact.span[1] <= end_us
        if fact.end and was_enabled_with_it:
            stops.append(fact)
    whole = spanning_outage(interruptions(stops)[0])._replace(end=outage.end)
    whole = whole._replace(stopwatch=joint_stopwatch([whole.stopwatch, outage.stopwatch]))
    facts = [*stops, *outage.facts]
    return _measured(data, outage.service, facts, as_counted(data, facts), whole)._replace(includes_planned_stop=True)


@per_cluster
def _outages_by_fact(data: ClusterData) -> dict[str, ServiceOutage]:
    outages = {}
    for outage in service_outages(data):
        for fact in outage.facts:
            outages[fact.id] = outage
    return outages


def _joined(data: ClusterData, runs_of_facts: Sequence[list[Fact]]) -> list[list[Fact]]:
    """Return `runs_of_facts`, joining each interruption with the next if the next may have begun first.

    That happens when an address moves during a demotion.
    """
    joined: list[list[Fact]] = []
    for interruption in runs_of_facts:
        facts = interruption
        first_seen_us = min(seen_span(data, fact)[0] for fact in interruption)
        begin_us = max(onset_us(spanning_outage(interruption).begin), first_seen_us)
        while joined and begin_us < onset_us(spanning_outage(joined[-1]).begin):
            facts = joined.pop() + facts
        joined.append(facts)
    return joined


def _service_outage(
    data: ClusterData, service: str, facts: Sequence[Fact], before: Sequence[Fact], after: Sequence[Fact]
) -> ServiceOutage:
    """Return the outage of `service` made up of `facts`; `before` and `after` are the adjacent outages' facts."""
    counted = as_counted(data, facts)
    down_by_us = first_of(*(fact.begin.latest_us for fact in counted))
    begin = within(spanning_outage(counted).begin.earliest_us, down_by_us)
    unproven_us = time_to_notice_relapse_us(data, before, facts, begin)
    if unproven_us:
        next_us = spanning_outage(after).begin.earliest_us if after else None
        counted = [_with_unproven_end(data, fact, unproven_us, next_us) for fact in counted]
    whole, seen = _across_gaps(data, facts, spanning_outage(counted)._replace(begin=begin))
    return _measured(data, service, facts, counted, whole, seen)


def _with_unproven_end(data: ClusterData, outage: Fact, unproven_us: int, next_us: int | None) -> Fact:
    """Return `outage` with the latest end moved `unproven_us` later, but not past `next_us`.

    The restart is unproven for that long.  If the files end first, the end has no upper bound.
    """
    if outage.end is None or outage.end.latest_us is None:
        return outage
    proven_us = min(outage.end.latest_us + unproven_us, next_us or END_OF_TIME)
    if proven_us <= outage.end.latest_us + ONE_MOMENT:
        return outage
    is_covered = proven_us <= (data.window_us[1] or START_OF_TIME)
    return outage._replace(end=Bounds(outage.end.earliest_us, proven_us if is_covered else None))


def _across_gaps(data: ClusterData, facts: Sequence[Fact], whole: Fact) -> tuple[Fact, Bounds]:
    """Return `whole` with the bounds widened over adjacent gaps in the logs, and the `seen` times of the outage.

    For example, if a gap ends at 10:00 and the service is then found stopped, the outage may have begun anywhere in the
    gap, and is seen from 10:00.  The beginning is not widened after the loss of a node, as the service ran until then.
    """
    first = facts[0]
    if first.time_us is None or not coverage_of(data).has_any_log:
        return whole, Bounds()
    from_us = min(seen_from_us(data, fact) or fact.span[0] for fact in facts)
    until_us = max(seen_until_us(data, fact) or fact.span[1] for fact in facts)
    beginnings, gaps = unlogged_gaps(data, first, until_us)
    if beginnings and from_us == START_OF_TIME:
        from_us = first.time_us
    begins_us, ends_us = zip(whole.span, *beginnings, *gaps, strict=True)
    begin, end = whole.begin, whole.end
    if not any(fact.stop_cause is StopCause.LOST_NODE for fact in facts):
        begin = Bounds(min(begins_us) or None, begin.latest_us)
    seen_end_us = None
    if end:
        earliest_us = end.earliest_us
        latest_us = max(ends_us)
        if long_gaps(data, until_us, latest_us):  # it may have ended unseen
            earliest_us = seen_end_us = until_us
        end = Bounds(earliest_us, None if latest_us == END_OF_TIME else latest_us)
    if (begin, end) != (whole.begin, whole.end):
        whole = whole._replace(begin=begin, end=end)
    seen_begin_us = from_us if from_us - whole.span[0] > SETTLED else None
    return whole, Bounds(seen_begin_us, seen_end_us)


def _measured(
    data: ClusterData,
    service: str,
    facts: Sequence[Fact],
    counted: Sequence[Fact],
    whole: Fact,
    seen: Bounds = UNKNOWN_TIME,
) -> ServiceOutage:
    """Build the outage of `service`, with candidate segments and length.  See the module for the other arguments.

    The segments are marked as disabled if a member stopped only because an earlier one of its group was disabled.  They
    are marked as perhaps planned while a request that is in no file may explain the stop.
    """
    candidates = tuple(_candidate_segments(counted, whole, seen))
    was_asked_for = is_intended(data, facts)
    if was_asked_for and not facts[0].is_intended:
        candidates = tuple(candidate._replace(wanted=Wanted.DISABLED) for candidate in candidates)
    elif unexplained_us := unexplained_until_us(data, facts[0]):
        candidates = tuple(_perhaps_planned_until(candidates, unexplained_us))
    segments = clipped(overlay(candidates), (START_OF_TIME, _end_of_files_us(data, whole)))
    least_us, most_us = downtime_of(segments)
    if _is_misleading_lower_bound(whole, least_us):
        least_us = 0
    elapsed = length = Bounds(least_us, whole.length.latest_us)
    has_close_bounds = data.window_us[1] and whole.begin.earliest_us == onset_us(whole.begin)
    if whole.lasts and has_close_bounds:
        elapsed = Bounds(least_us, most_us)
    parts = tuple(dict.fromkeys(str(fact.resource) for fact in facts))
    name = outage_name(data, service, [str(fact.resource) for fact in facts if fact.lasts] or parts)
    return ServiceOutage(
        service=service,
        name=name,
        label=service_labels(data).get(name),
        parts=parts,
        facts=tuple(facts),
        is_certain=any(fact.kind is not FactKind.UNSEEN for fact in facts),
        since=_since(data, counted) if whole.lasts else None,
        begin=whole.begin,
        end=whole.end,
        length=length,
        elapsed=elapsed,
        candidate_segments=candidates,
        is_intended=was_asked_for,
        stopwatch=whole.stopwatch,
        seen_from_us=seen.earliest_us,
        seen_until_us=seen.latest_us,
    )


def _is_misleading_lower_bound(whole: Fact, least_us: int) -> bool:
    """Say whether `least_us` is far below the upper bound of the outage `whole`, which began with a lost node.

    If the files do not show when the node stopped serving, only the restart elsewhere is certain downtime.  But the node
    has usually been dead throughout, so that figure would suggest a brief outage where there was a long one.
    """
    most_us = whole.length.latest_us
    if whole.stop_cause is not StopCause.LOST_NODE or most_us is None:
        return False
    return least_us < most_us * _MIN_SHARE_OF_UPPER_BOUND


def _since(data: ClusterData, counted: Sequence[Fact]) -> Bounds | None:
    """Return since when a service has been down; if that is not certain, since when it may have been."""
    is_down = any(fact.lasts and fact.kind is not FactKind.UNSEEN for fact in counted)
    alike = [fact for fact in counted if (fact.kind is not FactKind.UNSEEN) == is_down]
    return since_of(data, with_forerunners(data, alike))


def _perhaps_planned_until(candidates: Sequence[Segment], until_us: int) -> Iterator[Segment]:
    """Yield `candidates` cut at `until_us`, with the earlier parts marked as `may_be_planned`."""
    for candidate in candidates:
        yield from clipped([candidate._replace(may_be_planned=True)], (START_OF_TIME, until_us))
        yield from clipped([candidate], (until_us, END_OF_TIME))


def _end_of_files_us(data: ClusterData, whole: Fact) -> int:
    """Return the time up to which the outage `whole` is measured: the end of the files if ongoing, else no limit."""
    return (data.window_us[1] or START_OF_TIME) if whole.lasts else END_OF_TIME


def _candidate_segments(counted: Sequence[Fact], whole: Fact, seen: Bounds) -> Iterator[Segment]:
    """Yield when each part was certainly down, and then when the service may have been.

    The caller overlays them, so of two that overlap, the earlier one wins.  Possible downtime outside `seen` is yielded
    last, as OUT_OF_SIGHT.
    """
    for fact in sorted(counted, key=lambda fact: fact.kind is FactKind.NOT_PROMOTED):
        span = certain_span(fact)
        if span and fact.kind is not FactKind.UNSEEN:
            yield Segment(*span, Served.NO, Why.OUTAGE, fact.resource, wanted_in(fact), fact)
    possible = []
    for fact in counted:
        segment = Segment(*fact.span, Served.UNKNOWN, Why.OUTAGE, fact.resource, wanted_in(fact), fact)
        possible.append(segment)
    possible.append(Segment(*whole.span, Served.UNKNOWN, Why.OUTAGE, None, wanted_in(whole), whole))
    for segment in possible:
        yield from clipped([segment], (seen.earliest_us or START_OF_TIME, seen.latest_us or END_OF_TIME))
    if any(seen):
        for segment in possible:
            yield segment._replace(why=Why.OUT_OF_SIGHT)


def services_without_downtime(data: ClusterData, incident: Incident) -> list[str]:
    """Return the services whose only instance failed a monitor in `incident`, although the files show no outage."""
    measured = {outage.service for outage in incident.outages}
    names = []
    for fact in incident.troubles:
        if fact.operation is not Operation.MONITOR or not fact.resource:
            continue
        if fact.resource in multi_node_resources(data):
            continue
        service = service_of(data, fact.resource)
        if service and service.name not in measured:
            names.append(service.name)
    return list(dict.fromkeys(names))


def unmeasured_outage(data: ClusterData, service: str) -> ServiceOutage:
    """Return the possible outage of one of the `services_without_downtime`, whose times are not known."""
    return ServiceOutage(
        service=service,
        name=service,
        label=service_labels(data).get(service),
        parts=(),
        facts=(),
        begin=UNKNOWN_TIME,
        end=UNKNOWN_TIME,
        length=UNKNOWN_TIME,
        elapsed=UNKNOWN_TIME,
        is_certain=False,
    )
