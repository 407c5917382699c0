"""Checks of whether the spare nodes have what the resources need: networks, agents, files and accounts."""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import is_linked
from ha_report.cluster.config.lookups import agent_type
from ha_report.cluster.ip_addresses import address_resources, interfaces_in_segment, needs_route
from ha_report.cluster.model.configuration import ListeningPort
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.access_results import are_needs_tested
from ha_report.cluster.nodes.node_lookups import agent_on, host_entry, unit_of, user_account_of
from ha_report.cluster.nodes.node_network import last_networks, network_at
from ha_report.cluster.nodes.node_paths import cluster_mounts, has_fixed_content, is_below, status_of
from ha_report.cluster.nodes.service_needs import (
    certificates_of,
    has_same_settings,
    needs_of,
    ports_of,
    possible_hosts,
)
from ha_report.common.phrases import format_date_time, listed
from ha_report.common.times import DAY
from ha_report.diagnosis.advice import add_order, cluster_daemons, networking, reprobe_command, system
from ha_report.diagnosis.checks.cluster import (
    CheckedService,
    format_values_by_node,
    needs_configuration,
    resources_with_agent,
    services,
)
from ha_report.diagnosis.checks.verdicts import (
    NO_CIB,
    PASSED,
    Check,
    MissingInput,
    Verdicts,
    Violation,
    Words,
    check,
    failing_if,
)
from ha_report.diagnosis.probes import inquiry
from ha_report.diagnosis.probes.can_start import start_faults, start_proof
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.check_result import CheckLevel
from ha_report.results.step import Steps

_EXPIRES_SOON = 30 * DAY  # what expires within this time is worth a warning
_ACCOUNT_PARAMETERS = ("user", "pgdba")


def _service_check(name: str) -> Callable[[Callable[[ClusterData, CheckedService], Verdicts]], Check]:
    """Return a decorator that turns a check of one service into a check of all services."""
    return lambda check_service: Check(name, partial(_check_all_services, check_service), ())


def _check_all_services(
    check_service: Callable[[ClusterData, CheckedService], Verdicts], data: ClusterData
) -> Verdicts:
    if latest_cib(data) is None:
        yield NO_CIB
    for service in services(data):
        yield from check_service(data, service)


def _violations_on_spares(data: ClusterData, service: CheckedService, *kinds: str) -> Iterator[Violation]:
    """Yield the faults of these kinds on a service's spare nodes, each with all nodes that have it."""
    resource = service.configured
    groups: dict[tuple[str, str | None], dict[str, inquiry.Fault]] = {}
    for node in service.spares:
        for fault in start_faults(data, resource.id, node):
            if fault.kind in kinds and (fault.rc or fault.kind != "no-path" or not _were_needs_tested(data, service)):
                groups.setdefault((fault.kind, fault.culprit), {})[node] = fault
    for (kind, subject), by_node in groups.items():
        faults = list(by_node.values())
        words: Words = dict.fromkeys(("nic", "agent", "path", "account"), subject)
        violation_kind = "masked" if kind == "unit-masked" else "missing"
        yield Violation(
            violation_kind,
            [*start_proof(data, resource.id, fault) for fault in faults],
            dict.fromkeys(step for node, fault in by_node.items() for step in fix_and_check(fault, node)),
            at_most=failing_if(service.has_no_spare_but(by_node) and all(fault.rc for fault in faults)),
            resource=resource.id,
            nodes=listed(by_node),
            address=resource.parameters.get("ip"),
            parameter=faults[0].parameter,
            **words,
        )


def fix_and_check(fault: inquiry.Fault, node: str) -> Steps:
    """Return the steps against a fault of a node, and the checks that say what they must show."""
    return tuple(step.by_default_on(node) for step in (*fault.fix, *fault.verify) if step.sentence)


