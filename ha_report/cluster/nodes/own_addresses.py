"""Tells the address that a node has for itself from one that a resource has put there."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.configuration import Address
from ha_report.cluster.nodes.node_network import NodeNetwork, ip_of, last_networks, network_contains


def owner_of_address(data: ClusterData, address: str) -> tuple[str, Address] | None:
    """Return the node whose own address this is, and its row there.

    An address is a node's own if corosync uses it, or if it is the node's only one in a network in which other nodes
    have static addresses.
    """
    ip = ip_of(address)
    held = {}
    for network in last_networks(data):
        if row := network.find_address(address):
            held[network.node] = row
    for member in corosync_node_list(data):
        if member.name in held and ip in map(ip_of, member.addresses):
            return member.name, held[member.name]
    with_static = [network.node for network in last_networks(data) if _has_static_address(data, network, address)]
    candidates = [node for node, row in held.items() if node not in with_static and not row.secondary]
    if not with_static or len(candidates) != 1:
        return None
    owner = candidates[0]
    if held[owner].interface == "lo":
        return None
    return owner, held[owner]


def is_only_address_in_network(data: ClusterData, node: str | None, address: str) -> bool:
    """Say whether `node` is known to have `address`, and no other static address in that network."""
    networks = (network for network in last_networks(data) if network.node == node and network.find_address(address))
    return any(not _has_static_address(data, network, address) for network in networks)


def _has_static_address(data: ClusterData, network: NodeNetwork, address: str) -> bool:
    """Say whether a node has another address in the network of `address`, which no resource has put there."""
    static = (row for row in network.addresses if ip_of(row.address) not in _addresses_of_resources(data))
    others = (row for row in static if ip_of(row.address) != ip_of(address))
    return any(network_contains(f"{row.address}/{row.prefix}", ip_of(address)) for row in others)


@per_cluster
def _addresses_of_resources(data: ClusterData) -> frozenset[object]:
    return frozenset(ip_of(address) for _, address in address_resources(data))
