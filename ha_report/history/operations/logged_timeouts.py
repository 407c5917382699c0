"""The timeout of an operation as the logs last showed it, for files without a configuration."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.event_lookups import events_about
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import TIMED_OUT, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.operations.failed_and_healthy_periods import timeout_ms_in

# As pcs and crmsh write an operation: "stop interval=0s timeout=60s".
_OPERATION = lazy_compile(r"\b(?P<name>[a-z_]+)(?: [\w-]+=\S+){0,8} timeout=(?P<timeout>\w+)")
_TIMEOUT = lazy_compile(r"(?<![\w-])timeout\b")  # unlike failure-timeout
_LIMIT_IN_REASON = lazy_compile(r"Resource agent did not complete within \S+")


def logged_timeout_ms(data: ClusterData, resource: str, operation: str, time_us: int) -> int | None:
    """Return the timeout of `operation` of `resource` by the last timeout or edit that is logged before `time_us`.

    Returns None if there is none, or if that edit does not show the value.
    """
    records = [*_timeouts_reached(data, resource, operation), *_timeouts_set(data, resource, operation)]
    earlier = [record for record in records if record[0] < time_us]
    return max(earlier, key=lambda record: record[0])[1] if earlier else None


def _timeouts_reached(data: ClusterData, resource: str, operation: str) -> Iterator[tuple[int, int | None]]:
    for result in events_about(data, [resource], "operation-result"):
        has_timed_out = result.operation == operation and result.status == TIMED_OUT
        if has_timed_out and result.time_us and (timeout_ms := timeout_ms_in(result.text)):
            yield result.time_us, timeout_ms
    for failed in data.failed_operations:  # the DC's log and a status also have those of other nodes
        is_same = (base_name(failed.resource), failed.operation) == (resource, operation)
        limit = _LIMIT_IN_REASON.search(failed.exit_reason or "") if is_same else None
        if limit and failed.time:
            yield microseconds(failed.time), timeout_ms_in(limit[0])


def _timeouts_set(data: ClusterData, resource: str, operation: str) -> Iterator[tuple[int, int | None]]:
    for change in changes_of(data):
        words = _words_of(change)
        if not _TIMEOUT.search(words) or resource not in (*change.resources, *words.split()):
            continue
        values = {match["name"]: match["timeout"] for match in _OPERATION.finditer(words)}
        if operation in values:
            yield change.time_us, parse_duration_ms(values[operation])
        elif not values:
            yield change.time_us, None


def _words_of(change: Change) -> str:
    if change.name_text.startswith("op "):
        return " ".join([*change.name_text.split()[:2], change.after or "timeout"])
    return change.command_text
