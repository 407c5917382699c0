"""Begins, confirms and ends the periods of resources as the evidence arrives in order of time.

A *period* is a time in which a resource was in one state on one node. An *observation* is what one line or status shows
of that state. It *confirms* the current period if the state is the same, and otherwise ends it and begins the next. All
other evidence, such as a lost node or a deleted resource, is turned into observations.
"""

from collections import defaultdict
from collections.abc import Container, Iterable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.configured_tolerances import loss_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP, ONE_COLLECTION, ONE_MOMENT, ROUNDING, STATUS_AGE
from ha_report.common.time_bounds import is_later, is_same_or_later, last_of
from ha_report.history.coverage.sources import Coverage
from ha_report.history.earlier_runs import LostResource, is_failed_monitor
from ha_report.history.model import (
    ANY_NODE,
    INACTIVE_STATES,
    POSSIBLY_ACTIVE_STATES,
    RUNNING_STATES,
    Membership,
    NodePeriod,
    Observation,
    ResourcePeriod,
    Span,
    State,
    has_exact_begin,
)
from ha_report.history.nodes.daemon_deaths import is_stop_of_corosync_alone
from ha_report.history.nodes.unmonitored_services import UnwatchedStop
from ha_report.history.nodes.unnoticed_failed_starts import unnoticed_failed_starts
from ha_report.history.statuses import (
    ClusterStatus,
    shown_resources,
    status_observations,
    with_recorded_begin,
)
from ha_report.history.stop_causes import StopCauses
from ha_report.history.unwatched_periods import left_resources_running

# What a new state of a node means for the resources that ran on it.
_RESOURCE_STATE_BY_NODE_STATE = {
    Membership.SHUT_DOWN: (State.STOPPED, PeriodCause.REQUEST),
    Membership.LEFT: (State.STOPPED, None),
    Membership.FENCED: (State.STOPPED, PeriodCause.LOST_NODE),
    Membership.BOOTED: (State.STOPPED, PeriodCause.LOST_NODE),
    Membership.LOST: (State.POSSIBLY_RUNNING, PeriodCause.LOST_NODE),
    Membership.STARTING: (State.POSSIBLY_RUNNING, PeriodCause.LOST_NODE),  # without a stop before
    Membership.UNKNOWN: (State.UNKNOWN, None),
}


class Removal(NamedTuple):
    """The begin or the end of a time in which a resource was not configured."""

    resource: str
    span: Span
    begins: bool


StateEvidence = Observation | LostResource | NodePeriod | Removal | ClusterStatus


