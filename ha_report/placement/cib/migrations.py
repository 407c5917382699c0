"""Where a resource is after a live migration, which leaves a record on two nodes.

Source: Pacemaker's lib/pengine/unpack.c (unpack_migrate_to_success and the functions after it).
"""

from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.incident.model.core import OcfRc
from ha_report.placement.cib.active_nodes import add_active
from ha_report.placement.cib.operations import compare_age, histories_of
from ha_report.placement.cib.values import whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, Role


def migration_succeeded(cluster: ClusterModel, resource: Resource, node: Node, entry: Element) -> None:
    """Apply a successful migrate_to; the resource's state depends on what then happened on the target."""
    source, target = entry.attrib.get("migrate_source"), entry.attrib.get("migrate_target")
    if source is None or target is None or source.lower() != node.name.lower():
        return
    left_source = _changed_after(cluster, resource, source, entry)
    arrival = _find(cluster, resource, target, "migrate_from", source)
    if arrival is not None and left_source:
        return
    left_target = _left_after(cluster, resource, target, entry, arrival)
    if left_source and left_target:
        return
    rc, status = (_code(arrival, "rc-code"), _code(arrival, "op-status")) if arrival is not None else (0, -1)
    if (rc, status) == (0, 0):
        resource.role = Role.STOPPED  # only the record on the source is left
        return
    resource.role = Role.STARTED
    _apply_incomplete_migration(
        cluster, resource, source, target, left_source=left_source, left_target=left_target, status=status
    )


def _apply_incomplete_migration(
    cluster: ClusterModel,
    resource: Resource,
    source: str,
    target: str,
    *,
    left_source: bool,
    left_target: bool,
    status: int,
) -> None:
    target_node, source_node = cluster.node(target), cluster.node(source)
    is_online = target_node is not None and target_node.online
    is_active = not left_target and is_online
    if status == -1 and is_online and _is_unknown_on(cluster, resource, target):
        return  # the target has not been probed yet
    if not is_active or target_node is None:
        resource.failed = resource.failed or status != -1 or not left_source
        return
    add_active(cluster, resource, target_node)
    if status == -1 and source_node is not None and source_node.online:
        resource.migration_source, resource.migration_target = source_node, target_node


def migration_failed(cluster: ClusterModel, resource: Resource, node: Node, entry: Element, task: str) -> None:
    """Apply a migrate_to or migrate_from that failed: the resource may still run on the other node."""
    source, target = entry.attrib.get("migrate_source"), entry.attrib.get("migrate_target")
    here, other = (source, target) if task == "migrate_to" else (target, source)
    if here is None or other is None or here.lower() != node.name.lower():
        return
    resource.role = Role.STARTED
    counterpart = _find(cluster, resource, other, "migrate_from" if task == "migrate_to" else "migrate_to", here, rc=0)
    departure, arrival = (entry, counterpart) if task == "migrate_to" else (counterpart, entry)
    if _is_unknown_on(cluster, resource, other) or _left_after(cluster, resource, other, departure, arrival):
        return
    other_node = cluster.node(other)
    if other_node is not None and other_node.online:
        add_active(cluster, resource, other_node)


def _code(entry: Element, name: str) -> int:
    number = whole_number(entry.attrib.get(name))
    return 1 if number is None else number


def _find(
    cluster: ClusterModel, resource: Resource, node: str, task: str, other: str | None, rc: int | None = None
) -> Element | None:
    """Return a node's record of an operation, of a migration only that from or to the other node."""
    names = {"migrate_to": "migrate_target", "migrate_from": "migrate_source"}
    for entry in histories_of(cluster, node, resource.id):
        if entry.attrib.get("operation") == task and (other is None or entry.attrib.get(names[task]) == other):
            has_wanted_result = rc is None or (_code(entry, "rc-code"), _code(entry, "op-status")) == (rc, 0)
            return entry if has_wanted_result else None
    return None


def _is_unknown_on(cluster: ClusterModel, resource: Resource, node: str) -> bool:
    return all(_code(entry, "rc-code") == OcfRc.UNKNOWN for entry in histories_of(cluster, node, resource.id))


def _newer(first: Element, second: Element) -> bool:
    is_same_node = first.attrib.get("on_node") == second.attrib.get("on_node")
    return compare_age(first, second, same_node=is_same_node) > 0


def _changed_after(cluster: ClusterModel, resource: Resource, node: str, entry: Element) -> bool:
    """Return whether the resource was started, stopped or migrated on a node after an operation."""
    tasks = ("start", "stop", "migrate_to", "migrate_from")
    return any(
        other is not entry and other.attrib.get("operation") in tasks and _newer(other, entry)
        for other in histories_of(cluster, node, resource.id)
    )


def _left_after(
    cluster: ClusterModel, resource: Resource, node: str, departure: Element | None, arrival: Element | None
) -> bool:
    """Return whether the state on a node changed after a migration."""
    entry = arrival if arrival is not None else departure
    if entry is None:
        return False
    if entry is not departure and departure is not None and entry.attrib.get("migrate_source") == node:
        entry = departure
    probe = _find(cluster, resource, node, "monitor", None, rc=OcfRc.NOT_RUNNING)
    is_gone = probe is not None and _newer(probe, entry)
    return _changed_after(cluster, resource, node, entry) or is_gone
