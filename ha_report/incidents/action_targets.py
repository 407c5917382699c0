"""Finds the resources that somebody's change, command or clean-up was for, and whether it concerns a service."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service, resource_of
from ha_report.cluster.model.changes import COMMAND
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.client_services import family_of, has_configuration, known_names, may_be_parent
from ha_report.incidents.model import Incident


def targets_of(data: ClusterData, action: Fact) -> set[str]:
    """Return the resources that `action` names; none for an action on a node or on the whole cluster."""
    names = {action.resource} if action.resource else set()
    if action.kind is not FactKind.CHANGED:
        return names
    change = change_of(data, action)
    names.update(change.resources)
    if change.kind == COMMAND:
        words = change.command_text.replace("=", " ").split()
        names.update(word for word in words if word in known_names(data) or resource_of(data, word))
    return names


def can_have_repaired(data: ClusterData, action: Fact, incident: Incident, service: str) -> bool:
    """Say whether `action` concerns `service`.  Any service may wait for a fence device, a node or the cluster.

    Without a configuration, the service may include whatever else `incident` took down.
    """
    targets = targets_of(data, action)
    if not targets or not all(is_user_service(data, name) for name in targets):
        return True
    families = {family_of(data, service)}
    if not has_configuration(data):
        families.update(family_of(data, fact.resource) for fact in incident.facts if fact.resource)
    return any(family_of(data, name) in families or may_be_parent(data, name) for name in targets)
