"""The timeline under the headline: the few lanes that show the incident, at the time of the headline."""

from datetime import datetime, timedelta

from reports.report_data import Lane, Timeline

MOST_NODES, MOST_LANES = 2, 4
_NODE_TROUBLE = frozenset(
    {"lost", "fenced", "unclean", "cut-off", "offline", "shutdown", "booted", "standby", "maintenance"}
)
_TROUBLE = frozenset({"down", "unsure", "possibly", "twice", "promoted-twice"})
_FAILURES = frozenset({"failed", "not-fenced"})
_PROBLEMS = _FAILURES | {"lost", "fenced", "quorum-lost"}
ROOM = 0.3  # before and after the problems, as a part of their time
LEAST_ROOM = timedelta(seconds=5)
_TOGETHER = timedelta(minutes=1)


def brief_timeline(timeline: Timeline, incident: tuple[datetime, datetime] | None = None) -> Timeline | None:
    """Return the timeline with the lanes that are most in trouble during `incident`; None if none is.

    Without an incident it is the focus of the timeline.
    """
    focus = incident or timeline.focus or (timeline.begin, timeline.end)
    begin, end = _window(timeline, focus)
    nodes, resources = ([_seen(lane, begin, end) for lane in lanes] for lanes in (timeline.nodes, timeline.resources))
    worst_nodes = _worst(nodes, MOST_NODES)
    worst_resources = _worst(resources, MOST_LANES - len(worst_nodes))
    if not worst_nodes and not worst_resources:
        return None
    return timeline._replace(
        begin=begin,
        end=end,
        nodes=tuple(worst_nodes),
        resources=tuple(worst_resources),
        quiet=(),
        cluster=(),
        density=(),
    )


def _window(timeline: Timeline, focus: tuple[datetime, datetime]) -> tuple[datetime, datetime]:
    """Return the time from the first problem within the focus to the end of the outages, with some room around it."""
    begin, end = focus
    lanes = (*timeline.nodes, *timeline.resources)
    marks = [mark.time for lane in lanes for mark in lane.marks if mark.kind in _PROBLEMS and begin <= mark.time <= end]
    bars = [bar for lane in lanes for bar in lane.bars if bar.state in _TROUBLE and begin <= bar.begin <= end]
    times = sorted([*marks, *(time for bar in bars for time in (bar.begin, bar.end) if time < timeline.end)])
    lasting = [bar.begin for bar in bars if bar.end == timeline.end]
    if lasting:
        times = _led_to(min(lasting), times)
    if not times:
        return focus
    room = (times[-1] - times[0]) * ROOM
    if not room or lasting:  # an outage that lasts is longer than what led to it
        room = max(room, LEAST_ROOM)
    return times[0] - room, min(times[-1] + room, timeline.end)


def _led_to(outage: datetime, times: list[datetime]) -> list[datetime]:
    """Return the problems that followed each other closely until an outage, and all after it; `times` are in order."""
    first = outage
    for time in reversed([time for time in times if time < outage]):
        if first - time > _TOGETHER:
            break
        first = time
    return [time for time in times if time >= first]


def _seen(lane: Lane, begin: datetime, end: datetime) -> Lane:
    """Return a lane with the bars and marks that a time shows; the bars keep their whole length."""
    return lane._replace(
        bars=tuple(bar for bar in lane.bars if bar.begin <= end and bar.end >= begin),
        marks=tuple(mark for mark in lane.marks if begin <= mark.time <= end),
        members=(),
    )


def _worst(lanes: list[Lane], most: int) -> list[Lane]:
    """Return the lanes that are longest in trouble, in their order."""
    troubled = [lane for lane in lanes if _trouble(lane) > (timedelta(0), 0)]
    worst = sorted(troubled, key=_trouble, reverse=True)[:most]
    return [lane for lane in troubled if lane in worst]


def _trouble(lane: Lane) -> tuple[timedelta, int]:
    """Return how long a lane is in trouble, and how often something failed in it."""
    states = _NODE_TROUBLE if lane.kind == "node" else _TROUBLE
    lengths = (bar.end - bar.begin for bar in lane.bars if bar.state in states)
    return sum(lengths, timedelta(0)), sum(mark.times for mark in lane.marks if mark.kind in _FAILURES)
