"""Evaluates a CIB: where the cluster would run each resource, and how each node scores for it.

Source of the order of steps: Pacemaker's lib/pacemaker/pcmk_scheduler.c (pcmk__schedule_actions) and
lib/pengine/status.c (cluster_status); of the order of resources: lib/pacemaker/pcmk_sched_resource.c (pcmk__sort_resources).
"""

from datetime import datetime, timezone

from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.placement.assignment.assign import Assigner, is_worn_out
from ha_report.placement.assignment.blocked import find_blocks
from ha_report.placement.assignment.capacity import strategy
from ha_report.placement.assignment.choose_node import sorted_places
from ha_report.placement.assignment.colocated_scores import Selection, add_scores
from ha_report.placement.cib.bundles import read_bundle
from ha_report.placement.cib.colocations import add_implied_colocations, read_colocation
from ha_report.placement.cib.constraints import add_location, read_location, read_tags, read_ticket
from ha_report.placement.cib.elements import Implied, IndexedCib, add_settings, children, implied_settings
from ha_report.placement.cib.history import read_status
from ha_report.placement.cib.nodes import add_node, connect, read_nodes
from ha_report.placement.cib.options import health_scores, is_on, option, quorum_policy
from ha_report.placement.cib.orders import read_order
from ha_report.placement.cib.resources import KINDS, is_connection, read_resource
from ha_report.placement.cib.rules import Circumstances
from ha_report.placement.cib.values import INFINITY, added, is_true, score_of, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Location, Node, NodeScore, Probes, Resource, ResourceKind, Role
from ha_report.placement.reasons.reason import Situation

_LAST_TIME = 253_402_300_800  # the year 10000, in seconds since 1970
_LARGE = 10_000  # resources times nodes: from here, the scores that decide nothing take seconds
_GUEST = {"remote-allow-migrate": "allow-migrate", "is-managed": "is-managed"}


def evaluate(root: Element, now: datetime | None = None) -> tuple[ClusterModel, Assigner]:
    """Evaluate a CIB for the time at which the scheduler had it, or else for `now`."""
    recorded = whole_number(root.attrib.get("execution-date"))
    if recorded is not None and 0 <= recorded < _LAST_TIME:
        now = datetime.fromtimestamp(recorded, now.tzinfo if now else timezone.utc)
    moment = read_moment(IndexedCib(root), now or datetime.now(timezone.utc))
    return moment, assign_all(moment, with_all_scores=len(moment.by_id) * len(moment.nodes) < _LARGE)


def situation_of(moment: ClusterModel, assigner: Assigner) -> Situation:
    """Return a decided moment with what cannot start yet."""
    return Situation(moment, assigner, find_blocks(moment))


def assign_all(moment: ClusterModel, *, with_all_scores: bool = True) -> Assigner:
    """Apply the constraints, and decide where each resource goes."""
    assigner = Assigner(moment, with_all_scores=with_all_scores)
    _apply_constraints(moment)
    for resource in moment.resources:
        add_implied_colocations(moment, resource)
    if strategy(moment) != "default":
        _sort_resources(moment)
    for resource in moment.resources:
        if resource.is_connection:
            assigner.assign(resource, resource.migration_target)
    for resource in moment.resources:
        if not resource.is_connection:
            assigner.assign(resource)
    return assigner


def read_moment(document: IndexedCib, now: datetime) -> ClusterModel:
    """Read options, nodes, resources and their states."""
    moment = ClusterModel(document, now)
    moment.quorate = is_true(document.root.attrib.get("have-quorum"))
    config = document.section("configuration", "crm_config")
    add_settings(
        moment.options, config, "cluster_property_set", document, Circumstances(now), first="cib-bootstrap-options"
    )
    panic = bool(whole_number(document.root.attrib.get("no-quorum-panic")))
    moment.no_quorum_policy = quorum_policy(moment.options, quorate=moment.quorate, panic=panic)
    moment.has_fencing = is_on(moment.options, "have-watchdog")
    read_nodes(moment)
    _read_resources(moment)
    read_tags(moment)
    read_status(moment)
    return moment


