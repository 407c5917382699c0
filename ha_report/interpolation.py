"""Interpolates between known values, and counts the values before each place.

numpy has both, but takes many times as long to load.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from itertools import accumulate


def between(
    places: Sequence[float], known: Sequence[float], values: Sequence[float], ends: tuple[float, float] | None = None
) -> list[float]:
    """Return the values at `places`, interpolated from `values` at `known` places, of which there is at least one; all are in order.

    `ends` are the values before the first and after the last known place; by default those of the first and the last.
    """
    before, behind = ends or (values[0], values[-1])
    found = [before] * bisect_left(places, known[0])
    last = bisect_left(places, known[-1])
    while (begin := len(found)) < last:  # all places between the same two known ones at a time
        after = bisect_right(known, places[begin])
        place, value = known[after - 1], values[after - 1]
        slope = (values[after] - value) / (known[after] - place)
        found += [slope * (x - place) + value for x in places[begin : bisect_left(places, known[after], begin)]]
    found += [values[-1]] * (bisect_right(places, known[-1]) - last)
    return found + [behind] * (len(places) - len(found))


def before_each(places: Sequence[float], known: Iterable[float]) -> list[int]:
    """Return how many of `known` are less than each of `places`, which are in order."""
    steps = [0] * (len(places) + 1)
    for value in known:
        steps[bisect_right(places, value)] += 1
    return list(accumulate(steps[:-1]))
