"""Positions of the bars, marks and ticks: in percent of the timeline's width, so that it fits any screen without a script."""

import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import UTC, date, datetime, timedelta
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.phrases import duration_text
from ha_report.common.times import EPOCH
from reports.content.report_data import Bar, Density, Lane, Mark, Timeline
from reports.text.control_characters import one_line
from reports.text.formatting import clock_text
from reports.timeline.lane_members import number_of_resources, with_members

# Of several marks at the same place, the one with the highest number is shown.
MARK_PRIORITY = {
    "failed": 9, "not-fenced": 9, "lost": 8, "fenced": 7, "quorum-lost": 6, "change": 3, "decided": 3, "cleaned": 2, "quorum": 2,
}  # fmt: skip

EDGE_MARGIN = 1.2  # percent left free on both sides for marks at the very end; timeline_axis.js has the same
OVERHANG = 0.3  # percent: a bar that goes on beyond the visible time ends this far past the edge
DESKTOP_WIDTH, PHONE_WIDTH = 960, 270  # pixels of the lanes on a common screen, and on a phone
CHARACTER_WIDTH = 6.7  # pixels of a letter; a CJK character is as wide as two
MIN_MARK_DISTANCE = 17  # pixels: marks closer than this would overlap
MARK_EXTENT = 9  # pixels from the edge of a mark to its centre
DIGIT_WIDTH = 7  # pixels of a digit in the number behind a mark
_TICK_WIDTH = 100  # pixels for the label of a tick
SNAPSHOT_WIDTH = 16  # pixels of a state that only one snapshot shows, for no length of time
# Pixels of bars, of lanes with bars that overlap, and above them.
BAR_HEIGHT, STACKED_BARS_HEIGHT, TOP_MARGIN = 26, 34, 2
# Percent of the strip's height: the errors at its top, and the space between them and the lines.
ERRORS_HEIGHT, GAP = 34, 8
_IN_LEGEND = ("down", "maybe", "planned", "possibly", "twice", "silent", "busy")  # states whose bars may have no text
_MINUTE, _HOUR, _DAY = 60, 3600, 86400
# Distances between ticks, in seconds; timeline_axis.js has the same.
STEPS_S = (
    *(0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30),
    *(minutes * _MINUTE for minutes in (1, 2, 5, 10, 15, 30)),
    *(hours * _HOUR for hours in (1, 2, 3, 6, 12)),
    *(days * _DAY for days in (1, 2, 7, 14, 28, 91, 182, 364)),
)


class Tick(NamedTuple):
    """A labelled time on the axis."""

    time: datetime
    label: str


