"""Reads the CIB's status section: where resources are active and which have failed, from the operation history.

Source: Pacemaker's lib/pengine/unpack.c (unpack_status, unpack_lrm_resource, process_rsc_state).
"""

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.placement.cib.active_nodes import add_active
from ha_report.placement.cib.elements import ImplicitElement, child, children
from ha_report.placement.cib.nodes import (
    add_node,
    add_transient_attributes,
    link_remote_connection,
    mark_for_fencing,
    node_of_state,
    read_node_state,
    shutdown_requested,
    update_remote_node_state,
)
from ha_report.placement.cib.operations import OnFail, compare_age
from ha_report.placement.cib.options import duration_ms, is_on
from ha_report.placement.cib.resources import add_instance, read_resource, target_role
from ha_report.placement.cib.results import apply_result
from ha_report.placement.cib.values import INFINITY, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.merge_sort import merge_sorted
from ha_report.placement.model import Ban, Node, Resource, ResourceKind, Role


def read_status(cluster: ClusterModel) -> None:
    """Read tickets, the states of nodes, and the history of each node."""
    status = cluster.document.section("status")
    for ticket in children(child(status, "tickets"), "ticket_state"):
        cluster.tickets[ticket.attrib.get("id", "")] = {**ticket.attrib, "line": str(ticket.line)}
    states = list(children(status, "node_state"))
    cluster.histories = histories_in(status)
    for state in states:
        read_node_state(cluster, state)
    while sum(_read_node_history(cluster, state) for state in states):  # remote nodes depend on their connections
        pass
    for state in states:
        _read_node_history(cluster, state, everything=is_on(cluster.options, "fencing-enabled"))
    _set_remote_nodes_online(cluster)


def histories_in(status: Element | None) -> dict[tuple[str, str], Element]:
    """Return each lrm_resource of a `status` section, by the name of the node and the id of the resource."""
    return {
        (state.attrib.get("uname", ""), entry.attrib.get("id", "")): entry
        for state in children(status, "node_state")
        for entry in _lrm_resources(state)
    }


def _set_remote_nodes_online(cluster: ClusterModel) -> None:
    for node in cluster.nodes:
        if node.is_remote:
            if node.shutdown and node.connection is not None:
                node.connection.next_role = Role.STOPPED
            if not node.history_read:
                update_remote_node_state(node)


def _lrm_resources(state: Element) -> list[Element]:
    return list(children(child(child(state, "lrm"), "lrm_resources"), "lrm_resource"))


def _read_node_history(cluster: ClusterModel, state: Element, *, everything: bool = False) -> bool:
    """Read a node's history if it is usable and still unread; return whether it was read."""
    node = node_of_state(cluster, state)
    if node is None or node.history_read or not (everything or _is_history_usable(cluster, node)):
        return False
    if node.is_remote:
        update_remote_node_state(node)
        _read_remote_attributes(cluster, node, state)
    node.history_read = True
    for entry in _lrm_resources(state):
        _read_resource_history(cluster, node, entry)
    _link_removed_to_launchers(cluster, state)
    return True


def _is_history_usable(cluster: ClusterModel, node: Node) -> bool:
    connection = node.connection
    has_shutdown_lock = is_on(cluster.options, "shutdown-lock")
    if connection is not None and node.launcher is not None:
        return connection.role == Role.STARTED and node.launcher.role == Role.STARTED
    if node.is_remote:
        return connection is not None and (has_shutdown_lock or connection.role == Role.STARTED)
    return has_shutdown_lock or is_on(cluster.options, "fencing-enabled") or node.online


def _read_remote_attributes(cluster: ClusterModel, node: Node, state: Element) -> None:
    if not node.needs_reset:
        node.unclean, node.seen = False, True
    add_transient_attributes(cluster, node, state)
    node.state_line = state.line
    node.shutdown = node.shutdown or shutdown_requested(node)
    if node.connection is not None and not node.connection.managed:
        node.maintenance = True


