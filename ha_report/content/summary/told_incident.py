"""Finds the incident that a report tells, and the headline of any incident."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.content.summary.headline import finding_verdict
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.model import Incident
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.finding import Basis, Depth, Finding, Topic
from ha_report.translation import Phrase
from ha_report.wording.statements import Statement, describe_start
from reports.summary.summary_data import Verdict


def told_incident(data: ClusterData, verdict: Verdict) -> Incident | None:
    """Return the incident that a headline is about; of several, the last."""
    if verdict.finding:
        return next(reversed(incidents_about(data, verdict.finding)), None)
    if verdict.severity != "error":
        return None
    return next(reversed(incidents_of(data)), None)


def leading_finding(findings: Sequence[Finding]) -> Finding | None:
    """Return the first of an incident's findings that says what happened, if possible an error."""
    telling = [
        finding
        for finding in findings
        if finding.severity == "error" or finding.claim.depth < Depth.QUOTATION
        if not finding.claim.is_about_future and finding.claim.topic is not Topic.MISSING_DATA
    ]
    return min(telling, key=lambda finding: finding.severity != "error", default=None)


def initial_finding(incident: Incident, leading: Finding, findings: Sequence[Finding]) -> Finding | None:
    """Return the finding with the cause of an incident's first trouble, if `leading` only explains a later failure.

    What is still wrong leads a report, but the list and the postmortem say why the incident began.
    """
    explained = [fact for fact in incident.troubles if fact.id in leading.claim.facts]
    if not explained or explained[0].kind is not FactKind.FAILED or explained[0] is incident.troubles[0]:
        return None
    for finding in findings:
        if incident.troubles[0].id in finding.claim.facts and finding.basis.names_cause:
            return finding
    return None


def setback_finding(incident: Incident, first: Finding, findings: Sequence[Finding]) -> Finding | None:
    """Return the finding on a later start or promotion that failed for another reason, if only in the program's words."""
    if not incident.troubles or incident.troubles[0].id not in first.claim.facts:
        return None
    attempts = {fact.id for fact in incident.troubles if fact.detail in ("start", "promote")} - {*first.claim.facts}
    for later in findings:
        has_reason = later.basis is Basis.QUOTED or (later.basis.names_cause and later.confidence != "possible")
        if has_reason and not attempts.isdisjoint(later.claim.facts) and cause_key(later) != cause_key(first):
            return later
    return None


def cause_key(finding: Finding) -> tuple[str | None, ...]:
    """Return a key that is the same for findings with the same cause."""
    return finding.resource, finding.claim.faulty or finding.symptom or finding.rule


def opening_statement(data: ClusterData, incident: Incident) -> Statement:
    """Return the first thing that went wrong; if nothing failed, the request that left a service with nowhere to run."""
    if incident.troubles:
        return describe_start(data, incident.troubles[:1], None)
    if not incident.is_planned and (course := course_of(data, incident)).obstacles:
        last = course.obstacles[-1]
        text = Phrase("{service} had nowhere to run: {why}", service=course.service, why=last.text)
        return last._replace(text=text)
    return describe_start(data, [incident.outages[0].facts[0]._replace(end=None)], None)


def incident_verdict(data: ClusterData, incident: Incident, findings: Sequence[Finding]) -> Verdict:
    """Return the headline of an incident, given its findings."""
    if finding := leading_finding(findings):
        return finding_verdict(finding)
    opening = opening_statement(data, incident)
    return Verdict(
        sentence=opening.text,
        severity="error",
        confidence=None,
        cause=None,
        finding=None,
        evidence=quotes(data, opening.sources),
    )
