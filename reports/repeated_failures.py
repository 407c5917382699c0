"""Groups failed operations that repeat: a monitor that fails every ten seconds for an hour is one fact, not 360."""

from collections.abc import Iterable

from ha_report.incident.model import FailedOperation
from reports.report_data import FailureGroup


def group_failures(failed_operations: Iterable[FailedOperation]) -> tuple[FailureGroup, ...]:
    """Return one group for each node, resource, operation and result, in order of their first failure."""
    groups: dict[tuple[object, ...], list[FailedOperation]] = {}
    for failed in failed_operations:
        key = (failed.node, failed.resource, failed.operation, failed.interval_ms, failed.rc, failed.status)
        groups.setdefault(key, []).append(failed)
    return tuple(map(_group, groups.values()))


def _group(failures: list[FailedOperation]) -> FailureGroup:
    """Return failures that differ only in time, call and exit reason as a group."""
    times = [failed.time for failed in failures if failed.time]
    return FailureGroup(
        first=failures[0],
        count=len(failures),
        last_time=max(times, default=None),
        exit_reasons=tuple(dict.fromkeys(failed.exit_reason for failed in failures if failed.exit_reason)),
        sources=tuple(dict.fromkeys(source for failed in failures for source in failed.sources)),
    )
