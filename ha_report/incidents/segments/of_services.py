"""Divides all time into the segments of a service, which serves while all its parts do."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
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
    parts = [segment for name in service.resources for segment in resource_segments(data, name)]
    return overlay(sorted([*parts, *_doubts_on_any_part(data).get(service.name, ())], key=_precedence))


@per_cluster
def _doubts_on_any_part(data: ClusterData) -> dict[str, list[Segment]]:
    outages = (outage for outage in service_outages(data) if not is_deletion(outage.facts[0]))
    return {
        service: [claim for outage in own for claim in outage.claims if claim.resource is None]
        for service, own in grouped(outages, lambda outage: outage.service).items()
    }


def _precedence(segment: Segment) -> tuple[bool, int, bool, bool]:
    """Put certain downtime first, and a part that failed before one that was disabled.  One not in use comes last."""
    is_down = segment.served is Served.NO
    is_downtime = is_down and segment.why in _DOWNTIME
    return not is_downtime, _RANKS[segment.why], not is_down, segment.wanted is not Wanted.YES
