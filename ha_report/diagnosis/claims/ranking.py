"""Orders the list of findings: what is wrong now comes first.  The headline is chosen in answer/subject.py."""

from bisect import bisect_right
from collections.abc import Collection, Mapping
from datetime import datetime, timedelta
from enum import IntEnum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, cluster_events
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.times import microseconds
from ha_report.diagnosis.reason_chain.obstacles import unintended_outages
from ha_report.diagnosis.rule_definition import Rule
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.history.down_resources import down_resources
from ha_report.history.last_state import is_down_now, is_node_up, resource_location
from ha_report.history.later_recovery import cluster_recovered_after_finding
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.history.operations.folded_failures import failures, failures_of_resource
from ha_report.history.operations.old_records import may_all_be_recovered
from ha_report.history.remaining_effects import is_cleaned_up, starts_under_way
from ha_report.history.run_gaps import is_superseded
from ha_report.history.waiting_resources import waiting_for
from ha_report.incidents.account.fault import is_about_fault
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.claim_subjects import (
    affected_resources,
    explained_failures,
    involves_node_loss,
)
from ha_report.incidents.story.outdated import is_outdated
from ha_report.incidents.their_findings import incidents_about
from ha_report.knowledge.confidence import finding_rank
from ha_report.results.finding import SEVERITIES, Basis, Depth, Finding, Topic


class Urgency(IntEnum):
    """How urgently a claim needs attention; lower is more urgent."""

    ERROR_LASTS = 0
    NODE_OR_QUORUM_IS_LOST = 1
    EXPLAINS_OUTAGE = 2
    SERVICE_COMPLAINS = 3
    ERROR_IS_OVER = 4
    EXPLAINS_WHAT_IS_DOWN = 5
    NONE = 6
    OUTDATED = 7


class OutageRelevance(IntEnum):
    """How a claim affects the services at the end of the files."""

    KEEPS_ONE_DOWN = 0
    MAY_KEEP_ONE_DOWN = 1  # also if a resource has a second reason to be down, or no promoted instance
    NONE = 2
    INSTANCE_IS_MISSING = 3  # the resource runs again, but cannot on that node
    OVER = 4


class Rank(NamedTuple):
    """The sort key of a claim; the lowest comes first."""

    urgency: Urgency
    is_advice: bool
    severity: int  # index into SEVERITIES
    spares_services: bool  # no service is down now because of it
    outage: OutageRelevance
    later_incidents: int  # among past troubles, the latest incident comes first
    spared_nodes: bool  # within a past incident, what took a node down comes first
    is_sequel: bool  # and then the fault, if anything is known of its cause
    confidence: int
    time_us: int  # the earliest is most likely the cause of the others


def ranks_of(data: ClusterData, claims: Mapping[int, Finding], rules: Mapping[str, Rule]) -> dict[int, Rank]:
    """Return the rank of each claim, in the order of the ranks."""
    begins = sorted(incident.span[0] for incident in incidents_of(data))
    later_incident_counts = {
        id(finding): len(begins) - bisect_right(begins, incident.span[1])
        for finding in claims.values()
        for incident in incidents_about(data, finding)
        if finding.severity == "error"
    }
    latest = max(
        (finding.time for finding in claims.values() if finding.time and finding.severity == "error"), default=None
    )
    sequels = _sequels(data, claims)
    restarted = _likely_restarted_resources(data)
    held_back = {
        name
        for finding in claims.values()
        if finding.claim.topic == Topic.HELD_BACK and finding.severity == "error"
        for name in finding.claim.resources
    }
    ranks = {}
    for number, finding in claims.items():
        rule = rules[finding.rule]
        outage = _outage_relevance(data, finding, rule, restarted, held_back)
        if _is_free_to_retry(data, finding) or _is_past_of_a_lasting_outage(data, finding):
            outage = max(outage, OutageRelevance.MAY_KEEP_ONE_DOWN)
        # The service has moved, but the failure of the latest incident still keeps it off its node.
        is_latest_and_over = outage is OutageRelevance.OVER and later_incident_counts.get(id(finding)) == 0
        if is_latest_and_over and _left_ban(data, finding):
            outage = OutageRelevance.INSTANCE_IS_MISSING
        is_old = is_outdated(data, finding) or _is_stale_monitor_failure(data, finding, latest)
        ranks[number] = Rank(
            urgency=_urgency(data, finding, rule, outage, is_old=is_old),
            is_advice=finding.claim.depth == Depth.ADVICE,
            severity=SEVERITIES.index(_severity(data, finding)),
            spares_services=not _explains_outage(data, finding),
            outage=outage,
            is_sequel=outage > OutageRelevance.NONE and number in sequels,
            spared_nodes=outage > OutageRelevance.NONE and not involves_node_loss(data, finding),
            later_incidents=later_incident_counts.get(id(finding), 0) if outage > OutageRelevance.NONE else 0,
            confidence=finding_rank(finding.confidence),
            time_us=microseconds(finding.time) if finding.time else END_OF_TIME,
        )
    return dict(sorted(ranks.items(), key=lambda entry: entry[1]))


