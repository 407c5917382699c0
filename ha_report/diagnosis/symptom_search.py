"""Finds the symptom of a failure in the agent's messages, and puts its cause and remedy into the finding.

Only messages of the failed operation itself count.  The rows are in `ha_report/knowledge/data/agents/`.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import chain
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, watch
from ha_report.diagnosis.advice.symptom_steps import lines_of
from ha_report.diagnosis.build_finding import Conclusion, cleanups, finding_from
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.investigation.candidate_tests import Line, Scene
from ha_report.diagnosis.investigation.candidates import Verdict, nodes_with_cause, verdict_on
from ha_report.diagnosis.investigation.conclusions import with_lead
from ha_report.diagnosis.investigation.excerpts import lines_pasted_with
from ha_report.diagnosis.investigation.leads import beside_the_point
from ha_report.diagnosis.investigation.pasted_symptoms import pasted_symptom
from ha_report.diagnosis.investigation.quotations import original_words
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom, sentence, symptom_in_messages
from ha_report.files.safe_regex import when_used
from ha_report.incident.claim import Depth
from ha_report.incident.configuration import OpenFile
from ha_report.incident.configuration_lookups import agent_of, agent_type, parameters_of
from ha_report.incident.event_lookups import results_of
from ha_report.incident.finding import Finding
from ha_report.incident.lines.message_form import clause_of, shape_of
from ha_report.incident.lines.system_log import lines_of_service, system_lines, words_of
from ha_report.incident.model import Event, Evidence, Source
from ha_report.incident.nodes.path_users import named, path_users
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import failure_title
from ha_report.incident.operations.failures import agent_message, lines_of_agent
from ha_report.incident.phrases import clock, listed
from ha_report.knowledge.model import Candidate, Symptom
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

# Kinds of an agent's lines, the most reliable first.
_RANKS = (("agent-error", "fence-agent-output", "unexplained"), ("agent-warning",), ("agent-output",))
_MOST_SYSTEM_LINES = 3
_MOST_AGENT_LINES = 30
_MOST_USERS = 3  # lines of lsof or fuser that are quoted
_DEFAULTS = {"pgdata": "/var/lib/pgsql/data"}  # of agents; they hold only if it is known that nothing else is set
_SCRIPT = when_used(r"/resource\.d/+[\w.-]+/+([\w.-]+)")


def symptom_of_failure(incident: Incident, failure: Failure) -> FoundSymptom | None:
    """Return the symptom of a failure; None if no row matches the agent's messages.

    The exit reason comes first, then the agent's errors, its warnings, and the output of its programs.  A row that only
    restates the failure counts if there is no other.
    """
    lines = lines_of_agent(incident, failure)
    agent = failure.agent or _agent_in(lines)
    texts = [failure.reason or ""]
    found: FoundSymptom | None = None
    for kinds in _RANKS:
        texts += [text for line in lines if line.kind in kinds for text in (agent_message(line), line.text)]
        found_symptom = symptom_in_messages(agent, texts, failure.operation, failure.rc, failure.resource)
        found = found or found_symptom
        if found_symptom is not None and not found_symptom.symptom.restates:
            found = found_symptom
            break
    if found is None or found.symptom.restates or failure.timed_out:
        of_service = _symptom_of_service(incident, failure)
        if found is None or (of_service is not None and not of_service.symptom.restates):
            found = of_service
    found = pasted_symptom(incident, failure, agent, found) or found
    explains = found is None or found.symptom.waits or found.of_service or not failure.timed_out
    return found if explains else None


def _agent_in(lines: Iterable[Event]) -> str | None:
    """Return the agent that the lines name: as their program, or by the path of its script in an error of the shell."""
    named = [line.program for line in lines if line.kind == "agent-error" and line.program]
    scripts = [match[1] for line in lines if (match := _SCRIPT.search(line.text))]
    return next(iter((*named, *scripts)), None)


def _symptom_of_service(incident: Incident, failure: Failure) -> FoundSymptom | None:
    """Return the symptom in the lines that a service itself wrote, to the system log or its own.

    If its agent waited for it in vain, the service had refused to run: more time would not have helped.
    """
    lines = lines_of_service(incident, failure)
    if _symptom_in_lines(failure, lines) is None:
        return None
    usual = beside_the_point(incident, failure)
    return _symptom_in_lines(failure, [line for line in lines if shape_of(clause_of(line.text)) not in usual])


def _symptom_in_lines(failure: Failure, lines: list[Evidence]) -> FoundSymptom | None:
    words = [text for line in lines for text in (words_of(line), line.text)]
    found = [
        found_symptom
        for agent in (failure.agent, failure.agent_type)
        if (found_symptom := symptom_in_messages(agent, words))
    ]
    first = min(found, key=lambda found_symptom: found_symptom.symptom.restates, default=None)
    return None if first is None else first._replace(of_service=True)


def findings_by_cause(
    incident: Incident,
    failures: list[Failure],
    why: Callable[[list[Failure]], Conclusion],
    also: Callable[[list[Failure]], Iterable[Failure]] = lambda _failures: (),
) -> Iterator[Finding]:
    """Yield a finding for each cause among the failures, with the texts of its symptom if there is one.

    `why` makes the conclusion from failures with the same cause, and `also` returns the failures that followed from them.
    """
    for part in by_cause(incident, failures):
        explained = with_symptom(incident, part, why(part))
        yield finding_from(
            incident, part, explained if explained.symptom else with_lead(incident, part, explained), also(part)
        )


def by_cause(incident: Incident, failures: list[Failure]) -> list[list[Failure]]:
    """Return the failures in groups by symptom and confirmed candidate; one without a symptom joins the first group with its return code."""
    parts: dict[object, list[Failure]] = {}
    silent: list[Failure] = []
    confirmed: dict[object, Candidate | None] = {}  # by the first failure on each node
    for failure in failures:
        found_symptom = symptom_of_failure(incident, failure)
        if found_symptom is None:
            silent.append(failure)
        else:
            if (key := (found_symptom.key, failure.node)) not in confirmed:
                confirmed[key] = confirmed_cause(incident, failure, found_symptom)
            parts.setdefault((found_symptom.key, confirmed[key]), []).append(failure)
    for failure in silent:
        same_rc = next((part for part in parts.values() if part[0].rc == failure.rc), None)
        parts.setdefault(None, []).append(failure) if same_rc is None else same_rc.append(failure)
    order = {id(failure): number for number, failure in enumerate(failures)}
    return sorted(
        (sorted(part, key=lambda failure: order[id(failure)]) for part in parts.values()),
        key=lambda part: order[id(part[0])],
    )


def confirmed_cause(incident: Incident, failure: Failure, found: FoundSymptom) -> Candidate | None:
    """Return the candidate of a failure's symptom that the files confirm."""
    if not found.symptom.candidates:
        return None
    names = names_of(incident, found, failure.resource, failure.node, failure.operation)
    return verdict_on(incident, found.symptom, _scene(incident, failure, found, names)).confirmed


