"""The states in which a symptom's drastic commands are right, and the clusters that have what a command reads.

A symptom explains a failure that may be long past, but its commands must fit the state at the end of the files.
"""

from collections.abc import Callable, Mapping

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, configured_resources, machine_facts
from ha_report.cluster.nodes.drbd_status import drbd_connections
from ha_report.cluster.software_versions import accepts
from ha_report.copies.drbd_health import cluster_resource_of
from ha_report.diagnosis.advice.log_files import has_volatile_journal, may_lose_journal
from ha_report.diagnosis.advice.own_addresses import may_remove_address
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.tool_versions import Form

_Names = Mapping[str, str]


def _is_not_running_there(data: ClusterData, names: _Names) -> bool:
    """Say whether the resource is not running on the node.  If it were, the command would hit the service itself."""
    return "resource" not in names or names.get("node") not in present_state(data).location(names["resource"]).running


def _is_stray_address(data: ClusterData, names: _Names) -> bool:
    return _is_not_running_there(data, names) and may_remove_address(
        data, names.get("resource", ""), names.get("node"), names.get("ip", "")
    )


def _is_stray_mount(data: ClusterData, names: _Names) -> bool:
    """Say whether neither the resource nor another one can have mounted the directory."""
    directory, resource = names.get("directory", "").rstrip("/"), names.get("resource")
    others = (
        each for each in configured_resources(data) if each.id != resource and agent_type(each.agent) == "Filesystem"
    )
    is_shared = any(each.parameters.get("directory", "").rstrip("/") == directory for each in others)
    return _is_not_running_there(data, names) and not is_shared


def _has_no_attached_disk(data: ClusterData, names: _Names) -> bool:
    disks = (
        row.disk
        for node, row in drbd_connections(data)
        if node == names.get("node") and _drbd_name(data, row.device) == names.get("drbd_resource")
    )
    return _is_not_running_there(data, names) and all(disk in ("Diskless", None) for disk in disks)


def _drbd_name(data: ClusterData, device: str) -> str:
    """Return the name of a device's DRBD resource, if it is known: /proc/drbd has only numbers."""
    owner = cluster_resource_of(data, device)
    return owner.parameters.get("drbd_resource", device) if owner else device


def _is_only_disk_and_unused(data: ClusterData, names: _Names) -> bool:
    """Say whether SBD has one disk, and nothing shows that any node can read it. Of several, some may be sound."""
    disks = names.get("sbd_device", names.get("devices", "")).replace(";", " ").replace(",", " ").split()
    if len(disks) > 1 or any(facts.sbd_headers or facts.sbd_slots for _, facts in machine_facts(data)):
        return False
    return "resource" not in names or not present_state(data).location(names["resource"]).runs


def _has_lvm_devices_file(data: ClusterData, _names: _Names) -> bool:
    return accepts(data, Form.LVM_DEVICES_FILE)


PRECONDITIONS: dict[str, Callable[[ClusterData, _Names], bool]] = {
    "cluster_daemons.last_boot_log": lambda data, _names: not has_volatile_journal(data),
    "cluster_daemons.syslog_before_boot": lambda data, _names: may_lose_journal(data),
    "containers.remove_container": _is_not_running_there,
    "databases.remove_postgresql_lock": _is_not_running_there,
    "fence_devices.create_sbd_header": _is_only_disk_and_unused,
    "networking.remove_address": _is_stray_address,
    "storage.add_lvm_devices": _has_lvm_devices_file,
    "storage.create_drbd_metadata": _has_no_attached_disk,
    "storage.deactivate_volume_group": _is_not_running_there,
    "storage.lvm_devices": _has_lvm_devices_file,
    "system.unmount": _is_stray_mount,
    "virtual_machines.write_machine_definition": _is_not_running_there,
}
