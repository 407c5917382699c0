"""The names under which the service of a resource logs."""

import re
from functools import lru_cache
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type, configured_resources, parameters_of
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.nodes.unit_setup import programs_of_unit
from ha_report.files.masked_values import STAND_IN

HANA_AGENTS = ("SAPHana", "SAPHanaController")
VENDOR_AGENTS = (
    *HANA_AGENTS,
    "SAPHanaTopology",
    "SAPInstance",
    "SAPStartSrv",
    "SAPDatabase",
    "oracle",
    "oralsnr",
    "db2",
)
SERVICE_CLASSES = ("systemd", "service", "lsb")
# Programs that log under another name than their unit, in the packages of Debian, Red Hat and SUSE.
_PROGRAMS_OF_UNITS = {
    "apache2": ("httpd", "apachectl", "start_apache2"),
    "bind9": ("named",),
    "mariadb": ("mysqld",),
    "mysql": ("mysqld",),
    "postgresql": ("postgres", "pg_ctl"),
    "redis": ("redis-server",),
}
# The same for agents of services that write to the system log.
_PROGRAMS_OF_AGENTS = {
    "apache": ("apache2", "httpd"),
    "dhcpd": ("dhcpd",),
    "galera": ("mariadbd", "mysqld"),
    "iSCSILogicalUnit": ("tgtd",),
    "iSCSITarget": ("tgtd",),
    "mariadb": ("mariadbd", "mysqld"),
    "mysql": ("mariadbd", "mysqld"),
    "named": ("named",),
    "nfsserver": ("rpc.idmapd", "rpc.mountd", "rpc.statd", "rpc.nfsd", "rpcbind", "nfsdcld"),
    "nginx": ("nginx",),
    "pgsql": ("postgres",),
    "pgsqlms": ("postgres",),
    "postfix": ("postfix",),
    "redis": ("redis-server", "redis"),
    "Squid": ("squid",),
    "tomcat": ("tomcat",),
    "vsftpd": ("vsftpd",),
}
_COMMON_WORDS = frozenset(
    ("res", "rsc", "resource", "service", "server", "cluster", "clone", "prim", "bin", "bash", "run")
)


def programs_of(agent: str | None) -> list[str]:
    """Return the names under which the service of an agent or unit is known to log."""
    if agent is None:
        return []
    kind, _, unit = agent.partition(":")
    if kind not in SERVICE_CLASSES:
        return list(_PROGRAMS_OF_AGENTS.get(agent.rpartition(":")[2], ()))
    name = unit.removesuffix(".service").partition("@")[0]
    return [name, *_PROGRAMS_OF_UNITS.get(name, ())]


@per_cluster
def service_names(data: ClusterData, resource: str, agent: str | None, operation: str | None = None) -> frozenset[str]:
    """Return the log tags that a service may use, from its agent, resource name, parameters and unit."""
    values = dict(parameters_of(data, resource) or {}).values()
    programs = [PurePosixPath(value.split()[0]).name for value in values if re.match(r"/\S*bin/\S", value)]
    programs += programs_of_unit(data, agent, operation)
    words = re.findall(rf"{STAND_IN}|[A-Za-z]{{3,}}", f"{resource} {agent_type(agent) or ''}")
    known_programs = [*programs_of(word) for word in words] if agent is None else programs_of(agent)
    return frozenset(name.lower() for name in (*known_programs, *programs, *words)) - _COMMON_WORDS


@lru_cache(maxsize=1024)
def matches_program_name(program: str, names: frozenset[str]) -> bool:
    """Say whether `program` is one of `names`, allowing a "d" or another suffix: ntpd, redis-server, postfix/smtpd."""
    stand_in = re.match(STAND_IN, program)
    stem = stand_in[0] if stand_in else re.split(r"[-_/@.\d]", program)[0]
    return not names.isdisjoint((program, stem, stem.removesuffix("d")))


@per_cluster
def has_hana(data: ClusterData) -> bool:
    """Say whether a status or a log has the attributes of SAP HANA's agents."""
    names = {name for snapshot in data.snapshots for values in snapshot.attributes.values() for name in values}
    names.update(event.reason for event in events_of(data, "attribute-changed") if event.reason)
    return any(name.startswith("hana_") for name in names)


@per_cluster
def has_sap(data: ClusterData) -> bool:
    """Say whether the cluster runs HANA or an SAP instance."""
    return has_hana(data) or any(agent_type(each.agent) == "SAPInstance" for each in configured_resources(data))


def names_in_command(command: str) -> set[str]:
    """Return the words of a command, and the services that its tools are named after: apachectl, mysqladmin."""
    words = re.findall(rf"{STAND_IN}|[a-z]+", command.lower())
    return {*command.split(), *words, *(re.sub(r"(?<=...)(?:ctl|admin|adm)$", "", word) for word in words)}
