"""Formats times, sizes, intervals, results and lists, the same in every output.

Texts with words in them are Phrases, which every output translates into its language.
"""

import re
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, tzinfo
from functools import cache, lru_cache
from itertools import takewhile
from typing import Any

from ha_report.cluster.model.core import COMPLETE, FailedOperation, OcfRc
from ha_report.common.phrases import interval_text, listed
from ha_report.common.times import SECOND, TimeWord, instant, microseconds
from ha_report.common.translation import Phrase

# For codes without a text in the log; Pacemaker's texts differ by version (lib/common/results.c).
RC_WORDS = {rc.value: rc.name.lower().replace("_", " ") for rc in OcfRc} | {OcfRc.UNKNOWN_ERROR.value: "error"}
SIZE_UNITS = ((10**12, "TB"), (10**9, "GB"), (10**6, "MB"), (10**3, "kB"))
TWO_DIGITS = 10
LINES_AT_ONCE = 1000  # of a long file that are joined and written
_HOUR = 3600 * SECOND


class ZoneWord(str):
    """The name of the zone of the times beside it.  The page changes both when the reader chooses another zone."""

    __slots__ = ()


def iso_times(times_us: Iterable[int | None]) -> Iterator[str]:
    """Yield times as "2026-11-23T02:01:35.575000+00:00", "" for None; several times as fast as isoformat."""
    hour_us, hour, second_us, second = None, "", None, ""
    for time_us in times_us:
        if time_us is None:
            yield ""
            continue
        fraction = time_us % SECOND
        if time_us - fraction != second_us:
            second_us = time_us - fraction
            if time_us - time_us % _HOUR != hour_us:
                hour_us, hour = time_us - time_us % _HOUR, instant(time_us).isoformat()[:14]
            second = hour + _minute_and_second(second_us % _HOUR)
        yield second + _fraction_and_zone(fraction)


@cache
def _minute_and_second(since_hour_us: int) -> str:
    minute, second = divmod(since_hour_us // SECOND, 60)
    return f"{minute:02}:{second:02}"


@lru_cache(maxsize=1024)  # most logs have milliseconds at best
def _fraction_and_zone(fraction: int) -> str:
    return f".{fraction:06}+00:00"


def convert_column(convert: Callable[[Any], str], column: Sequence[Hashable]) -> Iterator[str]:
    """Return the values of a column as texts; most of them repeat, so each distinct one is converted once."""
    return map({value: convert(value) for value in set(column)}.__getitem__, column)


def iso_time(time: datetime) -> str:
    """Return a time in UTC: "2026-11-23T02:01:35.575000+00:00"."""
    return time.astimezone(UTC).isoformat()


def count_text(number: int, noun: str) -> str:
    """Return "1 file", "2,000 files"."""
    ending = "" if number == 1 else "s"
    return f"{number:,} {noun}{ending}"


def list_text(items: Sequence[str], most: int = 3) -> str:
    """Return "a", "a and b", "a, b, c and 4 more"."""
    return listed(items, most)


def size_text(number: int) -> str:
    """Return bytes as "812 B", "78 kB", "1.2 GB" (decimal, as `ls --si` has it)."""
    unit = next((unit for unit in SIZE_UNITS if number >= unit[0]), (1, "B"))
    size = number / unit[0]
    if unit[0] > 1 and size < TWO_DIGITS:
        return f"{size:.1f} {unit[1]}"
    return f"{size:.0f} {unit[1]}"


def operation_text(operation: str, interval_ms: int | None) -> str:
    """Return "start", "probe", "monitor every 10 s"."""
    if interval_ms:
        return Phrase("{operation} every {interval}", operation=operation, interval=interval_text(interval_ms))
    return "probe" if operation == "monitor" and interval_ms == 0 else operation or Phrase("unknown operation")


def result_text(failed: FailedOperation) -> str:
    """Return the result as Pacemaker words it: "error (rc 1)", "Timed Out (rc 1)"; else "result unknown"."""
    status = failed.status if failed.status and failed.status.lower() != COMPLETE else None
    default_rc_text = RC_WORDS.get(failed.rc) if failed.rc is not None else None
    words = status or failed.rc_text or default_rc_text or Phrase("result unknown")
    if failed.rc is None:
        return words
    return Phrase("{result} (rc {rc})", result=words, rc=str(failed.rc))


def message_text(text: str) -> str:
    """Return a message without the technical details that Pacemaker appends after "|"."""
    if "|" in text:
        return re.split(r"\|\s", text, maxsplit=1)[0].strip()
    return text.strip()


def clock_text(time: datetime | None, day: date | None) -> str:
    """Return "02:01:35.575", preceded by the date unless that is `day`."""
    if time is None:
        return Phrase("no time")
    precision = "milliseconds" if time.microsecond else "seconds"
    # isoformat of the bare time is ten times as fast as strftime.
    clock = time.time().isoformat(precision)
    return clock if time.date() == day else f"{time.date()} {clock}"


def time_word(time: datetime, *, dated: bool) -> TimeWord:
    """Return `time` to the second, in its own zone, as a word of a sentence."""
    return TimeWord(microseconds(time), dated=dated, zone=time.tzinfo or UTC)


def zone_word(time: datetime) -> ZoneWord:
    """Return the name of the offset that `time` has: "UTC+02:00", or "local time" if that is not known."""
    return ZoneWord(time.tzname() or "")


def time_with_zone(time_us: int, zone: tzinfo) -> str:
    """Return "2026-11-23 02:01:35 UTC+01:00" in `zone`, with the offset that it had then."""
    time = instant(time_us).astimezone(zone)
    return Phrase.joined([time_word(time, dated=True), zone_word(time)])


def clock_phrase(time: datetime | None, day: date | None) -> str:
    """Return the `clock_text` of `time` and `day` as a phrase that keeps the instant."""
    if time is None:
        return clock_text(time, day)
    fraction = f".{time.microsecond // 1000:03}" if time.microsecond else ""
    return Phrase.joined([time_word(time, dated=time.date() != day), fraction], "")


def common_day(window: tuple[datetime | None, datetime | None]) -> date | None:
    """Return the day of the window, None if it covers several or is unknown."""
    begin, end = window
    return begin.date() if begin and end and begin.date() == end.date() else None


def window_text(window: tuple[datetime | None, datetime | None]) -> str:
    """Return "2026-11-23 02:01:26 - 02:01:42 UTC", or "no times known"."""
    begin, end = window
    if begin is None or end is None:
        return Phrase("no times known")
    since, zone = time_word(begin, dated=True), ZoneWord(end.tzname())
    if begin.replace(microsecond=0) == end.replace(microsecond=0):
        return Phrase.joined([since, zone])
    earlier_zone = ZoneWord(begin.tzname()) if begin.tzname() != zone else ""
    return Phrase.joined([since, earlier_zone, "–", time_word(end, dated=begin.date() != end.date()), zone])


def common_folder(paths: Sequence[str]) -> str:
    """Return the folder that contains all files, with "/" at its end; "" if there is none."""
    folders = [path.split("/")[:-1] for path in paths]
    containers = {"/".join(names[:end]) for names in folders for end in range(1, len(names) + 1)}
    # An archive is listed with the files in it.
    files = [names for path, names in zip(paths, folders, strict=True) if path not in containers]
    shared = takewhile(lambda names: len(set(names)) == 1, zip(*files, strict=False))
    folder = "".join(f"{names[0]}/" for names in shared)
    return "" if folder in ("/", "/dev/fd/") else folder  # the number of a pipe means nothing by itself
