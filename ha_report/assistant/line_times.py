"""Dates the lines of any log, including logs of programs that ha-report does not know.

A time without a year or a zone takes them from the nearest event in its file, so it agrees with the report.
"""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta, timezone
from functools import cached_property, lru_cache

from ha_report.assistant.text_file import TextFile, TextPage
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.incident import Window
from ha_report.incident.lines.timestamps import DAY_S, PartialTimestamp, stamp_of
from ha_report.times import SECOND, instant, microseconds

MAX_CONTINUATION_LINES = 30  # lines without a time that belong to the line before them, as those of a stack trace do
_HEAD_LENGTH = 60  # characters in which a line has its time
_SAMPLE_LINES = 200  # lines that show whether a file is a log
_FEW_PAGES = 16  # a file of up to so many may be several logs in one, in no order
_MAX_DISORDER = 60 * SECOND  # by which the lines of a longer log may be out of order
# Without an event, an incomplete time is resolved to the one nearest to the end of the files minus these offsets.
_BACK_FOR_YEAR, _BACK_FOR_DAY = timedelta(days=180), timedelta(hours=11)
_QUARTER_HOUR_S = 900  # zones differ by multiples of it
_TIME_WITH_ZONE = lazy_compile(
    r"(?<![\d:])\d?\d:\d\d:\d\d(?:[.,](?P<fraction>\d{1,6})\d*)?(?: ?(?P<utc>Z|UTC|GMT)\b| ?(?P<hours>[+-][01]\d):?(?P<minutes>[0-5]\d)\b)?"
)
_EPOCH = lazy_compile(r"\[?(1\d{9}(?:\.\d+)?)[\]: ]")
_YEAR = lazy_compile(r"\b(20\d\d)[-/]\d\d[-/]\d\d|\d[- /][A-Z][a-z]{2}[- /](20\d\d)\b")
# Web servers join the date and the time with a colon.
_WEB_SERVER_DATE = lazy_compile(r"(/[A-Z][a-z]{2}/\d{4}):")
# Where a collector has put several logs into one file; `systemctl status` describes each unit above its lines.
_HEADING = lazy_compile(r"==> |[$#] |#==\[|\S \S+\.(?:service|mount|socket|timer)\b| +(?:Loaded|Active): ")


class LineTimes:
    """The times of the lines of one file."""

    def __init__(self, file: TextFile, events: Sequence[tuple[int, int]], zone: timezone, end_us: int) -> None:
        """`events` are lines and their times, in order; a file without any is in `zone`, and ends by about `end_us`."""
        self._file, self._events, self._zone, self._end_us = file, events, zone, end_us
        self._cached_timestamp = lru_cache(maxsize=4 * MAX_CONTINUATION_LINES)(self._parse_timestamp)
        self._zone_at = lru_cache(maxsize=16)(self._zone_of_event)

    @cached_property
    def has_dated_lines(self) -> bool:
        """Whether a quarter of the first lines, and more than one, begin with a date and a time."""
        numbers = range(1, min(self._file.length, _SAMPLE_LINES) + 1)
        heads = [_head(self._file.line(number)) for number in numbers]
        dated = sum(
            bool((stamp := stamp_of(head)) and stamp.day) for head in heads if "<" not in head[: _HEAD_LENGTH // 2]
        )
        return dated > 1 and dated * 4 >= len(heads)

    def time_of_line(self, number: int) -> int | None:
        """Return the time of a line, or of the line that it continues."""
        for earlier in range(number, max(number - MAX_CONTINUATION_LINES, 1) - 1, -1):
            if _HEADING.match(self._file.line(earlier), 0, 2 * _HEAD_LENGTH):
                return None
            if (time_us := self._cached_timestamp(earlier)) is not None:
                return time_us
        return None

    def pages(self, period: Window) -> Iterator[TextPage]:
        """Yield the pages that may have lines of a period."""
        if len(self._file.pages) <= _FEW_PAGES:
            yield from self._file.pages
            return
        for page, (first_us, last_us) in zip(self._file.pages, self._page_time_spans, strict=True):
            is_in_order = first_us is not None and last_us is not None and first_us <= last_us
            if not is_in_order or overlaps(((first_us or 0) - _MAX_DISORDER, (last_us or 0) + _MAX_DISORDER), period):
                yield page

    @cached_property
    def _page_time_spans(self) -> list[tuple[int | None, int | None]]:
        return [(self.time_of_line(page.first), self.time_of_line(page.numbers[-1])) for page in self._file.pages]

    def _parse_timestamp(self, number: int) -> int | None:
        head = _head(self._file.line(number))
        if epoch := _EPOCH.match(head):
            return round(float(epoch[1]) * SECOND)
        stamp, time_match = stamp_of(head), _TIME_WITH_ZONE.search(head)
        if stamp is None or time_match is None or (stamp.day is None and time_match.start() > 1):
            return None
        event = self._events[max(bisect_right(self._events, (number + 1,)) - 1, 0)] if self._events else None
        if time_match["utc"] or time_match["hours"]:
            offset = timedelta(hours=abs(int(time_match["hours"] or 0)), minutes=int(time_match["minutes"] or 0))
            zone = timezone(-offset if (time_match["hours"] or "").startswith("-") else offset)
        else:
            zone = self._zone_at(event) if event else self._zone
        year = _YEAR.search(head, 0, time_match.start())
        back = _BACK_FOR_YEAR if stamp.day else _BACK_FOR_DAY
        near = (instant(event[1]) if event else instant(self._end_us) - back).astimezone(zone)
        time_us = _completed_time(stamp, int(year[1] or year[2]) if year else None, near)
        return time_us and time_us + int((time_match["fraction"] or "").ljust(6, "0"))

    def _zone_of_event(self, event: tuple[int, int]) -> timezone:
        """Return the zone in which the line of an event is written."""
        number, time_us = event
        stamp = stamp_of(_head(self._file.line(number))) if number <= self._file.length else None
        if stamp is None:
            return self._zone
        ahead_s = round((stamp.second - time_us // SECOND % DAY_S) / _QUARTER_HOUR_S) * _QUARTER_HOUR_S % DAY_S
        local_time = instant(time_us + ahead_s * SECOND)
        is_behind_utc = stamp.day != (local_time.month, local_time.day) if stamp.day else ahead_s > DAY_S // 2
        return timezone(timedelta(seconds=ahead_s - DAY_S if is_behind_utc and ahead_s else ahead_s))


def overlaps(span: tuple[int, int], period: Window) -> bool:
    """Return whether `span` overlaps `period`."""
    return (period.begin_us or span[0]) <= span[1] and span[0] <= (period.end_us or span[1])


def _head(line: str) -> str:
    head = line[:_HEAD_LENGTH]
    return _WEB_SERVER_DATE.sub(r"\1 ", head) if "/" in head else head


def _completed_time(stamp: PartialTimestamp, year: int | None, near: datetime) -> int | None:
    """Complete a timestamp with the year or day that puts it closest to `near`; None if the date does not exist."""
    midnight = near.replace(hour=0, minute=0, second=0, microsecond=0)
    days = [] if stamp.day else [midnight + timedelta(days=step) for step in (-1, 0, 1)]
    for candidate_year in [year] if year else (near.year - 1, near.year, near.year + 1):
        try:
            days += [midnight.replace(candidate_year, *stamp.day)] if stamp.day else []
        except ValueError:
            continue
    moments = (day + timedelta(seconds=stamp.second) for day in days)
    moment = min(moments, key=lambda moment: abs(moment - near), default=None)
    return None if moment is None else microseconds(moment)
