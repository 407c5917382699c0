"""Derives from a database's parameters where its programs are, and how a client reaches this very server.

Sources: psql_options in heartbeat/pgsql; _query() in script/pgsqlms of PAF; MYSQL_OPTIONS_LOCAL in
heartbeat/mysql-common.sh.
"""

import posixpath
from collections.abc import Mapping

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.common.safe_regex import lazy_compile

_POSTGRESQL_PROGRAMS = ("pg_basebackup", "pg_controldata", "pg_isready", "pg_rewind", "postgres", "psql")
_CONFIG_FILE_OPTION = lazy_compile(r"""config[_-]file=['"]?([^\s'"]+)""")
_PAF_SOCKET_DIRECTORY = "/tmp"  # noqa: S108 - the agent's default


def client_values(data: ClusterData, resource: str) -> dict[str, str]:
    """Return a resource's parameters with the values that the commands for databases derive from them."""
    parameters = parameters_of(data, resource)
    return with_client_values(agent_type(agent_of(data, resource)), parameters) if parameters is not None else {}


def with_client_values(agent: str | None, parameters: Mapping[str, str]) -> dict[str, str]:
    """Add the derived values to the known parameters of an agent."""
    values = {name: value for name, value in parameters.items() if value}
    if agent in ("pgsql", "pgsqlms"):
        return _postgresql_values(agent, values) | values
    if agent in ("mysql", "mariadb", "galera") and "socket" in values:
        return {"socket_option": f"--socket={values['socket']}", **values}
    if agent in ("oracle", "oralsnr") and "home" in values:
        return {"oracle_base": _oracle_base(values["home"]), **values}
    return values


def _oracle_base(home: str) -> str:
    """Return the directory that has an instance's logs: the usual home is BASE/product/VERSION/NAME."""
    base, product, _ = home.partition("/product/")
    parent = base if product else posixpath.dirname(home.rstrip("/"))
    return parent if parent.strip("/") else home


def _postgresql_values(agent: str, parameters: Mapping[str, str]) -> dict[str, str]:
    values = {}
    # Most of these programs are rarely on the PATH.
    if directory := parameters.get("bindir") or posixpath.dirname(parameters.get("pgctl", "")):
        values = {program: posixpath.join(directory, program) for program in _POSTGRESQL_PROGRAMS}
    default_host = _PAF_SOCKET_DIRECTORY if agent == "pgsqlms" else None
    if host := parameters.get("pghost") or parameters.get("socketdir") or default_host:
        values["host_option"] = f"--host={host}"
    in_options = _CONFIG_FILE_OPTION.search(parameters.get("start_opts", ""))
    if file := in_options[1] if in_options else parameters.get("config"):
        values["config_option"] = f"--config-file={file}"
    return values
