"""Checks of what keeps resources from moving: old constraints, old failures, maintenance, absent nodes, capacity."""

from collections import Counter, defaultdict
from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES, is_for_promoted_role
from ha_report.cluster.config.lookups import primitives_in, properties_of, property_source, states_of
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import listed
from ha_report.diagnosis.advice import (
    clean_up_step,
    cleanup,
    clear_bans,
    manage,
    node_command,
    set_meta,
    set_property,
    show_utilization,
    start_cluster,
)
from ha_report.diagnosis.checks.cluster import (
    TWO_NODES,
    CheckedService,
    allowed_nodes,
    configuration_of,
    full_nodes,
    is_configuration_complete,
    needs_configuration,
    services,
)
from ha_report.diagnosis.checks.verdicts import NO_CIB, PASSED, MissingInput, Verdicts, Violation, check, failing_if
from ha_report.diagnosis.probes.voters import voting_only_nodes
from ha_report.history.settings.folds import nodes_in_standby
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Kind, SettingKey
from ha_report.history.settings.present import settings_of
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.assignment.assign import reaches_threshold
from ha_report.placement.assignment.capacity import placement_strategy
from ha_report.placement.cib.fail_counts import fail_count
from ha_report.placement.cib.values import boolean, is_true, line_of
from ha_report.placement.cib_at_time import LatestCib, latest_cib
from ha_report.placement.model import Resource, ResourceKind
from ha_report.results.command import Command


@check("leftover-constraints", needs_configuration)
def _check_leftover_constraints(data: ClusterData) -> Verdicts:
    yield PASSED if is_configuration_complete(data) else NO_CIB
    for constraint in configuration_of(data).constraints:
        if constraint.id and constraint.id.startswith(MOVE_CONSTRAINT_PREFIXES) and constraint.resources:
            yield from _leftover_verdicts(data, constraint, constraint.resources[0])


def _leftover_verdicts(data: ClusterData, constraint: Constraint, name: str) -> Verdicts:
    cib = latest_cib(data)
    resource = cib.cluster.resource(name) if cib else None
    if resource and not any(row.scores for row in resource.locations if row.id.startswith(MOVE_CONSTRAINT_PREFIXES)):
        return  # its lifetime has ended
    nodes = len(allowed_nodes(data, resource)) if resource else None
    is_permanent = "date" not in constraint.text.split()  # one with a lifetime ends by itself
    if constraint.id and constraint.id.startswith("cli-prefer-"):
        kind, is_proven = "preference", False
    elif is_for_promoted_role(constraint):
        kind, is_proven = "promotion", nodes == TWO_NODES
    else:
        is_proven = False
        if resource is not None and nodes is not None and nodes < TWO_NODES:
            is_proven = len(allowed_nodes(data, resource, MOVE_CONSTRAINT_PREFIXES)) >= TWO_NODES
        kind = "last-node" if is_proven else "ban"
    yield Violation(
        kind,
        [constraint.source],
        [clear_bans(data, name)],
        at_most=failing_if(is_proven and is_permanent),
        resource=name,
        constraint=constraint.id,
        target=constraint.node or _node_in(data, constraint),
    )


def _node_in(data: ClusterData, constraint: Constraint) -> str | None:
    """Return the node that the rule of a constraint names."""
    return next((node for node in full_nodes(data) if node in constraint.text.split()), None)


@check("fail-counts")
def _check_fail_counts(data: ClusterData) -> Verdicts:
    cib = latest_cib(data)
    if cib is None or not cib.has_state:
        yield NO_CIB
        return
    failed = [node for node in cib.cluster.nodes if any(name.startswith("fail-count") for name in node.attributes)]
    for service in services(data):
        name, instance = service.configured.id, service.instances[0]
        banned = [
            node for node in failed if node.name in service.spares and reaches_threshold(cib.cluster, instance, node)
        ]
        if not banned:
            yield PASSED
            continue
        names = [node.name for node in banned]
        yield Violation(
            "banned",
            [cib.source(fail_count(cib.cluster, instance, node).line) for node in banned],
            [clean_up_step(*(cleanup(data, name, node) for node in names))],
            at_most=failing_if(service.has_no_spare_but(names) and not instance.failure_timeout_ms),
            resource=name,
            nodes=listed(names),
        )


