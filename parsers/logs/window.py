"""Finds the section of a big plain log that a time window needs, by bisection, so that the rest is not read.

The times of a few hundred lines show whether the log is in order; if it is not, it is read as a whole.  A line may have
no zone: then the window is widened by as much as zones differ, unless the user gives the zone.  It may have no year:
then the year follows from the file's age, and `LogSection.years` lets the caller check it when all files are read.  The
events are filtered exactly later, with the true year and zone.
"""

from datetime import timedelta, tzinfo
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.time_tolerances import AROUND_WINDOW, LARGEST_DISORDER, MAX_ZONE_OFFSET
from ha_report.common.processes import map_in_processes, may_fork
from ha_report.common.times import SECOND, instant
from parsers.logs.newlines import count_newlines
from parsers.logs.time_probes import OffsetSearch, Prober
from parsers.logs.timestamps_and_year_rollover import LineTime, rollovers_before, years_to_add

MIN_SIZE = 64 << 20  # a smaller log is read to its end, which shows how things ended
MIN_SIZE_BESIDE_STATUS = 8 << 20  # from here, its beginning is left out if a status shows what has lasted since then
_PROBES = 256
_PRECISION_BYTES = 1 << 14  # precision of the section's boundaries, in bytes
_READ_SIZE = 1 << 20  # bytes in which lines are counted at a time


class ReadWindow(NamedTuple):
    """The times that a report covers, microseconds since 1970; None is no limit."""

    begin_us: int | None
    end_us: int | None
    zone: tzinfo | None  # of times without one, if the user gives it


class LogSection(NamedTuple):
    """The part of a log that may concern the window."""

    begin: int  # bytes; a line begins there
    end: int
    first: LineTime  # times of the whole file, in years that fit those of the section
    last: LineTime
    years: int | None  # assumed number of years to add to its times; None where lines have a year


def find_section(path: Path, window: ReadWindow, collected_us: int, *, has_status: bool = False) -> LogSection | None:
    """Return which section of a plain log to read; None for the whole log.

    `collected_us` is when the file was last written, in naive local time.  `has_status` says whether a status or a CIB
    came with it.
    """
    size = path.stat().st_size
    if size < MIN_SIZE:
        if not has_status or size < MIN_SIZE_BESIDE_STATUS:
            return None
        window = window._replace(end_us=None)
    if window.begin_us is None and window.end_us is None:
        return None
    with path.open("rb") as file:
        prober = Prober(file.fileno())
        probes = list(prober.probes_every(max(size // _PROBES, _PRECISION_BYTES), 0, size))
        if len({(probe.moment.absolute, probe.moment.dated) for probe in probes}) != 1:
            return None
        dated, last = probes[0].moment.dated, prober.last_before(size) or probes[-1].moment
        years = 0 if dated else years_to_add(last.time_us, collected_us)
        times = [probe.moment.in_year(years).time_us for probe in probes]
        if not _is_chronological(times):
            return None
        search = OffsetSearch(prober, probes, size, lambda moment: moment.in_year(years).time_us)
        begin_us, end_us = _widened_window(window, probes[0].moment)
        begin = 0 if begin_us is None else (search.around(begin_us, _PRECISION_BYTES) or (0, 0))[0]
        end = size if end_us is None else (search.around(end_us + 1, _PRECISION_BYTES) or (0, 0))[1]
    first_probe = next((probe for probe in reversed(probes) if probe.offset <= begin), probes[0])
    rollovers = rollovers_before(first_probe.moment)
    return LogSection(
        begin,
        max(begin, end),
        probes[0].moment.after_rollovers(-rollovers),
        last.after_rollovers(-rollovers),
        None if dated else years + rollovers,
    )


def count_lines_before(path: Path, end: int, jobs: int) -> int:
    """Return how many lines appear before the byte `end` of a file; `jobs` processes share the counting."""
    if jobs == 1 or not may_fork():
        return _lines_in(path, (0, end))
    parts = list(pairwise(end * part // jobs for part in range(jobs + 1)))
    return sum(map_in_processes(partial(_lines_in, path), parts, jobs, range(jobs)))


def _lines_in(path: Path, part: tuple[int, int]) -> int:
    begin, end = part
    buffer, lines = bytearray(_READ_SIZE), 0
    with path.open("rb", buffering=0) as file:
        file.seek(begin)
        view = memoryview(buffer)
        while begin < end and (bytes_read := file.readinto(view[: min(_READ_SIZE, end - begin)])):
            lines += count_newlines(buffer[:bytes_read])
            begin += bytes_read
    return lines


def _is_chronological(times: list[int]) -> bool:
    """Return whether there are enough times, and they are roughly ascending."""
    return len(times) > _PROBES // 4 and all(later >= earlier - LARGEST_DISORDER for earlier, later in pairwise(times))


def _widened_window(window: ReadWindow, moment: LineTime) -> tuple[int | None, int | None]:
    """Return the window with some slack, converted to the log's own time; `moment` is a sample time from the log."""
    zone_known = moment.absolute or window.zone is not None
    slack = AROUND_WINDOW if zone_known else AROUND_WINDOW + MAX_ZONE_OFFSET
    begin_us, end_us = window.begin_us, window.end_us
    if not moment.absolute and window.zone is not None:
        begin_us, end_us = _wall_clock_us(begin_us, window.zone), _wall_clock_us(end_us, window.zone)
    return None if begin_us is None else begin_us - slack, None if end_us is None else end_us + slack


def _wall_clock_us(time_us: int | None, zone: tzinfo) -> int | None:
    """Return the naive time that a wall clock in `zone` shows at an instant."""
    if time_us is None:
        return None
    offset = instant(time_us).astimezone(zone).utcoffset() or timedelta(0)
    return time_us + int(offset.total_seconds()) * SECOND
