"""Decides whether a finding is current: whether it explains something that holds at the end of the files.

This is decided once, for `Finding.is_current`.  A finding that is not current keeps nothing down, and an answer on
another incident neither shows it nor takes a step from it.  It need not be known to be over (`claim.over_us`): a failed
start that was cleaned up last week is not current, although no later start on that node has proved the repair.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.claims.resolved import is_lifted_lock, is_outdated_attempt, is_reconfigured_since
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.incidents.failure_records import failure_record
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.claim import StateAtEnd, Topic
from ha_report.results.finding import Finding


def with_currency(data: ClusterData, finding: Finding) -> Finding:
    """Return `finding`, marked if it is only about the past."""
    if _is_current(data, finding):
        return finding
    return finding._replace(claim=finding.claim._replace(is_past=True))


def _is_current(data: ClusterData, finding: Finding) -> bool:
    """The first case that applies decides.

    1. What is known to be over is not current, nor is a cleaned-up failure whose cause has gone.
    2. What a rule has seen at the end of the files is, such as a setting or a missing replica.
    3. A finding on failures is current if one of them is.
    4. A finding on other facts is current while one of them lasts, or its incident is open.  Outside any
       incident it is, unless it is about a node that has come back.
    """
    claim = finding.claim
    if claim.over_us is not None or _has_lost_its_cause(data, finding):
        return False
    if claim.at_end != StateAtEnd() or claim.topic is Topic.HELD_BACK:
        return True
    facts = [fact_with_id(data, fact_id) for fact_id in (*claim.facts, *claim.failures)]
    if any(fact.lasts for fact in facts):
        return True
    records = [record for fact in facts if (record := failure_record(data, fact.id))]
    if any(record.is_current for record in records):
        return True
    if len(records) == len(facts):
        return not facts
    if incidents := incidents_about(data, finding):
        return any(incident.is_open for incident in incidents)
    return all(fact.kind is not FactKind.ABSENT for fact in facts)


def _has_lost_its_cause(data: ClusterData, finding: Finding) -> bool:
    """Say whether the failures of `finding` were cleaned up, and the files show that they would not recur as they were."""
    return is_lifted_lock(data, finding) or is_outdated_attempt(data, finding) or is_reconfigured_since(data, finding)
