"""Builds findings from failures: groups related failures, and adds proof and consequences to a rule's conclusion."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.advice import cleanup
from ha_report.diagnosis.advice.resources import CLEAN_UP
from ha_report.diagnosis.impact.consequences import aftermath_of
from ha_report.diagnosis.investigation.faults.explanation import with_faults
from ha_report.incident.addresses import is_address
from ha_report.incident.claim import Claim
from ha_report.incident.event_lookups import END_OF_TIME, between, events_about, quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.history.intentions import REMOVED
from ha_report.incident.history.periods import history_of
from ha_report.incident.model import Event, Evidence, Source
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import NO_RESULT
from ha_report.incident.operations.failures import failures, lines_of_agent, result_lines
from ha_report.incident.phrases import listed
from ha_report.times import microseconds, utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_MOST_EVIDENCE = 12
_AGENT_LINES = 3  # quoted for each failure
_LONGEST_PAUSE = 3600_000_000  # microseconds: after a longer pause, a failure belongs to another finding


class Conclusion(NamedTuple):
    """What a rule concludes from one or more failures of a resource."""

    rule: str
    confidence: str
    title: str
    cause: str
    sources: tuple[Source | Event, ...] = ()  # proof besides the lines of the failures
    circumstances: tuple[Source | Event, ...] = ()  # such as a high load: no proof if a symptom gives another cause
    remedy: tuple[str, ...] = ()
    verify: tuple[str, ...] = ()
    references: tuple[str, ...] = ()
    severity: str = "error"
    symptom: str | None = None  # id of the symptom that has the texts
    claim: Claim = Claim()
    outcome: tuple[str, ...] = ()  # sentences on the cluster's reaction, which stay if a symptom gives the cause
    parts: tuple[Part, ...] = ()  # of the explanation, besides `cause`
    also_on: tuple[str, ...] = ()  # other nodes on which the same cause waits


def related_failures(
    incident: Incident, is_relevant: Callable[[Failure], bool], *, whole: bool = False
) -> Iterator[list[Failure]]:
    """Yield groups of the `wanted` failures: those of the same resource and operation, on all nodes.

    With `whole`, a group has all operations of a resource.
    """
    groups: dict[tuple[str, str], list[list[Failure]]] = {}
    for failure in failures(incident):
        if not is_relevant(failure):
            continue
        runs = groups.setdefault((failure.resource, "" if whole else failure.operation), [])
        if runs and not _is_long_after(runs[-1][-1], failure):
            runs[-1].append(failure)
        else:
            runs.append([failure])
    for runs in groups.values():
        yield from runs


def _is_long_after(before: Failure, after: Failure) -> bool:
    if before.time_us is None or after.time_us is None:
        return False
    return after.time_us - before.time_us > _LONGEST_PAUSE


def finding_from(incident: Incident, failures: list[Failure], why: Conclusion, also: Iterable[Failure] = ()) -> Finding:
    """Build the finding for `failures` from the conclusion `why`; `also` are failures that followed from them."""
    why = why if is_address(failures[0]) else with_faults(incident, failures, why)
    followed = aftermath_of(incident, failures, why.also_on)
    lines = [line for failure in failures for line in _proof(incident, failure)]
    lines += [line for failure in also for line in result_lines(incident, failure)]
    return Finding(
        rule=why.rule,
        severity=why.severity,
        confidence=why.confidence,
        title=why.title + _and_fenced(followed.fenced),
        cause=Phrase.joined([why.cause, "" if failures[0].has_result else NO_RESULT]),
        resource=failures[0].first.resource,
        node=failures[0].node,
        time=utc(failures[0].time_us),
        evidence=joined(
            lines, quotes(incident, (*why.sources, *why.circumstances)), quotes(incident, followed.sources)
        ),
        remedy=(*_steps(incident, failures, why), *followed.remedy),
        verify=why.verify,
        references=why.references,
        symptom=why.symptom,
        claim=why.claim,
        parts=(*why.parts, *(Part(Aspect.IMPACT, sentence) for sentence in followed.sentences)),
    )


def _steps(incident: Incident, failures: list[Failure], why: Conclusion) -> tuple[str, ...]:
    """Return the remedy of a conclusion, as far as it is still needed."""
    if history_of(incident).unwanted_now(failures[0].resource) == REMOVED:
        return (
            Phrase("There is nothing to do, unless you want to add {resource} again.", resource=failures[0].resource),
        )
    return why.remedy if cleanups(incident, failures) else tuple(step for step in why.remedy if step != CLEAN_UP)


def _and_fenced(nodes: list[str]) -> str:
    return Phrase("; {nodes} had to be fenced", nodes=listed(nodes)) if nodes else ""


def _proof(incident: Incident, failure: Failure) -> Iterator[Evidence]:
    """Yield the agent's lines and the result of a failure."""
    yield from quotes(incident, lines_of_agent(incident, failure)[:_AGENT_LINES])
    yield from result_lines(incident, failure)


def joined(*parts: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return the lines of all parts, each once, up to a limit."""
    return tuple(dict.fromkeys(line for part in parts for line in part))[:_MOST_EVIDENCE]


def cleanups(incident: Incident, failures: Iterable[Failure]) -> tuple[str, ...]:
    """Return the clean-up commands for `failures`, each once; what was cleaned up or deleted since needs none."""
    listed_still = (failure for failure in failures if not _is_forgotten(incident, failure))
    return tuple(dict.fromkeys(cleanup(incident, failure.resource, failure.node) for failure in listed_still))


def _is_forgotten(incident: Incident, failure: Failure) -> bool:
    """Say whether the cluster no longer has a record of a failure."""
    if history_of(incident).unwanted_now(failure.resource) == REMOVED:
        return True
    last = failure.operations[-1].time
    since_us = END_OF_TIME if last is None else microseconds(last)
    cleaned = between(events_about(incident, [failure.resource], "resource-cleaned"), since_us, END_OF_TIME - 1)
    return any(event.writer == failure.node for event in cleaned)
