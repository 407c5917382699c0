"""Builds the headline of the chosen subject from its first fault, and lists the later troubles that are not over.

A `Subject` is what an answer is about: an incident with its findings, or a lone finding. The headline is the title of
the finding on the first fault. If no finding explains that fault, the headline is the first fault of the incident's chain.
"""

from collections.abc import Iterator

from ha_report.answer.subject import Subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.fault import fault_finding, is_about_fault, root_of
from ha_report.incidents.account.later_troubles import lasting_troubles
from ha_report.incidents.chain.build_chain import chain_of
from ha_report.incidents.chain.openings import opening_statement, orderly_stop_text
from ha_report.incidents.course import course_of
from ha_report.incidents.model import Incident
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from reports.summary.answer_data import Headline, RelatedTrouble


def finding_on_fault(data: ClusterData, subject: Subject) -> Finding | None:
    """Return the finding that is the headline of a subject."""
    if subject.incident:
        return fault_finding(data, subject.incident, subject.findings)
    return next(iter(subject.findings), None)


def headline_of(data: ClusterData, subject: Subject) -> Headline | None:
    """Return the headline on the first fault of `subject`; None if `subject` has neither an incident nor a finding.

    The headline is the finding on that fault, or else the sentence that the incident's chain has for it.
    """
    finding, incident = finding_on_fault(data, subject), subject.incident
    headline = headline_on(finding) if finding else None
    if incident is None:
        return headline
    headline = headline or _headline_without_finding(data, incident)
    is_past_stop = incident.outages and not (incident.lasts or incident.troubles)  # nothing failed, and it is over
    if not is_past_stop:
        return headline
    account = account_of(data, incident, subject.findings, course_of(data, incident))
    if not account.circumstances.planned_stop:
        return headline
    missing_spare = chain_of(data, incident, account).fault.text
    return headline._replace(sentence=headline.sentence if finding else missing_spare, missing_spare=missing_spare)


def _headline_without_finding(data: ClusterData, incident: Incident) -> Headline:
    """Return the opening statement of the account of `incident` as a headline, with no confidence and no cause."""
    account = account_of(data, incident, (), course_of(data, incident))
    opening = opening_statement(account, orderly_stop_text(data, account))
    # The source of a bare outage is a whole status, so there is no line to quote.
    is_bare_outage = account.fault.link.is_outage and not account.course.obstacles
    evidence = () if is_bare_outage else quotes(data, opening.sources)
    return Headline(opening.text, severity="error", confidence=None, cause=None, finding=None, evidence=evidence)


def headline_on(finding: Finding) -> Headline:
    """Return `finding` as a headline.  The confidence is about the cause, so a finding without a cause shows none."""
    confidence = None if finding.claim.lacks_cause else finding.confidence
    return Headline(finding.title, finding.severity, confidence, finding.cause, finding, finding.evidence)


def related_troubles_of(data: ClusterData, subject: Subject, fault: Finding | None) -> Iterator[RelatedTrouble]:
    """Yield the findings of `subject` to list beside the headline `fault`, each with a label.

    Only findings that still need attention count, and those that keep a service down come first.
    - A finding on a later trouble is always listed: as "Also blocking" if it keeps a resource down, else as "Then".
    - A second finding on the first fault is listed only if it explains the outage of a further resource, and its root
      cause is not `fault`: as "Also blocking" if it says that the cluster holds a resource back, else as "Also".
    """
    if subject.incident is None:
        return
    explained = set(fault.claim.outages) if fault else set()
    for finding in lasting_troubles(subject.findings, fault):
        explains_more = not explained.issuperset(finding.claim.outages)
        explained.update(finding.claim.outages)
        if not is_about_fault(data, subject.incident, finding):
            yield RelatedTrouble(_label_of_other_trouble(finding, fault), finding)
        elif explains_more and root_of(finding, subject.findings) is not fault:  # else it repeats the headline
            label = Phrase("Also blocking") if finding.claim.topic is Topic.HELD_BACK else Phrase("Also")
            yield RelatedTrouble(label, finding)


def _label_of_other_trouble(finding: Finding, fault: Finding | None) -> str:
    if finding.claim.outages:
        return Phrase("Also blocking")
    fault_time = fault.time if fault else None
    # A fence device may have failed before the fault that it then held up.
    came_first = finding.time is not None and fault_time is not None and finding.time < fault_time
    return Phrase("Before that") if came_first and finding.claim.topic is Topic.FENCING else Phrase("Then")
