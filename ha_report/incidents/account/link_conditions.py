"""The conditions that the rows of knowledge/data/links.toml name.  Each says whether one finding caused another.

Every condition takes the data, the possible cause and the effect.  `causal_links.py` calls it only for findings whose
rules or symptoms the row names, so a condition checks just the place and the time.
"""

from collections.abc import Callable
from math import inf

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import CLOCK_SKEW, EFFECTS_APART
from ha_report.common.times import SECOND, microseconds
from ha_report.facts.all_facts import fact_with_id, facts_of_node
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.idle_nodes import is_idle_outsider
from ha_report.history.nodes.partitions import node_awaiting_stopped_peers
from ha_report.incidents.claim_order import can_follow, seconds_between
from ha_report.incidents.claim_subjects import (
    affected_nodes,
    affected_resources,
    involves_node_loss,
)
from ha_report.incidents.decided_troubles import trouble_of_finding
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding


def _absent_nodes(data: ClusterData, finding: Finding) -> set[str]:
    """Return the nodes of `finding` that are not known to be up at the end of the files.

    A finding on the network is about the nodes that its claim lists, if any.  Any other is about its affected nodes.
    """
    listed = finding.claim.nodes if finding.claim.topic == Topic.NETWORK else ()
    return {node for node in listed or affected_nodes(data, finding) if is_node_up(data, node) is not True}


def _has_lost_contact(data: ClusterData, _cause: Finding, effect: Finding) -> bool:
    """Say whether `effect` is about more than a frozen machine, which no fault of the network can cause."""
    kinds = {fact_with_id(data, fact_id).kind for fact_id in (*effect.claim.facts, *effect.claim.stated)}
    return kinds != {FactKind.STALLED}


def _awaits_idle_node(data: ClusterData, _cause: Finding, effect: Finding) -> bool:
    """Say whether `effect` is an error without steps, while a node is unclean although up, outside the cluster."""
    is_missed = any(node.is_unclean and is_idle_outsider(data, node.name) for node in data.nodes)
    has_no_remedy = effect.severity == "error" and not effect.steps
    return is_missed and has_no_remedy


def _left_its_node_waiting(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether `effect` is the wait for all members, which only a new start brings, after the reboot in `cause`."""
    is_on_waiting_node = cause.node is not None and cause.node == node_awaiting_stopped_peers(data)
    return is_on_waiting_node and cause.claim.over_us is None and effect.claim.scope.includes_quorum


def _is_error_on_absent_node(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether `cause` is an error on one of the absent nodes of `effect`, at a time that fits.

    - If `effect` is undated or describes a state, such as "node01 is offline", the error may be from any time, but must
      not be over.
    - If `effect` is a dated event, the error must have begun by then, give or take CLOCK_SKEW, and must not have ended
      before.  The two must not belong to different incidents.
    """
    if cause.severity != "error" or cause.node not in _absent_nodes(data, effect):
        return False
    over_us = cause.claim.over_us
    if effect.time is None or _is_about_state(effect):
        return not over_us
    if over_us and over_us < microseconds(effect.time):
        return False
    return can_follow(cause, effect, CLOCK_SKEW // SECOND, inf)


def _is_about_state(finding: Finding) -> bool:
    """Say whether a finding describes how things stand, such as an offline node or a resource that is not started."""
    return finding.claim.depth == Depth.STATE or finding.claim.topic == Topic.HELD_BACK


def _is_about_unexplained_resource(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether `cause` concerns the resource of the unexplained `effect`, on the same node or as a remote node."""
    has_own_explanation = effect.symptom is not None or effect.claim.depth > Depth.FAILURE
    if effect.resource is None or has_own_explanation:
        return False
    if cause.node == effect.resource:  # a remote node has the name of its connection resource
        return True
    return cause.node == effect.node and base_name(effect.resource) in affected_resources(data, cause)


def _is_right_after_on_its_node(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether `cause` hit a node just before the loss of that node in `effect`.

    One incident can have several losses of the same node.
    """
    is_right_after = can_follow(cause, effect) and seconds_between(cause, effect) <= EFFECTS_APART // SECOND
    return is_right_after and cause.node in affected_nodes(data, effect)


def _led_to_its_fencing(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether `cause` led to the last fencing of the node of `effect`.

    Both must be about the same node, and `effect` must follow `cause`.  Then:

    1. A `cause` that only says that the node was fenced, for no known reason, explains nothing.
    2. If the logs give the reason for the fencing request, such as a failed stop, and `cause` has facts, the request
       must follow from one of these facts.
    3. Otherwise it is enough that `cause` involves the loss of a node.
    """
    if cause.node != effect.node or effect.time is None:
        return False
    if not can_follow(cause, effect):
        return False
    is_about_fencing = any(fact_with_id(data, fact_id).kind is FactKind.FENCED for fact_id in cause.claim.facts)
    if cause.claim.is_cause_unknown and is_about_fencing:
        return False
    request = _last_fencing_request(data, effect.node, microseconds(effect.time) + CLOCK_SKEW)
    has_recorded_reason = request is not None and bool(request.follows)  # such as a failed stop
    if has_recorded_reason and cause.claim.facts:
        causes = [fact_with_id(data, fact_id) for fact_id in cause.claim.facts]
        return request in with_effects(data, causes)
    return involves_node_loss(data, cause)


def _last_fencing_request(data: ClusterData, node: str | None, until_us: int) -> Fact | None:
    """Return the last request to fence `node` up to `until_us`, or None."""
    if not node:
        return None
    for request in reversed(facts_of_node(data, node, FactKind.FENCING_REQUESTED)):
        if order_of(request) <= until_us:
            return request
    return None


def _is_unexplained_later_on_its_node(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether an error on a node came before a trouble there for which the files give no other reason."""
    is_unexplained = effect.claim.is_cause_unknown and effect.symptom is None
    is_error_there = cause.severity == "error" and cause.node in affected_nodes(data, effect)
    return is_unexplained and is_error_there and can_follow(cause, effect)


def _is_storage_after_split_brain(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether a DRBD resource or a file system failed for no other known reason after DRBD reported a split brain."""
    trouble = trouble_of_finding(data, cause)
    if not (trouble and any(event.kind == "drbd-split-brain" for event in trouble.reports)):
        return False
    is_storage = effect.resource and agent_type(agent_of(data, effect.resource)) in ("Filesystem", "drbd")
    is_undated = cause.time is None or effect.time is None
    is_in_time = is_undated or can_follow(cause, effect, CLOCK_SKEW // SECOND, inf)
    is_unexplained_storage = bool(is_storage) and effect.claim.is_cause_unknown
    return is_unexplained_storage and is_in_time


CONDITIONS: dict[str, Callable[[ClusterData, Finding, Finding], bool]] = {
    "nodes_lost_contact": _has_lost_contact,
    "a_node_is_absent": lambda data, _cause, effect: bool(_absent_nodes(data, effect)),
    "awaits_idle_node": _awaits_idle_node,
    "cause_on_absent_node": lambda data, cause, effect: cause.node in _absent_nodes(data, effect),
    "left_its_node_waiting": _left_its_node_waiting,
    "error_on_absent_node": _is_error_on_absent_node,
    "about_unexplained_resource": _is_about_unexplained_resource,
    "right_after_on_its_node": _is_right_after_on_its_node,
    "unexplained_later_on_its_node": _is_unexplained_later_on_its_node,
    "storage_after_split_brain": _is_storage_after_split_brain,
    "led_to_its_fencing": _led_to_its_fencing,
}
