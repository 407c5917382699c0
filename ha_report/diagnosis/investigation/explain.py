"""Tests the hypotheses for a trouble and chooses its cause. No other module makes this choice."""

from collections.abc import Sequence

from ha_report.diagnosis.investigation.deciding_line import has_given_up, leads_of
from ha_report.diagnosis.investigation.error_classes import classify_message, error_class_symptom, placeholder_values_in
from ha_report.diagnosis.investigation.fault_hypotheses import fault_hypotheses
from ha_report.diagnosis.investigation.hypothesis import CauseKind, Explanation, Hypothesis
from ha_report.diagnosis.investigation.node_hypotheses import node_hypotheses
from ha_report.diagnosis.investigation.preceding_events import failure_before, preceding_job_hypothesis
from ha_report.diagnosis.investigation.program_messages import (
    MessageOrigin,
    ProgramMessage,
    locate_message,
    messages_of,
)
from ha_report.diagnosis.investigation.service_endings import EndedBy, service_end
from ha_report.diagnosis.investigation.symptom_hypotheses import symptom_hypotheses
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom, is_generic_match, symptom_in_messages
from ha_report.diagnosis.investigation.symptom_search import symptom_for
from ha_report.incident.cluster_config.lookups import parameters_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import LogLevel, clause_of, is_generic_error, is_mentioned
from ha_report.incident.model.core import has_name
from ha_report.incident.operations.failure_wording import exit_status_clause, reported_reason
from ha_report.incident.results.finding import Aspect, Part
from ha_report.incident.troubles.model import Trouble, TroubleKind
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.knowledge.model import FAULT
from ha_report.translation import Phrase

_MAX_LEADS = 5  # leads that are tested and searched for faulty objects
_MAX_QUOTED = 3  # agent lines quoted if no symptom matches


def explain(
    incident: Incident,
    trouble: Trouble,
    rule_hypothesis: Hypothesis,
    symptom_match: FoundSymptom | None = None,
    nodes: str | None = None,
) -> Explanation:
    """Return the explanation of a trouble.

    A fault that a message names takes precedence, then a known symptom, then the rule's own hypothesis. `symptom_match` is the
    symptom that triggered the rule, and `nodes` lists all nodes on which the trouble occurred.
    """
    symptom_match = symptom_match or symptom_for(incident, trouble)
    if node_causes := node_hypotheses(incident, trouble, has_symptom=symptom_match is not None):
        return Explanation(trouble, node_causes[0], (rule_hypothesis, *node_causes), fault=node_causes[0])
    symptom_causes = symptom_hypotheses(incident, trouble, symptom_match, nodes) if symptom_match else []
    confirmed = (candidate for candidate in symptom_causes[1:] if candidate.symptom)
    symptom_cause = (
        _with_adjusted_confidence(next(confirmed, symptom_causes[0]), symptom_match, rule_hypothesis)
        if symptom_match
        else None
    )
    symptom_cause = (
        _with_exit_status(incident, trouble, symptom_cause)
        if symptom_cause and _only_restates_failure(symptom_cause)
        else symptom_cause
    )
    baseline = symptom_cause or rule_hypothesis
    reason = _agent_reason(incident, trouble)
    leads = _new_leads(incident, trouble, symptom_cause, rule_hypothesis)
    quoted = _leads_to_quote(trouble, baseline, leads)
    messages = _lines_to_explain(baseline, reason, (*quoted, *leads) if baseline.confidence != CERTAIN else quoted)
    faults = fault_hypotheses(incident, trouble, tuple(dict.fromkeys(line.words for line in messages)))
    fault = _with_naming_line(faults[0], messages) if faults and faults[0].confidence != POSSIBLE else None
    has_symptom_cause = symptom_cause is not None and not _only_restates_failure(symptom_cause)
    if fault and has_symptom_cause and fault.only_locates and not fault.clause:
        fault = fault._replace(fix=())  # the symptom says what to do
    cause = fault if fault and fault.clause and not (fault.only_locates and has_symptom_cause) else baseline
    has_reason = any(line.clarity is Clarity.REASON and line.origin is MessageOrigin.SERVICE for line in quoted)
    is_unexplained = fault is None and not has_symptom_cause and not has_reason and baseline.confidence != CERTAIN
    preceding = (
        (
            _earlier_failure_cause(incident, trouble, rule_hypothesis.confidence)
            or preceding_job_hypothesis(incident, trouble)
        )
        if is_unexplained
        else None
    )
    if preceding and preceding.clause:
        cause = fault = preceding
    return Explanation(
        trouble,
        cause,
        (
            rule_hypothesis,
            *symptom_causes,
            *faults,
            *filter(None, [preceding]),
            *(Hypothesis(CauseKind.LEAD, POSSIBLE, line.words) for line in leads),
        ),
        symptom_cause,
        fault,
        (
            *(other for other in faults if _is_worth_reporting(other, fault, baseline)),
            *([preceding] if preceding and preceding is not cause else ()),
            *(_coincident_errors(incident, trouble) if is_unexplained and not quoted else ()),
        ),
        reason,
        (*quoted, *(() if symptom_cause else _other_errors(incident, trouble, reason, rule_hypothesis))),
        None if cause is fault else _line_for_title(incident, trouble, baseline, symptom_match, reason, quoted),
    )


