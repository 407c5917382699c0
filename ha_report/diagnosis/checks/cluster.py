"""Look-ups shared by the checks: the cluster's nodes, its resources, where they may run, and corosync's settings."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, NamedTuple

from ha_report.cluster.cluster_data import Incident, per_incident
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.config.lookups import (
    CLONES,
    agent_type,
    configurations,
    corosync_node_list,
    known_nodes,
    parents_of,
    stack_facts,
)
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource, StackFacts
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.model.node_system import Setting
from ha_report.cluster.nodes.node_system import system_of
from ha_report.diagnosis.advice.tools_and_versions import package_version
from ha_report.diagnosis.checks.verdicts import NO_CIB, UnmetCondition
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.values import INFINITY, milliseconds, score_sum, whole_number
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.model import Resource, ResourceKind, Role, with_ancestors
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed

TWO_NODES = 2
REMOTE_AGENT = "ocf:pacemaker:remote"
_DEFAULT_TIMEOUT_MS = 20_000  # of operations
_TOKEN_COEFFICIENT_MS = 650  # corosync.conf(5)


def configuration_of(incident: Incident) -> Configuration:
    """Return the latest configuration; an empty one if there is none."""
    return next(configurations(incident), Configuration("none"))


def needs_configuration(incident: Incident) -> UnmetCondition:
    """Require a configuration: return the missing file if there is none."""
    return None if any(configurations(incident)) else [NO_CIB]


@per_incident
def is_configuration_complete(incident: Incident) -> bool:
    """Say whether the configuration is complete, so that anything absent from it is really not configured."""
    configuration = configuration_of(incident)
    has_nodes = bool(configuration.nodes)  # a CIB that was built offline has no properties
    return (
        configuration.is_whole
        and bool(configuration.properties or has_nodes)
        and not is_configuration_truncated(incident)
    )


def is_configuration_truncated(incident: Incident) -> bool:
    """Say whether the end of the configuration's file is missing."""
    incomplete = {entry.path for entry in incident.inputs if not entry.is_whole}
    return any(file.facts is configuration_of(incident) and file.file in incomplete for file in incident.facts)


@per_incident
def primitives(incident: Incident) -> list[ConfiguredResource]:
    """Return the primitives other than fence devices."""
    return [resource for resource in _all_primitives(incident) if not _is_device(resource)]


@per_incident
def devices(incident: Incident) -> list[ConfiguredResource]:
    """Return the fence devices."""
    return [resource for resource in _all_primitives(incident) if _is_device(resource)]


def _all_primitives(incident: Incident) -> list[ConfiguredResource]:
    return [resource for resource in configuration_of(incident).resources if resource.kind == "primitive"]


def _is_device(resource: ConfiguredResource) -> bool:
    return resource.has_agent_of("stonith")


def resources_with_agent(incident: Incident, *agents: str) -> list[ConfiguredResource]:
    """Return the primitives and fence devices with these agents, which are named without class and provider."""
    return [resource for resource in _all_primitives(incident) if agent_type(resource.agent) in agents]


def clone_of(incident: Incident, name: str) -> ConfiguredResource | None:
    """Return the clone or bundle that holds a resource."""
    return next((parent for parent in parents_of(incident, name) if parent.kind in CLONES), None)


def meta_of(incident: Incident, resource: ConfiguredResource, name: str) -> tuple[str | None, Source | None]:
    """Return a meta attribute that a resource has, inherits or gets by default, and where it is set."""
    for level in (resource, *parents_of(incident, resource.id)):
        if name in level.meta:
            return level.meta[name], level.source
    configuration = configuration_of(incident)
    return configuration.rsc_defaults.get(name), configuration.rsc_default_sources.get(name)


def timeout_ms(incident: Incident, resource: ConfiguredResource, operation: str, interval_ms: int | None = None) -> int:
    """Return an operation's timeout.

    Among several monitors, use the one with this interval, or else the longest timeout.
    """
    configuration = configuration_of(incident)
    default = configuration.op_defaults.get("timeout") or configuration.properties.get("default-action-timeout")
    default_ms = milliseconds(default) or _DEFAULT_TIMEOUT_MS
    named = [configured for configured in resource.operations if configured.name == operation]
    chosen = [configured for configured in named if configured.interval_ms == interval_ms] or named
    return max((configured.timeout_ms or default_ms for configured in chosen), default=default_ms)


def format_seconds(duration_ms: float) -> str:
    """Format milliseconds as seconds for a sentence: "20", "0.8"."""
    return f"{duration_ms / 1000:.1f}".removesuffix(".0")


@per_incident
def full_nodes(incident: Incident) -> list[str]:
    """Return the nodes that run corosync or Heartbeat: no remote and guest nodes."""
    others = {node.name for node in incident.nodes if {"remote", "guest", "ping"} & set(node.roles)}
    for resource in primitives(incident):
        node_name = resource.id if resource.agent == REMOTE_AGENT else resource.meta.get("remote-node", "")
        others.add(node_name)
    names = [name for name in known_nodes(incident) if name not in others]
    return names or [member.name for member in corosync_node_list(incident) if member.name]


def format_values_by_node(values: dict[str, str]) -> str:
    """Format values as "eth0 on node01 and ens3 on node02", naming only the first node with each value."""
    first_nodes = {value: node for node, value in reversed(values.items())}
    return listed(
        Phrase("{devices} on {node}", devices=value, node=node)
        for node, value in values.items()
        if first_nodes[value] == node
    )