def _read_resources(moment: ClusterModel) -> None:
    elements = list(children(moment.document.section("configuration", "resources"), *KINDS))
    elements += [guest for element in elements for guest in _guests(element)]
    for element in elements:
        if is_connection(element) and moment.node(element.attrib.get("id")) is None:
            add_node(moment, element.attrib["id"], element.attrib["id"], is_remote=True)
    for element in elements:
        if element.attrib.get("id"):
            read = read_bundle if element.tag == "bundle" else read_resource
            moment.resources.append(read(moment, element))
    for resource in moment.resources:
        _join_with_launcher(moment, resource)
        connect(moment, resource)
    moment.resources.sort(key=lambda resource: -resource.priority)


def _guests(element: Element) -> list[Element]:
    """Return the connections to guest nodes that resources start (the meta attribute remote-node)."""
    found: list[Element] = []
    for candidate in (element, *(children(element, "primitive") if element.tag == "group" else ())):
        pairs = [pair for sets in children(candidate, "meta_attributes") for pair in children(sets, "nvpair")]
        values = {pair.attrib.get("name", ""): pair.attrib.get("value", "") for pair in pairs}
        name = values.get("remote-node")
        if not name or candidate.tag != "primitive":
            continue
        meta = {"container": candidate.attrib["id"], "internal_rsc": "true"}
        meta |= {new: values[old] for old, new in _GUEST.items() if old in values}
        attributes = {"id": name, "class": "ocf", "provider": "pacemaker", "type": "remote"}
        settings = implied_settings("meta_attributes", meta, candidate.line)
        found.append(Implied("primitive", attributes, candidate.line, [settings]))
    return found


def _join_with_launcher(moment: ClusterModel, resource: Resource) -> None:
    """Join what runs inside another resource with this one."""
    for inner in resource.walk():
        name = inner.meta.get("container")
        launcher = moment.resource(name) if name and not inner.children else None
        if launcher is not None:
            inner.run_inside(launcher)


def _apply_constraints(moment: ClusterModel) -> None:
    """Apply all that decides on nodes before any resource is assigned."""
    _read_health(moment)
    readers = {
        "rsc_location": read_location,
        "rsc_colocation": read_colocation,
        "rsc_order": read_order,
        "rsc_ticket": read_ticket,
    }
    for constraint in children(moment.document.section("configuration", "constraints"), *readers):
        if "id" in constraint.attrib:
            readers[constraint.tag](moment, constraint)
    if is_on(moment.options, "shutdown-lock"):
        for resource in moment.resources:
            _lock(moment, resource)
    for location in list(moment.locations):
        _apply_location(location.resource, location)
    for resource in moment.resources:
        _apply_stickiness(moment, resource)
    for node in moment.nodes:
        has_failures = any(name.startswith("fail-count") for name in node.attributes)
        for resource in moment.resources:
            if has_failures:
                _apply_threshold(moment, resource, node)
            _apply_exclusive_discovery(resource, node)


def _read_health(moment: ClusterModel) -> None:
    """Add the health of nodes to the scores of all resources."""
    colours = health_scores(moment.options)
    if colours is None:
        return
    strategy_name = (option(moment.options, "node-health-strategy") or "").lower()
    base = score_of(option(moment.options, "node-health-base")) if strategy_name == "progressive" else 0
    for node in moment.nodes:
        health = base
        for name, value in node.attributes.items():
            if name.startswith("#health"):
                health = added(health, colours.get(value.lower(), score_of(value)))
        for resource in moment.resources if health else ():
            if health > 0 or not is_true(resource.meta.get("allow-unhealthy-nodes")):
                add_location(moment, Location("node-health", resource, {node.id: health}, {node.id: node}))


