"""Lays the story out along the accounts: their links in their order, and the details between them by time.

A *boundary* is the start or the end of a fact, and becomes a line of the story.  Boundaries are sorted by time.  Within
one instant, the links of an account keep their order, and the rest follows `_KIND_ORDER`.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.time_bounds import last_of
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.story.model import END_STEP_KINDS
from ha_report.incidents.story.selection import FactBoundary, detail_boundaries

# Within one instant, causes come before their effects.
_KIND_ORDER = (
    FactKind.STANDBY, FactKind.MAINTENANCE, FactKind.CLEANED_UP, FactKind.FENCING_NOTIFIED, FactKind.HUNG, FactKind.DAEMON_DIED,
    FactKind.PING_LOST, FactKind.LINK_DOWN, FactKind.SPLIT, FactKind.ABSENT, FactKind.NO_QUORUM, FactKind.FAILED,
    FactKind.BANNED, FactKind.HELD, FactKind.DOWN, FactKind.UNSEEN, FactKind.NOT_PROMOTED,
    FactKind.DC, FactKind.FENCING_REQUESTED, FactKind.DEVICE_TRIED, FactKind.FENCING_FAILED,
    FactKind.FENCED, FactKind.FENCING_CONFIRMED, FactKind.RAN, FactKind.MOVED, FactKind.RESTARTED, FactKind.RAN_TWICE, FactKind.PROMOTED,
)  # fmt: skip
_START_KINDS = (FactKind.RAN, *TRANSFERS)


class _Position(NamedTuple):
    """The sort key of a boundary."""

    time_us: int
    rank: int  # within one instant; see _KIND_ORDER
    turn: int = 0  # keeps the order of an account's links where their ranks would not


def ordered_boundaries(data: ClusterData, accounts: Iterable[Sequence[AccountLink]]) -> list[FactBoundary]:
    """Return all boundaries in order of time, undated ones last; within an instant, in the order of `accounts`."""
    # The number of the line that logs a failure, by the failure's time and the file.
    failure_lines = {}
    for failure in facts_of(data, FactKind.FAILED):
        for source in failure.sources:
            failure_lines[failure.time_us, source.file] = source.line
    positions: dict[FactBoundary, _Position] = {}
    for boundary in detail_boundaries(data):
        positions[boundary] = _position_of(data, boundary, failure_lines)
    for links in accounts:
        previous = _Position(0, 0)
        for link in links:
            boundaries = _boundaries_of(data, link)
            if not boundaries:
                continue
            position = _position_of(data, boundaries[0], failure_lines)
            if position.time_us == previous.time_us and position.rank <= previous.rank:
                position = previous._replace(turn=previous.turn + 1)
            positions.update(dict.fromkeys(boundaries, position))
            previous = position
    return sorted(positions, key=positions.__getitem__)


def _boundaries_of(data: ClusterData, link: AccountLink) -> list[FactBoundary]:
    """Return the boundaries of the facts of `link`.

    A state that was merely found has none, and changes get their steps later.
    """
    kinds_with_steps = END_STEP_KINDS if link.is_about_end else _KIND_ORDER
    if link.time.earliest_us is None or link.kind not in kinds_with_steps:
        return []
    boundaries = []
    for fact_id in link.statement.facts:
        boundary = FactBoundary(fact_with_id(data, fact_id), link.is_about_end)
        if boundary.fact.kind is link.kind and boundary.time == link.time:
            boundaries.append(boundary)
    return boundaries


def _position_of(
    data: ClusterData, boundary: FactBoundary, failure_lines: dict[tuple[int | None, str], int]
) -> _Position:
    """Return the sort key of `boundary`.

    Many logs have no fractions of a second, so `failure_lines` decide whether a start preceded a failure.
    """
    fact, time_us = boundary.fact, boundary.time.time_us
    rank = _KIND_ORDER.index(fact.kind)
    is_start = fact.kind in _START_KINDS and not boundary.is_end
    is_stop = fact.kind in (FactKind.RAN, FactKind.PROMOTED) and boundary.is_end
    is_dated_ban = fact.kind is FactKind.BANNED and time_us is not None
    if is_start and any(source.line < failure_lines.get((time_us, source.file), 0) for source in fact.sources[:1]):
        rank = _KIND_ORDER.index(FactKind.FAILED) - 1
    elif is_stop and fact.time_us != time_us:  # a run that began in the same second ends after its start
        rank = _KIND_ORDER.index(FactKind.DOWN)
    elif is_dated_ban and fact.follows:  # the fail count can be logged before the failure
        time_us = last_of(time_us, fact_with_id(data, fact.follows).time_us)
    if time_us is None:
        return _Position(END_OF_TIME, rank)
    return _Position(time_us, rank)
