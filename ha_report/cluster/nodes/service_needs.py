"""What a service uses on a node: files, accounts, ports, other hosts and certificates."""

import re
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import ListeningPort
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Need
from ha_report.cluster.nodes.node_lookups import listeners_on
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_config_differences import config_files, differing_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND

_SECRET_PARAMETER = lazy_compile(r"(?i)pass|pwd|secret|token|key")
_HOST = lazy_compile(r"(?<![\w.-])(\d{1,3}(?:\.\d{1,3}){3}|[A-Za-z][\w.-]{0,200})(?::(\d{1,5}))?(?![\w.-])")
_PROGRAMS = {"pgsql": ("postgres", "postmaster"), "mysql": ("mysqld", "mariadbd"), "apache": ("apache2", "httpd"), "redis": ("redis-server",)}  # fmt: skip


def needs_of(data: ClusterData, node: str, resource: str, *kinds: str) -> list[Need]:
    """Return the requirements of the given kinds that a node recorded for a resource."""
    return [need for need in _needs_by_resource(data, node).get(resource, ()) if need.kind in kinds]


@per_cluster
def _needs_by_resource(data: ClusterData, node: str) -> dict[str, list[Need]]:
    return grouped(system_of(data, node).needs, lambda need: need.resource)


def ports_of(data: ClusterData, node: str, resource: str) -> list[ListeningPort]:
    """Return the ports of a resource on a node where it runs: those of its processes, or else of its program."""
    configured = resource_of(data, resource)
    processes = dict(need.thing.partition(" ")[::2] for need in needs_of(data, node, resource, "process"))
    if processes:
        return [row for row in listeners_on(data, node) if str(row.pid) in processes]
    if configured is None:
        return []
    programs = set()
    if kind := agent_type(configured.agent):
        kind = kind.removesuffix(".service")
        programs = {kind, *_PROGRAMS.get(kind, ())}
    configured_ports = {value for name, value in configured.parameters.items() if name in ("port", "pgport")}
    return [row for row in listeners_on(data, node) if row.process in programs or str(row.port) in configured_ports]


def possible_hosts(data: ClusterData, node: str, resource: str) -> Iterator[tuple[str, int | None, Source]]:
    """Yield the words in the parameters and the configuration of a resource that may be hosts, each with its port."""
    configured = resource_of(data, resource)
    texts = [(need.word(0), need.source) for need in needs_of(data, node, resource, "host", "peer")]
    if configured:
        for name, value in configured.parameters.items():
            if not _SECRET_PARAMETER.search(name) and not value.startswith("/"):
                texts.append((value, configured.parameter_sources.get(name, configured.source)))
    for text, source in texts:
        yield from ((host, int(port) if port else None, source) for host, port in _HOST.findall(text))


def certificates_of(data: ClusterData, node: str, resource: str) -> Iterator[tuple[str, int, Source]]:
    """Yield the path of each certificate of a resource, and when it expires."""
    for need in needs_of(data, node, resource, "certificate"):
        if match := re.fullmatch(r"(\d{1,11}) (/.*)", need.thing):
            yield match[2], int(match[1]) * SECOND, need.source


def has_same_settings(data: ClusterData, path: str, node: str, peer: str) -> bool:
    """Say whether a file is known to have the same settings on two nodes; not if it has masked values."""
    files = [config_files(data, name).get(path) for name in (node, peer)]
    is_comparable = all(
        file and file.is_whole and not any("******" in line.text for line in file.lines) for file in files
    )
    return is_comparable and all(row.path != path for row in differing_lines(data, node, peer))
