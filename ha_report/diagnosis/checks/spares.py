"""Checks of whether the spare nodes have what the resources need: networks, agents, files and accounts."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import cluster_daemons, look_again, networking, set_parameter, system
from ha_report.diagnosis.checks.cluster import (
    Service,
    needs_configuration,
    on_each,
    rows_of_node,
    scheduled,
    services,
    unit_file,
    using,
)
from ha_report.diagnosis.checks.verdicts import NO_CIB, PASSED, Fault, Lacks, Verdicts, Words, failing_if
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import addresses
from ha_report.incident.cache import per_incident
from ha_report.incident.check_result import Level
from ha_report.incident.configuration_lookups import agent_type
from ha_report.incident.model import OcfRc, Source
from ha_report.incident.nodes.node_network import NodeNetwork, bare_name, ip_of, last_networks
from ha_report.incident.phrases import listed
from ha_report.knowledge.checks import check_texts

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_WRITTEN_AT_START = ("pid", "sock", "log", "lock", "state", "tmp", "link")  # parts of the names of parameters
_VOLATILE = ("/run", "/var/run", "/tmp", "/dev", "/proc", "/sys")  # noqa: S108 - only names
# What a node has, by `_on_spares`: True if it is fine, else the lines that show the fault; None if it is not known.
_Answer = bool | list[Source | None] | None


def _on_spares(service: Service, file: str, ask: Callable[[str], _Answer], fault: Callable[..., Fault]) -> Verdicts:
    """Yield the verdicts on a service's spare nodes; `fault` gets the lines, the nodes and the level."""
    answers = {node: ask(node) for node in service.spares}
    wrong = {node: answer for node, answer in answers.items() if isinstance(answer, list)}
    yield from (Lacks(file) if answer is None else PASSED for node, answer in answers.items() if node not in wrong)
    if wrong:
        sources = [source for lines in wrong.values() for source in lines]
        yield fault(sources, list(wrong), failing_if(service.has_no_spare_but(wrong)))


@per_incident
def _networks(incident: Incident) -> dict[str, NodeNetwork]:
    return {network.node: network for network in last_networks(incident) if network.is_whole and network.addresses}


def _addresses(incident: Incident) -> list[Service]:
    agents = ("IPaddr2", "IPaddr")
    found = (service for service in services(incident) if agent_type(service.configured.agent) in agents)
    return [row for row in found if ip_of(row.configured.parameters.get("ip")) and not row.configured.by_rule]


def _address_network(incident: Incident) -> Verdicts:
    if scheduled(incident) is None:
        yield NO_CIB
    for service in _addresses(incident):
        parameters = service.configured.parameters
        # With both, the agent needs no route: findif() in heartbeat/findif.sh.
        if not (parameters.get("nic") and parameters.get("cidr_netmask")) and not parameters["ip"].startswith("127."):
            yield from _network_of(incident, service, parameters["ip"])


def _network_of(incident: Incident, service: Service, address: str) -> Verdicts:
    def ask(node: str) -> _Answer:
        if (network := _networks(incident).get(node)) is None:
            return None
        is_inside = network.in_segment(address) and not network.down_in_segment(address)
        return bool(is_inside or network.holds(address)) or [source for _, _, source in network.segments()]

    def fault(sources: list[Source], nodes: list[str], level: Level) -> Fault:
        command = networking.CONNECTED_ROUTE_IPV6 if ":" in address else networking.CONNECTED_ROUTE
        sources = [service.configured.parameter_sources["ip"], *sources]
        steps = [command.given(ip=address).on(node) for node in nodes]
        name = service.configured.id
        return Fault("missing", sources, steps, at_most=level, resource=name, nodes=listed(nodes), address=address)

    return _on_spares(service, "ip_addr.txt", ask, fault)


