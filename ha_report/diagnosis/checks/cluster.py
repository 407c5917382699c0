"""Look-ups shared by the checks: the cluster's nodes, its resources, where they may run, and corosync's settings."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.config.corosync import corosync_settings
from ha_report.cluster.config.lookups import (
    CLONES,
    agent_type,
    configurations,
    corosync_node_list,
    known_nodes,
    parents_of,
)
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.software_versions import package_version
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.checks.verdicts import NO_CIB, UnmetCondition
from ha_report.diagnosis.probes.voters import voting_only_nodes
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.values import INFINITY, milliseconds, score_sum, whole_number
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.model import Resource, ResourceKind, Role, with_ancestors

TWO_NODES = 2
REMOTE_AGENT = "ocf:pacemaker:remote"
_DEFAULT_TIMEOUT_MS = 20_000  # of operations
_TOKEN_COEFFICIENT_MS = 650  # corosync.conf(5)


def configuration_of(data: ClusterData) -> Configuration:
    """Return the latest configuration; an empty one if there is none."""
    return next(configurations(data), Configuration("none"))


def needs_configuration(data: ClusterData) -> UnmetCondition:
    """Require a configuration: return the missing file if there is none."""
    return None if any(configurations(data)) else [NO_CIB]


@per_cluster
def is_configuration_complete(data: ClusterData) -> bool:
    """Say whether the configuration is complete, so that anything absent from it is really not configured."""
    configuration = configuration_of(data)
    has_nodes = bool(configuration.nodes)  # a CIB that was built offline has no properties
    return (
        configuration.is_whole and bool(configuration.properties or has_nodes) and not is_configuration_truncated(data)
    )


def is_configuration_truncated(data: ClusterData) -> bool:
    """Say whether the end of the configuration's file is missing."""
    incomplete = {entry.path for entry in data.inputs if not entry.is_whole}
    return any(file.facts is configuration_of(data) and file.file in incomplete for file in data.facts)


@per_cluster
def primitives(data: ClusterData) -> list[ConfiguredResource]:
    """Return the primitives other than fence devices."""
    return [resource for resource in _all_primitives(data) if not _is_device(resource)]


@per_cluster
def devices(data: ClusterData) -> list[ConfiguredResource]:
    """Return the fence devices."""
    return [resource for resource in _all_primitives(data) if _is_device(resource)]


def _all_primitives(data: ClusterData) -> list[ConfiguredResource]:
    return [resource for resource in configuration_of(data).resources if resource.kind == "primitive"]


def _is_device(resource: ConfiguredResource) -> bool:
    return resource.has_agent_of("stonith")


def resources_with_agent(data: ClusterData, *agents: str) -> list[ConfiguredResource]:
    """Return the primitives and fence devices with these agents, which are named without class and provider."""
    return [resource for resource in _all_primitives(data) if agent_type(resource.agent) in agents]


def clone_of(data: ClusterData, name: str) -> ConfiguredResource | None:
    """Return the clone or bundle that holds a resource."""
    return next((parent for parent in parents_of(data, name) if parent.kind in CLONES), None)


def meta_of(data: ClusterData, resource: ConfiguredResource, name: str) -> tuple[str | None, Source | None]:
    """Return a meta attribute that a resource has, inherits or gets by default, and where it is set."""
    for level in (resource, *parents_of(data, resource.id)):
        if name in level.meta:
            return level.meta[name], level.source
    configuration = configuration_of(data)
    return configuration.rsc_defaults.get(name), configuration.rsc_default_sources.get(name)


def timeout_ms(data: ClusterData, resource: ConfiguredResource, operation: str, interval_ms: int | None = None) -> int:
    """Return an operation's timeout.

    Among several monitors, use the one with this interval, or else the longest timeout.
    """
    configuration = configuration_of(data)
    default = configuration.op_defaults.get("timeout") or configuration.properties.get("default-action-timeout")
    default_ms = milliseconds(default) or _DEFAULT_TIMEOUT_MS
    named = [configured for configured in resource.operations if configured.name == operation]
    chosen = [configured for configured in named if configured.interval_ms == interval_ms] or named
    return max((configured.timeout_ms or default_ms for configured in chosen), default=default_ms)


def format_seconds(duration_ms: float) -> str:
    """Format milliseconds as seconds for a sentence: "20", "0.8"."""
    return f"{duration_ms / 1000:.1f}".removesuffix(".0")


@per_cluster
def full_nodes(data: ClusterData) -> list[str]:
    """Return the nodes that run corosync or Heartbeat: no remote and guest nodes."""
    others = {node.name for node in data.nodes if {"remote", "guest", "ping"} & set(node.roles)}
    for resource in primitives(data):
        node_name = resource.id if resource.agent == REMOTE_AGENT else resource.meta.get("remote-node", "")
        others.add(node_name)
    names = [name for name in known_nodes(data) if name not in others]
    return names or [member.name for member in corosync_node_list(data) if member.name]


def format_values_by_node(values: dict[str, str]) -> str:
    """Format values as "eth0 on node01 and ens3 on node02", naming only the first node with each value."""
    first_nodes = {value: node for node, value in reversed(values.items())}
    return listed(
        Phrase("{devices} on {node}", devices=value, node=node)
        for node, value in values.items()
        if first_nodes[value] == node
    )


@per_cluster
def system_facts_by_name(data: ClusterData, node: str, field: str) -> dict[str, Any]:
    """Return one field of a node's system facts, indexed by name or path."""
    return {row[0]: row for row in getattr(system_of(data, node), field)}


