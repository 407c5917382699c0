"""Reads the nodes of a CIB, their attributes, and which of them are online.

Source: Pacemaker's lib/pengine/unpack.c (unpack_nodes, determine_online_status).
"""

from bisect import insort

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.elements import add_settings, children
from ha_report.placement.cib.options import duration_ms, has_startup_fencing, is_on, option
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import INFINITY, boolean, is_true, natural_order, score_of, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, ResourceKind, Role


def add_node(cluster: ClusterModel, name: str, identifier: str, *, is_remote: bool, score: int = 0) -> Node:
    """Add a node to those of the cluster, which are in the order of their names."""
    node = Node(identifier, name, is_remote, score=score)
    node.attributes["#kind"] = "remote" if is_remote else "cluster"
    insort(cluster.nodes, node, key=lambda known: natural_order(known.name))
    return node


def read_nodes(cluster: ClusterModel) -> None:
    """Read the configured nodes: all count as unclean until their state is read, unless startup-fencing is off."""
    for element in children(cluster.document.section("configuration", "nodes"), "node"):
        identifier = element.attrib.get("id")
        if identifier is None:
            continue
        is_remote = (element.attrib.get("type") or "member").lower() == "remote"
        score = score_of(element.attrib.get("score"))
        node = add_node(
            cluster, element.attrib.get("uname") or identifier, identifier, is_remote=is_remote, score=score
        )
        node.line = element.line
        node.unclean = not is_remote and has_startup_fencing(cluster.options)
        add_attributes(cluster, node, element)


def add_attributes(
    cluster: ClusterModel, node: Node, attributes_parent: Element | None, *, overwrite: bool = False
) -> None:
    """Add the attributes and the capacity that an element gives a node."""
    name = option(cluster.options, "cluster-name")
    is_dc = node.id == cluster.document.root.attrib.get("dc-uuid")
    node.attributes |= {"#uname": node.name, "#id": node.id, "#is_dc": "true" if is_dc else "false"}
    if name:
        node.attributes["#cluster-name"] = name
    attributes: dict[str, str] = {} if overwrite else node.attributes
    rule_input = RuleInput(cluster.now)
    add_settings(attributes, attributes_parent, "instance_attributes", cluster.document, rule_input)
    node.attributes |= attributes
    capacity: dict[str, str] = {}
    add_settings(capacity, attributes_parent, "utilization", cluster.document, rule_input)
    node.capacity = {key: whole_number(value) or 0 for key, value in capacity.items()} | node.capacity
    site = node.attributes.get("site-name") or name
    if "#site-name" not in node.attributes and site:
        node.attributes["#site-name"] = site


def read_node_state(cluster: ClusterModel, element: Element) -> None:
    """Read the state of a cluster node; that of a remote node follows from the resource that connects to it."""
    node = node_of_state(cluster, element)
    if node is None:
        return
    node.state_line = element.line
    if node.is_remote:
        node.is_fenced = bool(whole_number(element.attrib.get("node_fenced")))
        return
    add_transient_attributes(cluster, node, element)
    node.unclean, node.seen = False, True
    _update_online_state(cluster, node, element)
    if not cluster.quorate and node.online and cluster.no_quorum_policy == "fence":
        mark_for_fencing(node, "no-quorum")


def node_of_state(cluster: ClusterModel, element: Element) -> Node | None:
    """Return the node that a node_state is about."""
    identifier, name = element.attrib.get("id"), element.attrib.get("uname")
    return next((node for node in cluster.nodes if node.id == identifier), None) or cluster.node(name)


def add_transient_attributes(cluster: ClusterModel, node: Node, element: Element) -> None:
    """Add the attributes that last until the node restarts, and what they mean for it."""
    attributes_parent = next(children(element, "transient_attributes"), None)
    add_attributes(cluster, node, attributes_parent, overwrite=True)
    node.standby = node.standby or is_true(node.attributes.get("standby"))
    node.maintenance = node.maintenance or is_true(node.attributes.get("maintenance"))


def shutdown_requested(node: Node) -> bool:
    """Return whether the node is to leave the cluster."""
    return node.attributes.get("shutdown", "0") != "0"


def _update_online_state(cluster: ClusterModel, node: Node, element: Element) -> None:
    node.shutdown = shutdown_requested(node)
    node.expected_up = not node.shutdown and element.attrib.get("expected", "").lower() == "member"
    if is_on(cluster.options, "fencing-enabled"):
        node.online = _determine_online_with_fencing(cluster, node, element)
    else:
        node.online = _determine_online_without_fencing(cluster, node, element)
    if not node.online or node.shutdown:
        node.score = -INFINITY


def _member_since(cluster: ClusterModel, element: Element) -> int:
    """Return since when a node is a member; 0 if it is none, -1 if it was never seen."""
    text = element.attrib.get("in_ccm")
    is_member = boolean(text)
    if is_member is not None:
        return int(cluster.now.timestamp()) if is_member else 0
    number = whole_number(text)
    return -1 if number is None or number < 0 else number