def _sequels(data: ClusterData, claims: Mapping[int, Finding]) -> set[int]:
    """Return the claims on the later troubles of incidents whose fault another claim explains."""
    explained, later = set(), {}
    for number, finding in claims.items():
        for incident in incidents_about(data, finding)[-1:]:
            if not is_about_fault(data, incident, finding):
                later[number] = incident.number
            elif finding.basis is not Basis.NONE:
                explained.add(incident.number)
    return {number for number, incident_number in later.items() if incident_number in explained}


def _is_free_to_retry(data: ClusterData, finding: Finding) -> bool:
    """Say whether all failures of a claim on a resource were cleaned up, so that they no longer keep it down."""
    failed = explained_failures(data, finding) if finding.resource else []
    return bool(failed) and all(is_cleaned_up(data, failure) for failure in failed)


def _is_past_of_a_lasting_outage(data: ClusterData, finding: Finding) -> bool:
    """Say whether the incidents of a claim were over before the one began that is still going on."""
    own = incidents_about(data, finding)
    return bool(own) and not any(each.lasts for each in own) and own[-1].span[1] < _latest_lasting_begin_us(data)


@per_cluster
def _latest_lasting_begin_us(data: ClusterData) -> int:
    return max((incident.span[0] for incident in incidents_of(data) if incident.lasts), default=START_OF_TIME)


