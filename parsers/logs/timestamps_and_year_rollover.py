"""Reads the times of log lines, which often lack the year and nearly always the zone.

While a file is read, its times are `naive`: microseconds since 1970, as if the wall clock showed UTC.  Times without a
year get a provisional one: 2000, and the next leap year after each year rollover, so that 29 February always exists.  When all files are read,
parsers.choose_year_and_zone moves the times to the true year and zone, which other files of the node may show.
"""

import calendar
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import timedelta, timezone, tzinfo
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.time_tolerances import ZONE_STEP
from ha_report.common.times import SECOND, instant
from parsers.logs.formats import LogTimestamp
from parsers.logs.line_headers import LineHeader, LineReader, microseconds, parse_stamp

DAY = 86_400 * SECOND
_MAX_ZONE_DIFFERENCE_S = 26 * 3600  # from UTC-12 to UTC+14
HALF_A_YEAR = 6  # months
_BASE_YEAR, _YEARS_PER_ROLLOVER = 2000, 4  # of the provisional years
_SLACK = DAY  # clocks and zones differ, so a line may appear this much newer than its file


@lru_cache(maxsize=4096)
def _day_us(year: int, month: int, day: int) -> int:
    """Return the first microsecond of a day; `day` is clamped to the length of the month."""
    day = min(day, calendar.monthrange(year, month)[1])
    return calendar.timegm((year, month, day, 0, 0, 0)) * SECOND


class LineTime(NamedTuple):
    """The time of one line."""

    time_us: int
    absolute: bool  # its zone is known
    dated: bool  # its year is known

    def in_year(self, years: int) -> LineTime:
        """Return this time with `years` added to a provisional year."""
        if self.dated:
            return self
        return self._replace(time_us=add_years(self.time_us, years))

    def after_rollovers(self, rollovers: int) -> LineTime:
        """Return this time as it is read after `rollovers` more year rollovers."""
        if self.dated:
            return self
        return self._replace(time_us=add_rollovers(self.time_us, rollovers))


_Hour = tuple[int, int, int]  # year (0: unknown), month, first microsecond
_MAX_HOURS = 10_000  # in the cache of one file
_MINUTE = 60 * SECOND
_MINUTES = {f"{minute:02}:": minute * _MINUTE for minute in range(60)}
_SECONDS = {f"{second:02}": second * SECOND for second in range(61)}  # 60 is a leap second


@dataclass
class FileClock:
    """Reads the times of one file, in the order of its lines, and collects what they show about year and zone."""

    latest_us: int | None = None  # latest time with a year, naive: dates the lines without one
    offsets: list[int] = field(default_factory=list)  # seconds east of UTC, from lines with a zone
    first_month: int | None = None  # first and last month of the lines without a year
    last_month: int | None = None
    rollovers: int = 0  # how many year rollovers have passed since the first line
    _hours: dict[str, _Hour] = field(default_factory=dict)  # by their text
    _last_second: tuple[str, int, int] | None = None  # its text, year and first microsecond; a busy log repeats it

    def read(self, stamp: LogTimestamp) -> LineTime:
        """Convert a timestamp, which may have no year and no zone, to a LineTime."""
        return self._line_time(stamp.year, self._naive_us(stamp), stamp.offset_s)

    def read_text(self, second: str | None, fraction: str | None, offset_s: int | None) -> LineTime | None:
        """Parse the time fields of a split log line; None if the time is missing or invalid."""
        if not second:
            return None
        known = self._last_second
        if known is None or known[0] != second:
            known = self._last_second = self._read_second(second)
        if known is None:
            return None
        return self._line_time(known[1], known[2] + microseconds(fraction), offset_s)

    def _read_second(self, text: str) -> tuple[str, int, int] | None:
        minutes_us, seconds_us = _MINUTES.get(text[-5:-2]), _SECONDS.get(text[-2:])
        if minutes_us is None or seconds_us is None:
            return None
        hour = self._hours.get(text[:-5])
        if hour is None or not (hour[0] or hour[1] == self.last_month):
            hour = self._read_hour(text[:-5])
        return None if hour is None else (text, hour[0], hour[2] + minutes_us + seconds_us)

    def _read_hour(self, text: str) -> _Hour | None:
        stamp = parse_stamp(f"{text}00:00")
        if stamp is None:
            return None
        if len(self._hours) >= _MAX_HOURS:
            self._hours.clear()
        hour = self._hours[text] = stamp.year, stamp.month, self._naive_us(stamp)
        return hour

    def _naive_us(self, stamp: LogTimestamp) -> int:
        day_us = _day_us(stamp.year or self._base_year(stamp.month), stamp.month, stamp.day)
        return day_us + stamp.second * SECOND + stamp.microsecond

    def _line_time(self, year: int, time_us: int, offset_s: int | None) -> LineTime:
        if not year:
            return LineTime(time_us, False, False)
        if self.latest_us is None or time_us > self.latest_us:
            self.latest_us = time_us
        if offset_s is None:
            return LineTime(time_us, False, True)
        if offset_s not in self.offsets:
            self.offsets.append(offset_s)
        return LineTime(time_us - offset_s * SECOND, True, True)

    def _base_year(self, month: int) -> int:
        """Return the provisional year for a line in `month`, counting a year rollover if there was one."""
        if self.last_month is None:
            self.first_month = month
        self.move_to((month, self.rollovers + rollovers_between(month - (self.last_month or month))))
        return _BASE_YEAR + _YEARS_PER_ROLLOVER * self.rollovers

    @property
    def position(self) -> tuple[int | None, int]:
        """The month of the latest line without a year, and the number of year rollovers before it."""
        return self.last_month, self.rollovers

    def move_to(self, position: tuple[int | None, int]) -> None:
        """Restore a `position`, to continue from another line of the file."""
        if position[1] != self.rollovers:
            self._hours.clear()  # they belong to another year
        self.last_month, self.rollovers = position
        self._last_second = None

    def continue_from(self, previous: FileClock) -> int:
        """Merge the state of the clock of the file's preceding part; return the year rollovers before this part."""
        rollovers = previous.rollovers
        if previous.last_month is not None and self.first_month is not None:
            rollovers += rollovers_between(self.first_month - previous.last_month)
        self.rollovers += rollovers
        if previous.first_month is not None:
            self.first_month = previous.first_month
        if self.last_month is None:
            self.last_month = previous.last_month
        self.latest_us = max((time for time in (self.latest_us, previous.latest_us) if time is not None), default=None)
        self.offsets = list(dict.fromkeys([*previous.offsets, *self.offsets]))
        return rollovers


