"""The paths of the logs that a cluster's nodes have.

Sources: lib/common/logging.c and mcp/corosync.c of Pacemaker 1.1 to 3.0; ha.cf(5); journald.conf(5), on Storage=auto.
"""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.node_system import ListedBoot
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.software_versions import has_pacemaker
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.advice.tools_and_versions import (
    has_systemd,
    is_debian,
    is_heartbeat,
    is_pacemaker_1_0,
    may_be_pacemaker_1,
    package_manager,
)
from ha_report.files.rotation import unrotated

DETAIL_LOG = "/var/log/pacemaker/pacemaker.log"
HA_LOG, MESSAGES, SYSLOG = "/var/log/ha-log", "/var/log/messages", "/var/log/syslog"
# Pacemaker 1.1 writes to corosync's log if corosync.conf names one, as Red Hat's and Debian's do.
_COROSYNC_LOGS = ("/var/log/cluster/corosync.log", "/var/log/corosync/corosync.log")
_DETAIL_LOG_OF_1_1 = "/var/log/pacemaker.log"  # from 1.1.12 on
_PATHS_BY_NAME = {
    "ha-log": (HA_LOG,),
    "ha-debug": ("/var/log/ha-debug",),
    "messages": (MESSAGES,),
    "syslog": (SYSLOG,),
    "daemon.log": ("/var/log/daemon.log",),
    "corosync.log": _COROSYNC_LOGS,
}
_BELOW_VAR_LOG = lazy_compile(r"(?:^|/)(var/log/[\w./-]+)$")


def cluster_logs(data: ClusterData) -> tuple[str, ...]:
    """Return the files that have the cluster's messages, first those that were given; if in doubt, the usual ones."""
    return tuple(dict.fromkeys((*_given_logs(data), *_logs_of_version(data))))


def system_log(data: ClusterData) -> str:
    """Return the file to which syslog writes."""
    return _system_logs(data)[0]


def may_lose_journal(data: ClusterData) -> bool:
    """Say whether a reboot may empty the journal.  Red Hat and SUSE keep it in memory, and have syslog write a file."""
    if has_volatile_journal(data):
        return True
    if any(len(_journal_boots(data, node)) > 1 for node in known_nodes(data)):
        return False
    return has_systemd(data) and (not is_debian(data) or SYSLOG in _given_logs(data))


@per_cluster
def has_volatile_journal(data: ClusterData) -> bool:
    """Say whether only syslog's file outlasts a reboot: a node's journal lacks all the earlier boots that wtmp lists."""
    if not _collected_system_logs(data):
        return False
    for node in known_nodes(data):
        in_journal = _journal_boots(data, node)
        in_wtmp = [boot for boot in system_of(data, node).boots if boot.last_us is None]
        if len(in_journal) == 1 and len(in_wtmp) > 1:
            return True
    return False


def _journal_boots(data: ClusterData, node: str) -> list[ListedBoot]:
    return [boot for boot in system_of(data, node).boots if boot.last_us is not None]


@per_cluster
def _collected_system_logs(data: ClusterData) -> tuple[str, ...]:
    """Return which of syslog's usual files are among the given ones."""
    names = {entry.path.rpartition("/")[2] for entry in data.inputs if entry.is_log}
    return tuple(path for path in (SYSLOG, MESSAGES) if path.rpartition("/")[2] in names)


@per_cluster
def _given_logs(data: ClusterData) -> tuple[str, ...]:
    """Return where the nodes have the given logs.  A bundle of ours has all, so none stands out."""
    if data.manifests:
        return ()
    logs = (entry.path for entry in data.inputs if entry.is_log and entry.events and not _is_extract(data, entry.path))
    paths = dict.fromkeys(path for name in logs for path in _paths_on_node(name))
    is_only_corosyncs = has_pacemaker(data, 2)  # Pacemaker no longer writes there
    return tuple(path for path in paths if not (is_only_corosyncs and path in _COROSYNC_LOGS))


def _is_extract(data: ClusterData, path: str) -> bool:
    """Say whether hb_report or a successor made a file, from whichever log it found."""
    return path in data.collected and path.endswith("/ha-log.txt")


def _paths_on_node(path: str) -> tuple[str, ...]:
    folder, slash, name = path.rpartition("/")
    if original := _BELOW_VAR_LOG.search(f"{folder}{slash}{unrotated(name)}"):
        return (f"/{original[1]}",)
    return _PATHS_BY_NAME.get(unrotated(name.removesuffix(".txt")), ())


def _logs_of_version(data: ClusterData) -> tuple[str, ...]:
    configured = (file.facts.logfile for file in data.facts if isinstance(file.facts, StackFacts))
    configured_log = next((name for name in configured if name), None)
    if has_pacemaker(data, 2) and not is_heartbeat(data):
        return (DETAIL_LOG, *_system_logs(data)) if may_be_pacemaker_1(data) else (DETAIL_LOG,)
    if configured_log:
        return (configured_log,)
    if has_pacemaker(data, 1, 1, 12) and not is_heartbeat(data):
        return _DETAIL_LOG_OF_1_1, *_COROSYNC_LOGS
    # Both stacks of that time log to syslog, unless they are told otherwise.
    if is_heartbeat(data) or HA_LOG in _given_logs(data):
        return HA_LOG, *_system_logs(data)
    of_heartbeat = (HA_LOG,) if data.cluster.stack is None else ()
    return *_system_logs(data), *of_heartbeat, *(() if is_pacemaker_1_0(data) else _COROSYNC_LOGS)


def _system_logs(data: ClusterData) -> tuple[str, ...]:
    """Return the file to which syslog writes; both usual ones if the distribution is not known."""
    if given := tuple(path for path in _given_logs(data) if path in (MESSAGES, SYSLOG)):
        return given
    if collected := _collected_system_logs(data):
        return collected[:1]
    if is_debian(data):
        return (SYSLOG,)
    return (MESSAGES,) if package_manager(data) else (MESSAGES, SYSLOG)
