"""Faults of the network that a service needs: a port that is taken, a missing route, address or host name."""

from collections.abc import Iterator
from dataclasses import replace

from ha_report.diagnosis.advice import constraints_of, networking, repairs, system
from ha_report.diagnosis.advice.tools_and_versions import has_systemd
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.diagnosis.investigation.faults.service_config import config_line_parts, service_lines
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.constraint_graph import is_linked
from ha_report.incident.cluster_config.lookups import configurations, resource_of
from ha_report.incident.cluster_config.service_names import matches_program_name
from ha_report.incident.history.run_intervals import run_intervals_of
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.model.configuration import ConfiguredResource, ListeningPort, Route
from ha_report.incident.model.core import has_name
from ha_report.incident.nodes.node_lookups import host_entry, listener_on, listeners_on, sysctl_of
from ha_report.incident.nodes.node_network import Ip, NodeNetwork, ip_of, network_at, route_to, routes_to_others
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.unit_setup import unit_name, unit_on
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence, weakest
from ha_report.translation import Phrase

_LISTENS = lazy_compile(r"(?i)listen|bind|port\b|socket|accept")
_NUMBER = lazy_compile(r"(?:(?<![\w./-])|(?<= -p))\d{2,5}(?![\w./-])")
_CANNOT_LISTEN = lazy_compile(r"(?i)(?:not|n't|unable to|failed to) (?:bind|listen)|\b(?:bind|listen)\S* failed")
_CLIENT_WORDS = lazy_compile(r"(?i)connect|reach|answer|respond|repl[yi]|peer|remote|upstream")
_UNREACHABLE = lazy_compile(r"(?i)network is unreachable|no route to host|E(?:NET|HOST)UNREACH")
_REJECT_ROUTE_TYPES = ("unreachable", "blackhole", "prohibit")


def address_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what is wrong with each port, address and host name that a message or a parameter names."""
    yield from _port_faults(inquiry)
    for confidence, text in inquiry.texts(Error.UNRESOLVED):
        yield from (unresolved_name_fault(inquiry, name, confidence) for name in text.names)
    network = network_at(inquiry.incident, inquiry.node, inquiry.trouble.time_us)
    if network is None or not network.is_whole or not network.routes:
        return
    yield from _interfaces_without_address(inquiry, network)
    for confidence, text in inquiry.texts(Error.NOT_LOCAL):
        yield from (_nonlocal_address_fault(inquiry, network, ip) for ip in text.addresses if confidence == CERTAIN)
    is_unreachable = any(_UNREACHABLE.search(message.words) for message in inquiry.messages)
    for confidence, text in inquiry.texts(Error.NO_ANSWER):
        for ip in _destinations(inquiry, text):
            yield _no_route_fault(inquiry, network, ip, CERTAIN if is_unreachable else weakest(confidence, LIKELY))


def _port_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report the processes that hold a port the service wants to listen on.

    Ports in client errors are meant to be in use.
    """
    confidence_by_port = {
        port: confidence
        for confidence, text in reversed([*inquiry.texts(Error.IN_USE)])
        for port in text.ports
        if confidence == CERTAIN or (confidence == LIKELY and not _CLIENT_WORDS.search(text.words))
    }
    if confidence_by_port:
        yield from (_port_in_use_fault(inquiry, port, confidence) for port, confidence in confidence_by_port.items())
    elif inquiry.reports(Error.IN_USE) or any(map(_is_about_listening, inquiry.messages)):
        taken = [fault for port in _configured_ports(inquiry) if (fault := _port_in_use_fault(inquiry, port, LIKELY))]
        yield from taken or _extra_listener_faults(inquiry)


def _is_about_listening(message: Message) -> bool:
    return not message.errors and bool(_CANNOT_LISTEN.search(message.words)) and not _CLIENT_WORDS.search(message.words)


def _configured_ports(inquiry: Inquiry) -> list[int]:
    """Return the possible ports in the parameters, the configuration and the command line of the service."""
    texts = [value for name, value in inquiry.parameters.items() if name.endswith(("port", "options"))]
    texts += [line.text for line in service_lines(inquiry) if _LISTENS.search(line.text)]
    if unit := unit_name(inquiry.trouble.agent):
        texts += [command.value for command in unit_on(inquiry.incident, inquiry.node, unit).all("ExecStart")]
    ports = [int(number) for text in texts for number in _NUMBER.findall(text)]
    ports += [port for text in inquiry.context for port in text.ports]
    # If the service has run beside a listener on another node, that listener is a server which it uses.
    shared = {
        (listener.port, listener.process) for peer in inquiry.peers for listener in listeners_on(inquiry.incident, peer)
    }
    holders = filter(None, (listener_on(inquiry.incident, inquiry.node, port) for port in dict.fromkeys(ports)))
    return [
        listener.port
        for listener in holders
        if (listener.port, listener.process) not in shared or _is_same_program(inquiry, listener)
    ]


