"""Where a PostgreSQL server keeps its files, as the collector found it."""

import posixpath
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.nodes.node_paths import statuses_of
from ha_report.copies.agent_tables import PGSQL
from ha_report.files.bundle_format import DATABASE_LAYOUT_FILE
from ha_report.history.nodes.database_samples import first_sample

_LOG_DIRECTORIES = ("pg_wal", "pg_xlog")  # renamed in version 10


class Layout(NamedTuple):
    """A data directory.  Links are given by their path inside it, with their target."""

    directory: str  # without links
    log_links: dict[str, str]
    tablespaces: dict[str, str]
    is_unfinished: bool  # its data is saved beside it, and no server has run on what replaces that


def layout_of(data: ClusterData, resource: str, node: str) -> Layout | None:
    """Return the layout on a node; None if it was not collected."""
    sample = first_sample(data, resource, node, DATABASE_LAYOUT_FILE)
    if not sample.text("directory").startswith("/"):
        return None
    pairs = (text.partition(" ") for text in sample.values("link"))
    links = {name: target for name, _, target in pairs if target.startswith("/")}
    return Layout(
        sample.text("directory"),
        log_links={name: target for name, target in links.items() if name in _LOG_DIRECTORIES},
        tablespaces={name: target for name, target in links.items() if name.startswith("pg_tblspc/")},
        is_unfinished=sample.text("unfinished") == "yes",
    )


def linked_directories(data: ClusterData, resource: str, node: str) -> dict[str, str]:
    """Return the parts of a data directory that may lie elsewhere, by their path inside it.

    Without the layout, the log's directory is known if the node's files name only one.
    """
    if layout := layout_of(data, resource, node):
        return layout.log_links | layout.tablespaces
    if agent_type(agent_of(data, resource)) not in ("pgsql", "pgsqlms"):
        return {}
    logs = [path for path in statuses_of(data, node) if posixpath.basename(path) in _LOG_DIRECTORIES]
    return {posixpath.basename(logs[0]): logs[0]} if len(logs) == 1 else {}


def settings_files(data: ClusterData, resource: str) -> list[str]:
    """Return the files in a data directory that people change, also by ALTER SYSTEM; none for another service."""
    if agent_type(agent_of(data, resource)) not in ("pgsql", "pgsqlms"):
        return []
    parameters = parameters_of(data, resource) or {}
    directory = parameters.get("datadir") or parameters.get("pgdata") or PGSQL.default_directory
    return [f"{directory.rstrip('/')}/{name}" for name in ("postgresql.conf", "postgresql.auto.conf", "pg_hba.conf")]


def agent_directories(data: ClusterData, resource: str) -> list[str]:
    """Return where the pgsql agent writes its own files.  It sets the owner and mode there in every operation."""
    if agent_type(agent_of(data, resource)) != "pgsql":
        return []
    return [(parameters_of(data, resource) or {}).get("tmpdir") or "/var/lib/pgsql/tmp"]
