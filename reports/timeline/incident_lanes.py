"""Chooses the lanes for the timeline of one incident, and cuts them to its period."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime

from ha_report.common.times import instant
from ha_report.facts.model import Fact, FactKind
from reports.content.report_data import Bar, Lane, Timeline
from reports.timeline.lane_members import with_members

_CALM_STATES = frozenset(
    {"online", "starting", "started", "promoted", "unpromoted", "clone", "multi-primary", "disabled", "removed"}
)

Period = tuple[datetime, datetime]


def changed_lanes(timeline: Timeline, period: Period, resources: Collection[str | None] | None) -> Iterator[Lane]:
    """Yield the lanes that changed in a period, or were in trouble.

    Given the `resources` of an incident, others are left out, as their changes belong to other incidents.
    """
    for whole in timeline.lanes:
        names = resources_in(whole)
        if not names or resources is None:
            lane = cut_to(whole, period)
            if lane.bars and _has_changed(lane, period):
                yield lane
        elif any(name in resources for name in names):
            parts = _members_if_partly_down(whole, timeline.end)
            yield from (lane for part in parts if (lane := cut_to(part, period)).bars)


def _members_if_partly_down(lane: Lane, end: datetime) -> Sequence[Lane]:
    """Return the members of a group of which only a part is still down, and else the lane itself."""
    members = lane.members if lane.kind == "group" else ()
    states = {bar.state for member in members for bar in member.bars if bar.end == end}
    return members if states >= {"down", "started"} else [lane]


def without_earlier_absences(node: Lane, begin: datetime, facts: Mapping[str, Fact]) -> Lane:
    """Return a node's lane without the absences that may have ended before `begin`, though its return is seen later."""

    def may_be_over(fact: Fact) -> bool:
        end_us = fact.end.earliest_us if fact.kind is FactKind.ABSENT and fact.end else None
        return end_us is not None and instant(end_us) < begin

    bars = (bar for bar in node.bars if not any(may_be_over(facts[name]) for name in bar.facts if name in facts))
    return node._replace(bars=tuple(bars))


def resources_in(lane: Lane) -> Collection[str]:
    """Return the names of the resource that a lane shows, and of its members."""
    if lane.kind not in ("resource", "group", "clone"):
        return ()
    return {member.instance_of or member.name for member in with_members([lane])}


def cut_to(lane: Lane, period: Period) -> Lane:
    """Return a lane with the bars that reach into a period.  Marks and the DC are left to the whole timeline."""
    begin, end = period
    bars: list[Bar] = []
    for bar in lane.bars:
        if bar.end <= begin or bar.begin >= end:
            continue
        if bars and _continues(bar, bars[-1]):
            bars[-1] = bars[-1]._replace(end=bar.end)
        elif bar.is_dc or bar.evidence:
            bars.append(bar._replace(is_dc=False, evidence=None))
        else:
            bars.append(bar)
    return lane._replace(bars=tuple(bars), marks=())


def _continues(bar: Bar, earlier: Bar) -> bool:
    """Say whether two bars of a node, or of a promoted instance, would look like one."""
    is_same = (bar.begin, bar.state, bar.node) == (earlier.end, earlier.state, earlier.node)
    return is_same and bar.state in ("online", "standby", "maintenance", "cut-off", "promoted")


def _has_changed(lane: Lane, period: Period) -> bool:
    first, *later = lane.bars
    return bool(later) or first.end < period[1] or first.state not in _CALM_STATES
