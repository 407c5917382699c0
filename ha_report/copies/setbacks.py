"""The times at which a primary went on from older data, and the copies that may still have what it lacks."""

from collections.abc import Mapping
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import CLOCK_SKEW, REPLICATION_REPORTED, SETTLED
from ha_report.copies.agent_tables import DRBD, GALERA, HANA, REDIS
from ha_report.copies.attributes import AttributeValue, attribute_history
from ha_report.copies.copy_runs import running_nodes, runs_during
from ha_report.copies.directories import is_directory_gone
from ha_report.copies.model import BROKEN, Copy, CopyState
from ha_report.copies.redis_restarts import last_restart
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copies_at, copy_at, copy_history, is_unconfirmed_since_gap, states_between
from ha_report.copies.witnesses import position_of
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.final_resources import final_resources

_REPLICA_STATES = (CopyState.IN_SYNC, CopyState.CATCHING_UP, CopyState.STALE)


class SetbackKind(Enum):
    """How a primary came by older data."""

    PROMOTION = "promotion"  # of a replica that did not follow
    SNAPSHOT = "snapshot"  # a server that keeps its data in memory was restarted
    BOOTSTRAP = "bootstrap"  # of Galera, from a member that had left before others


class Setback(NamedTuple):
    """A promotion after which the service may lack writes that it had acknowledged."""

    kind: SetbackKind
    resource: str
    node: str
    time_us: int
    since_us: int | None  # the writes from then on are in doubt
    holders: tuple[str, ...]  # the nodes that may have had them at that time
    sources: tuple[Source, ...]


@per_cluster
def setbacks_of(data: ClusterData, resource: str) -> list[Setback]:
    """Return the setbacks of a replicated resource in order of time."""
    promotions = runs_during(data, resource, (START_OF_TIME, END_OF_TIME), FactKind.PROMOTED)
    latest: dict[str, Fact] = {}
    setbacks = []
    for promotion in sorted(promotions, key=lambda fact: fact.span[0]):
        if promotion.node is None:
            continue
        if promotion.time_us and latest and (setback := _setback_at(data, resource, promotion, latest)):
            setbacks.append(setback)
        latest[promotion.node] = promotion
    return setbacks


def remaining_holders(data: ClusterData, setback: Setback) -> list[str]:
    """Return the nodes whose data is not known to have been replaced since a setback."""
    return [
        node
        for node in setback.holders
        if not _has_rejoined(data, setback, node) and not is_directory_gone(data, setback.resource, node)
    ]


@per_cluster
def endangered_copies(data: ClusterData) -> list[tuple[str, str]]:
    """Return the resource and the node of each copy that may have writes that the primary lacks."""
    copies: list[tuple[str, str]] = []
    for resource in replicated_resources(data):
        nodes = {*remaining_holders(data, setback) for setback in setbacks_of(data, resource)}
        if _may_have_diverged_by_writes(data, resource):
            nodes.update(copy.node for copy in copies_at(data, resource) if copy.state is CopyState.DIVERGED)
        copies += ((resource, node) for node in sorted(nodes))
    return copies


def _may_have_diverged_by_writes(data: ClusterData, resource: str) -> bool:
    """Say whether a diverged copy may be ahead.  HANA's former primary is diverged after any takeover."""
    table = replicated_resources(data)[resource]
    if table is not HANA:
        return table is not DRBD  # its blocks differ by damage
    for node in final_resources(data).promoted_nodes(resource):
        as_replica = [copy for copy in copy_history(data, resource).get(node, ()) if copy.state in _REPLICA_STATES]
        if not as_replica or as_replica[-1].state is not CopyState.IN_SYNC:
            return True
    return False


def _setback_at(data: ClusterData, resource: str, promotion: Fact, latest: Mapping[str, Fact]) -> Setback | None:
    """Compare a promotion with the `latest` earlier one of each node."""
    former = max(latest.values(), key=lambda fact: fact.span[1])
    if former.span[1] > order_of(promotion):  # it joined a primary that still ran
        return None
    if coverage_of(data).has_long_gap((former.end and former.end.earliest_us) or END_OF_TIME, order_of(promotion)):
        return None  # any copy may have caught up, or been promoted, in between
    table = replicated_resources(data)[resource]
    if table is GALERA:
        return _stale_bootstrap(data, resource, promotion, latest)
    if promotion.node != former.node and (setback := _stale_promotion(data, resource, promotion, former)):
        return setback
    return _restart_from_snapshot(data, resource, promotion, former) if table is REDIS else None


def _stale_promotion(data: ClusterData, resource: str, promotion: Fact, former: Fact) -> Setback | None:
    node, time_us, served_us = str(promotion.node), order_of(promotion), _served_until(former)
    judged_us = former.span[1] if replicated_resources(data)[resource].is_judged_by_primary else served_us
    copy = _last_described(data, resource, node, judged_us)
    later = states_between(data, resource, node, judged_us, time_us)
    if any(each.state is CopyState.IN_SYNC for each in later):
        return None
    if is_unconfirmed_since_gap(data, resource, copy, time_us):
        return None
    if copy.state in (*BROKEN, CopyState.CATCHING_UP):
        since_us, sources = copy.since_us if copy.state in BROKEN else None, copy.sources[:1]
    elif stopped := _run_that_ended_early(data, resource, promotion, former):
        since_us, sources = stopped.end and stopped.end.earliest_us, stopped.sources[-1:]
    else:
        return None
    holders = {str(former.node), *_followers(data, resource, judged_us)} - {node}
    sources += promotion.sources[:1]
    return Setback(SetbackKind.PROMOTION, resource, node, time_us, since_us, tuple(sorted(holders)), sources)


