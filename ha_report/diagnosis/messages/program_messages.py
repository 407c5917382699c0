"""Collects the messages logged during a trouble from all sources, and classifies how closely each program is involved."""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.devices_in_logs import device_of_line
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.event_lookups import between, events_of
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.cluster.nodes.unit_setup import optional_commands, unit_name
from ha_report.cluster.service_names import matches_program_name, service_names
from ha_report.cluster.time_order import TimeRange, is_before
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.diagnosis.cause import MessageOrigin, ProgramMessage
from ha_report.diagnosis.messages.pasted_lines import (
    PastedLine,
    lines_before,
    named_resources,
    pasted_lines,
    unresolved_lines,
)
from ha_report.evidence.adjacent import agent_lines_until_error, logged_just_before
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.said import collected_lines, in_own_logs
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.troubles.timestamps import stamps_of
from ha_report.evidence.validity.attempts import is_of_recovery
from ha_report.history.operations.agent_log import agent_line_message
from ha_report.history.operations.failed_and_healthy_periods import texts_of_good_starts
from ha_report.history.operations.folded_failures import failures, failures_at, is_noise, is_result_logged
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import (
    LogLevel,
    bare_message,
    clause_of,
    is_complaint,
    is_generic_error,
    is_informative,
    level_of,
    numbered_services,
    without_varying_numbers,
)
from ha_report.logs.lines.message_gist import is_stack_frame
from ha_report.logs.lines.timestamps import DAY_S, stamp_at
from ha_report.logs.reader.continuations import statements_in
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.log_text import few_repeats
from ha_report.logs.reader.message import LogMessage, is_outside_cluster

# Programs that log errors on any busy machine, rarely about a resource.
_BACKGROUND_PROGRAM = lazy_compile(
    r"(?i)(?:sshd|cron|anacron|su|sudo|runuser|login|systemd|dbus|polkit|chrony|ntp|snmp|rsyslog|syslog-ng|postfix|sendmail|audit"
    r"|pacemaker|crm|cib|stonith|fence_|attrd|lrmd|pengine|tengine|ccm|logd)(?:$|d\b|[-_/.]|(?<=_))"
)
_PID_FILE = lazy_compile(r"(?i)\bpid ?file|\.pid\b")  # an agent looks for it before each start
_MAX_UNCUT_LENGTH = 200  # characters that `bare_message` leaves whole
_LINES_OF_INFO = 2
_MAX_REPEATS = 20  # of another program's line, that are parsed
_KINDS_WITH_LOG_TIME = (TroubleKind.DAEMON, TroubleKind.LOST_NODE)  # their time, if any, comes from a log
# Event kinds whose meaning the rules do not know.
_UNINTERPRETED_KINDS = ("unexplained", "daemon-warning", "agent-error", "agent-warning", "agent-output")
_LEVELS = {"crit": LogLevel.FATAL, "error": LogLevel.ERROR}


@per_cluster
def messages_of(data: ClusterData, trouble: Trouble) -> tuple[ProgramMessage, ...]:
    """Return the distinct messages logged during a trouble, in order within each source."""
    agent_messages = []
    if trouble.agent:
        agent_messages = [*_reasons_before_vague_error(data, trouble), *_agent_messages(trouble.reports)]
    logged = [
        line for line in _logged_messages(data, trouble) if not (line.source and is_of_recovery(trouble, line.source))
    ]
    by_source: dict[Source | None, ProgramMessage] = {}
    for line in (
        *agent_messages,
        *_lines_above(data, trouble),
        *logged,
        *_collected_errors(data, trouble, logged),
        *_pasted_messages(data, trouble),
    ):
        by_source.setdefault(line.source, line)
    reported = trouble.sources if trouble.agent is None else ()
    return tuple(line for line in by_source.values() if line.source not in reported)


def _logged_messages(data: ClusterData, trouble: Trouble) -> list[ProgramMessage]:
    """Return the passage that the service said, and then what systemd, the kernel and other programs logged."""
    if trouble.period is None:
        return []
    others = related_messages(data, trouble, trouble.node, trouble.period, trouble.speakers)
    if trouble.failure is None and trouble.kind is not TroubleKind.REPLICATION:
        return others
    ignored = {"systemd", *optional_commands(data, trouble.node, trouble.agent)}
    said = [message for message in evidence_on(data, trouble).said if message.program not in ignored]
    output = _start_output(data, trouble, trouble.node, trouble.period)
    own = [message for message in said if not message.resource] or evidence_on(data, trouble).log_ends
    passage = _merge_multiline(line for message in own for line in lines_of(message))
    if not passage:  # a log that was given as a file of its own, or whose clock is a second behind
        passage = [
            line
            for line in _own_log_messages(data, trouble, trouble.node, trouble.period)
            if is_before(line, trouble.period.begin_us)
            or (line.source and not line.source.file.endswith(SERVICE_LOGS_FILE))
        ]
    others = [line for line in others if line.origin is not MessageOrigin.SERVICE or line.speaker == "systemd"]
    return [*passage, *output, *others]


