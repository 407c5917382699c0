"""Where each resource runs at the end of the files, and which are down; each answer can be "unknown".

This is the part of `PresentState` that needs only the history.  The stages before `incidents` build on it.

A *period* is a time in which a resource was in one state on one node; the last on each node gives the final state.
"""

from collections.abc import Sequence
from functools import cached_property
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, is_user_service, multi_node_resources, states_of
from ha_report.cluster.config.promotion_support import cannot_be_promoted
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, Source, base_name
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.common.time_bounds import last_of
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.last_state import (
    cluster_nodes,
    current_away_periods,
    has_node_list,
    is_node_up,
)
from ha_report.history.model import (
    ANY_NODE,
    INACTIVE_STATES,
    POSSIBLY_ACTIVE_STATES,
    RUNNING_STATES,
    ResourcePeriod,
    State,
)
from ha_report.history.nodes.absences import absence_at
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import next_start
from ha_report.history.settings.open_requests import may_have_started
from ha_report.history.unlogged_operations import is_away_at_end, is_witnessed_since, lone_starter_missing


class ResourceLocation(NamedTuple):
    """Where a resource runs at the end of the files."""

    running: tuple[str, ...]  # nodes on which it is known to run
    possibly: tuple[str, ...]  # nodes on which it may run: an operation failed there, or the node was lost
    stopped: tuple[str, ...]  # nodes on which it is known not to run
    unknown: tuple[str, ...]  # nodes of which nothing is known
    every_node_known: bool  # the files list the cluster's nodes
    sources: tuple[Source, ...]  # the proofs for `running`, `possibly` and `stopped`, in this order
    runs: bool  # it runs somewhere; true even if a status does not name the node

    @property
    def nowhere(self) -> bool:
        """Whether the resource is proved to run on no node."""
        return self.every_node_known and not (self.runs or self.possibly or self.unknown)