def _left_ban(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim explains why a resource is still banned from a node."""
    if finding.basis is Basis.NONE or finding.resource is None:
        return False
    bans = facts_of_resource(data, base_name(finding.resource), FactKind.BANNED)
    return any(ban.lasts and ban.follows in finding.claim.facts for ban in bans)


def _explains_outage(data: ClusterData, finding: Finding) -> bool:
    return any(is_down_now(data, name) for name in finding.claim.outages)


def _urgency(data: ClusterData, finding: Finding, rule: Rule, outage: OutageRelevance, *, is_old: bool) -> Urgency:
    claim, is_warning = finding.claim, finding.severity == "warning"
    explains_outage = _explains_outage(data, finding)
    if claim.at_end.is_live_warning:
        return Urgency.SERVICE_COMPLAINS
    if is_old and not explains_outage:
        return Urgency.OUTDATED
    if finding.severity == "error":
        if explains_outage or outage <= OutageRelevance.NONE:
            return Urgency.ERROR_LASTS
        return Urgency.ERROR_IS_OVER
    if claim.depth >= Depth.QUOTATION:
        return Urgency.NONE
    if claim.at_end.lacks_redundancy:
        return Urgency.NODE_OR_QUORUM_IS_LOST
    is_node_down = finding.node is not None and is_node_up(data, finding.node) is False
    # It says what happened to a node that is still away, and not merely that the node is offline.
    explains_absence = is_node_down and rule.until_node_returns and claim.depth < Depth.STATE
    # Only a status shows that quorum is still lost; a log may end before it was regained.
    lacks_quorum = claim.scope.includes_quorum and bool(data.snapshots) and is_blocked_by_lost_quorum(data)
    is_membership_short = explains_absence or lacks_quorum
    if is_warning and is_membership_short:
        return Urgency.NODE_OR_QUORUM_IS_LOST
    if explains_outage:
        return Urgency.EXPLAINS_OUTAGE
    # A warning on a resource that is down, or on a setting such as maintenance mode that would keep one down.
    warns_of_outage = is_warning and (outage < OutageRelevance.NONE or claim.topic == Topic.HELD_BACK)
    if is_node_down or warns_of_outage:
        return Urgency.EXPLAINS_WHAT_IS_DOWN
    return Urgency.NONE


def _severity(data: ClusterData, finding: Finding) -> str:
    """Return the severity used for ranking. An unrecognized error counts as a notice if the cluster kept working."""
    if finding.claim.depth == Depth.QUOTATION and cluster_recovered_after_finding(data, finding):
        return "notice"
    return finding.severity


def _outage_relevance(
    data: ClusterData, finding: Finding, rule: Rule, restarted: Collection[str], held_back: Collection[str]
) -> OutageRelevance:
    """Classify a claim's effect on services.

    `held_back` are the resources that could not start now even without a failure.
    """
    if finding.claim.depth == Depth.ADVICE:
        return OutageRelevance.NONE
    if finding.claim.over_us is not None:
        return OutageRelevance.OVER
    name = "" if _is_failed_fencing(data, finding) else base_name(finding.resource or "")
    node_is_up = is_node_up(data, finding.node) if rule.until_node_returns and finding.node else None
    impaired = affected_resources(data, finding).union(finding.claim.outages) & unintended_outages(data)
    has_untried_starts = finding.claim.topic == Topic.LOST_NODE and impaired - _resources_down_after_failed_start(data)
    # A claim on a node alone ends with its return, unless its resources are down and no failed start explains that.
    is_node_back = not name and node_is_up and not has_untried_starts
    has_recovered = is_superseded(data, name, microseconds(finding.time)) if name and finding.time else is_node_back
    # A resource may have run since the time of the claim, and be held back again.
    still_holds_back = finding.claim.topic == Topic.HELD_BACK and finding.claim.outages
    if has_recovered and not still_holds_back:
        return OutageRelevance.OVER
    if impaired and name not in restarted:
        is_held_anyway = name in held_back and finding.claim.topic != Topic.HELD_BACK
        is_recovering = any(start.base_resource in impaired for start, _ in starts_under_way(data))
        # The cluster does not wait for a node that is known to be down, but it may still be recovering from its loss.
        is_awaited = node_is_up is not False or is_recovering
        # Nothing else keeps the resource down, and its failures are not just old records of a status.
        is_sure_cause = is_awaited and not is_held_anyway and not may_all_be_recovered(data, name)
        if is_sure_cause and impaired & down_resources(data):
            return OutageRelevance.KEEPS_ONE_DOWN
        return OutageRelevance.MAY_KEEP_ONE_DOWN
    location = resource_location(data, name)
    # It is down but likely being restarted, or nothing shows it running, or its state on the claim's node is unknown.
    is_recovery_unproved = impaired or not location.running or finding.node in location.possibly
    if is_recovery_unproved:
        return OutageRelevance.NONE
    is_missing = name in multi_node_resources(data) and finding.node in location.stopped
    return OutageRelevance.INSTANCE_IS_MISSING if is_missing else OutageRelevance.OVER


def _is_failed_fencing(data: ClusterData, finding: Finding) -> bool:
    """Say whether a claim is about a failed fencing.

    For its rank, it is irrelevant whether the fence device is running.
    """
    return any(fact_with_id(data, fact_id).kind is FactKind.FENCING_FAILED for fact_id in finding.claim.facts[:1])


@per_cluster
def _resources_down_after_failed_start(data: ClusterData) -> set[str]:
    """Return the resources that a failed start keeps down, with those that wait for them."""
    names = {
        failure.resource
        for failure in failures(data)
        if failure.operation == "start" and not is_cleaned_up(data, failure)
    }
    return names | {waiting.dependent for name in names for waiting in waiting_for(data, name)}


def _is_stale_monitor_failure(data: ClusterData, finding: Finding, latest: datetime | None) -> bool:
    """Say whether a claim is a stale monitor failure: days before the latest error, of a resource that no status shows."""
    age = latest - finding.time if latest and finding.time else timedelta()
    if finding.resource is None or age < timedelta(microseconds=RECENT_PAST):
        return False
    name = base_name(finding.resource)
    is_in_status = name in _resources_in_status(data)
    return not is_in_status and all(failure.operation == "monitor" for failure in failures_of_resource(data, name))


@per_cluster
def _resources_in_status(data: ClusterData) -> set[str]:
    return {base_name(state.id) for state in data.resources}


def _likely_restarted_resources(data: ClusterData) -> frozenset[str]:
    """Return the resources with only monitor failures, if the input is just a failure list that also has worse failures."""
    lasting = {failure.resource for failure in failures(data) if failure.operation in ("start", "stop", "promote")}
    shows_state = any(snapshot.resources for snapshot in data.snapshots) or cluster_events(data)
    if not lasting or shows_state:
        return frozenset()
    return frozenset(failure.resource for failure in failures(data) if not failure.is_probe) - lasting
