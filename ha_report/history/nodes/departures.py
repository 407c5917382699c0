"""Nodes that left the cluster: shut down, cut off, fenced, or lost without a shutdown.

Before a shutdown there is a request, and the node logs that it stops.  A node that was cut off keeps logging, and loses
the other nodes.  A node that crashed logs nothing more.

departure_reports.py groups the lines in which the others report that a node is gone. This module decides the `kind` of
each such departure. Each `_..._proof` function returns the lines that prove one kind, or an empty list.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import consensus_wait_us, longest_detection_us, longest_shutdown_us
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    between,
    distinct_events,
    events_of,
    logged_about,
    logged_by,
    timed_between,
    written_by,
)
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.membership_changes import (
    LOST_STATES,
    label_for_node_id,
    node_names,
)
from ha_report.cluster.nodes.remote_nodes import has_lost_connection, remote_nodes
from ha_report.cluster.time_tolerances import LOSS_REPORTED, NEW_MEMBERSHIP, ONE_MOMENT, PROPAGATION_DELAY, ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.nodes.boots import next_boot, without_pacemaker_since
from ha_report.history.nodes.departure_reports import departure_reports, peer_losses
from ha_report.history.nodes.fencing import Fencing, fencings_while_away

_FENCING_DECISIONS = ("fencing-scheduled", "fencing-requested")
# The weaker proofs, in the order in which they are quoted.
_WEAK_PROOF_KINDS = (
    "link-lost",
    "token-lost",
    *_FENCING_DECISIONS,
)
_REPORTS_MISSING_LEAVE = (2, 3, 5)  # exec/totemsrp.c of corosync
_HEARTBEAT_NOTICE = "Received shutdown notice"
_NUMBER = lazy_compile(r"\d{1,6}")
_NODE_ID = lazy_compile(r"\bnodeid=([1-9]\d*)")


class Departure(NamedTuple):
    """A node that left the cluster."""

    node: str
    time_us: int
    kind: str  # "shutdown", "cut off", "fenced", "lost"; "left": it is not known whether it was shut down
    reports: tuple[TimedEvent, ...]  # the other nodes' lines about its departure
    proof: tuple[TimedEvent, ...]  # the lines that prove `kind`
    back_us: int | None  # when it was seen again
    since_us: int = START_OF_TIME  # when the node last joined; older lines belong to an earlier absence


@per_cluster
def departures(data: ClusterData) -> tuple[Departure, ...]:
    """Return the nodes that left the cluster, in order of time."""
    classified = (_classify_departure(data, *reports) for reports in departure_reports(data))
    return tuple(sorted(classified, key=lambda departure: departure.time_us))


def leave_message(data: ClusterData, departure: Departure) -> Event | None:
    """Return the line that shows that corosync left in good order, although Pacemaker took `departure` for a loss.

    corosync lists a node as "left" after a crash, too, but from version 2.3.5 on it then adds "Failed to receive the
    leave message". So the line with "left" is returned only if all of this holds:

    - The only proof of the loss is a decision to fence, and no token was lost before it.
    - The version would have logged that complaint, or the node announced that its corosync stops.
    - The log goes on after the line, so that the complaint cannot have been cut off.
    """
    version = tuple(map(int, _NUMBER.findall(data.cluster.versions.get("corosync", "").rpartition(":")[2])))
    kinds = {event.kind for event in departure.proof}
    if departure.kind != "lost" or not kinds <= {*_FENCING_DECISIONS}:
        return None
    time_us = departure.time_us
    begin_us = max(time_us - NEW_MEMBERSHIP, departure.since_us)
    end_us = min(time_us + NEW_MEMBERSHIP, departure.back_us or END_OF_TIME)
    if version < _REPORTS_MISSING_LEAVE and not _announced_stops(data, departure.node, begin_us, end_us):
        return None
    if not kinds or between(events_of(data, "token-lost"), time_us - longest_detection_us(data), time_us):
        return None
    near = between(events_of(data, "membership"), time_us - NEW_MEMBERSHIP, time_us + NEW_MEMBERSHIP)
    # A leave counts only if the log goes on after it, as the complaint about a missing message would come next.
    last_lines = dict(sorted((event.file, event.line) for event in (*near, *departure.reports)))
    leaves = (event for event in near if event.reason and " left: " in event.reason)
    return next((event for event in leaves if event.line < last_lines[event.file]), None)


def _classify_departure(
    data: ClusterData, node: str, events: list[TimedEvent], since_us: int, back_us: int | None
) -> Departure:
    """Return the departure of `node` that `events` report, between the joins at `since_us` and `back_us`.

    The first kind with proof wins: "shutdown", "cut off", "fenced". Any other departure is "lost", unless corosync
    lists the node as having left and nothing shows an unclean loss: then it is "left".
    """
    reported_us = events[0].time_us
    time_us = _down_unnoticed_us(data, node, since_us, reported_us) or reported_us
    if back_us and back_us >= without_pacemaker_since(data, node):
        back_us = None
    unclassified = Departure(
        node, time_us, kind="", reports=tuple(events), proof=(), back_us=back_us, since_us=since_us
    )

    def with_kind(kind: str, proof: list[TimedEvent]) -> Departure:
        return unclassified._replace(kind=kind, proof=tuple(proof))

    shutdown = [] if has_lost_connection(events) else _shutdown_proof(data, unclassified)
    if shutdown and not _was_fenced_meanwhile(data, unclassified, shutdown[0].time_us or time_us):
        return _dated_by_notice(data, with_kind("shutdown", shutdown))
    if _is_clean_remote_stop(data, events):
        return with_kind("shutdown", events[:1])
    alive_proof = _still_running_proof(data, unclassified) or _memberships_of_other_side(data, node, time_us, events)
    if alive_proof and time_us == reported_us:
        return with_kind("cut off", alive_proof)
    if fenced := _fenced_while_member_proof(data, unclassified):
        return with_kind("fenced", fenced)
    proof = _unclean_loss_proof(data, unclassified, reported_us)
    if proof or not _corosync_reports_leave(data, events):
        return with_kind("lost", proof)
    return with_kind("left", proof)


def _dated_by_notice(data: ClusterData, shutdown: Departure) -> Departure:
    """Return a `shutdown` at the time of the notice that it was complete, if the node was called lost much later.

    Heartbeat sends its notice when it has released its resources, and the peer still waits for deadtime.  Pacemaker is
    complete when its controller has left, and corosync may run on.
    """
    begin_us = shutdown.proof[0].time_us
    notices = [event for event in shutdown.proof if _HEARTBEAT_NOTICE in event.text]
    notices += logged_about(data, shutdown.node, begin_us, shutdown.time_us, "node-shutdown-done")
    if not notices or shutdown.time_us - notices[-1].time_us <= NEW_MEMBERSHIP:
        return shutdown
    return shutdown._replace(time_us=notices[-1].time_us, proof=tuple(dict.fromkeys((*shutdown.proof, notices[-1]))))


def _down_unnoticed_us(data: ClusterData, node: str, since_us: int, time_us: int) -> int | None:
    """Return the latest time at which `node` can have gone down, if the others noticed only after its restart.

    `since_us` is when the node last joined, and `time_us` when its loss was reported. Example: a node resets at
    10:00:00, boots at 10:00:08, and is reported as lost at 10:00:15, when its new corosync is up. The caller then dates
    the departure to 10:00:07, a second before the boot, or to an earlier lost link or answer of a fence device. The
    result is None if no such restart explains the report.
    """
    begin_us = max(since_us, time_us - longest_detection_us(data))
    boot = next_boot(data, node, begin_us)
    if boot and boot.last_us and boot.time_us <= time_us + ROUNDING:
        last_us, restart_us = boot.last_us, boot.time_us
    else:  # the node was a member, so any start of corosync is a restart
        starts = logged_by(data, node, begin_us + 1, time_us - 1, "stack-started") if since_us else []
        restart_us = next((event.time_us for event in starts if "Corosync Cluster " in event.text), START_OF_TIME)
        node_events = timed_between(written_by(data, node), since_us, restart_us - ROUNDING)
        if not node_events or logged_by(data, node, begin_us, time_us, "stack-stopping", "stack-stopped"):
            return None
        last_us = node_events[-1].time_us
    if not logged_by(data, node, restart_us - ROUNDING, time_us, "stack-started"):
        return None
    states = timed_between(events_of(data, "node-state"), max(last_us - ONE_MOMENT, since_us + ONE_MOMENT), time_us - 1)
    states = [event for event in states if event.value in LOST_STATES or event.time_us > last_us + ROUNDING]
    # The restart does not explain the loss if the node was silent for too long, or the others reported on it meanwhile.
    if time_us - last_us > longest_detection_us(data) or any(event.node == node != event.writer for event in states):
        return None
    alive_us = max(last_us, since_us)  # `last_us` may be rounded down to before it joined
    signs = timed_between(events_of(data, "fencing-device-result", "link-lost"), alive_us, restart_us - 1)
    return next((event.time_us for event in signs if event.node in (node, None)), restart_us - ROUNDING)


def _corosync_reports_leave(data: ClusterData, events: list[TimedEvent]) -> bool:
    """Say whether corosync lists a member as "left" on a node that wrote one of the departure reports `events`."""
    time_us = events[0].time_us
    near = between(events_of(data, "membership"), time_us - NEW_MEMBERSHIP, time_us + NEW_MEMBERSHIP)
    writers = {event.writer for event in events}
    return any(event.writer in writers and " left: " in event.reason_text for event in near)


def is_exit_with_error(event: Event) -> bool:
    """Say whether `event` is an exit of corosync that was no shutdown.  Corosync 1 logs status 0 after a shutdown."""
    return event.kind == "stack-stopped" and event.reason not in (None, "0")


def _shutdown_proof(data: ClusterData, departure: Departure) -> list[TimedEvent]:
    """Return the lines that prove that `departure` was a shutdown, looking back to the node's last start.

    A node that restarts at once can log its start, in whole seconds, before the others log that it left.
    """
    node, time_us = departure.node, departure.time_us
    starts = logged_by(data, node, time_us - longest_shutdown_us(data), time_us - ROUNDING, "stack-started")
    begin = max(
        [time_us - longest_shutdown_us(data), departure.since_us - ROUNDING, *(start.time_us for start in starts)]
    )
    restarts = logged_by(data, node, time_us - ROUNDING + 1, time_us + consensus_wait_us(data), "stack-started")
    down_us = min([time_us + consensus_wait_us(data), *(max(start.time_us, time_us) for start in restarts)])
    down_us, end = (min(limit_us, departure.back_us or limit_us) for limit_us in (down_us, time_us + ONE_MOMENT))
    if peer_losses(data, node, {report.writer for report in departure.reports}, time_us, time_us):
        down_us = end = time_us  # it kept running after its loss, so a later shutdown is unrelated
    stops = logged_by(data, node, begin, down_us, "stack-stopping", "stack-stopped")
    events = [stop for stop in stops if not is_exit_with_error(stop)]
    events += _announced_stops(data, node, begin, end)
    events += logged_about(data, node, begin, end, "node-shutdown-requested", "node-shutdown-planned")
    events += (
        event
        for event in logged_about(data, node, begin, end, "online-status", "attribute-changed")
        if event.value == "shutting down" or (event.reason == "shutdown" and event.value not in (None, "0"))
    )
    return distinct_events(events) or _handover_before_silence(data, departure)


def _handover_before_silence(data: ClusterData, departure: Departure) -> list[TimedEvent]:
    """Return the lines in which Heartbeat took over from the node of `departure` before finding that node dead.

    Before a node is dead, nothing but its shutdown notice makes the other one take over (heartbeat/hb_resource.c).
    """
    dead = departure.reports[0]
    idle = logged_about(data, departure.node, dead.time_us, dead.time_us + ONE_MOMENT, "dead-node-was-idle")
    since_us = max(departure.since_us, dead.time_us - longest_detection_us(data))
    takeovers = logged_by(data, dead.writer, since_us, dead.time_us - ROUNDING, "takeover-done")
    return [idle[0], takeovers[-1]] if idle and takeovers else []


def _announced_stops(data: ClusterData, node: str, begin_us: int, end_us: int) -> list[TimedEvent]:
    """Return the lines between `begin_us` and `end_us` in which any member reports that corosync stops on `node`."""
    return [
        event
        for event in timed_between(events_of(data, "member-stopping"), begin_us, end_us)
        if node in (label_for_node_id(event.value_text), node_names(data).get(event.value_text))
    ]


def _was_fenced_meanwhile(data: ClusterData, departure: Departure, begin_us: int) -> bool:
    """Say whether the node of `departure` was fenced during, or just before, the shutdown that began at `begin_us`.

    That happens after a failed stop, for example.
    """
    since_us, until_us = (
        max(begin_us - LOSS_REPORTED, departure.since_us),
        departure.time_us + longest_detection_us(data),
    )
    return bool(
        logged_about(data, departure.node, since_us, departure.time_us + NEW_MEMBERSHIP, *_FENCING_DECISIONS)
    ) and any(
        fencing.node == departure.node and fencing.succeeded and since_us <= fencing.end_us <= until_us
        for fencing in fencings_while_away(data, since_us, min(until_us, departure.back_us or END_OF_TIME))
    )


def _is_clean_remote_stop(data: ClusterData, events: list[TimedEvent]) -> bool:
    """Say whether `events` are about a Pacemaker Remote node whose connection was stopped, and not lost."""
    is_remote = any("remote_node_down" in event.text or "nodeid=0 " in event.text for event in events)
    if not (is_remote or events[0].node in remote_nodes(data)) or has_lost_connection(events):
        return False
    time_us = events[0].time_us
    kinds = ("remote-node-lost", "fencing-result", *_FENCING_DECISIONS)
    return not logged_about(data, events[0].node, time_us - 2 * LOSS_REPORTED, time_us + LOSS_REPORTED, *kinds)


def _still_running_proof(data: ClusterData, departure: Departure) -> list[TimedEvent]:
    """Return the lines that prove that the node of `departure` kept running.

    They show that it lost its peers too, or rejoined without a restart.
    """
    node, time_us = departure.node, departure.time_us
    end = (departure.back_us or time_us) + LOSS_REPORTED
    starts = logged_by(data, node, time_us + 1, end, "stack-started", "booted")
    end = min([end, *(start.time_us - 1 for start in starts)])
    lost = peer_losses(
        data, node, {report.writer for report in departure.reports}, time_us, min(end, departure.back_us or end)
    )
    fenced = _successful_fencings(data, departure)
    end = min([end, *(attempt.end_us for attempt in fenced if not attempt.by_hand)])
    returned = timed_between(events_of(data, "node-returned", "late-heartbeat"), time_us, end)
    # After its boot it is its own DC, too, until it joins.  Only its own log shows whether a confirmed node had booted.
    unconfirmed_until = min([end, *(attempt.end_us for attempt in fenced)])
    second_dcs = [
        event
        for event in timed_between(events_of(data, "second-dc"), time_us, end)
        if event.writer == node or (event.node == node and event.time_us <= unconfirmed_until)
    ]
    signs = sorted([*(event for event in returned if event.node == node), *second_dcs], key=lambda event: event.time_us)
    return distinct_events([*lost, *signs])


def _successful_fencings(data: ClusterData, departure: Departure) -> list[Fencing]:
    """Return the successful fencings of the node of `departure`, between the previous join and the return."""
    since_us = max(departure.since_us + ROUNDING, departure.time_us - longest_detection_us(data))
    attempts = fencings_while_away(data, since_us, departure.back_us)
    return [
        fencing
        for fencing in attempts
        if fencing.node == departure.node and fencing.succeeded and fencing.end_us >= since_us
    ]


def _memberships_of_other_side(
    data: ClusterData, node: str, time_us: int, reports: list[TimedEvent]
) -> list[TimedEvent]:
    """Return the memberships that other nodes formed at `time_us` with `node`, but with no writer of `reports`."""
    names, reporters = node_names(data), {None, *(event.writer for event in reports)}
    return [
        event
        for event in timed_between(events_of(data, "membership"), time_us - ROUNDING, time_us + NEW_MEMBERSHIP)
        if node in (members := {names.get(node_id) for node_id in event.value_text.split()})
        and event.writer in members - {node}
        and members.isdisjoint(reporters)
    ]


def _fenced_while_member_proof(data: ClusterData, departure: Departure) -> list[TimedEvent]:
    """Return the lines that prove that the node of `departure` left because it was fenced, and not the other way round.

    The proof is the first of these that exists:

    1. decisions to fence the node in the `LOSS_REPORTED` before the departure;
    2. older requests that succeeded by about the time of the departure;
    3. results of successful fencings that came clearly before the first report of the loss.

    There is no proof if a remote node's connection was lost first, or if the files have results of fencing but no
    success for this node.
    """
    node, since_us = departure.node, max(departure.time_us - LOSS_REPORTED, departure.since_us)
    if logged_about(data, node, since_us, departure.time_us, "remote-node-lost"):
        return []
    attempts = [attempt for attempt in fencings_while_away(data, since_us, departure.back_us) if attempt.node == node]
    if not any(fencing.succeeded for fencing in attempts) and (attempts or events_of(data, "fencing-result")):
        return []
    requests = (
        attempt.request
        for attempt in _successful_fencings(data, departure)
        if attempt.end_us <= departure.time_us + PROPAGATION_DELAY
    )
    pending = [attempt.line for attempt in requests if attempt and attempt.time_us < since_us]  # from before it joined
    missed_us = departure.reports[0].time_us - ONE_MOMENT
    earlier_results = [
        attempt.results[0]
        for attempt in _successful_fencings(data, departure)
        if attempt.end_us < missed_us and not attempt.by_hand
    ]
    return (
        distinct_events(logged_about(data, node, since_us, departure.time_us - 1, *_FENCING_DECISIONS))
        or pending
        or earlier_results
    )


def _unclean_loss_proof(data: ClusterData, departure: Departure, time_us: int) -> list[TimedEvent]:
    """Return the lines around `time_us` that prove that the node of `departure` was lost without a shutdown.

    corosync names nodes by their id, and can lose several at once.
    """
    node, events = departure.node, departure.reports
    near = timed_between(
        events_of(data, "node-left-unclean", "token-lost", "remote-node-lost"),
        time_us - NEW_MEMBERSHIP,
        time_us + NEW_MEMBERSHIP,
    )
    ids = {match[1] for event in events if (match := _NODE_ID.search(event.text))}
    ids |= {node_id for node_id, name in node_names(data).items() if name == node} | {node.partition(" ")[2]} - {""}
    reports = [event for event in near if not ids or not (failed := _failed_ids(event)) or ids & failed]
    links = [
        event
        for event in timed_between(
            events_of(data, "link-lost"), max(time_us - longest_detection_us(data), departure.since_us), time_us
        )
        if event.value in ids and event.writer != node
    ]
    last_links = {event.writer: event for event in links}.values()  # earlier ones came up again
    fencing_decisions = logged_about(data, node, time_us, time_us + LOSS_REPORTED, *_FENCING_DECISIONS)
    return sorted(
        distinct_events([*reports, *last_links, *fencing_decisions]),
        key=lambda event: _WEAK_PROOF_KINDS.index(event.kind) if event.kind in _WEAK_PROOF_KINDS else -1,
    )


def _failed_ids(event: Event) -> set[str]:
    """Return the ids of the nodes whose leave message corosync reports as missing in `event`."""
    if event.kind != "node-left-unclean":
        return set()
    return set(event.text.partition("failed: ")[2].split())
