"""Faults that keep an IP address from starting: its interface is missing or down, or none is in its network.

Source: `findif_check_params()` and `findif()` in heartbeat/findif.sh of resource-agents.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.ip_addresses import (
    address_resources,
    interfaces_in_segment,
    needs_route,
    segment_of,
)
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.made_interfaces import maker_of_interface
from ha_report.cluster.nodes.node_network import (
    NodeNetwork,
    base_interface_name,
    ip_of,
    last_networks,
    network_at,
    network_of,
)
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import delete_parameter, networking
from ha_report.diagnosis.advice.interfaces import step_to_bring_up
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.history.client_path.node_look import resources_on
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.command import Blank, Command, Guess
from ha_report.results.finding_wording import Part
from ha_report.results.step import Step, Steps

LEAST_IPV6_MTU = 1280
_MAX_LINES = 3


def interface_fault(inquiry: Inquiry) -> Fault | None:
    """Return the fault in the node's network that keeps an IP address resource from starting."""
    parameters = inquiry.trouble.named
    address, nic = parameters.get("ip", ""), base_interface_name(parameters.get("nic", ""))
    if inquiry.trouble.agent_type not in ("IPaddr2", "IPaddr") or (ip := ip_of(address)) is None or ip.is_loopback:
        return None
    network = network_at(inquiry.data, inquiry.node, inquiry.trouble.time_us)
    if network is None or not network.is_whole or parameters.get("network_namespace"):
        return None
    if nic and network.interfaces and nic not in (*network.names(), "lo"):
        maker = maker_of_interface(inquiry.data, inquiry.resource, inquiry.node, nic)
        comes_with_start = maker is not None and maker not in resources_on(inquiry.data, inquiry.node)
        return None if comes_with_start else _missing_interface_fault(inquiry, network, address, nic)
    if needs_route(parameters) and network.down_in_segment(address):  # else the agent sets it up
        return _interface_down_fault(inquiry, network, address)
    is_in_segment = (
        network.in_segment(address) or network.find_address(address) or _is_routed_by_other_address(inquiry, address)
    )
    if is_in_segment or not (network.addresses or network.routes):
        return None
    return _wrong_segment_fault(inquiry, network, address)


def _is_routed_by_other_address(inquiry: Inquiry, address: str) -> bool:
    """Say whether another cluster address can provide the route."""
    others = (resource.parameters for resource, _ in address_resources(inquiry.data) if resource.id != inquiry.resource)
    networks = (network_of(other["ip"], other.get("cidr_netmask")) for other in others if other.get("nic"))
    ip = ip_of(address)
    return any(network is not None and ip is not None and ip in network for network in networks)


def _missing_interface_fault(inquiry: Inquiry, network: NodeNetwork, address: str, nic: str) -> Fault:
    words = {"node": inquiry.node, "nic": nic}
    lines = [interface.source for interface in network.interfaces if interface.name != "lo"][:_MAX_LINES]
    actual_interfaces = [name for name, _ in network.in_segment(address)]
    fact = inquiry.fact(Phrase("{node} has no interface {nic}.", **words), *lines)
    fix = inquiry.on_node(
        Step.by_hand(
            Phrase("Add the interface {nic} to {node}, or rename the one that it has:", **words), networking.ADDRESSES
        )
    )
    if actual_interfaces:
        fix = rename_or_unset_nic_steps(inquiry.data, inquiry.resource, nic, actual_interfaces)
        if network.down_in_segment(address):
            fix = *_interface_down_fault(inquiry, network, address).fix, *fix
    return Fault(
        LIKELY,
        nic,
        Phrase("there is no interface {nic}", nic=nic),
        (fact, *_other_interfaces_parts(inquiry, network, address, nic)),
        fix,
        kind="no-interface",
        parameter="nic",
        rc=OcfRc.NOT_CONFIGURED,
    )


def _other_interfaces_parts(inquiry: Inquiry, network: NodeNetwork, address: str, nic: str) -> Iterator[Part]:
    if network.names():
        yield inquiry.fact(Phrase("{node} has {names}.", node=inquiry.node, names=listed(network.names())))
    if in_segment := listed(name for name, _ in network.in_segment(address)):
        yield inquiry.fact(
            Phrase("Its interface in the network segment of {address} is {here}.", address=address, here=in_segment)
        )
    networks = last_networks(inquiry.data)
    if others := listed(other.node for other in networks if nic in other.names() and other.node != inquiry.node):
        yield inquiry.difference(Phrase("{nic} exists on {others}.", nic=nic, others=others))
    elif len(networks) > 1 and all(other.is_whole for other in networks):
        yield inquiry.fact(Phrase("No node has {nic}.", nic=nic))


