"""Finds DC, stack, quorum and versions in logs alone, for incidents without a status output."""

from collections.abc import Collection, Iterable, Sequence

from ha_report.incident.model import ClusterFacts, Event

_SCHEDULERS = {"pengine", "pacemaker-schedulerd"}
_CLUSTER_LAYERS = {"heartbeat": "Heartbeat", "ccm": "Heartbeat", "corosync": "corosync", "openais": "openais"}
_STARTS = {"Corosync Cluster ": "corosync", "Starting heartbeat": "heartbeat"}
_ONLY_ON_DC = {"dc-takeover", "transition-ended", "transition-calculated", "action-failed"}


def cluster_of(events: Sequence[Event], programs: Collection[str] = ()) -> ClusterFacts:
    """Return what is known of the cluster as a whole from `events`, in order, and from the `programs` that wrote any line."""
    return ClusterFacts(
        stack=_stack(events, programs), dc=_dc(events), quorum=_quorum(events), versions=_versions(events)
    )


def in_order(events: Iterable[Event]) -> list[Event]:
    """Return events in order of time, those without a time first."""
    return sorted(events, key=lambda event: (event.time_us is not None, event.time_us or 0))


def _dc(events: Sequence[Event]) -> str | None:
    """Return the last DC: the one that a node names, or that wrote what only a DC writes."""
    for event in reversed(events):
        if event.kind == "dc-set":
            return event.node
        if event.writer and (
            event.program in _SCHEDULERS or event.kind in _ONLY_ON_DC or event.kind == "action-requested"
        ):
            return event.writer
    return None


def _stack(events: Sequence[Event], programs: Collection[str]) -> str | None:
    wrote = {event.program for event in events} | set(programs)
    found = {layer for program, layer in _CLUSTER_LAYERS.items() if program in wrote}
    found |= {event.value for event in events if event.kind == "stack-detected" and event.value is not None}
    return found.pop() if len(found) == 1 else None


def _quorum(events: Sequence[Event]) -> bool | None:
    states = [event.value for event in events if event.kind == "quorum"]
    return states[-1] in ("acquired", "primary", "(re)attained") if states else None


def _versions(events: Sequence[Event]) -> dict[str, str]:
    """Return the versions by the words of each start: a line that was printed to a terminal names no program."""
    return {
        next((name for words, name in _STARTS.items() if words in event.text), "pacemaker"): event.value
        for event in events
        if event.kind == "stack-started" and event.value is not None
    }
