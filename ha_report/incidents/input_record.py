"""The records of what the files hold, for the tables of a report: the nodes, the failed operations and the changes."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.model.changes import Change
from ha_report.cluster.model.core import FailedOperation
from ha_report.cluster.time_order import latest_rows
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.numerals import natural_sort_key
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.changes.limits import notes_on_limits
from ha_report.history.operations.folded_failures import all_failed_operations


class InputRecord(NamedTuple):
    """What the files hold for the period that was asked for."""

    node_names: tuple[str, ...]  # that a snapshot, a failure or a log names, node2 before node10
    failed_operations: tuple[FailedOperation, ...]  # each execution, in order of time
    status_files: frozenset[str]  # the outputs of crm_mon that show the last state; a bundle has those of all nodes


class ChangeRecord(NamedTuple):
    """What was changed in the cluster and on the nodes."""

    changes: tuple[Change, ...]  # in order of time
    limits: tuple[str, ...]  # a sentence for each limit that leaves older changes out


@per_window
def input_record(data: ClusterData) -> InputRecord:
    """Return the record of the files in `data`."""
    failed_operations = tuple(all_failed_operations(data))
    names = {
        *(node.name for node in data.nodes),
        *(resource.node for resource in data.resources),
        *(failed.node for failed in failed_operations),
        # If a snapshot lists the nodes, the folder of a node counts only if it holds a log.
        *(entry.node for entry in data.inputs if entry.events or not data.nodes),
    }
    statuses = [snapshot for snapshot in data.current_snapshots if snapshot.nodes and snapshot.format != "cib"]
    return InputRecord(
        node_names=tuple(sorted(filter(None, names), key=natural_sort_key)),
        failed_operations=failed_operations,
        status_files=frozenset(snapshot.file for snapshot in latest_rows(statuses, ONE_COLLECTION) or statuses),
    )


@per_window
def change_record(data: ClusterData) -> ChangeRecord:
    """Return the record of the changes in `data`."""
    return ChangeRecord(changes_of(data), tuple(notes_on_limits(data)))
