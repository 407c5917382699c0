"""Finds why the cluster did not get over a planned stop or a single fault: a ban, a standby, or a broken spare.

Each such reason is a *hindrance*. It is a state that had already taken a spare node away, a maintenance that kept the
cluster from reacting, or a second failure during the recovery.  The *main service* is the one with the incident's main
outage.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.cluster.nodes.fence_devices import candidate_devices
from ha_report.cluster.time_tolerances import QUICK_RECOVERY, ROUNDING, SLOW_COMMAND
from ha_report.common.sentence_case import as_clause
from ha_report.common.translation import Phrase, values_in
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import HoldCause, Operation
from ha_report.history.changes.last_edits import edits_in_statuses
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.periods import history_of
from ha_report.incidents.account.circumstances import DatedStatement, Hindrance, HindranceKind, dated
from ha_report.incidents.account.commands import leaving_command
from ha_report.incidents.account.model import IncidentAccount, LinkRole
from ha_report.incidents.account.responses import run_after
from ha_report.incidents.holds.all_holds import HOLDING_FACTS, hold_of
from ha_report.incidents.holds.changes_behind import change_at, change_that_began
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.model import Incident, ServiceOutage
from ha_report.incidents.nowhere_to_run import obstacles_during
from ha_report.incidents.outage_phases import maintenance_before, noticed_trouble
from ha_report.incidents.typed_requests import bans_resource, node_put_in_standby
from ha_report.results.claim import Topic

_MAX_STATES = 2  # that a title has room for
_LONGEST_REASON = 100  # characters, likewise


def hindrances_of(
    data: ClusterData, incident: Incident, account: IncidentAccount, *, follows_change: bool
) -> tuple[Hindrance, ...]:
    """Return what kept the main service of `incident` from recovering by itself, as `account` records it.

    Only maintenance counts if the cluster recovered unaided, or if a start failed after a change (`follows_change`), as
    it would probably have failed on a spare, too.  Otherwise the holds count, or else the scheduler's reasons.
    """
    outage, fault = incident.main_outage, account.fault.finding
    if outage is None:
        return ()
    if fault and fault.claim.topic is Topic.HELD_BACK:  # whose headline says what holds it back
        return ()
    maintenance = tuple(_maintenance_hindrances(data, incident, outage))
    failed_after_change = follows_change and _began_with_start(incident)
    recovered_unaided = account.recovery and not account.recovery.is_by_hand
    if failed_after_change or recovered_unaided:
        return maintenance
    states = [hold_hindrance(data, hold, outage) for hold in _earlier_holds(data, incident, outage, account)]
    states = states or list(_scheduler_hindrances(data, incident, outage, account))
    return *states[:_MAX_STATES], *maintenance, *_second_failures(data, account)


def _obstacles(data: ClusterData, outage: ServiceOutage, account: IncidentAccount) -> list[Fact]:
    """Return what left `outage` no node during its longest wait, or else at the end of the files."""
    if account.course.obstacles:
        return [fact_with_id(data, fact_id) for fact_id in account.course.obstacle_facts]
    end_us = data.window_us[1]
    return obstacles_during(data, outage, (end_us, end_us)) if outage.end is None and end_us else []


def planned_stop_of(data: ClusterData, incident: Incident, account: IncidentAccount) -> str | None:
    """Return a clause on the request that took the main service of `incident` off its node, if nothing failed."""
    outage = incident.main_outage
    if incident.troubles or outage is None:
        return None
    node = outage.facts[0].node
    if node is None:
        return None
    for fact in (*_obstacles(data, outage, account), *filter(None, [incident.request])):
        is_there = fact.node == node
        if is_there and fact.onset is Onset.REQUEST:
            return Phrase("the cluster was stopped on {node}", node=node)
        is_standby_there = is_there and fact.kind is FactKind.STANDBY
        if is_standby_there or node_put_in_standby(data, fact) == node:
            return Phrase("{node} was put in standby", node=node)
        is_ban_there = is_there and fact.ban_cause is BanCause.CONSTRAINT
        if is_ban_there or bans_resource(data, fact):
            return Phrase("{service} was moved off {node}", service=outage.service, node=node)
    return None


def _earlier_holds(
    data: ClusterData, incident: Incident, outage: ServiceOutage, account: IncidentAccount
) -> list[Hold]:
    """Return the bans, standbys and absences that had already taken away the spares when `outage` began.

    If the service later came up on one of these nodes, only the states of that node are returned.  If it did not, all
    are, unless `incident` began with a failed start: that start might have failed on the spares, too.
    """
    begin_us = outage.begin.time_us or END_OF_TIME
    spares = []
    for fact in _obstacles(data, outage, account):
        is_of_spare = fact.node not in (None, outage.facts[0].node)
        is_state = fact.kind in HOLDING_FACTS
        is_older = fact.begin.earliest_us is None or order_of(fact) < begin_us - SLOW_COMMAND
        # The spare was already closed, as by a forgotten standby, and not by this incident's own failures.
        was_already_closed = is_of_spare and is_state and is_older and not _is_effect(fact, incident)
        if was_already_closed and not _may_have_begun_later(data, fact, incident):
            spares.append(hold_of(data, fact))
    arrival = run_after(data, outage.facts[-1])
    released = [hold for hold in spares if arrival and hold.node == arrival.node]
    if _began_with_start(incident):
        return released
    return released or spares


def _may_have_begun_later(data: ClusterData, state: Fact, incident: Incident) -> bool:
    """Say whether the absence or standby `state` may have begun after `incident` did, in a time that no log covers.

    A status shows a state, but not since when.  A standby is in doubt only if the "Last change" is of that time, too.
    """
    begin_us, seen_us = incident.begin.time_us, order_of(state)
    if begin_us is None or seen_us <= begin_us + ROUNDING:
        return False
    coverage = coverage_of(data)
    if any(coverage.covers(node, begin_us, seen_us) for node in coverage.nodes):
        return False
    if state.kind is FactKind.STANDBY:
        return any(begin_us < edit.time_us <= seen_us for edit in edits_in_statuses(data))
    return state.kind is FactKind.ABSENT


def _is_effect(state: Fact, incident: Incident) -> bool:
    """Say whether `state` is one of the troubles of `incident`, or came of one."""
    return any(trouble.id in (state.id, state.follows) for trouble in incident.troubles)


def hold_hindrance(data: ClusterData, hold: Hold, outage: ServiceOutage) -> Hindrance:
    """Return the hindrance for `hold`, which kept the service of `outage` off a spare."""
    state, words = hold.fact, {"service": outage.service, "node": hold.node}
    match hold.kind:
        case HoldKind.STANDBY:
            kind, clause = HindranceKind.STANDBY, Phrase("{node} was still in standby", node=hold.node)
            if state.time_us and state.time_us > (outage.begin.time_us or 0):  # only a later status shows it
                clause = Phrase("{node} was in standby", node=hold.node)
        case HoldKind.AWAY:
            kind, clause = HindranceKind.ABSENCE, Phrase("{node} was still out of the cluster", node=hold.node)
        case HoldKind.FAILURES:
            kind = HindranceKind.OLD_FAILURE
            clause = Phrase("an earlier failure that had not been cleaned up kept {service} off {node}", **words)
        case HoldKind.MANUAL_BAN:
            kind, clause = HindranceKind.BAN, Phrase("a leftover ban kept {service} off {node}", **words)
        case HoldKind.CONFIGURED_BAN:
            kind = HindranceKind.CONSTRAINT
            clause = Phrase(
                "the constraint {constraint|} kept {service} off {node}", constraint=state.constraint, **words
            )
    end_us = state.end.latest_us if state.end else None
    return Hindrance(kind, clause, (state.id,), _origin_of(data, state), state.lasts, end_us)


def _origin_of(data: ClusterData, state: Fact) -> DatedStatement | None:
    """Return the change, command or failure with which `state` began; None if that is older than the files."""
    if state.begin.earliest_us is None:
        return None
    if state.follows:
        origin = fact_with_id(data, state.follows)
    else:
        # If the files show neither a command nor a change behind the state, its own beginning has to do.
        origin = leaving_command(data, state) or change_that_began(data, state) or state
    return dated(origin)


def _began_with_start(incident: Incident) -> bool:
    return bool(incident.troubles) and incident.troubles[0].operation is Operation.START


def _scheduler_hindrances(
    data: ClusterData, incident: Incident, outage: ServiceOutage, account: IncidentAccount
) -> Iterator[Hindrance]:
    """Yield the scheduler's reason against the spares, such as a rule, after the node of `outage` had left."""
    node = outage.facts[0].node
    has_left = any(fact.kind is FactKind.ABSENT and fact.node == node for fact in (*incident.facts, *incident.troubles))
    if account.course.obstacle_facts or not has_left:
        return
    for reason in account.course.obstacles:
        if fact_with_id(data, reason.facts[0]).kind in OUTAGES and node not in set(values_in(reason.text)):
            clause = Phrase("no other node could take {service}", service=outage.service)
            if len(reason.text) <= _LONGEST_REASON:
                clause = Phrase("{what} ({why})", what=clause, why=as_clause(reason.text))
            yield Hindrance(HindranceKind.CONSTRAINT, clause, reason.facts, lasts=outage.end is None)
            return


