"""Selects the events to display; errors and what was logged during an incident have priority."""

import heapq
from bisect import bisect_left
from collections.abc import Collection, Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, CLOCK_SKEW
from ha_report.common.time_bounds import first_of, last_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.views.duplicate_events import duplicate_groups, merge_duplicates
from reports.content.event_table import EventRow, EventTable
from reports.content.report_data import Excerpt

MAX_KEY_EVENTS = 20
MAX_SHOWN = 1_000  # rows of the plain table; with scripts the page shows all events
MAX_REPEATS = 3  # a fourth failure of the same monitor is nothing new
PROOF_RANK = (-100, 0)  # the rank of a line of the proof, before all others
RESULT_KIND, REPEATED_RESULT_KINDS = (
    "operation-result",
    ("action-failed", "operation-failed", "operation-ended"),
)  # kinds


def excerpt_of(
    events: EventTable, periods: Collection[tuple[int, int]] = (), proof: Collection[Source] = ()
) -> Excerpt:
    """Return the events that a page has room for: the `proof`, severe ones and those in `periods`, then rare ones.

    If there are `periods` of incidents, the key events lie in them.
    """
    copies = {group[0]: group for group in duplicate_groups(events)}
    shown_as = {number: first for first, group in copies.items() for number in group}
    times_us = [END_OF_TIME if time_us is None else time_us for time_us in events.time_us]
    order = sorted(
        dict.fromkeys(shown_as.get(number, number) for number in range(events.size)), key=times_us.__getitem__
    )
    in_incident = _period_flags([times_us[number] for number in order], periods)
    ranks = _event_ranks(
        events,
        [events.most_severe_row(copies[number]) if number in copies else number for number in order],
        in_incident,
    )
    proof_rows = {shown_as.get(number, number) for number in events.numbers_at(proof)}
    ranks = [PROOF_RANK if number in proof_rows else rank for number, rank in zip(order, ranks, strict=True)]
    best = {
        index: merge_duplicates(events, copies.get(order[index], (order[index],)))
        for index in heapq.nsmallest(MAX_SHOWN, range(len(order)), key=ranks.__getitem__)
    }
    rows = [event.row for event in best.values()]
    failed_operations = {
        (row.resource, row.operation) for row in rows if row.kind == RESULT_KIND and row.severity == "error"
    }
    key_indexes = [
        index
        for index, event in best.items()
        if ranks[index] == PROOF_RANK
        or (
            (in_incident[index] or not periods)
            and _is_news(event.row, failed_operations)
            and ranks[index][1] < MAX_REPEATS
        )
    ]
    return Excerpt(
        key_events=tuple(best[index] for index in sorted(key_indexes[:MAX_KEY_EVENTS])),
        shown=tuple(best[index] for index in sorted(best)),
        total=len(order),
        copies=tuple(copies.values()),
    )


def _event_ranks(events: EventTable, numbers: Sequence[int], in_incident: Iterable[int]) -> list[tuple[int, int]]:
    """Return a sort key for each of `numbers`: heavier events first, then those with fewer similar predecessors."""
    seen: dict[tuple[object, ...], int] = {}
    ranks = []
    _, nodes, kinds, severities, _, resources, operations, _, _, weights = events
    for number, is_inside in zip(numbers, in_incident, strict=True):
        similarity_key = (
            is_inside,
            kinds[number],
            nodes[number],
            resources[number],
            operations[number],
            severities[number],
        )
        count = seen.get(similarity_key, 0)
        seen[similarity_key] = count + 1
        ranks.append((-2 * weights[number] - 3 * is_inside, count))  # an incident outweighs errors at other times
    return ranks


def _is_news(row: EventRow, failed_operations: Collection[tuple[str | None, str | None]]) -> bool:
    """Say whether an event is important and dated, and does not merely repeat the result of a failed operation."""
    is_repeat = row.kind in REPEATED_RESULT_KINDS and (row.resource, row.operation) in failed_operations
    return row.weight > 1 and row.time is not None and not is_repeat


def _period_flags(times_us: list[int], periods: Iterable[tuple[int, int]]) -> bytearray:
    """Return for each of the sorted `times_us` whether it lies in one of `periods`."""
    flags, end = bytearray(len(times_us)), 0
    for begin_us, end_us in sorted(periods):
        begin = bisect_left(times_us, begin_us, end)
        end = bisect_left(times_us, end_us, begin)
        flags[begin:end] = b"\1" * (end - begin)
    return flags


def eventful_periods(data: ClusterData, headline_number: int | None) -> list[tuple[int, int]]:
    """Return the periods of the incidents in which something failed, and of the headline's.

    Each begins with its first trouble.  One that is not over ends when its last fact began.
    """
    periods = []
    for incident in incidents_of(data):
        begin = incident.troubles[0].begin if incident.troubles else incident.begin
        if (incident.troubles or incident.number == headline_number) and (begin_us := first_of(*begin)):
            end_us = incident.end_us or last_of(begin_us, *(fact.time_us for fact in incident.facts))
            periods.append((begin_us - CLOCK_SKEW, end_us + APPROXIMATE_TIME))
    return periods