def _last_described(data: ClusterData, resource: str, node: str, time_us: int) -> Copy:
    """Return a copy at a time.  A complaint counts until the replica would have repeated it."""
    copy = copy_at(data, resource, node, time_us)
    has_fallen_silent = not copy.readings and time_us - copy.time_us < REPLICATION_REPORTED
    if has_fallen_silent and replicated_resources(data)[resource].service_messages:
        return copy_at(data, resource, node, copy.time_us - 1)
    return copy


def _run_that_ended_early(data: ClusterData, resource: str, promotion: Fact, former: Fact) -> Fact | None:
    """Return the last run of a promoted copy, if it was stopped while the former primary went on."""
    table, served_us = replicated_resources(data)[resource], _served_until(former)
    compares_copies = table.refuses_stale or table is DRBD
    if compares_copies and former.node in running_nodes(data, resource, order_of(promotion)):
        return None
    runs = runs_during(data, resource, (former.span[0], served_us), FactKind.RAN)
    last = max((run for run in runs if run.node == promotion.node), key=lambda run: run.span[1], default=None)
    return last if last and last.span[1] < served_us else None


def _restart_from_snapshot(data: ClusterData, resource: str, promotion: Fact, former: Fact) -> Setback | None:
    node, time_us, served_us = str(promotion.node), order_of(promotion), _served_until(former)
    runs = runs_during(data, resource, (time_us, time_us), FactKind.RAN)
    if not any(run.node == node and run.was_started and order_of(run) > former.span[1] for run in runs):
        return None
    restart = last_restart(data, node, Window(served_us, time_us))
    may_lack_writes = not restart.is_complete if restart else _has_crashed(data, resource, node, former)
    if not may_lack_writes:
        return None
    holders = tuple(sorted(_followers(data, resource, served_us) - {node}))
    since_us, sources = (restart.snapshot_us, (restart.source,)) if restart else (None, ())
    return Setback(SetbackKind.SNAPSHOT, resource, node, time_us, since_us, holders, sources + promotion.sources[:1])


def _has_crashed(data: ClusterData, resource: str, node: str, former: Fact) -> bool:
    """Say whether an instance failed, or its node was lost, as the former primary ended."""
    facts = facts_during(data, (_served_until(former), former.span[1]), FactKind.FAILED, FactKind.FENCED)
    return any(fact.node == node and fact.resource in (resource, None) for fact in facts)


def _stale_bootstrap(data: ClusterData, resource: str, promotion: Fact, latest: Mapping[str, Fact]) -> Setback | None:
    """Go by the positions that the members reported, or else by the order in which they left."""
    node, time_us = str(promotion.node), order_of(promotion)
    own_run, own = latest.get(node), _reported_position(data, resource, node, latest.get(node), time_us)
    compared = running_nodes(data, resource, time_us)
    holders, sources = [], [own.source if own else None]
    for other, run in sorted(latest.items()):
        theirs = _reported_position(data, resource, other, run, time_us)
        if own and theirs:
            is_ahead = int(theirs.text) > int(own.text)
        else:
            is_ahead = own_run is not None and other not in compared and _served_until(run) > own_run.span[1]
        if is_ahead:
            holders.append(other)
            sources.append(theirs.source if theirs else next(reversed(run.sources), None))
    if not holders:
        return None
    since_us = own_run.end.earliest_us if own_run and own_run.end else None
    proof = (*filter(None, sources), *promotion.sources[:1])
    return Setback(SetbackKind.BOOTSTRAP, resource, node, time_us, since_us, tuple(holders), proof)


def _reported_position(
    data: ClusterData, resource: str, node: str, last_run: Fact | None, until_us: int
) -> AttributeValue | None:
    """Return the last commit that a member reported after it had left.  The agent deletes it again at a stop."""
    name, left_us = GALERA.position.format(resource), _served_until(last_run) if last_run else START_OF_TIME
    values = attribute_history(data, name).get((node, name), ())
    reported = (value for value in reversed(values) if left_us <= value.time_us <= until_us)
    return next((value for value in reported if position_of(value.text) is not None), None)


def _served_until(promotion: Fact) -> int:
    """Return a time at which a primary that has ended was still serving, on any node's clock."""
    if promotion.end and promotion.end.earliest_us:
        return promotion.end.earliest_us - CLOCK_SKEW
    return promotion.span[1] - SETTLED


def _followers(data: ClusterData, resource: str, time_us: int) -> set[str]:
    in_sync = {copy.node for copy in copies_at(data, resource, time_us) if copy.state is CopyState.IN_SYNC}
    return in_sync & running_nodes(data, resource, time_us)


def _has_rejoined(data: ClusterData, setback: Setback, node: str) -> bool:
    resource, since = setback.resource, (setback.time_us, END_OF_TIME)
    if any(copy.state is CopyState.IN_SYNC for copy in states_between(data, resource, node, *since)):
        return True
    # Redis's agent ends a start only when the replica has the primary's data.
    kind = FactKind.RAN if replicated_resources(data)[resource] is REDIS else FactKind.PROMOTED
    runs = runs_during(data, resource, since, kind)
    return any(run.node == node and run.span[0] > setback.time_us for run in runs)
