"""Finds network faults on a spare node: links, ports in use, the firewall and routes."""

from collections.abc import Iterator
from itertools import islice

from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.investigation.faults.connections import is_on_all_addresses
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.diagnosis.investigation.faults.ports_and_routes import address_faults, steps_to_free_port
from ha_report.incident.cluster_config.ip_addresses import ADDRESS_AGENTS
from ha_report.incident.cluster_config.lookups import agent_type, configurations
from ha_report.incident.lines.named_things import Message
from ha_report.incident.model.configuration import Interface, ListeningPort
from ha_report.incident.model.core import OcfRc
from ha_report.incident.nodes.access_results import need_tests_on
from ha_report.incident.nodes.firewall import Packet, blocked_only_on, packets_for_address
from ha_report.incident.nodes.node_lookups import listeners_on
from ha_report.incident.nodes.node_network import base_interface_name, ip_of, network_at, network_of
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.service_needs import needs_of, ports_of, possible_hosts
from ha_report.incident.nodes.unit_setup import unit_name, unit_on
from ha_report.knowledge.confidence import POSSIBLE
from ha_report.translation import Phrase


def network_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what would keep the service from listening, from being reached by clients, or from reaching its servers."""
    if inquiry.trouble.agent_type in ADDRESS_AGENTS:
        yield _link_fault(inquiry)
        address = inquiry.trouble.named.get("ip", "").partition("/")[0]
        yield _firewall_fault(inquiry, address, packets_for_address(inquiry.incident, address))
        return
    for port in ports_of(inquiry.incident, inquiry.peers[0], inquiry.resource):
        yield _port_in_use_fault(inquiry, port)
        receiver = port.address.strip("[]") if port.address.startswith(("127.", "[::1]")) else None
        yield _firewall_fault(inquiry, str(port.port), [Packet("in", port.protocol, port.port, receiver=receiver)])
    hosts = [host for host, _, _ in possible_hosts(inquiry.incident, inquiry.peers[0], inquiry.resource)]
    hosts = [host for host in dict.fromkeys(hosts) if host.partition(".")[0] not in (inquiry.node, *inquiry.peers)]
    results = need_tests_on(inquiry.incident, inquiry.node)
    hosts = [row.word(1) if (row := results.row("address", host)) else host for host in hosts]
    host_faults = address_faults(inquiry._replace(context=tuple(map(Message, hosts))))
    yield from (
        fault._replace(kind=fault.kind or "no-route")
        for fault in host_faults
        if fault and not _has_route_resource(inquiry, fault.culprit)
    )


def _has_route_resource(inquiry: Inquiry, address: str) -> bool:
    """Say whether a resource of the cluster sets the route to an address."""
    resources = (resource for latest in islice(configurations(inquiry.incident), 1) for resource in latest.resources)
    routes = (
        resource.parameters.get("destination", "") for resource in resources if agent_type(resource.agent) == "Route"
    )
    networks = (network_of(*route.partition("/")[::2]) for route in routes)
    return (ip := ip_of(address)) is not None and any(network and ip in network for network in networks)


def _interface(inquiry: Inquiry, node: str) -> Interface | None:
    """Return the interface that an address takes on a node."""
    network, parameters = network_at(inquiry.incident, node, None), inquiry.trouble.named
    if network is None:
        return None
    names = (
        [parameters["nic"]]
        if parameters.get("nic")
        else [name for name, _ in network.in_segment(parameters.get("ip", ""))]
    )
    interfaces = [
        interface
        for interface in network.interfaces
        if base_interface_name(interface.name) in map(base_interface_name, names)
    ]
    return max(interfaces, key=lambda interface: bool(interface.carrier), default=None)


def _link_fault(inquiry: Inquiry) -> Fault | None:
    on_spare, on_active = _interface(inquiry, inquiry.node), _interface(inquiry, inquiry.peers[0])
    if on_spare is None:
        return None
    nic = base_interface_name(on_spare.name)
    words = {"nic": nic, "node": inquiry.node, "peer": inquiry.peers[0]}
    if on_spare.up and on_spare.carrier is False:
        fact = Phrase(
            "{nic} of {node} has no carrier: the address would start there, and nobody would reach it.", **words
        )
        step = Phrase("Check the cable and the switch port of {nic}. This must then show LOWER_UP:", **words)
        fix = step, networking.INTERFACE.fill(nic=nic)
        return inquiry.risk("no-carrier", nic, inquiry.fact(fact, on_spare.source), *fix)
    if on_active and on_spare.mtu and on_active.mtu and on_spare.mtu != on_active.mtu:
        differs = Phrase(
            "The MTU of {nic} is {own} on {node}, and {good} on {peer}.",
            own=str(on_spare.mtu),
            good=str(on_active.mtu),
            **words,
        )
        fix = (Phrase("Set the same MTU on all nodes. Then check:"), networking.INTERFACE.fill(nic=nic))
        return inquiry.risk("other-mtu", nic, inquiry.difference(differs, on_spare.source, on_active.source), *fix)
    return None


def _port_in_use_fault(inquiry: Inquiry, wanted: ListeningPort) -> Fault | None:
    """Return a fault if another process on the spare holds a port that the service listens on."""
    configured = needs_of(inquiry.incident, inquiry.node, inquiry.resource, "binds")
    usable = {wanted.address, *(need.word(0).partition(":")[0] for need in configured)}
    holders = (
        listener
        for listener in listeners_on(inquiry.incident, inquiry.node)
        if (listener.port, listener.protocol) == (wanted.port, wanted.protocol)
        and (listener.address in usable or is_on_all_addresses(listener) or is_on_all_addresses(wanted))
    )
    if (holder := next(holders, None)) is None:
        return None
    process = f"{holder.process} (pid {holder.pid})" if holder.process and holder.pid else Phrase("another process")
    words = {"process": process, "node": inquiry.node, "port": str(wanted.port), "resource": inquiry.resource}
    fact = Phrase("On {node}, {process} is using port {port}, on which {resource} listens.", **words)
    fix = steps_to_free_port(inquiry, holder, process if holder.pid else Phrase("that process"))
    # The cluster may stop a resource of its own first.
    processes = (
        need.thing.split()[0] for need in system_of(inquiry.incident, inquiry.node).needs if need.kind == "process"
    )
    are_processes_recorded = any(need.kind == "process" for need in system_of(inquiry.incident, inquiry.peers[0]).needs)
    is_unmanaged_process = (
        are_processes_recorded
        and holder.process is not None
        and not _is_activation_socket(inquiry, holder)
        and str(holder.pid) not in processes
    )
    rc = (
        OcfRc.UNKNOWN_ERROR
        if is_unmanaged_process and holder.address.startswith("[") == wanted.address.startswith("[")
        else None
    )
    part = inquiry.fact(fact, holder.source, wanted.source)
    return Fault(POSSIBLE, f"port {wanted.port}", "", (part,), fix, kind="port-taken", rc=rc)


def _is_activation_socket(inquiry: Inquiry, holder: ListeningPort) -> bool:
    """Say whether systemd may hold a port for the service itself."""
    unit = unit_on(inquiry.incident, inquiry.node, unit_name(inquiry.trouble.agent) or "")
    return holder.pid == 1 and bool(unit.words("TriggeredBy"))


def _firewall_fault(inquiry: Inquiry, target: str, packets: list[Packet]) -> Fault | None:
    """Return a fault if only this node's firewall keeps clients from a port or address."""
    words = {"node": inquiry.node, "peer": inquiry.peers[0]}
    for packet in packets:
        if rules := blocked_only_on(inquiry.incident, inquiry.node, inquiry.peers[0], packet):
            sentence = Phrase(
                "The firewall of {node} drops what no rule accepts, and unlike on {peer}, no rule accepts {port}.",
                port=target,
                **words,
            )
            if rules[0].conditions:
                sentence = Phrase(
                    'The firewall of {node} has the rule "{rule}", which blocks {port}.',
                    rule=rules[0].text,
                    port=target,
                    **words,
                )
            step = Phrase("Copy the firewall rules of {peer} to {node}. List them:", **words)
            differs = inquiry.difference(sentence, *(rule.source for rule in rules))
            return inquiry.risk("firewall", rules[0].text, differs, step, networking.NFTABLES_RULES)
    return None
