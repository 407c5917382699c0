"""Remembers the resources that the statuses of a pasted session have listed, to fill in what a partial one omits.

A *row* is one resource instance as a status lists it: a `ResourceState`.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from ha_report.cluster.model.core import ResourceState


class KnownRows:
    """The rows of the last status, and the rows of earlier statuses that have not been replaced."""

    def __init__(self) -> None:
        # Each row has a serial number.  Those of a status are numbered from the bottom up, so that descending numbers
        # give the latest status first, and its rows in their own order.
        self._rows: dict[int, ResourceState] = {}
        self._numbers: dict[str, set[int]] = defaultdict(set)  # by the name of the resource, and of its parent
        self._next_number = 0
        self._first_of_last_status = 0

    def __len__(self) -> int:
        """Return the number of rows."""
        return len(self._rows)

    def clear(self) -> None:
        """Forget all rows."""
        self._rows.clear()
        self._numbers.clear()

    def add(self, rows: Sequence[ResourceState]) -> None:
        """Take the rows of the next status in place of the earlier ones for the same resources."""
        for name in names_in(rows):
            self._forget(name)
        self._first_of_last_status = self._next_number
        for row in reversed(rows):
            self._rows[self._next_number] = row
            for name in names_in([row]):
                self._numbers[name].add(self._next_number)
            self._next_number += 1

    def all_rows(self) -> list[ResourceState]:
        """Return the rows of the last status, followed by the earlier ones."""
        return [self._row(number) for number in reversed(self._rows)]

    def rows_of(self, name: str) -> list[ResourceState]:
        """Return the rows of a resource, or of the members of a group or clone."""
        return [self._row(number) for number in sorted(self._numbers[name], reverse=True)]

    def _forget(self, resource: str) -> None:
        """Remove the rows of `resource`, but keep the rows of any members."""
        own_numbers = [number for number in self._numbers[resource] if self._rows[number].id == resource]
        for number in own_numbers:
            row = self._rows.pop(number)
            for name in names_in([row]):
                self._numbers[name].discard(number)

    def _row(self, number: int) -> ResourceState:
        """Return the row `number`.  A started resource that the last status omits may have moved, and gets no node."""
        row = self._rows[number]
        is_unlisted = number < self._first_of_last_status
        if is_unlisted and row.role == "Started" and not row.failed:
            return row._replace(node=None)
        return row


def names_in(rows: Iterable[ResourceState]) -> set[str]:
    """Return the names of the resources in `rows`, and of each parent."""
    names = set()
    for row in rows:
        if row.id:
            names.add(row.id)
        if row.parent:
            names.add(row.parent)
    return names
