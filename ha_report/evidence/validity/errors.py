"""An error in a log holds until its program succeeds in the same thing, is restarted, or has its copy in sync again.

Sources for the messages: walreceiver.c, syncrep.c, postgres.c and pqcomm.c of PostgreSQL; replication.c and rdb.c of
Redis; sql/slave.cc of MariaDB; exec/totemudpu.c of corosync.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, between, results_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Evidence, OcfRc, Source
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_tolerances import LONGEST_BLIP, ONE_MOMENT, RESTART_LOOP, ROUNDING, SERVICE_STARTUP
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.model import BROKEN, CopyState
from ha_report.copies.states import caught_up_us, copies_at
from ha_report.evidence.statements import is_addition, reports_crash
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.history.nodes.ended_units import unmonitored_exit
from ha_report.history.operations.agent_log import begin_of_run
from ha_report.history.operations.failed_and_healthy_periods import timed_out_run
from ha_report.logs.reader.message import LogMessage, Shape
from ha_report.logs.reader.positions import lines_from


class _Task(NamedTuple):
    """Something that a program tries again and again."""

    error: re.Pattern[str]
    success: re.Pattern[str]
    is_replication: bool = False
    takes_us: int = 0  # an error that is closer to the success belongs to the same try, and may still hold


_TASKS = (
    _Task(
        lazy_compile(""),  # a completed start ends any error
        lazy_compile(r"(?i)\bready (?:to accept|for) (?:read.only )?connections"),
        takes_us=SERVICE_STARTUP,
    ),
    _Task(
        lazy_compile(r"primary server|WAL stream|\btimeline \d|replication (?:slot|connection)|requested WAL segment"),
        lazy_compile(r"started streaming WAL|is now (?:a|the) (?:candidate for quorum )?synchronous standby"),
        is_replication=True,
    ),
    _Task(
        lazy_compile(r"\bMASTER\b|\bP?SYNC\b|(?:from|with) master"),
        lazy_compile(r"sync: Finished with success|Successful partial resynchronization"),
        is_replication=True,
    ),
    _Task(
        lazy_compile(r"(?i)error (?:re)?connecting to (?:master|source)"),
        lazy_compile(r"\bconnected to (?:master|source) "),
        is_replication=True,
    ),
    _Task(
        lazy_compile(r"for saving|saving DB|Background saving error"),
        lazy_compile(r"Background saving terminated with success|DB saved on disk"),
    ),
)
_DAEMON_TASKS = (
    _Task(
        lazy_compile(r"The network interface is down"),
        lazy_compile(r"The network interface \[(?!127\.|::1\])[^\]]{1,60}\] is now up"),
    ),
    _Task(
        lazy_compile(r"Waiting for startup-trigger"),
        lazy_compile(r"Received startup-trigger|pacemaker-(?:based|controld|execd|fenced)\b"),
    ),
)
# Such an error ends with the session of the client that went away.
_LOST_CLIENT = lazy_compile(
    r"connection to client lost|could not (?:send data to|receive data from) client|unexpected EOF on client connection"
)
_ENDING = lazy_compile(r"(?i)\b(?:exit|abort|shut|stopp|terminat|kill|dump|panic|giving up)")
_LINES_AFTER_REPORT = 400


def valid_for(data: ClusterData, trouble: Trouble, messages: list[LogMessage]) -> list[LogMessage]:
    """Drop the messages that had expired by the time of a trouble.  They are of one service and node, and in order."""
    if trouble.kind is TroubleKind.REPLICATION and trouble.lasts:
        return valid_at(data, trouble.resource, messages)
    if trouble.operation != "monitor" or trouble.time_us is None:
        return messages  # all that other operations log is part of the attempt
    run = timed_out_run(data, trouble.failure)
    return valid_at(data, trouble.resource, messages, run.begin_us if run else trouble.time_us - ONE_MOMENT)


def valid_at(
    data: ClusterData, resource: str, messages: Sequence[LogMessage], time_us: int = END_OF_TIME
) -> list[LogMessage]:
    """Drop the messages whose last repeat had expired by a time, by default the end of the files."""
    expired = _ended_shapes(data, resource, messages, time_us)
    valid, is_valid = [], True
    for message in messages:
        if not is_addition(message):  # a detail goes with the message above it
            is_valid = message.shape not in expired and not _has(_LOST_CLIENT, message)
        if is_valid:
            valid.append(message)
    return valid


def _ended_shapes(data: ClusterData, resource: str, messages: Sequence[LogMessage], time_us: int) -> set[Shape]:
    """Return the shapes of the errors that a later success, or a copy that has caught up, had ended by a time."""
    positions_by_shape = grouped(range(len(messages)), lambda position: messages[position].shape)
    ended = set()
    for task in _TASKS:
        successes = [
            position
            for position, message in enumerate(messages)
            if message.time_us <= time_us and _has(task.success, message)
        ]
        for shape, positions in positions_by_shape.items():
            last = messages[positions[-1]]
            if not _has(task.error, last) or _has(task.success, last):
                continue
            last_repeats = [
                position for position in positions[-2:] if last.time_us - messages[position].time_us <= RESTART_LOOP
            ]
            if _success_ends(last_repeats, successes):
                last_success = messages[successes[-1]]
                if last_success.time_us - last.time_us >= task.takes_us:
                    ended.add(shape)
            if task.is_replication and _has_resynced(data, resource, last, time_us):
                ended.add(shape)
    return ended


def _has(pattern: re.Pattern[str], message: LogMessage) -> bool:
    return pattern.search(message.text, 0, MAX_QUOTE_LENGTH) is not None


def _success_ends(repeats: Sequence[int], successes: Sequence[int]) -> bool:
    """Say whether a success follows the last repeat of an error; both are given as positions among the messages.

    That proves nothing if the two take turns, as in a crash loop.
    """
    successes_before_last = bisect_right(successes, repeats[-1])
    has_success_after = successes_before_last < len(successes)
    has_success_between = len(repeats) > 1 and bisect_right(successes, repeats[-2]) < successes_before_last
    return has_success_after and not has_success_between


def _has_resynced(data: ClusterData, resource: str, error: LogMessage, time_us: int) -> bool:
    """Say whether the copy that an error is about has caught up since.  A primary may complain of any replica."""
    copies = copies_at(data, resource, time_us)
    own = [copy for copy in copies if copy.node == error.node and copy.state is not CopyState.PRIMARY]
    if any(copy.state in BROKEN for copy in own or copies):
        return False
    return any(caught_up_us(data, resource, copy.node, error.time_us + ROUNDING, time_us) for copy in own or copies)


def is_of_earlier_run(data: ClusterData, trouble: Trouble, message: LogMessage, until_us: int) -> bool:
    """Say whether the cluster has started or promoted a service since one of its messages."""
    return any(
        result.node == trouble.node and result.operation in ("start", "promote") and result.rc == OcfRc.OK
        for result in between(results_of(data, trouble.resource), message.time_us, until_us)
    )


def survived_shapes(data: ClusterData, trouble: Trouble, messages: Sequence[LogMessage]) -> set[Shape]:
    """Return the shapes of the messages that cannot have ended a service, as it still passed a monitor after them."""
    if _announce_end(messages):  # a shutdown or a core dump can outlast a monitor's interval
        return set()
    alive_us = _last_alive_us(data, trouble)
    last_times = {message.shape: message.time_us for message in messages}
    return {shape for shape, time_us in last_times.items() if time_us < alive_us}


def _announce_end(messages: Iterable[LogMessage]) -> bool:
    return any(reports_crash(each) or _has(_ENDING, each) for each in messages if not each.resource)


def _last_alive_us(data: ClusterData, trouble: Trouble) -> int:
    """Return until when a service surely ran.  Pacemaker logs the first run of a monitor, and then only a new result."""
    failure, time_us = trouble.failure, trouble.time_us
    if not (failure and time_us and failure.first.interval_ms) or trouble.rc != OcfRc.NOT_RUNNING:
        return START_OF_TIME
    alive_us = time_us - (failure.first.interval_ms + (failure.first.exec_ms or 0)) * 1000 - LONGEST_BLIP
    results = between(results_of(data, trouble.resource), alive_us, time_us - ROUNDING)
    is_first_run = any(each.node == trouble.node for each in results) or begin_of_run(data, failure.first, time_us)
    if is_first_run or unmonitored_exit(data, trouble.resource, trouble.node, time_us):
        return START_OF_TIME
    return alive_us


def retraction_of(data: ClusterData, report: Event) -> Evidence | None:
    """Return the later line of the same node in which a daemon succeeds in what it had reported as failing."""
    for task in _DAEMON_TASKS:
        if not task.error.search(report.text):
            continue
        first, *later = lines_from(data, Source(report.file, report.line), _LINES_AFTER_REPORT)
        node = data.fields_of(first.text).node
        for line in later:
            if task.success.search(line.text) and data.fields_of(line.text).node == node:
                return line
    return None
