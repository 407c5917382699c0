"""Orders the table of failed operations, of which only the first rows are in view."""

from collections.abc import Sequence
from typing import NamedTuple

from reports.summary.summary_data import FailureGroup


class FailureRow(NamedTuple):
    """One row of the table."""

    number: int  # in links; counted from the earliest failure
    group: FailureGroup


def latest_failures_first(groups: Sequence[FailureGroup]) -> list[FailureRow]:
    """Return the rows by their last failure.  Those without a time lead, as a status still lists them."""
    undated, dated = [], []
    for number, group in enumerate(groups, 1):
        if group.last_time is None:
            undated.append(FailureRow(number, group))
        else:
            dated.append((group.last_time, FailureRow(number, group)))
    return undated + [row for _, row in sorted(dated, reverse=True)]