def _earlier_failure_cause(incident: Incident, trouble: Trouble, confidence: Confidence) -> Hypothesis | None:
    """Return the cause of the failure that led to this one: a service that is in trouble often cannot stop, either."""
    earlier = failure_before(incident, trouble)
    explanation = explain(incident, earlier, Hypothesis(CauseKind.RULE, POSSIBLE, "")) if earlier else None
    if (
        explanation is None
        or explanation.cause.basis is CauseKind.RULE
        or explanation.cause.confidence == POSSIBLE
        or _only_restates_failure(explanation.cause)
    ):
        return None
    cause = explanation.cause
    return cause._replace(
        basis=CauseKind.EARLIER,
        confidence=CAUSE_UNKNOWN if confidence == CAUSE_UNKNOWN else LIKELY,
        clause=Phrase("it had just failed its monitor, as {why}", why=cause.clause),
        message=cause.message or explanation.headline,
        symptom=None,
        longer_timeout_may_help=False,
    )


def _only_restates_failure(hypothesis: Hypothesis) -> bool:
    return hypothesis.symptom is not None and hypothesis.symptom.restates and hypothesis.basis is CauseKind.SYMPTOM


def _is_fence_symptom(symptom_match: FoundSymptom) -> bool:
    return symptom_match.symptom.agents[0].startswith("stonith:")


def _generic_message(symptom_match: FoundSymptom | None) -> str | None:
    """Return the full message if a symptom matched only generic text that any program might write."""
    match = (
        symptom_match.symptom.search(symptom_match.message)
        if symptom_match and symptom_match.symptom.agents and not _is_fence_symptom(symptom_match)
        else None
    )
    return clause_of(symptom_match.message) if symptom_match and match and is_generic_match(match) else None


def _with_adjusted_confidence(
    symptom_cause: Hypothesis, symptom_match: FoundSymptom, rule_hypothesis: Hypothesis
) -> Hypothesis:
    """Adjust a symptom's confidence for a generic message or a timeout."""
    if symptom_cause.confidence == CERTAIN and _generic_message(symptom_match):
        return symptom_cause._replace(confidence=LIKELY)
    return (
        symptom_cause._replace(confidence=rule_hypothesis.confidence)
        if symptom_cause.longer_timeout_may_help and symptom_cause.confidence != CERTAIN
        else symptom_cause
    )


def _agent_reason(incident: Incident, trouble: Trouble) -> ProgramMessage | None:
    if trouble.failure is None:
        return next((line for line in leads_of(incident, trouble) if line.origin is MessageOrigin.AGENT), None)
    words = reported_reason(incident, trouble.failure)
    return locate_message(incident, trouble, words)._replace(words=words, origin=MessageOrigin.AGENT) if words else None


def _new_leads(
    incident: Incident, trouble: Trouble, symptom_cause: Hypothesis | None, rule_hypothesis: Hypothesis
) -> list[ProgramMessage]:
    """Return the best leads, excluding the symptom's own message and the rule's evidence."""
    symptom = (
        symptom_cause.symptom
        if symptom_cause
        and symptom_cause.symptom
        and not (symptom_cause.symptom.error_class and symptom_cause.symptom.restates)
        else None
    )
    leads = (
        line
        for line in leads_of(incident, trouble)
        if not (symptom and symptom.regex and symptom.pattern.search(line.words))
    )
    leads = (line for line in leads if _concerns_trouble(incident, trouble, line))
    return [
        line
        for line in leads
        if symptom or line.origin is MessageOrigin.AGENT or line.source not in rule_hypothesis.sources
    ][:_MAX_LEADS]


