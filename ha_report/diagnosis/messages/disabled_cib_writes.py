"""Finds the nodes on which Pacemaker gave up saving the configuration when a disk ran full.

After one failed write, pacemaker-based tries no other, even once there is space again.  Only its restart, or a SIGPIPE,
ends that.  Source: daemons/based/based_io.c of Pacemaker.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Event
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.messages.daemon_problems import DaemonProblem, daemon_problems

_DISK_FULL_SYMPTOM = "pacemaker-disk-full"
_WRITES_DISABLED = lazy_compile(r"Disabling (?:CIB )?disk writes")


def disabled_writes_after(problem: DaemonProblem) -> DaemonProblem | None:
    """Return Pacemaker's report that it no longer writes the CIB, if `problem` is a full disk that led to one."""
    if problem.symptom.id != _DISK_FULL_SYMPTOM:
        return None
    return next(filter(disabling_lines, problem.effects), None)


def disabling_lines(problem: DaemonProblem) -> list[Event]:
    """Return the lines of `problem` which say that Pacemaker no longer writes the CIB."""
    return [event for event in problem.events if _WRITES_DISABLED.search(event.text)]


def needs_restart_to_save(data: ClusterData, node: str) -> bool:
    """Say whether a full disk ended the saving of the CIB on `node`, and the cluster has not started there since."""
    reports = (disabled_writes_after(problem) for problem in daemon_problems(data) if problem.node == node)
    return any(report is not None and report.restarted is None for report in reports)
