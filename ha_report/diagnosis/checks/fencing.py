"""Checks of fencing."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.corosync import has_quorum_device
from ha_report.cluster.config.lookups import (
    agent_type,
    fencing_option,
    properties_of,
    property_source,
    states_of,
)
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.fence_devices import (
    BMC_AGENTS,
    STORAGE_AGENTS,
    failed_devices,
    fence_devices,
    fences_by_watchdog,
    fencing_is_off,
    host_map,
    listed_hosts,
)
from ha_report.cluster.software_versions import accepts
from ha_report.common.phrases import listed
from ha_report.diagnosis.advice import (
    add_fence_devices,
    constraints_of,
    enable_fence_device,
    set_parameter,
    set_property,
    show_resource,
    try_fence_device,
    turn_on_fencing,
)
from ha_report.diagnosis.advice.fencing import set_fencing_timeout, timeout_parameter
from ha_report.diagnosis.checks.cluster import (
    REMOTE_AGENT,
    TWO_NODES,
    allowed_nodes,
    configuration_of,
    corosync_number,
    devices,
    full_nodes,
    instances_of,
    is_configuration_complete,
    needs_configuration,
    node_count,
    primitives,
    resources_with_agent,
)
from ha_report.diagnosis.checks.verdicts import (
    NO_CIB,
    PASSED,
    MissingInput,
    UnmetCondition,
    Verdicts,
    Violation,
    Words,
    check,
    failing_if,
)
from ha_report.history.settings.folds import is_disabled
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib.values import boolean, milliseconds, score_of
from ha_report.placement.cib_at_time import latest_cib

HOST_LISTS = ("pcmk_host_list", "pcmk_host_map")
_DEFAULT_FENCING_MS = 60_000
_SHORTEST_FENCING_MS = 5000  # to log in, switch, and see the new state
PRIORITY_DELAY = "priority-fencing-delay"
_RANDOM_DELAY = "15s"
# Agents that do not control power: one waits for the crash kernel's message, the other only gates its fencing level.
NON_POWER_AGENTS = ("fence_kdump", "fence_heuristics_ping")
WATCHDOG = "fence_watchdog"
_AGENTS_NEEDING_NO_DELAY = (*STORAGE_AGENTS, *NON_POWER_AGENTS, WATCHDOG)
_ADDRESSES, _PLUGS = ("ip", "ipaddr"), ("plug", "port")
_ADDRESS_QUALIFIERS = ("ipport", "target", "switch", "systems_uri", "managed", "region", "zone", "resourceGroup")
_READ_ONLY_ACTIONS = ("monitor", "status", "metadata", "list")


def needs_fencing(data: ClusterData) -> UnmetCondition:
    """Require that fencing is enabled."""
    return [] if fencing_is_off(data) else None


@check("fencing-enabled")
def _check_fencing_enabled(data: ClusterData) -> Verdicts:
    name, value = fencing_option(data, "enabled")
    if fencing_is_off(data):
        yield Violation("off", [property_source(data, name)], turn_on_fencing(data), setting=f"{name}={value}")
    else:
        yield PASSED if is_configuration_complete(data) else NO_CIB


@per_cluster
def _targets(data: ClusterData) -> dict[str, set[str] | None]:
    """Map each device to its target nodes in lower case, or to None if they are not listed statically."""
    targets: dict[str, set[str] | None] = {}
    for device in devices(data):
        ipmi_hosts = device.parameters["hostname"] if _host_lists(device) == ["hostname"] else ""
        hosts = {host.lower() for host in listed_hosts(device.parameters) or ipmi_hosts.replace(",", " ").split()}
        is_static = device.parameters.get("pcmk_host_check", "static-list") == "static-list"
        targets[device.id] = hosts if hosts and is_static and not device.by_rule else None
    return targets


def _host_lists(device: ConfiguredResource) -> list[str]:
    """Return the parameters that list a device's targets. external/ipmi of cluster-glue uses "hostname" for this."""
    lists = [name for name in HOST_LISTS if name in device.parameters]
    is_ipmi = device.agent == "stonith:external/ipmi" and "hostname" in device.parameters
    if is_ipmi and not lists:
        return ["hostname"]
    return lists