def _scene(incident: Incident, failure: Failure, found: FoundSymptom, names: Mapping[str, str]) -> Scene:
    """Return what candidates are tested on: the agent's last lines, and not the errors of the service's other clients."""
    own = lines_of_agent(incident, failure)[-_MOST_AGENT_LINES:]
    lines = (
        Line(found.message),
        *(Line(agent_message(line), Source(line.file, line.line)) for line in own),
        *(
            Line(words_of(line), Source(line.file, line.line))
            for line in proof_in_system_log(incident, found.symptom, [failure])
        ),
    )
    return Scene(names, lines, failure.resource, failure.node, failure.time_us)


def examined(incident: Incident, found: FoundSymptom, scene: Scene) -> tuple[FoundSymptom, Verdict]:
    """Return a symptom with the confidence and the message of its confirmed candidate, and the texts for it."""
    verdict = verdict_on(incident, found.symptom, scene._replace(lines=scene.lines or (Line(found.message),)))
    return found._replace(confirmed=verdict.confidence, message=verdict.outcome.message or found.message), verdict


def with_symptom(incident: Incident, failures: list[Failure], why: Conclusion) -> Conclusion:
    """Return the conclusion `why` with the texts of the failures' symptom and their lead; unchanged without a symptom."""
    found_symptom, first = next(
        ((found_symptom, failure) for failure in failures if (found_symptom := symptom_of_failure(incident, failure))),
        (None, failures[0]),
    )
    if found_symptom is None:
        return why
    nodes = listed(failure.node or Phrase("the node") for failure in failures)
    names = names_of(incident, found_symptom, first.resource, first.node, first.operation) | {
        "nodes": nodes,
        "time_us": str(first.time_us or ""),
    }
    scene = _scene(incident, first, found_symptom, names)
    found_symptom, verdict = examined(incident, found_symptom, scene)
    fault = verdict.title
    lines = proof_in_system_log(incident, found_symptom.symptom, failures)
    users = _users(incident, found_symptom.symptom, names, first.resource, first.node)
    proof = "likely" if users and found_symptom.proof == OPEN_CAUSE else found_symptom.proof
    time_helps = found_symptom.symptom.time_helps and (verdict.confirmed is None or verdict.confirmed.time_helps)
    only_waited = first.timed_out and time_helps and not found_symptom.of_service
    title = failure_title(failures, fault)
    if only_waited:
        title = Phrase("{title}: {why}", title=why.title, why=fault)
    elif first.is_fence_device:
        title = Phrase("The fence device {title}", title=title)
    lift = why.remedy if only_waited else (CLEAN_UP, *cleanups(incident, failures))
    explained = why._replace(
        symptom=found_symptom.symptom.id,
        claim=why.claim._replace(depth=Depth.CAUSE),
        confidence=_confidence(why.confidence, proof) if only_waited else proof,
        title=title,
        cause=Phrase.joined(cause_of(found_symptom, verdict, lines, with_message=False)),
        parts=(*why.parts, *verdict.parts),
        also_on=tuple(nodes_with_cause(incident, found_symptom.symptom, scene, verdict)),
        sources=(
            *verdict.outcome.sources,
            *_matching_agent_lines(incident, found_symptom, failures),
            *_matching_service_lines(incident, found_symptom, failures),
            *(used.source for used in users[:_MOST_USERS]),
            *(Source(line.file, line.line) for line in lines),
            *why.sources,
        ),
        circumstances=why.circumstances if only_waited else (),
        remedy=(*verdict.remedy, *lift),
        verify=tuple(dict.fromkeys([*lines_of(incident, found_symptom.symptom.verify, names), watch(incident)])),
        references=references_of(found_symptom.symptom),
    )
    led = with_lead(incident, [first, *failures], explained, found_symptom)
    waited = () if only_waited else _waited_in_vain(incident, first)
    return led._replace(cause=Phrase.joined([led.cause, *waited, *why.outcome]))


