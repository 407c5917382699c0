"""Reads the messages around some moments, the nearest first, so that reading can stop at any point."""

from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from heapq import merge
from itertools import islice, pairwise
from typing import NamedTuple

from ha_report.cluster.cluster_data import Window
from ha_report.cluster.time_tolerances import BASELINE_LOOK_BACK, SETTLED, TROUBLE_ONSET
from ha_report.common.times import SECOND
from ha_report.evidence.routine import UsualMessages, varied_lines
from ha_report.files.vendor_traces import is_vendor_trace
from ha_report.logs.reader.log_text import LineFilter
from ha_report.logs.reader.merged_logs import LogReader
from ha_report.logs.reader.message import LogMessage
from ha_report.reporting.page_logs.scope import LineScope

MAX_MESSAGES = 5_000  # parsing them must stay a small part of the time for a report
MAX_CHARACTERS = 4_000_000
_MAX_PARSED_LINES = 30_000  # the reader parses all lines of a second before it yields one, and a log may be flooded
_MAX_COUNTED_LINES, _LEAST_SHARE = 60_000, 2_000  # of unrelated programs: in all, and on one side of a focus
# Beyond those, for unusual messages: lines that are skimmed, messages that are parsed, and repeats of each.
_MAX_SKIMMED_LINES, _MAX_FIRST_SIGNS, _REPEATS = 30_000, 2_000, 3


class Focus(NamedTuple):
    """A moment whose surroundings matter, and the end of what followed from it."""

    time_us: int
    end_us: int
    is_main: bool = False  # the headline is about it


