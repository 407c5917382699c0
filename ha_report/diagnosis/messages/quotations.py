"""Selects the messages that a finding quotes, and those that a probe must account for."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.model.core import Source, has_name
from ha_report.cluster.time_order import TimeRange, untimed_first
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, TROUBLE_ONSET
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.cause import Cause, MessageOrigin, ProgramMessage
from ha_report.diagnosis.messages.deciding_line import has_given_up, leads_of
from ha_report.diagnosis.messages.outranked_warnings import outranked_warnings
from ha_report.diagnosis.messages.pasted_lines import pasted_lines
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.diagnosis.messages.service_endings import signal_cause
from ha_report.diagnosis.symptom_match import classify_message, error_class_symptom, symptom_in_messages
from ha_report.evidence.machine_messages import can_hinder_resource
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.nodes.ended_units import failed_unit_events
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.failure_wording import reported_reason
from ha_report.history.operations.folded_failures import result_lines
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, POSSIBLE
from ha_report.knowledge.model import FAULT, Symptom
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import LogLevel, bare_message, clause_of, is_mentioned
from ha_report.logs.reader.log_text import few_repeats
from ha_report.logs.reader.message import Shape

_GIVES_UP = lazy_compile(r"\b(?:PANIC|EMERG)\b|\[emerg\]|\bpanic: ")  # FATAL may end no more than one session
_MAX_LEADS = 5
_MAX_AGENT_LINES = 3


class Testimony(NamedTuple):
    """What the programs said about a trouble, beyond what its row or its rule already says."""

    reason: ProgramMessage | None  # the agent's exit reason
    headline: ProgramMessage | None  # the message that would add most to a title without a cause
    quoted: tuple[ProgramMessage, ...]  # best first
    to_explain: tuple[ProgramMessage, ...]  # a fault is confirmed only if it agrees with one of these


def testimony_of(data: ClusterData, trouble: Trouble, known: Cause) -> Testimony:
    """Return the messages of a trouble that matter, given the cause that its row or its rule offers."""
    reason = agent_reason(data, trouble)
    leads = _new_leads(data, trouble, known)
    quoted = _leads_to_quote(trouble, known, leads)
    headline = None
    if quoted and _adds_to_title(data, trouble, known, reason, quoted[0]):
        headline = quoted[0]
    is_settled = known.confidence == CERTAIN and known.basis.names_cause
    candidates = quoted if is_settled else (*quoted, *leads)
    to_explain = _lines_to_explain(known, reason, candidates)
    is_reason_quoted = known.symptom is None and reason and is_mentioned(reason.words, known.clause)
    if reason and is_reason_quoted and not signal_cause(data, trouble):
        quoted += _other_agent_errors(data, trouble, reason)
    return Testimony(reason, headline, quoted, to_explain)


def _new_leads(data: ClusterData, trouble: Trouble, known: Cause) -> list[ProgramMessage]:
    """Return the best leads, without the row's own message and the rule's evidence."""
    leads = [line for line in leads_of(data, trouble) if _concerns_trouble(data, trouble, line)]
    if signal_cause(data, trouble):  # the agent only missed the server that had been killed
        leads = [line for line in leads if line.origin is not MessageOrigin.AGENT]
    if known.symptom is None:
        leads = [line for line in leads if line.origin is MessageOrigin.AGENT or line.source not in known.sources]
    elif known.symptom.regex:
        leads = [line for line in leads if not known.symptom.pattern.search(line.words)]
    return leads[:_MAX_LEADS]


def _leads_to_quote(trouble: Trouble, known: Cause, leads: Sequence[ProgramMessage]) -> tuple[ProgramMessage, ...]:
    """Return the best lead if it adds to what is known.  If that was not fatal, add the service's most severe other one."""
    if not leads:
        return ()
    if known.symptom and not known.restates and not _adds_to_row(trouble, known, leads[0]):
        return ()
    lead, later = leads[0], [line for line in leads[1:] if line.origin is MessageOrigin.SERVICE]
    if lead.origin is MessageOrigin.SERVICE and lead.level is not LogLevel.FATAL and later:
        return lead, max(later, key=lambda line: (line.level, untimed_first(line), line.source or ()))
    return (lead,)


