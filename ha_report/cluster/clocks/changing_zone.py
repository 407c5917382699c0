"""The zone of logs that span a change to or from daylight saving time."""

from datetime import datetime, timedelta, timezone, tzinfo
from typing import Any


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
