"""Finds the requests that make a healthy cluster stop or move a service."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import name_and_parent_names, outermost_resource
from ha_report.cluster.config.lookups import known_nodes, resource_of
from ha_report.cluster.event_lookups import START_OF_TIME, TimeIndex, between, events_of
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.changes import CONFIGURATION_KINDS, RULE
from ha_report.cluster.time_tolerances import CLOCK_SKEW, ROUNDING, SETTLED, STACK_START_OR_STOP
from ha_report.facts.all_facts import facts_during, facts_of
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import HoldCause, ModeCause, StopCause
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.nodes.absences import Onset
from ha_report.history.transitions import decision_to_stop
from ha_report.incidents.client_services import family_of, service_of
from ha_report.incidents.model import ServiceOutage
from ha_report.incidents.recorded_reasons import aborting_change, aborting_failure
from ha_report.incidents.trouble_pieces import onset_us


@per_cluster
def planned_periods(data: ClusterData) -> list[Fact]:
    """Return the times of maintenance mode, and the standbys and shutdowns on request, whose begin the files show."""
    periods = facts_of(data, FactKind.STANDBY, FactKind.MAINTENANCE, FactKind.ABSENT)
    return [fact for fact in periods if fact.begin.earliest_us and _is_requested(fact)]


def _is_requested(period: Fact) -> bool:
    """Say whether somebody asked for a period: a node can also crash, or be put in standby by on-fail=standby."""
    return (
        period.kind is FactKind.MAINTENANCE or period.mode_cause is ModeCause.REQUEST or period.onset is Onset.REQUEST
    )


def unmanaged_periods(data: ClusterData) -> list[list[Fact]]:
    """Return the holds of each request that took resources out of the cluster's hands, if the files show its time."""
    holds = (
        fact
        for fact in facts_of(data, FactKind.HELD)
        if fact.hold_cause is HoldCause.UNMANAGED and fact.begin.earliest_us
    )
    return list(grouped(holds, lambda fact: fact.begin).values())


def unmanaged_services(data: ClusterData, facts: Iterable[Fact]) -> list[str]:
    """Return the services that `facts` show as unmanaged, so that somebody may have stopped them by hand."""
    services = (service_of(data, str(fact.resource)) for fact in facts if fact.hold_cause is HoldCause.UNMANAGED)
    return list(dict.fromkeys(service.name for service in services if service))


@per_cluster
def first_shutdowns(data: ClusterData) -> dict[Fact, Fact]:
    """Map each shutdown to the first of those with which it stopped the cluster, or several of its nodes, at once."""

    def is_together(run: list[Fact], shutdown: Fact) -> bool:
        return order_of(shutdown) < min(run[0].span[1], order_of(run[0]) + STACK_START_OR_STOP)

    shutdowns = (fact for fact in planned_periods(data) if fact.kind is FactKind.ABSENT)
    return {shutdown: run[0] for run in in_runs(shutdowns, is_together) for shutdown in run}


def request_before(data: ClusterData, stop: Fact, since_us: int = START_OF_TIME) -> Fact | None:
    """Return the request behind an outage or a failed stop, if it was made after `since_us`.

    That is the change that aborted the transition.  Without that record, it is the last request that fits in time.
    """
    if not unwatched_lines(data).isdisjoint(stop.sources):
        return _unwatched_period(data, stop)
    if shutdown := _shutdowns_by_outage(data).get(stop.id):
        return _standby_behind(data, stop) or shutdown
    if disabling := _disabling_during_maintenance(data, stop):
        return disabling
    if not stop.is_intended and aborting_failure(data, stop):
        return None
    if change := aborting_change(data, stop):
        first_us = last_us = order_of(change)
    else:
        first_us, last_us = _decided_us(data, stop) - SETTLED, order_of(stop) + ROUNDING
    if last_us < since_us:
        return None
    family = family_of(data, str(stop.resource))
    for _, request in reversed(_requests(data).overlapping(max(since_us, first_us), last_us)):
        concerns_service = request.resource is None or family_of(data, request.resource) == family
        can_be_reason = change is not None or not _set_nothing_off(data, request, stop)
        if concerns_service and can_be_reason:
            return request
    return change


