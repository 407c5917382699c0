"""Separates several clusters in the same files, such as a central syslog, by which nodes mention each other."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from copy import copy
from dataclasses import replace
from typing import Any, NamedTuple

from ha_report.cluster.canonical_names import domain_of, domains_with_namesakes, short_host_name
from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.event_lookups import SYSTEM_PROGRAMS
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import InputFile

OTHER_CLUSTER_SKIP_REASON = "of another cluster"
# Lines that name a node as a member, whatever host writes them.
_MEMBER_KINDS = frozenset(
    {"node-state", "dc-set", "action-requested", "action-failed", "attribute-changed", "online-status"}
)
_MIN_NODES = 2  # a host that names only itself may be cut off from any cluster


class DetectedCluster(NamedTuple):
    """One of several clusters in the files."""

    nodes: tuple[str, ...]
    hosts: frozenset[str]  # its nodes under all their names
    name: str | None

    def is_called(self, name: str) -> bool:
        """Say whether `name` is that of the cluster or of one of its nodes."""
        namesakes = (host for host in self.hosts if short_host_name(host) == short_host_name(name))
        domain = domain_of(name)
        return name == self.name or any(not domain or domain_of(host) in ("", domain) for host in namesakes)


def clusters_in(readings: Readings) -> list[DetectedCluster]:
    """Return the groups of hosts that never mention each other; empty unless there are several."""
    pairs = {(event.writer, event.node) for event in readings.events}
    writers = {writer for writer, _ in pairs if writer}
    if len(writers) < _MIN_NODES:
        return []
    if clusters := _clusters_by_domain(readings, writers):
        return clusters
    statuses = [[node.name for node in snapshot.nodes] for snapshot in readings.snapshots]
    groups = [
        hosts for hosts in _connected_components([*pairs, *statuses]) if len(hosts) >= _MIN_NODES and hosts & writers
    ]
    if len(groups) < _MIN_NODES:
        return []
    members = {event.node for event in readings.events if event.kind in _MEMBER_KINDS}.union(*statuses)
    names = {snapshot.nodes[0].name: snapshot.cluster.name for snapshot in readings.snapshots if snapshot.nodes}
    clusters = [
        DetectedCluster(
            tuple(sorted(hosts & members)), frozenset(hosts), next(filter(None, map(names.get, sorted(hosts))), None)
        )
        for hosts in groups
    ]
    clusters = [cluster for cluster in clusters if len(set(map(short_host_name, cluster.nodes))) >= _MIN_NODES]
    if len(clusters) >= _MIN_NODES:
        return sorted(clusters, key=lambda cluster: cluster.nodes)
    return []


def _clusters_by_domain(readings: Readings, writers: set[str]) -> list[DetectedCluster]:
    """Return a cluster for each domain, if hosts have the same short name in several, and nothing connects these."""
    domains = domains_with_namesakes(writers)
    if not domains or any(len(domains.intersection(map(domain_of, hosts))) > 1 for hosts in _related_hosts(readings)):
        return []
    by_domain = grouped(sorted(writers), domain_of)
    return [DetectedCluster(tuple(by_domain[name]), frozenset(by_domain[name]), name) for name in sorted(domains)]


def _related_hosts(readings: Readings) -> Iterator[Iterable[str]]:
    """Yield the names of hosts that mention each other, that a status lists together, or under which one process logs."""
    yield from {(event.writer, event.node) for event in readings.events if event.writer and event.node}
    yield from ([node.name for node in snapshot.nodes] for snapshot in readings.snapshots)
    processes = {(event.writer, event.program, event.pid) for event in readings.events if event.writer and event.pid}
    daemons = (
        process for process in processes if process[1] not in SYSTEM_PROGRAMS
    )  # systemd has the pid 1 everywhere
    for same in grouped(daemons, lambda process: (short_host_name(process[0]), *process[1:])).values():
        yield [writer for writer, _, _ in same]


def _connected_components(groups: Iterable[Iterable[str | None]]) -> Iterator[set[str]]:
    """Yield the hosts of groups that are connected by common hosts."""
    neighbours: dict[str, set[str]] = defaultdict(set)
    for group in groups:
        hosts = [name for host in group if host for name in (host, short_host_name(host))]
        for host in hosts:
            neighbours[host].add(hosts[0])
            neighbours[hosts[0]].add(host)
    while neighbours:
        component, pending = set(), [next(iter(neighbours))]
        while pending:
            component.add(host := pending.pop())
            pending += neighbours.pop(host, ())
        yield component


def readings_by_cluster(readings: Readings, clusters: list[DetectedCluster]) -> list[Readings]:
    """Split the readings by cluster, dropping the rows whose cluster is unknown."""
    owners = _ClusterAssigner(readings, clusters)
    parts = [
        Readings(
            paths=readings.paths,
            line_offsets=readings.line_offsets,
            programs=readings.programs,
            fields_of=readings.fields_of,
            is_harmless=readings.is_harmless,
        )
        for _ in clusters
    ]
    for name, rows in owners.rows_with_owners().items():
        for owner, row in rows:
            if owner is not None:
                getattr(parts[owner], name).append(copy(row) if name in ("snapshots", "inputs") else row)
    return parts


def without_other_clusters(readings: Readings, clusters: list[DetectedCluster], chosen: DetectedCluster) -> Readings:
    """Remove the rows of all clusters but `chosen`.  Rows of no cluster, such as a storage server's, are kept."""
    owners, kept_owners = _ClusterAssigner(readings, clusters), (None, clusters.index(chosen))
    rows = owners.rows_with_owners()
    inputs = [
        _input_for_chosen_cluster(entry, owner in kept_owners, owners.cluster_of(entry.node) in kept_owners)
        for owner, entry in rows["inputs"]
    ]
    skipped_paths = {entry.path for entry in inputs if entry.skipped == OTHER_CLUSTER_SKIP_REASON}
    kept_rows = {name: [row for owner, row in owned if owner in kept_owners] for name, owned in rows.items()}
    return replace(
        readings,
        inputs=inputs,
        events=kept_rows["events"],
        records=kept_rows["records"],
        snapshots=kept_rows["snapshots"],
        facts=kept_rows["facts"],
        metric_files={path: file for path, file in readings.metric_files.items() if path not in skipped_paths},
        cibs={path: cib for path, cib in readings.cibs.items() if path not in skipped_paths},
        counters={path: counter for path, counter in readings.counters.items() if path not in skipped_paths},
        other_hosts=sorted(host for cluster in clusters if cluster is not chosen for host in cluster.hosts),
    )


