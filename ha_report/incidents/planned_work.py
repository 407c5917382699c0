"""Finds the requests that make a healthy cluster stop or move a service.

A *request* is an edit of the configuration, a clean-up, a rule that took effect, or a standby, maintenance or shutdown.
A `stop` is the fact on a resource's outage, and its *decision* is the scheduler's logged plan to stop that resource.  A
*family* is the resources that groups and constraints connect.
"""

from collections.abc import Iterable, Sequence
from operator import itemgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.config.lookups import known_nodes, resource_of
from ha_report.cluster.event_lookups import START_OF_TIME, TimeIndex, between, events_about, events_of
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.changes import CONFIGURATION_KINDS, RULE
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import CLOCK_SKEW, ROUNDING, SETTLED, SLOW_COMMAND, STACK_START_OR_STOP
from ha_report.facts.all_facts import facts_during, facts_of
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.of_nodes import shows_beginning
from ha_report.facts.specifics import HoldCause, ModeCause, StopCause
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.scheduler_runs import runs_at
from ha_report.history.transitions import StopDecision, decision_to_stop
from ha_report.incidents.action_targets import targets_of
from ha_report.incidents.client_services import family_of, has_configuration, may_be_parent, service_of, top_of
from ha_report.incidents.logged_dependencies import names_in_logged_constraints
from ha_report.incidents.model import ServiceOutage, of_kind
from ha_report.incidents.recorded_reasons import aborting_change, aborting_failure, decision_to_strand
from ha_report.incidents.trouble_pieces import onset_us
lazy from ha_report.incidents.typed_requests import actions_of, edits_any, moves_off


@per_cluster
def planned_periods(data: ClusterData) -> list[Fact]:
    """Return the requested periods of maintenance, standby and shutdown whose beginning the files show."""
    periods = facts_of(data, FactKind.STANDBY, FactKind.MAINTENANCE, FactKind.ABSENT)
    return [fact for fact in periods if shows_beginning(data, fact) and _is_requested(fact)]


def _is_requested(period: Fact) -> bool:
    """Say whether somebody asked for a period: a node can also crash, or be put in standby by on-fail=standby."""
    return (
        period.kind is FactKind.MAINTENANCE or period.mode_cause is ModeCause.REQUEST or period.onset is Onset.REQUEST
    )


def unmanaged_periods(data: ClusterData) -> list[list[Fact]]:
    """Return the facts on unmanaged resources, grouped by request, where the files show the request's time."""
    by_begin: dict[object, list[Fact]] = {}
    for hold in facts_of(data, FactKind.HELD):
        if hold.hold_cause is HoldCause.UNMANAGED and hold.begin.earliest_us:
            by_begin.setdefault(hold.begin, []).append(hold)
    return list(by_begin.values())


def unmanaged_services(data: ClusterData, facts: Iterable[Fact]) -> list[str]:
    """Return the services that `facts` show as unmanaged, and that somebody may therefore have stopped by hand."""
    names = []
    for fact in facts:
        if fact.hold_cause is not HoldCause.UNMANAGED:
            continue
        service = service_of(data, str(fact.resource))
        if service:
            names.append(service.name)
    return list(dict.fromkeys(names))


@per_cluster
def first_shutdowns(data: ClusterData) -> dict[Fact, Fact]:
    """Map each requested shutdown to the first of the shutdowns that stopped several nodes at once."""

    def is_together(run: list[Fact], shutdown: Fact) -> bool:
        return order_of(shutdown) < min(run[0].span[1], order_of(run[0]) + STACK_START_OR_STOP)

    firsts: dict[Fact, Fact] = {}
    for batch in in_runs(of_kind(planned_periods(data), FactKind.ABSENT), is_together):
        firsts.update(dict.fromkeys(batch, batch[0]))
    return firsts


def request_before(data: ClusterData, stop: Fact, since_us: int = START_OF_TIME) -> Fact | None:
    """Return the request made after `since_us` that caused `stop`, an outage or a failed stop; else None.

    1. A stop behind the cluster's back belongs to the maintenance in which it happened.
    2. A stop for a shutdown belongs to that shutdown, or to a standby that was already emptying the node.
    3. A stop that maintenance mode postponed belongs to the edit that disabled the resource.
    4. An unintended stop that a failure made the scheduler plan has no request.
    5. Otherwise it is the last request that concerns the resource, at the time of the change that aborted the
       transition or, without such a record, shortly before the stop.
    6. Failing that, it is that change itself, an edit just before the transition, or a command in sudo's log.
    """
    if not unwatched_lines(data).isdisjoint(stop.sources):
        return _unwatched_period(data, stop)
    shutdown = _shutdowns_by_outage(data).get(stop.id)
    if shutdown:
        return _standby_behind(data, stop) or shutdown
    disabling = _disabling_during_maintenance(data, stop)
    if disabling:
        return disabling
    if not stop.is_intended and aborting_failure(data, stop):
        return None
    change = aborting_change(data, stop)
    if change:
        first_us = last_us = order_of(change)
    else:
        first_us, last_us = _decided_us(data, stop) - SETTLED, order_of(stop) + ROUNDING
    if last_us < since_us:
        return None
    requests = [request for _, request in reversed(_requests(data).overlapping(max(since_us, first_us), last_us))]
    if change is None:
        requests = [request for request in requests if not _was_scheduled_without_stop(data, request, stop)]
    for request in requests:
        if _concerns(data, request, stop):
            return request
    recorded = change or _edit_before_transition(data, requests, stop)
    return recorded or _typed_request(data, stop, since_us)


