"""Commands that change or show resources, for the cluster's own shell.

Sources: tools/crm_resource.c of Pacemaker 1.0 to 3.0; crm(8); pcs(8); Pacemaker Explained for the effects.
"""

from collections.abc import Sequence
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.config.lookups import (
    clone_of,
    configurations,
    parameters_of,
    parents_of,
    resource_and_parents,
    resource_of,
    states_of,
)
from ha_report.cluster.model.core import TRUE
from ha_report.cluster.software_versions import accepts
from ha_report.common.phrases import MAX_ABBREVIATED_NAMES, abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.exact_settings import where_it_is_set
from ha_report.diagnosis.advice.restarts import is_fence_device, restart_interruption
from ha_report.diagnosis.advice.shell_syntax import cluster_command, for_each_shell, format_options, pcs_command_prefix
from ha_report.diagnosis.advice.tools_and_versions import shells
from ha_report.knowledge.actions import Action, Effect, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.command import Blank, Command
from ha_report.results.step import Step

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
_HOUR_S = 3600
_MIN_FAILURE_TIMEOUT_HOURS = 4  # overnight failures must still be listed in the morning


def cleanup(data: ClusterData, resource: str | None, node: str | None) -> Command:
    """Return the command that deletes failures, so that the cluster checks a resource and uses the node again.

    None stands for all.  Old versions need a resource: without one they refuse, or keep the fail counts.
    """
    if resource == "" or (resource is None and not accepts(data, Form.CLEANUP_WITHOUT_RESOURCE)):
        resource = Blank("RESOURCE")
    text = f"crm_resource --cleanup{_option('resource', resource and _findable(data, resource))}{_option('node', node)}"
    return cluster_command(text, Action(Verb.CLEAR_FAILURES, resource, node or None))


def clean_up_step(*commands: Command) -> Step:
    """Return the step for commands of `cleanup`.  It names the nodes if they are the same for all resources."""
    cleared = dict.fromkeys((command.action.resource, command.action.node) for command in commands)
    if not cleared:
        return Step.run("")
    resources, nodes = (dict.fromkeys(column) for column in zip(*cleared, strict=True))
    names = Phrase("all resources") if None in resources else abbreviated_list([*filter(None, resources)])
    if None in nodes or len(cleared) < len(resources) * len(nodes):
        sentence = Phrase("Clear the failures of {resources}:", resources=names)
    else:
        sentence = Phrase(
            "Clear the failures of {resources} on {nodes}:", resources=names, nodes=listed(filter(None, nodes))
        )
    return Step.run(sentence, *dict.fromkeys(commands))


def same_for_others_step(others: Sequence[str], first: str, node: str | None) -> Step:
    """Return the step that repeats the repair of the resource `first` on `node` for the `others`."""
    sentence = Phrase("Do for {resources} what you did for {first}.", resources=abbreviated_list(others), first=first)
    all_names = Phrase("These are {resources}.", resources=", ".join(others))
    return Step(sentence, background=all_names if len(others) > MAX_ABBREVIATED_NAMES else "").named(
        sentence, str(node)
    )


def _findable(data: ClusterData, resource: str) -> str:
    """Return the name to give crm_resource, which does not find a member of a globally unique clone by its id."""
    clone = clone_of(data, resource)
    if clone == resource:
        return resource
    if (cib := latest_cib(data)) and (instance := cib.cluster.resource(f"{resource}:0")):
        return clone if instance.unique else resource
    values = (each.meta.get("globally-unique", "") for each in resource_and_parents(data, resource))
    return clone if any(value.lower() in TRUE for value in values) else resource


def _option(name: str, value: str | None) -> str:
    return f" --{name} {quote(value)}" if value else ""


def reprobe_command(data: ClusterData, resource: str, node: str | None = None) -> Command:
    """Return the command that makes the cluster probe a resource again."""
    option = "refresh" if accepts(data, Form.REFRESH) else "cleanup"
    text = f"crm_resource --{option} --resource {quote(_findable(data, resource))}{_option('node', node)}"
    return cluster_command(text, Action(Verb.REPROBE, resource, node))


