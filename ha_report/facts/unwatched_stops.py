"""Looks up the stops that happened while the cluster did not watch a service."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.history.nodes.unmonitored_services import UnwatchedStop
from ha_report.history.periods import history_of


def lasting_unwatched_stops(data: ClusterData) -> list[UnwatchedStop]:
    """Return the services that are stopped at the end, although the status shows them as started."""
    return [stop for stop in history_of(data).unwatched_stops if stop.start is None]


@per_cluster
def unwatched_lines(data: ClusterData) -> frozenset[Source]:
    """Return the lines that date such a stop, or the start after it."""
    sightings = (each for stop in history_of(data).unwatched_stops for each in (stop.stop, stop.start))
    return frozenset(each.source for each in sightings if each and each.is_exact)
