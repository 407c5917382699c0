"""Finds the cron jobs and systemd timers that started just before a monitor failed."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SIGN_TO_FAILURE
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.history.operations.model import Failure
from ha_report.logs.reader.scheduled_jobs import ScheduledJob, scheduled_jobs

_MAX_FAILURES = 5
# sysstat only records the load, and does so every few minutes, so it often runs just before a failure.
_SYSSTAT = lazy_compile(r"\b(?:sa1|sysstat-collect)\b")


def is_recurring_monitor(failure: Failure) -> bool:
    """Say whether a recurring monitor failed, which means that the service had been running."""
    return failure.operation == "monitor" and not failure.is_probe


@per_cluster
def jobs_before(data: ClusterData, failure: Failure) -> list[list[ScheduledJob]]:
    """For each of the monitor's first failures, return the jobs that started since its previous run."""
    failure_times = [microseconds(run.time) for run in failure.operations if run.time is not None][:_MAX_FAILURES]
    look_back_us = min((failure.first.interval_ms or 10_000) * 1000 + CLOCK_SKEW, SIGN_TO_FAILURE)
    runs = (scheduled_jobs(data, failure.node, TimeRange(time_us - look_back_us, time_us)) for time_us in failure_times)
    return [[job for job in jobs if not _SYSSTAT.search(job.name)] for jobs in runs]
