"""The facts that a finding concerns without explaining or stating them.  A rule chooses one of these as its `concerns`."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.diagnosis.claim_subjects import affected_nodes, affected_resources
from ha_report.facts.all_facts import facts_during, facts_of, facts_of_node, facts_of_resource
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.absences import Onset
from ha_report.incidents.client_services import family_of
from ha_report.results.finding import Depth, Finding
from ha_report.times import microseconds


def state_of_resources(data: ClusterData, finding: Finding) -> Iterator[Fact]:
    """Yield the outages that the services of a finding's resources were in, or still are if it reports a state."""
    families = {family_of(data, name) for name in affected_resources(data, finding)}
    outages = _holding(data, finding, *OUTAGES)
    if finding.claim.depth is Depth.STATE:
        outages = [*_lasting(data, OUTAGES), *outages]
    return (fact for fact in outages if fact.resource and family_of(data, fact.resource) in families)


def unended_outages(data: ClusterData, finding: Finding) -> list[Fact]:
    """Return the outages that a pending start is to end."""
    outages = facts_of_resource(data, finding.resource, *OUTAGES) if finding.resource else []
    return [fact for fact in outages if finding.time is None or fact.span[1] >= microseconds(finding.time)]


def state_of_nodes(data: ClusterData, finding: Finding) -> Iterator[Fact]:
    """Yield what was wrong with the nodes of a daemon's error, and the nodes that it may keep from ever joining."""
    if finding.severity != "error":
        return
    nodes = affected_nodes(data, finding)
    for fact in _holding(data, finding, FactKind.ABSENT, FactKind.DAEMON_DIED, FactKind.FAILED, FactKind.DOWN):
        has_never_joined = fact.kind is FactKind.ABSENT and fact.how == Onset.UNKNOWN.value and fact.lasts
        if fact.node in nodes or (has_never_joined and finding.claim.over_us is None):
            yield fact


def state_of_network(data: ClusterData, finding: Finding) -> Iterator[Fact]:
    """Yield the split or the broken links that a finding on membership describes."""
    yield from _holding(data, finding, FactKind.SPLIT, FactKind.LINK_DOWN)


def state_of_drbd(data: ClusterData, finding: Finding) -> Iterator[Fact]:
    """Yield the outages that DRBD's resources were in."""
    for fact in _holding(data, finding, *OUTAGES):
        if fact.resource and agent_type(agent_of(data, fact.resource)) == "drbd":
            yield fact


def open_fencing(data: ClusterData, finding: Finding) -> Iterator[Fact]:
    """Yield the last request to fence a finding's node, if the files show no success."""
    if finding.node is None or finding.time is None:
        return
    for last in facts_of_node(data, finding.node, FactKind.FENCING_REQUESTED, FactKind.FENCED)[-1:]:
        if last.kind is FactKind.FENCING_REQUESTED and order_of(last) <= microseconds(finding.time):
            yield last


def awaited_fencing(data: ClusterData, finding: Finding) -> list[Fact]:
    """Return the open request to fence a peer of a finding's node.  With several, it is not known which is meant."""
    peers = {fact.node for fact in facts_of(data, FactKind.FENCING_REQUESTED)} - {finding.node}
    requests = [fact for peer in peers for fact in open_fencing(data, finding._replace(node=peer))]
    return requests if len(requests) == 1 else []


def _holding(data: ClusterData, finding: Finding, *kinds: FactKind) -> list[Fact]:
    """Return the facts that held when a finding did.  One without a time is about the end of the files."""
    if finding.time is None:
        return _lasting(data, kinds)
    time_us = microseconds(finding.time)
    return facts_during(data, (time_us, time_us + ROUNDING), *kinds)


@per_cluster
def _lasting(data: ClusterData, kinds: tuple[FactKind, ...]) -> list[Fact]:
    return [fact for fact in facts_of(data, *kinds) if fact.lasts]
