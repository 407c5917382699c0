"""Converts the naive times of a log to UTC, and finds its clues to year and zone.

A file that lacks them may get them from other files of its node (parsers.choose_year_and_zone): from a date with a year, a zone, or a
line that gives the same second as wall clock time and as seconds since 1970.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import tzinfo
from functools import cache, cached_property
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.model.core import TIMED_OUT, Event, OperationRecord
from ha_report.cluster.time_tolerances import LONG_SILENCE, MAX_ZONE_OFFSET, ZONE_STEP
from ha_report.common.times import SECOND
from parsers.logs.daylight_saving import naive_line_times, resolve_repeated_hour
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.timestamps_and_year_rollover import (
    DAY,
    CachedZone,
    LineTime,
    add_years,
    fixed_zone,
    in_nearest_year,
    zone_difference_s,
)

_MAX_LAG_S = 150  # seconds between a failure and the line that gives its time
_MAX_DISORDER_US = 30 * DAY  # a line that is farther from both ends of its file probably has a wrong date
_GAP_FACTOR = 20  # a gap is notable if it is this many times as long as the usual one of the file


class DateClues:
    """Dates and zones in the files of a node, or of the whole bundle."""

    def __init__(self) -> None:
        self.dates: list[int] = []  # naive times with a year
        self.offsets: list[int] = []  # seconds east of UTC

    def add(self, dates: Iterable[int | None], offsets: Iterable[int | None]) -> None:
        """Add the clues that are not None.  An offset that no zone has is damage, and left out."""
        self.dates += [date for date in dates if date is not None]
        self.offsets += [offset for offset in offsets if offset is not None and abs(offset) * SECOND <= MAX_ZONE_OFFSET]

    def zone(self) -> tzinfo | None:
        """Return the zone of most clues; None without a clue."""
        if not self.offsets:
            return None
        return fixed_zone(Counter(self.offsets).most_common(1)[0][0])


def clues_of(log: ParsedLog) -> DateClues:
    """Return the dates and zones in a log."""
    clues = DateClues()
    clues.add([log.clock.latest_us], log.clock.offsets)
    for index, epoch in log.epochs:
        naive = log.times[index]
        if naive is None or log.absolute[index]:
            continue
        if not log.dated[index]:
            naive = in_nearest_year(naive, epoch * SECOND)
        clues.add([], [zone_difference_s(naive - epoch * SECOND, _MAX_LAG_S)])
    return clues


class DatingParameters(NamedTuple):
    """The parameters for converting a log's times to UTC."""

    zone: tzinfo
    years: int  # to add to the times without a year
    shifts: Mapping[str, int] = frozendict()  # microseconds to add to the naive times of some nodes
    path: Path | None = None  # of the log, whose lines show where an hour is repeated
    has_viewer_times: bool = False  # so the times that messages quote may be in another zone


class LogCalendar(NamedTuple):
    """The zone and the year of one log."""

    zone: CachedZone
    years: int  # to add to the times without a year
    shift_us: int = 0  # of the node whose log it is

    def instant(self, moment: LineTime) -> int:
        """Return the instant of a line's time."""
        if moment.absolute:
            return moment.time_us
        return self.first_occurrence(moment) + self.shift_us

    def first_occurrence(self, moment: LineTime) -> int:
        """Convert a naive time to UTC; an ambiguous time at the end of DST gives its first occurrence."""
        return self.zone.to_utc(moment.time_us if moment.dated else add_years(moment.time_us, self.years))


