"""Detects nodes that log in a different time zone than their peers, by comparing events that both logged."""

from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterable, Mapping
from typing import NamedTuple

from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import LARGE_CLOCK_SKEW, ONE_MOMENT
from ha_report.common.times import SECOND
from parsers.logs.timestamps_and_year_rollover import zone_difference_s

_SHARED_KINDS = frozenset(
    {"membership", "attribute-changed", "node-state", "fencing-result", "action-requested", "operation-result"}
)
_MAX_REPEATS = 8  # per node; a more frequent event would match at any offset
_MIN_AGREEING_EVENTS = 4  # recurring events that must agree on an offset
_MAX_NODES = 64  # corosync supports half as many; logs of more hosts are not compared

_Times = dict[tuple[bool, Hashable], list[int]]  # by whether an event is unique, and what happened


class Alignment(NamedTuple):
    """The time shift that aligns a node's logs with a peer's."""

    node: str
    peer: str  # the reference node
    shift_s: int
    shared: int  # events that both logged


def alignments(events: Iterable[Event], movable: Collection[str]) -> list[Alignment]:
    """Return the shift, usually 0, for each `movable` node that shares events with a peer.

    The other nodes are the reference; if all are movable, the node with the most events is.
    """
    times = _times_by_node(events)
    if len(times) > _MAX_NODES:
        return []
    unaligned = sorted(times, key=lambda node: (node in movable, -len(times[node]), node))
    shifts: dict[str, int] = {}
    results: list[Alignment] = []
    while unaligned:
        aligned = [node for node in unaligned if node not in movable] or unaligned[:1]
        shifts |= dict.fromkeys(aligned, 0)
        unaligned = [node for node in unaligned if node not in shifts]
        for peer in aligned:
            for node in list(unaligned):
                if shift_and_count := _zone_shift(times[node], times[peer]):
                    shifts[node] = shifts[peer] + shift_and_count[0]
                    results.append(Alignment(node, peer, shifts[node], shift_and_count[1]))
                    aligned.append(node)
                    unaligned.remove(node)
    return results


def _times_by_node(events: Iterable[Event]) -> dict[str, _Times]:
    times: dict[str, _Times] = defaultdict(lambda: defaultdict(list))
    for event in events:
        if event.kind in _SHARED_KINDS and event.writer and event.time_us is not None:
            event_times = times[event.writer][_event_key(event)]
            if len(event_times) <= _MAX_REPEATS and not (
                event_times and abs(event.time_us - event_times[-1]) <= ONE_MOMENT
            ):
                event_times.append(event.time_us)
    return times


def _event_key(event: Event) -> tuple[bool, Hashable]:
    """Return whether an event is unique, and a key that identifies it in the logs of all nodes."""
    if event.kind == "membership":  # corosync numbers its rings
        return "new membership (" in event.text, (event.kind, event.value)
    if event.kind == "attribute-changed":  # the value of last-failure is a time
        return (event.reason or "").startswith("last-failure"), (event.node, event.reason, event.value)
    if event.kind in ("action-requested", "operation-result"):  # the DC asks, and the node answers
        return False, (event.node, event.resource, event.operation)
    return False, (event.kind, event.node, event.value)


def _zone_shift(node_times: Mapping[tuple[bool, Hashable], list[int]], peer: _Times) -> tuple[int, int] | None:
    """Return the seconds to add to a node's times, and how many events agree then; None if that is not clear."""
    votes: Counter[int] = Counter()
    unique: set[int] = set()
    for key in node_times.keys() & peer.keys():
        if max(len(node_times[key]), len(peer[key])) > _MAX_REPEATS:
            continue
        deltas = [theirs - ours for ours in node_times[key] for theirs in peer[key]]
        if any(abs(delta_us) <= LARGE_CLOCK_SKEW for delta_us in deltas):
            return 0, 1
        is_unique = key[0] and len(deltas) == 1
        differences = {
            zone_difference_s(delta_us, LARGE_CLOCK_SKEW // SECOND if is_unique else ONE_MOMENT // SECOND)
            for delta_us in deltas
        }
        votes.update(filter(None, differences))
        unique.update(filter(None, differences) if is_unique else ())
    (best, count), (_, runner_up_count) = [*votes.most_common(2), (0, 0), (0, 0)][:2]
    if count > 2 * runner_up_count and count >= (2 if best in unique else _MIN_AGREEING_EVENTS):
        return best, count
    return None
