"""Determines whether a resource can start on a node, from that node's data and that of the nodes where it runs."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import linked_resources
from ha_report.cluster.config.lookups import agent_of, agent_type, is_user_service, parents_of, resource_of
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import OcfRc, Source
from ha_report.cluster.nodes.node_paths import (
    cluster_links,
    cluster_mounts,
    is_below,
    is_log_path,
    is_volatile,
    status_of,
)
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.probes.addresses import probe_name
from ha_report.diagnosis.probes.file_systems import probe_file_system
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.interfaces import interface_fault
from ha_report.diagnosis.probes.parameters import PROGRAM_PARAMETER, defaults_of
from ha_report.diagnosis.probes.paths import missing_input_fault
from ha_report.diagnosis.probes.software import agent_fault, missing_package_fault, probe_account
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.last_state import cluster_nodes
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib.resources import parameters_on
from ha_report.placement.cib_at_time import latest_cib
lazy from ha_report.diagnosis.probes.access import ACCOUNT_PARAMETER, probe_access, wanted_access
lazy from ha_report.diagnosis.probes.units.unit_faults import unit_obstacles

# Parameters that name what a service reads.  It may create other paths itself.
_INPUT_PARAMETER = lazy_compile(r"(?i)conf|cfg|^(?:pgdata|datadir|device)$")
# Agents that add no interface, account or file to a node, other than what they mount.
_AGENTS_WITHOUT_SIDE_EFFECTS = frozenset(
    "IPaddr2 IPaddr IPv6addr IPsrcaddr Route SendArp Filesystem LVM LVM-activate drbd Raid1 iscsi lvmlockd controld sfex ping"
    " pingd ethmonitor azure-lb portblock Dummy Delay Stateful pgsql mysql apache nginx".split()
)


@per_cluster
def start_faults(data: ClusterData, resource: str, node: str, time_us: int | None = None) -> tuple[Fault, ...]:
    """Return the faults that would prevent a primitive from starting on a node, using the files nearest to `time_us`.

    A fault has an `rc` if the start is certain to fail.  Without its agent, nothing else matters.
    """
    if (inquiry := inquiry_into(data, resource, node, time_us)) is None:
        return ()
    if fault := agent_fault(inquiry):
        return (fault,)
    faults = (
        interface_fault(inquiry),
        *_parameter_faults(inquiry, is_running=runs_elsewhere(inquiry)),
        *_obstacles_of_unit(inquiry),
    )
    return uncertain_if_provided(inquiry, [fault for fault in faults if fault])


def inquiry_into(data: ClusterData, resource: str, node: str, time_us: int | None = None) -> Inquiry | None:
    """Build the inquiry for starting a primitive on a node; None if its parameters there are not known."""
    configured = resource_of(data, resource)
    parameters = _parameters_on_node(data, configured, node) if configured else None
    if configured is None or parameters is None:
        return None
    trouble = Trouble(TroubleKind.OPERATION, resource, node, time_us, agent=configured.agent, named=parameters)
    active_nodes = tuple(other for other in present_state(data).location(resource).running if other != node)
    peers = active_nodes or tuple(other for other in cluster_nodes(data) if other != node)
    return Inquiry(data, trouble, node, peers, messages=(), context=())


def runs_elsewhere(inquiry: Inquiry) -> bool:
    """Say whether the resource runs on the first peer."""
    return any(peer in present_state(inquiry.data).location(inquiry.resource).running for peer in inquiry.peers[:1])


def uncertain_if_provided(inquiry: Inquiry, faults: list[Fault]) -> tuple[Fault, ...]:
    """Mark the faults as uncertain if a resource that starts earlier may provide what is missing."""
    if faults and not _linked_agents(inquiry, "order") <= _AGENTS_WITHOUT_SIDE_EFFECTS:
        return tuple(fault._replace(rc=None) for fault in faults)
    return tuple(faults)


def may_come_with_storage(inquiry: Inquiry, path: str) -> bool:
    """Say whether a path may be a link into a file system that moves with the resource."""
    agents = _linked_agents(inquiry, "order") | _linked_agents(inquiry, "colocation")
    return "Filesystem" in agents and not is_below(path, "/usr", "/bin", "/sbin")


def start_proof(data: ClusterData, resource: str, fault: Fault) -> tuple[Source, ...]:
    """Return the line of the parameter that names the faulty thing, and the lines that show the fault."""
    configured = resource_of(data, resource)
    parameter_source = configured.parameter_sources.get(fault.parameter) if configured and fault.parameter else None
    fault_sources = (Source(line.file, line.line) for part in fault.parts for line in part.proof)
    return tuple(filter(None, (parameter_source, *fault_sources)))


def _parameters_on_node(data: ClusterData, resource: ConfiguredResource, node: str) -> dict[str, str] | None:
    """Return the parameters on a node, including inherited ones; None if they depend on rules and there is no CIB."""
    if not resource.by_rule:
        levels = (*reversed(parents_of(data, resource.id)), resource)
        return {name: value for level in levels for name, value in level.parameters.items()}
    if (cib := latest_cib(data)) is None:
        return None
    instance, host = (
        cib.cluster.resource(resource.id) or cib.cluster.resource(f"{resource.id}:0"),
        cib.cluster.node(node),
    )
    if instance and host:
        return {name: str(value) for name, value in parameters_on(cib.cluster, instance, host).items()}
    return None


def _linked_agents(inquiry: Inquiry, kind: str) -> set[str | None]:
    """Return the agents of the primitives that start before the resource ("order"), or run with it ("colocation")."""
    data = inquiry.data
    others = (name for name in linked_resources(data, kind, inquiry.resource) if name != inquiry.resource)
    return {agent_type(agent) for name in others if (agent := agent_of(data, name)) and is_user_service(data, name)}


def _parameter_faults(inquiry: Inquiry, *, is_running: bool) -> Iterator[Fault | None]:
    """Yield the faults of the accounts, paths and host names in the parameters.

    `is_running` means that the resource runs on a peer, which then shows what the resource needs.
    """
    configured = inquiry.trouble.named
    is_stock_agent = inquiry.trouble.has_agent_of("ocf:heartbeat")
    for name, value in {**defaults_of(inquiry.data, inquiry.trouble), **configured}.items():
        faults: list[Fault | None] = []
        if value.startswith("/"):
            is_needed = (
                name in configured
                and bool(_INPUT_PARAMETER.search(name) or PROGRAM_PARAMETER.search(name))
                and not is_log_path(value)
            )
            if is_running or (is_needed and is_stock_agent):
                faults += _path_faults(inquiry, name, value, is_needed=is_needed, is_running=is_running)
        elif value and ACCOUNT_PARAMETER.search(name):
            fault = probe_account(inquiry, value).fault
            if fault and fault.is_new:
                faults.append(_with_failure_rc(fault, is_certain=name in configured or is_stock_agent))
        elif name in configured and is_running:
            faults.append(probe_name(inquiry, value.partition(":")[0]).fault)
        yield from (fault._replace(parameter=name) for fault in faults if fault)
    if is_running:
        yield missing_package_fault(inquiry)


def _path_faults(
    inquiry: Inquiry, name: str, path: str, *, is_needed: bool, is_running: bool
) -> Iterator[Fault | None]:
    data = inquiry.data
    peer_status = next(filter(None, (status_of(data, peer, path) for peer in inquiry.peers)), None)
    is_disk = (
        peer_status is not None
        and peer_status.kind == "block device"
        and _linked_agents(inquiry, "order") <= {*ADDRESS_AGENTS}
    )
    is_provided_at_run_time = is_below(path, *cluster_mounts(data), *cluster_links(data)) or (
        is_volatile(path) and not is_disk
    )
    is_expected = peer_status.exists if peer_status else is_needed
    if is_provided_at_run_time or (is_running and not is_expected):
        return
    if fault := missing_input_fault(inquiry, path, is_reported=False):
        yield _with_failure_rc(fault, is_certain=is_needed and not may_come_with_storage(inquiry, path))
    elif not is_disk:
        is_program = bool(PROGRAM_PARAMETER.search(name)) and not _INPUT_PARAMETER.search(name)
        access = "x" if is_program else wanted_access(inquiry, path)
        fault = probe_access(inquiry, path, access).fault
        if fault and fault.is_new:
            yield _with_failure_rc(
                fault._replace(parts=fault.parts[-1:]), is_certain=is_program and fault.culprit == path
            )
    if is_log_path(path) or (peer_status and peer_status.kind == "directory"):
        yield probe_file_system(inquiry, path).fault


def _with_failure_rc(fault: Fault | None, *, is_certain: bool) -> Fault | None:
    return fault._replace(rc=OcfRc.UNKNOWN_ERROR) if fault and is_certain else fault


def _obstacles_of_unit(inquiry: Inquiry) -> Iterator[Fault]:
    """Report what is certain to make the start of a unit fail."""
    if unit_name(inquiry.trouble.agent):
        yield from unit_obstacles(inquiry)
