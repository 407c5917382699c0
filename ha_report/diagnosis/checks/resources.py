"""Checks of resources: monitors, timeouts, parameters, constraints, stickiness and thresholds."""

from collections.abc import Iterator
lazy from difflib import get_close_matches

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES, constraint_edges, is_linked
from ha_report.cluster.config.lookups import (
    CLONES,
    agent_of,
    agent_type,
    is_promotable,
    parents_of,
    primitives_in,
    properties_of,
    resource_of,
)
from ha_report.cluster.model.configuration import TYPED_COMMANDS, ConfiguredResource, Constraint
from ha_report.cluster.model.core import PROMOTED
from ha_report.common.phrases import alternatives, listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    add_colocation,
    add_monitor,
    add_order,
    move_monitor,
    set_failure_timeout,
    set_meta,
    set_timeout,
    show_resource,
)
from ha_report.diagnosis.checks.agent_metadata import advised_ms, agent_metadata, is_short_timeout
from ha_report.diagnosis.checks.cluster import (
    REMOTE_AGENT,
    allowed_nodes,
    clone_of,
    configuration_of,
    format_seconds,
    instances_of,
    is_configuration_complete,
    is_configuration_truncated,
    meta_of,
    needs_configuration,
    primitives,
    resources_with_agent,
    timeout_ms,
)
from ha_report.diagnosis.checks.verdicts import NO_CIB, PASSED, MissingInput, Verdicts, Violation, Words, check
from ha_report.incidents.monitor_records import needs_monitor, recurring_monitors
from ha_report.knowledge.checks import check_texts
from ha_report.placement.cib.values import INFINITY, milliseconds, score_of, total_score
from ha_report.results.check_result import CheckLevel

_NEVER_REACHED = 1000  # a migration-threshold this high means that the resource should never move
_STORAGE_AGENTS = ("Filesystem", "LVM", "LVM-activate", "drbd", "Raid1", "mdraid", "ZFS", "crypt", "iscsi")
_ADDRESS_AGENTS = ("IPaddr2", "IPaddr", "IPv6addr")
# ocf-shellfuncs reads these for every agent.
_READ_BY_LIBRARY = ("trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL")
_MAX_NAMED = 4


def _complete_primitives(data: ClusterData) -> list[ConfiguredResource]:
    """Return the primitives whose operations are all known: not the last one of a truncated file, nor typed ones."""
    if configuration_of(data).source_format == TYPED_COMMANDS:  # the shells add a monitor by themselves
        return []
    if is_configuration_truncated(data):
        return primitives(data)[:-1]
    return primitives(data)


@check("monitors", needs_configuration)
def _check_monitors(data: ClusterData) -> Verdicts:
    needing_monitor = [resource for resource in _complete_primitives(data) if needs_monitor(resource)]
    if needing_monitor:
        yield PASSED
    unmonitored = [resource for resource in needing_monitor if not recurring_monitors(resource)]
    for ping in (resource for resource in unmonitored if agent_type(resource.agent) == "ping"):
        yield Violation("ping", [ping.source], add_monitor(data, ping.id), resource=ping.id)
    if unmonitored := [resource for resource in unmonitored if agent_type(resource.agent) != "ping"]:
        names, sources = (
            listed(resource.id for resource in unmonitored),
            [resource.source for resource in unmonitored[:3]],
        )
        steps = [*add_monitor(data, resource.id) for resource in unmonitored]
        yield Violation("none", sources, steps, resource=unmonitored[0].id, resources=names, count=len(unmonitored))


@check("monitor-intervals", needs_configuration)
def _check_monitor_intervals(data: ClusterData) -> Verdicts:
    for resource in primitives(data):
        monitors = recurring_monitors(resource)
        first = {row.interval_ms: row for row in reversed(monitors)}
        duplicate = next((row for row in monitors if first[row.interval_ms] is not row), None)
        if duplicate and (interval_ms := duplicate.interval_ms):
            sources = [first[interval_ms].source, duplicate.source]
            steps = move_monitor(data, resource.id, duplicate)
            yield Violation("same", sources, steps, resource=resource.id, seconds=format_seconds(interval_ms))
        elif monitors:
            yield PASSED