class FinalResources:
    """What the history says of each resource at the end of the files."""

    def __init__(self, data: ClusterData) -> None:
        """Compute nothing yet: each answer is computed on first use."""
        self._data = data

    def location(self, resource: str) -> ResourceLocation:
        """Return where `resource` runs, may run, and is known not to run.  An instance number is ignored."""
        return _location(self._data, resource)

    def promoted_nodes(self, resource: str) -> list[str]:
        """Return the nodes on which a resource is known to be promoted at the end."""
        last = history_of(self._data).last(base_name(resource))
        return [node for node, period in last.items() if node != ANY_NODE and period.state is State.PROMOTED]

    def last_promoted_node(self, resource: str) -> str | None:
        """Return the node on which `resource` is promoted, or else was last promoted."""
        if promoted := self.promoted_nodes(resource):
            return promoted[0]
        by_node = history_of(self._data).periods.get(base_name(resource), {})
        periods = (period for of_node in by_node.values() for period in of_node if period.state is State.PROMOTED)
        begins = {period.begin_us: period.node for period in periods if period.begin_us and period.node}
        return begins[max(begins)] if begins else None

    def is_down(self, resource: str) -> bool | None:
        """Say whether `resource` serves nowhere at the end; None if that is not known.

        1. It is known to run on some node: False.
        2. It may still serve on some node: None. That is ruled out if a monitor found it dead there, if the node has
           halted, if the node was lost and the resource has since started elsewhere, or if the cluster is only trying
           again after a failed start.
        3. It is no clone, was found dead, and then failed to stop on a node that is still a member: True.
        4. Otherwise: True if the files rule out that it runs on any other node, else None.

        So a resource can be down without being stopped: a failed stop may have left a mount or a process behind.
        """
        location = self.location(resource)
        if location.runs:
            return False
        periods = history_of(self._data).periods.get(base_name(resource), {})
        found_dead = [node for node in location.possibly if _was_found_dead(periods[node])]
        for node in location.possibly:
            last = periods[node][-1]
            is_dead = node in found_dead or _has_halted_with_node(self._data, last)
            if not (is_dead or _was_taken_over(self._data, last) or _is_another_try(self._data, last)):
                return None
        # After a failed stop, the cluster starts a resource nowhere else for as long as that node is a member.
        is_blocked = any(not current_away_periods(self._data, node) for node in found_dead)
        if is_blocked and base_name(resource) not in multi_node_resources(self._data):
            return True
        return True if self._is_idle_elsewhere(resource) else None

    def is_stopped(self, resource: str) -> bool | None:
        """Like `is_down`, but None while a node may have remains of `resource`.  Use this before any repair."""
        location = self.location(resource)
        if location.runs:
            return False
        if location.possibly or not self._is_idle_elsewhere(resource):
            return None
        return True

    def _is_idle_elsewhere(self, resource: str) -> bool:
        """Say whether `resource` can be active only on the nodes where the files show that.

        That needs a complete list of nodes, each with a known state or away from the cluster, and logs or a status that
        would show a later start.
        """
        location = self.location(resource)
        if not (location.every_node_known and all(is_away_at_end(self._data, node) for node in location.unknown)):
            return False
        history, name = history_of(self._data), base_name(resource)
        idle_since_us = None  # no node starts what is disabled
        if history.disabled_or_removed(name) is None:
            if any(lone_starter_missing(self._data, node) for node in location.stopped):
                return False  # that node may have taken it over since it was last seen
            idle_since_us = last_of(*(period.begin_us for period in history.last(name).values()))
        return is_witnessed_since(self._data, idle_since_us)

    def is_fence_device_down(self, name: str) -> bool:
        """Return whether a resource is a fence device that should run, and does not."""
        is_connection = agent_of(self._data, name) == "ocf:pacemaker:remote"
        should_run = not (
            is_user_service(self._data, name) or is_connection or history_of(self._data).disabled_or_removed(name)
        )
        return should_run and self.is_down(name) is True

    @cached_property
    def down(self) -> frozenset[str]:
        """The resources that are meant to run, and are down at the end or probably so.

        If `is_down` is unknown for a resource, it is included if it has failed, was ever active, or the cluster is
        blocked without quorum. The exception is one last seen healthy on a node that is now in maintenance mode.
        """
        history = history_of(self._data)
        failed = failed_by_resource(self._data).keys()
        names = {base_name(instance.id) for instance in self._data.resources} | failed
        down = []
        for name in names:
            should_run = is_user_service(self._data, name) and history.disabled_or_removed(name) is None
            if not should_run or name in may_have_started(self._data):
                continue
            is_down = self.is_down(name)
            if is_down is None:
                is_in_trouble = name in failed or self._was_ever_active(name) or is_blocked_by_lost_quorum(self._data)
                if is_in_trouble and not self._is_on_maintenance_node(name):
                    down.append(name)
            elif is_down:
                down.append(name)
        return frozenset(down)

    @cached_property
    def stopped(self) -> list[str]:
        """The configured resources that are stopped, or failed to start, on each node where the state is known."""
        history = history_of(self._data)
        names = dict.fromkeys(base_name(instance.id) for instance in self._data.resources)
        stopped = []
        for name in names:
            last_periods = history.last(name).values()
            if not last_periods or history.disabled_or_removed(name) == REMOVED or name in may_have_started(self._data):
                continue
            if not any(_may_be_active(period) for period in last_periods):
                stopped.append(name)
        return stopped

    @cached_property
    def promoted_nowhere(self) -> set[str]:
        """The promotable resources that have an unpromoted instance and no promoted one."""
        shown = [snapshot for snapshot in self._data.snapshots if snapshot.shows_state]
        if shown and all(snapshot.lacks_nodes for snapshot in shown):
            return set()
        unpromoted = {base_name(state.id) for state in self._data.resources if state.role in UNPROMOTED}
        unpromoted = {name for name in unpromoted if not cannot_be_promoted(self._data, name)}
        return unpromoted - {base_name(state.id) for state in self._data.resources if state.role in PROMOTED}

    @cached_property
    def unpromoted(self) -> list[str]:
        """The resources that run, but have no promoted instance."""
        return [name for name in self.promoted_nowhere if name not in self.down]

    @cached_property
    def promoted_but_failed(self) -> list[str]:
        """The resources whose promoted instances are all shown as failed.  Unpromoted ones are no substitute."""
        promoted = [instance for instance in self._data.resources if instance.role in PROMOTED]
        healthy = {base_name(instance.id) for instance in promoted if not instance.failed}
        names = dict.fromkeys(base_name(instance.id) for instance in promoted)
        return [name for name in names if name not in healthy and name not in self.down]

    @cached_property
    def promoted_in_doubt(self) -> list[str]:
        """The resources that run, but whose promoted instances have all failed, or are on lost nodes that are not fenced."""
        on_lost_nodes = [
            name
            for name, by_node in history_of(self._data).periods.items()
            if any(_is_lost_primary(self._data, periods) for periods in by_node.values())
            and not (self.promoted_nodes(name) or name in self.down or name in self.unpromoted)
        ]
        return list(dict.fromkeys((*self.promoted_but_failed, *on_lost_nodes)))

    @cached_property
    def impaired(self) -> frozenset[str]:
        """The resources that are down, or that run without a healthy promoted instance."""
        return self.down | {*self.unpromoted, *self.promoted_in_doubt}

    @cached_property
    def maintenance_nodes(self) -> tuple[str, ...]:
        """The nodes that are in maintenance mode now."""
        return tuple(node.name for node in self._data.nodes if node.is_in_maintenance)

    @cached_property
    def has_outage(self) -> bool:
        """Whether a resource is stopped, failed or promoted nowhere at the end, or a node is offline."""
        return (
            bool(self.stopped or self.promoted_nowhere)
            or any(state.failed or state.blocked for state in self._data.resources)
            or any(node.is_offline for node in self._data.nodes)
        )

    def _is_on_maintenance_node(self, name: str) -> bool:
        """Say whether the resource `name` was last seen healthy, on a node that is now in maintenance mode."""
        unsure = [
            period for period in history_of(self._data).last(name).values() if period.state in POSSIBLY_ACTIVE_STATES
        ]
        return bool(unsure) and all(
            period.role and period.cause is None and period.node in self.maintenance_nodes for period in unsure
        )

    def _was_ever_active(self, name: str) -> bool:
        """Say whether the resource `name` ever ran or was stopped; a probe that found nothing does not count."""
        periods_by_node = history_of(self._data).periods.get(name, {}).values()
        return any(
            period.state in POSSIBLY_ACTIVE_STATES or period.operation != "monitor"
            for periods in periods_by_node
            for period in periods
        )


