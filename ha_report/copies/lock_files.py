"""Where the pgsql agent has left the lock file that keeps a former primary from starting.

Source: pgsql_promote() of heartbeat/pgsql creates it, and pgsql_real_stop() removes it only if no standby is running.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import results_of
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.copies.agent_tables import PGSQL
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import latest_primary
from ha_report.history.final_resources import final_resources


def lock_file(data: ClusterData, resource: str) -> str:
    """Return the path of the lock file."""
    directory = (parameters_of(data, resource) or {}).get("tmpdir") or "/var/lib/pgsql/tmp"
    return f"{directory.rstrip('/')}/PGSQL.lock"


def is_locked(data: ClusterData, resource: str, node: str) -> bool | None:
    """Say whether a lock file would fail the next start on a node; None if the files do not tell."""
    is_running = node in final_resources(data).location(resource).running
    if is_running or replicated_resources(data).get(resource) is not PGSQL:
        return False
    if status := status_of(data, node, lock_file(data, resource)):
        return status.exists
    return True if _was_replaced(data, resource, node) else None


def _was_replaced(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a node last ran as the primary, and another has been promoted since."""
    if latest_primary(data, resource) in (node, None):
        return False
    succeeded = (each.operation for each in results_of(data, resource) if each.node == node and each.rc == OcfRc.OK)
    changes = [operation for operation in succeeded if operation in ("start", "promote", "demote")]
    return bool(changes) and changes[-1] != "start"