def _is_same_program(inquiry: Inquiry, listener: ListeningPort) -> bool:
    return matches_program_name((listener.process or "").lower(), inquiry.service_names)


def _extra_listener_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the listeners that the first peer lacks, for a service whose port is in none of the files."""
    on_peer = {listener.process for peer in inquiry.peers[:1] for listener in listeners_on(inquiry.incident, peer)}
    for listener in listeners_on(inquiry.incident, inquiry.node) if on_peer and inquiry.reports(Error.IN_USE) else ():
        if listener.process and listener.process not in on_peer:
            words = {
                "process": listener.process,
                "port": str(listener.port),
                "node": inquiry.node,
                "peer": inquiry.peers[0],
            }
            sentence = Phrase("{process} listens on port {port} on {node}, but not on {peer}.", **words)
            yield Fault(POSSIBLE, str(listener.port), "", (inquiry.difference(sentence, listener.source),), ())


def _port_in_use_fault(inquiry: Inquiry, port: int, confidence: Confidence) -> Fault | None:
    holder = listener_on(inquiry.incident, inquiry.node, port)
    if holder is None or not holder.process:
        return None
    process = f"{holder.process} (pid {holder.pid})" if holder.pid else holder.process
    words = {"process": process, "node": inquiry.node, "port": port}
    fact = Phrase("{process} was still using the port on {node} when the logs were collected.", **words)
    verify = inquiry.on_node(
        Phrase("Only the service itself may be listening on port {port}:", **words), networking.LISTENERS
    )
    title = Phrase("its port {port} is already in use by {process}", port=port, process=holder.process)
    return Fault(
        confidence,
        str(port),
        title,
        (inquiry.fact(fact, holder.source),),
        steps_to_free_port(inquiry, holder, process),
        verify,
    )


def steps_to_free_port(inquiry: Inquiry, holder: ListeningPort, process: str) -> tuple[str, ...]:
    """Return the steps to take a port from the process that holds it. For a socket unit, that process is systemd."""
    words = {"process": process, "node": inquiry.node, "port": str(holder.port)}
    if holder.pid == 1:
        step = Phrase(
            "A socket unit holds port {port} on {node}. Stop and disable it. This lists those units:", **words
        )
        return inquiry.on_node(step, system.SOCKET_UNITS)
    if holder.pid and has_systemd(inquiry.incident):
        step = Phrase(
            "Stop {process} on {node}, or give it another port. If it has a unit, disable that too. This shows the unit:",
            **words,
        )
        return inquiry.on_node(step, system.UNIT.fill(unit=str(holder.pid)))
    step = Phrase("Stop {process} on {node}, or give it another port. To identify it:", **words)
    return inquiry.on_node(step, system.PROCESS.fill_or_none({"pid": str(holder.pid or "")}) or networking.LISTENERS)


def unresolved_name_fault(inquiry: Inquiry, name: str, confidence: Confidence) -> Fault | None:
    """Return a fault if a host name is missing from this node's /etc/hosts but present on another node."""
    incident, node = inquiry.incident, inquiry.node
    if not system_of(incident, node).hosts or host_entry(incident, node, name):
        return None
    for peer in inquiry.peers:
        if (entry := host_entry(incident, peer, name)) and name.partition(".")[0] != peer:
            words = {"name": name, "node": node, "peer": peer}
            title = Phrase("the name {name} does not resolve", **words)
            if confidence != CERTAIN:
                title = Phrase("the name {name} is missing from /etc/hosts", **words)
            differs = Phrase("{name} is in /etc/hosts on {peer}, but not on {node}.", **words)
            parts = (inquiry.difference(differs, entry.source),)
            add = repairs.ADD_NAME.fill(line=" ".join([entry.address, *entry.names]))
            fix = inquiry.on_node(Phrase("Add the entry from {peer} to /etc/hosts on {node}:", **words), add)
            verify = inquiry.on_node(
                Phrase("This must print an address:"), networking.ADDRESSES_OF_NAME.fill(name=name)
            )
            return Fault(confidence, name, title, parts, fix, verify, "no-host-name")
    return None


