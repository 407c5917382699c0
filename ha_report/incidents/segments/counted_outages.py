"""Decides which outages of resources interrupt their service, and from when.

An outage is a fact on one resource: DOWN, NOT_PROMOTED, or UNSEEN (the files do not show whether it ran).  Not each one
is downtime: a new resource may only be waiting for its first start.  And downtime may begin before the stop, at the
failed monitor.  `outage.node` is where the resource had run, and `outage.follows` is the failure or loss behind the
stop.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import group_of, multi_node_resources, primitives_in, resource_of
from ha_report.cluster.config.promotion_support import promotes_several
from ha_report.cluster.event_lookups import START_OF_TIME, between, events_about
from ha_report.cluster.time_tolerances import ONE_TRANSITION, ROUNDING, SETTLED
from ha_report.common.time_bounds import Bounds, at, is_same_or_later, within
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_of, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_runs import last_healthy_us
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.facts.seen_spans import seen_from_us
from ha_report.facts.specifics import HoldCause, Operation, StopCause
from ha_report.history.periods import history_of
from ha_report.history.unlogged_operations import blind_spans
from ha_report.history.unobserved_runs import is_observed
from ha_report.history.unseen_primaries import may_have_unseen_primary
from ha_report.incidents.client_services import service_of
from ha_report.incidents.leftover_parts import is_stop_of_leftover
from ha_report.incidents.side_resources import is_beside_service
from ha_report.incidents.trouble_pieces import is_sign_of_outage
from ha_report.placement.intended_stops import stopped_as_configured


def counted_outages(data: ClusterData) -> Iterator[tuple[str, Fact]]:
    """Yield each outage that interrupts a service, as the name of the service and the fact."""
    for fact in facts_of(data, *OUTAGES):
        service = service_of(data, str(fact.resource))
        if service is None or is_beside_service(data, service, fact):
            continue
        if _interrupts_service(data, fact):
            yield service.name, fact


def is_intended(data: ClusterData, facts: Sequence[Fact]) -> bool:
    """Say whether the interruption in `facts` was requested.  Disabling a group's member stops the later ones, too."""
    return facts[0].is_intended or all(_stopped_with_earlier_member(data, fact) for fact in facts)


def _stopped_with_earlier_member(data: ClusterData, stop: Fact) -> bool:
    """Say whether `stop` happened only because an earlier member of the same group was disabled."""
    is_orderly_stop = stop.kind is FactKind.DOWN and stop.follows is None
    group = group_of(data, str(stop.resource)) if is_orderly_stop else None
    if group is None:
        return False
    disabled_until_us = {}
    for hold in facts_during(data, (order_of(stop), order_of(stop)), FactKind.HELD):
        if hold.hold_cause is HoldCause.DISABLED and hold.begin.earliest_us:
            disabled_until_us[hold.resource] = hold.span[1]
    if not disabled_until_us:
        return False
    # If it stays down when that member is back, or fails to start, it has a trouble of its own.
    for member in primitives_in(data, group.id):
        if member == stop.resource:
            break
        if member in disabled_until_us and stop.span[1] <= disabled_until_us[member] + ONE_TRANSITION:
            failures = facts_during(data, stop.span, FactKind.FAILED)
            return not any(failure.resource == stop.resource for failure in failures)
    return False


def as_counted(data: ClusterData, facts: Sequence[Fact]) -> list[Fact]:
    """Return the `facts` of one interruption, each adjusted to begin when the resource stopped serving.

    An outage may be dated from the first failed start, from the resource's creation, or from the failed monitor before
    the stop.  An UNSEEN time may be widened to the demotion before it and the promotion after it.

    If the stops were set off by the failed monitor of a part that has no outage of its own, an outage is added in
    front.  It runs from that part's last healthy moment to the first stop.
    """
    counted = [since_failed_check(data, _since_creation(data, _since_failed_start(data, fact))) for fact in facts]
    counted = [_across_lost_promotion(data, fact) for fact in counted]
    failure = _failure_without_outage(data, facts)
    if failure:
        begin = within(last_healthy_us(data, failure), order_of(failure))
        first = counted[0]
        # The other primaries still served, so only the service as a whole was down.
        resource = None if _has_several_primaries(data, str(failure.resource)) else failure.resource
        counted.insert(0, first._replace(resource=resource, begin=begin, end=at(first.time_us)))
    return counted


