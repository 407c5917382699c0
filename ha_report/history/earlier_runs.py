"""Finds proof that a resource was already running when the logs begin, which is often months after the start.

The cluster stops and monitors only what it has started, and the scheduler's plan names the node that a resource leaves.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, between, distinct_events, events_about, events_of
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_order import follows_within
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SETTLED
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import (
    Membership,
    NodePeriod,
    Observation,
    ResourcePeriod,
    State,
    begin_order,
    has_exact_begin,
)
from ha_report.history.nodes.departures import Departure
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.operations.haresources_results import takeover_starts
from ha_report.history.transitions import origin_of

SCHEDULERS = ("pacemaker-schedulerd", "pengine")  # crm_simulate prints plans, too


class LostResource(NamedTuple):
    """The scheduler's report that a resource was on a lost node; used only if nothing else shows the state there."""

    observation: Observation


def lost_resources(data: ClusterData, departure: Departure, silent_us: int) -> Iterator[LostResource]:
    """Yield the resources that ran on the node of `departure`, dated at `silent_us`, when that node fell silent.

    The evidence is the scheduler's plan to take a resource off the node, a takeover by Heartbeat, or a plan to start a
    resource whose last sign was a fail count on that node.
    """
    decided_us = min(event.time_us for event in (*departure.reports, *departure.proof))
    until_us = min(departure.time_us + longest_detection_us(data), departure.back_us or END_OF_TIME)
    state = State.POSSIBLY_RUNNING if departure.kind == "lost" else State.STOPPED
    plans = between(events_of(data, "action-planned"), decided_us - CLOCK_SKEW, until_us)
    lost: list[tuple[str, Source | None]] = [
        (plan.base_resource, Source(plan.file, plan.line)) for plan in plans if origin_of(plan) == departure.node
    ]
    lost += (
        (start.resource, start.source) for start in takeover_starts(data, departure.reports[0], departure.since_us)
    )
    for plan in plans:
        counts = _last_counts_on_node(data, plan.base_resource, departure) if plan.operation == "Start" else []
        if _is_failed_recovery(counts):
            yield LostResource(_observation_of_failed_check(counts[-2]))
        elif counts:
            lost.append((plan.base_resource, Source(counts[-1].file, counts[-1].line)))
    for name, source in lost:
        yield LostResource(Observation(silent_us, name, departure.node, state, source, cause=PeriodCause.LOST_NODE))


def _last_counts_on_node(data: ClusterData, name: str, departure: Departure) -> list[Event]:
    """Return the last raised fail counts of the resource `name` on the node of `departure`.

    Only counts of recurring monitors and of stops qualify, and only as the last sign of where the resource ran.

    If the lost node was the DC, the others have logged only these, and the new DC plans a plain "Start".
    """
    if name in multi_node_resources(data):
        return []
    lines = events_about(data, [name], "fail-count", "operation-result")
    counts: list[Event] = []
    for line in distinct_events(between(lines, departure.since_us, departure.time_us)):
        is_own_count = line.kind == "fail-count" and line.node == departure.node
        is_raised = line.value == "INFINITY" or (line.value_text.isdecimal() and line.value != "0")
        shows_run = line.operation == "stop" or (line.operation == "monitor" and line.interval_ms)
        if is_own_count and is_raised and shows_run:
            counts.append(line)
        else:
            counts.clear()
    return counts


def _is_failed_recovery(counts: Sequence[Event]) -> bool:
    """Say whether `counts` end with the fail count of a monitor, and that of the stop that followed."""
    if [count.operation for count in counts[-2:]] != ["monitor", "stop"]:
        return False
    monitor, stop = counts[-2:]
    return follows_within(monitor, stop, SETTLED)


def _observation_of_failed_check(count: Event) -> Observation:
    return Observation(
        time_us=count.time_us,
        resource=count.base_resource,
        node=count.node or "",
        state=State.POSSIBLY_RUNNING,
        source=Source(count.file, count.line),
        operation="monitor",
        cause=PeriodCause.FAILURE,
    )


