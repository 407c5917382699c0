"""How the service of a failed operation ended, as systemd or the service itself reports it."""

import re
from collections.abc import Iterator
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_order import is_before, with_times
from ha_report.common.message_clarity import Clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import (
    WHO_SENT_THE_SIGNAL,
    WHY_IT_CRASHED,
    Cause,
    CauseKind,
    MessageOrigin,
    ProgramMessage,
)
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.logs.lines.message_form import is_shutdown_request
from ha_report.results.claim import Basis

_PROCESS_ENDED = lazy_compile(
    r"process exited, code=(?:exited,? status=([1-9]\d*)|killed, status=\d+/(KILL|TERM|HUP|INT|USR\d))"
)
# SIGILL, SIGABRT, SIGBUS, SIGFPE, SIGKILL and SIGSEGV.  The others are also how a service tells its workers to end.
_FATAL_SIGNAL = lazy_compile(
    r"(?i)\b(?:(?:terminated|killed|died|exited|crashed) (?:by|with|on|from|due to)|got) signal:? (?P<number>[46789]|11)\b"
)
_SIGKILL = "9"
# What the kill of dash, bash or procps prints when an agent checks the process in its PID file.
_NO_SUCH_PROCESS = lazy_compile(r"\bkill: (?:\(\d+\)(?: -|:) )?No such process\W*$")


class EndedBy(Enum):
    """What ended a service."""

    ERROR = "error"  # it exited with a status other than 0
    REQUEST = "request"  # it was stopped cleanly, but not by the cluster
    SIGNAL = "signal"  # another process killed it


class ServiceEnd(NamedTuple):
    """The end of a service's process."""

    by: EndedBy
    time_us: int  # in whole seconds
    source: Source | None
    status: str = ""  # the exit status, or the name of the signal


@per_cluster
def service_end(data: ClusterData, trouble: Trouble) -> ServiceEnd | None:
    """Return how the service ended before its operation failed.  After a restart by hand, the failed start counts."""
    ends = [] if trouble.timed_out or trouble.operation == "stop" else [*_ends_of_unit(data, trouble)]
    if ends:
        return next((end for end in ends if end.by is EndedBy.ERROR), ends[0])
    request = shutdown_request_line(data, trouble)
    if request is None or request.time_us is None:
        return None
    return ServiceEnd(EndedBy.REQUEST, request.time_us, request.source)


def _ends_of_unit(data: ClusterData, trouble: Trouble) -> Iterator[ServiceEnd]:
    unit = unit_name(trouble.agent)
    if unit is None or trouble.period is None or trouble.failure is None:
        return
    results = dict(sorted(trouble.failure.first.sources, reverse=True))
    stopping = rf": Stopping (?:{re.escape(unit)} |Cluster Controlled {re.escape(trouble.agent_type)}\.)"
    for message in evidence_on(data, trouble).logged(trouble.period, lambda line: unit in line or "Stopping " in line):
        time_us, source, line = message.second_us, message.source, message.quoted_lines[0]
        is_above = any(number < results.get(file, 0) for file, number in (source, *message.twins))
        is_earlier = is_above or time_us + SECOND <= trouble.period.end_us
        if f" {unit}: " in line.text and (ended := _PROCESS_ENDED.search(line.text)):
            ended_by = EndedBy.ERROR if ended[1] else EndedBy.SIGNAL
            yield ServiceEnd(ended_by, time_us, source, ended[1] or ended[2])
        elif trouble.operation == "monitor" and is_earlier and re.search(stopping, line.text):
            yield ServiceEnd(EndedBy.REQUEST, time_us, source)


def was_ended_from_outside(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether a running service was stopped or killed externally, so that its logged errors were not fatal."""
    end = service_end(data, trouble)
    return trouble.operation == "monitor" and end is not None and end.by is not EndedBy.ERROR


def was_stopped_on_request(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether something other than the cluster asked a running service to shut down."""
    end = service_end(data, trouble) if trouble.operation == "monitor" else None
    return end is not None and end.by is EndedBy.REQUEST


def signal_cause(data: ClusterData, trouble: Trouble) -> Cause | None:
    """Return the ending of a service which logged, since its last good monitor, that a signal killed one of its processes."""
    if trouble.operation != "monitor" or trouble.timed_out or was_ended_from_outside(data, trouble):
        return None
    for line in messages_of(data, trouble):
        if line.origin is MessageOrigin.SERVICE and (signal := _FATAL_SIGNAL.search(line.words)):
            return Cause(
                kind=CauseKind.ENDING,
                basis=Basis.NONE,
                confidence=LIKELY,
                clause=Phrase("one of its processes was killed by signal {signal}", signal=signal["number"]),
                message=line,
                open_question=WHO_SENT_THE_SIGNAL if signal["number"] == _SIGKILL else WHY_IT_CRASHED,
            )
    return None


def missing_process_cause(trouble: Trouble, said: ProgramMessage | None) -> Cause | None:
    """Return the ending of a service, if the best message `said` on `trouble` is only the monitor missing its process."""
    if trouble.operation != "monitor" or said is None or not _NO_SUCH_PROCESS.search(said.words):
        return None
    clause = Phrase("its process had ended")
    return Cause(CauseKind.ENDING, Basis.NONE, CAUSE_UNKNOWN, clause, sources=tuple(filter(None, [said.source])))


def is_beside_kill(signal: Cause | None, error: ProgramMessage | None) -> bool:
    """Say whether an error does not explain the end of a service that got SIGKILL: it survived it, or it has no reason."""
    if not (signal and signal.message and signal.message.time_us and error):
        return False
    if error.origin is not MessageOrigin.SERVICE or signal.open_question != WHO_SENT_THE_SIGNAL:
        return False
    return error.clarity < Clarity.REASON or is_before(error, signal.message.time_us - SECOND)


def shutdown_request_line(data: ClusterData, trouble: Trouble) -> ProgramMessage | None:
    """Return the line in which a service logs a shutdown request before the monitor failed."""
    if trouble.operation != "monitor" or trouble.time_us is None:
        return None
    service_lines = (line for line in messages_of(data, trouble) if line.origin is MessageOrigin.SERVICE)
    # The cluster's own stop can be in the same second as the trouble.
    return next(
        (
            line
            for time_us, line in with_times(service_lines)
            if time_us + SECOND <= trouble.time_us and is_shutdown_request(line.words)
        ),
        None,
    )
