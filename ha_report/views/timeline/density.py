"""The strip under the lanes: the number of log lines and of errors over time, in coarse and fine bins.

All lines count, including unrecognised ones, as a burst of any lines is worth a look.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import datetime
from itertools import accumulate, compress, count
from operator import add, or_, sub

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import has_time
from ha_report.cluster.model.core import InputFile
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.common.interpolation import counts_before, interpolate
from ha_report.common.times import microseconds
from reports.content.report_data import Density

BINS = (180, 1_080, 6_480)  # each a multiple of the one before
MAX_FINELY_COUNTED_LOGS = (
    32  # with more logs, lines are counted at every 72nd border only, and interpolated between them
)
COARSE_STEP = 72


def density_of(data: ClusterData, errors: Sequence[bool], begin: datetime, end: datetime) -> tuple[Density, ...]:
    """Return the lines and errors between `begin` and `end`, one Density for each of BINS.

    `errors` says for each event whether it is an error.
    """
    first, last = map(microseconds, (begin, end))
    width = (last + 1 - first) / BINS[-1]
    borders = [int(number * width + first) for number in range(BINS[-1])] + [last + 1]
    lines = [0.0] * len(borders)
    for log_lines in _lines_before(data, borders):
        lines = list(map(add, lines, log_lines, strict=False))
    error_times = [event.time_us for event in compress(data.event_rows, errors) if event.time_us is not None]
    lines_before, errors_before = list(map(round, lines)), counts_before(borders, error_times)
    steps = (BINS[-1] // bins for bins in BINS)
    return tuple(_density(lines_before[::step], errors_before[::step]) for step in steps)


def _density(lines_before: Sequence[int], errors_before: Sequence[int]) -> Density:
    """Return the counts between borders from the numbers of lines and errors before each border."""
    lines, errors = (list(map(sub, before[1:], before, strict=False)) for before in (lines_before, errors_before))
    counts = compress(zip(count(), lines, errors), map(or_, lines, errors, strict=False))
    return Density(len(lines), (max(lines), max(errors)), tuple(counts))


def _lines_before(data: ClusterData, borders: Sequence[int]) -> Iterator[Sequence[float]]:
    """Yield for each log the approximate number of its lines before each border."""
    logs = [entry for entry in data.inputs if entry.path in data.counters and _overlaps(entry, borders)]
    sampled = borders if len(logs) <= MAX_FINELY_COUNTED_LOGS else borders[::COARSE_STEP]
    line_counts = {log.path: data.counters[log.path](sampled) for log in logs}
    counted = {path: lines for path, lines in line_counts.items() if lines}
    yield from (lines if sampled is borders else interpolate(borders, sampled, lines) for lines in counted.values())
    uncounted: dict[str, list[TimedEvent]] = defaultdict(list)
    for event in data.event_rows:
        if event.file not in counted and has_time(event):
            uncounted[event.file].append(event)
    inputs = {entry.path: entry for entry in data.inputs}
    for path, events in uncounted.items():
        yield _lines_by_events(events, inputs.get(path), borders)


def _overlaps(log: InputFile, borders: Sequence[int]) -> bool:
    """Return whether a log has lines between the first and the last border."""
    first, last = log.first_time_us, log.last_time_us
    return first is not None and last is not None and first <= borders[-1] and last >= borders[0]


def _lines_by_events(events: list[TimedEvent], log: InputFile | None, borders: Sequence[int]) -> Sequence[float]:
    """Return the approximate number of lines before each border, from the line numbers of events: for compressed logs."""
    points = [(event.time_us, event.line - 1) for event in events]
    if log is None or log.first_time_us is None or log.last_time_us is None:
        times = [time_us for time_us, _ in points]
        return [bisect_left(times, border) for border in borders]
    points = sorted([(log.first_time_us, 0), *points, (log.last_time_us + 1, log.lines)])
    lines_at: dict[int, int] = {}
    for (time_us, _), highest in zip(points, accumulate((line for _, line in points), max), strict=True):
        lines_at.setdefault(time_us, highest)
    return interpolate(borders, [*lines_at], [*lines_at.values()])
