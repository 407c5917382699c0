"""Builds the title of an investigated trouble from its cause.  No later step changes it."""

from collections.abc import Iterator
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind, Decision, MessageOrigin, ProgramMessage
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.causes.triggers.wording import trigger_clause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.evidence.stated_waits import says_it_waits
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import on_fail_of_failure
from ha_report.history.operations.failure_wording import failure_title
from ha_report.history.operations.fenced_for_failure import decision_to_fence
from ha_report.history.operations.model import Failure
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import WHAT_LED_TO_IT, WHETHER_FAULT_CAUSED_IT

LONGEST_HEADLINE = 140  # characters; a title is longer only if its cause or its quotation needs that


def title_of_failures(data: ClusterData, failures: list[Failure], decision: Decision, trigger: Trigger | None) -> str:
    """Return the fullest title of failed operations that fits.

    How they ended gives way first, and then the trigger.  A quotation and a fact that was found are never cut.
    """
    if decision.cause.headline:
        return with_fencing(data, failures, decision.cause.headline)
    titles = [
        _with_quotation(framed(failures, why, occasion), quotation)
        for occasion in dict.fromkeys((trigger_clause(trigger, decision), None))
        for why, quotation in _reasons(decision)
    ]
    fitting = (title for title in titles if len(title) <= LONGEST_HEADLINE)
    return with_fencing(data, failures, next(fitting, titles[-1]))


def open_question_of(decision: Decision, *, names_change: bool) -> str | None:
    """Return what is not known, if the title names no cause and yet says more than that something failed."""
    cause = decision.cause
    if cause.basis is not Basis.NONE:
        return None
    if names_change or cause.kind is CauseKind.JOB:
        return Phrase("only the order of events is known")
    if decision.trouble.failure and decision.fact and decision.fact.clause:
        return WHETHER_FAULT_CAUSED_IT
    if cause.open_question:
        return cause.open_question
    if cause.rests_on_rule or cause.restates or not cause.clause:
        return None
    return WHAT_LED_TO_IT


def title_of_trouble(decision: Decision, frame: FindingFrame) -> str:
    """Return the title of any other trouble, such as a lost node or a daemon's error."""
    clause = cause_clause(decision, frame)
    if frame.heading:
        clause = with_reason(frame.heading, clause)
    return clause + frame.occasion


def cause_clause(decision: Decision, frame: FindingFrame) -> str:
    """Return the words for the chosen cause, with the message that it quotes."""
    cause, row, trouble = decision.cause, decision.row, decision.trouble
    if cause.headline:
        title = cause.headline
    elif cause.rests_on_rule:
        title = _with_quotation(decision.ending, cause.quotation)
    elif cause.quotation and not cause.clause:
        title = frame.title_for(quotation_clause(cause.quotation))
    elif cause.kind is CauseKind.PROBE and row and row.clause and trouble.agent is None and trouble.failure is None:
        title = frame.title_for(with_reason(row.clause, cause.clause))  # the row says what is down
    else:
        title = _with_quotation(frame.title_for(cause.clause), cause.quotation)
    return title


def failure_clause(decision: Decision) -> str:
    """Return why an operation failed, in our own words; empty if there is only a quotation."""
    cause = decision.cause
    if not cause.clause and (cause.longer_timeout_may_help or decision.trouble.timed_out):
        return decision.ending
    return with_reason(decision.ending, cause.clause) if cause.longer_timeout_may_help else cause.clause


def _reasons(decision: Decision) -> Iterator[tuple[str, ProgramMessage | None]]:
    """Yield the ways to say why an operation failed, the fullest first: a clause, and a message to quote after it."""
    cause, quotation = decision.cause, decision.cause.quotation
    clause = failure_clause(decision)
    if decision.fact and decision.fact.clause:
        if quotation:
            yield decision.fact.clause, quotation
        else:
            yield Phrase.joined([clause, decision.fact.clause], "; "), None
        return
    if clause:
        yield clause, quotation
    is_wait = quotation is not None and decision.trouble.timed_out and says_it_waits(quotation.words)
    if quotation and not (clause and (is_wait or _is_essential(cause, quotation))):
        yield quotation_clause(quotation), None


def framed(failures: list[Failure], why: str, trigger: str | None) -> str:
    """Return what failed where, after which trigger, and why."""
    title = failure_title(failures, why, trigger)
    if failures[0].is_fence_device:
        return Phrase("The fence device {title}", title=title)
    return title


def with_fencing(data: ClusterData, failures: list[Failure], title: str) -> str:
    """Name the nodes to be fenced because of the failures.

    Fencing is expected after a failed stop or demote, so it is mentioned only if no fact reports a fencing request.
    Only a stop leads to it by default, so for another operation the setting is named, if it is known.
    """
    requested = {fact.node for fact in facts_of(data, FactKind.FENCING_REQUESTED)}
    unusual = (
        failure for failure in failures if not (failure.node in requested and failure.operation in ("stop", "demote"))
    )
    blamed = [failure for failure in unusual if decision_to_fence(data, failure)]
    if not blamed:
        return title
    fencing = Phrase("; {nodes} had to be fenced", nodes=listed([failure.node for failure in blamed if failure.node]))
    is_asked_for = all(each.operation != "stop" and on_fail_of_failure(data, each) == "fence" for each in blamed)
    return title + with_reason(fencing, "on-fail=fence" if is_asked_for else None)


def _is_essential(cause: Cause, quotation: ProgramMessage) -> bool:
    """Say whether a quotation needs the clause: it is of another program or operation, or a signal ended the process."""
    return cause.kind is CauseKind.EARLIER or quotation.origin > MessageOrigin.AGENT or cause.culprit is not None


def _with_quotation(title: str, line: ProgramMessage | None) -> str:
    """Return what happened, followed by a program's words."""
    if line is None:
        return title
    if _has_speaker(line):
        return Phrase("{title}; {quotation}", title=title, quotation=quotation_clause(line))
    return Phrase("{title}; the log says: {words}", title=title, words=line.words)


def _has_speaker(line: ProgramMessage) -> bool:
    return bool(line.speaker) and line.origin not in (MessageOrigin.AGENT, MessageOrigin.PASTE)


def quotation_clause(line: ProgramMessage) -> str:
    """Return a clause that quotes a line, and names the program or log that it comes from unless that is the agent."""
    if not _has_speaker(line):
        return Phrase("“{words}”", words=line.words) if ": " in line.words else line.words
    if line.speaker.startswith("/"):
        return Phrase("{log} says: {words}", log=PurePosixPath(line.speaker).name, words=line.words)
    return Phrase("{program} logged: {words}", program=line.speaker, words=line.words)
