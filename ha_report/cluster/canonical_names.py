"""Normalises the names of nodes and resources that differ between the files of a cluster."""

from collections.abc import Iterable, Iterator, Mapping

from ha_report.cluster.cluster_data import ClusterData, Readings
from ha_report.cluster.config.lookups import CLONES, primitives_in, resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import ResourceState, Snapshot, base_name
from ha_report.common.safe_regex import lazy_compile

_ADDRESS = lazy_compile(r"[\d.:]+")


def aliases_among(hosts: Iterable[str], nodes: Iterable[str]) -> dict[str, str]:
    """Map each of `hosts` that is a short or long name of exactly one node to that node, ignoring case."""
    by_short_name = grouped(set(nodes), short_host_name)
    nodes_by_host = {host: by_short_name.get(short_host_name(host), []) for host in hosts}
    return {host: names[0] for host, names in nodes_by_host.items() if len(names) == 1 and host not in names}


def short_host_name(name: str) -> str:
    """Return the short host name in lower case: syslog shortens names, and may change their case."""
    return name if _ADDRESS.fullmatch(name) else name.partition(".")[0].lower()


def domain_of(host: str) -> str:
    """Return the domain of a host in lower case; "" if it has none, or only one that installers give to any host."""
    domain = "" if _ADDRESS.fullmatch(host) else host.partition(".")[2].lower().removesuffix(".")
    return "" if domain in ("local", "localdomain") else domain


def domains_with_namesakes(hosts: Iterable[str]) -> set[str]:
    """Return the domains in which one of `hosts` has the same short name as one in another domain."""
    by_short_name = grouped(filter(domain_of, hosts), short_host_name)
    return {*domains for names in by_short_name.values() if len(domains := set(map(domain_of, names))) > 1}


def normalise_node_names(readings: Readings) -> None:
    """Replace the node names from logs and folders with the spelling that statuses and configurations use."""
    nodes = {node.name for snapshot in readings.snapshots for node in snapshot.nodes}
    nodes |= {*file.facts.nodes for file in readings.facts if isinstance(file.facts, Configuration)}
    if not nodes:
        return
    hosts = {event.writer for event in readings.events} | {event.node for event in readings.events}
    rename_nodes(readings, aliases_among(filter(None, hosts | {file.node for file in readings.inputs}), nodes))


def rename_nodes(readings: Readings, names: Mapping[str, str]) -> None:
    """Replace the names of hosts that are keys of `names`."""
    if not names:
        return

    def canonical(host: str | None) -> str | None:
        return host and names.get(host, host)

    readings.events = [
        event._replace(writer=canonical(event.writer), node=canonical(event.node)) for event in readings.events
    ]
    readings.records = [record._replace(node=canonical(record.node)) for record in readings.records]
    readings.facts = [file._replace(node=canonical(file.node)) for file in readings.facts]
    for file in readings.inputs:
        file.node = canonical(file.node)


def expand_clones_in_statuses(data: ClusterData) -> None:
    """Replace the clones in statuses with their primitives: crm_mon of Pacemaker 1.0 names only the clone."""
    for snapshot in data.snapshots:
        if snapshot.format == "crm_mon-text":
            snapshot.resources = [*_primitive_states(data, snapshot, state) for state in snapshot.resources]


def _primitive_states(data: ClusterData, snapshot: Snapshot, state: ResourceState) -> Iterator[ResourceState]:
    names: Iterable[str] = ()
    if state.agent is None and (configured := resource_of(data, state.id)) is None:
        names = dict.fromkeys(base_name(other.id) for other in snapshot.resources if other.parent == state.id)
    elif state.agent is None and configured is not None and configured.kind in (*CLONES, "group"):
        names = primitives_in(data, configured.id)
    yield from [state._replace(id=name, parent=state.parent or state.id) for name in names] or [state]
