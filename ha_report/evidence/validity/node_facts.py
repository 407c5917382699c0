"""A path, unit or setting of a node holds when it was gathered, and back to its last change if that is known."""

import posixpath

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.node_system import PathStatus, SystemFacts
from ha_report.cluster.nodes.node_paths import has_fixed_content, status_of
from ha_report.cluster.time_tolerances import ONE_COLLECTION, ROUNDING
from ha_report.common.time_bounds import is_later
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.validity.changes import changes_to
from ha_report.history.failure_onset import failure_times_us, onset_of
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.run_intervals import next_start


@per_cluster
def gathered_us(data: ClusterData, node: str | None) -> int:
    """Return when a node was examined; `END_OF_TIME` if that was at the end of the files."""
    files = (file for file in data.facts if file.node == node and isinstance(file.facts, SystemFacts))
    time_us = max((file.time_us or END_OF_TIME for file in files), default=END_OF_TIME)
    return time_us if is_later(data.window_us[1], time_us + ONE_COLLECTION) else END_OF_TIME


def may_show_fault(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether a node's facts bear on a trouble at all.  They do not if the resource had run there in between."""
    if trouble.lasts is not False:
        return True
    if trouble.failure is None or trouble.time_us is None:
        return False
    start = next_start(data, trouble.resource, trouble.node, trouble.time_us)
    return start is not None and trouble.time_us <= gathered_us(data, trouble.node) < start.begin_us


def is_fresh(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether a node was examined before a trouble had been dealt with, so that even undated facts speak for it."""
    if not may_show_fault(data, trouble):
        return False
    return not (trouble.failure and _had_recovered(data, trouble) and is_cleaned_up(data, trouble.failure))


def can_confirm(data: ClusterData, trouble: Trouble, thing: str, *, is_stated: bool) -> bool:
    """Say whether a broken object was already so at a trouble.  `is_stated`: a message of that time has the same fault."""
    if trouble.node is None or not may_show_fault(data, trouble):
        return False
    if not _had_recovered(data, trouble):
        return True
    has_changed = has_changed_since(data, trouble, thing)
    if has_changed is None:
        return is_stated or is_fresh(data, trouble)
    return not has_changed


def has_changed_since(data: ClusterData, trouble: Trouble, thing: str) -> bool | None:
    """Say whether an object of a trouble's node changed before it was gathered; None if it may have."""
    node, failed_us = trouble.node, _last_failed_us(data, trouble)
    if node is None or failed_us is None:
        return None
    status = status_of(data, node, thing)
    if status and (has_changed := _has_path_changed(data, node, status, failed_us + ROUNDING)) is not None:
        return has_changed
    changes = changes_to(data, node, thing, failed_us, gathered_us(data, node))
    return True if any(change.user for change in changes) else None


def is_as_it_was(data: ClusterData, trouble: Trouble, status: PathStatus, time_us: int) -> bool:
    """Say whether the status of a path on a trouble's node also describes it at an earlier time."""
    if status.changed_us is None or (status.kind == "directory" and status.changed_us == status.modified_us):
        return trouble.lasts is not None and can_confirm(data, trouble, status.path, is_stated=False)
    return status.changed_us <= time_us


def is_from_repair(data: ClusterData, trouble: Trouble, status: PathStatus) -> bool:
    """Say whether a path changed after the first of a series of failures, as when somebody tried to repair it."""
    if trouble.time_us is None:
        return False
    return is_later(status.changed_us, onset_of(data, trouble.resource, trouble.time_us))


def may_be_rewritten(trouble: Trouble, status: PathStatus) -> bool:
    """Say whether a file may no longer have the lines that a trouble's messages refer to."""
    return trouble.time_us is None or is_later(status.modified_us, trouble.time_us)


def _has_path_changed(data: ClusterData, node: str, status: PathStatus, since_us: int) -> bool | None:
    if not status.exists:  # removing it would have changed its directory, but so does any other entry there
        parent = status_of(data, node, posixpath.dirname(status.path))
        return False if parent and parent.changed_us and parent.changed_us <= since_us else None
    if status.changed_us is None:
        return True if status.kind == "file" and is_later(status.modified_us, since_us) else None
    if status.changed_us <= since_us:
        return False
    is_in_use = status.kind != "file" or not has_fixed_content(status.path)
    return None if is_in_use and status.changed_us == status.modified_us else True


def _had_recovered(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether a failed resource was running again, on any node, when the node of its failure was examined."""
    failed_us = _last_failed_us(data, trouble)
    if trouble.failure is None or failed_us is None:
        return False
    run = last_good_run(data, trouble.resource, None, gathered_us(data, trouble.node))
    return run is not None and run.begin_us > failed_us


@per_cluster
def _last_failed_us(_data: ClusterData, trouble: Trouble) -> int | None:
    return max(failure_times_us(trouble.failure), default=None) if trouble.failure else trouble.time_us
