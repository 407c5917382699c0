"""Decides whether equal results of an operation are repeats of one failure.

They are repeats unless the resource ran well in between. A *lasting* start shows that it did: no failure followed soon,
and the start is not inside a *series*, which is three or more failures with one cause in quick succession. A start that
fails after somebody's repair is a new failure, however soon it comes.
"""

from bisect import bisect_left
from collections.abc import Iterator
from functools import cache, partial
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.event_lookups import (
    TimeIndex,
    any_between,
    between,
    events_about,
    failed_by_resource,
    results_of,
)
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import TIMED_OUT, Event, FailedOperation, OcfRc, base_name
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import ONE_MOMENT, RECURRENCE_PAUSE, RESTART_LOOP, ROUNDING, SETTLED
from ha_report.common.times import microseconds
from ha_report.history.coverage.sources import coverage_of
from ha_report.logs.lines.message_form import without_varying_numbers

MIN_SERIES = 3  # failures
_TimedFailure = tuple[int, FailedOperation]


def is_repeat(data: ClusterData, first: FailedOperation, second: FailedOperation) -> bool:
    """Say whether the result `second` only repeats the earlier, equal result `first`, so that both are one failure.

    A result without a time is always a repeat. Otherwise `second` is a new failure if any of these lies between them:

    - a repair, if they are starts (`_was_repaired`);
    - a long gap in the logs of all nodes;
    - the beginning of the node's log, if they are monitors (`_is_only_on_record`);
    - a pause of more than `RECURRENCE_PAUSE`;
    - a lasting start, at least `SETTLED` before `second`.
    """
    if first.time is None or second.time is None:
        return True
    first_us, second_us = microseconds(first.time), microseconds(second.time)
    if first.operation == "start" and _was_repaired(data, (first_us, first), (second_us, second)):
        return False
    if coverage_of(data).has_long_gap(first_us, second_us) or _is_only_on_record(data, first, first_us, second_us):
        return False
    starts = _lasting_starts(data, base_name(first.resource))
    return second_us - first_us <= RECURRENCE_PAUSE and not any_between(starts, first_us, second_us - SETTLED)


def _is_only_on_record(data: ClusterData, first: FailedOperation, first_us: int, second_us: int) -> bool:
    """Say whether the failed monitor `first` precedes its node's log, which does have the one at `second_us`.

    The resource was recovered unseen in between, and only the later failure has lines that can show a cause.
    """
    if first.operation != "monitor" or first.interval_ms == 0 or first.node is None:
        return False
    covers = partial(coverage_of(data).covers, first.node)
    return second_us - first_us > SETTLED and not covers(first_us, first_us) and covers(second_us, second_us)


def _was_repaired(data: ClusterData, first: _TimedFailure, second: _TimedFailure) -> bool:
    """Say whether somebody may have repaired something between the failed starts `first` and `second`.

    Any of these counts:

    - A node's log is missing, so the resource may have run there unseen. This does not count if `second` timed out.
    - The resource was cleaned up, and also started successfully.
    - The resource was cleaned up, and the agent's first error differs in more than numbers.
    """
    (first_us, earlier), (second_us, later) = first, second
    resource = base_name(earlier.resource)
    if later.status != TIMED_OUT and _may_have_run_elsewhere(data, first_us, second_us):
        return True
    if not any_between(_clean_ups(data, resource), first_us, second_us):
        return False
    if any_between(_good_starts(data, resource), first_us, second_us):
        return True
    errors = _agent_errors(data, resource)
    before, after = _first_error(errors, earlier, first_us), _first_error(errors, later, second_us)
    return bool(before and after) and without_varying_numbers(before) != without_varying_numbers(after)


def _may_have_run_elsewhere(data: ClusterData, begin_us: int, end_us: int) -> bool:
    """Say whether a bundle lacks a node's log from `begin_us` to `end_us`, long enough to hide a recovery there."""
    if not data.collected or end_us - begin_us <= SETTLED:
        return False
    nodes = (node for node in known_nodes(data) if node not in remote_nodes(data))
    return not all(coverage_of(data).covers(node, begin_us, end_us) for node in nodes)


@per_cluster
def _clean_ups(data: ClusterData, resource: str) -> list[int]:
    return [event.time_us for event in events_about(data, [resource], "resource-cleaned") if event.time_us]


@per_cluster
def _good_starts(data: ClusterData, resource: str) -> list[int]:
    starts = (event for event in results_of(data, resource) if event.operation == "start")
    return [event.time_us for event in starts if event.rc == OcfRc.OK and event.time_us]


@per_cluster
def _agent_errors(data: ClusterData, resource: str) -> list[Event]:
    return events_about(data, [resource], "agent-error")


