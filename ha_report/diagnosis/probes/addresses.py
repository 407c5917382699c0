"""The probes of the network that a service needs: host names, local addresses and routes."""

from collections.abc import Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import is_linked, outermost_resource
from ha_report.cluster.config.lookups import (
    configurations,
    configured_resources,
    members_in,
    multi_node_resources,
    parents_of,
    resource_of,
)
from ha_report.cluster.model.configuration import ConfiguredResource, Route
from ha_report.cluster.model.core import has_name
from ha_report.cluster.model.node_system import ConfigLine
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import host_entry
from ha_report.cluster.nodes.node_network import Ip, NodeNetwork, ip_of, network_at, route_to, routes_to_others
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import constraints_of, networking, repairs
from ha_report.diagnosis.advice.constraints import move_in_group, start_after
from ha_report.diagnosis.probes.inquiry import NOT_KNOWN, Fault, Inquiry, ProbeResult, broken, sound
from ha_report.diagnosis.probes.service_config import (
    config_line_parts,
    line_number_text,
    service_lines,
)
from ha_report.diagnosis.probes.stale_values import step_to_replace_value
from ha_report.history.run_intervals import run_intervals_of
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence, weakest
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps

_UNREACHABLE = lazy_compile(r"(?i)network is unreachable|no route to host|E(?:NET|HOST)UNREACH")
_REJECT_ROUTE_TYPES = ("unreachable", "blackhole", "prohibit")


def address_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what is wrong with each address and host name that a message or a parameter names."""
    for confidence, text in inquiry.texts(Error.UNRESOLVED):
        yield from (probe_name(inquiry, name).fault_with(confidence) for name in text.names)
    for confidence, text in inquiry.texts(Error.NOT_LOCAL):
        if confidence == CERTAIN and inquiry.node == inquiry.trouble.node:
            yield from (probe_address(inquiry, ip).fault_with(CERTAIN) for ip in text.addresses)
    is_unreachable = any(_UNREACHABLE.search(message.words) for message in inquiry.messages)
    for confidence, text in inquiry.texts(Error.NO_ANSWER):
        for ip in _destinations(inquiry, text):
            yield _route_fault(inquiry, ip, CERTAIN if is_unreachable else weakest(confidence, LIKELY))


def _route_fault(inquiry: Inquiry, ip: Ip, confidence: Confidence) -> Fault | None:
    """Return the fault of a route.  A route that no peer has either matters only if a message names the address."""
    fault = probe_route(inquiry, ip).fault_with(confidence)
    network = _whole_network(inquiry)
    if fault is None or network is None or _reject_route(network, ip):
        return fault
    if route_to(network, ip):  # the default route may lead there, too
        fault = fault._replace(confidence=weakest(confidence, LIKELY))
    if fault.is_new or confidence != POSSIBLE:
        return fault._replace(is_new=False)  # without a message, it does not belong in a title
    return None


def _whole_network(inquiry: Inquiry) -> NodeNetwork | None:
    network = network_at(inquiry.data, inquiry.node, inquiry.trouble.time_us)
    if network and network.is_whole and network.routes:
        return network
    return None


def probe_name(inquiry: Inquiry, name: str) -> ProbeResult:
    """Probe whether a host name resolves as on a peer, by the collector's test or else by /etc/hosts."""
    data, node = inquiry.data, inquiry.node
    tested = need_tests_on(data, node).lookup(name)
    if tested and ip_of(tested.first_answer):
        return sound(tested.source)
    if own := host_entry(data, node, name):
        return sound(own.source)
    for peer in inquiry.peers:
        words = {"name": name, "node": node, "peer": peer}
        entry = host_entry(data, peer, name)
        good = need_tests_on(data, peer).lookup(name)
        if tested and good and ip_of(good.first_answer):
            differs = Phrase(
                "{name} resolves to {good} on {peer}, but does not resolve on {node}.", good=good.first_answer, **words
            )
            part = inquiry.difference(differs, tested.source, good.source)
        elif entry and system_of(data, node).hosts and name.partition(".")[0] != peer:
            part = inquiry.difference(
                Phrase("{name} is in /etc/hosts on {peer}, but not on {node}.", **words), entry.source
            )
        else:
            continue
        title = Phrase("the name {name} is missing from /etc/hosts", **words)
        if tested or inquiry.reports(Error.UNRESOLVED):
            title = Phrase("the name {name} does not resolve", **words)
        fix: Steps = (Step(Phrase("Correct /etc/hosts or the name servers of {node}.", **words)),)
        if entry:
            add = repairs.ADD_NAME.fill(line=" ".join([entry.address, *entry.names]))
            fix = inquiry.on_node(Step.run(Phrase("Add the entry from {peer} to /etc/hosts on {node}:", **words), add))
        verify = inquiry.on_node(
            Step.run(Phrase("This must print an address:"), networking.ADDRESSES_OF_NAME.fill(name=name))
        )
        return broken(Fault(POSSIBLE, name, title, parts=(part,), fix=fix, verify=verify, kind="no-host-name"))
    return NOT_KNOWN


