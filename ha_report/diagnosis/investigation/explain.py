"""Tests the hypotheses on a trouble, and chooses its cause.  Nothing else chooses one."""

from collections.abc import Sequence

from ha_report.diagnosis.investigation.deciding_line import has_given_up, leads_of
from ha_report.diagnosis.investigation.error_classes import class_row, classified, values_of
from ha_report.diagnosis.investigation.fault_hypotheses import fault_hypotheses
from ha_report.diagnosis.investigation.hypothesis import Basis, Explanation, Hypothesis
from ha_report.diagnosis.investigation.node_hypotheses import node_hypotheses
from ha_report.diagnosis.investigation.preceding_events import failure_before, job_before
from ha_report.diagnosis.investigation.program_messages import (
    MessageOrigin,
    ProgramMessage,
    statement_with,
    statements_of,
)
from ha_report.diagnosis.investigation.service_endings import EndedBy, service_end
from ha_report.diagnosis.investigation.symptom_hypotheses import row_hypotheses
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom, is_of_any_program, symptom_in_messages
from ha_report.diagnosis.investigation.symptom_search import row_for
from ha_report.incident.cluster_config.lookups import parameters_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import LogLevel, clause_of, is_general, is_mentioned
from ha_report.incident.model.core import has_name
from ha_report.incident.operations.failure_wording import exited_with, reported_reason
from ha_report.incident.results.finding import Aspect, Part
from ha_report.incident.troubles.model import Trouble, TroubleKind
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.knowledge.model import FAULT
from ha_report.translation import Phrase

_MOST_LEADS = 5  # that are tested, and in which the names of faulty things are looked for
_MOST_QUOTED = 3  # lines of an agent whose reason no row knows


def explain(
    incident: Incident,
    trouble: Trouble,
    of_rule: Hypothesis,
    found: FoundSymptom | None = None,
    nodes: str | None = None,
) -> Explanation:
    """Return the explanation of a trouble.

    A fault that a message names explains most, then a known message, then what the rule sees by itself.  `found` is
    the row by which the rule knows of the trouble, and `nodes` are all on which it happened.
    """
    found = found or row_for(incident, trouble)
    if of_episode := node_hypotheses(incident, trouble, has_row=found is not None):
        return Explanation(trouble, of_episode[0], (of_rule, *of_episode), fault=of_episode[0])
    of_rows = row_hypotheses(incident, trouble, found, nodes) if found else []
    confirmed = (each for each in of_rows[1:] if each.row)
    known = _as_sure_as_its_words(next(confirmed, of_rows[0]), found, of_rule) if found else None
    known = _with_end(incident, trouble, known) if known and _restates(known) else known
    stated = known or of_rule
    reason = _reason(incident, trouble)
    leads = _new_leads(incident, trouble, known, of_rule)
    quoted = _worth_quoting(trouble, stated, leads)
    said = _to_account_for(stated, reason, (*quoted, *leads) if stated.confidence != CERTAIN else quoted)
    faults = fault_hypotheses(incident, trouble, tuple(dict.fromkeys(line.words for line in said)))
    fault = _naming(faults[0], said) if faults and faults[0].confidence != POSSIBLE else None
    is_known = known is not None and not _restates(known)
    if fault and is_known and fault.only_locates and not fault.clause:
        fault = fault._replace(fix=())  # the row says what to do
    cause = fault if fault and fault.clause and not (fault.only_locates and is_known) else stated
    has_reason = any(line.clarity is Clarity.REASON and line.origin is MessageOrigin.SERVICE for line in quoted)
    is_open = fault is None and not is_known and not has_reason and stated.confidence != CERTAIN
    before = (_of_earlier(incident, trouble, of_rule.confidence) or job_before(incident, trouble)) if is_open else None
    if before and before.clause:
        cause = fault = before
    return Explanation(
        trouble,
        cause,
        (
            of_rule,
            *of_rows,
            *faults,
            *filter(None, [before]),
            *(Hypothesis(Basis.LEAD, POSSIBLE, line.words) for line in leads),
        ),
        known,
        fault,
        (
            *(other for other in faults if _is_worth_telling(other, fault, stated)),
            *([before] if before and before is not cause else ()),
            *(_of_other_programs(incident, trouble) if is_open and not quoted else ()),
        ),
        reason,
        (*quoted, *(() if known else _other_errors(incident, trouble, reason, of_rule))),
        None if cause is fault else _headline(incident, trouble, stated, found, reason, quoted),
    )


def _of_earlier(incident: Incident, trouble: Trouble, confidence: Confidence) -> Hypothesis | None:
    """Return the cause of the failure that led to this one: a service that is in trouble often cannot stop, either."""
    earlier = failure_before(incident, trouble)
    found = explain(incident, earlier, Hypothesis(Basis.RULE, POSSIBLE, "")) if earlier else None
    if found is None or found.cause.basis is Basis.RULE or found.cause.confidence == POSSIBLE or _restates(found.cause):
        return None
    cause = found.cause
    return cause._replace(
        basis=Basis.EARLIER,
        confidence=CAUSE_UNKNOWN if confidence == CAUSE_UNKNOWN else LIKELY,
        clause=Phrase("it had just failed its monitor, as {why}", why=cause.clause),
        said=cause.said or found.headline,
        row=None,
        longer_timeout_may_help=False,
    )


