"""Finds stale node entries: a name that is listed twice after a change of id, or that corosync.conf lacks.

Source: `pe_create_node()` of Pacemaker's scheduler.  corosync makes an id of the node's address if corosync.conf has no nodeid.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.canonical_names import aliases_among
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Evidence, NodeState, Snapshot, Source, has_name
from ha_report.logs.reader.positions import first_lines

_MAX_STATUS_LINES = 400  # lines of a status in which the entry is searched


class LeftoverNode(NamedTuple):
    """An entry of a node that is also listed as a member, under another id."""

    name: str
    id: str | None  # of the old entry
    state: str
    lines: tuple[Evidence, ...]


def split_off_leftovers(nodes: Sequence[NodeState]) -> tuple[list[NodeState], list[NodeState]]:
    """Split `nodes` into current entries, and offline duplicates of active nodes."""
    active = {node.name for node in nodes if node.is_active}
    leftovers = [node for node in nodes if node.name in active and node.is_offline]
    return [node for node in nodes if node not in leftovers], leftovers


def nodes_unknown_to_corosync(data: ClusterData) -> dict[str, Source]:
    """Return the nodes that the last status lists as offline and corosync.conf does not have, each with that status.

    Debian's sample configuration leaves such a node, node1.  corosync.conf may have only the ids and addresses of nodes.
    """
    members = corosync_node_list(data)
    last = next((snapshot for snapshot in reversed(data.snapshots) if snapshot.shows_state and snapshot.nodes), None)
    if not members or last is None:
        return {}
    nodes = [node for node in last.nodes if {"remote", "guest"}.isdisjoint(node.roles)]
    ids = {name: number for snapshot in data.snapshots for name, number in snapshot.node_ids.items()}
    identifiers = {word for member in members for word in (member.name, str(member.id), *member.addresses) if word}
    identifiers |= aliases_among((node.name for node in nodes), identifiers).keys()
    matched = [node for node in nodes if node.is_active or not identifiers.isdisjoint((node.name, ids.get(node.name)))]
    if len(matched) < len(members):  # an unmatched entry of corosync.conf may be one of the offline nodes
        return {}
    machines = {file.node for file in data.inputs} | {file.node for file in data.facts}
    unlisted = (node for node in nodes if node not in matched and node.name not in machines)
    return {node.name: Source(last.file, 1) for node in unlisted if node.state == "offline"}


def leftover_nodes(data: ClusterData) -> list[LeftoverNode]:
    """Return the old entries in the last status output and in the last list of `crm_node`, each name once."""
    statuses = [snapshot for snapshot in data.snapshots if snapshot.nodes]
    leftovers = [*_leftovers_in_status(data, statuses[-1:]), *_leftovers_in_crm_node(data)]
    return list({node.name: node for node in reversed(leftovers)}.values())


def _leftovers_in_status(data: ClusterData, snapshots: Iterable[Snapshot]) -> Iterator[LeftoverNode]:
    """Yield the stale entries of `snapshots`.  The id and the proof are looked up in the status's text or XML."""
    for snapshot in snapshots:
        if not snapshot.leftovers:
            continue
        lines = first_lines(data, snapshot.file, _MAX_STATUS_LINES)
        for node in snapshot.leftovers:
            name = re.escape(node.name)
            entry = re.compile(
                rf"(?:OFFLINE|Node).*[\[ ]{name} \((?P<id>\d+)\)(?=.*(?i:offline))"
                rf"|OFFLINE:.*[\[ ]{name} \((?P<listed>\d+)\)"
                rf'|<node (?=[^>]*name="{name}")(?=[^>]*online="false")[^>]*\bid="(?P<element>\d+)"'
            )
            matches = [(line, match) for line in lines if (match := entry.search(line.text))]
            proof = (
                tuple(line for line, _ in matches[:1])
                or tuple(line for line in lines if has_name(line.text, node.name, of_node=True))[:2]
            )
            node_id = next((match["id"] or match["listed"] or match["element"] for _, match in matches), None)
            yield LeftoverNode(node.name, node_id, node.state or "offline", proof)


def _leftovers_in_crm_node(data: ClusterData) -> Iterator[LeftoverNode]:
    """Yield the entries that `crm_node -l` lists as lost, beside a member of the same name."""
    for file in data.facts:
        facts = file.facts
        if isinstance(facts, StackFacts):
            members = {member.name: member for member in facts.nodes}
            for lost in facts.lost_nodes:
                if lost.name in members and lost.name is not None:
                    proof = quotes(data, (lost.source, members[lost.name].source))
                    yield LeftoverNode(lost.name, str(lost.id), "lost", proof)
