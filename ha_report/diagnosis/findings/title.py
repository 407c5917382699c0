"""Builds the title of an investigated trouble from its cause."""

from collections.abc import Callable
from pathlib import PurePosixPath

from ha_report.diagnosis.investigation.cause import Cause, CauseKind, Decision, MessageOrigin, ProgramMessage
from ha_report.translation import Phrase

LONGEST_HEADLINE = 140  # characters; a title is longer only if its cause or its quotation needs that


def fullest_title(
    decision: Decision, title_for: Callable[[str, str | None], str], ending: str, trigger: str | None
) -> str:
    """Return the fullest title of a failed operation that fits.

    `title_for` frames a reason and a trigger, and `ending` is the rule's clause.  How it ended gives way first, and
    then the trigger.  A quotation and a fact that was found are never cut.
    """
    cause, quotation = decision.cause, decision.cause.quotation
    clause = cause.clause
    if cause.longer_timeout_may_help or (decision.trouble.timed_out and not clause):
        clause = Phrase("{title}: {why}", title=ending, why=clause) if clause else ending
    fact = decision.fact.clause if decision.fact else ""
    if fact:
        clause = fact if quotation else Phrase.joined([clause, fact], "; ")
    titles = []
    for occasion in dict.fromkeys((trigger, None)):
        if clause:
            titles.append(with_quotation(title_for(clause, occasion), quotation))
        if quotation and not fact and not (clause and _is_essential(cause, quotation)):
            titles.append(title_for(quotation_clause(quotation), occasion))
    return next((title for title in titles if len(title) <= LONGEST_HEADLINE), titles[-1])


def _is_essential(cause: Cause, quotation: ProgramMessage) -> bool:
    """Say whether a quotation needs the clause: it is of another program or operation, or a signal ended the process."""
    return cause.kind is CauseKind.EARLIER or quotation.origin > MessageOrigin.AGENT or cause.culprit is not None


def with_quotation(title: str, line: ProgramMessage | None) -> str:
    """Return what happened, followed by a program's words."""
    if line is None:
        return title
    if _has_speaker(line):
        return Phrase("{title}; {quotation}", title=title, quotation=quotation_clause(line))
    return with_clue(title, line.words)


def with_clue(title: str, words: str) -> Phrase:
    """Append the most informative log message to a title that gives no cause."""
    return Phrase("{title}; the log says: {words}", title=title, words=words)


def _has_speaker(line: ProgramMessage) -> bool:
    return bool(line.speaker) and line.origin not in (MessageOrigin.AGENT, MessageOrigin.PASTE)


def quotation_clause(line: ProgramMessage) -> str:
    """Return a clause that quotes a line, and names the program or log that it comes from unless that is the agent."""
    if not _has_speaker(line):
        return line.words
    if line.speaker.startswith("/"):
        return Phrase("{log} says: {words}", log=PurePosixPath(line.speaker).name, words=line.words)
    return Phrase("{program} logged: {words}", program=line.speaker, words=line.words)
