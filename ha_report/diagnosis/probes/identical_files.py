"""Finds the nodes that have the same faulty file as the node of a failure, so that one step covers them all.

A file with which the service works on one of them is not at fault.
"""

from collections.abc import Iterable

from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below, status_of
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.evidence.validity.node_facts import may_be_rewritten
from ha_report.history.last_state import cluster_nodes
from ha_report.history.operations.failed_and_healthy_periods import last_good_start
from ha_report.history.operations.folded_failures import failures_at
from ha_report.incidents.present_state import present_state


def nodes_with_same_file(inquiry: Inquiry, paths: Iterable[str]) -> list[str]:
    """Return the other nodes on which the first file with a checksum has the same one.

    There are none if the resource runs or has started with it on one of them: the fault may then lie outside the file.
    """
    same = _same_files(inquiry, paths)
    running = present_state(inquiry.data).location(inquiry.resource).running
    if any(node in running or _accepts(inquiry, node, status) for node, status in same.items()):
        return []
    return list(same)


def node_that_accepts(inquiry: Inquiry, path: str) -> str | None:
    """Return another node on which the resource has started with the very same file, and has not failed since."""
    same = _same_files(inquiry, [path])
    return next((node for node, status in same.items() if _accepts(inquiry, node, status)), None)


def _accepts(inquiry: Inquiry, node: str, status: PathStatus) -> bool:
    """Say whether the resource has started on a node since the file last changed, and has not failed there since.

    That it runs is not enough: it may have been started before the change.
    """
    started_us = last_good_start(inquiry.data, inquiry.resource, node, None)
    if started_us is None or status.changed_us is None or status.changed_us + SECOND > started_us:
        return False
    failures = failures_at(inquiry.data, inquiry.resource, node)
    return all(failure.time_us is not None and failure.time_us < started_us for failure in failures)


def _same_files(inquiry: Inquiry, paths: Iterable[str]) -> dict[str, PathStatus]:
    """Return the other nodes that have an identical copy of the first local file of `paths` with a checksum."""
    own = _first_with_checksum(inquiry, paths)
    if own is None or may_be_rewritten(inquiry.trouble, own):
        return {}
    same = {}
    for node in cluster_nodes(inquiry.data):
        if node == inquiry.node:
            continue
        status = status_of(inquiry.data, node, own.path)
        if status and status.checksum == own.checksum:
            same[node] = status
    return same


def _first_with_checksum(inquiry: Inquiry, paths: Iterable[str]) -> PathStatus | None:
    for path in paths:
        if is_below(path, *cluster_mounts(inquiry.data)):
            continue
        status = status_of(inquiry.data, inquiry.node, path)
        if status and status.checksum:
            return status
    return None


def has_file_that_failed(inquiry: Inquiry, path: str) -> bool:
    """Say whether the node of an inquiry is that of the trouble, or has the same file."""
    failed = inquiry._replace(node=inquiry.trouble.node or "")
    return inquiry.node == inquiry.trouble.node or inquiry.node in nodes_with_same_file(failed, [path])


def leave_file_sentence(inquiry: Inquiry, path: str, peer: str) -> Phrase:
    """Return what to do in place of correcting a file that a peer accepts."""
    return Phrase(
        "Leave {path} as it is: {resource} has started with the same file on {peer}. Compare the versions, modules and"
        " packages of {node} with those of {peer}.",
        path=path,
        resource=inquiry.resource,
        node=inquiry.node,
        peer=peer,
    )
