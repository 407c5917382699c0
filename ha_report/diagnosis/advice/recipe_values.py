"""The values that a recipe takes from the files of a cluster."""

import posixpath
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.copies.directories import data_directory, is_directory_gone
from ha_report.copies.lock_files import is_locked, lock_file
from ha_report.copies.postgresql_layout import Layout, layout_of
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.results.command import Blank
from ha_report.results.step import Rejoin

_LOG_OPTIONS = {"pg_wal": "--waldir", "pg_xlog": "--xlogdir"}  # of pg_basebackup


class RecipeValues(NamedTuple):
    """What fills in the templates, and decides the conditions."""

    common: Mapping[str, str]
    repeated: Sequence[Mapping[str, str]] = ()  # such as tablespaces: a command that needs one is given for each


def flags(**conditions: object) -> dict[str, str]:
    """Return a value for each condition that holds."""
    return {name: "yes" for name, holds in conditions.items() if holds}


def recipe_values(data: ClusterData, rejoin: Rejoin, agent: str, primary: str) -> RecipeValues:
    """Return the values for one copy."""
    resource, node = rejoin.resource, rejoin.node
    layout, has_directory = layout_of(data, resource, node), not is_directory_gone(data, resource, node)
    directory = layout.directory if layout else data_directory(data, resource, node)
    values = client_values(data, resource) | {
        "resource": resource,
        "node": node,
        "primary": primary,
        "directory": directory or Blank("DIRECTORY"),
        "parent": posixpath.dirname(directory) if directory else Blank("DIRECTORY"),
    }
    values |= flags(
        has_directory=has_directory,
        has_unknown_links=has_directory and layout is None,
        is_mariadb=agent == "mariadb",
    )
    if "config" in values:
        values["defaults_option"] = f"--defaults-file={values['config']}"
    if rejoin.lock or is_locked(data, resource, node) is not False:
        values["lock"] = rejoin.lock or lock_file(data, resource)
    return _with_layout(values, layout) if layout else RecipeValues(values)


def _with_layout(values: dict[str, str], layout: Layout) -> RecipeValues:
    values = values | flags(is_mount_point=layout.is_mount_point) | {"connection": _connection(values)}
    for name, target in layout.log_links.items():
        option = f"{_LOG_OPTIONS[name]}={target}"
        values |= {"wal": target, "wal_link": f"{layout.directory}/{name}", "wal_option": option}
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
