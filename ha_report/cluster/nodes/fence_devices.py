"""Fence devices: which ones are configured, and what their agents report.

A fence agent writes to stderr, which the fencer logs under the agent's or the device's name, and to syslog under its own name
(lib/fencing.py of fence-agents).
"""

from collections.abc import Mapping

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import (
    FALSE,
    configured_resources,
    fencing_option,
    parameters_of,
    properties_of,
)
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of, file_rank, results_of, time_or_end
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Event, OcfRc, ResourceState, base_name
from ha_report.cluster.operations.folded_failures import agent_message
from ha_report.cluster.operations.model import Failure
from ha_report.cluster.time_tolerances import (
    AGENT_AFTER_RESULT,
    AGENT_BEFORE_RESULT,
    CLOCK_SKEW,
    FENCE_DEVICE_TO_RESULT,
)
from ha_report.files.safe_regex import lazy_compile
from ha_report.wording.phrases import join_escaped_lines

_AGENT_MESSAGE_KINDS = ("fence-agent-output", "agent-error", "fencing-plugin-failed")
_HOST = lazy_compile(r"[^\s,;]+")
_HOST_MAP_ENTRY = lazy_compile(r"(?<![^\s;])([^\s;:=]+)[:=]([^\s;]*)")
_SBD = "sbd"  # the program, which the agents external/sbd and fence_sbd call; it writes to syslog itself
_AGENT_PREFIXES = ("external/", "stonith", "fence_")  # of the programs that log for a fence device
# What Python prints before the last line of an exception, and what fence agents print after each complaint.
_NOISE = lazy_compile(
    r"^\s*$|^\s+(?:File|raise|return|self\.)|^During handling|Please use '-h' for usage|^[\s^~]*$"
    r"|Deprecat|InsecureRequestWarning|warnings\.warn|Ignoring (?:unknown )?option|Delay \d+ second|\bsetlocale: "
)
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
    devices = fence_devices(data)
    naming_node = [device for device in devices if node in _targets(data, device)]
    candidates = naming_node or [device for device in devices if not _targets(data, device)]
    return candidates[0] if len(candidates) == 1 else None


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


@per_cluster
def fence_agent_messages(data: ClusterData) -> list[Event]:
    """Return what fence agents report, in order of time; each text once for each second."""
    distinct: dict[tuple[str, str | None, int | None], Event] = {}
    for event in sorted(
        events_of(data, *_AGENT_MESSAGE_KINDS), key=lambda event: (file_rank(event.file), event.file, event.line)
    ):
        text = fence_agent_text(event)
        if (event.kind != "agent-error" or is_from_fence_agent(event)) and text and not _NOISE.search(text):
            second = None if event.time_us is None else event.time_us // CLOCK_SKEW
            distinct.setdefault((text, event.writer, second), event)
    return sorted(distinct.values(), key=lambda event: (time_or_end(event), event.file, event.line))


def fence_agent_messages_before(data: ClusterData, result: Event) -> list[Event]:
    """Return what fence agents reported during the run that a result ended, and their lines without a time."""
    lines, end_us = fence_agent_messages(data), result.time_us
    if end_us is None:
        return lines
    return [*between(lines, end_us - AGENT_BEFORE_RESULT, end_us), *between(lines, END_OF_TIME, END_OF_TIME)]


def results_after(data: ClusterData, message: Event) -> list[Event]:
    """Return the results that may belong to the run in which a fence agent logged `message`, or to its retry."""
    results = events_of(data, "fencing-device-result", "fencing-result", "operation-result", "operation-ended")
    if message.time_us is None:
        return []
    return between(results, message.time_us, message.time_us + FENCE_DEVICE_TO_RESULT)


def fence_agent_text(event: Event) -> str:
    """Return what a fence agent reports in a line, without what the log and the agent put around it."""
    if event.kind != "fencing-plugin-failed":
        return agent_message(event)
    return join_escaped_lines(event.text)


def is_from_fence_agent(event: Event) -> bool:
    """Say whether a line was logged by a fence agent or a stonith plugin."""
    return event.program is not None and event.program.startswith(_AGENT_PREFIXES)


def agent_or_device_of(event: Event) -> str | None:
    """Return the agent or device that a message names; None if the line is truncated."""
    return event.program if event.kind == "agent-error" else event.value


def fence_agent_messages_of(data: ClusterData, failure: Failure) -> tuple[Event, ...]:
    """Return what the agent of a fence device reports on a failed operation: the lines nearest to it in time."""
    related = [event for event in fence_agent_messages(data) if _may_belong_to(event, failure)]
    if (failure.agent_type or failure.resource).endswith(_SBD):
        events = events_of(data, "unexplained", "daemon-warning")
        related += [event for event in events if event.program == _SBD and event.writer in (failure.node, None)]
    if failure.time_us is None:
        return tuple(related)
    begin, end = failure.time_us - AGENT_BEFORE_RESULT, failure.time_us + AGENT_AFTER_RESULT
    near = [event for event in related if event.time_us is None or begin <= event.time_us <= end]
    return tuple(near or related)


def _may_belong_to(event: Event, failure: Failure) -> bool:
    if failure.node is not None and event.writer not in (failure.node, None):
        return False
    program, agent = agent_or_device_of(event), failure.agent_type
    if program is None or program in (failure.resource, agent) or event.resource == failure.resource:
        return True
    if agent is None:  # the files do not name its agent
        return program.startswith(_AGENT_PREFIXES)
    return "/" in agent and program == "fence_legacy"  # which runs the plugins of cluster-glue
