"""Evaluates a CIB: where the cluster would run each resource, and how each node scores for it.

Source of the order of steps: Pacemaker's lib/pacemaker/pcmk_scheduler.c (pcmk__schedule_actions) and
lib/pengine/status.c (cluster_status); of the order of resources: lib/pacemaker/pcmk_sched_resource.c (pcmk__sort_resources).
"""

from collections.abc import Mapping
from datetime import UTC, datetime

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.placement.assignment.assign import Assigner, is_banned_by_fail_count
from ha_report.placement.assignment.blocked import find_blocks
from ha_report.placement.assignment.capacity import placement_strategy
from ha_report.placement.assignment.choose_node import best_nodes_first
from ha_report.placement.assignment.colocated_scores import ScoreOptions, with_colocated_scores
from ha_report.placement.cib.colocations import add_implied_colocations, read_colocation
from ha_report.placement.cib.constraints import add_location, read_location, read_tags, read_ticket
from ha_report.placement.cib.container_bundles import read_bundle
from ha_report.placement.cib.elements import ImplicitElement, IndexedCib, add_settings, children, implied_settings
from ha_report.placement.cib.fail_counts import FAILURE_ATTRIBUTE
from ha_report.placement.cib.history import read_status
from ha_report.placement.cib.nodes import add_node, link_remote_connection, read_nodes
from ha_report.placement.cib.options import health_scores, is_on, option, quorum_policy
from ha_report.placement.cib.orders import read_order
from ha_report.placement.cib.resources import KINDS, is_connection, read_resource
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import INFINITY, is_true, score_of, score_sum, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Location, Node, NodeScore, Probes, Resource, ResourceKind, Role
from ha_report.placement.reasons.reason import SchedulerResult

_MAX_TIMESTAMP = 253_402_300_800  # the year 10000, in seconds since 1970
_LARGE_CLUSTER = 10_000  # resources times nodes: from here, the scores that decide nothing take seconds
_GUEST_META_ATTRIBUTES = {"remote-allow-migrate": "allow-migrate", "is-managed": "is-managed"}


def evaluate(root: Element, now: datetime | None = None) -> tuple[ClusterModel, Assigner]:
    """Run the scheduler on a CIB, at the time of its execution-date or else at `now`."""
    cluster = read_at_execution_date(root, now)
    return cluster, assign_all(cluster, with_all_scores=has_all_scores(cluster))


def has_all_scores(cluster: ClusterModel) -> bool:
    """Say whether `cluster` is small enough to compute even the scores that decide nothing."""
    return len(cluster.by_id) * len(cluster.nodes) < _LARGE_CLUSTER


def outdated_failures(root: Element) -> list[Element]:
    """Return the failures in a CIB that no longer count, as the parameters of their resources have changed."""
    return read_at_execution_date(root, None).outdated_failures


def read_at_execution_date(root: Element, now: datetime | None) -> ClusterModel:
    """Read a CIB at the time of its execution-date, or else at `now`."""
    execution_date = whole_number(root.attrib.get("execution-date"))
    if execution_date is not None and 0 <= execution_date < _MAX_TIMESTAMP:
        now = datetime.fromtimestamp(execution_date, now.tzinfo if now else UTC)
    return read_cluster(IndexedCib(root), now or datetime.now(UTC))


def scheduler_result(cluster: ClusterModel, assigner: Assigner) -> SchedulerResult:
    """Complete an assignment with the starts and promotions that are blocked."""
    return SchedulerResult(cluster, assigner, find_blocks(cluster))


def assign_all(
    cluster: ClusterModel, *, with_all_scores: bool = True, other_loads: Mapping[str, Mapping[str, int]] | None = None
) -> Assigner:
    """Apply the constraints, and decide where each resource goes.

    If `cluster` is only a part, `other_loads` has what the rest adds to each node just before the turn of a resource.
    """
    assigner = Assigner(cluster, with_all_scores=with_all_scores)
    _apply_constraints(cluster)
    for resource in cluster.resources:
        add_implied_colocations(cluster, resource)
    if placement_strategy(cluster) != "default":
        _sort_resources(cluster)
    for resource in cluster.resources:
        if resource.is_connection:
            assigner.assign(resource, resource.migration_target)
    for resource in cluster.resources:
        if not resource.is_connection:
            assigner.take_turn(resource, other_loads.get(resource.id, {}) if other_loads else {})
    return assigner


