"""Finds an operation's timeout in the logs, to tell when a pending operation will time out if no CIB says so.

Two kinds of line show a timeout: the result of an earlier run that timed out, and an edit of the configuration.
"""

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
    """Return the timeout that `operation` of `resource` had at `time_us`, according to the last record before then.

    Example: a stop timed out after 20 s at 10:00, and somebody set "stop timeout=60s" at 10:05. The result is 20000 at
    10:03, and 60000 at 10:10. It is None if there is no earlier record, or if the last one is an edit that does not
    show the new value, since the older value may then be wrong.
    """
    records = [*_timeouts_reached(data, resource, operation), *_timeouts_set(data, resource, operation)]
    # Each record is a pair of a time and a timeout.
    earlier = [record for record in records if record[0] < time_us]
    return max(earlier, key=lambda record: record[0])[1] if earlier else None


def _timeouts_reached(data: ClusterData, resource: str, operation: str) -> Iterator[tuple[int, int | None]]:
    """Yield (time, timeout in ms) for each time that `operation` of `resource` timed out with a stated limit."""
    for result in events_about(data, [resource], "operation-result"):
        has_timed_out = result.operation == operation and result.status == TIMED_OUT
        if has_timed_out and result.time_us and (timeout_ms := timeout_ms_in(result.text)):
            yield result.time_us, timeout_ms
    for failed in data.failed_operations:  # these include timeouts on nodes whose own log is missing
        is_same = (base_name(failed.resource), failed.operation) == (resource, operation)
        limit = _LIMIT_IN_REASON.search(failed.exit_reason or "") if is_same else None
        if limit and failed.time:
            yield microseconds(failed.time), timeout_ms_in(limit[0])


def _timeouts_set(data: ClusterData, resource: str, operation: str) -> Iterator[tuple[int, int | None]]:
    """Yield (time, timeout in ms) for each edit that may have set the timeout of `operation` of `resource`.

    Only edits that concern `resource` and have the word "timeout" count. For the operation "stop":

    - "op stop timeout=60s" yields 60000;
    - "op start timeout=60s" yields nothing, as it is about another operation;
    - an edit from which no operation's timeout can be read yields None as the timeout.
    """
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
    """Return the text of `change` in which to search for a timeout.

    For an edit of an operation, that is "op", the operation's name and its new settings: "op stop timeout=60s". If
    there are no new settings, it is "op stop timeout", which reads as an unknown value. For any other change, it is the
    command.
    """
    if change.name_text.startswith("op "):
        return " ".join([*change.name_text.split()[:2], change.after or "timeout"])
    return change.command_text