def locate(data: ClusterData, resource: str) -> Command:
    """Return the command that shows where the cluster runs a resource."""
    text = f"crm_resource --resource {quote(_findable(data, resource))} --locate"
    return cluster_command(text, Action(Verb.READ, resource))


def constraints_of(data: ClusterData, resource: str) -> Command:
    """Return the command that lists the constraints of a resource."""
    text = f"crm_resource --resource {quote(_findable(data, resource))} --constraints"
    return cluster_command(text, Action(Verb.READ, resource))


def show_resource(_data: ClusterData, resource: str) -> Command:
    """Return the command that shows the configuration of a resource with its group or clone."""
    return cluster_command(f"crm_resource --resource {quote(resource)} --query-xml", Action(Verb.READ, resource))


def show_meta(resource: str, name: str) -> Command:
    """Return the command that shows the meta attribute `name` of `resource`."""
    text = f"crm_resource --resource {quote(resource)} --meta --get-parameter {quote(name)}"
    return cluster_command(text, Action(Verb.READ, resource))


def validate(resource: str) -> Command:
    """Return the command with which the agent of `resource` checks its parameters and programs on one node."""
    return cluster_command(f"crm_resource --resource {quote(resource)} --validate", Action(Verb.READ, resource))


def ban(data: ClusterData, resource: str, node: str) -> tuple[Command, ...]:
    """Return the command that keeps a resource off a node; none if Pacemaker is too old."""
    text = f"crm_resource --resource {quote(resource)} --ban --node {quote(node)}"
    return (cluster_command(text, Action(Verb.BAN, resource, node)),) if accepts(data, Form.BAN) else ()


def clear_bans(data: ClusterData, resource: str, node: str | None = None) -> Command:
    """Return the command that removes the constraints left by moves and bans; in old versions, always for all nodes."""
    if not accepts(data, Form.BAN):
        return cluster_command(
            f"crm_resource --resource {quote(resource)} --un-move", Action(Verb.CLEAR_BANS, resource)
        )
    text = f"crm_resource --resource {quote(resource)} --clear{_option('node', node)}"
    return cluster_command(text, Action(Verb.CLEAR_BANS, resource, node))


