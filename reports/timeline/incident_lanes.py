"""Chooses the lanes for the timeline of one incident, and cuts them to its period."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime

from ha_report.cluster.grouping import grouped
from ha_report.common.times import instant
from ha_report.facts.model import Fact, FactKind
from reports.content.report_data import Bar, Lane, Timeline
from reports.timeline.lane_members import with_members

_CALM_STATES = frozenset(
    {"online", "starting", "started", "promoted", "unpromoted", "clone", "multi-primary", "disabled", "removed"}
)
_CLONE_OUTAGES = {FactKind.NOT_PROMOTED: "not-promoted", FactKind.DOWN: "down"}  # the later covers the earlier
_MAX_CLONE_OUTAGES = 50  # of one kind in a lane: more could not be told apart

Period = tuple[datetime, datetime]


def changed_lanes(timeline: Timeline, period: Period, facts: Sequence[Fact] | None) -> Iterator[Lane]:
    """Yield the lanes that changed in a period, or were in trouble.

    Given the `facts` of an incident, other resources are left out, as their changes belong to other incidents.
    """
    by_resource = grouped(facts or (), lambda fact: fact.resource)
    for whole in timeline.lanes:
        names = resources_in(whole)
        own_facts = [fact for name in sorted(names) for fact in by_resource.get(name, ())]
        if names and facts is not None and not own_facts:
            continue
        lane = _cut_to(whole, period)
        if lane.kind == "clone":
            lane = _cut_to(_with_outages(lane, own_facts, timeline), period)
        if lane.bars and (own_facts or _has_changed(lane, period)):
            yield lane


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


def _cut_to(lane: Lane, period: Period) -> Lane:
    """Return a lane with the bars that reach into a period.  Marks and the DC are left to the whole timeline."""
    begin, end = period
    bars: list[Bar] = []
    for bar in lane.bars:
        if bar.end <= begin or bar.begin >= end:
            continue
        if bars and _continues(bar, bars[-1]):
            bars[-1] = bars[-1]._replace(end=bar.end)
        else:
            bars.append(bar._replace(is_dc=False, evidence=None))
    return lane._replace(bars=tuple(bars), marks=())


def _continues(bar: Bar, earlier: Bar) -> bool:
    """Say whether two bars of a node, or of a promoted instance, would look like one."""
    is_same = (bar.begin, bar.state, bar.node) == (earlier.end, earlier.state, earlier.node)
    return is_same and bar.state in ("online", "standby", "maintenance", "cut-off", "promoted")


def _has_changed(lane: Lane, period: Period) -> bool:
    first, *later = lane.bars
    return bool(later) or first.end < period[1] or first.state not in _CALM_STATES


def _with_outages(lane: Lane, facts: Sequence[Fact], timeline: Timeline) -> Lane:
    """Add to the lane of a clone, which only counts its instances, when it was certainly down or not promoted."""
    bars = list(lane.bars)
    for kind, state in _CLONE_OUTAGES.items():
        outages = [fact for fact in facts if fact.kind is kind and not fact.is_intended]
        for fact in outages[-_MAX_CLONE_OUTAGES:]:
            if cover := _outage_bar(fact, state, timeline):
                bars = [*_uncovered(bars, cover), cover]
    return lane._replace(bars=tuple(sorted(bars, key=lambda bar: bar.begin)))


def _outage_bar(fact: Fact, state: str, timeline: Timeline) -> Bar | None:
    if fact.begin.latest_us is None:
        return None
    begin = instant(fact.begin.latest_us)
    end = timeline.end if fact.end is None else instant(fact.end.earliest_us or fact.begin.latest_us)
    if begin >= end:
        return None
    zone = timeline.begin.tzinfo
    return Bar(begin.astimezone(zone), end.astimezone(zone), state, facts=(fact.id,), outage=fact)


def _uncovered(bars: Sequence[Bar], cover: Bar) -> Iterator[Bar]:
    for bar in bars:
        if bar.begin < cover.begin:
            yield bar._replace(end=min(bar.end, cover.begin))
        if bar.end > cover.end:
            yield bar._replace(begin=max(bar.begin, cover.end))
