"""Facts on promotable resources that had no promoted instance."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME, TimeIndex
from ha_report.cluster.model.core import PROMOTED, base_name
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.time_bounds import (
    UNKNOWN_TIME,
    Bounds,
    first_of,
    last_of,
    within,
)
from ha_report.facts.model import Fact, FactKind, sorted_with_ids
from ha_report.facts.of_outages import last_state_us, run_end_us, with_cause
from ha_report.facts.of_runs import BoundedRun, runs_of
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_resources import final_resources
from ha_report.history.final_status import last_status
from ha_report.history.periods import history_of
from ha_report.history.statuses import statuses
from ha_report.history.unobserved_runs import is_observed
from ha_report.history.unseen_primaries import may_have_unseen_primary


def unpromoted_facts(data: ClusterData) -> list[Fact]:
    """Return when a promotable resource had no promoted instance, after it had had one or at the end."""
    promoted = runs_of(data, FactKind.PROMOTED)
    names = dict.fromkeys([*promoted, *sorted(final_resources(data).promoted_nowhere)])
    return sorted_with_ids(fact for name in names for fact in _unpromoted_periods(data, name))


def _unpromoted_periods(data: ClusterData, name: str) -> Iterator[Fact]:
    last: BoundedRun | None = None  # the run so far that ends last
    for run in with_run_before_logs(data, FactKind.PROMOTED, name):
        end = last.fact.end if last else None
        if last and end and _was_unpromoted_before(data, run, end.latest_us):
            gap = Fact(
                FactKind.NOT_PROMOTED,
                _since_failure_of_peer(data, last, end),
                run.fact.begin,
                name,
                sources=run.fact.sources[:1],
            )
            yield with_cause(data, gap, last)
        elif last and end:
            yield from _unpromoted_until_logs_end(data, last, end, run.fact.time_us)
        if last is None or run_end_us(run) >= run_end_us(last):
            last = run
    is_still_promoted = last is not None and last.fact.end is None
    if _ends_unpromoted(data, name) and not is_still_promoted:
        yield from _unpromoted_at_end(data, name, last)


def _unpromoted_at_end(data: ClusterData, name: str, last: BoundedRun | None) -> Iterator[Fact]:
    """Yield the time without a promoted instance since the `last` one, in two parts if the logs break off during it."""
    end = last.fact.end if last else None
    begin = _since_failure_of_peer(data, last, end) if last and end else UNKNOWN_TIME
    shown_us = last_state_us(data)
    is_logged = begin.latest_us and (shown_us is None or is_observed(data, name, begin.latest_us, shown_us))
    if not is_logged:
        before = list(_unpromoted_until_logs_end(data, last, end, shown_us)) if last and end else []
        yield from before
        begin = within(last_of(begin.earliest_us, *(fact.end.earliest_us for fact in before if fact.end)), shown_us)
    fact = Fact(FactKind.NOT_PROMOTED, begin, None, name, sources=final_resources(data).location(name).sources[:1])
    yield with_cause(data, fact, last) if last else fact


def _unpromoted_until_logs_end(
    data: ClusterData, last: BoundedRun, end: Bounds, until_us: int | None
) -> Iterator[Fact]:
    """Yield the time without a promoted instance that the logs show before they all break off, as at the end of a bundle."""
    name, demoted_us = last.first.resource, end.latest_us
    if not (demoted_us and until_us) or may_have_unseen_primary(data, name, demoted_us):
        return
    gap_us = coverage_of(data).first_long_gap_us(demoted_us, until_us)
    if gap_us and gap_us > demoted_us and is_observed(data, name, demoted_us, gap_us):
        begin = _since_failure_of_peer(data, last, end)
        yield with_cause(data, Fact(FactKind.NOT_PROMOTED, begin, Bounds(gap_us, until_us), name), last)


def _since_failure_of_peer(data: ClusterData, last: BoundedRun, end: Bounds) -> Bounds:
    """Return when the last of several promoted instances stopped serving, if it failed.

    It may have done so as soon as a peer failed just before: Galera's instances need a majority.
    """
    if end.earliest_us is None or last.ended_by is None or last.ended_by.cause != PeriodCause.FAILURE:
        return end
    since_us = last_of(end.earliest_us - SETTLED, last.fact.begin.latest_us)
    peers = _failed_promotions(data, last.first.resource).overlapping(since_us + 1, end.latest_us or end.earliest_us)
    return Bounds(first_of(end.earliest_us, *(peer.earliest_us for peer in peers)), end.latest_us)


@per_cluster
def _failed_promotions(data: ClusterData, name: str) -> TimeIndex[Bounds]:
    """Return when promoted instances ended by a failure, indexed by the time at which that was certain."""
    runs = runs_of(data, FactKind.PROMOTED).get(name, ())
    failed = (run.fact.end for run in runs if run.ended_by and run.ended_by.cause == PeriodCause.FAILURE)
    ends = (end for end in failed if end and end.latest_us)
    return TimeIndex(ends, lambda end: (end.latest_us or START_OF_TIME, end.latest_us or START_OF_TIME))


def _was_unpromoted_before(data: ClusterData, run: BoundedRun, demoted_us: int | None) -> bool:
    """Say whether the logs show that no instance was promoted from a demotion until a run."""
    promoted_us = run.fact.time_us
    if not demoted_us or promoted_us is None or may_have_unseen_primary(data, run.first.resource, demoted_us):
        return False
    if not run.fact.was_started and (run.fact.begin.earliest_us or START_OF_TIME) <= demoted_us:
        return False
    return demoted_us <= promoted_us and is_observed(data, run.first.resource, demoted_us, promoted_us)


def _is_promoted_despite_undated_status(data: ClusterData, name: str) -> bool:
    """A status without a time comes last in the history, but may be older than one that shows a promoted instance."""
    in_order = statuses(data)
    if not in_order or in_order[-1].time_us is not None:
        return False
    return any(base_name(instance.id) == name and instance.role in PROMOTED for instance in data.resources)


def _ends_unpromoted(data: ClusterData, name: str) -> bool:
    """Say whether instances run at the end but none is promoted; a status may still list a dead one as promoted."""
    if _is_promoted_despite_undated_status(data, name):
        return False
    final = final_resources(data)
    location = final.location(name)
    is_location_known = location.runs and location.every_node_known and not (location.possibly or location.unknown)
    is_promoted = any(period.role == "Promoted" for period in history_of(data).last(name).values())
    return name in final.promoted_nowhere or (is_location_known and not is_promoted and last_status(data) is not None)
