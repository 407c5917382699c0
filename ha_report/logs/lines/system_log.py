"""Finds lines of the kernel, systemd, services and other programs that are near a failure in the system log.

The parsers make no events of such lines, so they are read from the log around the nearest event.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import has_time, time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence, InputFile, Source
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.departures import departures
from ha_report.cluster.nodes.node_system import denials_near
from ha_report.cluster.operations.failed_and_healthy_periods import good_periods, period_of
from ha_report.cluster.operations.folded_failures import failures
from ha_report.logs.lines.quotes import NEARBY_LINES
from ha_report.logs.lines.timestamps import DAY_S, are_days_apart, second_of_day_in
from ha_report.times import SECOND
from ha_report.troubles.model import TimeRange

_MAX_PREFETCHED_RANGES = 2000
_LOOK_BACK_LINES, _SHORT_LOOK_BACK_LINES = 3000, 300
_MAX_QUOTE_LENGTH = 160  # characters of a line that a sentence quotes
_NEARBY_S = 30  # between lines that belong together
_SYSTEM_LOG_FORMATS = ("syslog", "journal")
_SYSTEM_LOG_NAMES = ("syslog", "messages", "ha-log", "journal", "kern", "daemon.log")


def system_lines(data: ClusterData, node: str | None, time_us: int | None, pattern: re.Pattern[str]) -> list[Evidence]:
    """Return the matching lines near `time_us` in the system logs of `node`."""
    by_text: dict[str, Evidence] = {}
    for anchor in _nearest_event_sources(data, node, time_us):
        for line in _matching_lines_near(data, anchor, pattern):
            by_text.setdefault(line.text, line)
    return [*by_text.values(), *(line for line in denials_near(data, node, time_us) if pattern.search(line.text))]


def lines_between(data: ClusterData, node: str | None, begin_us: int, end_us: int) -> list[tuple[int, Evidence]]:
    """Return the lines of a period in the system logs of `node`, each with its time in whole seconds.

    For a busy log, only the lines near the start, the middle and the end of the period are returned.
    """
    events = dict.fromkeys(
        event for moment_us in _begin_middle_end(begin_us, end_us) for event in _events_near(data, node, moment_us)
    )
    seconds = range(begin_us // SECOND, end_us // SECOND + 1)
    time_by_line = {line: time_us for event in events for line, time_us in _timed_lines_around(data, event, seconds)}
    return [(time_us, line) for line, time_us in sorted(time_by_line.items())]


def _timed_lines_around(data: ClusterData, event: TimedEvent, seconds: range) -> Iterator[tuple[Evidence, int]]:
    """Yield the lines around an event that were written within `seconds`, each with its time."""
    anchor = Source(event.file, event.line)
    text = _text_at(data, anchor)
    if (event_time_of_day := second_of_day_in(text)) is None:
        return
    event_s = event.time_us // SECOND
    searched = range(min(event_s, seconds.start), max(event_s + 1, seconds.stop))

    def second_of(line: Evidence) -> int | None:
        time_of_day = second_of_day_in(line.text)
        if time_of_day is None:
            return None
        return event_s + (time_of_day - event_time_of_day + DAY_S // 2) % DAY_S - DAY_S // 2

    for line in data.quotes.around(
        anchor, NEARBY_LINES, NEARBY_LINES, lambda line: (second_of(line) or event_s) in searched
    ):
        if (second := second_of(line)) is not None and second in seconds and not are_days_apart(text, line.text):
            yield line, second * SECOND


def hosts_near(data: ClusterData, node: str | None, period: TimeRange) -> set[str | None]:
    """Return the host names that a node uses in its system logs in a period; other hosts may log there, too."""
    anchors = (
        anchor for moment_us in _begin_middle_end(*period) for anchor in _nearest_event_sources(data, node, moment_us)
    )
    return {None, node, *(data.fields_of(data.quotes.evidence(anchor).text).node for anchor in anchors)}


def _begin_middle_end(begin_us: int, end_us: int) -> tuple[int, ...]:
    return begin_us, (begin_us + end_us) // 2, end_us


def _nearest_event_sources(data: ClusterData, node: str | None, time_us: int | None) -> Iterator[Source]:
    return (Source(event.file, event.line) for event in _events_near(data, node, time_us))


def _events_near(data: ClusterData, node: str | None, time_us: int | None) -> Iterator[TimedEvent]:
    """Yield for each system log of `node` the event nearest to `time_us`."""
    if time_us is None or node is None:
        return
    for events in _system_log_events(data).get(node, {}).values():
        index = bisect_left(events, time_us, key=time_or_end)
        nearest = min(events[max(index - 1, 0) : index + 1], key=lambda event: abs(event.time_us - time_us))
        if abs(nearest.time_us - time_us) <= _NEARBY_S * SECOND:
            yield nearest


@per_cluster
def _system_log_events(data: ClusterData) -> dict[str | None, dict[str, list[TimedEvent]]]:
    """Return the timed events of each node in each system log, in order."""
    system_logs = {file.path for file in data.inputs if _is_system_log(file)}
    timed = (event for event in data.event_rows if event.file in system_logs and has_time(event))
    by_node = grouped(timed, lambda event: event.writer)
    return {node: grouped(events, lambda event: event.file) for node, events in by_node.items()}


def _is_system_log(file: InputFile) -> bool:
    """Say whether all programs write to a log: by its format, or by its usual name."""
    if file.format and file.format.startswith(_SYSTEM_LOG_FORMATS):
        return True
    return any(name in file.path.rsplit("/", 1)[-1] for name in _SYSTEM_LOG_NAMES)


def _matching_lines_near(data: ClusterData, anchor: Source, pattern: re.Pattern[str]) -> Iterator[Evidence]:
    """Yield the matching lines around `anchor` from nearly the same time."""
    text = _text_at(data, anchor)
    begin = second_of_day_in(text)
    for line in data.quotes.matching(anchor, NEARBY_LINES, pattern):
        now = second_of_day_in(line.text)
        is_near = begin is not None and now is not None and min(abs(now - begin), DAY_S - abs(now - begin)) <= _NEARBY_S
        if is_near and not are_days_apart(text, line.text):
            yield line


def _text_at(data: ClusterData, anchor: Source) -> str:
    """Return the text of the line at `anchor`, prefetching its surroundings if the log is compressed."""
    if data.quotes.ranges_needing_full_read(anchor.file, [_range_around(anchor)]):
        _read_ahead(data)
    return data.quotes.evidence(anchor).text


def _range_around(anchor: Source) -> tuple[int, int]:
    return max(anchor.line - NEARBY_LINES, 1), anchor.line + NEARBY_LINES


@per_cluster
def _read_ahead(data: ClusterData) -> None:
    """Read all lines that may be needed from each compressed log in one pass, as it can be read only from its beginning."""
    moments: list[tuple[str | None, int | None]] = [
        (departure.node, departure.time_us) for departure in departures(data)
    ]
    moments += [(failure.node, failure.time_us) for failure in failures(data)]
    for failure in failures(data):
        for node, period in ((failure.node, period_of(data, failure)), *good_periods(data, failure)):
            if period:
                moments += [(node, time_us) for time_us in _begin_middle_end(*period)]
    anchors = [*dict.fromkeys(anchor for moment in moments for anchor in _nearest_event_sources(data, *moment))][
        :_MAX_PREFETCHED_RANGES
    ]
    for file, sources in grouped(anchors, lambda anchor: anchor.file).items():
        data.quotes.read_ahead(
            file, [part for source in sources for part in (_range_around(source), (source.line, source.line))]
        )


def without_header(line: Evidence) -> str:
    """Return a log line without its header."""
    return re.sub(r"^.*?\d\d:\d\d:\d\d\S*\s+\S+\s+", "", line.text).strip().rstrip(".")[:_MAX_QUOTE_LENGTH]


def lines_up_to(
    data: ClusterData, node: str | None, end_us: int, since_us: int = 0, wanted: Callable[[str], object] = bool
) -> list[tuple[int, Evidence]]:
    """Return the `wanted` among the last lines of `node`'s system logs up to a time, in order, with times in whole seconds."""
    timed_lines = []
    for event in _events_near(data, node, end_us):
        line_range = max(event.line - _LOOK_BACK_LINES, 1), event.line
        text = _text_at(data, Source(event.file, event.line))
        event_time_of_day, event_s = second_of_day_in(text), event.time_us // SECOND
        if event_time_of_day is None or (
            line_range[0] > 1 and data.quotes.ranges_needing_full_read(event.file, [line_range])
        ):
            continue
        for line in _last_lines(data, event.file, line_range, event_time_of_day, event_s - since_us // SECOND):
            time_of_day = second_of_day_in(line.text) if wanted(line.text) else None
            if time_of_day is not None and not are_days_apart(text, line.text):
                timed_lines.append(((event_s - (event_time_of_day - time_of_day) % DAY_S) * SECOND, line))
    return sorted(timed_line for timed_line in timed_lines if end_us - DAY_S // 2 * SECOND < timed_line[0] <= end_us)


def _last_lines(
    data: ClusterData, file: str, line_range: tuple[int, int], time_of_day: int, length_s: int
) -> list[Evidence]:
    """Return a range of lines, or only its end if that covers the `length_s` seconds up to a time of day."""
    first, last = line_range
    if length_s < DAY_S and not data.quotes.is_compressed(file):
        lines = data.quotes.line_range(file, max(first, last - _SHORT_LOOK_BACK_LINES), last)
        begin = second_of_day_in(lines[0].text) if lines else None
        if begin is not None and length_s < (time_of_day - begin) % DAY_S < DAY_S // 2:
            return lines
    return data.quotes.line_range(file, first, last)