def _maintenance_hindrances(data: ClusterData, incident: Incident, outage: ServiceOutage) -> Iterator[Hindrance]:
    """Yield the maintenance mode or `is-managed=false` in which the service of `outage` failed, and then stayed down."""
    first, begin_us = outage.facts[0], outage.begin.latest_us
    if not incident.troubles:
        return
    if begin_us is None or first.resource is None:
        return
    names = name_and_parent_names(data, first.resource)
    modes = facts_during(data, (begin_us, begin_us), FactKind.MAINTENANCE, FactKind.HELD)
    modes = [mode for mode in modes if mode.time_us and begin_us + QUICK_RECOVERY <= mode.span[1] <= outage.span[1]]
    failure = noticed_trouble(incident, outage)
    if failure and (ended := maintenance_before(data, failure, outage)):  # the first check after it found the failure
        modes.append(ended)
    for mode in modes:
        if mode.kind is FactKind.MAINTENANCE and mode.node in (None, first.node):
            clause = Phrase("{what} was in maintenance mode", what=mode.node or Phrase("the cluster"))
        elif mode.hold_cause is HoldCause.UNMANAGED and mode.resource in names:
            clause = Phrase("the cluster had been told not to manage {resource}", resource=mode.resource)
        else:
            continue
        end_us = mode.end.latest_us if mode.end else None
        yield Hindrance(HindranceKind.MAINTENANCE, clause, (mode.id,), _origin_of(data, mode), mode.lasts, end_us)
        return