def read_cluster(document: IndexedCib, now: datetime) -> ClusterModel:
    """Read options, nodes, resources and their states."""
    cluster = ClusterModel(document, now)
    cluster.quorate = is_true(document.root.attrib.get("have-quorum"))
    config = document.section("configuration", "crm_config")
    add_settings(
        cluster.options, config, "cluster_property_set", document, RuleInput(now), first="cib-bootstrap-options"
    )
    panic = bool(whole_number(document.root.attrib.get("no-quorum-panic")))
    cluster.no_quorum_policy = quorum_policy(cluster.options, quorate=cluster.quorate, panic=panic)
    cluster.has_fencing = is_on(cluster.options, "have-watchdog")
    read_nodes(cluster)
    _read_resources(cluster)
    read_tags(cluster)
    read_status(cluster)
    return cluster


def _read_resources(cluster: ClusterModel) -> None:
    elements = list(children(cluster.document.section("configuration", "resources"), *KINDS))
    elements += [*_guest_connections(element) for element in elements]
    for element in elements:
        if is_connection(element) and cluster.node(element.attrib.get("id")) is None:
            add_node(cluster, element.attrib["id"], element.attrib["id"], is_remote=True)
    for element in elements:
        if element.attrib.get("id") and element.tag == "bundle":
            cluster.resources.append(read_bundle(cluster, element))
        elif element.attrib.get("id"):
            cluster.resources.append(read_resource(cluster, element))
    for resource in cluster.resources:
        _link_to_launcher(cluster, resource)
        link_remote_connection(cluster, resource)
    cluster.resources.sort(key=lambda resource: -resource.priority)


def _guest_connections(element: Element) -> list[Element]:
    """Return the connections to guest nodes that resources start (the meta attribute remote-node)."""
    connections: list[Element] = []
    candidates = [element]
    if element.tag == "group":
        candidates += children(element, "primitive")
    for candidate in candidates:
        pairs = [*children(sets, "nvpair") for sets in children(candidate, "meta_attributes")]
        values = {pair.attrib.get("name", ""): pair.attrib.get("value", "") for pair in pairs}
        name = values.get("remote-node")
        if not name or candidate.tag != "primitive":
            continue
        meta = {"container": candidate.attrib["id"], "internal_rsc": "true"}
        meta |= {new: values[old] for old, new in _GUEST_META_ATTRIBUTES.items() if old in values}
        attributes = {"id": name, "class": "ocf", "provider": "pacemaker", "type": "remote"}
        settings = implied_settings("meta_attributes", meta, candidate.line)
        connections.append(ImplicitElement("primitive", attributes, candidate.line, [settings]))
    return connections


def _link_to_launcher(cluster: ClusterModel, resource: Resource) -> None:
    """Link each primitive to the resource that its `container` meta attribute names."""
    for inner in resource.walk():
        name = inner.meta.get("container")
        launcher = cluster.resource(name) if name and not inner.children else None
        if launcher is not None:
            inner.run_inside(launcher)


def _apply_constraints(cluster: ClusterModel) -> None:
    """Apply node health, constraints, stickiness and fail counts to the node scores, before any assignment."""
    _add_health_locations(cluster)
    readers = {
        "rsc_location": read_location,
        "rsc_colocation": read_colocation,
        "rsc_order": read_order,
        "rsc_ticket": read_ticket,
    }
    for constraint in children(cluster.document.section("configuration", "constraints"), *readers):
        if "id" in constraint.attrib:
            readers[constraint.tag](cluster, constraint)
    if is_on(cluster.options, "shutdown-lock"):
        for resource in cluster.resources:
            _apply_shutdown_lock(cluster, resource)
    for location in list(cluster.locations):
        _apply_location(location.resource, location)
    for resource in cluster.resources:
        _apply_stickiness(cluster, resource)
    failed = _with_fail_counts(cluster)
    for node in cluster.nodes:
        for resource in cluster.resources:
            if resource in failed:
                _apply_threshold(cluster, resource, node)
            _apply_exclusive_discovery(resource, node)


def _with_fail_counts(cluster: ClusterModel) -> set[Resource]:
    """Return the outermost resources that may have a fail count.  A launcher inherits those of what runs in it."""
    matches = (FAILURE_ATTRIBUTE.match(name) for node in cluster.nodes for name in node.attributes)
    names = {base_name(match[2]) for match in matches if match}
    return {
        top
        for top in cluster.resources
        if any(part.launched or base_name(part.history_id or part.id) in names for part in top.walk())
    }


def _add_health_locations(cluster: ClusterModel) -> None:
    """Add the health of nodes to the scores of all resources."""
    colours = health_scores(cluster.options)
    if colours is None:
        return
    strategy_name = (option(cluster.options, "node-health-strategy") or "").lower()
    base = score_of(option(cluster.options, "node-health-base")) if strategy_name == "progressive" else 0
    for node in cluster.nodes:
        health = base
        for name, value in node.attributes.items():
            if name.startswith("#health"):
                health = score_sum(health, colours.get(value.lower(), score_of(value)))
        if not health:
            continue
        for resource in cluster.resources:
            if health > 0 or not is_true(resource.meta.get("allow-unhealthy-nodes")):
                add_location(cluster, Location("node-health", resource, {node.id: health}, {node.id: node}))


