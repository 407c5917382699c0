"""Finds the scheduler inputs and the lines of logs that several bundles have."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import Copies, Readings
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, InputFile, Source
from ha_report.cluster.quotes import Quotes
from ha_report.files.rotation import unrotated
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE

Positions = Mapping[str, int]  # by file: the position of its bundle in time
_LINE = attrgetter("time_us", "writer", "program", "pid", "kind", "text")


def copied_scheduler_inputs(readings: Readings, positions: Positions) -> Copies:
    """Return the inputs that a later bundle has, too.  The scheduler reuses their names, so the time must agree."""
    inputs = (snapshot for snapshot in readings.snapshots if snapshot.input_name and snapshot.file in positions)
    copies: Copies = {}
    for equal in grouped(inputs, attrgetter("input_name", "time_us", "cluster.dc")).values():
        kept = max(equal, key=lambda snapshot: (not snapshot.is_cut_off, positions[snapshot.file])).file
        copies |= {each.file: (kept, 0) for each in equal if positions[each.file] != positions[kept]}
    return copies


def copied_logs(readings: Readings, positions: Positions) -> Copies:
    """Return the logs that are a part of the same log in another bundle."""
    events = grouped(readings.events, attrgetter("file"))
    quotes = Quotes(readings.paths, readings.line_offsets)
    logs = (entry for entry in readings.inputs if entry.path in positions and _is_single_log(entry))
    copies: Copies = {}
    for versions in _by_origin(logs):
        kept: list[InputFile] = []
        for log in sorted(versions, key=lambda entry: (entry.lines, positions[entry.path]), reverse=True):
            for longer in (each for each in kept if _spans(each, log)):
                offset = _offset(events.get(log.path, []), events.get(longer.path, []))
                if offset is not None and _has_same_ends(quotes, log, longer, offset):
                    copies[log.path] = longer.path, offset
                    break
            else:
                kept.append(log)
    return copies


def repeated_lines(readings: Readings, positions: Positions) -> Iterator[Source]:
    """Yield the events that the same file of another bundle has, too.  The longer file keeps them, with their context."""
    events = grouped(readings.events, attrgetter("file"))
    for versions in _by_origin(entry for entry in readings.inputs if entry.path in positions and entry.path in events):
        known: Counter[object] = Counter()
        for file in sorted(
            versions, key=lambda entry: (entry.is_log and entry.lines, positions[entry.path]), reverse=True
        ):
            seen: Counter[object] = Counter()  # what one file repeats has happened again
            for event in events[file.path]:
                line = _LINE(event)
                seen[line] += 1
                if seen[line] <= known[line]:
                    yield Source(event.file, event.line)
                else:
                    known[line] += 1


def _is_single_log(entry: InputFile) -> bool:
    return entry.is_log and entry.skipped is None and not entry.path.endswith(SERVICE_LOGS_FILE)


def _by_origin(files: Iterable[InputFile]) -> Iterable[list[InputFile]]:
    return grouped(files, lambda entry: (entry.node, unrotated(entry.path.rpartition("/")[2]))).values()


def _spans(longer: InputFile, log: InputFile) -> bool:
    if not (longer.first_time_us and longer.last_time_us and log.first_time_us and log.last_time_us):
        return False
    return longer.first_time_us <= log.first_time_us and log.last_time_us <= longer.last_time_us


def _offset(part: Sequence[Event], whole: Sequence[Event]) -> int | None:
    """Return how many lines further down all events of `part` stand in `whole`; None if they do not."""
    if not part:
        return 0
    first = _LINE(part[0])
    begin = next((index for index, event in enumerate(whole) if _LINE(event) == first), len(whole))
    twins = whole[begin : begin + len(part)]
    if list(map(_LINE, twins)) != list(map(_LINE, part)):
        return None
    offsets = {twin.line - event.line for event, twin in zip(part, twins, strict=True)}
    return offsets.pop() if len(offsets) == 1 else None


def _has_same_ends(quotes: Quotes, log: InputFile, longer: InputFile, offset: int) -> bool:
    return offset >= 0 and all(
        quotes.evidence(Source(log.path, line)).text == quotes.evidence(Source(longer.path, line + offset)).text
        for line in (1, log.lines)
    )