def _adds_to_row(trouble: Trouble, row: Cause, lead: ProgramMessage) -> bool:
    """Say whether a lead adds to a known message. If that proves the cause, only the service's own error does."""
    if lead.origin > MessageOrigin.AGENT or (row.message and is_mentioned(lead.words, row.message.words)):
        return False
    if row.symptom and row.symptom.error_class and row.message and row.message.origin is MessageOrigin.SERVICE:
        return False  # that is the deciding line, and the others follow from it
    is_vague = lead.clarity < Clarity.REASON and clarity(lead.words) < Clarity.EVENT
    if is_vague and symptom_in_messages(trouble.agent, [lead.words]):
        return False  # it matches a weaker row
    if row.confidence == CERTAIN and row.message and row.message.origin is MessageOrigin.SERVICE and row.message.logged:
        return False  # likewise if the service has stated the cause
    return row.confidence != CERTAIN or (is_service_reason(lead) and trouble.kind is TroubleKind.OPERATION)


def is_service_reason(line: ProgramMessage) -> bool:
    """Say whether the service itself gives a reason in a message."""
    return line.origin is MessageOrigin.SERVICE and line.clarity is Clarity.REASON


def _adds_to_title(
    data: ClusterData, trouble: Trouble, known: Cause, reason: ProgramMessage | None, lead: ProgramMessage
) -> bool:
    """Say whether a lead says more than the row or the rule."""
    if is_mentioned(lead.words, known.clause) or not _is_closely_related(trouble, lead):
        return False
    gives_reason = lead.origin <= MessageOrigin.AGENT and lead.clarity is Clarity.REASON
    is_final = gives_reason and trouble.timed_out and has_given_up(data, trouble)
    said = known.message
    is_own_error = said is not None and said.origin is MessageOrigin.SERVICE and said.speaker != "systemd"
    if trouble.failure and is_own_error and not known.restates:
        return False  # the service's other errors follow from the one that the row knows
    if known.symptom:
        return known.restates or is_final or _gives_other_reason(trouble, known.symptom, lead)
    if trouble.timed_out or trouble.failure is None:
        return is_final
    if known.basis.names_cause and is_address(trouble.failure):  # its rule has read the agent's words
        return False
    if reason is None:
        return lead.origin is not MessageOrigin.PASTE or known.confidence == POSSIBLE
    is_vague = clarity(reason.words) < Clarity.EVENT
    if lead.origin is MessageOrigin.AGENT:
        return is_mentioned(reason.words, known.clause) and (is_vague or is_mentioned(reason.words, lead.words))
    return gives_reason or is_vague


def _gives_other_reason(trouble: Trouble, symptom: Symptom, lead: ProgramMessage) -> bool:
    """Say whether a lead is the last word of a daemon or a service, beside a known message."""
    if symptom.programs:
        has_ended = symptom.down != FAULT and symptom.confidence == CAUSE_UNKNOWN
        return has_ended and lead.origin is MessageOrigin.SERVICE
    has_reason = is_service_reason(lead) and clarity(lead.words) >= Clarity.REASON
    has_ended_it = trouble.operation == "start" or (lead.level is LogLevel.FATAL and _GIVES_UP.search(lead.text))
    return bool(has_ended_it) and not trouble.timed_out and has_reason and symptom.confidence != CERTAIN


def _other_agent_errors(data: ClusterData, trouble: Trouble, reason: ProgramMessage) -> tuple[ProgramMessage, ...]:
    """Return the agent's last messages besides its exit reason."""
    lines = (line for line in messages_of(data, trouble) if line.origin is MessageOrigin.AGENT)
    lines = (line for line in lines if line.source not in outranked_warnings(data, trouble))
    errors = (line for line in lines if line.level > LogLevel.LOW and " " in line.words)
    return tuple(line for line in errors if not is_mentioned(line.words, reason.words))[-_MAX_AGENT_LINES:]