def devices_for(data: ClusterData, node: str) -> list[ConfiguredResource]:
    """Return the enabled devices that may be able to fence a node."""
    return [device for device in _devices_configured_for(data, node) if not is_disabled(data, device.id)]


def _devices_configured_for(data: ClusterData, node: str) -> list[ConfiguredResource]:
    targets = _targets(data)
    return [
        device
        for device in devices(data)
        if node.lower() in (targets[device.id] or {node.lower()}) and agent_type(device.agent) not in NON_POWER_AGENTS
    ]


def uses_watchdog_fencing(data: ClusterData, node: str) -> bool:
    """Say whether the cluster relies on a node's watchdog: `node_does_watchdog_fencing()` of Pacemaker's fencer."""
    lists = [_targets(data)[device.id] for device in resources_with_agent(data, WATCHDOG)]
    return fences_by_watchdog(data) and all(hosts is None or node.lower() in hosts for hosts in lists)


def plug_of(device: ConfiguredResource, node: str) -> str:
    """Return the plug that pcmk_host_map assigns to a node, or else the node's name."""
    return next((plug for host, plug in host_map(device.parameters).items() if host.lower() == node.lower()), node)


def _outlet(device: ConfiguredResource, node: str) -> tuple[str, ...] | None:
    """Return a key for the outlet that a device switches to fence a node, or None if the configuration does not show it."""
    values = device.parameters
    address = next((values[name] for name in _ADDRESSES if name in values), "")
    fixed_plug = next((values[name] for name in _PLUGS if values.get(name, "dynamic") != "dynamic"), None)
    if device.by_rule or "port_as_ip" in values or agent_type(device.agent) in (*STORAGE_AGENTS, WATCHDOG):
        return None
    if agent_type(device.agent) in BMC_AGENTS:
        if not address:
            return None
        return address, "", *(values.get(name, "") for name in _ADDRESS_QUALIFIERS)
    return (
        address,
        fixed_plug or plug_of(device, node),
        *(values.get(name, "") for name in _ADDRESS_QUALIFIERS),
        address or device.id,
    )


@per_cluster
def wrong_targets(data: ClusterData) -> list[tuple[Violation, set[str]]]:
    """Return a violation and the affected nodes for each device that would fence the wrong machine, or none at all."""
    nodes, targets = full_nodes(data), _targets(data)
    pairs = [(device, node) for node in nodes for device in devices_for(data, node) if targets[device.id]]
    outlets: dict[tuple[str, ...], dict[str, ConfiguredResource]] = {}
    for device, node in pairs:
        if outlet := _outlet(device, node):
            outlets.setdefault(outlet, {})[node] = device
    violations = []
    for (address, plug, *_), devices_by_node in outlets.items():
        names = list(dict.fromkeys(device.id for device in devices_by_node.values()))
        keys = (*_ADDRESSES, *_PLUGS, "pcmk_host_map")
        sources = [device.parameter_sources.get(key) for device in devices_by_node.values() for key in keys]
        steps, (node, *others) = [show_resource(data, name) for name in names], devices_by_node
        words: Words = {"devices": listed(names), "nodes": listed(devices_by_node), "address": address, "plug": plug}
        if others:
            kind = "same-plug" if plug else "same-board"
            violations.append((Violation(kind, sources, steps, **words), set(devices_by_node)))
        elif plug != node and plug in nodes:
            violations.append((Violation("other-node", sources, steps, **words), {node}))
    action = f"pcmk_{fencing_option(data, 'action')[1] or 'reboot'}_action".replace("poweroff", "off")
    for device in devices(data):
        if device.parameters.get(action) in _READ_ONLY_ACTIONS and _nodes_fenced_by(data, device):
            sources, steps = [device.parameter_sources.get(action)], [show_resource(data, device.id)]
            violation = Violation(
                "no-action", sources, steps, resource=device.id, setting=f"{action}={device.parameters[action]}"
            )
            violations.append((violation, _nodes_fenced_by(data, device)))
    return violations


def _nodes_fenced_by(data: ClusterData, device: ConfiguredResource) -> set[str]:
    return {node for node in full_nodes(data) if device in devices_for(data, node)}


