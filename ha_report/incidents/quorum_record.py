"""The record of quorum at the end of the files: who is present, who is missing, and whether the missing may be alive."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import corosync_node_list, stack_facts
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.nodes.drbd_status import drbd_connections, is_connected
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES
from ha_report.common.numerals import whole_number
from ha_report.history.last_state import has_node_list
from ha_report.history.nodes.node_views import separate_memberships, unjoined_nodes
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum, is_quorum_known, partitions
from ha_report.incidents.node_records import node_record, node_records
from ha_report.incidents.signs_of_isolation import may_be_isolated


class QuorumRecord(NamedTuple):
    """The voting nodes at the end of the files."""

    is_blocked: bool | None  # the cluster starts nothing for lack of quorum; None: no output shows quorum
    present: tuple[str, ...]
    missing: tuple[str, ...]
    names_all_nodes: bool  # False: no file lists the nodes, and logs name only those that were active
    present_votes: int | None
    are_missing_silent: bool  # nodes are missing, and nothing suggests that any of them is alive


@per_cluster
def quorum_record(data: ClusterData) -> QuorumRecord:
    """Return the record of quorum."""
    voters = [node for node in node_records(data).values() if not node.is_remote]
    present = tuple(node.name for node in voters if node.is_up)
    not_up = [node for node in voters if not node.is_up]
    # Where no node is known to be up, one whose state is not known may be the one that the files are from.
    missing = [node for node in not_up if present or node.is_away]
    is_listed = has_node_list(data)
    lacks_nodes = bool(present and missing) or not is_listed
    # A missing node has shown life itself, or the present ones may merely be unable to reach it.
    may_be_alive = (
        any(node.shows_life for node in missing) or _may_be_split(data, present) or may_be_isolated(data, len(present))
    )
    return QuorumRecord(
        is_blocked=is_blocked_by_lost_quorum(data) if is_quorum_known(data) else None,
        present=present,
        missing=tuple(node.name for node in missing),
        names_all_nodes=is_listed,
        present_votes=_present_votes(data, present),
        are_missing_silent=lacks_nodes and not may_be_alive,
    )


def _may_be_split(data: ClusterData, present: Sequence[str]) -> bool:
    """Say whether the missing nodes may be alive, and only unable to reach the `present` ones.

    Any of these signs is enough:
    - A node has started without joining, nodes have separate memberships, or a partition has not ended.
    - A present node does not list all present nodes as members.
    - DRBD is connected to a node that is not present, or to any peer although at most one node is present.
    - corosync counts fewer votes than there are present nodes.
    """
    is_partitioned = separate_memberships(data) or any(each.end_us is None for each in partitions(data))
    if is_partitioned or unjoined_nodes(data):
        return True
    sides = (node_record(data, name).side for name in present)
    if any(side is not None and not side.issuperset(present) for side in sides):
        return True
    drbd_peers = {row.peer for _, row in drbd_connections(data) if is_connected(row)}
    outside_peers = drbd_peers - {*present, None} if len(present) > 1 else drbd_peers
    if outside_peers:
        return True
    votes = _counted_votes(data)
    return votes is not None and votes < len(present)


def _counted_votes(data: ClusterData) -> int | None:
    """Return the number of votes present, according to corosync's last status without quorum."""
    counts = (stack.total_votes for stack in reversed(stack_facts(data)) if stack.quorate is False)
    return next(filter(None, counts), None)


def _present_votes(data: ClusterData, present: Sequence[str]) -> int | None:
    """Return how many votes the `present` nodes have; None if unknown.

    The sources are, in order: corosync's status, the list of nodes, and the last message that it is waiting for quorum.
    """
    if counted := _counted_votes(data):
        return counted
    if has_node_list(data):
        votes = {member.name: member.votes for member in corosync_node_list(data) if member.votes is not None}
        return sum(votes.get(node, 1) for node in present)
    waits = events_of(data, "quorum-waiting")
    has_had_quorum = any(event.value not in NO_QUORUM_VALUES for event in events_of(data, "quorum"))
    return whole_number(waits[-1].value_text) if waits and not has_had_quorum else None
