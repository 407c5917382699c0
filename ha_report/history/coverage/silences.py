"""Distinguishes an idle node's silence from missing log lines, using what the statuses record."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import TimeIndex, any_between
from ha_report.cluster.model.core import TIMED_OUT
from ha_report.cluster.time_tolerances import NOTABLE_CLOCK_SKEW
from ha_report.common.time_spans import SpanUs
from ha_report.common.times import microseconds


class RecordedActivity:
    """The times at which nodes ran operations or were fenced, by evidence other than each node's own log."""

    def __init__(self, data: ClusterData, logged: Iterable[SpanUs]) -> None:
        """`logged` are the periods for which any node's log has lines."""
        index = TimeIndex(logged, lambda span: (span[0] - NOTABLE_CLOCK_SKEW, span[1] + NOTABLE_CLOCK_SKEW))
        self._by_node: dict[str, list[int]] = defaultdict(list)
        self._in_no_log: list[int] = []
        for time_us, node in sorted(set(_recorded_times(data))):
            self._by_node[node].append(time_us)
            if not index.touches(time_us, time_us):
                self._in_no_log.append(time_us)

    def allows(self, node: str, silence: SpanUs) -> bool:
        """Say whether `node` may have had nothing to log during `silence`.

        Activity that is missing from all logs shows that the logs were cut.
        """
        begin_us, end_us = silence
        if begin_us >= end_us or any_between(self._in_no_log, begin_us, end_us):
            return False
        return not any_between(self._by_node[node], begin_us + NOTABLE_CLOCK_SKEW, end_us - NOTABLE_CLOCK_SKEW)


def _recorded_times(data: ClusterData) -> Iterator[tuple[int, str]]:
    """Yield (time, node) for each moment at which that node must have logged something; "" stands for any node."""
    for snapshot in data.snapshots:
        yield from ((action.time_us, node) for (_, node), action in snapshot.last_actions.items() if action)
        yield from ((fencing.time_us, "") for fencing in snapshot.fencings if fencing.time_us)
    # An operation that timed out is dated by its start, which leaves no line if it is a monitor.
    failures = (failed for failed in data.failed_operations if failed.status != TIMED_OUT)
    yield from ((microseconds(failed.time), "") for failed in failures if failed.time)
