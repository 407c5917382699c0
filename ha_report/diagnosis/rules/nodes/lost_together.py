"""Decides which losses of nodes are one fault."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP
from ha_report.common.time_bounds import is_same_or_later
from ha_report.facts.episodes import Episode
from ha_report.history.nodes.departures import leave_message
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding

_Loss = tuple[Episode, Finding]  # with the finding that it would get alone


def is_lost_with(data: ClusterData, earlier: Sequence[_Loss], loss: _Loss) -> bool:
    """Say whether a node vanished in the same way and at the same time as others, none with a cause of its own."""
    first, episode = earlier[0][0], loss[0]
    if not (_is_unexplained(data, *earlier[0]) and _is_unexplained(data, *loss)):
        return False
    if any(other.node == episode.node for other, _ in earlier) or _has_outlived(episode, first):
        return False
    is_alike = (first.onset, first.fact.others) == (episode.onset, episode.fact.others)
    return is_alike and abs(episode.departure.time_us - first.departure.time_us) <= NEW_MEMBERSHIP


def _has_outlived(episode: Episode, first: Episode) -> bool:
    """Say whether a node was seen after the loss of another, or was missed only after that one had been fenced."""
    was_seen = is_same_or_later(episode.fact.begin.earliest_us, first.departure.time_us)
    return was_seen or bool(first.fenced and episode.departure.time_us >= first.fenced.end_us)


def _is_unexplained(data: ClusterData, episode: Episode, finding: Finding) -> bool:
    has_vanished = episode.onset is Onset.ABRUPT or (
        episode.onset is Onset.LOST and leave_message(data, episode.departure) is None
    )
    is_named_full_node = finding.node is not None and finding.resource is None
    return has_vanished and is_named_full_node and finding.claim.reasoning.basis is Basis.NONE and not episode.stall