@check("monitors-of-roles", needs_configuration)
def _check_monitors_of_roles(data: ClusterData) -> Verdicts:
    for resource in _complete_primitives(data):
        promoted = {row.role in PROMOTED for row in recurring_monitors(resource)}
        if promoted and is_promotable(data, resource.id):
            if True not in promoted:
                kind = "promoted"
            elif False not in promoted:
                kind = "unpromoted"
            else:
                kind = None
            sources, steps = [row.source for row in recurring_monitors(resource)], [show_resource(data, resource.id)]
            if kind:
                yield Violation(kind, sources, steps, resource=resource.id)
            else:
                yield PASSED


@check("short-timeouts", needs_configuration)
def _check_short_timeouts(data: ClusterData) -> Verdicts:
    operations = [(resource, operation) for resource in primitives(data) for operation in resource.operations]
    short = [
        (resource, operation, operation.timeout_ms)
        for resource, operation in operations
        if operation.timeout_ms and is_short_timeout(data, resource, operation)
    ]
    if short:
        descriptions = listed(
            Phrase(
                "{resource} {operation} ({seconds} s)",
                operation=operation.name,
                resource=resource.id,
                seconds=format_seconds(short_ms),
            )
            for resource, operation, short_ms in short[:_MAX_NAMED]
        )
        yield Violation(
            "short", [operation.source for _, operation, _ in short[:3]], resource=short[0][0].id, timeouts=descriptions
        )
    elif operations:
        yield PASSED


def _ocf_primitives(data: ClusterData) -> list[ConfiguredResource]:
    """Return the primitives that have an OCF agent, and therefore meta-data."""
    resources = (resource for resource in _complete_primitives(data) if resource.agent != REMOTE_AGENT)
    return [resource for resource in resources if resource.has_agent_of("ocf")]