def _read_resource_history(cluster: ClusterModel, node: Node, entry: Element) -> None:
    name = entry.attrib.get("id")
    operations = list(children(entry, "lrm_rsc_op"))
    has_shutdown_lock = is_on(cluster.options, "shutdown-lock")
    if name is None or (not operations and not has_shutdown_lock):
        return
    resource = _resource_for_history(cluster, node, name)
    if resource is None:
        if not operations:
            return
        resource = _add_removed_resource(cluster, entry, name)
    if has_shutdown_lock:
        _read_shutdown_lock(cluster, resource, node, entry)
    previous_role, resource.role = resource.role, Role.UNKNOWN
    on_fail, last_failure = OnFail.IGNORE, None
    operations.reverse()
    for operation in merge_sorted(operations, compare_age):
        on_fail, last_failure = apply_result(cluster, resource, node, operation, on_fail, last_failure)
    _set_state(cluster, resource, node, on_fail, last_failure)
    configured_role = target_role(resource)
    if configured_role != Role.UNKNOWN and (resource.next_role == Role.UNKNOWN or configured_role < resource.next_role):
        resource.next_role = configured_role
    resource.role = max(resource.role, previous_role)


def _read_shutdown_lock(cluster: ClusterModel, resource: Resource, node: Node, entry: Element) -> None:
    """Read whether a resource waits for the node that was shut down with it (shutdown-lock)."""
    since = whole_number(entry.attrib.get("shutdown-lock"))
    limit_s = duration_ms(cluster.options, "shutdown-lock-limit") // 1000
    if since and not (limit_s and cluster.now.timestamp() > since + limit_s):
        resource.lock_node = node


def _resource_for_history(cluster: ClusterModel, node: Node, name: str) -> Resource | None:
    """Return the resource that a history entry belongs to; for an anonymous clone, the instance on `node`."""
    resource = cluster.resource(name)
    if resource is None:
        first = cluster.resource(f"{base_name(name)}:0")
        resource = first if first is not None and not first.unique else None
    if resource is None or resource.kind != ResourceKind.PRIMITIVE:
        return None
    clone = resource.top
    if clone.kind == ResourceKind.CLONE and not clone.unique:
        if clone.parent is not None:  # in a bundle
            return next((replica.child for replica in clone.parent.replicas if replica.node is node), None)
        resource = _find_or_add_instance(cluster, node, clone, base_name(name))
    if resource is not None and name not in (resource.id, resource.history_id):
        resource.history_id = name
        cluster.by_history_id.setdefault(name, resource)
    return resource


def _primitive_named(instance: Resource, name: str) -> Resource | None:
    """Return the primitive `name` within a clone instance, ignoring the instance number."""
    return next(
        (inner for inner in instance.walk() if inner.element.attrib.get("id") == name or inner.id == name), None
    )


def _find_or_add_instance(cluster: ClusterModel, node: Node, clone: Resource, name: str) -> Resource | None:
    """Return the instance that is on the node, else a free one, else a new one."""
    primitive: Resource | None = None
    inactive: Resource | None = None
    node_has_instance = False
    for instance in clone.children:
        active_nodes = instance.nodes(current=True)
        pending = [part.pending_on for part in instance.walk() if part.pending_on is not None]
        if (active_nodes + pending)[:1] == [node]:
            primitive = _primitive_named(instance, name)
            if primitive is not None and primitive.active_on:
                node_has_instance, primitive = True, None
            if primitive is not None:
                break
        elif not active_nodes + pending and not node_has_instance and inactive is None and not instance.blocked:
            inactive = _primitive_named(instance, name)
    if not primitive and not node_has_instance:
        primitive = inactive
    is_node_lost = (not node.online or node.unclean) and not node.is_guest
    if (
        primitive is not None
        and not primitive.needs_fencing
        and is_node_lost
        and clone.instance_max != len(cluster.nodes)
    ):
        primitive = None  # it is not recovered there, and the instance is free for another node
    if primitive is None:
        added = add_instance(cluster, clone)
        primitive = _primitive_named(added, name) if added is not None else None
    return primitive


