"""Distinguishes a cluster without quorum from a node that lacks quorum because it is cut off or has yet to join.

Such a node has an *outside view*: it logs that there is no quorum, while the cluster works on without it.
"""

from bisect import bisect_right
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, time_or_end, written_by
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import CLOCK_SKEW, ROUNDING
from ha_report.history.nodes.partitions import partitions

_QUORATE = ("acquired", "primary", "(re)attained", "retained")
_QUORUM_CHANGES = ("quorum", "stack-started", "stack-stopped", "booted")
_SIGNS_OF_WORK = ("controller-state", "node-state", "operation-result", "fencing-result")


def is_outside_view(data: ClusterData, node: str | None, time_us: int | None) -> bool:
    """Say whether the cluster went on elsewhere at `time_us`, when `node` had no quorum."""
    if node is None or time_us is None:
        return False
    if _is_cut_off_from_quorum(data, node, time_us):
        return True
    peers = _working_nodes(data) - {node}
    return any(_has_not_met(data, node, peer, time_us) and _keeps_quorum(data, peer, time_us) for peer in peers)


def is_of_outdated_view(data: ClusterData, event: Event) -> bool:
    """Say whether `event` is from a scheduler run without quorum, on a node that has since regained quorum for good.

    Such a run can end a moment after the return of quorum.
    """
    if event.writer is None or event.time_us is None:
        return False
    complaint, _ = _around(written_by(data, event.writer, ("no-quorum",)), event.time_us)
    if complaint is None or complaint.program != event.program or time_or_end(complaint) < event.time_us - ROUNDING:
        return False
    changes = written_by(data, event.writer, ("quorum",))
    return bool(changes) and changes[-1].value in _QUORATE and time_or_end(changes[-1]) >= event.time_us - ROUNDING


def _is_cut_off_from_quorum(data: ClusterData, node: str, time_us: int) -> bool:
    """Say whether `node` was on the cut-off side of a partition at `time_us`, while another side kept quorum."""
    index = bisect_right(partitions(data), time_us + CLOCK_SKEW, key=attrgetter("begin_us"))
    if not index:
        return False
    partition = partitions(data)[index - 1]
    if node not in partition.cut_off or time_us > (partition.end_us or END_OF_TIME):
        return False
    others = (peer for side in partition.sides if node not in side for peer in side)
    return any(_keeps_quorum(data, peer, time_us + CLOCK_SKEW) for peer in others)


@per_cluster
def _working_nodes(data: ClusterData) -> set[str]:
    return {event.writer for event in events_of(data, *_SIGNS_OF_WORK) if event.writer}


def _has_not_met(data: ClusterData, node: str, peer: str, time_us: int) -> bool:
    """Say whether, at `time_us`, `node` had not seen `peer` since last starting the cluster."""
    last, _ = _around(_starts_and_sightings(data, node, peer), time_us)
    return last is not None and last.kind == "stack-started"


@per_cluster
def _starts_and_sightings(data: ClusterData, node: str, peer: str) -> list[Event]:
    events = written_by(data, node, ("node-state", "stack-started"))
    return [event for event in events if event.kind == "stack-started" or event.node == peer]


def _keeps_quorum(data: ClusterData, node: str, time_us: int) -> bool:
    """Say whether the log of `node` shows activity after `time_us`, with no loss of quorum or restart before."""
    last, following = _around(written_by(data, node, _QUORUM_CHANGES), time_us + ROUNDING)
    _, work = _around(written_by(data, node, _SIGNS_OF_WORK), time_us)
    if work is None or (following and time_or_end(following) <= time_or_end(work) and following.kind != "quorum"):
        return False
    if last:
        return last.value in _QUORATE
    # No earlier line tells.  If the next one reports gaining quorum, the node had none before.
    return following is None or following.value not in _QUORATE


def _around(events: list[Event], time_us: int) -> tuple[Event | None, Event | None]:
    """Return the last of `events` up to `time_us`, and the first one after that time."""
    index = bisect_right(events, time_us, key=time_or_end)
    return events[index - 1] if index else None, events[index] if index < len(events) else None
