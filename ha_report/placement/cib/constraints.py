"""Reads the constraints of a CIB on where resources run: locations and tickets; colocations.py has the others.

Source: Pacemaker's lib/pacemaker/pcmk_sched_location.c, pcmk_sched_tickets.c and pcmk_sched_constraints.c.
"""

import re
from collections.abc import Iterable, Mapping, Sequence

from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.placement.cib.elements import Implied, children
from ha_report.placement.cib.nodes import fence
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.resources import parameters_on, role_of
from ha_report.placement.cib.rules import Circumstances, expanded, is_met
from ha_report.placement.cib.values import INFINITY, is_true, score_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Location, Probes, Resource, Role, TicketConstraint

_PROBES = {"never": Probes.NEVER, "exclusive": Probes.EXCLUSIVE}


def constrained(moment: ClusterModel, name: str | None) -> Resource | None:
    """Return the resource that a constraint names: for an instance known by its history, the clone."""
    found = moment.resource(name)
    return found.top if found is not None and found.id != name else found


def members(moment: ClusterModel, name: str | None) -> list[str]:
    """Return the resources that a name in a constraint stands for: itself, or those of a tag or template."""
    if name is None or constrained(moment, name) is not None:
        return [name] if name is not None else []
    return moment.templates.get(name) or moment.tags.get(name) or []


def implied_set(attributes: Mapping[str, str], names: Iterable[str], line: int) -> Element:
    """Return a resource set with the resources `names`."""
    return Implied(
        "resource_set", dict(attributes), line, [Implied("resource_ref", {"id": name}, line) for name in names]
    )


def _with_tags(moment: ClusterModel, resource_set: Element) -> Element:
    """Return a resource set with the resources of its tags."""
    named = (entry.attrib.get("id") for entry in children(resource_set, "resource_ref"))
    return implied_set(
        resource_set.attrib, (each for name in named for each in members(moment, name)), resource_set.line
    )


def resources_in(moment: ClusterModel, resource_set: Element) -> list[Resource]:
    """Return the resources of a set that exist."""
    found = (constrained(moment, entry.attrib.get("id")) for entry in children(resource_set, "resource_ref"))
    return [resource for resource in found if resource is not None]


def resource_sets(moment: ClusterModel, element: Element) -> list[Element]:
    """Return the resource sets of a constraint."""
    found = (moment.document.resolved(entry) for entry in children(element, "resource_set"))
    return [_with_tags(moment, resource_set) for resource_set in found if resource_set is not None]


def read_location(moment: ClusterModel, element: Element) -> None:
    """Read a location constraint."""
    sets = resource_sets(moment, element)
    for resource_set in sets:
        for entry in children(resource_set, "resource_ref"):
            resource = constrained(moment, entry.attrib["id"])
            _locate(moment, element, resource, resource_set.attrib.get("role"), resource_set.attrib.get("score"))
    if sets:
        return
    for name in members(moment, element.attrib.get("rsc")):
        _locate(moment, element, constrained(moment, name))
    pattern = element.attrib.get("rsc-pattern")
    if pattern:
        _locate_matching(moment, element, pattern)


def _locate_matching(moment: ClusterModel, element: Element, pattern: str) -> None:
    is_inverted = pattern.startswith("!")
    try:
        compiled = re.compile(pattern.removeprefix("!"))
    except re.error:
        return
    for resource in list(moment.resources):
        found = compiled.search(resource.id)
        if (found is None) == is_inverted:
            groups = [found[0], *(group or "" for group in found.groups())] if found is not None else []
            _locate(moment, element, resource, groups=groups)


