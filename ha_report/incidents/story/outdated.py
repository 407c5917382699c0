"""Recognises failures from before the logs, which only a status or the CIB still records."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import base_name
from ha_report.common.times import SECOND, microseconds
from ha_report.history.last_state import is_node_up
from ha_report.incidents.present_state import present_state
from ha_report.results.finding import Finding


def is_older_than_logs(data: ClusterData, time_us: int) -> bool:
    """Return whether `time_us` is before the first line of all logs, where only a status or the CIB has records."""
    begin = _begin_of_logs(data)
    return begin is not None and time_us < begin - begin % SECOND  # records have whole seconds


@per_cluster
def _begin_of_logs(data: ClusterData) -> int | None:
    """Return the first time in the logs.  A file that is given beside a bundle does not extend the bundle's period."""
    status_files = {snapshot.file for snapshot in data.snapshots}
    begins = {}
    for entry in data.inputs:
        if entry.path in status_files or entry.first_time_us is None:
            continue
        begins[entry.path] = entry.first_time_us
    collected = [time_us for path, time_us in begins.items() if path in data.collected]
    return min(collected or begins.values(), default=None)


def is_outdated(data: ClusterData, finding: Finding) -> bool:
    """Return whether a finding is about a failure that predates the logs and no longer keeps anything down."""
    at_end = finding.claim.at_end
    if at_end.lacks_redundancy or at_end.is_live_warning:  # these still hold when the files end
        return False
    if finding.time is None or not is_older_than_logs(data, microseconds(finding.time)):
        return False
    present = present_state(data)
    if finding.resource is not None:
        name = base_name(finding.resource)
        return name not in present.impaired and not present.is_fence_device_down(name)
    return finding.node is None or is_node_up(data, finding.node) is True
