"""Compares the configuration files of services between two nodes, line by line and in any syntax."""

import re
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.node_system import ConfigFile, ConfigLine
from ha_report.cluster.nodes.node_network import network_at
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import are_comparable, without_numbers

_KEY = lazy_compile(r"[^\s=:]*")
_TOKEN = lazy_compile(r"[\w.-]+")


class LineDifference(NamedTuple):
    """A setting whose value differs between two nodes, or that only one of them has."""

    path: str
    local: ConfigLine | None
    other: ConfigLine | None


@per_cluster
def config_files(data: ClusterData, node: str) -> dict[str, ConfigFile]:
    """Return the configuration files whose text was collected on a node, by path."""
    return {file.path: file for file in system_of(data, node).config_files}


@per_cluster
def differing_lines(data: ClusterData, node: str, peer: str) -> tuple[LineDifference, ...]:
    """Return the differences of the files that were collected whole on both nodes; `local` is the line of `node`.

    Comments, spacing and order are ignored, and so is each node's own name or address.
    """
    peer_files = config_files(data, peer)
    differences: list[LineDifference] = []
    for path, file in config_files(data, node).items():
        if path in peer_files and file.is_whole and peer_files[path].is_whole:
            node_lines, peer_lines = (
                _normalised_lines(data, node, file),
                _normalised_lines(data, peer, peer_files[path]),
            )
            if not are_comparable([*node_lines.values(), *peer_lines.values()]):
                node_lines, peer_lines = _without_mask_numbers(node_lines), _without_mask_numbers(peer_lines)
            differences += _pair_by_key(
                path, _unmatched_lines(node_lines, peer_lines), _unmatched_lines(peer_lines, node_lines)
            )
    return tuple(differences)


def key_of(line: ConfigLine) -> str:
    """Return the name of the setting in a line: its first word."""
    return _KEY.match(line.text)[0]  # type: ignore[index]  # the pattern matches any text


def _normalised_lines(data: ClusterData, node: str, file: ConfigFile) -> dict[ConfigLine, str]:
    """Return the text of each line without the node's own name and addresses."""
    network, virtual_ips = network_at(data, node, None), {address for _, address in address_resources(data)}
    own_name = re.compile(rf"(?<![A-Za-z0-9]){re.escape(node.partition('.')[0])}(?![A-Za-z0-9])(?:\..*)?")

    def normalised(word: str) -> str:
        is_address = word[0].isdigit() and "." in word and not word.startswith("127.")
        if is_address and word not in virtual_ips and network and network.find_address(word):
            return "\0"
        return own_name.sub("\0", word)

    return {line: _TOKEN.sub(lambda word: normalised(word[0]), line.text) for line in file.lines}


def _without_mask_numbers(texts: dict[ConfigLine, str]) -> dict[ConfigLine, str]:
    """Remove the numbers from masked values: masks that different runs numbered cannot be compared."""
    return {line._replace(text=without_numbers(line.text)): without_numbers(text) for line, text in texts.items()}


def _unmatched_lines(lines: dict[ConfigLine, str], other_lines: dict[ConfigLine, str]) -> list[ConfigLine]:
    """Return the lines that the other file lacks, both literally and after normalisation."""
    texts = {line.text for line in lines}
    unequal = _subtract_texts({line: line.text for line in lines}, Counter(line.text for line in other_lines))
    unmatched = Counter(normalised for line, normalised in other_lines.items() if line.text not in texts)
    return _subtract_texts({line: lines[line] for line in unequal}, unmatched)


def _subtract_texts(texts: dict[ConfigLine, str], available: Counter[str]) -> list[ConfigLine]:
    """Return the lines that do not match an `available` text; each text matches only once."""
    remaining = []
    for line, text in texts.items():
        available[text] -= 1
        if available[text] < 0:
            remaining.append(line)
    return remaining


def _pair_by_key(path: str, node_lines: list[ConfigLine], peer_lines: list[ConfigLine]) -> Iterator[LineDifference]:
    """Yield the differences, pairing the lines that have the same key."""
    unpaired = grouped(reversed(peer_lines), key_of)
    for line in node_lines:
        same_key = unpaired.get(key_of(line))
        yield LineDifference(path, line, same_key.pop() if same_key else None)
    yield from (
        LineDifference(path, None, line)
        for line in sorted(peer_line for rest in unpaired.values() for peer_line in rest)
    )
