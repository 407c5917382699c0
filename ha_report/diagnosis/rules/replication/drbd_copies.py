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
from ha_report.common.phrases import listed
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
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
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.results.claim import Depth
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, StepKind

_SUSPENSIONS = {
    "fencing": Phrase("It has lost a peer, and waits until that peer is fenced or connected again."),
    "no-data": Phrase("It can reach no disk with up-to-date data."),
    "user": Phrase("A command such as drbdadm suspend-io asked for it."),
}


@rule("drbd-out-of-sync", about_replicas=True)
def drbd_out_of_sync(data: ClusterData) -> Iterator[Finding]:
    """Say that a node's copy of a DRBD resource is not up to date, so that it cannot replace the current one."""
    standalone = {connection.device for _, connection in drbd_connections(data) if connection.state == STANDALONE}
    copies = (copy for copy in stale_copies(data) if copy.device not in standalone)
    for reports in grouped(copies, lambda copy: copy.device).values():
        named = [copy for copy in reports if copy.node] or reports  # DRBD 8 does not name its peer
        for node_copies in grouped(named, lambda copy: copy.node).values():
            yield _stale_finding(data, max(node_copies, key=_synced_percent))


def _synced_percent(copy: DrbdCopy) -> int:
    return (copy.connection and copy.connection.synced_percent) or 0


def _stale_finding(data: ClusterData, copy: DrbdCopy) -> Finding:
    draft = Finding(
        severity="warning",
        evidence=quotes(data, [copy.source]),
        checks=(Step.run(Phrase("All disks must be UpToDate:"), storage.DRBD_DISKS),),
    )
    return decided_finding(
        data, trouble_of_state(TroubleKind.REPLICATION, node=copy.node), draft, *_stale_causes(data, copy)
    )


def _stale_causes(data: ClusterData, copy: DrbdCopy) -> Iterator[Cause]:
    """Offer the bare state of a copy, and what its connection shows about the reason."""
    words = {"device": copy.device, "node": copy.node or Phrase("one node"), "disk": copy.disk}
    row = copy.connection
    state = Phrase("DRBD's copy of {device} on {node} is {disk}", **words)
    parts = (Part(Aspect.MEANING, Phrase("That node cannot take over if the up-to-date copy is lost.")),)
    step = Phrase("Keep the up-to-date node running, and do not force a promotion. Check the connections:")
    if _shows_no_current_copy(data, copy):
        parts = (Part(Aspect.MEANING, Phrase("No copy is known to be up to date.")),)
        step = Phrase("Do not force a promotion while another node may have newer data. Check the connections:")
    check = (Step.run(step, storage.DRBD_CONNECTIONS),)
    yield inferred_cause(state, CAUSE_UNKNOWN)._replace(parts=parts, fix=check)
    if row is None:
        return
    if copy.state is CopyState.DIVERGED:
        clause = Phrase(
            "DRBD's copy of {device} on {node} is UpToDate, but differs from its peer in {amount} KiB",
            amount=row.out_of_sync_kib,
            **words,
        )
        yield _differing_cause(clause, row)
    elif is_paused(row):
        clause = with_reason(state, Phrase("its synchronization is paused"))
        yield state_cause(clause, CAUSE_UNKNOWN)._replace(parts=parts, fix=check)
        if "user" in (row.paused_by or ""):
            step = Phrase(
                "A command paused the synchronization of {device}. If the reason for that is gone, resume it:",
                device=row.device,
            )
            command = storage.RESUME_DRBD_SYNC.fill(drbd_resource=row.device).on(Place.EACH_NODE)
            yield state_cause(clause, CERTAIN)._replace(parts=parts, fix=(Step.run(step, command),))
    elif row.synced_percent is not None:
        details = Phrase("DRBD is still synchronizing it: {percent}% is done.", percent=row.synced_percent)
        step = Phrase("Keep the up-to-date node running until the synchronization has finished.")
        yield state_cause(state, CERTAIN, details)._replace(parts=parts, fix=(Step.caution(step),))


def _shows_no_current_copy(data: ClusterData, copy: DrbdCopy) -> bool:
    """Say whether statuses show the device, and none of them has a disk that is up to date."""
    rows = [row for _, row in drbd_connections(data) if row.device == copy.device]
    return bool(rows) and not any("UpToDate" in (row.disk, row.peer_disk) for row in rows)


def _differing_cause(clause: str, row: DrbdConnection) -> Cause:
    meaning = Phrase("DRBD does not repair such blocks by itself, and would still promote this copy.")
    step = Phrase(
        "Find out which disk has the right data. Then resynchronize, as the DRBD User's Guide describes for online"
        " verification."
    )
    check = Phrase("No blocks may be out of sync:")
    command = storage.DRBD_STATE if is_numbered(row.device) else storage.DRBD_STATISTICS.fill(drbd_resource=row.device)
    return state_cause(clause, CAUSE_UNKNOWN)._replace(
        parts=(Part(Aspect.MEANING, meaning),), fix=(Step(step),), verify=(Step.run(check, command),)
    )


