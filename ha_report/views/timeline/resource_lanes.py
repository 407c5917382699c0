"""Lanes of resources: the node that ran each, and when it ran nowhere or twice; groups and clones are folded.

The lane of a group or clone sums up its members: the node that runs the group, or the number of nodes that run the clone
and the node that has it promoted.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from operator import attrgetter
from typing import Any, NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import CLONES, agent_of, multi_node_resources, parents_of, states_of
from ha_report.cluster.config.promotion_support import promotes_several
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import base_name
from ha_report.common.times import instant
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.runs_before_logs import ends_of_earlier_runs
from ha_report.facts.specifics import StopCause
from ha_report.incidents.resource_downtime import outage_periods
from ha_report.incidents.segments.stays import Stay, possible_stays, ran_outside_stays, second_stays, stays_of
from ha_report.views.timeline.node_lanes import Lines
from ha_report.views.timeline.segment_bars import subtract_bars, with_segments
from reports.content.report_data import Bar, Lane, Mark

RunsByResource = Mapping[str, Sequence[Stay]]  # by resource

# The states of a resource without a node, the most severe first.
NOT_RUNNING_STATES = ("down", "unsure", "disabled", "removed")


class LaneData(NamedTuple):
    """What the lanes show in addition to the intervals in which resources ran."""

    marks: Mapping[str, Sequence[Mark]]  # by resource
    lines: Lines  # the evidence of run intervals
    end_us: int  # of the timeline
    outage_bars: Mapping[str, Sequence[Bar]]  # by resource


class Container(NamedTuple):
    """The group or clone of resources; a resource without one is its own container."""

    name: str
    kind: str  # "group", "clone", "resource"


def resource_lanes(data: ClusterData, lane_data: LaneData) -> list[Lane]:
    """Return a lane for each resource that ran or failed; members of a group or clone are folded into its lane."""
    begun = (stay for stays in stays_of(data).values() for stay in stays if stay.begin_us <= lane_data.end_us)
    runs = grouped(begun, lambda stay: stay.resource)
    members: dict[Container, list[str]] = defaultdict(list)
    in_snapshot = (base_name(resource.id) for resource in data.resources)
    for name in dict.fromkeys([*in_snapshot, *runs, *lane_data.marks]):  # the others in order of time
        has_history = name in runs or name in lane_data.marks
        if has_history or any(bar.state == "down" for bar in lane_data.outage_bars.get(name, ())):
            members[_container(data, name)].append(name)
    cloned = multi_node_resources(data)
    lanes = []
    for container, names in members.items():
        lane = _container_lane(data, container, names, cloned, runs, lane_data)
        lanes.append(with_segments(data, lane, names, lane_data.end_us))
    return lanes


def _container(data: ClusterData, name: str) -> Container:
    """Return the outermost group or clone of a resource, or the resource itself."""
    parents = parents_of(data, name)
    if parents:
        kind = "clone" if parents[-1].kind in CLONES else "group"
        return Container(parents[-1].id, kind)
    state = next((instance for instance in states_of(data, name) if instance.parent), None)
    if state is not None and state.parent is not None:
        kind = "clone" if state.id != name else "group"
        return Container(state.parent, kind)
    return Container(name, "resource")


def _container_lane(
    data: ClusterData,
    container: Container,
    names: list[str],
    cloned: frozenset[str],
    runs: RunsByResource,
    lane_data: LaneData,
) -> Lane:
    if container.kind == "resource" and container.name not in cloned:
        return _single_lane(data, container.name, runs.get(container.name, []), lane_data)
    all_runs = [*runs.get(name, []) for name in names]
    marks = sorted((mark for name in names for mark in lane_data.marks.get(name, [])), key=lambda mark: mark.time)
    if container.kind == "group" and not set(names) & cloned:
        members = [_single_lane(data, name, runs.get(name, []), lane_data) for name in names]
        all_runs += _runs_before_logs(data, names, all_runs)
        bars = _group_lane_bars(_group_bars(data, names, all_runs, lane_data.end_us), members)
        return Lane(container.name, "group", tuple(bars), tuple(_without_duplicate_decisions(marks)), tuple(members))
    members = [*_instance_lanes(data, name, runs.get(name, []), lane_data, alone=len(names) == 1) for name in names]
    agent = agent_of(data, names[0]) if len(names) == 1 else None
    return Lane(
        name=container.name,
        kind="clone",
        bars=tuple(_clone_bars(data, all_runs, lane_data.end_us)),
        marks=tuple(marks),
        members=tuple(members),
        note=agent,
    )


def _runs_before_logs(data: ClusterData, names: list[str], runs: Sequence[Stay]) -> list[Stay]:
    """Return a run for each member of a group whose end the logs show, but not its start.

    It begins with the group's first known run, on the same node.
    """
    if not runs:
        return []
    first = min(runs, key=attrgetter("begin_us"))
    earlier_runs = []
    for name in names:
        for end in ends_of_earlier_runs(data, name):
            if end.node != first.node or end.begin_us is None:
                continue
            has_known_start = any(run.resource == name and run.begin_us < end.begin_us for run in runs)
            if not has_known_start:
                earlier_runs.append(first._replace(resource=name, end_us=end.begin_us))
    return earlier_runs


def _single_lane(data: ClusterData, name: str, runs: Sequence[Stay], lane_data: LaneData) -> Lane:
    """Return the lane of a resource that should run on one node at a time."""
    all_outages = lane_data.outage_bars.get(name, ())
    possibly_running = [bar for bar in all_outages if bar.state == "possibly"]
    other_outages = [bar for bar in all_outages if bar.state != "possibly"]
    downs = [bar for bar in all_outages if bar.state == "down"]
    # Where bars overlap, "down" hides "possibly", as in the present state, and "possibly" hides the others.
    uncertain_bars = subtract_bars(possibly_running, downs)
    certain_runs = subtract_bars((_run_bar(run, lane_data) for run in runs), possibly_running)
    bars = [*_assign_tracks([*certain_runs, *uncertain_bars]), *subtract_bars(other_outages, uncertain_bars)]
    ordered = sorted(bars, key=lambda bar: (bar.state == "twice", bar.begin))
    return Lane(
        name=name,
        kind="resource",
        bars=tuple(ordered),
        marks=tuple(lane_data.marks.get(name, ())),
        members=(),
        note=agent_of(data, name),
    )


def _run_bar(run: Stay, lane_data: LaneData) -> Bar:
    end = max(min(run.end_us, lane_data.end_us), run.begin_us)
    evidence = run.source and lane_data.lines.get(run.source)
    return Bar(instant(run.begin_us), instant(end), str(run.role).lower(), run.node, evidence=evidence)


def _assign_tracks(bars: Iterable[Bar]) -> Iterator[Bar]:
    """Yield the bars, with overlapping ones assigned to separate tracks."""
    overlapping: list[Bar] = []
    end: datetime | None = None  # of the bars so far
    for bar in sorted(bars, key=attrgetter("begin")):
        if end is not None and bar.begin >= end:
            yield from _stack_overlapping(overlapping)
            overlapping = []
        overlapping.append(bar)
        end = max(end or bar.end, bar.end)
    yield from _stack_overlapping(overlapping)


def _stack_overlapping(bars: list[Bar]) -> Iterator[Bar]:
    last_of_track: list[Bar] = []
    placed: list[Bar] = []
    for bar in bars:
        free = (number for number, last in enumerate(last_of_track) if last.end <= bar.begin)
        track = next(free, len(last_of_track))
        if track < len(last_of_track):
            last_of_track[track] = bar
        else:
            last_of_track.append(bar)
        placed.append(bar._replace(track=track))
    yield from (bar._replace(tracks=len(last_of_track)) for bar in placed)


def _instance_lanes(
    data: ClusterData, name: str, runs: Sequence[Stay], lane_data: LaneData, *, alone: bool
) -> Iterator[Lane]:
    """Yield the lane of one member of a clone; if it is the only one, a lane for each node that ran it."""
    if not alone:
        yield Lane(
            name, "clone", tuple(_clone_bars(data, runs, lane_data.end_us)), tuple(lane_data.marks.get(name, ()))
        )
        return
    nodes = sorted({run.node for run in runs})
    for node in nodes:
        bars = tuple(_run_bar(run, lane_data) for run in runs if run.node == node)
        marks = tuple(mark for mark in lane_data.marks.get(name, ()) if ("node", node) in mark.words)
        yield Lane(node, "instance", bars, marks, instance_of=name)


def _unchanged_periods(runs: Sequence[Stay], end_us: int) -> Iterator[tuple[int, int, list[Stay]]]:
    """Yield each period between two starts or stops, with the run intervals that cover it."""
    changes: list[tuple[int, bool, int]] = []  # the time, whether the run begins, and its number
    for number, run in enumerate(runs):
        end = min(run.end_us, end_us)
        if end > run.begin_us:
            changes += [(run.begin_us, True, number), (end, False, number)]
    current: dict[int, Stay] = {}
    previous = 0
    for time_us, begins, number in sorted(changes):
        if current and time_us > previous:
            yield previous, time_us, list(current.values())
        if begins:
            current[number] = runs[number]
        else:
            del current[number]
        previous = time_us


def _group_bars(data: ClusterData, names: Sequence[str], runs: Sequence[Stay], end_us: int) -> list[Bar]:
    """Return where a group ran: "part" while a member is stopped, "apart" when it is on several nodes."""
    bars: list[Bar] = []
    for begin, end, current in _unchanged_periods(runs, end_us):
        nodes = {run.node for run in current}
        node = current[0].node if len(nodes) == 1 else None
        running = {run.resource for run in current}
        runs_twice = len({(run.resource, run.node) for run in current}) > len(running)
        if node is None:
            state = "twice" if runs_twice else "apart"
        else:
            others_ran = {ran_outside_stays(data, name, node, begin) for name in names if name not in running}
            if None in others_ran and False not in others_ran:
                continue
            state = "part" if False in others_ran else "started"
        bars.append(Bar(instant(begin), instant(end), state, node, quantity=len(nodes)))
    return _merge_adjacent(bars)


def _group_lane_bars(bars: list[Bar], members: Sequence[Lane]) -> list[Bar]:
    """Return the bars of a group with its outages, and with the times when a member possibly ran on a node.

    An outage lasts while any member is down; its `quantity` is 1 if other members ran for a part of it.
    """
    member_bars: dict[str, list[Bar]] = defaultdict(list)  # by state
    for lane in members:
        for bar in lane.bars:
            member_bars[bar.state].append(bar)
    possibly_running = _merge_overlapping(bar._replace(track=0, tracks=1) for bar in member_bars["possibly"])
    downs = _merge_overlapping(member_bars["down"])
    uncertain_bars = subtract_bars(possibly_running, downs)
    running = subtract_bars(bars, downs)
    partial_run_begins = sorted(bar.begin for bar in bars if bar.state == "part")
    outages = []
    for down in downs:
        next_index = bisect_left(partial_run_begins, down.begin)
        has_partial_run = next_index < len(partial_run_begins) and partial_run_begins[next_index] < down.end
        outages.append(down._replace(quantity=1 if has_partial_run else 0))
    for state in NOT_RUNNING_STATES[1:]:
        outages += subtract_bars(_merge_overlapping(member_bars[state]), [*running, *outages])
    certain_bars = subtract_bars([*running, *outages], uncertain_bars)
    return sorted([*certain_bars, *uncertain_bars], key=attrgetter("begin"))


def _merge_overlapping(bars: Iterable[Bar]) -> list[Bar]:
    """Merge the bars of one node that overlap or touch, and sort them by time."""
    merged: list[Bar] = []
    for bar in sorted(bars, key=lambda bar: (bar.node or "", bar.begin)):
        if merged and merged[-1].node == bar.node and bar.begin <= merged[-1].end:
            merged[-1] = merged[-1]._replace(end=max(merged[-1].end, bar.end))
        else:
            merged.append(bar)
    return sorted(merged, key=attrgetter("begin"))


def _without_duplicate_decisions(marks: Sequence[Mark]) -> Iterator[Mark]:
    """Yield the marks of a group: the scheduler decides for all its members at once."""
    times = set()
    for mark in marks:
        if mark.kind != "decided" or mark.time not in times:
            yield mark
        if mark.kind == "decided":
            times.add(mark.time)


def _clone_bars(data: ClusterData, runs: Sequence[Stay], end_us: int) -> list[Bar]:
    """Return on how many nodes a clone ran, and on which it was promoted."""
    has_one_primary = any(promotes_several(data, name) is False for name in {run.resource for run in runs})
    with_several = "promoted-twice" if has_one_primary else "multi-primary"
    bars: list[Bar] = []
    for begin, end, current in _unchanged_periods(runs, end_us):
        promoted = {run.node for run in current if run.role == "Promoted"}
        node = next(iter(promoted)) if len(promoted) == 1 else None
        state = {0: "clone", 1: "promoted"}.get(len(promoted), with_several)
        nodes = {run.node for run in current}
        bars.append(Bar(instant(begin), instant(end), state, node, quantity=len(nodes)))
    return _merge_adjacent(bars)


def _merge_adjacent(bars: Sequence[Bar]) -> list[Bar]:
    """Merge adjacent bars that differ only in time."""
    merged: list[Bar] = []
    for bar in bars:
        if merged and merged[-1].end == bar.begin and merged[-1]._replace(begin=bar.begin, end=bar.end) == bar:
            merged[-1] = merged[-1]._replace(end=bar.end)
        else:
            merged.append(bar)
    return merged


def outage_bars(data: ClusterData, lines: Lines, end_us: int) -> dict[str, list[Bar]]:
    """Return when each resource ran nowhere, on two nodes at once, and possibly on a node, up to `end_us`."""
    bars: dict[str, list[Bar]] = defaultdict(list)

    def add(name: str, begin_us: int | None, until_us: int | None, state: str, **more: Any) -> None:
        if begin_us is not None and begin_us < end_us:
            bars[name].append(Bar(instant(begin_us), instant(min(until_us or end_us, end_us)), state, **more))

    for name in outage_periods(data).keys() - multi_node_resources(data):
        for outage in outage_periods(data)[name]:
            add(name, outage.begin_us, outage.end_us, _outage_state(outage.fact))
    for stay in second_stays(data):
        add(
            stay.resource,
            stay.begin_us,
            stay.end_us,
            "twice",
            quantity=2,
            evidence=stay.source and lines.get(stay.source),
        )
    for stay in possible_stays(data):
        evidence = stay.source and lines.get(stay.source)
        add(stay.resource, stay.begin_us, stay.end_us, "possibly", node=stay.node, evidence=evidence)
    return bars


def _outage_state(outage: Fact) -> str:
    if outage.is_intended:
        return outage.specifics_as(StopCause).value
    return "down" if outage.kind is FactKind.DOWN else "unsure"
