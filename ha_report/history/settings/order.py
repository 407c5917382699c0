"""Gives each record a position: by line within a pasted session, otherwise by time.

A *record* is what one source reports of a setting, such as standby. Records are applied in order of position, and the
latest wins. A line in a session has no time, so it takes that of the next dated status, and its line number breaks the
tie.
"""

from bisect import bisect_left
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Source
from ha_report.common.time_bounds import Bounds
from ha_report.history.settings.model import Origin, Position, SettingKey, SettingRecord
from ha_report.history.statuses import ClusterStatus, statuses
from ha_report.history.transcripts import transcripts_of

AFTER_ALL = Position(END_OF_TIME + 1)  # for a record without a time that describes the end of the files


class PlacedStatus(NamedTuple):
    """A status with a position among the records."""

    status: ClusterStatus
    position: Position


def logged(key: SettingKey, time: Bounds, source: Source | None, *, value: bool) -> SettingRecord:
    """Return the record of a log line at `source`, by which `key` had `value` at `time`."""
    return SettingRecord(key, value, Position(time.latest_us or END_OF_TIME), Origin.LOG, time, source)


def shown(key: SettingKey, time_us: int | None, source: Source | None, *, value: bool) -> SettingRecord:
    """Return the record of an output at `source`, by which `key` had `value` at `time_us`, and perhaps long before."""
    return SettingRecord(key, value, Position(time_us or END_OF_TIME, 1), Origin.OUTPUT, Bounds(None, time_us), source)


def position_in_session(data: ClusterData, source: Source) -> Position | None:
    """Return the position of the line `source`, before the next dated status; None outside a pasted session."""
    if source.file not in transcripts_of(data):
        return None
    dated = _dated_lines(data, source.file)
    following = bisect_left(dated, (source.line, 0))
    return Position(dated[following][1] if following < len(dated) else END_OF_TIME, source.line)


@per_cluster
def _dated_lines(data: ClusterData, file: str) -> list[tuple[int, int]]:
    """Return the line and the time of each dated status in the session `file`."""
    snapshots = (status.snapshot for status in transcripts_of(data)[file].statuses)
    return [
        (each.line, ClusterStatus(each, each.time_us, {}, frozenset()).order_us) for each in snapshots if each.time_us
    ]


@per_cluster
def placed_statuses(data: ClusterData) -> list[PlacedStatus]:
    """Return all statuses in order of position, including the replaced and undated ones of pasted sessions.

    A replaced status from one side of a split is left out, as it does not speak for the whole cluster.
    """
    found = list(statuses(data))
    known = {status.source for status in found}
    for transcript in transcripts_of(data).values():
        for step in transcript.statuses:
            if step.is_outdated and not step.is_one_sided and step.source not in known:
                states = {node.name: node.lowercase_state for node in step.snapshot.nodes if node.state}
                found.append(ClusterStatus(step.snapshot, step.snapshot.time_us, states, frozenset(), is_outdated=True))
    placed = [
        PlacedStatus(each, position_in_session(data, each.source) or Position(each.order_us, 1)) for each in found
    ]
    return sorted(placed, key=lambda each: each.position)
