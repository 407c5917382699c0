"""Finds the error lines of any program in short texts: people paste the lines that they think are the reason.

In full logs there are too many such lines, and the cluster's own messages are clearer.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.claim import Topic
from ha_report.incident.event_lookups import events_of
from ha_report.incident.history.overtaken import is_overtaken
from ha_report.incident.lines.message_clarity import clarity
from ha_report.incident.lines.shell_prompt import command_in
from ha_report.incident.lines.whole_text import whole_text
from ha_report.incident.model import CLUSTER_STOPPED, Evidence, Source
from ha_report.incident.nodes.ended_units import is_about_other_unit
from ha_report.incident.resource_names import base_name
from ha_report.knowledge.base import is_harmless
from ha_report.knowledge.model import PACEMAKER

if TYPE_CHECKING:
    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident
    from ha_report.incident.model import InputFile

_WARNING = when_used(r"(?<!\S)(?i:warn(?:ing)?):\s")
_NO_TROUBLE = when_used(
    r"fail[- ]?count|failure-timeout|on-fail|^\s*(?:Hint|Loaded|Active|Process|Main PID): |(?:errors?|failures?|failed)[=: ]+0\b|\bno errors?\b|0 errors|^\s*Failed (?:\w+ )?actions:|^\W*\w*OFFLINE: \[|disables this message|\[<[0-9a-f]{8,16}>\] ",
    re.IGNORECASE,
)
_SCRIPT_ERROR = when_used(r"/(?:\S+/)?(?:resource\.d|init\.d)/\S+: (?:line )?\d+: ")
# Commands that print a state, a setting or a file: words such as "failed" and "missing" in it are no messages.
_SHOWS_STATE = when_used(
    r"^(?:crm_mon|cibadmin|cat|[ef]?grep|tail|head|less|more|vim?|sed|ls|ps|ip|ss|netstat|df|journalctl|dmesg|corosync-\w+tool)\b"
    r"|^(?:pcs|crm) (?:\w+ )?(?:property|constraint|resources?|stonith|nodes|list|describe)(?: +[-|]|$)|\b(?:status|show|config)\b"
)
_PROGRAM = when_used(r"(?:sudo +)?(?:/\S{0,200}/)?(?P<command>(?P<program>[a-z][\w.-]*)(?: .*|$))")
_PRINT_FILES = ("cat", "tail", "head", "less", "more", "grep", "egrep")
_LOG_FILE = when_used(r"(?<![\w.-])([\w.-]{1,80}[._](?:log|err|out|trc)|messages|syslog|ha-log|errorlog)(?![\w/-])")
# A time near the beginning makes a line one of a log, whatever its format; a status has words before its times.
_OWN_TIME = when_used(r"(?!\s*(?:[*+]|Last |last-|Active: |Current )).{0,32}?(?<!\d)\d\d:\d\d:\d\d")
_LEVEL_INSIDE = when_used(r"\b(?:ERROR|FATAL|PANIC|ALERT|CRIT(?:ICAL)?)\b|\[(?:error|emerg|crit|alert)\]")
_DETAILS = when_used(r" \| \w+=.*")  # which Pacemaker adds in its own log: " | nodeid=1 previous=unknown"
_BELOW_WARNING = when_used(r"[:)]\s+(?:notice|info|debug|trace): ")
# What an agent printed, or its result.
_PASSED_ON = when_used(r"output|std(?:err|out)| \[ (?!input=)|: (?:error|Timed Out)")
_OF_DMESG = when_used(r"\[ *\d{1,9}\.\d{6}\] |\[\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}\] ")


class PastedLine(NamedTuple):
    """A line that reports an error."""

    line: Evidence
    node: str | None
    writer: str | None  # the resource, or else the program
    message: str
    is_sure: bool  # names trouble, and a program or a level stands before it; other lines can be anybody's text
    clarity: int
    agent: str | None = None  # that wrote it: agents log as "pgsql(r_db)[123]"
    operation: str | None = None  # of the resource, whose output it is


@per_incident
def pasted_lines(incident: Incident) -> list[PastedLine]:
    """Return the lines of short texts, those that report an error first, and of them the clearest."""
    texts = whole_text(incident)
    found = [line for entry in incident.inputs if entry.path in texts for line in _lines_of(incident, entry)]
    # corosync warns of its links at every start; the rule on the network reports those that stay down.
    links = {(event.file, event.line) for event in events_of(incident, "link-lost")}
    found = [line for line in found if (line.line.file, line.line.line) not in links]
    if not incident.failed_operations:  # else any line may be its reason
        found = [line for line in found if not is_about_other_unit(incident, line.writer, line.message)]
    return sorted(found, key=lambda line: (not line.is_sure, -line.clarity))


def open_lines(incident: Incident) -> list[PastedLine]:
    """Return the `pasted_lines` after which the cluster did not recover."""
    times = {(event.file, event.line): event.time_us for event in incident.event_rows} if whole_text(incident) else {}
    sources = ((line, Source(line.line.file, line.line.line)) for line in pasted_lines(incident))
    return [line for line, source in sources if not is_overtaken(incident, source, times.get(source))]


def pasted_warnings(incident: Incident) -> list[PastedLine]:
    """Return the warnings among the `open_lines`, whatever their words are."""
    if incident.snapshots:
        return []
    return [line for line in open_lines(incident) if line.writer and _WARNING.search(line.line.text)]


def is_unanswered(incident: Incident, findings: Iterable[Finding]) -> bool:
    """Say whether the findings are only notices; advice on the configuration is no answer to a log without a status, either."""
    ignored = None if incident.snapshots else Topic.RISK
    return all(finding.severity == "notice" or finding.claim.topic == ignored for finding in findings)


def _lines_of(incident: Incident, entry: InputFile) -> Iterator[PastedLine]:
    path = entry.path
    is_document = entry.format is not None and not entry.is_log  # of its lines, only errors are messages
    is_answer = entry.format == CLUSTER_STOPPED  # its error has a finding of its own
    events = {event.line: event for event in incident.event_rows if event.resource and event.file == path}
    resources = {number: base_name(event.resource or "") for number, event in events.items()}
    command = None
    for line in whole_text(incident)[path]:
        text = line.text
        if (prompt := command_in(text.strip())) and (typed := _PROGRAM.match(prompt.command)):
            command = _writer_below(typed["command"], typed["program"])
            continue
        header = incident.fields_of(text)
        if not header.message or _NO_TROUBLE.search(text) or is_harmless(text):
            continue
        of_kernel = "kernel" if _OF_DMESG.match(text) else None
        is_logged = of_kernel or _OWN_TIME.match(text)
        if (is_document and not (header.level or command or is_logged)) or (is_answer and not is_logged):
            continue
        of_shell = (
            command if command in ("pcs", "crm") and not header.has_time else None
        )  # they put a node's name first
        writer = resources.get(line.line) or header.resource or of_shell or header.program or of_kernel or command
        names_writer = (
            header.level or writer or (is_logged and _LEVEL_INSIDE.search(text)) or _SCRIPT_ERROR.match(header.message)
        )
        clear = 0 if _is_routine(header.program, text) else clarity(_DETAILS.sub("", text))
        agent = header.program if header.resource else None
        event, is_sure = events.get(line.line), clear > 0 and bool(names_writer)
        operation = event.operation if event and event.kind.startswith("agent-") else None
        yield PastedLine(line, header.node, writer, header.message, is_sure, clear, agent, operation)


def _is_routine(program: str | None, text: str) -> bool:
    """Say whether Pacemaker tells of its usual work, in words that can sound like trouble: "Checking for expired actions"."""
    return program in PACEMAKER and _BELOW_WARNING.search(text) is not None and _PASSED_ON.search(text) is None


def _writer_below(command: str, program: str) -> str | None:
    """Return who wrote the lines below a command: the log that it prints, else itself; None if it prints a state."""
    if program in _PRINT_FILES and (log := _LOG_FILE.search(command)):
        return log[1]
    return None if _SHOWS_STATE.search(command) else program
