"""Finds the symptom that matches one of a trouble's messages. Symptoms are defined in `ha_report/knowledge/data/`."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.agent_tables import TABLES
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.cause import MessageOrigin, ProgramMessage
from ha_report.diagnosis.messages.deciding_line import (
    deciding_line,
    irrelevant_messages,
    only_finds_service_down,
    stated_wait,
)
from ha_report.diagnosis.messages.outranked_warnings import outranked_warnings
from ha_report.diagnosis.messages.pasted_lines import PastedLine, unresolved_lines
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.diagnosis.messages.replica_symptoms import is_about_its_standby, replica_symptom
from ha_report.diagnosis.messages.service_endings import signal_cause, was_ended_from_outside
from ha_report.diagnosis.symptom_match import (
    FoundSymptom,
    classify_message,
    has_usable_values,
    names_other_unit,
    searchable_text,
    symptom_in_messages,
    values_in,
)
from ha_report.evidence.stated_waits import says_it_waits
from ha_report.evidence.statements import is_clients_complaint
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.nodes.fence_agent_messages import fence_agent_text
from ha_report.history.operations.failure_wording import reported_reason
from ha_report.history.operations.model import Failure
from ha_report.knowledge.base import active_site
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.knowledge.model import BREADTH_ALL_AGENTS, BREADTH_ONE_AGENT, CLUSTER_DAEMONS, Symptom
from ha_report.logs.lines.message_form import LogLevel, without_varying_numbers
from ha_report.logs.lines.named_things import Error
from ha_report.logs.lines.timestamps import stamp_of
from ha_report.logs.reader.message import text_and_level

_LONG_MATCH = 30  # characters
_ANY_AGENT = "ocf:any:any"  # matches only the symptoms for all agents
_STEM = lazy_compile(r"[A-Z]{3,}(?=[A-Z][a-z]|[-_\d])|[a-z]{3,}(?=server)|[A-Za-z]+\d*")
_LESS_RELIABLE_KINDS = ("agent-warning", "agent-output")  # than the errors of an agent, in this order
# fencing.py of fence-agents ends with these, whatever kept it from reading or changing the power state.
_FENCE_AGENT_GIVES_UP = lazy_compile("Unable to obtain correct plug status|Timed out waiting to power")
_FIRST_LINES = 10  # of an agent; a waiting one repeats itself


def symptom_of_failure(data: ClusterData, failure: Failure) -> FoundSymptom | None:
    """Return the symptom that matches a message of a failed operation."""
    return symptom_for(data, from_failures.trouble_of_failure(data, failure))


@per_cluster
def symptom_for(data: ClusterData, trouble: Trouble) -> FoundSymptom | None:
    """Return the most direct symptom that names a cause, or else the first that only restates the failure.

    An agent that timed out has logged why it was waiting. That explains the timeout only if the symptom says so.
    """
    if trouble.agent is None and trouble.failure is None:
        return None
    symptom_match = _first_with_cause(_agent_symptoms(data, trouble))
    if own := _site_program_symptom(data, trouble, symptom_match):
        return own
    if stated := _stated_by_replicas(data, trouble, symptom_match) or _wait_symptom(data, trouble):
        return stated
    if symptom_match is None or symptom_match.symptom.restates or trouble.timed_out:
        symptom_match = _first_with_cause(filter(None, (_service_symptom(data, trouble), symptom_match)), symptom_match)
    elif (
        _is_client_error(trouble, symptom_match)
        and (service_symptom := _service_symptom(data, trouble))
        and _is_more_specific(trouble, service_symptom)
    ):
        symptom_match = service_symptom
    elif _is_client_error(trouble, symptom_match) and not _was_login_rejected(trouble) and signal_cause(data, trouble):
        return None  # the agent only missed a server that had been killed
    if symptom_match and symptom_match.symptom.waits and symptom_match.confidence == CAUSE_UNKNOWN:
        symptom_match = _reason_for_no_answer(data, trouble) or symptom_match
    lacks_reason = symptom_match.symptom.restates if symptom_match else _is_agent_silent(data, trouble)
    if lacks_reason:
        symptom_match = _pasted_symptom(data, trouble) or symptom_match
    if symptom_match is None or symptom_match.symptom.waits or symptom_match.is_from_service or not trouble.timed_out:
        return symptom_match
    return None


def _site_program_symptom(data: ClusterData, trouble: Trouble, of_agent: FoundSymptom | None) -> FoundSymptom | None:
    """Return the site's symptom for the program that wrote the deciding line, unless the agent already names a cause."""
    rows = [row for row in active_site().symptoms if row.programs]
    if not rows or (of_agent and not of_agent.symptom.restates) or (line := deciding_line(data, trouble)) is None:
        return None
    message = searchable_text(data.fields_of(line.text).message)
    for row in rows:
        if line.speaker in row.programs and (match := row.search(message)) and has_usable_values(row, match):
            return FoundSymptom(row, values_in(match), agent_known=True, message=message, is_from_service=True)
    return None


