"""Sets aside what a node reports that runs a cluster of its own, as one with Debian's sample corosync.conf does.

Such a node has quorum and says that all is well, so its status would be taken for that of the cluster.
"""

from collections.abc import Iterator
from itertools import permutations

from ha_report.cluster.cluster_data import FileFacts, Readings
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import Configuration, StackFacts
from ha_report.cluster.model.core import Snapshot, Source
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.translation import Phrase


def set_aside_stray_nodes(readings: Readings) -> dict[str, Source]:
    """Remove the statuses, CIBs and events of such nodes; return those that still stray, each with its status."""
    strays = {}
    for node, status in _stray_statuses(readings):
        folder = f"{_folder(status.file)}/"
        own = {file.path for file in readings.inputs if file.path.startswith(folder)}
        confs = {file.path for file in readings.inputs if file.format == "corosync.conf"}
        readings.snapshots = [row for row in readings.snapshots if row.file not in own]
        readings.events = [row for row in readings.events if row.file not in own]
        readings.records = [row for row in readings.records if row.source.file not in own]
        readings.facts = [row for row in readings.facts if row.file not in own - confs or not _is_of_cluster(row)]
        readings.cibs = {path: cib for path, cib in readings.cibs.items() if path not in own}
        readings.notes.append(
            Phrase("The status, CIB and cluster messages in {folder} belong to another cluster.", folder=folder)
        )
        if status.file not in readings.series.outdated:
            strays[node] = Source(status.file, 1)
    return strays


def _stray_statuses(readings: Readings) -> Iterator[tuple[str, Snapshot]]:
    """Yield each node that knows none of the nodes that wait for it, with its status."""
    nodes = {file.path: file.node for file in readings.inputs}
    outputs = (row for row in readings.snapshots if row.format.startswith("crm_mon") and row.nodes and row.time_us)
    latest = {_folder(row.file): row for row in outputs if nodes.get(row.file) and not row.is_cut_off}
    latest.pop("", None)
    found = {}
    for together in grouped(latest.values(), lambda row: _folder(_folder(row.file))).values():
        for status, other in permutations(together, 2):
            node, peer = str(nodes[status.file]), str(nodes[other.file])
            if _is_stray(node, status, other) and peer in _names_in(other):
                found[status.file] = node, status
    yield from found.values()


def _is_stray(node: str, status: Snapshot, other: Snapshot) -> bool:
    """One that runs resources is not set aside, as these may be all that clients use."""
    is_awaited = any(row.name == node and not row.is_active for row in other.nodes)
    knows_no_other = len(status.nodes) == 1 and (_names_in(status) - {node}).isdisjoint(_names_in(other))
    is_simultaneous = abs((status.time_us or 0) - (other.time_us or 0)) <= ONE_COLLECTION
    runs_something = any(row.runs for row in status.resources)
    return is_awaited and knows_no_other and is_simultaneous and not runs_something


def _names_in(status: Snapshot) -> set[str]:
    return {node.name for node in status.nodes}


def _folder(path: str) -> str:
    return path.rpartition("/")[0]


def _is_of_cluster(file: FileFacts) -> bool:
    return isinstance(file.facts, Configuration | StackFacts)
