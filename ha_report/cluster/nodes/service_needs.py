"""What a service uses on a node: files, accounts, ports, other hosts and certificates."""

import re
from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Literal

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, resource_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import ConfiguredResource, ListeningPort
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.need_records import (
    EndpointNeed,
    FileDigest,
    FileSyntax,
    NamedNeed,
    NumericNeed,
    PathNeed,
    PublicKey,
    ServiceProcess,
)
from ha_report.cluster.model.node_system import Need
from ha_report.cluster.nodes.node_lookups import listeners_on
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_config_differences import config_files, differing_lines
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND

_SECRET_PARAMETER = lazy_compile(r"(?i)pass|pwd|secret|token|key")
_HOST = lazy_compile(r"(?<![\w.-])(\d{1,3}(?:\.\d{1,3}){3}|[A-Za-z][\w.-]{0,200})(?::(\d{1,5}))?(?![\w.-])")
_PROGRAMS = {
    **dict.fromkeys(("pgsql", "pgsqlms"), ("postgres", "postmaster")),
    **dict.fromkeys(("mysql", "mariadb", "galera"), ("mysqld", "mariadbd")),
    "apache": ("apache2", "httpd"),
    "redis": ("redis-server",),
}


class ServiceNeeds:
    """The requirements that a node recorded for one resource, each in the order of the file."""

    def __init__(self, rows: Sequence[Need]) -> None:
        self._rows = rows
        self._paths: dict[tuple[str, ...], tuple[PathNeed, ...]] = {}  # probes ask again for each path

    def rows(self, *kinds: str) -> list[Need]:
        """Return the unparsed rows of some kinds."""
        return [row for row in self._rows if row.kind in kinds]

    def has(self, kind: str) -> bool:
        """Say whether there is a row of a kind."""
        return any(row.kind == kind for row in self._rows)

    def paths(self, *kinds: str) -> tuple[PathNeed, ...]:
        """Return the rows of kinds that begin with a path."""
        if kinds not in self._paths:
            self._paths[kinds] = tuple(map(PathNeed.of, self.rows(*kinds)))
        return self._paths[kinds]

    def endpoints(self, *kinds: str) -> list[EndpointNeed]:
        """Return the rows of the kinds host, peer or binds."""
        return list(map(EndpointNeed.of, self.rows(*kinds)))

    def named(self, *kinds: str) -> list[NamedNeed]:
        """Return the rows of kinds that begin with a name, such as user or setting."""
        return list(map(NamedNeed.of, self.rows(*kinds)))

    def numbers(self, kind: str) -> list[NumericNeed]:
        """Return the rows of a kind that begins with a number, such as port or threads."""
        return list(map(NumericNeed.of, self.rows(kind)))

    def public_keys(self, kind: Literal["key", "certified"]) -> dict[str, PublicKey]:
        """Return the public keys in the key files, or in the certificates, by path."""
        return {key.path: key for key in map(PublicKey.of, self.rows(kind))}

    @cached_property
    def digests(self) -> tuple[FileDigest, ...]:
        """The checksums of the files that were read on the node."""
        return tuple(map(FileDigest.of, self.rows("digest")))

    @property
    def syntax(self) -> list[FileSyntax]:
        """The files of settings, with the rules that each breaks."""
        return list(map(FileSyntax.of, self.rows("syntax")))

    @property
    def pids(self) -> set[int]:
        """The IDs of the running processes."""
        return {ServiceProcess.of(row).pid for row in self.rows("process")}


def needs_of(data: ClusterData, node: str, resource: str) -> ServiceNeeds:
    """Return the requirements that a node recorded for a resource."""
    return needs_by_resource(data, node).get(resource) or ServiceNeeds(())


@per_cluster
def needs_by_resource(data: ClusterData, node: str) -> dict[str, ServiceNeeds]:
    """Return the requirements that a node recorded for each resource."""
    by_resource = grouped(system_of(data, node).needs, lambda row: row.resource)
    return {resource: ServiceNeeds(rows) for resource, rows in by_resource.items()}


@per_cluster
def resource_pids(data: ClusterData, node: str) -> frozenset[int]:
    """Return the IDs of the processes of all resources on a node."""
    return frozenset(pid for needs in needs_by_resource(data, node).values() for pid in needs.pids)


def ports_of(data: ClusterData, node: str, resource: str) -> list[ListeningPort]:
    """Return the ports of a resource on a node where it runs: those of its processes, or else of its program."""
    configured = resource_of(data, resource)
    if pids := needs_of(data, node, resource).pids:
        return [row for row in listeners_on(data, node) if row.pid in pids]
    if configured is None:
        return []
    programs, ports = usual_programs(configured), configured_ports(configured)
    return [row for row in listeners_on(data, node) if row.process in programs or str(row.port) in ports]


def usual_programs(resource: ConfiguredResource) -> set[str]:
    """Return the names that the server of a resource may have, going by its agent."""
    kind = (agent_type(resource.agent) or "").removesuffix(".service")
    return {kind, *_PROGRAMS.get(kind, ())} if kind else set()


def configured_ports(resource: ConfiguredResource) -> set[str]:
    """Return the ports in the parameters of a resource."""
    return {value for name, value in resource.parameters.items() if name in ("port", "pgport")}


def possible_hosts(data: ClusterData, node: str, resource: str) -> Iterator[tuple[str, int | None, Source]]:
    """Yield the words in the parameters and the configuration of a resource that may be hosts, each with its port."""
    configured = resource_of(data, resource)
    texts = [(need.endpoint, need.source) for need in needs_of(data, node, resource).endpoints("host", "peer")]
    if configured:
        for name, value in configured.parameters.items():
            if not _SECRET_PARAMETER.search(name) and not value.startswith("/"):
                texts.append((value, configured.parameter_sources.get(name, configured.source)))
    for text, source in texts:
        yield from ((host, int(port) if port else None, source) for host, port in _HOST.findall(text))


def certificates_of(data: ClusterData, node: str, resource: str) -> Iterator[tuple[str, int, Source]]:
    """Yield the path of each certificate of a resource, and when it expires."""
    for row in needs_of(data, node, resource).rows("certificate"):
        if match := re.fullmatch(r"(\d{1,11}) (/.*)", row.thing):
            yield match[2], int(match[1]) * SECOND, row.source


def has_same_settings(data: ClusterData, path: str, node: str, peer: str) -> bool:
    """Say whether a file is known to have the same settings on two nodes; not if it has masked values."""
    files = [config_files(data, name).get(path) for name in (node, peer)]
    is_comparable = all(
        file and file.is_whole and not any("******" in line.text for line in file.lines) for file in files
    )
    return is_comparable and all(row.path != path for row in differing_lines(data, node, peer))
