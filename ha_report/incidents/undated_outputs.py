"""Recognises pasted outputs that may be out of date.

An output without a time, such as that of `corosync-cfgtool -s`, shows a fault at some moment.  If a dated status shows
a healthy cluster, nothing proves that this moment is now.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import Evidence, Snapshot, Source
from ha_report.incidents.service_state import service_state
from ha_report.logs.reader.status_lines import lines_of_status

_SOS_OUTPUTS = "sos_commands/"


def are_of_unknown_age(data: ClusterData, lines: Sequence[Source]) -> bool:
    """Say whether `lines` on a fault of a node are all from outputs that may be older than a healthy status."""
    are_undated = bool(lines) and all(is_undated(data, line, is_of_cluster=False) for line in lines)
    return are_undated and healthy_status(data) is not None


def is_undated(data: ClusterData, line: Evidence | Source, *, is_of_cluster: bool) -> bool:
    """Say whether nothing tells when `line` was printed.  The first rule that applies decides.

    `is_of_cluster` is true for a line about the whole cluster, and false for a line about one node.

    1. A line that sos or a collector saved is dated by that collection.
    2. In a file with statuses, a line about a node is dated.  A line about the cluster is undated if it stands above
       the "Last updated" line of every status, as it may then be older than they are.
    3. A line about a node is dated if its file is in a node's folder.
    4. Any other is undated if its file has no times and is not a configuration.
    """
    if _SOS_OUTPUTS in line.file or line.file.startswith(tuple(data.manifests)):
        return False
    statuses = [status for status in data.snapshots if status.file == line.file]
    if statuses:
        return is_of_cluster and all(line.line < _line_of_time(data, each) for each in statuses)
    is_dated_by_folder = not is_of_cluster and line.file in _files_of_nodes(data)
    return line.file in _files_without_times(data) and not is_dated_by_folder


def _line_of_time(data: ClusterData, status: Snapshot) -> int:
    """Return the line in which `status` gives its time; 0 if it has none."""
    return next((line.line for line in lines_of_status(data, status) if "Last updated" in line.text), 0)


@per_cluster
def _files_of_nodes(data: ClusterData) -> frozenset[str]:
    return data.collected | {file.file for file in data.facts if file.node and file.file.startswith(f"{file.node}/")}


@per_cluster
def _files_without_times(data: ClusterData) -> frozenset[str]:
    """Return the inputs that have no times, except those with a configuration, which holds until it is changed."""
    undated = {file.path for file in data.inputs if file.first_time_us is None}
    return frozenset(undated - {file.file for file in data.facts if isinstance(file.facts, Configuration)})


@per_cluster
def healthy_status(data: ClusterData) -> Snapshot | None:
    """Return the last dated status, if it shows several nodes, all online, and nothing is down or split by then."""
    outputs = (each for each in data.current_snapshots if each.format != "cib")
    dated = [each for each in outputs if each.time_us and each.nodes]
    if not dated:
        return None
    status, state = max(dated, key=lambda each: each.time_us or 0), service_state(data)
    are_together = len(status.nodes) > 1 and all(node.is_active for node in status.nodes)
    # The logs may go on after the status.
    has_trouble = state.outages or state.members.down or state.members.is_split
    return status if are_together and not has_trouble else None