def _apply_shutdown_lock(cluster: ClusterModel, resource: Resource) -> None:
    """Keep a resource for the node that was shut down while it ran there (shutdown-lock)."""
    if resource.kind == ResourceKind.GROUP:
        for member in resource.children:
            _apply_shutdown_lock(cluster, member)
    if resource.kind != ResourceKind.PRIMITIVE or resource.is_fence_device or resource.is_connection:
        return
    if resource.lock_node is not None and resource.active_on:
        resource.lock_node = None
    elif len(resource.active_on) == 1 and resource.active_on[0].shutdown and not resource.active_on[0].unclean:
        resource.lock_node = resource.active_on[0]
    if resource.lock_node is None:
        return
    for node in cluster.nodes:
        if node is not resource.lock_node:
            resource.add_score(node, -INFINITY)


def _apply_location(resource: Resource, location: Location, *, with_scores: bool = True) -> None:
    """Add a constraint's scores to a resource and its descendants; in a group, only the first member gets them."""
    if location.role in (Role.UNKNOWN, resource.next_role):
        for identifier, score in location.scores.items():
            _add_score(resource, location, identifier, score if with_scores else 0)
    for number, inner in enumerate(resource.children):
        follows_first_member = resource.kind == ResourceKind.GROUP and resource.colocated and number > 0
        if resource.kind != ResourceKind.BUNDLE or inner.is_container or inner.element.attrib.get("type") == "IPaddr2":
            _apply_location(inner, location, with_scores=with_scores and not follows_first_member)
        elif inner is resource.child and location.role in (Role.UNPROMOTED, Role.PROMOTED):
            _apply_location(inner, location, with_scores=with_scores)
            inner.locations.insert(0, location)


def _add_score(resource: Resource, location: Location, identifier: str, score: int) -> None:
    node_score = resource.node_scores.get(identifier)
    if node_score is None:
        node_score = resource.node_scores[identifier] = NodeScore(location.nodes[identifier], score)
    else:
        node_score.score = score_sum(node_score.score, score)
    if node_score.probes < location.probes:
        resource.exclusive_probes = resource.exclusive_probes or location.probes == Probes.EXCLUSIVE
        node_score.probes = location.probes


def _apply_stickiness(cluster: ClusterModel, resource: Resource) -> None:
    """Prefer the node on which a resource runs."""
    if resource.children:
        for inner in resource.children:
            _apply_stickiness(cluster, inner)
    elif resource.managed and resource.stickiness > 0 and len(resource.active_on) == 1:
        node = resource.active_on[0]
        if is_on(cluster.options, "symmetric-cluster") or node.id in resource.node_scores:
            resource.add_score(node, resource.stickiness)


def _apply_threshold(cluster: ClusterModel, resource: Resource, node: Node) -> None:
    if resource.children:
        for inner in resource.children:
            _apply_threshold(cluster, inner, node)
    elif is_banned_by_fail_count(cluster, resource, node):
        banned = resource if resource.unique else resource.top
        banned.add_score(node, -INFINITY)


def _apply_exclusive_discovery(resource: Resource, node: Node) -> None:
    if not (resource.exclusive_probes or resource.top.exclusive_probes):
        return
    for inner in resource.children:
        _apply_exclusive_discovery(inner, node)
    node_score = resource.node_scores.get(node.id)
    if node_score is not None and node_score.probes != Probes.EXCLUSIVE:
        node_score.score = -INFINITY


def _sort_resources(cluster: ClusterModel) -> None:
    """Sort resources for the strategies that use capacity: those that matter most are assigned first.

    That is by priority, then by the score of the node where a resource runs, then by those of the best nodes.
    """
    initial_scores = {node.id: NodeScore(node, node.score) for node in cluster.nodes}
    nodes = [node_score.node.id for node_score in best_nodes_first(initial_scores, None, placement_strategy(cluster))]

    def key(resource: Resource) -> tuple[int, ...]:
        node_scores = with_colocated_scores(resource, None, None, None, 1, ScoreOptions(upwards=True))
        scores = {name: node_score.score for name, node_score in node_scores.items()}
        current = resource.current_node
        first = scores.get(current.id, -INFINITY) if current is not None else -INFINITY
        return tuple(-score for score in (resource.priority, first, *(scores.get(name, -INFINITY) for name in nodes)))

    cluster.resources.sort(key=key)
