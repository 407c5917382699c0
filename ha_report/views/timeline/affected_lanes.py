"""Separates the timeline's affected lanes from the uneventful ones, which are folded."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import dropwhile

from reports.content.report_data import Lane
from reports.timeline.lane_members import with_members

_UP_STATES = frozenset({"online", "starting"})  # states of a node that only started
_RUNNING_STATES = frozenset({"started", "promoted", "unpromoted"})
MIN_FOLDED_LANES = 3  # folding fewer saves too little space
FEW_LANES = 12  # if all lanes are quiet, up to this many stay unfolded


def split_off_quiet_lanes(
    nodes: Sequence[Lane], resources: Sequence[Lane]
) -> tuple[list[Lane], list[Lane], list[Lane]]:
    """Return the affected node lanes, the affected resource lanes, and the quiet lanes to fold."""
    failed_on = set(_nodes_of_failures(resources))
    quiet = [lane for lane in nodes if is_quiet(lane) and lane.name not in failed_on]
    quiet += [lane for lane in resources if is_quiet(lane)]
    all_quiet = len(quiet) == len(nodes) + len(resources)
    if len(quiet) < MIN_FOLDED_LANES or (all_quiet and len(quiet) <= FEW_LANES):
        return list(nodes), list(resources), []
    folded = {id(lane) for lane in quiet}
    return (
        [lane for lane in nodes if id(lane) not in folded],
        [lane for lane in resources if id(lane) not in folded],
        quiet,
    )


def _nodes_of_failures(resources: Iterable[Lane]) -> Iterator[str]:
    marks = (*lane.marks for lane in with_members(resources))
    return (dict(mark.words).get("node", "") for mark in marks if mark.kind == "failed")


def is_quiet(lane: Lane) -> bool:
    """Return whether a node or resource only started, if anything, and had no problem."""
    if lane.marks or not all(map(is_quiet, lane.members)):
        return False
    if lane.kind == "node":
        return all(bar.state in _UP_STATES for bar in lane.bars)
    if lane.kind == "clone":
        instance_counts = [
            bar.quantity if bar.state in ("clone", "promoted", "multi-primary") else 0 for bar in lane.bars
        ]
        return (
            instance_counts == sorted(instance_counts)
            and len({bar.node for bar in lane.bars if bar.state == "promoted"}) <= 1
        )
    # While a group starts, a part of it runs.
    bars = list(dropwhile(lambda bar: bar.state == "part", lane.bars))
    nodes = {bar.node for bar in lane.bars}
    return len(bars) == 1 and bars[0].state in _RUNNING_STATES and len(nodes) == 1
