"""Facts on machines that were frozen for some seconds, or that hung.

Sources: exec/main.c and totemsrp.c of corosync, which report long scheduling pauses; heartbeat.c; kernel/watchdog.c
and kernel/hung_task.c of Linux.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME, TimeIndex, distinct_events, events_of, logged_by, time_or_end
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.token_timeout import SECOND_MS
from ha_report.cluster.time_order import follows_within, known_times
from ha_report.cluster.time_tolerances import (
    CAUSE_TO_SPLIT,
    EFFECTS_APART,
    HANG_NOTICED,
    ONE_MOMENT,
    PERIODIC_REPORT,
    USUAL_TIMEOUT,
)
from ha_report.common.time_bounds import Bounds, at
from ha_report.common.times import MILLISECOND
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of, sorted_with_ids, with_ids_by_key
from ha_report.facts.specifics import Stall, StallSign
from ha_report.history.nodes.departures import Departure
from ha_report.history.nodes.partitions import Partition
from ha_report.history.nodes.signs_of_life import pause_ms
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure

HANG_EVENT_KINDS = ("disk-error", "server-silent", "process-unkillable", "task-blocked", "oom-kill", "cpu-stuck")
_SHORTEST_PAUSE_MS = 1000  # the cluster does not notice shorter pauses
_SHORTEST_DEADTIME_MS = 5000  # Heartbeat also reports shorter delays, but declares no node dead because of them


class Hang(NamedTuple):
    """Several resources timed out together on a node whose kernel or executor reported trouble."""

    fact: Fact
    timeouts: tuple[Failure, ...]
    signs: tuple[Event, ...]  # of HANG_EVENT_KINDS


@per_cluster
def stalls(data: ClusterData) -> list[Fact]:
    """Return when a machine or its cluster daemon did not run.  Overlapping reports are one stall."""
    events = distinct_events(events_of(data, "process-paused", "cpu-stuck", "late-heartbeat"))
    by_node = grouped(map(_stall_fact, filter(_is_stall, events)), lambda fact: fact.node)
    runs = (run for reports in by_node.values() for run in in_runs(reports, _overlaps))
    return sorted_with_ids(max(run, key=stall_seconds) for run in runs)


def stall_seconds(stall: Fact) -> float:
    """Return the length of a stall."""
    return stall.specifics_as(Stall).seconds


def _is_stall(report: Event) -> bool:
    if report.kind == "late-heartbeat":
        return report.node == report.writer and pause_ms(report) >= _SHORTEST_DEADTIME_MS
    shortest_ms = _SHORTEST_DEADTIME_MS if "Dispatch function" in report.text else _SHORTEST_PAUSE_MS
    return pause_ms(report) >= shortest_ms


def _stall_fact(report: Event) -> Fact:
    length_ms, end_us = pause_ms(report), report.time_us
    if report.kind == "cpu-stuck":  # the kernel reports this while it lasts
        sign, end = StallSign.CPU_STUCK, Bounds(end_us, None)
    else:
        sign, end = StallSign.PAUSED, at(end_us)
    return Fact(
        FactKind.STALLED,
        at(end_us and end_us - round(length_ms * MILLISECOND)),
        end,
        node=report.writer,
        specifics=Stall(sign, round(length_ms / SECOND_MS, 1)),
        sources=distinct_sources(report),
    )


def _overlaps(run: list[Fact], stall: Fact) -> bool:
    return order_of(stall) < _reported_us(run[-1])


def _reported_us(stall: Fact) -> int:
    return (stall.end and stall.end.earliest_us) or START_OF_TIME


@per_cluster
def _stalls_by_report_time(data: ClusterData) -> TimeIndex[Fact]:
    with_node = (stall for stall in stalls(data) if stall.node)
    return TimeIndex(with_node, lambda stall: (_reported_us(stall), _reported_us(stall)))


def _longest_by_node(data: ClusterData, first_us: int, last_us: int) -> dict[str | None, Fact]:
    reported = _stalls_by_report_time(data).overlapping(first_us, last_us)
    return {stall.node: stall for stall in sorted(reported, key=stall_seconds)}


def stall_before(data: ClusterData, departure: Departure, node: str | None) -> Fact | None:
    """Return the longest stall of `node` that can explain a departure."""
    return stall_at(data, node, departure.time_us)


def stall_at(data: ClusterData, node: str | None, time_us: int | None) -> Fact | None:
    """Return the longest stall that `node` reported at about a time, or shortly before."""
    if time_us is None:
        return None
    return _longest_by_node(data, time_us - PERIODIC_REPORT, time_us + ONE_MOMENT).get(node)


def stall_of_reporter(data: ClusterData, departure: Departure) -> Fact | None:
    """Return the stall of the only node that reported a loss, unless it saw the lost node again after that stall."""
    writers = {event.writer for event in departure.reports}
    stall = stall_before(data, departure, writers.pop()) if len(writers) == 1 else None
    if stall is None:
        return None
    states = logged_by(data, stall.node, _reported_us(stall) + 1, departure.time_us, "node-state")
    was_seen = any(event.node == departure.node and event.value in ("member", "active", "up") for event in states)
    return None if was_seen else stall


def stalls_of_split(data: ClusterData, partition: Partition) -> list[Fact]:
    """Return the longest stall of each node that began before a split was noticed, and can explain it."""
    last_us = (partition.end_us or partition.begin_us) + CAUSE_TO_SPLIT
    longest = _longest_by_node(data, partition.begin_us - CAUSE_TO_SPLIT, last_us)
    return [stall for stall in longest.values() if order_of(stall) <= partition.begin_us]


def hung_nodes(data: ClusterData) -> list[Fact]:
    """Return when nodes hung."""
    return [hang.fact for hang in hangs(data)]


@per_cluster
def hangs(data: ClusterData) -> list[Hang]:
    """Return the hangs in order of time."""
    if not events_of(data, *HANG_EVENT_KINDS):
        return []
    timeouts = sorted(
        (failure for failure in failures(data) if failure.timed_out and failure.node and failure.time_us),
        key=time_or_end,
    )
    by_node = grouped(timeouts, lambda failure: failure.node)
    runs = (run for on_node in by_node.values() for run in in_runs(on_node, _is_soon_after))
    fact_by_hang = {hang: hang.fact for run in runs if (hang := _hang_from_timeouts(data, run))}
    return [hang._replace(fact=fact) for hang, fact in with_ids_by_key(fact_by_hang).items()]


def _is_soon_after(run: list[Failure], failure: Failure) -> bool:
    return follows_within(run[-1], failure, EFFECTS_APART + USUAL_TIMEOUT)


def _hang_from_timeouts(data: ClusterData, timeouts: list[Failure]) -> Hang | None:
    if len({failure.resource for failure in timeouts}) == 1:
        return None
    times = known_times(timeouts)
    node, first_us, last_us = timeouts[0].node, times[0], times[-1]
    signs = logged_by(data, node, first_us - HANG_NOTICED, last_us + HANG_NOTICED, *HANG_EVENT_KINDS)
    unkillable = {event.resource for event in signs if event.kind == "process-unkillable"}
    if len(unkillable) <= 1 and all(event.kind == "process-unkillable" for event in signs):
        return None
    fact = Fact(
        FactKind.HUNG, Bounds(None, first_us), Bounds(last_us, None), node=node, sources=distinct_sources(signs[0])
    )
    return Hang(fact, tuple(timeouts), tuple(signs))
