"""Commands for nodes and for properties of the whole cluster.

Sources: crm(8); pcs(8); Pacemaker Explained, "Cluster Options"; corosync's votequorum(5).
"""

from collections.abc import Iterator
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_type, configured_resources, known_nodes
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.nodes.membership_changes import name_if_known
from ha_report.cluster.nodes.node_network import NodeNetwork, base_interface_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.fixed_commands import cluster, cluster_daemons, networking, repairs
from ha_report.diagnosis.advice.shell_syntax import for_each_shell
from ha_report.diagnosis.advice.tools_and_versions import (
    has_pacemaker,
    has_systemd,
    is_heartbeat,
    is_pacemaker_1_0,
    package_manager,
    package_version,
    shells,
)
from ha_report.history.last_state import resource_location
from ha_report.knowledge.model import Effect

_CRM_VERBS = {"unstandby": "online", "unmaintenance": "ready"}
_TWO_NODES = 2
QUORUM = cluster.QUORUM
LINKS = cluster.LINKS
COROSYNC_FILES = cluster.COROSYNC_FILES
SHOW_TICKETS = cluster.SHOW_TICKETS
CHECK_CONFIGURATION = cluster.CHECK_CONFIGURATION


def watch(data: ClusterData) -> Command:
    """Return the command that shows the state of the cluster, with inactive resources and fail counts."""
    if is_pacemaker_1_0(data):
        return Command("crm_mon -1 -r -f")
    return Command("crm_mon -1rf")


def watch_operations(_data: ClusterData) -> Command:
    """Return the command that shows the state of the cluster, with the duration of each operation."""
    return Command("crm_mon -1 -o -t -f")


def watch_attributes(data: ClusterData) -> Command:
    """Return the command that shows the state of the cluster, with node attributes such as promotion scores."""
    if has_pacemaker(data, 1, 1, 2):
        return Command("crm_mon -1rfA")
    return watch(data)


def show_configuration(data: ClusterData) -> tuple[Command, ...]:
    """Return the commands that show the configuration, one for each shell."""
    texts = {"crm": "crm configure show", "pcs": "pcs config"}
    return tuple(Command(texts[shell]) for shell in shells(data))


def show_scores(data: ClusterData) -> Command:
    """Return the command that shows the score of each resource on each node."""
    # Before 1.1, crm_simulate was called ptest.
    if is_pacemaker_1_0(data):
        return Command("ptest -Ls")
    return Command("crm_simulate --live-check --show-scores")


def show_utilization(data: ClusterData) -> Command:
    """Return the command that shows what resources need, and how much of it each node has left."""
    if is_pacemaker_1_0(data):
        return Command("ptest -LU")
    return Command("crm_simulate --live-check --show-utilization")


def copy_corosync_files(_data: ClusterData, source: str, target: str, *, only_key: bool = False) -> Iterator[str]:
    """Yield the steps to copy corosync's key and configuration to another node."""
    yield Phrase(
        "If {source} has the right files and the data to keep, stop the cluster on {target}. This interrupts what runs there:",
        source=source,
        target=target,
    )
    yield Command("systemctl stop pacemaker corosync", "interrupts", target)
    names = ["authkey"] if only_key else ["authkey", "corosync.conf"]
    yield Phrase("On {target}, copy {files} from {source}:", source=source, target=target, files=listed(names))
    files = " ".join(f"{quote(source)}:/etc/corosync/{name}" for name in names)
    yield Command(f"scp -p {files} /etc/corosync/", "changes", target)
    yield Phrase("Start the cluster on {nodes}:", nodes=target)
    yield Command("systemctl start corosync pacemaker", "changes", target)


