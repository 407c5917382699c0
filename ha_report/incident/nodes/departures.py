"""Nodes that left the cluster: shut down, cut off, fenced, or lost without a shutdown.

Before a shutdown there is a request, and the node logs that it stops.  A node that was cut off keeps logging, and loses
the other nodes.  A node that crashed logs nothing more.
"""

from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.event_lookups import (
    END_OF_TIME,
    between,
    distinct_events,
    events_of,
    logged_about,
    logged_by,
    written_by,
)
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import Event
from ha_report.incident.nodes.boots import next_boot, without_pacemaker_since
from ha_report.incident.nodes.departure_reports import departure_reports, peer_losses
from ha_report.incident.nodes.fencing import Fencing, fencings, fencings_while_away
from ha_report.incident.nodes.membership_changes import (
    LOST_STATES,
    label_of,
    node_names,
)
from ha_report.incident.nodes.remote_nodes import has_lost_connection, remote_nodes
from ha_report.incident.results.finding import Finding
from ha_report.incident.tolerances import (
    DEADTIME,
    FENCING_RESULT,
    LONGEST_TOKEN,
    LOSS_REPORTED,
    NEW_MEMBERSHIP,
    ONE_MOMENT,
    ROUNDING,
    SHUTDOWN_ESCALATION,
)

_FENCING_DECISIONS = ("fencing-scheduled", "fencing-requested")
_PROOFS = ("link-lost", "token-lost", *_FENCING_DECISIONS)  # the weaker proofs, in the order in which they are quoted
_NODE_ID = lazy_compile(r"\bnodeid=([1-9]\d*)")


class Departure(NamedTuple):
    """A node that left the cluster."""

    node: str
    time_us: int
    kind: str  # "shutdown", "cut off", "fenced", "lost"; "left": it is not known whether it was shut down
    reports: tuple[Event, ...]  # the other nodes' lines about its departure
    proof: tuple[Event, ...]  # the lines that prove `kind`
    back_us: int | None  # when it was seen again
    since_us: int = 0  # when it had last returned; what is older belongs to an earlier absence


@per_incident
def departures(incident: Incident) -> tuple[Departure, ...]:
    """Return the nodes that left the cluster, in order of time."""
    found = (_departure(incident, *reports) for reports in departure_reports(incident))
    return tuple(sorted(found, key=lambda departure: departure.time_us))


def fencings_after(incident: Incident, departure: Departure) -> list[Fencing]:
    """Return the successful fencings of a node that was lost."""
    during = fencings_while_away(incident, departure.time_us, departure.back_us) if departure.kind == "lost" else ()
    return [fencing for fencing in during if fencing.done and fencing.node == departure.node]


def quotes_node_loss(incident: Incident, finding: Finding) -> bool:
    """Say whether a finding quotes that a node was fenced, or left without a shutdown."""
    lines = (*finding.evidence, *(line for part in finding.parts for line in part.proof))
    return not _lines_of_losses(incident).isdisjoint((line.file, line.line) for line in lines)


@per_incident
def _lines_of_losses(incident: Incident) -> set[tuple[str, int]]:
    lost = [
        event
        for departure in departures(incident)
        if departure.kind not in ("shutdown", "left")
        for event in departure.reports
    ]
    fenced = [event for fencing in fencings(incident) if fencing.done for event in fencing.results]
    return {(event.file, event.line) for event in (*lost, *fenced)}


def _departure(incident: Incident, events: list[Event], since_us: int, back_us: int | None) -> Departure:
    node, reported_us = events[0].node or "", events[0].time_us or 0
    time_us = _down_unnoticed_us(incident, node, since_us, reported_us) or reported_us
    back_us = None if back_us and back_us >= without_pacemaker_since(incident, node) else back_us
    left = Departure(node, time_us, "", tuple(events), (), back_us, since_us)

    def departure(kind: str, proof: list[Event]) -> Departure:
        return left._replace(kind=kind, proof=tuple(proof))

    shutdown = [] if has_lost_connection(events) else _shutdown_proof(incident, left)
    if shutdown and not _was_fenced_meanwhile(incident, left, shutdown[0].time_us or time_us):
        return departure("shutdown", shutdown)
    if _is_clean_remote_stop(incident, events):
        return departure("shutdown", events[:1])
    alive = _still_running_proof(incident, left) or _memberships_of_other_side(incident, node, time_us, events)
    if alive and time_us == reported_us:
        return departure("cut off", alive)
    if fenced := _fenced_while_member_proof(incident, left):
        return departure("fenced", fenced)
    proof = _unclean_loss_proof(incident, left, reported_us)
    return departure("lost" if proof or not _has_left(incident, events) else "left", proof)


