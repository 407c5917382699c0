"""Finds failures that the last crm_mon still lists although the resource recovered long ago.

Sources: `unpack_rsc_op_failure()` of the scheduler; Pacemaker Explained, failure-timeout: the last failure of each operation
stays in the status until a clean-up, or until failure-timeout has passed.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of, states_of
from ha_report.cluster.model.core import PROMOTED, RUNNING, Source
from ha_report.cluster.time_order import latest_rows, with_times
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ONE_COLLECTION
from ha_report.history.model import ResourcePeriod
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure
from ha_report.history.run_intervals import next_start

_RECOVERED_BY_RESTART = ("start", "monitor", "reload", "reload-agent")  # not "stop": that may fail again


class StaleFailure(NamedTuple):
    """A failure that is over but still listed."""

    failure: Failure
    status_line: Source  # the line of the last crm_mon
    failed_us: int  # the time of the failure in that line
    restart: ResourcePeriod | None  # the successful start; None: only crm_mon shows that it runs
    is_only_in_status: bool  # the failure is in no log


def stale_failures(data: ClusterData) -> Iterator[StaleFailure]:
    """Yield the old failures that are over but still listed by the last crm_mon."""
    failure_times = dict(_old_status_lines(data))
    files = {snapshot.file for snapshot in data.snapshots}
    for failure in failures(data):
        status_line = min(failure.sources & failure_times.keys(), default=None)
        if status_line is None or not _runs_again(data, failure):
            continue
        since = next_start(data, failure.resource, failure.node, failure_times[status_line])
        if since is not None or _running_proves_recovery(data, failure):
            is_only_in_status = all(source.file in files for source in failure.sources)
            yield StaleFailure(failure, status_line, failure_times[status_line], since, is_only_in_status)


def _old_status_lines(data: ClusterData) -> Iterator[tuple[Source, int]]:
    """Yield the line and the time of each old operation in the last outputs of crm_mon, of all nodes."""
    statuses = (status for status in data.current_snapshots if status.format.startswith("crm_mon"))
    for status_us, status in with_times(latest_rows(statuses, ONE_COLLECTION)):
        for failed_us, record in with_times(status.operations):
            if status_us - failed_us >= CAUSE_TO_EFFECT:
                yield record.source, failed_us


def _runs_again(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource of `failure` is healthy again on the same node; promoted, after a failed promote."""
    roles = PROMOTED if failure.operation == "promote" else RUNNING
    return any(
        instance.role in roles and not instance.failed and not instance.blocked
        for instance in states_of(data, failure.resource)
        if instance.node is not None and instance.node == failure.node
    )


def _running_proves_recovery(data: ClusterData, failure: Failure) -> bool:
    """Say whether the resource of `failure`, if running now, must have recovered.

    With on-fail=ignore it is shown as running without ever being restarted.
    """
    resource = resource_of(data, failure.resource)
    is_ignored = resource is not None and any(
        operation.name == failure.operation and operation.on_fail == "ignore" for operation in resource.operations
    )
    return failure.operation in _RECOVERED_BY_RESTART and not is_ignored