def grant_ticket(data: ClusterData, ticket: str) -> Iterator[str]:
    """Yield the steps to grant a ticket to a site, with a warning: with the ticket on two sites, services would run twice."""
    yield Phrase("Check which tickets this site has:")
    yield SHOW_TICKETS
    is_granted = {row.name: row.is_granted for snapshot in data.snapshots for row in snapshot.tickets}
    if ticket and not is_granted.get(ticket):
        yield Phrase("If booth manages the tickets, grant it with booth, on a node of this site:")
        yield Command(f"booth grant {quote(ticket)}", "changes")
        if any(agent_type(row.agent) == "booth-site" for row in configured_resources(data)):
            return
        yield Phrase(
            "Without booth, make sure that no other site runs these resources. If one does, data will be destroyed. Only then grant the ticket by hand:"
        )
        yield Command(f"crm_ticket --ticket {quote(ticket)} --grant --force", "destroys")


def delete_attribute(data: ClusterData, node: str, name: str) -> Command:
    """Return the command that deletes a transient attribute of a node; before 1.1.13 it must run there."""
    node_option = f" --node {quote(node)}" if has_pacemaker(data, 1, 1, 13) else ""
    run_on = None if node_option else node
    return Command(f"attrd_updater --delete --name {quote(name)}{node_option}", "changes", run_on)


def remove_node_entry(_data: ClusterData, node_id: str | None = None) -> tuple[Command, ...]:
    """Return the commands that remove a node's CIB entry by id, leaving any other node of the same name intact."""
    value = node_id if node_id and node_id.isdecimal() else "ID"
    return tuple(
        Command(f"cibadmin --delete --scope {scope} --xml-text '<{element} id=\"{value}\"/>'", "changes")
        for scope, element in (("nodes", "node"), ("status", "node_state"))
    )


def show_links(data: ClusterData) -> Command:
    """Return the command that shows the state of the links between nodes."""
    return Command("cl_status listhblinks NODE") if is_heartbeat(data) else LINKS


def start_cluster(data: ClusterData) -> Command:
    """Return the command that starts the cluster on a node."""
    uses_heartbeat = is_pacemaker_1_0(data) or is_heartbeat(data)
    # Pacemaker's unit starts corosync, and its init script starts cman, but not corosync.
    services = "corosync pacemaker"
    if has_systemd(data) or data.cluster.stack == "cman":
        services = "pacemaker"
    if uses_heartbeat:
        return Command("service heartbeat start", "changes")
    return Command(f"systemctl start {services}", "changes")


def stop_cluster(data: ClusterData, node: str) -> Command:
    """Return the command that stops the cluster on a node, with all resources there."""
    uses_heartbeat = is_pacemaker_1_0(data) or is_heartbeat(data)
    text = "service heartbeat stop" if uses_heartbeat else "systemctl stop pacemaker corosync"
    return Command(text, "interrupts", node)


def lost_node_steps(data: ClusterData, node: str, reporter: str | None, *, fenced: bool = False) -> Iterator[str]:
    """Yield the steps to see from the node `reporter` whether a lost node answers, and what to do if not."""
    name = name_if_known(node)
    if name is None:
        yield Phrase("Check the host name of {node}:", node=node)
        yield cluster_daemons.CLUSTER_NODES
    else:
        yield Phrase("Check whether {node} responds:", node=name)
        other = reporter if reporter and reporter != name else Phrase("another node")
        yield networking.REACHABLE.fill(ip=name).on(other)
        if fenced:
            yield from _steps_to_rejoin(data, name)
        else:
            yield from _steps_to_stop_duplicates(data, name)
    yield Phrase(
        "If it does not respond, check its power and console (BMC or hypervisor), and start it. Its logs will be"
        " available once it is back up."
    )


def _steps_to_rejoin(data: ClusterData, node: str) -> Iterator[str]:
    """Yield what to do with a fenced node that answers."""
    yield Phrase("If it responds, it has rebooted. Start the cluster there once you know the cause:")
    yield start_cluster(data).on(node)


def _steps_to_stop_duplicates(data: ClusterData, node: str) -> Iterator[str]:
    """Yield the steps for a node that responds and may never have been down, so that resources may be running twice."""
    yield Phrase("If it responds, it was cut off or has rebooted. Check which resources it runs:")
    yield watch(data).on(node)
    yield Phrase(
        "If it is running resources that also run on other nodes, stop the cluster there immediately. This interrupts"
        " what runs there:"
    )
    yield stop_cluster(data, node)


