"""Lays the story out along the accounts: their links in their order, and the details between them by time."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import FactKind
from ha_report.history.time_bounds import last_of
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


def ordered_boundaries(data: ClusterData, accounts: Iterable[Sequence[AccountLink]]) -> list[FactBoundary]:
    """Return the boundaries in order of time, those without one last.  Within an instant, an account's order holds."""
    failure_lines = {
        (fact.time_us, source.file): source.line for fact in facts_of(data, FactKind.FAILED) for source in fact.sources
    }
    keys: dict[FactBoundary, tuple[int, int, int]] = {}
    for boundary in detail_boundaries(data):
        keys[boundary] = *_sort_key(data, boundary, failure_lines), 0
    for links in accounts:
        last_key = 0, 0, 0
        for boundaries in filter(None, (_boundaries_of(data, link) for link in links)):
            time_us, rank = _sort_key(data, boundaries[0], failure_lines)
            last_us, last_rank, turn = last_key
            last_key = (
                (time_us, last_rank, turn + 1) if time_us == last_us and rank <= last_rank else (time_us, rank, 0)
            )
            keys |= dict.fromkeys(boundaries, last_key)
    return sorted(keys, key=keys.__getitem__)


def _boundaries_of(data: ClusterData, link: AccountLink) -> list[FactBoundary]:
    """Return the events of a link.  A state that was merely found is none, and changes get their steps later."""
    if link.time.earliest_us is None or link.kind not in (END_STEP_KINDS if link.is_about_end else _KIND_ORDER):
        return []
    facts = (fact_with_id(data, fact_id) for fact_id in link.statement.facts)
    boundaries = (FactBoundary(fact, link.is_about_end) for fact in facts if fact.kind is link.kind)
    return [boundary for boundary in boundaries if boundary.time == link.time]


def _sort_key(
    data: ClusterData, boundary: FactBoundary, failure_lines: dict[tuple[int | None, str], int]
) -> tuple[int, int]:
    """Return the sort key.  Many logs have no fractions of a second, so the line decides whether a start preceded a failure."""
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
        return END_OF_TIME, rank
    return time_us, rank
