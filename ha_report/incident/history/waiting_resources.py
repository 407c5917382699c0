"""Finds stopped resources that only wait for another stopped one: by group, order or colocation."""

from collections import defaultdict
from itertools import pairwise

from ha_report.incident.cluster_config.constraint_graph import ConstraintEdge, constraint_edges, name_and_parent_names
from ha_report.incident.cluster_config.lookups import group_of
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import base_name
from ha_report.incident.operations.folded_failures import failures


def roots_of(incident: Incident, stopped: list[str]) -> dict[str, list[ConstraintEdge]]:
    """Return the stopped resources that wait for no other, each with the edges of the resources that wait for it."""
    needs = _needs(incident, stopped)
    known: dict[str, str] = {}
    roots: dict[str, list[ConstraintEdge]] = {}
    for name in stopped:
        root = _root(name, needs, known)
        waiting = roots.setdefault(root, [])
        if root != name:
            waiting.append(needs[name])
    return roots


def _root(name: str, needs: dict[str, ConstraintEdge], known: dict[str, str]) -> str:
    """Return the end of the dependency chain from `name`; in a cycle, the last resource before it closes."""
    chain = dict.fromkeys([name])
    last = name
    while last not in known and last in needs and needs[last].needed not in chain:
        last = needs[last].needed
        chain[last] = None
    root = known.get(last, last)
    known.update(dict.fromkeys(chain, root))
    return root


def waiting_for(incident: Incident, name: str) -> list[ConstraintEdge]:
    """Return the resources that are down because they wait for `name`, directly or through others."""
    waiting = _waiting(incident)
    found: dict[str, ConstraintEdge] = {}
    names = [name]
    while names:
        for edge in waiting.get(names.pop(), ()):
            if edge.dependent != name and edge.dependent not in found:
                found[edge.dependent] = edge
                names.append(edge.dependent)
    return list(found.values())


@per_incident
def _waiting(incident: Incident) -> dict[str, list[ConstraintEdge]]:
    """Return for each resource that is not known to run the resources that are down and need it directly."""
    failed = {failure.resource for failure in failures(incident)}
    failed |= {base_name(state.id) for state in incident.resources if state.failed}
    down = [name for name in stopped_everywhere(incident) if is_down_now(incident, name)]
    found: dict[str, list[ConstraintEdge]] = defaultdict(list)
    for edge in _needs(incident, list(dict.fromkeys([*failed, *down]))).values():
        if edge.dependent not in failed:
            found[edge.needed].append(edge)
    return dict(found)


def _needs(incident: Incident, stopped: list[str]) -> dict[str, ConstraintEdge]:
    """Return for each stopped resource its edge to the first other stopped one that it needs."""
    named: dict[str, list[str]] = defaultdict(list)  # by each name that constraints may use
    for name in stopped:
        for alias in name_and_parent_names(incident, name):
            named[alias].append(name)
    needs: dict[str, ConstraintEdge] = {}
    for group in {group.id: group for name in stopped if (group := group_of(incident, name))}.values():
        members = [name for name in group.children if name in named]
        needs |= {then: ConstraintEdge("order", then, first) for first, then in pairwise(members)}
    for edge in constraint_edges(incident):
        if edge.constraint and edge.is_mandatory and not edge.is_role_specific and edge.needed in named:
            first = named[edge.needed][0]
            for name in named.get(edge.dependent, ()):
                if name != first:
                    needs.setdefault(name, edge._replace(dependent=name, needed=first))
    return needs
