"""Commands for interfaces and their addresses, which repair or avoid what the kernel removes along with them.

Source: promote_secondaries in the kernel's ip-sysctl.rst.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.client_path import Verdict
from ha_report.cluster.model.configuration import Address
from ha_report.cluster.nodes.node_lookups import sysctl_of
from ha_report.cluster.nodes.node_network import NodeNetwork, base_interface_name, last_networks, network_at, network_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import networking
from ha_report.history.client_path.network import check_route
from ha_report.results.command import Command
from ha_report.results.step import Step

_ANY_IPV4_ADDRESS = "192.0.2.1"


def step_to_bring_up(data: ClusterData, node: str, *nics: str) -> Step:
    """Return the step that brings interfaces up.  That restores their connected routes, but none through a gateway."""
    words = {"nic": listed(nics), "node": node}
    sentence = Phrase("Bring {nic} up on {node}, also for the next boot:", **words)
    if _may_have_lost_default_route(data, node):
        sentence = Phrase(
            "Bring {nic} up on {node}, also for the next boot. {node} has no default route; if that was lost with"
            " the link, add it again afterwards:",
            **words,
        )
    return Step.run(sentence, *(command for nic in nics for command in _bring_up(data, node, nic))).by_default_on(node)


def step_to_restore_link(node: str, *nics: str) -> Step:
    """Return the step for interfaces that have no carrier."""
    sentence = Phrase(
        "Restore the link of {nic} on {node}. Check its cable and switch port:", nic=listed(nics), node=node
    )
    checks = (networking.INTERFACE_COUNTERS, networking.CARRIER)
    return Step.by_hand(sentence, *(check.fill(nic=nic) for nic in nics for check in checks)).by_default_on(node)


def _may_have_lost_default_route(data: ClusterData, node: str) -> bool:
    """Say whether a node has no default route, and no other node shows whether it should."""
    with_routes = [network for network in last_networks(data) if network.routes]
    is_only_node_with_routes = len(with_routes) == 1 and with_routes[0].node == node
    if not is_only_node_with_routes or not with_routes[0].is_whole:
        return False
    return check_route(data, with_routes[0], _ANY_IPV4_ADDRESS, ()).verdict is not Verdict.HOLDS


def _bring_up(data: ClusterData, node: str, nic: str) -> tuple[Command, ...]:
    """Return the commands that bring an interface up, with the default route that it lost and the other nodes have."""
    set_up = networking.SET_UP.fill(nic=nic)
    network = network_at(data, node, None)
    if not network:
        return (set_up,)
    peer_route = check_route(data, network, _ANY_IPV4_ADDRESS, known_nodes(data)).route
    if not peer_route or not peer_route.gateway or peer_route.table not in (None, "main"):
        return (set_up,)
    down_nics_to_gateway = [name for name, _ in network.down_in_segment(peer_route.gateway)]
    if down_nics_to_gateway != [nic]:
        return (set_up,)
    return set_up, networking.ADD_DEFAULT_ROUTE.fill(gateway=peer_route.gateway, nic=nic)


def remove_address(data: ClusterData, network: NodeNetwork, held: Address) -> tuple[Command, ...]:
    """Return the commands that remove an address, and no other: the secondary ones would go with their primary."""
    nic = base_interface_name(held.interface)
    remove = networking.REMOVE_ADDRESS.fill(ip=held.address, cidr_netmask=str(held.prefix), nic=nic)
    has_secondaries = held.secondary is False and any(
        other.secondary
        and other.family == held.family == 4  # noqa: PLR2004 - IPv4
        and base_interface_name(other.interface) == nic
        and network_of(other.address, other.prefix) == network_of(held.address, held.prefix)
        for other in network.addresses
    )
    promotes = sysctl_of(data, network.node, "net.ipv4.conf.all.promote_secondaries")
    if has_secondaries and not (promotes and promotes.value == "1"):
        return networking.KEEP_SECONDARIES, remove
    return (remove,)
