"""What a service and its agent logged in a failed attempt, and not in a good one."""

import re
from collections.abc import Iterable, Iterator
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import Evidence, Source, base_name
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import RELAYED_LOG_LAG, SERVICE_STARTUP, USUAL_TIMEOUT
from ha_report.common.message_clarity import without_harmless_errors
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, offset_at
from ha_report.evidence.routine import baseline
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.validity.attempts import of_attempt, since_known_well
from ha_report.evidence.validity.errors import survived_shapes, valid_for
from ha_report.evidence.validity.node_facts import is_fresh, may_show_fault
from ha_report.evidence.voice import Voice, service_name, voice_of
from ha_report.history.operations.agent_log import begin_of_run
from ha_report.history.operations.failed_and_healthy_periods import between_failures, good_periods
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import is_complaint
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage, Shape, text_and_level
from ha_report.logs.reader.node_messages import (
    SearchedMessages,
    command_outputs,
    distinct_node_messages,
    service_messages,
)
from ha_report.logs.reader.sessions import is_login

_MAX_UNDATED_LINES = 40
_ERROR_LEVELS = ("crit", "error", "warning")
# What systemd says of any unit that starts, fails or stops.
_UNIT_BOOKKEEPING = lazy_compile(
    r"(?:Starting|Started|Stopped|Failed to start) |\S+: (?:Failed with result '(?:exit-code|signal)'|Consumed |Scheduled restart"
    r"|Unit entered failed state|Unit process \d+ .* remains running)"
)


@per_cluster
def said_in(data: ClusterData, trouble: Trouble) -> tuple[LogMessage, ...]:
    """Return the passage in its own order, with the first message of each shape."""
    if trouble.period is None or not (trouble.resource or trouble.speakers):
        return ()
    voice, period = voice_of(data, trouble), since_known_well(data, trouble, trouble.period)
    logged = _valid_messages(data, trouble, period)
    if any(message.origin == voice.unit for message in logged if message.origin):  # its status tells which are its own
        logged = [message for message in logged if not voice.shares_tag(message)]
    new = [message for message in logged if not _is_bookkeeping(message) and not is_usual(data, trouble, message)]
    new += _agent_output(data, trouble, period, new)
    return tuple(first_of_each_shape(sorted(new, key=lambda message: message.time_us)))


@per_cluster
def _valid_messages(data: ClusterData, trouble: Trouble, period: TimeRange) -> list[LogMessage]:
    voice = voice_of(data, trouble)
    logged = list(filter(voice.wrote, _search(data, trouble, period).messages))
    return valid_for(data, trouble, of_attempt(data, trouble, logged))


def _search(data: ClusterData, trouble: Trouble, period: TimeRange) -> SearchedMessages:
    searched = distinct_node_messages(data, trouble.node, period, voice_of(data, trouble).may_have_written)
    _skipped_by_search(data)[trouble, period] = searched.skipped
    return searched


@per_cluster
def _skipped_by_search(_data: ClusterData) -> dict[tuple[Trouble, TimeRange], frozenset[str]]:
    """Return the logs that each search so far has skipped.  The messages of thousands of searches would fill the memory."""
    return {}


def partly_searched_logs(data: ClusterData, trouble: Trouble) -> frozenset[str]:
    """Return the logs that had too many lines around `trouble` to be searched in full for what its service said."""
    if trouble.period is None or not (trouble.resource or trouble.speakers):
        return frozenset()
    period = since_known_well(data, trouble, trouble.period)
    skipped = _skipped_by_search(data).get((trouble, period))
    return _search(data, trouble, period).skipped if skipped is None else skipped


def error_shapes(data: ClusterData, trouble: Trouble) -> frozenset[Shape] | None:
    """Return the errors that the service logged in the period of `trouble`; None if some lines were skipped."""
    if trouble.period is None:
        return frozenset()
    voice = voice_of(data, trouble)
    messages, skipped = _search(data, trouble, trouble.period)
    errors = (message for message in messages if message.level in _ERROR_LEVELS or is_complaint(message.text))
    return None if skipped else frozenset(message.shape for message in errors if voice.wrote(message))


def survived_in(data: ClusterData, trouble: Trouble) -> set[Shape]:
    """Return the messages of the passage that remain clues, but cannot be why the service ended."""
    if trouble.period is None or trouble.operation != "monitor":
        return set()
    period = since_known_well(data, trouble, trouble.period)
    return survived_shapes(data, trouble, _valid_messages(data, trouble, period))


def first_of_each_shape(messages: Iterable[LogMessage]) -> list[LogMessage]:
    """Drop the repeats of each message, also those with the program's name before them, as on standard error."""
    firsts: dict[str, LogMessage] = {}
    for message in messages:
        firsts.setdefault(message.shape[1].removeprefix(f"{message.program}: "), message)
    return list(firsts.values())


def _is_bookkeeping(message: LogMessage) -> bool:
    if message.program == "systemd" and _UNIT_BOOKKEEPING.match(message.text):
        return True
    return is_login(message) or not any(map(str.isalpha, without_harmless_errors(message.text)))


def is_usual(data: ClusterData, trouble: Trouble, message: LogMessage) -> bool:
    """Say whether the baseline has the like of a message from when the failed resource started or ran well."""
    if trouble.failure is None or trouble.period is None:
        return False
    voice, usual = voice_of(data, trouble), baseline(data)
    if any(name == voice.resource or voice.is_own_unit(name) for name in usual.earlier_starts_with(message)):
        return True
    return usual.has_seen_in(
        _good_periods(data, trouble.failure, since_known_well(data, trouble, trouble.period)), message
    )