def _peer_since(element: Element) -> int:
    """Return a positive number (a timestamp, or 1) if a node's controller is online, else 0."""
    text = (element.attrib.get("crmd") or "offline").lower()
    return {"offline": 0, "online": 1}.get(text, max(whole_number(text) or 0, 0))


def _determine_online_without_fencing(cluster: ClusterModel, node: Node, element: Element) -> bool:
    """Return whether a node is online; mark it unclean if its controller has vanished unexpectedly."""
    if _member_since(cluster, element) <= 0:
        return False
    if _peer_since(element) > 0:
        return element.attrib.get("join", "").lower() == "member"
    if node.expected_up:
        mark_for_fencing(node, "process-gone")
    return False


def _determine_online_with_fencing(cluster: ClusterModel, node: Node, element: Element) -> bool:
    """Return whether a node is online, and mark it as pending or for fencing where its state requires that."""
    member_since, peer_since = _member_since(cluster, element), _peer_since(element)
    join, expected = element.attrib.get("join"), element.attrib.get("expected") or "down"
    terminate = node.attributes.get("terminate")
    if node.shutdown:
        return peer_since > 0
    if member_since < 0:
        mark_for_fencing(node, "never-seen")
        return False
    if join == "banned":
        mark_for_fencing(node, "not-admitted")
        return member_since > 0
    if is_true(terminate) or (whole_number(terminate) or 0) > 0:
        if member_since <= 0 and peer_since <= 0 and join == "down":
            return False
        mark_for_fencing(node, "fencing-requested")
    elif expected == "down":
        _set_pending(cluster, node, member_since, peer_since)
    else:
        _update_expected_member(node, member_since, peer_since, join)
    return member_since > 0


def _update_expected_member(node: Node, member_since: int, peer_since: int, join: str | None) -> None:
    if member_since <= 0:
        mark_for_fencing(node, "left")
    elif peer_since <= 0:
        mark_for_fencing(node, "process-gone")
    elif join in ("pending", "down"):
        node.standby = node.pending = True
    elif join != "member":
        mark_for_fencing(node, "unknown-state")


def _set_pending(cluster: ClusterModel, node: Node, member_since: int, peer_since: int) -> None:
    """Mark a node that is joining; one that takes longer than node-pending-timeout is fenced."""
    timeout_s = duration_ms(cluster.options, "node-pending-timeout") // 1000
    if timeout_s and member_since > 0 and peer_since <= 0 and cluster.now.timestamp() >= member_since + timeout_s:
        mark_for_fencing(node, "process-gone")
    elif member_since > 0 or peer_since > 0:
        node.standby = node.pending = True


def mark_for_fencing(node: Node, reason: str) -> None:
    """Mark a node that has to be fenced; a guest node is recovered with the resource that it runs in."""
    connection, launcher = node.connection, node.launcher
    if launcher is not None:
        if not launcher.failed and launcher.managed:
            node.needs_reset, launcher.failed = True, True
        return
    if node.is_remote and connection is not None and connection.is_orphan_in_container:
        connection.failed = True
        return
    if node.is_remote and (connection is None or connection.managed):
        node.needs_reset = True
    node.unclean = True
    node.unclean_reason = node.unclean_reason or reason


def can_fence(cluster: ClusterModel, node: Node) -> bool:
    """Return whether the cluster is able to fence a node now."""
    connection = node.connection
    if node.launcher is not None:
        return all(host.online or can_fence(cluster, host) for host in node.launcher.active_on)
    if not is_on(cluster.options, "fencing-enabled") or not cluster.has_fencing:
        return False
    if cluster.quorate or cluster.no_quorum_policy == "ignore":
        return True
    if node.online and node.is_remote and not is_on(cluster.options, "fence-remote-without-quorum"):
        return connection is None or all(node_score.node.online for node_score in connection.node_scores.values())
    return node.online


def update_remote_node_state(node: Node) -> None:
    """Derive the state of a remote node from the resource that connects to it."""
    connection = node.connection
    if connection is None:
        node.online = False
        return
    launcher = connection.launcher
    host = connection.active_on[0] if launcher is not None and len(connection.active_on) == 1 else None
    if connection.role == Role.STARTED:
        node.online = True
        node.shutdown = node.shutdown or connection.next_role == Role.STOPPED
    if launcher is not None and launcher.failed:
        node.online, node.needs_reset = False, True
    elif connection.failed:
        node.online = False
    elif connection.role == Role.STOPPED or (launcher is not None and launcher.role == Role.STOPPED):
        node.online = node.needs_reset = False
    elif host is not None and not host.online and host.unclean:
        node.online, node.needs_reset = False, True


def link_remote_connection(cluster: ClusterModel, connection: Resource) -> None:
    """Link a remote connection resource to its remote node."""
    node = cluster.node(connection.id)
    if not connection.is_connection or connection.kind != ResourceKind.PRIMITIVE or node is None:
        return
    node.connection = connection
    if connection.launcher is None:
        node.unclean = has_startup_fencing(cluster.options)
    else:
        node.attributes["#kind"] = "container"