def _were_needs_tested(data: ClusterData, service: CheckedService) -> bool:
    """Say whether the service's requirements were tested on its spare nodes.

    If so, a mere difference is not reported.
    """
    pairs = [(active_node, node) for active_node in service.runs_on[:1] for node in service.spares]
    return bool(pairs) and all(are_needs_tested(data, service.configured.id, *pair) for pair in pairs)


def _data_verdicts(service: CheckedService, file: str, is_known: Callable[[str], object]) -> Verdicts:
    """Yield PASSED for each spare node for which the required data is known, and the missing file for the others."""
    return (PASSED if is_known(node) else MissingInput(file) for node in service.spares)


def _address_verdicts(data: ClusterData, service: CheckedService, *kinds: str) -> Verdicts:
    def is_known(node: str) -> bool:
        network = network_at(data, node, None)
        return network is not None and network.is_whole and bool(network.addresses)

    if agent_type(service.configured.agent) in ("IPaddr2", "IPaddr"):
        yield from _data_verdicts(service, "ip_addr.txt", is_known)
        yield from _violations_on_spares(data, service, *kinds)


@_service_check("address-network")
def _check_address_network(data: ClusterData, service: CheckedService) -> Verdicts:
    if needs_route(service.configured.parameters):
        yield from _address_verdicts(data, service, "no-segment", "interface-down")


@_service_check("address-interface")
def _check_address_interface(data: ClusterData, service: CheckedService) -> Verdicts:
    if service.configured.parameters.get("nic"):
        yield from _address_verdicts(data, service, "no-interface")


@check("interface-names", needs_configuration)
def _check_interface_names(data: ClusterData) -> Verdicts:
    for resource, address in address_resources(data):
        if resource.parameters.get("nic") or "nic" in resource.by_rule:
            continue
        interfaces = interfaces_in_segment(data, address)
        names = {name for name, _ in interfaces.values()}
        if len(names) <= 1:
            if len(last_networks(data)) > 1:
                yield PASSED
            else:
                yield MissingInput("ip_addr.txt")
            continue
        yield Violation(
            "differ",
            [resource.parameter_sources["ip"], *(source for _, source in interfaces.values())],
            [networking.CONNECTED_ROUTE.fill(ip=address)],
            resource=resource.id,
            address=address,
            interfaces=format_values_by_node({node: name for node, (name, _) in interfaces.items()}),
        )


@_service_check("agents-installed")
def _check_agents_installed(data: ClusterData, service: CheckedService) -> Verdicts:
    name, agent, cib = service.configured.id, service.configured.agent, latest_cib(data)
    bans = (ban for instance in service.instances for ban in instance.bans if ban.operation != "start")
    refused = {ban.node.name: ban.line for ban in bans if ban.node and ban.rc == OcfRc.NOT_INSTALLED}
    yield from _data_verdicts(
        service,
        "agents.txt",
        lambda node: node in refused or agent_on(data, node, agent) or unit_of(data, node, agent),
    )
    faults = list(_violations_on_spares(data, service, "no-agent", "unit-masked"))
    yield from faults
    if cib and not faults and (nodes := [node for node in service.spares if node in refused]):
        sources = [cib.source(refused[node]) for node in nodes]
        steps = [reprobe_command(data, name, node) for node in nodes]
        level = failing_if(service.has_no_spare_but(nodes))
        yield Violation("refused", sources, steps, at_most=level, resource=name, nodes=listed(nodes))


@_service_check("files-present")
def _check_files_present(data: ClusterData, service: CheckedService) -> Verdicts:
    resource = service.configured
    yield from _violations_on_spares(data, service, "no-path")
    for parameter, path in resource.parameters.items():
        if path.startswith("/") and has_fixed_content(path) and not is_below(path, *cluster_mounts(data)):
            statuses = {node: status_of(data, node, path) for node in (*service.runs_on, *service.spares)}
            yield from _data_verdicts(service, "paths.txt", statuses.get)
            sums = {node: status for node, status in statuses.items() if status and status.checksum}
            is_equivalent = all(has_same_settings(data, path, *pair) for pair in pairwise(sums))
            if (
                len({status.checksum for status in sums.values()}) > 1
                and not is_equivalent
                and not _were_needs_tested(data, service)
            ):
                steps = [cluster_daemons.FILE_SUM.fill(file=path)]
                sources = [resource.parameter_sources.get(parameter), *(status.source for status in sums.values())]
                yield Violation("differs", sources, steps, resource=resource.id, path=path, nodes=listed(sums))


