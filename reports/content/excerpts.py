"""Selects the events and story steps to display; errors and what happened near them have priority."""

import heapq
from bisect import bisect, bisect_left
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from itertools import groupby
from typing import NamedTuple

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import EXCERPT_AROUND, EXCERPT_LEAD_IN
from ha_report.incidents.story.model import FactStep
from ha_report.times import microseconds, utc
from reports.content.duplicate_events import duplicate_groups, merge_duplicates, most_severe_row
from reports.content.event_table import EventRow, EventTable
from reports.content.report_data import Excerpt, StoryStep

FENCING_STEPS = ("fenced", "fenced-alive", "not-fenced", "not-fenced-often", "fencing-confirmed")
MINOR_STEPS = ("dc", "barred", "fencing-requested", "device-tried")
MAX_KEY_EVENTS = 20
MAX_SHOWN = 1_000  # rows of the plain table; with scripts the page shows all events
MAX_REPEATS = 3  # a fourth failure of the same monitor is nothing new
PROOF_RANK = (-100, 0)  # the rank of a line of the proof, before all others
RESULT_KIND, REPEATED_RESULT_KINDS = (
    "operation-result",
    ("action-failed", "operation-failed", "operation-ended"),
)  # kinds
MIN_FOLDED_STEPS = 3  # folding fewer would save no space


def excerpt_of(events: EventTable, failures: Iterable[datetime] = (), proof: Collection[Source] = ()) -> Excerpt:
    """Return the events that a page has room for: the `proof`, severe ones and those near one of `failures`, then rare ones."""
    times = sorted(failures)
    copies = {group[0]: group for group in duplicate_groups(events)}
    shown_as = {number: first for first, group in copies.items() for number in group}
    times_us = [END_OF_TIME if time_us is None else time_us for time_us in events.time_us]
    order = sorted(
        dict.fromkeys(shown_as.get(number, number) for number in range(events.size)), key=times_us.__getitem__
    )
    near = near_failure_flags([times_us[number] for number in order], times)
    ranks = event_ranks(
        events, [most_severe_row(events, copies[number]) if number in copies else number for number in order], near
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
        or (is_key_event(event.row, times, failed_operations) and ranks[index][1] < MAX_REPEATS)
    ]
    return Excerpt(
        key_events=tuple(best[index] for index in sorted(key_indexes[:MAX_KEY_EVENTS])),
        shown=tuple(best[index] for index in sorted(best)),
        total=len(order),
        copies=tuple(copies.values()),
    )


def is_key_event(
    row: EventRow, failures: list[datetime], failed_operations: Collection[tuple[str | None, str | None]]
) -> bool:
    """Return whether an event may be a key event: it is important, and belongs to one of the `failures`, if there are any.

    `failed_operations` are the resources and operations whose failed results are among the events; other daemons only repeat these.
    """
    if (
        row.weight <= 1
        or row.time is None
        or (row.kind in REPEATED_RESULT_KINDS and (row.resource, row.operation) in failed_operations)
    ):
        return False
    if not failures:
        return True
    before_us = EXCERPT_AROUND if row.severity == "error" else EXCERPT_LEAD_IN
    return is_near_failure(row.time, failures, timedelta(microseconds=before_us))


def event_ranks(events: EventTable, numbers: Sequence[int], near_failure: Iterable[int]) -> list[tuple[int, int]]:
    """Return a sort key for each of `numbers`: heavier events first, then those with fewer similar predecessors."""
    seen: dict[tuple[object, ...], int] = {}
    ranks = []
    _, nodes, kinds, severities, _, resources, operations, _, _, weights = events
    for number, near in zip(numbers, near_failure, strict=True):
        similarity_key = (near, kinds[number], nodes[number], resources[number], operations[number], severities[number])
        count = seen.get(similarity_key, 0)
        seen[similarity_key] = count + 1
        ranks.append((-2 * weights[number] - 3 * near, count))  # what led to a failure outweighs an error far from it
    return ranks


