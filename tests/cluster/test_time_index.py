import random

from ha_report.cluster.event_lookups import TimeIndex


def test_the_index_agrees_with_a_linear_search():
    chance = random.Random(1)  # noqa: S311 - the same rows each time
    for size in range(40):
        rows = [(begin := chance.randrange(50), begin + chance.choice((0, 1, 5, 60))) for _ in range(size)]
        index = TimeIndex(rows, lambda row: row)
        for begin in range(-1, 60, 3):
            end = begin + chance.randrange(4)
            expected = [row for row in rows if row[0] <= end and row[1] >= begin]
            assert (index.overlapping(begin, end), index.touches(begin, end)) == (expected, bool(expected))
