"""Tells the address that a node has for itself from one that a resource has put there."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.configuration import Address
from ha_report.cluster.nodes.node_network import NodeNetwork, ip_of, last_networks, network_contains


def owner_of_address(data: ClusterData, address: str) -> tuple[str, Address] | None:
    """Return the node whose own address this is, and its row there.

    It is if corosync uses it, or if the node has no other in a network in which the other nodes have theirs.
    """
    ip = ip_of(address)
    held = {}
    for network in last_networks(data):
        if row := network.find_address(address):
            held[network.node] = row
    for member in corosync_node_list(data):
        if member.name in held and ip in map(ip_of, member.addresses):
            return member.name, held[member.name]
    connected = [network.node for network in last_networks(data) if _has_static_address(data, network, address)]
    lacking = [node for node, row in held.items() if node not in connected and not row.secondary]
    if not connected or len(lacking) != 1 or held[lacking[0]].interface == "lo":
        return None
    return lacking[0], held[lacking[0]]


def _has_static_address(data: ClusterData, network: NodeNetwork, address: str) -> bool:
    static = (row for row in network.addresses if ip_of(row.address) not in _addresses_of_resources(data))
    others = (row for row in static if ip_of(row.address) != ip_of(address))
    return any(network_contains(f"{row.address}/{row.prefix}", ip_of(address)) for row in others)


@per_cluster
def _addresses_of_resources(data: ClusterData) -> frozenset[object]:
    return frozenset(ip_of(address) for _, address in address_resources(data))