def _down_unnoticed_us(incident: Incident, node: str, since_us: int, time_us: int) -> int | None:
    """Return the latest time at which a node can have gone down, if it restarted before the others noticed."""
    begin_us = max(since_us, time_us - LONGEST_TOKEN)
    boot = next_boot(incident, node, begin_us)
    if boot and boot.last_us and boot.time_us <= time_us + ROUNDING:
        last_us, restart_us = boot.last_us, boot.time_us
    else:  # it had been a member, so a start of corosync is its second
        starts = logged_by(incident, node, begin_us + 1, time_us - 1, "stack-started") if since_us else []
        restart_us = next((listed.time_us or 0 for listed in starts if "Corosync Cluster " in listed.text), 0)
        node_events = between(written_by(incident, node), since_us, restart_us - ROUNDING)
        if not node_events or logged_by(incident, node, begin_us, time_us, "stack-stopping", "stack-stopped"):
            return None
        last_us = node_events[-1].time_us or 0
    if not logged_by(incident, node, restart_us - ROUNDING, time_us, "stack-started"):
        return None
    states = between(events_of(incident, "node-state"), max(last_us - ONE_MOMENT, since_us + ONE_MOMENT), time_us - 1)
    states = [listed for listed in states if listed.value in LOST_STATES or (listed.time_us or 0) > last_us + ROUNDING]
    if time_us - last_us > LONGEST_TOKEN or any(listed.node == node != listed.writer for listed in states):
        return None
    signs = between(events_of(incident, "fencing-device-result", "link-lost"), last_us, restart_us - 1)
    return next((listed.time_us for listed in signs if listed.node in (node, None)), restart_us - ROUNDING)


def _has_left(incident: Incident, events: list[Event]) -> bool:
    """Say whether corosync reports only that a member left, as it does when a node is shut down."""
    time_us = events[0].time_us or 0
    near = between(events_of(incident, "membership"), time_us - NEW_MEMBERSHIP, time_us + NEW_MEMBERSHIP)
    writers = {event.writer for event in events}
    return any(event.writer in writers and " left: " in (event.reason or "") for event in near)


def _shutdown_proof(incident: Incident, left: Departure) -> list[Event]:
    """Return the lines that prove a shutdown of the node since it last started.

    A node that restarts at once can log its start, in whole seconds, before the others log that it left.
    """
    node, time_us = left.node, left.time_us
    starts = logged_by(incident, node, time_us - SHUTDOWN_ESCALATION, time_us - ROUNDING, "stack-started")
    begin = max([time_us - SHUTDOWN_ESCALATION, left.since_us - ROUNDING, *(start.time_us or 0 for start in starts)])
    restarts = logged_by(incident, node, time_us - ROUNDING + 1, time_us + DEADTIME, "stack-started")
    down_us = min([time_us + DEADTIME, *(max(start.time_us or 0, time_us) for start in restarts)])
    down_us, end = (min(limit_us, left.back_us or limit_us) for limit_us in (down_us, time_us + ONE_MOMENT))
    if peer_losses(incident, node, {report.writer for report in left.reports}, time_us, time_us):
        down_us = end = time_us  # it kept running after its loss, so a later shutdown is unrelated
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


def _was_fenced_meanwhile(incident: Incident, left: Departure, begin_us: int) -> bool:
    """Say whether the cluster had a node fenced while it shut down, as after a failed stop, or just before."""
    since_us, until_us = max(begin_us - LOSS_REPORTED, left.since_us), left.time_us + LONGEST_TOKEN
    return bool(
        logged_about(incident, left.node, since_us, left.time_us + NEW_MEMBERSHIP, *_FENCING_DECISIONS)
    ) and any(
        fencing.node == left.node and fencing.done and since_us <= fencing.end_us <= until_us
        for fencing in fencings_while_away(incident, since_us, min(until_us, left.back_us or END_OF_TIME))
    )


def _is_clean_remote_stop(incident: Incident, events: list[Event]) -> bool:
    """Say whether this is a Pacemaker Remote node whose connection was stopped, and not lost."""
    is_remote = any("remote_node_down" in event.text or "nodeid=0 " in event.text for event in events)
    if not (is_remote or events[0].node in remote_nodes(incident)) or has_lost_connection(events):
        return False
    time_us = events[0].time_us or 0
    kinds = ("remote-node-lost", "fencing-result", *_FENCING_DECISIONS)
    return not logged_about(incident, events[0].node, time_us - 2 * LOSS_REPORTED, time_us + LOSS_REPORTED, *kinds)


