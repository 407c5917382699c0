"""Sorts and compares rows whose time may be unknown: events, snapshots, failures, facts and the like.

`history.time_bounds` compares bare times, and `event_lookups.time_or_end` sorts the rows without a time last.
"""

from collections.abc import Iterable
from typing import NamedTuple, Protocol

_BEFORE_ANY_TIME = -(1 << 62)


class TimeRange(NamedTuple):
    """A span of time, both ends included."""

    begin_us: int
    end_us: int


class MaybeTimed(Protocol):
    """A row that may have a time."""

    @property
    def time_us(self) -> int | None:
        """Its time, if that is known."""


def untimed_first(row: MaybeTimed) -> int:
    """Sort key: by time, the rows without a time first.  Not a time to calculate with."""
    time_us = row.time_us
    return _BEFORE_ANY_TIME if time_us is None else time_us


def known_times(rows: Iterable[MaybeTimed]) -> list[int]:
    """Return the times of the rows that have one."""
    return [row.time_us for row in rows if row.time_us is not None]


def with_times[Row: MaybeTimed](rows: Iterable[Row]) -> list[tuple[int, Row]]:
    """Return the time and the row, for each row that has a time."""
    return [(row.time_us, row) for row in rows if row.time_us is not None]


def is_after(row: MaybeTimed, time_us: int) -> bool:
    """Say whether a row is known to be later than `time_us`."""
    return row.time_us is not None and row.time_us > time_us


def is_before(row: MaybeTimed, time_us: int) -> bool:
    """Say whether a row is known to be earlier than `time_us`."""
    return row.time_us is not None and row.time_us < time_us


def follows_within(earlier: MaybeTimed, later: MaybeTimed, limit_us: int) -> bool:
    """Say whether `later` is at most `limit_us` after `earlier`, so that the two belong together.

    A row without a time belongs to whatever precedes it; a row with a time never belongs to one without.
    """
    if later.time_us is None:
        return True
    return earlier.time_us is not None and later.time_us - earlier.time_us <= limit_us


def latest_rows[Row: MaybeTimed](rows: Iterable[Row], limit_us: int) -> list[Row]:
    """Return the rows that are at most `limit_us` older than the latest one, without those that have no time."""
    timed = with_times(rows)
    if not timed:
        return []
    end_us = max(time_us for time_us, _ in timed)
    return [row for time_us, row in timed if end_us - time_us <= limit_us]
