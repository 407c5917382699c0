"""Ranks the lines of a trouble: the best lead is the first that is grave, specific and new.

What programs say later is mostly a consequence.  A lead proves nothing, so reports only quote it.
"""

from ha_report.diagnosis.investigation.statements import (
    Origin,
    Statement,
    statements_in,
    statements_of,
    system_statements,
)
from ha_report.files.safe_regex import when_used
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import Level, Weight, reports_success, shape_of
from ha_report.incident.model import OcfRc
from ha_report.incident.operations.run_periods import before, good_periods
from ha_report.incident.trouble import Period, Trouble, TroubleKind
from ha_report.knowledge.base import is_harmless
from ha_report.times import SECOND

# What a client hears from a service that is only slow.
_NOT_YET = when_used(
    r"(?i)refused|starting up|shutting down|not (?:yet|ready|running)|timed? ?out|\bbusy\b|\bloading|in progress|try again|retrying"
    r"|can(?:no|')t connect|(?:sock|pid).{0,200}(?:no such file|not found|not exist)|already (?:running|started)"
)
_OF_REQUEST = when_used(r"\bclient:? [\d\[]|\brequest: |(?i:authentication failed)")  # a server survives a bad request
_LASTING, _BESIDE = 60 * SECOND, 10 * SECOND
_AT_WORK = when_used(
    r"(?i)\b(?:recover|redo|replay|loading|in progress|syncing|rebuilding|upgrading|migrating|checking)|\d ?%"
)
_TOLD_TO_END = when_used(
    r"(?i)\b(?:received|caught|got)\b.{0,30}(?:\bSIG(?:TERM|INT|QUIT|WINCH)\b|\bsignal 15\b|shutdown request)|\bsignal 15\b.{0,20}received"
    r"|requested shutdown|shutdown requested|normal shutdown|shutting down gracefully"
)
_LAST_LINES = 2 * SECOND  # the cluster's reaction to the timeout can be in them


@per_incident
def leads_of(incident: Incident, trouble: Trouble) -> tuple[Statement, ...]:
    """Return the grave, specific and new lines of a trouble, each message once, the best lead first."""
    lines = () if request_to_end(incident, trouble) else statements_of(incident, trouble)  # else it lived through all
    if trouble.operation == "monitor" and trouble.rc == OcfRc.NOT_RUNNING:
        lines = tuple(line for line in lines if not _OF_REQUEST.search(line.words))
    if trouble.kind is TroubleKind.LOST_NODE:  # no ordinary program ends a machine
        lines = tuple(line for line in lines if line.origin is not Origin.BYSTANDER)
    survived = _survived(lines)
    grave = [line for line in lines if _is_grave(line) and not (line in survived and line.level is Level.NONE)]
    usual = _usual(incident, trouble) if any(line.origin is not Origin.AGENT for line in grave) else set()
    found: dict[str, Statement] = {}
    for line in sorted(grave, key=lambda line: _rank(line, survived)):
        if shape_of(line.words) not in usual:
            found.setdefault(shape_of(line.words), line)
    return tuple(found.values())


def _is_grave(line: Statement) -> bool:
    """Say whether a line can be a lead; much else happens on a node, so more is asked of other programs."""
    is_remote = line.origin is Origin.BYSTANDER or (
        line.origin is Origin.KERNEL and clarity(line.words) < Clarity.EVENT
    )
    least = Weight.REASON if is_remote else Weight.TROUBLE
    return line.weight >= least and not is_harmless(line.words)


def _survived(lines: tuple[Statement, ...]) -> set[Statement]:
    """Return the lines, short of fatal ones, after which the same program reported a success."""
    spoken = [(line, line.source) for line in lines if line.speaker and line.source and line.origin is not Origin.PASTE]
    successes = {(line.speaker, place.file): place.line for line, place in spoken if reports_success(line.words)}
    return {
        line
        for line, place in spoken
        if line.level < Level.FATAL and place.line < successes.get((line.speaker, place.file), 0)
    }


