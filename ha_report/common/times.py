"""Parses the times that hb_report and crm report accept for -f and -t, and converts times and zones.

    14:00   2pm   "2007/9/5 12:30"   "09sep07 2:00"   1:00      a time in the user's zone
    "Dec 28 13:55"                                              the latest such date in the past
    2d   75H   10M   1m   1Y                                    days, hours, Minutes, months or Years ago
    30min                                                       the same as 30M
    "1 hour ago"   "2 weeks ago"   "30min ago"                  the same, in words
    yesterday   today   "yesterday 14:00"                       a day's midnight, or a time on that day
    "2026-11-23 14:00 JST"   "2026-11-23 14:00 GMT+9"           a time in that zone, as for date(1)
    2026-11-23T01:23:20+09:00   @1795410056   now               ISO 8601, seconds since 1970, now

Source: hb_report(8) and crm(8), "report".

Internally, times are microseconds since 1970 in bulk data, and UTC datetimes elsewhere.
"""

import calendar
import re
import time
from datetime import MAXYEAR, UTC, datetime, timedelta, timezone, tzinfo
from functools import lru_cache, partial
from typing import Any, Self

lazy from dateutil import parser, tz
lazy from dateutil.relativedelta import relativedelta

# Not compiled here, since only --from and --to need them.
_AGO = r"-?(?P<number>\d+)\s*(?P<unit>min|[YymdHhMS])(?:\s+ago)?"
_AGO_IN_WORDS = r"(?i)(?P<number>\d+|an?\b)\s*(?P<unit>[a-z]+)\s+ago"
_NAMED_DAY = r"(?i)(?P<day>yesterday|today)(?:\s+(?:at\s+)?(?P<time>.+))?"
_CLOCK = r"(?i:\d{1,2}(?::\d\d){1,2}(?:\.\d+)?\s*(?:[ap]\.?m\.?)?|\d{1,2}\s*[ap]\.?m\.?)"
_ZONE = r"[A-Z]{0,5}\s*(?:[+-]\d\d?(?::?\d\d)?)?"
_TIME_OF_DAY = rf"{_CLOCK}\s*{_ZONE}"
_AMBIGUOUS_DATE = r"(?<!\d)(?P<one>\d{1,2})[/.-](?P<other>\d{1,2})[/.-](?:\d{4}|\d\d)(?!\d)"
_ZONE_BEFORE_OFFSET = r"(?i)(?<=[\dm.])\s*(?P<name>(?![ap]m)[a-z]{3,5})\s*(?=[+-]\d\d?(?::?\d\d)?(?!\S))"
_UNITS = {
    "Y": "years",
    "y": "years",
    "m": "months",
    "d": "days",
    "H": "hours",
    "h": "hours",
    "M": "minutes",
    "min": "minutes",
    "S": "seconds",
}
_UNIT_WORDS = {
    **dict.fromkeys(("s", "sec", "secs", "second", "seconds"), "seconds"),
    **dict.fromkeys(("min", "mins", "minute", "minutes"), "minutes"),
    **dict.fromkeys(("h", "hr", "hrs", "hour", "hours"), "hours"),
    **dict.fromkeys(("d", "day", "days"), "days"),
    **dict.fromkeys(("w", "week", "weeks"), "weeks"),
    **dict.fromkeys(("month", "months"), "months"),
    **dict.fromkeys(("year", "years"), "years"),
}
_TWO_LEAP_YEARS = (2000, 3, 1), (2004, 7, 1)  # defaults that show which parts of a date a text leaves out
_LEAP_CYCLE = 8  # years from one 29 February to the next, at most
# Abbreviations that mean one zone everywhere; CST, IST, BST and the like mean several.
ZONE_OFFSETS_S = {
    "UTC": 0, "GMT": 0, "Z": 0, "JST": 9 * 3600, "KST": 9 * 3600, "CET": 3600, "CEST": 7200, "EET": 7200, "EEST": 10800,
    "WET": 0, "WEST": 3600, "MSK": 10800, "EST": -18000, "EDT": -14400, "PST": -28800, "PDT": -25200, "MDT": -21600,
    "AEST": 36000, "AEDT": 39600, "NZST": 43200, "NZDT": 46800, "HKT": 28800, "SGT": 28800,
    "AKST": -32400, "AKDT": -28800, "HST": -36000, "AWST": 28800, "ACST": 34200, "ACDT": 37800, "SAST": 7200,
}  # fmt: skip
MONTHS = 12
# Not calendar.month_abbr, which follows the locale.
MONTH_NAMES = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")


