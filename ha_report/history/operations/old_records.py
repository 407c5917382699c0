"""Recognises old failures that the cluster still repeats, so that they are not taken for present trouble.

The scheduler logs a failure again in each of its runs, until somebody cleans it up. A *repeat* is such a line. A
*record* is any line that reports the failure: a repeat, or an entry in a status. A repeat is *undated* if it lacks the
time of the failure, so that only the time of the repeat is known.

Four similar questions are answered here:

- `is_old_repeat`: is the failure known only from repeats, written when no reaction was due any more?
- `is_only_remembered`: is it such a failure of a monitor, with neither a ban nor any earlier state in the files?
- `may_be_recovered`: did a monitor find the resource stopped so long before its records, which may be statuses, that
  the cluster may have restarted it?
- `is_dated_by_repeat`: is the failure's time only that of an undated repeat?

Sources: `unpack_rsc_op_failure()` of Pacemaker's scheduler; "Resource Operations" of Pacemaker Explained: a resource
whose monitor fails is restarted.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import between, events_about, events_of
from ha_report.cluster.model.core import Event, FailedOperation, OcfRc, Source, base_name
from ha_report.cluster.time_tolerances import CLUSTER_REACTION, PROPAGATION_DELAY, SCHEDULER_RUN
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import first_of
from ha_report.common.times import SECOND, microseconds

_HAS_TIME = lazy_compile(r" at [A-Z][a-z]{2} +\d+ \d\d:")
_REPEAT_KINDS = ("operation-failed", "restart-prevented")
_BAN_KINDS = ("banned-by-failures", "restart-prevented", "cannot-run")


def may_be_recovered(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether the cluster may have restarted the resource since the monitor `failed` found that resource stopped.

    A failure that is known only from later records says nothing about the present, unless it led to a ban.
    """
    return (
        failed.operation == "monitor"
        and failed.rc == OcfRc.NOT_RUNNING
        and _has_only_later_records(data, failed)
        and not _is_kept_stopped(data, failed)
    )


def is_only_remembered(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether `failed` is an old failure of a monitor, which shows nothing about the resource's state since.

    That needs `is_old_repeat`. It does not hold if the scheduler keeps the resource stopped, or if the files show the
    resource or a status before the failure.
    """
    is_old_monitor = failed.operation == "monitor" and is_old_repeat(data, failed)
    return is_old_monitor and not _is_kept_stopped(data, failed) and not _follows_known_state(data, failed)


def is_old_repeat(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether `failed` is known only from lines that the scheduler wrote when no reaction was due any more."""
    if not repeating_lines(data).issuperset(failed.sources):
        return False
    return _has_only_later_records(data, failed) or _needed_no_action(data, failed)


def is_dated_by_repeat(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether the time of `failed` is only that of the scheduler's repeat.  The failure may be of any age."""
    if failed.time is None or not failed.sources or not _undated_records(data).issuperset(failed.sources):
        return False
    return not _has_planned_action(data, failed, microseconds(failed.time))


def shutdown_beside_repeat(data: ClusterData, failed: FailedOperation) -> Event | None:
    """Return the shutdown that the scheduler planned in the first run that repeats the undated `failed`."""
    if failed.time is not None:
        return None
    times = _times_of_records(data)
    first_us = min((time_us for source in failed.sources if (time_us := times.get(source))), default=None)
    if first_us is None:
        return None
    return next(iter(between(events_of(data, "node-shutdown-planned"), first_us, first_us + SCHEDULER_RUN)), None)


def _has_only_later_records(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether all records of `failed` were written after the cluster had had time to react."""
    if failed.time is None or not failed.sources:
        return False
    failed_us = microseconds(failed.time)
    times, undated = _times_of_records(data), _undated_records(data)
    for source in failed.sources:
        written_us = times.get(source, times.get(Source(source.file, 0)))
        if written_us is None:
            return False
        if written_us - failed_us >= CLUSTER_REACTION:
            continue
        # An undated record may repeat a failure of any age, unless the scheduler acts on it.
        if source not in undated or _has_planned_action(data, failed, written_us):
            return False
    return True


def _follows_known_state(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether a status, or a line about the resource of `failed`, is older than that failure."""
    lines = events_about(data, [base_name(failed.resource)], "operation-result", "action-requested")
    first_us = first_of(_first_status_us(data), *(line.time_us for line in lines[:1]))
    return failed.time is not None and first_us is not None and first_us < microseconds(failed.time)


@per_cluster
def _first_status_us(data: ClusterData) -> int | None:
    return first_of(*(snapshot.time_us for snapshot in data.snapshots))


def _needed_no_action(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether the first scheduler run that repeated `failed` completed without an action for the resource."""
    times = _times_of_records(data)
    first_us = min((times[source] for source in failed.sources if source in times), default=None)
    if failed.time is None or first_us is None or first_us - microseconds(failed.time) <= PROPAGATION_DELAY:
        return False
    is_whole_plan = bool(between(events_of(data, "transition-calculated"), first_us, first_us + SCHEDULER_RUN))
    return is_whole_plan and not _has_planned_action(data, failed, first_us)


def _has_planned_action(data: ClusterData, failed: FailedOperation, time_us: int) -> bool:
    """Say whether the scheduler planned an action for the resource of `failed` at `time_us`, as for a new failure."""
    near = between(events_of(data, "action-planned"), time_us - SECOND, time_us + SCHEDULER_RUN)
    return any(event.resource and base_name(event.resource) == base_name(failed.resource) for event in near)


def _is_kept_stopped(data: ClusterData, failed: FailedOperation) -> bool:
    """Say whether the scheduler logged that the resource of `failed` is banned from that node, or can run nowhere."""
    reasons = events_about(data, [base_name(failed.resource)], *_BAN_KINDS)
    return any(
        event.node == failed.node or event.kind == "cannot-run" or event.value == "anywhere" for event in reasons
    )


@per_cluster
def repeating_lines(data: ClusterData) -> frozenset[Source]:
    """Return the lines of `data` in which the scheduler repeats a failure that is on record."""
    return frozenset(Source(event.file, event.line) for event in events_of(data, *_REPEAT_KINDS))


@per_cluster
def _undated_records(data: ClusterData) -> frozenset[Source]:
    """Return the scheduler's repeats that lack the time of the failure, as before Pacemaker 2.0.3."""
    events = events_of(data, *_REPEAT_KINDS)
    return frozenset(Source(event.file, event.line) for event in events if not _HAS_TIME.search(event.text))


@per_cluster
def _times_of_records(data: ClusterData) -> dict[Source, int]:
    """Return when each line was written that repeats a failure; line 0 stands for all lines of a status output."""
    times = {Source(event.file, event.line): event.time_us for event in events_of(data, *_REPEAT_KINDS)}
    times |= {Source(snapshot.file, 0): snapshot.time_us for snapshot in data.snapshots if snapshot.time_us}
    return {source: time_us for source, time_us in times.items() if time_us is not None}
