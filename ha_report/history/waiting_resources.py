"""Finds stopped resources that only wait for another stopped one: by group, order or colocation.

An *edge* says that its `dependent` resource needs its `needed` one. Following the edges among stopped resources leads
to a *root*, which waits for nothing and so is the one to explain.
"""

from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import ConstraintEdge, constraint_edges, name_and_parent_names
from ha_report.cluster.config.lookups import group_of, multi_node_resources, resource_of
from ha_report.cluster.model.core import base_name
from ha_report.history.final_resources import final_resources
from ha_report.history.operations.folded_failures import failures
from ha_report.history.settings.folds import is_disabled


def blocking_roots(data: ClusterData, stopped: list[str]) -> dict[str, list[ConstraintEdge]]:
    """Return each of the `stopped` resources that waits for no other, with the edges of the waiting dependents."""
    needs = _blocking_edges(data, stopped)
    root_cache: dict[str, str] = {}
    roots: dict[str, list[ConstraintEdge]] = {}
    for name in stopped:
        root = _end_of_chain(name, needs, root_cache)
        waiting = roots.setdefault(root, [])
        if root != name:
            waiting.append(needs[name])
    return roots


@per_cluster
def waiting_for_disabled(data: ClusterData) -> dict[str, str]:
    """Map each enabled resource in `data` that is stopped and waits for a disabled one to the disabled one."""
    final = final_resources(data)
    roots = blocking_roots(data, [name for name in final.stopped if final.is_stopped(name)])
    return {
        edge.dependent: root
        for root, edges in roots.items()
        for edge in edges
        if is_disabled(data, root) and not is_disabled(data, edge.dependent)
    }


def _end_of_chain(name: str, needs: dict[str, ConstraintEdge], root_cache: dict[str, str]) -> str:
    """Return the end of the dependency chain from `name`; in a cycle, the last resource before the repeat.

    `needs` has the edge for which each resource waits. `root_cache` has the ends found so far, and is updated.
    """
    chain = dict.fromkeys([name])
    last = name
    while last not in root_cache and last in needs and needs[last].needed not in chain:
        last = needs[last].needed
        chain[last] = None
    root = root_cache.get(last, last)
    root_cache.update(dict.fromkeys(chain, root))
    return root


def waiting_for(data: ClusterData, name: str) -> list[ConstraintEdge]:
    """Return an edge for each resource that is down and waiting for `name`, directly or through others."""
    waiting = _dependents_by_resource(data)
    edges: dict[str, ConstraintEdge] = {}
    names = [name]
    while names:
        for edge in waiting.get(names.pop(), ()):
            if edge.dependent != name and edge.dependent not in edges:
                edges[edge.dependent] = edge
                names.append(edge.dependent)
    return list(edges.values())


@per_cluster
def _dependents_by_resource(data: ClusterData) -> dict[str, list[ConstraintEdge]]:
    """Return, for each failed or stopped resource, the edges of the direct dependents that are down."""
    failed = {failure.resource for failure in failures(data)}
    failed |= {base_name(state.id) for state in data.resources if state.failed}
    final = final_resources(data)
    down = [name for name in final.stopped if final.is_stopped(name)]
    by_needed: dict[str, list[ConstraintEdge]] = defaultdict(list)
    for edge in _blocking_edges(data, list(dict.fromkeys([*failed, *down]))).values():
        if edge.dependent not in failed:
            by_needed[edge.needed].append(edge)
    return dict(by_needed)


def earlier_members(data: ClusterData, name: str) -> Sequence[str]:
    """Return the members that precede the primitive `name` in a group, by the configuration or else the status."""
    group = group_of(data, name)
    groups = [group.children] if group else _groups_in_status(data)
    return next((members[: members.index(name)] for members in groups if name in members), ())


@per_cluster
def _groups_in_status(data: ClusterData) -> list[list[str]]:
    """Return the members, in order, of each group that only a status shows.

    Bundles are left out; their members are recognised by names that begin with the bundle's name.
    """
    groups: dict[str, list[str]] = defaultdict(list)
    for row in data.resources:
        if row.parent and row.agent and row.id not in multi_node_resources(data) and resource_of(data, row.id) is None:
            groups[row.parent].append(row.id)
    return [names for parent, names in groups.items() if not all(name.startswith(f"{parent}-") for name in names)]


def _blocking_edges(data: ClusterData, stopped: list[str]) -> dict[str, ConstraintEdge]:
    """Return for each of the `stopped` resources the edge to the first stopped resource on which that one depends."""
    by_alias: dict[str, list[str]] = defaultdict(list)  # by each name that constraints may use
    for name in stopped:
        for alias in name_and_parent_names(data, name):
            by_alias[alias].append(name)
    needs: dict[str, ConstraintEdge] = {}
    groups = {group.id: group.children for name in stopped if (group := group_of(data, name))}
    for children in (*groups.values(), *_groups_in_status(data)):
        members = [name for name in children if name in by_alias]
        needs |= {then: ConstraintEdge("order", then, first) for first, then in pairwise(members)}
    for edge in constraint_edges(data):
        if edge.constraint and edge.is_mandatory and not edge.is_role_specific and edge.needed in by_alias:
            first = by_alias[edge.needed][0]
            for name in by_alias.get(edge.dependent, ()):
                if name != first:
                    needs.setdefault(name, edge._replace(dependent=name, needed=first))
    return needs
