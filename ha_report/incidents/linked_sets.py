"""Finds the connected components of a graph."""

from collections import defaultdict
from collections.abc import Hashable, Iterable


def representatives[Item: Hashable](items: Iterable[Item], links: Iterable[tuple[Item, Item]]) -> dict[Item, Item]:
    """Map each of `items` to the first item of the same connected component, given the edges in `links`."""
    neighbours = defaultdict(list)
    for one, other in links:
        neighbours[one].append(other)
        neighbours[other].append(one)
    first_by_item: dict[Item, Item] = {}
    for first in items:
        pending = [first]
        while pending:
            item = pending.pop()
            if item not in first_by_item:
                first_by_item[item] = first
                pending += neighbours[item]
    return first_by_item
