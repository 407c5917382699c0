"""Derives a status from a CIB: what crm_mon would show for the same file.

`ha_report.placement` works out the state of nodes and resources as Pacemaker's scheduler does, for the report and for
`why` alike.  parsers.configuration.cib_configuration reads the configuration of the same document.
"""

import sys
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import NamedTuple

from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import (
    ClusterFacts,
    NodeState,
    ResourceState,
    Revision,
    Snapshot,
    Source,
    TicketState,
    base_name,
)
from ha_report.common.times import utc
from ha_report.placement.cib.elements import IndexedCib
from ha_report.placement.cib.options import option
from ha_report.placement.cib.resources import target_role
from ha_report.placement.cib.values import is_true, whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Resource, ResourceKind, Role
from ha_report.placement.schedule import read_cluster
from parsers.configuration import cib_history, cib_tree
from parsers.configuration.cib_elements import agent_of
from parsers.status.nodes import NodeFlags
from parsers.status.printed_times import epoch_us
from parsers.text.xml_tree import XmlElement

# The role that crm_mon shows while an operation has not ended.
_PENDING_ROLES = {
    "start": "Starting",
    "stop": "Stopping",
    "promote": "Promoting",
    "demote": "Demoting",
    "migrate_to": "Migrating",
    "migrate_from": "Migrating",
}
_OLD_NAMES = {"dc_version": "dc-version", "cluster_name": "cluster-name"}  # of Heartbeat 2


class ResourceRows(NamedTuple):
    """What a snapshot says of an outermost resource and of the primitives in it."""

    states: list[ResourceState]
    agents: dict[str, str]  # by the primitive's id
    thresholds: dict[str, str]  # the migration-threshold, where it is set


def resource_rows(top: Resource) -> ResourceRows:
    """Return the rows of the outermost resource `top`."""
    primitives = [primitive for primitive in top.walk() if primitive.kind == ResourceKind.PRIMITIVE]
    return ResourceRows(
        states=[*_resource_states(primitive) for primitive in primitives],
        agents={base_name(primitive.id): agent for primitive in primitives if (agent := agent_of(primitive.element))},
        thresholds=_thresholds(primitives),
    )


def cluster_model_of(root: XmlElement) -> ClusterModel:
    """Return the state of the cluster in a CIB, which does not depend on the file that holds it."""
    time = utc(epoch_us(root.get("execution-date")) or cib_history.last_operation_us(root))
    return read_cluster(IndexedCib(cib_tree.as_complete_cib(root)), time or datetime.now(UTC))


def read(
    root: XmlElement, file: str, model: ClusterModel | None = None, rows: Sequence[ResourceRows] | None = None
) -> Snapshot:
    """Return the snapshot in a CIB or a part of it, such as its status section.

    `model` is the result of `cluster_model_of`, and `rows` are those of all resources, if the caller has them already.
    """
    model = model or cluster_model_of(root)
    rows = rows or [resource_rows(top) for top in model.resources]
    snapshot = Snapshot(file, "cib", epoch_us(root.get("execution-date")))
    snapshot.last_operation_us = cib_history.last_operation_us(root)
    snapshot.cluster = _cluster_facts(model, root)
    snapshot.nodes = [_node_state(node) for node in model.nodes if _is_listed_by_crm_mon(node)]
    snapshot.node_ids = {node.name: node.id for node in model.nodes}
    snapshot.attributes = {node.name: pairs for node in model.nodes if (pairs := _attributes(node))}
    snapshot.agents = {name: agent for row in rows for name, agent in row.agents.items()}
    if model.document.section("configuration", "resources") is not None:
        snapshot.resources = list(dict.fromkeys(state for row in rows for state in row.states))
    thresholds = {name: threshold for row in rows for name, threshold in row.thresholds.items()}
    snapshot.fail_counts = cib_history.fail_counts(snapshot.attributes, thresholds)
    names = {node.id: node.name for node in model.nodes}
    snapshot.operations = cib_history.failed_operations(root, names, file)
    snapshot.last_actions = cib_history.last_actions(root, names, file)
    snapshot.revision, snapshot.tickets = revision_of(root, file), tuple(_tickets(root, file))
    snapshot.is_cut_off = cib_tree.is_cut_off(root)
    nodes_with_state = {state.get("uname") for state in root.iter("node_state") if not state.is_cut_off}
    if snapshot.is_cut_off or not nodes_with_state:
        return _restrict_to_nodes(nodes_with_state, snapshot)
    return snapshot


def with_settings(snapshot: Snapshot, configuration: Configuration) -> Snapshot:
    """Return a snapshot with the cluster's properties, and each primitive's parameters with those that it inherits."""
    inherited: dict[str, dict[str, str]] = {}
    for resource in configuration.resources:  # a group or clone comes before its members
        by_rule = {name: values[0] for name, values in resource.by_rule.items()}
        values = inherited.get(resource.id, {}) | by_rule | resource.parameters
        if resource.kind == "primitive":
            snapshot.parameters[resource.id] = values
        elif resource.kind != "bundle":  # whose parameters are those of its container
            inherited |= dict.fromkeys(resource.children, values)
    snapshot.properties = {_OLD_NAMES.get(name, name): value for name, value in configuration.properties.items()}
    return snapshot


