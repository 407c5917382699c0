"""The constraints of the latest configuration, in any syntax, and the graph that they form with the groups.

Source: Pacemaker Explained, on groups, ordering and colocation constraints.
"""

from collections import defaultdict
from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations, members_in, parents_of, states_of
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import base_name
from ha_report.common.safe_regex import lazy_compile

MANUAL_BAN_PREFIXES = ("cli-ban-", "cli-standby-")  # older versions of crm_resource use the second
MOVE_CONSTRAINT_PREFIXES = (*MANUAL_BAN_PREFIXES, "cli-prefer-")  # of the ids that crm_resource creates
DRBD_CONSTRAINT_PREFIX = "drbd-fence-by-handler"  # of the ids that crm-fence-peer.sh of drbd-utils creates
MINUS_INFINITY = ("-INFINITY", "-1000000")
_OPTIONAL_SCORES = ("Optional", "Serialize", "0")
_STOP_DEMOTE_OR_UNORDERED_SET = lazy_compile(r":(?:stop|demote)\b|\b(?:stop|demote) |(?:^| )[\[(] ")
_ROLE = lazy_compile(r"(?i)(?:Master|Promoted|Slave)\b")
_PROMOTED_ROLE = lazy_compile(r"(?i)role[=:]? ?['\"]?(?:Master|Promoted)")
_PROMOTES = lazy_compile(r":promote\b|\bpromote (?:resource )?\S+ then")


class ConstraintEdge(NamedTuple):
    """An edge of the graph: a resource starts after another, runs with it, or avoids it."""

    kind: str  # "order", "colocation", "anti-colocation"
    dependent: str
    needed: str
    constraint: Constraint | None = None  # None: they are neighbours in a group
    is_mandatory: bool = True
    is_role_specific: bool = False  # it concerns only the promoted or the unpromoted instance


def constraints(data: ClusterData, kind: str | None = None) -> list[Constraint]:
    """Return the constraints that hold at the end of the files in `data`, or those of one `kind`."""
    rows = configured_constraints(data) if data.constraints is None else data.constraints
    return [row for row in rows if kind in (None, row.kind)]


def configured_constraints(data: ClusterData) -> tuple[Constraint, ...]:
    """Return the constraints of the latest configuration in `data`, which commands may have lifted or added to since."""
    configuration = next(configurations(data), None)
    return configuration.constraints if configuration else ()


def constraints_on(data: ClusterData, name: str, kind: str | None = None) -> list[Constraint]:
    """Return the constraints that name a resource, or the group or clone that holds it."""
    names = name_and_parent_names(data, name)
    return [row for row in constraints(data, kind) if not names.isdisjoint(row.resources)]


def is_for_promoted_role(constraint: Constraint) -> bool:
    """Say whether a location constraint concerns only the promoted role."""
    return _PROMOTED_ROLE.search(constraint.text) is not None


def name_and_parent_names(data: ClusterData, name: str) -> set[str]:
    """Return the names by which constraints can refer to a resource: its own, and those of its groups and clones."""
    parents_in_status = (base_name(state.parent) for state in states_of(data, name) if state.parent)
    return {name, base_name(name), *parents_in_status, *(parent.id for parent in parents_of(data, name))}


def outermost_resource(data: ClusterData, name: str) -> str:
    """Return the outermost group or clone that holds a resource, else the resource."""
    parents = parents_of(data, name)
    return parents[-1].id if parents else name


@per_cluster
def constraint_edges(data: ClusterData) -> list[ConstraintEdge]:
    """Return all edges, those of groups first."""
    configuration = next(configurations(data), None)
    groups = [resource for resource in configuration.resources if resource.kind == "group"] if configuration else []
    neighbours = [*pairwise(group.children) for group in groups]
    group_edges = [ConstraintEdge(kind, then, first) for first, then in neighbours for kind in ("order", "colocation")]
    return group_edges + [*_edges_of(constraint) for constraint in constraints(data)]


def _edges_of(constraint: Constraint) -> Iterator[ConstraintEdge]:
    names, score, text = constraint.resources, constraint.score or "", constraint.text
    is_resource_set = bool(names[2:])
    for first, second in pairwise(names):
        if constraint.kind == "colocation":
            kind = "anti-colocation" if score.startswith("-") else "colocation"
            yield ConstraintEdge(
                kind=kind,
                dependent=first,
                needed=second,
                constraint=constraint,
                is_mandatory=score == "INFINITY" and not is_resource_set,
                is_role_specific=bool(_ROLE.search(text)),
            )
        elif constraint.kind == "order" and not score.startswith("-"):
            is_mandatory = score not in _OPTIONAL_SCORES and not _STOP_DEMOTE_OR_UNORDERED_SET.search(text)
            yield ConstraintEdge(
                kind="order",
                dependent=second,
                needed=first,
                constraint=constraint,
                is_mandatory=is_mandatory,
                is_role_specific=bool(_PROMOTES.search(text)),
            )
            if is_resource_set:  # its members need not be in sequence
                yield ConstraintEdge("order", first, second, constraint, is_mandatory=False)


def linked_resources(data: ClusterData, kind: str, name: str) -> Iterator[str]:
    """Yield the resources reachable from `name` over edges of `kind`, the nearest first.  Optional edges count, too."""
    edges, seen = _adjacency(data, kind), set()
    pending = members_in(data, base_name(name))
    for current in pending:
        aliases = sorted(name_and_parent_names(data, current))
        for needed in (other for alias in aliases for other in edges.get(alias, ())):
            if needed not in seen:
                new = [member for member in members_in(data, needed) if member not in seen]
                seen.update(new)
                pending += new
                yield from new


def is_linked(data: ClusterData, kind: str, name: str, needed: str) -> bool:
    """Say whether groups and constraints of a kind lead from a resource to another, or to a part of it."""
    return not set(members_in(data, needed)).isdisjoint(linked_resources(data, kind, name))


@per_cluster
def _adjacency(data: ClusterData, kind: str) -> dict[str, list[str]]:
    edges: dict[str, list[str]] = defaultdict(list)
    for edge in constraint_edges(data):
        if edge.kind == kind:
            edges[edge.dependent].append(edge.needed)
            if kind != "order":
                edges[edge.needed].append(edge.dependent)
    return dict(edges)
