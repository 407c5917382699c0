"""Builds the answer on a subject.  Its causes are decided first and once; every other part is made from them.

The "subject" is the incident, or the lone finding, that the answer is about. `subject_choice.py` returns it in a
`Choice` together with the other troubles that are going on. `causes.py` then decides which finding is the headline.
"""

from collections.abc import Sequence

from ha_report.answer import data_at_risk
from ha_report.answer.alike_troubles import alike_troubles
from ha_report.answer.background import ToldIncident, incident_behind, unnoticed_of
from ha_report.answer.blocks import blocks_of
from ha_report.answer.causes import Causes, causes_of
from ha_report.answer.deadline_lines import deadline_lines
from ha_report.answer.double_promotions import double_promotion_warnings
from ha_report.answer.events import Beside, chronicle_for, omission_notes
from ha_report.answer.file_gaps import gaps_for
from ha_report.answer.healthy_headline import has_logs
from ha_report.answer.maintenance import maintenance_sentence
from ha_report.answer.other_news import Told, other_news_of
from ha_report.answer.remaining_risks import remaining_risk_lines, spare_node_lines
from ha_report.answer.state_lines import state_lines_of
from ha_report.answer.subject import Choice, Subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.service_state import ServiceState
from ha_report.copies.data_warnings import DataWarning
from ha_report.copies.replicated import replicated_resources
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.fault import explanatory_findings
from ha_report.incidents.account.model import AccountLink, IncidentAccount
from ha_report.incidents.chain.build_chain import chain_of
from ha_report.incidents.chain.model import Chain, ChainLink, ChainRole
from ha_report.incidents.claim_subjects import is_pause_without_effect
from ha_report.incidents.course import course_of
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.plan.request import PlanRequest
from ha_report.results.finding import Finding
from reports.findings.chain_texts import prolonging_links
from reports.incident_list.entry_texts import recovery_notes
from reports.summary.answer_data import Answer, StateLine
lazy from ha_report.plan.planner import plan_of


def short_answer(data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState) -> Answer:
    """Return the state and the causes, which is all that a monitoring plugin prints."""
    causes, incident = causes_of(data, choice, findings, state), choice.subject.incident
    return Answer(
        incident=incident.number if incident else None,
        state_lines=_state_lines(data, choice, causes, state),
        risk_lines=_risk_lines(data, choice, causes, state),
        headline=causes.headline,
        related_troubles=causes.related_troubles,
        other_troubles=causes.other_troubles,
        first_fault=causes.first_fault,
        data_loss=causes.data_loss,
        survived=causes.survived,
    )


def whole_answer(data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState) -> Answer:
    """Return the full answer on `choice`, with events and plan.  `findings` cover all incidents."""
    causes, incident = causes_of(data, choice, findings, state), choice.subject.incident
    request = plan_request(data, choice, causes, findings)
    account, warnings = request.account, request.warnings
    data_warnings = _data_warnings(data, causes, warnings)
    state_lines = _state_lines(data, choice, causes, state)
    risk_lines = _risk_lines(data, choice, causes, state)
    plan = plan_of(request)
    blocks, omits_outages = blocks_of(data, choice, causes, state, plan)
    told = _told_incident(data, incident, account, causes, findings)
    unnoticed = unnoticed_of(data, told.incident if told else None, causes.fault.finding)
    chain = chain_of(data, told.incident, told.account) if told else Chain()
    noted = _noted_links(incident, account, chain, causes) if incident and account else []
    told_beside = Beside(told, unnoticed, chain, noted, state_lines, blocks)
    chronicle = chronicle_for(data, choice, causes, told_beside)
    events = [link for link in chronicle.for_screen if not link.is_from_finding]
    news = other_news_of(data, choice, findings, state, Told(causes, state_lines, blocks, events))
    notes = _notes(account, noted, causes, warnings, chronicle.for_screen) if account else ()
    is_anything_bad = bool(data_warnings) or any(line.kind == "bad" for line in (*state_lines, *risk_lines))
    has_other_causes = bool(causes.related_troubles) or len(blocks) > 1
    is_only_trouble = not (is_anything_bad or has_other_causes)
    return Answer(
        incident=incident.number if incident else None,
        state_lines=(*state_lines, *deadline_lines(data)),
        risk_lines=(*risk_lines, *news.lines),
        headline=causes.headline,
        related_troubles=causes.related_troubles,
        other_troubles=news.other_troubles,
        first_fault=causes.first_fault,
        data_loss=causes.data_loss,
        survived=causes.survived,
        data_warnings=data_warnings,
        background=told.incident.number if told and not incident else None,
        unnoticed=unnoticed,
        chronicle=chronicle,
        events=chronicle.for_screen,
        undated_failures=chronicle.undated_failures,
        notes=(*notes, *omission_notes(chronicle)),
        plan=plan,
        other_incidents=news.other_incidents,
        gaps=tuple(gaps_for(data, causes, incident, findings)),
        alike=tuple(alike_troubles(causes.findings, causes.other_troubles)),
        blocks=blocks,
        maintenance=maintenance_sentence(data, causes.headline.finding, events) if is_only_trouble else None,
        omits_outages=omits_outages,
        is_of_excerpt=news.is_of_excerpt,
    )


