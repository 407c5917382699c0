"""Finds the node of a log file, and the cluster's name for each host that log lines name."""

from collections import Counter
from collections.abc import Iterable, Sequence

from ha_report.incident.canonical_names import aliases_among
from parsers.logs.parsed_log import ParsedLog

_LOCALHOST_NAMES = ("localhost", "localhost.localdomain")


def file_node(folders: Sequence[str], log: ParsedLog | None, known_nodes: Counter[str]) -> str | None:
    """Return the node of a file: the directory that is named after a known node, or else the host of most lines."""
    for folder in reversed(folders):
        if folder in known_nodes:
            return folder
    if log is not None and log.hosts:
        return log.hosts.most_common(1)[0][0]
    return None


def node_aliases(logs: Iterable[ParsedLog]) -> dict[str, str]:
    """Return the cluster's names for the hosts of log lines, where they differ.

    syslog may write a short name where the node has a full one, or the other way round, or in other case.  A host
    that it calls localhost is the node on which its controller runs operations.
    """
    hosts: set[str] = set()
    nodes: set[str] = set()
    localhost_nodes: set[str] = set()
    for log in logs:
        hosts |= log.hosts.keys()
        nodes |= {event.node for event in log.event_fields if event.node is not None}
        if not log.hosts.keys().isdisjoint(_LOCALHOST_NAMES):
            results = (
                event for event in log.events if event.kind == "operation-result" and event.writer in _LOCALHOST_NAMES
            )
            localhost_nodes |= {event.node for event in results if event.node is not None}
    localhost_aliases = (
        dict.fromkeys(hosts.intersection(_LOCALHOST_NAMES) - nodes, min(localhost_nodes))
        if len(localhost_nodes) == 1
        else {}
    )
    return aliases_among(hosts, nodes) | localhost_aliases
