"""Finds the cron jobs and systemd timers that started just before a monitor failed."""

from collections import defaultdict
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import results_of, timed_between
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, CLOCK_SKEW, SIGN_TO_FAILURE, TROUBLE_ONSET
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.history.operations.model import Failure
from ha_report.history.run_intervals import run_intervals_of
from ha_report.logs.reader.scheduled_jobs import ScheduledJob, scheduled_jobs

_MAX_FAILURES = 5
_FEWEST_HARMLESS_RUNS = 2
_WINDOW = TROUBLE_ONSET  # how much of a log is searched for jobs at a time
# sysstat only records the load, and does so every few minutes, so it often runs just before a failure.
_SYSSTAT = lazy_compile(r"\b(?:sa1|sysstat-collect)\b")


def is_recurring_monitor(failure: Failure) -> bool:
    """Say whether a recurring monitor failed, which means that the service had been running."""
    return failure.operation == "monitor" and not failure.is_probe


@per_cluster
def jobs_before(data: ClusterData, failure: Failure) -> list[list[ScheduledJob]]:
    """Return, for each of the first five runs of the failed monitor `failure`, the jobs that started just before."""
    failure_times = [microseconds(run.time) for run in failure.operations if run.time is not None][:_MAX_FAILURES]
    runs = (scheduled_jobs(data, failure.node, _time_of_fault(data, failure, time_us)) for time_us in failure_times)
    return [[job for job in jobs if not _SYSSTAT.search(job.name)] for jobs in runs]


def _time_of_fault(data: ClusterData, failure: Failure, failed_us: int) -> TimeRange:
    """Return the period from the previous monitor, or a later successful start, to the failure at `failed_us`."""
    checked_us = failed_us - _detection_us(failure)
    # In a log with whole seconds, the restart after a failure can have the time of that failure.
    results = timed_between(results_of(data, failure.resource), checked_us, failed_us - 1)
    starts = (each for each in results if (each.operation, each.rc, each.node) == ("start", OcfRc.OK, failure.node))
    return TimeRange(max((start.time_us for start in starts), default=checked_us), failed_us)


def is_usually_harmless(data: ClusterData, failure: Failure, job_name: str) -> bool:
    """Say whether the job `job_name` ran several times around `failure` while the service kept running on that node."""
    if failure.time_us is None:
        return False
    around = TimeRange(failure.time_us - CAUSE_TO_EFFECT, failure.time_us + CAUSE_TO_EFFECT)
    survived: set[int] = set()
    for begin_us, end_us in _periods_of_health(data, failure, around):
        for window in range(begin_us // _WINDOW, end_us // _WINDOW + 1):
            survived.update(
                each for each in _job_times(data, failure.node, window)[job_name] if begin_us < each < end_us
            )
            if len(survived) >= _FEWEST_HARMLESS_RUNS:
                return True
    return False


def _periods_of_health(data: ClusterData, failure: Failure, around: TimeRange) -> Iterator[TimeRange]:
    """Yield the parts of `around` in which the resource of `failure` was healthy on the same node."""
    detection_us, last_us = _detection_us(failure), data.window_us[1] or around.end_us
    for run in run_intervals_of(data, failure.resource):
        begin_us = max(run.begin_us, around.begin_us)
        end_us = min((run.end_us or last_us) - detection_us, around.end_us)
        if run.node == failure.node and begin_us < end_us:
            yield TimeRange(begin_us, end_us)


@per_cluster
def _job_times(data: ClusterData, node: str | None, window: int) -> defaultdict[str, set[int]]:
    """Return when each job ran on `node` in the numbered time `window`.

    Failures share these windows, so that a log is read only once.
    """
    times_us = defaultdict(set)
    for job in scheduled_jobs(data, node, TimeRange(window * _WINDOW, (window + 1) * _WINDOW)):
        times_us[job.name].add(job.time_us)
    return times_us


def _detection_us(failure: Failure) -> int:
    """Return how long the monitor `failure` can have taken to notice a fault: about one interval, 10 s if unknown."""
    return min((failure.first.interval_ms or 10_000) * 1000 + CLOCK_SKEW, SIGN_TO_FAILURE)