def lines_of(
    message: LogMessage, origin: MessageOrigin = MessageOrigin.SERVICE
) -> Iterator[tuple[ProgramMessage, str]]:
    """Yield each line of a message, with its text."""
    speaker = message.origin if message.origin and message.origin.startswith("/") else message.program or ""
    for line, text in message.line_texts:
        said = _program_message(line, text, origin, speaker, message.second_us)._replace(logged=message)
        if origin is MessageOrigin.BYSTANDER:
            said = said._replace(words=said.words.removeprefix(f"{speaker}: "))
        if said.level is LogLevel.NONE and message.level and speaker not in CLUSTER_DAEMONS:
            said = said._replace(level=_LEVELS.get(message.level, LogLevel.LOW))
        yield said, text


def statements_of(message: LogMessage) -> list[ProgramMessage]:
    """Return the lines of a service's message, of which the key line has the words of all."""
    return _merge_multiline(lines_of(message))


def _start_output(data: ClusterData, trouble: Trouble, node: str | None, period: TimeRange) -> list[ProgramMessage]:
    """Return what the start before a monitor printed: an init script reports success although its program has failed."""
    if trouble.operation != "monitor":
        return []
    output = (
        event
        for event in between(events_of(data, "agent-output"), *period)
        if event.writer == node and not is_noise(event)
    )
    own = (event for event in output if event.operation == "start" and event.base_resource == trouble.resource)
    new = (event for event in own if agent_message(event) not in texts_of_good_starts(data, trouble.resource))
    return [line._replace(origin=MessageOrigin.SERVICE, speaker=trouble.agent_type) for line in _agent_messages(new)]


def messages_in(data: ClusterData, trouble: Trouble, node: str | None, period: TimeRange) -> list[ProgramMessage]:
    """Return the lines of the service's own log and of the system log, without those of the cluster and its agents."""
    return [
        *_own_log_messages(data, trouble, node, period),
        *_start_output(data, trouble, node, period),
        *related_messages(data, trouble, node, period, trouble.speakers),
    ]


def _own_log_messages(data: ClusterData, trouble: Trouble, node: str | None, period: TimeRange) -> list[ProgramMessage]:
    logged = in_own_logs(data, trouble, node, period._replace(begin_us=period.begin_us - SECOND))
    return _merge_multiline(line for message in logged for line in lines_of(message))


@per_cluster
def related_messages(
    data: ClusterData, trouble: Trouble, node: str | None, period: TimeRange, names: frozenset[str]
) -> list[ProgramMessage]:
    """Return the system log's messages, except from the cluster and its agents. `names` identify the service.

    Uninformative lines of other programs are skipped, since they make up most of a busy log.
    """
    naming = re.compile(rf"(?:{'|'.join(map(re.escape, sorted(names)))})d?(?![a-z])")
    is_new, is_daemon = few_repeats(_MAX_REPEATS), not names.isdisjoint(CLUSTER_DAEMONS)

    def is_wanted(line: str) -> bool:
        is_relevant = (names and naming.search(line.lower())) or (is_informative(line) and is_new(line))
        return bool(is_relevant) and (is_daemon or is_outside_cluster(line))

    lines: list[tuple[ProgramMessage, str]] = []
    for message in evidence_on(data, trouble).logged(period, is_wanted, node):
        origin = _origin(data, names, message.program, message.text) if message.program else None
        if origin is not None and not (message.resource or _is_about_namesake(trouble, message)):
            lines += lines_of(message, origin)
    return _merge_multiline(lines)


def _merge_multiline(lines: Iterable[tuple[ProgramMessage, str]]) -> list[ProgramMessage]:
    """Merge multi-line messages, giving the key line of each the whole text and level.

    The other lines are kept for symptom matching, at a level too low to be leads.
    """
    merged_lines: list[ProgramMessage] = []
    for (speaker, origin), group in groupby(lines, key=lambda pair: (pair[0].speaker, pair[0].origin)):
        statements, messages = zip(*group, strict=True)
        if origin is not MessageOrigin.SERVICE or speaker in CLUSTER_DAEMONS:
            merged_lines += statements
            continue
        for merged in statements_in([(line.text, message) for line, message in zip(statements, messages, strict=True)]):
            level = statements[merged.line_indexes[0]].level
            if merged.is_exception and level is LogLevel.NONE:
                level = LogLevel.ERROR
            merged_lines.append(
                statements[merged.main_index]._replace(words=merged.words, level=level, hint=merged.hint)
            )
            others = (
                index
                for index in merged.line_indexes
                if index != merged.main_index and not is_stack_frame(messages[index])
            )
            merged_lines += [statements[index]._replace(level=LogLevel.LOW) for index in others]
    return merged_lines


