"""Names the nodes that the fencing history lists by their id, as it does if the lock manager asked for the fencing."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.membership_changes import label_for_node_id, node_names


def name_fenced_nodes(data: ClusterData) -> None:
    """Replace each id in the fencing history with the node's name, or else with a label that is no name."""
    listed = {node.name for snapshot in data.snapshots for node in snapshot.nodes}
    for snapshot in data.snapshots:
        for index, fencing in enumerate(snapshot.fencings):
            if fencing.node and fencing.node.isdecimal() and fencing.node not in listed:
                snapshot.fencings[index] = fencing._replace(node=_name_of(data, fencing.node))


def _name_of(data: ClusterData, node_id: str) -> str:
    for snapshot in reversed(data.snapshots):
        for name, known_id in snapshot.node_ids.items():
            if known_id == node_id:
                return name
    return node_names(data).get(node_id) or label_for_node_id(node_id)
