"""Cuts the timeline down to one incident: its period, the lanes that changed in it, and a pin for each of its events."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from ha_report.common.times import instant
from ha_report.facts.model import Fact
from ha_report.incidents.account.model import AccountLink, LinkRole
from reports.content.report_data import Lane, Timeline
from reports.incident_list.model import IncidentEntry
from reports.timeline.incident_lanes import Period, changed_lanes, resources_in, without_earlier_absences
from reports.timeline.layout import DESKTOP_WIDTH, TOP_MARGIN, TimelineLayout

MAX_LANES = 6  # more would push the first step off a laptop's screen
_REACH = 2  # lengths of the incident: a time that is further away would squeeze it into a corner
_MARGIN = 0.1  # of the period, on both sides: it shows the states before and after
_LEAST_LENGTH_S = 30  # a shorter incident gets as much room around it as one of this length
_POINT_RADIUS = 5  # pixels
_GRAVE_STATES = frozenset({"down", "twice", "not-promoted", "lost", "unclean", "fenced", "cut-off", "parted"})
_CORE_ROLES = (LinkRole.FAULT, LinkRole.OBSTACLE, LinkRole.RESPONSE)


class Pin(NamedTuple):
    """Where an event is on the chart."""

    number: int  # of the event, from 1
    x: float  # in percent; the nearer edge if the event is outside the period
    is_in_period: bool
    y: int | None  # pixels from the top to the lane that it concerns; None if that is not shown


class ChartRow(NamedTuple):
    """A lane, with its place in pixels."""

    lane: Lane
    top: int
    height: int


class IncidentChart(NamedTuple):
    """The timeline of an incident."""

    layout: TimelineLayout
    rows: list[ChartRow]
    pins: list[Pin]  # from left to right
    lanes_left_out: int  # that changed too

    @property
    def height(self) -> int:
        """The height of all rows in pixels."""
        return sum(row.height for row in self.rows)

    def pin_extents(self, row: ChartRow) -> list[tuple[float, int, int]]:
        """Return where pins cross a row, which its texts avoid, as `TimelineLayout.mark_extents` does for marks."""
        crossing = (pin for pin in self.pins if pin.is_in_period and (pin.y or 0) < row.top + row.height)
        return [(pin.x * DESKTOP_WIDTH / 100, _POINT_RADIUS, _POINT_RADIUS) for pin in crossing]

    def spread_pins(self, distance: float) -> list[tuple[Pin, float]]:
        """Return each pin with the position of its number, at least `distance` percent from its neighbours."""
        positions: list[float] = []
        for pin in self.pins:
            positions.append(max(pin.x, positions[-1] + distance) if positions else pin.x)
        limits = (100 - distance * later for later in reversed(range(len(positions))))
        return [(pin, round(min(x, limit), 3)) for pin, x, limit in zip(self.pins, positions, limits, strict=True)]


def incident_chart(
    timeline: Timeline,
    entry: IncidentEntry | None,
    events: Sequence[AccountLink],
    facts: Mapping[str, Fact],
    as_of_us: int | None,
) -> IncidentChart | None:
    """Return the chart of an incident, or of the planned work in `events`; None if no lane shows anything of it."""
    own_facts = [facts[name] for name in entry.facts if name in facts] if entry else []
    period = _period(timeline, entry, events, own_facts)
    if period is None:
        return None
    begin, end = (time.astimezone(timeline.begin.tzinfo) for time in period)
    timeline = timeline._replace(nodes=tuple(without_earlier_absences(node, begin, facts) for node in timeline.nodes))
    stated_facts = [facts[name] for event in events for name in event.statement.facts if name in facts]
    lanes = list(changed_lanes(timeline, (begin, end), own_facts + stated_facts if entry else None))
    if not lanes:
        return None
    subjects = [_lane_of(event, lanes, facts) for event in events]
    best = sorted(lanes, key=lambda lane: _rank(lane, subjects, entry))[:MAX_LANES]
    layout = TimelineLayout(timeline._replace(begin=begin, end=end), row_of_line=lambda _: None)
    rows = list(_rows(layout, [lane for lane in lanes if lane in best]))
    pins = sorted(_pins(layout, rows, events, subjects, _now(timeline, events, as_of_us)), key=lambda pin: pin.x)
    return IncidentChart(layout, rows, pins, len(lanes) - len(rows))


def _period(
    timeline: Timeline, entry: IncidentEntry | None, events: Sequence[AccountLink], facts: Sequence[Fact]
) -> Period | None:
    """Return the time from the fault to the recovery, widened to the other events that are near it."""
    lasts = entry is not None and entry.lasts
    core_us = [event.time.time_us for event in events if entry is None or event.role in _CORE_ROLES]
    if entry:
        core_us += entry.begin.time_us, entry.end_us, *(fact.time_us for fact in facts)
    core = [time for time in map(instant, filter(None, core_us)) if timeline.begin <= time <= timeline.end]
    if not core:
        return (timeline.begin, timeline.end) if lasts else None
    first, last = min(core), max(core)
    least_length = timedelta(seconds=_LEAST_LENGTH_S)
    reach = max(last - first, least_length) * _REACH
    others = filter(None, (_time_of(event, timeline.end) for event in events))
    times = [first, last, *(time for time in others if first - reach <= time <= last + reach)]
    if lasts:
        times.append(min(last + reach, timeline.end))
    margin = max(max(times) - min(times), least_length) * _MARGIN
    return max(min(times) - margin, timeline.begin), min(max(times) + margin, timeline.end)


def _now(timeline: Timeline, events: Sequence[AccountLink], as_of_us: int | None) -> datetime:
    """Return the time of what still holds: that of the reported state, which is known to the second, or of a later event."""
    if as_of_us is None:
        return timeline.end
    now = instant(max([as_of_us, *filter(None, (event.time.time_us for event in events))]))
    return timeline.end if abs(now - timeline.end) <= timedelta(seconds=1) else now


def _time_of(event: AccountLink, now: datetime) -> datetime | None:
    if event.time.time_us:
        return instant(event.time.time_us)
    return now if event.holds or event.states_time else None


def _lane_of(event: AccountLink, lanes: Sequence[Lane], facts: Mapping[str, Fact]) -> Lane | None:
    """Return the lane of an event's resource, or else that of its node."""
    resources = {facts[name].resource for name in event.statement.facts[:1] if name in facts}
    for lane in lanes:
        if not resources.isdisjoint(resources_in(lane)):
            return lane
    return next((lane for lane in lanes if (lane.kind, lane.name) == ("node", event.node)), None)


