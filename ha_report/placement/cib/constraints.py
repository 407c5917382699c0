"""Reads the location and ticket constraints of a CIB, and resolves tags and resource sets.

Source: Pacemaker's lib/pacemaker/pcmk_sched_location.c, pcmk_sched_tickets.c and pcmk_sched_constraints.c.
"""

import re
from collections.abc import Iterable, Mapping, Sequence

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.elements import ImplicitElement, children
from ha_report.placement.cib.nodes import mark_for_fencing
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.resources import parameters_on, role_of
from ha_report.placement.cib.rules import RuleInput, expand_submatches, is_met
from ha_report.placement.cib.values import INFINITY, is_true, score_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Location, Probes, Resource, Role, TicketConstraint

_PROBES = {"never": Probes.NEVER, "exclusive": Probes.EXCLUSIVE}


def constraint_resource(cluster: ClusterModel, name: str | None) -> Resource | None:
    """Return the resource that a constraint names; a name that only matches an instance's history id gives the clone."""
    resource = cluster.resource(name)
    return resource.top if resource is not None and resource.id != name else resource


def expand_resource_name(cluster: ClusterModel, name: str | None) -> list[str]:
    """Return the resources that a name in a constraint stands for: itself, or those of a tag or template."""
    if name is None or constraint_resource(cluster, name) is not None:
        return [name] if name is not None else []
    return cluster.templates.get(name) or cluster.tags.get(name) or []


def implied_set(attributes: Mapping[str, str], names: Iterable[str], line: int) -> Element:
    """Return a resource set with the resources `names`."""
    return ImplicitElement(
        "resource_set", dict(attributes), line, [ImplicitElement("resource_ref", {"id": name}, line) for name in names]
    )


def _expand_tags(cluster: ClusterModel, resource_set: Element) -> Element:
    """Return a resource set with its tags and templates expanded."""
    named = (entry.attrib.get("id") for entry in children(resource_set, "resource_ref"))
    return implied_set(
        resource_set.attrib,
        (member for name in named for member in expand_resource_name(cluster, name)),
        resource_set.line,
    )


def resources_in(cluster: ClusterModel, resource_set: Element) -> list[Resource]:
    """Return the resources of a set that exist."""
    resources = (
        constraint_resource(cluster, entry.attrib.get("id")) for entry in children(resource_set, "resource_ref")
    )
    return [resource for resource in resources if resource is not None]


def resource_sets(cluster: ClusterModel, element: Element) -> list[Element]:
    """Return the resource sets of a constraint."""
    resolved_sets = (cluster.document.resolved(entry) for entry in children(element, "resource_set"))
    return [_expand_tags(cluster, resource_set) for resource_set in resolved_sets if resource_set is not None]


def read_location(cluster: ClusterModel, element: Element) -> None:
    """Read a location constraint."""
    sets = resource_sets(cluster, element)
    for resource_set in sets:
        for entry in children(resource_set, "resource_ref"):
            resource = constraint_resource(cluster, entry.attrib["id"])
            _add_locations_for(
                cluster, element, resource, resource_set.attrib.get("role"), resource_set.attrib.get("score")
            )
    if sets:
        return
    for name in expand_resource_name(cluster, element.attrib.get("rsc")):
        _add_locations_for(cluster, element, constraint_resource(cluster, name))
    pattern = element.attrib.get("rsc-pattern")
    if pattern:
        _add_pattern_locations(cluster, element, pattern)


def _add_pattern_locations(cluster: ClusterModel, element: Element, pattern: str) -> None:
    is_inverted = pattern.startswith("!")
    try:
        compiled = re.compile(pattern.removeprefix("!"))
    except re.error:
        return
    for resource in list(cluster.resources):
        match = compiled.search(resource.id)
        if (match is None) == is_inverted:
            groups = [match[0], *match.groups("")] if match is not None else []
            _add_locations_for(cluster, element, resource, groups=groups)


def _add_locations_for(
    cluster: ClusterModel,
    element: Element,
    resource: Resource | None,
    role: str | None = None,
    score: str | None = None,
    groups: Sequence[str] = (),
) -> None:
    """Add the scores that a constraint gives one resource, by a node's name or by rules."""
    score, node_name = score or element.attrib.get("score"), element.attrib.get("node")
    if resource is None:
        return
    if node_name is None or score is None:
        for rule in children(element, "rule"):
            _add_rule_location(cluster, element, rule, resource, groups)
        return
    node = cluster.node(node_name)
    if node is not None:
        scores = {node.id: score_of(score)}
        _add_configured_location(cluster, element, element, resource, scores, role or element.attrib.get("role"))


