"""Looks up the stops that happened while the cluster did not watch a service."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.facts.model import Fact
from ha_report.history.model import ResourcePeriod
from ha_report.history.nodes.unmonitored_services import UnwatchedStop
from ha_report.history.periods import history_of


def lasting_unwatched_stops(data: ClusterData) -> list[UnwatchedStop]:
    """Return the services that are stopped at the end, although the status shows them as started."""
    return [stop for stop in history_of(data).unwatched_stops if stop.lasts]


@per_cluster
def unwatched_lines(data: ClusterData) -> frozenset[Source]:
    """Return the lines that date such a stop, or the start after it."""
    sightings = (each for stop in history_of(data).unwatched_stops for each in (stop.stop, stop.start))
    return frozenset(each.source for each in sightings if each and each.is_exact)


@per_cluster
def lines_of_restarts_by_hand(data: ClusterData) -> frozenset[Source]:
    """Return those of `unwatched_lines` after which no monitor failed, so that the cluster had no part in the recovery."""
    return unwatched_lines(data) - {stop.stop.source for stop in history_of(data).unwatched_stops if stop.failed_us}


def last_seen_stopped_us(data: ClusterData, found: ResourcePeriod) -> int | None:
    """Return when an earlier bundle saw an instance stopped by hand, if nothing is known from then until it was found running."""
    stops = (
        stop for stop in history_of(data).unwatched_stops if (stop.resource, stop.node) == (found.resource, found.node)
    )
    return next((stop.seen_us for stop in stops if stop.seen_us and stop.until_us == found.begin_us), None)


def was_left_stopped(data: ClusterData, outage: Fact) -> bool:
    """Say whether a bundle ended while a service was stopped behind the cluster's back, and no log shows its start."""
    return any(stop.seen_us and stop.stop.source in outage.sources for stop in history_of(data).unwatched_stops)
