"""Finds when a PostgreSQL primary had lost its synchronous standby, so that commits waited.

Source: control_slave_status() of the agent pgsql.  The primary's monitor marks a missing standby as DISCONNECT, and only
then stops waiting for it.
"""

from collections.abc import Iterator
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.model.core import PROMOTED
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.time_tolerances import MONITOR_RUN, ROUNDING
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import MILLISECOND
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import PGSQL
from ha_report.copies.copy_runs import runs_during
from ha_report.copies.model import Copy
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_history
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import FactKind, order_of
from ha_report.facts.of_runs import BoundedRun, runs_of


def waiting_commits(data: ClusterData) -> Iterator[Lapse]:
    """Yield the time from each loss of a synchronous standby until the agent noticed it."""
    for resource in (name for name, table in replicated_resources(data).items() if table is PGSQL):
        for copies in copy_history(data, resource).values():
            for before, copy in pairwise(copies):
                is_lost = _says(before, "STREAMING|SYNC") and _says(copy, "DISCONNECT")
                if is_lost and (lapse := _lapse(data, resource, before, copy)):
                    yield lapse


def _says(copy: Copy, text: str) -> bool:
    return any(reading.text == text for reading in copy.readings)


def _lapse(data: ClusterData, resource: str, before: Copy, copy: Copy) -> Lapse | None:
    """Return the wait, unless the primary went too, or the cluster stopped a healthy standby."""
    noticed_us, interval_us = copy.since_us, _primary_interval_us(data, resource)
    if noticed_us is None or interval_us is None:
        return None
    promotions = runs_during(data, resource, (noticed_us, noticed_us), FactKind.PROMOTED)
    primary = next((run for run in promotions if run.node != copy.node and order_of(run) <= before.time_us), None)
    ended = _standby_runs(data, resource, copy.node).overlapping(before.time_us, noticed_us)
    if primary is None or any(map(_was_stopped_in_order, ended)):
        return None
    # No monitor runs while the cluster waits for a lost node to be fenced.
    begin_us = max(min([noticed_us - interval_us - MONITOR_RUN, *map(_ran_until_us, ended)]), before.time_us)
    why = Phrase(
        "commits on {primary} had to wait for the lost synchronous standby {standby}",
        primary=str(primary.node),
        standby=copy.node,
    )
    end = Bounds(noticed_us, noticed_us + ROUNDING + MONITOR_RUN)
    return Lapse(
        resource, Bounds(begin_us, begin_us), end, is_certain=False, why=why, node=primary.node, sources=copy.sources
    )


def _was_stopped_in_order(run: BoundedRun) -> bool:
    return (
        run.ended_by is not None and run.ended_by.operation == "stop" and run.ended_by.cause is not PeriodCause.FAILURE
    )


@per_cluster
def _standby_runs(data: ClusterData, resource: str, node: str) -> TimeIndex[BoundedRun]:
    """Return the runs on a node that have ended, indexed by their ends."""
    runs = (run for run in runs_of(data, FactKind.RAN).get(resource, ()) if run.first.node == node and run.fact.end)
    return TimeIndex(runs, lambda run: (_ran_until_us(run), run.fact.span[1]))


def _ran_until_us(run: BoundedRun) -> int:
    return (run.fact.end and run.fact.end.earliest_us) or order_of(run.fact)


def _primary_interval_us(data: ClusterData, resource: str) -> int | None:
    configured = resource_of(data, resource)
    monitors = (row for row in (configured.operations if configured else ()) if row.name == "monitor")
    return next((row.interval_ms * MILLISECOND for row in monitors if row.role in PROMOTED and row.interval_ms), None)
