"""Facts on resources that moved, were restarted, or ran on two nodes at once."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_user_service, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.common.time_bounds import Bounds, first_bounds, is_later, is_same_or_later
from ha_report.common.times import SECOND
from ha_report.facts.model import Fact, FactKind, sorted_with_ids
from ha_report.facts.of_outages import outages, run_end_us
from ha_report.facts.of_runs import BoundedRun, killed_starts, runs_of
from ha_report.facts.specifics import Relocation, StopCause
from ha_report.history.unobserved_runs import may_have_run_until


def moves(data: ClusterData, kind: FactKind) -> list[Fact]:
    """Return when a resource went from one node to another, or with RESTARTED when it started again on its node."""
    return sorted_with_ids(fact for fact in _moves_and_restarts(data) if fact.kind is kind)


@per_cluster
def _moves_and_restarts(data: ClusterData) -> list[Fact]:
    gaps = {
        (fact.resource, fact.end): fact for kind in (FactKind.UNSEEN, FactKind.DOWN) for fact in outages(data, kind)
    }
    facts: list[Fact] = []
    for name, runs in runs_of(data, FactKind.RAN).items():
        is_clone = name in multi_node_resources(data)
        sequences = [runs]
        if is_clone:
            sequences = list(grouped(runs, lambda run: run.first.node).values())
        for sequence in sequences:
            for before, after in _successions(sequence):
                if not is_same_or_later(after.first.begin_us, run_end_us(before)):
                    continue
                gap = gaps.get((name, after.fact.begin))
                if fact := _move_or_restart_fact(data, before, after, gap, is_clone=is_clone):
                    facts.append(fact)
    return facts


def _successions(runs: Sequence[BoundedRun]) -> Iterator[tuple[BoundedRun, BoundedRun]]:
    """Yield each run after the one before it.  A stray copy on another node is not where a resource came from."""
    for index in range(1, len(runs)):
        before, after = runs[index - 1], runs[index]
        is_restart = index > 1 and _is_stray_copy(before, runs[index - 2], after)
        yield runs[index - 2] if is_restart else before, after


def _is_stray_copy(run: BoundedRun, older: BoundedRun, after: BoundedRun) -> bool:
    """Say whether a run that the cluster did not start ended before an older one, which the cluster then restarted."""
    was_stopped = older.ended_by is not None and older.ended_by.operation == "stop"
    if run.fact.was_started or not was_stopped or older.fact.node != after.fact.node:
        return False
    return run_end_us(run) < run_end_us(older) and is_same_or_later(after.first.begin_us, run_end_us(older))


def _move_or_restart_fact(
    data: ClusterData, before: BoundedRun, after: BoundedRun, gap: Fact | None, *, is_clone: bool
) -> Fact | None:
    """Return the move or restart between two runs; none if the resource was disabled, or ran where no log shows it."""
    source, target = before.fact.node, after.fact.node
    if (
        source is None
        or target is None
        or (gap and gap.node is None and gap.stop_cause is not StopCause.FAILURE)
        or (gap and gap.stop_cause is StopCause.DISABLED)
    ):
        return None
    fact = Fact(
        FactKind.RESTARTED if source == target else FactKind.MOVED,
        before.fact.end or Bounds(),
        after.fact.begin,
        after.fact.resource,
        target,
        follows=gap.id if gap else None,
        sources=after.fact.sources[:1],
    )
    gap_span = run_end_us(before), after.fact.begin.earliest_us or START_OF_TIME
    is_fully_logged = after.fact.was_started and (
        is_clone or not may_have_run_until(data, after.first.resource, *gap_span)
    )
    is_fully_logged = is_fully_logged and not killed_starts(data, after.first.resource).touches(*gap_span)
    if source != target:
        return fact._replace(others=(source,), specifics=Relocation(is_fully_logged))
    has_failed = before.ended_by is not None and before.ended_by.cause == PeriodCause.FAILURE
    may_have_run_elsewhere = gap is not None and gap.kind is FactKind.UNSEEN and gap.stop_cause is StopCause.REQUEST
    if is_fully_logged and (has_failed or not (is_clone or may_have_run_elsewhere)):
        return fact
    return None


def double_run_facts(data: ClusterData) -> list[Fact]:
    """Return when a service that is not a clone certainly ran on two nodes at once."""
    facts: list[Fact] = []
    for name, runs in runs_of(data, FactKind.RAN).items():
        if name not in multi_node_resources(data) and is_user_service(data, name):
            facts += overlap_facts(runs)
    return sorted_with_ids(facts)


def overlap_facts(runs: list[BoundedRun]) -> Iterator[Fact]:
    """Yield when two of the runs of a resource certainly overlapped.  The facts have no ids yet."""
    running: list[tuple[str, Fact]] = []
    for run in runs:
        fact = run.fact
        if not fact.node:
            continue
        begun_us = fact.time_us or END_OF_TIME
        if begun_us % SECOND == 0:  # a time without a fraction stands for its whole second
            begun_us += SECOND - 1
        running = [
            (node, other) for node, other in running if other.end is None or is_later(other.end.earliest_us, begun_us)
        ]
        for node, other in running:
            if node == fact.node:
                continue
            end = first_bounds([time for time in (fact.end, other.end) if time])
            sources = (*fact.sources[:1], *other.sources[:1])
            yield Fact(
                kind=FactKind.RAN_TWICE,
                begin=fact.begin,
                end=end,
                resource=fact.resource,
                node=fact.node,
                others=(node,),
                sources=sources,
            )
        running.append((fact.node, fact))