def _add_rule_location(
    cluster: ClusterModel, element: Element, rule_entry: Element, resource: Resource, groups: Sequence[str]
) -> None:
    rule = cluster.document.resolved(rule_entry)
    if rule is None:
        return
    attribute = rule.attrib.get("score-attribute")
    scores: dict[str, int] = {}
    for node in cluster.nodes:
        parameters = parameters_on(cluster, resource, node)
        if not is_met(rule, RuleInput(cluster.now, node.attributes, parameters, resource.meta, groups=groups)):
            continue
        text = node.attributes.get(expand_submatches(attribute, groups)) if attribute else rule.attrib.get("score")
        if text:
            scores[node.id] = score_of(text)
    _add_configured_location(cluster, element, rule, resource, scores, rule.attrib.get("role"), groups)


def _add_configured_location(
    cluster: ClusterModel,
    element: Element,
    source: Element,
    resource: Resource,
    scores: dict[str, int],
    role: str | None,
    groups: Sequence[str] = (),
) -> None:
    constraint_role = role_of(role)
    if role and constraint_role == Role.UNKNOWN:
        return
    if constraint_role in (Role.STARTED, Role.UNPROMOTED):
        constraint_role = Role.UNKNOWN
    probes = _PROBES.get(element.attrib.get("resource-discovery", "").lower(), Probes.ALWAYS)
    nodes = {node.id: node for node in cluster.nodes if node.id in scores}
    rule = None if source is element else source
    add_location(
        cluster,
        Location(
            id=element.attrib["id"],
            resource=resource,
            scores=scores,
            nodes=nodes,
            role=constraint_role,
            probes=probes,
            line=source.line,
            rule=rule,
            groups=tuple(groups),
        ),
    )


def add_location(cluster: ClusterModel, location: Location) -> None:
    """Register an explicit or implicit location constraint."""
    if location.probes == Probes.EXCLUSIVE:
        location.resource.exclusive_probes = True
    cluster.locations.insert(0, location)
    location.resource.locations.insert(0, location)


def read_ticket(cluster: ClusterModel, element: Element) -> None:
    """Read which resources need a ticket, and keep them from running if this site does not have it."""
    ticket = element.attrib.get("ticket")
    if ticket is None:
        return
    sets = resource_sets(cluster, element)
    names_and_roles = [
        (entry.attrib["id"], resource_set.attrib.get("role"))
        for resource_set in sets
        for entry in children(resource_set, "resource_ref")
    ]
    if not sets:
        names_and_roles = [
            (name, element.attrib.get("rsc-role")) for name in expand_resource_name(cluster, element.attrib.get("rsc"))
        ]
    for name, role_text in names_and_roles:
        resource, role = constraint_resource(cluster, name), role_of(role_text)
        if resource is not None and (role_text is None or role != Role.UNKNOWN):
            if role == Role.STARTED:
                role = Role.UNKNOWN
            policy = _loss_policy(cluster, element.attrib.get("loss-policy"), role)
            constraint = TicketConstraint(element.attrib["id"], ticket, role, policy, element.line)
            resource.tickets.append(constraint)
            _apply_ticket(cluster, resource, constraint)


def _loss_policy(cluster: ClusterModel, text: str | None, role: Role) -> str:
    policy = (text or "").lower()
    if policy == "fence" and not is_on(cluster.options, "fencing-enabled"):
        return "stop"
    if policy in ("fence", "freeze", "demote", "stop"):
        return policy
    return "demote" if role == Role.PROMOTED else "stop"


def has_ticket(cluster: ClusterModel, name: str) -> bool:
    """Return whether this site has a ticket and may use it."""
    ticket = cluster.tickets.get(name, {})
    return is_true(ticket.get("granted")) and not is_true(ticket.get("standby"))


def _apply_ticket(cluster: ClusterModel, resource: Resource, constraint: TicketConstraint) -> None:
    if has_ticket(cluster, constraint.ticket):
        return
    if resource.children:
        for inner in resource.children:
            _apply_ticket(cluster, inner, constraint)
        return
    is_granted = is_true(cluster.tickets.get(constraint.ticket, {}).get("granted"))
    if not is_granted and resource.active_on:
        _apply_loss_policy(cluster, resource, constraint)
    elif constraint.role != Role.PROMOTED or constraint.loss_policy == "stop":
        cluster.add_score_on_all_nodes(resource, -INFINITY)


def _apply_loss_policy(cluster: ClusterModel, resource: Resource, constraint: TicketConstraint) -> None:
    policy, is_affected = constraint.loss_policy, constraint.role in (Role.UNKNOWN, resource.role)
    if policy == "stop" or (policy == "demote" and constraint.role != Role.PROMOTED):
        cluster.add_score_on_all_nodes(resource, -INFINITY)
    elif policy == "fence" and is_affected:
        cluster.add_score_on_all_nodes(resource, -INFINITY)
        for node in resource.active_on:
            mark_for_fencing(node, "ticket-lost")
    elif policy == "freeze" and is_affected:
        resource.managed, resource.blocked = False, True


def read_tags(cluster: ClusterModel) -> None:
    """Read the tags: names that stand for several resources."""
    for tag in children(cluster.document.section("configuration", "tags"), "tag"):
        cluster.tags[tag.attrib["id"]] = [reference.attrib["id"] for reference in children(tag, "obj_ref")]
