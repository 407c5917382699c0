"""Finds possible errors of any program in hand-picked excerpts: people paste the lines that they suspect.

Cluster lines and undated lines always count. Other programs' lines count if they are from the time of a trouble, or if
nothing else was given.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache, lru_cache
from itertools import chain, groupby, islice
from math import inf
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import SYSTEM_PROGRAMS
from ha_report.cluster.model.core import CLUSTER_STOPPED, Event, Evidence, InputFile, Source, base_name
from ha_report.cluster.nodes.used_units import is_about_other_unit, units_named_in
from ha_report.cluster.service_names import matches_program_name
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, LOG_LAG
from ha_report.common.message_clarity import Clarity, clarity, clearest_words
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.timestamps import stamps_of
from ha_report.history.later_recovery import cluster_has_worked, cluster_recovered_after, is_cured_by_change
from ha_report.history.operations.agent_traces import is_agent_trace
from ha_report.history.operations.folded_failures import failures
from ha_report.history.transcripts import transcripts_of
from ha_report.knowledge.base import is_harmless
from ha_report.knowledge.model import CLUSTER_DAEMONS, PACEMAKER_DAEMONS
from ha_report.logs.lines.message_form import is_complaint, without_varying_numbers
from ha_report.logs.lines.prose import is_file_of_notes, is_plain_sentence, is_prose
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from ha_report.logs.lines.timestamps import DAY_S, PartialTimestamp, stamp_of
from ha_report.logs.lines.tool_remarks import remark_lines
from ha_report.logs.reader.pasted_text import paragraph_numbers, pasted_text

_WARNING_OR_AGENT = lazy_compile(r"(?i)\bwarn|\)\[\]:\s|(?-i:\bINFO: )")
_ANY_DAY = (0, 0)
_NO_DIGITS = str.maketrans("", "", "0123456789")
_MAX_FAILURES = 20  # only lines near the latest failures count
_NO_TROUBLE = lazy_compile(
    r"fail[- ]?count|failure-timeout|on-fail|^\s*(?:Hint|Loaded|Active|Process|Main PID): |(?:errors?|failures?|failed)[=: ]+0\b|\bno errors?\b|0 errors|^\s*Failed (?:\w+ )?actions:|^\W*\w*OFFLINE: \[|disables this message|\[<[0-9a-f]{8,16}>\] ",
    re.IGNORECASE,
)
_SCRIPT_ERROR = lazy_compile(r"/(?:\S+/)?(?:resource\.d|init\.d)/\S+: (?:line )?\d+: ")
# Commands that print a state, a setting or a file. Words such as "failed" in their output are not error messages.
_SHOWS_STATE = lazy_compile(
    r"^(?:crm_mon|cibadmin|cat|[ef]?grep|tail|head|less|more|vim?|sed|ls|ps|ip|ss|netstat|df|journalctl|dmesg|corosync-\w+(?:tool|ctl))\b"
    r"|^(?:pcs|crm) (?:\w+ )?(?:property|constraint|resources?|stonith|nodes|list|describe)(?: +[-|]|$)|\b(?:status|show|config)\b"
)
_PROGRAM = lazy_compile(r"(?:sudo +)?(?:/\S{0,200}/)?(?P<command>(?P<program>[a-z][\w.-]*)(?: .*|$))")
_FILE_VIEWERS = ("cat", "tail", "head", "less", "more", "grep", "egrep")
_LOG_FILE = lazy_compile(r"(?<![\w.-])([\w.-]{1,80}[._](?:log|err|out|trc)|messages|syslog|ha-log|errorlog)(?![\w/-])")
_SETTINGS_FILE = lazy_compile(
    r"(?:\.(?:conf|cfg|cnf|cf|env|ini|res|properties|ya?ml)|\b(?:sysconfig|etc/default)/[\w-]+)(?: *\||$)"
)
_COMMENT_OR_SETTING = lazy_compile(r"""\s*(?:#(?!01[12])|(?:export )?[A-Z]\w*=(?:"[^"]*"|'[^']*'|\S*)\s*$)""")
_TYPED_BY_ROOT = lazy_compile(rf"# (?:pcs|crm\w*|\w+ctl|\w+adm|\w+(?= -)|{'|'.join(_FILE_VIEWERS)})\b")
# A time near the start marks a log line in any format. In a status output, words precede the times.
_LEADING_TIME = lazy_compile(r"(?!\s*(?:[*+]|Last |last-|Active: |Current )).{0,32}?(?<!\d)\d\d:\d\d:\d\d")
_LEVEL_INSIDE = lazy_compile(r"\b(?:ERROR|FATAL|PANIC|ALERT|CRIT(?:ICAL)?)\b|\[(?:error|emerg|crit|alert)\]")
_DETAILS = lazy_compile(r" \| \w+=.*")  # which Pacemaker adds in its own log: " | nodeid=1 previous=unknown"
_BELOW_WARNING = lazy_compile(r"[:)]\s+(?:notice|info|debug|trace): ")
# What an agent printed, or its result.
_AGENT_OUTPUT = lazy_compile(r"output|std(?:err|out)| \[ (?!input=)|: (?:error|Timed Out)")
_FILE_AND_LINE = lazy_compile(r"/etc/[\w./-]+:\d+: ")  # as a check of a configuration prints an error
_SERVES_CLUSTER = lazy_compile(
    r"kernel|systemd|corosync|pacemaker|crm|pcs|fence|stonith|booth|dlm|drbd|c?lvm|multipath|iscsi|NetworkManager"
)
_STREAMS = ("stdout", "stderr")  # crm_resource puts them before the output of an agent that it runs
_SHELL_TRACE = lazy_compile(r"\++ ")  # set -x, as for trace_ra
_DMESG_PREFIX = lazy_compile(r"\[ *\d{1,9}\.\d{6}\] |\[\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}\] ")
_HEADER_COLUMNS = 120
_PROCESS = lazy_compile(r"\[\d+\]:|\bkernel: |^\[ *\d+\.\d{6}\] ")
# How programs begin a line, and people hardly a sentence: indented, or with a level, a program's name or a path.
_PRINTED = lazy_compile(
    r"\s|\[?(?i:error|fatal|warning|crit|emerg|failed)\b[^:]{0,20}[:\]]|[a-z/][\w./()-]{0,200}: |Job for "
)


class PastedLine(NamedTuple):
    """A line that may report an error."""

    line: Evidence
    node: str | None
    writer: str | None  # the resource, or else the program
    message: str
    is_sure: bool  # it reports a problem and has a program or level; other lines may be arbitrary text
    clarity: int
    agent: str | None = None  # the agent that wrote it, as in "pgsql(r_db)[123]"
    event: Event | None = None  # the event parsed from it
    stamp: PartialTimestamp | None = None  # an undated line between dated ones gets the time of the next
    latest_us: int | None = None  # it was not written after this time

    @property
    def source(self) -> Source:
        """Its file and line number."""
        return Source(self.line.file, self.line.line)

    @property
    def origin(self) -> str:
        """Its node, or else its file."""
        return self.node or self.line.file

    @property
    def is_made_by_daemon(self) -> bool:
        """Whether a daemon or an agent wrote it."""
        is_cluster_event = self.event is not None and self.event.program not in SYSTEM_PROGRAMS
        return is_cluster_event or self.agent is not None or self.writer in CLUSTER_DAEMONS


@per_cluster
def pasted_lines(data: ClusterData) -> list[PastedLine]:
    """Return the relevant lines: definite errors first, then by clarity."""
    texts = pasted_text(data)
    files = (entry for entry in data.inputs if texts.get(entry.path))
    files = (entry for entry in files if entry.first_time_us or not _SETTINGS_FILE.search(entry.path))
    if data.failed_operations:  # a trace misleads as often as it helps, so it is only named
        files = (entry for entry in files if not is_agent_trace(entry.path))
    lines = [*_lines_of(data, entry) for entry in files]
    # corosync warns of its links at every start; the rule on the network reports those that stay down.
    lines = [line for line in lines if not (line.event and line.event.kind == "link-lost")]
    if not data.failed_operations:  # otherwise any line may give the reason for a failure
        lines = [line for line in lines if not is_about_other_unit(data, line.writer, line.message)]
    if not lines:
        return []
    return sorted(_lines_near_troubles(data, lines), key=lambda line: (not line.is_sure, -line.clarity))


@per_cluster
def unresolved_lines(data: ClusterData) -> list[PastedLine]:
    """Return the `pasted_lines` after which the cluster did not recover, without repeats that differ only in numbers."""
    distinct_lines: dict[tuple[str | None, ...], PastedLine] = {}
    for line in pasted_lines(data):
        if line.event and is_cured_by_change(data, line.event):
            continue
        if not cluster_recovered_after(data, line.source, line.latest_us):
            distinct_lines.setdefault((line.node, line.writer, without_varying_numbers(line.message)), line)
    return list(distinct_lines.values())


def without_bystanders(data: ClusterData, lines: list[PastedLine]) -> list[PastedLine]:
    """Drop what unrelated programs wrote to a system log, if the cluster's own daemons complain there, too."""
    own = [line for line in lines if line.writer in CLUSTER_DAEMONS and (line.is_sure or is_complaint(line.message))]
    if not own:
        return lines
    known = " ".join([*named_resources(data), *(line.message for line in own)]).lower()
    writers = {line.writer for line in lines if line.writer and line.node and not line.is_made_by_daemon}
    bystanders = {writer for writer in writers if not _SERVES_CLUSTER.match(writer) and writer.lower() not in known}
    return [line for line in lines if line.writer not in bystanders]


def concerns_cluster(line: PastedLine) -> bool:
    """Say whether a line is from the cluster or a program that serves it, or is no line of a system log at all."""
    return line.is_made_by_daemon or line.node is None or _SERVES_CLUSTER.match(line.writer or "") is not None


def without_sequels(lines: list[PastedLine]) -> list[PastedLine]:
    """Drop what systemd says about a unit whose own program has logged a reason above it: that is only the result."""
    first_reasons: dict[tuple[str, str | None, str | None], int] = {}
    for line in sorted(lines, key=lambda line: line.source):
        if line.is_sure and clearest_words(line.message)[0] is Clarity.REASON:
            first_reasons.setdefault((line.line.file, line.node, line.writer), line.line.line)

    def is_sequel(line: PastedLine) -> bool:
        units = units_named_in(line.message) if line.writer == "systemd" else ()
        return any(first_reasons.get((line.line.file, line.node, unit), inf) < line.line.line for unit in units)

    return [line for line in lines if not is_sequel(line)]


def lines_before(data: ClusterData, stamps: Iterable[PartialTimestamp], length_s: int) -> list[PastedLine]:
    """Return the `pasted_lines` from the `length_s` seconds before any of `stamps`, and the undated ones."""
    lines, index = pasted_lines(data), _line_indexes_by_minute(data)
    indexes = set(index.get(None, ()))
    lag_s = LOG_LAG // SECOND
    for stamp in stamps:
        # A stamp with a day matches the lines of that day and those without one.  A stamp without a day matches any.
        days = {stamp.day, None} if stamp.day else {stamp.day, _ANY_DAY}
        first_minute = (stamp.second - length_s) // 60
        last_minute = (stamp.second + lag_s) // 60
        for minute in range(first_minute, last_minute + 1):
            for day in days:
                for number in index.get(PartialTimestamp(minute * 60 % DAY_S, day), ()):
                    if (lines[number].stamp or stamp).is_near(stamp, length_s, lag_s):
                        indexes.add(number)
    return [lines[number] for number in sorted(indexes)]


@per_cluster
def _line_indexes_by_minute(data: ClusterData) -> dict[PartialTimestamp | None, list[int]]:
    """Index the `pasted_lines` by minute, both under their own day and under `_ANY_DAY`.  Undated ones are under None."""
    indexes: dict[PartialTimestamp | None, list[int]] = defaultdict(list)
    for number, line in enumerate(pasted_lines(data)):
        minute = line.stamp and _minute_of(line.stamp)
        indexes[minute].append(number)
        if minute:
            indexes[minute._replace(day=_ANY_DAY)].append(number)
    return indexes


def _lines_near_troubles(data: ClusterData, lines: list[PastedLine]) -> Iterator[PastedLine]:
    """Yield the lines, except those of other programs that are far from any trouble.

    If nothing shows the cluster at work, anything that it logged may be a trouble, and so may the end of the text.
    """
    failed = [from_failures.trouble_of_failure(data, failure) for failure in failures(data)[-_MAX_FAILURES:]]
    speakers = frozenset(name for trouble in failed for name in trouble.speakers)
    is_cluster_active = cluster_has_worked(data)
    cluster_stamps = (
        line.stamp for line in lines if line.is_made_by_daemon and (line.is_sure or not is_cluster_active)
    )
    last_stamps = () if is_cluster_active else _last_stamps(data)
    stamps = chain(cluster_stamps, last_stamps, *(stamps_of(data, trouble) for trouble in failed))
    minutes = {_minute_of(stamp) for stamp in stamps if stamp}
    margin_s = CAUSE_TO_EFFECT // SECOND

    @cache
    def is_near(minute: PartialTimestamp) -> bool:
        return any(minute.is_near(other, margin_s, margin_s) for other in minutes)

    for line in lines:
        is_related = line.is_made_by_daemon or (line.writer and matches_program_name(line.writer.lower(), speakers))
        if line.stamp is None or is_related or is_near(_minute_of(line.stamp)):
            yield line


def is_at_the_end(data: ClusterData, time_us: int | None) -> bool:
    """Say whether the files contain nothing much later than `time_us`."""
    return time_us is None or time_us + CAUSE_TO_EFFECT >= _latest_us(data)


@per_cluster
def _latest_us(data: ClusterData) -> int:
    """Return the last time in the logs, or of a failure or a fencing that a status lists."""
    times = [data.window_us[1]]
    times += [failure.time_us for failure in failures(data)[-_MAX_FAILURES:]]
    times += [fencing.time_us for snapshot in data.snapshots for fencing in snapshot.fencings]
    return max(filter(None, times), default=0)


def _last_stamps(data: ClusterData) -> Iterator[PartialTimestamp | None]:
    """Yield the last time of each file that does not end long before the others."""
    for entry in data.inputs:
        if is_at_the_end(data, entry.last_time_us):
            timed = (line for line in reversed(pasted_text(data).get(entry.path, ())) if _LEADING_TIME.match(line.text))
            yield from (stamp_of(line.text) for line in islice(timed, 1))


def _minute_of(stamp: PartialTimestamp) -> PartialTimestamp:
    return stamp._replace(second=stamp.second // 60 * 60)


def _lines_of(data: ClusterData, entry: InputFile) -> Iterator[PastedLine]:
    """Yield the messages in a file, with their writers.  Typed commands are skipped, but tell whose output follows."""
    is_document = entry.format is not None and not entry.is_log  # of its lines, only errors are messages
    is_stopped_status = entry.format == CLUSTER_STOPPED  # its error has a finding of its own
    command = None  # the writer of the last command's output
    shows_settings = False  # that command prints a configuration file
    transcript = transcripts_of(data).get(entry.path)
    remarks = remark_lines(pasted_text(data)[entry.path]) if is_document or transcript else set()
    prose = _prose_lines(data, entry)
    for line, event, stamp, latest_us in _lines_with_times(data, entry):
        text = line.text
        if shows_settings and text.lstrip().startswith("#") and not _TYPED_BY_ROOT.match(text):
            continue  # a comment, which looks like a command after root's prompt
        if (prompt := parse_any_prompt(text.strip())) and (typed := _PROGRAM.match(prompt.command)):
            command = _writer_of_output(typed["command"], typed["program"])
            shows_settings = typed["program"] in _FILE_VIEWERS and bool(_SETTINGS_FILE.search(typed["command"]))
            continue
        if line.line in remarks or line.line in prose:
            continue
        if transcript and line.line in transcript.harmless_lines and not (event and event.time_us):
            continue
        kernel = "kernel" if _DMESG_PREFIX.match(text) else None
        is_log_line = kernel or _LEADING_TIME.match(text)
        header = data.fields_of(text)
        if header.node in data.other_hosts:
            continue
        is_exit_reason = event is not None and event.kind == "output-by-hand"
        is_message = header.level or command or is_log_line or is_exit_reason or _FILE_AND_LINE.match(text)
        if (is_document or shows_settings) and not is_message:
            continue
        if not is_log_line and (is_stopped_status or _COMMENT_OR_SETTING.match(text)):
            continue
        line_clarity = _clarity_of(header.program, text)
        if not header.message or line_clarity is None:
            continue
        # pcs and crm begin a message with the name of a node, which is not its writer.
        shell = command if command in ("pcs", "crm") and not header.has_time else None
        resource = base_name(event.resource) if event and event.resource else header.resource
        is_relayed = header.program in _STREAMS
        program = None if is_relayed else header.program
        writer = resource or shell or program or kernel or command
        is_from_program = (
            header.level
            or is_relayed
            or writer
            or ((is_log_line or _SHELL_TRACE.match(text)) and _LEVEL_INSIDE.search(text))
            or _SCRIPT_ERROR.match(header.message)
        )
        # Without a level, the message itself must report the problem: a program name such as fail2ban does not count.
        is_sure = is_exit_reason or bool(line_clarity and is_from_program and (header.level or clarity(header.message)))
        agent = header.program if header.resource else None
        yield PastedLine(
            line,
            header.node,
            writer,
            header.message,
            is_sure=is_sure,
            clarity=line_clarity,
            agent=agent,
            event=event,
            stamp=stamp,
            latest_us=latest_us,
        )


def _prose_lines(data: ClusterData, entry: InputFile) -> set[int]:
    """Return the numbers of the lines of a file that a person wrote, rather than pasted.

    A sentence is told by its words, and then stands for the sentences next to it.  In a file of notes, all is prose
    that has no program's header and follows no prompt.
    """
    events, paragraphs = _events_by_line(data).get(entry.path, {}), paragraph_numbers(data)
    is_notes = is_file_of_notes(entry.path)
    prose: set[int] = set()
    for _, group in groupby(pasted_text(data)[entry.path], lambda line: paragraphs.get(Source(line.file, line.line))):
        lines = list(group)
        is_output = parse_any_prompt(lines[0].text.strip()) is not None
        unmarked = [
            line for line in lines if line.line not in events and not _PROCESS.search(line.text, 0, _HEADER_COLUMNS)
        ]
        if not is_notes:  # in notes, people write the time, too
            unmarked = [line for line in unmarked if not _LEADING_TIME.match(line.text)]
        if is_notes and not is_output:
            prose.update(line.line for line in unmarked)
        elif not is_output and any(is_prose(line.text) or is_plain_sentence(line.text) for line in unmarked):
            prose.update(line.line for line in unmarked if is_prose(line.text) or not _PRINTED.match(line.text))
        else:  # programs, too, say "we" and "I think"
            prose.update(line.line for line in unmarked if is_prose(line.text) and not _PRINTED.match(line.text))
    return prose


def _lines_with_times(
    data: ClusterData, entry: InputFile
) -> list[tuple[Evidence, Event | None, PartialTimestamp | None, int | None]]:
    """Return a file's potentially relevant lines, each with its event, its timestamp and the time of the next event."""
    events = _events_by_line(data).get(entry.path, {})
    lines = pasted_text(data)[entry.path]
    first_timed_line = next((line.line for line in lines if _LEADING_TIME.match(line.text)), lines[-1].line)
    dated_lines = []
    stamp = None
    latest_us = entry.last_time_us if entry.is_log else None
    for line in reversed(lines):  # backwards, as a line without a time gets that of the next one
        event = events.get(line.line)
        is_timed = _LEADING_TIME.match(line.text)
        if is_timed and not event and not _may_be_relevant(line.text.translate(_NO_DIGITS)):
            continue
        if is_timed:
            stamp = stamp_of(line.text)
        elif line.line <= first_timed_line:  # it is above the log
            stamp = None
        if event and event.time_us:
            latest_us = event.time_us
        dated_lines.append((line, event, stamp, latest_us if stamp else None))
    return dated_lines[::-1]


@lru_cache(maxsize=4096)  # most lines of a busy machine differ only in their numbers
def _may_be_relevant(text: str) -> bool:
    """Say whether a log line is an error or warning, or from an agent: some symptoms match agents' progress messages."""
    return bool(clarity(text) or is_complaint(text) or _WARNING_OR_AGENT.search(text))


@per_cluster
def _events_by_line(data: ClusterData) -> dict[str, dict[int, Event]]:
    first_lines = {file: lines[0].line for file, lines in pasted_text(data).items() if lines}
    events_by_file: dict[str, dict[int, Event]] = {file: {} for file in first_lines}
    for event in data.event_rows:
        if event.file in first_lines and event.line >= first_lines[event.file]:
            events_by_file[event.file][event.line] = event
    return events_by_file


def _clarity_of(program: str | None, text: str) -> int | None:
    """Return the clarity of a line, or None if it is known to be harmless.

    Pacemaker's routine messages can sound like problems: "Checking for expired actions".
    """
    if _NO_TROUBLE.search(text) or is_harmless(text):
        return None
    is_routine = program in PACEMAKER_DAEMONS and _BELOW_WARNING.search(text) and not _AGENT_OUTPUT.search(text)
    return 0 if is_routine else clarity(_DETAILS.sub("", text))


def _writer_of_output(command: str, program: str) -> str | None:
    """Return the source of a command's output: the log that it prints, or the program itself; None for a status command."""
    if program in _FILE_VIEWERS and (log := _LOG_FILE.search(command)):
        return log[1]
    return None if _SHOWS_STATE.search(command) else program


@per_cluster
def named_resources(data: ClusterData) -> frozenset[str]:
    """Return the resources that the cluster names.

    Agents' errors are ignored, since people forget to anonymize them.
    """
    named = (event.resource for event in data.event_rows if event.kind != "agent-error")
    failed = (operation.resource for operation in data.failed_operations)
    shown = (state.id for state in data.resources)
    return frozenset(base_name(name) for name in chain(named, failed, shown) if name)