def rename_or_unset_nic_steps(
    data: ClusterData, resource: str, nic: str, actual_interfaces: Sequence[str] = ()
) -> Steps:
    """Return the steps for an address whose interface has another name on a node."""
    instead = Phrase(" instead of {interfaces}", interfaces=listed(actual_interfaces)) if actual_interfaces else ""
    omit = Phrase(
        "Remove nic from {resource}, so that each node uses its own interface in the address's subnet:",
        resource=resource,
    )
    rename = Phrase("Give the interface the same name on every node, here {nic}{instead}.", nic=nic, instead=instead)
    step = Step.run(omit, *delete_parameter(data, resource, "nic"))
    is_vlan = "." in nic  # that is a further interface, not another name for its parent
    others = (other for other, _ in address_resources(data) if other.id != resource)
    is_name_in_use = any(base_interface_name(other.parameters.get("nic", "")) in actual_interfaces for other in others)
    return (step if is_vlan or is_name_in_use else step.or_else(Step(rename)),)


def _interface_down_fault(inquiry: Inquiry, network: NodeNetwork, address: str) -> Fault:
    down = dict(network.down_in_segment(address))
    words = {"nic": listed(down), "node": inquiry.node, "segment": _segment_name(inquiry, address)}
    fact = inquiry.fact(Phrase("The interface {nic} is down on {node}.", **words), *down.values())
    effect = inquiry.fact(
        Phrase(
            "When the files were collected {interfaces} was administratively down: it keeps its address, but has no"
            " route.",
            interfaces=Phrase("{names} of {node}", names=words["nic"], node=inquiry.node),
        )
    )
    fix = (step_to_bring_up(inquiry.data, inquiry.node, *down),)
    title = Phrase("{interfaces} in {segment} is down", interfaces=words["nic"], segment=words["segment"])
    return Fault(
        LIKELY,
        words["nic"],
        title,
        (fact, effect),
        fix,
        kind="interface-down",
        parameter="ip",
        rc=OcfRc.UNKNOWN_ERROR,
    )


def _wrong_segment_fault(inquiry: Inquiry, network: NodeNetwork, address: str) -> Fault | None:
    """Return a fault if no interface is in the address's network. With nic and cidr_netmask, it starts anyway."""
    others, is_route_needed = interfaces_in_segment(inquiry.data, address), needs_route(inquiry.trouble.named)
    others.pop(inquiry.node, None)
    if not is_route_needed and not _has_static_address(inquiry.data, address):
        return None
    segments = network.segments()
    words = {"node": inquiry.node, "segment": _segment_name(inquiry, address)}
    local_segments = listed(Phrase("{name} in {network}", name=name, network=segment) for name, segment, _ in segments)
    parts = [
        inquiry.fact(
            Phrase("{node} has no interface in {segment}.", **words), *(row[2] for row in segments[:_MAX_LINES])
        ),
    ]
    if local_segments:
        parts.append(inquiry.fact(Phrase("{node} has only {own}.", own=local_segments, **words)))
    peer_hint = ""
    if others:
        interfaces = listed(Phrase("{names} of {node}", names=name, node=node) for node, (name, _) in others.items())
        differs = Phrase("Other nodes have an interface in this segment: {interfaces}.", interfaces=interfaces)
        parts.append(inquiry.difference(differs, next(iter(others.values()))[1]))
        peer_hint = Phrase(" (on other nodes it is {names})", names=listed(name for name, _ in others.values()))
    return Fault(
        LIKELY,
        address,
        Phrase("no interface there is in {segment}", **words),
        parts=tuple(parts),
        fix=(_step_to_add_interface(inquiry.node, words["segment"], peer_hint),),
        verify=inquiry.on_node(Step.run(Phrase("This must print a route:"), connected_route_command(address))),
        kind="no-segment",
        parameter="ip",
        rc=OcfRc.UNKNOWN_ERROR if is_route_needed and ":" not in address else None,  # for IPv6, any route will do
    )


def _has_static_address(data: ClusterData, address: str) -> bool:
    """Say whether any node has a static address in the network of `address`."""
    floating = {ip_of(other) for _, other in address_resources(data)}
    static = [
        assigned
        for network in last_networks(data)
        for assigned in network.addresses
        if ip_of(assigned.address) not in floating
    ]
    return bool(NodeNetwork("", None, addresses=static).in_segment(address))


def _segment_name(inquiry: Inquiry, address: str) -> str:
    return segment_of(inquiry.data, address, inquiry.trouble.named) or Phrase(
        "{address}'s network segment", address=address
    )


def _step_to_add_interface(nodes: str, segment: str, peer_hint: str) -> Step:
    """Return the step for nodes that are outside the network of an address."""
    return Step(
        Phrase(
            "Give {nodes} an interface with an address in {segment}{like}.",
            nodes=nodes,
            segment=segment,
            like=peer_hint,
        )
    )


def step_to_raise_mtu(node: str, nic: str) -> Step:
    """Return the step for an interface whose MTU is too small for IPv6."""
    sentence = Phrase("Give {nic} on {node} the MTU of its network, also for the next boot:", nic=nic, node=node)
    return Step.run(sentence, networking.SET_MTU.fill(nic=nic, mtu=Guess(1500)).on(node))


def connected_route_command(address: str | None) -> Command:
    """Return the command that shows the connected route to an address."""
    route = networking.CONNECTED_ROUTE_IPV6 if address and ":" in address else networking.CONNECTED_ROUTE
    return route.fill(ip=address or Blank("ADDRESS"))
