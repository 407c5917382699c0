"""Finds where and when each resource ran, moved, or ran on two nodes at once.

The history has *periods*: times in which a resource was in one state on one node. A *run*, or `RunInterval`, joins the
consecutive periods in which the resource had one role there.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from datetime import datetime
from itertools import groupby, pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.time_bounds import is_later, last_of
from ha_report.common.times import utc
from ha_report.history.model import (
    ANY_NODE,
    RUNNING_STATES,
    ResourcePeriod,
    State,
    TimedResourcePeriod,
    has_begin,
    has_exact_begin,
)
from ha_report.history.nodes.absences import absence_at
from ha_report.history.nodes.ended_units import has_exited_in_start
from ha_report.history.nodes.partitions import Partition
from ha_report.history.periods import history_of
from ha_report.history.unanswered_stops import unanswered_stop_us


class RunInterval(NamedTuple):
    """An interval in which a resource ran on one node in one role."""

    resource: str
    node: str
    role: str  # "Started", "Promoted", "Unpromoted"
    begin_us: int
    end_us: int | None  # None: it still ran there at the end of the files
    source: Source  # the line that shows its start
    first: ResourcePeriod  # the period with which it began
    after: ResourcePeriod | None  # the period that ended it

    @property
    def begin(self) -> datetime | None:
        """Return when the run began."""
        return utc(self.begin_us)

    @property
    def end(self) -> datetime | None:
        """Return when the run ended; None if the resource is still running."""
        return utc(self.end_us)

    @property
    def has_exact_end(self) -> bool:
        """Whether a line shows when the run ended."""
        return self.after is not None and self.after.is_exact


@per_cluster
def all_run_intervals(data: ClusterData) -> tuple[RunInterval, ...]:
    """Return where resources ran, in order of time."""
    intervals = (
        interval for resource_intervals in _intervals_by_resource(data).values() for interval in resource_intervals
    )
    return tuple(sorted(intervals, key=lambda interval: (interval.begin_us, interval.resource, interval.node)))


def run_intervals_of(data: ClusterData, resource: str) -> list[RunInterval]:
    """Return where a resource ran, in order of time."""
    return _intervals_by_resource(data).get(resource, [])


@per_cluster
def _intervals_by_resource(data: ClusterData) -> dict[str, list[RunInterval]]:
    by_resource = {}
    for name, by_node in history_of(data).periods.items():
        intervals: list[RunInterval] = []
        for node, periods in by_node.items():
            if node != ANY_NODE:
                intervals += _intervals_on_node(data, periods)
        by_resource[name] = sorted(intervals, key=lambda interval: interval.begin_us)
    return by_resource


def _intervals_on_node(data: ClusterData, periods: Sequence[ResourcePeriod]) -> Iterator[RunInterval]:
    """Yield the runs in one node's `periods`. A failure that may leave the resource active does not end a run."""
    runs = [list(run) for _, run in groupby(periods, key=lambda period: period.role)]
    for run, following in zip(runs, [*runs[1:], None], strict=True):
        first = run[0]
        after = following[0] if following else None
        if first.role and first.begin_us is not None and first.source is not None:
            end_us = None
            if after is not None:
                end_us = run[-1].end_us or run[-1].confirmed_us or first.begin_us
                if after.cause is PeriodCause.LOST_NODE and end_us == after.begin_us:
                    end_us = max(_end_on_lost_node_us(data, first, end_us), first.begin_us)
            yield RunInterval(
                first.resource,
                first.node,
                first.role,
                first.begin_us,
                end_us=end_us,
                source=first.source,
                first=first,
                after=after,
            )


def _end_on_lost_node_us(data: ClusterData, running: ResourcePeriod, lost_us: int) -> int:
    """Return the time nearest to the node's loss at `lost_us` at which the run `running` can have ended.

    A node whose corosync died keeps its services until it is fenced.
    """
    absence = absence_at(data, running.node, lost_us)
    if absence is None:
        return lost_us
    running_us = unanswered_stop_us(data, running, absence.halt.earliest_us) or absence.halt.earliest_us
    return min(last_of(lost_us, running_us), absence.halt.latest_us or END_OF_TIME)


