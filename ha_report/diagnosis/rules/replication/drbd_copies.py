"""Copies of a DRBD resource that cannot take over, a lost quorum, and any other state that is not healthy.

Sources: user/v9/drbdsetup.c of drbd-utils; drbd/drbd_state.c of DRBD 9.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import DrbdConnection
from ha_report.cluster.nodes.drbd_status import (
    STANDALONE,
    drbd_connections,
    drbd_statuses,
    is_connected,
    unhealthy_state,
)
from ha_report.copies.drbd_health import (
    DrbdCopy,
    is_numbered,
    is_paused,
    logged_suspensions,
    quorum_losses,
    stale_copies,
    unhealthy_connections,
)
from ha_report.copies.model import CopyState
from ha_report.diagnosis.advice import storage
from ha_report.diagnosis.advice.drbd import show_drbd
from ha_report.diagnosis.findings.from_records import with_decision
from ha_report.diagnosis.rule_definition import rule
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.results.finding import Aspect, Claim, Depth, Finding, Part
from ha_report.times import utc
from ha_report.translation import Phrase
from ha_report.troubles.model import TroubleKind
from ha_report.wording.phrases import listed

_SUSPENSIONS = {
    "fencing": Phrase("It has lost a peer, and waits until that peer is fenced or connected again."),
    "no-data": Phrase("It can reach no disk with up-to-date data."),
    "user": Phrase("A command such as drbdadm suspend-io asked for it."),
}


@rule("drbd-out-of-sync")
def drbd_out_of_sync(data: ClusterData) -> Iterator[Finding]:
    """Say that a node's copy of a DRBD resource is not up to date, so that it cannot replace the current one."""
    for finding in _stale_findings(data):
        yield with_decision(data, TroubleKind.REPLICATION, finding)


def _stale_findings(data: ClusterData) -> Iterator[Finding]:
    standalone = {connection.device for _, connection in drbd_connections(data) if connection.state == STANDALONE}
    copies = (copy for copy in stale_copies(data) if copy.device not in standalone)
    for reports in grouped(copies, lambda copy: copy.device).values():
        named = [copy for copy in reports if copy.node] or reports  # DRBD 8 does not name its peer
        for node_copies in grouped(named, lambda copy: copy.node).values():
            yield _stale_finding(data, max(node_copies, key=_synced_percent))


def _synced_percent(copy: DrbdCopy) -> int:
    return (copy.connection and copy.connection.synced_percent) or 0


def _stale_finding(data: ClusterData, copy: DrbdCopy) -> Finding:
    words = {"device": copy.device, "node": copy.node or Phrase("one node"), "disk": copy.disk}
    meaning = Phrase("That node cannot take over if the up-to-date copy is lost.")
    finding = Finding(
        severity="warning",
        confidence=CAUSE_UNKNOWN,
        title=Phrase("DRBD's copy of {device} on {node} is {disk}", **words),
        parts=(Part(Aspect.MEANING, meaning),),
        node=copy.node,
        evidence=quotes(data, [copy.source]),
        remedy=(
            Phrase("Keep the up-to-date node running, and do not force a promotion. Check the connections:"),
            storage.DRBD_CONNECTIONS,
        ),
        verify=(Phrase("All disks must be UpToDate:"), storage.DRBD_DISKS),
    )
    row = copy.connection
    if row and copy.state is CopyState.DIVERGED:
        title = Phrase(
            "DRBD's copy of {device} on {node} is UpToDate, but differs from its peer in {amount} KiB",
            amount=row.out_of_sync_kib,
            **words,
        )
        return _differing_finding(finding._replace(title=title), row)
    if row and is_paused(row):
        return _paused_finding(finding, row)
    if row is None or row.synced_percent is None:
        return finding
    return finding._replace(
        confidence=CERTAIN,
        cause=Phrase("DRBD is still synchronizing it: {percent}% is done.", percent=row.synced_percent),
        remedy=(Phrase("Keep the up-to-date node running until the synchronization has finished."),),
    )


def _differing_finding(finding: Finding, row: DrbdConnection) -> Finding:
    meaning = Phrase("DRBD does not repair such blocks by itself, and would still promote this copy.")
    step = Phrase(
        "Find out which disk has the right data. Then resynchronize, as the DRBD User's Guide describes for online"
        " verification."
    )
    check = Phrase("No blocks may be out of sync:")
    command = storage.DRBD_STATE if is_numbered(row.device) else storage.DRBD_STATISTICS.fill(drbd_resource=row.device)
    return finding._replace(parts=(Part(Aspect.MEANING, meaning),), remedy=(step,), verify=(check, command))


def _paused_finding(finding: Finding, row: DrbdConnection) -> Finding:
    finding = finding._replace(
        title=Phrase("{title}: {why}", title=finding.title, why=Phrase("its synchronization is paused"))
    )
    if "user" not in (row.paused_by or ""):
        return finding
    step = Phrase("It was paused by a command. If the reason for that is gone, resume it:")
    command = storage.RESUME_DRBD_SYNC.fill(drbd_resource=row.device).on(Phrase("each node"))
    return finding._replace(confidence=CERTAIN, remedy=(step, command))