def _reason_for_no_answer(data: ClusterData, trouble: Trouble) -> FoundSymptom | None:
    """Return the row in which a service says why its agent waited in vain."""
    found = _service_symptom(data, trouble) or _pasted_symptom(data, trouble)
    if found is None or found.symptom.restates or found.symptom.confidence == CAUSE_UNKNOWN:
        return None
    return found if found.symptom.waits and found.symptom.breadth == BREADTH_ONE_AGENT else None


def _stated_by_replicas(data: ClusterData, trouble: Trouble, of_agent: FoundSymptom | None) -> FoundSymptom | None:
    """Return the cause that the servers of a replicated service state, unless its agent already names one."""
    if trouble.resource not in replicated_resources(data) or was_ended_from_outside(data, trouble):
        return None
    if of_agent and (of_agent.confidence == CERTAIN or of_agent.symptom.is_site_specific):
        return None
    return replica_symptom(data, trouble)


def _wait_symptom(data: ClusterData, trouble: Trouble) -> FoundSymptom | None:
    """Return the row for what the service says it was waiting for."""
    if (wait := stated_wait(data, trouble)) is None:
        return None
    agents = dict.fromkeys((trouble.agent, trouble.agent_type or None))
    matches = (_match_messages(trouble, agent, [wait.words], trouble.operation, trouble.rc) for agent in agents)
    found = _first_with_cause(filter(None, matches))
    return found._replace(is_from_service=True, logged=wait.logged) if found and found.symptom.waits else None


def _first_with_cause(matches: Iterable[FoundSymptom], otherwise: FoundSymptom | None = None) -> FoundSymptom | None:
    """Return the first match that names a cause. Fall back to `otherwise`, and then to the first match."""
    for symptom_match in matches:
        if not symptom_match.symptom.restates:
            return symptom_match
        otherwise = otherwise or symptom_match
    return otherwise


def _agent_symptoms(data: ClusterData, trouble: Trouble) -> Iterator[FoundSymptom]:
    """Yield the symptom for the exit reasons and the agent's errors, then including its warnings, then its output."""
    texts = [*trouble.reasons]
    outranked = outranked_warnings(data, trouble)
    reports = [event for event in trouble.reports if Source(event.file, event.line) not in outranked]
    errors = [event for event in reports if event.kind not in _LESS_RELIABLE_KINDS]
    for events in (
        errors,
        *([event for event in reports if event.kind == kind] for kind in _LESS_RELIABLE_KINDS),
    ):
        texts += [text for event in events for text in (fence_agent_text(event), event.text)]
        if trouble.kind is TroubleKind.FENCING:
            texts.sort(key=len, reverse=True)  # the fencer cuts what it passes on, and a longer text has more names
            yield from _reason_for_giving_up(trouble, texts)
        if symptom_match := _match_messages(trouble, trouble.agent, texts, trouble.operation, trouble.rc):
            yield symptom_match
    is_operation_assumed = trouble.failure is not None and not trouble.failure.knows_operation
    if is_operation_assumed and (symptom_match := _match_messages(trouble, trouble.agent, texts, "stop", trouble.rc)):
        yield symptom_match


def _reason_for_giving_up(trouble: Trouble, texts: Sequence[str]) -> Iterator[FoundSymptom]:
    """Yield the symptom for what a fence agent logged besides its closing words, if that can name a cause."""
    reasons = [text for text in texts if not _FENCE_AGENT_GIVES_UP.search(text)]
    found = _match_messages(trouble, trouble.agent, reasons, trouble.operation, trouble.rc)
    if found and (clarity(found.message) >= Clarity.EVENT or found.symptom.candidates):
        yield found


def _match_messages(
    trouble: Trouble, agent: str | None, texts: Sequence[str], operation: str | None = None, rc: int | None = None
) -> FoundSymptom | None:
    """Return the agent's symptom that matches the messages, skipping messages about other systemd units."""
    while symptom_match := symptom_in_messages(agent, texts, operation, rc, trouble.resource):
        symptom = symptom_match.symptom
        if not _does_not_apply(trouble, symptom, symptom_match.message):
            break
        texts = [text for text in texts if not _does_not_apply(trouble, symptom, searchable_text(text))]
    return symptom_match