def _lock(moment: ClusterModel, resource: Resource) -> None:
    """Keep a resource for the node that was shut down while it ran there (shutdown-lock)."""
    if resource.kind == ResourceKind.GROUP:
        for member in resource.children:
            _lock(moment, member)
    if resource.kind != ResourceKind.PRIMITIVE or resource.is_fence_device or resource.is_connection:
        return
    if resource.lock_node is not None and resource.active_on:
        resource.lock_node = None
    elif len(resource.active_on) == 1 and resource.active_on[0].shutdown and not resource.active_on[0].unclean:
        resource.lock_node = resource.active_on[0]
    for node in moment.nodes if resource.lock_node is not None else ():
        if node is not resource.lock_node:
            resource.add_score(node, -INFINITY)


def _apply_location(resource: Resource, location: Location, *, with_scores: bool = True) -> None:
    """Add the scores of a constraint to a resource and all in it; in a group, the first member leads."""
    if location.role in (Role.UNKNOWN, resource.next_role):
        for identifier, score in location.scores.items():
            _add_score(resource, location, identifier, score if with_scores else 0)
    for number, inner in enumerate(resource.children):
        is_led = resource.kind == ResourceKind.GROUP and resource.colocated and number > 0
        if resource.kind != ResourceKind.BUNDLE or inner.is_container or inner.element.attrib.get("type") == "IPaddr2":
            _apply_location(inner, location, with_scores=with_scores and not is_led)
        elif inner is resource.child and location.role in (Role.UNPROMOTED, Role.PROMOTED):
            _apply_location(inner, location, with_scores=with_scores)
            inner.locations.insert(0, location)


def _add_score(resource: Resource, location: Location, identifier: str, score: int) -> None:
    place = resource.places.get(identifier)
    if place is None:
        place = resource.places[identifier] = NodeScore(location.nodes[identifier], score)
    else:
        place.score = added(place.score, score)
    if place.probes < location.probes:
        resource.exclusive_probes = resource.exclusive_probes or location.probes == Probes.EXCLUSIVE
        place.probes = location.probes


def _apply_stickiness(moment: ClusterModel, resource: Resource) -> None:
    """Prefer the node on which a resource runs."""
    if resource.children:
        for inner in resource.children:
            _apply_stickiness(moment, inner)
    elif resource.managed and resource.stickiness > 0 and len(resource.active_on) == 1:
        node = resource.active_on[0]
        if is_on(moment.options, "symmetric-cluster") or node.id in resource.places:
            resource.add_score(node, resource.stickiness)


def _apply_threshold(moment: ClusterModel, resource: Resource, node: Node) -> None:
    if resource.children:
        for inner in resource.children:
            _apply_threshold(moment, inner, node)
    elif is_worn_out(moment, resource, node):
        (resource if resource.unique else resource.top).add_score(node, -INFINITY)


def _apply_exclusive_discovery(resource: Resource, node: Node) -> None:
    if not (resource.exclusive_probes or resource.top.exclusive_probes):
        return
    for inner in resource.children:
        _apply_exclusive_discovery(inner, node)
    place = resource.places.get(node.id)
    if place is not None and place.probes != Probes.EXCLUSIVE:
        place.score = -INFINITY


def _sort_resources(moment: ClusterModel) -> None:
    """Sort resources for the strategies that use capacity: those that matter most are assigned first.

    That is by priority, then by the score of the node where a resource runs, then by those of the best nodes.
    """
    all_places = {node.id: NodeScore(node, node.score) for node in moment.nodes}
    nodes = [place.node.id for place in sorted_places(all_places, None, strategy(moment))]

    def key(resource: Resource) -> tuple[int, ...]:
        places = add_scores(resource, None, None, None, 1, Selection(upwards=True))
        scores = {name: place.score for name, place in places.items()}
        current = resource.current_node
        first = scores.get(current.id, -INFINITY) if current is not None else -INFINITY
        return tuple(-score for score in (resource.priority, first, *(scores.get(name, -INFINITY) for name in nodes)))

    moment.resources.sort(key=key)
