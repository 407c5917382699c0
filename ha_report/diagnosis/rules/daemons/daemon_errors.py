"""Cluster daemons that do not start, end, or run with a fault, by their own error messages.

The messages are explained in `ha_report/knowledge/data/daemons/`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice.symptom_steps import lines_of
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.investigation.candidate_tests import Line, Scene
from ha_report.diagnosis.investigation.candidates import verdict_on
from ha_report.diagnosis.investigation.daemon_problems import DaemonProblem, daemon_problems
from ha_report.diagnosis.investigation.excerpts import Clue, clearest_before, named_resources
from ha_report.diagnosis.investigation.leads import companion_of
from ha_report.diagnosis.investigation.network_cards import card_fault
from ha_report.diagnosis.investigation.quotations import original_words, with_clue
from ha_report.diagnosis.investigation.symptom_match import sentence
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.rules.daemons.sbd_timeouts import watchdog_verdict
from ha_report.incident.claim import Claim, Topic
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.set_up import end_of_set_up, is_of_set_up
from ha_report.incident.model import Event
from ha_report.incident.nodes.partitions import partitions
from ha_report.incident.operations.failures import failures
from ha_report.incident.operations.found_running import found_running
from ha_report.incident.phrases import clock
from ha_report.incident.resource_names import base_name
from ha_report.knowledge.model import FAULT
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_QUOTED = 4  # lines of each problem
_WORDS = ("reason", "why", "error", "words")  # groups with a clause of the message, not with a name


def daemon_error(incident: Incident) -> Iterator[Finding]:
    """Say that a cluster daemon failed to start, exited or has a fault, why, and what is down as a result.

    The daemon's error message is enough: no operation needs to have failed.
    """
    set_up_us = end_of_set_up(incident)
    for problem in daemon_problems(incident):
        if not _is_explained(incident, problem.names.get("resource")):
            finding = _finding(incident, problem)
            is_past = problem.symptom.down != FAULT and is_of_set_up(problem.last_us, set_up_us)
            yield _of_set_up(finding, set_up_us) if is_past else finding


def _of_set_up(finding: Finding, end_us: int | None) -> Finding:
    """Return a finding as a notice: the set-up during which it happened is finished."""
    over = Phrase(
        "This happened while the cluster was being set up. Its first service started at {time}.", time=clock(end_us)
    )
    title = Phrase("During setup: {title}", title=finding.title)
    return finding._replace(
        severity="notice", title=title, cause=Phrase.joined([finding.cause, over]), remedy=(), verify=()
    )


def _is_explained(incident: Incident, resource: str | None) -> bool:
    """Say whether other rules explain the problem of a resource better, by its failed operations or by where it ran."""
    if resource is None:
        return False
    return (
        bool(partitions(incident))
        or any(base_name(failure.resource) == base_name(resource) for failure in failures(incident))
        or any(found.resource == base_name(resource) for found in found_running(incident))
    )


def _finding(incident: Incident, problem: DaemonProblem) -> Finding:
    symptom, node = problem.symptom, problem.node or Phrase("this node")
    names = {"node": node, "time": clock(problem.first_us), "writer": problem.events[0].program or "", **problem.names}
    watchdog = watchdog_verdict(incident, problem)
    names |= {"watchdog": watchdog[0]} if watchdog else {}
    scene = Scene(names, (Line(problem.events[0].text),), None, problem.node, problem.first_us)
    verdict = verdict_on(
        incident, symptom, scene, lambda text, values: sentence(text, _at_start(text, values, problem))
    )
    title, cause = verdict.title, verdict.cause
    confidence = verdict.confidence or symptom.confidence_with(problem.names)
    clue = None if verdict.confidence == "certain" else _clue(incident, problem)
    is_open = confidence != "certain"
    companion = companion_of(incident, problem.node, problem.first_us, problem.last_us) if is_open else None
    card = card_fault(incident, problem.node, problem.first_us) if symptom.needs_network else None
    return Finding(
        rule="daemon-error",
        severity=problem.severity,
        confidence=confidence,
        title=with_clue(title, clue.words) if clue else title,
        cause=Phrase.joined(
            [
                Phrase("Most likely cause: {why}.", why=card.fault) if card else "",
                cause,
                *original_words(problem.events[0].text, title, cause),
                *_course(problem),
                Phrase(
                    "Between the first and the last report, {program} logged: {words}.",
                    program=companion.speaker,
                    words=companion.words,
                )
                if companion
                else "",
            ]
        ),
        node=problem.node,
        resource=problem.names.get("resource"),
        claim=Claim(resources=tuple(named_resources(incident) & set(problem.names.values()))),
        time=utc(problem.first_us),
        evidence=(
            *quotes(
                incident, (problem.events[0], *(line.source for line in (clue, companion) if line), *_proof(problem))
            ),
            *(card.lines if card else ()),
            *(watchdog[1:] if watchdog else ()),
            *quotes(incident, verdict.outcome.sources),
        ),
        remedy=(*(card.remedy if card else ()), *verdict.remedy),
        verify=tuple(lines_of(incident, symptom.verify, names)),
        references=(f"{symptom.id}: {symptom.versions}", *symptom.references),
        symptom=symptom.id,
        parts=verdict.parts,
    )


def _clue(incident: Incident, problem: DaemonProblem) -> Clue | None:
    """Return the line before a message that leaves open why a daemon ended: the daemon often names the reason first."""
    symptom = problem.symptom
    is_open = symptom.down != FAULT and symptom.confidence_with(problem.names) == OPEN_CAUSE
    if not (symptom.restates or is_open):
        return None
    return clearest_before(incident, problem.events[0], symptom.pattern, of_itself=not symptom.restates)


def _at_start(template: str, names: Mapping[str, str], problem: DaemonProblem) -> Mapping[str, str]:
    """Return the names for a text; words with which it begins have a capital letter."""
    if template.startswith("{node") and problem.node is None:
        return {**names, "node": Phrase("This node")}
    words = [name for name in _WORDS if name in names] if template.startswith("{") else []
    return {**names, **{name: names[name][:1].upper() + names[name][1:] for name in words}}


def _proof(problem: DaemonProblem) -> Iterator[Event | None]:
    """Yield the reports, some consequences, and the next successful start."""
    yield from problem.events[:_QUOTED]
    yield problem.events[-1]
    yield from problem.consequences[:_QUOTED]
    yield problem.restarted


def _course(problem: DaemonProblem) -> Iterator[Phrase]:
    """Yield how often it was reported, and when the cluster started again on that node."""
    if problem.last_us is not None and problem.last_us // SECOND != (problem.first_us or 0) // SECOND:
        yield Phrase(
            "It was reported {count} times, from {begin} to {end}.",
            count=len(problem.events),
            begin=clock(problem.first_us),
            end=clock(problem.last_us),
        )
    if problem.restarted is not None and problem.symptom.down != FAULT:
        yield Phrase("The cluster started there again at {time}.", time=clock(problem.restarted.time_us))


RULES = (
    Rule(
        id="daemon-error",
        find=daemon_error,
        topic=Topic.MESSAGE,
        looks_at=(
            "messages of corosync, Pacemaker's daemons, sbd, the quorum device, booth and Heartbeat that name the reason",
            "whether the cluster started again on that node afterwards",
        ),
        example="Nov 23 02:05:03 node01 corosync[840]:   [MAIN  ] parse error in config: No interfaces defined",
    ),
)