def _reasons_before_vague_error(data: ClusterData, trouble: Trouble) -> Iterator[ProgramMessage]:
    """Yield the reasons that an agent logged as mere information, right before an error that gives none."""
    first = next((event for event in trouble.reports if event.kind == "agent-error"), None)
    if (
        first is None
        or trouble.failure is None
        or any(clarity(agent_message(event)) >= Clarity.EVENT for event in trouble.reports)
    ):
        return
    for line in agent_lines_until_error(data, trouble.failure, first)[-_LINES_OF_INFO:]:
        words = bare_message(clause_of(agent_line_message(line)))
        is_reason = clarity(words) >= Clarity.REASON and is_complaint(words) and not _PID_FILE.search(words)
        if level_of(line.text) is LogLevel.LOW and is_reason:
            yield ProgramMessage(
                Source(line.file, line.line), words, LogLevel.NONE, MessageOrigin.AGENT, text=line.text
            )


def _program_message(
    line: Evidence, message: str, origin: MessageOrigin, speaker: str = "", time_us: int | None = None
) -> ProgramMessage:
    source = Source(line.file, line.line)
    return ProgramMessage(
        source, clause_of(message), level_of(line.text), origin=origin, speaker=speaker, time_us=time_us, text=line.text
    )


def _agent_messages(events: Iterable[Event]) -> list[ProgramMessage]:
    """Return the agent's lines in order; one that only continues the line before is joined to it."""
    messages: list[ProgramMessage] = []
    file = None
    for event in events:
        text = agent_message(event)
        words = bare_message(clause_of(text)) if len(clause_of(text)) < _MAX_UNCUT_LENGTH else clause_of(text)
        if messages and file == event.file and _continues(messages[-1].words, words):
            gap = " " if messages[-1].words.endswith((":", ",")) else ": "
            level = max(messages[-1].level, LogLevel.NONE) if is_generic_error(words) else messages[-1].level
            messages[-1] = messages[-1]._replace(words=f"{messages[-1].words}{gap}{words}", level=level)
            continue
        # Agents log as errors that something failed, and as warnings why: only the level of what they quote counts.
        level = level_of(text)
        if event.kind == "agent-output" and level is LogLevel.NONE and not is_complaint(words):
            level = LogLevel.LOW
        time_us = None if event.time_us is None else event.time_us // SECOND * SECOND
        messages.append(
            ProgramMessage(
                Source(event.file, event.line), words, level, MessageOrigin.AGENT, time_us=time_us, text=event.text
            )
        )
        file = event.file
    return messages


def _continues(before: str, words: str) -> bool:
    """Say whether `words` continues the line `before`.

    That is so if `before` is unfinished or a banner, or if `words` is a bare error text.
    """
    is_banner = before.startswith(("***", "===")) and len(before) < _MAX_UNCUT_LENGTH
    return before.endswith((":", ",")) or is_banner or is_generic_error(words)


def _lines_above(data: ClusterData, trouble: Trouble) -> Iterator[ProgramMessage]:
    """Yield what a daemon or a unit logged right above its message, the last first: it often names the reason."""
    if trouble.agent is not None or not trouble.reports:
        return
    source = Source(trouble.reports[0].file, trouble.reports[0].line)
    for line in logged_just_before(data, source):
        fields = data.fields_of(line.text)
        if fields.program is None or matches_program_name(fields.program.lower(), trouble.speakers):
            origin = MessageOrigin.SERVICE if fields.program else MessageOrigin.PASTE
            message = _program_message(line, fields.message, origin, fields.program or "", trouble.time_us)
            # Some daemons write no level to the system log.
            if message.level is LogLevel.NONE and is_complaint(message.words):
                message = message._replace(level=LogLevel.ERROR)
            yield message


def _collected_errors(data: ClusterData, trouble: Trouble, logged: list[ProgramMessage]) -> Iterator[ProgramMessage]:
    """Yield the errors from the configuration test and the unit status that were collected later."""
    has_passage = any(line.origin is MessageOrigin.SERVICE and line.speaker != "systemd" for line in logged)
    messages, optional = [], optional_commands(data, trouble.node, trouble.agent)
    for line, message in collected_lines(data, trouble):
        fields = data.fields_of(line.text)
        is_from_journal = fields.program and fields.node
        if is_from_journal and (
            (has_passage and fields.program != "systemd") or fields.program in optional or "(yet?)" in line.text
        ):
            continue  # the passage has it, unless it is routine or of another attempt
        text = fields.message if is_from_journal else line.text
        error = _program_message(line, text, MessageOrigin.SERVICE, time_us=trouble.time_us)
        messages.append((error._replace(logged=message), text))
    error_sources = {line.source for line, text in messages if clarity(text) >= Clarity.TROUBLE}
    yield from (line for line in _merge_multiline(messages) if line.source in error_sources)


