"""Tests the addresses, ports and host names of a service on a spare, and the kernel settings on which they depend."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import repairs
from ha_report.diagnosis.investigation.faults.inquiry import Fault
from ha_report.diagnosis.investigation.faults.spares.comparison import SpareComparison
from ha_report.incident.cluster_config.constraint_graph import is_linked
from ha_report.incident.cluster_config.ip_addresses import address_resources
from ha_report.incident.cluster_config.lookups import known_nodes
from ha_report.incident.model.configuration import ListeningPort
from ha_report.incident.model.node_system import Need
from ha_report.incident.nodes.node_lookups import listeners_on, sysctl_of
from ha_report.incident.nodes.node_network import ip_of, network_at
from ha_report.incident.nodes.node_system import system_of
from ha_report.incident.nodes.service_needs import ports_of
from ha_report.incident.nodes.unit_setup import unit_name, unit_on
from ha_report.incident.wording.phrases import listed
from ha_report.translation import Phrase

_NONLOCAL_BIND = "net.ipv4.ip_nonlocal_bind"
_FIRST_UNPRIVILEGED_PORT = "net.ipv4.ip_unprivileged_port_start"
_NO_IPV6 = "net.ipv6.conf.all.disable_ipv6"


def endpoint_faults(service: SpareComparison) -> Iterator[Fault | None]:
    """Report what would keep the service from listening as it does on the active node, or from reaching its servers."""
    ports = ports_of(service.incident, service.inquiry.peers[0], service.inquiry.resource)
    bound = {port.address for port in ports}
    for need in _hosts_for_spare(service):
        address = next(iter(_addresses_on_spare(service, need)), "")
        is_bound = need.kind == "binds" or any(
            port.address == address and _port(need) in (None, port.port) for port in ports
        )
        yield _name_resolution_fault(service, need) or (
            _foreign_address_fault(service, need, address, bound) if is_bound else None
        )
    for port in ports:
        yield _kernel_restriction_fault(service, port) or _unconfigured_port_fault(service, port)
    yield from _different_server_faults(service)
    yield from _missing_local_server_faults(service)


def _host(need: Need) -> str:
    return need.word(0).partition(":")[0]


def _port(need: Need) -> int | None:
    port = need.word(0).partition(":")[2][:5]
    return int(port) if port.isdecimal() else None


def _origin_name(need: Need) -> str:
    return need.word(1) if need.word(1).startswith("/") else need.resource


def _hosts_for_spare(service: SpareComparison) -> list[Need]:
    """Return the hosts that the spare's configuration names; a node records only the names that it can resolve."""
    with_unknown_names = {need.thing for need in service.on_spare("unresolved")}
    inherited = [
        need
        for need in service.on_active("host", "binds")
        if not service.differs_on_spare(need.word(1)) or (need.word(1) in with_unknown_names and not ip_of(_host(need)))
    ]
    return [*service.on_spare("host", "binds"), *inherited]


def _addresses_on_spare(service: SpareComparison, need: Need) -> list[str]:
    row = service.spare.row("address", _host(need))
    return [word for word in (row.thing.split() if row else [_host(need)]) if ip_of(word)]


def _has_static_address(service: SpareComparison, node: str, address: str) -> bool:
    """Say whether an address is a static address of a node."""
    network = network_at(service.incident, node, None)
    is_floating = any(address == other for _, other in address_resources(service.incident))
    return address.startswith("127.") or bool(
        network and ip_of(address) and network.find_address(address) and not is_floating
    )


def _is_node(service: SpareComparison, host: str) -> bool:
    nodes = known_nodes(service.incident)
    return any(
        host.partition(".")[0] == node.partition(".")[0] or _has_static_address(service, node, host) for node in nodes
    )


def _name_resolution_fault(service: SpareComparison, need: Need) -> Fault | None:
    name = _host(need)
    on_spare, on_active = service.spare.row("address", name), service.active.row("address", name)
    if (
        on_spare is None
        or on_active is None
        or not ip_of(on_active.word(1))
        or name == "localhost"
        or _is_node(service, name)
    ):
        return None
    is_local_on_both = _has_static_address(service, service.nodes["node"], on_spare.word(1)) and _has_static_address(
        service, service.nodes["peer"], on_active.word(1)
    )
    if is_local_on_both or not set(on_spare.thing.split()[1:]).isdisjoint(on_active.thing.split()[1:]):
        return None
    words = {"name": name, "own": on_spare.word(1), "good": on_active.word(1), **service.nodes}
    sentence = Phrase("{name} resolves to {good} on {peer}, but does not resolve on {node}.", **words)
    is_certain = on_spare.word(1) == "none"
    if ip_of(on_spare.word(1)):
        sentence = Phrase("{name} resolves to {own} on {node}, and to {good} on {peer}.", **words)
        # A name server may rotate its answers.
        is_certain = any(
            row.address == on_spare.word(1) for row in system_of(service.incident, service.inquiry.node).hosts
        )
    step = Phrase("Correct /etc/hosts or the name servers of {node}.", **words)
    return service.fault("no-name", name, sentence, [on_spare.source, on_active.source], step, is_certain=is_certain)