class DatedLog:
    """A log whose zone and year are known: its events and records with instants instead of naive times."""

    def __init__(self, log: ParsedLog, node: str | None, dating: DatingParameters, aliases: Mapping[str, str]) -> None:
        self._log = log
        self._node = node
        self._dating = dating
        self._aliases = aliases
        self.calendar = LogCalendar(CachedZone(dating.zone), dating.years, dating.shifts.get(node or "", 0))

    @property
    def has_wrong_section(self) -> bool:
        """Whether the section that was read was chosen on the basis of a wrong year."""
        section = self._log.section
        return section is not None and section.years not in (None, self.calendar.years)

    def events(self) -> list[Event]:
        """Return the events, with instants and nodes."""
        log = self._log
        if not log.event_fields:
            return []
        header_fields = {
            head: (self._node_name(head.host), head.program, head.level, head.pid) for head in set(log.headers)
        }
        events, path = [], log.input.path
        for time_us, header, fields, line in zip(self._instants, log.headers, log.event_fields, log.lines, strict=True):
            writer, program, level, pid = header_fields[header]
            row = (time_us, writer, fields.node or writer, program, level, fields.kind, *fields[2:], path, line, pid)
            events.append(tuple.__new__(Event, row))  # as Event._make does, without a call for each of many events
        return events

    def naive_times(self) -> tuple[list[int], ...]:
        """Return the naive times of the events, and those of the samples, in their true year and in the order of their lines."""
        log = self._log
        events = zip(log.times, log.absolute, log.dated, strict=True) if not all(log.absolute) else ()
        return self._in_true_year(events), self._in_true_year(log.samples)

    def _in_true_year(self, moments: Iterable[tuple[int | None, int, int]]) -> list[int]:
        """Return the times of the `moments` that lack a zone.  A moment has the fields of a LineTime."""
        midnight_us = cache(lambda day: add_years(day * DAY, self.calendar.years))
        return [
            time_us if dated else midnight_us(time_us // DAY) + time_us % DAY
            for time_us, absolute, dated in moments
            if not absolute and time_us is not None
        ]

    @cached_property
    def _instants(self) -> list[int | None]:
        times = self._first_occurrences
        if not (self._repeated_hour_shifts or self._dating.shifts):
            return times
        instants = list(times)
        for index, time_us in enumerate(times):
            if time_us is not None and not self._log.absolute[index]:
                instants[index] = time_us + self._shift_of(index) + self._repeated_hour_shifts.get(index, 0)
        return instants

    def _shift_of(self, index: int) -> int:
        return self._dating.shifts.get(self._node_name(self._log.headers[index].host) or "", 0)

    @cached_property
    def _first_occurrences(self) -> list[int | None]:
        """The events' UTC times, assuming the first occurrence of an hour that the end of DST repeats."""
        log, times = self._log, list[int | None]()
        shifts: dict[int, int] = {}
        for time_us, absolute, dated in zip(log.times, log.absolute, log.dated, strict=True):
            if absolute or time_us is None:
                times.append(time_us)
                continue
            quarter = time_us // ZONE_STEP * 2 + dated
            shift = shifts.get(quarter)
            if shift is None:
                shift = self.calendar.first_occurrence(LineTime(time_us, absolute=False, dated=bool(dated))) - time_us
                shifts[quarter] = shift
            times.append(time_us + shift)
        return times

    @cached_property
    def _repeated_hour_shifts(self) -> dict[int, int]:
        """Microseconds to add to the events in the second occurrence of a repeated hour, by their index."""
        log, times, zone = self._log, self._first_occurrences, self.calendar.zone
        if not zone.repeated:
            return {}
        ambiguous = {
            index: time_us
            for index, time_us in enumerate(times)
            if time_us is not None and not log.absolute[index] and zone.repeated_after(time_us)
        }
        if not ambiguous:
            return {}
        by_line = self._times_of_lines(ambiguous)
        resolved = dict(zip(by_line, resolve_repeated_hour(by_line.values(), zone.repeated_after), strict=True))
        later = [index for index, time_us in ambiguous.items() if resolved[log.lines[index]] != time_us]
        if not later and self._begins_in_second_occurrence(ambiguous):
            later = list(ambiguous)
        return {index: zone.repeated_after(ambiguous[index]) for index in later}

    def _times_of_lines(self, ambiguous: Mapping[int, int]) -> dict[int, int]:
        """Map line numbers to first-occurrence times up to these events; any line may show the clock going back."""
        log, first, times = self._log, min(ambiguous), {}
        if self._dating.path is not None:
            begin = log.lines[first - 1] if first else 1
            for line, moment in naive_line_times(self._dating.path, begin, log.lines[max(ambiguous)]):
                naive_us = moment.time_us if moment.dated else in_nearest_year(moment.time_us, ambiguous[first])
                times[line] = self.calendar.zone.to_utc(naive_us)
        return dict(sorted((times | {log.lines[index]: time_us for index, time_us in ambiguous.items()}).items()))

    def _begins_in_second_occurrence(self, ambiguous: Mapping[int, int]) -> bool:
        """Return whether a log that never steps back starts in the second occurrence of the repeated hour."""
        log, repeated_after = self._log, self.calendar.zone.repeated_after
        for index, epoch in log.epochs:
            if (
                index in ambiguous
                and abs(ambiguous[index] + repeated_after(ambiguous[index]) - epoch * SECOND) <= _MAX_LAG_S * SECOND
            ):
                return True
        times = [self.calendar.first_occurrence(edge) for edge in (log.first, *log.samples, log.last) if edge]
        leaves_repeated_hour = bool(times) and repeated_after(times[0]) > 0 and not repeated_after(times[-1])
        return leaves_repeated_hour and times == list(resolve_repeated_hour(times, repeated_after))

    def _to_instants(self, moments: list[LineTime]) -> list[int]:
        """Convert the times of lines, given in file order, to UTC."""
        calendar = self.calendar
        if any(moment.absolute for moment in moments):
            return [calendar.instant(moment) for moment in moments]
        times = resolve_repeated_hour(map(calendar.first_occurrence, moments), calendar.zone.repeated_after)
        return [time_us + calendar.shift_us for time_us in times]

    def ends_in_second_occurrence(self) -> bool:
        """Return whether the last event is in the second occurrence of a repeated hour."""
        return len(self._log.times) - 1 in self._repeated_hour_shifts

    def records(self) -> list[OperationRecord]:
        """Return the operation records, with instants and, where it is known, their node."""
        log, quoted = self._log, dict[tuple[str | None, int], int]()
        records = []
        for index, record, time_in_message in log.records:
            time_us = self._instants[index] if record.time_us is not None else None
            if time_in_message and record.time_us is not None:
                key = log.headers[index].host, record.time_us
                time_us = quoted[key] = quoted.get(key) or self._quoted_instant(record.time_us, index)
            node = record.node or self._operation_node(record, log.headers[index].host)
            records.append(record._replace(time_us=time_us, node=node))
        if self._dating.has_viewer_times and (ahead_us := self._quoted_time_offset(records)):
            for position, (_, _, time_in_message) in enumerate(log.records):
                if time_in_message and (quoted_us := records[position].time_us) is not None:
                    records[position] = records[position]._replace(time_us=quoted_us - ahead_us)
        return records

    def _quoted_instant(self, naive_us: int, index: int) -> int:
        """Convert a time quoted in a message to UTC; if it is ambiguous, use the latest occurrence before the line."""
        first_us = self.calendar.zone.to_utc(naive_us)
        later_us = self.calendar.zone.repeated_after(first_us)
        first_us += self._shift_of(index)
        line_us = self._instants[index]
        if line_us is not None and first_us + later_us <= line_us + _MAX_LAG_S * SECOND:
            return first_us + later_us
        return first_us

    def _quoted_time_offset(self, records: list[OperationRecord]) -> int:
        """Return by how much the times that the scheduler quotes are ahead of those of the lines.

        The scheduler first quotes a failure right after the line that reports it.  It may quote when the operation began,
        so timeouts prove nothing.
        """
        reported: dict[tuple[str | None, ...], list[int]] = defaultdict(list)
        votes: Counter[int] = Counter({0: 0})
        seen = set()
        for (index, _, time_in_message), record in zip(self._log.records, records, strict=True):
            key, line_us = (record.node, record.resource, record.operation), self._instants[index]
            if line_us is None or record.time_us is None or record.status == TIMED_OUT:
                continue
            if not time_in_message:
                reported[key].append(line_us)
            elif (key, record.time_us) not in seen and reported[key]:
                seen.add((key, record.time_us))
                if abs(line_us - reported[key][-1]) <= _MAX_LAG_S * SECOND:
                    votes[zone_difference_s(record.time_us - reported[key][-1], _MAX_LAG_S) or 0] += 1
        return votes.most_common(1)[0][0] * SECOND

    def gaps(self, events: list[Event]) -> list[tuple[int, int]]:
        """Return the start and end of each unusually long gap between lines; `events` are those of this log."""
        samples = self._log.samples
        if self._log.section is None:
            samples = [sample for sample in (self._log.first, *samples, self._log.last) if sample]
        times = self._to_instants(samples)
        times += [event.time_us for event in events if event.time_us is not None]
        times.sort()
        gaps = [later - earlier for earlier, later in pairwise(times)]
        if max(gaps, default=0) < LONG_SILENCE:
            return []
        median_gap = _median(self._log.usual_gaps + Counter(filter(None, gaps)))
        min_gap = max(LONG_SILENCE, _GAP_FACTOR * median_gap)
        return [edges for edges, gap in zip(pairwise(times), gaps, strict=True) if gap >= min_gap]

    def _operation_node(self, record: OperationRecord, host: str | None) -> str | None:
        """Return the node of an operation whose message names none: the line's host, if it reports only on itself."""
        if record.reported_by in ("scheduler", "transition"):
            return None
        return self._node_name(host)

    def _node_name(self, host: str | None) -> str | None:
        """Return the cluster's name for the host of a line; the file's node where the line names no host."""
        return self._node if host is None else self._aliases.get(host, host)

    def span(self, *, is_excerpt: bool = False) -> tuple[int | None, int | None]:
        """Return the earlier and the later of the file's first and last time: its parts may be out of order.

        People paste excerpts in any order, so there the lines in between count too.
        """
        edges = self._to_instants([edge for edge in (self._log.first, self._log.last) if edge])
        if is_excerpt and edges:
            times = filter(None, (*self._to_instants(self._log.samples), *self._instants))
            earliest_us, latest_us = min(edges) - _MAX_DISORDER_US, max(edges) + _MAX_DISORDER_US
            edges += [time_us for time_us in times if earliest_us <= time_us <= latest_us]
        if self._repeated_hour_shifts:
            edges += filter(None, (self._instants[index] for index in self._repeated_hour_shifts))
        return min(edges, default=None), max(edges, default=None)


def _median(counts: Counter[int]) -> float:
    """Return the median of counted values."""
    half, below = counts.total() / 2, 0
    for value in sorted(counts):
        below += counts[value]
        if below >= half:
            return value
    return 0
