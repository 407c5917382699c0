"""Reads what `--try-addresses` has found.  collectors/node/address_tries.sh describes the file.

A *try* is either an ARP probe, which shows whether another machine has an address, or a connection to one of its ports.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.bundle_format import ADDRESS_TRIES_FILE
from ha_report.history.nodes.last_look import latest_lines

_TRY = lazy_compile(
    r"(?:arp (?P<probed>\S+) \S+|connect (?P<called>\S+) (?P<port>[0-9]{1,5})) (?P<result>[a-z]+)(?:: (?P<detail>.+))?"
)


class Holder(NamedTuple):
    """A machine that answered the ARP probe for an address."""

    mac: str
    node: str  # the node that sent the probe
    source: Evidence


class Connection(NamedTuple):
    """A connection that a node tried to open to an address."""

    peer: str
    port: int
    error: str | None  # None: it was accepted
    source: Evidence


class Try(NamedTuple):
    """A line of the file."""

    node: str
    address: str
    port: int | None  # None for an ARP probe
    result: str
    detail: str
    source: Evidence


def other_holders(data: ClusterData, address: str) -> list[Holder] | None:
    """Return the other machines that answer ARP for `address`; None if no probe was sent."""
    probes = [each for each in tries_of(data, address) if each.result in ("answered", "unanswered")]
    if not probes:
        return None
    return [Holder(each.detail.lower(), each.node, each.source) for each in probes if each.result == "answered"]


def connections_to(data: ClusterData, address: str) -> list[Connection]:
    """Return the connections that were tried to an address."""
    return [
        Connection(each.node, each.port, each.detail if each.result == "failed" else None, each.source)
        for each in tries_of(data, address)
        if each.port is not None and each.result in ("connected", "failed")
    ]


def has_bad_try(data: ClusterData) -> bool:
    """Say whether another machine answered a probe, or a connection failed."""
    return any(each.result in ("answered", "failed") for own in _tries_by_address(data).values() for each in own)


def tries_of(data: ClusterData, address: str) -> list[Try]:
    """Return the probes and connections recorded for `address`, including any that could not be tried."""
    return _tries_by_address(data).get(str(ip_of(address)), [])


@per_cluster
def _tries_by_address(data: ClusterData) -> dict[str, list[Try]]:
    if not any(entry.path.endswith(ADDRESS_TRIES_FILE) for entry in data.inputs):
        return {}
    tries = (each for node in data.nodes for each in _tries_from(data, node.name))
    return grouped(tries, lambda each: each.address)


def _tries_from(data: ClusterData, node: str) -> Iterator[Try]:
    for line in latest_lines(data, node, ADDRESS_TRIES_FILE):
        if (row := _TRY.fullmatch(line.text.strip())) and (address := ip_of(row["probed"] or row["called"])):
            port = int(row["port"]) if row["port"] else None
            yield Try(node, str(address), port, row["result"], row["detail"] or "", line)
