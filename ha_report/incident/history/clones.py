"""Which resources may run on several nodes at once."""

from collections.abc import Iterator

from ha_report.incident.cache import per_incident
from ha_report.incident.configuration_lookups import CLONES, configurations, members_in
from ha_report.incident.event_lookups import events_of
from ha_report.incident.incident import Incident
from ha_report.incident.model import PROMOTED, UNPROMOTED, Snapshot
from ha_report.incident.resource_names import base_name

_OF_CLONES = ("promote", "demote", "notify")


@per_incident
def multi_node_resources(incident: Incident) -> frozenset[str]:
    """Return what a clone or bundle holds: by the configuration, else by instance numbers, roles and operations."""
    kinds = {resource.id: resource.kind for known in configurations(incident) for resource in known.resources}
    holders = [name for name, kind in kinds.items() if kind in CLONES]
    # Old versions of crm_mon name the clone alone.
    many = {name for holder in holders for name in members_in(incident, holder)}
    many |= {name for snapshot in incident.snapshots if snapshot.format != "cib" for name in _shown(snapshot, kinds)}
    many |= {
        base_name(event.resource)
        for event in events_of(incident, "operation-result", "action-requested", "action-planned")
        if event.resource and (event.operation in _OF_CLONES or base_name(event.resource) != event.resource)
    }
    return frozenset(many)


def _shown(snapshot: Snapshot, configured: dict[str, str]) -> Iterator[str]:
    """Yield the clones in a status; what it lists on several nodes is one, unless the configuration shows otherwise."""
    seen: set[str] = set()
    for instance in snapshot.resources:
        name = base_name(instance.id)
        if (
            name != instance.id
            or instance.role in (*PROMOTED, *UNPROMOTED)
            or (name in seen and name not in configured)
        ):
            yield name
        seen.add(name)
