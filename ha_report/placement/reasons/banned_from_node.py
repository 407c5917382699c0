"""Why a resource may not run on a particular node: location constraints, failures, node health, capacity."""

from collections.abc import Iterator

from ha_report.cluster.model.core import OcfRc
from ha_report.common.translation import Phrase
from ha_report.placement.assignment.assign import is_banned_by_fail_count
from ha_report.placement.assignment.capacity import colocated_resources, placement_strategy
from ha_report.placement.cib.fail_counts import fail_count
from ha_report.placement.cib.options import is_on, option
from ha_report.placement.cib.resources import parameters_on
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import INFINITY, line_of, score_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Location, Node, Probes, Resource, ResourceKind, Role, with_ancestors
from ha_report.placement.reasons.conditions import condition_reasons
from ha_report.placement.reasons.reason import (
    Reason,
    SchedulerResult,
    ban_reason,
    configured_id,
    fill_placeholders,
    format_score,
    health_reason,
)


def node_ban_reasons(placement: SchedulerResult, resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield what keeps a resource from a node, including a lack of capacity; the most lasting reason first."""
    cluster = placement.cluster
    yield from _location_reasons(cluster, resource, node)
    yield from _discovery_reasons(cluster, resource, node)
    yield from _remote_node_reasons(resource, node)
    if resource.lock_node is not None and resource.lock_node is not node:
        name, locked = configured_id(resource), resource.lock_node.name
        text = Phrase(
            "{resource} waits for {node}, which was shut down while it ran there (shutdown-lock)",
            resource=name,
            node=locked,
        )
        line = line_of(option(cluster.options, "shutdown-lock"))
        yield Reason("shutdown-lock", text, line, resource=name, node=locked, name="shutdown-lock")
    yield from _failure_reasons(cluster, resource, node)
    yield from capacity_reasons(cluster, resource, node)


def locations_of(resource: Resource, node: Node) -> Iterator[tuple[Resource, Location, int]]:
    """Yield the location constraints that give a resource, or one of its ancestors, a score on a node."""
    for ancestor in with_ancestors(resource):
        for location in ancestor.locations:
            if node.id in location.scores and location.role in (Role.UNKNOWN, ancestor.next_role):
                yield ancestor, location, location.scores[node.id]


def rule_reasons(cluster: ClusterModel, location: Location, node: Node) -> tuple[Reason, ...]:
    """Return the conditions that decide the rule of a constraint on a node; none if it has no rule."""
    if location.rule is None:
        return ()
    parameters = parameters_on(cluster, location.resource, node)
    rule_input = RuleInput(cluster.now, node.attributes, parameters, location.resource.meta, groups=location.groups)
    return tuple(condition_reasons(location.rule, rule_input, node.name))


def _location_reasons(cluster: ClusterModel, resource: Resource, node: Node) -> Iterator[Reason]:
    for ancestor, location, score in locations_of(resource, node):
        if score > -INFINITY:
            continue
        name = configured_id(ancestor)
        if location.id == "node-health":
            yield bad_health_reason(node, name)
        else:
            ban = ban_reason(location.id, name, node.name, location.line)
            yield ban._replace(because=rule_reasons(cluster, location, node)) if ban.kind == "location" else ban


def bad_health_reason(node: Node, resource: str) -> Reason:
    """Return that the worst health attribute of a node keeps a resource away."""
    bad = [(name, value) for name, value in node.attributes.items() if name.startswith("#health") and value != "green"]
    bad.sort(key=lambda entry: {"red": -INFINITY, "yellow": -1}.get(entry[1].lower(), score_of(entry[1])))
    name, value = bad[0] if bad else (None, None)
    return health_reason(resource, node.name, name, value, line_of(value))


def _discovery_reasons(cluster: ClusterModel, resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield the reasons that follow from resource-discovery=exclusive and symmetric-cluster=false."""
    node_score = resource.node_scores.get(node.id)
    exclusive = [ancestor for ancestor in with_ancestors(resource) if ancestor.exclusive_probes and ancestor.locations]
    if exclusive and (node_score is None or node_score.probes != Probes.EXCLUSIVE) and not node.is_guest:
        location = next(
            (candidate for candidate in exclusive[0].locations if candidate.probes == Probes.EXCLUSIVE), None
        )
        if location is not None:
            text = Phrase(
                "{resource} may only run where a constraint has resource-discovery=exclusive, and there is none for {node}",
                resource=configured_id(exclusive[0]),
                node=node.name,
            )
            yield Reason(
                "discovery",
                text,
                location.line,
                element=location.id,
                resource=configured_id(exclusive[0]),
                node=node.name,
            )
    if node_score is None and not is_on(cluster.options, "symmetric-cluster"):
        text = Phrase(
            "Resources may only run where a constraint allows it (symmetric-cluster=false), and none allows {resource} on"
            " {node}",
            resource=configured_id(resource),
            node=node.name,
        )
        line = line_of(option(cluster.options, "symmetric-cluster"))
        yield Reason("opt-in", text, line, node=node.name, because=tuple(_unmet_rule_reasons(cluster, resource, node)))


def _unmet_rule_reasons(cluster: ClusterModel, resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield why the rules that would allow a resource on a node are not met."""
    for location in (location for ancestor in with_ancestors(resource) for location in ancestor.locations):
        if location.rule and node.id not in location.scores and score_of(location.rule.attrib.get("score")) >= 0:
            yield from (reason._replace(element=location.id) for reason in rule_reasons(cluster, location, node))


def _remote_node_reasons(resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield that a resource cannot run on this kind of node."""
    if not node.is_remote:
        return
    launches_guest_node = any(inner.is_connection for inner in resource.launched)
    if resource.is_fence_device or resource.is_connection or launches_guest_node:
        text = Phrase(
            "{node} is a remote or guest node: fence devices, and connections to such nodes, only run on cluster nodes",
            node=node.name,
        )
        yield Reason("remote-node", text, node.line, node=node.name)


_RC_TEXTS: dict[int | None, str] = {rc.value: rc.name.lower().replace("_", " ") for rc in OcfRc}
_NODE_BAN_TEXTS = {
    "stop-failed": Phrase("{resource} could not be stopped on {node}"),
    "hard-error": Phrase("{resource} failed on {node} with an error that the cluster does not retry there ({result})"),
    "probe-failed": Phrase("The agent of {resource}, or something that it needs, is missing on {node}"),
    "banned-after-failure": Phrase("{resource} failed on {node}, and is configured to move away after a failure"),
}


def _failure_reasons(cluster: ClusterModel, resource: Resource, node: Node) -> Iterator[Reason]:
    name = configured_id(resource)
    instances = (
        [part for part in resource.top.walk() if configured_id(part) == name] if not resource.unique else [resource]
    )
    for ban in (
        ban for instance in instances for ban in instance.bans if ban.node is node and ban.why in _NODE_BAN_TEXTS
    ):
        has_invalid_parameter = ban.why == "probe-failed" and ban.rc == OcfRc.INVALID_PARAM  # nothing is missing
        why = "hard-error" if has_invalid_parameter else ban.why
        text = fill_placeholders(
            _NODE_BAN_TEXTS[why],
            resource=name,
            node=node.name,
            result=_RC_TEXTS.get(ban.rc, "unknown error"),
        )
        yield Reason(ban.why, text, ban.line, resource=name, node=node.name)
    banned_instance = next(
        (instance for instance in instances if is_banned_by_fail_count(cluster, instance, node)), None
    )
    if banned_instance is not None:
        count = fail_count(cluster, banned_instance, node, launched=True)
        words = {"resource": name, "node": node.name, "count": format_score(count.failures)}
        if count.failures >= INFINITY:
            text = Phrase(
                "{resource} failed on {node}, and may not run there until a clean-up (fail count {count})", **words
            )
        else:
            text = Phrase(
                "{resource} failed too often on {node}: its fail count is {count}, and its migration-threshold is"
                " {threshold}",
                threshold=str(banned_instance.migration_threshold),
                **words,
            )
        yield Reason("fail-count", text, count.line, resource=name, node=node.name)


def capacity_reasons(cluster: ClusterModel, resource: Resource, node: Node) -> Iterator[Reason]:
    """Yield a reason if a node has too little free capacity for a resource and those colocated with it."""
    if placement_strategy(cluster) == "default" or resource.assigned_to is node:
        return
    need: dict[str, int] = dict(resource.utilization)
    for other in colocated_resources(resource):
        if other.kind == ResourceKind.PRIMITIVE and other is not resource and other.assigned_to is not node:
            need = {key: need.get(key, 0) + other.utilization.get(key, 0) for key in need | other.utilization}
    for key, amount in need.items():
        if amount > node.capacity.get(key, 0):
            text = Phrase(
                "{resource} and any resources colocated with it need {amount} of {name}, and the free capacity on"
                " {node} is {free}",
                node=node.name,
                resource=configured_id(resource),
                amount=str(amount),
                name=key,
                free=str(max(node.capacity.get(key, 0), 0)),
            )
            clause = Phrase("too little {name} capacity is left on {node}", name=key, node=node.name)
            largest = max(_whole_capacity(cluster, each, key) for each in cluster.nodes)
            yield Reason(
                "capacity",
                text,
                resource.element.line,
                resource=configured_id(resource),
                node=node.name,
                name=key,
                clause=clause,
                value=str(largest) if amount > largest else None,
            )
            return


def _whole_capacity(cluster: ClusterModel, node: Node, name: str) -> int:
    """Return the capacity that a node has without any resource."""
    parts = (part for top in cluster.resources for part in top.walk() if part.kind == ResourceKind.PRIMITIVE)
    return node.capacity.get(name, 0) + sum(part.utilization.get(name, 0) for part in parts if part.assigned_to is node)
