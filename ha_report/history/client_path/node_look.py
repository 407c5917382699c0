"""What the nodes showed when the last status was taken: networks, and the resources' sockets."""

from posixpath import dirname

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import ResourceState, Snapshot, base_name
from ha_report.cluster.model.node_system import Listener
from ha_report.cluster.nodes.node_lookups import listeners_on
from ha_report.cluster.nodes.node_network import NodeNetwork, are_collected_together, networks_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import configured_ports, needs_by_resource, usual_programs
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND
from ha_report.history.final_status import last_status
from ha_report.history.nodes.last_look import is_current
from ha_report.history.pending_operations import OPERATIONS_BY_ROLE
from ha_report.history.periods import history_of

FIRST_EPHEMERAL_PORT = 32768
_CLUSTER_UNITS = ("pacemaker", "corosync", "heartbeat", "user@")  # su moves a server into the account's unit


@per_cluster
def sampled_status(data: ClusterData) -> Snapshot | None:
    """Return the last output of crm_mon that lists resources, or else the CIB of a running cluster.

    The nodes' networks and sockets are compared with this status, so they count only if collected along with it.
    """
    outputs = (each for each in reversed(data.snapshots) if each.resources and each.format != "cib")
    status = last_status(data)
    fallback = None
    if status and status.snapshot.input_name is None:  # not a saved input of the scheduler
        fallback = status.snapshot
    return next(outputs, fallback)


@per_cluster
def network_now(data: ClusterData, node: str) -> NodeNetwork | None:
    """Return the network of `node`, if collected together with the last status."""
    if (status := sampled_status(data)) is None:
        return None
    # A bundle has the layout COLLECTION/NODE/FILE.
    node_folder = status.file.rpartition("/")[0]
    collection = node_folder.rpartition("/")[0]
    status_us = None if status.format == "cib" else status.time_us  # a CIB has the time of its last change
    together = (each for each in networks_of(data, node) if each.collection == collection)
    return next((each for each in together if are_collected_together([status_us, each.time_us])), None)


def was_started_after(data: ClusterData, resource: str, node: str, network: NodeNetwork) -> bool:
    """Say whether `resource` started on `node` after `network` was collected.

    The nodes' outputs can be many seconds apart.
    """
    if (resource, node) in _started_during_collection(data):
        return True
    run = history_of(data).last(resource).get(node)
    return bool(run and run.is_exact and network.time_us and is_later(run.begin_us, network.time_us + SECOND))


@per_cluster
def _started_during_collection(data: ClusterData) -> set[tuple[str, str | None]]:
    """Return (resource, node) for each start that happened while the files were being collected.

    The last status shows the resource as started there, and another output, taken moments earlier, does not.
    """
    last = sampled_status(data)
    if last is None or last.format == "cib" or last.time_us is None:
        return set()
    started = _started_in(last)
    arrived = set()
    for earlier in data.snapshots:
        if earlier.format == "cib" or earlier.time_us is None or earlier.time_us >= last.time_us:
            continue
        is_other_output = earlier.file != last.file and dirname(earlier.file) == dirname(last.file)
        if is_other_output and are_collected_together([earlier.time_us, last.time_us]):
            listed = {base_name(row.id) for row in earlier.resources}
            arrived |= {(name, node) for name, node in started - _started_in(earlier) if name in listed}
    return arrived


def _started_in(status: Snapshot) -> set[tuple[str, str | None]]:
    return {(base_name(row.id), row.node) for row in status.resources if row.role == "Started"}


@per_cluster
def has_pending_operation(data: ClusterData, resources: tuple[str, ...]) -> bool:
    """Say whether the cluster is starting, stopping, promoting or demoting any of `resources`."""
    return any(row.role in OPERATIONS_BY_ROLE for name in resources for row in rows_by_resource(data).get(name, ()))


@per_cluster
def rows_by_resource(data: ClusterData) -> dict[str, list[ResourceState]]:
    """Return the instances of each resource at the end of the files."""
    return grouped(data.resources, lambda row: base_name(row.id))


@per_cluster
def resources_on(data: ClusterData, node: str) -> dict[str, ConfiguredResource]:
    """Return the primitives that run on a node."""
    names = (base_name(row.id) for row in data.resources if row.node == node and row.runs)
    return {name: resource for name in names if (resource := resource_of(data, name))}


def has_ephemeral_port(socket: Listener) -> bool:
    """Say whether the kernel may have chosen the port of `socket`, in which case no client is set up for that port."""
    return socket.port >= FIRST_EPHEMERAL_PORT


@per_cluster
def sockets_on(data: ClusterData, node: str) -> list[Listener]:
    """Return the sockets on which `node` waits for clients.

    A UDP socket with an ephemeral port is left out, being usually a client's.
    """
    return [each for each in all_sockets_on(data, node) if each.protocol == "tcp" or not has_ephemeral_port(each)]


@per_cluster
def all_sockets_on(data: ClusterData, node: str) -> list[Listener]:
    """Return the unconnected sockets of `node`, each with the owning resource, if any."""
    if network_now(data, node) is None:
        return []
    listed = list(system_of(data, node).listeners) or _from_socket_table(data, node)
    owners = _Owners(data, node)
    return [row._replace(resource=owners.of(row)) for row in listed if is_current(data, row.source.file)]


def _from_socket_table(data: ClusterData, node: str) -> list[Listener]:
    """Return what ss or netstat has printed, for bundles without listeners.txt."""
    whole = {entry.path for entry in data.inputs if entry.is_whole}
    return [
        Listener(row.protocol, _plain_address(row.address), row.port, row.source, row.pid, row.process)
        for row in listeners_on(data, node)
        if row.source.file in whole
    ]


def _plain_address(text: str) -> str:
    return text.partition("%")[0].strip("[]").removeprefix("::ffff:")


class _Owners:
    """Finds the resource that owns a socket, among the resources running on one node."""

    def __init__(self, data: ClusterData, node: str) -> None:
        self._running = running = resources_on(data, node)
        self._by_unit = {unit_name(resource.agent): name for name, resource in running.items()}
        needs = needs_by_resource(data, node)
        self._by_pid = {pid: name for name in running if name in needs for pid in needs[name].pids}
        with_processes = set(self._by_pid.values())
        without_processes = [resource for name, resource in running.items() if name not in with_processes]
        self._by_program: dict[str, list[ConfiguredResource]] = {}
        for resource in without_processes:
            for program in usual_programs(resource):
                self._by_program.setdefault(program, []).append(resource)

    def of(self, socket: Listener) -> str | None:
        """Return the resource that owns `socket`, by systemd unit, environment, recorded processes or program name."""
        if socket.unit and socket.unit in self._by_unit:
            return self._by_unit[socket.unit]
        if socket.resource:
            name = base_name(socket.resource)
            return name if name in self._running else None
        return self._by_pid.get(socket.pid or 0) or self._by_name(socket)

    def _by_name(self, socket: Listener) -> str | None:
        """Return the owner of `socket` by program name, for a server whose title has overwritten the environment."""
        if socket.unit and not socket.unit.startswith(_CLUSTER_UNITS):
            return None
        alike = self._by_program.get(socket.program or "", [])
        if len(alike) > 1:
            alike = [resource for resource in alike if str(socket.port) in configured_ports(resource)]
        return alike[0].id if len(alike) == 1 else None
