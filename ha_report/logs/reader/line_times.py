"""Dates the lines of any log, including logs of programs that ha-report does not know.

A time without a year or a zone takes them from the nearest event in its file, so it agrees with the report.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator, Sequence
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from functools import cache, cached_property, lru_cache, partial
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import Window
from ha_report.cluster.time_tolerances import LINES_OUT_OF_ORDER, ZONE_STEP
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import DAY, HOUR, SECOND, instant, microseconds
from ha_report.files.vendor_traces import TRACES_FILE, may_hold_traces, place_of
from ha_report.logs.lines.timestamps import DAY_S, PartialTimestamp, stamp_of
from ha_report.logs.reader.text_file import TextFile, TextPage
from ha_report.logs.reader.trace_formats import TraceTimes, entry_of

# Without an event, a time that lacks its year or its day is the nearest to the end of the files minus these.
_BACK_FOR_YEAR, _BACK_FOR_DAY = 180 * DAY, 11 * HOUR
SERVICE_LOGS_FILE = "service_logs.txt"
MAX_CONTINUATION_LINES = 30  # lines without a time that belong to the line before them, as those of a stack trace do
_HEAD_LENGTH = 60  # characters in which a line has its time
_SAMPLE_LINES = 200  # lines that show whether a file is a log
_FEW_PAGES = 16  # a file of up to so many may be several logs in one, in no order
_MAX_KEPT_TIMES = 4096
_TIME_WITH_ZONE = lazy_compile(
    r"(?<![\d:])(?P<hour>\d?\d):(?P<minute>\d\d):(?P<second>\d\d)(?!:?\d)(?:[.,](?P<fraction>\d{1,6})\d*)?"
    r"(?: ?(?P<zone>Z|UTC|GMT|[+-][01]\d:?[0-5]\d)\b)?"
)
_SYSLOG_TIME = lazy_compile(r"(?:[A-Z][a-z]{2} [ \d]\d |\d{4}-\d\d-\d\dT)" + _TIME_WITH_ZONE.pattern)
_EPOCH = lazy_compile(r"\[?(1\d{9}(?:\.\d+)?)[\]: ]")
_YEAR = lazy_compile(r"\b(20\d\d)[-/]\d\d[-/]\d\d|\d[- /][A-Z][a-z]{2}[- /](20\d\d)\b")
# Web servers join the date and the time with a colon.
_WEB_SERVER_DATE = lazy_compile(r"(/[A-Z][a-z]{2}/\d{4}):")
# Where a collector has put several logs into one file; `systemctl status` describes each unit above its lines.
_HEADING = lazy_compile(
    r"\n(?:(?:==> |# (?:(?:/usr)?/bin/cat |cat )?)(?P<path>/\S+)|==> |\$ |#==\[|\S (?P<unit>\S+\.(?:service|mount|socket|timer))\b)"
)
_TRACE_HEADING = lazy_compile(r"\n==> (?P<path>/\S+)")
_SYSTEM_LOG = lazy_compile(r"(?:syslog|messages|journal|secure|(?:kern|daemon|auth|sudo)\.log|\.service)[^/]*$")
_UNIT_STATE = lazy_compile(r" +[A-Z][\w ]+: ")  # "Active: failed since ..."
_TIME_FIELD = lazy_compile(r'(?:"(?:ts?|time|@?timestamp|\$date)": ?| (?:ts|time)=)"?(\d[^",}]{8,40})')  # JSON, logfmt


class LogSpan(NamedTuple):
    """Consecutive lines of one log, in a file that may hold several."""

    numbers: range
    origin: str | None  # the path or the unit that its heading names


class Trace(NamedTuple):
    """A section that is the trace of a vendor's product."""

    path: str
    time_of: Callable[[int], int | None]  # of the entry that begins in a line
    entry_of: Callable[[Sequence[str]], tuple[str, str | None]]  # the text and the level in some lines


class _KeptTimes(dict[int, int | None]):
    """The times of the lines that were dated last, by their numbers.  Any other line is dated when it is asked for."""

    def __init__(self, time_in_line: Callable[[int], int | None]) -> None:
        self._time_in_line = time_in_line

    def __missing__(self, number: int) -> int | None:
        time_us = self._time_in_line(number)
        self.keep([number], [time_us])
        return time_us

    def keep(self, numbers: Sequence[int], times: Sequence[int | None]) -> None:
        """Remember the `times` of the lines `numbers`."""
        if len(self) >= _MAX_KEPT_TIMES:
            self.clear()
        self.update(zip(numbers, times, strict=True))