def _add_removed_resource(cluster: ClusterModel, entry: Element, name: str) -> Resource:
    """Add and return an orphan: a resource that is in the history but no longer in the configuration."""
    element = ImplicitElement("primitive", {**entry.attrib, "id": name}, entry.line)
    resource = read_resource(cluster, element)
    if resource.is_connection:
        node = cluster.node(name) or add_node(cluster, name, name, is_remote=True)
        link_remote_connection(cluster, resource)
        node.shutdown = True
    resource.is_orphan_in_container = "container" in entry.attrib
    resource.removed = True
    cluster.resources.append(resource)
    if is_on(cluster.options, "stop-removed-resources"):
        cluster.add_score_on_all_nodes(resource, -INFINITY)
    else:
        resource.managed = False
    return resource


def _link_removed_to_launchers(cluster: ClusterModel, state: Element) -> None:
    for entry in _lrm_resources(state):
        launcher = cluster.resource(entry.attrib.get("container"))
        resource = cluster.resource(entry.attrib.get("id"))
        if (
            launcher is not None
            and resource is not None
            and resource.is_orphan_in_container
            and resource.launcher is None
        ):
            resource.run_inside(launcher)


def _set_state(
    cluster: ClusterModel, resource: Resource, node: Node, on_fail: OnFail, last_failure: Element | None
) -> None:
    """Note that a resource is, or may be, on a node, and what follows from its failures there."""
    is_active = resource.role > Role.STOPPED
    if resource.role != Role.UNKNOWN:
        ancestor: Resource | None = resource
        while ancestor is not None:
            ancestor.probed_on.add(node.id)
            ancestor = None if ancestor.unique else ancestor.parent
    if is_active and not node.online and not node.maintenance and resource.managed:
        _fence_for_active(cluster, resource, node)
    effect = OnFail.IGNORE if node.unclean else on_fail
    _apply_failure(cluster, resource, node, effect, last_failure.line if last_failure is not None else None)
    remote = cluster.node(resource.id) if resource.is_connection and resource.failed else None
    if remote is not None and remote.unclean:
        remote.seen = True  # a new connection alone does not make it clean
    if is_active:
        add_active(cluster, resource, node)
        resource.failed = resource.failed or effect != OnFail.IGNORE
    elif resource.history_id is not None and ":" in resource.history_id:
        resource.history_id = None
    is_migrating = resource.migration_target is not None and resource.migration_source is node
    if resource.role == Role.STOPPED and resource.active_on and is_migrating:
        resource.role = Role.STARTED


def _fence_for_active(cluster: ClusterModel, resource: Resource, node: Node) -> None:
    """Fence a node that is lost while a resource is thought to run there."""
    if node.is_guest:
        resource.failed = True
        mark_for_fencing(node, "active-there")
    elif is_on(cluster.options, "fencing-enabled"):
        if node.is_remote and node.connection is not None and not node.connection.failed:
            node.seen = False
        mark_for_fencing(node, "active-there")


def _apply_failure(cluster: ClusterModel, resource: Resource, node: Node, effect: OnFail, line: int | None) -> None:
    is_active = resource.role > Role.STOPPED
    if effect == OnFail.FENCE_NODE:
        mark_for_fencing(node, "failed-there")
    elif effect == OnFail.STANDBY_NODE:
        node.standby = node.standby_on_fail = True
        resource.bans.append(Ban(node, "standby-after-failure", line))
    elif effect == OnFail.BLOCK:
        resource.managed, resource.blocked = False, True
        resource.bans.append(Ban(None, "blocked-after-failure", line))
    elif effect == OnFail.BAN:
        resource.add_score(node, -INFINITY)
        resource.bans.append(Ban(node, "banned-after-failure", line))
    elif effect == OnFail.STOP:
        resource.next_role = Role.STOPPED
        resource.bans.append(Ban(None, "stopped-after-failure", line))
    elif effect in (OnFail.DEMOTE, OnFail.RESTART_CONTAINER) or (effect == OnFail.RESTART and is_active):
        resource.failed = True
    elif effect == OnFail.RESET_REMOTE:
        resource.failed = True
        _apply_reset_remote(cluster, resource)


def _apply_reset_remote(cluster: ClusterModel, resource: Resource) -> None:
    node = cluster.node(resource.id)
    if node is not None and not node.is_guest and not node.is_fenced and is_on(cluster.options, "fencing-enabled"):
        mark_for_fencing(node, "connection-lost")
    if resource.reconnect_ms:
        resource.next_role = Role.STOPPED
