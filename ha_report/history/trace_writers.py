"""Finds the node that wrote a line of a vendor's trace.  On shared storage, that need not be the node that gave the file."""

from bisect import bisect_right

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import (
    agent_type,
    configured_resources,
    known_nodes,
    multi_node_resources,
)
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import ROUNDING
from ha_report.files.vendor_traces import is_trace_of
from ha_report.history.model import ANY_NODE, RUNNING_STATES
from ha_report.history.periods import history_of

_SHARED_TYPES = ("nfs", "nfs4", "cifs", "gfs2", "ocfs2", "gpfs", "ceph", "fuse.glusterfs")


def writer_of(data: ClusterData, holder: str | None, path: str, time_us: int) -> str | None:
    """Return the node that wrote at some time to a trace which the node `holder` has."""
    turns = _turns(data, holder, path)
    index = bisect_right(turns, time_us, key=lambda turn: turn[0])
    return turns[min(index, len(turns) - 1)][1] if turns else holder


@per_cluster
def _turns(data: ClusterData, holder: str | None, path: str) -> list[tuple[int, str]]:
    """Return until when each node had the trace, in order.  What follows a stop belongs to the next start."""
    for node in known_nodes(data):
        if f"/{node}/trace/" in path or f"/tnslsnr/{node}/" in path:
            return [(0, node)]
    if not _is_shared(data, holder, path):
        return []
    turns = []
    for resource in _owners(data, path):
        for node, periods in history_of(data).periods.get(resource, {}).items():
            for period in periods:
                was_in_use = period.state in RUNNING_STATES or period.operation in ("start", "stop") or period.role
                if node == ANY_NODE or not was_in_use or period.begin_us is None:
                    continue
                until_us = period.begin_us
                if period.state in RUNNING_STATES and period.end_us is not None:
                    until_us = period.end_us
                turns.append((until_us + ROUNDING, node))
    return sorted(turns)


def _owners(data: ClusterData, path: str) -> list[str]:
    return [
        resource.id
        for resource in configured_resources(data)
        if is_trace_of(agent_type(resource.agent), resource.parameters, path)
        and resource.id not in multi_node_resources(data)
    ]


def _is_shared(data: ClusterData, holder: str | None, path: str) -> bool:
    folders = [
        resource.parameters.get("directory", "")
        for resource in configured_resources(data)
        if agent_type(resource.agent) == "Filesystem"
    ]
    if holder:
        folders += [mount.directory for mount in system_of(data, holder).mounts if mount.type in _SHARED_TYPES]
    return any(f"{folder.rstrip('/')}/" in f"/{path}" for folder in folders if folder.strip("/"))
