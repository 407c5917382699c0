"""Nodes that left the cluster: shut down, cut off, fenced, or lost without a shutdown.

Before a shutdown there is a request, and the node logs that it stops.  A node that was cut off keeps logging, and loses
the other nodes.  A node that crashed logs nothing more.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import (
    END_OF_TIME,
    between,
    distinct_events,
    events_of,
    logged_about,
    logged_by,
    written_by,
)
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.boots import next_boot, without_pacemaker_since
from ha_report.incident.nodes.fencing import Fencing, fencings, fencings_while_away
from ha_report.incident.nodes.members_left import changes_of_members, label_of, node_names
from ha_report.times import SECOND

_GONE = ("lost", "dead")
_THERE = ("member", "active", "up")
_WITH_OWN_PEERS = ("attrd", "cib", "stonith-ng", "pacemaker-attrd", "pacemaker-based", "pacemaker-fenced")
_TOGETHER = 60 * SECOND  # between the reports of several nodes and daemons on one departure
_LONGEST_SHUTDOWN = 1200 * SECOND  # shutdown-escalation
_SHUT = 90 * SECOND  # Heartbeat calls a node dead a deadtime after its shutdown
_ALIVE = 3 * SECOND
_RECENT = 10 * SECOND
LONGEST_TOKEN = 180 * SECOND  # token and consensus timeouts of a cluster over long distances
_TO_FENCE = ("fencing-scheduled", "fencing-requested")
_PROOFS = ("link-lost", "token-lost", *_TO_FENCE)  # the weaker proofs, in the order in which they are quoted
_NODE_ID = when_used(r"\bnodeid=([1-9]\d*)")


class Departure(NamedTuple):
    """A node that left the cluster."""

    node: str
    time_us: int
    kind: str  # "shutdown", "cut off", "fenced", "lost"; "left": it is not known whether it was shut down
    reports: tuple[Event, ...]  # of other nodes, that it left
    proof: tuple[Event, ...]  # of the kind
    back_us: int | None  # when it was seen again


@per_incident
def departures(incident: Incident) -> tuple[Departure, ...]:
    """Return the nodes that left the cluster, in order of time."""
    found = (_departure(incident, events, back) for events, back in _goings(incident))
    return tuple(sorted(found, key=lambda departure: departure.time_us))


def fencings_after(incident: Incident, departure: Departure) -> list[Fencing]:
    """Return the successful fencings of a node that was lost."""
    during = fencings_while_away(incident, departure.time_us, departure.back_us) if departure.kind == "lost" else ()
    return [fencing for fencing in during if fencing.done and fencing.node == departure.node]


def tells_loss_of_node(incident: Incident, finding: Finding) -> bool:
    """Say whether a finding quotes that a node was fenced, or left without a shutdown."""
    lines = (*finding.evidence, *(line for part in finding.parts for line in part.proof))
    return not _lines_of_losses(incident).isdisjoint((line.file, line.line) for line in lines)


@per_incident
def _lines_of_losses(incident: Incident) -> set[tuple[str, int]]:
    lost = [event for each in departures(incident) if each.kind not in ("shutdown", "left") for event in each.reports]
    fenced = [event for fencing in fencings(incident) if fencing.done for event in fencing.results]
    return {(event.file, event.line) for event in (*lost, *fenced)}


def _goings(incident: Incident) -> Iterator[tuple[list[Event], int | None]]:
    """Yield the reports on each departure, and when the node was seen again."""
    by_node: dict[str, list[Event]] = defaultdict(list)
    reported = distinct_events(events_of(incident, "node-state"))
    for event in sorted([*reported, *changes_of_members(incident, reported)], key=lambda event: event.time_us or 0):
        if event.node and event.node != event.writer and event.time_us is not None and "remote_cache" not in event.text:
            by_node[event.node].append(event)
    for node, events in by_node.items():
        starts = written_by(incident, node, ("stack-started",))
        reports: list[Event] = []
        for event in events:
            if event.value in _GONE and _is_of_one_daemon(incident, event, events):
                continue
            if event.value in _GONE and "previous=unknown" not in event.text:
                if reports and _is_another(reports, event, starts):
                    yield reports, None
                    reports = []
                reports.append(event)
            elif event.value in _THERE and reports and (event.time_us or 0) - (reports[-1].time_us or 0) > SECOND:
                yield reports, event.time_us
                reports = []
        if reports:
            yield reports, None


def _is_of_one_daemon(incident: Incident, report: Event, states: list[Event]) -> bool:
    """Say whether only one daemon of a node was gone for a moment: each of these calls a node lost if its own peer exits."""
    if report.program not in _WITH_OWN_PEERS:
        return False
    time_us = report.time_us or 0
    if between(events_of(incident, "membership"), time_us - _RECENT, time_us + SECOND):
        return False
    near = between(states, time_us - _RECENT, time_us + _TOGETHER)
    is_alone = all(event.program == report.program for event in near if event.value in _GONE)
    later = (event for event in between(near, time_us, END_OF_TIME) if event.value in _THERE)
    return is_alone and any((event.writer, event.program) == (report.writer, report.program) for event in later)


def _is_another(reports: list[Event], event: Event, starts: list[Event]) -> bool:
    """Say whether `event` reports a later departure than `reports`: much later, or after the node had started again."""
    time_us, last_us = event.time_us or 0, reports[-1].time_us or 0
    has_restarted = time_us - last_us > _TOGETHER and bool(between(starts, last_us, time_us - _RECENT))
    return has_restarted or time_us - (reports[0].time_us or 0) > _LONGEST_SHUTDOWN


def _departure(incident: Incident, events: list[Event], back_us: int | None) -> Departure:
    node, reported_us = events[0].node or "", events[0].time_us or 0
    time_us = _down_unnoticed_us(incident, node, reported_us) or reported_us
    back_us = None if back_us and back_us >= without_pacemaker_since(incident, node) else back_us

    def departure(kind: str, proof: list[Event]) -> Departure:
        return Departure(node, time_us, kind, tuple(events), tuple(proof), back_us)

    shutdown = _shutdown(incident, node, time_us)
    if shutdown and not _was_fenced_meanwhile(incident, node, shutdown[0].time_us or time_us, time_us):
        return departure("shutdown", shutdown)
    if _left_remotely(incident, events):
        return departure("shutdown", events[:1])
    alive = _alive(incident, node, time_us, back_us) or _on_other_side(incident, node, time_us, events)
    if alive and time_us == reported_us:
        return departure("cut off", alive)
    if fenced := _fenced_alive(incident, node, time_us):
        return departure("fenced", fenced)
    proof = _unclean(incident, node, events, reported_us)
    return departure("lost" if proof or not _has_left(incident, events) else "left", proof)


def _down_unnoticed_us(incident: Incident, node: str, time_us: int) -> int | None:
    """Return when a machine went down that had booted and started its cluster again before the others missed it."""
    boot = next_boot(incident, node, time_us - LONGEST_TOKEN)
    if (
        boot is None
        or not boot.last_us
        or not logged_by(incident, node, boot.time_us - SECOND, time_us, "stack-started")
    ):
        return None
    states = between(events_of(incident, "node-state"), boot.last_us - _ALIVE, time_us - 1)
    if time_us - boot.last_us > LONGEST_TOKEN or any(each.node == node != each.writer for each in states):
        return None
    signs = between(events_of(incident, "fencing-device-result", "link-lost"), boot.last_us, boot.time_us - 1)
    return next((each.time_us for each in signs if each.node in (node, None)), boot.time_us - SECOND)


def _has_left(incident: Incident, events: list[Event]) -> bool:
    """Say whether corosync reports only that a member left, as it does when a node is shut down."""
    time_us = events[0].time_us or 0
    near = between(events_of(incident, "membership"), time_us - _RECENT, time_us + _RECENT)
    writers = {event.writer for event in events}
    return any(event.writer in writers and " left: " in (event.reason or "") for event in near)


def _shutdown(incident: Incident, node: str, time_us: int) -> list[Event]:
    """Return the lines that prove a shutdown of the node since it last started."""
    starts = logged_by(incident, node, time_us - _LONGEST_SHUTDOWN, time_us, "stack-started")
    begin, end = max([time_us - _LONGEST_SHUTDOWN, *(start.time_us or 0 for start in starts)]), time_us + _ALIVE
    restarts = logged_by(incident, node, time_us + 1, time_us + _SHUT, "stack-started")
    down_us = min([time_us + _SHUT, *(start.time_us or 0 for start in restarts)])
    events = logged_by(incident, node, begin, down_us, "stack-stopping", "stack-stopped")
    events += (
        event
        for event in between(events_of(incident, "member-stopping"), begin, end)
        if node in (label_of(event.value or ""), node_names(incident).get(event.value or ""))
    )
    events += logged_about(incident, node, begin, end, "node-shutdown-requested", "node-shutdown-planned")
    events += (
        event
        for event in logged_about(incident, node, begin, end, "online-status", "attribute-changed")
        if event.value == "shutting down" or (event.reason == "shutdown" and event.value not in (None, "0"))
    )
    return distinct_events(events)


def _was_fenced_meanwhile(incident: Incident, node: str, begin_us: int, time_us: int) -> bool:
    """Say whether the cluster had a node fenced while it shut down, as after a failed stop, or just before."""
    return bool(logged_about(incident, node, begin_us - _TOGETHER, time_us + _RECENT, *_TO_FENCE)) and any(
        fencing.node == node and fencing.done and begin_us - _TOGETHER <= fencing.end_us <= time_us + LONGEST_TOKEN
        for fencing in fencings_while_away(incident, begin_us - _TOGETHER, time_us + LONGEST_TOKEN)
    )


def _left_remotely(incident: Incident, events: list[Event]) -> bool:
    """Say whether this is a Pacemaker Remote node whose connection was stopped, and not lost."""
    if not any("remote_node_down" in event.text or "nodeid=0 " in event.text for event in events):
        return False
    time_us = events[0].time_us or 0
    kinds = ("remote-node-lost", *_TO_FENCE)
    return not logged_about(incident, events[0].node, time_us - 2 * _TOGETHER, time_us + _TOGETHER, *kinds)


def _alive(incident: Incident, node: str, time_us: int, back_us: int | None) -> list[Event]:
    """Return the lines that prove that the node kept running: it lost the others, or came back without a restart."""
    end = (back_us or time_us) + _TOGETHER
    starts = logged_by(incident, node, time_us + _ALIVE, end, "stack-started")
    end = min([end, *(start.time_us or 0 for start in starts)])
    states = logged_by(incident, node, time_us - _TOGETHER, end, "node-state")
    members = logged_by(incident, node, time_us - _TOGETHER, end, "membership", "node-left-unclean")
    lost = [event for event in states if event.node != node and event.value in _GONE]
    lost += [event for event in members if event.kind == "node-left-unclean" or " left: " in (event.reason or "")]
    returned = [
        event
        for event in between(events_of(incident, "node-returned", "second-dc", "late-heartbeat"), time_us, end)
        if event.node == node or (event.kind == "second-dc" and event.writer == node)
    ]
    return distinct_events([*lost, *returned])


def _on_other_side(incident: Incident, node: str, time_us: int, reports: list[Event]) -> list[Event]:
    """Return the new memberships of other nodes that have the node, but none of the nodes that lost it."""
    names, strangers = node_names(incident), {None, *(event.writer for event in reports)}
    return [
        event
        for event in between(events_of(incident, "membership"), time_us - SECOND, time_us + _RECENT)
        if node in (members := {names.get(each) for each in (event.value or "").split()})
        and event.writer in members - {node}
        and members.isdisjoint(strangers)
    ]


def _fenced_alive(incident: Incident, node: str, time_us: int) -> list[Event]:
    """Return the lines that prove that the node was a member until it was fenced."""
    if logged_about(incident, node, time_us - _TOGETHER, time_us, "remote-node-lost"):
        return []
    return distinct_events(logged_about(incident, node, time_us - _TOGETHER, time_us - 1, *_TO_FENCE))


def _unclean(incident: Incident, node: str, events: list[Event], time_us: int) -> list[Event]:
    """Return the lines that prove that the node was lost without a shutdown.

    corosync names nodes by their id, and can lose several at once.
    """
    near = between(
        events_of(incident, "node-left-unclean", "token-lost", "remote-node-lost"), time_us - _RECENT, time_us + _RECENT
    )
    ids = {found[1] for event in events if (found := _NODE_ID.search(event.text))}
    ids |= {node_id for node_id, name in node_names(incident).items() if name == node} | {node.partition(" ")[2]} - {""}
    reports = [event for event in near if not ids or not (failed := _failed_ids(event)) or ids & failed]
    links = [
        event
        for event in between(events_of(incident, "link-lost"), time_us - LONGEST_TOKEN, time_us)
        if event.value in ids and event.writer != node
    ]
    last_links = {event.writer: event for event in links}.values()  # earlier ones came up again
    unexpected = logged_about(incident, node, time_us, time_us + _TOGETHER, *_TO_FENCE)
    return sorted(
        distinct_events([*reports, *last_links, *unexpected]),
        key=lambda event: _PROOFS.index(event.kind) if event.kind in _PROOFS else -1,
    )


def _failed_ids(event: Event) -> set[str]:
    return set(event.text.partition("failed: ")[2].split()) if event.kind == "node-left-unclean" else set()