def _rank(line: Statement, survived: set[Statement]) -> tuple[int, ...]:
    """Return a sort key: the trouble's own lines first, then those with a reason, the closest speaker, the earliest."""
    return line.origin is Origin.BYSTANDER, line in survived, -line.weight, line.origin, line.time_us


@per_incident
def _usual(incident: Incident, trouble: Trouble) -> set[str]:
    """Return the shapes of the messages that were also written while all was well."""
    periods = good_periods(incident, trouble.failure) if trouble.failure else []
    return {shape_of(line.words) for node, period in periods for line in statements_in(incident, trouble, node, period)}


def unrelated_shapes(incident: Incident, trouble: Trouble) -> set[str]:
    """Return the shapes of messages that explain nothing: they are not new, or the service went on after them."""
    lines = statements_of(incident, trouble)
    progress = last_progress(incident, trouble) if trouble.timed_out else None
    passed = {*_survived(lines), *(line for line in lines if progress and line.time_us < progress.time_us)}
    remaining = {shape_of(line.words) for line in lines if line not in passed}
    return _usual(incident, trouble) | ({shape_of(line.words) for line in passed} - remaining)


def companion_of(incident: Incident, node: str | None, first_us: int | None, last_us: int | None) -> Statement | None:
    """Return a new error of another program that accompanies a lasting problem from its first report to its last."""
    if first_us is None or last_us is None or last_us - first_us < _LASTING:
        return None
    periods = (before(first_us), *(Period(at - _BESIDE, at + _BESIDE) for at in (first_us, last_us)))
    earlier, at_first, at_last = (system_statements(incident, node, period, frozenset()) for period in periods)
    shapes = {shape_of(line.words) for line in at_last} - {shape_of(line.words) for line in earlier}
    return next((line for line in at_first if shape_of(line.words) in shapes and _is_grave(line)), None)


def has_given_up(incident: Incident, trouble: Trouble) -> bool:
    """Say whether the service or its agent named a reason that time does not cure, and no progress followed."""
    if trouble.operation not in ("start", "promote"):
        return False  # a running service logs errors, and goes on
    reasons = [
        line
        for line in leads_of(incident, trouble)
        if line.origin <= Origin.AGENT and line.weight is Weight.REASON and not _NOT_YET.search(line.words)
    ]
    progress = last_progress(incident, trouble)
    return any(progress is None or line.time_us >= progress.time_us for line in reasons)


def is_stuck(incident: Incident, trouble: Trouble) -> bool:
    """Say whether more time would not have helped a start: the service gave up, or wrote lines and then made no progress."""
    if has_given_up(incident, trouble):
        return True
    has_spoken = any(
        line.origin is Origin.SERVICE and line.speaker != "systemd" for line in statements_of(incident, trouble)
    )
    return trouble.operation == "start" and has_spoken and last_progress(incident, trouble) is None


def last_progress(incident: Incident, trouble: Trouble) -> Statement | None:
    """Return the service's last line in the second half of the operation that reports work, or anything new but trouble."""
    if (period := trouble.period) is None:
        return None
    middle_us = (period.begin_us + period.end_us) // 2
    lines = [
        line for line in statements_of(incident, trouble) if line.origin is Origin.SERVICE and line.speaker != "systemd"
    ]
    early = {shape_of(line.words) for line in lines if line.time_us < middle_us}
    working = [
        line
        for line in lines
        if middle_us <= line.time_us <= period.end_us - _LAST_LINES
        and line.level < Level.ERROR
        and line.weight is Weight.NOTHING
        and (_AT_WORK.search(line.words) or shape_of(line.words) not in early)
    ]
    return max(reversed(working), key=lambda line: line.time_us, default=None)


def request_to_end(incident: Incident, trouble: Trouble) -> Statement | None:
    """Return the line in which a service reports that it was told to end, before a monitor found it gone."""
    if trouble.operation != "monitor" or trouble.time_us is None:
        return None
    own = (line for line in statements_of(incident, trouble) if line.origin is Origin.SERVICE)
    # The cluster's own stop can be in the same second as the trouble.
    return next(
        (line for line in own if line.time_us + SECOND <= trouble.time_us and _TOLD_TO_END.search(line.words)), None
    )
