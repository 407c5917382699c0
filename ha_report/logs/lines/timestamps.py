"""Reads the timestamp at the start of any program's line, without a year or a time zone."""

from datetime import UTC, tzinfo
from functools import lru_cache
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import MONTH_NAMES, SECOND, instant

DAY_S = 86400
_HEADER_LENGTH = 80  # characters
_CLOCK = lazy_compile(r"(?<![\d:])(\d{1,2}):(\d\d):(\d\d)(?![\d:])")
_EPOCH = lazy_compile(r"\[?(1\d{9})(?:\.\d+)?[\]: ]")
_TIME_OF_DAY = lazy_compile(r"(?<!\d)\d\d:\d\d:\d\d(?!\d)")
_MONTHS = {name: number for number, name in enumerate(MONTH_NAMES, 1)}
_DATE = lazy_compile(
    r"\d{4}[-/](?P<month>\d\d)[-/](?P<day>\d\d)|(?P<day_2>\d\d?)[- /](?P<name>[A-Z][a-z]{2})[- /]\d{4}|(?P<name_2>[A-Z][a-z]{2}) +(?P<day_3>\d\d?)\b"
)


class PartialTimestamp(NamedTuple):
    """A timestamp as it is written in a log line."""

    second: int  # of the day
    day: tuple[int, int] | None  # month and day

    def is_near(self, other: PartialTimestamp, before_s: int, after_s: int) -> bool:
        """Say whether it is at most `before_s` before `other`, or `after_s` after it."""
        if self.day and other.day and self.day != other.day:
            return False
        return -after_s <= (other.second - self.second + DAY_S // 2) % DAY_S - DAY_S // 2 <= before_s


@lru_cache(maxsize=2048)  # neighbouring troubles share their lines
def stamp_of(text: str) -> PartialTimestamp | None:
    """Return the time at the head of a line."""
    if (match := _CLOCK.search(text, 0, _HEADER_LENGTH)) is None:
        if epoch := _EPOCH.match(text):
            return stamp_at(int(epoch[1]) * SECOND)
        return None
    return PartialTimestamp(int(match[1]) * 3600 + int(match[2]) * 60 + int(match[3]), _month_and_day(text))


def _month_and_day(text: str) -> tuple[int, int] | None:
    date = _DATE.search(text, 0, _HEADER_LENGTH)
    if date is None:
        return None
    name = date["name"] or date["name_2"]
    month = _MONTHS.get(name, 0) if name else int(date["month"])
    if not month:
        return None
    return month, int(date["day"] or date["day_2"] or date["day_3"])


def stamp_at(time_us: int, zone: tzinfo = UTC) -> PartialTimestamp:
    """Return how a time is written in a zone."""
    local = instant(time_us).astimezone(zone)
    return PartialTimestamp(local.hour * 3600 + local.minute * 60 + local.second, (local.month, local.day))


@lru_cache(maxsize=2048)  # neighbouring troubles share their lines
def second_of_day_in(text: str) -> int | None:
    """Return the second of the day in the header of a line."""
    match = _TIME_OF_DAY.search(text, 0, 60)
    return _seconds_since_midnight(match[0]) if match else None


@lru_cache(maxsize=2048)  # a busy log has many lines in each second
def _seconds_since_midnight(clock: str) -> int:
    return int(clock[:2]) * 3600 + int(clock[3:5]) * 60 + int(clock[6:])