@check("device-for-each-node", needs_configuration, needs_fencing)
def _check_device_for_each_node(data: ClusterData) -> Verdicts:
    if fences_by_watchdog(data) and not resources_with_agent(data, WATCHDOG):
        yield PASSED
    elif not is_configuration_complete(data) or not full_nodes(data):
        yield NO_CIB
    elif not devices(data):
        name, _ = fencing_option(data, "enabled")
        # A configuration that was never loaded does not show whether sbd runs.
        level = failing_if(not milliseconds(fencing_option(data, "watchdog-timeout")[1]))
        yield Violation("none", [property_source(data, name, "dc-version")], add_fence_devices(data), at_most=level)
    else:
        remote = [resource.id for resource in primitives(data) if resource.agent == REMOTE_AGENT]
        for node in (*full_nodes(data), *remote):
            if devices_for(data, node):
                yield PASSED
            elif disabled := _devices_configured_for(data, node):
                yield _disabled_device_violation(data, disabled[0], node, is_remote=node in remote)
            else:
                yield _no_device_violation(data, node, is_remote=node in remote)


def _disabled_device_violation(
    data: ClusterData, device: ConfiguredResource, node: str, *, is_remote: bool
) -> Violation:
    steps, level = [enable_fence_device(data, device.id)], failing_if(not is_remote)
    return Violation("disabled", [device.source], steps, at_most=level, device=device.id, node=node)


def _no_device_violation(data: ClusterData, node: str, *, is_remote: bool) -> Violation:
    sources = [
        next((device.parameter_sources.get(name) for name in _host_lists(device)), device.source)
        for device in devices(data)
    ]
    steps = [show_resource(data, device.id) for device in devices(data)[:3]]
    return Violation("uncovered", sources, steps, at_most=failing_if(not is_remote), node=node)


@check("device-state", needs_configuration, needs_fencing)
def _check_device_state(data: ClusterData) -> Verdicts:
    failed = {*failed_devices(data), *(base_name(row.resource) for row in data.fail_counts if row.value != "0")}
    for device in devices(data):
        if is_disabled(data, device.id):
            yield Violation("disabled", [device.source], [enable_fence_device(data, device.id)], resource=device.id)
        elif device.id in failed:
            last = [row for row in data.failed_operations if base_name(row.resource) == device.id][-1:]
            sources = [*(source for row in last for source in row.sources[:1]), device.source]
            yield Violation("failed", sources, try_fence_device(data, device.id), resource=device.id)
        elif any(state.role for state in states_of(data, device.id)):
            yield PASSED
        else:
            yield MissingInput("crm_mon.txt")


@check("device-placement", needs_configuration, needs_fencing)
def _check_device_placement(data: ClusterData) -> Verdicts:
    if fences_by_watchdog(data) or not devices(data):
        return
    cib, instances = latest_cib(data), instances_of(data)
    if cib is None or any(device.id not in instances for device in devices(data)):
        yield NO_CIB
        return
    if len(full_nodes(data)) <= 1:
        return
    for node in full_nodes(data):
        capable = [instances[device.id][0] for device in devices_for(data, node)]
        if any(other != node for device in capable for other in allowed_nodes(data, device)):
            yield PASSED
        elif capable:
            lines = [location.line for device in capable for location in device.locations] or [capable[0].element.line]
            name = base_name(capable[0].id)
            steps = [constraints_of(data, name)]
            yield Violation("only-target", map(cib.source, lines), steps, resource=name, node=node)


@check("device-targets", needs_configuration, needs_fencing)
def _check_device_targets(data: ClusterData) -> Verdicts:
    if any(_targets(data).values()):
        yield PASSED if full_nodes(data) else NO_CIB
        yield from (violation for violation, _ in wrong_targets(data))


