"""Sorts in the same steps as GLib's g_list_sort, which Pacemaker uses.

Some of Pacemaker's comparisons are no consistent order: an operation can be as old as two others that differ in age.
The result then depends on which pairs are compared, and `sorted` picks other pairs in each version of Python.
"""

from collections.abc import Callable, Sequence


def merge_sorted[Item](items: Sequence[Item], compare: Callable[[Item, Item], int]) -> list[Item]:
    """Return the items in ascending order; equal ones keep theirs."""
    if len(items) <= 1:
        return list(items)
    middle = len(items) // 2
    left, right = merge_sorted(items[:middle], compare), merge_sorted(items[middle:], compare)
    merged, taken = [], 0
    for item in left:
        while taken < len(right) and compare(item, right[taken]) > 0:
            merged.append(right[taken])
            taken += 1
        merged.append(item)
    return merged + right[taken:]