class CheckedService(NamedTuple):
    """A primitive that is meant to run, with its nodes."""

    configured: ConfiguredResource
    instances: list[Resource]
    runs_on: list[str]
    spares: list[str]  # the other nodes that the constraints allow, ignoring constraints left by moves
    absent: frozenset[str]  # the nodes that cannot run resources now

    def has_no_spare_but(self, nodes: Iterable[str]) -> bool:
        """Say whether the service would have nowhere to fail over to if it could not start on `nodes`."""
        usable = (set(self.spares) - self.absent) or set(self.spares)
        return len(self.runs_on) <= 1 and usable <= set(nodes)


@per_cluster
def services(data: ClusterData) -> list[CheckedService]:
    """Return the primitives that are not disabled and not inside a bundle; none without a CIB."""
    cib = latest_cib(data)
    absent: frozenset[str] = frozenset()
    if cib:
        absent = frozenset(node.name for node in cib.cluster.nodes if not node.is_available)
    checked_services = []
    for resource in primitives(data):
        instances = instances_of(data).get(resource.id)
        if instances and instances[0].meta.get("target-role", "").lower() != "stopped":
            runs_on = list(dict.fromkeys(node.name for instance in instances for node in instance.active_on))
            allowed = _allowed_with_colocations(data, instances[0])
            spares = [node for node in allowed if node not in runs_on and node not in voting_only_nodes(data)]
            checked_services.append(CheckedService(resource, instances, runs_on, spares, absent))
    return checked_services


@per_cluster
def instances_of(data: ClusterData) -> dict[str, list[Resource]]:
    """Return the instances of each primitive outside bundles."""
    cib = latest_cib(data)
    instances = defaultdict(list)
    if cib:
        for outer in cib.cluster.resources:
            if outer.kind == ResourceKind.BUNDLE:
                continue
            for inner in outer.walk():
                if inner.kind == ResourceKind.PRIMITIVE and not inner.removed:
                    instances[base_name(inner.id)].append(inner)
    return dict(instances)


def _allowed_with_colocations(data: ClusterData, resource: Resource) -> list[str]:
    """Return the nodes allowed for a resource and for everything that it must be colocated with."""
    allowed = allowed_nodes(data, resource, MOVE_CONSTRAINT_PREFIXES)
    waiting, seen = [resource], {resource}
    while waiting:
        for ancestor in with_ancestors(waiting.pop()):
            for colocation in ancestor.this_with:
                primary = colocation.primary
                if colocation.score >= INFINITY and colocation.attribute == "#uname" and primary not in seen:
                    seen.add(primary)
                    waiting.append(primary)
    others = {frozenset(allowed_nodes(data, other, MOVE_CONSTRAINT_PREFIXES)) for other in seen}
    return [node for node in allowed if all(node in nodes for nodes in others)]


@per_cluster
def allowed_nodes(data: ClusterData, resource: Resource, ignored: tuple[str, ...] = ()) -> list[str]:
    """Return the nodes that location constraints allow, skipping constraints whose ids begin with `ignored`.

    Node health is ignored, since it is temporary.
    """
    cib = latest_cib(data)
    nodes = [node for node in cib.cluster.nodes if not node.is_in_bundle] if cib else []
    is_symmetric = cib is not None and is_on(cib.cluster.options, "symmetric-cluster")
    is_exclusive = any(ancestor.exclusive_probes for ancestor in with_ancestors(resource))
    scores = {node.id: 0 for node in nodes if is_symmetric and not is_exclusive}
    for location in (location for ancestor in with_ancestors(resource) for location in ancestor.locations):
        if location.role != Role.PROMOTED and not location.id.startswith(("node-health", *ignored)):
            for node_id, score in location.scores.items():
                scores[node_id] = score_sum(scores.get(node_id, 0), score)
    needs_full_node = resource.is_fence_device or resource.is_connection
    return [node.name for node in nodes if scores.get(node.id, -1) >= 0 and not (needs_full_node and node.is_remote)]


def corosync_number(data: ClusterData, name: str) -> int | None:
    """Return a setting of corosync that is a number."""
    setting = corosync_settings(data).get(name)
    return whole_number(setting.value) if setting else None


def corosync_source(data: ClusterData, *names: str) -> Source | None:
    """Return the line of the first of these settings that corosync has."""
    settings = corosync_settings(data)
    return next((settings[name].source for name in names if name in settings), None)


def node_count(data: ClusterData) -> int:
    """Return the number of nodes that have a vote."""
    numbers = {name.split(".")[2] for name in corosync_settings(data) if name.startswith("nodelist.node.")}
    return len(numbers) or len(full_nodes(data))


def token_ms(data: ClusterData) -> int | None:
    """Return the token timeout in effect; None if it is not known.  Its default was 1 s before corosync 3.1."""
    if running := corosync_number(data, "runtime.config.totem.token"):
        return running
    version = package_version(data, "corosync")
    default = None
    if version and corosync_settings(data):
        default = 3000 if version >= (3, 1) else 1000
    token = corosync_number(data, "totem.token") or default
    coefficient = corosync_number(data, "totem.token_coefficient")
    further_nodes = 0
    if not version or version >= (2,):
        further_nodes = max(0, len(corosync_node_list(data)) - TWO_NODES)
    if coefficient is None:
        coefficient = _TOKEN_COEFFICIENT_MS
    return token and token + further_nodes * coefficient
