"""Makes parts of a finding from what programs said."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from pathlib import PurePosixPath
from typing import TYPE_CHECKING

from ha_report.diagnosis.investigation.statements import Origin, Statement, statements_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.lines.message_form import bare_message, clause_of, has_own_header, is_mentioned
from ha_report.incident.operations.failure_wording import reported_reason
from ha_report.incident.operations.failures import lines_of_agent, result_lines
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.incident.model import Event, Evidence, Source
    from ha_report.incident.operations.failure import Failure


def words_in(parts: Iterable[Part]) -> list[str]:
    """Return the words of all quotations among `parts`."""
    return [part.words for part in parts if part.words]


def original_words(message: str, *known: str) -> Iterator[Phrase]:
    """Yield a sentence with the message, unless the `known` texts have all its words."""
    if not is_mentioned(message, *known):
        yield Phrase(
            "The message: {words}.", words=bare_message(clause_of(message) if has_own_header(message) else message)
        )


def with_clue(title: str, words: str) -> Phrase:
    """Return a title that says only that something failed, with the words of the line that shows best why."""
    return Phrase("{title}; the log says: {words}", title=title, words=words)


def in_passing(line: Statement) -> Phrase:
    """Return a clause with a line and its speaker."""
    if line.speaker.startswith("/"):
        return Phrase("{log} says: {words}", log=PurePosixPath(line.speaker).name, words=line.words)
    if line.speaker:
        return Phrase("{program} logged: {words}", program=line.speaker, words=line.words)
    return Phrase("the log says: {words}", words=line.words)


def of_statement(incident: Incident, failure: Failure, line: Statement) -> Part:
    """Return the quotation of a line that was written while an operation failed."""
    if line.origin is Origin.PASTE:
        sentence = Phrase("The most relevant line around that time: {words}.", words=line.words)
    elif line.origin is Origin.AGENT:
        sentence = Phrase("The agent also wrote: {lines}.", lines=line.words)
    elif not line.speaker:  # a test of its configuration, or the status of its unit
        sentence = Phrase("On {node|the node}, the service reports: {words}.", node=failure.node, words=line.words)
    else:
        node = failure.node or Phrase("the node")
        sentence = Phrase("At that time on {node}, {quotation}.", node=node, quotation=in_passing(line))
    return Part(Aspect.SAID, sentence, quotes(incident, [line.source]), _speaker(failure, line), line.words)


def of_message(incident: Incident, failure: Failure, message: str, sources: Iterable[Source | Event]) -> Part:
    """Return the quotation of the message that a symptom explains; its line is among `sources` or the operation's own."""
    words = bare_message(clause_of(message))
    proof = _first_with(words, (*quotes(incident, sources), *_own_lines(incident, failure)))
    places = {(line.file, line.line) for line in proof}
    said = next((line for line in statements_of(incident, failure) if line.source in places), None)
    speaker = _speaker(failure, said) if said else None
    return Part(Aspect.SAID, Phrase("The message: {words}.", words=words), proof, speaker, words)


def of_agent(incident: Incident, failure: Failure) -> tuple[Part, ...]:
    """Return the quotation of the agent's reason, if it gave one."""
    if (reason := reported_reason(incident, failure)) is None:
        return ()
    proof = _first_with(reason, _own_lines(incident, failure))
    return (Part(Aspect.SAID, Phrase("The agent's message: {said}.", said=reason), proof, failure.agent_type, reason),)


def _own_lines(incident: Incident, failure: Failure) -> tuple[Evidence, ...]:
    return (*quotes(incident, lines_of_agent(incident, failure)), *result_lines(incident, failure))


def _first_with(words: str, lines: Iterable[Evidence]) -> tuple[Evidence, ...]:
    return tuple(line for line in lines if is_mentioned(words, line.text))[:1]


def _speaker(failure: Failure, line: Statement) -> str | None:
    return failure.agent_type if line.origin is Origin.AGENT else PurePosixPath(line.speaker).name or None
