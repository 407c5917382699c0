"""Commands for fencing.  If a command powers a node off, the sentence before it says so.

Sources: daemons/fenced and tools/stonith_admin.c of Pacemaker; the options that agents of fence-agents list with --help.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    agent_of,
    agent_type,
    fencing_option,
    known_nodes,
    parameters_of,
    properties_of,
)
from ha_report.cluster.model.configuration import KEPT_SECRET
from ha_report.cluster.nodes.fence_devices import (
    STORAGE_AGENTS,
    fence_devices,
    fences_by_watchdog,
    fencing_is_off,
    host_map,
)
from ha_report.cluster.nodes.membership_changes import name_if_known
from ha_report.cluster.software_versions import accepts, pacemaker_version
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_template import blanks_of
from ha_report.diagnosis.advice.exact_settings import cibadmin_text, where_it_is_set
from ha_report.diagnosis.advice.nodes import set_property, watch
from ha_report.diagnosis.advice.resources import set_parameter, show_resource
from ha_report.diagnosis.advice.shell_syntax import cluster_command
from ha_report.diagnosis.advice.tools_and_versions import is_pacemaker_1_0
from ha_report.history.last_state import (
    current_away_periods,
)
from ha_report.history.model import Membership
from ha_report.history.nodes.fencing import fencings
from ha_report.history.nodes.idle_nodes import is_idle_outsider
from ha_report.history.nodes.pending_fencing import fencing_under_way
from ha_report.knowledge.actions import Action, Effect, Place, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.command import Blank, Command
from ha_report.results.step import Purpose, Step

# Fence agent parameters that are also command-line options, with "-" for "_". Some also have a legacy name.
_OPTIONS = frozenset(
    "ip ipport username identity_file auth cipher privlvl devices resourceGroup tenantId subscriptionId cloud openrc region"
    " zone project serviceaccount namespace kubeconfig api_path redfish_uri systems_uri managed".split()
)
_FLAGS = ("lanplus", "ssl", "ssl_insecure", "ssh", "msi")
_NEW_NAMES = {"ipaddr": "ip", "login": "username", "secure": "ssh"}
_PASSWORDS = ("passwd", "password", "passwd_script", "password_script")
_STATE_OF_DOWN_NODE = {"ha": "dead", "in_ccm": "false", "crmd": "offline", "join": "down", "expected": "down"}
_TRUE = ("1", "true", "yes", "on")
_AGENTS_WITH_SHORT_OPTIONS = ("fence_xvm", "fence_virt")  # fence-virt's agents have no long options
# Agents whose device controls a single machine. They have no --plug, or use it only for the device's address.
SINGLE_MACHINE_AGENTS = (
    "fence_alom",
    "fence_amt",
    "fence_drac",
    "fence_dummy",
    "fence_heuristics_ping",
    "fence_idrac",
    "fence_ilo",
    "fence_ilo2",
    "fence_ilo3",
    "fence_ilo3_ssh",
    "fence_ilo4",
    "fence_ilo4_ssh",
    "fence_ilo5",
    "fence_ilo5_ssh",
    "fence_ilo_mp",
    "fence_ilo_ssh",
    "fence_imm",
    "fence_ipmilan",
    "fence_ipmilanplus",
    "fence_kdump",
    "fence_rcd_serial",
    "fence_redfish",
    "fence_rsa",
    "fence_rsb",
)


def fencing_history(data: ClusterData) -> Command:
    """Return the command that lists the fencing of nodes with times and results."""
    if accepts(data, Form.HISTORY_OF_ALL_NODES):
        return cluster_command("stonith_admin --history '*'")
    if accepts(data, Form.STONITH_ADMIN):
        nodes = known_nodes(data) or [Blank("NODE")]
        text = "; ".join(f"stonith_admin --history {quote(node)}" for node in nodes)
        return replace(cluster_command(text), blanks=blanks_of(*nodes))
    return watch(data)


def fence_devices_now(data: ClusterData) -> Command:
    """Return the command that lists the fence devices that the cluster can use."""
    if accepts(data, Form.DEVICES_WHILE_FENCING_IS_OFF if fencing_is_off(data) else Form.STONITH_ADMIN):
        return cluster_command("stonith_admin --list-registered")
    return watch(data)


def installed_fence_agents(data: ClusterData) -> Command:
    """Return the command that lists the fence agents of a node."""
    if accepts(data, Form.STONITH_ADMIN):
        return Command("stonith_admin --list-installed", "pacemaker")
    return Command("stonith -L", "system")


def fencing_property(data: ClusterData) -> str:
    """Return the name of the property that turns fencing on, as in the configuration."""
    configured = properties_of(data)
    for name in ("fencing-enabled", "stonith-enabled"):
        if name in configured:
            return name
    if pacemaker_version(data) and accepts(data, Form.FENCING_ENABLED):
        return "fencing-enabled"
    return "stonith-enabled"


def turn_on_fencing(data: ClusterData) -> Iterator[Step]:
    """Yield the steps to turn fencing on, after adding a device: without one, the cluster then starts nothing."""
    if not fence_devices(data):
        yield from add_fence_devices(data)
    yield Step.run(
        Phrase("Once each node has a working device, turn fencing on:"),
        *set_property(data, fencing_property(data), "true"),
    )


def add_fence_devices(data: ClusterData) -> Iterator[Step]:
    """Yield the steps to add a fence device for each node."""
    yield Step.run(
        Phrase("Configure a fence device for each node, and test it. These agents are installed:"),
        installed_fence_agents(data).on(Place.ANY_NODE),
    )
    yield Step.run(Phrase("Check that the cluster lists each device:"), fence_devices_now(data))


def try_fence_device(data: ClusterData, device: str, target: str | None = None) -> Iterator[Step]:
    """Yield the steps to ask a fence device for the power state of a node, as the cluster does; this switches nothing."""
    return _steps_to_query_device(data, device, "status", target)


def list_fence_plugs(data: ClusterData, device: str) -> Iterator[Step]:
    """Yield the steps to list the machines that a fence device knows."""
    return _steps_to_query_device(data, device, "list", None)


def _steps_to_query_device(data: ClusterData, device: str, action: str, target: str | None) -> Iterator[Step]:
    program = (agent_of(data, device) or "").partition(":")[2]
    parameters = parameters_of(data, device) or {}
    if program in _AGENTS_WITH_SHORT_OPTIONS:
        yield Step.run(
            Phrase("Ask the device which machines it knows. {note|} This powers nothing off:", note=""),
            Command(f"{program} -o list", "fence agent", place=Place.ANY_NODE),
        )
    elif program.startswith("fence_") and parameters:
        blanks: tuple[str, ...] = ("SCRIPT",) if any(name in parameters for name in _PASSWORDS) else ()
        note = Phrase("SCRIPT stands for your own script that prints the password.") if blanks else ""
        if action == "status":
            request = Phrase(
                "Ask the device for the power state. {note|} This powers nothing off; expect ON or OFF:", note=note
            )
        else:
            request = Phrase("Ask the device which machines it knows. {note|} This powers nothing off:", note=note)
        secrets = {name: Blank(name.upper()) for name, value in parameters.items() if value == KEPT_SECRET}
        arguments = _arguments(program, {**parameters, **secrets}, target)
        text = " ".join([quote(program), f"--action={action}", *arguments, "--verbose"])
        blanks += tuple(str(blank) for blank in secrets.values() if f"={blank} " in text)
        yield Step.run(request, Command(text, "fence agent", place=Place.ANY_NODE, blanks=blanks))
    else:
        yield Step.run(
            Phrase("Check that the cluster's settings for the device match the device:"), show_resource(data, device)
        )


def _arguments(program: str, parameters: Mapping[str, str], target: str | None) -> Iterator[str]:
    """Yield the command-line options that correspond to the parameters."""
    for configured_name, value in parameters.items():
        name = _NEW_NAMES.get(configured_name, configured_name)
        if name in _OPTIONS:
            yield f"--{name.replace('_', '-')}={quote(value)}"
        elif name in _FLAGS and value.lower() in _TRUE:
            yield f"--{name.replace('_', '-')}"
    if any(name in parameters for name in _PASSWORDS):
        yield "--password-script=SCRIPT"
    if not target or program in SINGLE_MACHINE_AGENTS:
        return
    if plug := parameters.get("plug") or parameters.get("port") or host_map(parameters).get(target, target):
        yield f"--plug={quote(plug)}"


def fence_again(data: ClusterData, node: str) -> Iterator[Step]:
    """Yield the steps to fence a lost node now; nothing if it is back, fenced, being fenced, or up and idle."""
    if _may_need_fencing(data, node) and not fencing_under_way(data, node) and accepts(data, Form.STONITH_ADMIN):
        sentence = Phrase(
            "If crm_mon shows {node} offline or UNCLEAN, have the cluster fence it now."
            " This powers {node} off, and normally on again:",
            node=node,
        )
        command = _fence(data, node)
        if _is_fenced_by_disks(data, node):
            sentence = Phrase(
                "If crm_mon shows {node} offline or UNCLEAN, have the cluster fence it now."
                " This cuts {node} off from the shared disks, and interrupts any service on it."
                " It keeps running, unless a watchdog resets it:",
                node=node,
            )
        elif _fencing_action(data) == "off":  # the site wants a fenced node to stay off
            sentence = Phrase(
                "If crm_mon shows {node} offline or UNCLEAN, have the cluster fence it now. This powers {node} off:",
                node=node,
            )
            command = cluster_command(
                f"stonith_admin --fence {quote(node)}", Action(Verb.FENCE, node=node), "powers off"
            )
        yield Step.run(sentence, command)


def _is_fenced_by_disks(data: ClusterData, node: str) -> bool:
    """Say whether all devices only take the disks away.  If the files list none, go by the agents that have tried."""
    agents = [agent_type(agent_of(data, device)) for device in fence_devices(data)]
    if not agents:
        for fencing in fencings(data):
            if fencing.node != node:
                continue
            for line in fencing.agent_lines:
                if line.program and line.program.startswith("fence_"):
                    agents.append(line.program)
    return bool(agents) and all(agent in STORAGE_AGENTS for agent in agents) and not fences_by_watchdog(data)


def _fence(data: ClusterData, node: str) -> Command:
    effect: Effect = "interrupts" if _is_fenced_by_disks(data, node) else "powers off"
    return cluster_command(f"stonith_admin --reboot {quote(node)}", Action(Verb.FENCE, node=node), effect)


def reset_hung_node(data: ClusterData, node: str) -> Iterator[Step]:
    """Yield the steps to reset a hung node, on which resources can neither work nor stop.

    There is no command for a node that a status output shows online: it may have recovered.  Nor is there one if
    fencing would only take its disks away.
    """
    yield Step.run(
        Phrase(
            "Check from another node whether {node} is still hung. Commands on {node} itself may never return:",
            node=node,
        ),
        watch(data).on(Place.ANOTHER_NODE),
    )
    if is_online(data, node) or not accepts(data, Form.STONITH_ADMIN) or _is_fenced_by_disks(data, node):
        yield Step(
            Phrase(
                "If {node} is still hung, reset the machine through its BMC or hypervisor. Its resources then start elsewhere.",
                node=node,
            )
        )
        return
    yield Step.run(
        Phrase(
            "If {node} is still hung, have the cluster fence it from another node."
            " This powers {node} off, and normally on again. Its resources start elsewhere:",
            node=node,
        ),
        _fence(data, node).on(Place.ANOTHER_NODE),
    )


def confirm_off(data: ClusterData, node: str) -> Iterator[Step]:
    """Yield the steps to confirm to the cluster that a lost node is off; nothing if it is back, fenced, or up and idle.

    While the cluster is fencing it, the step is to wait.
    """
    if not _may_need_fencing(data, node):
        return
    if fencing_under_way(data, node):
        sentence = Phrase(
            "Wait for the fencing of {node} to end, which can take minutes with SBD or in a cloud. The cluster then"
            " recovers its resources by itself. Until then, the status lists the fencing as pending:",
            node=node,
        )
        # stonith_admin --history shows no pending fencing by default.
        yield Step(sentence, (watch(data),), purpose=Purpose.RESTORE).named("await-fencing", node)
        return
    action = Action(Verb.CONFIRM_OFF, node=node)
    if accepts(data, Form.CONFIRM_OFF):
        command = cluster_command(f"stonith_admin --confirm {quote(node)}", action, "destroys")
    else:
        command = _replace_node_state(data, node, action)
    yield Step.run(
        Phrase(
            "If fencing does not succeed soon, power {node} off yourself and make sure that the node is really off."
            " If it is still running, its data will be destroyed. Only then have the cluster start its resources"
            " elsewhere:",
            node=node,
        ),
        command,
    )


def _replace_node_state(data: ClusterData, node: str, action: Action) -> Command:
    """Return the command that records a node as down.

    `crm node clearstate` takes the name for the id, so on Heartbeat, whose ids are UUIDs, the node stays unclean.
    """
    cib = latest_cib(data)
    configured = cib.cluster.node(node) if cib else None
    node_id = configured.id if configured else Blank("UUID")
    text = cibadmin_text("replace", "node_state", id=node_id, uname=node, **_STATE_OF_DOWN_NODE)
    return replace(cluster_command(f"{text} --scope status", action, "destroys"), blanks=blanks_of(node_id))


def timeout_parameter(data: ClusterData) -> str | None:
    """Return the parameter with which a device overrides the cluster's fencing timeout; None if this version has none."""
    if accepts(data, Form.DEVICE_TIMEOUTS):
        return "pcmk_reboot_timeout" if _fencing_action(data) in (None, "reboot") else "pcmk_off_timeout"
    # The fencer of 1.1.0 to 1.1.7 lists this parameter too, but does not read it.
    return "stonith-timeout" if is_pacemaker_1_0(data) else None


