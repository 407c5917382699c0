"""Lines from a node that left to the resources that it ran: they show why those stopped."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from reports.report_data import Lane
from reports.timeline.affected import with_members

_LEFT = frozenset({"lost", "fenced", "cut-off", "standby"})  # states in which a node stops running its resources
_SOON = timedelta(seconds=30)  # a node that goes into standby stops its resources one after the other


class Connection(NamedTuple):
    """The part of a vertical line that is in one lane."""

    time: datetime
    begins: bool = False  # in this lane
    points_here: bool = False
    continues: bool = False  # to the next lane


def connections(nodes: Sequence[Lane], resources: Sequence[Lane]) -> dict[int, list[Connection]]:
    """Return the parts of all lines by the `id` of their lane."""
    parts: dict[int, list[Connection]] = defaultdict(list)
    for number, node in enumerate(nodes):
        for time in _departures(node):
            hit = [_stopped(lane, node.name, time) for lane in resources]
            if not any(hit):
                continue
            last = max(place for place, is_hit in enumerate(hit) if is_hit)
            parts[id(node)].append(Connection(time, begins=True, continues=True))
            for lane in nodes[number + 1 :]:
                parts[id(lane)].append(Connection(time, continues=True))
            for place, lane in enumerate(resources[: last + 1]):
                parts[id(lane)].append(Connection(time, points_here=hit[place], continues=place < last))
                for member in with_members(lane.members if place < last else ()):
                    parts[id(member)].append(Connection(time, continues=True))
    return parts


def _departures(node: Lane) -> Iterator[datetime]:
    """Yield when a node left; what follows at once, such as its fencing, is part of the same."""
    before = None
    for bar in node.bars:
        if bar.state in _LEFT and before not in _LEFT:
            yield bar.begin
        before = bar.state if bar.state != "silent" else before


def _stopped(lane: Lane, node: str, time: datetime) -> bool:
    """Return whether what a lane shows ran on `node` until shortly after `time`, and not until the end."""
    ran = [bar for bar in lane.bars if bar.node == node and bar.begin < time <= bar.end <= time + _SOON]
    return any(after.begin >= bar.end for bar in ran for after in lane.bars if after is not bar)
