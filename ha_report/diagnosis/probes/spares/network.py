"""Finds network faults on a spare node: links, addresses, names, ports, the firewall and routes."""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.config.constraint_graph import is_linked
from ha_report.cluster.config.lookups import agent_type, configurations, known_nodes
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS, address_resources
from ha_report.cluster.model.client_path import Path, Question
from ha_report.cluster.model.configuration import Interface, ListeningPort
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.need_records import EndpointNeed
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.firewall import Packet, blocked_only_on, packets_for_address
from ha_report.cluster.nodes.node_lookups import listeners_on, sysctl_of
from ha_report.cluster.nodes.node_network import base_interface_name, ip_of, network_at, network_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import ports_of, possible_hosts, resource_pids
from ha_report.cluster.service_names import programs_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, repairs
from ha_report.diagnosis.probes.addresses import address_faults, probe_address, probe_name
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.ports import holder_of, probe_port
from ha_report.diagnosis.probes.spares.client_path import spare_path_faults
from ha_report.diagnosis.probes.spares.comparison import SpareComparison
from ha_report.history.client_path.own_rules import sets_rules_at_start
from ha_report.history.client_path.paths import path_on_spare, paths_to
from ha_report.history.client_path.ties import tie_of
from ha_report.logs.lines.named_things import Message
from ha_report.results.step import Step

_KINDS = {Question.CARRIER: "no-carrier", Question.ROUTE: "no-default-route", Question.FIREWALL: "firewall"}
_NONLOCAL_BIND = "net.ipv4.ip_nonlocal_bind"
_FIRST_UNPRIVILEGED_PORT = "net.ipv4.ip_unprivileged_port_start"
# Other servers, such as Privoxy or PostgreSQL, may start without one of their addresses, and only be unreachable on it.
_EXIT_WITHOUT_ADDRESS = frozenset(("apache2", "haproxy", "httpd", "mysqld", "nginx"))
_NO_IPV6 = "net.ipv6.conf.all.disable_ipv6"


def network_faults(inquiry: Inquiry) -> Iterator[Fault | None]:
    """Report what would keep the service from listening, from being reached by clients, or from reaching its servers."""
    spares = _spare_paths(inquiry)
    if inquiry.trouble.agent_type in ADDRESS_AGENTS:
        yield from _address_faults(inquiry, spares)
        return
    judged = {*spare.ports for spare in spares}
    for port in ports_of(inquiry.data, inquiry.peers[0], inquiry.resource):
        yield _port_in_use_fault(inquiry, port)
        receiver = port.address.strip("[]") if port.address.startswith(("127.", "[::1]")) else None
        if (port.protocol, port.port) not in judged:
            yield _firewall_fault(inquiry, str(port.port), [Packet("in", port.protocol, port.port, receiver=receiver)])
    hosts = [host for host, _, _ in possible_hosts(inquiry.data, inquiry.peers[0], inquiry.resource)]
    hosts = [host for host in dict.fromkeys(hosts) if host.partition(".")[0] not in (inquiry.node, *inquiry.peers)]
    results = need_tests_on(inquiry.data, inquiry.node)
    hosts = [row.first_answer if (row := results.lookup(host)) else host for host in hosts]
    host_faults = address_faults(inquiry._replace(context=tuple(map(Message, hosts))))
    yield from (
        fault._replace(kind=fault.kind or "no-route")
        for fault in host_faults
        if fault and not _has_route_resource(inquiry, fault.culprit)
    )


def _has_route_resource(inquiry: Inquiry, address: str) -> bool:
    """Say whether a resource of the cluster sets the route to an address."""
    resources = (resource for latest in islice(configurations(inquiry.data), 1) for resource in latest.resources)
    routes = (
        resource.parameters.get("destination", "") for resource in resources if agent_type(resource.agent) == "Route"
    )
    networks = (network_of(*route.partition("/")[::2]) for route in routes)
    return (ip := ip_of(address)) is not None and any(network and ip in network for network in networks)


def _spare_paths(inquiry: Inquiry) -> list[Path]:
    """Return the paths that would lead to the resource on the spare node."""
    paths = paths_to(inquiry.data).get(inquiry.resource, ())
    return [path_on_spare(inquiry.data, path, inquiry.node) for path in paths if path.node != inquiry.node]