class Surroundings:
    """The period around a focus, and the messages that were taken from it."""

    def __init__(self, focus: Focus) -> None:
        self.centre_us = _whole_second(focus.time_us)  # the copies of a message are matched within a second
        self.begin_us = self.centre_us - BASELINE_LOOK_BACK
        self.end_us = max(focus.end_us, focus.time_us) + TROUBLE_ONSET
        self.is_main = focus.is_main
        self.messages: list[LogMessage] = []  # the nearest first
        self.first_signs: list[LogMessage] = []  # unusual ones from before those
        self.unrelated: Counter[str] = Counter()  # lines that were passed over, by program
        self.is_whole = False

    def distance(self, message: LogMessage) -> int:
        """Return how far a message is from the focus."""
        return abs(message.time_us - self.centre_us)

    def keep_within(self, asked: Window) -> None:
        """Cut the period to that of --from and --to."""
        if asked.begin_us is not None:
            self.begin_us, self.centre_us = max(self.begin_us, asked.begin_us), max(self.centre_us, asked.begin_us)
        if asked.end_us is not None:
            self.end_us = min(self.end_us, asked.end_us)
        self.centre_us = min(self.centre_us, self.end_us + 1)

    def drop_farthest(self) -> None:
        """Give up a quarter of the messages."""
        del self.messages[len(self.messages) * 3 // 4 :]
        del self.first_signs[len(self.first_signs) * 3 // 4 :]
        self.is_whole = False

    @property
    def period(self) -> tuple[int, int]:
        """The period that its messages cover; it must have some."""
        if self.is_whole:
            return self.begin_us, self.end_us
        times = [message.time_us for message in self.messages]
        return min(times), max(times)


class _BoundedReader:
    """Stops parsing after a number of lines, however many periods they are from.  Reads no vendor's trace."""

    def __init__(self, reader: LogReader, scope: LineScope | None, focus_count: int) -> None:
        self._reader = reader
        self._scope = scope
        self._most_counted = max(_MAX_COUNTED_LINES // (2 * focus_count), _LEAST_SHARE)
        self._files = _logs_without_traces(reader)
        self.lines_left = _MAX_PARSED_LINES

    def _messages(self, around: Surroundings, period: Window, *, backwards: bool) -> Iterator[LogMessage]:
        counted = 0

        def is_wanted(line: str) -> bool:
            nonlocal counted
            # In a flood, further lines are parsed like any other, so that the usual limits end the reading.
            if self._scope and counted < self._most_counted and (program := self._scope.unrelated_program(line)):
                counted += 1
                around.unrelated[program] += 1
                return False
            self.lines_left -= 1
            return self.lines_left > 0

        if self.lines_left > 0 and not period.is_reversed:
            messages = self._reader.messages(
                period, files=self._files, wanted=is_wanted, backwards=backwards, most_lines=4 * _MAX_PARSED_LINES
            )
            yield from (message for message in messages if not is_vendor_trace(message.origin))

    def outwards(self, around: Surroundings) -> Iterator[LogMessage]:
        later = self._messages(around, Window(around.centre_us, around.end_us), backwards=False)
        earlier = self._messages(around, Window(around.begin_us, around.centre_us - 1), backwards=True)
        return iter(merge(later, earlier, key=around.distance))


def read_around(
    reader: LogReader, focuses: Iterable[Focus], asked: Window, scope: LineScope | None
) -> list[Surroundings]:
    """Return the surroundings in order of time.  They take turns, and that of the headline gets half of the room.

    Most lines outside `scope` are only counted.
    """
    surroundings = _without_overlaps(focuses)
    bounded = _BoundedReader(reader, scope, max(len(surroundings), 1))
    for around in surroundings:
        around.keep_within(asked)
    main_first = sorted(surroundings, key=lambda around: (not around.is_main, -around.centre_us))
    turns = deque((around, bounded.outwards(around)) for around in main_first)
    messages_left, characters_left = MAX_MESSAGES, MAX_CHARACTERS
    while turns and messages_left > 0 and characters_left > 0:
        around, messages = turns.popleft()
        share = max(len(turns), 1) if around.is_main else 1
        if taken := list(islice(messages, min(share, messages_left))):
            around.messages += taken
            messages_left -= len(taken)
            characters_left -= sum(len(message.text) for message in taken)
            turns.append((around, messages))
        else:
            around.is_whole = bounded.lines_left > 0
    return surroundings


def add_first_signs(
    reader: LogReader, surroundings: Sequence[Surroundings], usual: UsualMessages, scope: LineScope | None
) -> None:
    """Add the unusual messages from before those that fit: the lines of a recovery must not crowd out its cause."""
    cut = [around for around in surroundings if not around.is_whole]
    for around in cut:
        first_us = min([around.centre_us, *(message.time_us for message in around.messages)])
        period = Window(around.begin_us, first_us)
        if period.is_reversed:
            continue
        messages = reader.messages(
            period,
            files=_logs_without_traces(reader),
            wanted=_varied_lines_in(scope),
            backwards=True,
            most_lines=_MAX_SKIMMED_LINES // len(cut),
        )
        known = {place for message in around.messages for place in (message.source, *message.twins)}
        for message in islice(messages, _MAX_FIRST_SIGNS // len(cut)):
            if not (message.source in known or usual.is_routine(message) or is_vendor_trace(message.origin)):
                around.first_signs.append(message)


def _varied_lines_in(scope: LineScope | None) -> LineFilter:
    is_varied = varied_lines(_REPEATS)
    return lambda line: is_varied(line) and not (scope and scope.unrelated_program(line))


def _logs_without_traces(reader: LogReader) -> list[str]:
    return [name for name in reader.logs if not is_vendor_trace(name)]


def _without_overlaps(focuses: Iterable[Focus]) -> list[Surroundings]:
    surroundings: list[Surroundings] = []
    for around in map(Surroundings, sorted(focuses)):
        if surroundings and around.centre_us - surroundings[-1].centre_us <= SETTLED:
            surroundings[-1].end_us = max(surroundings[-1].end_us, around.end_us)
            surroundings[-1].is_main |= around.is_main
        else:
            surroundings.append(around)
    for earlier, later in pairwise(surroundings):
        if earlier.end_us >= later.begin_us:
            later.end_us = max(later.end_us, earlier.end_us)
            later.begin_us = _whole_second((earlier.centre_us + later.centre_us) // 2)
            earlier.end_us = later.begin_us - 1
    return surroundings


def covered_periods(surroundings: Iterable[Surroundings]) -> list[tuple[int, int]]:
    """Return the periods that have messages; those that touch are joined."""
    periods: list[tuple[int, int]] = []
    for around in surroundings:
        if not around.messages:
            continue
        begin_us, end_us = around.period
        if periods and begin_us <= periods[-1][1] + 1:
            begin_us = periods.pop()[0]
        periods.append((begin_us, end_us))
    return periods


def _whole_second(time_us: int) -> int:
    return time_us - time_us % SECOND
