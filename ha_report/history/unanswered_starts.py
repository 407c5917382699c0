"""Finds the starts that were requested, and of which no log has the result."""

from bisect import bisect_right

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    events_about,
    time_or_end,
)
from ha_report.cluster.model.core import Event

REQUEST_KINDS = ("action-requested", "operation-requested", "operation-started")
_RESULT_KINDS = ("operation-result", "action-confirmed", "action-failed")


def unanswered_start_us(data: ClusterData, resource: str, begin_us: int, end_us: int) -> int | None:
    """Return when the last start of `resource` between `begin_us` and `end_us` was requested, if no result followed."""
    lines_of_starts = _lines_of_starts(data, resource)
    index = bisect_right(lines_of_starts, end_us, key=time_or_end)
    last = lines_of_starts[index - 1] if index else None
    if last and last.kind in REQUEST_KINDS and time_or_end(last) >= begin_us:
        return last.time_us
    return None


@per_cluster
def _lines_of_starts(data: ClusterData, resource: str) -> list[Event]:
    """Return the requests and results of a resource's starts in order; within one instant, results come last."""
    starts = (
        event for event in events_about(data, [resource], *REQUEST_KINDS, *_RESULT_KINDS) if event.operation == "start"
    )
    return sorted(starts, key=lambda event: (time_or_end(event), event.kind in _RESULT_KINDS))
