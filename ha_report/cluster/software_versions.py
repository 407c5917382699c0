"""The versions of a cluster's software, and which forms of commands these accept."""

import re

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import VersionFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.tool_versions import Form

# Pacemaker 2.0 renamed its daemons.
_VERSION_1_DAEMONS = ("crmd", "pengine", "lrmd", "stonith-ng", "stonithd", "attrd", "cib")
_VERSION_2_DAEMON_PREFIX = "pacemaker-"
# The last version with a wording: of the executor from cluster-glue, the scheduler, the controller and crm_mon.
_LAST_VERSION_BY_WORDING = (
    (
        lazy_compile(r"\brsc:\S+(?::\d+:| [a-z_]+\[\d+\] \(pid)|Managed \S+:\w+ process|\w:[a-z_]+ process \(PID"),
        (1, 1, 7),
    ),
    (lazy_compile(r"Processing failed op \S+_\d+ on "), (1, 1, 7)),
    (lazy_compile(r"LRM operation \S+_\d+ \(|_\d+ \(node=\S+, call=\S+, rc="), (1, 1, 11)),
)
_KINDS_WITH_WORDING = ("operation-started", "operation-result", "operation-failed", "agent-exited", "agent-timeout")


@per_cluster
def logging_programs(data: ClusterData) -> tuple[str | None, ...]:
    """Return the programs that logged events, the latest first."""
    return tuple(dict.fromkeys(event.program for event in reversed(data.event_rows)))


def package_version(data: ClusterData, package: str) -> tuple[int, ...]:
    """Return the version of a package as numbers, such as (0, 10, 8); empty if it is not known."""
    versions = (file.facts.packages.get(package) for file in data.facts if isinstance(file.facts, VersionFacts))
    return next((parse_version(version.version) for version in versions if version is not None), ())


def pacemaker_version(data: ClusterData) -> tuple[int, ...]:
    """Return the version of Pacemaker as numbers, such as (2, 1, 5); empty if it is not known."""
    return parse_version(data.cluster.versions.get("pacemaker", "")) or package_version(data, "pacemaker")


def has_pacemaker(data: ClusterData, *version: int) -> bool:
    """Say whether Pacemaker is at least `version`.

    If the version is unknown, assume the latest that fits the daemons' names and their wording.
    """
    if installed_version := pacemaker_version(data):
        return installed_version >= version
    if last_version := last_version_by_wording(data):
        return last_version >= version
    return last_daemon(data) not in _VERSION_1_DAEMONS or version < (2,)


def accepts(data: ClusterData, form: Form) -> bool:
    """Say whether the cluster's tools accept a form of a command."""
    since = form.value
    if since.package and (installed := package_version(data, since.package)):
        return installed >= since.release
    if since.backport and pacemaker_version(data)[:2] == since.backport[:2]:
        return pacemaker_version(data) >= since.backport
    return since.pacemaker is not None and has_pacemaker(data, *since.pacemaker)


def last_daemon(data: ClusterData) -> str | None:
    """Return the daemon of Pacemaker that logged last."""
    names = filter(None, logging_programs(data))
    return next(
        (name for name in names if name in _VERSION_1_DAEMONS or name.startswith(_VERSION_2_DAEMON_PREFIX)), None
    )


@per_cluster
def last_version_by_wording(data: ClusterData) -> tuple[int, ...]:
    """Return the latest version that can have written the last report of an operation; empty if any can."""
    if last_daemon(data) not in (None, *_VERSION_1_DAEMONS):
        return ()
    logged = [event.text for kind in _KINDS_WITH_WORDING for event in events_of(data, kind)[-1:]]
    listed = [record.source for snapshot in data.snapshots for record in snapshot.operations][-1:]
    texts = [*logged, *(line.text for line in quotes(data, listed))]
    return min((last for wording, last in _LAST_VERSION_BY_WORDING if any(map(wording.search, texts))), default=())


def parse_version(version: str) -> tuple[int, ...]:
    """Return the numbers of a version such as "1:1.1.23-1.el7", without the epoch and the package's release."""
    match = re.match(r"(?:\d+:)?(\d{1,6}(?:\.\d{1,6})*)", version)
    return tuple(int(number) for number in match[1].split(".")) if match else ()
