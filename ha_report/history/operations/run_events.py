"""The events that belong to the first failed run of an operation."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import START_OF_TIME, between, events_of, logged_by, results_of
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import LONGEST_OPERATION, ONE_MOMENT, PERIODIC_REPORT, PROPAGATION_DELAY
from ha_report.common.times import SECOND
from ha_report.history.operations.failed_and_healthy_periods import period_of
from ha_report.history.operations.model import Failure


def logged_with_result(data: ClusterData, failure: Failure, *kinds: str) -> list[TimedEvent]:
    """Return the events of `kinds` that the node logged together with the result of `failure`."""
    end_us = failure.time_us
    if end_us is None:
        return []
    return logged_by(data, failure.node, end_us - ONE_MOMENT, end_us + ONE_MOMENT, *kinds)


def logged_for_run(data: ClusterData, failure: Failure, *kinds: str) -> list[TimedEvent]:
    """Return the events of `kinds` that the node logged during `failure`, or in adjacent periodic reports."""
    if (period := period_of(data, failure)) is None:
        return []
    return logged_by(data, failure.node, period.begin_us - PERIODIC_REPORT, period.end_us + PERIODIC_REPORT, *kinds)


def timeout_events_of(data: ClusterData, failure: Failure) -> list[Event]:
    """Return the executor's timeout lines that may belong to `failure`.  A status gives the time that a run began."""
    if (time_us := failure.time_us) is None:
        return []
    return between(events_of(data, "agent-timeout"), time_us - PROPAGATION_DELAY, time_us + LONGEST_OPERATION)


def results_before(data: ClusterData, failure: Failure) -> Iterator[Event]:
    """Yield the earlier results of the resource of `failure` on the same node, the latest first.

    Syslog has whole seconds, so lines of the same second as the failure may have come later.
    """
    if failure.time_us is not None:
        second = failure.time_us - failure.time_us % SECOND
        before = between(results_of(data, failure.resource), START_OF_TIME, failure.time_us - 1)
        yield from (event for event in reversed(before) if event.node == failure.node and event.time_us != second)
