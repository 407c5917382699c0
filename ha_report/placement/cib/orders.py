"""Reads which resources have to start or be promoted before others.

Only mandatory constraints are kept, as the others never keep a resource from starting.
Source: Pacemaker's lib/pacemaker/pcmk_sched_ordering.c.
"""

from collections.abc import Mapping
from itertools import pairwise

from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.placement.cib.constraints import constrained, members, resource_sets, resources_in
from ha_report.placement.cib.values import boolean, score_of, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Order, Resource, ResourceKind


def read_order(moment: ClusterModel, element: Element) -> None:
    """Read an order constraint, with two resources or with sets of them."""
    sets = resource_sets(moment, element)
    if not sets:
        _read_pair(moment, element)
        return
    for resource_set in sets:
        _order_members(moment, element, resource_set)
    if _is_mandatory(element.attrib):
        for first, then in pairwise(sets):
            _order_sets(moment, element, first, then)


def _is_mandatory(attributes: Mapping[str, str]) -> bool:
    kind = attributes.get("kind")
    if kind is None:
        return "score" not in attributes or score_of(attributes["score"]) != 0
    return kind.lower() == "mandatory"


def _read_pair(moment: ClusterModel, element: Element) -> None:
    first_action = element.attrib.get("first-action") or "start"
    then_action = element.attrib.get("then-action") or first_action
    if not _is_mandatory(element.attrib):
        return
    for first_name in members(moment, element.attrib.get("first")):
        for then_name in members(moment, element.attrib.get("then")):
            first, then = constrained(moment, first_name), constrained(moment, then_name)
            if first is not None and then is not None:
                _add(moment, element, [first], first_action, then, then_action, _needed(first, element))


def _needed(first: Resource, element: Element) -> int:
    """Return how many instances of a clone have to be there; 0 where the constraint does not say."""
    if first.kind != ResourceKind.CLONE:
        return 0
    least = whole_number(first.meta.get("clone-min"))
    if least is not None:
        return least
    return 1 if boolean(element.attrib.get("require-all")) is False else 0


def _add(
    moment: ClusterModel,
    element: Element,
    first: list[Resource],
    first_action: str,
    then: Resource,
    then_action: str,
    needed: int = 0,
) -> None:
    if first:  # the resources of a set need not exist
        name, is_symmetrical = element.attrib["id"], boolean(element.attrib.get("symmetrical")) is not False
        moment.orders.append(Order(name, first, first_action, then, then_action, needed, is_symmetrical, element.line))


def _order_members(moment: ClusterModel, element: Element, resource_set: Element) -> None:
    """Order the members of a set one after the other."""
    kinds = {name: value for name, value in element.attrib.items() if name in ("kind", "score")}
    if "kind" in resource_set.attrib:
        kinds = {"kind": resource_set.attrib["kind"]}
    if boolean(resource_set.attrib.get("sequential")) is False or not _is_mandatory(kinds):
        return
    action = resource_set.attrib.get("action") or "start"
    for first, then in pairwise(resources_in(moment, resource_set)):
        _add(moment, element, [first], action, then, action)


def _order_sets(moment: ClusterModel, element: Element, first: Element, then: Element) -> None:
    """Order each member of a set after each, or after any, of the set before."""
    actions = first.attrib.get("action") or "start", then.attrib.get("action") or "start"
    before = resources_in(moment, first)
    for resource in resources_in(moment, then):
        if boolean(first.attrib.get("require-all")) is False:
            _add(moment, element, before, actions[0], resource, actions[1], needed=1)
            continue
        for earlier in before:
            _add(moment, element, [earlier], actions[0], resource, actions[1])