def _typed_request(data: ClusterData, stop: Fact, since_us: int) -> Fact | None:
    """Return the typed command after `since_us` that caused `stop` by disabling, moving or editing a resource."""
    finders = _disabling_command, _moving_command, _editing_command
    return next(filter(None, (find(data, stop, since_us) for find in finders)), None)


def _editing_command(data: ClusterData, stop: Fact, since_us: int) -> Fact | None:
    """Return the edit after `since_us` that made the scheduler plan `stop`, from sudo's log alone.

    It must name a resource of that plan, or the stopped service: adding a member to a group restarts the later ones.
    """
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or stop.follows:
        return None
    names = {*_planned_with(data, decision), top_of(data, str(stop.resource))}
    span = max(since_us, decision.time_us - SLOW_COMMAND), decision.time_us
    commands = reversed(facts_during(data, span, FactKind.CHANGED))
    return next((command for command in commands if edits_any(data, command, names)), None)


def _moving_command(data: ClusterData, stop: Fact, since_us: int) -> Fact | None:
    """Return the standby, ban or move after `since_us` that made the scheduler plan `stop`, from sudo's log alone."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or stop.follows:
        return None
    span = max(since_us, decision.time_us - SLOW_COMMAND), decision.time_us
    for command in reversed(facts_during(data, span, FactKind.CHANGED)):
        if moves_off(data, command, stop.node) and _may_concern(data, command, stop):
            return command
    return None


def _may_concern(data: ClusterData, command: Fact, stop: Fact) -> bool:
    """Say whether `command` is for a node, for the family of the resource of `stop`, or for what may be its group."""
    named = [action.resource for action in actions_of(data, command) if action.resource]
    family = family_of(data, str(stop.resource))
    return not named or any(family_of(data, name) == family or may_be_parent(data, name) for name in named)


def _disabling_command(data: ClusterData, stop: Fact, since_us: int) -> Fact | None:
    """Return the command after `since_us` that disabled the resource of `stop` or what may be its group.

    A system log lacks the edit, but has sudo's line, and the scheduler's decision that no node may run the resource.
    """
    decision = decision_to_strand(data, stop)
    if decision is None or stop.follows:
        return None
    names = name_and_parent_names(data, str(stop.resource))
    span = max(since_us, decision.time_us - SLOW_COMMAND), decision.time_us
    for command in reversed(facts_during(data, span, FactKind.CHANGED)):
        if any(name in names or may_be_parent(data, name) for name in _disabled_by_command(data, command)):
            return command
    return None


def _disabled_by_command(data: ClusterData, fact: Fact) -> list[str]:
    """Return the resources that the command in `fact` disables; none for any other kind of fact."""
    return [action.resource for action in actions_of(data, fact) if action.disables and action.resource]


def _concerns(data: ClusterData, request: Fact, stop: Fact) -> bool:
    """Say whether `request` is for the family of the resource of `stop`, for a node, or for the whole cluster."""
    families = {family_of(data, name) for name in targets_of(data, request)}
    return not families or family_of(data, str(stop.resource)) in families


def _edit_before_transition(data: ClusterData, requests: Sequence[Fact], stop: Fact) -> Fact | None:
    """Return the edit among `requests` that made the scheduler plan `stop`, for files without a configuration.

    The scheduler runs after each edit.  The edit must be for a group or clone, or for a resource in the same plan.
    """
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if has_configuration(data) or decision is None:
        return None
    planned = _planned_with(data, decision)
    for request in requests:
        is_just_before = -CLOCK_SKEW <= decision.time_us - order_of(request) <= SLOW_COMMAND
        may_affect_plan = request.resource in planned or may_be_parent(data, request.resource)
        if is_just_before and may_affect_plan:
            return request
    return None


def _planned_with(data: ClusterData, decision: StopDecision) -> set[str]:
    """Return the resources that the scheduler acted on in the same run as `decision`."""
    return {*run.resources for run in runs_at(data, decision.time_us)}


def _unwatched_period(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the maintenance in which a service stopped without the cluster."""
    periods = facts_during(data, (order_of(stop), order_of(stop)), FactKind.MAINTENANCE, FactKind.HELD)
    for mode in of_kind(periods, FactKind.MAINTENANCE):
        if mode.node in (None, stop.node):
            return mode
    own = {fact for fact in periods if fact.resource == stop.resource}
    for holds in unmanaged_periods(data):
        if not own.isdisjoint(holds):
            return holds[0]
    return None


