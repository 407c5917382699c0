"""Reads the times that log viewers, web servers, spreadsheets and small systems write, in any usual order of their parts."""

import re
from datetime import datetime, tzinfo
from functools import lru_cache
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import MONTH_NAMES, SECOND, instant, named_zone
from parsers.logs.line_headers import microseconds
from parsers.logs.timestamps_and_year_rollover import LineTime
from parsers.text.dates import month_number, offset_s

_MONTH_NAME = r"(?P<name>[^\W\d_]{3,9})\.?"
_TIME = (
    r"(?:[ T:,@_]|\bat\b|-){1,5}(?P<hour>\d{1,2}):(?P<minute>\d\d):(?P<second>\d\d)(?:[.,](?P<fraction>\d{1,9})|:(?P<millisecond>\d{3})(?!\d))?"
    r"(?: ?(?P<half>[AaPp])\.?[Mm]\b\.?)?(?: ?(?P<zone>Z\b|UTC\b|GMT\b|[+-]\d\d:?\d\d))?(?: (?P<late_year>\d{4})\b)?\]?"
)
_WEEKDAY = r"\[?(?:[^\W\d_]{2,9}\.?,? )?"  # a day of the week
_FORMATS = tuple(
    lazy_compile(_WEEKDAY + date + _TIME)
    for date in (
        r"(?P<year>\d{4})(?P<mark>[-/.])(?P<month>\d{1,2})(?P=mark)(?P<day>\d{1,2})",
        r"(?P<first>\d{1,2})(?P<mark>[-/.])(?P<other>\d{1,2})(?P=mark)(?P<year>\d{4})",
        r"(?P<day>\d{1,2})[ /.-]{1,2}" + _MONTH_NAME + r"(?:[ /-](?P<year>\d{4}))?",
        _MONTH_NAME + r" {1,2}(?P<day>\d{1,2})(?:st|nd|rd|th)?(?:,? (?P<year>\d{4}))?",
    )
)
_EPOCH = lazy_compile(r"(1\d{9})(?:\.(\d{1,9})|(\d{3}|\d{6}|\d{9}))?")  # seconds, milli-, micro- or nanoseconds
_MONTHS, _NOON = 12, 12
_LEAP_YEAR = 2000  # of times without a year, as in parsers.logs.timestamps_and_year_rollover
_AREAS = ("Europe", "Asia", "America", "Australia", "Africa", "Pacific")  # of the tz database

_Parts = dict[str, str]  # the groups of a format; empty for a part that the timestamp lacks


class WrittenTime(NamedTuple):
    """One interpretation of a timestamp."""

    text: str  # as a log writes it
    moment: LineTime
    day_first: bool | None = None  # whether the day came before the month; None if their order cannot be mistaken


def interpretations_of(text: str, zone_label: str = "") -> tuple[WrittenTime, ...]:
    """Return the zero, one or two possible interpretations of a timestamp, the likelier first.

    `zone_label` names the zone of a time that has none itself: "UTC", or cities as in "Osaka, Sapporo, Tokyo".
    """
    if epoch := _EPOCH.fullmatch(text):
        time_us = int(epoch[1]) * SECOND + microseconds(epoch[2] or epoch[3])
        return (WrittenTime(instant(time_us).isoformat(), LineTime(time_us, absolute=True, dated=True)),)
    if text.count(":") <= 1:
        return ()
    for pattern in _FORMATS:
        if (match := pattern.fullmatch(text.rstrip())) and (
            readings := _interpretations(match.groupdict(default=""), zone_label)
        ):
            return readings
    return ()


def split_time(text: str) -> tuple[str, str] | None:
    """Return the time with which a text begins, and the rest."""
    for pattern in _FORMATS:
        if (match := pattern.match(text)) and _possible_dates(match.groupdict(default="")):
            return match[0], text[match.end() :]
    return None


def _interpretations(groups: _Parts, zone_label: str) -> tuple[WrittenTime, ...]:
    readings = (_build_written_time(groups, *date, _labelled_zone(zone_label)) for date in _possible_dates(groups))
    return tuple(filter(None, readings))


def _possible_dates(groups: _Parts) -> list[tuple[int, int, bool | None]]:
    """Return month, day and whether the day comes first, for each way in which the date can be read."""
    if "name" in groups:
        name = groups["name"]
        month = month_number(name) or month_number(name[:3])
        return [(month, int(groups["day"]), None)] if month else []
    if "first" not in groups:
        return [(int(groups["month"]), int(groups["day"]), None)]
    first, other = int(groups["first"]), int(groups["other"])
    if groups["mark"] == "." or first == other:  # no country puts the month first with dots
        return [(other, first, None)]
    dates: list[tuple[int, int, bool | None]] = [(other, first, True), (first, other, False)]
    # The month comes first in the United States, where the clock has twelve hours.
    if groups["half"]:
        dates.reverse()
    return [date for date in dates if date[0] <= _MONTHS]


def _build_written_time(
    groups: _Parts, month: int, day: int, day_first: bool | None, zone: tzinfo | None
) -> WrittenTime | None:
    hour, minute, second = (int(groups[name]) for name in ("hour", "minute", "second"))
    if groups["half"]:
        hour %= _NOON
        if groups["half"] in "pP":
            hour += _NOON
    fraction, year = groups["fraction"] or groups["millisecond"], groups["year"] or groups["late_year"]
    try:
        naive = datetime(int(year or _LEAP_YEAR), month, day, hour, minute)  # noqa: DTZ001 - the zone follows
    except ValueError:
        return None
    time_us = (int((naive - datetime(1970, 1, 1)).total_seconds()) + second) * SECOND + microseconds(fraction)  # noqa: DTZ001
    clock = f"{hour:02}:{minute:02}:{second:02}"
    if fraction:
        clock += f".{fraction}"
    if not year:
        return WrittenTime(f"{MONTH_NAMES[month - 1]} {day:2} {clock}", LineTime(time_us, absolute=False, dated=False))
    offset = (groups["zone"] or f"{naive.replace(tzinfo=zone):%z}"[:5]).replace("UTC", "Z").replace("GMT", "Z")
    if east_s := offset_s(offset):
        time_us -= east_s * SECOND
    moment = LineTime(time_us, absolute=bool(offset), dated=True)
    return WrittenTime(f"{year}-{month:02}-{day:02}T{clock}{offset}", moment, day_first)


@lru_cache(maxsize=16)
def _labelled_zone(label: str) -> tzinfo | None:
    """Return the zone that the label of a column names; None if it names none, as "Local Time"."""
    if label in ("UTC", "GMT"):
        return named_zone("UTC")
    cities = [city.strip().replace(" ", "_") for city in label[:100].split(",")]
    zones = (named_zone(f"{area}/{city}") for city in cities if re.fullmatch(r"[A-Za-z_]+", city) for area in _AREAS)
    return next(filter(None, zones), None)