@per_cluster
def _good_periods(data: ClusterData, failure: Failure, failed: TimeRange) -> list[tuple[str | None, TimeRange]]:
    """Return the good periods of a resource, extended to the last messages of a start, but into no failure on any node."""
    periods = []
    for node, (begin_us, end_us) in good_periods(data, failure):
        settled_us = end_us + SERVICE_STARTUP
        if begin_us <= failed.end_us:
            settled_us = min(settled_us, failed.begin_us - SECOND)
        periods.append((node, between_failures(data, failure.resource, TimeRange(begin_us, settled_us), end_us)))
    return periods


def _agent_output(data: ClusterData, trouble: Trouble, period: TimeRange, known: list[LogMessage]) -> list[LogMessage]:
    """Return what the agent printed, which the cluster logs under its own name."""
    messages, known_text = [], "\n".join(message.text for message in known)
    for event in trouble.reports:
        if event.kind != "agent-output" or event.time_us is None or event.time_us > period.end_us + SECOND:
            continue
        text, level = text_and_level(agent_message(event).removeprefix("ocf-exit-reason:"))
        if any(line.removeprefix("ocf-exit-reason:") not in known_text for line in text.split("; ")):
            line = data.quotes.evidence(Source(event.file, event.line))
            program = trouble.agent_type or trouble.resource
            messages.append(
                LogMessage(
                    time_us=event.time_us,
                    node=event.writer,
                    program=program,
                    resource=trouble.resource,
                    level=level,
                    text=text,
                    lines=(line,),
                )
            )
    return messages


def undated_log_ends(data: ClusterData, trouble: Trouble) -> list[LogMessage]:
    """Return the lines without a time that end the service's own logs, if it has not run since.

    They are placed at the end of the trouble.  What the same log ends with on a node without a failure is left out.
    """
    if trouble.failure is None or trouble.period is None or not may_show_fault(data, trouble):
        return []
    ends = list(_undated_ends(data, voice_of(data, trouble), trouble.period.end_us))
    failed = {run.node for run in failed_by_resource(data).get(base_name(trouble.failure.first.resource), ())}
    usual = {message.shape for message in ends if message.node not in failed}
    return first_of_each_shape(end for end in ends if end.node == trouble.node and end.shape not in usual)


def _undated_ends(data: ClusterData, voice: Voice, placed_us: int) -> Iterator[LogMessage]:
    excerpts = [log.open() for log in log_reader(data).logs.values() if log.name.endswith(SERVICE_LOGS_FILE)]
    for log in (each for each in excerpts if each.file.name not in data.series.outdated):
        for numbers, path in log.sections:
            if path is None or not voice.has_log(path):
                continue
            last = numbers[1:][-_MAX_UNDATED_LINES:]
            first = max(filter(log.written_time, last), default=last.start - 1) + 1
            for number in range(first, last.stop):
                line = Evidence(log.file.name, number, log.file.line(number))
                text, level = text_and_level(line.text)
                if text[:1].strip():
                    yield LogMessage(
                        time_us=placed_us,
                        has_own_time=False,
                        node=log.file.node,
                        program=PurePosixPath(path).name,
                        resource=None,
                        level=level,
                        text=text,
                        lines=(line,),
                        origin=path,
                    )


def in_own_logs(data: ClusterData, trouble: Trouble, node: str | None, period: TimeRange) -> list[LogMessage]:
    """Return the valid messages of a period in a service's own logs.  Some services write UTC there without saying so."""
    voice, at_us = voice_of(data, trouble), trouble.time_us or data.window_us[1] or 0
    for shift_us in dict.fromkeys((0, int(offset_at(data.zone, at_us).total_seconds()) * SECOND)):
        shifted = TimeRange(period.begin_us - shift_us, period.end_us - shift_us)
        messages = service_messages(data, node, shifted, voice.has_log)
        if own := [message for message in messages if voice.has_log(message.origin or message.source.file)]:
            return valid_for(data, trouble, [message._replace(time_us=message.time_us + shift_us) for message in own])
    return []


def collected_lines(data: ClusterData, trouble: Trouble) -> Iterator[tuple[Evidence, LogMessage | None]]:
    """Yield what a service's unit status has on a failure, each line with its message, and what its configuration test printed."""
    if not trouble.resource or not (service := service_name(trouble)):
        return
    if (end_us := trouble.time_us) is not None:
        begin_us = begin_of_run(data, trouble.failure.first, end_us) if trouble.failure else None
        after_us = 0 if trouble.operation == "monitor" else RELAYED_LOG_LAG  # what follows a monitor is the recovery
        period = TimeRange((begin_us or end_us - USUAL_TIMEOUT) - SECOND, end_us + after_us)
        tag = re.compile(rf"\s{re.escape(service)}[\w.-]*(?:\[\d+\])?: ")
        for message in service_messages(data, trouble.node, period, lambda _path: False):
            yield from ((line, message) for line in message.quoted_lines if tag.search(line.text))
    if not is_fresh(data, trouble):
        return
    for command, lines in command_outputs(data, trouble.node):
        if service in command and not command.startswith("systemctl "):
            yield from ((line, None) for line in lines)