def undisturbed_runs(data: ClusterData, results: Sequence[Observation]) -> Iterator[Observation]:
    """Yield where the scheduler's "Leave" shows a resource running, if `results` have only probes on other nodes.

    Yields nothing if there is a status. An unmanaged resource has "unmanaged" in place of its node. Source:
    `rsc_action_default()` of lib/pacemaker/pcmk_output.c.
    """
    if data.snapshots:
        return
    probed = {(result.resource, result.node) for result in results}
    active = {result.resource for result in results if (result.operation, result.state) != ("monitor", State.STOPPED)}
    for name in sorted({name for name, _ in probed} - active - multi_node_resources(data)):
        plans = [
            plan for plan in events_about(data, [name], "action-left", "action-planned") if plan.program in SCHEDULERS
        ]
        left = next((plan for plan in plans if plan.kind == "action-left" and plan.resource == name), None)
        if left is None:
            continue
        role, _, node = left.value_text.partition(" ")
        last = plans[-1]
        is_confirmed_by_own_node = last.kind == left.kind and last.value == left.value and last.writer == node
        if is_confirmed_by_own_node:
            # Its own node still has it, so nothing came of what the other side of a split had planned.
            plans = [plan for plan in plans if plan.writer == node]
        if any(origin_of(plan) for plan in plans):
            continue  # the scheduler also planned to take it off a node
        if role == "Started" and node not in ("", "unmanaged") and (name, node) not in probed:
            yield Observation(left.time_us, name, node, State.RUNNING, Source(left.file, left.line), is_exact=False)


def fenced_while_cut_off_us(departure: Departure, periods: Sequence[NodePeriod]) -> int | None:
    """Return when the cut-off node of `departure` was fenced, if that node had kept logging after the split."""
    if departure.kind != "cut off" or all(event.writer != departure.node for event in departure.proof):
        return None
    first = bisect_left(periods, departure.time_us, key=begin_order)
    after = next((period for period in periods[first : first + 2] if period.state != Membership.CUT_OFF), None)
    return after.begin_us if after and after.is_exact and after.state == Membership.FENCED else None


def is_failed_monitor(data: ClusterData, result: Observation) -> bool:
    """Say whether `result` is of a recurring monitor that failed, not of a probe that found the resource stopped."""
    failures = failures_at(data, result.resource, result.node)
    return any(not failure.is_probe and result.source in failure.first.sources for failure in failures)


def ends_earlier_run(data: ClusterData, periods: Sequence[ResourcePeriod]) -> bool:
    """Say whether `periods`, of one resource on one node, begin with the end of a run that started before the logs."""
    first = periods[0]
    if not has_exact_begin(first):
        return False
    if first.operation in ("monitor", "asyncmon"):
        # If the node's log is missing, only a status may record the failure.
        is_recent = is_logged(data, first) or _is_in_other_logs(data, first.node, first.begin_us)
        is_probe = any(failure.is_probe for failure in failures_at(data, first.resource, first.node)[:1])
        return is_recent and first.cause == PeriodCause.FAILURE and not is_probe
    return is_logged(data, first) and (first.cause == PeriodCause.LOST_NODE or first.operation in ("stop", "demote"))


def _is_in_other_logs(data: ClusterData, node: str, time_us: int) -> bool:
    """Say whether another node's log covers `time_us`, while the log of `node` does not."""
    coverage = coverage_of(data)
    return not coverage.is_logged(node, time_us) and any(coverage.is_logged(other, time_us) for other in coverage.nodes)


def is_logged(data: ClusterData, period: ResourcePeriod) -> bool:
    """Say whether a period begins with a log line, and not with an entry of a status."""
    return period.source is not None and period.source.file in _log_files(data)


@per_cluster
def _log_files(data: ClusterData) -> set[str]:
    return {file.path for file in data.inputs if file.is_log}
