"""Finds the node that wrote a line of a *trace*: a log file of SAP, HANA, Oracle or Db2.

On shared storage, the writer need not be the *holder*, the node from which the file was collected.
"""

from bisect import bisect_right
from typing import NamedTuple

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


class _Writer(NamedTuple):
    """A node that wrote to a trace file up to some time."""

    until_us: int
    node: str


def writer_of(data: ClusterData, holder: str | None, path: str, time_us: int) -> str | None:
    """Return the node that wrote to the trace file `path` at `time_us`.  The file was collected from `holder`."""
    writers = _writers(data, holder, path)
    if not writers:
        return holder
    index = bisect_right(writers, time_us, key=lambda writer: writer.until_us)
    if index == len(writers):
        return writers[-1].node
    return writers[index].node


@per_cluster
def _writers(data: ClusterData, holder: str | None, path: str) -> list[_Writer]:
    """Return the nodes that wrote to a trace file, in order of time.

    The writer is the node that ran the file's resource.  Lines after a stop belong to the node that starts it next.
    """
    for node in known_nodes(data):
        if f"/{node}/trace/" in path or f"/tnslsnr/{node}/" in path:
            return [_Writer(0, node)]  # the path names the node; the last writer counts for all later times
    if not _is_shared(data, holder, path):
        return []
    writers = []
    for resource in _owners(data, path):
        for node, periods in history_of(data).periods.get(resource, {}).items():
            for period in periods:
                was_in_use = period.state in RUNNING_STATES or period.operation in ("start", "stop") or period.role
                if node == ANY_NODE or not was_in_use or period.begin_us is None:
                    continue
                until_us = period.begin_us
                if period.state in RUNNING_STATES and period.end_us is not None:
                    until_us = period.end_us
                writers.append(_Writer(until_us + ROUNDING, node))
    return sorted(writers)


def _owners(data: ClusterData, path: str) -> list[str]:
    """Return the resources that write the trace file `path`, except resources that run on several nodes."""
    owners = []
    for resource in configured_resources(data):
        writes_trace = is_trace_of(agent_type(resource.agent), resource.parameters, path)
        if writes_trace and resource.id not in multi_node_resources(data):
            owners.append(resource.id)
    return owners


def _is_shared(data: ClusterData, holder: str | None, path: str) -> bool:
    """Say whether a file is on a file system that the cluster mounts, or on a network or cluster file system."""
    folders = []
    for resource in configured_resources(data):
        if agent_type(resource.agent) == "Filesystem":
            folders.append(resource.parameters.get("directory", ""))
    if holder:
        folders += [mount.directory for mount in system_of(data, holder).mounts if mount.type in _SHARED_TYPES]
    for folder in folders:
        is_below_root = bool(folder.strip("/"))
        if is_below_root and f"{folder.rstrip('/')}/" in f"/{path}":
            return True
    return False
