"""Links each bar of the timeline to the facts that it shows."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex
from ha_report.common.time_bounds import first_of
from ha_report.common.times import microseconds
from ha_report.facts.all_facts import facts_of, facts_of_node, facts_of_resource
from ha_report.facts.interruptions import interruptions, spanning_outage
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.segments.stays import Stay, stays_of
from reports.content.report_data import Bar, Lane

_KINDS_BY_STATE: dict[str, tuple[FactKind, ...]] = {
    **dict.fromkeys(("down", "unsure", "disabled", "removed"), (FactKind.DOWN, FactKind.UNSEEN)),
    **dict.fromkeys(("started", "unpromoted", "part", "apart", "clone"), (FactKind.RAN,)),
    **dict.fromkeys(("promoted", "multi-primary", "promoted-twice"), (FactKind.PROMOTED,)),
    **dict.fromkeys(("lost", "fenced", "shutdown", "booted", "offline", "unclean"), (FactKind.ABSENT,)),
    "cut-off": (FactKind.ABSENT, FactKind.MEMBER),  # of two equal sides, neither is absent
    "twice": (FactKind.RAN_TWICE,),
    "online": (FactKind.MEMBER,),
    "standby": (FactKind.STANDBY,),
    "maintenance": (FactKind.MAINTENANCE,),
    "parted": (FactKind.SPLIT,),
}


def with_facts(data: ClusterData, lane: Lane, *, only_outages: bool) -> Lane:
    """Return a lane with fact ids on its bars; "possibly running", log gaps and merged bars get none."""
    wanted_states = ["down"] if only_outages else _KINDS_BY_STATE
    states = {bar.state for bar in lane.bars}.intersection(wanted_states)
    indexes = {
        state: TimeIndex(_facts_of_lane(data, lane, _KINDS_BY_STATE[state]), partial(_drawn_span, data))
        for state in states
    }
    bars = [
        _bar_with_facts(bar, indexes[bar.state]) if bar.state in states and not bar.facts else bar for bar in lane.bars
    ]
    return lane._replace(
        bars=tuple(_without_shared_outages(bars)),
        members=tuple(with_facts(data, member, only_outages=only_outages) for member in lane.members),
    )


def _without_shared_outages(bars: Sequence[Bar]) -> Iterator[Bar]:
    """Keep the length of an outage off the bars that show only a part of it, as those between failed starts do."""
    bar_counts = Counter(fact for bar in bars if bar.state == "down" for fact in bar.facts)
    for bar in bars:
        yield bar._replace(outage=None) if bar.outage and bar_counts[bar.outage.id] > 1 else bar


def _facts_of_lane(data: ClusterData, lane: Lane, kinds: tuple[FactKind, ...]) -> list[Fact]:
    if lane.kind == "partitions":
        return facts_of(data, *kinds)
    if lane.kind == "node":
        return facts_of_node(data, lane.name, *kinds)
    names = dict.fromkeys(member.instance_of or member.name for member in lane.members or [lane])
    return [*facts_of_resource(data, name, *kinds) for name in names]


def _drawn_span(data: ClusterData, fact: Fact) -> tuple[int, int]:
    """Return the widest time span of a fact; if its earliest start is unknown, use the latest, to exclude earlier bars."""
    if fact.kind is FactKind.DOWN and fact.lasts:  # if its start is unknown, no earlier run is known either
        return fact.span
    begin_us = first_of(*fact.begin)
    if begin_us is None:  # an undated fact may belong to any bar before its end
        begin_us = START_OF_TIME
    end_us = (fact.end and fact.end.time_us) or END_OF_TIME
    if fact.kind is FactKind.RAN and fact.resource and fact.end and fact.end.latest_us is None:
        runs = _run_index(data, fact.resource).overlapping(end_us, end_us)  # drawn beyond their last proof
        end_us = max((run.end_us for run in runs if run.node == fact.node), default=end_us)
    return begin_us, end_us


@per_cluster
def _run_index(data: ClusterData, resource: str) -> TimeIndex[Stay]:
    return TimeIndex(stays_of(data).get(resource, ()), lambda stay: (stay.begin_us, stay.end_us))


def _bar_with_facts(bar: Bar, index: TimeIndex[Fact]) -> Bar:
    begin_us, end_us = microseconds(bar.begin), microseconds(bar.end)
    near = index.overlapping(begin_us + 1, end_us - 1) or index.overlapping(begin_us, end_us)
    if bar.state == "unclean" and begin_us < end_us:  # a node is unclean before it first joins, too
        near = [fact for fact in near if fact.span[0] < end_us]
    on_node = [fact for fact in near if bar.node is None or fact.node in (None, bar.node)]
    facts = [fact for fact in on_node if fact.time_us is None or fact.time_us < end_us] or on_node
    if bar.state == "down" and all(fact.kind is FactKind.UNSEEN for fact in facts):
        facts = on_node  # only a later status may confirm the outage
    bar = bar._replace(facts=tuple(fact.id for fact in facts))
    return _with_outage(bar, facts) if bar.state == "down" and facts else bar


def _with_outage(bar: Bar, facts: Sequence[Fact]) -> Bar:
    """Attach the outage for the bar's label, provided that `facts` amount to exactly one outage."""
    down = [fact for fact in facts if fact.kind is FactKind.DOWN]
    if not down:
        return bar._replace(state="unsure")
    if len(down) == 1:
        return bar._replace(outage=down[0])
    first, *others = interruptions(down)
    is_single_outage = not others and len({fact.resource for fact in down}) == len(down)
    return bar._replace(outage=spanning_outage(first)) if is_single_outage else bar
