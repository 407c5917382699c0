"""Copies the chosen files, with only the log lines and scheduler inputs of a period."""

import os
import re
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain, takewhile
from pathlib import Path, PurePosixPath

from collectors.redaction.compressed_files import write
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.cluster.model.core import OUTSIDE_WINDOW
from ha_report.files.compression import is_compressed
from ha_report.files.cut_record import LogCut, record_cut
from ha_report.logs.reader.input_logs import input_logs, line_times_of
from ha_report.logs.reader.input_texts import text_of
from ha_report.logs.reader.line_times import MAX_CONTINUATION_LINES, LineTimes
from ha_report.reporting.sharing.chosen_files import FileChoice, SharedFile
from ha_report.reporting.sharing.manifest_updates import note_changes

_SCHEDULER_INPUT = r"pe-(?:input|warn|error)-\d+"
_RECORDER = "system-recorder"
_BLOCK = 1 << 20  # bytes


def copy_period(data: ClusterData, choice: FileChoice, period: Window, folder: Path) -> list[SharedFile]:
    """Write the files into a new directory; return those that it does not have in full."""
    folder.mkdir(mode=0o700)
    logs, outside = (_logs(data), _files_outside(data, period)) if period != ALL_TIMES else (set(), set())
    logs, outside = data.series.with_copies(logs), data.series.with_copies(outside)
    targets: dict[str, PurePosixPath] = {}
    for file in choice.files:
        if file.name in outside or file.same_as:
            continue
        if file.name in logs:
            times = line_times_of(data, text_of(data, file.name), file.name)
            is_written = _write_lines(_lines_in(times, period), file, folder)
        else:
            _copy(file, folder)
            is_written = True
        if is_written:
            targets[file.name] = file.target
    for file in choice.files:
        if file.same_as in targets:
            link = folder / file.target
            link.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            link.symlink_to(os.path.relpath(folder / targets[file.same_as], link.parent))
    dropped = [file.target for file in choice.files if (file.same_as or file.name) not in targets]
    note_changes(folder, {folder / target for target in (*dropped, *choice.unshared_targets)}, period)
    if period != ALL_TIMES:
        record_cut(folder, LogCut(*period))
    return [file for file in choice.files if file.name in logs or file.name in outside]


def _logs(data: ClusterData) -> set[str]:
    """Return the files that consist of dated lines.  A status that was pasted among them must stay whole."""
    names = {log.name for log in input_logs(data)} - {snapshot.file for snapshot in data.snapshots}
    tables = {entry.path for entry in data.inputs if (entry.format or "").startswith("system-")}
    return (names - tables) | {entry.path for entry in data.inputs if entry.format == _RECORDER}


def _files_outside(data: ClusterData, period: Window) -> set[str]:
    """Return the rotated logs and scheduler inputs of other times; the last input before the period shows its start."""
    times_us = {
        snapshot.file: snapshot.time_us
        for snapshot in (data.whole or data).snapshots
        if snapshot.time_us and re.match(_SCHEDULER_INPUT, PurePosixPath(snapshot.file).name)
    }
    last_before_us = max((time_us for time_us in times_us.values() if time_us < (period.begin_us or 0)), default=None)
    inputs = {name for name, time_us in times_us.items() if not period.holds(time_us) and time_us != last_before_us}
    return inputs | {entry.path for entry in data.inputs if entry.skipped == OUTSIDE_WINDOW}


def _lines_in(times: LineTimes, period: Window) -> Iterator[bytes]:
    """Yield a log's title and headings, and its lines of a period, each with the undated lines that follow it."""
    file = times.file
    first_lines = range(1, min(file.length, MAX_CONTINUATION_LINES) + 1)
    title = list(takewhile(lambda number: times.written_time(number) is None, first_lines))
    yield from (file.line(number).encode() for number in title)
    headings = {section.numbers.start for section in times.sections}
    is_inside, next_number = True, 1
    for page in times.pages(period):
        is_inside = is_inside and page.first == next_number
        next_number = page.numbers.stop
        for number, line in zip(page.numbers, page.text().split(b"\n"), strict=False):
            time_us = times.written_time(number)
            if time_us is not None or number in headings:
                is_inside = period.holds(time_us)
            if is_inside and number > len(title):
                yield line


def _write_lines(lines: Iterable[bytes], file: SharedFile, folder: Path) -> bool:
    """Write a file unless it has no lines; return whether it has any."""
    ended = (line + b"\n" for line in lines)
    first = next(ended, None)
    if first is not None:
        write(folder / file.target, chain([first], ended), file.mtime, file.compression)
    return first is not None


def _copy(file: SharedFile, folder: Path) -> None:
    """Copy a file; its text may be an unpacked copy, which is compressed again."""
    compression = None if is_compressed(file.text) else file.compression
    with file.text.open("rb") as text:
        write(folder / file.target, iter(partial(text.read, _BLOCK), b""), file.mtime, compression)
