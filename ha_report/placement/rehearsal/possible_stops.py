"""The stops that a rehearsal does not carry out, but cannot rule out.

Source: pcmk__check_action_config() in Pacemaker's lib/pacemaker/pcmk_sched_actions.c.
"""

from collections.abc import Collection

from ha_report.placement.cib.digests import parameters_changed_since
from ha_report.placement.cib.operations import interval_of
from ha_report.placement.cib.values import whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource
from ha_report.placement.reasons.reason import configured_id
from ha_report.placement.rehearsal.settled_cluster import Operation, SettledCluster, primitives_of

_STARTING_TASKS = ("start", "monitor", "promote", "migrate_from")  # a monitor without an interval is a probe


def possible_stops(before: SettledCluster, after: SettledCluster) -> list[Operation]:
    """Return the stops and demotions that may follow from a change, beyond those between the two states.

    They wait for a node that is lost or joining, or apply a definition that changed while its resource was unmanaged.
    """
    if after is before:
        return []
    unmanaged = {each.id for each in primitives_of(*before.resources) if not each.managed}
    candidates = primitives_of(*after.resources) if unmanaged else []
    taken_back = (each for each in candidates if each.managed and each.id in unmanaged)
    outdated = [each for each in taken_back if _may_be_outdated(after.result_for([each.id]).cluster, each)]
    due_anyway = set(_next_stops(before))
    return [each for each in _next_stops(after, outdated) if each not in due_anyway]


def _next_stops(state: SettledCluster, restarting: Collection[Resource] = ()) -> list[Operation]:
    if state.is_certain and not restarting:
        return []
    return [each for each in state.next_operations(restarting) if each.task in ("stop", "demote")]


def _may_be_outdated(cluster: ClusterModel, resource: Resource) -> bool:
    """Pacemaker derives the parameters of a bundle's container, differently in each version, so they cannot be compared."""
    return any(resource.is_container or _has_old_parameters(cluster, resource, node) for node in resource.active_on)


def _has_old_parameters(cluster: ClusterModel, resource: Resource, node: Node) -> bool:
    history = cluster.histories.get((node.name, resource.history_id or configured_id(resource)))
    results = history.children if history is not None else ()
    starts = (each for each in results if each.attrib.get("operation") in _STARTING_TASKS and not interval_of(each))
    latest = max(starts, key=lambda each: whole_number(each.attrib.get("call-id")) or 0, default=None)
    return latest is not None and parameters_changed_since(cluster, resource, node, latest)
