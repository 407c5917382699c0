"""Reads how long a failed monitor ran from the last line of a vendor's agent."""

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.reader.merged_logs import log_reader

_LAST_LINE = lazy_compile(r"end action monitor\w* with rc=.*\((\d{1,5})s\)")  # of HANA's agents


@per_cluster
def monitor_run_us(data: ClusterData, resource: str, node: str | None, end_us: int) -> int:
    """Return how long the monitor of `resource` that ended at `end_us` ran; 0 if the agent did not log that."""
    for message in log_reader(data).messages(Window(end_us - 2 * SECOND, end_us)):
        if message.resource == resource and message.node == node and (match := _LAST_LINE.search(message.text)):
            return int(match[1]) * SECOND
    return 0
