"""The resource groups that Heartbeat without Pacemaker took over from a node that shut down."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of
from ha_report.cluster.model.core import Event
from ha_report.cluster.time_tolerances import LONG_TIMEOUT
from ha_report.history.nodes.departures import Departure

_KINDS = ("group-takeover", "resource-script-failed", "takeover-done")


def completed_takeovers(data: ClusterData, shutdown: Departure) -> list[Event]:
    """Return the peer's line for each group that it took over, if it logged the end of that and no failed script."""
    end_us = min(shutdown.time_us + LONG_TIMEOUT, shutdown.back_us or END_OF_TIME)
    events = between(events_of(data, *_KINDS), shutdown.proof[0].time_us, end_us)
    takeovers: list[Event] = []
    for event in (each for each in events if each.writer == shutdown.reports[0].writer):
        if event.kind != "group-takeover":
            return takeovers if event.kind == "takeover-done" else []
        takeovers.append(event)
    return []
