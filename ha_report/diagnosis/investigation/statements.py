"""Everything that was said on a node in a period, from all sources, and how closely each speaker belongs to a resource."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from enum import IntEnum
from functools import lru_cache
from pathlib import PurePosixPath
from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import between, events_of
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import (
    Level,
    Weight,
    bare_message,
    clause_of,
    is_complaint,
    is_general,
    level_of,
    tells_nothing,
    weight_of,
)
from ha_report.incident.lines.service_logs import errors_in_service_log, service_log_between
from ha_report.incident.lines.system_log import lines_between, programs_of
from ha_report.incident.model import Event, Source
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import agent_message, failures, lines_of_agent
from ha_report.incident.operations.run_periods import period_of
from ha_report.incident.resource_names import base_name
from ha_report.incident.trouble import Period
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.times import SECOND

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

# They log errors on any busy machine, and seldom about a resource.
_BACKGROUND = when_used(
    r"(?i)(?:sshd|cron|anacron|su|sudo|runuser|login|systemd|dbus|polkit|chrony|ntp|snmp|rsyslog|syslog-ng|postfix|sendmail|audit"
    r"|pacemaker|crm|cib|stonith|fence_|attrd|lrmd|pengine|tengine|ccm|logd)(?:$|d\b|[-_/.]|(?<=_))"
)
_SHORT = 200  # characters that `bare_message` leaves whole
_COMMON_WORDS = frozenset(
    ("res", "rsc", "resource", "service", "server", "cluster", "clone", "prim", "bin", "bash", "run")
)


class Origin(IntEnum):
    """Who wrote a line, the closest to the resource first."""

    SERVICE = 0  # or another program that names it
    AGENT = 1
    KERNEL = 2
    PASTE = 3  # somebody chose the line, which can be of any program or none
    BYSTANDER = 4  # any other program: it may be the service under an unknown name


class Statement(NamedTuple):
    """What a program said in one line, or in lines that belong together."""

    source: Source
    words: str
    level: Level
    origin: Origin
    speaker: str = ""  # the program, or the path of its log
    time_us: int = 0

    @property
    def weight(self) -> Weight:
        """Return how much it tells about a failure."""
        if self.origin is not Origin.AGENT and self.level is Level.NONE and not is_complaint(self.words):
            return Weight.NOTHING
        return weight_of(self.words, self.level)


@per_incident
def statements_of(incident: Incident, failure: Failure) -> tuple[Statement, ...]:
    """Return what was said on the node while the operation ran; each source in its own order."""
    period = period_of(incident, failure)
    logged = statements_in(incident, failure, failure.node, period) if period else []
    return (*_joined(lines_of_agent(incident, failure)), *logged, *_of_checks(incident, failure, logged))


def statements_in(incident: Incident, failure: Failure, node: str | None, period: Period) -> list[Statement]:
    """Return the lines of the service's own log and of the system log, without those of the cluster and its agents."""
    found = [
        Statement(
            Source(line.file, line.line), clause_of(line.text), level_of(line.text), Origin.SERVICE, path, time_us
        )
        for time_us, path, line in service_log_between(incident, failure, node, *period)
    ]
    if failure.operation == "monitor":  # an init script reports success, although its program has ended with an error
        output = between(events_of(incident, "agent-output"), *period)
        own = (
            event for event in output if event.writer == node and base_name(event.resource or "") == failure.resource
        )
        of_start = _joined(event for event in own if event.operation == "start")
        found += [line._replace(origin=Origin.SERVICE, speaker=failure.agent_type or "") for line in of_start]
    return [*found, *system_statements(incident, node, period, service_names(incident, failure))]


@per_incident  # the failures of a resource share its good periods
def system_statements(incident: Incident, node: str | None, period: Period, names: frozenset[str]) -> list[Statement]:
    """Return the lines of the system log, without those of the cluster and its agents; `names` are those of the service.

    Of other programs, lines that tell nothing are left out: they are most of a busy log.
    """
    found, naming = [], re.compile(rf"(?:{'|'.join(map(re.escape, sorted(names)))})d?(?![a-z])")
    for time_us, line in lines_between(incident, node, *period):
        if tells_nothing(line.text) and not (names and naming.search(line.text.lower())):
            continue
        fields = incident.fields_of(line.text)
        if fields.program is None or fields.resource:
            continue
        program, text = fields.program, fields.message
        if (origin := _origin(incident, names, program, text)) is not None:
            found.append(
                Statement(Source(line.file, line.line), clause_of(text), level_of(line.text), origin, program, time_us)
            )
    return found


