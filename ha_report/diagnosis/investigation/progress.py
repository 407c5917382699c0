"""Whether a service was still at work when its operation timed out, or had been told to end when its monitor failed."""

from __future__ import annotations

import re
from bisect import bisect_left
from typing import TYPE_CHECKING

from ha_report.diagnosis.investigation.statements import Origin, Statement, service_names, statements_of
from ha_report.files.safe_regex import when_used
from ha_report.incident.changes.change import COMMAND, Change
from ha_report.incident.changes.listing import changes_of
from ha_report.incident.lines.message_form import Level, Weight, shape_of
from ha_report.incident.operations.run_periods import period_of
from ha_report.times import SECOND

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure

_AT_WORK = when_used(
    r"(?i)\b(?:recover|redo|replay|loading|in progress|syncing|rebuilding|upgrading|migrating|checking)|\d ?%"
)
_TOLD_TO_END = when_used(
    r"(?i)\b(?:received|caught|got)\b.{0,30}(?:\bSIG(?:TERM|INT|QUIT|WINCH)\b|\bsignal 15\b|shutdown request)|\bsignal 15\b.{0,20}received"
    r"|requested shutdown|shutdown requested|normal shutdown|shutting down gracefully"
)
_ENDS = when_used(r"^p?kill(?:all)? |(?<!\S)(?:(?:graceful-)?stop|quit|shutdown)(?!\S)")
_LAST_LINES = 2 * SECOND  # the cluster's reaction to the timeout can be in them


def last_progress(incident: Incident, failure: Failure) -> Statement | None:
    """Return the service's last line in the second half of the operation that reports work, or anything new but trouble."""
    if (period := period_of(incident, failure)) is None:
        return None
    middle_us = (period.begin_us + period.end_us) // 2
    lines = [
        line for line in statements_of(incident, failure) if line.origin is Origin.SERVICE and line.speaker != "systemd"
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


def request_to_end(incident: Incident, failure: Failure) -> Statement | None:
    """Return the line in which a service reports that it was told to end, before a monitor found it gone."""
    if failure.operation != "monitor" or failure.time_us is None:
        return None
    own = (line for line in statements_of(incident, failure) if line.origin is Origin.SERVICE)
    # The cluster's own stop can be in the same second as the failure.
    return next(
        (line for line in own if line.time_us + SECOND <= failure.time_us and _TOLD_TO_END.search(line.words)), None
    )


def command_to_end(incident: Incident, failure: Failure) -> Change | None:
    """Return the command by which somebody ended the service, shortly before a monitor found it gone."""
    if (period := period_of(incident, failure)) is None:
        return None
    changes = changes_of(incident)
    first, last = (bisect_left(changes, time_us, key=lambda change: change.time_us) for time_us in period)
    names = service_names(incident, failure)
    for change in changes[first:last]:
        command = change.command or ""
        is_by_hand = change.kind == COMMAND and change.node == failure.node and not command.startswith(("crm", "pcs"))
        if is_by_hand and _ENDS.search(command) and not names.isdisjoint(re.findall(r"[a-z]{3,}", command)):
            return change
    return None
