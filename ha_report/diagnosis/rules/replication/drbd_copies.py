"""Copies of a DRBD resource that cannot take over, and nodes that have lost DRBD's quorum.

A node's status output counts if there is one, and otherwise the last state change in its kernel's log.
Sources: user/v9/drbdsetup.c of drbd-utils; drbd/drbd_state.c of DRBD 9.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import storage
from ha_report.diagnosis.investigation.drbd_devices import STANDALONE, drbd_connections
from ha_report.diagnosis.rule_definition import rule
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.grouping import grouped
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.incident import Incident
from ha_report.incident.model.configuration import DrbdConnection
from ha_report.incident.model.core import Event, Source
from ha_report.incident.results.finding import Aspect, Finding, Part
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.times import utc
from ha_report.translation import Phrase

_UNUSABLE_DISK_STATES = ("Inconsistent", "Outdated", "Failed", "Diskless")


class DrbdCopy(NamedTuple):
    """The disk of a DRBD resource on one node."""

    device: str
    node: str | None
    disk: str | None
    source: Source
    synced_percent: int | None = None  # while it is being synchronized


@rule("drbd-out-of-sync")
def drbd_out_of_sync(incident: Incident) -> Iterator[Finding]:
    """Say that a node's copy of a DRBD resource is not up to date, so that it cannot replace the current one."""
    standalone = {connection.device for _, connection in drbd_connections(incident) if connection.state == STANDALONE}
    copies = (copy for copy in _stale_copies(incident) if copy.device not in standalone)
    for reports in grouped(copies, lambda copy: copy.device).values():
        named = [copy for copy in reports if copy.node] or reports  # DRBD 8 does not name its peer
        for node_copies in grouped(named, lambda copy: copy.node).values():
            yield _stale_finding(incident, max(node_copies, key=lambda copy: copy.synced_percent or 0))


def _last_connections(incident: Incident) -> list[tuple[str | None, DrbdConnection]]:
    return list(
        {
            (node, connection.device, connection.peer): (node, connection)
            for node, connection in drbd_connections(incident)
        }.values()
    )


def _last_changes(incident: Incident, kind: str) -> list[Event]:
    """Return the last state change for each device and peer, unless a status shows more, or the device or node is down."""
    devices_in_status = {connection.device for _, connection in drbd_connections(incident)}
    last: dict[tuple[str | None, str | None], dict[str | None, Event]] = {}
    for event in events_of(incident, kind, "drbd-detached"):
        if event.kind != kind:
            last.pop((event.writer, event.reason), None)
        elif event.reason not in devices_in_status:
            last.setdefault((event.writer, event.reason), {})[event.node] = event
    changes = (event for by_peer in last.values() for event in by_peer.values())
    return [event for event in changes if is_node_up(incident, event.writer or "") is not False]


def _stale_copies(incident: Incident) -> Iterator[DrbdCopy]:
    for node, connection in _last_connections(incident):
        if connection.disk in _UNUSABLE_DISK_STATES:
            yield DrbdCopy(
                connection.device,
                node,
                connection.disk,
                connection.disk_source or connection.source,
                connection.synced_percent,
            )
        # DRBD also marks a peer as Outdated when it leaves cleanly, as for a standby.
        if connection.peer_disk in _UNUSABLE_DISK_STATES and connection.state not in ("Connecting", "WFConnection"):
            yield DrbdCopy(
                connection.device,
                connection.peer,
                connection.peer_disk,
                connection.peer_disk_source or connection.source,
                connection.synced_percent,
            )
    for event in _last_changes(incident, "drbd-peer-disk"):
        if event.value == "Inconsistent":
            yield DrbdCopy(event.reason or "", event.node, event.value, Source(event.file, event.line))


def _stale_finding(incident: Incident, copy: DrbdCopy) -> Finding:
    words = {"device": copy.device, "node": copy.node or Phrase("one node"), "disk": copy.disk}
    meaning = Phrase("That node cannot take over if the up-to-date copy is lost.")
    finding = Finding(
        severity="warning",
        confidence=CAUSE_UNKNOWN,
        title=Phrase("DRBD's copy of {device} on {node} is {disk}", **words),
        parts=(Part(Aspect.MEANING, meaning),),
        node=copy.node,
        evidence=quotes(incident, [copy.source]),
        remedy=(
            Phrase("Keep the up-to-date node running, and do not force a promotion. Check the connections:"),
            storage.DRBD_CONNECTIONS,
        ),
        verify=(Phrase("All disks must be UpToDate:"), storage.DRBD_DISKS),
    )
    if copy.synced_percent is None:
        return finding
    return finding._replace(
        confidence=CERTAIN,
        cause=Phrase("DRBD is still synchronizing it: {percent}% is done.", percent=copy.synced_percent),
        remedy=(Phrase("Keep the up-to-date node running until the synchronization has finished."),),
    )


@rule("drbd-no-quorum")
def drbd_no_quorum(incident: Incident) -> Iterator[Finding]:
    """Say that DRBD has lost its own quorum on a node, and which peers the node cannot reach."""
    inquorate = ((node, connection) for node, connection in _last_connections(incident) if not connection.has_quorum)
    for (node, device), sides in grouped(inquorate, lambda side: (side[0], side[1].device)).items():
        connections = [connection for _, connection in sides]
        disconnected = [connection for connection in connections if connection.state != "Connected"]
        peers = listed(connection.peer for connection in disconnected if connection.peer)
        yield _quorum_finding(node, device)._replace(
            severity="error" if connections[0].role == "Primary" else "warning",
            cause=Phrase("It is not connected to {peers}.", peers=peers) if peers else "",
            evidence=quotes(
                incident, [connections[0].disk_source, *(connection.source for connection in disconnected)]
            ),
        )
    for event in _last_changes(incident, "drbd-quorum"):
        if event.value == "no":
            finding = _quorum_finding(event.writer, event.reason)
            yield finding._replace(time=utc(event.time_us), evidence=quotes(incident, [event]))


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
