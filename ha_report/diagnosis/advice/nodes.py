"""Commands for nodes and for properties of the whole cluster.

Sources: crm(8); pcs(8); Pacemaker Explained, "Cluster Options"; corosync's votequorum(5); parse_option_for_nodes() of crmsh.
"""

from collections.abc import Iterator
from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.corosync import has_quorum_device
from ha_report.cluster.config.lookups import agent_type, configured_resources, known_nodes, resource_of
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.nodes.membership_changes import name_if_known
from ha_report.cluster.nodes.node_network import NodeNetwork
from ha_report.cluster.software_versions import accepts, has_pacemaker, package_version
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_template import blanks_of, template_of
from ha_report.diagnosis.advice.exact_settings import where_it_is_set
from ha_report.diagnosis.advice.fixed_commands import cluster, cluster_daemons, networking
from ha_report.diagnosis.advice.interfaces import remove_address
from ha_report.diagnosis.advice.shell_syntax import cluster_command, for_each_shell
from ha_report.diagnosis.advice.tools_and_versions import (
    has_systemd,
    init_script_of_stack,
    is_heartbeat,
    is_pacemaker_1_0,
    shells,
)
from ha_report.history.last_state import is_node_up
from ha_report.history.settings.model import UNTIL_REBOOT, SettingKey
from ha_report.history.settings.of_actions import NODE_MODES
from ha_report.history.settings.present import settings_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import READ, Action, Effect, Place, Verb
from ha_report.knowledge.row_steps import Shell
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib.values import is_true
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.settings import node_values
from ha_report.results.command import Blank, Command, Where
from ha_report.results.step import Step

_CRM_VERBS = {"unstandby": "online", "unmaintenance": "ready"}
_TWO_NODES = 2
POWER_ON = "power-on"  # the name of the step that starts the machine of a lost node
QUORUM = cluster.QUORUM
LINKS = cluster.LINKS
COROSYNC_FILES = cluster.COROSYNC_FILES
SHOW_TICKETS = cluster.SHOW_TICKETS
CHECK_CONFIGURATION = cluster.CHECK_CONFIGURATION
HEARTBEAT_STATUS = cluster_daemons.HEARTBEAT_STATUS
HEARTBEAT_FORMS = {
    LINKS.template: cluster_daemons.HEARTBEAT_LINKS.template,
    cluster_daemons.CLUSTER_NODES.template: "cl_status listnodes",
    QUORUM.template: "cl_status nodestatus NODE",
    cluster_daemons.CLUSTER_SERVICES.template: "service heartbeat status",
    cluster_daemons.CLUSTER_PROCESSES.template: "pgrep -lf heartbeat",
    cluster_daemons.CLUSTER_LOG.template: cluster_daemons.HEARTBEAT_LOG.template,
    cluster_daemons.COROSYNC_LOG.template: cluster_daemons.HEARTBEAT_LOG.template,
}


def watch(_data: ClusterData) -> Command:
    """Return the command that shows the state of the cluster, with inactive resources and fail counts."""
    return cluster_command("crm_mon -1rf", Action(Verb.SHOW_STATUS))


def status_check(data: ClusterData) -> Step:
    """Return the check that only shows the state of the cluster."""
    return Step.run("", watch(data))


def watch_operations(_data: ClusterData) -> Command:
    """Return the command that shows the state of the cluster, with the duration of each operation."""
    return cluster_command("crm_mon -1 -o -t -f")


def watch_attributes(data: ClusterData) -> Command:
    """Return the command that shows the state of the cluster, with node attributes such as promotion scores."""
    if accepts(data, Form.STATUS_WITH_ATTRIBUTES):
        return cluster_command("crm_mon -1rfA", Action(Verb.SHOW_STATUS))
    return watch(data)


def show_configuration(data: ClusterData) -> tuple[Command, ...]:
    """Return the commands that show the configuration, one for each shell."""
    return for_each_shell(data, READ, "crm configure show", "pcs config")


def show_scores(data: ClusterData) -> Command:
    """Return the command that shows the score of each resource on each node."""
    if not accepts(data, Form.SIMULATE):
        return cluster_command("ptest -Ls")
    return cluster_command("crm_simulate --live-check --show-scores")


def show_utilization(_data: ClusterData) -> Command:
    """Return the command that shows what resources need, and how much of it each node has left."""
    return cluster_command("crm_simulate --live-check --show-utilization")


