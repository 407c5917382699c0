"""Finds the interruptions that only a failed start shows, as in the log of the node that was to take a service over."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.client_services import service_name, service_of
from ha_report.incidents.model import Incident


def services_interrupted_unseen(data: ClusterData, incident: Incident) -> list[str]:
    """Return the services that were down in `incident`, although the files show neither end of an outage."""
    if incident.outages:
        return []
    failed = (str(trouble.resource) for trouble in incident.troubles if _is_failed_restart(data, trouble))
    return list(dict.fromkeys(service_name(data, name) for name in failed))


def _is_failed_restart(data: ClusterData, trouble: Fact) -> bool:
    """Say whether `trouble` is a failed start of a service that had run before, and has only one instance."""
    name = trouble.resource
    if trouble.kind is not FactKind.FAILED or trouble.operation is not Operation.START:
        return False
    if not name or trouble.time_us is None:
        return False
    if name in multi_node_resources(data) or service_of(data, name) is None:
        return False
    return any(order_of(run) < order_of(trouble) for run in facts_of_resource(data, name, FactKind.RAN))
