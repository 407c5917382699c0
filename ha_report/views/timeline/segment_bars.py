"""Draws the segments of resources over the bars that say where they were, so that lanes agree with the list."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta
from itertools import accumulate

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.time_spans import merge_spans
from ha_report.common.times import instant
from ha_report.facts.model import FactKind, ids_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.model import Segment, Served, Wanted, Why, clipped, overlay
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.segments.of_services import waits_for_move
from ha_report.views.incident_list.segment_kinds import SegmentKind, kind_of_outage
from reports.content.report_data import Bar, Lane

_RUNNING_STATES = frozenset({"started", "part", "apart", "promoted", "clone", "multi-primary"})
_STOPPED_STATES = frozenset({"down", "disabled", "removed", "twice"})
_OUTAGE_STATES = frozenset({"down", "not-promoted"})


def with_segments(data: ClusterData, lane: Lane, names: Sequence[str], end_us: int) -> Lane:
    """Return the lane of some resources with the times in which they did not serve, or may not have."""
    if lane.kind == "instance":
        return lane
    members = tuple(with_segments(data, member, [member.name], end_us) for member in lane.members)
    candidates = [*resource_segments(data, name) for name in names]
    candidates += [*waits_for_move(data).get(name, ()) for name in names]
    failing = [segment for segment in candidates if _is_trouble(data, segment)]
    segments = clipped(overlay(sorted(failing, key=lambda each: each.served is not Served.NO)), (START_OF_TIME, end_us))
    down = [_outage_bar(segment) for segment in segments if segment.served is Served.NO]
    doubts = [*filter(_is_visible, _doubt_bars(lane.bars, segments))]
    if not (down or doubts):
        return lane._replace(members=members)
    stopped = [bar for bar in lane.bars if bar.state in _STOPPED_STATES]
    others = (bar for bar in lane.bars if bar.state not in _STOPPED_STATES)
    uncovered = subtract_bars(others, [bar._replace(node=None) for bar in (*down, *doubts)])
    bars = [*uncovered, *doubts, *_with_earlier_begins(stopped, subtract_bars(down, stopped))]
    return lane._replace(bars=tuple(sorted(bars, key=lambda bar: (bar.state == "twice", bar.begin))), members=members)


def _with_earlier_begins(bars: Iterable[Bar], outages: Sequence[Bar]) -> Iterator[Bar]:
    """Yield both kinds of bars.  The time from a failed monitor to the stop becomes part of the bar that follows it."""
    by_end = {outage.end: outage for outage in outages if outage.state == "down"}
    for bar in bars:
        begin = bar.begin
        while bar.state == "down" and begin in by_end:
            begin = by_end.pop(begin).begin
        yield bar._replace(begin=begin)
    yield from (outage for outage in outages if outage.state != "down" or outage.end in by_end)


def _is_trouble(data: ClusterData, segment: Segment) -> bool:
    """Say whether a resource that was meant to serve did not, or may not have.  It need not be part of a service."""
    if segment.why is Why.RESTING and segment.fact and segment.fact.lasts:
        return segment.served is Served.NO and segment.resource in present_state(data).unintended_outages
    return segment.why in (Why.OUTAGE, Why.LAPSE) and segment.wanted is Wanted.YES


def _outage_bar(segment: Segment) -> Bar:
    fact, (begin, end) = segment.fact, map(instant, segment.span)
    if fact is None or segment.resource is None:
        return Bar(begin, end, "unserved", segment.node)
    state = "not-promoted" if fact.kind is FactKind.NOT_PROMOTED else "down"
    return Bar(begin, end, state, facts=ids_of(fact), outage=fact)


def _doubt_bars(bars: Sequence[Bar], segments: Sequence[Segment]) -> Iterator[Bar]:
    """Yield when a resource may have been down, while it was active on a node or before the lane shows it at all."""
    unknown = (segment for segment in segments if segment.served is Served.UNKNOWN)
    spans = merge_spans(segment.span for segment in unknown if segment.begin_us != START_OF_TIME)
    doubts = [Bar(instant(begin_us), instant(end_us), "maybe") for begin_us, end_us in spans]
    yield from subtract_bars(doubts, bars)
    begins, ends = [doubt.begin for doubt in doubts], [doubt.end for doubt in doubts]
    for bar in bars:
        if bar.state in _RUNNING_STATES:
            for doubt in doubts[bisect_right(ends, bar.begin) : bisect_left(begins, bar.end)]:
                yield bar._replace(begin=max(bar.begin, doubt.begin), end=min(bar.end, doubt.end), state="maybe")


def _is_visible(bar: Bar) -> bool:
    return bar.end - bar.begin > timedelta(microseconds=ROUNDING)  # times are printed to the second


def as_listed(data: ClusterData, lane: Lane) -> Lane:
    """Return a lane, whose bars have their facts, with the outages of planned work drawn as such."""

    def relabelled(bar: Bar) -> Bar:
        kinds = {kind_of_outage(data, fact) for fact in bar.facts} if bar.state in _OUTAGE_STATES else None
        return bar._replace(state="planned", outage=None) if kinds == {SegmentKind.PLANNED} else bar

    members = tuple(as_listed(data, member) for member in lane.members)
    return lane._replace(bars=tuple(map(relabelled, lane.bars)), members=members)


def subtract_bars(bars: Iterable[Bar], covers: Sequence[Bar]) -> list[Bar]:
    """Return the parts of `bars` that no bar of `covers` overlaps."""
    covers = sorted(covers, key=lambda cover: cover.begin)
    begins, latest_ends = [cover.begin for cover in covers], list(accumulate((cover.end for cover in covers), max))
    remaining: list[Bar] = []
    for bar in bars:
        parts = [bar]
        for cover in covers[bisect_right(latest_ends, bar.begin) : bisect_left(begins, bar.end)]:
            parts[-1:] = _subtract_bar(parts[-1], cover) if parts else ()  # the others end before this cover
        remaining += parts
    return remaining


def _subtract_bar(bar: Bar, cover: Bar) -> Iterator[Bar]:
    """Yield the parts of a bar before and after another one, unless the two are of different nodes."""
    is_elsewhere = None not in (bar.node, cover.node) and bar.node != cover.node
    if is_elsewhere or bar.begin >= cover.end or bar.end <= cover.begin:
        yield bar
        return
    if bar.begin < cover.begin:
        yield bar._replace(end=cover.begin)
    if bar.end > cover.end:
        yield bar._replace(begin=cover.end)