def plan_request(data: ClusterData, choice: Choice, causes: Causes, findings: Sequence[Finding]) -> PlanRequest:
    """Return the planner's input for `choice`.  `findings` cover all incidents."""
    subject, incident = choice.subject, choice.subject.incident
    own_numbers = {finding.number for finding in subject.findings}
    return PlanRequest(
        data=data,
        account=account_of(data, incident, subject.findings, course_of(data, incident)) if incident else None,
        own=_findings_with_steps(data, causes, subject),
        others=causes.other_troubles,
        findings=[each for each in findings if each.is_current or each.number in own_numbers],
        only=subject.down_resources if choice.is_chosen else None,
        warnings=data_at_risk.warnings_for(data, incident) if replicated_resources(data) else [],
    )


def _state_lines(data: ClusterData, choice: Choice, causes: Causes, state: ServiceState) -> tuple[StateLine, ...]:
    """Return the lines above the headline on what is down or running, followed by the caveats about the input."""
    incident, fault = choice.subject.incident, causes.fault
    # Any failure would contradict the line that none was recorded, and a healthy headline says so itself.
    omits_nothing_failed_line = bool(data.failed_operations or fault.finding or incident or fault.is_healthy)
    lines = state_lines_of(
        data,
        state,
        has_failures=omits_nothing_failed_line,
        is_healthy=fault.is_healthy,
        is_sure=not _may_not_serve(data, fault.finding),
        has_logs=has_logs(data),
        headline_incident=incident,
        is_about_present=choice.is_about_present or _is_going_on(fault.finding),
    )
    caveats = [StateLine("caveat", None, caveat) for caveat in data.caveats]
    return *lines, *caveats


def _is_going_on(finding: Finding | None) -> bool:
    """Say whether `finding` is about the present, so that the outages of other incidents are beside the point."""
    return finding is not None and (finding.claim.at_end.is_live_warning or finding.claim.at_end.is_pending)


def _risk_lines(data: ClusterData, choice: Choice, causes: Causes, state: ServiceState) -> tuple[StateLine, ...]:
    lines = remaining_risk_lines(data, state, choice.subject.incident)
    return *lines, *spare_node_lines(data, state, causes.services)


def _may_not_serve(data: ClusterData, finding: Finding | None) -> bool:
    """Say whether `finding` casts doubt on a service that is running.

    The service either keeps logging errors, or runs on the node where it has an error that is not over.
    """
    if finding is None:
        return False
    if finding.claim.at_end.is_live_warning:
        return True
    is_lasting_error = finding.severity == "error" and finding.is_current
    if finding.resource is None or not is_lasting_error:
        return False
    return finding.node in present_state(data).location(finding.resource).running


def _data_warnings(data: ClusterData, causes: Causes, warnings: Sequence[DataWarning]) -> tuple[str, ...]:
    texts = [data_at_risk.text_beside(causes.fault.finding, warning) for warning in warnings]
    return *double_promotion_warnings(data), *texts


def _findings_with_steps(data: ClusterData, causes: Causes, subject: Subject) -> list[Finding]:
    """Return the findings whose steps make the plan, the fault first.

    A finding that is listed twice keeps its first position.
    """
    findings = [causes.fault.finding, causes.fault.reminder]
    if causes.data_loss is None:
        findings.append(causes.headline.finding)
    # The node of a trouble that the service has survived is repaired as a spare.
    for related in causes.related_troubles:
        if related.finding.number not in causes.survived:
            findings.append(related.finding)
    # A headline on a loss of data is first added here, so that it comes after the related troubles.
    findings.append(causes.headline.finding)
    for finding in explanatory_findings(subject.findings):
        if not is_pause_without_effect(data, finding, subject.findings):
            findings.append(finding)
    by_number = {finding.number: finding for finding in findings if finding}
    return list(by_number.values())


def _told_incident(
    data: ClusterData,
    incident: Incident | None,
    account: IncidentAccount | None,
    causes: Causes,
    findings: Sequence[Finding],
) -> ToldIncident | None:
    if incident and account:
        return ToldIncident(incident, account)
    return incident_behind(data, causes.fault.finding, findings) if causes.fault.finding else None


def _noted_links(incident: Incident, account: IncidentAccount, chain: Chain, causes: Causes) -> list[ChainLink]:
    """Return the links of `chain` that stand below the events: the change behind a past incident, and what made it last.

    Those whose findings stand above the events are left out.
    """
    changes = [] if incident.lasts else [link for link in chain.of_role(ChainRole.TRIGGER) if link.confidence]
    shown = {finding.number for finding in causes.findings}
    obstacles = prolonging_links(chain, account.course, lasts=incident.lasts)
    return [*changes, *(link for link in obstacles if link.claim is None or link.claim not in shown)]


def _notes(
    account: IncidentAccount,
    noted: Sequence[ChainLink],
    causes: Causes,
    warnings: Sequence[DataWarning],
    events: Sequence[AccountLink],
) -> tuple[tuple[str, str], ...]:
    """Return the `noted` links and, unless a warning or finding says so, how the replicas fared.

    A change that one of the `events` tells is left out.
    """
    course = account.course
    has_finding_on_replicas = any(finding.claim.scope.is_about_replicas for finding in causes.findings)
    if has_finding_on_replicas or data_at_risk.warns_of_lost_writes([*warnings]):
        course = course._replace(replication=())
    told = {*link.statement.facts for link in events}
    untold = [link for link in noted if link.role is not ChainRole.TRIGGER or told.isdisjoint(link.facts)]
    return recovery_notes(course, untold, events)
