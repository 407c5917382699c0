"""Finds the resources and nodes that a claim affects, and the failed operations that it explains."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.nodes.departures import quotes_node_loss
from ha_report.cluster.nodes.fencing import fencings
from ha_report.cluster.operations.folded_failures import failures
from ha_report.cluster.operations.model import Failure
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import with_effects
from ha_report.facts.model import FactKind
from ha_report.history.last_state import cluster_nodes
from ha_report.history.model import PeriodCause
from ha_report.history.periods import history_of
from ha_report.history.waiting_resources import waiting_for
from ha_report.results.finding import Finding, Topic


def affected_resources(data: ClusterData, finding: Finding) -> frozenset[str]:
    """Return a claim's resources, the resources lost with its node, and their dependents."""
    names = {base_name(name) for name in (finding.resource, *finding.claim.resources) if name}
    if finding.claim.topic in (Topic.LOST_NODE, Topic.FENCING) and finding.node is not None:
        names |= _resources_lost_with(data, finding.node)
    return frozenset(names | {waiting.dependent for name in names for waiting in waiting_for(data, name)})


def _resources_lost_with(data: ClusterData, node: str) -> set[str]:
    return {
        name
        for name, periods_by_node in history_of(data).periods.items()
        if any(period.cause == PeriodCause.LOST_NODE for period in periods_by_node.get(node, ())[-1:])
    }


def affected_nodes(data: ClusterData, finding: Finding) -> frozenset[str]:
    """Return the nodes of a claim; a split and a lost quorum concern all nodes."""
    if finding.claim.topic == Topic.SPLIT or finding.claim.includes_quorum:
        return frozenset(cluster_nodes(data))
    return frozenset(filter(None, (finding.node, *finding.claim.nodes)))


def involves_node_loss(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim is about the loss of a node, or a fencing followed from the facts that it explains."""
    if quotes_node_loss(data, finding):
        return True
    if not fencings(data):
        return False
    causes = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    return any(fact.kind is FactKind.FENCED for fact in with_effects(data, causes))


def failures_of_each(data: ClusterData, findings: Iterable[Finding]) -> list[frozenset[int]]:
    """Return the indexes of the failures that each finding explains.

    An error explains a failure if it quotes one of its lines.
    """
    by_line = _failures_by_line(data)
    explained = []
    for finding in findings:
        numbers: set[int] = set()
        # The last line of a lost node can be a failure, which the loss does not explain.
        if finding.severity == "error" and (finding.resource or finding.claim.topic is not Topic.LOST_NODE):
            for line in finding.evidence:
                numbers.update(by_line.get(Source(line.file, line.line), ()))
        explained.append(frozenset(numbers))
    return explained


@per_window
def _failures_by_line(data: ClusterData) -> dict[Source, list[int]]:
    by_line: dict[Source, list[int]] = defaultdict(list)
    for number, failure in enumerate(failures(data)):
        for source in failure.sources:
            by_line[source].append(number)
    return by_line


def explained_failures(data: ClusterData, findings: Sequence[Finding]) -> set[Failure]:
    """Return the failures that one of `findings` explains."""
    all_failures = failures(data)
    return {all_failures[number] for numbers in failures_of_each(data, findings) for number in numbers}


def has_only_notices(data: ClusterData, findings: Iterable[Finding]) -> bool:
    """Say whether the findings are only notices. Without a status output, configuration risks count as notices too."""
    ignored = None if data.snapshots else Topic.RISK
    return all(finding.severity == "notice" or finding.claim.topic == ignored for finding in findings)