def recovery_after(data: ClusterData, resource: str, time_us: int) -> int | None:
    """Return the first start of `resource` from `time_us` on, on any node, that no failure followed soon."""
    starts = _lasting_starts(data, resource)
    index = bisect_left(starts, time_us)
    return starts[index] if index < len(starts) else None


def same_cause_since(data: ClusterData, resource: str, operation: str) -> int:
    """Return the time after which all failures of `operation` on `resource` had one cause; 0 if there was no other."""
    runs = _runs_of_one_cause(data, resource).get(operation, [])
    # Each run lists the times of the failures with one cause.  Take the last time of the previous cause.
    return runs[-2][-1] if len(runs) > 1 else 0


@per_cluster
def _lasting_starts(data: ClusterData, resource: str) -> list[int]:
    """Return the times of the starts after which a resource ran well, in order."""
    failed = _failure_times(data, resource)
    series = TimeIndex(_series(data, resource), lambda span: span)
    return [
        start_us
        for start_us in _good_starts(data, resource)
        if not (series.touches(start_us, start_us) or any_between(failed, start_us + 1, start_us + SETTLED))
    ]


def _series(data: ClusterData, resource: str) -> Iterator[tuple[int, int]]:
    """Yield the times of the first and the last failure of each quick series of like failures of `resource`.

    A clean-up ends a series, unless the resource fails again before the cluster has settled.  So does a run that
    lasted, and did not end in a failure.
    """

    def continues(quick: list[int], time_us: int) -> bool:
        is_repaired = any_between(_clean_ups(data, resource), quick[-1], time_us - SETTLED)
        has_recovered = is_repaired or _had_good_run(data, resource, quick[-1], time_us)
        return time_us - quick[-1] <= RESTART_LOOP and not has_recovered

    for operation, runs in _runs_of_one_cause(data, resource).items():
        for times in runs:
            for quick in in_runs(times, continues):
                # A start is tried on each node in turn, and the instances of a clone can fail together.
                pause_us = ROUNDING if operation == "monitor" else SETTLED
                if 1 + sum(after - before > pause_us for before, after in pairwise(quick)) >= MIN_SERIES:
                    yield quick[0], quick[-1] - 1


def _had_good_run(data: ClusterData, resource: str, begin_us: int, end_us: int) -> bool:
    """Say whether `resource` started twice between the two times, at least `SETTLED` apart and with no failure between."""
    all_starts, failed = _good_starts(data, resource), _failure_times(data, resource)
    starts = all_starts[bisect_left(all_starts, begin_us) : bisect_left(all_starts, end_us)]
    for earlier_us, later_us in pairwise(starts):
        if later_us - earlier_us >= SETTLED and not any_between(failed, earlier_us + 1, later_us):
            return True
    return False


@per_cluster
def _runs_of_one_cause(data: ClusterData, resource: str) -> dict[str, list[list[int]]]:
    """Return by operation the failure times of `resource`, split at each repair, new result and new error."""
    errors = _agent_errors(data, resource)
    shape_of = cache(without_varying_numbers)
    runs: dict[str, list[list[int]]] = {}
    latest: dict[str, tuple[object, str]] = {}
    starts = (each for each in _timed_failures(data, resource) if each[1].operation == "start")
    after_repairs = {second[0] for first, second in pairwise(starts) if _was_repaired(data, first, second)}
    for time_us, failed in _timed_failures(data, resource):
        result = TIMED_OUT if failed.status == TIMED_OUT else failed.rc
        message = shape_of(_first_error(errors, failed, time_us))
        last_result, last_message = latest.get(failed.operation, ("", ""))
        has_other_error = message and last_message and message != last_message
        if result != last_result or has_other_error or time_us in after_repairs:
            runs.setdefault(failed.operation, []).append([])
        runs[failed.operation][-1].append(time_us)
        latest[failed.operation] = result, message
    return runs


def _first_error(errors: list[Event], failed: FailedOperation, time_us: int) -> str:
    """Return the agent's first error in a failed run, without the node's name; empty if the files have none."""
    for event in between(errors, time_us - ONE_MOMENT, time_us):
        if failed.node and event.writer == failed.node:
            return (event.reason or event.value or event.text).replace(failed.node, "")
    return failed.exit_reason or ""


@per_cluster
def _failure_times(data: ClusterData, resource: str) -> list[int]:
    return [time_us for time_us, _ in _timed_failures(data, resource)]


@per_cluster
def _timed_failures(data: ClusterData, resource: str) -> list[_TimedFailure]:
    operations = failed_by_resource(data).get(resource, ())
    return [(microseconds(failed.time), failed) for failed in operations if failed.time]