def _foreign_address_fault(service: SpareComparison, need: Need, address: str, bound: set[str]) -> Fault | None:
    """Report an address to listen on that the spare will not have."""
    ip, node = ip_of(address), service.inquiry.node
    if (
        ip is None
        or ip.is_unspecified
        or ip.is_loopback
        or ip.is_multicast
        or _has_static_address(service, node, address)
    ):
        return None
    providers = [resource.id for resource, other in address_resources(service.incident) if other == address]
    is_ordered = any(is_linked(service.incident, "order", service.inquiry.resource, name) for name in providers)
    if is_ordered or network_at(service.incident, node, None) is None:
        return None
    words = {"file": _origin_name(need), "address": address, **service.nodes}
    if _has_static_address(service, service.nodes["peer"], address):
        sentence = Phrase("On {node}, {file} makes the service listen on {address}, which only {peer} has.", **words)
    elif providers or address in bound:
        return _sysctl_fault(service, _NONLOCAL_BIND, address) if _sysctls(service, _NONLOCAL_BIND) == (0, 1) else None
    elif all(_host(need) != _host(other) for other in service.on_active("binds")):
        sentence = Phrase(
            "On {node}, {file} makes the service listen on {address}, which {node} does not have.", **words
        )
    else:
        return None
    step = Phrase("Use the service's cluster address there, or that of {node}.", **words)
    return service.fault("no-address", address, sentence, [need.source], step)


def _sysctls(service: SpareComparison, name: str) -> tuple[int, ...]:
    """Return a kernel setting on the spare and on the active node; -1 where it is not known."""
    rows = (sysctl_of(service.incident, node, name) for node in service.nodes.values())
    return tuple(int(row.value[:20]) if row and row.value.isdecimal() else -1 for row in rows)


def _kernel_restriction_fault(service: SpareComparison, port: ListeningPort) -> Fault | None:
    on_spare, on_active = _sysctls(service, _FIRST_UNPRIVILEGED_PORT)
    unit = unit_on(service.incident, service.inquiry.node, unit_name(service.inquiry.trouble.agent) or "")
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
    row = sysctl_of(service.incident, service.inquiry.node, name)
    fix = Phrase("Set it, also in /etc/sysctl.d:"), repairs.SET_SYSCTL.fill(setting=f"{name}={on_active}")
    return service.fault("kernel-setting", name, sentence, [row.source if row else None], *fix)


def _unconfigured_port_fault(service: SpareComparison, port: ListeningPort) -> Fault | None:
    need = next((need for need in service.on_active("port") if need.number(0) == port.port), None)
    if (
        need is None
        or not service.differs_on_spare(need.word(1))
        or any(row.number(0) == port.port for row in service.on_spare("port"))
    ):
        return None
    words = {"file": _origin_name(need), "port": str(port.port), **service.nodes}
    sentence = Phrase(
        "The service listens on port {port}, which {file} sets on {peer}. Nothing sets it on {node}.", **words
    )
    step = Phrase("If clients use that port, set it on {node}, too.", **words)
    return service.fault("other-setting", words["file"], sentence, [need.source], step, is_certain=False)


def _different_server_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the files that name other servers on the spare.  Nodes may name themselves, or each other."""
    on_active, on_spare = (
        {
            need.thing: need
            for need in rows
            if (_port(need) and _host(need).startswith(("127.", "localhost"))) or not _is_node(service, _host(need))
        }
        for rows in (service.on_active("host"), service.on_spare("host"))
    )
    for need in (
        need for text, need in on_active.items() if text not in on_spare and service.has_other_settings(need.word(1))
    ):
        others = [
            row.word(0) for text, row in on_spare.items() if text not in on_active and row.word(1) == need.word(1)
        ]
        if _addresses_on_spare(service, need) and any(
            row.thing == need.word(1) for row in service.on_spare("unresolved")
        ):
            others = others or [Phrase("a host that does not resolve")]
        if others:
            words = {"file": _origin_name(need), "good": need.word(0), "own": listed(others), **service.nodes}
            sentence = Phrase("{file} names {good} on {peer}, but {own} on {node}.", **words)
            step = Phrase("Correct it on {node}, unless both are valid.", **words)
            yield service.fault("other-setting", words["file"], sentence, [need.source], step, is_certain=False)


def _missing_local_server_faults(service: SpareComparison) -> Iterator[Fault]:
    """Report the local servers that the service uses on the active node, and that neither the cluster nor the spare runs."""
    incident, active_node, node = service.incident, service.inquiry.peers[0], service.inquiry.node
    managed_pids = {need.number(0) for need in system_of(incident, active_node).needs if need.kind == "process"}
    for need in service.on_active("peer", "host"):
        port = _port(need) if _host(need).startswith(("127.", "localhost")) else None
        server = next(iter(listeners_on(incident, active_node, port)), None) if port else None
        if (
            server
            and server.pid not in managed_pids
            and listeners_on(incident, node)
            and not listeners_on(incident, node, port)
        ):
            words = {"process": server.process or "?", "endpoint": need.word(0), **service.nodes}
            sentence = Phrase("The service uses {process} at {endpoint}, where nothing listens on {node}.", **words)
            step = Phrase("Start that server on {node}, unless it starts with the service.", **words)
            yield service.fault(
                "no-route", f"port {port}", sentence, [need.source, server.source], step, is_certain=False
            )
