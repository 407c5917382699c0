"""Groups rows by key, or into runs of consecutive rows."""

from collections import defaultdict
from collections.abc import Callable, Iterable


def grouped[Row, Key](rows: Iterable[Row], key: Callable[[Row], Key]) -> dict[Key, list[Row]]:
    """Group the rows by key, keeping the order of keys and rows."""
    groups: dict[Key, list[Row]] = defaultdict(list)
    for row in rows:
        groups[key(row)].append(row)
    return dict(groups)


def in_runs[Row](rows: Iterable[Row], continues: Callable[[list[Row], Row], bool]) -> list[list[Row]]:
    """Return the rows in runs: each row that does not continue the run before it begins a new one."""
    runs: list[list[Row]] = []
    for row in rows:
        if runs and continues(runs[-1], row):
            runs[-1].append(row)
        else:
            runs.append([row])
    return runs