def _leads_to_quote(
    trouble: Trouble, baseline: Hypothesis, leads: Sequence[ProgramMessage]
) -> tuple[ProgramMessage, ...]:
    """Return the best lead if it adds to the hypothesis.

    If that error was not fatal, add the service's most severe other one.
    """
    if not leads or (
        baseline.symptom
        and not _only_restates_failure(baseline)
        and not _has_new_information(trouble, baseline, leads[0])
    ):
        return ()
    lead, later = leads[0], [line for line in leads[1:] if line.origin is MessageOrigin.SERVICE]
    if lead.origin is MessageOrigin.SERVICE and lead.level is not LogLevel.FATAL and later:
        return lead, max(later, key=lambda line: (line.level, line.time_us, line.source or ()))
    return (lead,)


def _other_errors(
    incident: Incident, trouble: Trouble, reason: ProgramMessage | None, rule_hypothesis: Hypothesis
) -> list[ProgramMessage]:
    """Return the agent's last other messages, if only its exit reason is known."""
    if reason is None or not is_mentioned(reason.words, rule_hypothesis.clause):
        return []
    lines = (
        line
        for line in messages_of(incident, trouble)
        if line.origin is MessageOrigin.AGENT and line.level > LogLevel.LOW
    )
    return [line for line in lines if " " in line.words and not is_mentioned(line.words, reason.words)][-_MAX_QUOTED:]


def _has_new_information(trouble: Trouble, symptom_cause: Hypothesis, lead: ProgramMessage) -> bool:
    """Say whether a lead adds information to a symptom. If the cause is proved, only the service's own error does."""
    if (
        symptom_cause.message and is_mentioned(lead.words, symptom_cause.message.words)
    ) or lead.origin > MessageOrigin.AGENT:
        return False
    if (
        symptom_cause.symptom
        and symptom_cause.symptom.error_class
        and symptom_cause.message
        and symptom_cause.message.origin is MessageOrigin.SERVICE
    ):
        return False  # that is the deciding line, and the others follow from it
    is_vague = lead.clarity < Clarity.REASON and clarity(lead.words) < Clarity.EVENT
    if is_vague and symptom_in_messages(trouble.agent, [lead.words]):
        return False  # it matches a weaker symptom
    is_service_error = lead.origin is MessageOrigin.SERVICE and lead.clarity is Clarity.REASON
    return symptom_cause.confidence != CERTAIN or (is_service_error and trouble.kind is TroubleKind.OPERATION)


def _line_for_title(
    incident: Incident,
    trouble: Trouble,
    baseline: Hypothesis,
    symptom_match: FoundSymptom | None,
    reason: ProgramMessage | None,
    quoted: Sequence[ProgramMessage],
) -> ProgramMessage | None:
    """Return the line to quote in a title that does not give a reason yet."""
    if (
        quoted
        and not is_mentioned(quoted[0].words, baseline.clause)
        and _title_needs_lead(incident, trouble, baseline, reason, quoted[0])
    ):
        return quoted[0]
    words = _generic_message(symptom_match)
    is_in_title = (
        symptom_match
        and symptom_match.symptom.error_class
        and any(value in baseline.clause for value in placeholder_values_in(words or "").values())
    )
    is_new = words and not is_in_title and not is_generic_error(words) and not is_mentioned(words, baseline.clause)
    return ProgramMessage(None, words, LogLevel.NONE, MessageOrigin.PASTE) if words and is_new else None


def _title_needs_lead(
    incident: Incident, trouble: Trouble, baseline: Hypothesis, reason: ProgramMessage | None, lead: ProgramMessage
) -> bool:
    """Say whether the title of a hypothesis needs a lead."""
    if not _is_closely_related(trouble, lead):
        return False
    is_service_error = lead.origin <= MessageOrigin.AGENT and lead.clarity is Clarity.REASON
    is_final = is_service_error and trouble.timed_out and has_given_up(incident, trouble)
    if baseline.symptom:
        has_ended = (
            bool(baseline.symptom.programs) and baseline.symptom.down != FAULT and baseline.confidence == CAUSE_UNKNOWN
        )
        is_exit_message = has_ended and lead.origin is MessageOrigin.SERVICE
        return _only_restates_failure(baseline) or is_exit_message or (is_final and baseline.confidence != CERTAIN)
    if trouble.timed_out or trouble.failure is None:
        return is_final
    if reason is None:
        return lead.origin is not MessageOrigin.PASTE or baseline.confidence == POSSIBLE
    if lead.origin is not MessageOrigin.AGENT:
        return is_service_error or clarity(reason.words) < Clarity.EVENT
    is_only_reason = is_mentioned(reason.words, baseline.clause) and not is_mentioned(lead.words, reason.words)
    return is_only_reason and (is_mentioned(reason.words, lead.words) or clarity(reason.words) < Clarity.EVENT)