def remove_constraint(data: ClusterData, constraint: str) -> tuple[Command, ...]:
    """Return the commands that remove a constraint, one for each shell; pcs knows `remove` in all versions."""
    return for_each_shell(
        data,
        Action(Verb.REMOVE_CONSTRAINT, name=constraint),
        f"crm configure delete {quote(constraint)}",
        f"pcs constraint remove {quote(constraint)}",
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
    action = Action(Verb.SET_PARAMETER, resource, name=name, value=value)
    neutral = f"crm_resource --resource {quote(resource)} {_setting_options(name, value)}"
    return _with_restart(data, resource, for_each_shell(data, action, crm, pcs, neutral=neutral))


def _setting_options(name: str, value: str) -> str:
    return f"--set-parameter {quote(name)} --parameter-value {quote(value)}"


def _with_restart(data: ClusterData, resource: str, commands: tuple[Command, ...]) -> tuple[Command, ...]:
    """Return the commands that change a parameter, with what the restart of their resource interrupts."""
    if interruption := restart_interruption(data, resource):
        commands = tuple(command.with_interruption(interruption) for command in commands)
    return where_it_is_set(data, *commands)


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
    action = Action(Verb.SET_PARAMETER, resource, name=name)
    neutral = f"crm_resource --resource {quote(resource)} --delete-parameter {quote(name)}"
    return _with_restart(data, resource, for_each_shell(data, action, crm, pcs, neutral=neutral))


def set_meta(
    data: ClusterData, resource: str, name: str, value: str, warning: str | None = None
) -> tuple[Command, ...]:
    """Return the commands that set a meta attribute of a resource; `warning` says what that interrupts."""
    crm = f"crm resource meta {quote(resource)} set {quote(name)} {quote(value)}"
    pcs = f"{pcs_command_prefix(data, 'meta', resource)} {format_options({name: value})}"
    action = Action(Verb.SET_META, resource, name=name, value=value)
    if action.stops and not warning:
        warning = Phrase("This interrupts {resources}.", resources=resource)
    neutral = f"crm_resource --resource {quote(resource)} --meta {_setting_options(name, value)}"
    return where_it_is_set(data, *for_each_shell(data, action, crm, pcs, warning, neutral=neutral))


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
    clone_id = clones[0] if clones else Blank("CLONE")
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
    action = Action(Verb.CHANGE_CLUSTER, resource, name=name, value=value)
    if not accepts(data, Form.PROMOTABLE_CLONE):
        return for_each_shell(
            data,
            action,
            f"crm configure ms {clone} {quoted} meta {options}",
            f"pcs resource master {quoted} {options}",
            warning,
        )
    meta = "meta " if accepts(data, Form.PCS_CLONE_META) else ""
    return for_each_shell(
        data,
        action,
        f"crm configure clone {clone} {quoted} meta promotable=true {options}",
        f"pcs resource promotable {quoted} {meta}{options}",
        warning,
    )


def set_default(data: ClusterData, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set a meta attribute for all resources."""
    setting = quote(f"{name}={value}")
    has_update = accepts(data, Form.PCS_DEFAULTS_UPDATE)
    pcs = f"pcs resource defaults update {setting}" if has_update else f"pcs resource defaults {setting}"
    action = Action(Verb.CHANGE_CLUSTER, name=name, value=value)
    neutral = f"crm_attribute --type rsc_defaults --name {quote(name)} --update {quote(value)}"
    return for_each_shell(data, action, f"crm configure rsc_defaults {setting}", pcs, neutral=neutral)


def start(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the command that lets the cluster run a disabled resource again."""
    quoted = quote(resource)
    crm_resource = f"crm_resource --resource {quoted} --meta --delete-parameter target-role"
    return where_it_is_set(
        data,
        _for_shell(
            data,
            Action(Verb.SET_META, resource, name="target-role"),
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
    return where_it_is_set(
        data,
        _for_shell(
            data,
            Action(Verb.SET_META, resource, name="target-role", value="Stopped"),
            f"crm resource stop {quoted}",
            pcs_command_prefix(data, "disable", resource),
            crm_resource,
            "interrupts",
        ),
    )


def restart(data: ClusterData, resource: str, node: str) -> tuple[Command, ...]:
    """Return the commands with which the cluster restarts a resource that it shows as running on a node."""
    if not accepts(data, Form.RESTART):
        return *stop(data, resource), *start(data, resource)
    text = f"crm_resource --restart --resource {quote(_findable(data, resource))} --node {quote(node)}"
    return (cluster_command(text, Action(Verb.RESTART, resource, node), "interrupts"),)


def _for_shell(data: ClusterData, action: Action, crm: str, pcs: str, crm_resource: str, effect: Effect) -> Command:
    """Return the command for the cluster's shell; if that is not known, for Pacemaker's own tool."""
    shell, *others = shells(data)
    if others:
        return cluster_command(crm_resource, action, effect)
    return cluster_command(crm if shell == "crm" else pcs, action, effect, tool=shell)


def manage(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the commands with which the cluster manages a resource again."""
    if is_fence_device(data, resource):  # there is no "pcs stonith manage"
        return set_meta(data, resource, "is-managed", "true")
    action = Action(Verb.SET_META, resource, name="is-managed", value="true")
    crm, pcs = f"crm resource manage {quote(resource)}", f"pcs resource manage {quote(resource)}"
    neutral = f"crm_resource --resource {quote(resource)} --meta {_setting_options('is-managed', 'true')}"
    return where_it_is_set(data, *for_each_shell(data, action, crm, pcs, neutral=neutral))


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