def _does_not_apply(trouble: Trouble, symptom: Symptom, message: str) -> bool:
    match = symptom.search(message)
    return match is not None and (
        names_other_unit(symptom, match, trouble.agent) or _is_about_parameter(trouble, symptom)
    )


def _service_symptom(data: ClusterData, trouble: Trouble) -> FoundSymptom | None:
    """Return the symptom for the service's own messages, in the system log or its own log.

    If the agent timed out waiting for the service, such a message shows that more time would not have helped.
    """
    lines = [line for line in messages_of(data, trouble) if line.origin is MessageOrigin.SERVICE]
    lines = [line for line in lines if line.level >= LogLevel.ERROR or not says_it_waits(line.words)]  # it may be over
    if any(line.level is LogLevel.FATAL and line.clarity is Clarity.REASON for line in lines):
        lines = [line for line in lines if not is_clients_complaint(line.words)]
    if was_ended_from_outside(data, trouble):
        lines = [line for line in lines if line.speaker == "systemd"]
    if _symptom_in_lines(data, trouble, lines) is None:
        return None
    unrelated = irrelevant_messages(data, trouble)
    lines = [line for line in lines if without_varying_numbers(line.words) not in unrelated]
    lines = [line for line in lines if not is_about_its_standby(data, trouble, line)]
    symptom_match = _symptom_in_lines(data, trouble, lines)
    if symptom_match is None or symptom_match.symptom.breadth != BREADTH_ALL_AGENTS:
        return symptom_match
    # Generic error texts count only in the deciding line.
    deciding = deciding_line(data, trouble)
    deciding_lines = []
    if deciding and without_varying_numbers(deciding.words) not in unrelated:
        deciding_lines = [deciding._replace(text=deciding.words), deciding]
    systemd_lines = [line for line in lines if line.speaker == "systemd"]
    return _first_with_cause(
        filter(None, (_symptom_in_lines(data, trouble, group) for group in (deciding_lines, systemd_lines)))
    )


def _is_client_error(trouble: Trouble, symptom_match: FoundSymptom) -> bool:
    """Say whether the agent only reports, as a client, that its service did not respond or rejected the login."""
    is_turned_away = any(is_clients_complaint(event.text) for event in trouble.reports[:_FIRST_LINES])
    is_down = symptom_match.confidence != CERTAIN and (is_turned_away or only_finds_service_down(symptom_match.message))
    return not symptom_match.symptom.is_site_specific and (is_down or _was_login_rejected(trouble))


def _was_login_rejected(trouble: Trouble) -> bool:
    texts = (*trouble.reasons, *(event.text for event in trouble.reports[:_FIRST_LINES]))
    return any(Error.LOGIN in classify_message(text).errors for text in texts)


def _is_more_specific(trouble: Trouble, service_symptom: FoundSymptom) -> bool:
    """Say whether the service names a cause that its agent's message does not."""
    if _was_login_rejected(trouble):
        variants = (candidate for candidate in service_symptom.symptom.candidates if candidate.words)
        return service_symptom.symptom.error_class == Error.LOGIN.value and any(
            candidate.pattern.search(service_symptom.message) for candidate in variants
        )
    return not service_symptom.symptom.restates and not only_finds_service_down(service_symptom.message)


def _symptom_in_lines(data: ClusterData, trouble: Trouble, lines: Iterable[ProgramMessage]) -> FoundSymptom | None:
    """Return the symptom for a service's lines. systemd:nginx also uses the symptoms of the nginx agent."""
    texts = []
    for line in lines:
        has_header = line.text != line.words
        if has_header:
            texts.append(text_and_level(data.fields_of(line.text).message)[0])
        texts.append(line.text)
    agents = dict.fromkeys((trouble.agent, trouble.agent_type or None))
    # A server logs the errors of its replication while it runs, so they explain only some operations.
    result = (trouble.operation, trouble.rc) if trouble.agent_type in TABLES else (None, None)
    matches = (_match_messages(trouble, agent, texts, *result) for agent in agents)
    symptom_match = _first_with_cause(filter(None, matches))
    return symptom_match and symptom_match._replace(is_from_service=True)


def _is_about_parameter(trouble: Trouble, symptom: Symptom) -> bool:
    """Say whether a symptom blames a parameter of a systemd resource, which has none."""
    return unit_name(trouble.agent) is not None and "parameter" in symptom.title_names and not symptom.is_site_specific


