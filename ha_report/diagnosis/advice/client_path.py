"""The steps that repair the path to an address, on its node or on a spare one."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import is_linked, outermost_resource
from ha_report.cluster.config.lookups import is_promotable, multi_node_resources, parameters_of
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.client_path import Check, Path
from ha_report.cluster.nodes.node_network import base_interface_name, ip_of, last_networks, network_at
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.constraints import add_colocation
from ha_report.diagnosis.advice.fixed_commands import networking
from ha_report.diagnosis.advice.interfaces import step_to_bring_up, step_to_restore_link
from ha_report.diagnosis.advice.open_port import steps_to_open_port
from ha_report.diagnosis.advice.resources import restart, set_parameter
from ha_report.results.command import Blank
from ha_report.results.step import Step, Steps

_MAX_PORTS = 4  # that get a step
_BINDING_PARAMETER = lazy_compile(r"(?i)bind|listen")


def link_step(data: ClusterData, path: Path) -> Step:
    """Return the step that gives the interface of an address its link back."""
    nic = base_interface_name(path.interface.name) if path.interface else Blank("INTERFACE")
    if path.interface and path.interface.up is False:
        return step_to_bring_up(data, path.node, nic)
    return step_to_restore_link(path.node, nic)


def route_step(data: ClusterData, path: Path, check: Check) -> Step:
    """Return the step that adds the default route of a peer, with a command if the node can reach its gateway."""
    gateway = check.route.gateway if check.route else None
    network = network_at(data, path.node, None)
    nics = []
    if gateway and network:
        is_link_local = gateway.lower().startswith("fe80:")  # such an address does not identify an interface
        nics = [name for name, _ in network.in_segment(path.address if is_link_local else gateway)]
    is_in_other_table = check.route and check.route.table not in (None, "main")
    if not nics or is_in_other_table:
        return Step(Phrase("Give {node} a default route, as {peer} has.", node=path.node, peer=check.nodes[0]))
    return Step.run(
        Phrase("Add the default route on {node}, also in its network configuration:", node=path.node),
        networking.ADD_DEFAULT_ROUTE.fill(gateway=gateway, nic=base_interface_name(nics[0])).on(path.node),
    )


def firewall_steps(data: ClusterData, path: Path, check: Check) -> Steps:
    """Return the steps that open the blocked ports."""
    ports = check.ports[:_MAX_PORTS]
    return tuple(step for port in ports for step in steps_to_open_port(data, path.node, *port, path.address))


def colocation_step(data: ClusterData, address: str, services: tuple[str, ...]) -> Step:
    """Return the step that keeps an address with its service.  A promoted instance stays where it is."""
    outermost = list(dict.fromkeys(outermost_resource(data, name) for name in services))
    words = {"address": address, "service": listed(outermost)}
    outermost_of_address = outermost_resource(data, address)
    if len(outermost) > 1:
        return Step(Phrase("If {address} is for one of {service}, add a colocation with that one.", **words))
    if is_promotable(data, services[0]):
        commands = add_colocation(data, outermost_of_address, services[0])
    else:
        commands = add_colocation(data, outermost[0], outermost_of_address)
    return Step.run(Phrase("If clients reach {service} through {address}, keep them on one node:", **words), *commands)


def listener_steps(data: ClusterData, path: Path, check: Check, service: str) -> Steps:
    """Return the steps that make a service listen on its address."""
    bound = {socket.address for socket in check.listeners if socket.resource == service}
    words = {"service": service, "address": path.address}
    waits_for_address = service not in multi_node_resources(data) and is_linked(data, "order", service, path.resource)
    for name, value in (parameters_of(data, service) or {}).items():
        if waits_for_address and value in bound and _BINDING_PARAMETER.search(name):
            sentence = Phrase("Make {service} listen on {address}:", **words)
            return (Step.run(sentence, *set_parameter(data, service, name, path.address)),)
    binds = needs_of(data, path.node, service).endpoints("binds", "host")
    files = [need.origin for need in binds if need.host in bound and need.origin.startswith("/")]
    place = files[0] if files else Phrase("its configuration")
    if len(foreign := _foreign_addresses(data, path.node, bound)) == 1:
        edit = Phrase("On each node, replace {old} with {address} in {place}.", old=foreign[0], place=place, **words)
    elif waits_for_address:
        edit = Phrase(
            "On each node, make {service} listen on {address} or on all addresses, in {place}.", place=place, **words
        )
    else:
        edit = Phrase("On each node, make {service} listen on all addresses, in {place}.", place=place, **words)
    restarted = outermost_resource(data, service) if service in multi_node_resources(data) else service
    restart_step = Step.run(
        Phrase("Restart {service}. That interrupts it, and what depends on it:", **words),
        *restart(data, restarted, path.node),
    )
    return Step(edit), restart_step


def _foreign_addresses(data: ClusterData, node: str, bound: Iterable[str]) -> list[str]:
    """Return the `bound` addresses that belong to no node and no resource.

    A service that listens on one does not need its address to be on `node`, so it can bind the right one as well.
    """
    if network_at(data, node, None) is None:
        return []
    known = {ip for _, ip in address_resources(data)}
    known.update(row.address for network in last_networks(data) for row in network.addresses)
    addresses = filter(None, map(ip_of, set(bound) - known))
    return [str(address) for address in addresses if not (address.is_loopback or address.is_unspecified)]
