"""Finds differences between nodes that should be identical: packages, paths, accounts, names, routes and settings."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.configuration import Interface, VersionFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.node_network import base_interface_name, ip_of, network_at, routes_to_others
from ha_report.cluster.nodes.node_paths import (
    has_fixed_content,
    is_log_path,
    is_volatile,
    owner_and_mode_of,
    statuses_of,
)
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase

MISSING = Phrase("missing")
_PRESENT = Phrase("present")
_CHECKSUM_DIGITS = 8  # digits
# Sysctls that are node-specific or mere counters.
_PER_NODE_SYSCTLS = lazy_compile(
    r"kernel\.(?:hostname|domainname|random\.|ns_last_pid|pty\.nr|sched_domain|perf_event_max_sample_rate)"
    r"|fs\.(?:\w+-(?:nr|state)|quota\.)|.*(?:_count|_key|_secret)$"
)
_VIRTUAL_INTERFACES = ("veth", "vnet", "tap", "tun", "docker", "virbr", "cni", "br-")  # interfaces that come and go


class NodeValue(NamedTuple):
    """The value on one node."""

    node: str
    text: str  # MISSING if it has no such thing
    source: Source | None


class NodeDifference(NamedTuple):
    """A thing that differs between the nodes whose files show it."""

    kind: str  # a key of KINDS
    name: str
    values: tuple[NodeValue, ...]
    is_relevant: bool = False  # a finding quotes one of its lines


KINDS = {
    "path": Phrase("path"),
    "content": Phrase("content of a file"),
    "account": Phrase("account"),
    "agent": Phrase("agent"),
    "host name": Phrase("name in /etc/hosts"),
    "route": Phrase("route"),
    "interface": Phrase("interface"),
    "sysctl": Phrase("kernel setting"),
    "lvm": Phrase("setting in lvm.conf"),
    "fstab": Phrase("entry in /etc/fstab"),
    "unit": Phrase("unit"),
    "unit setting": Phrase("setting of a unit"),
    "security": Phrase("security module"),
    "system": Phrase("operating system"),
    "package": Phrase("package"),
}
_Rows = Iterable[tuple[str, str, Source]]  # name, value, line


def differences_of(data: ClusterData, quoted: Collection[Source] = ()) -> list[NodeDifference]:
    """Return the differences between the nodes, first those that one of the `quoted` lines shows."""
    rows = [row._replace(is_relevant=any(value.source in quoted for value in row.values)) for row in _differences(data)]
    return sorted(rows, key=lambda row: not row.is_relevant)


@per_cluster
def _differences(data: ClusterData) -> list[NodeDifference]:
    nodes = sorted({file.node for file in data.facts if file.node})
    if len(nodes) <= 1:
        return []
    differences: list[NodeDifference] = []
    for kind, (read, is_whole) in _READERS.items():
        tables = {node: _values_by_name(node, read(data, node)) for node in nodes}
        differences += _compare_tables(
            kind, {node: table for node, table in tables.items() if table}, is_whole=is_whole
        )
    return differences


def _values_by_name(node: str, rows: _Rows) -> dict[str, NodeValue]:
    return {name: NodeValue(node, text, source) for name, text, source in rows}


def _compare_tables(
    kind: str, tables: Mapping[str, Mapping[str, NodeValue]], *, is_whole: bool
) -> Iterator[NodeDifference]:
    """Yield the names whose values differ.  A missing name counts only if the tables are complete (`is_whole`)."""
    for name in sorted({*table for table in tables.values()}):
        values = tuple(
            table.get(name) or NodeValue(node, MISSING, None)
            for node, table in tables.items()
            if is_whole or name in table
        )
        if len({value.text for value in values}) > 1:
            yield NodeDifference(kind, name, values)


def _paths(data: ClusterData, node: str) -> _Rows:
    for path, status in statuses_of(data, node).items():
        is_made_by_service = is_volatile(path) or (is_log_path(path) and status.kind == "file")
        if not is_made_by_service:
            state: str = MISSING
            if status.exists:
                state = owner_and_mode_of(status) or _PRESENT
            yield path, state, status.source


def _checksums(data: ClusterData, node: str) -> _Rows:
    for path, status in statuses_of(data, node).items():
        if status.checksum and has_fixed_content(path):
            digest = status.checksum.rpartition("-")[2]  # without the id of the key, which all nodes share
            yield path, Phrase("checksum {digits}", digits=digest[:_CHECKSUM_DIGITS]), status.source


def _accounts(data: ClusterData, node: str) -> _Rows:
    for account in system_of(data, node).accounts:
        number = _PRESENT if account.uid is None else f"uid {account.uid}"
        yield account.name, number if account.exists else MISSING, account.source


def _agents(data: ClusterData, node: str) -> _Rows:
    return ((row.name, _PRESENT if row.installed else MISSING, row.source) for row in system_of(data, node).agents)


def _host_names(data: ClusterData, node: str) -> _Rows:
    """Yield the first address of each name; a node's own name often has an address of the loopback."""
    nodes = {file.node for file in data.facts}
    for entry in reversed(system_of(data, node).hosts):
        is_local = (address := ip_of(entry.address)) is None or address.is_loopback
        for name in entry.names:
            if not (is_local and name.partition(".")[0] in nodes):
                yield name, entry.address, entry.source


