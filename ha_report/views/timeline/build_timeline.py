"""Builds the timeline: a cluster's history as lanes over time, which the page and the terminal draw.

Where there are too many bars and marks, short and close ones are merged, so that a timeline of months has a bounded size.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from itertools import chain, islice, product
from string import ascii_uppercase

from ha_report.answer.event_importance import event_table_of
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.event_lookups import events_at
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, SETTLED
from ha_report.common.numerals import natural_sort_key
from ha_report.common.phrases import listed
from ha_report.common.times import instant, microseconds, utc
from ha_report.incidents.node_phases import NodePhase, SplitPhase, node_phases, split_phases
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.stays import stays_of
from ha_report.views.timeline.affected_lanes import split_off_quiet_lanes
from ha_report.views.timeline.bar_facts import with_facts
from ha_report.views.timeline.density import density_of
from ha_report.views.timeline.departure_effects import with_departures
from ha_report.views.timeline.marks import (
    LONGEST_QUOTE,
    change_marks,
    cleanup_marks,
    decision_marks,
    failure_marks,
    merge_marks,
    node_marks,
)
from ha_report.views.timeline.node_lanes import Lines, log_gap_bars, node_bars
from ha_report.views.timeline.resource_lanes import LaneData, outage_bars, resource_lanes
from ha_report.views.timeline.segment_bars import as_listed
from reports.content.report_data import Bar, Lane, Mark, Timeline
from reports.text.formatting import message_text
from reports.timeline.lane_members import with_members

UNNAMED_NODES = frozenset({"(null)"})  # in logs of Pacemaker, a node whose name is not known yet
MAX_BARS = 3_000
MAX_MARKS = 1_500
RESOLUTION = 20_000  # parts of the whole time: what is closer than one part looks the same at most zoom levels
MAX_ITEMS_WITHOUT_FOCUS = 12  # bars and marks
LONGEST_FOCUS = 0.6  # of the whole time


def build_timeline(
    data: ClusterData, names: Iterable[str], focus_time: datetime | None, *, for_terminal: bool
) -> Timeline | None:
    """Return the timeline with its focus around the time `focus_time`; None if no event has a time.

    `names` are the nodes that the page shows.  A terminal draws neither the lanes of the whole cluster nor errors, and
    quotes no line of a bar.
    """
    names = sorted({*names, *known_nodes(data)} - UNNAMED_NODES, key=natural_sort_key)
    begin, end = _window(data)
    if begin is None or end is None or begin >= end:
        return None
    end_us = microseconds(end)
    phases = {name: list(node_phases(data, name, end_us)) for name in names}
    lines = {} if for_terminal else _evidence_by_source(data, phases)
    nodes = _node_lanes(data, phases, lines)
    resources = resource_lanes(data, LaneData(_resource_marks(data), lines, end_us, outage_bars(data, lines, end_us)))
    cluster = [] if for_terminal and (nodes or resources) else _cluster_lanes(data, end)
    if not nodes and not resources and not any(lane.marks for lane in cluster):
        return None
    sections = [[_clip_lane(lane, begin, end) for lane in lanes] for lanes in (nodes, resources, cluster)]
    nodes, resources, cluster = (
        [with_facts(data, lane, only_outages=for_terminal) for lane in lanes]
        for lanes in _merge_to_limits(sections, end - begin)
    )
    letters = _node_letters([*(lane.name for lane in nodes), *names], resources)
    nodes, resources, quiet = split_off_quiet_lanes(nodes, resources)
    errors = [] if for_terminal else [severity == "error" for severity in event_table_of(data).severity]
    return Timeline(
        begin=begin,
        end=end,
        focus=_focus_window([*nodes, *resources, *quiet], begin, end, focus_time),
        letters=letters,
        nodes=tuple(with_departures(data, nodes, resources)),
        resources=tuple(as_listed(data, lane) for lane in resources),
        quiet_lanes=tuple(quiet),
        cluster=tuple(cluster),
        density=density_of(data, errors, begin, end),
    )


def _window(data: ClusterData) -> tuple[datetime | None, datetime | None]:
    """Return the span from the first to the last event or failure, extended to snapshots and log lines soon after.

    Without events it is the time from the first to the last snapshot.  It never begins before the period that was asked for.
    """
    timed = (event.time_us for event in data.event_rows if event.time_us is not None)
    times = [instant(time_us) for time_us in (*islice(timed, 1), *deque(timed, 1))]  # they are in order
    times += [failed.time for failed in data.failed_operations if failed.time is not None]
    later = [instant(snapshot.time_us) for snapshot in data.snapshots if snapshot.time_us is not None]
    if len(set(times)) < 2:  # noqa: PLR2004 -- a window has two ends
        times += later
    begin, end = min(times, default=None), max(times, default=None)
    if begin is None or end is None:
        return begin, end
    later += [instant(entry.last_time_us) for entry in data.inputs if entry.last_time_us is not None]
    reach_us = CAUSE_TO_EFFECT if present_state(data).unintended_outages else SETTLED  # it is drawn up to its status
    latest_end = end + max((end - begin) / 4, timedelta(microseconds=reach_us))
    end = max([end, *(time for time in later if time <= latest_end)])
    return max(begin, utc(data.asked.begin_us) or begin), end


def _resource_marks(data: ClusterData) -> dict[str, list[Mark]]:
    """Return the marks of each resource in order of time."""
    rows = events_at(data, {*failed.sources for failed in data.failed_operations})
    marks: dict[str, list[Mark]] = defaultdict(list)
    failures = failure_marks(data, rows)
    for by_resource in (failures, decision_marks(data, failures), cleanup_marks(data)):
        for name, more in by_resource.items():
            marks[name] = sorted([*marks[name], *more], key=lambda mark: mark.time)
    return marks


def _node_lanes(data: ClusterData, phases: Mapping[str, Sequence[NodePhase]], lines: Lines) -> list[Lane]:
    marks, missing = node_marks(data), log_gap_bars(data)
    bars = {name: (*node_bars(phases[name], lines), *missing.get(name, ())) for name in phases}
    lanes = [Lane(name, "node", bars[name], tuple(marks.get(name, ()))) for name in phases]
    return [lane for lane in lanes if lane.bars or lane.marks]


def _evidence_by_source(data: ClusterData, phases: Mapping[str, Sequence[NodePhase]]) -> Lines:
    """Return the lines that report where resources ran and failed, and the states of the nodes."""
    sources: set[Source | None] = {stay.source for stays in stays_of(data).values() for stay in stays}
    sources |= {*failed.sources for failed in data.failed_operations}
    sources |= {phase.source for of_node in phases.values() for phase in of_node}
    events = events_at(data, sources)
    return {source: Evidence(*source, message_text(event.text)[:LONGEST_QUOTE]) for source, event in events.items()}


def _split_bar(split: SplitPhase, timeline_end: datetime) -> Bar:
    end = utc(split.end_us) or timeline_end
    sides = " | ".join(listed(side) for side in split.sides)
    return Bar(instant(split.begin_us), min(end, timeline_end), "parted", sides)


def _cluster_lanes(data: ClusterData, end: datetime) -> list[Lane]:
    """Return the lanes for partitions and configuration changes."""
    split = tuple(_split_bar(phase, end) for phase in split_phases(data))
    lanes = [
        Lane("partitions", "partitions", split),
        Lane("changes", "changes", (), tuple(change_marks(data))),
    ]
    return [lane for lane in lanes if lane.bars or lane.marks]


def _clip_lane(lane: Lane, begin: datetime, end: datetime) -> Lane:
    """Return a lane without bars and marks outside of the timeline: a snapshot may list old failures."""
    bars = (_clip_bar(bar, begin, end) for bar in lane.bars)
    return lane._replace(
        bars=tuple(bar for bar in bars if bar.begin < bar.end or begin <= bar.begin == bar.end <= end),
        marks=tuple(mark for mark in lane.marks if begin <= mark.time <= end),
        members=tuple(_clip_lane(member, begin, end) for member in lane.members),
    )


def _clip_bar(bar: Bar, begin: datetime, end: datetime) -> Bar:
    if begin <= bar.begin and bar.end <= end:
        return bar
    return bar._replace(begin=max(bar.begin, begin), end=min(bar.end, end))


def _merge_to_limits(sections: list[list[Lane]], span: timedelta) -> list[list[Lane]]:
    """Merge close bars and marks until their numbers are within MAX_BARS and MAX_MARKS."""
    for field, most, merge in (("bars", MAX_BARS, merge_bars), ("marks", MAX_MARKS, merge_marks)):
        resolution = timedelta(0)
        while _count_items(sections, field) > most and resolution < span:
            resolution = max(resolution * 2, span / RESOLUTION)
            sections = [[_merge_lane_items(lane, field, resolution, merge) for lane in lanes] for lanes in sections]
    return sections


def _count_items(sections: Iterable[Iterable[Lane]], field: str) -> int:
    return sum(len(getattr(lane, field)) for lane in with_members(chain.from_iterable(sections)))


def _merge_lane_items(lane: Lane, field: str, resolution: timedelta, merge: Callable[..., Sequence[object]]) -> Lane:
    members = tuple(_merge_lane_items(member, field, resolution, merge) for member in lane.members)
    return lane._replace(**{field: tuple(merge(getattr(lane, field), resolution)), "members": members})  # type: ignore[arg-type]


def merge_bars(bars: Sequence[Bar], resolution: timedelta) -> list[Bar]:
    """Merge adjacent bars that are shorter than `resolution` into "busy" bars, which record their count."""
    merged: list[Bar] = []
    for bar in bars:
        last = merged[-1] if merged else None
        near = last is not None and bar.begin - last.end < resolution and bar.end - bar.begin < resolution
        if last is not None and near and (last.state == "busy" or last.end - last.begin < resolution):
            count = max(last.quantity, 1) + max(bar.quantity, 1) if last.state == "busy" else 2
            merged[-1] = Bar(last.begin, max(last.end, bar.end), "busy", quantity=count, evidence=last.evidence)
        else:
            merged.append(bar)
    return [bar for number, bar in enumerate(merged) if not _is_negligible(merged, number, resolution)]


def _is_negligible(bars: Sequence[Bar], number: int, resolution: timedelta) -> bool:
    """Return whether a bar would be a thin line between two long ones, such as a move of seconds within months."""
    bar = bars[number]
    if bar.end - bar.begin >= resolution or bar.state == "busy" or not 0 < number < len(bars) - 1:
        return False
    before, after = bars[number - 1], bars[number + 1]
    return bar.begin - before.end < resolution and after.begin - bar.end < resolution


def _focus_window(
    lanes: Sequence[Lane], begin: datetime, end: datetime, focus_time: datetime | None
) -> tuple[datetime, datetime] | None:
    """Return the span of the problems around `focus_time`, or around the first problem; None if zooming in would not help."""
    if _count_items([lanes], "bars") + _count_items([lanes], "marks") <= MAX_ITEMS_WITHOUT_FOCUS:
        return None
    problems = {"failed", "lost", "fenced", "not-fenced", "quorum-lost"}
    times = {
        time for lane in lanes for mark in lane.marks if mark.kind in problems for time in (mark.time, mark.last_time)
    }
    times |= {time for lane in lanes for bar in lane.bars if bar.state in ("down", "twice") for time in (bar.begin,)}
    sorted_times = sorted(time for time in times if time is not None)
    centre = focus_time if focus_time is not None and begin <= focus_time <= end else next(iter(sorted_times), None)
    if centre is None:
        return None
    first = last = centre
    for time in reversed([time for time in sorted_times if time < centre]):
        if first - time <= timedelta(microseconds=CAUSE_TO_EFFECT):
            first = time
    for time in [time for time in sorted_times if time > centre]:
        if time - last <= timedelta(microseconds=CAUSE_TO_EFFECT):
            last = time
    # The state lines name the outages that last, so their beginnings are in view, too.
    lasting = [
        bar.begin for lane in lanes for bar in lane.bars if bar.state == "down" and begin < bar.begin < end <= bar.end
    ]
    first, last = min([first, *lasting]), max([last, *lasting])
    recoveries = (
        bar.end for lane in lanes for bar in lane.bars if bar.state == "down" and bar.begin <= last and bar.end < end
    )
    last = max([last, *(time for time in recoveries if time - last <= timedelta(microseconds=CAUSE_TO_EFFECT))])
    margin = max((last - first) / 4, timedelta(seconds=5))
    focus = max(first - margin, begin), min(last + margin, end)
    return focus if focus[1] - focus[0] < (end - begin) * LONGEST_FOCUS else None


def _node_letters(names: Sequence[str], resources: Iterable[Lane]) -> dict[str, str]:
    """Return a letter for each node, for readers who cannot tell the colours apart; the 27th is AA."""
    placed = (bar.node for lane in with_members(resources) for bar in lane.bars if bar.node is not None)
    all_nodes = dict.fromkeys([*names, *placed])
    letters = chain(ascii_uppercase, ("".join(two) for two in product(ascii_uppercase, repeat=2)))
    return dict(zip(all_nodes, letters, strict=False))
