"""Reads logs in several processes: each file by itself, and a big plain log in parts, which are joined afterwards.

A part lacks the number of its first line, the year rollovers before it, and earlier requests of operations.  Joining
adds them from the preceding parts, so that the result does not depend on the number of parts.
"""

from array import array
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import accumulate, groupby, pairwise
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.model.core import PARTLY_READ, InputFile, Source
from ha_report.common.processes import map_in_processes, may_fork
from ha_report.files.compression import DECOMPRESSION_ERRORS, is_compressed
from parsers.logs import event_limit
from parsers.logs.anchor_search import Finder
from parsers.logs.log_file import (
    MAX_EXAMPLES,
    UNPACKED_RATIO,
    operation_key,
    read_log,
    set_majority_format,
)
from parsers.logs.message_matching import anchors_of, message_matcher, pattern_table
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.time_samples import PROBED_SIZE, probe_log
from parsers.logs.timestamps_and_year_rollover import add_rollovers
from parsers.logs.unpacked_copy import UnpackedCopy
from parsers.logs.window import LogSection, count_lines_before

_PART_SIZE = 32 << 20  # minimum bytes per part; a smaller one is not worth a process
_MIN_SIZE = 64 << 20  # total size from which worker processes are used
_PARTS_PER_JOB = 4  # several, as some parts take longer than others
MIN_SIFTED_SIZE = 1 << 18  # bytes; a smaller log is simply read again for its secrets

# Makes a finder of anchors for a log of the given size, which also adds the passages that reveal secrets to the list.
Sift = Callable[[tuple[bytes, ...], list[bytes], int], Finder]
OnRead = Callable[[int, int], None]  # bytes that are read, and bytes of all logs


def ignore_progress(_done_bytes: int, _all_bytes: int) -> None:
    """Do nothing."""


class Log(NamedTuple):
    """A log to read."""

    path: Path
    input: InputFile
    section: LogSection | None = None  # the part of it to read; None for all of it
    sift: Sift | None = None
    copy: UnpackedCopy | None = None


class _Task(NamedTuple):
    number: int  # of the log
    log: Log
    part: slice | None
    full_range: slice | None = None  # in the first part of a log: the range of all its parts


def read_logs(logs: Sequence[Log], jobs: int, on_read: OnRead = ignore_progress) -> Iterator[ParsedLog]:
    """Yield the content of each log, in order; large inputs are shared among `jobs` processes."""
    sizes = [_estimated_size(log) for log in logs]
    use_workers = sum(sizes) >= _MIN_SIZE and jobs > 1 and may_fork()
    tasks = [*_tasks(number, log, jobs if use_workers else 1) for number, log in enumerate(logs)]
    parts: Iterator[ParsedLog] = map(_run_task, tasks)
    if use_workers and len(tasks) > 1:
        # So all processes end at about the same time.
        largest_first = sorted(range(len(tasks)), key=lambda number: -sizes[tasks[number].number])
        parts = map_in_processes(_run_task, tasks, min(jobs, len(tasks)), largest_first)
    return _join_parts(logs, _with_progress(tasks, parts, sizes, on_read), jobs)


def _with_progress(
    tasks: Sequence[_Task], parts: Iterable[ParsedLog], sizes: Sequence[int], on_read: OnRead
) -> Iterator[tuple[_Task, ParsedLog]]:
    """Yield each task with its result, and report how much is read."""
    lengths = [task.part.stop - task.part.start if task.part else sizes[task.number] for task in tasks]
    total = sum(lengths)
    on_read(0, total)
    for task, part, done in zip(tasks, parts, accumulate(lengths), strict=True):
        on_read(done, total)
        yield task, part


def _estimated_size(log: Log) -> int:
    """Return about how many bytes of a log there are to read; 0 if that is unknown."""
    try:
        size = log.section.end - log.section.begin if log.section else log.path.stat().st_size
        return size * UNPACKED_RATIO if is_compressed(log.path) else size
    except OSError:
        return 0