def _joined(events: Iterable[Event]) -> list[Statement]:
    """Return the agent's lines in order; one that only continues the line before is joined to it."""
    found: list[Statement] = []
    for event in events:
        text = agent_message(event)
        words = bare_message(clause_of(text)) if len(clause_of(text)) < _SHORT else clause_of(text)
        if found and found[-1].source.file == event.file and _continues(found[-1].words, words):
            gap = " " if found[-1].words.endswith((":", ",")) else ": "
            level = max(found[-1].level, Level.NONE) if is_general(words) else found[-1].level
            found[-1] = found[-1]._replace(words=f"{found[-1].words}{gap}{words}", level=level)
            continue
        # Agents log as errors that something failed, and as warnings why: only the level of what they quote counts.
        level = level_of(text)
        if event.kind == "agent-output" and level is Level.NONE and not is_complaint(words):
            level = Level.LOW
        time_us = (event.time_us or 0) // SECOND * SECOND
        found.append(Statement(Source(event.file, event.line), words, level, Origin.AGENT, time_us=time_us))
    return found


def _continues(before: str, words: str) -> bool:
    """Say whether a line belongs to the one before: that ends open or is a banner, or this one is only the error."""
    is_banner = before.startswith(("***", "===")) and len(before) < _SHORT
    return before.endswith((":", ",")) or is_banner or is_general(words)


def _of_checks(incident: Incident, failure: Failure, logged: list[Statement]) -> Iterator[Statement]:
    """Yield the reasons in a test of the configuration and in the status of a unit, which were gathered later."""
    known = {statement.source for statement in logged}
    for line in errors_in_service_log(incident, failure, with_logs=failure.time_us is None):
        source, fields = Source(line.file, line.line), incident.fields_of(line.text)
        text = fields.message if fields.program and fields.node else line.text
        if source not in known and clarity(text) >= Clarity.TROUBLE:
            yield Statement(source, clause_of(text), level_of(line.text), Origin.SERVICE, time_us=failure.time_us or 0)


def _origin(incident: Incident, names: frozenset[str], program: str, text: str) -> Origin | None:
    """Return how a line of the system log belongs to the resource with `names`; None if it is about something else."""
    if program in CLUSTER_DAEMONS:
        return None
    name = program.rpartition("/")[2].lower()
    if _is_one_of(name, names) or _is_one_of(program.lower(), names):
        return Origin.SERVICE
    if program == "kernel":
        return Origin.KERNEL
    if program == "systemd":
        unit, is_of_unit, _ = text.partition(".service: ")
        return Origin.SERVICE if is_of_unit and _is_one_of(unit.lower(), names) else None
    if _BACKGROUND.match(program) or _is_one_of(name, _names_of_failed(incident)):
        return None
    return Origin.BYSTANDER


@lru_cache(maxsize=1024)
def _is_one_of(program: str, names: frozenset[str]) -> bool:
    """Say whether a program has one of `names`, also as a daemon (food) or with a suffix (foo-server, foo/smtpd)."""
    stem = re.split(r"[-_/@.\d]", program)[0]
    return not names.isdisjoint((program, stem, stem.removesuffix("d")))


def service_names(incident: Incident, failure: Failure) -> frozenset[str]:
    """Return the names under which the service may log: by its agent, its resource, and the programs in its parameters."""
    values = dict(parameters_of(incident, failure.resource) or {}).values()
    programs = [PurePosixPath(value.split()[0]).name for value in values if re.match(r"/\S*bin/\S", value)]
    words = re.findall(r"[A-Za-z]{3,}", f"{failure.resource} {failure.agent_type or ''}")
    return frozenset(name.lower() for name in (*programs_of(incident, failure), *programs, *words)) - _COMMON_WORDS


@per_incident
def _names_of_failed(incident: Incident) -> frozenset[str]:
    one_each = {failure.resource: failure for failure in failures(incident)}
    return frozenset(name for failure in one_each.values() for name in service_names(incident, failure))
