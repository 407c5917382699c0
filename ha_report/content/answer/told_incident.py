"""Finds the incident that a report tells, and the headline of any incident."""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.content.answer.headline import finding_verdict
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import FactKind
from ha_report.history.absences import Onset
from ha_report.history.service_state_model import ServiceState
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.fault import fault_finding, is_about_fault, telling_findings
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.model import Incident
from ha_report.incidents.story.outdated import is_older_than_logs
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.finding import Finding
from ha_report.times import microseconds
from ha_report.translation import Phrase
from ha_report.wording.phrases import listed
from ha_report.wording.statements import Statement
from reports.summary.summary_data import Verdict


def told_incident(data: ClusterData, verdict: Verdict) -> Incident | None:
    """Return the incident that a headline is about; of several, the last."""
    if verdict.finding:
        return next(reversed(incidents_about(data, verdict.finding)), None)
    if verdict.severity != "error":
        return None
    return next(reversed(incidents_of(data)), None)


def overlooked_incident(data: ClusterData, verdict: Verdict, state: ServiceState) -> Incident | None:
    """Return the last unplanned outage, if the headline tells of no trouble.  Nothing need have failed for one."""
    if verdict.severity == "error" or told_incident(data, verdict):
        return None
    warns = verdict.severity == "warning" and verdict.finding and not verdict.finding.claim.is_about_future
    if warns or state.has_trouble or state.out_of_sync or state.drbd_degraded:
        return None  # what is wrong now leads
    for incident in reversed(incidents_of(data)):
        was_down = any((outage.length.earliest_us or 0) >= QUICK_RECOVERY for outage in incident.outages)
        if was_down and not (incident.lasts or incident.may_be_planned or is_older_than_logs(data, incident.span[1])):
            return incident
    return None


def leading_finding(findings: Sequence[Finding]) -> Finding | None:
    """Return the first of an incident's findings that says what happened, if possible an error."""
    return next(iter(telling_findings(findings)), None)


def with_fault(data: ClusterData, verdict: Verdict, incident: Incident, findings: Sequence[Finding]) -> Verdict:
    """Add the finding on how an incident began to a verdict that is about a later part of it."""
    fault = fault_finding(data, incident, findings)
    if fault is None or verdict.finding is None or is_about_fault(data, incident, verdict.finding):
        return verdict
    if _is_mere_background(data, fault, verdict.finding):
        return verdict
    return verdict._replace(fault=fault)


def _is_mere_background(data: ClusterData, fault: Finding, later: Finding) -> bool:
    """Say whether an unexplained failure from before the logs would hide that they show a node's crash."""
    if not (fault.claim.lacks_cause and fault.time and is_older_than_logs(data, microseconds(fault.time))):
        return False
    facts = (fact_with_id(data, fact_id) for fact_id in later.claim.facts)
    return any(fact.kind is FactKind.ABSENT and fact.how == Onset.ABRUPT.value for fact in facts)


def opening_statement(account: IncidentAccount) -> Statement:
    """Return the fault; if nothing failed, with what cost the quorum or left the service with nowhere to run."""
    fault, course = account.fault.link, account.course
    if fault.kind in OUTAGES and course.obstacles:
        last = course.obstacles[-1]
        return last._replace(text=Phrase("{service} had nowhere to run: {why}", service=course.service, why=last.text))
    stopped = [link.node for link in account.links if link.role is LinkRole.TRIGGER and link.node]
    if fault.kind is FactKind.NO_QUORUM and stopped:
        text = Phrase(
            "{what} after the cluster was stopped on {nodes}", what=fault.statement.text, nodes=listed(stopped)
        )
        return fault.statement._replace(text=text)
    return fault.statement


def incident_verdict(data: ClusterData, incident: Incident, findings: Sequence[Finding]) -> Verdict:
    """Return the headline of an incident, given its findings."""
    if finding := leading_finding(findings):
        return with_fault(data, finding_verdict(finding), incident, findings)
    course = course_of(data, incident)
    opening = opening_statement(account_of(data, incident, (), course))
    return Verdict(
        sentence=opening.text,
        severity="error",
        confidence=None,
        cause=None,
        finding=None,
        evidence=quotes(data, opening.sources),
    )


def untold_findings(
    findings: Iterable[Finding], verdict: Verdict, account: Iterable[AccountLink]
) -> tuple[Finding, ...]:
    """Return findings without the headline's fault, and those of which a link of the account says all."""
    told = {link.title for link in account if link.kind is FactKind.FENCING_NOTIFIED}
    return tuple(finding for finding in findings if finding is not verdict.fault and finding.title not in told)