@check("maintenance", needs_configuration)
def _check_maintenance(data: ClusterData) -> Verdicts:
    configuration = configuration_of(data)
    if is_true(properties_of(data).get("maintenance-mode")) and not _has_ended(data, CLUSTER_MAINTENANCE):
        steps = set_property(data, "maintenance-mode", "false")
        yield Violation("cluster", [property_source(data, "maintenance-mode")], steps)
        return
    yield PASSED if is_configuration_complete(data) else NO_CIB
    for node, attributes in configuration.nodes.items():
        if is_true(attributes.get("maintenance")) and not _has_ended(data, SettingKey(Kind.MAINTENANCE, node=node)):
            steps = node_command(data, "unmaintenance", node)
            yield Violation("node", _node_lines(data, node, "maintenance"), steps, node=node)
    for resource in configuration.resources:
        is_in_maintenance = is_true(resource.meta.get("maintenance"))
        keys = [SettingKey(Kind.UNMANAGED, name) for name in primitives_in(data, resource.id)]
        is_configured = is_in_maintenance or boolean(resource.meta.get("is-managed")) is False
        if is_configured and not _has_ended(data, *keys):
            states = (state for name in primitives_in(data, resource.id) for state in states_of(data, name))
            if is_in_maintenance:
                setting, steps = "maintenance=true", set_meta(data, resource.id, "maintenance", "false")
            else:
                setting, steps = "is-managed=false", manage(data, resource.id)
            yield Violation(
                "resource",
                [resource.source],
                steps,
                at_most=failing_if(any(state.runs for state in states)),
                resource=resource.id,
                setting=setting,
            )


def _has_ended(data: ClusterData, *keys: SettingKey) -> bool:
    """Say whether the settings with these `keys` are all off, as a later command or output can outdate a configuration."""
    return bool(keys) and all(settings_of(data).setting(key).value is False for key in keys)


def _node_lines(data: ClusterData, name: str, attribute: str) -> list[Source | None]:
    """Return the line of the CIB with an attribute or the state of a node, else that of a status."""
    cib = latest_cib(data)
    if cib and (node := cib.cluster.node(name)):
        return [cib.source(line_of(node.attributes.get(attribute)) or node.state_line or node.line)]
    return [Source(line.file, line.line) for line in status_line_of(data, name)]


@check("spare-node")
def _check_spare_node(data: ClusterData) -> Verdicts:
    states = {node.name: node.lowercase_state for node in data.nodes if node.name in full_nodes(data)}
    is_listed = any(node.state for snapshot in data.snapshots for node in snapshot.nodes)  # logs may omit nodes
    if not is_listed or not states or not all(states.values()):
        yield MissingInput("crm_mon.txt")
        return
    absent = [name for name, state in states.items() if name in nodes_in_standby(data) or "offline" in state]
    remote = [node for node in data.nodes if "remote" in node.roles and node.state == "online"]
    if len(states) > 1:
        yield PASSED
    for name in absent:
        is_offline = "offline" in states[name]
        steps: Iterable[Command]
        if is_offline:
            kind, sources = "offline", _node_lines(data, name, "")
            steps = [start_cluster(data).on(name)]
        elif name in voting_only_nodes(data):
            kind, sources, steps = "voter", _node_lines(data, name, "standby"), []
        else:
            kind, sources = "standby", _node_lines(data, name, "standby")
            steps = node_command(data, "unstandby", name)
        yield Violation(
            kind,
            sources,
            steps,
            at_most=failing_if(len(states) - len(absent) + len(remote) < TWO_NODES),
            node=name,
        )


@check("capacity")
def _check_capacity(data: ClusterData) -> Verdicts:
    cib = latest_cib(data)
    if cib is None or (placement_strategy(cib.cluster) != "default" and not cib.has_state):
        yield NO_CIB
    elif placement_strategy(cib.cluster) != "default":
        moving: dict[str, list[Resource]] = defaultdict(list)
        for service in filter(_needs_failover_capacity, services(data)):
            moving[service.runs_on[0]].append(service.instances[0])
        for node, resources in moving.items():
            yield _capacity_shortage(data, cib, node, resources) or PASSED


def _needs_failover_capacity(service: CheckedService) -> bool:
    """Say whether a service needs room on another node when its own is lost."""
    instance = service.instances[0]
    stays = instance.assigned_to is not None and service.runs_on == [instance.assigned_to.name]
    return stays and bool(service.spares) and instance.outermost.kind != ResourceKind.CLONE


def _capacity_shortage(data: ClusterData, cib: LatestCib, lost: str, resources: list[Resource]) -> Violation | None:
    """Return a violation if the other nodes together lack the capacity for the resources of the node `lost`."""
    others = [node for node in cib.cluster.nodes if node.is_available and node.name != lost]
    needs: Counter[str] = Counter()
    for resource in resources:
        needs.update(resource.utilization)
    if not others:
        return None
    for kind, need in needs.items():
        free = sum(max(0, node.capacity.get(kind, 0)) for node in others)
        if need > free:
            lines = [resource.element.line for resource in resources if kind in resource.utilization]
            sources = map(cib.source, [*lines, *(node.line for node in others)])
            return Violation("short", sources, [show_utilization(data)], node=lost, kind=kind, need=need, free=free)
    return None
