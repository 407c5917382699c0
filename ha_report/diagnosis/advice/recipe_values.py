"""The values that a recipe takes from the files of a cluster.  A script finds the layout of the data by itself."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import clone_of
from ha_report.cluster.software_versions import package_version
from ha_report.copies.directories import data_directory
from ha_report.copies.lock_files import is_locked, lock_file
from ha_report.copies.postgresql_layout import layout_of
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.history.settings.folds import nodes_in_standby
from ha_report.results.step import Rejoin

_MARIADB_PACKAGES = ("mariadb-server", "MariaDB-server", "mariadb")


def recipe_values(data: ClusterData, rejoin: Rejoin, agent: str, primary: str) -> dict[str, str]:
    """Return what fills in the templates for one copy, and decides their conditions."""
    resource, node = rejoin.resource, rejoin.node
    values = client_values(data, resource) | {
        "resource": resource,
        "node": node,
        "primary": primary,
        "clone": clone_of(data, resource),
        "lock": rejoin.lock or lock_file(data, resource),
    }
    layout = layout_of(data, resource, node)
    if directory := data_directory(data, resource, node) or (layout and layout.directory):
        values["directory"] = directory
    conditions = {
        "is_locked_in_standby": node in nodes_in_standby(data) and is_locked(data, resource, node),
        "is_unfinished": layout and layout.is_unfinished,
        "is_mariadb": agent == "mariadb" or (agent == "mysql" and _runs_mariadb(data, values.get("binary", ""))),
    }
    return values | {name: "yes" for name, holds in conditions.items() if holds}


def _runs_mariadb(data: ClusterData, program: str) -> bool:
    """The mysql agent runs the servers of several vendors."""
    return "mariadb" in program or any(package_version(data, name) for name in _MARIADB_PACKAGES)
