"""Works out the periods that each node's own logs cover: those in which any activity would have left a line.

A time is *logged* if it lies between the first and the last line of a log. A log *covers* more than that, because an
idle node writes nothing: also the silence before the first line, and the silence after the last if a manifest or a
status shows that the log was read later. A silence is not covered if the log is known to have been cut there, or if
another file records something that the log should have shown. A *gap* is a time that no node's log covers.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import pairwise
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex, events_of, written_by
from ha_report.cluster.model.core import InputFile, Snapshot
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import LINES_OUT_OF_ORDER, LONGEST_COLLECTION, ONE_COLLECTION, SETTLED
from ha_report.common.time_bounds import is_same_or_later
from ha_report.common.time_spans import SpanUs, merge_spans, subtract_spans
from ha_report.files.rotation import file_order, is_next_in_rotation
from ha_report.history.coverage.collected_period import (
    collected_since_us,
    has_older_events,
    is_tail,
    recorded_period,
    unread_spans,
)
from ha_report.history.coverage.silences import RecordedActivity

# Logged only by a node that is up.
CONTROLLER_EVENTS = (
    "operation-result",
    "controller-state",
    "dc-set",
    "transition-ended",
    "resource-script",  # Heartbeat without Pacemaker has no controller, and logs these instead
    "resources-acquired",
)


class _NodeLog(NamedTuple):
    """A file in which a node's controller writes."""

    first_us: int
    last_us: int
    file: InputFile


class Coverage:
    """Says for which times the logs of a node would show that node's activity."""

    def __init__(self, data: ClusterData) -> None:
        self._data = data
        self._logs = _logs_by_node(data)
        self._logged = {
            node: merge_spans((span for log in logs for span in _spans_with_lines(data, log)), LINES_OUT_OF_ORDER)
            for node, logs in self._logs.items()
        }

    @property
    def has_any_log(self) -> bool:
        """Whether any log has lines of a controller."""
        return bool(self._logs)

    @property
    def nodes(self) -> list[str]:
        """The nodes of whose controllers any log has lines."""
        return list(self._logs)

    def has_log(self, node: str) -> bool:
        """Say whether any log has lines of the node's controller."""
        return node in self._logs

    def is_logged(self, node: str, time_us: int | None) -> bool:
        """Say whether the own log of `node` has lines both before and after `time_us`."""
        return self.logged_until(node, time_us) is not None

    def logged_until(self, node: str, time_us: int | None) -> int | None:
        """Return the time of the last line of the node's log that goes on from `time_us`; None if none does."""
        return _end_of_span(self._logged.get(node, ()), time_us)

    def covers(self, node: str, begin_us: int | None, end_us: int) -> bool:
        """Say whether the own logs of `node` would show all activity there from `begin_us` to `end_us`."""
        return is_same_or_later(_end_of_span(self.covered_spans(node), begin_us), end_us)

    def covered_spans(self, node: str) -> list[SpanUs]:
        """Return in order the periods that the node's own logs cover."""
        return self._covered.get(node, [])

    @cached_property
    def begin_us(self) -> int:
        """The first time that any log covers; END_OF_TIME without logs."""
        return min((spans[0][0] for spans in self._covered.values() if spans), default=END_OF_TIME)

    def is_in_gap(self, begin_us: int, end_us: int) -> bool:
        """Say whether all logs broke off before `begin_us`, and none resumes until after `end_us`."""
        return any(
            first_us < begin_us and end_us < last_us for first_us, last_us in self._gaps.overlapping(begin_us, end_us)
        )

    def has_long_gap(self, begin_us: int, end_us: int) -> bool:
        """Say whether the logs of all nodes break off between two times, for long enough to miss a recovery."""
        return self.first_long_gap_us(begin_us, end_us) is not None

    def first_long_gap_us(self, begin_us: int, end_us: int) -> int | None:
        """Return when the first gap that is long enough to miss a recovery begins, between `begin_us` and `end_us`."""
        gaps = self._gaps.overlapping(begin_us, end_us)
        parts = ((max(first_us, begin_us), min(last_us, end_us)) for first_us, last_us in gaps)
        return next((first_us for first_us, last_us in parts if last_us - first_us > SETTLED), None)

    @cached_property
    def _gaps(self) -> TimeIndex[SpanUs]:
        """The periods that no node's log covers, from the first that one does."""
        covered = merge_spans(span for spans in self._covered.values() for span in spans)
        return TimeIndex(subtract_spans([(self.begin_us, END_OF_TIME)], covered), lambda span: span)

    @cached_property
    def _covered(self) -> dict[str, list[SpanUs]]:
        return {node: merge_spans(self._spans_of(node)) for node in self._logs}

    def _spans_of(self, node: str) -> Iterator[SpanUs]:
        """Yield the periods that the logs of `node` cover, unsorted and possibly overlapping.

        Each log covers its own time, less any holes that cannot be mere idleness. The silence between two consecutive
        files of a rotation is covered, too. A *tail*, a file with only the last lines of several logs, covers just its
        bursts of lines.
        """
        logs = [log for log in self._logs[node] if not is_tail(log.file)]
        if tails := {log.file.path for log in self._logs[node] if is_tail(log.file)}:
            # The ends of several boots follow each other in one file, without the lines in between.
            events = (event for event in written_by(self._data, node, CONTROLLER_EVENTS) if event.file in tails)
            yield from merge_spans(((time_us, time_us) for time_us in known_times(events)), SETTLED)
        for log in logs:
            holes = [gap for gap in log.file.gaps_us if not self._activity.allows(node, gap)]
            holes += unread_spans(self._data, log.file)
            yield from subtract_spans([(self._begin_us(node, log), self._end_us(node, log))], holes)
        for older, newer in pairwise(sorted(logs, key=lambda log: file_order(log.file.path))):
            silence = older.last_us, newer.first_us
            if is_next_in_rotation(older.file.path, newer.file.path) and self._activity.allows(node, silence):
                yield from subtract_spans([silence], unread_spans(self._data, newer.file))

    def _begin_us(self, node: str, log: _NodeLog) -> int:
        """Return from when `log` covers `node`: before the first line, if the node can have been idle until then."""
        data = self._data
        if log.file.is_cut_off:
            return log.first_us
        begin_us = max(log.first_us - LONGEST_COLLECTION, recorded_period(data, log.file).begin_us or START_OF_TIME)
        collected_us = collected_since_us(data)
        if collected_us and log.first_us >= collected_us and has_older_events(data):
            begin_us = max(begin_us, collected_us - SETTLED)  # it was cut there, and not idle
        return begin_us if self._activity.allows(node, (begin_us, log.first_us)) else log.first_us

    def _end_us(self, node: str, log: _NodeLog) -> int:
        """Return until when `log` covers `node`: beyond the last line, if the node can have been idle since then."""
        data = self._data
        end_us = min(self._read_us(node, log), recorded_period(data, log.file).end_us or END_OF_TIME)
        last_status_us = self._last_status_us or log.last_us
        if log.file.is_cut_off and last_status_us - log.last_us > ONE_COLLECTION:
            return log.last_us
        return end_us if self._activity.allows(node, (log.last_us, end_us)) else log.last_us

    def _read_us(self, node: str, log: _NodeLog) -> int:
        """Return the time up to which `log` would have any line that `node` wrote, judging by when the file was read.

        - It is the node's latest log, and a status was collected from that node: `END_OF_TIME`.
        - A manifest, a recorded end of the collected period, or a status from about the time of the last line or later
          shows that the file was read afterwards: `LONGEST_COLLECTION` after the last line.
        - Otherwise the file may be an excerpt: the time of the last line.
        """
        is_latest = self.logged_until(node, log.last_us) == self._logged[node][-1][1]
        if is_latest and node in self._nodes_with_status:
            return END_OF_TIME
        has_manifest = log.file.path.startswith(tuple(self._data.manifests))
        has_cut_record = recorded_period(self._data, log.file).end_us is not None
        if has_manifest or has_cut_record or self._has_status_since(log.last_us):
            return log.last_us + LONGEST_COLLECTION
        return log.last_us

    def _has_status_since(self, time_us: int) -> bool:
        """Say whether somebody took a status at about `time_us` or later.  Scheduler inputs do not count."""
        return any(each.time_us is None or each.time_us >= time_us - ONE_COLLECTION for each in self._taken_statuses)

    @cached_property
    def _taken_statuses(self) -> list[Snapshot]:
        return [snapshot for snapshot in self._data.snapshots if snapshot.shows_state and not snapshot.input_name]

    @cached_property
    def _activity(self) -> RecordedActivity:
        return RecordedActivity(self._data, (span for spans in self._logged.values() for span in spans))

    @cached_property
    def _nodes_with_status(self) -> set[str | None]:
        """The nodes whose logs were collected together with a status, and so are complete to the end."""
        status_files = {snapshot.file for snapshot in self._data.snapshots}
        return {file.node for file in self._data.inputs if file.path in status_files}

    @cached_property
    def _last_status_us(self) -> int | None:
        return max((snapshot.time_us for snapshot in self._data.snapshots if snapshot.time_us), default=None)


