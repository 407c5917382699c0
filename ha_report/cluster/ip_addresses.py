"""Finds the IP address resources, their networks, and addresses that are configured twice.

Source: heartbeat/IPaddr2 and heartbeat/findif.sh of resource-agents.
"""

from collections.abc import Mapping

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import (
    agent_type,
    configurations,
    known_nodes,
    multi_node_resources,
    parameters_of,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.node_network import (
    base_interface_name,
    ip_of,
    last_networks,
    network_contains,
    network_of,
)

ADDRESS_AGENTS = ("IPaddr2", "IPaddr", "IPv6addr")


@per_cluster
def address_resources(data: ClusterData) -> list[tuple[ConfiguredResource, str]]:
    """Return each IP address resource of the latest configuration, with its address."""
    for configuration in configurations(data):
        pairs = [(resource, resource.parameters["ip"]) for resource in configuration.resources
                 if agent_type(resource.agent) in ADDRESS_AGENTS and ip_of(resource.parameters.get("ip"))]  # fmt: skip
        if pairs:
            return pairs
    return []


def duplicate_addresses(data: ClusterData) -> dict[str, list[ConfiguredResource]]:
    """Return the addresses that are configured for several resources, with these resources.

    Clones do not count: LVS has the same address on the loopback interface of each real server.
    """
    duplicates: dict[str, list[ConfiguredResource]] = {}
    for configuration in configurations(data):
        uncloned = (resource for resource in configuration.resources if _is_uncloned_address(data, resource))
        for address, resources in grouped(uncloned, lambda resource: str(ip_of(resource.parameters["ip"]))).items():
            if len(resources) > 1 and all(_address_is_current(data, resource) for resource in resources):
                duplicates.setdefault(address, resources)
    return duplicates


def _is_uncloned_address(data: ClusterData, resource: ConfiguredResource) -> bool:
    return (
        resource.kind == "primitive"
        and agent_type(resource.agent) in ADDRESS_AGENTS
        and ip_of(resource.parameters.get("ip")) is not None
        and "ip" not in resource.by_rule
        and resource.id not in multi_node_resources(data)
    )


def _address_is_current(data: ClusterData, resource: ConfiguredResource) -> bool:
    """Say whether no later file gives the resource another address."""
    latest = (parameters_of(data, resource.id) or {}).get("ip")
    return latest is None or ip_of(latest) == ip_of(resource.parameters["ip"])


def segment_of(data: ClusterData, address: str | None, parameters: Mapping[str, str] | None) -> str | None:
    """Return the subnet of an address, from its netmask or else from a node's interfaces."""
    if address is None:
        return None
    network = network_of(address, (parameters or {}).get("cidr_netmask"))
    if network is not None and network.prefixlen < network.max_prefixlen:
        return str(network)
    segments = (segment for node_network in last_networks(data) for _, segment, _ in node_network.segments())
    return next(
        (str(network_of(*subnet.split("/", 1))) for subnet in segments if network_contains(subnet, ip_of(address))),
        None,
    )


def has_invalid_netmask(parameters: Mapping[str, str]) -> bool:
    """Say whether cidr_netmask in `parameters` is a number that is too large for a valid ip."""
    ip, netmask = ip_of(parameters.get("ip")), parameters.get("cidr_netmask", "")
    return ip is not None and netmask.isdecimal() and network_of(str(ip), netmask) is None


def needs_route(parameters: Mapping[str, str]) -> bool:
    """Say whether the agent needs the routing table, because nic or cidr_netmask is not set."""
    return not (parameters.get("nic") and parameters.get("cidr_netmask"))


def interfaces_in_segment(data: ClusterData, address: str) -> dict[str, tuple[str, Source]]:
    """Return for each node of the cluster its first interface in the network of an address, if one is up."""
    nodes = known_nodes(data)
    return {
        network.node: (base_interface_name(interfaces[0][0]), interfaces[0][1])
        for network in last_networks(data)
        if network.node in (nodes or [network.node])
        and (interfaces := network.in_segment(address))
        and not network.down_in_segment(address)
    }
