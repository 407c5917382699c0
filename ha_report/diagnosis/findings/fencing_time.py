"""The time by which a step has to end a pending operation, if its node is not to be fenced."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.placement.after_timeout import ends_in_fencing
from ha_report.placement.deadlines import deadline_of, status_time_us
from ha_report.wording.times import time_formatter


def fencing_time(data: ClusterData, resource: str, node: str) -> str | None:
    """Return when the pending operation of `resource` times out, if that is still ahead and gets `node` fenced."""
    deadline = deadline_of(data, resource, node)
    if deadline is None or deadline.time_us is None or deadline.time_us <= (status_time_us(data) or 0):
        return None
    return time_formatter(data)(deadline.time_us) if ends_in_fencing(data, deadline.pending) else None