@per_cluster
def coverage_of(data: ClusterData) -> Coverage:
    """Return what the sources of a cluster cover."""
    return Coverage(data)


def _spans_with_lines(data: ClusterData, log: _NodeLog) -> list[SpanUs]:
    whole = [(log.first_us, log.last_us)]
    return list(subtract_spans(whole, unread_spans(data, log.file))) or whole


def _end_of_span(spans: Sequence[SpanUs], time_us: int | None) -> int | None:
    """Return the end of the one among the sorted `spans` that contains `time_us`; None if none does."""
    if time_us is None:
        return None
    index = bisect_right(spans, time_us, key=itemgetter(0))
    return spans[index - 1][1] if index and time_us <= spans[index - 1][1] else None


def _logs_by_node(data: ClusterData) -> dict[str, list[_NodeLog]]:
    """Return, for each node, the files with lines of that node's controller, and the time that each file spans."""
    files = {file.path: file for file in data.inputs}
    spans: dict[tuple[str, str], SpanUs] = {}
    for event in events_of(data, *CONTROLLER_EVENTS):
        if event.writer and event.time_us is not None:
            key = event.writer, event.file
            first_us = spans[key][0] if key in spans else event.time_us
            spans[key] = first_us, event.time_us
    by_node: dict[str, list[_NodeLog]] = defaultdict(list)
    for (node, path), (first_us, last_us) in spans.items():
        file = files.get(path) or InputFile(path)
        begin_us = file.first_time_us if file.node == node else None  # a central log has no node
        by_node[node].append(
            _NodeLog(min(first_us, begin_us or first_us), max(last_us, file.last_time_us or last_us), file)
        )
    return dict(by_node)