def _address_faults(inquiry: Inquiry, spares: list[Path]) -> Iterator[Fault | None]:
    """Report the faults of an address's path.  Where its ports are not known, a rule that names the address counts."""
    for spare in spares[:1]:
        for check, clause, steps in spare_path_faults(inquiry.data, spare):
            fact = inquiry.fact(Phrase("{sentence}.", sentence=clause), *check.sources)
            yield inquiry.risk(_KINDS[check.question], check.question.value, fact, *steps)
        yield _mtu_fault(inquiry, spare.interface)
    if not any(spare.ports for spare in spares):
        address = inquiry.trouble.named.get("ip", "").partition("/")[0]
        yield _firewall_fault(inquiry, address, packets_for_address(inquiry.data, address))


def _mtu_fault(inquiry: Inquiry, on_spare: Interface | None) -> Fault | None:
    if on_spare is None:
        return None
    on_active, nic = paths_to(inquiry.data)[inquiry.resource][0].interface, base_interface_name(on_spare.name)
    words = {"nic": nic, "node": inquiry.node, "peer": inquiry.peers[0]}
    if on_active and on_spare.mtu and on_active.mtu and on_spare.mtu != on_active.mtu:
        differs = Phrase(
            "The MTU of {nic} is {own} on {node}, and {good} on {peer}.",
            own=str(on_spare.mtu),
            good=str(on_active.mtu),
            **words,
        )
        fix = (Step.by_hand(Phrase("Set the same MTU on all nodes. Then check:"), networking.INTERFACE.fill(nic=nic)),)
        return inquiry.risk("other-mtu", nic, inquiry.difference(differs, on_spare.source, on_active.source), *fix)
    return None


def _port_in_use_fault(inquiry: Inquiry, wanted: ListeningPort) -> Fault | None:
    """Return a fault if another process on the spare holds a port that the service listens on."""
    fault, holder = probe_port(inquiry, wanted.port, wanted).fault, holder_of(inquiry, wanted.port, wanted)
    if fault is None or holder is None:
        return None
    # The cluster may stop a resource of its own first.
    are_processes_recorded = bool(resource_pids(inquiry.data, inquiry.peers[0]))
    is_unmanaged_process = (
        are_processes_recorded
        and holder.process is not None
        and not _is_activation_socket(inquiry, holder)
        and holder.pid not in resource_pids(inquiry.data, inquiry.node)
    )
    rc = None
    if is_unmanaged_process and holder.address.startswith("[") == wanted.address.startswith("["):
        rc = OcfRc.UNKNOWN_ERROR
    return fault._replace(culprit=f"port {wanted.port}", rc=rc)


def _is_activation_socket(inquiry: Inquiry, holder: ListeningPort) -> bool:
    """Say whether systemd may hold a port for the service itself."""
    unit = inquiry.unit
    return holder.pid == 1 and bool(unit.words("TriggeredBy"))


def _firewall_fault(inquiry: Inquiry, target: str, packets: list[Packet]) -> Fault | None:
    """Return a fault if only this node's firewall keeps clients from a port or address."""
    if sets_rules_at_start(inquiry.data, tie_of(inquiry.data, inquiry.resource), inquiry.node):
        return None
    words = {"node": inquiry.node, "peer": inquiry.peers[0]}
    for packet in packets:
        if rules := blocked_only_on(inquiry.data, inquiry.node, inquiry.peers[0], packet):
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
            instruction = Phrase("Copy the firewall rules of {peer} to {node}. List them:", **words)
            differs = inquiry.difference(sentence, *(rule.source for rule in rules))
            return inquiry.risk(
                "firewall", rules[0].text, differs, Step.by_hand(instruction, networking.NFTABLES_RULES)
            )
    return None


def endpoint_faults(service: SpareComparison) -> Iterator[Fault | None]:
    """Report what would keep the service from listening as it does on the active node, or from reaching its servers."""
    ports = ports_of(service.data, service.inquiry.peers[0], service.inquiry.resource)
    bound = {port.address for port in ports}
    for need in _hosts_for_spare(service):
        address = next(iter(_addresses_on_spare(service, need)), "")
        is_bound = need.kind == "binds" or any(
            port.address == address and need.port in (None, port.port) for port in ports
        )
        fault = _name_resolution_fault(service, need)
        if not fault and is_bound:
            fault = _foreign_address_fault(service, need, address, bound)
        yield fault
    for port in ports:
        yield _kernel_restriction_fault(service, port) or _unconfigured_port_fault(service, port)
    yield from _different_server_faults(service)
    yield from _missing_local_server_faults(service)


def _origin_name(service: SpareComparison, origin: str) -> str:
    return origin if origin.startswith("/") else service.inquiry.resource


