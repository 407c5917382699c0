"""The sort key of the list of findings.  It chooses nothing: the headline comes from answer/subject_choice.py."""

from enum import IntEnum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, any_between
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.times import microseconds
from ha_report.diagnosis.rule_definition import Rule
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.history.last_state import is_node_up
from ha_report.history.later_recovery import cluster_recovered_after_finding
from ha_report.history.nodes.node_views import unjoined_nodes
from ha_report.incidents.account.fault import is_about_fault, is_spontaneous
from ha_report.incidents.account.in_the_way import stands_in_the_way
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.story.outdated import is_outdated
from ha_report.incidents.their_findings import incidents_about
from ha_report.knowledge.confidence import finding_rank
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import SEVERITIES, Finding


class Urgency(IntEnum):
    """The sections of the list."""

    WRONG_NOW = 0
    NONE = 1
    ADVICE = 2
    OUTDATED = 3


class Bearing(IntEnum):
    """How much a claim has to do with what its section is about."""

    KEEPS_SERVICE_DOWN = 0
    TOOK_SERVICE_DOWN = 1
    DIRECT = 2  # it blocks a recovery, began a past incident, or warns of something that is down
    LEFT_NO_PRIMARY = 3
    INDIRECT = 4


class Rank(NamedTuple):
    """The sort key of a claim; the lowest comes first."""

    urgency: Urgency
    severity: int  # index into SEVERITIES
    later_incidents: int  # among past errors, the latest incident comes first
    bearing: Bearing
    confidence: int
    time_us: int  # the earliest is most likely the cause of the others


def rank_of_claim(data: ClusterData, finding: Finding, rule: Rule) -> Rank:
    """Return the place of a claim in the list."""
    urgency = _urgency(data, finding, rule)
    is_past_error = finding.severity == "error" and urgency is not Urgency.WRONG_NOW
    return Rank(
        urgency=urgency,
        severity=SEVERITIES.index("notice" if _counts_as_notice(data, finding) else finding.severity),
        later_incidents=_later_incidents(data, finding) if is_past_error else 0,
        bearing=_bearing(data, finding, urgency),
        confidence=finding_rank(finding.confidence),
        time_us=microseconds(finding.time) if finding.time else END_OF_TIME,
    )


def _later_incidents(data: ClusterData, finding: Finding) -> int:
    """Count the incidents after that of a claim.

    A fence device that worked again at once yields to all.  So does an unexplained error that took nothing down, if
    another incident did within the day before.
    """
    facts = [fact_with_id(data, each) for each in finding.claim.failures]
    is_lapse = bool(facts) and all(is_lapse_of_fence_device(data, fact) for fact in facts)
    is_minor = bool(facts) and _is_unexplained_beside_outage(data, finding)
    number = 0 if is_lapse or is_minor else max(finding.links.incidents, default=0)
    return len(incidents_of(data)) - number


def _is_unexplained_beside_outage(data: ClusterData, finding: Finding) -> bool:
    if finding.time is None or not finding.claim.lacks_cause:
        return False
    if any(each.outages for each in incidents_about(data, finding)):
        return False
    time_us = microseconds(finding.time)
    return any_between(_ends_of_outages(data), time_us - RECENT_PAST, time_us)


@per_cluster
def _ends_of_outages(data: ClusterData) -> list[int]:
    return sorted(each.end_us for each in incidents_of(data) if each.outages and each.end_us)


def _counts_as_notice(data: ClusterData, finding: Finding) -> bool:
    """Say whether a warning is over.  A message of unknown meaning is, once the cluster has worked again."""
    if finding.claim.depth is Depth.QUOTATION:
        return cluster_recovered_after_finding(data, finding)
    return finding.severity == "warning" and finding.claim.over_us is not None


