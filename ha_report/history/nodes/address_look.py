"""Writes and reads the notes that `ha-report status` leaves about its check of the cluster's IP addresses.

A node's file has the line "unreached" if the node sent nothing.  Otherwise it has a line "unconfirmed RESOURCE" for
each address that seemed faulty at the first check, but not when it was checked again in a settled cluster.
"""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.files.bundle_format import ADDRESS_LOOK_FILE
from ha_report.history.nodes.last_look import latest_lines

_TITLE = "# ha-report: address-look\n"
UNREACHED_NOTE = f"{_TITLE}unreached\n".encode()


def unconfirmed_note(resources: Iterable[str]) -> bytes:
    """Return the content of a note that withdraws the faults found for the address `resources`."""
    return "".join([_TITLE, *(f"unconfirmed {resource}\n" for resource in sorted(resources))]).encode()


@per_cluster
def unconfirmed_addresses(data: ClusterData) -> frozenset[str]:
    """Return the address resources whose faults a second sample did not confirm."""
    return frozenset(words[1] for _, words in _notes(data) if len(words) > 1 and words[0] == "unconfirmed")


def unreached_nodes(data: ClusterData) -> list[str]:
    """Return the nodes whose addresses were to be checked, but that sent nothing."""
    return [node for node, words in _notes(data) if words == ["unreached"]]


@per_cluster
def _notes(data: ClusterData) -> list[tuple[str, list[str]]]:
    if not any(entry.path.endswith(ADDRESS_LOOK_FILE) for entry in data.inputs):
        return []
    names = (node.name for node in data.nodes)
    return [(node, line.text.split()) for node in names for line in latest_lines(data, node, ADDRESS_LOOK_FILE)]
