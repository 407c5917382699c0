"""Builds the `Trouble` to investigate for a replica that stopped following its primary."""

from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of
from ha_report.cluster.event_lookups import events_about
from ha_report.cluster.service_names import service_names
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import REPLICA_RETRIES, SETTLED
from ha_report.copies.model import ReplicationGap
from ha_report.copies.states import caught_up_us
from ha_report.evidence.troubles.model import Trouble, TroubleKind


@per_cluster
def trouble_of_gap(data: ClusterData, gap: ReplicationGap) -> Trouble:
    """Return the trouble around the beginning of a gap or, if that is not known, around its end."""
    time_us = gap.begin_us or gap.end_us or data.window_us[1]
    return trouble_of_replica(data, gap.resource, gap.copy.node, time_us, lasts=gap.end_us is None)


def trouble_of_replica(data: ClusterData, resource: str, node: str, time_us: int | None, *, lasts: bool) -> Trouble:
    """Return the trouble of a replica that did not follow at a time."""
    agent, period = agent_of(data, resource), None
    if time_us:  # what it logged before it last caught up is over
        synced_us = caught_up_us(data, resource, node, time_us - SETTLED, time_us - 1)
        period = TimeRange(synced_us or time_us - SETTLED, time_us + REPLICA_RETRIES)
    return Trouble(
        kind=TroubleKind.REPLICATION,
        resource=resource,
        node=node,
        time_us=time_us,
        period=period,
        agent=agent,
        speakers=service_names(data, resource, agent),
        lasts=lasts,
    )


def trouble_of_pending(
    data: ClusterData, resource: str, node: str, operation: str, context: tuple[str, ...]
) -> Trouble | None:
    """Return the trouble of an operation that has no result yet; None if its beginning is not logged."""
    events = events_about(data, [resource], "operation-started", "operation-requested")
    own = (event for event in events if event.operation == operation and node == (event.node or event.writer))
    begin_us = max((event.time_us for event in own if event.time_us), default=None)
    if begin_us is None:
        return None
    trouble = trouble_of_replica(data, resource, node, begin_us, lasts=True)
    return replace(trouble, period=TimeRange(begin_us, data.window_us[1] or begin_us), context=context)