def _bearing(data: ClusterData, finding: Finding, urgency: Urgency) -> Bearing:
    if urgency is Urgency.WRONG_NOW:
        return _bearing_on_services(data, finding)
    if finding.severity == "error":
        return Bearing.INDIRECT if _is_side_effect(data, finding) else Bearing.DIRECT
    return Bearing.DIRECT if _warns_of_lasting_state(data, finding) else Bearing.INDIRECT


def _bearing_on_services(data: ClusterData, finding: Finding) -> Bearing:
    present = present_state(data)
    services = present.impaired.intersection(finding.claim.outages)
    blocks = bool(services) and stands_in_the_way(data, finding)
    has_not_recovered = all(each.lasts for each in incidents_about(data, finding)[-1:])
    if has_not_recovered and any(present.is_down(name) for name in services):
        return Bearing.KEEPS_SERVICE_DOWN if blocks else Bearing.TOOK_SERVICE_DOWN
    if blocks:
        return Bearing.DIRECT
    return Bearing.INDIRECT if services.isdisjoint(present.unpromoted) else Bearing.LEFT_NO_PRIMARY


def _is_side_effect(data: ClusterData, finding: Finding) -> bool:
    """Say whether an error did not begin its incident, and is over or only a failed check."""
    claim = finding.claim
    if all(is_about_fault(data, each, finding) for each in incidents_about(data, finding)[-1:]):
        return False
    is_failed_check = bool(claim.failures) and all(is_spontaneous(fact_with_id(data, each)) for each in claim.facts)
    return is_failed_check or claim.over_us is not None


def _warns_of_lasting_state(data: ClusterData, finding: Finding) -> bool:
    claim = finding.claim
    if claim.depth is Depth.QUOTATION:
        return False
    if claim.depth is Depth.ADVICE or claim.topic is Topic.HELD_BACK:
        return True
    if finding.time is None and finding.node in unjoined_nodes(data):  # a state of a node that cannot join
        return True
    is_node_down = finding.node is not None and is_node_up(data, finding.node) is False
    return is_node_down or any(fact_with_id(data, fact_id).lasts for fact_id in claim.facts)


def _urgency(data: ClusterData, finding: Finding, rule: Rule) -> Urgency:
    claim = finding.claim
    harms_running_service = claim.at_end.is_live_warning or claim.at_end.lacks_redundancy
    if claim.outages or harms_running_service:
        return Urgency.WRONG_NOW
    if is_outdated(data, finding):
        return Urgency.OUTDATED
    if claim.depth is Depth.ADVICE:
        return Urgency.ADVICE
    return Urgency.WRONG_NOW if claim.over_us is None and _goes_on(data, finding, rule) else Urgency.NONE


def _goes_on(data: ClusterData, finding: Finding, rule: Rule) -> bool:
    """Say whether a claim tells what happened to a node that is still down, or is an error without a recovery."""
    explains_absence = rule.until_node_returns and finding.claim.depth < Depth.STATE
    is_node_down = finding.node is not None and is_node_up(data, finding.node) is False
    if explains_absence and is_node_down:
        return finding.severity != "notice"
    latest = incidents_about(data, finding)[-1:]
    unsettled = _with_lasting_trouble(data) if finding.resource is None else set()
    is_unsettled = all(each.lasts or each.number in unsettled for each in latest)
    if finding.severity != "error":
        return False
    return is_unsettled or _is_unrecovered(data, finding)


def _is_unrecovered(data: ClusterData, finding: Finding) -> bool:
    """Say whether a clone lacks the instance that failed, or a resource runs nowhere after more than a failed check."""
    if finding.resource is None:
        return False
    location = present_state(data).location(finding.resource)
    if base_name(finding.resource) in multi_node_resources(data):
        return finding.node not in location.running
    return not (location.runs or all(is_spontaneous(fact_with_id(data, each)) for each in finding.claim.facts))


@per_cluster
def _with_lasting_trouble(data: ClusterData) -> set[int | None]:
    """Return the incidents that have left a node or a link down."""
    return {each.number for each in incidents_of(data) if any(fact.lasts for fact in each.troubles)}
