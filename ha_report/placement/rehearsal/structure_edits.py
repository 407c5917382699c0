"""What the actions of an undo do to the groups, resources and constraints of a CIB."""

from collections.abc import Iterable, Iterator
from xml.etree import ElementTree as ET

from ha_report.cluster.config.cib_tree import Element
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.cib.elements import ImplicitElement, child, children
from ha_report.placement.cib.resources import KINDS
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.what_if import NO_LINE, copy_with, copy_with_change_at

_RESOURCES = ("configuration", "resources")


def has_resource(root: Element, name: str) -> bool:
    """Say whether the CIB `root` configures the resource `name`, which an earlier action may have created."""
    return _find(root, name) is not None


def _find(root: Element, name: str | None) -> Element | None:
    section = child(child(root, "configuration"), "resources")
    return next((each for each in _resources_in(section) if each.attrib["id"] == name), None)


def _resources_in(parent: Element | None) -> Iterator[Element]:
    for resource in children(parent, *KINDS):
        yield resource
        yield from _resources_in(resource)


def restore_element(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    """Return the CIB `root` with the resource or constraint of `action`, in place of any with that id."""
    restored = _converted(ET.fromstring(str(action.value)))  # noqa: S314 - we wrote this XML, and it has no entities
    path = _RESOURCES if action.verb is Verb.RESTORE_RESOURCE else ("configuration", "constraints")

    def change(section: Element) -> Element:
        return copy_with(
            section, [*(each for each in section.children if each.attrib.get("id") != action.name), restored]
        )

    return copy_with_change_at(root, path, change)


def _converted(element: ET.Element) -> Element:
    return ImplicitElement(element.tag, element.attrib, NO_LINE, [_converted(each) for each in element])


def join_group(root: Element, _cluster: ClusterModel, action: Action) -> Element | None:
    """Return the CIB `root` with a resource moved into a group, which is created if need be."""
    member, group = _find(root, action.resource), _find(root, action.name)
    if member is None:
        return None
    group = group or ImplicitElement("group", {"id": str(action.name)}, NO_LINE)
    inner = [each for each in group.children if each is not member]
    ids = [each.attrib.get("id") for each in inner]
    inner.insert(ids.index(action.value) + 1 if action.value and action.value in ids else 0, member)
    grown = copy_with(group, inner)

    def change(section: Element) -> Element:
        section = _replaced(section, {id(member): None, id(group): grown})
        return section if has_resource(root, str(action.name)) else copy_with(section, [*section.children, grown])

    return copy_with_change_at(root, _RESOURCES, change)


def leave_group(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    """Return the CIB `root` with one member of a group, or all of them, outside it."""
    members = children(_find(root, action.name), "primitive")
    leaving = [member for member in members if action.resource in (None, member.attrib["id"])]

    def change(section: Element) -> Element:
        section = _replaced(section, dict.fromkeys(map(id, leaving)))
        return copy_with(section, [*section.children, *leaving])

    return copy_with_change_at(root, _RESOURCES, change) if leaving else root


def _replaced(parent: Element, replacements: dict[int, Element | None]) -> Element:
    """Return `parent` with resources replaced, by their identity.  None removes one, and with it an emptied group."""
    inner: list[Element | None] = []
    for each in parent.children:
        if id(each) in replacements:
            inner.append(replacements[id(each)])
        else:
            inner.append(_replaced(each, replacements) if each.tag in KINDS and each.tag != "primitive" else each)
    return copy_with(parent, _without_empty_groups(each for each in inner if each is not None))


def _without_empty_groups(elements: Iterable[Element]) -> Iterator[Element]:
    return (each for each in elements if each.tag != "group" or child(each, "primitive") is not None)
