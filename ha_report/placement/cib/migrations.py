"""Where a resource is after a live migration, which leaves a record on two nodes.

Source: Pacemaker's lib/pengine/unpack.c (unpack_migrate_to_success and the functions after it).
"""

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import OcfRc
from ha_report.placement.cib.active_nodes import add_active
from ha_report.placement.cib.operations import compare_age, history_entries
from ha_report.placement.cib.values import whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, Role


def apply_migration_success(cluster: ClusterModel, resource: Resource, node: Node, entry: Element) -> None:
    """Apply a successful migrate_to; the resource's state depends on what then happened on the target."""
    source, target = entry.attrib.get("migrate_source"), entry.attrib.get("migrate_target")
    if source is None or target is None or source.lower() != node.name.lower():
        return
    source_has_newer_action = _has_newer_action(cluster, resource, source, entry)
    arrival = _find_history_entry(cluster, resource, target, "migrate_from", source)
    if arrival is not None and source_has_newer_action:
        return
    target_has_newer_state = _has_newer_state(cluster, resource, target, entry, arrival)
    if source_has_newer_action and target_has_newer_state:
        return
    rc, status = (
        (_result_code(arrival, "rc-code"), _result_code(arrival, "op-status")) if arrival is not None else (0, -1)
    )
    if (rc, status) == (0, 0):
        resource.role = Role.STOPPED  # only the record on the source is left
        return
    resource.role = Role.STARTED
    _apply_incomplete_migration(
        cluster,
        resource,
        source,
        target,
        source_has_newer_action=source_has_newer_action,
        target_has_newer_state=target_has_newer_state,
        status=status,
    )


def _apply_incomplete_migration(
    cluster: ClusterModel,
    resource: Resource,
    source: str,
    target: str,
    *,
    source_has_newer_action: bool,
    target_has_newer_state: bool,
    status: int,
) -> None:
    target_node, source_node = cluster.node(target), cluster.node(source)
    is_target_online = target_node is not None and target_node.online
    is_active_on_target = not target_has_newer_state and is_target_online
    if status == -1 and is_target_online and _is_unknown_on(cluster, resource, target):
        return  # the target has not been probed yet
    if not is_active_on_target or target_node is None:
        resource.failed = resource.failed or status != -1 or not source_has_newer_action
        return
    add_active(cluster, resource, target_node)
    if status == -1 and source_node is not None and source_node.online:
        resource.migration_source, resource.migration_target = source_node, target_node


def apply_migration_failure(cluster: ClusterModel, resource: Resource, node: Node, entry: Element, task: str) -> None:
    """Apply a migrate_to or migrate_from that failed: the resource may still run on the other node."""
    source, target = entry.attrib.get("migrate_source"), entry.attrib.get("migrate_target")
    here, other = (source, target) if task == "migrate_to" else (target, source)
    if here is None or other is None or here.lower() != node.name.lower():
        return
    resource.role = Role.STARTED
    other_task = "migrate_from" if task == "migrate_to" else "migrate_to"
    counterpart = _find_history_entry(cluster, resource, other, other_task, here, rc=0)
    departure, arrival = (entry, counterpart) if task == "migrate_to" else (counterpart, entry)
    if _is_unknown_on(cluster, resource, other) or _has_newer_state(cluster, resource, other, departure, arrival):
        return
    other_node = cluster.node(other)
    if other_node is not None and other_node.online:
        add_active(cluster, resource, other_node)


def _result_code(entry: Element, name: str) -> int:
    number = whole_number(entry.attrib.get(name))
    return 1 if number is None else number


def _find_history_entry(
    cluster: ClusterModel, resource: Resource, node: str, task: str, other: str | None, rc: int | None = None
) -> Element | None:
    """Return the history entry of `task` on `node`, or None.

    `other` is the node at the other end of a migration. If `rc` is given, the entry must have that result.
    """
    names = {"migrate_to": "migrate_target", "migrate_from": "migrate_source"}
    for entry in history_entries(cluster, node, resource.id):
        if entry.attrib.get("operation") == task and (other is None or entry.attrib.get(names[task]) == other):
            has_wanted_result = rc is None or (_result_code(entry, "rc-code"), _result_code(entry, "op-status")) == (
                rc,
                0,
            )
            return entry if has_wanted_result else None
    return None


def _is_unknown_on(cluster: ClusterModel, resource: Resource, node: str) -> bool:
    return all(_result_code(entry, "rc-code") == OcfRc.UNKNOWN for entry in history_entries(cluster, node, resource.id))


def _is_newer(first: Element, second: Element) -> bool:
    is_same_node = first.attrib.get("on_node") == second.attrib.get("on_node")
    return compare_age(first, second, same_node=is_same_node) > 0


def _has_newer_action(cluster: ClusterModel, resource: Resource, node: str, entry: Element) -> bool:
    """Return whether the resource was started, stopped or migrated on a node after an operation."""
    tasks = ("start", "stop", "migrate_to", "migrate_from")
    return any(
        other is not entry and other.attrib.get("operation") in tasks and _is_newer(other, entry)
        for other in history_entries(cluster, node, resource.id)
    )


def _has_newer_state(
    cluster: ClusterModel, resource: Resource, node: str, departure: Element | None, arrival: Element | None
) -> bool:
    """Return whether a later start, stop, migration or "not running" monitor on `node` supersedes a migration."""
    entry = arrival if arrival is not None else departure
    if entry is None:
        return False
    if entry is not departure and departure is not None and entry.attrib.get("migrate_source") == node:
        entry = departure
    probe = _find_history_entry(cluster, resource, node, "monitor", None, rc=OcfRc.NOT_RUNNING)
    was_probed_stopped = probe is not None and _is_newer(probe, entry)
    return _has_newer_action(cluster, resource, node, entry) or was_probed_stopped
