"""The times that resources spent on each node.  Whether they served clients there is recorded in the segments."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Source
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