def _routes(data: ClusterData, node: str) -> _Rows:
    network = network_at(data, node, None)
    if not network or not network.is_whole:
        return
    for route in routes_to_others(network):
        next_hop = f"via {route.gateway}" if route.gateway else f"dev {route.interface}"
        yield route.destination, next_hop, route.source


def _interfaces(data: ClusterData, node: str) -> _Rows:
    network = network_at(data, node, None)
    if not network or not network.is_whole:
        return
    for interface in network.interfaces:
        if not interface.name.startswith(_VIRTUAL_INTERFACES) and ":" not in interface.name:
            state = _link_state(interface)
            text = f"{state} mtu {interface.mtu}" if interface.mtu else state
            yield base_interface_name(interface.name), text, interface.source


def _link_state(interface: Interface) -> str:
    if interface.up is False:
        return "DOWN"
    return "NO-CARRIER" if interface.carrier is False else "UP"


def _sysctls(data: ClusterData, node: str) -> _Rows:
    return (row for row in system_of(data, node).sysctls if not _PER_NODE_SYSCTLS.match(row.name))


def _fstab(data: ClusterData, node: str) -> _Rows:
    """Return the fstab entries without their devices, as each node has its own disks."""
    return ((row.directory, f"{row.type} {','.join(row.options)}", row.source) for row in system_of(data, node).fstab)


def _os_versions(data: ClusterData, node: str) -> _Rows:
    for file in data.facts:
        if file.node == node and isinstance(file.facts, VersionFacts):
            versions = {Phrase("distribution"): file.facts.distribution, Phrase("kernel"): file.facts.kernel}
            yield from ((name, *version) for name, version in versions.items() if version)


# In the order of the report's table.  The flag says whether the reader lists every item of its kind on a node.
_READERS: dict[str, tuple[Callable[[ClusterData, str], _Rows], bool]] = {
    "path": (_paths, False),
    "content": (_checksums, False),
    "account": (_accounts, False),
    "agent": (_agents, False),
    "host name": (_host_names, True),
    "route": (_routes, True),
    "interface": (_interfaces, True),
    "sysctl": (_sysctls, False),
    "lvm": (lambda data, node: system_of(data, node).lvm_settings, True),
    "fstab": (_fstab, True),
    "unit": (lambda data, node: system_of(data, node).unit_files, False),
    "unit setting": (lambda data, node: system_of(data, node).unit_settings, False),
    "security": (lambda data, node: system_of(data, node).security_modes, False),
    "system": (_os_versions, False),
    "package": (lambda data, node: system_of(data, node).packages, True),
}
