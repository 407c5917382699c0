"""The names by which readers outside the team know the services: the `description` of their resources."""

from collections import Counter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.configuration import Description
from ha_report.incidents.client_services import ClientService, is_supporting, services_of

_LONGEST_LABEL = 60  # characters; a longer description is a comment, and no name


@per_cluster
def service_labels(data: ClusterData) -> dict[str, str]:
    """Return the description of each service in `data` that has one.  No two services get the same."""
    labels = {service.name: _label_of(data, service) for service in services_of(data)}
    uses = Counter(labels.values())
    described = {name: label for name, label in labels.items() if label and label != name}
    return {name: label for name, label in described.items() if uses[label] == 1}


def _label_of(data: ClusterData, service: ClientService) -> str | None:
    """Return the description of the group or clone of `service`, or else that of its only described application."""
    applications = (name for name in service.resources if not is_supporting(data, name))
    described = [label for name in applications if (label := _description(data, name))]
    return _description(data, service.name) or (described[0] if len(described) == 1 else None)


def _description(data: ClusterData, name: str) -> str | None:
    resource = resource_of(data, name)
    text = " ".join((resource.description or "").split()).removesuffix(".") if resource else ""
    return Description(text) if 0 < len(text) <= _LONGEST_LABEL else None
