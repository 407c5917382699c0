"""Reads which resources have to start or be promoted before others.

Only mandatory constraints are kept, as the others never keep a resource from starting.
Source: Pacemaker's lib/pacemaker/pcmk_sched_ordering.c.
"""

from collections.abc import Mapping
from itertools import pairwise

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.constraints import constraint_resource, expand_resource_name, resource_sets, resources_in
from ha_report.placement.cib.values import boolean, score_of, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Order, Resource, ResourceKind


def read_order(cluster: ClusterModel, element: Element) -> None:
    """Read an order constraint, with two resources or with sets of them."""
    sets = resource_sets(cluster, element)
    if not sets:
        _read_pair(cluster, element)
        return
    for resource_set in sets:
        _order_members(cluster, element, resource_set)
    if _is_mandatory(element.attrib):
        for first, then in pairwise(sets):
            _order_sets(cluster, element, first, then)


def _is_mandatory(attributes: Mapping[str, str]) -> bool:
    kind = attributes.get("kind")
    if kind is None:
        return "score" not in attributes or score_of(attributes["score"]) != 0
    return kind.lower() == "mandatory"


def _read_pair(cluster: ClusterModel, element: Element) -> None:
    first_action = element.attrib.get("first-action") or "start"
    then_action = element.attrib.get("then-action") or first_action
    if not _is_mandatory(element.attrib):
        return
    for first_name in expand_resource_name(cluster, element.attrib.get("first")):
        for then_name in expand_resource_name(cluster, element.attrib.get("then")):
            first, then = constraint_resource(cluster, first_name), constraint_resource(cluster, then_name)
            if first is not None and then is not None:
                _add_order(
                    cluster, element, [first], first_action, then, then_action, _required_instances(first, element)
                )


def _required_instances(first: Resource, element: Element) -> int:
    """Return how many instances of a clone must be active (clone-min); 0 if no minimum is set."""
    if first.kind != ResourceKind.CLONE:
        return 0
    clone_min = whole_number(first.meta.get("clone-min"))
    if clone_min is not None:
        return clone_min
    return 1 if boolean(element.attrib.get("require-all")) is False else 0


def _add_order(
    cluster: ClusterModel,
    element: Element,
    first: list[Resource],
    first_action: str,
    then: Resource,
    then_action: str,
    needed: int = 0,
) -> None:
    if first:  # the resources of a set need not exist
        name, is_symmetrical = element.attrib["id"], boolean(element.attrib.get("symmetrical")) is not False
        cluster.orders.append(
            Order(
                id=name,
                first=first,
                first_action=first_action,
                then=then,
                then_action=then_action,
                required_count=needed,
                symmetrical=is_symmetrical,
                line=element.line,
            )
        )


def _order_members(cluster: ClusterModel, element: Element, resource_set: Element) -> None:
    """Order the members of a set one after the other."""
    kinds = {name: value for name, value in element.attrib.items() if name in ("kind", "score")}
    if "kind" in resource_set.attrib:
        kinds = {"kind": resource_set.attrib["kind"]}
    if boolean(resource_set.attrib.get("sequential")) is False or not _is_mandatory(kinds):
        return
    action = resource_set.attrib.get("action") or "start"
    for first, then in pairwise(resources_in(cluster, resource_set)):
        _add_order(cluster, element, [first], action, then, action)


def _order_sets(cluster: ClusterModel, element: Element, first: Element, then: Element) -> None:
    """Order each member of a set after each, or after any, of the set before."""
    actions = first.attrib.get("action") or "start", then.attrib.get("action") or "start"
    before = resources_in(cluster, first)
    for resource in resources_in(cluster, then):
        if boolean(first.attrib.get("require-all")) is False:
            _add_order(cluster, element, before, actions[0], resource, actions[1], needed=1)
            continue
        for earlier in before:
            _add_order(cluster, element, [earlier], actions[0], resource, actions[1])