@rule("drbd-no-quorum")
def drbd_no_quorum(data: ClusterData) -> Iterator[Finding]:
    """Say that DRBD has lost its own quorum on a node, and which peers the node cannot reach."""
    for finding in _quorum_findings(data):
        yield with_decision(data, TroubleKind.REPLICATION, finding)


def _quorum_findings(data: ClusterData) -> Iterator[Finding]:
    inquorate = ((node, connection) for node, connection in drbd_connections(data) if not connection.has_quorum)
    for (node, device), sides in grouped(inquorate, lambda side: (side[0], side[1].device)).items():
        connections = [connection for _, connection in sides]
        disconnected = [connection for connection in connections if connection.state != "Connected"]
        peers = listed(connection.peer for connection in disconnected if connection.peer)
        yield _quorum_finding(node, device)._replace(
            severity="error" if connections[0].role == "Primary" else "warning",
            cause=Phrase("It is not connected to {peers}.", peers=peers) if peers else "",
            evidence=quotes(data, [connections[0].disk_source, *(connection.source for connection in disconnected)]),
        )
    for loss, regain in quorum_losses(data):
        finding = _quorum_finding(loss.writer, loss.reason)._replace(
            time=utc(loss.time_us), evidence=quotes(data, [loss, regain])
        )
        if regain is None:
            yield finding
        elif regain.time_us:
            step = Phrase("Find out whether its peers or the replication network were down at that time.")
            yield finding._replace(severity="warning", remedy=(step,), claim=Claim(over_us=regain.time_us))


def _quorum_finding(node: str | None, device: str | None) -> Finding:
    status = storage.DRBD_STATUS.fill(drbd_resource=device)
    return Finding(
        confidence=CAUSE_UNKNOWN,
        title=Phrase("DRBD lost quorum for {device} on {node}", device=device, node=node or Phrase("this node")),
        parts=(Part(Aspect.MEANING, Phrase("Without quorum, DRBD blocks writes and refuses a promotion there.")),),
        node=node,
        remedy=(Phrase("Start DRBD on the missing peers, or repair the replication network."),),
        verify=(Phrase("The status must no longer show quorum:no:"), status),
    )


@rule("drbd-unhealthy", depth=Depth.FAILURE)
def drbd_unhealthy(data: ClusterData) -> Iterator[Finding]:
    """Say that DRBD has frozen all I/O, is not connected to a peer, or is in another state that is not healthy."""
    for finding in _unhealthy_findings(data):
        yield with_decision(data, TroubleKind.REPLICATION, finding)


def _unhealthy_findings(data: ClusterData) -> Iterator[Finding]:
    for device, statuses in drbd_statuses(data).items():
        for status in statuses:
            if status.own.suspended and status.own.has_quorum:
                yield _suspension_finding(status.node, device, status.own.suspended)._replace(
                    severity="error" if status.own.role == "Primary" else "warning",
                    evidence=quotes(data, [status.source]),
                )
    for event in logged_suspensions(data):
        if event.reason and event.value and event.value != "quorum":
            finding = _suspension_finding(event.writer, event.reason, event.value)
            yield finding._replace(time=utc(event.time_us), evidence=quotes(data, [event]))
    stale = {copy.device for copy in stale_copies(data)}
    for device, ends in grouped(unhealthy_connections(data), lambda end: end[1].device).items():
        has_own_rule = any(row.state == STANDALONE or not row.has_quorum for _, row in ends)
        untold = [(node, row) for node, row in ends if not (is_connected(row) and device in stale)]
        if untold and not has_own_rule:
            untold.sort(key=lambda end: end[1].role != "Primary")
            yield _connection_finding(*untold[0])._replace(evidence=quotes(data, [row.source for _, row in untold]))


def _suspension_finding(node: str | None, device: str, reasons: str) -> Finding:
    return Finding(
        severity="warning",
        confidence=CAUSE_UNKNOWN,
        title=Phrase("DRBD has frozen all I/O to {device} on {node}", device=device, node=node or Phrase("one node")),
        cause=Phrase.joined(_SUSPENSIONS[reason] for reason in reasons.split(",") if reason in _SUSPENSIONS),
        node=node,
        remedy=(
            Phrase(
                "Do not resume it by force while another node may be Primary. Check each node, and restore any lost connection:"
            ),
            show_drbd(device),
        ),
        verify=(Phrase("All nodes must be connected, and none suspended:"), show_drbd(device)),
    )


def _connection_finding(node: str | None, row: DrbdConnection) -> Finding:
    words = {"device": row.device, "peer": row.peer or Phrase("another node"), "state": unhealthy_state(row)}
    step = Phrase(
        "Do not move the service to a node that lacks its latest data. Check DRBD and its network on each node:"
    )
    return Finding(
        severity="warning",
        confidence=CAUSE_UNKNOWN,
        title=Phrase("DRBD is not keeping {device} in sync: its connection to {peer} is in the state {state}", **words),
        node=node,
        remedy=(step, show_drbd(row.device)),
        verify=(Phrase("All nodes must be connected, and all disks UpToDate:"), show_drbd(row.device)),
    )
