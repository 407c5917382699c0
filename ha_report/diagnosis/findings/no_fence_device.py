"""The proof that a cluster has no fence device."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.fence_devices import fence_devices, fences_by_watchdog
from ha_report.logs.reader.status_lines import pcs_no_device_warning


def no_device_evidence(data: ClusterData) -> tuple[Evidence, ...] | None:
    """Return the lines that prove that no fence device is configured; None if there is one, or if it is not known."""
    if fence_devices(data) or fences_by_watchdog(data):
        return None
    proof = (*pcs_no_device_warning(data), *quotes(data, events_of(data, "setup-no-fencing")[-1:]))
    has_full_configuration = any(
        configuration.is_whole and configuration.resources for configuration in configurations(data)
    )
    return proof if proof or has_full_configuration else None
