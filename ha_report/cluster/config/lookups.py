"""Looks up the latest configuration of resources, nodes and the cluster."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from itertools import groupby

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.devices_in_logs import is_logged_device
from ha_report.cluster.config.scheduler_listing import agents_listed_by_scheduler
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import (
    CollectedNode,
    Configuration,
    ConfiguredResource,
    MachineFacts,
    Member,
    SbdSetting,
    StackFacts,
)
from ha_report.cluster.model.core import (
    PROMOTED,
    TRUE,
    UNPROMOTED,
    ResourceState,
    Snapshot,
    Source,
    base_name,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND

# Log tags that are known to be agents; any other tag on such a line may be a daemon's.
_AGENT_LOG_TAGS = (
    "IPaddr2",
    "IPaddr",
    "IPv6addr",
    "apache",
    "pgsql",
    "mysql",
    "Filesystem",
    "LVM",
    "LVM-activate",
    "VirtualDomain",
)
_FENCE_PLUGIN_PREFIX = "external/"  # of cluster-glue
_RUN_BY_HAND = lazy_compile(r"Operation \S+ for (\S+) \((ocf:\S+)\)")  # printed by crm_resource --force-start

CLONES = ("clone", "master", "bundle")  # kinds of resources whose members run on several nodes

_CLONE_OPERATIONS = ("promote", "demote", "notify")


def configurations(data: ClusterData) -> Iterator[Configuration]:
    """Yield the configurations in the files, the latest first."""
    return (configuration for _, configuration in _dated_configurations(data))


@per_cluster
def _dated_configurations(data: ClusterData) -> list[tuple[int | None, Configuration]]:
    """Return the configurations with their times, the latest first.  Stopped nodes miss changes, so they come last."""
    stopped_nodes = {file.node for file in data.inputs if file.node and file.marks_stopped_cluster}
    latest_first = reversed(data.facts)
    files = sorted(latest_first, key=lambda file: file.node in stopped_nodes)
    config_files = [(file, file.facts) for file in files if isinstance(file.facts, Configuration)]
    formats = [configuration.source_format for _, configuration in config_files]
    if formats and formats[0] != "cib":
        # A text of pcs or crm may be incomplete, so the latest reliable CIB moves to the front.
        unreliable = {snapshot.file for snapshot in data.snapshots if snapshot.input_name}  # may be months old
        unreliable |= {file.path for file in data.inputs if file.skipped or file.node in stopped_nodes}
        for index, (file, configuration) in enumerate(config_files):
            if configuration.source_format == "cib" and file.file not in unreliable:
                config_files.insert(0, config_files.pop(index))
                break
    runs = groupby(config_files, lambda row: id(row[1]))  # consecutive scheduler inputs share one
    return [(file.time_us, configuration) for file, configuration in (next(run) for _, run in runs)]


def _current_configurations(data: ClusterData) -> Iterator[Configuration]:
    """Yield the configurations up to the latest whole CIB: a property that only older ones have was deleted since."""
    for configuration in configurations(data):
        yield configuration
        if configuration.source_format == "cib" and configuration.properties:
            return


def configured_resources(data: ClusterData) -> Iterator[ConfiguredResource]:
    """Yield the resources of all configurations, those of the latest first."""
    return (resource for configuration in configurations(data) for resource in configuration.resources)


@per_cluster
def resource_of(data: ClusterData, name: str) -> ConfiguredResource | None:
    """Return how the resource `name`, with or without an instance number, is configured.

    Files that were collected at the same time are merged.
    """
    versions = _versions_by_resource(data).get(base_name(name))
    if not versions:
        return None
    latest_us, _ = versions[0]
    simultaneous = []
    for time_us, resource in versions:
        if time_us == latest_us or _within_a_second(time_us, latest_us):
            simultaneous.append(resource)
    merged = simultaneous[0]
    for other in simultaneous[1:]:
        merged = replace(
            merged,
            agent=merged.agent or other.agent,
            description=merged.description or other.description,
            parameters={**other.parameters, **merged.parameters},
            parameter_sources={**other.parameter_sources, **merged.parameter_sources},
            meta={**other.meta, **merged.meta},
            operations=merged.operations or other.operations,
        )
    return merged


@per_cluster
def _versions_by_resource(data: ClusterData) -> dict[str, list[tuple[int | None, ConfiguredResource]]]:
    """Return the configurations of each resource with the time at which they were collected, the latest first."""
    dated = ((time_us, resource) for time_us, config in _dated_configurations(data) for resource in config.resources)
    return grouped(dated, lambda version: version[1].id)


def _within_a_second(first_us: int | None, second_us: int | None) -> bool:
    return first_us is not None and second_us is not None and abs(first_us - second_us) <= SECOND


@per_cluster
def parents_of(data: ClusterData, name: str) -> tuple[ConfiguredResource, ...]:
    """Return the groups and clones that hold the resource `name`, the nearest first."""
    for parents, names in _parents_by_child(data):
        ancestors: list[ConfiguredResource] = []
        member = base_name(name)
        # A damaged file may have a group that contains itself.
        while (parent := parents.get(member)) is not None and parent not in ancestors:
            ancestors.append(parent)
            member = parent.id
        if ancestors or member in names:  # the latest configuration that has the resource decides
            return tuple(ancestors)
    return ()


@per_cluster
def _parents_by_child(data: ClusterData) -> list[tuple[dict[str, ConfiguredResource], frozenset[str]]]:
    """Return for each configuration the parent of each resource and the names of all resources, the latest first."""
    parent_maps = []
    for configuration in configurations(data):
        parents: dict[str, ConfiguredResource] = {}
        for resource in configuration.resources:
            for child in resource.children:
                parents.setdefault(child, resource)  # the first group that names a resource is its parent
        parent_maps.append((parents, frozenset(resource.id for resource in configuration.resources)))
    return parent_maps


def group_of(data: ClusterData, name: str) -> ConfiguredResource | None:
    """Return the group that holds a resource."""
    return next((parent for parent in parents_of(data, name) if parent.kind == "group"), None)


def clone_of(data: ClusterData, name: str) -> str:
    """Return the clone or bundle that holds a resource; without one, the resource itself."""
    return next((parent.id for parent in parents_of(data, name) if parent.kind in CLONES), name)


def members_in(data: ClusterData, name: str) -> list[str]:
    """Return a resource and all its descendants, in order."""
    members: dict[str, None] = {}
    pending = [name]
    while pending:
        current = pending.pop()
        resource = resource_of(data, current)
        if current not in members:  # a damaged file may have a group that contains itself
            members[current] = None
            if resource:
                pending += reversed(resource.children)
    return list(members)


def primitives_in(data: ClusterData, name: str) -> list[str]:
    """Return the primitives in a group, clone or bundle; for any other resource, its own name."""
    primitives = []
    for member in members_in(data, name):
        resource = resource_of(data, member)
        if resource is None or not resource.children:
            primitives.append(member)
    return primitives


def resource_and_parents(data: ClusterData, name: str) -> list[ConfiguredResource]:
    """Return a resource and the groups and clones that hold it, the nearest first."""
    return [level for level in (resource_of(data, name), *parents_of(data, name)) if level is not None]


def _meta_of(data: ClusterData, name: str, attribute: str) -> str:
    """Return a meta attribute of a resource, which may be inherited from its group or clone."""
    return next((level.meta[attribute] for level in resource_and_parents(data, name) if attribute in level.meta), "")


def is_promotable(data: ClusterData, name: str) -> bool:
    """Say whether a resource is a promotable clone, or is inside one."""
    return any(
        level.kind == "master"
        or level.meta.get("promotable", "").lower() in TRUE
        or any(level.parameters.get(count, "0") != "0" for count in ("promoted-max", "masters"))  # of a bundle
        for level in resource_and_parents(data, name)
    )


def is_user_service(data: ClusterData, resource: str) -> bool:
    """Say whether users need the resource: fence devices and connections to remote nodes serve only the cluster."""
    agent = agent_of(data, resource)
    if agent is None:
        return not is_logged_device(data, resource)
    return not agent.startswith("stonith:") and agent != "ocf:pacemaker:remote"


def states_of(data: ClusterData, name: str) -> list[ResourceState]:
    """Return the instances of a resource in the last known state; `name` has no instance number."""
    if not data.resources:  # the history calls this before they are known, and an empty index must not be cached
        return []
    return _states_by_resource(data).get(name, [])


@per_cluster
def _states_by_resource(data: ClusterData) -> dict[str, list[ResourceState]]:
    return grouped(data.resources, lambda instance: base_name(instance.id))


@per_cluster
def properties_of(data: ClusterData) -> dict[str, str]:
    """Return the cluster properties of the latest configuration."""
    properties: dict[str, str] = {}
    for configuration in _current_configurations(data):
        properties = {**configuration.properties, **properties}
    return properties


def fencing_option(data: ClusterData, option: str) -> tuple[str, str | None]:
    """Return the name under which the property "fencing-OPTION" is set, and its value; None if it is not set.

    Pacemaker 3.0.2 renamed "stonith-OPTION".  If both are set, the new name counts: lib/common/options.c.
    """
    properties = properties_of(data)
    name = f"fencing-{option}" if f"fencing-{option}" in properties else f"stonith-{option}"
    return name, properties.get(name)


def property_source(data: ClusterData, *names: str) -> Source | None:
    """Return the line that sets the first of the properties `names` that is set at all."""
    for configuration in _current_configurations(data):
        for name in names:
            if name in configuration.property_sources:
                return configuration.property_sources[name]
    return None


def parameters_of(data: ClusterData, name: str) -> Mapping[str, str] | None:
    """Return the parameters of the resource `name`; None if its configuration is not known."""
    resource = resource_of(data, name)
    return None if resource is None else resource.parameters


def agent_of(data: ClusterData, name: str, reported: str | None = None) -> str | None:
    """Return the agent of a resource: the `reported` one, else the one that any file names."""
    if reported:
        return reported
    resource = resource_of(data, name)
    if resource is not None and resource.agent:
        return resource.agent
    agent_in_status = next((instance.agent for instance in states_of(data, base_name(name)) if instance.agent), None)
    return (
        agent_in_status
        or _agents_in_logs(data).get(base_name(name))
        or agents_listed_by_scheduler(data).get(base_name(name))
    )


@per_cluster
def _agents_in_logs(data: ClusterData) -> dict[str, str]:
    """Return the agents that log lines name with a resource.  A tag such as "IPaddr2(r_ip)[158]" lacks the class."""
    lines = events_of(data, "agent-error", "agent-warning")
    # Each loop overrides those before it.
    agents = {}
    for event in lines:
        if event.resource and event.program in _AGENT_LOG_TAGS:
            agents[base_name(event.resource)] = event.program
    for event in lines:
        if event.resource and event.program and event.program.startswith(_FENCE_PLUGIN_PREFIX):
            agents[base_name(event.resource)] = f"stonith:{event.program}"
    for event in events_of(data, "operation-result"):
        if event.text.startswith("Operation ") and (by_hand := _RUN_BY_HAND.match(event.text)):
            resource, agent = by_hand.groups()
            agents[base_name(resource)] = agent
    return agents


def agent_type(agent: str | None) -> str | None:
    """Return the last part of an agent's name: "IPaddr2"."""
    return agent.rsplit(":", 1)[-1] if agent else None