def _is_closely_related(trouble: Trouble, lead: ProgramMessage) -> bool:
    """Say whether a lead is related closely enough for a title.

    Over a long period, some program always logs an error.
    """
    if lead.origin is MessageOrigin.BYSTANDER:
        return trouble.operation in ("start", None) and not trouble.timed_out
    return lead.origin is not MessageOrigin.KERNEL or lead.clarity is Clarity.REASON


def _concerns_trouble(incident: Incident, trouble: Trouble, line: ProgramMessage) -> bool:
    """Say whether a line concerns a trouble.

    In a bundle, another program's line must name something that the resource uses.
    """
    if line.origin is not MessageOrigin.BYSTANDER or not (
        trouble.failure and line.source and line.source.file in incident.gathered
    ):
        return True
    values = (parameters_of(incident, trouble.resource or "") or {}).values()
    names = (trouble.resource or "", *trouble.speakers, *(value for value in values if "/" in value or "." in value))
    return any(has_name(line.words, name) or line.speaker in name.split("/") for name in names)


def _lines_to_explain(
    baseline: Hypothesis, reason: ProgramMessage | None, leads: Sequence[ProgramMessage]
) -> list[ProgramMessage]:
    """Return the lines that a fault must explain to be the cause.

    A service error of a known class excludes other classes.
    """
    first = baseline.message if baseline.symptom and not _only_restates_failure(baseline) else reason
    lines = [
        line for line in (first, *leads[:1], *(line for line in leads if line.origin <= MessageOrigin.AGENT)) if line
    ]
    if first and first.origin is MessageOrigin.SERVICE and error_class_symptom(first.words):
        errors = classify_message(first.words).errors
        return [line for line in lines if classify_message(line.words).errors <= errors]
    return lines


def _with_exit_status(incident: Incident, trouble: Trouble, symptom_cause: Hypothesis) -> Hypothesis:
    """Add the service's exit status to a symptom that only restates the failure."""
    end = service_end(incident, trouble)
    if end is None or end.by is not EndedBy.ERROR:
        return symptom_cause
    sources = (*symptom_cause.sources, *filter(None, [end.source]))
    return symptom_cause._replace(clause=exit_status_clause(end.status), cause="", sources=sources)


def _with_naming_line(fault: Hypothesis, lines: Sequence[ProgramMessage]) -> Hypothesis:
    """Attach to a fault the first line that names the faulty object."""
    names = fault.culprit or "", (fault.culprit or "").rpartition("/")[2]
    return fault._replace(message=next((line for name in names for line in lines if name in line.words), None))


def _is_worth_reporting(other: Hypothesis, fault: Hypothesis | None, baseline: Hypothesis) -> bool:
    """Say whether a secondary fault deserves a sentence. The table of differences lists them all anyway."""
    if fault and (other.key == fault.key or (other.only_locates and not other.clause)):
        return False
    if fault is None:
        return baseline.confidence != CERTAIN
    differs = any(part.aspect is Aspect.DIFFERS for part in other.parts)
    return other.confidence == CERTAIN or (fault.confidence != CERTAIN and differs)


def _coincident_errors(incident: Incident, trouble: Trouble) -> list[Hypothesis]:
    """Return the best error of another program as a coincidence: it may be the service under an unknown name."""
    line = next((line for line in leads_of(incident, trouble) if not _concerns_trouble(incident, trouble, line)), None)
    if line is None or service_end(incident, trouble):
        return []
    sentence = Phrase(
        "This message from {writer} may also be relevant: {words}.", writer=line.speaker, words=line.words
    )
    return [
        Hypothesis(
            CauseKind.COINCIDENCE, POSSIBLE, "", parts=(Part(Aspect.OPEN, sentence, quotes(incident, [line.source])),)
        )
    ]