def _second_failures(data: ClusterData, account: IncidentAccount) -> Sequence[Hindrance]:
    """Return the fencing that failed, or else the failed start or promotion that prevented the recovery."""
    later = [each for each in account.explained_links if each.link is not account.fault.link]
    for link, finding in later:
        if link.kind is FactKind.FENCING_FAILED and link.role is LinkRole.OBSTACLE:
            clause: str = Phrase("the cluster could not fence {node}", node=link.node)
            if finding and finding.is_explained:
                clause = finding.wording.gist.with_failure or finding.headline
            devices = [finding.resource] if finding and finding.resource else candidate_devices(data, str(link.node))
            origin = _disabling_of_devices(data, devices, link.time.time_us or 0)
            return [Hindrance(HindranceKind.FAILED_FENCING, clause, link.statement.facts, origin, claim=link.claim)]
    for link, finding in later:
        if not finding:
            continue
        if link.is_setback and link.kind is FactKind.FAILED:
            failure = fact_with_id(data, link.statement.facts[0])
            if failure.operation in (Operation.START, Operation.PROMOTE):
                clause = finding.wording.gist.with_failure or finding.headline
                return [Hindrance(HindranceKind.BROKEN_SPARE, clause, link.statement.facts, claim=link.claim)]
    return []


def _disabling_of_devices(data: ClusterData, devices: Sequence[str], failed_us: int) -> DatedStatement | None:
    """Return the edit that disabled the last of `devices`, if all were disabled at `failed_us`."""
    begins_us = []
    for device in devices:
        spans = history_of(data).disabled_spans.get(device, ())
        span = next((span for span in spans if span.begin_us <= failed_us < span.end_us), None)
        if span is None:
            return None
        begins_us.append(span.begin_us)
    edit = change_at(data, max(begins_us)) if begins_us else None
    return dated(edit) if edit else None