def known_nodes(data: ClusterData) -> list[str]:
    """Return the names of the cluster's nodes in snapshots, configuration and logs, except those that corosync.conf lacks."""
    names = [node.name for node in data.nodes]
    for configuration in _current_configurations(data):
        names += configuration.nodes
    return [name for name in dict.fromkeys(names) if name not in data.strangers]


def corosync_node_list(data: ClusterData) -> tuple[Member, ...]:
    """Return the nodes in corosync.conf; of several such files, the longest list."""
    files = {file.path for file in data.inputs if file.format == "corosync.conf"}
    lists = (file.facts.nodes for file in data.facts if file.file in files and isinstance(file.facts, StackFacts))
    return max(lists, key=len, default=())


def failure_timeout_of(data: ClusterData, name: str) -> str | None:
    """Return the failure-timeout of a resource; None if none is set."""
    defaults = next((configuration.rsc_defaults for configuration in configurations(data)), {})
    timeout = _meta_of(data, name, "failure-timeout") or defaults.get("failure-timeout")
    if not timeout:
        return None
    is_zero = not timeout.strip("0smh")  # "0", "0s", ...
    return None if is_zero else timeout


def migration_threshold_of(data: ClusterData, name: str) -> str | None:
    """Return the migration-threshold of a resource; None if no configuration has the resource."""
    defaults = next((configuration.rsc_defaults for configuration in configurations(data)), {})
    threshold = _meta_of(data, name, "migration-threshold") or defaults.get("migration-threshold")
    if threshold:
        return threshold
    return "INFINITY" if resource_of(data, name) else None