class PeriodRecorder:
    """Builds `periods`, by resource and node, from the evidence given to `add`.

    `coverage` tells which times each node's logs cover, and `causes` why a resource was stopped. `unwatched` are the
    times in which a service was down although the cluster took it for started.
    """

    def __init__(
        self, data: ClusterData, coverage: Coverage, causes: StopCauses, unwatched: Iterable[UnwatchedStop]
    ) -> None:
        self.periods: dict[str, dict[str, list[ResourcePeriod]]] = {}
        self._data = data
        self._coverage, self._causes, self._clones = coverage, causes, multi_node_resources(data)
        self._status_files = {snapshot.file for snapshot in data.snapshots}
        self._active: dict[str, dict[str, None]] = defaultdict(dict)  # node -> resources that may run there
        self._last_active: dict[str, str] = {}  # resource -> the node on which it last became active
        self._failed_starts = unnoticed_failed_starts(data)
        self._unwatched = grouped(unwatched, lambda stop: (stop.resource, stop.node))
        self._removed: set[str] = set()
        self._membership: dict[str, Membership] = {}

    def add(self, evidence: StateEvidence) -> None:
        """Add the next piece of evidence."""
        if isinstance(evidence, Observation):
            self._add_result(evidence)
        elif isinstance(evidence, LostResource):
            self._add_lost_resource(evidence.observation)
        elif isinstance(evidence, NodePeriod):
            self._membership[evidence.node] = evidence.state
            self._add_node(evidence)
        elif isinstance(evidence, Removal):
            self._add_removal(evidence)
        else:
            self._add_status(evidence)

    def _last_period(self, resource: str, node: str) -> ResourcePeriod | None:
        periods = self.periods.get(resource, {}).get(node)
        return periods[-1] if periods else None

    def _add_lost_resource(self, lost: Observation) -> None:
        """Record that the resource of `lost` went down with its node, unless the state there is known."""
        if self._last_period(lost.resource, lost.node) is None:
            self._observe(lost)
        elif lost.time_us and lost.cause == PeriodCause.LOST_NODE and self._ran_until_out_of_sight(lost):
            alive_us = lost.time_us - loss_detection_us(self._data)
            self._observe(lost._replace(time_us=alive_us, state=State.RUNNING, cause=None, is_exact=False))
            self._observe(lost)

    def _ran_until_out_of_sight(self, lost: Observation) -> bool:
        """Say whether the resource of `lost` was last seen running on that node, before the logs broke off."""
        periods = self.periods[lost.resource][lost.node]
        if periods[-1].state != State.UNKNOWN or lost.resource in self._clones:
            return False
        known = next((period for period in reversed(periods) if period.state != State.UNKNOWN), None)
        return known is not None and known.state == State.RUNNING and self._last_active.get(lost.resource) == lost.node

    def _add_result(self, result: Observation) -> None:
        """Record the `result` of an operation, and mark as unknown whatever must have changed without a log line."""
        before = self._last_period(result.resource, result.node)
        if before and self._has_changed_unseen(before, result):
            self._observe(
                Observation(result.time_us, result.resource, result.node, State.UNKNOWN, None, is_exact=False)
            )
        if (
            result.operation == "monitor"
            and result.state == State.RUNNING
            and not (result.is_logged and result.cause == PeriodCause.FAILURE)
            and before
            and before.state in RUNNING_STATES
        ):
            result = result._replace(state=before.state)  # the last monitor of the old role can end after a promotion
        self._observe(result)
        if result.state in RUNNING_STATES and result.resource not in self._clones:
            self._mark_other_nodes_unknown(result)

    def _has_changed_unseen(self, last: ResourcePeriod, result: Observation) -> bool:
        """Say whether `result` is a start or stop after a gap in the logs, into the state that `last` had."""
        if result.operation not in ("start", "stop") or result.state != last.state:
            return False
        return self._coverage.has_long_gap(last.confirmed_us or END_OF_TIME, result.time_us or START_OF_TIME)

    def _mark_other_nodes_unknown(self, result: Observation) -> None:
        """Set the resource that `result` shows running to unknown on other nodes without a log.

        The cluster probably stopped it there first.
        """
        time_us = result.time_us
        if time_us is None:
            return
        for node, periods in self.periods[result.resource].items():
            last = periods[-1]
            if last.state not in RUNNING_STATES or is_same_or_later(last.confirmed_us, time_us):
                continue
            # The probes of one transition end a moment apart, with no stop in between.
            until_us = time_us - ONE_MOMENT if result.operation == "monitor" else time_us
            if not self._coverage.covers(node, last.confirmed_us, until_us):
                self._observe(Observation(time_us, result.resource, node, State.UNKNOWN, None, is_exact=False))

    def _add_node(self, period: NodePeriod) -> None:
        """Apply the node's new state, `period`, to the resources that may have been active there."""
        if period.state in _RESOURCE_STATE_BY_NODE_STATE:
            state, cause = _RESOURCE_STATE_BY_NODE_STATE[period.state]
            is_orderly = period.state in (Membership.SHUT_DOWN, Membership.LEFT)
            if is_orderly and self._active[period.node] and left_resources_running(self._data, period):
                state, cause = State.POSSIBLY_RUNNING, None
            elif is_orderly and is_stop_of_corosync_alone(self._data, period):
                state, cause = _RESOURCE_STATE_BY_NODE_STATE[Membership.LOST]
            for name in list(self._active[period.node]):
                before = self.periods[name][period.node][-1]
                is_exact = state != State.UNKNOWN and (period.state != Membership.STARTING or before.is_exact)
                self._observe(
                    Observation(
                        period.begin_us, name, period.node, state, period.source, cause=cause, is_exact=is_exact
                    )
                )

    def _add_removal(self, removal: Removal) -> None:
        """Mark the deleted resource of `removal` as not configured, or as unknown once added again, unless running."""
        name, span = removal.resource, removal.span
        if removal.begins:
            self._removed.add(name)
            time_us, state = span.begin_us, State.STOPPED
        else:
            self._removed.discard(name)
            time_us, state = span.end_us, State.UNKNOWN
        for node, periods in self.periods.get(name, {}).items():
            if periods[-1].state not in RUNNING_STATES:
                known_us = time_us if time_us < END_OF_TIME - 1 else None
                self._observe(Observation(known_us, name, node, state, span.source, cause=PeriodCause.REQUEST))

    def _add_status(self, status: ClusterStatus) -> None:
        """Record what `status` shows of each resource, and end the periods of active resources that are not listed."""
        shown = shown_resources(status)
        for name, instances in shown.items():
            observations = list(status_observations(status, name, instances))
            for observation in observations:
                self._add_status_observation(status, observation)
            # A status that names the nodes replaces an earlier one that did not.
            if self._last_period(name, ANY_NODE) and all(observation.node != ANY_NODE for observation in observations):
                del self.periods[name][ANY_NODE]
                self._active[ANY_NODE].pop(name, None)
        if not shown:
            return
        for node in status.node_states:
            self._end_unlisted(status, node, shown)

    def _end_unlisted(self, status: ClusterStatus, node: str, shown: Container[str]) -> None:
        """End the periods of the resources that `status` no longer lists on `node`.  A status lists all active ones."""
        for name in list(self._active[node]):
            unknown = Observation(status.time_us, name, node, State.UNKNOWN, status.source, is_exact=False)
            if node not in status.unobserved_nodes and name not in shown:
                self._add_status_observation(status, unknown)
            elif node in status.unobserved_nodes and self.periods[name][node][-1].state in RUNNING_STATES:
                self._add_status_observation(
                    status, unknown._replace(state=State.POSSIBLY_RUNNING, cause=PeriodCause.LOST_NODE)
                )
            elif node in status.unobserved_nodes and self._was_stopped_after_failure(status, name, node):
                self._add_status_observation(status, unknown._replace(state=State.STOPPED))

    def _was_stopped_after_failure(self, status: ClusterStatus, name: str, node: str) -> bool:
        """Say whether `status` shows that the resource `name`, which failed on `node`, was stopped before its loss.

        Until it is fenced, a cluster with quorum goes on listing whatever may be active on an unclean node.
        """
        is_unclean = "unclean" in status.node_states.get(node, "") and status.snapshot.cluster.quorum is True
        if not is_unclean or self.periods[name][node][-1].cause is not PeriodCause.FAILURE:
            return False
        rows = [row for row in status.snapshot.resources if row.id == name]
        return bool(rows) and not any(row.runs or row.failed for row in rows)

    def _add_status_observation(self, status: ClusterStatus, observation: Observation) -> None:
        """Record `observation` from `status`, unless the logs know better.

        A new state is dated back to the operation that caused it, if the status is a CIB that records one.
        """
        membership = self._membership.get(observation.node)
        if observation.cause == PeriodCause.LOST_NODE and membership == Membership.BOOTED:
            return  # the cluster does not know that the machine has rebooted
        if observation.cause == PeriodCause.LOST_NODE and membership == Membership.CUT_OFF:
            return  # the other side of a partition takes the node for lost, but its own log goes on
        before = self._last_period(observation.resource, observation.node)
        is_recent = before is not None and is_same_or_later(before.begin_us, status.order_us - NEW_MEMBERSHIP)
        if observation.cause == PeriodCause.LOST_NODE and membership == Membership.FENCED and is_recent:
            return  # it does not yet show the fencing
        if before is not None and observation.cause == PeriodCause.FAILURE and self._is_found_stopped(before, status):
            observation = observation._replace(state=State.STOPPED)
        if before is not None and observation.state == State.STOPPED and self._is_on_reconnected_node(before, status):
            observation = observation._replace(state=State.POSSIBLY_RUNNING)
        if before is not None and before.state == observation.state:
            is_lost = before.state == State.POSSIBLY_RUNNING and before.cause == PeriodCause.LOST_NODE
            self._observe(observation._replace(role=before.role) if is_lost else observation)
            self._date_first_run(status, observation)
        elif before is None or not self._is_outdated(status, before, observation):
            after_us = before.confirmed_us if before else None
            recorded = with_recorded_begin(status, observation, after_us)
            self._observe(recorded)
            if recorded != observation:  # it has been so from that operation until the status
                self._observe(observation)

    def _date_first_run(self, status: ClusterStatus, observation: Observation) -> None:
        """Move the begin of a first run back to the start recorded in `status`, if the logs show only a later monitor.

        That happens after maintenance mode, for example.
        """
        periods = self.periods[observation.resource][observation.node]
        run = periods[0]
        if len(periods) > 1 or (run.state, run.operation, run.cause) != (State.RUNNING, "monitor", None):
            return
        start = with_recorded_begin(status, observation, None)
        if start.operation == "start" and is_later(run.begin_us, start.time_us or END_OF_TIME):
            periods[0] = run._replace(
                begin_us=start.time_us, operation="start", cause=PeriodCause.PLACEMENT, source=start.source
            )

    def _is_on_reconnected_node(self, last: ResourcePeriod, status: ClusterStatus) -> bool:
        """Say whether `last` is a healthy period on a remote node that reconnected just before `status`.

        Resources there are shown as stopped until they are probed.
        """
        if last.node not in self.periods:
            return False
        connections = (periods[-1] for periods in self.periods[last.node].values())
        started_us = last.begin_us if last.is_exact else None
        since_us = last_of(status.order_us - ONE_COLLECTION, started_us)
        was_healthy = last.state in RUNNING_STATES or (last.state == State.POSSIBLY_RUNNING and last.cause is None)
        return was_healthy and any(
            each.operation == "start" and is_later(each.begin_us, since_us) for each in connections
        )

    def _is_found_stopped(self, last: ResourcePeriod, status: ClusterStatus) -> bool:
        """Say whether the failure in `status` is the period `last`: a logged monitor that found nothing running."""
        if (last.state, last.operation, last.cause) != (State.STOPPED, "monitor", PeriodCause.FAILURE):
            return False
        logged_us = self._coverage.logged_until(last.node, last.begin_us)
        return logged_us is not None and status.order_us - logged_us <= ONE_COLLECTION

    def _is_outdated(self, status: ClusterStatus, before: ResourcePeriod, observation: Observation) -> bool:
        """Say whether `observation` from `status` lags behind the period `before`, as results reach the CIB late.

        Only an exactly dated period can overrule a status. It does if the status may have been read before it began, or
        was taken moments after. It also overrules a much later CIB if the node's log goes on until then without a long
        gap.
        """
        if status.time_us is None or not has_exact_begin(before) or before.state == State.UNKNOWN:
            return False
        if before.state == State.POSSIBLY_RUNNING and observation.state not in RUNNING_STATES:
            return False
        if before.operation and status.was_read_before(before.node, before.begin_us):
            return True
        if before.source is not None and before.source.file in self._status_files:
            has_later_record = with_recorded_begin(status, observation, before.begin_us + ROUNDING).is_exact
            is_from_other_file = before.source.file != status.snapshot.file
            return is_from_other_file and status.time_us - before.begin_us <= STATUS_AGE and not has_later_record
        if status.time_us - before.begin_us <= STATUS_AGE:
            return True
        is_logged = before.operation is not None and before.state != State.POSSIBLY_RUNNING
        if not (status.is_cib and is_logged and self._coverage.is_logged(before.node, status.time_us)):
            return False
        return not self._coverage.has_long_gap(before.begin_us, status.time_us)

    def _observe(self, observation: Observation) -> None:
        """Confirm the current period with `observation`, or end that period and begin a new one.

        "Running" is not believed while other evidence shows that the service had stopped, or had failed to start.
        """
        name, node = observation.resource, observation.node
        unwatched = self._unwatched.get((name, node), ())
        if observation.state in RUNNING_STATES and any(stop.refutes(observation) for stop in unwatched):
            return
        failed_start = self._failed_starts.get((name, node))
        if failed_start and observation.state in RUNNING_STATES and failed_start.covers(observation.time_us):
            observation = observation._replace(state=State.STOPPED, role=None, cause=PeriodCause.FAILURE)
        if observation.state == State.STOPPED and name in self._removed:
            observation = observation._replace(state=State.NOT_CONFIGURED)
        periods = self.periods.setdefault(name, {}).setdefault(node, [])
        before = periods[-1] if periods else None
        role = _role_after(before, observation)
        if before is not None and before.state == observation.state and (role is None) == (before.role is None):
            time_us = last_of(before.confirmed_us, observation.time_us) or None
            periods[-1] = before._replace(role=role, confirmed_us=time_us, confirmed_by=observation.source)
            return
        time_us = observation.time_us
        if before is not None:
            if time_us and before.begin_us:
                time_us = max(time_us, before.begin_us)
            periods[-1:] = self._close_period(before, time_us, is_exact=observation.is_exact)
        is_exact, source = observation.is_exact and time_us is not None, observation.source
        cause = self._cause(before, observation)
        periods.append(
            ResourcePeriod(
                resource=name,
                node=node,
                state=observation.state,
                begin_us=time_us,
                end_us=None,
                role=role,
                is_exact=is_exact,
                cause=cause,
                operation=observation.operation,
                source=source,
                confirmed_us=time_us,
                confirmed_by=source,
            )
        )
        if observation.state in POSSIBLY_ACTIVE_STATES:
            self._active[node][name] = None
            self._last_active[name] = node
        else:
            self._active[node].pop(name, None)

    def _close_period(self, period: ResourcePeriod, time_us: int | None, *, is_exact: bool) -> list[ResourcePeriod]:
        """Return `period` ended at `time_us`, when the next state was seen.

        Unless that time `is_exact`, the period ends with its last confirmation or the end of the node's log, whichever
        is later, and an unknown period fills the rest.
        """
        if (is_exact and time_us is not None) or period.confirmed_us is None or period.state == State.UNKNOWN:
            return [period._replace(end_us=time_us)]
        logged_us = self._coverage.logged_until(period.node, period.confirmed_us)
        end_us = min(last_of(period.confirmed_us, logged_us), time_us or END_OF_TIME)
        closed = period._replace(end_us=end_us)
        if end_us == time_us:
            return [closed]
        return [closed, ResourcePeriod(period.resource, period.node, State.UNKNOWN, end_us, time_us)]

    def _cause(self, before: ResourcePeriod | None, observation: Observation) -> PeriodCause | None:
        """Return why the period that `observation` begins has replaced `before`; None if the files do not show that.

        The stop of a possibly running resource keeps the earlier cause. Otherwise the observation's own cause counts,
        or else its operation: a start is a placement, a monitor that finds a run ended is a failure, and a stop is
        looked up.
        """
        if before is not None and before.state == State.POSSIBLY_RUNNING and observation.state in INACTIVE_STATES:
            return before.cause or observation.cause
        if observation.cause is not None or observation.operation is None:
            return observation.cause
        if observation.operation in ("start", "promote", "migrate_from"):
            return PeriodCause.PLACEMENT
        if observation.operation == "monitor":
            was_running = before.state in RUNNING_STATES if before else is_failed_monitor(self._data, observation)
            return PeriodCause.FAILURE if was_running and observation.state not in RUNNING_STATES else None
        if observation.time_us is None:
            return None
        since_us = before.begin_us if before else None
        return self._causes.cause_of_stop(observation.resource, observation.node, since_us, observation.time_us)


def _role_after(before: ResourcePeriod | None, observation: Observation) -> str | None:
    """Return the role after `observation`.  A resource that may have survived a failure keeps the role of `before`."""
    old_role = before.role if before is not None else None
    if observation.state == State.POSSIBLY_RUNNING:
        if observation.cause == PeriodCause.FAILURE:
            return old_role
        return observation.role
    if observation.state == State.RUNNING and not observation.role:
        if old_role == "Promoted":
            return "Unpromoted"
        return old_role or "Started"
    return observation.role
