"""Finds the resources that the cluster stopped, and then meant to start but never did, where only logs can show that.

Logs name a resource only on the nodes where it ran.  The scheduler plans a plain "Start" if it is active on none.
"""

from collections.abc import Collection, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, events_about, timed_between
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.history.coverage.sources import Coverage
from ha_report.history.earlier_runs import SCHEDULERS
from ha_report.history.model import Observation, State


def overdue_starts(
    data: ClusterData, results: Sequence[Observation], nodes: Collection[str], coverage: Coverage
) -> Iterator[Observation]:
    """Yield "stopped" on the other `nodes` for each resource whose `results` end with a stop, despite a planned start.

    The other nodes are those without a result for the resource. By `coverage`, their logs must go on well after the
    plan.
    """
    if data.snapshots:
        return
    for name, own in grouped(results, lambda result: result.resource).items():
        plan = _start_planned_after(data, max(reversed(own), key=lambda result: result.time_us or START_OF_TIME))
        if plan is None or name in multi_node_resources(data):
            continue
        for node in sorted(set(nodes) - {result.node for result in own}):
            if coverage.is_logged(node, plan.time_us + SETTLED):
                yield Observation(plan.time_us, name, node, State.STOPPED, Source(plan.file, plan.line), is_exact=False)


def _start_planned_after(data: ClusterData, last: Observation) -> TimedEvent | None:
    """Return the first plan to start the resource after the result `last`, if that is a successful stop."""
    if (last.operation, last.state) != ("stop", State.STOPPED) or last.time_us is None:
        return None
    plans = timed_between(events_about(data, [last.resource], "action-planned"), last.time_us + 1, END_OF_TIME - 1)
    starts = (plan for plan in plans if plan.operation == "Start" and plan.program in SCHEDULERS)
    # A blocked start has a reason, and may be planned by a node that cannot see the others.
    return next((plan for plan in starts if plan.reason is None), None)
