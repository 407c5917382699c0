"""Distinguishes the statuses that show the cluster from statuses that show only what one node believes.

A node that has just started lists all nodes as offline and all resources as stopped, whatever the others do.  One that is
cut off has no quorum, while the others may have it.
"""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Snapshot
from ha_report.cluster.time_order import follows_within
from ha_report.cluster.time_tolerances import FIRST_ELECTION, ONE_COLLECTION


def has_not_joined(snapshot: Snapshot) -> bool:
    """Say whether `snapshot` is from a node that is no member yet: there is no DC, and no node is listed as online."""
    is_whole_list = len(snapshot.nodes) > 1 and all(node.state for node in snapshot.nodes)
    has_member = any(node.is_active or "(online)" in node.lowercase_state for node in snapshot.nodes)
    knows_activity = any(resource.runs for resource in snapshot.resources)
    return is_whole_list and snapshot.cluster.dc is None and not (has_member or knows_activity or snapshot.is_implied)


def without_states(snapshot: Snapshot) -> Snapshot:
    """Return `snapshot`, from a node that has not joined, as a mere list of nodes and resources without states."""
    return replace(
        snapshot,
        nodes=[node._replace(state=None) for node in snapshot.nodes],
        resources=[resource._replace(role=None, node=None) for resource in snapshot.resources],
        unjoined_nodes=tuple(snapshot.nodes),
    )


def views_of_cluster(snapshots: Sequence[Snapshot]) -> list[Snapshot]:
    """Return `snapshots` without the views of nodes outside the quorate partition, if the last collection shows one."""
    quorate = _last_quorate(snapshots)
    if quorate is None:
        return list(snapshots)
    return [snapshot for snapshot in snapshots if not _is_outside(snapshot, quorate)]


def without_lone_inputs(snapshots: Sequence[Snapshot]) -> list[Snapshot]:
    """Return `snapshots` without the scheduler inputs that a node without quorum saved during the collection.

    Being newer, those inputs would supersede the status.
    """
    quorate = _last_quorate(snapshots)
    if quorate is None:
        return list(snapshots)

    def is_lone(snapshot: Snapshot) -> bool:
        delay_us = (snapshot.time_us or 0) - (quorate.time_us or 0)
        return bool(snapshot.input_name) and 0 <= delay_us <= ONE_COLLECTION and _is_outside(snapshot, quorate)

    return [snapshot for snapshot in snapshots if not is_lone(snapshot)]


def has_unjoined_view(data: ClusterData) -> bool:
    """Say whether the last status is from a node that has not joined, and none shows a cluster elsewhere."""
    return _unjoined_view(data) is not None


def awaits_first_election(data: ClusterData) -> bool:
    """Say whether the last status is from a node that has only just added the nodes to the CIB, too early for a DC."""
    view = _unjoined_view(data)
    if view is None or view.time_us is None or view.own_change_us is None:
        return False
    return 0 <= view.time_us - view.own_change_us <= FIRST_ELECTION


def _unjoined_view(data: ClusterData) -> Snapshot | None:
    """Return the last status that lists nodes, if from a node that has not joined.  A CIB is the last resort."""
    views = [snapshot for snapshot in views_of_cluster(data.snapshots) if snapshot.nodes]
    outputs = [snapshot for snapshot in views if snapshot.format != "cib"] or views
    return outputs[-1] if outputs and outputs[-1].unjoined_nodes else None


def _last_quorate(snapshots: Sequence[Snapshot]) -> Snapshot | None:
    """Return the latest status of the last collection that has quorum and a DC."""
    timed = [snapshot for snapshot in snapshots if snapshot.time_us and not snapshot.input_name]
    last = [snapshot for snapshot in timed if follows_within(snapshot, timed[-1], ONE_COLLECTION)]
    return next((each for each in reversed(last) if each.cluster.quorum and each.cluster.dc), None)


def _is_outside(snapshot: Snapshot, quorate: Snapshot) -> bool:
    """Say whether `snapshot` is from a node outside the partition that the status `quorate` shows.

    - `snapshot` is from a node that has not joined: yes. The exception is a snapshot that is later than `quorate` and
      may be from the same node. That node has then restarted, and `quorate` is out of date.
    - Otherwise: only if `snapshot` lacks quorum and has members, none of which is a member in `quorate`.
    """
    is_in_same_folder = snapshot.file.rpartition("/")[0] == quorate.file.rpartition("/")[0]
    is_of_other_host = bool(snapshot.host and quorate.host) and snapshot.host != quorate.host
    may_be_from_same_node = is_in_same_folder and not is_of_other_host
    if may_be_from_same_node and snapshot.unjoined_nodes:
        return snapshot.time_us is None or snapshot.time_us <= (quorate.time_us or 0)  # else its node has restarted
    members = {node.name for node in snapshot.nodes if node.is_active}
    is_apart = bool(members) and members.isdisjoint(node.name for node in quorate.nodes if node.is_active)
    return bool(snapshot.unjoined_nodes) or (is_apart and snapshot.cluster.quorum is False)
