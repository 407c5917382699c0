"""Finds the node of a log file, and the cluster's name for each host that log lines name."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import PurePath

from ha_report.cluster.canonical_names import aliases_among, domain_of, domains_with_namesakes, short_host_name
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.parsed_log import ParsedLog

_FENCER = lazy_compile(r"([\w.-]+) (?:on behalf of|for) ")
_LOCALHOST_NAMES = ("localhost", "localhost.localdomain")


def file_node(folders: Sequence[str], log: ParsedLog | None, known_nodes: Counter[str]) -> str | None:
    """Return the node of a file: the directory that is named after a known node, or else the host of most lines."""
    for folder in reversed(folders):
        if folder in known_nodes:
            return folder
    if log is not None and log.hosts:
        return log.hosts.most_common(1)[0][0]
    return _self_named_node(log) if log is not None else None


def _self_named_node(log: ParsedLog) -> str | None:
    """Return the node of a log whose lines name no host, as in a ha-log: Heartbeat names its own when it has shut down."""
    nodes = {event.node for event in log.event_fields if event.kind == "stack-stopped" and event.node}
    return nodes.pop() if len(nodes) == 1 else None


def node_aliases(logs: Iterable[ParsedLog]) -> dict[str, str]:
    """Return the cluster's names for the hosts of log lines, where they differ.

    syslog may write a short name where the node has a full one, or the other way round, or in other case.
    Hosts whose short name occurs in several domains keep their full names: they may be of different clusters.
    """
    hosts: set[str] = set()
    nodes: set[str] = set()
    for log in logs:
        hosts |= log.hosts.keys()
        nodes |= {event.node for event in log.event_fields if event.node is not None}
    domains = domains_with_namesakes(hosts)
    return aliases_among((host for host in hosts if domain_of(host) not in domains), nodes)


def localhost_aliases(logs: Mapping[str, ParsedLog]) -> dict[str, dict[str, str]]:
    """Return, by the name of each log whose host is localhost, the aliases that lead to its node.

    That is the node on which its controller runs operations, or else the one in its path.  Failing both, it is the only
    node that other such logs have results for: those in the same directory, if any.
    """
    results = {
        name: _nodes_of_results(log) for name, log in logs.items() if {*log.hosts, log.edge_host} & {*_LOCALHOST_NAMES}
    }
    if not results:
        return {}
    nodes = {*_named_nodes(log) for log in logs.values()}
    by_folder: dict[PurePath, set[str]] = defaultdict(set)
    for name, own_nodes in results.items():
        by_folder[PurePath(name).parent] |= own_nodes
    all_results = set[str]().union(*results.values())
    aliases = {}
    for name, own_nodes in results.items():
        in_path = _nodes_in_path(name, nodes) - _lost_peers(logs[name])  # a file may be named after its subject
        for clue in (own_nodes, in_path, by_folder[PurePath(name).parent] or all_results):
            if len(clue) == 1:
                aliases[name] = dict.fromkeys(set(_LOCALHOST_NAMES) - nodes, min(clue))
                break
    return aliases


def _nodes_of_results(log: ParsedLog) -> set[str]:
    return {
        event.node
        for header, event in zip(log.headers, log.event_fields, strict=True)
        if event.kind == "operation-result" and header.host in _LOCALHOST_NAMES and event.node is not None
    }


def _lost_peers(log: ParsedLog) -> set[str | None]:
    return {event.node for event in log.event_fields if event.kind == "node-state" and event.value == "lost"}


def _named_nodes(log: ParsedLog) -> Iterator[str]:
    for event in log.event_fields:
        if event.node:
            yield event.node
        if event.kind == "fencing-result" and event.reason and (fencer := _FENCER.match(event.reason)):
            yield fencer[1]


def _nodes_in_path(path: str, nodes: Iterable[str]) -> set[str]:
    """Return the nodes that a file is named after, as in "messages-oak.txt", or else its nearest such directory."""
    names = {node: re.escape(short_host_name(node)) for node in nodes if not node.isdigit()}
    for part in reversed(PurePath(path.lower()).parts):
        if named := {node for node, name in names.items() if re.search(rf"(?<![a-z0-9]){name}(?![a-z0-9])", part)}:
            return named
    return set()
