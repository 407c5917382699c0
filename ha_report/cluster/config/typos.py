"""Suggests existing names for a name with a typo."""

from collections.abc import Collection
from itertools import takewhile
from operator import eq

_MIN_NAME_LENGTH = 3  # letters; shorter names are all close to each other


def similar_names(name: str, existing: Collection[str]) -> list[str]:
    """Return the `existing` names that are one letter off `name`, or differ only in case; none if `name` exists."""
    if name in existing or len(name) < _MIN_NAME_LENGTH:
        return []
    return [other for other in existing if _is_within_one_edit(name.lower(), other.lower())]


def _is_within_one_edit(first: str, second: str) -> bool:
    """Say whether at most one letter was added, left out, replaced, or swapped with the next."""
    prefix_length = sum(1 for _ in takewhile(bool, map(eq, first, second, strict=False)))
    left, right = first[prefix_length:], second[prefix_length:]
    return left[1:] in (right, right[1:]) or left == right[1:] or left[1::-1] + left[2:] == right
