"""Finds the logs among the inputs, and opens each when it is first needed."""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection
from datetime import UTC, datetime
from functools import cache, partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.model.core import Event, InputFile
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_tolerances import AROUND_WINDOW
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.files.service_log_paths import SERVICE_LOG_PATHS
from ha_report.files.vendor_traces import is_vendor_trace, may_hold_traces
from ha_report.logs.lines.prose import is_file_of_notes
from ha_report.logs.reader.input_texts import readable_inputs, text_of, too_large_to_unpack
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE, LineTimes, overlaps
from ha_report.logs.reader.text_file import (
    TextFile,
)

_KNOWN_LOG_PATH = lazy_compile("|".join(row.regex for row in SERVICE_LOG_PATHS if "/" in row.regex))
_KNOWN_LOG_NAME = lazy_compile("|".join(row.regex for row in SERVICE_LOG_PATHS if "/" not in row.regex))
_NAME_OF_A_LOG = lazy_compile(r"/(?:logs?|trace)/|(?:log|\.out|\.err|\.trc)(?:[.-]\d+)*(?:\.\w{2,3})?$")


class InputLog(NamedTuple):
    """A log that may not be open yet."""

    name: str
    open: Callable[[], LineTimes]
    writers: frozenset[str | None] = frozenset()  # empty: any node may have written to it
    span: tuple[int, int] | None = None  # None: it may have lines of any time
    is_partial: bool = False  # only the lines around its events are at hand
    is_of_services: bool = False  # a known service's own log, or the collector's excerpts of such logs
    is_pasted: bool = False  # no collector fetched it

    @classmethod
    def of(cls, times: LineTimes) -> InputLog:
        """Return a log that is open already."""
        return cls(times.file.name, lambda: times)

    def covers(self, period: Window, nodes: Collection[str]) -> bool:
        """Say whether it may have lines of a period and of one of `nodes`; none means any."""
        if nodes and self.writers and self.writers.isdisjoint(nodes):
            return False
        return self.span is None or overlaps(self.span, period)


@per_cluster
def input_logs(data: ClusterData) -> list[InputLog]:
    """Return the inputs that are logs, also those of programs that ha-report does not know."""
    logs = []
    for entry, _ in readable_inputs(data):
        if is_file_of_notes(entry.path) and not entry.events:
            continue
        is_of_service = _may_be_service_log(entry.path)
        if is_known_log(entry) or is_of_service or _NAME_OF_A_LOG.search(entry.path):
            log = _input_log(data, entry)._replace(is_pasted=entry.path not in data.collected)
            if is_known_log(entry) or log.open().has_dated_lines or (is_of_service and log.open().ends_with_time):
                logs.append(log)
    return logs


def job_lists(data: ClusterData) -> list[InputLog]:
    """Return cron's own logs, and the collector's lists of jobs, whose lines are shortened copies."""
    return [
        _input_log(data, entry)
        for entry, _ in readable_inputs(data)
        if entry.format == "system-jobs" or entry.path.rpartition("/")[2] in ("cron", "cron.log")
    ]


def _input_log(data: ClusterData, entry: InputFile) -> InputLog:
    is_packed, is_partial = data.quotes.is_compressed(entry.path), entry.path in too_large_to_unpack(data)
    writers = {entry.node, *(event.writer for event in _events_by_file(data)[entry.path])}
    if is_vendor_trace(entry.path):
        writers.clear()  # its storage may be shared
    return InputLog(
        name=entry.path,
        open=cache(lambda: line_times_of(data, text_of(data, entry.path), entry.path)),
        writers=frozenset(filter(None, writers)),
        span=_span_of(entry) if is_packed else None,
        is_partial=is_partial,
        is_of_services=_may_be_service_log(entry.path),
    )


def _may_be_service_log(file: str) -> bool:
    """Say whether a file can be a service's log, by the end of its path: a bundle may be named after the service, too."""
    name = file.rpartition("/log/" if "/log/" in file else "/")[2]
    return file.endswith(SERVICE_LOGS_FILE) or bool(_KNOWN_LOG_PATH.search(file) or _KNOWN_LOG_NAME.search(name))


def is_known_log(entry: InputFile) -> bool:
    """Say whether the parsers have dated a file's lines, or the collector has put logs into it."""
    return (entry.is_log and entry.first_time_us is not None) or may_hold_traces(entry.path)


def line_times_of(data: ClusterData, file: TextFile, name: str) -> LineTimes:
    """Return the times of the lines in a text of the input `name`."""
    events = [(event.line, event.time_us) for event in _events_by_file(data)[name] if event.time_us is not None]
    times = LineTimes(file, sorted(events), data.zone, end_of_logs(data))
    times.shift_us = data.clock_shifts.get(file.node or "", 0)
    times.writer_of_trace = partial(data.writer_of_trace, data, file.node)
    times.node_of_host = _nodes_by_host(data, file, name)
    return times


def _nodes_by_host(data: ClusterData, file: TextFile, name: str) -> dict[str | None, str]:
    """Return the node behind each host name in a log's events.  The two names need not resemble each other."""
    length = file.length
    lines = {event.writer: event.line for event in _events_by_file(data)[name] if 0 < event.line <= length}
    hosts = {
        node: data.fields_of(file.line_of_event(line)[:MAX_QUOTE_LENGTH]).node for node, line in lines.items() if node
    }
    counts = Counter(hosts.values())
    return {host: node for node, host in hosts.items() if host and counts[host] == 1}


def end_of_logs(data: ClusterData) -> int:
    """Return the last time in the files; the present if they have none."""
    return data.window_us[1] or microseconds(datetime.now(UTC))


@per_cluster
def _events_by_file(data: ClusterData) -> defaultdict[str, list[Event]]:
    events = defaultdict(list)
    for event in data.event_rows:
        events[event.file].append(event)
    return events


def _span_of(entry: InputFile) -> tuple[int, int] | None:
    if entry.first_time_us is None or entry.last_time_us is None:
        return None
    return entry.first_time_us - AROUND_WINDOW, entry.last_time_us + AROUND_WINDOW
