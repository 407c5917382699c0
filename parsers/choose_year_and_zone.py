"""Determines the year and time zone of each file, and adds notes about guesses and corrections."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import timedelta, tzinfo
from functools import cache
from itertools import chain, pairwise

from ha_report.cluster.cluster_data import Readings
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import LARGEST_DISORDER, ZONE_STEP
from ha_report.common.times import SECOND, instant
from ha_report.common.translation import Phrase
from parsers.file_kinds import BundleFile
from parsers.logs.convert_to_utc import DateClues, DatedLog, DatingParameters
from parsers.logs.daylight_saving import HOUR, ClockChange, SecondOccurrenceZone, changes_between, jumps
from parsers.logs.guess_year import (
    LOG_OVERHANG,
    QuotedYear,
    distance_from,
    latest_yearless_time,
    quoted_year,
    year_from_nearby_date,
    year_in_first_lines,
    year_shift_near,
    year_shift_of,
)
from parsers.logs.timestamps_and_year_rollover import DAY, add_years, fixed_zone
from parsers.logs.zone_alignment import Alignment, alignments
from parsers.source_files import Bundle

_SAMPLED_EVENTS = 500  # of each log; they usually show that all nodes agree


@dataclass(eq=False, repr=False)
class DatedFile:
    """A file with its time zone and, for a log, its year."""

    file: BundleFile
    zone: tzinfo
    has_zone_clue: bool = False  # some file indicates its zone
    quoted_year: QuotedYear | None = None
    log: DatedLog | None = None
    events: list[Event] = field(default_factory=list)
    ends_in_repeated_hour: bool = False  # the logs end in the repeated hour after daylight saving time ends

    @property
    def document_zone(self) -> tzinfo:
        """The zone of the times in a status."""
        return SecondOccurrenceZone(self.zone) if self.ends_in_repeated_hour else self.zone


class BundleDates:
    """Dates all files.  The zone comes from the user, else from the file, its node or the bundle, else it is `local_zone`."""

    def __init__(self, files: Sequence[BundleFile], user_zone: tzinfo | None, local_zone: tzinfo) -> None:
        # The UTC offset of a time long ago does not prove the present zone.  It still makes a better default than
        # ours, since that time is then shown as the node wrote it.
        former_offsets = (file.former_offset_s for file in files if file.former_offset_s is not None)
        local_zone = next(map(fixed_zone, former_offsets), local_zone)
        self.files = [DatedFile(file, user_zone or local_zone) for file in files]
        self._user_zone, self._local_zone = user_zone, local_zone
        self._logs = [dated for dated in self.files if dated.file.log is not None]
        self._clues_by_node: dict[str | None, DateClues] = defaultdict(DateClues)
        self._bundle_clues = DateClues()
        self._guessed_dates: list[int] = []  # dates that are not certain, but better than the age of a file
        self._status_dates: list[int] = []  # of statuses that belong to no node, and so apply to all nodes
        self._collections: set[tuple[Bundle, ...]] = set()  # the bundles that state when they were collected
        self._shifts: dict[str, int] = {}  # microseconds to add to the times of nodes
        self._follows_clock_change = False

    @property
    def is_zone_known(self) -> bool:
        """Whether the user or a file tells the zone, once the files are dated."""
        return bool(self._user_zone or self._bundle_clues.offsets or self._follows_clock_change)

    def date(self, readings: Readings, reread_log: Callable[[BundleFile], None]) -> None:
        """Date all files and add the resulting notes to `readings`; `reread_log` re-reads a log completely."""
        self._collect_clues()
        for dated in self.files:
            zone = self._zone_from_clues(dated)
            dated.zone = self._user_zone or zone or self._local_zone
            dated.has_zone_clue = zone is not None
        for dated in self._logs:
            if self._date_log(dated).has_wrong_section:
                reread_log(dated.file)
                self._date_log(dated)
        readings.notes += self._follow_clock_change()
        self._make_events()
        readings.notes += self._align_nodes()
        ends_in_repeated_hour = any(dated.log and dated.log.ends_in_second_occurrence() for dated in self._logs)
        for dated in self.files:
            dated.ends_in_repeated_hour = ends_in_repeated_hour
        self._note_guessed_year(readings)
        _note_ambiguous_dates([dated.file for dated in self._logs], readings)

    def _zone_from_clues(self, dated: DatedFile) -> tzinfo | None:
        for clues in self._clues_for(dated):
            if zone := clues.zone():
                return zone
        return None

    def _find_quoted_years(self) -> None:
        """Look for the year in each log.  Weaker clues count if no file has a certain date, or beside a pasted status."""
        for dated in self._logs:
            dated.quoted_year = quoted_year(dated.file.log) if dated.file.log else None
        has_certain_date = any(
            dated.file.clues.dates or (dated.quoted_year and dated.quoted_year.is_exact) for dated in self.files
        )
        if not has_certain_date:
            for dated in self._logs:
                dated.quoted_year = year_in_first_lines(dated.file.head) or dated.quoted_year
                if dated.quoted_year is None and dated.file.log:
                    dated.quoted_year = year_from_nearby_date(dated.file.log, dated.file.head)
        for dated in self._logs:  # a log may go on for days after the status that was pasted with it
            file = dated.file
            if dated.quoted_year is None and file.log and file.has_snapshot and not file.is_collected:
                dated.quoted_year = year_from_nearby_date(file.log, file.head)

    def _collect_clues(self) -> None:
        self._find_quoted_years()
        for dated in self.files:
            file = dated.file
            if dated.quoted_year and file.log and (latest_us := latest_yearless_time(file.log)) is not None:
                date = add_years(latest_us, dated.quoted_year.years) + LOG_OVERHANG
                if dated.quoted_year.is_exact:
                    file.clues.dates.append(date)
                else:
                    self._guessed_dates.append(date)
            if file.has_snapshot and file.input.node is None:
                self._status_dates += file.clues.dates
            if file.found.bundles and file.clues.dates and not (file.has_snapshot or (file.log and file.log.first)):
                self._collections.add(file.found.bundles)
            node_offsets = file.clues.offsets if file.shows_zone_of_node else []
            for clues in (self._clues_by_node[file.input.node], self._bundle_clues):
                clues.add(file.clues.dates, node_offsets)
        if not self._bundle_clues.offsets:  # the zone of a viewer or a service may be that of the nodes
            self._bundle_clues.add([], (*dated.file.clues.offsets for dated in self.files))

    def _clues_for(self, dated: DatedFile) -> tuple[DateClues, ...]:
        """Return the clues of a file, of its node and of the bundle, in order of precedence."""
        return dated.file.clues, self._clues_by_node[dated.file.input.node], self._bundle_clues

    def collected_us(self, dated: DatedFile) -> int:
        """Return when a file was collected, or a little earlier, as a naive time."""
        if dated.file.clues.dates:
            return max(dated.file.clues.dates)
        for clues in self._clues_for(dated):
            if clues.dates:
                return max(chain(clues.dates, self._status_dates))
        modified_us = dated.file.modified_us()
        return min(max(self._guessed_dates, default=modified_us), modified_us)

    def _date_log(self, dated: DatedFile) -> DatedLog:
        file = dated.file
        assert file.log is not None  # noqa: S101 - only logs come here
        if self._may_outlast_dates(dated):
            years = year_shift_near(file.log, self.collected_us(dated), file.modified_us())
        else:
            years = year_shift_of(file.log, dated.quoted_year, self.collected_us(dated))
        dating = DatingParameters(dated.zone, years, self._shifts, file.found.path, file.has_viewer_times)
        dated.log = DatedLog(file.log, file.input.node, dating, file.aliases)
        return dated.log

    def _may_outlast_dates(self, dated: DatedFile) -> bool:
        """Say whether the log `dated` takes its year from a mere date, such as that of a status, rather than from its collection."""
        if not self._bundle_clues.dates or (dated.quoted_year and dated.quoted_year.is_exact):
            return False
        return dated.file.found.bundles not in self._collections

    def _make_events(self) -> None:
        for dated in self._logs:
            dated.events = dated.log.events() if dated.log else []

    def _follow_clock_change(self) -> list[str]:
        """Switch to a zone with daylight saving time if a log shows a transition that the current zone lacks."""
        change = None if self._user_zone else next(self._clock_changes(), None)
        if change is None:
            return []
        self._follows_clock_change = True
        for dated in self.files:
            if not dated.has_zone_clue or dated.zone.utcoffset(None) in change.offsets:
                dated.zone = change.zone
        for dated in self._logs:
            self._date_log(dated)
        return [
            Phrase(
                "The logs jump by an hour when the clocks change in {zone}, so they are read in that zone. If the"
                " nodes are in another one, specify it with --timezone.",
                zone=change.name,
            )
        ]

    def _clock_changes(self) -> Iterator[ClockChange]:
        """Yield the changes that explain a jump in a log, and that no other log contradicts."""
        has_lines_in = cache(self._has_lines_in)
        for dated in self._logs:
            for before_us, after_us in _jumps_in(dated):
                for change in _changes_at(dated, before_us, after_us):
                    if change.skipped is None or not has_lines_in(*change.skipped):
                        yield change

    def _has_lines_in(self, begin_us: int, end_us: int) -> bool:
        """Say whether any log has a line between two naive times, to the quarter of an hour."""
        for dated in self._logs:
            if dated.log is None:
                continue
            quarters = {time_us // ZONE_STEP for time_us in chain(*dated.log.naive_times())}
            if any(begin_us <= quarter * ZONE_STEP < end_us for quarter in quarters):
                return True
        return False

    def _align_nodes(self) -> list[str]:
        """Shift the times of nodes with an unknown zone if they differ from their peers' by a zone offset."""
        hosts = self._hosts_of_logs()
        nodes_without_zone = hosts - self._nodes_with_zone()
        if len(hosts) <= 1 or not nodes_without_zone:
            return []
        sample_alignments = alignments((*dated.events[:_SAMPLED_EVENTS] for dated in self._logs), nodes_without_zone)
        agreeing_count = sum(not alignment.shift_s for alignment in sample_alignments)
        movable_count = min(len(nodes_without_zone), len(hosts) - 1)  # at least one node is the reference
        if agreeing_count >= movable_count:
            return []
        all_alignments = alignments((*dated.events for dated in self._logs), nodes_without_zone)
        shifted = [
            alignment for alignment in all_alignments if alignment.shift_s and not self._was_clock_set(alignment.node)
        ]
        if not shifted:
            return []
        self._shifts = {alignment.node: alignment.shift_s * SECOND for alignment in shifted}
        for dated in self._logs:
            self._date_log(dated)
        self._make_events()
        self._shift_zones()
        return [_alignment_note(alignment) for alignment in shifted]

    def _hosts_of_logs(self) -> set[str]:
        """Return the hosts that wrote lines, and the nodes that have a log, by the cluster's names for them."""
        hosts: set[str] = set()
        for dated in self._logs:
            file = dated.file
            if file.log:
                hosts.update(file.aliases.get(host, host) for host in file.log.hosts)
            if file.input.node:
                hosts.add(file.input.node)
        return hosts

    def _shift_zones(self) -> None:
        """Update the zone of the shifted nodes' files, so that their statuses are shifted too."""
        for dated in self.files:
            node = dated.file.input.node
            if node and (shift_us := self._shifts.get(node)):
                offset = instant(self._last_time(node)).astimezone(dated.zone).utcoffset()
                seconds = int((offset or timedelta(0)).total_seconds()) - shift_us // SECOND
                if abs(seconds) * SECOND < DAY:
                    dated.zone = fixed_zone(seconds)

    def _nodes_with_zone(self) -> set[str | None]:
        """Return the nodes whose zone their own files show."""
        nodes = set() if self._user_zone else {node for node, clues in self._clues_by_node.items() if clues.offsets}
        for dated in self._logs:
            if dated.file.log and dated.file.log.clock.offsets:
                rows = zip(dated.events, dated.file.log.absolute, strict=True)
                nodes |= {event.writer for event, absolute in rows if absolute and event.time_us is not None}
        return nodes

    def _was_clock_set(self, node: str) -> bool:
        """Return whether a log of the node jumps backwards; then only part of its times are wrong."""
        for dated in self._logs:
            times = [event.time_us for event in dated.events if event.writer == node and event.time_us]
            if any(later < earlier - LARGEST_DISORDER for earlier, later in pairwise(times)):
                return True
        return False

    def _last_time(self, node: str | None) -> int:
        last_events = (dated.events[-1] for dated in self._logs if dated.events and dated.file.input.node == node)
        return max(known_times(last_events), default=0)

    def _note_guessed_year(self, readings: Readings) -> None:
        yearless = [dated for dated in self._logs if dated.file.log and not all(dated.file.log.dated)]
        if yearless and not any(map(self._has_known_year, yearless)):
            readings.caveats.append(Phrase("the year is a guess"))

    def _has_known_year(self, dated: DatedFile) -> bool:
        """Say whether the log `dated` quotes its year, was collected at a known time, or lies near a date in the files."""
        if not (self._may_outlast_dates(dated) and dated.file.log and dated.log):
            return bool(self._bundle_clues.dates)
        return distance_from(dated.file.log, dated.log.calendar.years, self.collected_us(dated)) <= LOG_OVERHANG