def _interfaces_without_address(inquiry: Inquiry, network: NodeNetwork) -> Iterator[Fault]:
    """Report the interfaces that an error names, if they have an address on the first peer but none on this node."""
    named = {name for message in inquiry.messages for name in message.names}
    named -= {row.interface for row in network.addresses if row.scope != "link"}
    interfaces = {row.name: row for row in network.interfaces if row.name in named}
    for peer in inquiry.peers[:1] if interfaces else ():
        on_peer = network_at(inquiry.incident, peer, inquiry.trouble.time_us)
        for row in on_peer.addresses if on_peer else ():
            if row.interface in interfaces and row.scope != "link":
                words = {"nic": row.interface, "address": row.address, "node": inquiry.node, "peer": peer}
                sentence = Phrase("{nic} has {address} on {peer}, but no address on {node}.", **words)
                part = inquiry.difference(sentence, interfaces[row.interface].source, row.source)
                step = Phrase("Give {nic} on {node} its own address, and repair what should have set it.", **words)
                yield Fault(
                    LIKELY, row.interface, Phrase("the interface {nic} has no address", **words), (part,), (step,)
                )


def _resource_with_address(inquiry: Inquiry, ip: Ip) -> ConfiguredResource | None:
    names = dict.fromkeys(
        resource.id for configuration in configurations(inquiry.incident) for resource in configuration.resources
    )
    latest = filter(None, (resource_of(inquiry.incident, name) for name in names))
    return next((resource for resource in latest if ip_of(resource.parameters.get("ip")) == ip), None)


def _wrong_host_entry(inquiry: Inquiry, ip: Ip) -> Fault | None:
    """Report the entry of /etc/hosts that turns a name in the service's configuration into an address of no node."""
    if _resource_with_address(inquiry, ip) or any(has_name(line.text, str(ip)) for line in service_lines(inquiry)):
        return None
    entries = (entry for entry in system_of(inquiry.incident, inquiry.node).hosts if ip_of(entry.address) == ip)
    for entry in entries:
        for name in entry.names:
            if line := next((line for line in service_lines(inquiry) if has_name(line.text, name)), None):
                words = {"name": name, "address": str(ip), "node": inquiry.node, "path": line.path}
                title = Phrase("/etc/hosts maps {name} to {address}, which the node does not have", **words)
                fact = inquiry.fact(Phrase("{path} names {name}.", **words), line.source, entry.source)
                step = Phrase("Correct the address of {name} in /etc/hosts on {node}.", **words)
                return Fault(CERTAIN, "/etc/hosts", title, (fact,), (step,))
    return None


def _nonlocal_address_fault(inquiry: Inquiry, network: NodeNetwork, ip: Ip) -> Fault | None:
    """Report why a service cannot listen on an address."""
    incident, name = inquiry.incident, f"net.ipv{ip.version}.ip_nonlocal_bind"
    if network.find_address(str(ip)):
        return None
    if inquiry.node != inquiry.trouble.node:
        return _wrong_host_entry(inquiry, ip)
    words = {"address": str(ip), "node": inquiry.node, "name": name, "resource": inquiry.resource}
    local_setting = sysctl_of(incident, inquiry.node, name)
    for peer in inquiry.peers:
        if (
            local_setting
            and (peer_setting := sysctl_of(incident, peer, name))
            and (local_setting.value, peer_setting.value) == ("0", "1")
        ):
            title = Phrase("it listens on {address} before the node has that address, and {name} is 0", **words)
            differs = Phrase("{name} is 1 on {peer}, and 0 on {node}.", peer=peer, **words)
            fix = inquiry.on_node(
                Phrase("Set {name} on {node}, and add it to /etc/sysctl.d to make it persistent:", **words),
                repairs.SET_SYSCTL.fill(setting=f"{name}=1"),
            )
            return Fault(
                CERTAIN, name, title, (inquiry.difference(differs, local_setting.source, peer_setting.source),), fix
            )
    owner = _resource_with_address(inquiry, ip)
    title = Phrase("it cannot listen on {address}, as the node does not have that address", **words)
    if wrong_entry := _wrong_host_entry(inquiry, ip):
        return wrong_entry
    if owner is None:
        fact = Phrase("No interface of {node} has {address}, and no resource of the cluster adds it.", **words)
        fix = (Phrase("Correct the address in the configuration of {resource} on {node}.", **words),)
        line = next((line for line in service_lines(inquiry) if has_name(line.text, str(ip))), None)
        parts = inquiry.fact(fact), *(config_line_parts(inquiry, line) if line else ())
        return Fault(CERTAIN, str(ip), title, parts, fix)
    begin_us = inquiry.trouble.period.begin_us if inquiry.trouble.period else 0
    runs = (run for run in run_intervals_of(incident, owner.id) if run.node == inquiry.node)
    was_running = any(run.begin_us < begin_us <= (run.end_us or begin_us) for run in runs)
    if was_running or all(is_linked(incident, kind, inquiry.resource, owner.id) for kind in ("order", "colocation")):
        return None  # no constraint is missing
    fact = Phrase("{address} is the address of {owner}, which was not running on {node}.", owner=owner.id, **words)
    step = Phrase(
        "Have {owner} start before {resource}, on the same node. These are the constraints:", owner=owner.id, **words
    )
    fix = step, constraints_of(incident, inquiry.resource)
    return Fault(CERTAIN, str(ip), title, (inquiry.fact(fact, owner.source),), fix)


