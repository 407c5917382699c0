"""Where the pgsql agent has left the lock file that keeps a former primary from starting.

Source: pgsql_promote() of heartbeat/pgsql creates it, and pgsql_real_stop() removes it only if no standby is running.
"""

from itertools import dropwhile, takewhile

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import results_of
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.copies.agent_tables import PGSQL
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import latest_primary
from ha_report.files.bundle_format import DATABASE_LAYOUT_FILE
from ha_report.history.final_resources import final_resources
from ha_report.history.nodes.database_samples import first_sample
from ha_report.history.run_intervals import run_intervals_of

LOCK_SYMPTOM = "pgsql-lock-file"


def lock_file(data: ClusterData, resource: str) -> str:
    """Return the path of the lock file."""
    directory = (parameters_of(data, resource) or {}).get("tmpdir") or "/var/lib/pgsql/tmp"
    return f"{directory.rstrip('/')}/PGSQL.lock"


def is_locked(data: ClusterData, resource: str, node: str) -> bool | None:
    """Say whether a lock file would fail the next start on a node; None if the files do not tell."""
    is_running = node in final_resources(data).location(resource).running
    if is_running or replicated_resources(data).get(resource) is not PGSQL:
        return False
    if (is_there := collected_lock(data, resource, node)) is not None:
        return is_there
    return True if _has_left_lock(data, resource, node) else None


def collected_lock(data: ClusterData, resource: str, node: str) -> bool | None:
    """Say whether the collector found the lock file; None if it did not look."""
    if answer := first_sample(data, resource, node, DATABASE_LAYOUT_FILE).text("locked"):
        return answer == "yes"
    status = status_of(data, node, lock_file(data, resource))
    return status.exists if status else None


def is_lock_removed(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether the collector found no lock file on a node where the server has yet to start."""
    is_running = node in final_resources(data).location(resource).running
    return not is_running and collected_lock(data, resource, node) is False


def has_logged_results(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a log shows what `resource` did on `node`; otherwise only the statuses tell."""
    return any(each.node == node for each in results_of(data, resource))


def _has_left_lock(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether a node last ran as the primary, and either crashed or was replaced."""
    if not has_logged_results(data, resource, node):
        roles = [run.role for run in run_intervals_of(data, resource) if run.node == node]
        return roles[-1:] == ["Promoted"] and latest_primary(data, resource) not in (node, None)
    results = ((each.operation, each.rc) for each in reversed(results_of(data, resource)) if each.node == node)
    since_start = [*takewhile(lambda result: result != ("start", OcfRc.OK), results)]
    if not {("promote", OcfRc.OK), ("demote", OcfRc.OK)}.intersection(since_start):
        return False
    before_stop = dropwhile(lambda result: result[0] != "demote", since_start)  # a later probe finds it stopped, too
    return ("monitor", OcfRc.NOT_RUNNING) in before_stop or latest_primary(data, resource) not in (node, None)
