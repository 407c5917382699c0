"""Derives the scheduler's reasons from a pasted status and configuration, when there is no complete CIB."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.constraint_graph import (
    MINUS_INFINITY,
    constraints,
    constraints_on,
    is_for_promoted_role,
    name_and_parent_names,
)
from ha_report.cluster.config.lookups import known_nodes, properties_of, property_source, states_of
from ha_report.cluster.event_lookups import START_OF_TIME, distinct_events, events_of
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import TRUE, Evidence, FailCount, NodeState, Source, base_name
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.history.final_status import last_status
from ha_report.history.hidden_resources import hidden_resources
from ha_report.history.last_state import is_node_up
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.cib.elements import ImplicitElement
from ha_report.placement.cib.rules import RuleInput, is_met
from ha_report.placement.cib.values import INFINITY, score_of
from ha_report.placement.reasons.conditions import condition_reasons
from ha_report.placement.reasons.reason import Reason, ban_reason, health_reason

PLAIN_SETTINGS = ("node-standby", "node-maintenance", "left-by-move")  # kinds of reasons that are meant to be undone
_EXPRESSION = lazy_compile(
    r"\b(?P<test>not_defined|defined)\s+(?P<name>[#\w.-]+)|(?P<attribute>[#\w.-]+)\s+(?P<operation>lte|gte|lt|gt|eq|ne)\s+"
    r"(?:(?P<type>integer|number|string|version)[: ]\s*)?'?(?P<value>[\w.-]+)"
)
_AND_OPERATOR = lazy_compile(r"\band\b|boolean-op=and")


def hidden_banned_resources(data: ClusterData) -> list[str]:
    """Return the resources that are banned from all nodes and missing from a status that hides inactive resources."""
    if hidden_resources(data) is None:
        return []
    shown = {base_name(name) for state in data.resources for name in (state.id, state.parent) if name}
    names = dict.fromkeys(name for row in constraints(data, "location") for name in row.resources if name not in shown)
    return [name for name in names if is_banned_everywhere(data, name)]


def is_banned_everywhere(data: ClusterData, name: str) -> bool:
    """Say whether location constraints ban a resource from every node."""
    return all(any(bans_on(data, name, node.name)) for node in data.nodes)


def reasons_without_cib(data: ClusterData, name: str) -> list[Reason]:
    """Return for each node why a resource may not run there; nothing unless each node that is up has a reason."""
    up = [node.name for node in data.nodes if (node.state or "online") == "online"] or known_nodes(data)
    reasons = [reason for node in up if (reason := next(_reasons_on_node(data, name, node), None))]
    away = [node for node in data.nodes if node.name not in up]
    states = [Reason("node-away", node_state_sentence(node), node=node.name) for node in away]
    return [*reasons, *states] if reasons and len(reasons) == len(up) else []


def obstacles_without_cib(data: ClusterData, names: Sequence[str]) -> dict[str, list[Reason]]:
    """Return for each node that is up all that is on record against running resources there."""
    obstacles = {}
    for node in data.nodes if names else ():
        if is_node_up(data, node.name) and "ping" not in node.roles:
            reasons = (reason for name in names for reason in _reasons_on_node(data, name, node.name))
            obstacles[node.name] = [*_node_state_reasons(node), *dict.fromkeys(reasons)]
    return obstacles


def _node_state_reasons(node: NodeState) -> Iterator[Reason]:
    if node.is_in_standby:
        kind = "node-standby-after-failure" if node.is_on_fail_standby else "node-standby"
        yield Reason(kind, node_state_sentence(node), node=node.name)
    if node.is_in_maintenance:
        yield Reason("node-maintenance", node_state_sentence(node), node=node.name)


def _reasons_on_node(data: ClusterData, name: str, node: str) -> Iterator[Reason]:
    yield from _known_reasons_on_node(data, name, node)
    yield from _unplaced_bans(data, name)


def _unplaced_bans(data: ClusterData, name: str) -> Iterator[Reason]:
    """Yield the constraints of moves whose node no file shows, if the resource `name` is stopped."""
    if any(state.runs for state in states_of(data, name)):
        return
    for ban in constraints_on(data, name, "location"):
        if ban.id is None and ban.node is None and ban.is_score_assumed:
            resource = ban.resources[0]
            text = Phrase("A move or ban of {resource} left a constraint behind", resource=resource)
            clause = Phrase("a move or ban of {resource} left a constraint behind", resource=resource)
            yield _with_source(Reason("left-by-move", text, resource=resource, clause=clause, addition=""), ban.source)


def _known_reasons_on_node(data: ClusterData, name: str, node: str) -> Iterator[Reason]:
    yield from _fail_count_reasons(data, name, node)
    yield from bans_on(data, name, node)
    properties = properties_of(data)
    if not properties or properties.get("node-health-strategy", "none") != "none":
        for attribute, line in _red_health_attributes(data, node):
            yield _with_source(health_reason(name, node, attribute, "red", None), line)
    if properties.get("symmetric-cluster", "true").lower() not in TRUE and not constraints(data, "location"):
        text = Phrase(
            "In such a cluster, a resource runs only on nodes that a location constraint gives a score of 0 or more"
        )
        yield _with_source(Reason("opt-in", text), property_source(data, "symmetric-cluster"))


def _with_source(reason: Reason, source: Source | Evidence | None) -> Reason:
    return reason._replace(file=source.file, line=source.line) if source else reason


def bans_on(data: ClusterData, name: str, node: str) -> Iterator[Reason]:
    """Yield the location constraints that ban a resource, or its group or clone, from a node."""
    names = name_and_parent_names(data, name)
    for ban in constraints_on(data, name, "location"):
        if ban.score in MINUS_INFINITY and not is_for_promoted_role(ban) and _applies_to_node(data, ban, node):
            ancestor = next(resource for resource in ban.resources if resource in names)
            conditions = condition_reasons(_rule_of(ban), _rule_input(data, node), node)
            because = tuple(_with_attribute_source(data, condition) for condition in conditions if ban.node is None)
            yield _with_source(ban_reason(ban.id, ancestor, node, None), ban.source)._replace(because=because)


def _with_attribute_source(data: ClusterData, condition: Reason) -> Reason:
    lines = status_line_of(data, condition.name or "", f": {condition.value}")
    return _with_source(condition._replace(line=None), next(iter(lines), None))


def _rule_input(data: ClusterData, node: str) -> RuleInput:
    """Return what a rule sees on a node; no status lists the built-in attributes."""
    kind = "remote" if node in remote_nodes(data) else "cluster"
    if any(entry.name == node and "guest" in entry.roles for entry in data.nodes):
        kind = "container"
    built_in = {"#uname": node, "#kind": kind, "#is_dc": str(node == data.cluster.dc).lower()}
    # The time is never read: `_rule_of` keeps no date expression.
    return RuleInput(instant(START_OF_TIME), built_in | data.attributes.get(node, {}))


def _applies_to_node(data: ClusterData, constraint: Constraint, node: str) -> bool:
    """Return whether a constraint names a node, or its rule is met there; a status need not list the attributes."""
    if constraint.node is not None or not data.attributes:
        return constraint.node == node
    rule = _rule_of(constraint)
    return bool(rule.children) and is_met(rule, _rule_input(data, node))


def _rule_of(constraint: Constraint) -> Element:
    """Return the comparisons of node attributes in a constraint, as a CIB has them."""
    expressions: list[Element] = []
    for match in _EXPRESSION.finditer(constraint.text):
        comparison = {key: value for key, value in match.groupdict().items() if value}
        test = {"attribute": match["name"], "operation": match["test"]}
        expressions.append(ImplicitElement("expression", test if match["test"] else comparison, constraint.source.line))
    operator = "and" if _AND_OPERATOR.search(constraint.text) else "or"
    return ImplicitElement("rule", {"boolean-op": operator}, constraint.source.line, expressions)


@per_cluster
def _fail_counts_of(data: ClusterData) -> dict[tuple[str, str], list[FailCount]]:
    """Return the fail counts of the last snapshot by resource and node."""
    counts: dict[tuple[str, str], list[FailCount]] = {}
    for count in data.fail_counts:
        counts.setdefault((base_name(count.resource), count.node), []).append(count)
    return counts


def _fail_count_reasons(data: ClusterData, name: str, node: str) -> Iterator[Reason]:
    for count in (
        entry
        for ancestor in sorted(name_and_parent_names(data, name))
        for entry in _fail_counts_of(data).get((ancestor, node), ())
    ):
        reaches_threshold = score_of(count.value) >= (score_of(count.threshold) or INFINITY)
        if reaches_threshold:
            words = {"resource": name, "node": node, "count": count.value}
            text = Phrase(
                "{resource} failed on {node}, and may not run there until a clean-up (fail count {count})", **words
            )
            line = next(iter(status_line_of(data, name, "fail-count")), None)
            yield _with_source(Reason("fail-count", text, resource=name, node=node), line)


@per_cluster
def _red_health_attributes(data: ClusterData, node: str) -> list[tuple[str | None, Source | Evidence | None]]:
    """Return the health attributes of a node that are red, with their proof: by the logs, then by a status."""
    node_events = (event for event in events_of(data, "attribute-changed") if event.node == node)
    changes = distinct_events(event for event in node_events if event.reason_text.startswith("#health"))
    logged = {event.reason_text: (event.value, Source(event.file, event.line)) for event in changes}
    red_attributes: list[tuple[str | None, Source | Evidence | None]] = [
        (name, source) for name, (value, source) in logged.items() if value == "red"
    ]
    for name, value in data.attributes.get(node, {}).items():
        if name.startswith("#health") and value in ("red", *MINUS_INFINITY):
            red_attributes.append((name, next(iter(status_line_of(data, name, value)), None)))
    status = last_status(data)
    if status and not red_attributes and node in status.snapshot.marks.red_nodes:  # it does not name the attribute
        red_attributes.append((None, status.snapshot.marks.red_nodes[node]))
    return red_attributes


def node_state_sentence(node: NodeState) -> str:
    """Return the state of a node as a sentence: "node02 is in standby"."""
    state = node.state or ""
    if node.is_in_standby:
        return Phrase("{node} is in standby", node=node.name)
    if state == "maintenance":
        return Phrase("{node} is in maintenance", node=node.name)
    if state.lower() == "offline":
        return Phrase("{node} is offline", node=node.name)
    return Phrase("{node} is {state}", node=node.name, state=state)