def _is_lost_primary(data: ClusterData, periods: Sequence[ResourcePeriod]) -> bool:
    """Say whether the `periods` of a resource on one node end with the loss of that node, while it was promoted."""
    if not periods or (periods[-1].state, periods[-1].cause) != (State.POSSIBLY_RUNNING, PeriodCause.LOST_NODE):
        return False
    last = periods[-1]
    is_shown_promoted = any(row.node == last.node and row.role in PROMOTED for row in states_of(data, last.resource))
    return is_shown_promoted or any(period.state is State.PROMOTED for period in periods[-2:])


def _may_be_active(period: ResourcePeriod) -> bool:
    """Say whether the instance runs in `period`, ran until a failure, or may be running since an unknown time.

    A failed start in a log is none of these: the instance never had a role, and the time of the failure is known.
    """
    if period.role:
        return True
    return period.state == State.POSSIBLY_RUNNING and not period.is_exact


def _was_found_dead(periods: Sequence[ResourcePeriod]) -> bool:
    """Say whether `periods` end with a monitor that found the instance not running, and then a failed stop."""
    if len(periods) <= 1 or (periods[-1].operation, periods[-1].cause) != ("stop", PeriodCause.FAILURE):
        return False
    found = periods[-2]
    return (found.state, found.operation, found.cause) == (State.STOPPED, "monitor", PeriodCause.FAILURE)


