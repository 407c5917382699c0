"""The text of the services' configurations, in any syntax, and the lines in which two nodes differ."""

import re
from collections import Counter
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.files.masked_values import are_comparable, without_numbers
from ha_report.files.safe_regex import when_used
from ha_report.incident.cluster_config.ip_addresses import addresses
from ha_report.incident.grouping import grouped
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.node_system import ConfigFile, ConfigLine
from ha_report.incident.nodes.node_network import network_at
from ha_report.incident.nodes.node_system import system_of

_KEY = when_used(r"[^\s=:]*")
_TOKEN = when_used(r"[\w.-]+")


class LineDifference(NamedTuple):
    """A setting that two nodes have with other values, or that only one of them has."""

    path: str
    own: ConfigLine | None
    other: ConfigLine | None


@per_incident
def config_files(incident: Incident, node: str) -> dict[str, ConfigFile]:
    """Return the configuration files whose text was gathered on a node, by path."""
    return {file.path: file for file in system_of(incident, node).config_files}


@per_incident
def differing_lines(incident: Incident, node: str, peer: str) -> tuple[LineDifference, ...]:
    """Return the differences of the files that were gathered whole on both nodes; `own` is the line of `node`.

    Comments, spacing and order do not count, nor does it if each node has its own name or address in a line.
    """
    theirs = config_files(incident, peer)
    found: list[LineDifference] = []
    for path, file in config_files(incident, node).items():
        if path in theirs and file.is_whole and theirs[path].is_whole:
            own, other = _neutral(incident, node, file), _neutral(incident, peer, theirs[path])
            if not are_comparable([*own.values(), *other.values()]):
                own, other = _without_numbers(own), _without_numbers(other)
            found += _paired(path, _surplus(own, other), _surplus(other, own))
    return tuple(found)


def key_of(line: ConfigLine) -> str:
    """Return the name of the setting in a line: its first word."""
    return _KEY.match(line.text)[0]  # type: ignore[index]  # it also matches nothing


def _neutral(incident: Incident, node: str, file: ConfigFile) -> dict[ConfigLine, str]:
    """Return the text of each line without the node's own name and addresses."""
    network, moving = network_at(incident, node, None), {address for _, address in addresses(incident)}
    own_name = re.compile(rf"(?<![A-Za-z0-9]){re.escape(node.partition('.')[0])}(?![A-Za-z0-9])(?:\..*)?")

    def neutral(word: str) -> str:
        is_address = word[0].isdigit() and "." in word and not word.startswith("127.")
        return (
            "\0" if is_address and word not in moving and network and network.holds(word) else own_name.sub("\0", word)
        )

    return {line: _TOKEN.sub(lambda word: neutral(word[0]), line.text) for line in file.lines}


def _without_numbers(texts: dict[ConfigLine, str]) -> dict[ConfigLine, str]:
    """Return lines whose masks were numbered by different runs with all masks alike: whether they differ is unknown."""
    return {line._replace(text=without_numbers(line.text)): without_numbers(text) for line, text in texts.items()}


def _surplus(own: dict[ConfigLine, str], other: dict[ConfigLine, str]) -> list[ConfigLine]:
    """Return the lines for which the other file has no equal, as it stands or in its neutral form."""
    texts = {line.text for line in own}
    unequal = _beyond({line: line.text for line in own}, Counter(line.text for line in other))
    unmatched = Counter(neutral for line, neutral in other.items() if line.text not in texts)
    return _beyond({line: own[line] for line in unequal}, unmatched)


def _beyond(texts: dict[ConfigLine, str], available: Counter[str]) -> list[ConfigLine]:
    """Return the lines that are left when each has used up one of the `available` texts."""
    remaining = []
    for line, text in texts.items():
        available[text] -= 1
        if available[text] < 0:
            remaining.append(line)
    return remaining


def _paired(path: str, own: list[ConfigLine], other: list[ConfigLine]) -> Iterator[LineDifference]:
    """Yield the lines that set the same thing together."""
    waiting = grouped(reversed(other), key_of)
    for line in own:
        alike = waiting.get(key_of(line))
        yield LineDifference(path, line, alike.pop() if alike else None)
    yield from (LineDifference(path, None, line) for line in sorted(each for rest in waiting.values() for each in rest))