def parse_time(text: str, now: datetime, zone: tzinfo) -> datetime:
    """Parse `text` into an aware datetime; a time without a zone is in `zone`.

    A time of day, or a date without a year, means its latest occurrence up to `now`.  Raises ValueError with a message for the user.
    """
    text = text.strip()
    local = now.astimezone(zone)
    if text in ("now", "0"):
        return local
    if match := re.fullmatch(_AGO, text):
        return _time_ago(local, int(match["number"]), _UNITS[match["unit"]], text)
    if (match := re.fullmatch(_AGO_IN_WORDS, text)) and (unit := _UNIT_WORDS.get(match["unit"].lower())):
        return _time_ago(local, int(match["number"]) if match["number"].isdigit() else 1, unit, text)
    if (match := re.fullmatch(_NAMED_DAY, text)) and re.fullmatch(_CLOCK, clock := match["time"] or "0:00"):
        day = local - timedelta(days=1) if match["day"].lower() == "yesterday" else local
        return _parse_absolute(clock, day.replace(hour=23, minute=59, second=59, microsecond=999_999))
    if text.startswith("@") and text[1:].isdigit():
        return datetime.fromtimestamp(int(text[1:]), UTC).astimezone(zone)
    if text.startswith("cts:"):
        raise ValueError("CTS test numbers are not supported; give the time of the test")
    if lacks_year(text):
        # The rest of today counts as past: the zones and clocks of nodes differ.
        return max(moment for moment in yearly_times(text, zone, local.year) if moment <= local + timedelta(days=1))
    return _parse_absolute(text, local)


def lacks_year(text: str) -> bool:
    """Return whether `text` names a month but no year, as syslog does."""
    if re.fullmatch(_AGO, text.strip()):
        return False
    try:
        one, other = (_parse_absolute(text, datetime(*day, tzinfo=UTC)) for day in _TWO_LEAP_YEARS)
    except ValueError:
        return False
    return one.month == other.month and one.year != other.year


def yearly_times(text: str, zone: tzinfo, *years: int) -> list[datetime]:
    """Return the times that a date without a year can mean, around and between some years."""
    moment = _parse_absolute(text, datetime(*_TWO_LEAP_YEARS[0], tzinfo=zone))
    nearby = range(max(min(years) - _LEAP_CYCLE, 2), min(max(years) + _LEAP_CYCLE + 1, MAXYEAR))
    is_leap_day = (moment.month, moment.day) == (2, 29)
    return [moment.replace(year=year) for year in nearby if calendar.isleap(year) or not is_leap_day]


def is_time_of_day(text: str) -> bool:
    """Return whether `text` is a time without a date, such as 14:00, 2pm or 14:00 JST."""
    return re.fullmatch(_TIME_OF_DAY, text.strip()) is not None


def _time_ago(now: datetime, number: int, unit: str, text: str) -> datetime:
    """Return the time `number` units before `now`; hours and smaller units count elapsed time, also across DST."""
    try:
        if unit in ("hours", "minutes", "seconds"):
            return (now.astimezone(UTC) - timedelta(**{unit: number})).astimezone(now.tzinfo)
        return now - relativedelta(**{unit: number})  # type: ignore[arg-type]
    except (OverflowError, ValueError) as error:
        raise ValueError(f"{text!r} is too long ago") from error


def _parse_absolute(text: str, now: datetime) -> datetime:
    match = re.search(_AMBIGUOUS_DATE, text)
    if match and int(match["one"]) <= MONTHS and int(match["other"]) <= MONTHS and match["one"] != match["other"]:
        raise ValueError(f"{text!r} is ambiguous; write the year first, as in 2007/9/5")
    if text.isdigit() and len(text) < len("20070905"):
        raise ValueError(f"{text!r} needs a unit, such as 2d (days ago) or 10M (minutes ago)")
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
    try:
        moment = parser.parse(
            re.sub(_ZONE_BEFORE_OFFSET, _bare_offset, text),
            default=midnight,
            tzinfos=partial(_written_zone, now.tzinfo),
        )
    except LookupError as error:
        raise ValueError(f"the zone in {text!r} is ambiguous or unknown; give its offset, such as +09:00") from error
    except (ValueError, OverflowError) as error:
        raise ValueError(
            f'{text!r} is not a time; use a form such as 14:00, 2pm, "2007/9/5 12:30", yesterday, "1 hour ago", 2d (days ago) or 10M (minutes ago)'
        ) from error
    if is_time_of_day(text):  # in another zone, the latest such time can be on tomorrow's date
        moment += timedelta(days=(now - moment).days)
    return moment


def _bare_offset(zone: re.Match[str]) -> str:
    """Drop the GMT of "GMT+9", which dateutil would take for nine hours west.  Raises LookupError for other zones."""
    if zone["name"].upper() not in ("GMT", "UTC"):
        raise LookupError(zone["name"])
    return " "


