"""Finds the runs of cron jobs and timers in a period."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_order import TimeRange
from ha_report.logs.reader.input_logs import job_lists
from ha_report.logs.reader.jobs import cron_job_in, may_report_job, starting_name_in, unit_job_in
from ha_report.logs.reader.merged_logs import LogReader, nodes_of
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import system_messages, whole_seconds

_MAX_TIMERS = 5000


class ScheduledJob(NamedTuple):
    """One run of a cron job or a timer."""

    name: str  # its command or unit
    time_us: int  # in whole seconds
    line: Evidence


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
    name = starting_name_in(message)
    return name if name and _is_of_timer(data, message) else None


def _is_of_timer(data: ClusterData, message: LogMessage) -> bool:
    if message.source.file in _job_list_reader(data).logs:  # jobs.txt has only the units of timers
        return True
    if message.node is None:
        return False
    job = unit_job_in(message)
    return job is not None and job.unit in _units_of_timers(data, message.node)


@per_cluster
def _job_list_reader(data: ClusterData) -> LogReader:
    return LogReader(job_lists(data), data.fields_of, nodes_of(data))


@per_cluster
def _units_of_timers(data: ClusterData, node: str) -> set[str]:
    """Return the services in the output of `systemctl list-timers`, which sos saves."""
    list_files = (file for file in data.inputs if file.node == node and "list-timers" in file.path)
    lines = (line for file in list_files for line in data.quotes.line_range(file.path, 1, _MAX_TIMERS))
    return {word for line in lines for word in line.text.split() if word.endswith(".service")}
