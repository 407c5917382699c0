"""Linear interpolation and rank counting for sorted positions.

numpy has both, but takes many times as long to load.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Sequence
from itertools import accumulate


def interpolate(
    positions: Sequence[float], known: Sequence[float], values: Sequence[float], ends: tuple[float, float] | None = None
) -> list[float]:
    """Interpolate linearly at `positions`, given `values` at the `known` positions; both are sorted.

    `known` must not be empty.  `ends` are the values to use before and after the known range; they default to the first
    and the last value.
    """
    before, beyond = ends or (values[0], values[-1])
    results = [before] * bisect_left(positions, known[0])
    last = bisect_left(positions, known[-1])
    while (begin := len(results)) < last:  # one interval between two known positions per pass
        after = bisect_right(known, positions[begin])
        position, value = known[after - 1], values[after - 1]
        slope = (values[after] - value) / (known[after] - position)
        results += [
            slope * (x - position) + value for x in positions[begin : bisect_left(positions, known[after], begin)]
        ]
    results += [values[-1]] * (bisect_right(positions, known[-1]) - last)
    return results + [beyond] * (len(positions) - len(results))


def counts_before(positions: Sequence[float], known: Iterable[float]) -> list[int]:
    """Return, for each of the sorted `positions`, how many values of `known` are smaller."""
    steps = [0] * (len(positions) + 1)
    for value in known:
        steps[bisect_right(positions, value)] += 1
    return list(accumulate(steps[:-1]))
