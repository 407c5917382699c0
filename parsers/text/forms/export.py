"""Makes a log of what a log viewer exports, be it a table, JSON or YAML: its lines in order, each with its time.

A form of export only finds the entries.  Viewers list the newest first (`gcloud logging read --order`, `direction` of
Loki's query_range), several streams one after the other, or in no order.
"""

import marshal
from array import array
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import pairwise
from tempfile import SpooledTemporaryFile
from typing import IO, NamedTuple

from ha_report.incident.tolerances import VIEWER_LAG_S
from parsers.logs.clock import DAY, LineTime, in_nearest_year, timed_lines, zone_difference_s
from parsers.text.forms.model import Lines, NumberedLine
from parsers.text.written_times import WrittenTime, readings_of

_IN_MEMORY = 16 << 20  # bytes of entries; more wait in a file
_MOSTLY = 4  # times as many steps go in one direction as in the other


class Entry(NamedTuple):
    """An entry of an export, or a line between its entries."""

    place: int  # line of the file
    text: str
    time: str = ""  # as the viewer wrote it
    header: str | None = None  # what stands between time and text in a log; None if the text is a whole line
    zone: str = ""  # the label of the time's column


class DamagedExportError(ValueError):
    """The rest of an export cannot be read."""


class Export(NamedTuple):
    """A form in which a program lists the entries of a log."""

    name: str
    has_sign: Callable[[str], bool]  # whether the beginning of a text has this form
    entries: Callable[[Lines], Iterable[Entry]]
    of_any_size: bool = True
    of_viewer: bool = True  # order and zone are the viewer's, not those in which the lines were written


class ExportFacts:
    """What an export shows besides its lines."""

    def __init__(self) -> None:
        self.dates: list[int] = []  # of lines that have no year themselves, naive
        self.offsets: list[int] = []  # of lines that have no zone themselves, seconds east of UTC
        self.has_viewer_times = False  # the lines got their times from the viewer, in its zone
        self.two_ways: tuple[str, str] | None = None  # a date whose day and month may be swapped, and how it was read
        self.damage: str | None = None


def log_lines(entries: Iterable[Entry], facts: ExportFacts, *, of_viewer: bool = True) -> Iterator[NumberedLine]:
    """Yield the lines of the log in an export, the oldest first, and add to `facts` what else it shows."""
    with SpooledTemporaryFile(_IN_MEMORY) as file:
        spool = _Spool(file)
        try:
            for entry in entries:
                spool.add(entry)
        except DamagedExportError as damage:
            facts.damage = str(damage)
        reading = spool.finish(facts)
        facts.has_viewer_times |= of_viewer and spool.has_headers
        times = spool.times[reading]
        order = _order(times, spool.example) if of_viewer else range(len(times))
        for group in (0, *(number + 1 for number in order)):
            yield from ((place, texts[reading]) for place, *texts in spool.group(group))


class _Spool:
    """Keeps entries until all are known, in groups: one with a time, and those without a time that follow it.

    Of each there are two readings, with the likelier and with the other order of day and month.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self.times = array("q"), array("q")  # of the groups but the first, which has what precedes the first time
        self.example: WrittenTime | None = None
        self.has_headers = False
        self._file = file
        self._ends = array("q", [0])
        self._group: list[tuple[int, str, str]] = []
        self._doubtful: tuple[str, Sequence[WrittenTime]] | None = None  # a time that has two readings
        self._proofs = {True: 0, False: 0}  # dates that can only be read with the day first, or only without
        self._latest: tuple[WrittenTime, str] | None = None  # of the whole lines

    def add(self, entry: Entry) -> None:
        """Add the next entry."""
        readings = readings_of(entry.time, entry.zone) if entry.time else ()
        if not readings:
            self._group.append((entry.place, entry.text, entry.text))
            return
        self._write_group()
        self._note(entry, readings)
        both = readings[0], readings[-1]
        for times, time in zip(self.times, both, strict=True):
            times.append(time.moment.time_us)
        first, second = (
            entry.text if entry.header is None else f"{time.text} {entry.header}{entry.text}" for time in both
        )
        self._group.append((entry.place, first, first if len(readings) == 1 else second))

    def _note(self, entry: Entry, readings: Sequence[WrittenTime]) -> None:
        time = self.example = readings[0]
        self.has_headers |= entry.header is not None
        if len(readings) > 1:
            self._doubtful = self._doubtful or (entry.time, readings)
            return
        if time.day_first is not None:
            self._proofs[time.day_first] += 1
        if entry.header is None and (self._latest is None or time.moment > self._latest[0].moment):
            self._latest = time, entry.text

    def _write_group(self) -> None:
        self._ends.append(self._ends[-1] + self._file.write(marshal.dumps(self._group)))
        self._group = []

    def finish(self, facts: ExportFacts) -> int:
        """Add year, zone and doubts to `facts`; return which of the two readings counts."""
        self._write_group()
        if self._latest is not None:
            _add_clues(self._latest[0].moment, self._latest[1], facts)
        if self._doubtful is None:
            return 0
        written, readings = self._doubtful
        if self._proofs[True] != self._proofs[False]:
            return int(readings[0].day_first != (self._proofs[True] > self._proofs[False]))
        spans = [max(times) - min(times) for times in self.times]  # the wrong reading makes a month of a day
        reading = int(spans[1] < spans[0])
        if self.has_headers:
            facts.two_ways = written, readings[reading].text.partition("T")[0]
        return reading

    def group(self, number: int) -> list[tuple[int, str, str]]:
        """Return the place and both readings of each line of a group."""
        self._file.seek(self._ends[number])
        lines: list[tuple[int, str, str]] = marshal.loads(self._file.read(self._ends[number + 1] - self._ends[number]))  # noqa: S302 - written above
        return lines


def _order(times: Sequence[int], example: WrittenTime | None) -> Iterable[int]:
    """Return the numbers of entries from the oldest on; those of one time stay as they were written."""
    forward = sum(earlier < later for earlier, later in pairwise(times))
    back = sum(earlier > later for earlier, later in pairwise(times))
    numbers = range(len(times))
    if example is None or forward >= back * _MOSTLY:  # a few steps back are those of a clock
        return numbers
    numbers = numbers[::-1] if back >= forward else numbers
    is_ordered = not example.moment.absolute and back >= forward * _MOSTLY
    return numbers if is_ordered or not example.moment.dated else sorted(numbers, key=times.__getitem__)


def _add_clues(viewed: LineTime, line: str, facts: ExportFacts) -> None:
    """Add the year and the zone of a line, if the viewer's time is that of the line."""
    own = next((moment for _, _, moment, _ in timed_lines([line])), None)
    if own is None or own.absolute or not viewed.dated:
        return
    naive_us = own.time_us if own.dated else in_nearest_year(own.time_us, viewed.time_us)
    if abs(naive_us - viewed.time_us) <= DAY:
        facts.dates.append(naive_us)
        offset_s = zone_difference_s(naive_us - viewed.time_us, VIEWER_LAG_S)
        facts.offsets += [offset_s] if viewed.absolute and offset_s is not None else []
