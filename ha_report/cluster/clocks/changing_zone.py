"""The zone of logs that span a change to or from daylight saving time."""

from bisect import bisect_left
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone, tzinfo
from itertools import pairwise
from typing import Any

from ha_report.common.times import DAY, SECOND, offset_at

_WEEK_S = 7 * DAY // SECOND  # no zone changes twice in it


class ChangingZone(tzinfo):
    """A zone that is named by its offsets, as `timezone` is.  Without a time, it has the offset at the end of the logs."""

    def __init__(self, rules: tzinfo, end: datetime) -> None:
        self._rules, self._end = rules, end.astimezone(rules)

    def utcoffset(self, time: datetime | None) -> timedelta:
        """Return the offset at a local time."""
        return (time or self._end).replace(tzinfo=self._rules).utcoffset() or timedelta(0)

    def dst(self, time: datetime | None) -> timedelta | None:
        """Return the part of the offset that is due to daylight saving time."""
        return (time or self._end).replace(tzinfo=self._rules).dst()

    def tzname(self, time: datetime | None) -> str:
        """Return a name such as "UTC+02:00"."""
        return str(timezone(self.utcoffset(time)))

    def fromutc(self, time: datetime) -> datetime:
        """Convert a time in UTC to this zone."""
        return self._rules.fromutc(time.replace(tzinfo=self._rules)).replace(tzinfo=self)

    def __str__(self) -> str:
        """Return both offsets: "UTC+01:00/UTC+02:00"."""
        winter_and_summer = (self._end.replace(month=month, day=1) for month in (1, 7))
        return "/".join(sorted(set(map(self.tzname, winter_and_summer))))

    def __reduce__(self) -> tuple[Any, ...]:
        return ChangingZone, (self._rules, self._end)


def earlier_offsets(zone: tzinfo, begin_us: int, end_us: int) -> Iterator[tuple[int, timedelta]]:
    """Yield each time in a period at which the offset of `zone` changes, with the offset before it."""
    if not isinstance(zone, ChangingZone):
        return
    end_s = end_us // SECOND
    for first_s, last_s in pairwise((*range(begin_us // SECOND, end_s, _WEEK_S), end_s)):
        before = offset_at(zone, first_s * SECOND)
        if offset_at(zone, last_s * SECOND) != before:
            yield _end_of_offset_us(zone, before, range(first_s, last_s + 1)), before


def _end_of_offset_us(zone: tzinfo, offset: timedelta, seconds: range) -> int:
    return seconds[bisect_left(seconds, True, key=lambda second: offset_at(zone, second * SECOND) != offset)] * SECOND
