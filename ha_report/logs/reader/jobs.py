"""Parses what cron and systemd log when they run a job, and finds the runs of cron jobs and timers in a period."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.unit_setup import with_unit_name
from ha_report.files.safe_regex import lazy_compile
from ha_report.logs.lines.quotes import MAX_QUOTE_LENGTH
from ha_report.logs.reader.input_logs import job_lists
from ha_report.logs.reader.merged_logs import LogReader, nodes_of
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import system_messages, whole_seconds
from ha_report.troubles.model import TimeRange

_CRON_JOB = lazy_compile(r"\((?P<user>\S+)\) CMD \((?P<command>.+)\)")
_CRON_END = lazy_compile(r"\(\S+\) CMDEND \((?P<command>.+)\)")
_UNIT_JOB = lazy_compile(r"(?P<verb>Starting|Started|Stopping|Reloading) (?P<unit>[\w@.:-]+\.(?:service|mount))\b")
_UNIT_END = lazy_compile(
    r"(?:Finished |Started )?(?P<unit>[\w@.:-]+\.service)(?: - |\.$|: Deactivated|: Succeeded|: Failed with)"
)
_TIMER_RUN = lazy_compile(r"Starting (?P<name>.+?)(?: - .*|\.\.\.)$")  # an older systemd gives only the description
_MAX_TIMERS = 5000


class CronJob(NamedTuple):
    """A command that cron ran."""

    user: str
    command: str


class UnitJob(NamedTuple):
    """What systemd did with a unit."""

    verb: str  # "Starting", "Started", "Stopping" or "Reloading"
    unit: str


class ScheduledJob(NamedTuple):
    """One run of a cron job or a timer."""

    name: str  # its command or unit
    time_us: int  # in whole seconds
    line: Evidence


def may_report_job(line: str) -> bool:
    """Say quickly whether a line can be about a cron job or a unit."""
    return " CMD (" in line or (" systemd" in line and (".service" in line or "Starting " in line))


def cron_job_in(message: LogMessage) -> CronJob | None:
    """Return the cron job whose start a message reports."""
    job = _CRON_JOB.match(message.text, 0, MAX_QUOTE_LENGTH)
    return CronJob(job["user"], job["command"].strip()) if job else None


def finished_command_in(message: LogMessage) -> str | None:
    """Return the command of the cron job whose end a message reports; only cronie logs that."""
    end = _CRON_END.match(message.text, 0, MAX_QUOTE_LENGTH)
    return end["command"].strip() if end else None


def unit_job_in(message: LogMessage) -> UnitJob | None:
    """Return the start, stop or reload of a unit that a message reports."""
    job = _UNIT_JOB.match(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return UnitJob(job["verb"], job["unit"]) if job else None


def finished_unit_in(message: LogMessage) -> str | None:
    """Return the service whose start or run has ended, by a message."""
    end = _UNIT_END.match(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return end["unit"] if end else None


def scheduled_jobs(data: ClusterData, node: str | None, period: TimeRange) -> list[ScheduledJob]:
    """Return the cron jobs and timers that started on a node in a period: those in its system log, then the listed ones."""
    messages = system_messages(data, node, period, may_report_job)
    messages += _job_list_reader(data).messages(whole_seconds(period), [node] if node else [], wanted=may_report_job)
    jobs = (
        ScheduledJob(name, message.second_us, message.quoted_lines[0])
        for message in messages
        if (name := _scheduled_name(data, message))
    )
    return list(dict.fromkeys(jobs))


def _scheduled_name(data: ClusterData, message: LogMessage) -> str | None:
    if job := cron_job_in(message):
        return job.command.removesuffix(" ...")
    run = _TIMER_RUN.match(message.text, 0, MAX_QUOTE_LENGTH) if message.program == "systemd" else None
    return run["name"].strip() if run and _is_of_timer(data, message) else None


def _is_of_timer(data: ClusterData, message: LogMessage) -> bool:
    if message.source.file in _job_list_reader(data).logs:  # jobs.txt has only the units of timers
        return True
    if message.node is None:
        return False
    job = _UNIT_JOB.match(with_unit_name(data, message.node, message.text))
    return job is not None and job["unit"] in _units_of_timers(data, message.node)


@per_cluster
def _job_list_reader(data: ClusterData) -> LogReader:
    return LogReader(job_lists(data), data.fields_of, nodes_of(data))


@per_cluster
def _units_of_timers(data: ClusterData, node: str) -> set[str]:
    """Return the services in the output of `systemctl list-timers`, which sos saves."""
    list_files = (file for file in data.inputs if file.node == node and "list-timers" in file.path)
    lines = (line for file in list_files for line in data.quotes.line_range(file.path, 1, _MAX_TIMERS))
    return {word for line in lines for word in line.text.split() if word.endswith(".service")}
