"""Cuts the timeline down to one incident: its period, the lanes that changed in it, and a pin for each of its events."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from ha_report.common.times import instant
from ha_report.facts.model import Fact
from ha_report.incidents.account.model import AccountLink, LinkRole
from reports.content.report_data import Lane, Timeline
from reports.incident_list.model import IncidentEntry
from reports.timeline.incident_lanes import Period, changed_lanes, cut_to, resources_in, without_earlier_absences
from reports.timeline.layout import TimelineLayout
from reports.timeline.pins import Pin, pins_at

MAX_LANES = 6  # more would push the events off a laptop's screen
_WIDTH = 400  # pixels of the lanes beside the steps
_REACH = 2  # lengths of the incident: a time that is further away would squeeze it into a corner
_MARGIN = 0.22  # of the period, on both sides: it shows the states before and after
_LEAST_LENGTH_S = 30  # a shorter incident gets as much room around it as one of this length
_GRAVE_STATES = frozenset(
    {"down", "twice", "not-promoted", "unserved", "lost", "unclean", "fenced", "cut-off", "parted"}
)
_CORE_ROLES = (LinkRole.FAULT, LinkRole.OBSTACLE, LinkRole.RESPONSE)


class IncidentChart(NamedTuple):
    """The part of the timeline that the page shows with an incident."""

    layout: TimelineLayout
    lanes: list[Lane]
    pins: list[Pin]  # from left to right
    lanes_left_out: int  # that changed too


def incident_chart(
    timeline: Timeline,
    entry: IncidentEntry | None,
    events: Sequence[AccountLink],
    facts: Mapping[str, Fact],
    as_of_us: int | None,
    *,
    stated: Collection[str] = (),
) -> IncidentChart | None:
    """Return the chart of an incident, or of the planned work in `events`; None if no lane shows anything of it.

    `stated` are the ids of the facts in the state above the chart.
    """
    own_facts = [facts[name] for name in (*(entry.facts if entry else ()), *stated) if name in facts]
    period = _period(timeline, entry, events, own_facts)
    if period is None:
        return None
    begin, end = (time.astimezone(timeline.begin.tzinfo) for time in period)
    timeline = timeline._replace(nodes=tuple(without_earlier_absences(node, begin, facts) for node in timeline.nodes))
    event_facts = [facts[name] for event in events for name in event.statement.facts if name in facts]
    resources = {fact.resource for fact in own_facts + event_facts} if own_facts else None
    lanes = list(changed_lanes(timeline, (begin, end), resources))
    if not (lanes or entry):  # a calm cluster shows where its services ran
        lanes = [lane for whole in timeline.lanes if (lane := cut_to(whole, period)).bars]
    if not lanes:
        return None
    subjects = [_lane_of(event, lanes, facts) for event in events]
    down = {facts[name].resource for name in stated if name in facts}
    best = sorted(lanes, key=lambda lane: (down.isdisjoint(resources_in(lane)), *_rank(lane, subjects, entry)))
    shown = [lane for lane in lanes if lane in best[:MAX_LANES]]
    layout = TimelineLayout(timeline._replace(begin=begin, end=end), row_of_line=lambda _: None, width=_WIDTH)
    now = _now(timeline, events, as_of_us)
    times = {number: time for number, event in enumerate(events, 1) if (time := _time_of(event, now))}
    return IncidentChart(layout, shown, pins_at(times, layout), len(lanes) - len(shown))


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
        if entry is None:
            return timeline.focus or (timeline.begin, timeline.end)
        return (timeline.begin, timeline.end) if lasts else None
    first, last = min(core), max(core)
    least_length = timedelta(seconds=_LEAST_LENGTH_S)
    reach = max(last - first, least_length) * _REACH
    others = [*filter(None, (_time_of(event, timeline.end) for event in events))]
    if entry and entry.begin.earliest_us:
        others.append(instant(entry.begin.earliest_us))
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
