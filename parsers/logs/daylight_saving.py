"""Handles daylight saving time: resolves the repeated hour, and detects transitions in logs of unknown zone."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from datetime import datetime, timedelta, tzinfo
from itertools import chain, islice, pairwise
from operator import sub
from pathlib import Path
from typing import NamedTuple

lazy from dateutil import tz

from ha_report.cluster.clocks.changing_zone import ChangingZone
from ha_report.cluster.time_tolerances import IDLE_LOG, LINES_OUT_OF_ORDER
from ha_report.common.times import SECOND, instant, named_zone
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from parsers.logs.timestamps_and_year_rollover import LineTime, timed_lines
from parsers.text.plain_text import without_terminal_codes

HOUR = 3600 * SECOND
_MONTH = 30 * 24 * HOUR
_TRANSITION_MONTHS, _TRANSITION_HOURS = (3, 4, 9, 10, 11), (23, 0, 1, 2, 3)  # when the zones below change
# One zone for each of the common rules and offsets.
_ZONES = (
    "Europe/Berlin", "Europe/London", "Europe/Helsinki", "America/New_York", "America/Chicago", "America/Denver",
    "America/Los_Angeles", "America/Halifax", "America/Anchorage", "America/Santiago", "Australia/Sydney",
    "Australia/Adelaide", "Pacific/Auckland", "Asia/Jerusalem", "Africa/Cairo",
)  # fmt: skip


def resolve_repeated_hour(times_us: Iterable[int], repeated_after: Callable[[int], int]) -> Iterator[int]:
    """Yield the times of consecutive lines, moving those after the clock went back to the second occurrence.

    `times_us` assume the first occurrence of a repeated hour.  `repeated_after` returns the microseconds until a local
    time repeats; 0 if it does not.
    """
    latest, in_second_occurrence = 0, False
    for time_us in times_us:
        repeat_us = repeated_after(time_us)
        if not repeat_us or abs(time_us - latest) > repeat_us:
            latest, in_second_occurrence = time_us, False
        elif time_us < latest - LINES_OUT_OF_ORDER:
            latest, in_second_occurrence = time_us, True
        elif (
            in_second_occurrence and time_us > latest + repeat_us - LINES_OUT_OF_ORDER
        ):  # a late line from before the change
            yield time_us
            continue
        latest = max(latest, time_us)
        yield time_us + repeat_us * in_second_occurrence


def naive_line_times(path: Path, first: int, last: int) -> Iterator[tuple[int, LineTime]]:
    """Yield the number and the time of each line from `first` to `last` that has a time without a zone."""
    with suppress(*DECOMPRESSION_ERRORS), open_decompressed(path) as file:
        lines = (without_terminal_codes(raw.decode("utf-8", "replace")) for raw in islice(file, first - 1, last))
        yield from ((first + index, moment) for index, _, moment, _ in timed_lines(lines) if not moment.absolute)


class SecondOccurrenceZone(tzinfo):
    """A zone that resolves ambiguous times to their second occurrence (fold=1), for statuses taken after the logs."""

    def __init__(self, zone: tzinfo) -> None:
        self._zone = zone

    def utcoffset(self, time: datetime | None) -> timedelta | None:
        """Return the UTC offset of the second occurrence."""
        return self._zone.utcoffset(self._with_fold(time))

    def dst(self, time: datetime | None) -> timedelta | None:
        """Return the DST adjustment of the second occurrence."""
        return self._zone.dst(self._with_fold(time))

    def tzname(self, time: datetime | None) -> str | None:
        """Return the zone name of the second occurrence."""
        return self._zone.tzname(self._with_fold(time))

    def _with_fold(self, time: datetime | None) -> datetime | None:
        return None if time is None else time.replace(tzinfo=self._zone, fold=1)


class ClockChange(NamedTuple):
    """A daylight saving time transition that is visible in logs."""

    name: str  # of a zone that changes then
    zone: tzinfo
    offsets: frozenset[timedelta | None]  # before and after
    skipped: tuple[int, int] | None  # the range of local times that the transition skips


def changes_between(before_us: int, after_us: int) -> Iterator[ClockChange]:
    """Yield the zones whose clocks change between two lines with these naive times."""
    before, middle, after = (
        instant(time_us).replace(tzinfo=None) for time_us in (before_us, (before_us + after_us) // 2, after_us)
    )
    if before.month not in _TRANSITION_MONTHS:
        return
    for name in _ZONES:
        zone = named_zone(name)
        offsets = frozenset(
            time.replace(tzinfo=zone, fold=fold).utcoffset() for fold, time in enumerate((before, after))
        )
        if zone is None or len(offsets) == 1:
            continue
        if after < before and all(tz.datetime_ambiguous(time, zone) for time in (before, after)):
            yield ClockChange(name, zone, offsets, None)
        elif [tz.datetime_exists(time, zone) for time in (before, middle, after)] == [True, False, True]:
            hour_us = (before_us + after_us) // 2 // HOUR * HOUR
            yield ClockChange(name, zone, offsets, (hour_us, hour_us + HOUR))


def jumps(times_us: Sequence[int]) -> Iterator[tuple[int, int]]:
    """Yield the pairs of consecutive naive times that may span a DST transition."""
    if max(map(abs, map(sub, times_us[1:], times_us, strict=False)), default=0) < HOUR - IDLE_LOG:
        return
    for before_us, after_us in pairwise(times_us):
        if before_us != after_us and before_us // HOUR % 24 in _TRANSITION_HOURS:
            step_us = after_us - before_us
            if 0 <= step_us - HOUR <= IDLE_LOG or 0 <= step_us + HOUR <= IDLE_LOG:
                yield before_us, after_us


def changing_zone(zone: tzinfo, written_offsets_s: set[int], begin_us: int, end_us: int) -> tzinfo | None:
    """Return the zone of logs whose offset changes between two times; None if it does not.

    That is `zone`, in which they were read, or a common zone that has just the offsets that their lines state.
    """
    moments = [instant(time_us) for time_us in (*range(begin_us, end_us, _MONTH)[:12], end_us)]
    names = _ZONES if len(written_offsets_s) > 1 else ()
    for rules in filter(None, chain([zone], map(named_zone, names))):
        offsets_s = {(moment.astimezone(rules).utcoffset() or timedelta(0)).total_seconds() for moment in moments}
        if len(offsets_s) > 1 and (offsets_s == written_offsets_s or not names):
            return ChangingZone(rules, moments[-1])
    return None
