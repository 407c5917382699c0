"""Draws into the lanes what the state says of an outage: that a clone was down, and how early the outage may have begun."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from datetime import datetime, timedelta
from operator import attrgetter

from ha_report.cluster.grouping import grouped
from ha_report.common.times import instant
from ha_report.facts.model import Fact, FactKind
from reports.content.report_data import Bar, Lane, Timeline
from reports.timeline.incident_lanes import resources_in

_CLONE_OUTAGES = {FactKind.NOT_PROMOTED: "not-promoted", FactKind.DOWN: "down"}  # the later covers the earlier
_MAX_CLONE_OUTAGES = 50  # of one kind in a lane: more could not be told apart
_RUNNING_STATES = frozenset({"started", "part", "promoted", "clone"})


def with_stated_outages(timeline: Timeline, facts: Iterable[Fact], planned: AbstractSet[str] = frozenset()) -> Timeline:
    """Return the timeline as the page draws it.  The `facts` are those of its incidents, and `planned` the ids of planned work."""
    dated = {fact.id: fact for fact in timeline.clone_outages}
    outages = (dated.get(fact.id, fact) for fact in facts if fact.kind in _CLONE_OUTAGES and not fact.is_intended)
    by_resource = grouped(outages, lambda fact: fact.resource)
    return timeline._replace(
        resources=tuple(
            _completed(_with_planned_stops(lane, planned), by_resource, timeline) for lane in timeline.resources
        ),
        quiet_lanes=tuple(_completed(lane, by_resource, timeline) for lane in timeline.quiet_lanes),
    )


def _with_planned_stops(lane: Lane, planned: AbstractSet[str]) -> Lane:
    """Draw the outages of planned work as the overview does."""

    def is_planned(bar: Bar) -> bool:
        return bool(bar.facts) and planned >= set(bar.facts)

    bars = (
        bar._replace(state="planned", outage=None) if bar.state == "down" and is_planned(bar) else bar
        for bar in lane.bars
    )
    return lane._replace(bars=tuple(bars), members=tuple(_with_planned_stops(each, planned) for each in lane.members))


def _completed(lane: Lane, outages: Mapping[str | None, Sequence[Fact]], timeline: Timeline) -> Lane:
    own = sorted(
        (fact for name in sorted(resources_in(lane)) for fact in outages.get(name, ())), key=attrgetter("span")
    )
    if not own:
        return lane
    bars = _with_outages(lane.bars, own, timeline) if lane.kind == "clone" else lane.bars
    members = tuple(_completed(member, outages, timeline) for member in lane.members)
    return lane._replace(bars=tuple(_with_doubts(bars, timeline.begin)), members=members)


def _with_outages(bars: Sequence[Bar], facts: Sequence[Fact], timeline: Timeline) -> list[Bar]:
    """Add to the bars of a clone, which only count its instances, when it was certainly down or not promoted."""
    for kind, state in _CLONE_OUTAGES.items():
        outages = [fact for fact in facts if fact.kind is kind]
        for fact in outages[-_MAX_CLONE_OUTAGES:]:
            if cover := _outage_bar(fact, state, timeline):
                bars = [*_uncovered(bars, cover), cover]
    known_until = max((bar.end for bar in bars), default=timeline.end)
    if known_until < timeline.end and any(fact.lasts for fact in facts):  # only the final status shows the outage
        bars = [*bars, Bar(known_until, timeline.end, "unsure")]
    return sorted(bars, key=attrgetter("begin"))


def _outage_bar(fact: Fact, state: str, timeline: Timeline) -> Bar | None:
    if fact.begin.latest_us is None:
        return None
    end = timeline.end if fact.end is None else instant(fact.end.earliest_us or fact.begin.latest_us)
    begin, end = max(instant(fact.begin.latest_us), timeline.begin), min(end, timeline.end)
    if begin >= end:
        return None
    zone = timeline.begin.tzinfo
    return Bar(begin.astimezone(zone), end.astimezone(zone), state, facts=(fact.id,), outage=fact)


def _uncovered(bars: Sequence[Bar], cover: Bar) -> Iterator[Bar]:
    for bar in bars:
        if bar.begin < cover.begin:
            yield bar if bar.end <= cover.begin else bar._replace(end=cover.begin)
        if bar.end > cover.end:
            yield bar if bar.begin >= cover.end else bar._replace(begin=cover.end)


def _with_doubts(bars: Sequence[Bar], begin: datetime) -> Iterator[Bar]:
    """Yield the bars.  From the last sign that a resource was well until its outage is certain, it may have been down."""
    for first in bars[:1]:
        doubt_begin = max(_earliest_begin(first) or first.begin, begin)
        if doubt_begin < first.begin:
            yield Bar(doubt_begin, first.begin, "maybe")
    for bar, following in zip(bars, [*bars[1:], None], strict=False):
        doubt = _earliest_begin(following) if following and bar.state in _RUNNING_STATES else None
        if doubt is None or bar.end - doubt <= timedelta(seconds=1):  # times are printed to the second
            yield bar
            continue
        if bar.begin < doubt:
            yield bar._replace(end=doubt)
        yield bar._replace(begin=max(bar.begin, doubt), state="maybe")


def _earliest_begin(bar: Bar) -> datetime | None:
    earliest_us = bar.outage.begin.earliest_us if bar.outage else None
    return instant(earliest_us).astimezone(bar.begin.tzinfo) if earliest_us else None
