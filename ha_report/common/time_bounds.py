"""`Bounds`: an uncertain time, given as the earliest and the latest possible value."""

from collections.abc import Sequence
from typing import NamedTuple, overload


class Bounds(NamedTuple):
    """When something happened: neither before `earliest_us` nor after `latest_us`.  None: the files set no limit."""

    earliest_us: int | None = None
    latest_us: int | None = None

    @property
    def time_us(self) -> int | None:
        """A single time for lists and charts: the upper bound if known, else the lower one."""
        return self.earliest_us if self.latest_us is None else self.latest_us

    @property
    def width_us(self) -> int | None:
        """How far apart the limits are; None if one is missing."""
        if self.earliest_us is None or self.latest_us is None:
            return None
        return self.latest_us - self.earliest_us

    def is_near(self, other: Bounds, tolerance_us: int) -> bool:
        """Say whether two times are at most `tolerance_us` apart, or both unknown."""
        time_us, other_us = self.time_us, other.time_us
        if time_us is None or other_us is None:
            return time_us == other_us
        return abs(time_us - other_us) <= tolerance_us


UNKNOWN_TIME = Bounds()


def at(time_us: int | None) -> Bounds:
    """Return the bounds of an exactly known time."""
    return Bounds(time_us, time_us)


def within(earliest_us: int | None, latest_us: int | None) -> Bounds:
    """Return the bounds from `earliest_us` to `latest_us`.

    If clock skew or rounding puts `earliest_us` after `latest_us`, both become `latest_us`.
    """
    if earliest_us is not None and latest_us is not None:
        earliest_us = min(earliest_us, latest_us)
    return Bounds(earliest_us, latest_us)


def is_later(time_us: int | None, limit_us: int) -> bool:
    """Say whether `time_us` is known, and later than `limit_us`."""
    return time_us is not None and time_us > limit_us


def is_same_or_later(time_us: int | None, limit_us: int) -> bool:
    """Say whether `time_us` is known, and not earlier than `limit_us`."""
    return time_us is not None and time_us >= limit_us


@overload
def last_of(known_us: int, /, *times_us: int | None) -> int: ...
@overload
def last_of(*times_us: int | None) -> int | None: ...
def last_of(*times_us: int | None) -> int | None:
    """Return the latest of `times_us` that is not None.  For the type checker, pass a known time first."""
    last = None
    for time_us in times_us:
        if time_us is not None and (last is None or time_us > last):
            last = time_us
    return last


def first_of(*times_us: int | None) -> int | None:
    """Return the earliest of `times_us` that is not None."""
    first = None
    for time_us in times_us:
        if time_us is not None and (first is None or time_us < first):
            first = time_us
    return first


def first_bounds(times: Sequence[Bounds]) -> Bounds | None:
    """Return the bounds of the earliest of `times`; None if there are none."""
    if not times:
        return None
    return Bounds(first_of(*(time.earliest_us for time in times)), first_of(*(time.latest_us for time in times)))
