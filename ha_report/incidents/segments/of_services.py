"""Divides all time into the segments of a service, which serves while all its parts do.

The segments of all parts (the service's resources) are laid over each other.  At each moment, the part that is worst
off decides, in the order of `_precedence`.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.incidents.client_services import ClientService
from ha_report.incidents.model import is_deletion
from ha_report.incidents.segments.model import Segment, Served, Wanted, Why, overlay
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.service_downtime import service_outages

_DOWNTIME = (Why.OUTAGE, Why.LAPSE)
_RANKS = {why: rank for rank, why in enumerate(Why)}


@per_cluster
def service_segments(data: ClusterData, service: ClientService) -> list[Segment]:
    """Return the segments of a service, from START_OF_TIME to END_OF_TIME."""
    candidates: list[Segment] = []
    for name in service.resources:
        candidates += resource_segments(data, name)
    candidates += _segments_without_resource(data).get(service.name, ())
    return overlay(sorted(candidates, key=_precedence))


@per_cluster
def _segments_without_resource(data: ClusterData) -> dict[str, list[Segment]]:
    """Return, by service, the segments in which some part, not known which, may have been down."""
    by_service: dict[str, list[Segment]] = {}
    for outage in service_outages(data):
        if is_deletion(outage.facts[0]):
            continue
        for segment in outage.candidate_segments:
            if segment.resource is None:
                by_service.setdefault(outage.service, []).append(segment)
    return by_service


@per_cluster
def waits_for_move(data: ClusterData) -> dict[str | None, list[Segment]]:
    """Return, by resource in `data`, the segments in which it still ran beside a failed primary, and served nobody.

    The clone's other primaries kept running, so these segments count for the service and not for any of the parts.
    """
    by_resource: dict[str | None, list[Segment]] = {}
    for outage in service_outages(data):
        for segment in outage.candidate_segments:
            if segment.resource is None and segment.served is Served.NO:
                by_resource.setdefault(outage.facts[0].resource, []).append(segment)
    return by_resource


def _precedence(segment: Segment) -> tuple[bool, int, bool, bool]:
    """Return the sort key of `segment`: certain downtime first, failed before disabled, and unused parts last."""
    may_have_served = segment.served is not Served.NO
    is_no_downtime = may_have_served or segment.why not in _DOWNTIME
    is_unwanted = segment.wanted is not Wanted.YES
    return is_no_downtime, _RANKS[segment.why], may_have_served, is_unwanted