def _disabling_during_maintenance(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the change that disabled the resource of `stop`, if maintenance mode had postponed the stop."""
    if stop.stop_cause is not StopCause.DISABLED or stop.time_us is None:
        return None
    names = name_and_parent_names(data, str(stop.resource))
    periods = facts_during(data, (_decided_us(data, stop) - SETTLED, stop.time_us), FactKind.MAINTENANCE)
    disablings = []
    for period in periods:
        for fact in facts_during(data, period.span, FactKind.CHANGED):
            is_earlier_edit = fact.resource in names and order_of(fact) <= stop.time_us
            if is_earlier_edit and change_of(data, fact).name == "meta target-role":
                disablings.append(fact)
    return max(disablings, key=order_of, default=None)


def _was_scheduled_without_stop(data: ClusterData, request: Fact, stop: Fact) -> bool:
    """Say whether the scheduler had already run after the edit `request`, and had seen no reason for `stop`."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    if decision is None or request.kind is not FactKind.CHANGED:
        return False
    return bool(between(events_of(data, "transition-calculated"), order_of(request), decision.time_us - CLOCK_SKEW))


def _standby_behind(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the standby that was already emptying the node when the cluster decided on a stop."""
    decided_us = _decided_us(data, stop)
    for standby in facts_during(data, (decided_us, decided_us + ROUNDING), FactKind.STANDBY):
        is_dated_request = standby.mode_cause is ModeCause.REQUEST and standby.begin.earliest_us
        if is_dated_request and standby.node == stop.node:
            return standby
    return None


def _decided_us(data: ClusterData, stop: Fact) -> int:
    """Return when the cluster set out to stop a resource, which may first wait for others."""
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    return min(decision.time_us, onset_us(stop.begin)) if decision else onset_us(stop.begin)


def return_before(data: ClusterData, stop: Fact) -> Fact | None:
    """Return the absence, ban or lost ping that ended just before `stop`, and so let the service move back.

    The obstacle must concern a node or the family of the resource.  Without a configuration the family may be unknown,
    so a resource in the same plan of the scheduler, or a possible group or clone, is accepted too.
    """
    span = _decided_us(data, stop) - SETTLED, order_of(stop) + CLOCK_SKEW
    obstacles = _ended_obstacles(data).overlapping(*span)
    decision = decision_to_stop(data, stop.resource, stop.time_us)
    # If the resource did not move and no decision is logged, nothing shows that a node's return caused the stop.
    if decision is None and ends_on_same_node(data, stop):
        obstacles = [obstacle for obstacle in obstacles if obstacle.kind is not FactKind.ABSENT]
    for obstacle in obstacles:
        if _concerns(data, obstacle, stop):
            return obstacle
    if has_configuration(data) or decision is None:
        return None
    planned = _planned_with(data, decision)
    return next((each for each in obstacles if each.resource in planned or may_be_parent(data, each.resource)), None)


def ends_on_same_node(data: ClusterData, stop: Fact) -> bool:
    """Say whether the resource of `stop` ran nowhere until it was started on the same node again."""
    runs = facts_during(data, (stop.span[1], stop.span[1]), FactKind.RAN) if stop.kind is FactKind.DOWN else []
    return {run.node for run in runs if run.resource == stop.resource} == {stop.node}


def is_meant_to_stop(data: ClusterData, outage: ServiceOutage, request: Fact | None, time_us: int) -> bool:
    """Say whether the service of `outage` was meant to be down at `time_us`.  `request` led to the outage, if known.

    It was in each of these cases:

    - The request is a rule that took effect, such as a schedule.
    - The request disabled the service, or something that may be its group.
    - A resource of its family was disabled, unmanaged or blocked.  This excludes a hold for lack of quorum, a resource
      that had been disabled well before the request, and one that took the service down only through a constraint.
    - The whole cluster was in maintenance mode.
    - Every node was absent at some time during the first resource's outage.
    """
    if request and request.change_kind == RULE:
        return True
    typed = _disabled_by_command(data, request) if request else []
    if any(may_be_parent(data, name) or top_of(data, name) == outage.service for name in typed):
        return True
    # Without a configuration, what somebody disabled may be the group of the service.
    may_be_disabled = request and _is_disabling(data, request) and may_be_parent(data, request.resource)
    if may_be_disabled:
        return True
    moment = time_us, time_us
    family = family_of(data, outage.service)
    for hold in facts_during(data, moment, FactKind.HELD):
        # The service had been running without what was disabled before the request.
        was_disabled_earlier = request and hold.is_intended and order_of(hold) < request.span[0] - SETTLED
        if hold.hold_cause is HoldCause.NO_QUORUM or was_disabled_earlier:
            continue
        is_of_family = hold.resource and family_of(data, hold.resource) == family
        if is_of_family and not _is_side_effect(data, outage, hold):
            return True
    if any(fact.node is None for fact in facts_during(data, moment, FactKind.MAINTENANCE)):
        return True
    absent = {fact.node for fact in facts_during(data, outage.facts[0].span, FactKind.ABSENT)}
    return absent.issuperset(known_nodes(data))


def _is_side_effect(data: ClusterData, outage: ServiceOutage, hold: Fact) -> bool:
    """Say whether the service of `outage` stopped only through a constraint on the resource disabled in `hold`."""
    is_unconfigured = has_configuration(data) and resource_of(data, str(hold.resource)) is None
    if not hold.is_intended or is_unconfigured:
        return False
    stopped = {top_of(data, str(fact.resource)) for fact in outage.facts}
    is_other = top_of(data, str(hold.resource)) != outage.service and not may_be_parent(data, hold.resource)
    return outage.service in stopped and is_other


def may_be_in_group_of(data: ClusterData, request: Fact) -> bool:
    """Say whether what stopped upon `request` may be later members of a group, whose stop is as intended as the first.

    The scheduler's log reads the same for them as for the resources that a constraint takes down.
    """
    name = request.resource
    if name is None or not _is_disabling(data, request):
        return False
    are_groups_known = has_configuration(data) or bool(data.snapshots)
    return not are_groups_known and name not in names_in_logged_constraints(data)


def _is_disabling(data: ClusterData, request: Fact) -> bool:
    if request.kind is not FactKind.CHANGED:
        return False
    change = change_of(data, request)
    return change.name == "meta target-role" and (change.after or "").lower() == "stopped"


def unexplained_until_us(data: ClusterData, stop: Fact) -> int | None:
    """Return when the scheduler next planned a start after `stop`, if no file explains that stop; else None.

    This applies if the scheduler decided that no node may run the resource, with no failure, change or request behind
    that decision.  A system log lacks the edits of the configuration, so somebody may have disabled the resource.  The
    caller therefore marks the outage as perhaps planned, up to the time that is returned.
    """
    if stop.follows or stop.is_intended:
        return None
    decision = decision_to_strand(data, stop)
    if decision is None:
        return None
    if decision.aborts or request_before(data, stop):  # the files show a failure, a change or a request behind it
        return None
    if facts_during(data, (decision.time_us - SETTLED, order_of(stop)), FactKind.FAILED):
        return None
    plans = between(events_about(data, [str(stop.resource)], "action-planned"), order_of(stop), stop.span[1])
    return next((plan.time_us for plan in plans if plan.operation == "Start"), None)


@per_cluster
def _ended_obstacles(data: ClusterData) -> TimeIndex[Fact]:
    ended = (fact for fact in facts_of(data, FactKind.ABSENT, FactKind.BANNED, FactKind.PING_LOST) if fact.end)
    return TimeIndex(ended, lambda fact: (fact.span[1], fact.span[1]))


@per_cluster
def _shutdowns_by_outage(data: ClusterData) -> dict[str, Fact]:
    """Map the id of each effect of a requested shutdown, such as an outage, to that shutdown.

    A node stops its resources before it leaves.
    """
    shutdowns = {}
    for shutdown in of_kind(planned_periods(data), FactKind.ABSENT):
        for effect in with_effects(data, [shutdown]):
            shutdowns[effect.id] = shutdown
    return shutdowns


@per_cluster
def _requests(data: ClusterData) -> TimeIndex[tuple[int, Fact]]:
    """Return a time index of all requests.  A period such as a standby is listed at both the start and the end."""
    changes = [fact for fact in facts_of(data, FactKind.CHANGED) if fact.change_kind in (*CONFIGURATION_KINDS, RULE)]
    timed = [(order_of(fact), fact) for fact in (*facts_of(data, FactKind.CLEANED_UP), *changes)]
    for period in planned_periods(data):
        timed.append((order_of(period), period))
        if period.end:
            timed.append((period.span[1], period))
    timed.sort(key=itemgetter(0))
    return TimeIndex(timed, lambda row: (row[0], row[0]))
