"""Cuts the part out of a CIB that one failure can affect, so that a large cluster is not decided anew for each.

Constraints tie resources together.  A clone that runs on all nodes passes no failure from one of its dependents to another.
"""

from collections import defaultdict
from collections.abc import Iterator

from ha_report.audit.simulated_cluster import Stage
from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.incident.model.core import base_name
from ha_report.placement import what_if
from ha_report.placement.assignment.assign import fills_all_nodes
from ha_report.placement.assignment.capacity import strategy
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.resources import KINDS
from ha_report.placement.model import Node, Resource, ResourceKind
from ha_report.placement.reasons.reason import Situation
from ha_report.placement.schedule import assign_all, situation_of

_SMALL = 100_000  # resources times nodes, over the losses of all nodes: about two seconds
_FEW = 20  # outermost resources, up to which each failure is decided for the whole cluster
_REFERENCES = ("rsc", "with-rsc", "first", "then")


class ResourceComponents:
    """The resources of a cluster by what ties them together; all are named by the id of their outermost holder."""

    def __init__(self, stage: Stage) -> None:
        self._stage, moment = stage, stage.moment
        self._tops = {top.id: top for top in moment.resources}
        self._top_of = {base_name(part.id): top.id for top in moment.resources for part in top.walk()}
        constraints = stage.document.section("configuration", "constraints")
        self._constraints = [(entry, self._named_in(entry)) for entry in (constraints.children if constraints else ())]
        self._ties: dict[str, set[str]] = defaultdict(set)
        for _, names in self._constraints:
            for name in names:
                self._ties[name] |= names
        self._of_nodes = {top.id for top in moment.resources if top.kind != ResourceKind.BUNDLE and _makes_node(top)}
        self._everywhere = {top.id for top in moment.resources if fills_all_nodes(moment, top)}
        self._in_sets = {name for entry, names in self._constraints if _has_sets(entry) for name in names}
        self.is_small = self.size(self.whole()) * len(moment.nodes) <= _SMALL

    def _named_in(self, constraint: Element) -> set[str]:
        moment = self._stage.moment
        names = [constraint.attrib[name] for name in _REFERENCES if name in constraint.attrib]
        names += [entry.attrib["id"] for inner in constraint.children for entry in children(inner, "resource_ref")]
        members = (member for name in names for member in moment.tags.get(name) or moment.templates.get(name) or [name])
        return {self._top_of[base_name(member)] for member in members if base_name(member) in self._top_of}

    def whole(self) -> set[str]:
        """Return all resources."""
        return set(self._tops)

    def around(self, top: Resource) -> set[str]:
        """Return the resources that the failure of one can affect, with those that decide where these go."""
        if self.is_small and len(self._tops) <= _FEW:
            return self.whole()
        return self._tied_to({top.id}, through_clones=top.id in self._everywhere)

    def around_node(self, node: Node) -> set[str]:
        """Return the resources that the loss of a node can affect; of a small cluster, all."""
        if self.is_small:
            return self.whole()
        tops = self._tops.values()
        return self._tied_to({top.id for top in tops if node in top.nodes(current=True) or node in top.nodes()})

    def _tied_to(self, names: set[str], *, through_clones: bool = False) -> set[str]:
        if strategy(self._stage.moment) != "default" or names & self._of_nodes:
            return self.whole()
        found = names | self._of_nodes
        waiting = list(found)
        while waiting:
            name = waiting.pop()
            passes_on = through_clones or name not in self._everywhere or name in self._in_sets
            new = (self._ties[name] if passes_on else self._ties[name] & self._everywhere) - found
            found |= new
            waiting += new
        return found

    def affected(self, top: Resource, names: set[str]) -> set[str]:
        """Return those of the resources around one that its failure can change."""
        return names if top.id in self._everywhere or len(names) == len(self._tops) else names - self._everywhere

    def size(self, names: set[str]) -> int:
        """Return a measure of the work to decide on some resources: their primitives times the nodes."""
        return sum(1 for name in names for _ in self._tops[name].walk()) * len(self._stage.moment.nodes)

    def cib_of(self, names: set[str]) -> Element:
        """Return the CIB with only some resources."""
        root = self._stage.root
        if len(names) == len(self._tops):
            return root

        def resources(section: Element) -> Element:
            kept = (entry for entry in section.children if entry.tag not in KINDS or entry.attrib.get("id") in names)
            return what_if.changed(section, kept)

        def is_kept(history: Element) -> bool:
            return self._top_of.get(base_name(history.attrib.get("id", ""))) in names

        constraints = [entry for entry, named in self._constraints if named <= names]
        root = what_if.changed_at(root, ("configuration", "resources"), resources)
        root = what_if.changed_at(root, ("configuration", "constraints"), lambda old: what_if.changed(old, constraints))
        return what_if.with_states(root, lambda state: what_if.with_histories(state, is_kept))

    def decide(self, names: set[str], root: Element) -> Situation:
        """Return the scheduler's decision on such a CIB; the other resources still count as the load of their nodes."""
        moment = self._stage.read(root)
        if len(names) < len(self._tops):
            moment.has_fencing = self._stage.moment.has_fencing
            loads = min(self._loads(names - self._everywhere), key=lambda load: sum(load.values()), default={})
            for node in moment.nodes:
                node.assigned = loads.get(node.id, 0)
        return situation_of(moment, assign_all(moment, with_all_scores=False))

    def _loads(self, names: set[str]) -> Iterator[dict[str, int]]:
        loads = self._stage.before.assigner.loads
        return (loads[part] for name in names for part in self._tops[name].walk() if part in loads)


def _makes_node(top: Resource) -> bool:
    """Return whether a remote or guest node depends on a resource."""
    return any(part.is_connection or part.launched for part in top.walk())


def _has_sets(constraint: Element) -> bool:
    return any(children(constraint, "resource_set"))
