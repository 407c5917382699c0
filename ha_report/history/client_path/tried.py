"""Finds the bad results of `--try-addresses` that no other fault of a path explains.

With that option, the collection tests the cluster's addresses from the nodes: which machines answer for each, and
whether the other nodes can connect. A *path* has the checks of one address on its node, such as of link and firewall.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.client_path import Path, Question
from ha_report.history.client_path.paths import present_paths
from ha_report.history.nodes.address_tries import Connection, Holder, connections_to, other_holders


def taken_addresses(data: ClusterData) -> Iterator[tuple[Path, Holder]]:
    """Yield the addresses for which a machine answers that is not known to be a node."""
    for path in present_paths(data):
        if not path.check(Question.ALONE).is_fault:
            holders = other_holders(data, path.address) or ()
            yield from ((path, holder) for holder in holders if holder.node == path.node)


def failed_connections(data: ClusterData) -> Iterator[tuple[Path, list[Connection]]]:
    """Yield the addresses that a peer could not reach for no known reason."""
    for path in present_paths(data):
        failed = [each for each in connections_to(data, path.address) if each.error is not None]
        is_explained = path.is_cut or path.check(Question.ALONE).is_fault or other_holders(data, path.address)
        if failed and not is_explained:
            yield path, failed
