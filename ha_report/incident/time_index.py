"""Finds the rows that touch a time without looking at all of them: a long log has thousands of stays and periods."""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable
from itertools import accumulate
from typing import Generic, TypeVar

Row = TypeVar("Row")


class TimeIndex(Generic[Row]):
    """Rows that each have a span of time, with both ends included."""

    def __init__(self, rows: Iterable[Row], span_of: Callable[[Row], tuple[int, int]]) -> None:
        self._rows = list(rows)
        self._spans = sorted((*span_of(row), number) for number, row in enumerate(self._rows))
        self._begins = [begin_us for begin_us, _, _ in self._spans]
        self._latest_ends = list(accumulate((end_us for _, end_us, _ in self._spans), max))

    def touching(self, begin_us: int, end_us: int) -> list[Row]:
        """Return the rows that have an instant in common with a time, in the order in which they were given."""
        spans = self._spans[bisect_left(self._latest_ends, begin_us) : bisect_right(self._begins, end_us)]
        return [self._rows[number] for number in sorted(number for _, end, number in spans if end >= begin_us)]

    def touches(self, begin_us: int, end_us: int) -> bool:
        """Say whether `touching` finds any row; this takes no longer if it would find many."""
        return bisect_left(self._latest_ends, begin_us) < bisect_right(self._begins, end_us)
