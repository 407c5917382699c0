"""Chooses the pseudonyms so that the scheduler breaks its ties as it did with the real names.

It lists nodes with node2 before node10, prefers the first of equal nodes by their bytes, and applies the colocations of a
resource in the order of the other resources' names.  It also counts up the addresses of a bundle's replicas.
Source: pe__cmp_node_name(), compare_nodes(), cmp_dependent_priority() and cmp_primary_priority() in Pacemaker.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial
from ipaddress import IPv4Address
from itertools import accumulate, groupby, pairwise
from string import ascii_lowercase, ascii_uppercase
from typing import Any

from collectors.redaction.node_names import host_and_domain
from collectors.redaction.ordered_names import PrefixedNames
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, configured_resources, known_nodes
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.masking.text_fields import encoded
from ha_report.placement.cib.values import natural_order, whole_number
from ha_report.reporting.sharing.latest_configuration import as_xml

Rename = Callable[[str], str]


def keep_order_of_nodes(data: ClusterData, pseudonyms: Pseudonyms) -> None:
    """Adjust `pseudonyms`, which have learnt all files, to the nodes and the ranges of addresses in `data`."""
    for first, count in _address_ranges(data).items():
        pseudonyms.addresses.keep_range(first, count)
    nodes = _nodes(data)
    if not _keeps_node_order(_published(partial(_pseudonymised, pseudonyms), nodes)):
        _renumber_nodes(pseudonyms, nodes)


def resource_prefixes(data: ClusterData, rename: Rename) -> PrefixedNames:
    """Return the prefixes that the resources in `data` need after `rename`; mostly none."""
    prefixed, peer_groups = PrefixedNames(), _colocation_peers(data)
    if not all(_keeps_order(_published(rename, peers), str) for peers in peer_groups):
        names = _published(rename, {*peers for peers in peer_groups})
        for name, prefix in _prefixes(names, {name for name in names if names[name] != name}).items():
            if prefix:
                prefixed.add(encoded(name), encoded(names[name]), encoded(prefix))
    return prefixed


def reordered_names(data: ClusterData, rename: Rename) -> list[str]:
    """Return the new names of those nodes and resources in `data` whose order `rename` changes."""
    changed = [peers for peers in _colocation_peers(data) if not _keeps_order(_published(rename, peers), str)]
    if not _keeps_node_order(_published(rename, _nodes(data))):
        changed.append(_nodes(data))
    return sorted({rename(name) for names in changed for name in names})


def _address_ranges(data: ClusterData) -> dict[IPv4Address, int]:
    """Return the first address of each container bundle, with the highest number of replicas that it has had."""
    ranges: dict[IPv4Address, int] = {}
    with_bundles = (each for each in configurations(data) if any(row.kind == "bundle" for row in each.resources))
    for bundle in (bundle for each in with_bundles for bundle in as_xml(data, each).iter("bundle")):
        settings = {name: value for part in bundle for name, value in part.attrib.items()}
        first = ip_of(settings.get("ip-range-start"))
        count = whole_number(settings.get("replicas") or settings.get("promoted-max") or settings.get("masters")) or 1
        if isinstance(first, IPv4Address) and count > 1:
            ranges[first] = max(count, ranges.get(first, 0))
    return ranges


def _nodes(data: ClusterData) -> set[str]:
    """Return the nodes of all times.  Those of a bundle are left out: each can run only its own replica."""
    bundles = {resource.id for resource in configured_resources(data) if resource.kind == "bundle"}
    nodes = {*known_nodes(data), *(node.name for snapshot in data.snapshots for node in snapshot.nodes)}
    nodes.update(row.meta["remote-node"] for row in configured_resources(data) if "remote-node" in row.meta)
    nodes.update(row.id for row in configured_resources(data) if row.agent == "ocf:pacemaker:remote")
    return {node for node in nodes if node.rpartition("-")[0] not in bundles}


def _colocation_peers(data: ClusterData) -> list[set[str]]:
    """Return the resources that are on the same side of colocations with one other resource, and those of each set."""
    peers: dict[object, set[str]] = defaultdict(set)
    for configuration in configurations(data):
        for names in (each.resources for each in configuration.constraints if each.kind == "colocation"):
            for side, name in enumerate(names):
                peers[side, name].update(other for other in names if other != name)
    return [names for names in peers.values() if len(names) > 1]


def _published(rename: Rename, names: Collection[str]) -> dict[str, str]:
    return {name: rename(name) for name in names}


def _pseudonymised(pseudonyms: Pseudonyms, name: str) -> str:
    return pseudonyms.pseudonymise(encoded(name)).decode(errors="replace")


def _keeps_order(published: Mapping[str, str], key: Callable[[str], Any]) -> bool:
    ordered = sorted(published, key=key)
    return sorted(ordered, key=lambda name: key(published[name])) == ordered


def _keeps_node_order(published: Mapping[str, str]) -> bool:
    return _keeps_order(published, str) and _keeps_order(published, natural_order)


def _renumber_nodes(pseudonyms: Pseudonyms, nodes: set[str]) -> None:
    def host_of(node: str) -> bytes:
        return host_and_domain(encoded(node))[0]

    movable = {node for node in nodes if host_of(node) in pseudonyms.hosts}
    names = _published(partial(_pseudonymised, pseudonyms), nodes) | _numbered(movable)
    prefixes = _prefixes(names, movable)
    pseudonyms.rename_hosts({host_of(node): encoded(prefixes[node] + names[node]) for node in sorted(movable)})


def _numbered(nodes: Collection[str]) -> dict[str, str]:
    """Return names of the form hostN that are in the same order as the nodes, both by number and by bytes."""
    by_number, width = sorted(nodes, key=natural_order), len(str(len(nodes)))
    for digits in (1, width):
        names = {node: f"host{number:0{digits}}" for number, node in enumerate(by_number, 1)}
        if _keeps_node_order(names):
            return names
    # The two orders disagree.  The first digits give the order of bytes, and further zeros that of numbers.
    ranks = {node: rank for rank, node in enumerate(sorted(nodes), 10**width if width > 1 else 1)}
    zeros = accumulate((ranks[second] < ranks[first] for first, second in pairwise(by_number)), initial=0)
    return {node: f"host{ranks[node]}{'0' * count}" for node, count in zip(by_number, zeros, strict=True)}


def _prefixes(published: Mapping[str, str], movable: Collection[str]) -> dict[str, str]:
    """Return for each movable name the prefix that puts it between the names that stay; mostly an empty one."""
    runs = [list(run) for _, run in groupby(sorted(published), movable.__contains__)]
    prefixes = dict.fromkeys(movable, "")
    for before, run, after in zip([[], *runs], runs, [*runs[1:], []], strict=False):
        if run[0] in movable:
            lower, upper = [published[name] for name in before[-1:]], [published[name] for name in after[:1]]
            for candidate in _candidate_prefixes(len(run), lower):
                names = [
                    *lower,
                    *(prefix + published[name] for prefix, name in zip(candidate, run, strict=True)),
                    *upper,
                ]
                if all(first < second for first, second in pairwise(names)):
                    prefixes.update(zip(run, candidate, strict=True))
                    break
    return prefixes


def _candidate_prefixes(count: int, lower: Sequence[str]) -> Iterator[list[str]]:
    """Yield prefixes for successive names, the plainest first.  They depend only on the order, and on names that stay."""
    yield [""] * count
    for stem in (*ascii_lowercase, *ascii_uppercase, *(f"{name}-" for name in lower)):
        yield [f"{stem.rstrip('-')}-"] * count
        yield [f"{stem}{number:0{len(str(count))}}-" for number in range(1, count + 1)]
