"""Finds the resources and nodes that a finding affects, and the failed operations that it explains."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import base_name
from ha_report.cluster.model.state_causes import Onset, PeriodCause
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_failures import failed_facts
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.fencing import fencings
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure
from ha_report.history.periods import history_of
from ha_report.history.waiting_resources import waiting_for
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding


def affected_resources(data: ClusterData, finding: Finding) -> frozenset[str]:
    """Return the resources of `finding`, the resources lost with the finding's node, and all dependents of both."""
    names = {base_name(name) for name in (finding.resource, *finding.claim.resources) if name}
    if finding.claim.topic in (Topic.LOST_NODE, Topic.FENCING) and finding.node is not None:
        names |= _resources_lost_with(data, finding.node)
    return with_dependents(data, names)


def with_dependents(data: ClusterData, resources: Iterable[str]) -> frozenset[str]:
    """Return the base names of `resources`, and of every resource that waits for one of `resources`."""
    names = set(map(base_name, resources))
    dependents: set[str] = set()
    for name in names:
        dependents.update(waiting.dependent for waiting in waiting_for(data, name))
    return frozenset(names | dependents)


def _resources_lost_with(data: ClusterData, node: str) -> set[str]:
    names = set()
    for name, periods_by_node in history_of(data).periods.items():
        periods = periods_by_node.get(node)
        if periods and periods[-1].cause == PeriodCause.LOST_NODE:
            names.add(name)
    return names


def affected_nodes(data: ClusterData, finding: Finding) -> frozenset[str]:
    """Return the nodes of a finding; a split and a lost quorum concern all nodes."""
    if finding.claim.topic == Topic.SPLIT or finding.claim.scope.includes_quorum:
        return frozenset(cluster_nodes(data))
    return frozenset(filter(None, (finding.node, *finding.claim.nodes)))


def involves_node_loss(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` is about the loss of a node, or explains facts that led to a fencing."""
    claim = finding.claim
    context = () if claim.topic is Topic.MESSAGE else finding.links.placed_by  # a daemon may only complain of the loss
    return _involve_node_loss(data, claim.facts, context)


@per_cluster  # a finding on a recurring fault has the facts of all its incidents, and is checked for each of them
def _involve_node_loss(data: ClusterData, fact_ids: tuple[str, ...], context: tuple[str, ...]) -> bool:
    if any(_is_node_loss(fact_with_id(data, fact_id)) for fact_id in (*fact_ids, *context)):
        return True
    if not fencings(data):
        return False
    causes = [fact_with_id(data, fact_id) for fact_id in fact_ids]
    return any(fact.kind is FactKind.FENCED for fact in with_effects(data, causes))


def _is_node_loss(fact: Fact) -> bool:
    if fact.kind is FactKind.ABSENT:
        return fact.onset not in (Onset.REQUEST, Onset.LEFT, Onset.UNKNOWN)
    return fact.kind in (FactKind.FENCED, FactKind.FENCING_NOTIFIED, FactKind.SPLIT)


def is_pause_without_effect(data: ClusterData, finding: Finding, findings: Iterable[Finding]) -> bool:
    """Say whether `finding` only reports that a node froze, and none of `findings` is put down to that."""
    stated = [fact_with_id(data, fact_id) for fact_id in (*finding.claim.facts, *finding.claim.stated)]
    if finding.severity == "error" or {fact.kind for fact in stated} != {FactKind.STALLED}:
        return False
    return all(other.links.caused_by != finding.number for other in findings)


def explained_failures(data: ClusterData, finding: Finding) -> list[Failure]:
    """Return the failures that `finding` explains, in order; none unless the finding's severity is "error"."""
    if finding.severity != "error":
        return []
    positions = _positions_of_failures(data)
    own_positions = sorted(positions[fact_id] for fact_id in finding.claim.failures)
    all_failures = failures(data)
    return [all_failures[position] for position in own_positions]


@per_cluster
def _positions_of_failures(data: ClusterData) -> dict[str, int]:
    return {failed_facts(data)[failure].id: position for position, failure in enumerate(failures(data))}


def has_only_notices(data: ClusterData, findings: Iterable[Finding]) -> bool:
    """Say whether all `findings` are notices, or report only that a status command got no answer.

    Without a status output, configuration risks count as notices too.
    """
    ignored = None if data.snapshots else Topic.RISK
    for finding in findings:
        is_remark = finding.severity == "notice" or finding.claim.topic == ignored
        if not (is_remark or finding.claim.at_end.is_cluster_stopped):
            return False
    return True