def revision_of(root: XmlElement, file: str) -> Revision | None:
    """Return what the CIB `root` in `file` says of the last change of its configuration."""
    epoch = whole_number(root.get("epoch"))
    if epoch is None or root.find("configuration") is None:
        return None
    written, node, client, user = map(root.get, ("cib-last-written", "update-origin", "update-client", "update-user"))
    return Revision(epoch, written, node, client, user=user, source=Source(file, root.line))


def _tickets(root: XmlElement, file: str) -> Iterator[TicketState]:
    status = root.find("status")
    tickets = status.find("tickets") if status else None
    if not tickets:
        return
    for ticket in tickets.findall("ticket_state"):
        granted, standby = (is_true(ticket.get(name)) for name in ("granted", "standby"))
        yield TicketState(ticket.attrib.get("id", ""), granted, standby, Source(file, ticket.line))


def _restrict_to_nodes(nodes: set[str | None], snapshot: Snapshot) -> Snapshot:
    """Restrict a snapshot to the nodes whose state the CIB has; resources not running there get an unknown state.

    The CIB on disk has no node states.  A live CIB has a `node_state` at least for the queried node.
    """
    running = {state.id for state in snapshot.resources if state.node and state.node in nodes}
    resources = (
        state if state.node and state.node in nodes else state._replace(role=None, node=None, failed=None, blocked=None)
        for state in snapshot.resources
        if state.node in nodes or state.id not in running
    )
    known_nodes = nodes - {node.name for node in snapshot.nodes if "remote" in node.roles and node.state != "online"}
    return replace(
        snapshot,
        cluster=snapshot.cluster if nodes else replace(snapshot.cluster, quorum=None),
        nodes=[node if node.name in known_nodes else node._replace(state=None) for node in snapshot.nodes],
        resources=list(dict.fromkeys(resources)),
    )


def _cluster_facts(model: ClusterModel, root: XmlElement) -> ClusterFacts:
    name, stack, version = (
        None if (value := option(model.options, key)) is None else str(value)
        for key in ("cluster-name", "cluster-infrastructure", "dc-version")
    )
    quorum = root.get("have-quorum")
    return ClusterFacts(
        name=name,
        stack=stack,
        dc=next((node.name for node in model.nodes if _is_dc(node)), None),
        quorum=None if quorum is None else is_true(quorum),
        versions={_program(root, version): version} if version else {},
    )


def _program(root: XmlElement, version: str) -> str:
    """Return the program to which a version belongs: heartbeat 2, with a feature set below 3, or Pacemaker."""
    feature_sets = (element.get("crm_feature_set") for element in root.iter("cib", "lrm_rsc_op"))
    feature_set = next((text for text in feature_sets if text), "3")
    if feature_set.startswith(("1.", "2.")) and version.startswith("2."):
        return "heartbeat"
    return "pacemaker"


def _is_dc(node: Node) -> bool:
    return node.attributes.get("#is_dc") == "true"


def _is_listed_by_crm_mon(node: Node) -> bool:
    """Return whether crm_mon lists a node; a guest node is listed only while it is online."""
    return node.online or not node.is_guest


def _node_state(node: Node) -> NodeState:
    flags = NodeFlags(
        node.online,
        node.unclean,
        node.pending,
        node.standby,
        maintenance=node.maintenance,
        standby_on_fail=node.standby_on_fail,
    )
    roles = []
    if _is_dc(node):
        roles.append("DC")
    if node.is_remote:
        roles.append("guest" if node.is_guest else "remote")
    return NodeState(node.name, flags.state, tuple(roles))


def _attributes(node: Node) -> dict[str, str]:
    """Return the attributes of a node, without those that the scheduler derives, such as #uname."""
    return {
        sys.intern(name): sys.intern(str(value))  # thousands of scheduler inputs repeat them
        for name, value in node.attributes.items()
        if not name.startswith("#") or name.startswith("#health")
    }


def _display_id(resource: Resource) -> str:
    """Return the id that crm_mon shows: instances of an anonymous clone have no number."""
    return resource.id if resource.unique else resource.element.attrib["id"]


def _resource_states(resource: Resource) -> Iterator[ResourceState]:
    """Yield a state for each node on which a primitive is active, or one for a primitive that is stopped."""
    if resource.removed and not resource.active_on:
        return
    container = resource.outermost if resource.is_bundled else resource.parent
    state = ResourceState(
        id=_display_id(resource),
        agent=agent_of(resource.element),
        role=_role(resource),
        parent=None if container is None else container.element.attrib["id"],
        managed=resource.managed,
        failed=resource.failed,
        blocked=resource.blocked,
        orphaned=resource.removed,
        disabled=target_role(resource) == Role.STOPPED,
    )
    yield from [state._replace(node=node.name) for node in resource.active_on] or [state]


def _role(resource: Resource) -> str:
    if not resource.active_on:
        return "Stopped"
    if resource.pending_action in _PENDING_ROLES:
        return _PENDING_ROLES[resource.pending_action]
    role = max(resource.role, Role.STARTED)
    if role == Role.STARTED and resource.top.promotable:
        role = Role.UNPROMOTED
    return role.name.capitalize()


def _thresholds(primitives: list[Resource]) -> dict[str, str]:
    """Return resource id -> migration-threshold, where it is set."""
    return {
        primitive.element.attrib["id"]: str(primitive.meta["migration-threshold"])
        for primitive in primitives
        if "migration-threshold" in primitive.meta
    }