class LineTimes:
    """The times of the lines of one file."""

    def __init__(self, file: TextFile, events: Sequence[tuple[int, int]], zone: tzinfo, end_us: int) -> None:
        """`events` are lines and their times, in order; a file without any is in `zone`, and ends by about `end_us`."""
        self.file, self._events, self._zone, self._end_us = file, events, zone, end_us
        self.shift_us = 0  # corrects the skew of its node's clock
        self._kept_times = _KeptTimes(self._time_in_line)
        self.written_time: Callable[[int], int | None] = self._kept_times.__getitem__
        self._edge_time = lru_cache(maxsize=4096)(self._first_time)
        self.is_of_one_service = lru_cache(maxsize=1024)(self._is_of_one_service)
        self._zone_at = lru_cache(maxsize=256)(self._zone_of_event)
        self._hour_at = lru_cache(maxsize=256)(self._hour_near_event)
        self._event_lines = [number for number, _ in events]
        self._may_hold_traces = may_hold_traces(file.name)
        self._trace_in = cache(self._open_trace)
        self.writer_of_trace: Callable[[str, int], str | None] = lambda _path, _time_us: file.node
        self.node_of_host: dict[str | None, str] = {}

    @cached_property
    def has_dated_lines(self) -> bool:
        """Whether a quarter of the first lines, and more than one, begin with a date and a time."""
        numbers = range(1, min(self.file.length, _SAMPLE_LINES) + 1)
        heads = [_head(self.file.line(number)) for number in numbers]
        stamps = (stamp_of(head) for head in heads if "<" not in head[: _HEAD_LENGTH // 2])
        dated = sum(1 for stamp in stamps if stamp and stamp.day)
        return dated > 1 and dated * 4 >= len(heads)

    @property
    def ends_with_time(self) -> bool:
        """Whether one of the last lines has a time."""
        return self._first_time(range(self.file.length, 0, -1)) is not None

    @cached_property
    def sections(self) -> list[LogSpan]:
        """The parts of the file between its headings, and between the gaps in its pages."""
        pages = self.file.pages
        begins: dict[int, str | None] = {page.first: None for page in pages[:1]}
        gaps = {one.numbers.stop: other.first for one, other in pairwise(pages) if one.numbers.stop < other.first}
        begins |= dict.fromkeys((*gaps, *gaps.values()))
        if not place_of(self.file.name) and (len(pages) <= _FEW_PAGES or self._may_hold_traces):
            for page in pages:
                begins.update(_headings_in(page, self.file.name))
        bounds = pairwise([*sorted(begins), self.file.length + 1])
        return [LogSpan(range(first, end), begins[first]) for first, end in bounds if first not in gaps]

    def sections_in(self, period: Window) -> list[LogSpan]:
        """Return the sections that may have lines of a period.  A large compressed log leaves thousands of excerpts."""
        if self._may_hold_traces or min(len(self.sections), len(self.file.pages)) <= _FEW_PAGES:
            return self.sections
        return [section for section, span in self._dated_sections if span is None or overlaps(span, period)]

    @cached_property
    def _dated_sections(self) -> list[tuple[LogSpan, tuple[int, int] | None]]:
        return [(section, self.span_of(section.numbers, LINES_OUT_OF_ORDER)) for section in self.sections]

    def section_at(self, number: int) -> LogSpan:
        """Return the section that has a line."""
        if len(self.sections) == 1:
            return self.sections[0]
        return self.sections[bisect_right(self._section_starts, number) - 1]

    @cached_property
    def _section_starts(self) -> list[int]:
        return [section.numbers.start for section in self.sections]

    def trace_at(self, number: int) -> Trace | None:
        """Return the vendor's trace that has a line, if it is in one."""
        if not self._may_hold_traces or not self.sections:
            return None
        return self._trace_in(self.section_at(number))

    def _open_trace(self, section: LogSpan) -> Trace | None:
        path = section.origin or self.file.name
        place = place_of(path)
        if place is None:
            return None
        times = TraceTimes(self.file, section.numbers, place.product, self._zone)
        return Trace(path, times.time_of, partial(entry_of, place.product))

    def _is_of_one_service(self, number: int) -> bool:
        """Say whether a line is in a log of one service, rather than in a system log or an excerpt from one."""
        if self.trace_at(number):
            return True
        origin = self.section_at(number).origin
        if origin and self.file.name.endswith(SERVICE_LOGS_FILE):
            return origin.startswith("/")
        return not self._events and not _SYSTEM_LOG.search(origin or self.file.name)

    def time_of_line(self, number: int) -> int | None:
        """Return the time of a line, or of the line that it continues."""
        return self._first_time(range(number, self.section_at(number).numbers.start - 1, -1))

    def span_of(self, numbers: range, disorder_us: int) -> tuple[int, int] | None:
        """Return the times between which some lines were written; None if their ends are undated or out of order."""
        first_us, last_us = self._edge_time(numbers), self._edge_time(numbers[::-1])
        if first_us is None or last_us is None or first_us > last_us + disorder_us:
            return None
        return first_us - disorder_us, last_us + disorder_us

    def pages(self, period: Window) -> Iterator[TextPage]:
        """Yield the pages that may have lines of a period."""
        for page in self.file.pages:
            span = self.span_of(page.numbers, LINES_OUT_OF_ORDER) if len(self.file.pages) > _FEW_PAGES else None
            if span is None or overlaps(span, period):
                yield page

    def _first_time(self, numbers: range) -> int | None:
        return next(filter(None, map(self.written_time, numbers[: MAX_CONTINUATION_LINES + 1])), None)

    def written_times(self, numbers: range) -> list[int | None]:
        """Return `written_time` of each of the lines `numbers`, in a third of the time that they take one by one."""
        if not self._may_hold_traces and not all(map(self._kept_times.__contains__, numbers)):
            self._kept_times.keep(numbers, self._times_in(self.file.lines(numbers), numbers.start))
        return list(map(self.written_time, numbers))

    def _time_in_line(self, number: int) -> int | None:
        """Return the time that stands in the line `number`; in a trace, it may stand above the line."""
        if self._may_hold_traces and (trace := self.trace_at(number)):
            time_us = trace.time_of(number)
            return time_us and time_us + self.shift_us
        return self._times_in([self.file.line(number)], number)[0]

    def _times_in(self, lines: Sequence[str], first: int) -> list[int | None]:
        """Return the time that stands in each of `lines`, which begin with the line `first`."""
        begin, end = bisect_left(self._event_lines, first), bisect_left(self._event_lines, first + len(lines))
        second_of_event = {number: time_us // SECOND for number, time_us in self._events[begin:end]}
        times: list[int | None] = []
        known_second, event_s, second_us = None, None, None
        for number, line in enumerate(lines, first):
            clock = _SYSLOG_TIME.match(line, 0, _HEAD_LENGTH) or _clock_in(line)
            if clock is None:
                epoch = _EPOCH.match(_head(line))
                times.append(round(float(epoch[1]) * SECOND) + self.shift_us if epoch else None)
                known_second = None
                continue
            # A second is dated once, unless an event of another time brings another zone or year.
            second = clock.string[: clock.end("second")], clock["zone"]
            if second != known_second or second_of_event.get(number, event_s) != event_s:
                known_second, event_s = second, second_of_event.get(number)
                second_us = self._begin_of_second(clock, number)
            times.append(second_us and second_us + _fraction_us(clock["fraction"]))
        return times

    def _begin_of_second(self, clock: re.Match[str], number: int) -> int | None:
        """Return when the second began that `clock` has found in the line `number`."""
        hour, minute, second, _, written_zone = clock.groups("")
        date = clock.string[: clock.start("hour")]
        hour_us = self._hour_at(date, hour, written_zone, bisect_right(self._event_lines, number))
        return hour_us and hour_us + (int(minute) * 60 + int(second)) * SECOND + self.shift_us

    def _hour_near_event(self, date: str, hour: str, written_zone: str, earlier_events: int) -> int | None:
        """Return when the hour of a line began, which has so many events up to it."""
        if self._events:
            event = self._events[max(earlier_events - 1, 0)]
            near_us, zone = event[1], _zone_named(written_zone) or self._zone_at(event)
        else:
            near_us = self._end_us - (_BACK_FOR_YEAR if len(date) > 1 else _BACK_FOR_DAY)
            zone = _zone_named(written_zone) or self._zone
        return _begin_of_hour(date, hour, zone, near_us - near_us % HOUR)

    def _zone_of_event(self, event: tuple[int, int]) -> tzinfo:
        """Return the zone in which the line of an event is written."""
        number, time_us = event
        if number > self.file.length:
            return self._zone
        head, time_s = _head(self.file.line_of_event(number)), time_us // SECOND
        if (clock := _SYSLOG_TIME.match(head)) and not head.startswith(":", clock.end("second")):
            head = head[: clock.end("second")]  # the same for all events of a second
            past_hour_s = int(clock["minute"]) * 60 + int(clock["second"])
            if (time_s - past_hour_s) * SECOND % ZONE_STEP == 0:  # and of an hour, unless the clock was corrected
                head, time_s = f"{head[: clock.end('hour')]}:00:00", time_s - past_hour_s
        return _zone_of_head(head, time_s) or self._zone


@lru_cache(maxsize=1024)
def _zone_of_head(head: str, time_s: int) -> timezone | None:
    """Return the zone in which the head of a line shows a known time."""
    stamp = stamp_of(head)
    if stamp is None:
        return None
    step_s = ZONE_STEP // SECOND
    ahead_s = round((stamp.second - time_s % DAY_S) / step_s) * step_s % DAY_S
    local_time = instant((time_s + ahead_s) * SECOND)
    is_behind_utc = stamp.day != (local_time.month, local_time.day) if stamp.day else ahead_s > DAY_S // 2
    return timezone(timedelta(seconds=ahead_s - DAY_S if is_behind_utc and ahead_s else ahead_s))


def overlaps(span: tuple[int, int], period: Window) -> bool:
    """Return whether `span` overlaps `period`."""
    return (period.begin_us or span[0]) <= span[1] and span[0] <= (period.end_us or span[1])


def _headings_in(page: TextPage, file: str) -> Iterator[tuple[int, str | None]]:
    headings = _TRACE_HEADING if file.endswith(TRACES_FILE) else _HEADING
    text, number, position = "\n" + page.text().decode("utf-8", "replace"), page.first, 0
    for heading in headings.finditer(text):
        number += text.count("\n", position, heading.start())
        position = heading.start()
        yield number, heading["path"] or heading["unit"]


@lru_cache(maxsize=64)
def _zone_named(text: str) -> timezone | None:
    if not text:
        return None
    if text.isalpha():
        return UTC
    offset = timedelta(hours=int(text[1:3]), minutes=int(text[-2:]))
    return timezone(-offset if text[0] == "-" else offset)


@lru_cache(maxsize=1024)
def _begin_of_hour(date: str, hour: str, zone: tzinfo, near_us: int) -> int | None:
    """Return when the hour of a line began; `date` is all that stands before it."""
    stamp, year = stamp_of(f"{date}{hour}:00:00"), _YEAR.search(date)
    if stamp is None or (stamp.day is None and len(date) > 1) or date.startswith(("-- ", "$ ", "==> ")):
        return None
    return _completed_time(stamp, int(year[1] or year[2]) if year else None, instant(near_us).astimezone(zone))


def _clock_in(line: str) -> re.Match[str] | None:
    """Find the time of day anywhere in the head of `line`, unless that begins with the seconds since 1970."""
    head = _head(line)
    is_state_of_unit = head.startswith(" ") and _UNIT_STATE.match(head)
    return None if is_state_of_unit or _EPOCH.match(head) else _TIME_WITH_ZONE.search(head)


@lru_cache(maxsize=1024)  # most logs have milliseconds
def _fraction_us(digits: str | None) -> int:
    return int(digits.ljust(6, "0")) if digits else 0


def _head(line: str) -> str:
    if line.startswith(("{", "level=")) and (field := _TIME_FIELD.search(line)):
        return f"{field[1]} "
    head = line[:_HEAD_LENGTH]
    return _WEB_SERVER_DATE.sub(r"\1 ", head) if "/" in head else head


def _completed_time(stamp: PartialTimestamp, year: int | None, near: datetime) -> int | None:
    """Complete a timestamp with the year or day that puts it closest to `near`; None if the date does not exist."""
    midnight = near.replace(hour=0, minute=0, second=0, microsecond=0)
    days = [] if stamp.day else [midnight + timedelta(days=step) for step in (-1, 0, 1)]
    for candidate_year in [year] if year else (near.year - 1, near.year, near.year + 1):
        try:
            if stamp.day:
                days.append(midnight.replace(candidate_year, *stamp.day))
        except ValueError:
            continue
    moments = (day + timedelta(seconds=stamp.second) for day in days)
    moment = min(moments, key=lambda moment: abs(moment - near), default=None)
    return None if moment is None else microseconds(moment)