def ticks(begin: datetime, end: datetime, most: int = 8) -> list[Tick]:
    """Return at most `most` round times between `begin` and `end`; the first tick of each day has the date."""
    span = (end - begin).total_seconds()
    step = next((step for step in STEPS_S if span / step < most), STEPS_S[-1])
    width = timedelta(seconds=step)
    epoch = EPOCH.replace(tzinfo=begin.tzinfo)  # so that ticks are round in the zone of `begin`
    number = -((epoch - begin) // width)  # the first tick not before the begin
    axis_ticks: list[Tick] = []
    several_days = begin.date() != end.date()
    while (time := epoch + number * width) <= end and len(axis_ticks) < most:
        if step < _DAY:  # the offset may have changed since `begin`
            time = time.astimezone(UTC).astimezone(begin.tzinfo)
        starts_day = several_days and (not axis_ticks or axis_ticks[-1].time.date() != time.date())
        axis_ticks.append(Tick(time, tick_label(time, step, dated=starts_day)))
        number += 1
    return axis_ticks


def tick_label(time: datetime, step_s: float, *, dated: bool) -> str:
    """Return "02:01:35", "02:01", "11-23 02:00" or "2026-11-23", depending on the step between ticks."""
    if step_s >= _DAY:
        return f"{time:%Y-%m-%d}"
    if step_s >= _MINUTE:
        return f"{time:%m-%d %H:%M}" if dated else f"{time:%H:%M}"
    # With seconds, there is no room for a date.
    return f"{time:%H:%M:%S}.{time.microsecond // 1000:03d}" if step_s < 1 else f"{time:%H:%M:%S}"


class Box(NamedTuple):
    """The position of a bar."""

    x: str  # percent of the lane's width, as the next two
    end: str
    width: str
    y: int
    height: int
    baseline: int  # of its text


class BarLabel(NamedTuple):
    """Which text of a bar is shown, and where."""

    fits: str  # "long", "short", or "" for none
    x: str = ""  # percent
    dx: int = 0  # pixels from there; without them the text is centred there
    fits_phone: bool = False
    phone_x: str = ""  # percent: where the short text is on a phone, if this one does not fit there


_NO_LABEL = BarLabel("")


class ShownMark(NamedTuple):
    """A mark, and how it is drawn."""

    mark: Mark
    occurrences: int  # number of events that it stands for; 0: it is hidden below another mark


class TimelineLayout(NamedTuple):
    """The timeline at the scale that shows its whole time."""

    timeline: Timeline
    row_of_line: Callable[[Source], str | None]  # the id of the table row that shows a log line
    width: int = DESKTOP_WIDTH

    def row_ids(self, lines: Sequence[Evidence]) -> str:
        """Return the ids of the table rows that show `lines`, "-" for a line without; "" if none has one."""
        ids = [self.row_of_line(Source(line.file, line.line)) or "-" for line in lines]
        return " ".join(ids) if set(ids) - {"-"} else ""

    @property
    def legend_kinds(self) -> list[str]:
        """The kinds that the legend explains: of marks, then of bars."""
        lanes = list(with_members(self.timeline.lanes))
        marks = {mark.kind for lane in lanes for mark in lane.marks}
        bars = {bar.state for lane in lanes for bar in lane.bars}
        return [*(kind for kind in MARK_PRIORITY if kind in marks), *(kind for kind in _IN_LEGEND if kind in bars)]

    @property
    def longest_name(self) -> int:
        """The length of the longest lane name."""
        return max((len(lane.name) for lane in with_members(self.timeline.lanes)), default=0)

    @property
    def quiet_counts(self) -> tuple[int, int]:
        """The number of nodes and of resources that nothing happened to."""
        lanes = self.timeline.quiet_lanes
        return sum(lane.kind == "node" for lane in lanes), number_of_resources(lanes)

    def x_percent(self, time: datetime) -> float:
        """Return the position of a time in percent."""
        whole = self.timeline.end - self.timeline.begin
        return EDGE_MARGIN + (100 - 2 * EDGE_MARGIN) * ((time - self.timeline.begin) / whole)

    def x_attribute(self, time: datetime) -> str:
        """Return the position of a time as an SVG attribute."""
        return f"{self.x_percent(time):.3f}%"

    def _edges(self, bar: Bar) -> tuple[float, float]:
        """Return where the visible part of a bar begins and ends, in percent."""
        return max(self.x_percent(bar.begin), -OVERHANG), min(self.x_percent(bar.end), 100 + OVERHANG)

    def offset(self, time: datetime) -> str:
        """Return the milliseconds from the start of the timeline."""
        return f"{(time - self.timeline.begin).total_seconds() * 1000:.3f}".rstrip("0").rstrip(".")

    @property
    def ticks(self) -> list[Tick]:
        """The ticks of the axis."""
        return ticks(self.timeline.begin, self.timeline.end, most=min(self.width // _TICK_WIDTH, 8))

    def height(self, bars: Sequence[Bar]) -> int:
        """Return the height of the bars of a lane in pixels."""
        return STACKED_BARS_HEIGHT if any(bar.tracks > 1 for bar in bars) else BAR_HEIGHT

    def box(self, bar: Bar, lane_height: int = BAR_HEIGHT) -> Box:
        """Return the position of a bar in a lane whose bars are `lane_height` pixels high; even the shortest is visible."""
        height = lane_height // bar.tracks
        begin, end = self._edges(bar)
        top, inner = TOP_MARGIN + bar.track * height, max(height - (bar.tracks > 1), 2)
        return Box(
            x=f"{begin:.3f}%",
            end=f"{end:.3f}%",
            width=f"{max(end - begin, 0.12):.3f}%" if bar.begin < bar.end else str(SNAPSHOT_WIDTH),
            y=top,
            height=inner,
            baseline=top + inner // 2 + 4,
        )

    def bar_label(self, bar: Bar, long: str, short: str, mark_extents: Sequence[tuple[float, int, int]]) -> BarLabel:
        """Return which text of a bar fits between the marks of its lane; `mark_extents` are their positions."""
        if bar.tracks > 2:  # noqa: PLR2004 -- a third of the height is too low for text
            return _NO_LABEL
        if bar.begin == bar.end:
            return BarLabel("short", self.x_attribute(bar.begin), SNAPSHOT_WIDTH // 2, fits_phone=True)
        share = (bar.end - bar.begin) / (self.timeline.end - self.timeline.begin)
        if share * self.width <= CHARACTER_WIDTH:  # as most bars of a long history are
            return _NO_LABEL
        begin, end = (min(max(edge, 0), 100) * self.width / 100 for edge in self._edges(bar))
        if end - begin <= width_of("x"):
            return _NO_LABEL
        spans = free_spans(begin, end, mark_extents)
        for name, text in (("long", long), ("short", short)):
            free = _first_span_with_room(spans, text, 1)
            if free is not None:
                x, dx = _text_position(free, begin, is_centred=name == "short" or bar.state == "down")
                if _first_span_with_room([free], text, self.width / PHONE_WIDTH):
                    on_phone = None
                else:
                    on_phone = _first_span_with_room(spans, short, self.width / PHONE_WIDTH)
                other = ""
                if on_phone and bar.state == "down":
                    other = f"{on_phone.middle * 100 / self.width:.3f}%"
                return BarLabel(
                    name,
                    f"{x * 100 / self.width:.3f}%",
                    dx,
                    _first_span_with_room([free], text, self.width / PHONE_WIDTH) is not None,
                    other,
                )
        return _NO_LABEL

    def shown_marks(self, lane: Lane) -> list[ShownMark]:
        """Return the marks of a lane as they are drawn on a common screen, where some hide others."""
        return [*_collapsed(group) for group in self._overlapping_groups(lane.marks)]

    def _overlapping_groups(self, marks: Sequence[Mark]) -> Iterator[list[Mark]]:
        """Yield the groups of marks that would overlap."""
        group: list[Mark] = []
        at = 0.0  # pixels: the position of the group's top mark
        priority = occurrences = 0
        for mark in marks:
            here = self._x_pixels(mark)
            if group and here - at >= MIN_MARK_DISTANCE + count_width(occurrences):
                yield group
                group, priority, occurrences = [], 0, 0
            if MARK_PRIORITY[mark.kind] > priority:  # the first of equals, as in `_collapsed`
                at, priority = here, MARK_PRIORITY[mark.kind]
            group.append(mark)
            occurrences += mark.occurrences
        if group:
            yield group

    def _x_pixels(self, mark: Mark) -> float:
        return self.x_percent(mark.time) * self.width / 100

    def mark_extents(self, marks: Sequence[ShownMark]) -> list[tuple[float, int, int]]:
        """Return the positions of marks on a common screen, and their extent to the left and right, in pixels."""
        return [
            (self._x_pixels(shown.mark), MARK_EXTENT, MARK_EXTENT + count_width(shown.occurrences))
            for shown in marks
            if shown.occurrences
        ]

    def density_path(self, density: Density, *, errors: bool) -> str:
        """Return the bars of the strip as one path, in a box with one unit for each bin and 100 units high.

        Errors are above the lines and have a separate scale, so that a dozen errors among thousands of lines are visible.
        """
        base, room = (ERRORS_HEIGHT, ERRORS_HEIGHT) if errors else (100, 100 - ERRORS_HEIGHT - GAP)
        most = density.maxima[errors]
        parts = []
        for number, *counts in density.counts:
            height = _density_bar_height(counts[errors], most, room)
            if height:
                parts.append(f"M{number} {base}v-{height}h1v{height}z")
        return "".join(parts)

    def view_box(self, density: Density) -> str:
        """Return the viewBox that shows the whole strip."""
        room = density.bins * EDGE_MARGIN / (100 - 2 * EDGE_MARGIN)
        return f"{-room:.3f} 0 {density.bins + 2 * room:.3f} 100"


def _collapsed(group: Sequence[Mark]) -> list[ShownMark]:
    """Let the gravest of some marks stand for all of them."""
    top_mark = max(group, key=lambda mark: MARK_PRIORITY[mark.kind])
    occurrences = sum(mark.occurrences for mark in group)
    return [ShownMark(mark, occurrences if mark is top_mark else 0) for mark in group]


class FreeSpan(NamedTuple):
    """A part of a bar that no mark covers, in pixels."""

    begin: float
    end: float
    mark: float  # the position of the mark before it

    @property
    def middle(self) -> float:
        """The position of a text in its middle."""
        return (self.begin + self.end) / 2


def free_spans(begin: float, end: float, mark_extents: Sequence[tuple[float, int, int]]) -> list[FreeSpan]:
    """Return the parts from `begin` to `end` that no mark covers."""
    free, start, before = [], begin, begin
    for at, left, right in mark_extents:
        if start - right < at < end + left:
            free.append(FreeSpan(start, min(at - left, end), before))
            start, before = at + right - 2, at
    return [*free, FreeSpan(start, end, before)]


def _text_position(free: FreeSpan, bar_begin: float, *, is_centred: bool) -> tuple[float, int]:
    """Return the anchor of a text in a free span, and the text's offset from it, in pixels."""
    if is_centred:
        return free.middle, 0
    if free.begin == bar_begin:
        return bar_begin, 6
    return free.mark, round(free.begin - free.mark) + 4


def _first_span_with_room(spans: Iterable[FreeSpan], text: str, shrinkage: float) -> FreeSpan | None:
    """Return the first span with room for a text on a screen whose lanes are so many times narrower."""
    needed = width_of(text) * shrinkage
    return next((free for free in spans if text and free.end - free.begin > needed), None)


def _density_bar_height(count: int, most: int, room: int) -> int:
    """Return the height of a bar, by the square root of its count: next to a burst of thousands, the rest is visible."""
    return max(round(room * math.sqrt(count / most)), 7) if count else 0


def count_width(number: int) -> int:
    """Return the width in pixels of the count next to a mark; a count of 1 is not drawn."""
    return DIGIT_WIDTH * len(str(number)) if number > 1 else 0


def width_of(text: str) -> float:
    """Return the approximate width of a text in a bar, with some space around it."""
    wide = 0 if text.isascii() else sum(ord(letter) > 0x2E80 for letter in text)  # noqa: PLR2004 -- where CJK begins
    return 12 + CHARACTER_WIDTH * (len(text) + wide)


def bar_length_text(begin: datetime, end: datetime) -> str:
    """Return the length of a bar."""
    return duration_text((end - begin).total_seconds())


def span_text(begin: datetime, end: datetime, day: date | None) -> str:
    """Return "02:01:35.699 – 02:01:39", with each date once unless it is `day`."""
    return f"{clock_text(begin, day)} – {clock_text(end, begin.date())}"


def first_row(rows: str) -> str:
    """Return the link target of a mark: the first of its table rows, or the timeline itself."""
    return next((row for row in rows.split() if row != "-"), "timeline")


def evidence_text(evidence: Iterable[Evidence], folder: str = "") -> str:
    """Return a line for each log line: its file without `folder`, its number, a tab, its text."""
    return "\n".join(
        f"{one_line(line.file.removeprefix(folder))}:{line.line}\t{one_line(line.text)}" for line in evidence
    )
