"""Builds the story of a cluster: its accounts and the details between their links, with one sentence for similar facts.

A *step* is one line of the story.  `sequence.py` orders the *boundaries*, which are the starts and ends of facts.  This
module words them, so that three resources which started together share one line.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import time_or_end
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME
from ha_report.common.time_bounds import Bounds
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.story.model import END_STEP_KINDS, FactStep, start_step_kind
from ha_report.incidents.story.selection import FactBoundary
from ha_report.incidents.story.sequence import ordered_boundaries
from ha_report.wording.failure_reasons import common_reason
from ha_report.wording.statements import (
    describe_end,
    describe_recurrence,
    describe_start,
    displayed_time,
    group_similar,
)
from ha_report.wording.times import are_apart, time_formatter

_MAX_RESTARTS = 3  # more in a row are summarised in one step


def fact_steps(data: ClusterData, accounts: Iterable[Sequence[AccountLink]] = ()) -> list[FactStep]:
    """Return the steps of the story in order of time, undated ones last.  Only neighbours share a sentence."""
    story: list[FactStep] = []
    for (kind, is_end), run in groupby(ordered_boundaries(data, accounts), attrgetter("fact.kind", "is_end")):
        facts = [boundary.fact for boundary in run]
        if kind is FactKind.RESTARTED:
            new_steps = _restart_steps(data, facts)
        else:
            new_steps = _boundary_steps(data, facts, is_end=is_end)
        story += sorted(new_steps, key=time_or_end)
    return story


def _restart_steps(data: ClusterData, facts: Sequence[Fact]) -> Iterator[FactStep]:
    """Yield one step for a resource that was restarted again and again, and the usual ones for the others."""
    by_resource_and_node = grouped(facts, attrgetter("resource", "node"))
    for similar in by_resource_and_node.values():
        if len(similar) > _MAX_RESTARTS:
            yield FactStep(
                displayed_time(similar[0]).time_us,
                "restarted",
                tuple(similar),
                describe_recurrence(similar, time_formatter(data)),
            )
    infrequent = [fact for fact in facts if len(by_resource_and_node[fact.resource, fact.node]) <= _MAX_RESTARTS]
    yield from _boundary_steps(data, infrequent, is_end=False)


def _boundary_steps(data: ClusterData, facts: Sequence[Fact], *, is_end: bool) -> Iterator[FactStep]:
    """Yield the steps for the starts or ends of `facts`.  Outputs show each step's time, so sentences omit exact ones."""
    for similar in group_similar(facts, by_end=is_end):
        times = [FactBoundary(fact, is_end).time for fact in similar]
        first, time = similar[0], times[0]
        is_exact = all(map(_is_narrow, times)) and not are_apart(times)
        formatter = None if is_exact and first.occurrences == 1 else time_formatter(data)
        if not is_end:
            statement = describe_start([_without_end(fact) for fact in similar], formatter)
            yield FactStep(
                time.time_us, start_step_kind(first), tuple(similar), statement, common_reason(data, similar)
            )
            continue
        end = describe_end(similar, formatter)
        if end:
            yield FactStep(time.time_us, END_STEP_KINDS[first.kind], tuple(similar), end)


def _is_narrow(bounds: Bounds) -> bool:
    """Say whether `bounds` are so close together that one time can stand for both."""
    return bounds.width_us is not None and bounds.width_us <= APPROXIMATE_TIME


def _without_end(fact: Fact) -> Fact:
    """Return `fact` without the end if the fact is an outage, whose end gets a separate step."""
    return fact._replace(end=None) if fact.kind is FactKind.DOWN else fact
