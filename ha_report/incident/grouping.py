"""Puts rows together: those that have the same key, and those that follow each other closely."""

from collections import defaultdict
from collections.abc import Callable, Iterable
from typing import TypeVar

Row = TypeVar("Row")
Key = TypeVar("Key")


def grouped(rows: Iterable[Row], key: Callable[[Row], Key]) -> dict[Key, list[Row]]:
    """Return the rows by their keys; both stay in their order."""
    found: dict[Key, list[Row]] = defaultdict(list)
    for row in rows:
        found[key(row)].append(row)
    return dict(found)


def in_runs(rows: Iterable[Row], continues: Callable[[list[Row], Row], bool]) -> list[list[Row]]:
    """Return the rows in runs: each row that does not continue the run before it begins a new one."""
    runs: list[list[Row]] = []
    for row in rows:
        if runs and continues(runs[-1], row):
            runs[-1].append(row)
        else:
            runs.append([row])
    return runs
