"""The periods in which a service ran while one of its running replicas did not follow."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.time_tolerances import ONE_COLLECTION, REPLICA_RETRIES, REPLICATION_REPORTED, ROUNDING, SETTLED
from ha_report.common.time_bounds import last_of
from ha_report.copies.agent_tables import HANA
from ha_report.copies.copy_runs import has_ended_unseen, running_nodes, runs_during
from ha_report.copies.drbd_health import diskless_nodes
from ha_report.copies.model import BROKEN, Copy, CopyState, ReplicationGap
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at, copy_history, states_between
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of


class _Lapse(NamedTuple):
    """The time from a copy's first bad state until it had caught up."""

    first: Copy
    end_us: int | None
    was_in_sync: bool
    may_have_ended_earlier: bool = False


@per_cluster
def replication_gaps(data: ClusterData) -> list[ReplicationGap]:
    """Return the gaps in order of time."""
    gaps = [
        gap
        for resource, table in replicated_resources(data).items()
        if not table.is_multi_primary  # a member that falls behind fails its monitor
        for states in copy_history(data, resource).values()
        for lapse in _lapses(states)
        for gap in _gaps_in(data, resource, lapse)
    ]
    return sorted(gaps, key=lambda gap: gap.begin_us or gap.copy.time_us)


def gaps_in_window(data: ClusterData) -> list[ReplicationGap]:
    """Return the gaps that touch the period that the user asked for."""
    begin_us, end_us = (data.whole or data).asked
    return [
        gap
        for gap in replication_gaps(data)
        if (gap.begin_us or START_OF_TIME) <= (end_us or END_OF_TIME)
        and (gap.end_us or END_OF_TIME) >= (begin_us or START_OF_TIME)
    ]


def lasting_gaps(data: ClusterData, resource: str | None = None) -> list[ReplicationGap]:
    """Return the gaps at the end of the files, of one resource or of all."""
    return [gap for gap in replication_gaps(data) if gap.end_us is None and resource in (None, gap.resource)]


def _lapses(states: Sequence[Copy]) -> Iterator[_Lapse]:
    lapse, previous = None, CopyState.UNKNOWN
    for copy in states:
        if copy.is_disputed and copy is states[-1]:
            lapse = _Lapse(copy, None, was_in_sync=previous is CopyState.IN_SYNC)
        elif copy.state in BROKEN:
            lapse = lapse or _Lapse(copy, None, was_in_sync=previous is CopyState.IN_SYNC)
        elif copy.is_disputed:  # one witness was quicker than the other
            continue
        elif lapse and not (copy.state is CopyState.CATCHING_UP and lapse.was_in_sync):
            is_only_seen = copy.time_us == END_OF_TIME or (bool(copy.readings) and copy.since_us is None)
            yield lapse._replace(end_us=copy.time_us, may_have_ended_earlier=is_only_seen)
            lapse = None
        previous = copy.state
    if lapse:
        yield lapse


def _gaps_in(data: ClusterData, resource: str, lapse: _Lapse) -> Iterator[ReplicationGap]:
    """Yield the parts of a lapse in which both the replica and a primary ran."""
    copy, span = lapse.first, (lapse.first.time_us, lapse.end_us or END_OF_TIME)
    own_runs = [run for run in runs_during(data, resource, span, FactKind.RAN) if run.node == copy.node]
    for run in own_runs:
        shared = max(span[0], run.span[0]), min(span[1], run.span[1])
        for promotion in runs_during(data, resource, shared, FactKind.PROMOTED):
            if promotion.node not in (copy.node, None) and (gap := _gap(data, resource, lapse, run, promotion)):
                yield gap


def _gap(data: ClusterData, resource: str, lapse: _Lapse, run: Fact, promotion: Fact) -> ReplicationGap | None:
    """Return the gap, unless it only belongs to a start, a stop or planned work."""
    copy, last_us = lapse.first, data.window_us[1] or END_OF_TIME
    started_us = max((order_of(fact) for fact in (run, promotion) if fact.was_started), default=START_OF_TIME)
    if started_us > last_us + ONE_COLLECTION:  # a CIB is newer than all logs, and does not say when it was saved
        last_us = END_OF_TIME
    stops = [fact.end.earliest_us or order_of(fact) for fact in (run, promotion) if fact.end]
    end_us = min(filter(None, (lapse.end_us, *stops)), default=None)
    begin_us = max(copy.time_us, started_us)
    is_joining = started_us and not (lapse.was_in_sync and copy.time_us > started_us)
    if is_joining and not copy.is_disputed and min(end_us or last_us, last_us) - started_us < REPLICATION_REPORTED:
        return None
    if end_us is not None:
        table, had_followed = replicated_resources(data)[resource], lapse.was_in_sync and not is_joining
        was_catching_up = table is HANA and not had_followed
        # However short, a gap matters if the primary ended in it.
        outlasts_primary = promotion.span[1] < min(lapse.end_us or END_OF_TIME, run.span[1])
        least_us = ROUNDING if had_followed and outlasts_primary and table.is_judged_by_primary else SETTLED
        is_cut_short = any(
            fact.end and fact.end.earliest_us == end_us and has_ended_unseen(data, fact) for fact in (run, promotion)
        )
        is_brief = min(end_us, last_us) - begin_us < least_us and not is_cut_short
        if is_brief or was_catching_up or _is_planned(data, begin_us, (run.node, promotion.node)):
            return None
    return ReplicationGap(
        resource=resource,
        copy=copy,
        primary=str(promotion.node),
        begin_us=begin_us if copy.since_us or started_us > copy.time_us else None,
        end_us=end_us and min(end_us, last_of(begin_us, data.window_us[1])),
        has_caught_up=end_us == lapse.end_us and end_us not in (None, END_OF_TIME),
        may_have_ended_earlier=end_us == lapse.end_us and lapse.may_have_ended_earlier,
        spares=_spares(
            data, resource, (begin_us, end_us) if end_us else (END_OF_TIME, END_OF_TIME), (run.node, promotion.node)
        ),
    )


def _is_planned(data: ClusterData, time_us: int, nodes: Sequence[str | None]) -> bool:
    modes = facts_during(data, (time_us, time_us), FactKind.STANDBY, FactKind.MAINTENANCE)
    return any(fact.node in (None, *nodes) for fact in modes)


def _spares(data: ClusterData, resource: str, span: tuple[int, int], besides: Sequence[str | None]) -> tuple[str, ...]:
    """Return the replicas that were usable throughout a gap.  As a primary ends, all its replicas may look stale."""
    begin_us, until_us = span[0], max(span[0], span[1] - REPLICA_RETRIES)
    has_workers = replicated_resources(data)[resource] is HANA  # those of a scale-out site hold no copy of their own
    spares = []
    for node in sorted(running_nodes(data, resource, begin_us).difference(besides, diskless_nodes(data, resource))):
        states = copy_at(data, resource, node, begin_us), *states_between(data, resource, node, begin_us, until_us)
        if all(copy.state is CopyState.IN_SYNC or not (copy.readings or has_workers) for copy in states):
            spares.append(node)
    return tuple(spares)


def repaired_us(data: ClusterData, gap: ReplicationGap) -> int | None:
    """Return when the replica was no longer behind, which can be long after its primary stopped; None if it still is."""
    states = copy_history(data, gap.resource)[gap.copy.node]
    later = (copy for copy in states if gap.end_us and copy.time_us >= gap.end_us and copy.state not in BROKEN)
    return next((min(copy.time_us, data.window_us[1] or END_OF_TIME) for copy in later), None)