@check("advised-timeouts", needs_configuration)
def _check_advised_timeouts(data: ClusterData) -> Verdicts:
    for resource in _ocf_primitives(data):
        metadata = agent_metadata(data, resource.agent)
        yield PASSED if metadata else MissingInput("agents.txt")
        used = ["start", "stop"]
        if recurring_monitors(resource):
            used.append("monitor")
        if is_promotable(data, resource.id):
            used += ["promote", "demote"]
        if not metadata:
            continue
        for name in used:
            advised, timeout = advised_ms(data, resource, name), timeout_ms(data, resource, name)
            is_short = any(row.name == name and is_short_timeout(data, resource, row) for row in resource.operations)
            if advised and timeout < advised and not is_short:  # short timeouts have their own check
                configured = [row.source for row in resource.operations if row.name == name] or [resource.source]
                kind = "stop" if name == "stop" else "other"
                interval_s = None if name == "monitor" else 0
                yield Violation(
                    kind,
                    [*configured, metadata[0].source],
                    set_timeout(data, resource.id, name, interval_s, advised // 1000),
                    resource=resource.id,
                    operation=name,
                    timeout=format_seconds(timeout),
                    advised=format_seconds(advised),
                )


@check("parameters", needs_configuration)
def _check_parameters(data: ClusterData) -> Verdicts:
    for resource in _ocf_primitives(data):
        metadata = agent_metadata(data, resource.agent)
        yield PASSED if metadata else MissingInput("agents.txt")
        supported = {row.name: row for agent in metadata if agent.parameters for row in agent.parameters}
        configured, steps = {**resource.by_rule, **resource.parameters}, [show_resource(data, resource.id)]
        for name in (
            name for name in configured if supported and name not in supported and name not in _READ_BY_LIBRARY
        ):
            similar = next(iter(get_close_matches(name, supported.keys() - configured.keys(), 1)), None)
            sources = [resource.parameter_sources.get(name), metadata[0].source]
            words: Words = {"parameter": name, "agent": resource.agent, "similar": similar}
            kind = "misspelt" if similar else "unknown"
            yield Violation(kind, sources, steps, resource=resource.id, **words)
        merged = resource_of(data, resource.id) or resource  # pcs shows only one of several sets of parameters
        unset = supported.keys() - {*configured, *merged.parameters, *merged.by_rule}
        for name in (name for name, row in supported.items() if row.required and not row.default and name in unset):
            words = {"parameter": name, "agent": resource.agent}
            yield Violation("required", [resource.source, metadata[0].source], steps, resource=resource.id, **words)


def _uses_only_agents(data: ClusterData, name: str, agents: tuple[str, ...]) -> bool:
    return all(agent_type(agent_of(data, inner)) in agents for inner in primitives_in(data, name))


def _is_location_irrelevant(data: ClusterData, name: str) -> bool:
    """Say whether a resource's location is irrelevant: it is a plain clone, a fence device or a remote connection."""
    resource = resource_of(data, name)
    if resource is None or resource.agent == REMOTE_AGENT or resource.has_agent_of("stonith"):
        return True
    return (resource.kind in CLONES or clone_of(data, name) is not None) and not is_promotable(data, name)


def _mandatory_pairs(data: ClusterData, kind: str) -> Iterator[tuple[str, str, Constraint]]:
    """Yield (required resource, dependent resource, constraint) for each mandatory constraint between two resources."""
    for edge in constraint_edges(data):
        if edge.kind == kind and edge.is_mandatory and edge.constraint and not edge.constraint.resources[2:]:
            yield edge.needed, edge.dependent, edge.constraint


@check("order-and-colocation", needs_configuration)
def _check_order_and_colocation(data: ClusterData) -> Verdicts:
    if not is_configuration_complete(data):
        yield NO_CIB
        return
    for first, then, order in _mandatory_pairs(data, "order"):
        is_local = _uses_only_agents(data, first, (*_STORAGE_AGENTS, *_ADDRESS_AGENTS))
        is_service = is_promotable(data, first) and not is_local  # which its clients reach over the network
        if is_service or _is_location_irrelevant(data, first) or _is_location_irrelevant(data, then):
            continue
        level = CheckLevel.AT_RISK if is_local else CheckLevel.ADVICE
        steps = add_colocation(data, then, first)
        violation = Violation("no-colocation", [order.source], steps, at_most=level, resource=then, first=first)
        is_placed = any(is_linked(data, kind, then, first) for kind in ("colocation", "anti-colocation"))
        if is_placed or _share_their_only_node(data, first, then):
            yield PASSED
        else:
            yield violation
    for storage, user, colocation in _mandatory_pairs(data, "colocation"):
        if _uses_only_agents(data, storage, _STORAGE_AGENTS) and not _uses_only_agents(data, user, _ADDRESS_AGENTS):
            violation = Violation(
                "no-order", [colocation.source], add_order(data, storage, user), resource=user, first=storage
            )
            is_ordered = is_linked(data, "order", user, storage) or is_linked(data, "order", storage, user)
            yield PASSED if is_ordered else violation


def _share_their_only_node(data: ClusterData, *names: str) -> bool:
    """Say whether location constraints restrict the resources to the same single node."""
    instances = [instances_of(data).get(inner) for name in names for inner in primitives_in(data, name)]
    nodes = {*allowed_nodes(data, resource_instances[0]) for resource_instances in instances if resource_instances}
    return all(instances) and len(nodes) == 1


@check("stickiness", needs_configuration)
def _check_stickiness(data: ClusterData) -> Verdicts:
    for constraint in configuration_of(data).constraints:
        name, score = next(iter(constraint.resources), ""), score_of(constraint.score)
        is_preference = constraint.kind == "location" and constraint.node and score > 0
        is_from_move = constraint.id and constraint.id.startswith(MOVE_CONSTRAINT_PREFIXES)
        if not is_preference or is_from_move or _is_location_irrelevant(data, name):
            continue
        if is_promotable(data, name):
            continue  # the agent's scores decide
        stickiness, margin = stickiness_of(data, name), score - _next_best_score(data, name, constraint.node)
        if stickiness >= margin:
            yield PASSED
        else:
            advised = "INFINITY" if score >= INFINITY else str(margin + 1)
            steps = set_meta(data, name, "resource-stickiness", advised)
            words: Words = {"target": constraint.node, "score": constraint.score, "stickiness": stickiness}
            yield Violation("returns", [constraint.source], steps, resource=name, **words)
    yield from _hana_stickiness(data)


def stickiness_of(data: ClusterData, name: str) -> int:
    """Return the stickiness of a resource; that of a group is the sum of its members'."""
    default = properties_of(data).get("default-resource-stickiness")
    members = filter(None, (resource_of(data, inner) for inner in primitives_in(data, name)))
    return total_score(score_of(meta_of(data, member, "resource-stickiness")[0] or default) for member in members)


def _next_best_score(data: ClusterData, name: str, node: str | None) -> int:
    """Return the highest preference of a resource for another node."""
    return max((score for other, score in _preferences(data).get(name, ()) if other != node), default=0)


@per_cluster
def _preferences(data: ClusterData) -> dict[str, list[tuple[str, int]]]:
    preferences: dict[str, list[tuple[str, int]]] = {}
    for row in configuration_of(data).constraints:
        if row.kind == "location" and row.node and row.resources and score_of(row.score) > 0:
            preferences.setdefault(row.resources[0], []).append((row.node, score_of(row.score)))
    return preferences


def _hana_stickiness(data: ClusterData) -> Verdicts:
    guide = check_texts("resources")["stickiness"].values["guide"]
    if not is_configuration_complete(data):
        return
    for resource in resources_with_agent(data, *guide["agents"]):
        value, source = meta_of(data, resource, "resource-stickiness")
        words = {name: guide[name] for name in ("vendor", "platform", "date", "advised")}
        steps = set_meta(data, resource.id, "resource-stickiness", str(guide["advised"]))
        violation = Violation(
            "guide", [source or resource.source], steps, resource=resource.id, value=value or "0", **words
        )
        yield PASSED if score_of(value) >= guide["advised"] else violation


@check("failures-expire", needs_configuration)
def _check_failures_expire(data: ClusterData) -> Verdicts:
    limited = [resource for resource in primitives(data) if _can_reach_threshold(data, resource)]
    never_expiring = [row for row in limited if not milliseconds(meta_of(data, row, "failure-timeout")[0])]
    if not never_expiring:
        if limited:
            yield PASSED
        return
    levels = (level for resource in never_expiring for level in (resource, *parents_of(data, resource.id)))
    with_threshold = list({level.id: level for level in levels if "migration-threshold" in level.meta}.values())
    value, source = meta_of(data, (with_threshold or never_expiring)[0], "migration-threshold")
    value = "/".join(dict.fromkeys(level.meta["migration-threshold"] for level in with_threshold)) or value
    first = with_threshold[0].id if with_threshold else None
    names = listed(resource.id for resource in with_threshold)
    owners: list[str | None] = [row.id for row in with_threshold]
    steps = [*set_failure_timeout(data, name) for name in owners or [None]]
    kind = "own" if with_threshold else "default"
    yield Violation(kind, [source], steps, resource=first, value=value, resources=names)


def _can_reach_threshold(data: ClusterData, resource: ConfiguredResource) -> bool:
    return 0 < score_of(meta_of(data, resource, "migration-threshold")[0]) < _NEVER_REACHED


@check("on-fail-block", needs_configuration)
def _check_on_fail_block(data: ClusterData) -> Verdicts:
    operations = [(resource, operation) for resource in primitives(data) for operation in resource.operations]
    if blocks := [(resource, operation) for resource, operation in operations if operation.on_fail == "block"]:
        named = (
            Phrase("{operation} of {resource}", operation=row.name, resource=resource.id)
            for resource, row in blocks[:3]
        )
        yield Violation(
            "block", [row.source for _, row in blocks[:3]], resource=blocks[0][0].id, operation=alternatives(named)
        )
    elif operations:
        yield PASSED


@check("on-fail-ignore", needs_configuration)
def _check_on_fail_ignore(data: ClusterData) -> Verdicts:
    for resource in primitives(data):
        monitors = recurring_monitors(resource)
        if monitors and all(monitor.on_fail == "ignore" for monitor in monitors):
            steps = [show_resource(data, resource.id)]
            yield Violation("ignore", [monitor.source for monitor in monitors], steps, resource=resource.id)
        elif monitors:
            yield PASSED