@check("fence-delay", needs_configuration, needs_fencing)
def check_fence_delay(data: ClusterData) -> Verdicts:
    """Check that a delay decides the race between two nodes."""
    switches = [device for device in devices(data) if agent_type(device.agent) not in _AGENTS_NEEDING_NO_DELAY]
    has_tie_breaker = has_quorum_device(data) or corosync_number(data, "quorum.auto_tie_breaker")
    if not switches or has_tie_breaker or node_count(data) not in (0, TWO_NODES):
        return
    if has_priorities(data) or any(_has_varying_delay(device) for device in switches):
        yield PASSED
    elif len(full_nodes(data)) != TWO_NODES or not is_configuration_complete(data):
        yield NO_CIB
    elif len({_fixed_delay_ms(data, node) for node in full_nodes(data)}) > 1:
        yield PASSED
    else:
        delayed = switches if accepts(data, Form.RANDOM_DELAY) else []
        steps = [*set_parameter(data, switch.id, "pcmk_delay_max", _RANDOM_DELAY) for switch in delayed]
        yield Violation(
            "none", [device.source for device in switches], steps, devices=listed(switch.id for switch in switches)
        )


def fencing_timeout_ms(data: ClusterData, device: ConfiguredResource) -> int:
    """Return how long the cluster waits for a device to fence a node."""
    return milliseconds(timeout_setting(data, device)[1]) or _DEFAULT_FENCING_MS


def timeout_setting(data: ClusterData, device: ConfiguredResource) -> tuple[str, str | None]:
    """Return the name and value of the setting that limits a fencing by a device."""
    parameter = timeout_parameter(data)
    if parameter and parameter in device.parameters:
        return parameter, device.parameters[parameter]
    return fencing_option(data, "timeout")


@check("fence-timeout", needs_configuration, needs_fencing)
def _check_fence_timeout(data: ClusterData) -> Verdicts:
    for device in devices(data):
        name, value = timeout_setting(data, device)
        waits = [wait for wait in ("delay", "power_wait") if wait in device.parameters]  # the agent sleeps for both
        minimum_ms = sum(milliseconds(device.parameters[wait]) for wait in waits) + _SHORTEST_FENCING_MS
        if fencing_timeout_ms(data, device) >= minimum_ms:
            yield PASSED
            continue
        advised = f"{(minimum_ms + _DEFAULT_FENCING_MS) // 1000}s"
        steps = set_fencing_timeout(data, device.id, advised)
        sources = [
            device.parameter_sources.get(name) or property_source(data, name),
            *map(device.parameter_sources.get, waits),
        ]
        yield Violation("short", sources, steps, resource=device.id, setting=f"{name}={value or '60s'}")


def has_priorities(data: ClusterData) -> bool:
    """Say whether priority-fencing-delay is set, and a resource has a priority."""
    configuration = configuration_of(data)
    priorities = [configuration.rsc_defaults, *(resource.meta for resource in configuration.resources)]
    has_priority_delay = milliseconds(properties_of(data).get(PRIORITY_DELAY)) > 0
    return has_priority_delay and any(score_of(meta.get("priority")) for meta in priorities)


def _has_varying_delay(device: ConfiguredResource) -> bool:
    """Say whether a device has a random delay, or one for each node."""
    base = device.parameters.get("pcmk_delay_base", "")
    return ":" in base or milliseconds(device.parameters.get("pcmk_delay_max")) > milliseconds(base)


def _fixed_delay_ms(data: ClusterData, node: str) -> int:
    parameters = (device.parameters for device in devices_for(data, node))
    return sum(milliseconds(values.get(name)) for values in parameters for name in ("pcmk_delay_base", "delay"))


@check("startup-fencing", needs_configuration, needs_fencing)
def _check_startup_fencing(data: ClusterData) -> Verdicts:
    if boolean(properties_of(data).get("startup-fencing")) is False:
        steps = set_property(data, "startup-fencing", "true")
        yield Violation("off", [property_source(data, "startup-fencing")], steps)
    else:
        yield PASSED if is_configuration_complete(data) else NO_CIB


@check("fencing-action", needs_configuration, needs_fencing)
def _check_fencing_action(data: ClusterData) -> Verdicts:
    name, value = fencing_option(data, "action")
    if not fence_devices(data):
        return
    if value in ("off", "poweroff"):
        steps = set_property(data, name, "reboot")
        yield Violation("off", [property_source(data, name)], steps, setting=f"{name}={value}")
    else:
        yield PASSED
