"""Parses what cron and systemd log when they run a job."""

import posixpath
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.reader.message import LogMessage

CRON_PROGRAMS = r"CROND?|crond?|/USR/SBIN/CRON"
CRON_RECORD = r"\((?P<user>\S+)\) CMD(?P<end>END)? \("  # how the message of a job's start or end begins
_CRON_JOB = lazy_compile(rf"{CRON_RECORD}(?P<command>.+)\)")
_SCRIPT = lazy_compile(r"(?<![\w>])/(?:usr/local|opt|srv|root|home|etc/cron)[\w./-]+")
# The paths in these are what a job works on, not what it runs.
_DATA_ARGUMENTS = lazy_compile(
    r"(?<![\w.-])(?P<program>cd|find|rm|mv|cp|ln|tar|rsync|gzip|touch|du|ch(?:mod|own|grp)) (?:(?!-exec)[^;&|])*"
    r"|> *\S+"
)
_QUOTED = r""""[^"]*"|'[^']*'|`[^`]*`|\$\([^()]*\)"""  # and substituted commands
_QUOTED_OR_SEPARATOR = lazy_compile(rf"{_QUOTED}|(&&|\|\||;)")
_WORD = lazy_compile(rf"(?:{_QUOTED}|\S)+")
_GUARDS = frozenset({"[", "[[", "test", "if", "cd", "-v", "export", "."})  # only prepare the job; "-v" is "command -v"
_BEGINNING_VERBS = ("Starting", "Started", "Stopping", "Reloading")
_ENDING_VERBS = ("Started", "Finished")
_DESCRIBED_JOB = r": (?:Starting|Started|Stopping|Reloading|Finished) (?!Session )"
_JOB_LINE = lazy_compile(rf"(?i:crond?)\[|systemd\[1\](?:: (?:[A-Za-z ]{{0,16}} )?[\w@.:-]+\.service|{_DESCRIBED_JOB})")
_JOB_VERB = lazy_compile(_DESCRIBED_JOB)
_UNIT_JOB = lazy_compile(r"(?P<verb>Starting|Started|Stopping|Reloading) (?P<unit>[\w@.:-]+\.(?:service|mount))\b")
_UNIT_END = lazy_compile(
    r"(?:Finished |Started )?(?P<unit>[\w@.:-]+\.service)(?: - |\.$|: Deactivated|: Succeeded|: Failed with)"
)
_FAILED_START = lazy_compile(r"Failed to start (?P<unit>[\w@.:-]+\.(?:service|mount)\b)?")
_STARTING = lazy_compile(r"Starting (?P<name>.+?)(?: - .*|\.\.\.)$")  # an older systemd gives only the description


class CronJob(NamedTuple):
    """A command that cron ran."""

    user: str
    command: str

    @property
    def name(self) -> str:
        """The site's own script that it runs, or else its first program."""
        if script := _SCRIPT.search(_DATA_ARGUMENTS.sub(r"\g<program> ", self.command)):
            return posixpath.basename(script[0].rstrip("/"))
        commands = _QUOTED_OR_SEPARATOR.sub(lambda found: "\n" if found[1] else found[0], self.command).split("\n")
        programs = filter(None, map(_program_of, commands))
        return next((posixpath.basename(program) for program in programs if program not in _GUARDS), self.command)


def _program_of(command: str) -> str | None:
    """Return the first word of a simple command that is neither an assignment nor a prefix."""
    words = (word.strip("(){\"'") for word in _WORD.findall(command) if "=" not in word)
    return next((word for word in words if word not in ("", "then", "command")), None)


class UnitJob(NamedTuple):
    """What systemd did with a unit."""

    verb: str  # "Starting", "Started", "Stopping" or "Reloading"
    unit: str  # its name; if that is not known, its description in quotes

    @property
    def is_service(self) -> bool:
        """Whether the unit is a service."""
        return not self.unit.endswith(".mount")


class JobRun(NamedTuple):
    """A job from its start to its end."""

    name: str
    start: LogMessage
    end_us: int | None  # None: it had not ended


def may_report_run(line: str) -> bool:
    """Say quickly whether `cron_runs` or `unit_runs` may need a line."""
    return _JOB_LINE.search(line) is not None


