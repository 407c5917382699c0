"""Finds when a resource began to fail."""

from bisect import bisect_left, bisect_right

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.time_tolerances import SERVICE_STARTUP
from ha_report.common.times import microseconds
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.history.operations.model import Failure
from ha_report.history.run_intervals import run_intervals_of


def onset_of(data: ClusterData, resource: str, failed_us: int) -> int:
    """Return the first failure of `resource` since the last stable run before `failed_us`.

    What people did after that time was an attempt at repair.

    A run is stable if it outlasted the start-up of a service, or still lasts.
    """
    starts, failures = _starts_and_failures(data, resource)
    index = bisect_left(starts, failed_us)
    previous_start_us = starts[index - 1] if index else START_OF_TIME
    first = bisect_right(failures, previous_start_us)
    return min([*failures[first : first + 1], failed_us])


@per_cluster
def _starts_and_failures(data: ClusterData, resource: str) -> tuple[list[int], list[int]]:
    """Return the sorted start times of the stable runs of `resource`, and the sorted times of the failures."""
    runs = run_intervals_of(data, resource)
    starts = (run.begin_us for run in runs if run.end_us is None or run.end_us - run.begin_us > SERVICE_STARTUP)
    failed = (failure for failure in failures_of_resource(data, resource) if not failure.is_probe)
    return sorted(starts), sorted(time_us for failure in failed for time_us in failure_times_us(failure))


def failure_times_us(failure: Failure) -> list[int]:
    """Return the known times of a failure's runs."""
    return [microseconds(run.time) for run in failure.operations if run.time is not None]