def _tasks(number: int, log: Log, jobs: int) -> Iterator[_Task]:
    """Yield the parts of a log, in order."""
    offsets = split_offsets(log.path, log.section, jobs)
    if not offsets:
        yield _Task(number, log, None)
    for index, (begin, end) in enumerate(pairwise(offsets)):
        yield _Task(number, log, slice(begin, end), None if index else slice(offsets[0], offsets[-1]))


def split_offsets(path: Path, section: LogSection | None, jobs: int) -> list[int]:
    """Return the line-aligned byte offsets at which to split a plain file; empty if it is read whole."""
    try:
        if is_compressed(path):
            return []
        with path.open("rb") as file:
            begin, end = (section.begin, section.end) if section else (0, path.stat().st_size)
            parts = _part_count(end - begin, jobs)
            if section is None and parts <= 1:
                return []
            offsets = [begin]
            for part in range(1, parts):
                file.seek(begin + (end - begin) * part // parts)
                file.readline()
                offsets.append(min(max(file.tell(), offsets[-1]), end))
            return [*offsets, end]
    except OSError:
        return []


def _part_count(size: int, jobs: int) -> int:
    """Return the number of parts: equally many for each process, and few, since each begins with empty caches."""
    if jobs == 1:
        return 1
    parts = min(size // _PART_SIZE, jobs * _PARTS_PER_JOB)
    return max(parts - parts % jobs, min(parts, jobs))


def _run_task(task: _Task) -> ParsedLog:
    log = ParsedLog(InputFile(path=task.log.input.path))
    if task.part and not task.full_range:
        log.unrequested = []
    try:
        read_log(task.log.path, log, task.part, _sifting_finder(task.log, log), task.log.copy)
        full_range = task.full_range if task.part else slice(0, log.input.bytes)
        if full_range and full_range.stop - full_range.start >= PROBED_SIZE and log.is_seekable:
            probe_log(task.log.path, log, full_range.start, full_range.stop)
    except DECOMPRESSION_ERRORS as problem:
        log.input.skipped = f"{PARTLY_READ}: {problem}"
    return log


def _sifting_finder(log: Log, content: ParsedLog) -> Finder | None:
    """Return the finder that also sifts a large log for secrets, if all of it is read."""
    sift, size = log.sift, _estimated_size(log)
    if sift is None or log.section is not None or size < MIN_SIFTED_SIZE:
        return None
    passages = content.secret_passages = []
    return sift(pattern_table()[0], passages, size)


def _join_parts(logs: Sequence[Log], parts: Iterator[tuple[_Task, ParsedLog]], jobs: int) -> Iterator[ParsedLog]:
    """Yield whole logs, joined from their parts."""
    for number, log_parts in groupby(parts, key=lambda done: done[0].number):
        pieces = (part for _, part in log_parts)
        whole = next(pieces)
        for part in pieces:
            join(whole, part)
            event_limit.trim_if_full(whole)
        yield _finish_log(logs[number], whole, jobs)


def _finish_log(log: Log, whole: ParsedLog, jobs: int) -> ParsedLog:
    """Return the log with its facts copied to the file's entry in the report."""
    set_majority_format(whole)
    if log.section is not None:
        _shift_to_section(whole, log.path, log.section, jobs)
    read, entry = whole.input, log.input
    entry.format, entry.bytes, entry.lines, entry.skipped = read.format, read.bytes, read.lines, read.skipped
    entry.undecoded, entry.undecoded_count = read.undecoded, read.undecoded_count
    entry.events = len(whole.times) + whole.left_out.total()
    whole.input = entry
    return whole


def join(whole: ParsedLog, part: ParsedLog) -> None:
    """Add to `full_range` the part of the same file that follows it."""
    lines, size, events = whole.input.lines, whole.input.bytes, len(whole.times)
    _shift(part, part.clock.continue_from(whole.clock), lines, size)
    _reclassify_results(part, whole.expected_rcs)
    whole.clock, whole.expected_rcs = part.clock, whole.expected_rcs | part.expected_rcs
    for name in ("times", "absolute", "dated", "lines", "begins", "headers", "event_fields", "samples", "sudo_lines"):
        getattr(whole, name).extend(getattr(part, name))
    whole.records += [(index + events, record, time_in_message) for index, record, time_in_message in part.records]
    if whole.secret_passages is not None and part.secret_passages:
        whole.secret_passages += part.secret_passages
    whole.epochs += [(index + events, epoch) for index, epoch in part.epochs]
    for name in ("hosts", "programs", "formats", "usual_gaps", "left_out"):
        getattr(whole, name).update(getattr(part, name))
    whole.has_status_line |= part.has_status_line
    whole.has_output_line |= part.has_output_line
    whole.first, whole.last = whole.first or part.first, part.last or whole.last
    if whole.line_offsets.checkpoints:
        whole.line_offsets.checkpoints += [
            (begin + size, before + lines) for begin, before in part.line_offsets.checkpoints[1:]
        ]
    _join_inputs(whole.input, part.input)


def _shift_to_section(whole: ParsedLog, path: Path, section: LogSection, jobs: int) -> None:
    """Shift the content of a section to its lines in the file; the lines after the section are not counted."""
    before = count_lines_before(path, section.begin, jobs)
    _shift(whole, 0, before, section.begin)
    whole.line_offsets.checkpoints = [
        (begin + section.begin, lines + before) for begin, lines in whole.line_offsets.checkpoints
    ]
    whole.first, whole.last, whole.section = section.first, section.last, section
    whole.input.lines += before
    whole.input.bytes = path.stat().st_size


def _join_inputs(whole: InputFile, part: InputFile) -> None:
    whole.undecoded = (whole.undecoded + part.undecoded)[:MAX_EXAMPLES]
    whole.undecoded_count += part.undecoded_count
    whole.bytes += part.bytes
    whole.lines += part.lines
    whole.skipped = whole.skipped or part.skipped


def _shift(part: ParsedLog, rollovers: int, lines: int, size: int) -> None:
    """Shift the content of a part by the lines, bytes and rollovers before it."""
    part.lines = [line + lines for line in part.lines]
    part.sudo_lines = [(line + lines, text) for line, text in part.sudo_lines]
    part.begins = array("q", (begin + size for begin in part.begins))
    part.input.undecoded = [example._replace(line=example.line + lines) for example in part.input.undecoded]
    part.records = [
        (index, record._replace(source=Source(record.source.file, record.source.line + lines)), time_in_message)
        for index, record, time_in_message in part.records
    ]
    if not rollovers:
        return
    part.times = [
        time_us if time_us is None or dated else add_rollovers(time_us, rollovers)
        for time_us, dated in zip(part.times, part.dated, strict=True)
    ]
    part.records = [
        (index, record if time_in_message else record._replace(time_us=part.times[index]), time_in_message)
        for index, record, time_in_message in part.records
    ]
    part.samples = [moment.after_rollovers(rollovers) for moment in part.samples]
    part.first, part.last = (
        part.first and part.first.after_rollovers(rollovers),
        part.last and part.last.after_rollovers(rollovers),
    )


def _reclassify_results(part: ParsedLog, expected: dict[tuple[str, str, str], int]) -> None:
    """Decide which results of a part are failures, given the return codes that earlier parts expect."""
    if not expected or not part.unrequested:
        return
    records = {entry[0]: entry for entry in part.records}
    for index in part.unrequested:
        event = part.event_fields[index]
        message = message_matcher().match(event.text, anchors_of(event.kind))
        if message is None or message.groups is None or operation_key(message.groups) not in expected:
            continue
        records.pop(index, None)
        if record := message.record(expected[operation_key(message.groups)]):
            records[index] = index, part.located_record(record, index, part.times[index]), False
    part.records = [records[index] for index in sorted(records)]