@_service_check("accounts-present")
def _check_accounts_present(data: ClusterData, service: CheckedService) -> Verdicts:
    resource = service.configured
    yield from _violations_on_spares(data, service, "no-account")
    for account in filter(None, map(resource.parameters.get, _ACCOUNT_PARAMETERS)):
        accounts = {node: user_account_of(data, node, account) for node in (*service.runs_on, *service.spares)}
        yield from _data_verdicts(service, "accounts.txt", accounts.get)
        known = {node: row for node, row in accounts.items() if row and row.uid is not None}
        if (
            len({row.uid for row in known.values()}) > 1
            and resources_with_agent(data, "Filesystem")
            and not _were_needs_tested(data, service)
        ):
            ids = format_values_by_node({node: str(row.uid) for node, row in known.items()})
            steps = [system.USER.fill(name=account)]
            yield Violation(
                "ids", [row.source for row in known.values()], steps, resource=resource.id, account=account, values=ids
            )


@_service_check("certificates")
def _check_certificates(data: ClusterData, service: CheckedService) -> Verdicts:
    name = service.configured.id
    now_us = data.window_us[1]
    for node in (*service.runs_on, *service.spares):
        for path, end_us, source in certificates_of(data, node, name):
            expires_soon = now_us is not None and end_us < now_us + _EXPIRES_SOON
            if expires_soon:
                yield Violation("ends", [source], resource=name, node=node, path=path, time=format_date_time(end_us))
            else:
                yield PASSED


@per_cluster
def _servers(data: ClusterData) -> dict[int, dict[str, ListeningPort]]:
    """Map each port to the resources that listen on it. Resources that run on several nodes are omitted."""
    servers: dict[int, dict[str, ListeningPort]] = {}
    for service in services(data):
        if len(service.runs_on) == 1:
            for port in ports_of(data, service.runs_on[0], service.configured.id):
                servers.setdefault(port.port, {})[service.configured.id] = port
    return servers


def _may_be_connected(data: ClusterData, node: str, resource: str, port: int) -> bool:
    """Say whether a resource may hold a persistent connection to a port.

    A proxy connects per request, and starts without it.
    """
    is_connected = any(need.endpoint.endswith(f":{port}") for need in needs_of(data, node, resource).endpoints("peer"))
    return is_connected or not needs_of(data, node, resource).has("process")


@_service_check("order-of-clients")
def _check_order_of_clients(data: ClusterData, service: CheckedService) -> Verdicts:
    name, node = service.configured.id, next(iter(service.runs_on), "")
    wanted = [(host, port, source) for host, port, source in possible_hosts(data, node, name) if port]
    local = {"localhost", "127.0.0.1", *(address for _, address in address_resources(data))} if wanted else set()
    for host, port, source in {row[1]: row for row in wanted}.values():
        servers, entry = _servers(data).get(port, {}), host_entry(data, node, host)
        resolved = entry.address if entry else host
        if name in servers or local.isdisjoint((host, resolved)):
            continue
        for server, listener in servers.items():
            is_ordered = is_linked(data, "order", name, server) or is_linked(data, "order", server, name)
            steps = add_order(data, server, name)
            level = CheckLevel.AT_RISK if _may_be_connected(data, node, name, port) else CheckLevel.ADVICE
            violation = Violation(
                "none", [source, listener.source], steps, at_most=level, resource=name, first=server, port=str(port)
            )
            yield PASSED if is_ordered else violation