def _confidence(in_timeout: str, in_symptom: str) -> str:
    """Return the confidence in the cause of a timeout; a proved symptom tells what the agent waited for."""
    return in_symptom if (in_timeout, in_symptom) == (OPEN_CAUSE, "certain") else in_timeout


def _waited_in_vain(incident: Incident, failure: Failure) -> Iterator[Phrase]:
    """Yield how the cause of a timeout showed, with its time if a log has it: a status has the begin of an operation."""
    if failure.timed_out:
        logged = any(
            Source(event.file, event.line) in failure.sources for event in results_of(incident, failure.resource)
        )
        at = Phrase(" at {time}", time=clock(failure.time_us)) if logged and failure.time_us is not None else ""
        yield Phrase(
            "{resource} kept waiting until its {operation} timed out{at}.",
            resource=failure.resource,
            operation=failure.operation,
            at=at,
        )


def cause_of(
    found_symptom: FoundSymptom, verdict: Verdict, lines: Iterable[Evidence] = (), *, with_message: bool = True
) -> Iterator[str]:
    """Yield the sentences on the cause, without the parts of the verdict."""
    proof = [*lines][:1]
    yield verdict.cause
    if with_message and not found_symptom.symptom.restates:
        yield from original_words(found_symptom.message, verdict.title, verdict.cause, *(line.text for line in proof))
    for line in proof:
        yield Phrase("At that time the log says: {line}.", line=words_of(line))