def _hosts_for_spare(service: SpareComparison) -> list[EndpointNeed]:
    """Return the hosts that the spare's configuration names; a node records only the names that it can resolve."""
    with_unknown_names = {need.path for need in service.on_spare.paths("unresolved")}
    inherited = [
        need
        for need in service.on_active.endpoints("host", "binds")
        if not service.differs_on_spare(need.origin) or (need.origin in with_unknown_names and not ip_of(need.host))
    ]
    return [*service.on_spare.endpoints("host", "binds"), *inherited]


def _addresses_on_spare(service: SpareComparison, need: EndpointNeed) -> list[str]:
    row = service.spare.lookup(need.host)
    words = row.answers if row else (need.host,)
    return [word for word in words if ip_of(word)]


def _has_static_address(service: SpareComparison, node: str, address: str) -> bool:
    """Say whether an address is a static address of a node."""
    network = network_at(service.data, node, None)
    is_floating = any(address == other for _, other in address_resources(service.data))
    return address.startswith("127.") or bool(
        network and ip_of(address) and network.find_address(address) and not is_floating
    )


def _is_node(service: SpareComparison, host: str) -> bool:
    nodes = known_nodes(service.data)
    return any(
        host.partition(".")[0] == node.partition(".")[0] or _has_static_address(service, node, host) for node in nodes
    )


def _name_resolution_fault(service: SpareComparison, need: EndpointNeed) -> Fault | None:
    name = need.host
    on_spare, on_active = service.spare.lookup(name), service.active.lookup(name)
    if (
        on_spare is None
        or on_active is None
        or not ip_of(on_active.first_answer)
        or name == "localhost"
        or _is_node(service, name)
    ):
        return None
    is_local_on_both = _has_static_address(
        service, service.nodes["node"], on_spare.first_answer
    ) and _has_static_address(service, service.nodes["peer"], on_active.first_answer)
    if is_local_on_both or not set(on_spare.answers).isdisjoint(on_active.answers):
        return None
    words = {"name": name, "own": on_spare.first_answer, "good": on_active.first_answer, **service.nodes}
    if not ip_of(on_spare.first_answer):
        fault = probe_name(service.inquiry, name).fault
        return fault and fault._replace(
            kind="no-name", rc=OcfRc.UNKNOWN_ERROR if on_spare.first_answer == "none" else None
        )
    sentence = Phrase("{name} resolves to {own} on {node}, and to {good} on {peer}.", **words)
    # A name server may rotate its answers.
    is_certain = any(
        row.address == on_spare.first_answer for row in system_of(service.data, service.inquiry.node).hosts
    )
    step = Step(Phrase("Correct /etc/hosts or the name servers of {node}.", **words))
    return service.fault("no-name", name, sentence, [on_spare.source, on_active.source], step, is_certain=is_certain)


def _foreign_address_fault(service: SpareComparison, need: EndpointNeed, address: str, bound: set[str]) -> Fault | None:
    """Report an address to listen on that the spare will not have."""
    ip = ip_of(address)
    if ip is None or probe_address(service.inquiry, ip).fault is None:
        return None
    providers = [resource.id for resource, other in address_resources(service.data) if other == address]
    is_ordered = any(is_linked(service.data, "order", service.inquiry.resource, name) for name in providers)
    if is_ordered:
        return None
    words = {"file": _origin_name(service, need.origin), "address": address, **service.nodes}
    if _has_static_address(service, service.nodes["peer"], address):
        sentence = Phrase("On {node}, {file} makes the service listen on {address}, which only {peer} has.", **words)
    elif providers or address in bound:
        if _sysctls(service, _NONLOCAL_BIND) != (0, 1):
            return None
        return _sysctl_fault(service, _NONLOCAL_BIND, address)
    elif all(need.host != other.host for other in service.on_active.endpoints("binds")):
        sentence = Phrase(
            "On {node}, {file} makes the service listen on {address}, which {node} does not have.", **words
        )
    else:
        return None
    step = Step(Phrase("Use the service's cluster address there, or that of {node}.", **words))
    fails_to_start = not _EXIT_WITHOUT_ADDRESS.isdisjoint(programs_of(service.inquiry.trouble.agent))
    is_only_spare = len(known_nodes(service.data)) <= len(service.nodes)  # so it is lost, whether or not it starts
    return service.fault(
        "no-address", address, sentence, [need.source], step, is_certain=fails_to_start or is_only_spare
    )


def _sysctls(service: SpareComparison, name: str) -> tuple[int, ...]:
    """Return a kernel setting on the spare and on the active node; -1 where it is not known."""
    rows = (sysctl_of(service.data, node, name) for node in service.nodes.values())
    return tuple(int(row.value[:20]) if row and row.value.isdecimal() else -1 for row in rows)