def _address_interface(incident: Incident) -> Verdicts:
    if scheduled(incident) is None:
        yield NO_CIB
    for service in _addresses(incident):
        if nic := bare_name(service.configured.parameters.get("nic", "")):
            yield from _interface_of(incident, service, nic)


def _interface_of(incident: Incident, service: Service, nic: str) -> Verdicts:
    def ask(node: str) -> _Answer:
        if (network := _networks(incident).get(node)) is None:
            return None
        return nic in ("lo", *network.names()) or [interface.source for interface in network.interfaces]

    def fault(sources: list[Source], nodes: list[str], level: Level) -> Fault:
        sources = [service.configured.parameter_sources["nic"], *sources]
        steps = [networking.ADDRESSES.on(node) for node in nodes]
        name = service.configured.id
        return Fault("missing", sources, steps, at_most=level, resource=name, nodes=listed(nodes), nic=nic)

    return _on_spares(service, "ip_addr.txt", ask, fault)


@needs_configuration
def _interface_names(incident: Incident) -> Verdicts:
    for resource, address in addresses(incident):
        if resource.parameters.get("nic") or "nic" in resource.by_rule:
            continue
        found = {node: row for node, network in _networks(incident).items() if (row := _interface(network, address))}
        names = {name for name, _ in found.values()}
        if len(names) <= 1:
            yield PASSED if len(_networks(incident)) > 1 else Lacks("ip_addr.txt")
            continue
        yield Fault(
            "differ",
            [resource.parameter_sources["ip"], *(source for _, source in found.values())],
            set_parameter(incident, resource.id, "nic", min(names)),
            verify=[networking.CONNECTED_ROUTE.given(ip=address)],
            resource=resource.id,
            address=address,
            told=on_each({node: name for node, (name, _) in found.items()}),
        )


def _interface(network: NodeNetwork, address: str) -> tuple[str, Source] | None:
    """Return the first interface in the segment of an address, else the one that has the address itself."""
    held = network.holds(address)
    found = network.in_segment(address) or ([(held.interface, held.source)] if held else [])
    return (bare_name(found[0][0]), found[0][1]) if found else None


def _agents_installed(incident: Incident) -> Verdicts:
    if scheduled(incident) is None:
        yield NO_CIB
    for service in services(incident):
        yield from _agent_of(incident, service)


def _agent_of(incident: Incident, service: Service) -> Verdicts:
    resource, cib = service.configured, scheduled(incident)
    bans = (ban for instance in service.instances for ban in instance.bans if ban.operation != "start")
    refused = {ban.node.name: ban.line for ban in bans if ban.node and ban.rc == OcfRc.NOT_INSTALLED}
    kinds: dict[str, str] = {}

    def ask(node: str) -> _Answer:
        agent = rows_of_node(incident, node, "agents").get(resource.agent or "")
        unit = unit_file(incident, node, resource)
        lines = {
            "masked": unit.source if unit and unit.state == "masked" else None,
            "missing": agent.source if agent and not agent.installed else None,
            "refused": cib.source(refused.get(node)) if cib else None,
        }
        if kind := next((kind for kind, line in lines.items() if line), None):
            kinds[node] = kind
            return [lines[kind]]
        return True if agent or unit else None

    def fault(sources: list[Source], nodes: list[str], level: Level) -> Fault:
        kind = kinds[nodes[0]] if len(set(kinds.values())) == 1 else "refused"
        steps = [look_again(incident, resource.id, node) for node in nodes]
        return Fault(
            kind, sources, steps, at_most=level, resource=resource.id, nodes=listed(nodes), agent=resource.agent
        )

    return _on_spares(service, "agents.txt", ask, fault)


