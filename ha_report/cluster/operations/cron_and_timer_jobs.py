"""Finds the cron jobs and systemd timers that started just before a monitor failed."""

import posixpath
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.unit_setup import with_unit_name
from ha_report.cluster.operations.model import Failure
from ha_report.cluster.time_tolerances import CLOCK_SKEW, JOB_TO_MONITOR, ZONE_STEP
from ha_report.files.safe_regex import lazy_compile
from ha_report.logs.lines.quotes import NEARBY_LINES
from ha_report.logs.lines.timestamps import DAY_S, PartialTimestamp, stamp_at, stamp_of, stamps_of
from ha_report.times import SECOND, microseconds
from ha_report.troubles import from_failures

_MAX_FAILURES, _MAX_JOB_LINES, _MAX_RANGES = 5, 5000, 20
_LOGS_OF_CRON = ("syslog", "messages", "cron", "cron.log", "journal.log")
_CRON = lazy_compile(r"(?i)\bCROND?\[\d+\]: \(\S+\) CMD \((?P<job>.+)\)")
_TIMER = lazy_compile(r"systemd\[1\]: Starting (?P<job>.+?)(?: - .*|\.\.\.)$")  # jobs.txt has only the units of timers
# sysstat only records the load, and does so every few minutes, so it often runs just before a failure.
_SYSSTAT = lazy_compile(r"\b(?:sa1|sysstat-collect)\b")


class ScheduledJob(NamedTuple):
    """One run of a job."""

    name: str  # its command or unit
    time_us: int  # in whole seconds
    line: Evidence


def is_recurring_monitor(failure: Failure) -> bool:
    """Say whether a recurring monitor failed, which means that the service had been running."""
    return failure.operation == "monitor" and not failure.is_probe


@per_cluster
def jobs_before(data: ClusterData, failure: Failure) -> list[list[ScheduledJob]]:
    """For each of the monitor's first failures, return the jobs that started since its previous run."""
    failure_times = [microseconds(run.time) for run in failure.operations if run.time is not None][:_MAX_FAILURES]
    lines = _job_lines(data, failure)
    return [list(_jobs_just_before(data, failure, lines, time_us)) if lines else [] for time_us in failure_times]


def _jobs_just_before(
    data: ClusterData, failure: Failure, lines: list[Evidence], time_us: int
) -> Iterator[ScheduledJob]:
    interval_s = (failure.first.interval_ms or 10_000) // 1000
    look_back_s = min(interval_s + CLOCK_SKEW // SECOND, JOB_TO_MONITOR // SECOND)
    times_of_day_s = [(time_us // SECOND + zone_s) % DAY_S for zone_s in _utc_offsets_s(data, failure)]
    days = {stamp_at(time_us, data.zone).day, stamp_at(time_us).day, None}
    for line in lines:
        stamp = stamp_of(line.text)
        if stamp is None or stamp.day not in days:
            continue
        match = _CRON.search(line.text) or _TIMER.search(line.text)
        if match is None or _SYSSTAT.search(match["job"]):
            continue
        lead_times_s = [
            (failed_s - stamp.second) % DAY_S
            for failed_s in times_of_day_s
            if stamp.is_near(PartialTimestamp(failed_s, None), look_back_s, 0)
        ]
        if lead_times_s and _is_job_line(data, failure.node, line):
            yield ScheduledJob(
                match["job"].strip().removesuffix(" ..."), (time_us // SECOND - lead_times_s[0]) * SECOND, line
            )


def _utc_offsets_s(data: ClusterData, failure: Failure) -> set[int]:
    """Return the possible UTC offsets of the logs of a failure."""
    trouble, step_s = from_failures.trouble_of_failure(data, failure), ZONE_STEP // SECOND
    if trouble.time_us is None:
        return {0}
    offsets_s = (first.second - trouble.time_us // SECOND for first in stamps_of(data, trouble))
    return {0, *(round(seconds / step_s) * step_s for seconds in offsets_s)}


def _job_lines(data: ClusterData, failure: Failure) -> list[Evidence]:
    """Return the lines that may be about jobs: around the first failures, at the end of the system logs, and in jobs.txt."""
    first_lines_by_file = (dict(sorted(run.sources, reverse=True)) for run in failure.operations[:_MAX_FAILURES])
    positions = (place for first in first_lines_by_file for place in first.items())
    has_timers = bool(failure.node and _units_of_timers(data, failure.node))
    ranges = [(file, line - NEARBY_LINES, line + NEARBY_LINES, has_timers) for file, line in positions]
    for file in data.inputs:
        is_job_list = file.format == "system-jobs"
        if file.node == failure.node and (is_job_list or posixpath.basename(file.path) in _LOGS_OF_CRON):
            ranges.append((file.path, file.lines - _MAX_JOB_LINES, file.lines, is_job_list or has_timers))
    lines = (line for line_range in ranges[-_MAX_RANGES:] for line in _job_lines_in(data, *line_range))
    return list(dict.fromkeys(lines))


def _is_job_line(data: ClusterData, node: str | None, line: Evidence) -> bool:
    """Say whether a line reports a cron job or a timer's unit on a node."""
    if data.fields_of(line.text).node not in (None, node):
        return False
    if " CMD (" in line.text or any(file.path == line.file and file.format == "system-jobs" for file in data.inputs):
        return True
    if node is None:
        return False
    message = with_unit_name(data, node, data.fields_of(line.text).message.strip())
    return not _units_of_timers(data, node).isdisjoint(message.rstrip(".").split()[1:2])


@per_cluster
def _units_of_timers(data: ClusterData, node: str) -> set[str]:
    """Return the services in the output of `systemctl list-timers`, which sos saves."""
    list_files = (file for file in data.inputs if file.node == node and "list-timers" in file.path)
    lines = (line for file in list_files for line in data.quotes.line_range(file.path, 1, _MAX_JOB_LINES))
    return {word for line in lines for word in line.text.split() if word.endswith(".service")}


@per_cluster  # all failures on a node share the end of its log
def _job_lines_in(data: ClusterData, file: str, first: int, last: int, with_units: bool) -> list[Evidence]:
    if last > _MAX_JOB_LINES and data.quotes.ranges_needing_full_read(file, [(first, last)]):
        return []
    lines = data.quotes.line_range(file, max(first, 1), last)
    return [line for line in lines if " CMD (" in line.text or (with_units and ": Starting " in line.text)]
