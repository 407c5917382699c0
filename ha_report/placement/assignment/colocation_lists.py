"""Which colocations count for a resource: its own, and those of the group, clone or bundle that holds it.

Source: Pacemaker's lib/pacemaker: the functions pcmk__with_*_colocations and pcmk__*_with_colocations.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable

from ha_report.placement.cib.colocations import order_by_dependent, order_by_primary
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.model import Colocation, Kind, Resource


def with_this(resource: Resource) -> list[Colocation]:
    """Return the colocations of others with a resource, the most important one first."""
    found: list[Colocation] = []
    _add_with_this(found, resource, resource)
    return found


def this_with(resource: Resource) -> list[Colocation]:
    """Return the colocations of a resource with others, the most important one first."""
    found: list[Colocation] = []
    _add_this_with(found, resource, resource)
    return found


def _merge(found: list[Colocation], more: Iterable[Colocation], *, by_dependent: bool) -> None:
    key = order_by_dependent if by_dependent else order_by_primary
    for colocation in more:
        found.insert(bisect_left(found, key(colocation), key=key), colocation)


def _add_with_this(found: list[Colocation], holder: Resource, resource: Resource) -> None:
    if holder.kind == Kind.PRIMITIVE:
        is_own = holder is resource
        _merge(
            found, [colocation for colocation in holder.with_this if is_own or colocation.explicit], by_dependent=True
        )
        if is_own and holder.parent is not None:
            _add_with_this(found, holder.parent, resource)
    elif holder.kind == Kind.GROUP:
        _add_with_group(found, holder, resource)
    elif holder.kind == Kind.CLONE or _counts_for_bundle(holder, resource):
        _merge(found, holder.with_this, by_dependent=True)
        if holder.parent is not None:
            _add_with_this(found, holder.parent, resource)


def _add_with_group(found: list[Colocation], group: Resource, resource: Resource) -> None:
    """Add what is colocated with a group: its last member is the one that has to be there."""
    if not group.children or resource not in (group, group.children[-1]):
        return
    _merge(found, group.with_this, by_dependent=True)
    if group.parent is not None:
        _add_with_this(found, group.parent, resource)
    if group.colocated:
        for member in group.children:
            if member is not resource:
                _add_with_this(found, member, resource)


def _add_this_with(found: list[Colocation], holder: Resource, resource: Resource) -> None:
    if holder.kind == Kind.PRIMITIVE:
        is_own = holder is resource
        _merge(
            found, [colocation for colocation in holder.this_with if is_own or colocation.explicit], by_dependent=False
        )
        if is_own and holder.parent is not None:
            _add_this_with(found, holder.parent, resource)
    elif holder.kind == Kind.GROUP:
        _add_group_with(found, holder, resource)
    elif holder.kind == Kind.CLONE or _counts_for_bundle(holder, resource):
        _merge(found, holder.this_with, by_dependent=False)
        if holder.parent is not None:
            _add_this_with(found, holder.parent, resource)


def _add_group_with(found: list[Colocation], group: Resource, resource: Resource) -> None:
    """Add what a group is colocated with: its first member leads the others."""
    if not group.children:
        return
    if resource not in (group, group.children[0]):
        before = group.children[: group.children.index(resource)]
        if any(not member.managed for member in before):
            _merge(
                found,
                [colocation for colocation in group.this_with if colocation.score >= INFINITY],
                by_dependent=False,
            )
        return
    _merge(found, group.this_with, by_dependent=False)
    if group.parent is not None:
        _add_this_with(found, group.parent, resource)
    if group.colocated:
        for member in group.children:
            if member is not resource:
                _add_this_with(found, member, resource)


def _counts_for_bundle(bundle: Resource, resource: Resource) -> bool:
    """Return whether a bundle's colocations count: for its containers, and for the promotion of what runs inside."""
    if resource is bundle or resource.is_container:
        return True
    inner = bundle.child
    if inner is None or not inner.promotable or resource.top is not inner:
        return False
    return inner.promotion_sorted if resource is inner else not resource.unassigned
