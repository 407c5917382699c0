"""Converts the entries that a log viewer exports (as a table, JSON or YAML) into chronological log lines.

Each export format only extracts the entries; this module sorts them.  Viewers may list the newest first (`gcloud
logging read --order`, `direction` of Loki's query_range), one stream after another, or in no order.
"""

import marshal
from array import array
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import pairwise
from tempfile import SpooledTemporaryFile
from typing import IO, NamedTuple

from ha_report.cluster.time_tolerances import RELAYED_LOG_LAG
from ha_report.common.times import SECOND
from parsers.logs.timestamps_and_year_rollover import DAY, LineTime, in_nearest_year, timed_lines, zone_difference_s
from parsers.text.forms.model import Lines, NumberedLine
from parsers.text.written_times import WrittenTime, interpretations_of

_MAX_MEMORY_BYTES = 16 << 20  # bytes; more are spooled to a file
_DOMINANCE = 4  # a direction dominates if it has this many times as many steps as the other


class Entry(NamedTuple):
    """An entry of an export, or a line between its entries."""

    line_number: int  # line of the file
    text: str
    time: str = ""  # as the viewer wrote it
    header: str | None = None  # host and program, as in syslog; None if `text` is a complete log line
    zone: str = ""  # the label of the time's column


class DamagedExportError(ValueError):
    """The rest of an export cannot be read."""


class Export(NamedTuple):
    """An export format of a log viewer."""

    name: str
    detect: Callable[[str], bool]  # whether the beginning of a text has this form
    entries: Callable[[Lines], Iterable[Entry]]
    applies_to_large_files: bool = True
    from_viewer: bool = True  # order and zone are the viewer's, not those in which the lines were written


class ExportFacts:
    """The date and zone clues, and any damage, found in an export."""

    def __init__(self) -> None:
        self.dates: list[int] = []  # of lines that have no year themselves, naive
        self.offsets: list[int] = []  # of lines that have no zone themselves, seconds east of UTC
        self.has_viewer_times = False  # the lines got their times from the viewer, in its zone
        self.ambiguous_date: tuple[str, str] | None = (
            None  # a date whose day and month may be swapped, and how it was read
        )
        self.damage: str | None = None


def log_lines(entries: Iterable[Entry], facts: ExportFacts, *, from_viewer: bool = True) -> Iterator[NumberedLine]:
    """Yield the log lines of an export, oldest first, and record its date and zone clues in `facts`."""
    with SpooledTemporaryFile(_MAX_MEMORY_BYTES) as file:
        spool = _Spool(file)
        try:
            for entry in entries:
                spool.add(entry)
        except DamagedExportError as damage:
            facts.damage = str(damage)
        reading = spool.finish(facts)
        facts.has_viewer_times |= from_viewer and spool.has_headers
        times = spool.times[reading]
        order = _chronological_order(times, spool.example) if from_viewer else range(len(times))
        for group in (0, *(number + 1 for number in order)):
            yield from ((line_number, texts[reading]) for line_number, *texts in spool.group(group))


class _Spool:
    """Buffers entries for sorting, in groups: a timed entry, and the untimed ones that follow it.

    Each entry is stored in two readings, one for each order of day and month; the likelier comes first.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self.times = array("q"), array("q")  # per group, except group 0, which precedes the first time
        self.example: WrittenTime | None = None
        self.has_headers = False
        self._file = file
        self._group_offsets = array("q", [0])
        self._group: list[tuple[int, str, str]] = []
        self._ambiguous: tuple[str, Sequence[WrittenTime]] | None = None  # a time that has two readings
        self._day_first_votes = {True: 0, False: 0}  # counts of unambiguous dates, by whether the day comes first
        self._latest: tuple[WrittenTime, str] | None = None  # the latest entry that is a complete log line

    def add(self, entry: Entry) -> None:
        """Add the next entry."""
        readings = interpretations_of(entry.time, entry.zone) if entry.time else ()
        if not readings:
            self._group.append((entry.line_number, entry.text, entry.text))
            return
        self._write_group()
        self._record_date_clues(entry, readings)
        both = readings[0], readings[-1]
        for times, time in zip(self.times, both, strict=True):
            times.append(time.moment.time_us)
        first, second = (
            entry.text if entry.header is None else f"{time.text} {entry.header}{entry.text}" for time in both
        )
        alternative = first if len(readings) == 1 else second
        self._group.append((entry.line_number, first, alternative))

    def _record_date_clues(self, entry: Entry, readings: Sequence[WrittenTime]) -> None:
        time = self.example = readings[0]
        self.has_headers |= entry.header is not None
        if len(readings) > 1:
            self._ambiguous = self._ambiguous or (entry.time, readings)
            return
        if time.day_first is not None:
            self._day_first_votes[time.day_first] += 1
        if entry.header is None and (self._latest is None or time.moment > self._latest[0].moment):
            self._latest = time, entry.text

    def _write_group(self) -> None:
        self._group_offsets.append(self._group_offsets[-1] + self._file.write(marshal.dumps(self._group)))
        self._group = []

    def finish(self, facts: ExportFacts) -> int:
        """Add the year, zone and any ambiguity to `facts`; return the index of the reading to use."""
        self._write_group()
        if self._latest is not None:
            _add_clues(self._latest[0].moment, self._latest[1], facts)
        if self._ambiguous is None:
            return 0
        written, readings = self._ambiguous
        if self._day_first_votes[True] != self._day_first_votes[False]:
            return int(readings[0].day_first != (self._day_first_votes[True] > self._day_first_votes[False]))
        spans = [max(times) - min(times) for times in self.times]  # the wrong reading stretches days into months
        reading = int(spans[1] < spans[0])
        if self.has_headers:
            facts.ambiguous_date = written, readings[reading].text.partition("T")[0]
        return reading

    def group(self, number: int) -> list[tuple[int, str, str]]:
        """Return the line number and both readings of each line of a group."""
        self._file.seek(self._group_offsets[number])
        data = self._file.read(self._group_offsets[number + 1] - self._group_offsets[number])
        lines: list[tuple[int, str, str]] = marshal.loads(data)  # noqa: S302 - written above
        return lines


def _chronological_order(times: Sequence[int], example: WrittenTime | None) -> Iterable[int]:
    """Return the indexes of the entries in chronological order; ties keep their logging order."""
    forward = sum(earlier < later for earlier, later in pairwise(times))
    back = sum(earlier > later for earlier, later in pairwise(times))
    numbers = range(len(times))
    if example is None or forward >= back * _DOMINANCE:  # a few backward steps are clock adjustments
        return numbers
    if back >= forward:
        numbers = numbers[::-1]
    is_ordered = not example.moment.absolute and back >= forward * _DOMINANCE
    if is_ordered or not example.moment.dated:
        return numbers
    return sorted(numbers, key=times.__getitem__)


def _add_clues(viewer_time: LineTime, line: str, facts: ExportFacts) -> None:
    """Infer a line's year and zone by comparing its own timestamp with the viewer's."""
    logged_time = next((moment for _, _, moment, _ in timed_lines([line])), None)
    if logged_time is None or logged_time.absolute or not viewer_time.dated:
        return
    naive_us = logged_time.time_us if logged_time.dated else in_nearest_year(logged_time.time_us, viewer_time.time_us)
    if abs(naive_us - viewer_time.time_us) <= DAY:
        facts.dates.append(naive_us)
        offset_s = zone_difference_s(naive_us - viewer_time.time_us, RELAYED_LOG_LAG // SECOND)
        if viewer_time.absolute and offset_s is not None:
            facts.offsets.append(offset_s)
