"""Finds the row that knows a message of a trouble.  The rows are in `ha_report/knowledge/data/`."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.diagnosis.investigation.deciding_line import deciding_line, only_finds_service_down, unrelated_shapes
from ha_report.diagnosis.investigation.error_classes import classified
from ha_report.diagnosis.investigation.pasted_lines import PastedLine, open_lines
from ha_report.diagnosis.investigation.program_messages import MessageOrigin, ProgramMessage, statements_of
from ha_report.diagnosis.investigation.service_endings import was_ended_from_outside
from ha_report.diagnosis.investigation.symptom_match import (
    FoundSymptom,
    is_of_other_unit,
    searched,
    symptom_in_messages,
)
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import without_varying_numbers
from ha_report.incident.lines.named_things import Error
from ha_report.incident.lines.timestamps import stamp_of
from ha_report.incident.nodes.fence_devices import fence_agent_text
from ha_report.incident.nodes.unit_setup import unit_name
from ha_report.incident.operations.failure_wording import reported_reason
from ha_report.incident.operations.model import Failure
from ha_report.incident.troubles import from_failures
from ha_report.incident.troubles.model import Trouble, TroubleKind
from ha_report.knowledge.confidence import CERTAIN
from ha_report.knowledge.model import CLUSTER_DAEMONS, OF_ALL, OF_ONE_AGENT, Symptom

_LONG_MATCH = 30  # characters
_ANY_AGENT = "ocf:any:any"  # of which no row is
_STEM = lazy_compile(r"[A-Z]{3,}(?=[A-Z][a-z]|[-_\d])|[a-z]{3,}(?=server)|[A-Za-z]+\d*")
_LESS_RELIABLE = ("agent-warning", "agent-output")  # than the errors of an agent, in this order


def symptom_of_failure(incident: Incident, failure: Failure) -> FoundSymptom | None:
    """Return the row that knows a message of a failed operation."""
    return row_for(incident, from_failures.trouble_of_failure(incident, failure))


@per_incident
def row_for(incident: Incident, trouble: Trouble) -> FoundSymptom | None:
    """Return the row of the closest speaker that names a cause, else the first that only restates the failure.

    An agent that timed out has logged why it was waiting, which explains the timeout only if the row says so.
    """
    if trouble.agent is None and trouble.failure is None:
        return None
    found = _best(_of_agent(trouble))
    if found is None or found.symptom.restates or trouble.timed_out:
        found = _best(filter(None, (_of_service(incident, trouble), found)), found)
    elif _is_hearsay(found) and (own := _of_service(incident, trouble)) and _tells_more(own, found):
        found = own
    if found.symptom.restates if found else _is_silent(incident, trouble):
        found = _of_paste(incident, trouble) or found
    return found if found is None or found.symptom.waits or found.of_service or not trouble.timed_out else None


def _best(matches: Iterable[FoundSymptom], otherwise: FoundSymptom | None = None) -> FoundSymptom | None:
    """Return the first that names a cause, else `otherwise`, else the first."""
    for found in matches:
        if not found.symptom.restates:
            return found
        otherwise = otherwise or found
    return otherwise


def _of_agent(trouble: Trouble) -> Iterator[FoundSymptom]:
    """Yield the row for the reasons and the agent's errors, then with its warnings, then with its programs' output."""
    texts = [*trouble.reasons]
    errors = [event for event in trouble.reports if event.kind not in _LESS_RELIABLE]
    for events in (errors, *([event for event in trouble.reports if event.kind == kind] for kind in _LESS_RELIABLE)):
        texts += [text for event in events for text in (fence_agent_text(event), event.text)]
        if trouble.kind is TroubleKind.FENCING:
            texts.sort(key=len, reverse=True)  # the fencer cuts what it passes on, and a longer text has more names
        if found := _about(trouble, trouble.agent, texts, trouble.operation, trouble.rc):
            yield found


def _about(
    trouble: Trouble, agent: str | None, texts: Sequence[str], operation: str | None = None, rc: int | None = None
) -> FoundSymptom | None:
    """Return the row of an agent for the messages that are not about another unit than that of the trouble."""
    while found := symptom_in_messages(agent, texts, operation, rc, trouble.resource):
        row = found.symptom
        if not _does_not_apply(trouble, row, found.message):
            break
        texts = [text for text in texts if not _does_not_apply(trouble, row, searched(text))]
    return found


def _does_not_apply(trouble: Trouble, row: Symptom, message: str) -> bool:
    match = row.search(message)
    return match is not None and (is_of_other_unit(row, match, trouble.agent) or _is_about_parameter(trouble, row))


def _of_service(incident: Incident, trouble: Trouble) -> FoundSymptom | None:
    """Return the row for what the service itself wrote, to the system log or its own.

    If its agent waited for it in vain, the service had refused to run: more time would not have helped.
    """
    lines = [line for line in statements_of(incident, trouble) if line.origin is MessageOrigin.SERVICE]
    if was_ended_from_outside(incident, trouble):
        lines = [line for line in lines if line.speaker == "systemd"]
    if _in_lines(incident, trouble, lines) is None:
        return None
    unrelated = unrelated_shapes(incident, trouble)
    lines = [line for line in lines if without_varying_numbers(line.words) not in unrelated]
    found = _in_lines(incident, trouble, lines)
    if found is None or found.symptom.breadth != OF_ALL:
        return found
    # Words that any program writes count only in the deciding line.
    deciding = deciding_line(incident, trouble)
    whole = (
        [deciding._replace(text=deciding.words), deciding]
        if deciding and without_varying_numbers(deciding.words) not in unrelated
        else []
    )
    of_systemd = [line for line in lines if line.speaker == "systemd"]
    return _best(filter(None, (_in_lines(incident, trouble, each) for each in (whole, of_systemd))))


def _is_hearsay(found: FoundSymptom) -> bool:
    """Say whether an agent only reports, as a client, that its service did not answer or let it in."""
    is_down = found.proof != CERTAIN and only_finds_service_down(found.message)
    return not found.symptom.is_site_specific and (is_down or Error.LOGIN in classified(found.message).errors)


def _tells_more(own: FoundSymptom, of_agent: FoundSymptom) -> bool:
    """Say whether the service names a cause that its agent's message does not."""
    if Error.LOGIN in classified(of_agent.message).errors:
        variants = (each for each in own.symptom.candidates if each.words)
        return own.symptom.error_class == Error.LOGIN.value and any(
            each.pattern.search(own.message) for each in variants
        )
    return not own.symptom.restates and not only_finds_service_down(own.message)


