"""Recognises the lines about a knet link that went down only because corosync had been stopped on the peer."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import loss_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.membership_changes import label_for_node_id, node_names
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.nodes.departures import Departure, departures

_KNET_PEER = lazy_compile(r"\bhost: (\d+) ")


def follows_clean_leave(data: ClusterData, event: Event) -> bool:
    """Say whether `event` is about the link to a node that has just left in good order."""
    match = _KNET_PEER.search(event.text)
    if match is None or event.time_us is None:
        return False
    peer = node_names(data).get(match[1]) or label_for_node_id(match[1])
    return any(leave.node == peer for leave in _clean_leaves(data).overlapping(event.time_us, event.time_us))


@per_cluster
def _clean_leaves(data: ClusterData) -> TimeIndex[Departure]:
    def span_of(leave: Departure) -> tuple[int, int]:
        return leave.time_us - ROUNDING, min(leave.time_us + loss_detection_us(data), leave.back_us or END_OF_TIME)

    return TimeIndex((leave for leave in departures(data) if leave.kind in ("shutdown", "left")), span_of)
