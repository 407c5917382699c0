"""Tests the possible causes that a symptom lists: each is confirmed, ruled out, or open.

A confirmed one goes into the title, and its fix is the remedy.  Otherwise the remedy begins with the checks of the open ones.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.advice.command_type import filled_in, real
from ha_report.diagnosis.advice.symptom_steps import lines_of
from ha_report.diagnosis.investigation.candidate_tests import TESTS, Line, Outcome, Scene
from ha_report.diagnosis.investigation.symptom_match import SEARCHED, sentence, values_in
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.history.last_state import cluster_nodes, whereabouts
from ha_report.incident.phrases import clean
from ha_report.knowledge.base import needs_service
from ha_report.knowledge.model import Advice, Candidate, Run, Step, Symptom
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_MOST_LINES = 40  # of one operation: an agent that waits repeats its messages
_READ_LOG = (Phrase("Read what its agent logged:"), Advice("agent_log", ("{resource}",)))


class Verdict(NamedTuple):
    """What a symptom says once its candidates are tested."""

    title: str
    cause: str
    remedy: tuple[str, ...]
    parts: tuple[Part, ...] = ()  # on the candidates that are ruled out or open
    confirmed: Candidate | None = None
    outcome: Outcome = Outcome(None)  # of the test that confirmed it

    @property
    def confidence(self) -> str | None:
        """The confidence in the confirmed candidate; None if there is none."""
        if self.confirmed is None:
            return None
        return self.confirmed.confidence if self.outcome.is_sure else "likely"


def verdict_on(
    incident: Incident, row: Symptom, scene: Scene, worded: Callable[[str, Mapping[str, str]], str] = sentence
) -> Verdict:
    """Return the texts of a row for the first candidate that the files confirm, else with those that are open."""
    scene = _with_subject(row, scene)
    outcomes = [(candidate, outcome_of(incident, candidate, scene)) for candidate in row.candidates]
    for candidate, outcome in outcomes:
        if outcome.holds:
            names = {**scene.names, **outcome.names}
            because = Phrase(
                "{title}, because {why}", title=worded(row.title, names), why=sentence(candidate.say, names)
            )
            return Verdict(
                worded(candidate.title, names) if candidate.title else because,
                Phrase.joined([worded(candidate.cause or row.cause, names), outcome.fact]),
                _remedy(incident, candidate.fix or row.remedy, scene._replace(names=names)),
                confirmed=candidate,
                outcome=outcome,
            )
    still_open = [candidate for candidate, outcome in outcomes if outcome.holds is None]
    return Verdict(
        worded(row.title, scene.names),
        worded(row.cause, scene.names),
        _remedy(incident, (*_checks(still_open), *row.remedy), scene),
        (*_ruled_out(incident, outcomes, scene), *_open(incident, outcomes, scene)),
    )


def _with_subject(row: Symptom, scene: Scene) -> Scene:
    subject = filled_in(row.subject, real(scene.names))
    return scene._replace(names={**scene.names, "subject": subject}) if subject else scene


def nodes_with_cause(incident: Incident, row: Symptom, scene: Scene, verdict: Verdict) -> Iterator[str]:
    """Yield the nodes on which the cause of a symptom is known to wait: all of them, or those whose facts confirm it."""
    confirmed, scene = verdict.confirmed, _with_subject(row, scene)
    is_shared = confirmed.everywhere if confirmed else row.is_of_configuration and row.confidence == "certain"
    for node in cluster_nodes(incident):
        if is_shared or (
            confirmed and confirmed.test and outcome_of(incident, confirmed, scene._replace(node=node)).holds
        ):
            yield node


def outcome_of(incident: Incident, candidate: Candidate, scene: Scene) -> Outcome:
    """Return what the files say of a candidate.  Words that no line has rule nothing out: the line may be cut or lost."""
    if candidate.test:
        return TESTS[candidate.test].run(incident, scene)
    return found_words(candidate, scene.lines) if candidate.words else Outcome(None)


def found_words(candidate: Candidate, lines: Sequence[Line]) -> Outcome:
    """Return the outcome for the line that has the words and most of their values; they can also span several lines."""
    texts = [Line(clean(line.text)[:SEARCHED], line.source) for line in lines[:_MOST_LINES]]
    whole = Line("; ".join(line.text for line in texts)[:SEARCHED])
    found = [(values_in(match), line) for line in (*texts, whole) for match in candidate.pattern.finditer(line.text)]
    if not found:
        return Outcome(None)
    names, first = max((names for names, _ in found), key=len), found[0][1]
    sources = [line.source for _, line in found if line.source][:1]
    return Outcome(holds=True, sources=tuple(sources), names=names, message=None if first is whole else first.text)


def _checks(candidates: Sequence[Candidate]) -> Iterator[Step]:
    """Yield the checks of candidates, without those that an earlier one includes."""
    known: set[Step] = set()
    for candidate in candidates:
        if not known.issuperset(candidate.check):
            known.update(candidate.check)
            yield from candidate.check


def _ruled_out(incident: Incident, outcomes: Sequence[tuple[Candidate, Outcome]], scene: Scene) -> Iterator[Part]:
    """Yield the candidates against which a fact speaks; one that does not apply to this cluster at all needs no mention."""
    for candidate, outcome in outcomes:
        if outcome.holds is False and outcome.fact:
            words = Phrase("The files rule out that {cause}.", cause=sentence(candidate.say, scene.names))
            yield Part(Aspect.RULED_OUT, Phrase.joined([words, outcome.fact]), quotes(incident, outcome.sources))


def _open(incident: Incident, outcomes: Sequence[tuple[Candidate, Outcome]], scene: Scene) -> Iterator[Part]:
    """Yield the open candidates, and then the facts that bear on them without deciding."""
    still_open = [(candidate, outcome) for candidate, outcome in outcomes if outcome.holds is None]
    clauses = [sentence(candidate.say, scene.names) for candidate, _ in still_open]
    if clauses:
        causes = Phrase.joined(clauses, "; ")
        yield Part(
            Aspect.OPEN,
            Phrase.counted("Possible cause: {causes}.", "Possible causes: {causes}.", len(clauses), causes=causes),
        )
    for _, outcome in still_open:
        if outcome.fact:
            yield Part(Aspect.OPEN, outcome.fact, quotes(incident, outcome.sources))


def _remedy(incident: Incident, steps: Sequence[Step], scene: Scene) -> tuple[str, ...]:
    """Return the steps that work in the cluster's last state: a service that is stopped cannot be asked."""
    if (
        any(map(_asks_service, steps))
        and scene.resource
        and scene.node in whereabouts(incident, scene.resource).stopped
    ):
        steps = [*_without_questions(steps)]
        steps = [*_READ_LOG, *steps] if all(isinstance(step, str) for step in steps) else steps
    return tuple(lines_of(incident, steps, scene.names))


def _without_questions(steps: Sequence[Step]) -> Iterator[Step]:
    """Yield the steps without those that ask the service; where a sentence leads to one, without all that it leads to."""
    sentences: list[Step] = []
    for are_sentences, run in groupby(steps, key=lambda step: isinstance(step, str)):
        if are_sentences:
            sentences = [*run]
            continue
        commands = [*run]
        if _asks_service(commands[0]):
            yield from (step for step in sentences if not str(step).endswith(":"))
        else:
            yield from (*sentences, *(step for step in commands if not _asks_service(step)))
        sentences = []
    yield from sentences


def _asks_service(step: Step) -> bool:
    return isinstance(step, Run) and needs_service(step.name)