def _restates(hypothesis: Hypothesis) -> bool:
    return hypothesis.row is not None and hypothesis.row.restates and hypothesis.basis is Basis.ROW


def _is_of_device(found: FoundSymptom) -> bool:
    return found.symptom.agents[0].startswith("stonith:")


def _general_words(found: FoundSymptom | None) -> str | None:
    """Return the whole message of a row that matched only a text that any program writes."""
    match = found.symptom.search(found.message) if found and found.symptom.agents and not _is_of_device(found) else None
    return clause_of(found.message) if found and match and is_of_any_program(match) else None


def _as_sure_as_its_words(known: Hypothesis, found: FoundSymptom, of_rule: Hypothesis) -> Hypothesis:
    """Return the hypothesis of a row with the confidence that its message gives it."""
    if known.confidence == CERTAIN and _general_words(found):
        return known._replace(confidence=LIKELY)
    return (
        known._replace(confidence=of_rule.confidence)
        if known.longer_timeout_may_help and known.confidence != CERTAIN
        else known
    )


def _reason(incident: Incident, trouble: Trouble) -> ProgramMessage | None:
    if trouble.failure is None:
        return next((line for line in leads_of(incident, trouble) if line.origin is MessageOrigin.AGENT), None)
    words = reported_reason(incident, trouble.failure)
    return statement_with(incident, trouble, words)._replace(words=words, origin=MessageOrigin.AGENT) if words else None


def _new_leads(
    incident: Incident, trouble: Trouble, known: Hypothesis | None, of_rule: Hypothesis
) -> list[ProgramMessage]:
    """Return the best leads, without the message of the row and the lines on which the rule rests."""
    row = known.row if known and known.row and not (known.row.error_class and known.row.restates) else None
    leads = (line for line in leads_of(incident, trouble) if not (row and row.regex and row.pattern.search(line.words)))
    leads = (line for line in leads if _concerns(incident, trouble, line))
    return [line for line in leads if row or line.origin is MessageOrigin.AGENT or line.source not in of_rule.sources][
        :_MOST_LEADS
    ]


def _worth_quoting(trouble: Trouble, stated: Hypothesis, leads: Sequence[ProgramMessage]) -> tuple[ProgramMessage, ...]:
    """Return the best lead if it tells more than the hypothesis does; a service can survive its first error, so also its last."""
    if not leads or (stated.row and not _restates(stated) and not _adds_to_row(trouble, stated, leads[0])):
        return ()
    lead, later = leads[0], [line for line in leads[1:] if line.origin is MessageOrigin.SERVICE]
    if lead.origin is MessageOrigin.SERVICE and lead.level is not LogLevel.FATAL and later:
        return lead, max(later, key=lambda line: (line.level, line.time_us, line.source or ()))
    return (lead,)


def _other_errors(
    incident: Incident, trouble: Trouble, reason: ProgramMessage | None, of_rule: Hypothesis
) -> list[ProgramMessage]:
    """Return the last lines that an agent wrote besides its reason, if that reason is all that is known."""
    if reason is None or not is_mentioned(reason.words, of_rule.clause):
        return []
    lines = (
        line
        for line in statements_of(incident, trouble)
        if line.origin is MessageOrigin.AGENT and line.level > LogLevel.LOW
    )
    return [line for line in lines if " " in line.words and not is_mentioned(line.words, reason.words)][-_MOST_QUOTED:]


def _adds_to_row(trouble: Trouble, known: Hypothesis, lead: ProgramMessage) -> bool:
    """Say whether a lead is worth reading beside a row; beside a proved cause, only the service's own reason is."""
    if (known.said and is_mentioned(lead.words, known.said.words)) or lead.origin > MessageOrigin.AGENT:
        return False
    if known.row and known.row.error_class and known.said and known.said.origin is MessageOrigin.SERVICE:
        return False  # that is the deciding line, and the others follow from it
    is_vague = lead.clarity < Clarity.REASON and clarity(lead.words) < Clarity.EVENT
    if is_vague and symptom_in_messages(trouble.agent, [lead.words]):
        return False  # another row knows it, and lost against this one
    is_own_reason = lead.origin is MessageOrigin.SERVICE and lead.clarity is Clarity.REASON
    return known.confidence != CERTAIN or (is_own_reason and trouble.kind is TroubleKind.OPERATION)


def _headline(
    incident: Incident,
    trouble: Trouble,
    stated: Hypothesis,
    found: FoundSymptom | None,
    reason: ProgramMessage | None,
    quoted: Sequence[ProgramMessage],
) -> ProgramMessage | None:
    """Return the line that belongs in the title, if that names no reason yet."""
    if (
        quoted
        and not is_mentioned(quoted[0].words, stated.clause)
        and _needs(incident, trouble, stated, reason, quoted[0])
    ):
        return quoted[0]
    words = _general_words(found)
    is_told = (
        found and found.symptom.error_class and any(value in stated.clause for value in values_of(words or "").values())
    )
    is_news = words and not is_told and not is_general(words) and not is_mentioned(words, stated.clause)
    return ProgramMessage(None, words, LogLevel.NONE, MessageOrigin.PASTE) if words and is_news else None