@rule("drbd-no-quorum", about_replicas=True)
def drbd_no_quorum(data: ClusterData) -> Iterator[Finding]:
    """Say that DRBD has lost its own quorum on a node, and which peers the node cannot reach."""
    inquorate = ((node, connection) for node, connection in drbd_connections(data) if not connection.has_quorum)
    for (node, device), sides in grouped(inquorate, lambda side: (side[0], side[1].device)).items():
        connections = [connection for _, connection in sides]
        disconnected = [connection for connection in connections if connection.state != "Connected"]
        peers = listed(connection.peer for connection in disconnected if connection.peer)
        details = Phrase("It is not connected to {peers}.", peers=peers) if peers else ""
        yield _quorum_finding(data, node, device, details=details)._replace(
            severity="error" if connections[0].role == "Primary" else "warning",
            evidence=quotes(data, [connections[0].disk_source, *(connection.source for connection in disconnected)]),
        )
    for loss, regain in quorum_losses(data):
        finding = _quorum_finding(data, loss.writer, loss.reason, loss.time_us)._replace(
            evidence=quotes(data, [loss, regain])
        )
        if regain is None:
            yield finding
        elif regain.time_us:
            step = Step(
                Phrase("Find out whether DRBD's peers or the replication network were down at that time."),
                kind=StepKind.SEARCH,
            )
            yield finding._replace(
                severity="warning", steps=(step,), claim=finding.claim._replace(over_us=regain.time_us)
            )


def _quorum_finding(
    data: ClusterData, node: str | None, device: str | None, time_us: int | None = None, details: str = ""
) -> Finding:
    status = storage.DRBD_STATUS.fill(drbd_resource=device)
    trouble = trouble_of_state(TroubleKind.REPLICATION, node=node, time_us=time_us)
    offer = state_cause(
        Phrase("DRBD lost quorum for {device} on {node}", device=device, node=node or Phrase("this node")),
        CAUSE_UNKNOWN,
        details,
    )
    draft = Finding(
        wording=FindingWording(
            parts=(Part(Aspect.MEANING, Phrase("Without quorum, DRBD blocks writes and refuses a promotion there.")),)
        ),
        steps=(Step(Phrase("Start DRBD on the missing peers, or repair the replication network.")),),
        checks=(Step.run(Phrase("The status must no longer show quorum:no:"), status),),
    )
    return decided_finding(data, trouble, draft, offer)


@rule("drbd-unhealthy", depth=Depth.FAILURE, about_replicas=True)
def drbd_unhealthy(data: ClusterData) -> Iterator[Finding]:
    """Say that DRBD has frozen all I/O, is not connected to a peer, or is in another state that is not healthy."""
    for device, statuses in drbd_statuses(data).items():
        for status in statuses:
            if status.own.suspended and status.own.has_quorum:
                yield _suspension_finding(data, status.node, device, status.own.suspended)._replace(
                    severity="error" if status.own.role == "Primary" else "warning",
                    evidence=quotes(data, [status.source]),
                )
    for event in logged_suspensions(data):
        if event.reason and event.value and event.value != "quorum":
            finding = _suspension_finding(data, event.writer, event.reason, event.value, event.time_us)
            yield finding._replace(evidence=quotes(data, [event]))
    stale = {copy.device for copy in stale_copies(data)}
    for device, ends in grouped(unhealthy_connections(data), lambda end: end[1].device).items():
        has_own_rule = any(row.state == STANDALONE or not row.has_quorum for _, row in ends)
        unreported = [(node, row) for node, row in ends if not (is_connected(row) and device in stale)]
        if unreported and not has_own_rule:
            unreported.sort(key=lambda end: end[1].role != "Primary")
            yield _connection_finding(data, *unreported[0])._replace(
                evidence=quotes(data, [row.source for _, row in unreported])
            )


def _suspension_finding(
    data: ClusterData, node: str | None, device: str, reasons: str, time_us: int | None = None
) -> Finding:
    trouble = trouble_of_state(TroubleKind.REPLICATION, node=node, time_us=time_us)
    offer = state_cause(
        Phrase("DRBD has frozen all I/O to {device} on {node}", device=device, node=node or Phrase("one node")),
        CAUSE_UNKNOWN,
        Phrase.joined(_SUSPENSIONS[reason] for reason in reasons.split(",") if reason in _SUSPENSIONS),
    )
    draft = Finding(
        severity="warning",
        steps=(
            Step.by_hand(
                Phrase(
                    "Do not resume I/O by force while another node may be Primary. Check each node, and restore any"
                    " lost connection:"
                ),
                show_drbd(device).on(Place.EACH_NODE),
            ),
        ),
        checks=(Step.run(Phrase("All nodes must be connected, and none suspended:"), show_drbd(device)),),
    )
    return decided_finding(data, trouble, draft, offer)


def _connection_finding(data: ClusterData, node: str | None, row: DrbdConnection) -> Finding:
    words = {"device": row.device, "peer": row.peer or Phrase("another node"), "state": unhealthy_state(row)}
    step = Phrase(
        "Do not move the service to a node that lacks its latest data. Check DRBD and its network on each node:"
    )
    trouble = trouble_of_state(TroubleKind.REPLICATION, node=node)
    offer = state_cause(
        Phrase("DRBD is not keeping {device} in sync: its connection to {peer} is in the state {state}", **words),
        CAUSE_UNKNOWN,
    )
    draft = Finding(
        severity="warning",
        steps=(Step.run(step, show_drbd(row.device).on(Place.EACH_NODE)),),
        checks=(Step.run(Phrase("All nodes must be connected, and all disks UpToDate:"), show_drbd(row.device)),),
    )
    return decided_finding(data, trouble, draft, offer)
