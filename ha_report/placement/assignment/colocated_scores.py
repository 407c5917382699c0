"""Adds to the scores of a resource's nodes how much they suit the resources that are colocated with it.

Source: Pacemaker's lib/pacemaker/pcmk_sched_colocation.c (pcmk__add_colocated_node_scores).
"""

from typing import NamedTuple

from ha_report.placement.assignment.colocation_lists import this_with, with_this
from ha_report.placement.cib.values import INFINITY, added
from ha_report.placement.model import Colocation, Node, Places, Resource, ResourceKind, any_open, copied

_SET_ASIDE = -100 * INFINITY  # a node that would lose its positive score; it keeps a score of 1


class Selection(NamedTuple):
    """Which scores are added."""

    upwards: bool = False  # those of the resources that this one goes with, not of those that go with it
    only_active: bool = False  # nothing where no node is left
    only_positive: bool = False  # a positive score does not become negative


def value_of(node: Node | None, colocation: Colocation, resource: Resource | None) -> str | None:
    """Return in lower case the node attribute by which a colocation compares places; for containers, that of their host."""
    if node is not None and not node.is_remote and colocation.attribute == "#uname":
        return node.key  # by far the most frequent case
    if node is not None and node.launcher is not None and resource is not None:
        is_inside = node.is_in_bundle and resource.outermost.child is resource.top
        if is_inside or (resource.meta.get("container-attribute-target") or "").lower() == "host":
            node = node.launcher.assigned_to
    value = node.attributes.get(colocation.attribute) if node is not None else None
    return value.lower() if value is not None else None


def has_influence(colocation: Colocation, primary: Resource | None = None) -> bool:
    """Return whether the dependent resource has a say in where the primary one goes."""
    primary = primary or colocation.primary
    if colocation.dependent.nesting_allowed and not primary.failed and len(primary.active_on) == 1:
        return False
    return colocation.influence or not primary.active_on


def add_dependent_scores(colocation: Colocation, primary: Resource) -> None:
    """Add to the primary resource's scores what its nodes are worth to the dependent one."""
    if has_influence(colocation):
        selection = Selection(only_active=True, only_positive=primary.kind == ResourceKind.CLONE)
        factor = colocation.score / INFINITY
        primary.places = add_scores(colocation.dependent, primary, primary.places, colocation, factor, selection)


def add_scores(
    source: Resource,
    target: Resource | None,
    places: Places | None,
    colocation: Colocation | None,
    factor: float,
    selection: Selection,
) -> Places:
    """Return places with the scores of `source`, and of all that is colocated with it, times a factor."""
    if source.sharing_scores or (source.kind == ResourceKind.GROUP and not source.children):
        return places if places is not None else {}
    source.sharing_scores = True
    try:
        if source.kind == ResourceKind.GROUP:
            member = source.children[-1 if places is None else 0]
            return add_scores(member, target, places, colocation, factor, selection)
        return _add_scores(source, target, places, colocation, factor, selection)
    finally:
        source.sharing_scores = False


def _add_scores(
    source: Resource,
    target: Resource | None,
    places: Places | None,
    colocation: Colocation | None,
    factor: float,
    selection: Selection,
) -> Places:
    if places is None or colocation is None:
        work, target = copied(source.places), source
    else:
        work = copied(places)
        _add_matching(work, source, target, colocation, factor, only_positive=selection.only_positive)
    if any_open(work):
        selection = selection._replace(only_active=True)
        for further in this_with(source) if selection.upwards else with_this(source):
            if selection.upwards or has_influence(further):
                other = further.primary if selection.upwards else further.dependent
                work = add_scores(other, target, work, further, factor * further.score / INFINITY, selection)
    elif selection.only_active:
        return places if places is not None else {}
    for place in work.values() if selection.only_positive else ():
        if place.score == _SET_ASIDE:
            place.score = 1
    return work


def _add_matching(
    places: Places,
    source: Resource,
    target: Resource | None,
    colocation: Colocation,
    factor: float,
    *,
    only_positive: bool,
) -> None:
    best = _best_scores(colocation, source)
    for place in places.values():
        score = best.get(value_of(place.node, colocation, target), -INFINITY)
        if score == 0 or place.score == _SET_ASIDE:
            continue
        if factor < 0 and score < 0 and _is_no_reason_to_leave(colocation, score):
            continue
        total = added(_times(score, factor), place.score)
        if only_positive and total < 0 and place.score >= 0:
            place.score = _SET_ASIDE if place.score > 0 else 0
        else:
            place.score = total


def _times(score: int, factor: float) -> int:
    """Return a score times a factor, rounded; what is not 0 stays so."""
    product = factor * score
    delta = int(product - 0.5 if product < 0 else product + 0.5)
    if delta == 0 and score != 0 and factor != 0:
        return 1 if factor > 0 else -1
    return delta


def _is_no_reason_to_leave(colocation: Colocation, score: int) -> bool:
    """Return whether a resource stays though one that must avoid it can only run there."""
    allowed = sum(place.score >= 0 for place in colocation.dependent.places.values())
    return colocation.primary.stickiness >= -score or not has_influence(colocation) or allowed != 1


def _best_scores(colocation: Colocation, source: Resource) -> dict[str | None, int]:
    """Return the best score of the nodes that count as one place, by the value of their attribute."""
    places = source.places
    group = source.parent
    is_later_member = group is not None and group.kind == ResourceKind.GROUP and group.children[0] is not source
    if source is colocation.dependent and colocation.explicit and is_later_member and group is not None:
        places = copied(places)
        for location in group.locations:
            for identifier, score in location.scores.items():
                if identifier in places and location.role in (0, source.next_role):
                    places[identifier].score = added(places[identifier].score, score)
    best: dict[str | None, int] = {}
    for place in places.values():
        if place.node.is_available:
            value = value_of(place.node, colocation, source)
            best[value] = max(best.get(value, -INFINITY), place.score)
    return best