def _needs(
    incident: Incident, trouble: Trouble, stated: Hypothesis, reason: ProgramMessage | None, lead: ProgramMessage
) -> bool:
    """Say whether the title of a hypothesis needs a lead."""
    if not _is_close(trouble, lead):
        return False
    is_own_reason = lead.origin <= MessageOrigin.AGENT and lead.clarity is Clarity.REASON
    is_final = is_own_reason and trouble.timed_out and has_given_up(incident, trouble)
    if stated.row:
        has_ended = bool(stated.row.programs) and stated.row.down != FAULT and stated.confidence == CAUSE_UNKNOWN
        is_last_word = has_ended and lead.origin is MessageOrigin.SERVICE
        return _restates(stated) or is_last_word or (is_final and stated.confidence != CERTAIN)
    if trouble.timed_out or trouble.failure is None:
        return is_final
    if reason is None:
        return lead.origin is not MessageOrigin.PASTE or stated.confidence == POSSIBLE
    if lead.origin is not MessageOrigin.AGENT:
        return is_own_reason or clarity(reason.words) < Clarity.EVENT
    is_only_reason = is_mentioned(reason.words, stated.clause) and not is_mentioned(lead.words, reason.words)
    return is_only_reason and (is_mentioned(reason.words, lead.words) or clarity(reason.words) < Clarity.EVENT)


def _is_close(trouble: Trouble, lead: ProgramMessage) -> bool:
    """Say whether a lead is close enough for a title: in a long time, some program always complains."""
    if lead.origin is MessageOrigin.BYSTANDER:
        return trouble.operation in ("start", None) and not trouble.timed_out
    return lead.origin is not MessageOrigin.KERNEL or lead.clarity is Clarity.REASON


def _concerns(incident: Incident, trouble: Trouble, line: ProgramMessage) -> bool:
    """Say whether a line is about a trouble.  In a bundle, that of another program must name something of the resource."""
    if line.origin is not MessageOrigin.BYSTANDER or not (
        trouble.failure and line.source and line.source.file in incident.gathered
    ):
        return True
    values = (parameters_of(incident, trouble.resource or "") or {}).values()
    things = (trouble.resource or "", *trouble.speakers, *(value for value in values if "/" in value or "." in value))
    return any(has_name(line.words, thing) or line.speaker in thing.split("/") for thing in things)


def _to_account_for(
    stated: Hypothesis, reason: ProgramMessage | None, leads: Sequence[ProgramMessage]
) -> list[ProgramMessage]:
    """Return the lines by which a fault can be the cause.  Beside an error of a known class, no other class counts."""
    first = stated.said if stated.row and not _restates(stated) else reason
    lines = [
        line for line in (first, *leads[:1], *(line for line in leads if line.origin <= MessageOrigin.AGENT)) if line
    ]
    if first and first.origin is MessageOrigin.SERVICE and class_row(first.words):
        errors = classified(first.words).errors
        return [line for line in lines if classified(line.words).errors <= errors]
    return lines


def _with_end(incident: Incident, trouble: Trouble, known: Hypothesis) -> Hypothesis:
    """Return the hypothesis of a row that only restates a failure, with how the service ended."""
    end = service_end(incident, trouble)
    if end is None or end.by is not EndedBy.ERROR:
        return known
    sources = (*known.sources, *filter(None, [end.source]))
    return known._replace(clause=exited_with(end.status), cause="", sources=sources)


def _naming(fault: Hypothesis, lines: Sequence[ProgramMessage]) -> Hypothesis:
    """Return a fault with the first line that names the faulty thing."""
    names = fault.thing or "", (fault.thing or "").rpartition("/")[2]
    return fault._replace(said=next((line for name in names for line in lines if name in line.words), None))


def _is_worth_telling(other: Hypothesis, fault: Hypothesis | None, stated: Hypothesis) -> bool:
    """Say whether a fault besides the cause is worth a sentence: the table of differences has all of them."""
    if fault and (other.key == fault.key or (other.only_locates and not other.clause)):
        return False
    if fault is None:
        return stated.confidence != CERTAIN
    differs = any(part.aspect is Aspect.DIFFERS for part in other.parts)
    return other.confidence == CERTAIN or (fault.confidence != CERTAIN and differs)


def _of_other_programs(incident: Incident, trouble: Trouble) -> list[Hypothesis]:
    """Return the best error of another program as a coincidence: it may be the service under an unknown name."""
    line = next((line for line in leads_of(incident, trouble) if not _concerns(incident, trouble, line)), None)
    if line is None or service_end(incident, trouble):
        return []
    sentence = Phrase(
        "This message from {writer} may also be relevant: {words}.", writer=line.speaker, words=line.words
    )
    return [
        Hypothesis(
            Basis.COINCIDENCE, POSSIBLE, "", parts=(Part(Aspect.OPEN, sentence, quotes(incident, [line.source])),)
        )
    ]