def _is_agent_silent(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether the agent of a failed operation names no cause, in any words."""
    if trouble.failure is None:
        return False
    reason = reported_reason(data, trouble.failure)
    return reason is None or clarity(reason) < Clarity.EVENT


def _pasted_symptom(data: ClusterData, trouble: Trouble) -> FoundSymptom | None:
    """Return the symptom for the clearest pasted line that names a cause. It may not concern this trouble."""
    for line in messages_of(data, trouble):
        if line.source in outranked_warnings(data, trouble):
            continue
        symptom_match = _symptom_in_lines(data, trouble, [line]) if line.origin is MessageOrigin.PASTE else None
        if (
            symptom_match
            and not symptom_match.symptom.restates
            and (symptom_match.symptom.breadth != BREADTH_ALL_AGENTS or _is_from_service(line, trouble))
        ):
            return symptom_match._replace(agent_known=False)
    return None


def _is_from_service(line: ProgramMessage, trouble: Trouble) -> bool:
    """Say whether a generic error comes from the failed service, or from a command that was run for it."""
    writer = line.speaker.lower()
    if not clarity(line.text) or writer == "kernel":
        return False
    names = [name.lower() for name in (trouble.resource, trouble.agent_type) if name]
    return stamp_of(line.text) is None or not writer or any(writer in name or name in writer for name in names)


def symptom_without_context(lines: Sequence[PastedLine]) -> tuple[FoundSymptom, PastedLine] | None:
    """Return the first line whose symptom names a cause, with that symptom.

    Fall back to a symptom that only restates a failure, unless a clearer error precedes it.
    """
    restating = None
    for line in lines:
        if symptom_match := _line_symptom(line, lines):
            if not symptom_match.symptom.restates:
                return symptom_match, line
            restating = restating or (symptom_match, line)
    if restating and (restating[1].is_sure or not lines[0].is_sure):
        return restating
    return None


def symptoms_by_origin(lines: Sequence[PastedLine]) -> list[tuple[FoundSymptom, PastedLine]]:
    """Return the `symptom_without_context`, and the first other cause that each further node or file states."""
    first = symptom_without_context(lines)
    if first is None:
        return []
    matches = {first[1].origin: first}
    for line in lines:
        match = None if line.origin in matches else _line_symptom(line, lines)
        if (
            match
            and not match.symptom.restates
            and all(match.symptom is not told.symptom for told, _ in matches.values())
        ):
            matches[line.origin] = match, line
    return list(matches.values())


def has_error(data: ClusterData) -> bool:
    """Say whether a text that is not a cluster log contains a definite error or a known symptom."""
    lines = unresolved_lines(data)
    return any(line.is_sure for line in lines) or symptom_without_context(lines) is not None


def _line_symptom(line: PastedLine, lines: Sequence[PastedLine]) -> FoundSymptom | None:
    """Return a line's symptom: for an agent that the text names, or else one that applies to all agents.

    Messages of cluster daemons are skipped, since they have their own symptoms.
    """
    if line.writer in CLUSTER_DAEMONS:
        return None
    symptom_match = symptom_in_messages(line.agent, [line.message], resource=line.writer)
    if symptom_match is not None and (
        _is_long_match(symptom_match, line) or _is_agent_mentioned(symptom_match.symptom, lines)
    ):
        if symptom_match.symptom.breadth == BREADTH_ONE_AGENT or line.is_sure:
            return symptom_match
        return None
    general = symptom_in_messages(_ANY_AGENT, [line.message]) if line.is_sure else None
    return general if general and general.agent_known else None


def _is_long_match(symptom_match: FoundSymptom, line: PastedLine) -> bool:
    """Say whether the match is long enough to be specific to one program."""
    match = symptom_match.symptom.search(line.message)
    return match is not None and len(match[0]) >= _LONG_MATCH


def _is_agent_mentioned(symptom: Symptom, lines: Sequence[PastedLine]) -> bool:
    """Say whether a symptom applies to all agents, or the text names its agent. Other programs write similar errors."""
    if any("*" in agent for agent in symptom.agents):
        return True
    # The stem of "SAPInstance" is "sap", that of "nfsserver" is "nfs", and that of "LVM-activate" is "lvm".
    stems = {_STEM.match(agent.rpartition(":")[2])[0].lower() for agent in symptom.agents}  # type: ignore[index]
    return any(stem in line.line.text.lower() for line in lines for stem in stems)