def _unwatched_period(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the maintenance in which a service stopped without the cluster."""
    periods = facts_during(data, (order_of(stop), order_of(stop)), FactKind.MAINTENANCE, FactKind.HELD)
    modes = (fact for fact in periods if fact.kind is FactKind.MAINTENANCE and fact.node in (None, stop.node))
    own = {fact for fact in periods if fact.resource == stop.resource}
    holds = (holds[0] for holds in unmanaged_periods(data) if not own.isdisjoint(holds))
    return next(modes, None) or next(holds, None)


def _disabling_during_maintenance(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the change that disabled a resource, if maintenance mode had only put its stop off."""
    if stop.stop_cause is not StopCause.DISABLED or stop.time_us is None:
        return None
    names = name_and_parent_names(data, str(stop.resource))
    periods = facts_during(data, (_decided_us(data, stop) - SETTLED, stop.time_us), FactKind.MAINTENANCE)
    changes = (fact for period in periods for fact in facts_during(data, period.span, FactKind.CHANGED))
    own = (fact for fact in changes if fact.resource in names and order_of(fact) <= stop.time_us)
    return max((fact for fact in own if change_of(data, fact).name == "meta target-role"), key=order_of, default=None)


def _set_nothing_off(data: ClusterData, request: Fact, stop: Fact) -> bool:
    """Say whether the scheduler had already run after an edit, and had seen no reason for the stop."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or request.kind is not FactKind.CHANGED:
        return False
    return bool(between(events_of(data, "transition-calculated"), order_of(request), decision.time_us - CLOCK_SKEW))


def _standby_behind(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the standby that was already emptying the node when the cluster decided on a stop."""
    decided_us = _decided_us(data, stop)
    standbys = facts_during(data, (decided_us, decided_us + ROUNDING), FactKind.STANDBY)
    requested = (fact for fact in standbys if fact.mode_cause is ModeCause.REQUEST and fact.begin.earliest_us)
    return next((fact for fact in requested if fact.node == stop.node), None)


def _decided_us(data: ClusterData, stop: Fact) -> int:
    """Return when the cluster set out to stop a resource, which may first wait for others."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    return min(decision.time_us, onset_us(stop.begin)) if decision else onset_us(stop.begin)


def return_before(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the absence or ban that ended just before a stop, so that the service moved back."""
    span = _decided_us(data, stop) - SETTLED, order_of(stop) + CLOCK_SKEW
    family = family_of(data, str(stop.resource))
    ended = _ended_obstacles(data).overlapping(*span)
    return next((fact for fact in ended if not fact.resource or family_of(data, fact.resource) == family), None)


def is_meant_to_stop(data: ClusterData, outage: ServiceOutage, request: Fact | None, time_us: int) -> bool:
    """Say whether a service was down by a schedule, with a resource that was disabled, or with the whole cluster."""
    if request and request.change_kind == RULE:
        return True
    moment, family = (time_us, time_us), family_of(data, outage.service)
    held = [fact for fact in facts_during(data, moment, FactKind.HELD) if fact.hold_cause is not HoldCause.NO_QUORUM]
    if request:  # the service had been running without what was disabled earlier
        held = [fact for fact in held if not fact.is_intended or order_of(fact) >= request.span[0] - SETTLED]
    held = [fact for fact in held if not _is_side_effect(data, outage, fact)]
    if any(fact.resource and family_of(data, fact.resource) == family for fact in held):
        return True
    if any(fact.node is None for fact in facts_during(data, moment, FactKind.MAINTENANCE)):
        return True
    absent = {fact.node for fact in facts_during(data, outage.facts[0].span, FactKind.ABSENT)}
    return absent.issuperset(known_nodes(data))


def _is_side_effect(data: ClusterData, outage: ServiceOutage, hold: Fact) -> bool:
    """Say whether a service stopped only because a constraint ties it to something else that somebody disabled."""
    if not (hold.is_intended and resource_of(data, str(hold.resource))):
        return False
    stopped = {outermost_resource(data, str(fact.resource)) for fact in outage.facts}
    return outage.service in stopped and outermost_resource(data, str(hold.resource)) != outage.service


@per_cluster
def _ended_obstacles(data: ClusterData) -> TimeIndex[Fact]:
    ended = (fact for fact in facts_of(data, FactKind.ABSENT, FactKind.BANNED, FactKind.PING_LOST) if fact.end)
    return TimeIndex(ended, lambda fact: (fact.span[1], fact.span[1]))


@per_cluster
def _shutdowns_by_outage(data: ClusterData) -> dict[str, Fact]:
    """Return the shutdown for each outage that one caused: a node stops its resources before it leaves."""
    shutdowns = (fact for fact in planned_periods(data) if fact.kind is FactKind.ABSENT)
    return {effect.id: shutdown for shutdown in shutdowns for effect in with_effects(data, [shutdown])}


@per_cluster
def _requests(data: ClusterData) -> TimeIndex[tuple[int, Fact]]:
    """Return the requests with their times.  A period stands for the changes that began and ended it."""
    changes = [fact for fact in facts_of(data, FactKind.CHANGED) if fact.change_kind in (*CONFIGURATION_KINDS, RULE)]
    timed = [(order_of(fact), fact) for fact in (*facts_of(data, FactKind.CLEANED_UP), *changes)]
    for period in planned_periods(data):
        timed.append((order_of(period), period))
        if period.end:
            timed.append((period.span[1], period))
    return TimeIndex(sorted(timed, key=lambda row: row[0]), lambda row: (row[0], row[0]))
