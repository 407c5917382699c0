"""Finds the nodes that are in the cluster only for their vote."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.model.core import base_name
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.history.client_path.ties import tie_of

_NEVER_SET_UP = ("no-agent", "no-segment", "no-interface")
_NODES_FOR_FAILOVER = 2


@per_cluster
def voting_only_nodes(data: ClusterData) -> frozenset[str]:
    """Return the nodes in standby that lack the software or the network of every service, while two others are online."""
    waiting = [node.name for node in data.nodes if node.is_in_standby and not node.is_on_fail_standby]
    if not waiting or sum(node.lowercase_state == "online" for node in data.nodes) < _NODES_FOR_FAILOVER:
        return frozenset()
    running = {base_name(row.id) for row in data.resources if row.runs} - multi_node_resources(data)
    services = {tie_of(data, name).members for name in running if is_user_service(data, name)}

    def is_unfit(node: str, members: tuple[str, ...]) -> bool:
        return any(fault.kind in _NEVER_SET_UP for name in members for fault in start_faults(data, name, node))

    return frozenset(node for node in waiting if services and all(is_unfit(node, each) for each in services))