def may_report_job(line: str) -> bool:
    """Say quickly whether a line can be about a cron job or a unit."""
    return " CMD (" in line or (" systemd" in line and (".service" in line or _JOB_VERB.search(line) is not None))


def cron_job_in(message: LogMessage) -> CronJob | None:
    """Return the cron job whose start a message reports."""
    job = _CRON_JOB.match(message.text, 0, MAX_QUOTE_LENGTH)
    return CronJob(job["user"], job["command"].strip()) if job and not job["end"] else None


def finished_command_in(message: LogMessage) -> str | None:
    """Return the command of the cron job whose end a message reports; only cronie logs that."""
    job = _CRON_JOB.match(message.text, 0, MAX_QUOTE_LENGTH)
    return job["command"].strip() if job and job["end"] else None


def unit_job_in(message: LogMessage) -> UnitJob | None:
    """Return the start, stop or reload of a unit that a message reports."""
    if message.unit:
        verb = message.text.partition(" ")[0]
        return UnitJob(verb, message.unit) if verb in _BEGINNING_VERBS else None
    job = _UNIT_JOB.match(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return UnitJob(job["verb"], job["unit"]) if job else None


def finished_unit_in(message: LogMessage) -> str | None:
    """Return the service whose start or run has ended, by a message."""
    if message.unit:
        return message.unit if message.text.startswith(_ENDING_VERBS) else None
    end = _UNIT_END.match(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return end["unit"] if end else None


def failed_starts(messages: Iterable[LogMessage]) -> set[Source]:
    """Return the lines "Starting ..." of the units whose start then failed."""
    starting: dict[str | None, list[Source]] = {}  # several logs may have the line
    failed: set[Source] = set()
    for message in messages:
        job = unit_job_in(message)
        if job and job.verb == "Starting":
            starting.setdefault(job.unit, []).append(message.source)
        elif message.program == "systemd" and (failure := _FAILED_START.match(message.text, 0, MAX_QUOTE_LENGTH)):
            failed.update(starting.pop(message.unit or failure["unit"], ()))
        elif message.text.startswith(_ENDING_VERBS):
            starting.pop(finished_unit_in(message), None)
    return failed


def starting_name_in(message: LogMessage) -> str | None:
    """Return the name or description of the unit that systemd is starting, by a message."""
    start = _STARTING.match(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return start["name"].strip() if start else None


def cron_runs(messages: Sequence[LogMessage]) -> Iterator[JobRun]:
    """Yield the runs whose end cron would log: cronie as CMDEND, Debian's as the end of the parent's PAM session."""
    sessions = {line.pid: line.time_us for line in messages if "(cron:session): session opened" in line.text}
    closed = {line.pid: line.time_us for line in messages if "(cron:session): session closed" in line.text}
    jobs = [(line, job) for line in messages if (job := cron_job_in(line))]
    ends = [(line.time_us, command) for line in messages if (command := finished_command_in(line))]
    for line, job in sorted(jobs, key=lambda pair: pair[0].pid):
        parents = [
            pid for pid, time_us in sessions.items() if pid < line.pid and abs(line.time_us - time_us) <= ROUNDING
        ]
        if parents:
            del sessions[min(parents)]
            yield JobRun(job.name, line, closed.get(min(parents)))
        elif ends:
            later = (time_us for time_us, command in ends if command == job.command and time_us >= line.time_us)
            yield JobRun(job.name, line, next(later, None))


def unit_runs(messages: Sequence[LogMessage]) -> Iterator[JobRun]:
    """Yield the runs of services from systemd's "Starting" on."""
    starting: dict[str, LogMessage] = {}
    ended: dict[str, LogMessage] = {}
    for message in messages:
        job, finished = unit_job_in(message), finished_unit_in(message)
        if job and job.verb == "Starting":
            if not _is_late_copy(message, ended.get(job.unit)):
                starting[job.unit] = message
        elif finished and finished in starting:
            ended[finished] = message
            yield JobRun(finished, starting.pop(finished), message.time_us)
    yield from (JobRun(unit, message, None) for unit, message in starting.items())


def _is_late_copy(start: LogMessage, end: LogMessage | None) -> bool:
    """Say whether another log has the start of a run that has just ended.  At boot, syslog dates lines as it gets them."""
    return end is not None and start.source.file != end.source.file and start.time_us - end.time_us <= ROUNDING
