"""Which colocations count for a resource: its own, and those of the group, clone or bundle that holds it.

Source: Pacemaker's lib/pacemaker: the functions pcmk__with_*_colocations and pcmk__*_with_colocations.
"""

from collections.abc import Callable, Iterable, Iterator

from ha_report.placement.cib.colocations import order_by_dependent, order_by_primary
from ha_report.placement.cib.values import INFINITY
from ha_report.placement.model import Colocation, Resource, ResourceKind


def with_this(resource: Resource) -> list[Colocation]:
    """Return the colocations of others with a resource, the most important one first."""
    return _sorted(_inherited(resource, resource, is_primary=True), order_by_dependent)


def this_with(resource: Resource) -> list[Colocation]:
    """Return the colocations of a resource with others, the most important one first."""
    return _sorted(_inherited(resource, resource, is_primary=False), order_by_primary)


def _sorted(found: Iterable[Colocation], key: Callable[[Colocation], tuple[int, int, int, str]]) -> list[Colocation]:
    """Sort as the scheduler does, which inserts each before those that are as important."""
    return sorted(found, key=key, reverse=True)[::-1]


def _inherited(holder: Resource, resource: Resource, *, is_primary: bool) -> Iterator[Colocation]:
    """Yield the colocations of `holder`, and of what holds that, in which `resource` is the primary or the dependent one."""
    own = holder.with_this if is_primary else holder.this_with
    if holder.kind == ResourceKind.PRIMITIVE and holder is not resource:
        yield from (colocation for colocation in own if colocation.explicit)
    elif _counts(holder, resource, is_primary=is_primary):
        yield from own
        if holder.parent is not None:
            yield from _inherited(holder.parent, resource, is_primary=is_primary)
        for member in holder.children if holder.kind == ResourceKind.GROUP and holder.colocated else ():
            if member is not resource:
                yield from _inherited(member, resource, is_primary=is_primary)
    elif holder.kind == ResourceKind.GROUP and holder.children and not is_primary:
        before = holder.children[: holder.children.index(resource)]
        if any(not member.managed for member in before):
            yield from (colocation for colocation in own if colocation.score >= INFINITY)


def _counts(holder: Resource, resource: Resource, *, is_primary: bool) -> bool:
    """Return whether all colocations of `holder` count: a group's last member has to be there, and its first one leads."""
    if holder.kind == ResourceKind.GROUP:
        return bool(holder.children) and resource in (holder, holder.children[-1 if is_primary else 0])
    return holder.kind in (ResourceKind.PRIMITIVE, ResourceKind.CLONE) or _counts_for_bundle(holder, resource)


def _counts_for_bundle(bundle: Resource, resource: Resource) -> bool:
    """Return whether a bundle's colocations count: for its containers, and for the promotion of what runs inside."""
    if resource is bundle or resource.is_container:
        return True
    inner = bundle.child
    if inner is None or not inner.promotable or resource.top is not inner:
        return False
    return inner.promotion_sorted if resource is inner else not resource.unassigned
