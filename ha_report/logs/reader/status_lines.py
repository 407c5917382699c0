"""Finds lines in the latest status output to quote as evidence."""

from collections.abc import Callable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence, NodeState, Snapshot, Source, has_name
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.logs.reader.positions import first_lines, lines_from

NO_DEVICE_WARNING = "o stonith devices and stonith-enabled is not false"  # of pcs, after "N" or "n"
_MAX_LINES = 400


def status_line_of(data: ClusterData, name: str, *words: str) -> tuple[Evidence, ...]:
    """Return the first line with the word `name` and all `words`, from the latest crm_mon output that has one."""
    crm_mon_outputs = [snapshot for snapshot in data.current_snapshots if snapshot.format != "cib"]
    return _latest_matching_lines(data, crm_mon_outputs, name, lambda text: all(word in text for word in words))[:1]


def status_lines_with_marks(data: ClusterData, name: str, *marks: str) -> tuple[Evidence, ...]:
    """Return the lines with `name` and any of `marks`, of the last status of any format that has such lines."""
    return _latest_matching_lines(data, data.snapshots, name, lambda text: any(mark in text for mark in marks))


def _latest_matching_lines(
    data: ClusterData, snapshots: Sequence[Snapshot], name: str, matches: Callable[[str], bool]
) -> tuple[Evidence, ...]:
    is_node = name in data.strangers or any(node.name == name for node in data.nodes)
    for snapshot in reversed(snapshots):
        matching = []
        candidates = [line for line in lines_of_status(data, snapshot) if name in line.text]
        for line in candidates:
            if matches(line.text) and (not name or has_name(line.text, name, of_node=is_node)):
                matching.append(line)
        if matching:
            return tuple(matching)
    return ()


def lines_of_status(data: ClusterData, snapshot: Snapshot) -> list[Evidence]:
    """Return the first lines of a status, which in a pasted session is only a part of its file."""
    own = snapshot.own_lines
    if own is None:
        return first_lines(data, snapshot.file, _MAX_LINES)
    lines = lines_from(data, Source(snapshot.file, own.start), min(len(own), _MAX_LINES))
    return [line for line in lines if line.line in own]


def pcs_no_device_warning(data: ClusterData) -> tuple[Evidence, ...]:
    """Return the line in which pcs warns that fencing is on without a device; nothing if there is none.

    Some versions of pcs do not see devices that are members of a group or clone (pcs/status.py).
    """
    if fence_devices(data):
        return ()
    return status_line_of(data, "", NO_DEVICE_WARNING)


def unclean_nodes(data: ClusterData) -> list[NodeState]:
    """Return the nodes that the last status shows UNCLEAN."""
    return [node for node in data.nodes if node.is_unclean]
