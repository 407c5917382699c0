"""Fence devices: which ones are configured, whom they can fence, and whether they have worked."""

from collections.abc import Mapping

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configured_resources, fencing_option, parameters_of, properties_of
from ha_report.cluster.event_lookups import results_of
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import FALSE, OcfRc, ResourceState, base_name
from ha_report.common.safe_regex import lazy_compile

_HOST = lazy_compile(r"[^\s,;]+")
_HOST_MAP_ENTRY = lazy_compile(r"(?<![^\s;])([^\s;:=]+)[:=]([^\s;]*)")
# Agents that need a living target or a person (cluster-glue): they are meant for tests.
TEST_ONLY_AGENTS = frozenset({"external/ssh", "ssh", "external/null", "null", "suicide", "meatware", "fence_dummy"})
# Agents that take a node's access to the disks away, and leave it running (agents/scsi and agents/mpath of fence-agents).
STORAGE_AGENTS = ("fence_scsi", "fence_mpath")
# Agents for management controllers (BMCs), which are part of the machine that they power off.
BMC_AGENTS = (
    "fence_ipmilan", "fence_idrac", "fence_drac", "fence_drac5", "fence_ilo", "fence_ilo2", "fence_ilo3", "fence_ilo4", "fence_ilo5",
    "fence_ilo_mp", "fence_ilo_ssh", "fence_ilo3_ssh", "fence_ilo4_ssh", "fence_ilo5_ssh", "fence_imm", "fence_rsa", "fence_rsb",
    "fence_redfish", "fence_amt", "fence_amt_ws", "external/ipmi",
)  # fmt: skip


@per_cluster
def fence_devices(data: ClusterData) -> list[str]:
    """Return the fence devices that the configuration or the status lists."""
    rows: list[ConfiguredResource | ResourceState] = [*configured_resources(data), *data.resources]
    return list(dict.fromkeys(row.id for row in rows if _is_device(row)))


def _is_device(resource: ConfiguredResource | ResourceState) -> bool:
    return resource.agent is not None and resource.agent.startswith("stonith:")


def fencing_is_off(data: ClusterData) -> bool:
    """Say whether the configuration turns fencing off."""
    value = fencing_option(data, "enabled")[1]
    return value is not None and value.lower() in FALSE


def fences_by_watchdog(data: ClusterData) -> bool:
    """Say whether nodes reset themselves by SBD: then no fence device is needed."""
    timeout = fencing_option(data, "watchdog-timeout")[1]
    if timeout is None:
        return False
    return properties_of(data).get("have-watchdog", "").lower() == "true" and timeout.strip("0smh") != ""


def device_for(data: ClusterData, node: str) -> str | None:
    """Return the fence device that can fence a node by its configuration; None where several or none may."""
    candidates = candidate_devices(data, node)
    return candidates[0] if len(candidates) == 1 else None


def candidate_devices(data: ClusterData, node: str) -> list[str]:
    """Return the fence devices whose configuration names `node`, or else the devices that name no node."""
    devices = fence_devices(data)
    naming_node = [device for device in devices if node in _targets(data, device)]
    return naming_node or [device for device in devices if not _targets(data, device)]


def _targets(data: ClusterData, device: str) -> set[str]:
    parameters = parameters_of(data, device) or {}
    plugin_hosts = _HOST.findall(f"{parameters.get('hostlist', '')} {parameters.get('hostname', '')}".replace(":", " "))
    return {*listed_hosts(parameters), *plugin_hosts}


def host_map(parameters: Mapping[str, str]) -> dict[str, str]:
    """Return the plug of each node by pcmk_host_map, as `build_port_aliases()` of the fencer reads it."""
    return dict(_HOST_MAP_ENTRY.findall(parameters.get("pcmk_host_map", "")))


def listed_hosts(parameters: Mapping[str, str]) -> list[str]:
    """Return the nodes in pcmk_host_list and pcmk_host_map of a device."""
    return [*_HOST.findall(parameters.get("pcmk_host_list", "")), *host_map(parameters)]


def resources_awaiting_fencing(data: ClusterData, node: str) -> list[str]:
    """Return the resources that a status shows on a node; they wait until it is fenced.  Fence devices need not be recovered."""
    running = (instance for instance in data.resources if instance.node == node and instance.runs)
    return list(dict.fromkeys(base_name(instance.id) for instance in running if not _is_device(instance)))


def failed_devices(data: ClusterData) -> list[str]:
    """Return the fence devices that a status shows as failed."""
    return list(dict.fromkeys(base_name(row.id) for row in data.resources if row.failed and _is_device(row)))


def device_has_worked(data: ClusterData, device: str) -> bool:
    """Say whether any start or monitor of a device succeeded."""
    checks = [event for event in results_of(data, device) if event.operation in ("start", "monitor")]
    return any(
        event.rc == OcfRc.OK for event in checks if not (event.operation == "monitor" and event.interval_ms == 0)
    )
