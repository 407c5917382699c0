"""The values that a recipe takes from the files of a cluster."""

import posixpath
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import clone_of
from ha_report.copies.directories import data_directory, is_directory_gone
from ha_report.copies.lock_files import collected_lock, is_locked, lock_file
from ha_report.copies.postgresql_layout import Layout, layout_of
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.tools_and_versions import package_version
from ha_report.results.command import Blank
from ha_report.results.step import Rejoin

_LOG_OPTIONS = {"pg_wal": "--waldir", "pg_xlog": "--xlogdir"}  # of pg_basebackup
_MARIADB_PACKAGES = ("mariadb-server", "MariaDB-server", "mariadb")
_MYSQL_PACKAGES = ("mysql-server", "mysql-community-server", "percona-server-server")


class RecipeValues(NamedTuple):
    """What fills in the templates, and decides the conditions."""

    common: Mapping[str, str]
    repeated: Sequence[Mapping[str, str]] = ()  # such as tablespaces: a command that needs one is given for each


def flags(**conditions: object) -> dict[str, str]:
    """Return a value for each condition that holds."""
    return {name: "yes" for name, holds in conditions.items() if holds}


def is_in_standby(data: ClusterData, node: str) -> bool:
    """Say whether the last status shows a node in standby."""
    return any(row.name == node and "standby" in (row.state or "") for row in data.nodes)


def recipe_values(data: ClusterData, rejoin: Rejoin, agent: str, primary: str) -> RecipeValues:
    """Return the values for one copy."""
    resource, node = rejoin.resource, rejoin.node
    layout, has_directory = layout_of(data, resource, node), not is_directory_gone(data, resource, node)
    directory = layout.directory if layout else data_directory(data, resource, node)
    values = client_values(data, resource) | {
        "resource": resource,
        "node": node,
        "primary": primary,
        "clone": clone_of(data, resource),
        "promoted_pattern": f": {primary} (Promoted|Master)",
        "directory": directory or Blank("DIRECTORY"),
        "parent": posixpath.dirname(directory) if directory else Blank("DIRECTORY"),
    }
    values |= flags(
        has_directory=has_directory,
        has_unknown_links=has_directory and layout is None,
        is_locked_in_standby=is_in_standby(data, node) and is_locked(data, resource, node),
    )
    if agent in ("mariadb", "mysql"):
        values |= _backup_tools(data, agent, values) | _private_server(agent, values)
    has_lock = collected_lock(data, resource, node) if rejoin.lock else is_locked(data, resource, node)
    if has_lock is not False:
        values["lock"] = rejoin.lock or lock_file(data, resource)
    return _with_layout(values, layout) if layout else RecipeValues(values)


def _backup_tools(data: ClusterData, agent: str, parameters: Mapping[str, str]) -> dict[str, str]:
    """The mysql agent runs the servers of several vendors, each with its own tools."""
    is_named = agent == "mariadb" or "mariadb" in parameters.get("binary", "")
    if is_named or any(package_version(data, name) for name in _MARIADB_PACKAGES):
        return {"server": "mariadbd" if is_named else "mysqld", "backup_tool": "mariabackup", "stream_tool": "mbstream"}
    tools = {"server": "mysqld", "backup_tool": "xtrabackup", "stream_tool": "xbstream"}
    return tools | flags(has_unknown_vendor=not any(package_version(data, name) for name in _MYSQL_PACKAGES))


def _private_server(agent: str, parameters: Mapping[str, str]) -> dict[str, str]:
    """Return what it takes to set a copy's position as its agent would."""
    values = {"pid_name": posixpath.basename(parameters.get("pid", "mysqld.pid"))} | flags(uses_gtid=agent == "mariadb")
    if "config" in parameters:
        values["defaults_option"] = f"--defaults-file={parameters['config']}"
    files = {kind: parameters.get(f"replication_master_ssl_{kind}") for kind in ("ca", "cert", "key")}
    if all(files.values()):
        clauses = "".join(f', MASTER_SSL_{kind.upper()}="{path}"' for kind, path in files.items())
        values["tls_clauses"] = f", MASTER_SSL=1{clauses}"
    return values


def _with_layout(values: dict[str, str], layout: Layout) -> RecipeValues:
    values = values | flags(is_mount_point=layout.is_mount_point) | {"connection": _connection(values)}
    if layout.is_unfinished:
        values |= flags(is_unfinished=True, has_unknown_links=not layout.log_links)
    for name, target in layout.log_links.items():
        option = f"{_LOG_OPTIONS[name]}={target}"
        values |= {"wal": target, "wal_link": f"{layout.directory}/{name}", "wal_option": option}
        values["wal_note"] = f"{layout.directory}.old/{name}.link"
    tablespaces = [
        {"tablespace": target, "tablespace_link": f"{layout.directory}/{name}"}
        for name, target in layout.tablespaces.items()
    ]
    return RecipeValues(values, tablespaces)


def _connection(values: Mapping[str, str]) -> str:
    """Return how pg_rewind reaches the database in which the collector has checked its rights."""
    account, database = values.get("repuser", "postgres"), values.get("pgdb", "template1")
    host, port = values.get("master_ip", values["primary"]), values.get("pgport", "5432")
    return f"host={host} port={port} user={account} dbname={database}"
