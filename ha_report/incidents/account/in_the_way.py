"""Tells the troubles that block a recovery from those that the cluster gets over by itself."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.history.remaining_effects import is_cleaned_up, starts_under_way
from ha_report.incidents.account.fault import is_spontaneous
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.present_state import present_state
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding


def stands_in_the_way(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` blocks a recovery now.  The first rule that applies decides.

    1. A finding that keeps no resource down, or only describes a state, does not block.
    2. A finding on fencing or quorum blocks.
    3. A finding on a resource that the cluster holds back blocks if the service is down and no start is under way.
       During a start, the resource may only be waiting for its turn.
    4. A finding whose failures have all been cleaned up does not block.
    5. A finding whose facts are all failed monitors or losses of contact, other than a split, does not block: the
       cluster recovers from these by itself.
    6. Any other blocks, such as one on a failed start, or one without facts.
    """
    claim = finding.claim
    if not claim.outages or claim.depth is Depth.STATE:
        return False
    if claim.topic is Topic.FENCING or claim.scope.includes_quorum:
        return True
    if claim.topic is Topic.HELD_BACK:
        is_down = present_state(data).facts_of_services(claim.outages, FactKind.DOWN, FactKind.NOT_PROMOTED)
        return bool(is_down) and not starts_under_way(data)
    failures = explained_failures(data, finding)
    if failures and all(is_cleaned_up(data, failure) for failure in failures):
        return False
    facts = [fact_with_id(data, fact_id) for fact_id in claim.facts]
    return not facts or any(fact.kind is FactKind.SPLIT or not is_spontaneous(fact) for fact in facts)
