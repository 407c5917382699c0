"""Brings a CIB up to date with the holds that only a later status or log shows."""

from collections.abc import Iterator, Sequence

from ha_report.audit.failover_obstacle import FailoverObstacle
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.cib_tree import Element
from ha_report.diagnosis.advice import clean_up_step, cleanup
from ha_report.diagnosis.reason_chain.remedies import is_after_failure
from ha_report.incidents.holds.all_holds import holds_on_node
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.service_records import service_records
from ha_report.placement import what_if
from ha_report.placement.assignment.assign import reaches_threshold
from ha_report.placement.cib_at_time import latest_answers
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import ResourceKind
from ha_report.placement.reasons.reason import Reason, without_dependencies
from ha_report.placement.settings import resource_named
from ha_report.wording.statements import describe_facts

_REASONS_OF_NODES = {HoldKind.AWAY: ("node-offline", "node-standby"), HoldKind.STANDBY: ("node-standby",)}


def holds_missing_from(data: ClusterData, cluster: ClusterModel) -> tuple[Hold, ...]:
    """Return the holds of the services that the CIB of `cluster` does not have."""
    holds = {hold.fact.id: hold for record in service_records(data) for hold in record.holds}
    return (*(hold for hold in holds.values() if _is_missing(data, cluster, hold)), *_absent_remotes(data, cluster))


def _absent_remotes(data: ClusterData, cluster: ClusterModel) -> Iterator[Hold]:
    """Yield the absences of the remote nodes that the scheduler counts on, as it expects their connections to start."""
    for node in cluster.nodes:
        if node.is_remote and not node.is_guest and node.is_available:
            yield from (hold for hold in holds_on_node(data, node.name) if hold.kind is HoldKind.AWAY)


def _is_missing(data: ClusterData, cluster: ClusterModel, hold: Hold) -> bool:
    node = cluster.node(hold.node)
    if node is None or node.unclean:
        return False
    if hold.kind is HoldKind.AWAY:
        return node.online
    if hold.kind is HoldKind.STANDBY:
        return not node.standby
    resource = resource_named(cluster, hold.resource)
    if resource is None:
        return False
    if hold.is_constraint:
        return cluster.document.find("rsc_location", _constraint_of(hold)) is None
    if resource.unique and resource.outermost.kind >= ResourceKind.CLONE:  # the hold does not say which instance failed
        return False
    return not (reaches_threshold(cluster, resource, node) or any(map(is_after_failure, _reasons_in_cib(data, hold))))


def _reasons_in_cib(data: ClusterData, ban: Hold) -> Iterator[Reason]:
    for answer in latest_answers(data, str(ban.resource)):
        if answer.node == ban.node:
            yield from (root for reason in answer.reasons for root in without_dependencies(reason))


def _constraint_of(ban: Hold) -> str:
    """Return the id of the constraint that `ban` is, or that stands for it in the rehearsal."""
    if ban.kind is HoldKind.FAILURES:
        return f"failures-of-{ban.resource}-on-{ban.node}"
    return ban.fact.constraint or f"ban-{ban.resource}-on-{ban.node}"


def with_holds(cluster: ClusterModel, holds: Sequence[Hold]) -> Element:
    """Return the CIB of `cluster` with `holds` in force."""
    root = cluster.document.root
    for hold in holds:
        if (node := cluster.node(hold.node)) is None:
            continue
        if hold.kind is HoldKind.AWAY and not node.is_remote:
            root = what_if.with_node_offline(root, node)
        elif hold.resource is None:  # also an absent remote node, which the scheduler would only connect again
            root = what_if.with_attribute(root, node, "standby", "on")
        elif resource := resource_named(cluster, hold.resource):
            is_cloned = resource.outermost.kind >= ResourceKind.CLONE  # a constraint cannot name what is inside
            banned = resource.outermost if is_cloned else resource
            root = what_if.with_ban(root, _constraint_of(hold), banned.id, node.name)
    return root


def as_hold(data: ClusterData, obstacle: FailoverObstacle, reason: Reason, holds: Sequence[Hold]) -> FailoverObstacle:
    """Return `obstacle` with the proof of the one of `holds` that gave the scheduler its `reason`, if any did."""
    hold = next((hold for hold in holds if _is_reason_for(hold, reason)), None)
    if hold is None:
        return obstacle
    obstacle = obstacle._replace(sources=hold.proof, is_certain=hold.is_certain and not hold.may_be_lifted)
    [statement] = describe_facts([hold.fact], None)
    if hold.kind is HoldKind.AWAY and reason.kind == "node-standby":
        return obstacle._replace(kind="node-offline", sentence=statement.sentence, fix=())
    if hold.kind is not HoldKind.FAILURES:
        return obstacle
    fix = clean_up_step(cleanup(data, str(hold.resource), hold.node))
    return obstacle._replace(kind="fail-count", sentence=statement.sentence, fix=(fix,))


def _is_reason_for(hold: Hold, reason: Reason) -> bool:
    if reason.node != hold.node:
        return False
    if hold.kind in _REASONS_OF_NODES:
        return reason.kind in _REASONS_OF_NODES[hold.kind]
    return reason.element == _constraint_of(hold)