def _locate(
    moment: ClusterModel,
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
            _locate_by_rule(moment, element, rule, resource, groups)
        return
    node = moment.node(node_name)
    if node is not None:
        scores = {node.id: score_of(score)}
        _add_location(moment, element, element, resource, scores, role or element.attrib.get("role"))


def _locate_by_rule(
    moment: ClusterModel, element: Element, rule_entry: Element, resource: Resource, groups: Sequence[str]
) -> None:
    rule = moment.document.resolved(rule_entry)
    if rule is None:
        return
    attribute = rule.attrib.get("score-attribute")
    scores: dict[str, int] = {}
    for node in moment.nodes:
        parameters = parameters_on(moment, resource, node)
        if not is_met(rule, Circumstances(moment.now, node.attributes, parameters, resource.meta, groups=groups)):
            continue
        text = node.attributes.get(expanded(attribute, groups)) if attribute else rule.attrib.get("score")
        if text:
            scores[node.id] = score_of(text)
    _add_location(moment, element, rule, resource, scores, rule.attrib.get("role"), groups)


def _add_location(
    moment: ClusterModel,
    element: Element,
    source: Element,
    resource: Resource,
    scores: dict[str, int],
    role: str | None,
    groups: Sequence[str] = (),
) -> None:
    wanted = role_of(role)
    if role and wanted == Role.UNKNOWN:
        return
    wanted = Role.UNKNOWN if wanted in (Role.STARTED, Role.UNPROMOTED) else wanted
    probes = _PROBES.get((element.attrib.get("resource-discovery") or "").lower(), Probes.ALWAYS)
    nodes = {node.id: node for node in moment.nodes if node.id in scores}
    rule = None if source is element else source
    add_location(
        moment,
        Location(element.attrib["id"], resource, scores, nodes, wanted, probes, source.line, rule, tuple(groups)),
    )


def add_location(moment: ClusterModel, location: Location) -> None:
    """Add the scores of a constraint, or of what acts like one."""
    if location.probes == Probes.EXCLUSIVE:
        location.resource.exclusive_probes = True
    moment.locations.insert(0, location)
    location.resource.locations.insert(0, location)


def read_ticket(moment: ClusterModel, element: Element) -> None:
    """Read which resources need a ticket, and keep them from running if this site does not have it."""
    ticket = element.attrib.get("ticket")
    if ticket is None:
        return
    sets = resource_sets(moment, element)
    named = [
        (entry.attrib["id"], resource_set.attrib.get("role"))
        for resource_set in sets
        for entry in children(resource_set, "resource_ref")
    ]
    if not sets:
        named = [(name, element.attrib.get("rsc-role")) for name in members(moment, element.attrib.get("rsc"))]
    for name, role_text in named:
        resource, role = constrained(moment, name), role_of(role_text)
        if resource is not None and (role_text is None or role != Role.UNKNOWN):
            role = Role.UNKNOWN if role == Role.STARTED else role
            policy = _loss_policy(moment, element.attrib.get("loss-policy"), role)
            constraint = TicketConstraint(element.attrib["id"], ticket, role, policy, element.line)
            resource.tickets.append(constraint)
            _apply_ticket(moment, resource, constraint)


def _loss_policy(moment: ClusterModel, text: str | None, role: Role) -> str:
    policy = (text or "").lower()
    if policy == "fence" and not is_on(moment.options, "fencing-enabled"):
        return "stop"
    if policy in ("fence", "freeze", "demote", "stop"):
        return policy
    return "demote" if role == Role.PROMOTED else "stop"


def has_ticket(moment: ClusterModel, name: str) -> bool:
    """Return whether this site has a ticket and may use it."""
    ticket = moment.tickets.get(name, {})
    return is_true(ticket.get("granted")) and not is_true(ticket.get("standby"))


def _apply_ticket(moment: ClusterModel, resource: Resource, constraint: TicketConstraint) -> None:
    if has_ticket(moment, constraint.ticket):
        return
    if resource.children:
        for inner in resource.children:
            _apply_ticket(moment, inner, constraint)
        return
    is_granted = is_true(moment.tickets.get(constraint.ticket, {}).get("granted"))
    if not is_granted and resource.active_on:
        _lose_ticket(moment, resource, constraint)
    elif constraint.role != Role.PROMOTED or constraint.loss_policy == "stop":
        moment.set_place_of_all(resource, -INFINITY)


def _lose_ticket(moment: ClusterModel, resource: Resource, constraint: TicketConstraint) -> None:
    policy, is_affected = constraint.loss_policy, constraint.role in (Role.UNKNOWN, resource.role)
    if policy == "stop" or (policy == "demote" and constraint.role != Role.PROMOTED):
        moment.set_place_of_all(resource, -INFINITY)
    elif policy == "fence" and is_affected:
        moment.set_place_of_all(resource, -INFINITY)
        for node in resource.active_on:
            fence(node, "ticket-lost")
    elif policy == "freeze" and is_affected:
        resource.managed, resource.blocked = False, True


def read_tags(moment: ClusterModel) -> None:
    """Read the tags: names that stand for several resources."""
    for tag in children(moment.document.section("configuration", "tags"), "tag"):
        moment.tags[tag.attrib["id"]] = [reference.attrib["id"] for reference in children(tag, "obj_ref")]