def sbd_settings(data: ClusterData, node: str | None = None) -> dict[str, SbdSetting]:
    """Return the variables of sbd on a node; if its file is missing, those of another node, which should be the same."""
    files = [(owner, facts.sbd_settings) for owner, facts in machine_facts(data) if facts.sbd_settings]
    chosen = [settings for owner, settings in files if owner == node] or [settings for _, settings in files]
    return {setting.name: setting for setting in chosen[-1]} if chosen else {}


def collected_nodes(data: ClusterData) -> list[CollectedNode]:
    """Return the result of collecting on each node, from the manifests of bundles."""
    return [*facts.nodes for _, facts in machine_facts(data)]


def stack_facts(data: ClusterData) -> list[StackFacts]:
    """Return what each file shows of corosync or Heartbeat, the latest last."""
    return [file.facts for file in data.facts if isinstance(file.facts, StackFacts)]


def machine_facts(data: ClusterData) -> list[tuple[str | None, MachineFacts]]:
    """Return what each file shows of a machine, with the file's node, if known."""
    return [(file.node, file.facts) for file in data.facts if isinstance(file.facts, MachineFacts)]


@per_cluster
def multi_node_resources(data: ClusterData) -> frozenset[str]:
    """Return the members of clones and bundles, from the configuration, instance numbers, roles and operations."""
    kinds = {resource.id: resource.kind for resource in configured_resources(data)}
    clones = [name for name, kind in kinds.items() if kind in CLONES]
    # Old versions of crm_mon name the clone alone.
    cloned = {*members_in(data, clone) for clone in clones}
    for snapshot in data.snapshots:
        if snapshot.format != "cib":
            cloned.update(_clones_in_status(snapshot, kinds))
    for event in events_of(data, "operation-result", "action-requested", "action-planned"):
        if event.resource:
            name = base_name(event.resource)
            has_instance_number = name != event.resource
            if has_instance_number or event.operation in _CLONE_OPERATIONS:
                cloned.add(name)
    return frozenset(cloned)


def _clones_in_status(snapshot: Snapshot, configured: dict[str, str]) -> Iterator[str]:
    """Yield the cloned resources in a status.  One with no known configuration counts if it is listed twice."""
    seen: set[str] = set()
    for instance in snapshot.resources:
        name = base_name(instance.id)
        if (
            name != instance.id
            or instance.role in (*PROMOTED, *UNPROMOTED)
            or (name in seen and name not in configured)
        ):
            yield name
        seen.add(name)