def remove_stray_address(data: ClusterData, resource: str, ip: str, holders: list[NodeNetwork]) -> list[Command]:
    """Return the commands that remove an address from all nodes but the one on which the cluster runs it."""
    location = resource_location(data, resource)
    commands = []
    for network in holders:
        address = network.find_address(ip)
        if (
            address
            and address.prefix
            and location.running
            and network.node not in (*location.running, *location.possibly)
        ):
            nic = base_interface_name(address.interface)
            commands.append(
                networking.REMOVE_ADDRESS.fill(ip=ip, cidr_netmask=str(address.prefix), nic=nic).on(network.node)
            )
    return commands or [networking.REMOVE_ADDRESS.fill(ip=ip, cidr_netmask="PREFIX", nic="INTERFACE")]


def node_command(data: ClusterData, verb: str, node: str) -> tuple[Command, ...]:
    """Return the commands that change a node ("standby", "unstandby", "maintenance", ...), one for each shell."""
    # In pcs for Pacemaker up to 1.1.14, the standby of a node is under "pcs cluster".
    noun = "node"
    if verb.endswith("standby") and not has_pacemaker(data, 1, 1, 15):
        noun = "cluster"
    texts = {"crm": f"crm node {_CRM_VERBS.get(verb, verb)} {quote(node)}", "pcs": f"pcs {noun} {verb} {quote(node)}"}
    effect: Effect = "interrupts" if verb == "standby" else "changes"
    return tuple(Command(texts[shell], effect) for shell in shells(data))


def set_property(data: ClusterData, name: str, value: str) -> tuple[Command, ...]:
    """Return the commands that set a property of the cluster, one for each shell."""
    setting = quote(f"{name}={value}")
    return for_each_shell(data, f"crm configure property {setting}", f"pcs property set {setting}")


def require_quorum(data: ClusterData) -> Iterator[str]:
    """Yield the steps to have a partition without quorum stop its resources.

    With two nodes, none has a majority alone.  So corosync first needs the setting two_node, or a quorum device.
    Heartbeat and corosync 1 have neither.
    """
    stacks = (file.facts for file in data.facts if isinstance(file.facts, StackFacts))
    if len(known_nodes(data)) > _TWO_NODES or any(facts.two_node or facts.device_votes for facts in stacks):
        yield Phrase("Make a partition without quorum stop its resources:")
        yield from set_property(data, "no-quorum-policy", "stop")
    elif _has_votequorum(data):
        yield Phrase(
            "Set two_node: 1 in the quorum section of /etc/corosync/corosync.conf on both nodes, or add a quorum device, and"
            " restart corosync. This must then show the flag 2Node or Qdevice:"
        )
        yield QUORUM
        yield Phrase("After that, have the cluster stop resources when it loses quorum:")
        yield from set_property(data, "no-quorum-policy", "stop")


def _has_votequorum(data: ClusterData) -> bool:
    """Say whether corosync counts votes itself, as it does from version 2 on."""
    version = package_version(data, "corosync")
    is_legacy_stack = is_pacemaker_1_0(data) or is_heartbeat(data) or not has_pacemaker(data, 1, 1, 8)
    return not is_legacy_stack and (not version or version >= (2,))


def install_package(data: ClusterData, package: str, *, again: bool = False) -> tuple[Command, ...]:
    """Return the command that installs a package; one for each package manager if the distribution is not known."""
    commands = {"apt": repairs.INSTALL_DEB, "yum": repairs.INSTALL_YUM, "zypper": repairs.INSTALL_ZYPPER}
    if again:
        commands = {"apt": repairs.REINSTALL_DEB, "yum": repairs.REINSTALL_YUM, "zypper": repairs.REINSTALL_ZYPPER}
    manager = package_manager(data)
    return tuple(command.fill(package=package) for name, command in commands.items() if manager in (name, None))