def _destinations(inquiry: Inquiry, text: Message) -> Iterator[Ip]:
    yield from text.addresses
    entries = filter(None, (host_entry(inquiry.incident, inquiry.node, name) for name in text.names))
    yield from (ip for entry in entries if (ip := ip_of(entry.address)) and not ip.is_loopback)


def _no_route_fault(inquiry: Inquiry, network: NodeNetwork, ip: Ip, confidence: Confidence) -> Fault | None:
    if network.find_address(str(ip)):
        return None
    words = {"address": str(ip), "node": inquiry.node}
    title = Phrase("there is no route to {address}", **words)
    verify = inquiry.on_node(Phrase("This must print a route:"), repairs.ROUTE_TO.fill(ip=str(ip)))
    if reject_route := _reject_route(network, ip):
        kind, _, destination = reject_route.destination.partition(" ")
        fact = Phrase("{node} has the route {route}, which discards packets.", route=reject_route.destination, **words)
        step = Phrase("Unless it is wanted, delete that route on {node}:", **words)
        fix = inquiry.on_node(step, repairs.DELETE_ROUTE.fill(type=kind, network=destination))
        return Fault(confidence, str(ip), title, (inquiry.fact(fact, reject_route.source),), fix, verify)
    local_route = route_to(network, ip)
    if local_route and local_route.destination != "default":
        return None
    for peer in inquiry.peers:
        other = network_at(inquiry.incident, peer, inquiry.trouble.time_us)
        peer_route = route_to(other, ip) if other else None
        if (
            other
            and peer_route in routes_to_others(other)
            and peer_route
            and not (local_route and peer_route.destination == "default")
        ):
            words |= {"network": peer_route.destination, "peer": peer}
            differs = Phrase("{peer} has a route to {network}; {node} does not.", **words)
            title = Phrase("the route to {network} is missing", **words) if local_route else title
            part = inquiry.difference(differs, peer_route.source)
            confidence = weakest(confidence, LIKELY) if local_route else confidence
            return Fault(confidence, str(ip), title, (part,), _add_route_steps(inquiry, peer_route), verify)
    if local_route or confidence == POSSIBLE:
        return None
    part = inquiry.fact(Phrase("No route of {node} leads to {address}.", **words), network.routes[0].source)
    step = Phrase("If {address} is right, add a route to it on {node}.", **words)
    return Fault(confidence, str(ip), title, (part,), (step,), verify)


def _reject_route(network: NodeNetwork, ip: Ip) -> Route | None:
    """Return the route that discards packets to an address, if no other is as specific.

    Such default routes are ignored: old kernels add one for IPv6, as does a VRF, and the routing table is not known.
    """
    reject_routes = {
        route._replace(destination=route.destination.partition(" ")[2]): route
        for route in network.routes
        if route.destination.startswith(_REJECT_ROUTE_TYPES) and not route.destination.endswith("default")
    }
    best = route_to(replace(network, routes=[*network.routes, *reject_routes]), ip)
    return reject_routes.get(best) if best else None


def _add_route_steps(inquiry: Inquiry, peer_route: Route) -> tuple[str, ...]:
    words = {"node": inquiry.node, "network": peer_route.destination}
    if peer_route.gateway is None:
        return (Phrase("Set up an address in {network} on {node}, as on the other node.", **words),)
    step = Phrase("Add the route on {node}, and put it in the network configuration to make it persistent:", **words)
    return inquiry.on_node(step, repairs.ADD_ROUTE.fill(network=peer_route.destination, gateway=peer_route.gateway))