def _written_zone(default: tzinfo | None, name: str | None, offset_s: int | None) -> tzinfo | None:
    """Return the zone for the `name` and `offset_s` in a time, else `default`.  Raises LookupError for an unclear name."""
    if offset_s is None:
        if name is None:
            return default
        own_offsets_s = {time.tzname[1]: -time.altzone, time.tzname[0]: -time.timezone}
        offset_s = (ZONE_OFFSETS_S | own_offsets_s)[name]
    return timezone(timedelta(seconds=offset_s))


SECOND = 1_000_000  # microseconds
MILLISECOND = 1000
MINUTE, HOUR, DAY = 60 * SECOND, 3600 * SECOND, 86_400 * SECOND
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MICROSECOND = timedelta(microseconds=1)


def instant(time_us: int) -> datetime:
    """Return microseconds since 1970 as a datetime."""
    return EPOCH + _MICROSECOND * time_us  # exact, and twice as fast as splitting a timestamp


def utc(time_us: int | None) -> datetime | None:
    """Return microseconds since 1970 as a datetime; None stays None."""
    return None if time_us is None else instant(time_us)


def local(time_us: int | None, zone: tzinfo) -> datetime | None:
    """Return microseconds since 1970 as a datetime in `zone`; None stays None."""
    return None if time_us is None else instant(time_us).astimezone(zone)


def offset_at(zone: tzinfo, time_us: int) -> timedelta:
    """Return the offset that `zone` had at a time."""
    return instant(time_us).astimezone(zone).utcoffset() or timedelta(0)


def microseconds(time: datetime) -> int:
    """Return an aware datetime as microseconds since 1970."""
    return (time - EPOCH) // _MICROSECOND


class TimeWord(str):
    """A time in a sentence: "02:01:35", with the date if `dated`.

    The text is in UTC by default.  The instant is kept, so that outputs can show it in another zone.
    """

    __slots__ = ("dated", "time_us")
    time_us: int
    dated: bool

    def __new__(cls, time_us: int, *, dated: bool = False, zone: tzinfo = UTC) -> Self:
        """Format the time in `zone`."""
        moment = instant(time_us).astimezone(zone)
        clock = moment.time().isoformat("seconds")
        word = str.__new__(cls, f"{moment.date()} {clock}" if dated else clock)
        word.time_us, word.dated = time_us, dated
        return word

    def in_zone(self, zone: tzinfo) -> TimeWord:
        """Return the same instant formatted in `zone`."""
        return TimeWord(self.time_us, dated=self.dated, zone=zone)

    def __reduce__(self) -> tuple[Any, ...]:
        return _unpickle_time_word, (self.time_us, self.dated)


def _unpickle_time_word(time_us: int, dated: bool) -> TimeWord:
    return TimeWord(time_us, dated=dated)


@lru_cache(maxsize=64)  # a log that jumps by an hour is tried in 15 zones, and dateutil keeps 8
def named_zone(name: str) -> tzinfo | None:
    """Return the zone that `name` means: "Asia/Tokyo", "UTC", "+09:00"; None where there is none."""
    match = re.match(r"([+-])(\d\d):?(\d\d)$", name)
    if match:
        offset = timedelta(hours=int(match[2]), minutes=int(match[3]))
        if offset < timedelta(days=1):
            return timezone(-offset if match[1] == "-" else offset)
        return None
    if not re.match(r"[A-Za-z]", name):
        return None
    return tz.gettz(name)


def local_zone() -> tzinfo:
    """Return the time zone of this machine."""
    if not time.daylight:
        return timezone(timedelta(seconds=-time.timezone))
    return tz.tzlocal()


_UNKNOWN_ZONE_NAME = "local time"


def unknown_zone(offset: timedelta) -> timezone:
    """Return a zone that shows times as they were written, after they were read with `offset` for want of a clue."""
    return timezone(offset, _UNKNOWN_ZONE_NAME)


def is_known(zone: tzinfo) -> bool:
    """Say whether times in a zone may be shown with their offset, or converted."""
    return zone.tzname(None) != _UNKNOWN_ZONE_NAME


def guess_mark(zone: tzinfo) -> dict[str, bool]:
    """Return the field by which JSON says that the offsets of its times are a guess; nothing if `zone` is known."""
    return {} if is_known(zone) else {"zone_guessed": True}


def guess_notes(zone: tzinfo) -> tuple[str, ...]:
    """Return the same as a note, for the exports that have a list of notes."""
    if is_known(zone):
        return ()
    assumed = timezone(zone.utcoffset(None) or timedelta(0))
    return (f"The time zone is a guess: times without one are taken to be in {assumed}. Specify it with --timezone.",)


def end_of_moment(time_us: int) -> int:
    """Return the latest time that a timestamp can stand for: one in whole seconds covers its second."""
    return time_us if time_us % SECOND else time_us + SECOND - 1
