"""Chooses the line that most likely shows why an operation failed: the first that is grave, specific and new.

What programs say later is mostly a consequence.  A lead proves nothing, so reports only quote it.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from ha_report.diagnosis.investigation.excerpts import clearest_of_other_runs, clearest_pasted
from ha_report.diagnosis.investigation.progress import last_progress, request_to_end
from ha_report.diagnosis.investigation.statements import (
    Origin,
    Statement,
    statements_in,
    statements_of,
    system_statements,
)
from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.lines.message_clarity import clarity
from ha_report.incident.lines.message_form import Level, Weight, reports_success, shape_of
from ha_report.incident.model import OcfRc
from ha_report.incident.operations.run_periods import before, good_periods
from ha_report.incident.trouble import Period
from ha_report.knowledge.base import is_harmless
from ha_report.times import SECOND

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure

# What a client hears from a service that is only slow.
_NOT_YET = when_used(
    r"(?i)refused|starting up|shutting down|not (?:yet|ready|running)|timed? ?out|\bbusy\b|\bloading|in progress|try again|retrying"
    r"|can(?:no|')t connect|(?:sock|pid).{0,200}(?:no such file|not found|not exist)|already (?:running|started)"
)
_OF_REQUEST = when_used(r"\bclient:? [\d\[]|\brequest: |(?i:authentication failed)")  # a server survives a bad request
_LASTING, _BESIDE = 60 * SECOND, 10 * SECOND


def lead_of(incident: Incident, failure: Failure, known: re.Pattern[str] | None = None) -> Statement | None:
    """Return the best lead on a failure, except messages that match `known`."""
    lead = next((line for line in complaints(incident, failure) if not (known and known.search(line.words))), None)
    if lead and lead.origin is Origin.SERVICE and lead.weight is Weight.REASON:
        return lead
    pasted = clearest_pasted(incident, failure, known)
    least = clarity(lead.words) if lead and lead.origin is not Origin.BYSTANDER else 0
    if lead and (pasted is None or pasted.source == lead.source or pasted.clarity <= least):
        return lead
    clue = pasted or clearest_of_other_runs(incident, failure, known)
    return Statement(clue.source, clue.words, Level.NONE, Origin.PASTE) if clue else None


def companion_of(incident: Incident, node: str | None, first_us: int | None, last_us: int | None) -> Statement | None:
    """Return a new error of another program that accompanies a lasting problem from its first report to its last."""
    if first_us is None or last_us is None or last_us - first_us < _LASTING:
        return None
    periods = (before(first_us), *(Period(at - _BESIDE, at + _BESIDE) for at in (first_us, last_us)))
    earlier, at_first, at_last = (system_statements(incident, node, period, frozenset()) for period in periods)
    shapes = {shape_of(line.words) for line in at_last} - {shape_of(line.words) for line in earlier}
    return next((line for line in at_first if shape_of(line.words) in shapes and _is_grave(line)), None)


@per_incident
def complaints(incident: Incident, failure: Failure) -> tuple[Statement, ...]:
    """Return the grave, specific and new lines of a failed operation, each message once, the best lead first."""
    lines = (
        () if request_to_end(incident, failure) else statements_of(incident, failure)
    )  # else it had lived through all
    if failure.operation == "monitor" and failure.rc == OcfRc.NOT_RUNNING:
        lines = tuple(line for line in lines if not _OF_REQUEST.search(line.words))
    survived = _survived(lines)
    grave = [line for line in lines if _is_grave(line) and not (line in survived and line.level is Level.NONE)]
    usual = _usual(incident, failure) if any(line.origin is not Origin.AGENT for line in grave) else set()
    found: dict[str, Statement] = {}
    for line in sorted(grave, key=lambda line: _rank(line, survived)):
        if shape_of(line.words) not in usual:
            found.setdefault(shape_of(line.words), line)
    return tuple(found.values())


def has_given_up(incident: Incident, failure: Failure) -> bool:
    """Say whether the service or its agent named a reason that time does not cure, and no progress followed."""
    if failure.operation not in ("start", "promote"):
        return False  # a running service logs errors, and goes on
    reasons = [
        line
        for line in complaints(incident, failure)
        if line.origin <= Origin.AGENT and line.weight is Weight.REASON and not _NOT_YET.search(line.words)
    ]
    progress = last_progress(incident, failure)
    return any(progress is None or line.time_us >= progress.time_us for line in reasons)


def is_stuck(incident: Incident, failure: Failure) -> bool:
    """Say whether more time would not have helped a start: the service gave up, or wrote lines and then made no progress."""
    if has_given_up(incident, failure):
        return True
    has_spoken = any(
        line.origin is Origin.SERVICE and line.speaker != "systemd" for line in statements_of(incident, failure)
    )
    return failure.operation == "start" and has_spoken and last_progress(incident, failure) is None


def beside_the_point(incident: Incident, failure: Failure) -> set[str]:
    """Return the shapes of messages that explain nothing: they are not new, or the service went on after them."""
    lines = statements_of(incident, failure)
    progress = last_progress(incident, failure) if failure.timed_out else None
    passed = {*_survived(lines), *(line for line in lines if progress and line.time_us < progress.time_us)}
    remaining = {shape_of(line.words) for line in lines if line not in passed}
    return _usual(incident, failure) | ({shape_of(line.words) for line in passed} - remaining)


def _is_grave(line: Statement) -> bool:
    """Say whether a line can be a lead; much else happens on a node, so more is asked of other programs."""
    least = Weight.TROUBLE if line.origin <= Origin.AGENT else Weight.REASON
    return line.weight >= least and not is_harmless(line.words)


def _survived(lines: tuple[Statement, ...]) -> set[Statement]:
    """Return the lines, short of fatal ones, after which the same program reported a success."""
    successes = {
        (line.speaker, line.source.file): line.source.line
        for line in lines
        if line.speaker and reports_success(line.words)
    }
    return {
        line
        for line in lines
        if line.level < Level.FATAL and line.source.line < successes.get((line.speaker, line.source.file), 0)
    }


def _rank(line: Statement, survived: set[Statement]) -> tuple[int, ...]:
    """Return a sort key: the resource's own lines first, then those with a reason, the closest speaker, the earliest."""
    return line.origin is Origin.BYSTANDER, line in survived, -line.weight, line.origin, line.time_us


def _usual(incident: Incident, failure: Failure) -> set[str]:
    """Return the shapes of the messages that were also written while the resource was well."""
    return {
        shape_of(line.words)
        for node, period in good_periods(incident, failure)
        for line in statements_in(incident, failure, node, period)
    }