def timed_lines(lines: Iterable[str]) -> Iterator[tuple[int, LineHeader, LineTime, str]]:
    """Yield the index, the header, the time and the message of each line of a log that has a time."""
    reader, clock = LineReader(), FileClock()
    for index, text in enumerate(lines):
        header, second, fraction, message = reader.split(text)
        if moment := clock.read_text(second, fraction, header.offset_s):
            yield index, header, moment, message


def rollovers_between(months: int) -> int:
    """Return how many year rollovers lie between two lines whose months differ by `months`.

    A month that falls by half a year or more means a year rollover.  One that rises as much means a step back over it,
    since the lines of several hosts may be out of order.
    """
    return (months <= -HALF_A_YEAR) - (months >= HALF_A_YEAR)


def rollovers_before(moment: LineTime) -> int:
    """Return how many year rollovers lie between the first line of the file and `moment`; 0 where lines have a year."""
    return 0 if moment.dated else counted_year(moment.time_us) - _BASE_YEAR


def counted_year(provisional_us: int) -> int:
    """Return the year of `provisional_us` if its file began in 2000."""
    return _BASE_YEAR + (instant(provisional_us).year - _BASE_YEAR) // _YEARS_PER_ROLLOVER


def add_years(provisional_us: int, years: int) -> int:
    """Return the true naive time for `provisional_us`, in a file that began `years` after 2000."""
    return _in_year(provisional_us, counted_year(provisional_us) + years)


def add_rollovers(provisional_us: int, rollovers: int) -> int:
    """Return `provisional_us` as it is read after `rollovers` more year rollovers."""
    return _in_year(provisional_us, instant(provisional_us).year + _YEARS_PER_ROLLOVER * rollovers)


def _in_year(naive_us: int, year: int) -> int:
    date = instant(naive_us)
    return _day_us(year, date.month, date.day) + naive_us % DAY


def in_nearest_year(naive_us: int, near_us: int) -> int:
    """Return `naive_us` in the year that brings it nearest to `near_us`."""
    years = round((near_us - naive_us) / (365.2425 * DAY))
    return _in_year(naive_us, instant(naive_us).year + years)


def zone_difference_s(difference_us: int, lag_s: int) -> int | None:
    """Round a clock difference to a zone offset in seconds; None if it is not within `lag_s` of one."""
    difference_s = round(difference_us / ZONE_STEP) * ZONE_STEP // SECOND
    is_near = abs(difference_us - difference_s * SECOND) <= lag_s * SECOND
    if is_near and abs(difference_s) <= _MAX_ZONE_DIFFERENCE_S:
        return difference_s
    return None


def years_to_add(last_naive_us: int, collected_us: int) -> int:
    """Return by how many years to move the times of a file, given its last line and when it was collected.

    The last line becomes as late as possible, but not later than `collected_us`.
    """
    years = instant(collected_us).year - counted_year(last_naive_us)
    if add_years(last_naive_us, years) <= collected_us + _SLACK:
        return years
    return years - 1


class CachedZone:
    """A time zone that caches its UTC offset per quarter hour, since offsets change only at those boundaries."""

    def __init__(self, zone: tzinfo) -> None:
        self._zone = zone
        self._offsets: dict[int, int] = {}
        self.repeated: dict[int, int] = {}  # UTC quarter hour -> microseconds until its local time repeats

    def to_utc(self, naive_us: int) -> int:
        """Return the instant at which a clock in this zone shows `naive_us`.

        An ambiguous time at the end of daylight saving time is taken as its first occurrence.
        """
        quarter = naive_us // ZONE_STEP
        if quarter not in self._offsets:
            moment = instant(quarter * ZONE_STEP)
            offset = moment.replace(tzinfo=self._zone).utcoffset() or timedelta(0)
            self._offsets[quarter] = int(offset.total_seconds())
            second_offset = moment.replace(tzinfo=self._zone, fold=1).utcoffset() or timedelta(0)
            if second_offset < offset:
                self.repeated[quarter - self._offsets[quarter] * SECOND // ZONE_STEP] = (
                    offset - second_offset
                ).seconds * SECOND
        return naive_us - self._offsets[quarter] * SECOND

    def repeated_after(self, time_us: int) -> int:
        """Return the microseconds until the local time of a `to_utc` result repeats; 0 if it does not."""
        return self.repeated.get(time_us // ZONE_STEP, 0)


def fixed_zone(offset_s: int) -> tzinfo:
    """Return the zone that is always `offset_s` seconds east of UTC."""
    return timezone(timedelta(seconds=offset_s))