def _fencing_action(data: ClusterData) -> str | None:
    """Return the configured fencing action.  If the properties are not known, go by the fencings that a status lists."""
    if properties_of(data):
        return fencing_option(data, "action")[1]
    actions = [fencing.operation for snapshot in data.snapshots for fencing in snapshot.fencings]
    return "off" if "off" in actions and "reboot" not in actions else None


def set_fencing_timeout(data: ClusterData, device: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set the time for a fencing by a device: its own parameter if it has one, or the property."""
    parameter = timeout_parameter(data)
    if parameter and parameter in (parameters_of(data, device) or {}):
        return set_parameter(data, device, parameter, value)
    return set_property(data, fencing_option(data, "timeout")[0], value)


def _may_need_fencing(data: ClusterData, node: str) -> bool:
    if name_if_known(node) is None:
        return False
    away_periods = current_away_periods(data, node)
    is_fenced = bool(away_periods) and away_periods[-1].state is Membership.FENCED
    return not (is_fenced or is_online(data, node) or is_idle_outsider(data, node))


def is_online(data: ClusterData, name: str) -> bool:
    """Say whether a node is online in the last known state.

    Callers check this because crm_mon keeps listing a failed fencing after the node has returned.
    """
    states = (node.state for node in data.nodes if node.name == name)
    return any(state and not re.search("offline|UNCLEAN|pending", state, re.IGNORECASE) for state in states)


def enable_fence_device(data: ClusterData, device: str) -> Command:
    """Return the command that lets the cluster use a disabled fence device, at once if a node waits to be fenced."""
    warning = Phrase("If a node is waiting to be fenced, this powers it off at once.")
    usual = cluster_command(
        f"crm_resource --resource {quote(device)} --meta --delete-parameter target-role",
        Action(Verb.SET_META, device, name="target-role"),
        "powers off",
        warning=warning,
    )
    return where_it_is_set(data, usual)[0]