def _rank(lane: Lane, subjects: Sequence[Lane | None], entry: IncidentEntry | None) -> tuple[bool, ...]:
    """Prefer the service that was hit hardest, then what an event concerns, then what was down or lost."""
    is_main_service = entry is not None and any(lane.name == each.service for each in entry.downtimes[:1])
    is_grave = any(bar.state in _GRAVE_STATES for bar in lane.bars)
    return not is_main_service, lane not in subjects, not is_grave


def _rows(layout: TimelineLayout, lanes: Sequence[Lane]) -> Iterator[ChartRow]:
    top = 0
    for lane in lanes:
        height = TOP_MARGIN + layout.height(lane.bars)
        yield ChartRow(lane, top, height)
        top += height


def _pins(
    layout: TimelineLayout,
    rows: Sequence[ChartRow],
    events: Sequence[AccountLink],
    subjects: Sequence[Lane | None],
    now: datetime,
) -> Iterator[Pin]:
    for number, (event, lane) in enumerate(zip(events, subjects, strict=True), 1):
        if time := _time_of(event, now):
            x = layout.x_percent(time)
            y = next((row.top + (row.height + TOP_MARGIN) // 2 for row in rows if row.lane is lane), None)
            yield Pin(number, round(min(max(x, 0), 100), 3), is_in_period=0 <= x <= 100, y=y)  # noqa: PLR2004 -- percent
