"""Finds services that run badly: a clone that lacks instances, and a resource that fails again and again."""

from bisect import bisect_right
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints, name_and_parent_names
from ha_report.cluster.config.lookups import (
    CLONES,
    is_user_service,
    multi_node_resources,
    parents_of,
    properties_of,
    states_of,
)
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import FALSE
from ha_report.cluster.model.service_state import Degraded, Flapping
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import RETRY_PAUSE, ROUNDING
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND
from ha_report.history.final_resources import final_resources
from ha_report.history.last_state import is_node_up
from ha_report.history.model import RUNNING_STATES
from ha_report.history.operations.repeats import same_cause_since
from ha_report.history.periods import history_of

_MIN_FAILURES = 3  # in a row, to count as flapping
_QUIET_INTERVALS = 3  # flapping has ended after this many average intervals without a failure


def degraded_clones(data: ClusterData) -> tuple[Degraded, ...]:
    """Return the clones that run, but lack an instance on a node that could run one."""
    by_clone: dict[str, Degraded] = {}
    for name in sorted(multi_node_resources(data)):
        running = len(final_resources(data).location(name).running)
        if running and is_user_service(data, name) and history_of(data).disabled_or_removed(name) is None:
            clone = next((parent for parent in parents_of(data, name) if parent.kind in CLONES), None)
            clone_max = clone and (clone.meta.get("clone-max") or clone.parameters.get("replicas"))
            wanted = running + len(list(_nodes_missing_instance(data, name)))
            if clone_max and clone_max.isdecimal():
                wanted = min(wanted, int(clone_max[:9]))
            clone_name = clone.id if clone else next((row.parent for row in states_of(data, name) if row.parent), name)
            is_worst_member = clone_name not in by_clone or running < by_clone[clone_name].running
            if running < wanted and is_worst_member:
                by_clone[clone_name] = Degraded(clone_name, running, wanted)
    return tuple(by_clone.values())


def _nodes_missing_instance(data: ClusterData, name: str) -> Iterator[str]:
    """Yield the online nodes on which the clone `name` failed, or is stopped with no known reason to stay away."""
    ready = {node.name: node for node in data.nodes if node.state == "online" and is_node_up(data, node.name)}
    failed = {failed.node for failed in failed_by_resource(data).get(name, ())}
    may_run_anywhere = _may_run_everywhere(data, name)
    for node, period in history_of(data).last(name).items():
        if node in ready and period.state not in RUNNING_STATES:
            is_remote = not {"remote", "guest"}.isdisjoint(ready[node].roles)
            if period.cause == PeriodCause.FAILURE or node in failed or (may_run_anywhere and not is_remote):
                yield node
        elif node in failed and period.state not in RUNNING_STATES and not any(row.state for row in data.nodes):
            yield node  # a pasted status may lack the list of nodes


def _may_run_everywhere(data: ClusterData, name: str) -> bool:
    """Say whether the clone of `name` is meant for all nodes.

    It is if it is no bundle, the cluster is symmetric, and no constraint other than an order applies to it. Without a
    configuration, it is if a status lists a stopped instance.
    """
    parents = parents_of(data, name)
    if not parents:
        rows = states_of(data, name)
        is_bundled = any(node.name in {row.node for row in rows} for node in data.nodes if "guest" in node.roles)
        return not is_bundled and any(not row.runs for row in rows)
    if parents[-1].kind == "bundle" or properties_of(data).get("symmetric-cluster", "").lower() in FALSE:
        return False
    names = name_and_parent_names(data, name)
    return all(row.kind == "order" or names.isdisjoint(row.resources[:1] or names) for row in constraints(data))


def flapping_services(data: ClusterData) -> tuple[Flapping, ...]:
    """Return the resources that run now, but have failed at short intervals up to the end of the files."""
    candidates = (
        _detect_flapping(data, name) for name in sorted(history_of(data).periods) if is_user_service(data, name)
    )
    return tuple(flapping for flapping in candidates if flapping and final_resources(data).location(flapping.name).runs)


def _detect_flapping(data: ClusterData, name: str) -> Flapping | None:
    """Return how the resource `name` flaps, judged by the last series of failed monitors; None if that is no flapping.

    A series has one cause and no long pause. It must have enough failures, and must not have calmed down since.
    """
    times = sorted(
        period.begin_us
        for periods in history_of(data).periods[name].values()
        for period in periods
        if period.cause == PeriodCause.FAILURE and period.operation == "monitor" and period.begin_us
    )
    times = times[bisect_right(times, same_cause_since(data, name, "monitor") + ROUNDING) :]
    first = len(times) - 1
    while first > 0 and times[first] - times[first - 1] <= RETRY_PAUSE:
        first -= 1
    run = times[first:]
    if len(run) < _MIN_FAILURES or run[-1] - run[0] < _MIN_FAILURES * SECOND:  # instances of a clone can fail together
        return None
    every_us = (run[-1] - run[0]) // (len(run) - 1)
    has_calmed_down = is_later(data.window_us[1], run[-1] + _QUIET_INTERVALS * every_us)
    return None if has_calmed_down else Flapping(name, len(run), every_us, run[0])