def _lines_to_explain(
    known: Cause, reason: ProgramMessage | None, leads: Sequence[ProgramMessage]
) -> tuple[ProgramMessage, ...]:
    """Return the lines that a fault must agree with.  A service's error of a known class excludes other classes."""
    first = known.message if known.symptom and not known.restates else reason
    own = (line for line in leads if line.origin <= MessageOrigin.AGENT)
    lines = tuple(dict.fromkeys(filter(None, (first, *leads[:1], *own))))
    if first and first.origin is MessageOrigin.SERVICE and error_class_symptom(first.words):
        errors = classify_message(first.words).errors
        return tuple(line for line in lines if classify_message(line.words).errors <= errors)
    return lines


def agent_reason(data: ClusterData, trouble: Trouble) -> ProgramMessage | None:
    """Return the exit reason of the agent, or else its best error."""
    if trouble.failure is None:
        return next((line for line in leads_of(data, trouble) if line.origin is MessageOrigin.AGENT), None)
    words = reported_reason(data, trouble.failure)
    return locate_message(data, trouble, words)._replace(words=words, origin=MessageOrigin.AGENT) if words else None


def _is_closely_related(trouble: Trouble, lead: ProgramMessage) -> bool:
    """Say whether a lead is related closely enough for a title.

    Over a long period, some program always logs an error.
    """
    if lead.origin is MessageOrigin.BYSTANDER:
        return trouble.operation in ("start", None) and not trouble.timed_out
    return lead.origin is not MessageOrigin.KERNEL or lead.clarity is Clarity.REASON


def _concerns_trouble(data: ClusterData, trouble: Trouble, line: ProgramMessage) -> bool:
    """Say whether a line concerns a trouble.

    The kernel's line must be on a subject that can hinder a resource, or name it.
    Another program's line must name something that the resource uses, if it is from a bundle or was logged long before.
    """
    if line.speaker == "kernel" and trouble.failure:
        return can_hinder_resource(line.words) or any(has_name(line.words, name) for name in trouble.speakers)
    if line.origin is not MessageOrigin.BYSTANDER or not (trouble.failure and line.source):
        return True
    if line.source.file not in data.collected:
        is_old = line.logged is not None and line.logged.shape in _earlier_shapes(data, trouble, line.speaker)
        if not is_old:
            return True
    values = (parameters_of(data, trouble.resource) or {}).values()
    names = (trouble.resource, *trouble.speakers, *(value for value in values if "/" in value or "." in value))
    return any(has_name(line.words, name) or line.speaker in name.split("/") for name in names)


@per_cluster
def _earlier_shapes(data: ClusterData, trouble: Trouble, program: str) -> set[Shape]:
    """Return the shapes of what `program` logged too early to be a first sign of `trouble`."""
    if trouble.period is None:
        return set()
    end_us, is_new = trouble.period.begin_us - TROUBLE_ONSET, few_repeats(1)
    earlier = TimeRange(end_us - CAUSE_TO_EFFECT, end_us)
    messages = evidence_on(data, trouble).logged(earlier, lambda text: program in text and is_new(text))
    return {message.shape for message in messages}


def locate_message(data: ClusterData, trouble: Trouble, message: str) -> ProgramMessage:
    """Locate a message among a trouble's lines, and return it with its source and program."""
    words = bare_message(clause_of(message))
    for event in trouble.reports:
        if is_mentioned(words, event.text):
            if trouble.agent and message == join_escaped_lines(event.text):
                words = bare_message(clause_of(agent_message(event)))
            if event.time_us is None and event in failed_unit_events(data):  # no file has the words of its text
                words = data.quotes.evidence(Source(event.file, event.line)).text.strip()
            origin = MessageOrigin.AGENT if trouble.agent or trouble.failure else MessageOrigin.SERVICE
            return ProgramMessage(Source(event.file, event.line), words, LogLevel.NONE, origin, event.program or "")
    for line in messages_of(data, trouble):
        if is_mentioned(words, line.text, line.words):
            return line if line.origin is MessageOrigin.SERVICE and trouble.failure else line._replace(words=words)
    results = result_lines(data, trouble.failure) if trouble.failure else ()
    source = next((Source(line.file, line.line) for line in results if is_mentioned(words, line.text)), None)
    if trouble.kind is TroubleKind.MESSAGE:
        source = next((line.source for line in pasted_lines(data) if is_mentioned(words, line.line.text)), None)
    return ProgramMessage(source, words, LogLevel.NONE, MessageOrigin.AGENT)
