"""Lists and counts the lanes that are folded into those of groups and clones."""

from collections.abc import Iterable, Iterator

from reports.content.report_data import Lane


def with_members(lanes: Iterable[Lane]) -> Iterator[Lane]:
    """Yield `lanes` and all lanes that are folded into them."""
    for lane in lanes:
        yield lane
        yield from with_members(lane.members)


def number_of_resources(lanes: Iterable[Lane]) -> int:
    """Return how many resources the lanes show; a group counts its members, and a clone of one resource is one."""
    return sum(
        number_of_resources(member for member in lane.members if member.kind != "instance") or int(lane.kind != "node")
        for lane in lanes
    )
