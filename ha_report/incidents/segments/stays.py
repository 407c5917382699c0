"""The times that resources spent on each node.  Whether they served clients there is recorded in the segments."""

from bisect import bisect_right
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.common.time_bounds import is_same_or_later
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.model import POSSIBLY_ACTIVE_STATES, State, begin_order
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import all_run_intervals, concurrent_runs, possibly_running_periods


class Stay(NamedTuple):
    """A time that a resource spent on one node in one role."""

    resource: str
    node: str
    role: str | None  # "Started", "Promoted", "Unpromoted"
    begin_us: int
    end_us: int  # END_OF_TIME: it was still there when the files end
    source: Source | None  # the line that shows its beginning


@per_cluster
def stays_of(data: ClusterData) -> dict[str, list[Stay]]:
    """Return, by resource, the stays on each node from start to stop, in order of time."""
    by_resource: dict[str, list[Stay]] = {}
    for run in all_run_intervals(data):
        stay = Stay(run.resource, run.node, run.role, run.begin_us, run.end_us or END_OF_TIME, run.source)
        by_resource.setdefault(run.resource, []).append(stay)
    return by_resource


def second_stays(data: ClusterData) -> Iterator[Stay]:
    """Yield when a resource that is no clone was active on a second node."""
    for first, second in concurrent_runs(data):
        end_us = min(first.end_us or END_OF_TIME, second.end_us or END_OF_TIME)
        yield Stay(second.resource, second.node, second.role, second.begin_us, end_us, second.source)


def possible_stays(data: ClusterData) -> Iterator[Stay]:
    """Yield when a resource may have been active on a node, because an operation had failed there."""
    for each in possibly_running_periods(data):
        yield Stay(each.resource, each.node, each.role, each.begin_us, each.end_us or END_OF_TIME, each.source)


def ran_outside_stays(data: ClusterData, name: str, node: str, time_us: int) -> bool | None:
    """Say whether a resource ran on a node at a time that none of its stays covers; None if that is not known.

    If it is later found active, and the node's log has no start in between, it was already running.
    """
    periods = history_of(data).periods.get(name, {}).get(node, ())
    index = bisect_right(periods, time_us, key=begin_order)
    is_state_known = index > 0 and periods[index - 1].state != State.UNKNOWN
    if is_state_known or not periods:
        return False
    if index == len(periods):
        return None
    following = periods[index]
    if not is_same_or_later(coverage_of(data).logged_until(node, time_us), begin_order(following)):
        return None
    if following.operation == "start":
        return False
    if following.operation == "stop" or following.cause is PeriodCause.FAILURE:
        return None  # it may have failed long before that was noticed
    return following.state in POSSIBLY_ACTIVE_STATES