def _has_log_time(data: ClusterData, trouble: Trouble) -> bool:
    if trouble.failure:
        return is_result_logged(data, trouble.failure)
    return trouble.kind in _KINDS_WITH_LOG_TIME


def _pasted_messages(data: ClusterData, trouble: Trouble) -> Iterator[ProgramMessage]:
    """Yield the distinct pasted lines that do not belong to another node, resource or time."""
    lines = unresolved_lines(data) if trouble.kind is TroubleKind.MESSAGE else pasted_lines(data)
    if lines and trouble.period and _has_log_time(data, trouble):
        length_s = (trouble.period.end_us - trouble.period.begin_us) // SECOND + 1
        lines = lines_before(data, stamps_of(data, trouble), length_s)
    seen_messages = set()
    for line in lines:
        if _may_concern(data, trouble, line) and without_varying_numbers(line.message) not in seen_messages:
            seen_messages.add(without_varying_numbers(line.message))
            text = agent_message(line.event) if line.event and line.event.kind == "agent-output" else None
            words = bare_message(text or line.message).rstrip(".! ")
            yield ProgramMessage(
                line.source, words, LogLevel.NONE, MessageOrigin.PASTE, line.writer or "", text=text or line.line.text
            )


def _may_concern(data: ClusterData, trouble: Trouble, line: PastedLine) -> bool:
    """Say whether a pasted line can concern a trouble.

    Its agent's lines count even on an unknown host, which may be anonymized.
    """
    if line.event and line.event.kind == "agent-output" and is_noise(line.event):
        return False
    is_of_device = trouble.kind is TroubleKind.FENCING and trouble.resource
    if is_of_device and line.event and device_of_line(data, line.event) not in (None, trouble.resource):
        return False
    is_understood = line.event is not None and line.event.kind not in _UNINTERPRETED_KINDS
    is_from_resource = line.writer is not None and line.writer == trouble.resource
    if trouble.resource and not is_from_resource and line.writer in named_resources(data):
        return False
    if (
        line.node not in (None, trouble.node)
        and trouble.node
        and (not is_from_resource or line.node in known_nodes(data) or failures_at(data, str(line.writer), line.node))
    ):
        return False
    if trouble.kind is TroubleKind.MESSAGE:
        return line.is_sure and not is_understood
    if line.source in trouble.sources or (is_understood and line.writer != "kernel"):
        return False
    if line.stamp and line.writer and not line.agent and not is_from_resource:  # of another program
        origin = _origin(data, trouble.speakers, line.writer, line.message)
        if origin is MessageOrigin.BYSTANDER:
            return not _is_of_other_day(data, trouble, line)
        return origin is not None
    return True


def _is_of_other_day(data: ClusterData, trouble: Trouble, line: PastedLine) -> bool:
    """Say whether no difference of zones can bring the date of `line` to that of `trouble`."""
    if trouble.time_us is None or line.stamp is None or line.stamp.day is None:
        return False
    near_days = (stamp_at(trouble.time_us + days * DAY_S * SECOND, data.zone).day for days in (-1, 0, 1))
    return line.stamp.day not in near_days


def _is_about_namesake(trouble: Trouble, message: LogMessage) -> bool:
    """Say whether systemd speaks of another unit that only begins like the numbered one of a trouble: app2 for app1."""
    own = unit_name(trouble.agent)
    if message.program != "systemd" or own is None or not numbered_services(own):
        return False
    stem = re.split(r"[@\d]", own)[0]
    return message.text.startswith(stem) and not message.text.startswith(own)


def _origin(data: ClusterData, names: frozenset[str], program: str, text: str) -> MessageOrigin | None:
    """Classify how a system log line relates to the service called `names`; None if it is unrelated."""
    if program in CLUSTER_DAEMONS:
        return MessageOrigin.SERVICE if names == {program} else None
    name = program.strip("()").rpartition("/")[2].lower()  # systemd logs as "(name)" until it runs the program
    if matches_program_name(name, names) or matches_program_name(program.lower(), names):
        return MessageOrigin.SERVICE
    if program == "kernel":
        return MessageOrigin.KERNEL
    if program == "systemd":
        unit, has_unit, _ = text.partition(".service: ")
        if has_unit and matches_program_name(unit.lower(), names):
            return MessageOrigin.SERVICE
        return None
    if _BACKGROUND_PROGRAM.match(program) or matches_program_name(name, _failed_service_names(data)):
        return None
    return MessageOrigin.BYSTANDER


@per_cluster
def _failed_service_names(data: ClusterData) -> frozenset[str]:
    agents = {failure.resource: failure.agent for failure in failures(data)}
    return frozenset(name for resource, agent in agents.items() for name in service_names(data, resource, agent))
