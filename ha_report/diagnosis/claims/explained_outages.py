"""Determines which claims explain the resources that are down at the end of the files."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.common.times import microseconds
from ha_report.diagnosis.reason_chain.obstacles import outage_chains
from ha_report.diagnosis.reason_chain.remedies import is_after_failure
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.episodes import lasting_absence
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Operation
from ha_report.history.remaining_effects import starts_under_way
from ha_report.history.run_gaps import is_superseded
from ha_report.history.waiting_resources import waiting_for_disabled
from ha_report.incidents.claim_subjects import affected_resources
from ha_report.incidents.present_state import present_state
from ha_report.incidents.survived_troubles import have_run_since
from ha_report.placement.cib_at_time import latest_answers
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding

_NEEDS_FENCING = ("node-lost", "node-lost-for-good", "waits-for-fencing")
_NEEDS_CONNECTION = ("remote-offline", "guest-offline")


def with_outages(data: ClusterData, finding: Finding) -> Finding:
    """Record the outages that a claim explains: of its own resources, and of resources that are waiting because of it."""
    claim, down = finding.claim, present_state(data).unintended_outages
    if not down or not _may_keep_down(data, finding):
        return finding
    names = _affected_and_waiting_resources(data, finding)
    outages = tuple(sorted((names & down) | present_state(data).unreachable.intersection(claim.outages)))
    was_survived = have_run_since(data, outages, finding)
    has_other_reason = was_survived or waiting_for_disabled(data).keys() >= set(outages)
    if has_other_reason and _bars_no_node(data, finding):
        return finding
    stated = list(claim.stated)
    if claim.topic == Topic.HELD_BACK:  # the title of such a finding names the outage
        for name in outages:
            facts = facts_of_resource(data, name, FactKind.DOWN, FactKind.NOT_PROMOTED)
            if facts and facts[-1].lasts:
                stated.append(facts[-1].id)
    return finding._replace(claim=claim._replace(outages=outages, was_survived=was_survived, stated=tuple(stated)))


def _affected_and_waiting_resources(data: ClusterData, finding: Finding) -> set[str]:
    """Return the resources that a claim affects, and those that wait for one of them or for its lost node."""
    claim = finding.claim
    names = set(affected_resources(data, finding))
    blockers: set[str | None] = set(names)
    if claim.topic in (Topic.FENCING, Topic.LOST_NODE):
        blockers.add(finding.node)
    names.update(claim.at_end.blocked_resources)
    for blocker in blockers:
        names.update(_resources_by_blocker(data).get(blocker, ()))
    if claim.topic == Topic.LOST_NODE:
        names |= _resources_queued_behind(data, names)
    return names


def _may_keep_down(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim is about something that can still keep a resource from running."""
    claim = finding.claim
    if not finding.is_current or claim.depth >= Depth.QUOTATION:
        return False
    if claim.topic == Topic.HELD_BACK:  # even a notice, as of a resource that somebody disabled
        return not claim.scope.is_mere_preference
    return finding.severity != "notice" and not _has_run_since(data, finding)


def _bars_no_node(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim is only about failed monitors, and its resource is not known to be banned where they failed."""
    failures = [fact_with_id(data, fact_id) for fact_id in finding.claim.failures]
    if not failures or any(fact.operation is not Operation.MONITOR for fact in failures):
        return False
    present = present_state(data)
    for failure in failures:
        bans = present.facts_of_resource(str(failure.resource), FactKind.BANNED, FactKind.HELD)
        if any(ban.node in (failure.node, None) and not ban.is_intended for ban in bans):
            return False
    return True


def _resources_queued_behind(data: ClusterData, names: set[str]) -> set[str]:
    """Return the resources that the cluster is about to start, while it is still starting one of `names`."""
    if not any(start.base_resource in names for start, _ in starts_under_way(data)):
        return set()
    return {name for name, links in outage_chains(data).items() if any(link.kind == "starts" for link in links)}


def _has_run_since(data: ClusterData, finding: Finding) -> bool:
    if not (finding.resource and finding.time):
        return False
    return is_superseded(data, base_name(finding.resource), microseconds(finding.time))


@per_cluster
def _resources_by_blocker(data: ClusterData) -> dict[str | None, set[str]]:
    """Map each failed resource or lost node to the resources that are down because of it."""
    waiting: dict[str | None, set[str]] = {}
    for name, links in outage_chains(data).items():
        for node in _unconnected_targets(data, name):
            waiting.setdefault(node, set()).add(name)
        for link in links:
            if link.kind in (*_NEEDS_FENCING, *_NEEDS_CONNECTION):
                waiting.setdefault(link.node, set()).add(name)
            elif is_after_failure(link):
                waiting.setdefault(link.resource, set()).add(name)
    return waiting


def _unconnected_targets(data: ClusterData, resource: str) -> list[str]:
    """Return the remote nodes on which a resource is about to start, but whose connection is down."""
    answers = latest_answers(data, resource) if remote_nodes(data) else []
    targets = (answer.node for answer in answers if any(reason.kind == "starts" for reason in answer.reasons))
    return [node for node in targets if node in remote_nodes(data) and lasting_absence(data, node)]