def _across_lost_promotion(data: ClusterData, outage: Fact) -> Fact:
    """Return `outage`, an UNSEEN time, with bounds that reach from the last demotion to the next promotion.

    This applies if the primary had been demoted by then, and an instance that the files do not show may have been
    promoted instead.  The service may then have lacked a primary for all that time.  Other outages are unchanged.
    """
    if outage.kind is not FactKind.UNSEEN or outage.end is None:
        return outage
    name = str(outage.resource)
    promotions = [run.fact for run in with_run_before_logs(data, FactKind.PROMOTED, name)]
    position = bisect_right(promotions, order_of(outage), key=lambda promotion: promotion.span[0])
    demotion = promotions[position - 1].end if position else None
    if demotion is None or demotion.latest_us is None:
        return outage
    is_demoted = is_same_or_later(order_of(outage), demotion.latest_us)
    if not (is_demoted and may_have_unseen_primary(data, name, order_of(outage))):
        return outage
    promoted_us = promotions[position].begin.latest_us if position < len(promotions) else None
    return outage._replace(
        begin=Bounds(demotion.earliest_us, outage.begin.latest_us), end=Bounds(outage.end.earliest_us, promoted_us)
    )


def _since_creation(data: ClusterData, outage: Fact) -> Fact:
    """Return `outage` beginning no earlier than the creation of a resource whose very first start failed."""
    # No run precedes it, but a failure belongs to it.
    has_never_run = outage.begin.earliest_us is None and outage.node is None and outage.follows
    if not has_never_run:
        return outage
    return outage._replace(begin=outage.begin._replace(earliest_us=_created_us(data, outage)))


def _interrupts_service(data: ClusterData, outage: Fact) -> bool:
    """Say whether `outage` counts as downtime of the resource's service.

    An UNSEEN time counts only if it is more than a gap in the logs.  An ongoing outage that nobody asked for counts,
    unless the configuration may be keeping the resource stopped.  Any other counts if the resource was meant to run by
    then, unless it only restarts a leftover part, or already counts as a time without a promoted instance.
    """
    if outage.kind is FactKind.UNSEEN:
        return is_sign_of_outage(data, outage)
    if outage.lasts and not outage.is_intended:
        return outage.resource not in stopped_as_configured(data) and not _may_be_meant_to_rest(data, outage)
    if _failed_start_after_unseen_stop(data, outage):
        return True
    if is_stop_of_leftover(data, outage):
        return False
    # It ran on a node before, or it failed, or it waited for another resource; else it was just not started yet.
    was_meant_to_run = (
        outage.node is not None or outage.follows is not None or outage.stop_cause is StopCause.DEPENDENCY
    )
    return was_meant_to_run and not _is_counted_as_unpromoted(data, outage)


def _failed_start_after_unseen_stop(data: ClusterData, outage: Fact) -> Fact | None:
    """Return the first failed start during `outage`, if that is a past outage that began before the logs, or in a gap.

    Such a start proves that the resource was meant to run.
    """
    has_seen_begin = outage.begin.earliest_us and not seen_from_us(data, outage)
    has_known_origin = any((has_seen_begin, outage.node, outage.follows, outage.stop_cause))
    is_past_downtime = outage.kind is FactKind.DOWN and not outage.lasts
    if has_known_origin or not is_past_downtime:
        return None
    for failure in facts_of_resource(data, str(outage.resource), FactKind.FAILED):
        is_in_outage = order_of(outage) <= order_of(failure) < outage.span[1]
        if failure.operation is Operation.START and is_in_outage:
            return failure
    return None


def _since_failed_start(data: ClusterData, outage: Fact) -> Fact:
    """Return `outage` counted from a failed start, if no log shows the beginning.

    Until that start, the resource may have been stopped on purpose.
    """
    start = _failed_start_after_unseen_stop(data, outage)
    return outage._replace(begin=Bounds(outage.begin.earliest_us, start.time_us)) if start else outage


def _is_counted_as_unpromoted(data: ClusterData, outage: Fact) -> bool:
    """Say whether `outage` is a clone's disabling between an orderly demotion and the next promotion.

    That whole time already counts as one outage.
    """
    if outage.stop_cause is not StopCause.DISABLED or outage.lasts:
        return False
    for unpromoted in facts_during(data, outage.span, FactKind.NOT_PROMOTED):
        if unpromoted.resource != outage.resource:
            continue
        contains_outage = unpromoted.span[0] <= outage.span[0] and outage.span[1] <= unpromoted.span[1]
        if contains_outage and _is_orderly_switch(data, unpromoted):
            return True
    return False


def _is_orderly_switch(data: ClusterData, unpromoted: Fact) -> bool:
    """Say whether `unpromoted`, a time without a promoted instance, is over and involved no failure or lost node."""
    has_known_cause = unpromoted.stop_cause is not None or bool(unpromoted.follows)
    if unpromoted.lasts or has_known_cause:
        return False
    return not facts_during(data, unpromoted.span, FactKind.FAILED)


