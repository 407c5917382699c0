"""Suggests existing names for a name with a typo."""

from collections.abc import Collection
from itertools import takewhile
from operator import eq

_SHORTEST = 3  # letters; shorter names are all close to each other


def similar_names(name: str, real: Collection[str]) -> list[str]:
    """Return the `real` names that are one letter off `name`, or differ only in case; none if `name` is real."""
    if name in real or len(name) < _SHORTEST:
        return []
    return [other for other in real if _is_one_off(name.lower(), other.lower())]


def _is_one_off(first: str, second: str) -> bool:
    """Say whether at most one letter was added, left out, replaced, or swapped with the next."""
    same = sum(1 for _ in takewhile(bool, map(eq, first, second)))
    left, right = first[same:], second[same:]
    return left[1:] in (right, right[1:]) or left == right[1:] or left[1::-1] + left[2:] == right
