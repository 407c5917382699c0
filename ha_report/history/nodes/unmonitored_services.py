"""Finds services that died while they were not monitored: shown as started, but not in the node's list of processes.

Sources: heartbeat/* of resource-agents for the programs that agents start; ps(1).
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.model.core import RUNNING, Evidence, base_name
from ha_report.cluster.nodes.unit_setup import unit_name, unit_on
from ha_report.common.safe_regex import lazy_compile

_APACHE, _MYSQL, _POSTGRESQL = r"httpd|apache2", r"mysqld|mariadbd", r"postgres|postmaster"
# By the last part of the agent's name, which for a systemd unit is that of the unit.
_PROGRAMS = {
    "apache": _APACHE, "apache2": _APACHE, "httpd": _APACHE, "nginx": "nginx", "mysql": _MYSQL, "mysqld": _MYSQL, "mariadb": _MYSQL,
    "pgsql": _POSTGRESQL, "pgsqlms": _POSTGRESQL, "postgresql": _POSTGRESQL, "named": "named", "squid": "squid", "haproxy": "haproxy",
}  # fmt: skip
_PROCESS_LIST_FILE = "/sysstats.txt"  # of crm report and of ha-report collect
_PS_HEADER = lazy_compile(r"^\s*(?:USER\s+)?PID\s.*(?:COMMAND|CMD)\s*$")
_MAX_LINES = 20_000


class DeadService(NamedTuple):
    """A resource that is shown as started on a node where none of its processes runs."""

    resource: str
    node: str
    evidence: tuple[Evidence, ...]


def dead_services(data: ClusterData) -> Iterator[DeadService]:
    """Yield the unmanaged resources that are shown as started on a node where their unit or program is not running."""
    for state in data.resources:
        if state.managed is not False or state.role not in RUNNING or state.node is None:
            continue
        agent = agent_of(data, state.id, state.agent)
        unit = unit_name(agent)
        if unit and (active := unit_on(data, state.node, unit).get_property("ActiveState")):
            if active.value in ("inactive", "failed"):
                yield DeadService(base_name(state.id), state.node, (data.quotes.evidence(active.source),))
            continue
        kind = agent_type(agent)
        if kind is None or not (program := _PROGRAMS.get(kind)):
            continue
        lines = _process_list_lines(data, state.node)
        if lines and not any(re.search(rf"(?<![\w-])(?:{program})(?![\w-])", line.text) for line in lines):
            yield DeadService(base_name(state.id), state.node, tuple(lines[:1]))


def _process_list_lines(data: ClusterData, node: str) -> list[Evidence]:
    """Return the list of processes of a node, its header first; nothing if no file has it."""
    for entry in data.inputs:
        if (
            entry.is_whole
            and entry.path.endswith(_PROCESS_LIST_FILE)
            and (entry.node == node or entry.path.endswith(f"{node}{_PROCESS_LIST_FILE}"))
        ):
            lines = data.quotes.line_range(entry.path, 1, _MAX_LINES)
            header = next((number for number, line in enumerate(lines) if _PS_HEADER.match(line.text)), None)
            if header is not None:
                return list(lines[header:])
    return []