def _may_be_meant_to_rest(data: ClusterData, outage: Fact) -> bool:
    """Say whether the resource of `outage` never ran or failed, and may not be meant to run.

    That is so if another part of its service is disabled, or if it is new and its configuration is missing.
    """
    name = str(outage.resource)
    service = service_of(data, name)
    # After a gap in the logs, an outage has no node although its resource ran before.
    has_run_or_failed = outage.node or outage.follows or facts_of_resource(data, name, FactKind.RAN)
    if service is None or has_run_or_failed:
        return False
    is_unconfigured = outage.begin.earliest_us is None and resource_of(data, name) is None
    if is_unconfigured and _created_us(data, outage):
        return True
    return any(history_of(data).disabled_or_removed(part) == "disabled" for part in service.resources)


def _failure_without_outage(data: ClusterData, facts: Sequence[Fact]) -> Fact | None:
    """Return the failed monitor that caused the stops in `facts`, if the failed part has no outage; else None.

    That part may have passed its next monitor before its own stop was due.  Or it is one of several promoted instances,
    and clients reach nothing until the address has moved.
    """
    first = facts[0]
    service, stop_us = service_of(data, str(first.resource)), first.begin.earliest_us
    if service is None or stop_us is None:
        return None
    if first.kind is not FactKind.DOWN or first.is_intended:
        return None
    others = set(service.resources) - {fact.resource for fact in facts}
    needed = {name for name in others if _has_several_primaries(data, name)}
    if first.stop_cause is StopCause.DEPENDENCY:
        needed |= others - multi_node_resources(data)
    if not needed:
        return None
    for failure in facts_during(data, (stop_us - SETTLED, stop_us), FactKind.FAILED):
        is_local = failure.resource in needed and failure.node == first.node
        is_recent_check = failure.operation is Operation.MONITOR and stop_us - SETTLED <= order_of(failure) <= stop_us
        if is_local and is_recent_check:
            return failure
    return None


@per_cluster
def _has_several_primaries(data: ClusterData, resource: str) -> bool:
    return bool(promotes_several(data, resource))


def _created_us(data: ClusterData, outage: Fact) -> int | None:
    """Return when the resource of `outage` was added to the configuration; None if the logs do not show that."""
    added = between(events_about(data, [str(outage.resource)], "resource-added"), START_OF_TIME, order_of(outage))
    return added[0].time_us if added else None


def since_failed_check(data: ClusterData, outage: Fact) -> Fact:
    """Return `outage` as certain from the failed monitor that preceded the stop, rather than from the stop.

    If a monitor fails at 10:00 and the stop ends at 10:03, the resource was out of service by 10:00.  Only the upper
    bound of the beginning moves.  It stays if the resource may have recovered unseen between the two times.
    """
    if outage.follows is None or outage.begin.latest_us is None:
        return outage
    cause = fact_with_id(data, outage.follows)
    if cause.operation in (Operation.STOP, Operation.DEMOTE, Operation.START):
        cause = _check_before(data, cause, outage) or cause
    failed_us, proven_us = cause.span[1], outage.begin.latest_us
    is_earlier_check = cause.operation is Operation.MONITOR and outage.span[0] <= failed_us < proven_us
    if is_earlier_check and not _may_have_recovered(data, outage, str(cause.node), (failed_us, proven_us)):
        return outage._replace(begin=Bounds(outage.begin.earliest_us, failed_us))
    return outage


def _may_have_recovered(data: ClusterData, outage: Fact, node: str, span: tuple[int, int]) -> bool:
    """Say whether the resource of `outage` may have served again during `span`, after a failure on `node`.

    It cannot have if the files show its state throughout `span`.  If they do not, it may have in two cases:

    - The logs of `node` have a gap, which may hide a restart.  Gaps on other nodes do not matter, because the cluster
      starts the resource elsewhere only after it has stopped on `node`.
    - The outage is a lasting lack of a primary.  An instance that already ran on another node may have been promoted.

    For an UNSEEN time the answer is False, as that fact does not claim that the resource was down.
    """
    if outage.kind is FactKind.UNSEEN or is_observed(data, str(outage.resource), *span):
        return False
    is_unpromoted = outage.kind is FactKind.NOT_PROMOTED and outage.lasts
    return is_unpromoted or blind_spans(data, node).touches(span[0] + ROUNDING, span[1] - ROUNDING)


def _check_before(data: ClusterData, failed_recovery: Fact, outage: Fact) -> Fact | None:
    """Return the failed monitor that began the recovery in which `failed_recovery` happened."""
    since_us = outage.begin.earliest_us
    if not since_us:
        return None
    for failure in facts_during(data, (since_us, order_of(failed_recovery)), FactKind.FAILED):
        is_same_instance = failure.resource == failed_recovery.resource and failure.node == failed_recovery.node
        if is_same_instance and failure.operation is Operation.MONITOR:
            return failure
    return None
