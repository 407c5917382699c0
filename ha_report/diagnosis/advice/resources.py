"""Commands that change or show resources, for the cluster's own shell.

Sources: tools/crm_resource.c of Pacemaker 1.0 to 3.0; crm(8); pcs(8); Pacemaker Explained for the effects.
"""

from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.config.lookups import configurations, parameters_of, parents_of, resource_of, states_of
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.restarts import is_fence_device, restart_warning
from ha_report.diagnosis.advice.shell_syntax import for_each_shell, format_options, pcs_command_prefix
from ha_report.diagnosis.advice.tools_and_versions import has_pacemaker, package_version, shells
from ha_report.knowledge.model import Effect

# Meta attributes of clones, which are often mistaken for parameters of the agent.
CLONE_ATTRIBUTES = (
    "clone-max",
    "clone-min",
    "clone-node-max",
    "globally-unique",
    "interleave",
    "master-max",
    "master-node-max",
    "notify",
    "ordered",
    "promotable",
    "promoted-max",
    "promoted-node-max",
)
_CLONES = ("clone", "master")
_PROMOTABLE_ATTRIBUTES = ("notify", "promotable", "promoted-max", "promoted-node-max", "master-max", "master-node-max")
_PCS_WITH_CLONE_META = (0, 11, 6)  # pcs: attributes of a clone follow "meta"; without that word they are deprecated
_PCS_WITH_DEFAULTS_UPDATE = (
    0,
    10,
    7,
)  # pcs: "resource defaults update"; in older versions the attribute follows "defaults"
_HOUR_S = 3600
_MIN_FAILURE_TIMEOUT_HOURS = 4  # overnight failures must still be listed in the morning


# The sentence before the commands of `cleanup`.
CLEAN_UP = Phrase("Once the cause is fixed, clear the failure:")
CLEAN_UP_ONLY = Phrase("Unless it happens again, there is nothing to repair. Clear the failure:")


def cleanup(_data: ClusterData, resource: str, node: str | None) -> Command:
    """Return the command that deletes the failures of a resource, so that the cluster checks it and uses the node again."""
    node_option = f" --node {quote(node)}" if node else ""
    return Command(f"crm_resource --cleanup --resource {quote(resource)}{node_option}", "changes")


def reprobe_command(data: ClusterData, resource: str, node: str | None = None) -> Command:
    """Return the command that makes the cluster probe a resource again."""
    # Before 1.1.18, --refresh had another meaning, and a clean-up checked everything again.
    option = "refresh" if has_pacemaker(data, 1, 1, 18) else "cleanup"
    node_option = f" --node {quote(node)}" if node else ""
    return Command(f"crm_resource --{option} --resource {quote(resource)}{node_option}", "changes")


def locate(_data: ClusterData, resource: str) -> Command:
    """Return the command that shows where the cluster runs a resource."""
    return Command(f"crm_resource --resource {quote(resource)} --locate")


def constraints_of(_data: ClusterData, resource: str) -> Command:
    """Return the command that lists the constraints of a resource."""
    return Command(f"crm_resource --resource {quote(resource)} --constraints")


def show_resource(_data: ClusterData, resource: str) -> Command:
    """Return the command that shows the configuration of a resource with its group or clone."""
    return Command(f"crm_resource --resource {quote(resource)} --query-xml")


def clear_bans(data: ClusterData, resource: str) -> Command:
    """Return the command that removes the constraints left by moves and bans of a resource."""
    option = "clear" if has_pacemaker(data, 1, 1, 10) else "un-move"
    return Command(f"crm_resource --resource {quote(resource)} --{option}", "changes")


def remove_constraint(data: ClusterData, constraint: str) -> tuple[Command, ...]:
    """Return the commands that remove a constraint, one for each shell; pcs knows `remove` in all versions."""
    return for_each_shell(
        data, f"crm configure delete {quote(constraint)}", f"pcs constraint remove {quote(constraint)}"
    )