def _input_for_chosen_cluster(entry: InputFile, keeps_file: bool, keeps_node: bool) -> InputFile:
    if not keeps_file:
        return InputFile(entry.path, bytes=entry.bytes, lines=entry.lines, skipped=OTHER_CLUSTER_SKIP_REASON)
    return entry if keeps_node else replace(entry, node=None)


class _ClusterAssigner:
    """Assigns each row the index of its cluster; None if it belongs to no known cluster, or to several."""

    def __init__(self, readings: Readings, clusters: list[DetectedCluster]) -> None:
        self._readings = readings
        self._hosts = {host: number for number, cluster in enumerate(clusters) for host in cluster.hosts}

    def cluster_of(self, *hosts: str | None) -> int | None:
        return next((self._hosts[host] for host in hosts if host in self._hosts), None)

    def rows_with_owners(self) -> Mapping[str, list[tuple[int | None, Any]]]:
        """Return the rows with their owners, by the fields of Readings."""
        readings = self._readings
        events = [(self.cluster_of(event.writer, event.node), event) for event in readings.events]
        snapshots = [(self.cluster_of(*(node.name for node in status.nodes)), status) for status in readings.snapshots]
        owners_by_file: dict[str, set[int | None]] = defaultdict(set)
        for owner, event in events:
            owners_by_file[event.file].add(owner)
        for owner, status in snapshots:
            owners_by_file[status.file].add(owner)
        files = {}
        for entry in readings.inputs:
            if owners_by_file[entry.path] - {None}:
                files[entry.path] = _sole_owner(owners_by_file[entry.path])
            else:
                files[entry.path] = self.cluster_of(entry.node)
        lines = {(event.file, event.line): owner for owner, event in events}
        return {
            "events": events,
            "snapshots": [(files.get(status.file) if owner is None else owner, status) for owner, status in snapshots],
            "records": [
                (lines.get(record.source, files.get(record.source.file)), record) for record in readings.records
            ],
            "facts": [(files.get(facts.file), facts) for facts in readings.facts],
            "inputs": [(files[entry.path], entry) for entry in readings.inputs],
        }


def _sole_owner(owners: set[int | None]) -> int | None:
    return next(iter(owners)) if len(owners) == 1 else None
