"""Which resources the constraints of a CIB connect, and copies of the CIB with only some resources."""

from collections import defaultdict
from collections.abc import Set as AbstractSet

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.resources import KINDS
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Resource
from ha_report.placement.what_if import copy_with, copy_with_change_at, filter_histories, map_node_states

_RESOURCE_ATTRIBUTES = ("rsc", "with-rsc", "first", "then")


class ConstraintGraph:
    """The outermost resources of a cluster, by their ids, with an edge between any two that one constraint names."""

    def __init__(self, cluster: ClusterModel) -> None:
        """Index the resources and constraints of `cluster`."""
        self._tags, self._templates = cluster.tags, cluster.templates
        self._top_of = {base_name(part.id): top.id for top in cluster.resources for part in top.walk()}
        section = cluster.document.section("configuration", "constraints")
        self.constraints = [(each, self.named_in(each)) for each in (section.children if section else ())]
        self._named_by_identity = {id(constraint): names for constraint, names in self.constraints}
        self.neighbours: dict[str, set[str]] = defaultdict(set)
        for _, names in self.constraints:
            for name in names:
                self.neighbours[name] |= names

    def top_of(self, name: str) -> str | None:
        """Return the outermost resource around the resource or instance `name`."""
        return self._top_of.get(name) or self._top_of.get(base_name(name))

    def named_in(self, constraint: Element) -> set[str]:
        """Return the outermost resources that `constraint` names, also by a tag or template."""
        names = [constraint.attrib[name] for name in _RESOURCE_ATTRIBUTES if name in constraint.attrib]
        names += [entry.attrib["id"] for inner in constraint.children for entry in children(inner, "resource_ref")]
        members = (member for name in names for member in self._tags.get(name) or self._templates.get(name) or [name])
        return set(filter(None, map(self.top_of, members)))

    def connected_to(self, names: AbstractSet[str]) -> set[str]:
        """Return `names` and all resources that a chain of constraints leads to."""
        reached, waiting = set(names), list(names)
        while waiting:
            new = self.neighbours[waiting.pop()] - reached
            reached |= new
            waiting += new
        return reached

    def reduced(self, root: Element, names: AbstractSet[str]) -> Element:
        """Return the CIB `root` with only the outermost resources `names`, and their constraints and histories."""

        def resources(section: Element) -> Element:
            kept = (entry for entry in section.children if entry.tag not in KINDS or entry.attrib.get("id") in names)
            return copy_with(section, kept)

        def constraints(section: Element) -> Element:
            known = self._named_by_identity
            return copy_with(
                section, (each for each in section.children if (known.get(id(each)) or self.named_in(each)) <= names)
            )

        def is_kept(history: Element) -> bool:
            return self.top_of(history.attrib.get("id", "")) in names

        root = copy_with_change_at(root, ("configuration", "resources"), resources)
        root = copy_with_change_at(root, ("configuration", "constraints"), constraints)
        return map_node_states(root, lambda state: filter_histories(state, is_kept))


def provides_node(top: Resource) -> bool:
    """Return whether a remote or guest node depends on the resource `top`."""
    return any(part.is_connection or part.launched for part in top.walk())