def _still_running_proof(incident: Incident, left: Departure) -> list[Event]:
    """Return the lines that prove that the node kept running: it lost its peers, too, or rejoined without a restart."""
    node, time_us = left.node, left.time_us
    end = (left.back_us or time_us) + LOSS_REPORTED
    starts = logged_by(incident, node, time_us + 1, end, "stack-started", "booted")
    end = min([end, *((start.time_us or 0) - 1 for start in starts)])
    lost = peer_losses(
        incident, node, {report.writer for report in left.reports}, time_us, min(end, left.back_us or end)
    )
    resets = (attempt.end_us for attempt in _successful_fencings(incident, left) if not attempt.by_hand)
    end = min([end, *resets])  # after its boot it is its own DC, too, until it joins
    returned = [
        event
        for event in between(events_of(incident, "node-returned", "second-dc", "late-heartbeat"), time_us, end)
        if event.node == node or (event.kind == "second-dc" and event.writer == node)
    ]
    return distinct_events([*lost, *returned])


def _successful_fencings(incident: Incident, left: Departure) -> list[Fencing]:
    """Return the successful fencings of a node since it had last joined, up to its return."""
    since_us = max(left.since_us + ROUNDING, left.time_us - LONGEST_TOKEN)
    during = fencings_while_away(incident, since_us, left.back_us)
    return [fencing for fencing in during if fencing.node == left.node and fencing.done and fencing.end_us >= since_us]


def _memberships_of_other_side(incident: Incident, node: str, time_us: int, reports: list[Event]) -> list[Event]:
    """Return the new memberships of other nodes that have the node, but none of the nodes that lost it."""
    names, reporters = node_names(incident), {None, *(event.writer for event in reports)}
    return [
        event
        for event in between(events_of(incident, "membership"), time_us - ROUNDING, time_us + NEW_MEMBERSHIP)
        if node in (members := {names.get(listed) for listed in (event.value or "").split()})
        and event.writer in members - {node}
        and members.isdisjoint(reporters)
    ]


def _fenced_while_member_proof(incident: Incident, left: Departure) -> list[Event]:
    """Return the lines that prove that the node was a member until it was fenced, or was to be."""
    node, since_us = left.node, max(left.time_us - LOSS_REPORTED, left.since_us)
    if logged_about(incident, node, since_us, left.time_us, "remote-node-lost"):
        return []
    during = [attempt for attempt in fencings_while_away(incident, since_us, left.back_us) if attempt.node == node]
    if not any(fencing.done for fencing in during) and (during or events_of(incident, "fencing-result")):
        return []
    requests = (
        attempt.request
        for attempt in _successful_fencings(incident, left)
        if attempt.end_us <= left.time_us + FENCING_RESULT
    )
    pending = [attempt.line for attempt in requests if attempt and attempt.time_us < since_us]  # from before it joined
    missed_us = (left.reports[0].time_us or 0) - ONE_MOMENT
    before = [
        attempt.results[0]
        for attempt in _successful_fencings(incident, left)
        if attempt.end_us < missed_us and not attempt.by_hand
    ]
    return (
        distinct_events(logged_about(incident, node, since_us, left.time_us - 1, *_FENCING_DECISIONS))
        or pending
        or before
    )


def _unclean_loss_proof(incident: Incident, left: Departure, time_us: int) -> list[Event]:
    """Return the lines that prove that the node was lost without a shutdown.

    corosync names nodes by their id, and can lose several at once.
    """
    node, events = left.node, left.reports
    near = between(
        events_of(incident, "node-left-unclean", "token-lost", "remote-node-lost"),
        time_us - NEW_MEMBERSHIP,
        time_us + NEW_MEMBERSHIP,
    )
    ids = {found[1] for event in events if (found := _NODE_ID.search(event.text))}
    ids |= {node_id for node_id, name in node_names(incident).items() if name == node} | {node.partition(" ")[2]} - {""}
    reports = [event for event in near if not ids or not (failed := _failed_ids(event)) or ids & failed]
    links = [
        event
        for event in between(events_of(incident, "link-lost"), max(time_us - LONGEST_TOKEN, left.since_us), time_us)
        if event.value in ids and event.writer != node
    ]
    last_links = {event.writer: event for event in links}.values()  # earlier ones came up again
    unexpected = logged_about(incident, node, time_us, time_us + LOSS_REPORTED, *_FENCING_DECISIONS)
    return sorted(
        distinct_events([*reports, *last_links, *unexpected]),
        key=lambda event: _PROOFS.index(event.kind) if event.kind in _PROOFS else -1,
    )


def _failed_ids(event: Event) -> set[str]:
    return set(event.text.partition("failed: ")[2].split()) if event.kind == "node-left-unclean" else set()
