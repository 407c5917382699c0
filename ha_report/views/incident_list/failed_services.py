"""Finds what an incident without an outage is about, for its row and for the totals."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.model import FactKind
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import Incident
from ha_report.incidents.service_downtime import services_without_downtime


def failed_services(data: ClusterData, incident: Incident) -> list[str]:
    """Return the services of the resources that failed, unless any was down.  A fence device stands for itself."""
    if incident.outages or services_without_downtime(data, incident):
        return []
    names = []
    for fact in incident.troubles:
        if fact.kind is FactKind.FAILED and fact.resource:
            service = service_of(data, fact.resource)
            names.append(service.name if service else fact.resource)
    return list(dict.fromkeys(names))