def next_start(data: ClusterData, resource: str, node: str | None, time_us: int) -> TimedResourcePeriod | None:
    """Return the first period after `time_us` that began with a successful start on `node`."""
    starts = _successful_starts(data, resource, node)
    first = bisect_right(starts, time_us, key=lambda period: period.begin_us)
    return starts[first] if first < len(starts) else None


@per_cluster
def _successful_starts(data: ClusterData, resource: str, node: str | None) -> list[TimedResourcePeriod]:
    periods = history_of(data).periods.get(resource, {}).get(node or ANY_NODE, ())
    return [
        period
        for period in periods
        if period.operation == "start" and period.state in RUNNING_STATES and has_begin(period)
    ]


def moves(data: ClusterData, resource: str) -> list[tuple[RunInterval, RunInterval]]:
    """Return the intervals before and after each move of a resource; a clone does not move."""
    if resource in multi_node_resources(data):
        return []
    intervals = run_intervals_of(data, resource)
    return [
        (before, after)
        for before, after in pairwise(intervals)
        if before.node != after.node and before.end_us is not None and before.end_us <= after.begin_us
    ]


@per_cluster
def concurrent_runs(data: ClusterData) -> tuple[tuple[RunInterval, RunInterval], ...]:
    """Return the pairs of intervals in which a service ran on two nodes at once, in order; clones are left out."""
    cloned = multi_node_resources(data)
    service_intervals = [
        intervals
        for name, intervals in _intervals_by_resource(data).items()
        if name not in cloned and is_user_service(data, name)
    ]
    return tuple(
        sorted((pair for intervals in service_intervals for pair in _overlapping(intervals)), key=_overlap_begin_us)
    )


def _overlap_begin_us(pair: tuple[RunInterval, RunInterval]) -> int:
    """Return when the two runs in `pair` began to overlap, which is when the second began."""
    return pair[1].begin_us


def _overlapping(intervals: list[RunInterval]) -> Iterator[tuple[RunInterval, RunInterval]]:
    """Yield the pairs of `intervals` in which the second began elsewhere before the first had ended, by exact times."""
    open_intervals: list[RunInterval] = []
    for interval in intervals:
        open_intervals = [earlier for earlier in open_intervals if (earlier.end_us or END_OF_TIME) > interval.begin_us]
        if interval.first.is_exact:
            yield from ((earlier, interval) for earlier in open_intervals if earlier.node != interval.node)
        if interval.after is None or interval.has_exact_end:
            open_intervals.append(interval)


def concurrent_runs_during(data: ClusterData, partition: Partition) -> tuple[tuple[RunInterval, RunInterval], ...]:
    """Return the pairs of runs of one resource on both sides of `partition`."""
    pairs = concurrent_runs(data)
    first = bisect_left(pairs, partition.begin_us - ROUNDING, key=_overlap_begin_us)
    return pairs[first : bisect_right(pairs, partition.end_us or END_OF_TIME, key=_overlap_begin_us)]


def possibly_running_periods(data: ClusterData) -> Iterator[TimedResourcePeriod]:
    """Yield the periods after a failed operation in which a resource possibly ran, except very short ones."""
    for by_node in history_of(data).periods.values():
        for periods in by_node.values():
            for period, after in zip(periods, [*periods[1:], None], strict=True):
                is_uncertain = period.state == State.POSSIBLY_RUNNING and period.cause == PeriodCause.FAILURE
                if not is_uncertain or not has_exact_begin(period):
                    continue
                if period.operation == "start" and has_exited_in_start(
                    data, period.resource, period.node, period.begin_us
                ):
                    continue
                if after is None or (after.is_exact and is_later(period.end_us, period.begin_us + ROUNDING)):
                    yield period
