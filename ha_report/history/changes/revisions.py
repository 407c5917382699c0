"""Which epochs of the configuration the files have, and when each was in force.

The *epoch* is the CIB's version number for the configuration. Many scheduler inputs can have the same one.
"""

from datetime import datetime
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Revision
from ha_report.common.times import MONTH_NAMES, microseconds


class SavedCib(NamedTuple):
    """The first file that has an epoch of the configuration."""

    file: str
    revision: Revision
    seen_us: int  # when the scheduler saved it, or when it was collected
    last_seen_us: int  # likewise, for the last file with this epoch
    written_us: int | None  # cib-last-written, assuming that the node's time zone is that of the logs
    is_input: bool  # the file is a scheduler input


@per_cluster
def saved_configurations(data: ClusterData) -> list[SavedCib]:
    """Return one whole CIB for each epoch, in order of time."""
    collection_times = {file.file: file.time_us for file in data.facts}
    stopped_nodes = {file.node for file in data.inputs if file.marks_stopped_cluster}
    node_by_complete_cib = {file.path: file.node for file in data.inputs if file.is_whole and file.path in data.cibs}
    by_epoch: dict[int, SavedCib] = {}
    for snapshot in data.snapshots:
        revision, is_input = snapshot.revision, snapshot.time_us is not None
        if revision is None or snapshot.file not in node_by_complete_cib:
            continue
        is_current = (
            snapshot.shows_state
            and snapshot.input_name is None
            and node_by_complete_cib[snapshot.file] not in stopped_nodes
        )
        written_us = _written_us(data, revision)
        collected_us = collection_times.get(snapshot.file) if is_current else None
        seen_us = snapshot.time_us or collected_us or written_us
        if seen_us is not None:
            new = SavedCib(
                snapshot.file, revision, seen_us, last_seen_us=seen_us, written_us=written_us, is_input=is_input
            )
            old = by_epoch.get(revision.epoch, new)
            first = old if old.seen_us <= seen_us else new
            by_epoch[revision.epoch] = first._replace(last_seen_us=max(old.last_seen_us, seen_us))
    return sorted(by_epoch.values(), key=lambda cib: (cib.seen_us, cib.revision.epoch))


def _written_us(data: ClusterData, revision: Revision) -> int | None:
    """Return the time in cib-last-written, "Fri Dec 18 23:12:47 2026", which has no zone."""
    if revision.written is None:
        return None
    try:
        _, month, day, clock, year = revision.written.split()
        written = datetime.fromisoformat(f"{year}-{MONTH_NAMES.index(month) + 1:02}-{day:0>2}T{clock}")
        return microseconds(written.replace(tzinfo=data.zone))
    except ValueError, OverflowError:
        return None
