"""Finds when a lost node had started the cluster again but was alone: without quorum, and unseen by the other nodes."""

from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex, logged_by
from ha_report.cluster.grouping import grouped
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.history.coverage.sources import Coverage
from ha_report.history.nodes.departures import Departure
from ha_report.history.nodes.partitions import departures_of_absent


class _LoneStart(NamedTuple):
    departure: Departure
    span: tuple[int, int]


def is_alone(data: ClusterData, coverage: Coverage, node: str, time_us: int) -> bool:
    """Say whether `node` had restarted the cluster but was still alone at `time_us`.

    This takes the node's own log, and the log of a node that would have seen it join.
    """
    if not (overlapping := _lone_starts(data).overlapping(time_us, time_us)):
        return False
    starts = (start for start in overlapping if start.departure.node == node)
    witnesses = {report.writer for start in starts for report in start.departure.reports if report.writer}
    # The logs of one collection end a little apart.
    return any(
        coverage.is_logged(each, time_us) or coverage.is_logged(each, time_us - ONE_COLLECTION) for each in witnesses
    )


@per_cluster
def _lone_starts(data: ClusterData) -> TimeIndex[_LoneStart]:
    starts = (
        _lone_start(data, departure, following)
        for of_node in grouped(departures_of_absent(data), lambda departure: departure.node).values()
        for departure, following in pairwise([*of_node, None])
        if departure
    )
    return TimeIndex(filter(None, starts), lambda start: start.span)


def _lone_start(data: ClusterData, departure: Departure, following: Departure | None) -> _LoneStart | None:
    """Return the period after `departure` from the node's next cluster start until the node was seen or had quorum.

    Return None unless the node logged in that period that it had no quorum.
    """
    until_us = departure.back_us or (following.time_us if following else END_OF_TIME)
    events = logged_by(
        data, departure.node, departure.time_us, until_us - 1, "stack-started", "quorum", "quorum-waiting"
    )
    begin_us = next((event.time_us for event in events if event.kind == "stack-started"), None)
    if begin_us is None:
        return None
    reports = [event for event in events if event.kind != "stack-started" and event.time_us >= begin_us]
    gains = [event.time_us for event in reports if event.kind == "quorum" and event.value not in NO_QUORUM_VALUES]
    end_us = min([until_us, *gains]) - 1
    if not any(event.time_us <= end_us for event in reports):
        return None
    return _LoneStart(departure, (begin_us, end_us))
