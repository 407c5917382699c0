"""Finds log lines that collectors caused or added, and that are not part of the incident.

tools/report.collector.in of Pacemaker logs a marker; a bundle of 1.1.19 shows a second pacemakerd after it.
"""

from bisect import bisect_left, bisect_right, insort
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from contextlib import suppress
from datetime import datetime
from itertools import islice
from pathlib import Path

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.event_lookups import SYSTEM_PROGRAMS
from ha_report.cluster.model.core import Event, InputFile, OcfRc, Source
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE

# Commands that print messages of the incident, often without a time.
_MESSAGE_COMMAND = lazy_compile(rb"dmesg|journalctl|blackbox|crm_verify|crm_mon|crm status|dlm_tool")
_MARKER_KIND = "gathering-began"
# Errors of a pacemakerd that is started while another one runs, or while corosync is stopped.
_PACEMAKERD_START_ERROR = lazy_compile(r"is already active|cmap connection setup failed|Cluster Configuration Database")


def command_output_lines(lines: Collection[int], path: Path) -> set[int]:
    """Return which of `lines` in a supportconfig file are command output rather than log messages."""
    output_lines, heading, is_output = set(), b"", False
    with suppress(*DECOMPRESSION_ERRORS), open_decompressed(path) as stream:
        for number, line in enumerate(islice(stream, max(lines, default=0)), start=1):
            if line.startswith(b"#==["):
                heading = line
            elif heading:
                heading, is_output = b"", b"Command" in heading and not _MESSAGE_COMMAND.search(line)
            elif is_output and number in lines:
                output_lines.add(number)
    return output_lines


def drop_crm_report_events(readings: Readings) -> None:
    """Remove the marker that crm_report logs, and the errors of the pacemakerd that it then runs."""
    markers = [event for event in readings.events if event.kind == _MARKER_KIND]
    if not markers:
        return
    marker_times: dict[str | None, list[int]] = defaultdict(list)
    for marker in markers:
        if marker.time_us is not None:
            insort(marker_times[marker.writer], marker.time_us)
    noise = {
        event
        for event in readings.events
        if event.kind == _MARKER_KIND or _follows_marker(marker_times[event.writer], event)
    }
    _drop(readings, noise)


def drop_events_before_window(readings: Readings, asked_begins: Collection[datetime]) -> None:
    """Remove the lines on resources and peers from before a bundle's window, which only the tails of earlier boots have.

    A tail is collected to show how its machine went down.  Of any older incident, it has only one node's fragments.
    """
    logs = [entry for entry in readings.inputs if entry.is_log and entry.path in readings.collected]
    tails = {entry.path for entry in logs if entry.path.endswith("boot_ends.txt")}
    windowed = [entry for entry in logs if entry.path not in tails and not entry.path.endswith(SERVICE_LOGS_FILE)]
    begin_us = _window_begin_us(readings, windowed, asked_begins) if tails else None
    if begin_us is None:
        return
    early = [event for event in readings.events if event.file in tails and event.time_us and event.time_us < begin_us]
    noise = {event for event in early if event.resource or event.node not in (None, event.writer)}
    noise -= _starts_of_lasting_runs(early)
    sources = {Source(event.file, event.line) for event in noise}
    readings.records = [record for record in readings.records if record.source not in sources]
    _drop(readings, noise)


def _window_begin_us(readings: Readings, logs: list[InputFile], asked_begins: Collection[datetime]) -> int | None:
    """Return from when the logs tell of the cluster.  Before the period of the manifests, only its own lines show that."""
    first_us = min((entry.first_time_us for entry in logs if entry.first_time_us), default=None)
    asked_us = min(map(microseconds, asked_begins), default=None)
    if first_us is None or asked_us is None or asked_us <= first_us:
        return first_us
    paths = {entry.path for entry in logs}
    events = (event for event in readings.events if event.file in paths and event.program not in SYSTEM_PROGRAMS)
    has_earlier_events = any(event.time_us and event.time_us < asked_us for event in events)
    return first_us if has_earlier_events else asked_us


def _starts_of_lasting_runs(events: Iterable[Event]) -> set[Event]:
    """Return the results that show what was still running after `events`, and in which role."""
    runs: dict[tuple[str, str | None], list[Event]] = defaultdict(list)
    for event in (event for event in events if event.kind == "operation-result" and event.rc is not None):
        if event.operation in ("stop", "demote") or event.rc not in (OcfRc.OK, OcfRc.RUNNING_PROMOTED):
            runs[event.file, event.resource].clear()
        else:
            runs[event.file, event.resource].append(event)
    return {*run for run in runs.values()}


def _drop(readings: Readings, noise: set[Event]) -> None:
    readings.events = [event for event in readings.events if event not in noise]
    counts = Counter(event.file for event in noise)
    for entry in readings.inputs:
        entry.events -= counts[entry.path]


def _follows_marker(marks_us: list[int], event: Event) -> bool:
    if event.program != "pacemakerd" or event.time_us is None or not _PACEMAKERD_START_ERROR.search(event.text):
        return False
    return bisect_left(marks_us, event.time_us - ONE_COLLECTION) < bisect_right(marks_us, event.time_us)