@per_incident
def system_facts_by_name(incident: Incident, node: str, field: str) -> dict[str, Any]:
    """Return one field of a node's system facts, indexed by name or path."""
    return {row[0]: row for row in getattr(system_of(incident, node), field)}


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


@per_incident
def services(incident: Incident) -> list[CheckedService]:
    """Return the primitives that are not disabled and not inside a bundle; none without a CIB."""
    cib = latest_cib(incident)
    absent: frozenset[str] = frozenset()
    if cib:
        absent = frozenset(node.name for node in cib.cluster.nodes if not node.is_available)
    checked_services = []
    for resource in primitives(incident):
        instances = instances_of(incident).get(resource.id)
        if instances and instances[0].meta.get("target-role", "").lower() != "stopped":
            runs_on = list(dict.fromkeys(node.name for instance in instances for node in instance.active_on))
            allowed = _allowed_with_colocations(incident, instances[0])
            spares = [node for node in allowed if node not in runs_on]
            checked_services.append(CheckedService(resource, instances, runs_on, spares, absent))
    return checked_services


@per_incident
def instances_of(incident: Incident) -> dict[str, list[Resource]]:
    """Return the instances of each primitive outside bundles."""
    cib = latest_cib(incident)
    instances = defaultdict(list)
    if cib:
        for outer in cib.cluster.resources:
            if outer.kind == ResourceKind.BUNDLE:
                continue
            for inner in outer.walk():
                if inner.kind == ResourceKind.PRIMITIVE and not inner.removed:
                    instances[base_name(inner.id)].append(inner)
    return dict(instances)


def _allowed_with_colocations(incident: Incident, resource: Resource) -> list[str]:
    """Return the nodes allowed for a resource and for everything that it must be colocated with."""
    allowed = allowed_nodes(incident, resource, MOVE_CONSTRAINT_PREFIXES)
    waiting, seen = [resource], {resource}
    while waiting:
        for ancestor in with_ancestors(waiting.pop()):
            for colocation in ancestor.this_with:
                primary = colocation.primary
                if colocation.score >= INFINITY and colocation.attribute == "#uname" and primary not in seen:
                    seen.add(primary)
                    waiting.append(primary)
    others = {frozenset(allowed_nodes(incident, other, MOVE_CONSTRAINT_PREFIXES)) for other in seen}
    return [node for node in allowed if all(node in nodes for nodes in others)]


@per_incident
def allowed_nodes(incident: Incident, resource: Resource, ignored: tuple[str, ...] = ()) -> list[str]:
    """Return the nodes that location constraints allow, skipping constraints whose ids begin with `ignored`.

    Node health is ignored, since it is temporary.
    """
    cib = latest_cib(incident)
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


@per_incident
def corosync_files(incident: Incident, field: str) -> dict[str | None, dict[str, Setting]]:
    """Return for each node the newest "settings" of corosync.conf, or those that corosync has "loaded"."""
    files = ((file.node, file.facts) for file in incident.facts if isinstance(file.facts, StackFacts))
    return {node: {row.name: row for row in rows} for node, facts in files if (rows := getattr(facts, field))}


@per_incident
def corosync_settings(incident: Incident) -> dict[str, Setting]:
    """Return the settings that corosync runs with, else those of its file; empty if neither is known."""
    loaded = (rows for rows in corosync_files(incident, "loaded").values() if "totem.version" in rows)
    return next(loaded, None) or max(corosync_files(incident, "settings").values(), key=len, default={})


def corosync_number(incident: Incident, name: str) -> int | None:
    """Return a setting of corosync that is a number."""
    setting = corosync_settings(incident).get(name)
    return whole_number(setting.value) if setting else None


def corosync_source(incident: Incident, *names: str) -> Source | None:
    """Return the line of the first of these settings that corosync has."""
    settings = corosync_settings(incident)
    return next((settings[name].source for name in names if name in settings), None)


def node_count(incident: Incident) -> int:
    """Return the number of nodes that have a vote."""
    numbers = {name.split(".")[2] for name in corosync_settings(incident) if name.startswith("nodelist.node.")}
    return len(numbers) or len(full_nodes(incident))


def has_quorum_device(incident: Incident) -> bool:
    """Say whether any file shows a quorum device."""
    has_votes = any(facts.device_votes is not None for facts in stack_facts(incident))
    return has_votes or "quorum.device.model" in corosync_settings(incident)


def token_ms(incident: Incident) -> int | None:
    """Return the token timeout in effect; None if it is not known.  Its default was 1 s before corosync 3.1."""
    if running := corosync_number(incident, "runtime.config.totem.token"):
        return running
    version = package_version(incident, "corosync")
    default = None
    if version and corosync_settings(incident):
        default = 3000 if version >= (3, 1) else 1000
    token = corosync_number(incident, "totem.token") or default
    coefficient = corosync_number(incident, "totem.token_coefficient")
    further_nodes = 0
    if not version or version >= (2,):
        further_nodes = max(0, len(corosync_node_list(incident)) - TWO_NODES)
    if coefficient is None:
        coefficient = _TOKEN_COEFFICIENT_MS
    return token and token + further_nodes * coefficient
