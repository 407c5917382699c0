"""Finds the compressed logs that lie outside a time window, so that they need not be unpacked.

A compressed log cannot be read from its middle.  But where logs were rotated, the next one begins where this one ends.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile
from typing import NamedTuple

from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_tolerances import AROUND_WINDOW, LINES_OUT_OF_ORDER, MAX_ZONE_OFFSET
from ha_report.common.times import DAY, SECOND, instant, microseconds
from ha_report.files.rotation import unrotated
from parsers.logs.timestamps_and_year_rollover import LineTime, timed_lines
from parsers.logs.window import ReadWindow
from parsers.text.plain_text import without_terminal_codes

_LONGEST_LOG_WITHOUT_YEARS = 300 * DAY  # a longer one may meet the same days of another year
_YEAR = 366 * 86_400 * SECOND


class LogHead(NamedTuple):
    """What is known of a log before it is read."""

    number: int
    folder: tuple[str, ...]
    name: str
    text: str  # its first lines
    modified_us: int
    compressed: bool


def logs_outside(heads: Sequence[LogHead], window: ReadWindow) -> set[int]:
    """Return the numbers of the compressed logs that lie outside the window."""
    groups: dict[tuple[tuple[str, ...], str], list[LogHead]] = defaultdict(list)
    for head in heads:
        groups[head.folder, unrotated(head.name)].append(head)
    return {*_outside_in_group(group, window) for group in groups.values()}


def remove_overlap(files: Sequence[list[Event]]) -> set[Source]:
    """Remove the events that an older file of the same rotated log also has; return their source lines.

    logrotate's copytruncate leaves such lines, and so does a copy from before the rotation.
    """
    spans = [(times[0], times[-1], events) for events in files if (times := [e.time_us for e in events if e.time_us])]
    spans.sort(key=lambda span: (span[0], span[1]))
    duplicates: set[Source] = set()
    end_us, older_events = 0, list[Event]()
    for begin_us, last_us, newer_events in spans:
        if begin_us <= end_us:
            duplicates.update(_remove_shared(older_events, newer_events, begin_us, end_us))
        end_us = max(end_us, last_us)
        older_events += newer_events
    return duplicates


def _remove_shared(
    older_events: list[Event], newer_events: list[Event], begin_us: int, end_us: int
) -> Iterator[Source]:
    """Remove the events that `older_events` also has in this period from `newer_events`, and yield their source lines."""
    tail = takewhile(lambda event: (event.time_us or begin_us) >= begin_us - LINES_OUT_OF_ORDER, reversed(older_events))
    shared, kept = Counter(map(_event_key, tail)), []
    for event in newer_events:
        if event.time_us and event.time_us <= end_us and shared[_event_key(event)] > 0:
            shared[_event_key(event)] -= 1
            yield Source(event.file, event.line)
        else:
            kept.append(event)
    newer_events[:] = kept


def remove_quoted(outputs: Sequence[list[Event]], logs: Sequence[list[Event]]) -> set[Source]:
    """Remove from the outputs of commands, such as `systemctl status`, the events that a log has, too; return their lines."""
    texts = {event.text for events in outputs for event in events}
    logged = {_key_by_second(event) for events in logs if texts for event in events if event.text in texts}
    quoted: set[Source] = set()
    for events in outputs:
        quoted.update(Source(event.file, event.line) for event in events if _key_by_second(event) in logged)
        events[:] = [event for event in events if _key_by_second(event) not in logged]
        logged.update(map(_key_by_second, events))
    return quoted


def _key_by_second(event: Event) -> tuple[object, ...]:
    return event.time_us and event.time_us // SECOND, event.writer, event.text


def _event_key(event: Event) -> tuple[object, ...]:
    return event.time_us, event.writer, event.program, event.pid, event.text


def _outside_in_group(group: list[LogHead], window: ReadWindow) -> Iterator[int]:
    """Yield the numbers of a log's compressed files outside the window; each file ends where the next begins."""
    first_times = [(head, moment) for head in group if (moment := first_time(head.text)) is not None]
    if len({moment.dated for _, moment in first_times}) > 1 or len({head.modified_us for head, _ in first_times}) < len(
        first_times
    ):
        return  # their order is not certain
    first_times.sort(key=lambda begin: begin[1].time_us if begin[1].dated else begin[0].modified_us)
    for (head, first), (_, next_first) in pairwise(first_times):
        if head.compressed and not _may_overlap(first, next_first, window, first_times[-1][0].modified_us):
            yield head.number


def first_time(text: str) -> LineTime | None:
    """Return the time of the first line that has one."""
    return next((moment for _, _, moment, _ in timed_lines(map(without_terminal_codes, text.split("\n")[:-1]))), None)


def _may_overlap(first: LineTime, last: LineTime, window: ReadWindow, latest_us: int) -> bool:
    """Return whether lines from `first` to `last` may lie in the window; without a year, in any year."""
    slack = AROUND_WINDOW if first.absolute else AROUND_WINDOW + MAX_ZONE_OFFSET
    begin, end = first.time_us - slack, last.time_us + slack
    if first.dated:
        return (window.end_us is None or begin <= window.end_us) and (window.begin_us is None or window.begin_us <= end)
    if window.begin_us is None:
        return True
    log_length = (last.time_us - first.time_us) % _YEAR + 2 * slack
    window_length = (window.end_us or latest_us) - window.begin_us
    if log_length > _LONGEST_LOG_WITHOUT_YEARS or not 0 <= window_length <= _LONGEST_LOG_WITHOUT_YEARS:
        return True
    window_begin = _in_base_year(window.begin_us)
    return (window_begin - begin) % _YEAR <= log_length or (begin - window_begin) % _YEAR <= window_length


def _in_base_year(time_us: int) -> int:
    """Return the same day and time in 2000, the year in which parsers.logs.timestamps_and_year_rollover counts lines without a year."""
    return microseconds(instant(time_us).replace(year=2000))
