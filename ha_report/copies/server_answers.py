"""What the databases themselves said of their copies when the collector asked them."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Evidence, Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.model import CopyState, Reading
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.database_samples import DatabaseLook, database_looks

_WITNESS = "server"
_STANDBY = lazy_compile(r"(?P<state>streaming|catchup) \w+ (?P<name>\S+)")
_STATES = {
    "streaming": CopyState.IN_SYNC,
    "catchup": CopyState.CATCHING_UP,
    "Synced": CopyState.IN_SYNC,
    "Joined": CopyState.CATCHING_UP,
}


def answered_readings(data: ClusterData, resource: str) -> Iterator[Reading]:
    """Yield the state of each replica.  A standby that has paused its replay still has all changes."""
    for (name, node), look in database_looks(data).items():
        if name == resource:
            yield from _standbys(data, look)
            yield from _own_state(node, look)


def _standbys(data: ClusterData, look: DatabaseLook) -> Iterator[Reading]:
    """Both agents for PostgreSQL need a standby's application_name to be the name of its node."""
    nodes = {node.lower(): node for node in cluster_nodes(data)}
    for text, line in look.last.values("replica").items():
        if (standby := _STANDBY.fullmatch(text)) and (node := nodes.get(standby["name"].lower())):
            yield _reading(node, _STATES[standby["state"]], standby["state"], line)


def _own_state(node: str, look: DatabaseLook) -> Iterator[Reading]:
    for text, line in look.last.values("wsrep_local_state_comment").items():
        if text in _STATES:
            yield _reading(node, _STATES[text], text, line)
    if up := look.last.values("master_link_status").get("up"):
        yield _reading(node, CopyState.IN_SYNC, "link up", up)
    elif down := look.lasting("master_link_status").get("down"):
        state = CopyState.CATCHING_UP if look.last.number("master_sync_in_progress") else CopyState.STALE
        yield _reading(node, state, "link down", down)


def _reading(node: str, state: CopyState, text: str, line: Evidence) -> Reading:
    return Reading(END_OF_TIME, node, _WITNESS, state, text, Source(line.file, line.line))
