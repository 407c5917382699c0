"""Finds the records that rule out a shutdown, a crash or a fencing as the reason why a node was lost."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import logged_about
from ha_report.cluster.model.state_causes import Onset
from ha_report.facts.episodes import Episode
from ha_report.history.nodes.departures import leave_message
from ha_report.wording.recorded_absences import LaterFencing, MissedLeave, OrderlyLeave


def missed_leave(episode: Episode) -> MissedLeave | None:
    """Return a peer's report that the node sent no leave message."""
    return next((MissedLeave(event) for event in episode.departure.proof if event.kind == "node-left-unclean"), None)


def orderly_leave(data: ClusterData, episode: Episode) -> OrderlyLeave | None:
    """Return the membership that followed a lost node's leave message."""
    if episode.onset is not Onset.LOST:
        return None
    leave = leave_message(data, episode.departure)
    return OrderlyLeave(leave) if leave else None


def later_fencing(data: ClusterData, episode: Episode) -> LaterFencing | None:
    """Return the request for the node's fencing, or else the scheduler's decision, unless it came before the loss."""
    fenced, lost_us = episode.fenced, episode.departure.time_us
    if fenced is None or fenced.by_hand:
        return None
    first = fenced.request.line if fenced.request else None
    if first is None and fenced.client is None:
        since_us = lost_us - longest_detection_us(data)
        first = next(iter(logged_about(data, episode.node, since_us, fenced.end_us, "fencing-scheduled")), None)
    return LaterFencing(first) if first and first.time_us >= lost_us else None