def _in_lines(incident: Incident, trouble: Trouble, lines: Iterable[ProgramMessage]) -> FoundSymptom | None:
    """Return the row for lines of a service; systemd:nginx says what the agent nginx does."""
    texts = []
    for line in lines:
        has_header = line.text != line.words
        texts += [incident.fields_of(line.text).message, line.text] if has_header else [line.text]
    agents = dict.fromkeys((trouble.agent, trouble.agent_type))
    found = _best(filter(None, (_about(trouble, agent, texts) for agent in agents)))
    return found and found._replace(of_service=True)


def _is_about_parameter(trouble: Trouble, row: Symptom) -> bool:
    """Say whether a row blames a parameter of a systemd resource, which has none."""
    return unit_name(trouble.agent) is not None and "parameter" in row.title_names and not row.is_site_specific


def _is_silent(incident: Incident, trouble: Trouble) -> bool:
    """Say whether the agent of a failed operation names no cause, in any words."""
    return trouble.failure is not None and clarity(reported_reason(incident, trouble.failure) or "") < Clarity.EVENT


def _of_paste(incident: Incident, trouble: Trouble) -> FoundSymptom | None:
    """Return the row for the clearest pasted line that names a cause; nothing proves that it is about this trouble."""
    for line in statements_of(incident, trouble):
        found = _in_lines(incident, trouble, [line]) if line.origin is MessageOrigin.PASTE else None
        if found and not found.symptom.restates and (found.symptom.breadth != OF_ALL or _is_own(line, trouble)):
            return found._replace(agent_known=False)
    return None


def _is_own(line: ProgramMessage, trouble: Trouble) -> bool:
    """Say whether an error that any program can write is of the failed service, or of a command that was run for it."""
    writer = line.speaker.lower()
    if not clarity(line.text) or writer == "kernel":
        return False
    names = [name.lower() for name in (trouble.resource, trouble.agent_type) if name]
    return stamp_of(line.text) is None or not writer or any(writer in name or name in writer for name in names)


def row_without_context(lines: Sequence[PastedLine]) -> tuple[FoundSymptom, PastedLine] | None:
    """Return the first of some lines whose row names a cause; else, unless a clearer error stands above, one that restates."""
    restating = None
    for line in lines:
        if found := _of_line(line, lines):
            if not found.symptom.restates:
                return found, line
            restating = restating or (found, line)
    return restating if restating and (restating[1].is_sure or not lines[0].is_sure) else None


def has_error(incident: Incident) -> bool:
    """Say whether a text that is no log of a cluster has an error with a level, or a known one of a service."""
    lines = open_lines(incident)
    return any(line.is_sure for line in lines) or row_without_context(lines) is not None


def _of_line(line: PastedLine, lines: Sequence[PastedLine]) -> FoundSymptom | None:
    """Return the symptom of a line: of an agent that the text names, else one that holds for all agents.

    Messages of the cluster's own daemons are none: they have rows of their own.
    """
    if line.writer in CLUSTER_DAEMONS:
        return None
    seen = symptom_in_messages(line.agent, [line.message], resource=line.writer)
    if seen is not None and (_is_long(seen, line) or _is_of_agent_in(seen.symptom, lines)):
        return seen if seen.symptom.breadth == OF_ONE_AGENT or line.is_sure else None
    general = symptom_in_messages(_ANY_AGENT, [line.message]) if line.is_sure else None
    return general if general and general.agent_known else None


def _is_long(seen: FoundSymptom, line: PastedLine) -> bool:
    """Say whether so much of a line is the known message that no other program writes the same."""
    match = seen.symptom.search(line.message)
    return match is not None and len(match[0]) >= _LONG_MATCH


def _is_of_agent_in(symptom: Symptom, lines: Sequence[PastedLine]) -> bool:
    """Say whether a row is for all agents, or the text names its agent or program: other programs write similar errors."""
    if any("*" in agent for agent in symptom.agents):
        return True
    # "SAPInstance" stands for all that begins with "SAP", "nfsserver" and "LVM-activate" for themselves and "lvm".
    stems = {_STEM.match(agent.rpartition(":")[2])[0].lower() for agent in symptom.agents}  # type: ignore[index]
    return any(stem in line.line.text.lower() for line in lines for stem in stems)
