"""Builds the answer on a subject."""

from collections.abc import Sequence

from ha_report.answer import data_at_risk, events
from ha_report.answer.alike_troubles import alike_troubles
from ha_report.answer.blocks import with_blocks
from ha_report.answer.double_promotions import double_promotion_warnings
from ha_report.answer.file_gaps import gaps_for
from ha_report.answer.headline import finding_on_fault, headline_of, related_troubles_of
from ha_report.answer.healthy_headline import has_logs, no_failure_headline
from ha_report.answer.lost_writes import led_by_lost_writes
from ha_report.answer.maintenance import maintenance_sentence
from ha_report.answer.other_news import with_other_news
from ha_report.answer.present_obstacle import led_by_obstacle, present_obstacle
from ha_report.answer.remaining_risks import remaining_risk_lines, spare_node_lines
from ha_report.answer.state_lines import state_lines_of
from ha_report.answer.subject import Choice, Subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.history.service_state_model import ServiceState
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.fault import explanatory_findings
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.their_findings import findings_by_number
from ha_report.results.finding import Finding
from ha_report.wording.times import time_formatter
from reports.incident_list.entry_texts import recovery_notes
from reports.summary.answer_data import Answer, Headline, RelatedTrouble, StateLine


def short_answer(data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState) -> Answer:
    """Return the state and the causes, which is all that a monitoring plugin prints."""
    return _with_most_urgent_first(data, choice, _causes_in_order(data, choice, findings, state))


def _causes_in_order(data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState) -> Answer:
    """Return the state, the first fault, and the troubles after it."""
    incident = choice.subject.incident
    headline = headline_of(data, choice.subject) or no_failure_headline(data, choice.considered, findings, state)
    related_troubles = tuple(related_troubles_of(data, choice.subject, headline.finding))
    answer = Answer(
        incident=incident.number if incident else None,
        state_lines=_state_lines(data, state, headline, choice),
        risk_lines=(*remaining_risk_lines(data, state, incident), *spare_node_lines(headline.finding)),
        headline=headline,
        related_troubles=related_troubles,
        other_troubles=_other_troubles(data, choice, headline, related_troubles),
    )
    return _with_earlier_obstacles(answer, choice)


def whole_answer(data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState) -> Answer:
    """Return the answer with its events and its plan.  `findings` are those of all incidents."""
    from ha_report.plan.planner import plan_of  # noqa: PLC0415 - a plugin needs no planner

    answer, subject = _causes_in_order(data, choice, findings, state), choice.subject
    is_excerpt = choice.has_old_failures or _has_unread_periods(data)
    answer = answer._replace(
        is_of_excerpt=is_excerpt,
        other_incidents=None if is_excerpt else _other_incidents_sentence(data, findings, answer),
        data_warnings=double_promotion_warnings(data),
        gaps=tuple(gaps_for(answer, subject.incident, findings)),
        alike=tuple(alike_troubles(answer)),
    )
    own, account, has_lost_writes = _findings_with_steps(answer, subject), None, False
    warnings = data_at_risk.warnings_for(data, subject.incident) if replicated_resources(data) else []
    if warnings:
        texts = (data_at_risk.text_beside(answer.headline.finding, warning) for warning in warnings)
        answer = answer._replace(data_warnings=(*answer.data_warnings, *texts))
        has_lost_writes = data_at_risk.warns_of_lost_writes(warnings)
    if subject.incident:
        account = account_of(data, subject.incident, subject.findings, course_of(data, subject.incident))
        covers_replicas = has_lost_writes or any(each.claim.scope.is_about_replicas for each in answer.findings)
        course = account.course._replace(replication=()) if covers_replicas else account.course
        main_events = events.events_of(data, account, answer.state_lines, answer.findings)
        main_events = events.with_lasting_stop(subject.incident, main_events)
        answer = answer._replace(events=main_events, notes=recovery_notes(course, main_events))
    elif unnoticed := events.unnoticed_events(data, answer.headline.finding):
        answer = answer._replace(events=unnoticed)
    elif answer.headline.severity != "error":
        answer = answer._replace(events=events.planned_events(data, answer.headline.finding))
    only = subject.down_resources if choice.is_chosen else None
    answer = answer._replace(plan=plan_of(data, account, own, answer.other_troubles, findings, only, warnings))
    answer = _with_most_urgent_first(data, choice, answer)
    answer = with_other_news(data, choice, with_blocks(data, choice, answer, state), state)
    return answer._replace(maintenance=maintenance_sentence(data, answer))


def _has_unread_periods(data: ClusterData) -> bool:
    return any(manifest.not_examined and manifest.not_examined.periods for manifest in data.manifests.values())


def _with_most_urgent_first(data: ClusterData, choice: Choice, answer: Answer) -> Answer:
    """Lead with what keeps a service down, or else with a loss of data."""
    return led_by_lost_writes(data, choice.subject.incident, led_by_obstacle(data, choice, answer))


def _state_lines(data: ClusterData, state: ServiceState, headline: Headline, choice: Choice) -> tuple[StateLine, ...]:
    incident = choice.subject.incident
    # Any failure would contradict the line that none was recorded, and a healthy headline says so itself.
    has_failures = bool(data.failed_operations or headline.finding or incident or headline.is_healthy)
    lines = state_lines_of(
        data,
        state,
        has_failures=has_failures,
        is_healthy=headline.is_healthy,
        is_sure=not _may_not_serve(data, headline.finding),
        has_logs=has_logs(data),
        headline_incident=incident,
        is_about_present=choice.is_about_present,
    )
    return *lines, *(StateLine("caveat", None, caveat) for caveat in data.caveats)