def _files_present(incident: Incident) -> Verdicts:
    if scheduled(incident) is None:
        yield NO_CIB
    mounted = [resource.parameters.get("directory") for resource in using(incident, "Filesystem")]
    mounted += [resource.parameters.get("link") for resource in using(incident, "symlink")]
    elsewhere = tuple(f"{folder.rstrip('/')}/" for folder in (*_VOLATILE, *filter(None, mounted)))
    for service in services(incident):
        for parameter, path in service.configured.parameters.items():
            is_input = not any(part in parameter.lower() for part in _WRITTEN_AT_START)
            if is_input and path.startswith("/") and not f"{path}/".startswith(elsewhere):
                yield from _file_of(incident, service, parameter, has_shared_files=bool(mounted))


def _file_of(incident: Incident, service: Service, parameter: str, *, has_shared_files: bool) -> Verdicts:
    resource = service.configured
    path, named = resource.parameters[parameter], resource.parameter_sources.get(parameter)
    rows = {node: rows_of_node(incident, node, "paths").get(path) for node in (*service.runs_on, *service.spares)}
    needed = check_texts("spares")["files-present"].values.get(agent_type(resource.agent) or "", ())
    examples = [row.exists for node in service.runs_on or service.spares if (row := rows[node])]
    if parameter not in needed and examples and not any(examples):
        return  # it runs without, or no node has it

    def ask(node: str) -> _Answer:
        row = rows[node]
        return None if row is None or not (examples or parameter in needed) else row.exists or [row.source]

    def fault(sources: list[Source], nodes: list[str], level: Level) -> Fault:
        # The path may be a link into a file system that moves with the resource.
        level = level if parameter in needed and not has_shared_files else Level.AT_RISK
        steps = [system.FILE.given(file=path).on(node) for node in nodes]
        words: Words = {"nodes": listed(nodes), "path": path, "parameter": parameter}
        return Fault("missing", [named, *sources], steps, at_most=level, resource=resource.id, **words)

    yield from _on_spares(service, "paths.txt", ask, fault)
    sums = {node: row for node, row in rows.items() if row and row.checksum}
    if len({row.checksum for row in sums.values()}) > 1:
        steps = [cluster_daemons.FILE_SUM.given(file=path)]
        sources = [named, *(row.source for row in sums.values())]
        yield Fault("differs", sources, steps, resource=resource.id, path=path, nodes=listed(sums))


def _accounts_present(incident: Incident) -> Verdicts:
    if scheduled(incident) is None:
        yield NO_CIB
    names = check_texts("spares")["accounts-present"].values["parameters"]
    for service in services(incident):
        for parameter in names:
            if service.configured.parameters.get(parameter):
                yield from _account_of(incident, service, parameter)


def _account_of(incident: Incident, service: Service, parameter: str) -> Verdicts:
    resource = service.configured
    account, named = resource.parameters[parameter], resource.parameter_sources.get(parameter)
    rows = {node: rows_of_node(incident, node, "accounts").get(account) for node in (*service.runs_on, *service.spares)}
    existing = {node: row for node, row in rows.items() if row and row.exists}
    if not existing and all(rows.values()):
        return  # it is no account of the system, but perhaps one of a database
    show = system.USER.given(name=account)

    def ask(node: str) -> _Answer:
        row = rows[node]
        return None if row is None or not existing else row.exists or [row.source]

    def fault(sources: list[Source], nodes: list[str], level: Level) -> Fault:
        words: Words = {"nodes": listed(nodes), "account": account}
        steps = [show.on(next(iter(existing)))]
        return Fault("missing", [named, *sources], steps, at_most=level, resource=resource.id, **words)

    yield from _on_spares(service, "accounts.txt", ask, fault)
    ids = {node: str(row.uid) for node, row in existing.items() if row.uid is not None}
    if len(set(ids.values())) > 1 and using(incident, "Filesystem"):
        sources = [row.source for row in existing.values()]
        yield Fault("ids", sources, [show], resource=resource.id, account=account, values=on_each(ids))


CHECKS = {
    "address-network": _address_network,
    "address-interface": _address_interface,
    "interface-names": _interface_names,
    "agents-installed": _agents_installed,
    "files-present": _files_present,
    "accounts-present": _accounts_present,
}