def _has_halted_with_node(data: ClusterData, last: ResourcePeriod) -> bool:
    """Say whether the instance whose final period is `last` is known to have died with the node.

    The period must have begun with the loss of the node, whose halt is known and which has not returned. The last
    status must not show the node as unclean, or the resource as still being there.
    """
    if last.cause is not PeriodCause.LOST_NODE or not last.is_exact:
        return False
    if data.snapshots:
        status = data.snapshots[-1]
        if any(base_name(row.id) == last.resource and row.node == last.node for row in status.resources):
            return False  # the cluster still counts the resource as active there, until the node is fenced
        if any(node.name == last.node and node.is_unclean for node in status.nodes):
            return False
    absence = absence_at(data, last.node, last.begin_us)
    if absence is None or absence.end is not None or is_node_up(data, last.node):
        return False
    return absence.halt.latest_us is not None


def _was_taken_over(data: ClusterData, last: ResourcePeriod) -> bool:
    """Say whether the resource has started elsewhere since the node loss that began the period `last`.

    From then on, only the new copy counts.
    """
    if last.cause is not PeriodCause.LOST_NODE or last.begin_us is None or is_node_up(data, last.node):
        return False
    if last.resource in multi_node_resources(data):
        return False
    others = (node for node in history_of(data).periods[last.resource] if node != last.node)
    return any(next_start(data, last.resource, node, last.begin_us) for node in others)


def _is_another_try(data: ClusterData, last: ResourcePeriod) -> bool:
    """Say whether the period `last` is an unfinished start of a resource that has not run since a start of it failed."""
    if not any(row.node == last.node and row.role == "Starting" for row in states_of(data, last.resource)):
        return False
    periods = [*of_node for of_node in history_of(data).periods[last.resource].values()]
    failed_starts = (each for each in periods if (each.operation, each.cause) == ("start", PeriodCause.FAILURE))
    failed_us = last_of(*(period.begin_us for period in failed_starts))
    if failed_us is None:
        return False
    runs = (period for period in periods if period.state in RUNNING_STATES)
    return all(run.end_us is not None and run.end_us <= failed_us for run in runs)


@per_cluster
def final_resources(data: ClusterData) -> FinalResources:
    """Return the state of the cluster's resources at the end of the files."""
    return FinalResources(data)


@per_cluster
def _location(data: ClusterData, resource: str) -> ResourceLocation:
    """Return where `resource` runs, by the last period on each node.

    Nothing is known if a command typed after the last status may have started it.
    """
    last = {} if base_name(resource) in may_have_started(data) else history_of(data).last(base_name(resource))
    running = [node for node, period in last.items() if period.state in RUNNING_STATES]
    possibly = [node for node, period in last.items() if period.state is State.POSSIBLY_RUNNING]
    stopped = [node for node, period in last.items() if period.state in INACTIVE_STATES]
    known_on = [*running, *possibly, *stopped]

    # A status that names no nodes has its state under ANY_NODE.
    is_stopped_everywhere = ANY_NODE in stopped
    may_run_on_unnamed_node = ANY_NODE in possibly
    unknown = []
    if not is_stopped_everywhere:
        all_nodes = dict.fromkeys([*cluster_nodes(data), *last])
        unknown = [node for node in all_nodes if node not in known_on]
    every_node_known = False
    if known_on and not may_run_on_unnamed_node:
        every_node_known = is_stopped_everywhere or has_node_list(data)

    return ResourceLocation(
        running=_named_nodes(running),
        possibly=_named_nodes(possibly),
        stopped=_named_nodes(stopped),
        unknown=tuple(unknown),
        every_node_known=every_node_known,
        sources=tuple(dict.fromkeys(source for node in known_on if (source := last[node].confirmed_by))),
        runs=bool(running),
    )


def _named_nodes(nodes: Sequence[str]) -> tuple[str, ...]:
    return tuple(node for node in nodes if node != ANY_NODE)