def set_utilization(data: ClusterData, owner: str, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set how much of a capacity a resource needs, or a node has."""
    if resource_of(data, owner):
        noun, action = "resource", Action(Verb.SET_UTILIZATION, owner, name=name, value=value)
        neutral = (
            f"crm_resource --resource {quote(owner)} --utilization --set-parameter {quote(name)} --parameter-value"
        )
    else:
        noun, action = "node", Action(Verb.SET_UTILIZATION, node=owner, name=name, value=value)
        neutral = f"{_node_attribute(data, owner, name)} --utilization --update"
    if "pcs" in shells(data) and not accepts(data, Form.PCS_UTILIZATION):
        return (cluster_command(f"{neutral} {quote(value)}", action),)
    crm = f"crm {noun} utilization {quote(owner)} set {quote(name)} {quote(value)}"
    return for_each_shell(data, action, crm, f"pcs {noun} utilization {quote(owner)} {quote(f'{name}={value}')}")


def copy_corosync_files(data: ClusterData, source: str, target: str, *, only_key: bool = False) -> Iterator[Step]:
    """Yield the steps to copy corosync's key and configuration to another node."""
    yield Step.run(
        Phrase(
            "If {source} has the right files and the data to keep, stop the cluster on {target}. This interrupts what runs there:",
            source=source,
            target=target,
        ),
        _stop_node("systemctl stop pacemaker corosync", target),
    )
    names = ["authkey"] if only_key else ["authkey", "corosync.conf"]
    files = " ".join(f"{quote(source)}:/etc/corosync/{name}" for name in names)
    action = Action(Verb.CHANGE_MACHINE, name="/etc/corosync")
    yield Step.run(
        Phrase("On {target}, copy {files} from {source}:", source=source, target=target, files=listed(names)),
        Command(f"scp -p {files} /etc/corosync/", "system", action, "changes", blanks=blanks_of(source)).on(target),
    )
    yield Step.run(
        Phrase("Start the cluster on {nodes}:", nodes=target),
        _start_units(data, "corosync pacemaker").on(target),
    )


def grant_ticket(data: ClusterData, ticket: str) -> Iterator[Step]:
    """Yield the step to grant a ticket to a site, with a warning: with the ticket on two sites, services would run twice."""
    is_granted = {row.name: row.is_granted for snapshot in data.snapshots for row in snapshot.tickets}
    has_booth = any(agent_type(row.agent) == "booth-site" for row in configured_resources(data))
    may_be_elsewhere = has_booth and latest_cib(data) is None  # only the CIB shows whether another site holds it
    if not ticket or is_granted.get(ticket) or may_be_elsewhere:
        yield Step.search(Phrase("Check which tickets this site has:"), SHOW_TICKETS)
        return
    action = Action(Verb.GRANT_TICKET, name=ticket)
    with_booth = Step.run(
        Phrase("If booth manages the tickets, grant {ticket} with booth, on a node of this site:", ticket=ticket),
        cluster_command(f"booth grant {quote(ticket)}", action, tool="system"),
    )
    by_hand = Step.run(
        Phrase(
            "Without booth, make sure that no other site runs these resources. If one does, data will be destroyed. Only then grant the ticket by hand:"
        ),
        cluster_command(f"crm_ticket --ticket {quote(ticket)} --grant --force", action, "destroys"),
    )
    yield with_booth if has_booth else with_booth.or_else(by_hand)


def set_attribute(data: ClusterData, node: str, name: str, value: str) -> tuple[Command, ...]:
    """Return the command that sets a permanent attribute of a node."""
    text = f"{_node_attribute(data, node, name)} --update {quote(value)}"
    return where_it_is_set(
        data, cluster_command(text, Action(Verb.SET_NODE_ATTRIBUTE, node=node, name=name, value=value))
    )


def _node_attribute(data: ClusterData, node: str, name: str) -> str:
    """Return the start of a command for a permanent attribute of a node."""
    section = "" if accepts(data, Form.NODE_ATTRIBUTE_WITHOUT_TYPE) else " --type nodes"
    return f"crm_attribute{section} --node {quote(node)} --name {quote(name)}"


def delete_attribute(data: ClusterData, node: str, name: str) -> Command:
    """Return the command that deletes a transient attribute of a node; in old versions it must run there."""
    node_option = f" --node {quote(node)}" if accepts(data, Form.ATTRIBUTE_OF_OTHER_NODE) else ""
    run_on = None if node_option else node
    action = Action(Verb.DELETE_TRANSIENT_ATTRIBUTE, node=node, name=name)
    text = f"attrd_updater --delete --name {quote(name)}{node_option}"
    if name == "standby":
        # From 4.4 on, crmsh writes it straight to the CIB, and the attribute manager deletes only what it knows.
        # "off" must not stay, as it would override the next permanent standby.
        text = f"attrd_updater --update off --name standby{node_option} && {text}"
    return cluster_command(text, action).on(run_on)


def remove_node_entry(_data: ClusterData, node_id: str | None = None) -> tuple[Command, ...]:
    """Return the commands that remove a node's CIB entry by id, leaving any other node of the same name intact."""
    value = node_id if node_id and node_id.isdecimal() else Blank("ID")
    return tuple(
        cluster_command(
            f"cibadmin --delete --scope {scope} --xml-text '<{element} id=\"{value}\"/>'",
            Action(Verb.CHANGE_CLUSTER, name=element, value=value),
        )
        for scope, element in (("nodes", "node"), ("status", "node_state"))
    )


def show_links(data: ClusterData) -> Command:
    """Return the command that shows the state of the links between nodes."""
    return LINKS.respelt(HEARTBEAT_FORMS[LINKS.template]) if is_heartbeat(data) else LINKS


def start_cluster(data: ClusterData) -> Command:
    """Return the command that starts the cluster on a node."""
    if script := init_script_of_stack(data):
        return _start_node(f"service {script} start")
    # Pacemaker's unit starts corosync, and its init script starts cman, but not corosync.
    services = "corosync pacemaker"
    if has_systemd(data) or data.cluster.stack == "cman":
        services = "pacemaker"
    return _start_units(data, services)


def _start_units(data: ClusterData, units: str) -> Command:
    """Return the command that starts units, and the daemon of a quorum device, which no other unit starts."""
    return _start_node(f"systemctl start {units}{' corosync-qdevice' if has_quorum_device(data) else ''}")


def stop_cluster(data: ClusterData, node: Where = None) -> Command:
    """Return the command that stops the cluster on a node, with all resources there."""
    script = init_script_of_stack(data)
    text = f"service {script} stop" if script else "systemctl stop pacemaker corosync"
    return _stop_node(text, node)


def _start_node(text: str) -> Command:
    return template_of(Shell(text, "changes", Action(Verb.START_NODE)))


def _stop_node(text: str, node: Where) -> Command:
    return template_of(Shell(text, "interrupts", Action(Verb.STOP_NODE))).on(node)


def lost_node_steps(data: ClusterData, node: str, reporter: str | None, *, fenced: bool = False) -> Iterator[Step]:
    """Yield the steps to see from the node `reporter` whether a lost node answers, and what to do if not."""
    name = name_if_known(node)
    if name is None:
        yield Step.run(Phrase("Check the host name of {node}:", node=node), cluster_daemons.CLUSTER_NODES)
    else:
        other = reporter if reporter and reporter != name else Place.ANOTHER_NODE
        yield Step.run(
            Phrase("Check whether {node} responds:", node=name), networking.REACHABLE.fill(ip=name).on(other)
        )
    sentence = Phrase(
        "If {node} does not respond, check its power and console (BMC or hypervisor), and start it.", node=name or node
    )
    yield Step(sentence).named(POWER_ON, name or node)
    if name and fenced:
        yield Step.run(Phrase("Start the cluster on {nodes}:", nodes=name), start_cluster(data).on(name))
    elif name:
        yield from _steps_to_stop_duplicates(data, name)


def _steps_to_stop_duplicates(data: ClusterData, node: str) -> Iterator[Step]:
    """Yield the steps for a node that responds and may never have been down, so that resources may be running twice."""
    yield Step.run(
        Phrase("If {node} responds, it was cut off or has rebooted. Check which resources it runs:", node=node),
        watch(data).on(node),
    )
    yield Step.run(
        Phrase(
            "If {node} is running resources that also run on other nodes, stop the cluster there immediately. This interrupts"
            " what runs there:",
            node=node,
        ),
        stop_cluster(data, node),
    )


def remove_stray_address(data: ClusterData, resource: str, ip: str, holders: list[NodeNetwork]) -> list[Command]:
    """Return the commands that remove an address from all nodes but the one on which the cluster runs it."""
    location = present_state(data).location(resource)
    commands: list[Command] = []
    for network in holders:
        address = network.find_address(ip)
        runs_only_elsewhere = location.running and network.node not in (*location.running, *location.possibly)
        if address and address.prefix and runs_only_elsewhere:
            commands += (command.on(network.node) for command in remove_address(data, network, address))
    return commands or [
        networking.REMOVE_ADDRESS.fill(ip=ip, cidr_netmask=Blank("PREFIX"), nic=Blank("INTERFACE")).on(Place.UNKNOWN)
    ]


def node_command(data: ClusterData, verb: str, node: str) -> tuple[Command, ...]:
    """Return the commands that change a node ("standby", "unstandby", "maintenance", ...), one for each shell."""
    attribute = verb.removeprefix("un")
    action = Action(Verb.SET_NODE_ATTRIBUTE, node=node, name=attribute, value="on" if verb == attribute else None)
    commands = where_it_is_set(data, *_permanent_node_commands(data, verb, action))
    cib = latest_cib(data)
    permanent, transient = node_values(cib.cluster, action) if cib else _values_by_settings(data, node, attribute)
    if transient is None or is_true(transient) == is_true(action.value):
        return commands
    deletion = delete_attribute(data, node, attribute)  # a transient value takes precedence
    if action.value:  # the mode takes effect only once the transient "off" is gone
        return *commands, replace(deletion, action=action, effect=commands[0].effect)
    if is_true(permanent):
        return *commands, deletion
    return (deletion,)


def end_standby_step(data: ClusterData, node: str) -> Step:
    """Return the step that takes `node` out of standby."""
    sentence = Phrase("Take {node} out of standby when it is ready:", node=node)
    return Step.run(sentence, *node_command(data, "unstandby", node))


def _values_by_settings(data: ClusterData, node: str, attribute: str) -> tuple[str | None, str | None]:
    """Return the permanent and the transient value of the `attribute` standby or maintenance of `node`."""
    setting = settings_of(data).setting(SettingKey(NODE_MODES[attribute], node=node))
    held_by = {holder.attribute for holder in setting.to_release if setting.value}
    return "on" if attribute in held_by else None, "on" if UNTIL_REBOOT in held_by else None


def _permanent_node_commands(data: ClusterData, verb: str, action: Action) -> tuple[Command, ...]:
    node, attribute = str(action.node), str(action.name)
    effect: Effect = "interrupts" if verb == "standby" else "changes"
    change = "--update on" if action.value else "--delete"
    neutral = f"{_node_attribute(data, node, attribute)} {change}"
    # From 4.4 on, crmsh skips a node that it cannot reach, and still exits with 0.
    crm_skips = attribute == "standby" and "crm" in shells(data) and not is_node_up(data, node)
    pcs_lacks = attribute == "maintenance" and "pcs" in shells(data) and not accepts(data, Form.PCS_NODE_MAINTENANCE)
    if crm_skips or pcs_lacks:
        return (cluster_command(neutral, action, effect),)
    noun = "node"
    if attribute == "standby" and not accepts(data, Form.PCS_NODE_STANDBY):
        noun = "cluster"
    crm = f"crm node {_CRM_VERBS.get(verb, verb)} {quote(node)}"
    pcs = f"pcs {noun} {verb} {quote(node)}"
    return tuple(command.with_effect(effect) for command in for_each_shell(data, action, crm, pcs, neutral=neutral))


def set_property(data: ClusterData, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set a property of the cluster, one for each shell."""
    setting = quote(f"{name}={value}")
    action = Action(Verb.SET_PROPERTY, name=name, value=value)
    crm, pcs = f"crm configure property {setting}", f"pcs property set {setting}"
    neutral = f"crm_attribute --type crm_config --name {quote(name)} --update {quote(value)}"
    return for_each_shell(data, action, crm, pcs, neutral=neutral)


def require_quorum(data: ClusterData) -> Iterator[Step]:
    """Yield the steps to have a partition without quorum stop its resources.

    With two nodes, none has a majority alone.  So corosync first needs the setting two_node, or a quorum device.
    Heartbeat and corosync 1 have neither.
    """
    stacks = (file.facts for file in data.facts if isinstance(file.facts, StackFacts))
    if len(known_nodes(data)) > _TWO_NODES or any(facts.two_node or facts.device_votes for facts in stacks):
        yield Step.run(
            Phrase("Make a partition without quorum stop its resources:"),
            *set_property(data, "no-quorum-policy", "stop"),
        )
    elif _has_votequorum(data):
        yield Step.by_hand(
            Phrase(
                "Set two_node: 1 in the quorum section of /etc/corosync/corosync.conf on both nodes, or add a quorum device, and"
                " restart corosync. This must then show the flag 2Node or Qdevice:"
            ),
            QUORUM,
        )
        yield Step.run(
            Phrase("After that, have the cluster stop resources when it loses quorum:"),
            *set_property(data, "no-quorum-policy", "stop"),
        )


def _has_votequorum(data: ClusterData) -> bool:
    """Say whether corosync counts votes itself, as it does from version 2 on."""
    version = package_version(data, "corosync")
    is_legacy_stack = is_pacemaker_1_0(data) or is_heartbeat(data) or not has_pacemaker(data, 1, 1, 8)
    return not is_legacy_stack and (not version or version >= (2,))