def _may_not_serve(data: ClusterData, finding: Finding | None) -> bool:
    """Say whether a service runs although it complains, or on the node where it has an error that is not over."""
    if finding is None:
        return False
    if finding.claim.at_end.is_live_warning:
        return True
    is_lasting_error = finding.severity == "error" and not finding.claim.over_us
    if finding.resource is None or not is_lasting_error:
        return False
    return finding.node in present_state(data).location(finding.resource).running


def _other_troubles(
    data: ClusterData, choice: Choice, headline: Headline, related_troubles: Sequence[RelatedTrouble]
) -> tuple[Finding, ...]:
    """Return the causes of the other troubles that go on.  If nothing is the headline, any finding may be the clue."""
    if choice.subject == Subject() and not headline.is_healthy:
        return tuple(each for each in choice.considered if not each.claim.is_about_future)
    own = {finding.number for finding in choice.subject.findings}
    causes = (finding for subject in choice.others for finding in _main_causes(data, subject))
    shown = {*headline.evidence, *(line for related in related_troubles for line in related.finding.evidence)}
    new = (finding for finding in causes if finding.number not in own and not _rests_on(finding, shown))
    new = (finding for finding in new if not _is_earlier_effect(finding, headline.finding))
    return tuple({finding.number: finding for finding in new}.values())


def _is_earlier_effect(finding: Finding, leading: Finding | None) -> bool:
    """Say whether a replica fell behind an earlier primary for the reason that the headline gives for the same node."""
    is_past_gap = finding.claim.scope.is_about_replicas and finding.resource is None
    if leading is None or not is_past_gap:
        return False
    return finding.symptom is not None and (finding.symptom, finding.node) == (leading.symptom, leading.node)


def _rests_on(finding: Finding, shown: set[Evidence]) -> bool:
    """Say whether a warning rests on a line that already proves the headline or what followed it."""
    has_nothing_to_do = finding.severity == "warning" and not finding.steps
    is_mere_warning = finding.claim.at_end.is_live_warning or has_nothing_to_do
    return is_mere_warning and not shown.isdisjoint(finding.evidence)


def _main_causes(data: ClusterData, subject: Subject) -> list[Finding]:
    """Return the findings of a subject that keep a service down, its obstacle first, or else the first that is not over."""
    fault = finding_on_fault(data, subject)
    findings = [*filter(None, [fault]), *(related.finding for related in related_troubles_of(data, subject, fault))]
    unresolved = [finding for finding in findings if finding.claim.over_us is None]
    obstacle = present_obstacle(data, Choice(subject))
    with_outages = (finding for finding in unresolved if finding.claim.outages)
    return sorted(with_outages, key=lambda finding: finding is not obstacle) or unresolved[:1]


def _with_earlier_obstacles(answer: Answer, choice: Choice) -> Answer:
    """Add the findings of earlier incidents without whose steps a service would stay down, as after a leftover ban."""
    incident, own = choice.subject.incident, [*choice.subject.findings, *answer.other_troubles]
    restored = {name for finding in own if finding.restores_service for name in finding.claim.outages}
    down = {fact.resource for outage in incident.outages for fact in outage.facts} if incident else set()
    for finding in (each for each in choice.considered if each.restores_service):
        is_off_topic = choice.is_chosen and down.isdisjoint(finding.claim.outages)
        if is_off_topic or restored.issuperset(finding.claim.outages):
            continue
        restored.update(finding.claim.outages)
        if down.isdisjoint(finding.claim.outages):
            answer = answer._replace(other_troubles=(*answer.other_troubles, finding))
        else:
            answer = answer._replace(
                related_troubles=(*answer.related_troubles, RelatedTrouble(Phrase("Also blocking"), finding))
            )
    return answer


def _findings_with_steps(answer: Answer, subject: Subject) -> list[Finding]:
    """Return the findings whose steps make the plan, the fault first."""
    headline = answer.headline
    related_troubles = (related.finding for related in answer.related_troubles)
    findings = headline.finding, headline.reminder, *related_troubles, *explanatory_findings(subject.findings)
    return list({finding.number: finding for finding in findings if finding}.values())


def _other_incidents_sentence(data: ClusterData, findings: Sequence[Finding], answer: Answer) -> str | None:
    """Return the headline of the only other incident, unless the answer has that."""
    others = [each for each in incidents_of(data) if each.number != answer.incident]
    if len(others) != 1 or others[0].lasts:  # the state lines have one that lasts
        return None
    if (time_us := others[0].begin.time_us) is None:
        return None
    number = others[0].number
    headline = headline_of(data, Subject(others[0], findings_by_number(data, findings).get(number, ())))
    told = {each.number for finding in answer.findings for each in (finding, *finding.claim.links.repeats)}
    if headline is None:
        return None
    if headline.finding and headline.finding.number in told:
        return None
    return Phrase(
        "Another incident, at {time}: {title} (--incident {number}).",
        time=time_formatter(data)(time_us),
        title=headline.sentence,
        number=str(number),
    )
