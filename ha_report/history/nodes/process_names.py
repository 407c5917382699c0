"""Names a process so that a reader can find it, and whom to ask about it."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.history.nodes.last_look import listed_process


def process_name(data: ClusterData, node: str | None, program: str, pid: int | None) -> str:
    """Return "python3 (pid 812, user mara)", or as much of that as the files of `node` show."""
    if not pid:
        return program
    if process := listed_process(data, node, pid):
        return Phrase("{process} (pid {pid}, user {user})", process=program, pid=str(pid), user=process.user)
    return Phrase("{process} (pid {pid})", process=program, pid=str(pid))
