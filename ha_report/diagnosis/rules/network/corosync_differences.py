"""Compares the nodes' corosync.conf, and chooses the one to keep."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.membership_faults import DEFAULTS, corosync_confs
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.history.nodes.node_views import last_views

_NOT_SET = Phrase("not set")


class Difference(NamedTuple):
    """A setting that is not the same on all nodes."""

    name: str
    values: Mapping[str, tuple[str, Source]]  # by node

    @property
    def description(self) -> str:
        """Each value with its nodes."""
        by_value = grouped(self.values, lambda node: self.values[node][0])
        parts = [Phrase("{value} on {node}", value=value, node=listed(nodes)) for value, nodes in by_value.items()]
        return listed(parts) if len(parts) == len(self.values) else Phrase.joined(parts, "; ")

    @property
    def sources(self) -> list[Source]:
        """A line for each value."""
        return [rows[0][1] for rows in grouped(self.values.values(), lambda row: row[0]).values()]


def differences(data: ClusterData) -> list[Difference]:
    """Return the differences that keep nodes apart.  If there is any, another name of the cluster comes first."""
    confs = _confs_by_node(data)
    found = [*_differences_in(confs, {node: _settings(conf) for node, conf in confs.items()})]
    names = {
        node: {"cluster_name": (conf.cluster_name, conf.sources.get("cluster_name", conf.source))}
        for node, conf in confs.items()
        if conf.cluster_name
    }
    uses_multicast = any(conf.transport == "udp" and "mcastaddr" not in conf.shared_settings for conf in confs.values())
    return [*_differences_in(confs, names), *found] if found or uses_multicast else []  # the name chooses the group


def source_and_targets(data: ClusterData) -> tuple[str, list[str]]:
    """Return the node whose file is most likely the right one, and the nodes that have another."""
    confs = _confs_by_node(data)
    serving = {row.node for view in last_views(data) for row in view.snapshot.resources if row.runs}

    def merit(nodes: list[str]) -> tuple[bool, bool, int, int]:
        listed_nodes = {name for member in confs[nodes[0]].nodes for name in (member.name, *member.addresses)}
        is_stray = not data.stray_nodes.keys().isdisjoint(nodes)
        return not is_stray, listed_nodes.issuperset(confs), len(serving.intersection(nodes)), len(nodes)

    best = max(grouped(confs, lambda node: _content(confs[node])).values(), key=merit)
    return best[0], [node for node in confs if node not in best]


def only_adds_nodes(data: ClusterData, source: str, targets: Sequence[str]) -> bool:
    """Say whether a file differs from those of a running cluster only by further nodes, which a reload takes in."""
    confs = _confs_by_node(data)
    wanted = _content(confs[source])
    is_running = any(row.node in targets and row.runs for view in last_views(data) for row in view.snapshot.resources)
    return is_running and all(
        len(confs[node].nodes) > 1
        and _content(confs[node]) < wanted
        and all(name.startswith("node ") for name, _ in wanted - _content(confs[node]))
        for node in targets
    )


def _content(conf: StackFacts) -> frozenset[tuple[str, str | None]]:
    values = ((name, value) for name, (value, _) in _settings(conf).items())
    return frozenset((("cluster_name", conf.cluster_name), *values))


def _confs_by_node(data: ClusterData) -> dict[str, StackFacts]:
    confs = corosync_confs(data)
    return {node: confs[node] for node in sorted(filter(None, confs))}


def _settings(conf: StackFacts) -> dict[str, tuple[str, Source]]:
    """Return the settings that must match on all nodes, with their lines. Node entries are keyed by name."""
    settings = {
        name: (value, conf.sources.get(name, conf.source)) for name, value in (DEFAULTS | conf.shared_settings).items()
    }
    for member in conf.nodes:
        words = list(member.addresses)
        if member.id:
            words.append(f"nodeid {member.id}")
        settings[f"node {member.name or member.id}"] = ", ".join(words), member.source
    return settings


def _differences_in(
    confs: Mapping[str, StackFacts], settings: Mapping[str, Mapping[str, tuple[str, Source]]]
) -> Iterator[Difference]:
    for name in dict.fromkeys(name for own in settings.values() for name in own):
        values = {node: own.get(name, (_NOT_SET, confs[node].source)) for node, own in settings.items()}
        if len({value for value, _ in values.values()}) > 1:
            yield Difference(name, values)
