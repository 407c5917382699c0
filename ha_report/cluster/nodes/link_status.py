"""The links that are down in the last output of `corosync-cfgtool` or `cl_status` on each node."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.model.configuration import Link, StackFacts
from ha_report.cluster.nodes.membership_changes import label_for_node_id, node_names
from ha_report.common.safe_regex import lazy_compile

_DOWN = lazy_compile(r"^disconnected|FAULTY|^dead")


class LinksToPeer(NamedTuple):
    """The last known states of a node's links to another node."""

    node: str | None
    peer: str | None  # None: the states are those of whole rings
    links: tuple[Link, ...]

    @property
    def down(self) -> list[Link]:
        """The links that do not work."""
        return [link for link in self.links if link.state and _DOWN.search(link.state)]


def link_statuses(data: ClusterData) -> Iterator[LinksToPeer]:
    """Yield the links of each node to each other node."""
    last: dict[tuple[str | None, str | None], dict[str, Link]] = {}
    for file in data.facts:
        if not isinstance(file.facts, StackFacts):
            continue
        own_id = None if file.facts.local_id is None else str(file.facts.local_id)
        for link in file.facts.links:
            if link.state and (link.peer is None or link.peer != own_id):
                ends = file.node or _name(data, own_id), _name(data, link.peer)
                last.setdefault(ends, {})[link.name] = link
    for (node, peer), links in last.items():
        yield LinksToPeer(node, peer, tuple(links.values()))


def _name(data: ClusterData, node: str | None) -> str | None:
    if node is None or not node.isdecimal():
        return node
    configured = next((member.name for member in corosync_node_list(data) if str(member.id) == node), None)
    return configured or node_names(data).get(node) or label_for_node_id(node)