def _kernel_restriction_fault(service: SpareComparison, port: ListeningPort) -> Fault | None:
    on_spare, on_active = _sysctls(service, _FIRST_UNPRIVILEGED_PORT)
    unit = service.inquiry.unit
    is_privileged = service.starts_as_root or "cap_net_bind_service" in unit.words("AmbientCapabilities")
    if 0 <= on_active <= port.port < on_spare and not is_privileged:
        return _sysctl_fault(service, _FIRST_UNPRIVILEGED_PORT, f"{port.address}:{port.port}")
    if port.address == "[::1]" and _sysctls(service, _NO_IPV6) == (1, 0):  # many servers go on with IPv4 alone
        return _sysctl_fault(service, _NO_IPV6, port.address)._replace(rc=None)
    return None


def _sysctl_fault(service: SpareComparison, name: str, endpoint: str) -> Fault:
    on_spare, on_active = _sysctls(service, name)
    words = {"name": name, "own": str(on_spare), "good": str(on_active), "endpoint": endpoint, **service.nodes}
    sentence = Phrase(
        "{name} is {own} on {node} ({peer}: {good}), so the service cannot listen on {endpoint}.", **words
    )
    row = sysctl_of(service.data, service.inquiry.node, name)
    fix = (
        Step.run(
            Phrase("Set {name} on {node}, also in /etc/sysctl.d:", **words),
            repairs.SET_SYSCTL.fill(setting=f"{name}={on_active}"),
        ),
    )
    return service.fault("kernel-setting", name, sentence, [row.source if row else None], *fix)


def _unconfigured_port_fault(service: SpareComparison, port: ListeningPort) -> Fault | None:
    need = next((need for need in service.on_active.numbers("port") if need.value == port.port), None)
    if (
        need is None
        or not service.differs_on_spare(need.origin)
        or any(row.value == port.port for row in service.on_spare.numbers("port"))
    ):
        return None
    words = {"file": _origin_name(service, need.origin), "port": str(port.port), **service.nodes}
    sentence = Phrase(
        "The service listens on port {port}, which {file} sets on {peer}. Nothing sets it on {node}.", **words
    )
    step = Step(Phrase("If clients use port {port}, set it on {node}, too.", **words))
    return service.fault("other-setting", words["file"], sentence, [need.source], step, is_certain=False)


def _different_server_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the files that name other servers on the spare.  Nodes may name themselves, or each other."""
    on_active, on_spare = (
        {
            (need.endpoint, need.origin): need
            for need in rows
            if (need.port and need.host.startswith(("127.", "localhost"))) or not _is_node(service, need.host)
        }
        for rows in (service.on_active.endpoints("host"), service.on_spare.endpoints("host"))
    )
    for need in (
        need for key, need in on_active.items() if key not in on_spare and service.has_other_settings(need.origin)
    ):
        others = [row.endpoint for key, row in on_spare.items() if key not in on_active and row.origin == need.origin]
        if _addresses_on_spare(service, need) and any(
            row.path == need.origin for row in service.on_spare.paths("unresolved")
        ):
            others = others or [Phrase("a host that does not resolve")]
        if others:
            words = {
                "file": _origin_name(service, need.origin),
                "good": need.endpoint,
                "own": listed(others),
                **service.nodes,
            }
            sentence = Phrase("{file} names {good} on {peer}, but {own} on {node}.", **words)
            step = Step(Phrase("Correct {file} on {node}, unless both servers are valid.", **words))
            yield service.fault("other-setting", words["file"], sentence, [need.source], step, is_certain=False)


def _missing_local_server_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the local servers that the service uses on the active node, and that neither the cluster nor the spare runs."""
    data, active_node, node = service.data, service.inquiry.peers[0], service.inquiry.node
    managed_pids = resource_pids(data, active_node)
    for need in service.on_active.endpoints("peer", "host"):
        port = need.port if need.host.startswith(("127.", "localhost")) else None
        server = next(iter(listeners_on(data, active_node, port)), None) if port else None
        if (
            server
            and server.pid not in managed_pids
            and listeners_on(data, node)
            and not listeners_on(data, node, port)
        ):
            words = {"process": server.process or "?", "endpoint": need.endpoint, **service.nodes}
            sentence = Phrase("The service uses {process} at {endpoint}, where nothing listens on {node}.", **words)
            step = Step(Phrase("Start that server on {node}, unless it starts with the service.", **words))
            yield service.fault(
                "no-route", f"port {port}", sentence, [need.source, server.source], step, is_certain=False
            )