def references_of(row: Symptom) -> tuple[str, ...]:
    """Return the references of a row, first the versions that have the message."""
    return (f"{row.id}: {row.versions}", *row.references)


def names_of(
    incident: Incident,
    found_symptom: FoundSymptom,
    resource: str | None,
    node: str | None,
    operation: str = "operation",
) -> dict[str, str]:
    """Return the values for the names in a row's texts."""
    configured = parameters_of(incident, resource) if resource else None
    parameters = {} if configured is None else {**_DEFAULTS, **configured}
    plain = {name: value for name, value in parameters.items() if value and not re.search(r"[{}\0]", value)}
    node_or_phrase = node or Phrase("the node")
    names = {
        "resource": resource or Phrase("the resource"),
        "node": node_or_phrase,
        "nodes": node_or_phrase,
        "operation": operation,
    }
    names["agent_type"] = agent_type(agent_of(incident, resource)) or "" if resource else ""
    names["sid"] = (found_symptom.groups.get("sap_sid") or plain.get("SID", "")).lower()  # SAP names accounts so
    known = {**plain, **_of_device(incident, resource, plain), **names, **found_symptom.groups}
    users = _users(incident, found_symptom.symptom, known, resource, node)
    return {**known, "users": Phrase(" by {processes}", processes=named(users))} if users else known


def _users(
    incident: Incident, row: Symptom, names: Mapping[str, str], resource: str | None, node: str | None
) -> list[OpenFile]:
    """Return what uses the path that a symptom reports as in use."""
    return path_users(incident, resource, node, str(sentence(row.in_use, names))) if row.in_use else []


def _of_device(incident: Incident, resource: str | None, parameters: Mapping[str, str]) -> dict[str, str]:
    """Return the agent of a fence device, and the plug that it most likely controls."""
    agent = agent_of(incident, resource) if resource else None
    if agent is None or not agent.startswith("stonith:"):
        return {}
    plug = parameters.get("plug") or parameters.get("port") or parameters.get("pcmk_host_list", "").split(" ")[0]
    return {"agent": agent.partition(":")[2], "plug": plug}


def proof_in_system_log(incident: Incident, row: Symptom, failures: list[Failure]) -> list[Evidence]:
    """Return the lines of the kernel or other programs that prove a symptom."""
    if row.system_log is None:
        return []
    pattern = re.compile(row.system_log)
    found = [line for failure in failures for line in system_lines(incident, failure.node, failure.time_us, pattern)]
    return found[:_MOST_SYSTEM_LINES]


def _matching_agent_lines(incident: Incident, found_symptom: FoundSymptom, failures: list[Failure]) -> Iterator[Event]:
    """Yield for each failure the agent's line that has the symptom."""
    for failure in failures:
        for line in lines_of_agent(incident, failure):
            if found_symptom.symptom.search(agent_message(line)) or found_symptom.symptom.search(line.text):
                yield line
                break


def _matching_service_lines(
    incident: Incident, found_symptom: FoundSymptom, failures: list[Failure]
) -> Iterator[Source]:
    """Yield for each failure the line of its service that has the symptom."""
    for failure in failures:
        lines: Iterable[Evidence] = (
            line for line in lines_of_service(incident, failure) if found_symptom.symptom.search(line.text)
        )
        if found_symptom.of_service:
            pasted = (line.line for line in lines_pasted_with(incident, failure))
            lines = chain(lines, (line for line in pasted if found_symptom.symptom.search(line.text)))
        yield from (Source(line.file, line.line) for line in [*lines][:1])