def near_failure_flags(times_us: list[int], failures: list[datetime]) -> bytearray:
    """Return for each of `times_us` whether it is near one of `failures`; both are sorted."""
    near, end = bytearray(len(times_us)), 0
    for failure in failures:
        begin = bisect_left(times_us, microseconds(failure - timedelta(microseconds=EXCERPT_AROUND)), end)
        end = bisect_left(times_us, microseconds(failure + timedelta(microseconds=EXCERPT_AROUND)), begin)
        near[begin:end] = b"\1" * (end - begin)
    return near


class StoryPart(NamedTuple):
    """Neighbouring steps of the story that are all shown, or all folded."""

    steps: tuple[StoryStep, ...]
    folded: bool


def shortened_story(story: Sequence[StoryStep], most: int) -> list[StoryPart]:
    """Return the whole story in order of time, all but about `most` of its steps folded."""
    chosen = important_step_indexes(story, most)
    runs = [(is_chosen, tuple(run)) for is_chosen, run in groupby(range(len(story)), key=chosen.__contains__)]
    shown = {number for is_chosen, run in runs if is_chosen or len(run) < MIN_FOLDED_STEPS for number in run}
    return [
        StoryPart(tuple(story[number] for number in run), folded=not is_shown)
        for is_shown, run in groupby(range(len(story)), key=shown.__contains__)
    ]


def story_step(step: FactStep) -> StoryStep:
    """Return a step as the plain data of a report."""
    return StoryStep(
        time=utc(step.time_us),
        node=step.node,
        severity=step.severity,
        kind=step.kind,
        sentence=step.sentence,
        source=step.source,
        facts=step.statement.facts,
    )


def important_step_indexes(story: Sequence[StoryStep], most: int) -> set[int]:
    """Return the numbers of the steps to show: the failure, the fencing, the last step, other errors, and what is near them."""
    if len(story) <= most:
        return set(range(len(story)))
    ranks = dict(step_ranks(story))
    ordered = dict.fromkeys([*_essential_step_indexes(story), *sorted(ranks, key=ranks.__getitem__)])
    return set(list(ordered)[:most])


def _essential_step_indexes(story: Sequence[StoryStep]) -> list[int]:
    """Return the numbers of the error with which the latest trouble began, of its last fencing, and of the last step."""
    errors = [(step.time, number) for number, step in enumerate(story) if step.severity == "error" and step.time]
    error_bursts = in_runs(errors, lambda run, error: error[0] - run[-1][0] <= timedelta(microseconds=EXCERPT_AROUND))
    onset = [run[0][1] for run in error_bursts[-1:]]
    begin = onset[0] if onset else 0
    later = range(begin, len(story))
    fencings = [number for number in later if story[number].kind in FENCING_STEPS]
    return [*onset, *fencings[-1:], *[number for number in later if story[number].kind not in MINOR_STEPS][-1:]]


def step_ranks(story: Sequence[StoryStep]) -> Iterator[tuple[int, tuple[bool, int]]]:
    """Yield the number and the sort key of each step, the latest first.  Minor steps and frequent repetitions rank last."""
    errors = sorted(step.time for step in story if step.severity == "error" and step.time)
    seen: Counter[str] = Counter()
    for number, step in reversed(list(enumerate(story))):
        seen[step.sentence] += 1
        is_minor = seen[step.sentence] > MAX_REPEATS or step.kind in MINOR_STEPS
        is_severe = step.severity == "error" or step.kind in FENCING_STEPS
        rank = 0 if is_severe else 2 - is_near_failure(step.time, errors)
        yield number, (is_minor, rank)


def is_near_failure(
    time: datetime | None, failures: list[datetime], before: timedelta = timedelta(microseconds=EXCERPT_AROUND)
) -> bool:
    """Return whether `time` is shortly `before` or after one of `failures`, which are sorted."""
    if time is None:
        return False
    following = bisect(failures, time - timedelta(microseconds=EXCERPT_AROUND))
    return following < len(failures) and failures[following] <= time + before