def _note_ambiguous_dates(files: Sequence[BundleFile], readings: Readings) -> None:
    notes = [
        Phrase(
            '{file}: dates such as "{written}" can be read in two ways; this one is taken as {day}. '
            "If that is wrong, export the times in ISO 8601.",
            file=file.found.name, written=ambiguous_date[0], day=ambiguous_date[1],
        )
        for file in files
        if file.restored and file.input.events and (ambiguous_date := file.restored.export.ambiguous_date)
    ]  # fmt: skip
    if notes:
        readings.caveats.append(Phrase("day and month may be swapped"))
        readings.notes += notes


def _jumps_in(dated: DatedFile) -> Iterable[tuple[int, int]]:
    """Return the naive times of neighbouring lines between which the clocks may have changed, one pair an hour."""
    log = dated.log
    if log is None:
        return ()
    by_hour = {}
    for times in log.naive_times():
        for before_us, after_us in jumps(times):
            is_forwards = before_us < after_us
            by_hour[before_us // HOUR, is_forwards] = before_us, after_us
    return by_hour.values()


def _changes_at(dated: DatedFile, before_us: int, after_us: int) -> list[ClockChange]:
    """Return the DST transitions that explain a jump, sorted by how close their zone is to the file's."""
    offset = instant(before_us).replace(tzinfo=dated.zone).utcoffset()
    offset_next_day = instant(after_us + DAY).replace(tzinfo=dated.zone).utcoffset()
    if offset is None or offset != offset_next_day:  # the file's zone already has a transition at that time
        return []
    changes = [
        change for change in changes_between(before_us, after_us) if offset in change.offsets or not dated.has_zone_clue
    ]
    return sorted(changes, key=lambda change: min(abs((known or timedelta(0)) - offset) for known in change.offsets))


def _alignment_note(alignment: Alignment) -> str:
    minutes = abs(alignment.shift_s) // 60
    sign = "+" if alignment.shift_s > 0 else "-"
    return Phrase(
        "The logs from {node} use a different time zone than those from {peer}, or its clock is wrong: its times are shifted by {shift}, so that {count} events that both logged coincide.",
        node=alignment.node,
        peer=alignment.peer,
        shift=f"{sign}{minutes // 60}:{minutes % 60:02} h",
        count=alignment.shared,
    )
