"""Chooses the copy from which another is to be restored."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.agent_tables import GALERA
from ha_report.copies.model import CURRENT, CopyState
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_at, only_current_copy
from ha_report.history.final_resources import final_resources


def source_for(data: ClusterData, resource: str, node: str) -> str | None:
    """Return the primary that a node must follow, which may still be stopped; None if that is open, or is the node itself."""
    table, promoted = replicated_resources(data).get(resource), final_resources(data).promoted_nodes(resource)
    if table is None or node in promoted:
        return None
    if promoted:
        return min(promoted) if table.is_multi_primary or len(promoted) == 1 else None
    current = only_current_copy(data, resource)
    return None if current == node else current


def has_server(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a server runs on a node.  That of Galera does so only while it is promoted."""
    final = final_resources(data)
    is_galera = replicated_resources(data).get(resource) is GALERA
    return node in (final.promoted_nodes(resource) if is_galera else final.location(resource).running)


def is_following(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a server is running, and has the primary's changes or is getting them."""
    copy = copy_at(data, resource, node)
    # A standby of PostgreSQL that has diverged connects again and again, and never gets past this state.
    is_only_connected = all(reading.text.startswith("STARTUP") for reading in copy.readings)
    is_receiving = copy.state is CopyState.CATCHING_UP and not is_only_connected
    return has_server(data, resource, node) and (copy.state in CURRENT or is_receiving)