def set_parameter(data: ClusterData, resource: str, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set a parameter of a resource; none if it has that value already.

    Meta attributes of clones are set on its clone.
    """
    if name in CLONE_ATTRIBUTES:
        return set_clone_meta(data, resource, name, value)
    if (parameters_of(data, resource) or {}).get(name) == value:
        return ()
    crm = f"crm resource param {quote(resource)} set {quote(name)} {quote(value)}"
    pcs = f"{pcs_command_prefix(data, 'update', resource)} {format_options({name: value})}"
    return for_each_shell(data, crm, pcs, restart_warning(data, resource))


def allow_more_time(data: ClusterData, resource: str, name: str, minimum: str, *exceeded: str) -> tuple[Command, ...]:
    """Return the commands that raise a time limit to twice its current or any `exceeded` value, and at least to `minimum`."""
    configured = (parameters_of(data, resource) or {}).get(name, "")
    seconds = max(_seconds(minimum), *(2 * _seconds(value) for value in (configured, *exceeded)))
    unit = "s" if minimum.endswith("s") else ""
    return set_parameter(data, resource, name, f"{seconds}{unit}")


def _seconds(text: str) -> int:
    """Convert a duration such as "90" or "2min" to seconds; 0 if it is invalid."""
    return round((parse_duration_ms(text) or 0) / 1000)


def delete_parameter(data: ClusterData, resource: str, name: str) -> tuple[Command, ...]:
    """Return the commands that remove a parameter of a resource, so that the agent's default applies."""
    crm = f"crm resource param {quote(resource)} delete {quote(name)}"
    pcs = f"{pcs_command_prefix(data, 'update', resource)} {quote(name)}="
    return for_each_shell(data, crm, pcs, restart_warning(data, resource))


def set_meta(
    data: ClusterData, resource: str, name: str, value: str, warning: str | None = None
) -> tuple[Command, ...]:
    """Return the commands that set a meta attribute of a resource; `warning` says what that interrupts."""
    crm = f"crm resource meta {quote(resource)} set {quote(name)} {quote(value)}"
    return for_each_shell(
        data, crm, f"{pcs_command_prefix(data, 'meta', resource)} {format_options({name: value})}", warning
    )


def set_clone_meta(data: ClusterData, resource: str, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set a meta attribute of a resource's clone; on the resource itself it has no effect.

    A resource that needs a promotable clone and has none gets one.
    """
    configured = resource_of(data, resource)
    clones = [
        candidate.id
        for candidate in (configured, *parents_of(data, resource))
        if candidate and candidate.kind in _CLONES
    ]
    warning = Phrase(
        "This can stop or restart instances of {resource}, and interrupt what depends on them.", resource=resource
    )
    if not clones and name in _PROMOTABLE_ATTRIBUTES and _has_no_parent(data, resource):
        return _make_promotable(data, resource, name, value, warning)
    clone_id = clones[0] if clones else "CLONE"
    return set_meta(data, clone_id, name, value, warning)


def _has_no_parent(data: ClusterData, resource: str) -> bool:
    """Say whether the configuration or the last status shows the resource outside any clone or group."""
    if resource_of(data, resource) is not None:
        return not parents_of(data, resource)
    states = states_of(data, resource)
    return bool(states) and all(state.parent is None and state.id == resource for state in states)


def _make_promotable(data: ClusterData, resource: str, name: str, value: str, warning: str) -> tuple[Command, ...]:
    """Return the commands that wrap a resource in a promotable clone with the given meta attribute."""
    quoted, clone = quote(resource), quote(f"{resource}-clone")
    attributes = {"notify": "true"}
    if name != "promotable":
        attributes[name] = value
    options = format_options(attributes)
    if not has_pacemaker(data, 2):  # which replaced master/slave resources by promotable clones, as did pcs 0.10
        return for_each_shell(
            data,
            f"crm configure ms {clone} {quoted} meta {options}",
            f"pcs resource master {quoted} {options}",
            warning,
        )
    version = package_version(data, "pcs")
    meta = "meta " if not version or version >= _PCS_WITH_CLONE_META else ""
    return for_each_shell(
        data,
        f"crm configure clone {clone} {quoted} meta promotable=true {options}",
        f"pcs resource promotable {quoted} {meta}{options}",
        warning,
    )


def set_default(data: ClusterData, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set a meta attribute for all resources."""
    setting = quote(f"{name}={value}")
    version = package_version(data, "pcs")
    update = "update " if not version or version >= _PCS_WITH_DEFAULTS_UPDATE else ""
    return for_each_shell(data, f"crm configure rsc_defaults {setting}", f"pcs resource defaults {update}{setting}")


def start(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the command that lets the cluster run a disabled resource again."""
    quoted = quote(resource)
    crm_resource = f"crm_resource --resource {quoted} --meta --delete-parameter target-role"
    return (
        _for_shell(
            data,
            f"crm resource start {quoted}",
            pcs_command_prefix(data, "enable", resource),
            crm_resource,
            "changes",
        ),
    )


def stop(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the command with which the cluster stops a resource on all nodes."""
    quoted = quote(resource)
    crm_resource = f"crm_resource --resource {quoted} --meta --set-parameter target-role --parameter-value Stopped"
    return (
        _for_shell(
            data,
            f"crm resource stop {quoted}",
            pcs_command_prefix(data, "disable", resource),
            crm_resource,
            "interrupts",
        ),
    )


def restart(data: ClusterData, resource: str, node: str) -> tuple[Command, ...]:
    """Return the commands with which the cluster restarts a resource that it shows as running on a node."""
    if not has_pacemaker(data, 1, 1, 13):
        return *stop(data, resource), *start(data, resource)
    return (Command(f"crm_resource --restart --resource {quote(resource)} --node {quote(node)}", "interrupts"),)


def _for_shell(data: ClusterData, crm: str, pcs: str, crm_resource: str, effect: Effect) -> Command:
    """Return the command for the cluster's shell; if that is not known, for Pacemaker's own tool."""
    possible_shells = shells(data)
    if len(possible_shells) > 1:
        return Command(crm_resource, effect)
    return Command({"crm": crm, "pcs": pcs}[possible_shells[0]], effect)


def manage(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the commands with which the cluster manages a resource again."""
    if is_fence_device(data, resource):  # there is no "pcs stonith manage"
        return set_meta(data, resource, "is-managed", "true")
    return for_each_shell(data, f"crm resource manage {quote(resource)}", f"pcs resource manage {quote(resource)}")


def set_failure_timeout(data: ClusterData, resource: str | None = None) -> tuple[Command, ...]:
    """Return the commands that set failure-timeout, for one resource or as the default.

    The time is in hours, and longer than any operation can take: otherwise a failure would expire while it continues.
    """
    hours = f"{max(_MIN_FAILURE_TIMEOUT_HOURS, 2 * _longest_timeout_s(data, resource) // _HOUR_S + 1)}h"
    if resource is None:
        return set_default(data, "failure-timeout", hours)
    return set_meta(data, resource, "failure-timeout", hours)


def _longest_timeout_s(data: ClusterData, resource: str | None) -> int:
    return max(
        (
            operation.timeout_ms // 1000
            for configuration in configurations(data)
            for configured in configuration.resources
            if resource in (None, configured.id)
            for operation in configured.operations
            if operation.timeout_ms
        ),
        default=0,
    )