def _resource_with_address(inquiry: Inquiry, ip: Ip) -> ConfiguredResource | None:
    names = dict.fromkeys(
        resource.id for configuration in configurations(inquiry.data) for resource in configuration.resources
    )
    latest = filter(None, (resource_of(inquiry.data, name) for name in names))
    return next((resource for resource in latest if ip_of(resource.parameters.get("ip")) == ip), None)


def probe_address(inquiry: Inquiry, ip: Ip) -> ProbeResult:
    """Probe whether a service can listen on an address: the node has it, or the cluster adds it first."""
    data, network = inquiry.data, network_at(inquiry.data, inquiry.node, inquiry.trouble.time_us)
    if network is None or not (network.is_whole and network.addresses):
        return NOT_KNOWN
    if assigned := network.find_address(str(ip)):
        return sound(assigned.source)
    owner = _resource_with_address(inquiry, ip)
    if ip.is_unspecified or ip.is_loopback or ip.is_multicast or (owner and _starts_first(inquiry, owner)):
        return sound()
    words = {"address": str(ip), "node": inquiry.node, "resource": inquiry.resource}
    title = Phrase("it cannot listen on {address}, as the node does not have that address", **words)
    if owner is None:
        fact = Phrase("No interface of {node} has {address}, and no resource of the cluster adds it.", **words)
        step = Step(Phrase("Correct the address in the configuration of {resource} on {node}.", **words))
        parts = [inquiry.fact(fact)]
        for line in service_lines(inquiry):
            if has_name(line.text, str(ip)):
                parts += config_line_parts(inquiry, line)
                step = _step_to_correct_address(inquiry, line, ip)
                break
        return broken(Fault(POSSIBLE, str(ip), title, parts=tuple(parts), fix=(step,)))
    fact = Phrase("{address} is the address of {owner}, which was not running on {node}.", owner=owner.id, **words)
    fix = (step_to_start_after(data, inquiry.resource, owner.id),)
    return broken(Fault(POSSIBLE, str(ip), title, parts=(inquiry.fact(fact, owner.source),), fix=fix))


def _step_to_correct_address(inquiry: Inquiry, line: ConfigLine, old: Ip) -> Step:
    """Return the step for a line with an address that nobody has.

    If the cluster starts just one address before the service, and no line uses it yet, that is the replacement.
    """
    earlier = (
        each for each in configured_resources(inquiry.data) if "ip" in each.parameters and _precedes(inquiry, each)
    )
    addresses = {str(ip) for each in earlier if (ip := ip_of(each.parameters["ip"])) and ip.version == old.version}
    is_used = any(has_name(other.text, each) for other in service_lines(inquiry) for each in addresses)
    if len(addresses) == 1 and not is_used:
        return step_to_replace_value(inquiry, [line], str(old), addresses.pop())
    words = {"address": str(old), "line": line_number_text(line), "path": line.path, "node": inquiry.node}
    return Step(Phrase("Correct {address} in line {line} of {path} on {node}.", **words))


def step_to_start_after(data: ClusterData, resource: str, owner: str) -> Step:
    """Return the step that starts what a service needs first, on its node.

    The step only shows the constraints if new ones would form a loop, or tie a clone to one node.
    """
    words = {"resource": resource, "owner": owner}
    group = next(iter(parents_of(data, resource)), None)
    if group and group.kind == "group" and owner in group.children:
        sentence = Phrase("Move {owner} before {resource} in {group}:", group=group.id, **words)
        return Step.run(sentence, *move_in_group(data, group.id, owner, resource))
    first, then = outermost_resource(data, owner), outermost_resource(data, resource)
    is_reversed = any(is_linked(data, "order", member, then) for member in members_in(data, first))
    if is_reversed or resource in multi_node_resources(data):
        sentence = Phrase("Have {owner} start before {resource}, on the same node. These are the constraints:", **words)
        return Step.by_hand(sentence, constraints_of(data, resource))
    commands: list[Command] = []
    for kind in ("order", "colocation"):
        if not is_linked(data, kind, resource, owner):
            commands += start_after(data, then, first, kind)
    sentence = Phrase("Make {then} start after {first}, on the same node:", first=first, then=then)
    return Step.run(sentence, *commands)


