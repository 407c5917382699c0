"""Reads times and durations in the formats of the status tools.

`crm_mon` prints C's ctime() in the zone of the node ("Mon Nov 23 03:04:11 2026"); failed
actions of Pacemaker 2.0.3 to 2.1.1, and XML, ISO 8601 with a zone ("2022-04-20 14:28:02 +01:00",
"2026-11-23 02:50:50.815041Z").  Intervals are "10s", "1m40s", "4.908s", "35ms"
(Pacemaker's lib/common/iso8601.c, pcmk__readable_interval).
"""

import re
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.time_tolerances import OFFSET_HOLDS_FOR
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import MONTH_NAMES, microseconds
from parsers.logs.formats import YEARS
from parsers.text.dates import latest_date, offset_s

# The weekday is not read, as it is often wrong where somebody changed the dates.
CTIME = r"(?:\w{3},?\s+)?(?P<month>[A-Z][a-z]{2})\s+(?P<day>\d{1,2})\s+(?P<clock>\d{1,2}:\d\d:\d\d)(?:\s+(?P<zone>UTC|GMT|[A-Z]{3,5}))?\s+(?P<year>\d{4})"
ISO = r"(?P<date>\d{4}-\d\d-\d\d)[ T](?P<iso_clock>\d\d:\d\d:\d\d)(?:[.,](?P<fraction>\d{1,9}))?\s*(?P<offset>Z|[+-]\d\d:?\d\d)?"
ANY_TIME = lazy_compile(rf"\s*(?:{CTIME}|{ISO})")
_TIME_WITH_OFFSET = lazy_compile(
    r"""(?:(?:last-(?:rc-change|run|failed|successful)|last_updated|completed)=["']|last updated | at )"""
    r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)(?:\.\d{1,9})?(?: (?=[+-]))?(Z|[+-]\d\d:\d\d)"
)

UNIT_MS = {"d": 86_400_000, "h": 3_600_000, "m": 60_000, "min": 60_000, "s": 1000, "ms": 1}
DURATION = lazy_compile(r"(\d{1,9}(?:\.\d{1,9})?)\s*(ms|min|[dhms])(?![a-z])")


def read_time(text: str | None, zone: tzinfo) -> int | None:
    """Return microseconds since 1970, or None if `text` is not a time; `zone` is for a time that names none."""
    if text is None:
        return None
    match = ANY_TIME.match(text)
    if match is None:
        return None
    try:
        moment = _ctime(match, zone) if match["month"] else _iso(match, zone)
        return microseconds(moment) if moment.year in YEARS else None
    except ValueError, OverflowError:  # the 31st of June
        return None


class PrintedOffset(NamedTuple):
    """The offset of a time in a status, which is that of the node at that time."""

    seconds: int | None  # east of UTC
    is_recent: bool  # if not, summer time may have begun or ended before the status was taken


def offset_in_status(text: str) -> PrintedOffset | None:
    """Return the UTC offset of the latest time in the status `text` that is printed with a zone."""
    times = _TIME_WITH_OFFSET.findall(text)
    if not times:
        return None
    printed, offset = max(times)
    printed_us, status_us = read_time(printed, UTC), latest_date(text)
    age_us = status_us - printed_us if status_us and printed_us else 0
    return PrintedOffset(offset_s(offset), is_recent=age_us <= OFFSET_HOLDS_FOR)


@lru_cache(maxsize=1024)  # each CIB repeats the times of the one before
def epoch_us(text: str | None) -> int | None:
    """Return the microseconds for seconds since 1970 ("1795402886"); None for 0 and less, which mean "unknown"."""
    if text is None or not re.fullmatch(r"\d{1,11}", text.strip()):
        return None
    return int(text) * 1_000_000 or None


def duration_ms(text: str | None) -> int | None:
    """Return the milliseconds of "1m40s", "10s", "4.908s", "35ms", "10min"; None if `text` is not a duration."""
    if not text or not DURATION.sub("", text + " ").isspace():
        return None
    return round(sum(float(number) * UNIT_MS[unit] for number, unit in DURATION.findall(text)))


def _ctime(match: re.Match[str], zone: tzinfo) -> datetime:
    hour, minute, second = map(int, match["clock"].split(":"))
    month = MONTH_NAMES.index(match["month"]) + 1
    if match["zone"] in ("UTC", "GMT"):
        zone = UTC
    return datetime(int(match["year"]), month, int(match["day"]), hour, minute, second, tzinfo=zone)


def _iso(match: re.Match[str], zone: tzinfo) -> datetime:
    moment = datetime.fromisoformat(f"{match['date']} {match['iso_clock']}")
    microsecond = int((match["fraction"] or "0").ljust(6, "0")[:6])
    offset = offset_s(match["offset"])
    return moment.replace(
        microsecond=microsecond, tzinfo=zone if offset is None else timezone(timedelta(seconds=offset))
    )