def _starts_first(inquiry: Inquiry, owner: ConfiguredResource) -> bool:
    """Say whether a resource was running on the node when the trouble began, or constraints make sure of that."""
    if period := inquiry.trouble.period:
        runs = (run for run in run_intervals_of(inquiry.data, owner.id) if run.node == inquiry.node)
        if any(run.begin_us < period.begin_us <= (run.end_us or period.begin_us) for run in runs):
            return True
    return _precedes(inquiry, owner)


def _precedes(inquiry: Inquiry, owner: ConfiguredResource) -> bool:
    """Say whether the cluster starts a resource before the service, on the same node."""
    return all(is_linked(inquiry.data, kind, inquiry.resource, owner.id) for kind in ("order", "colocation"))


def _destinations(inquiry: Inquiry, text: Message) -> Iterator[Ip]:
    yield from text.addresses
    for name in text.names:
        entry = host_entry(inquiry.data, inquiry.node, name)
        ip = ip_of(entry.address) if entry else None
        if ip and not ip.is_loopback:
            yield ip


def probe_route(inquiry: Inquiry, ip: Ip) -> ProbeResult:
    """Probe whether a route leads to an address.  The default route does not count if a peer has a special one."""
    network = _whole_network(inquiry)
    if network is None:
        return NOT_KNOWN
    if assigned := network.find_address(str(ip)):
        return sound(assigned.source)
    words = {"address": str(ip), "node": inquiry.node}
    verify = inquiry.on_node(Step.run(Phrase("This must print a route:"), repairs.ROUTE_TO.fill(ip=str(ip))))
    fault = Fault(POSSIBLE, str(ip), Phrase("there is no route to {address}", **words), parts=(), fix=(), verify=verify)
    if reject_route := _reject_route(network, ip):
        kind, _, destination = reject_route.destination.partition(" ")
        fact = Phrase("{node} has the route {route}, which discards packets.", route=reject_route.destination, **words)
        instruction = Phrase(
            "Unless it is wanted, delete the route {route} on {node}:", route=reject_route.destination, **words
        )
        fix = inquiry.on_node(Step.run(instruction, repairs.DELETE_ROUTE.fill(type=kind, network=destination)))
        return broken(fault._replace(parts=(inquiry.fact(fact, reject_route.source),), fix=fix))
    own = route_to(network, ip)
    for peer, good in _routes_of_peers(inquiry, ip):
        is_own_as_good = own and (own.destination != "default" or good.destination == "default")
        if is_own_as_good:
            continue
        words |= {"network": good.destination, "peer": peer}
        if own:
            fault = fault._replace(title=Phrase("the route to {network} is missing", **words))
        part = inquiry.difference(Phrase("{peer} has a route to {network}; {node} does not.", **words), good.source)
        return broken(fault._replace(parts=(part,), fix=_add_route_steps(inquiry, good), is_new=True))
    if own:
        return sound(own.source)
    part = inquiry.fact(Phrase("No route of {node} leads to {address}.", **words), network.routes[0].source)
    step = Step(Phrase("If {address} is right, add a route to it on {node}.", **words), doubted_value=str(ip))
    return broken(fault._replace(parts=(part,), fix=(step,), verify=()))  # the address may be what is wrong


def _routes_of_peers(inquiry: Inquiry, ip: Ip) -> Iterator[tuple[str, Route]]:
    for peer in inquiry.peers:
        network = network_at(inquiry.data, peer, inquiry.trouble.time_us)
        if network and (route := route_to(network, ip)) and route in routes_to_others(network):
            yield peer, route


def _reject_route(network: NodeNetwork, ip: Ip) -> Route | None:
    """Return the route that discards packets to an address, if no other is as specific.

    Such default routes are ignored: old kernels add one for IPv6, as does a VRF, and the routing table is not known.
    """
    # Each is keyed by a copy without its type ("blackhole 10.0.0.0/8"), which `route_to` weighs like any other route.
    reject_routes = {
        route._replace(destination=route.destination.partition(" ")[2]): route
        for route in network.routes
        if route.destination.startswith(_REJECT_ROUTE_TYPES) and not route.destination.endswith("default")
    }
    best = route_to(replace(network, routes=[*network.routes, *reject_routes]), ip)
    return reject_routes.get(best) if best else None


def _add_route_steps(inquiry: Inquiry, peer_route: Route) -> Steps:
    words = {"node": inquiry.node, "network": peer_route.destination}
    if peer_route.gateway is None:
        return (Step(Phrase("Set up an address in {network} on {node}, as on the other node.", **words)),)
    instruction = Phrase(
        "Add the route to {network} on {node}, and put it in the network configuration to make it persistent:", **words
    )
    return inquiry.on_node(
        Step.run(instruction, repairs.ADD_ROUTE.fill(network=peer_route.destination, gateway=peer_route.gateway))
    )
