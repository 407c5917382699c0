"""Repairs for nodes that cannot form a cluster, each with the restart that it needs.

corosync resolves the nodes' names and reads most of its settings only when it starts.  Source: corosync.conf(5).
"""

from collections.abc import Collection, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.nodes.membership_faults import (
    WrongName,
    corosync_confs,
    entries_for,
    has_address,
    loopbacks,
    wrong_names,
    wrong_names_on,
)
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import cluster_daemons, networking, repairs
from ha_report.diagnosis.advice.nodes import start_cluster, stop_cluster
from ha_report.knowledge.actions import Place
from ha_report.results.command import Command, Where
from ha_report.results.step import Step

_PLAIN = lazy_compile(r"[\w.:-]+")  # only its dots mean something to sed


def restart_cluster(data: ClusterData, nodes: Sequence[str], *between: Step) -> Iterator[Step]:
    """Yield the steps to stop the cluster on some nodes, and to start it again."""
    where: Where = nodes or Place.UNKNOWN
    names = listed(nodes) or None
    sentence = Phrase(
        "Stop the cluster on {nodes|that node}. This interrupts what runs there, so wait if that must not happen now:",
        nodes=names,
    )
    yield Step.run(sentence, stop_cluster(data, where))
    yield from between
    yield Step.run(Phrase("Start it again on {nodes|that node}:", nodes=names), start_cluster(data).on(where))


def correct_names(data: ClusterData, suspects: Sequence[str] = ()) -> Iterator[Step]:
    """Yield the steps that have corosync use the nodes' real addresses, on every node where it does not.

    The `suspects` stand for the writer of a line that names none.
    """
    wrong = [each for each in wrong_names(data) if _is_fault_of_file(data, each)]
    yield from _steps_to_edit_hosts(data, wrong)
    lost = {each.owner: each.entry.address for each in wrong_names(data) if each not in wrong}
    yield from (step_to_restore_address(node, address, "/etc/hosts") for node, address in lost.items())
    edited = {each.node for each in wrong}
    bound = [node for each in loopbacks(data) for node in ([each.node] if each.node or not suspects else suspects)]
    others = [node for node in dict.fromkeys(bound) if node not in edited]
    unexplained = [node for node in others if not (node and _resolves_rightly(data, node))]
    if unexplained:
        nodes = sorted(filter(None, unexplained))
        sentence = Phrase(
            "On {nodes|that node}, correct the node's own address in /etc/hosts or in corosync.conf. Its name must"
            " resolve to its address in the cluster's network:",
            nodes=listed(nodes) or None,
        )
        yield Step.by_hand(sentence, cluster_daemons.OWN_ADDRESS.on(nodes or Place.UNKNOWN))
    yield from restart_cluster(data, sorted(edited.union(lost, filter(None, others))))


def step_to_restore_address(node: str, address: str, file: str) -> Step:
    """Return the step for a node that lacks the address that a file assigns to it.  A restart must follow."""
    sentence = Phrase(
        "Give {node} the address {address}. Or correct it in {file} on all nodes, and take the next steps on each of"
        " them.",
        node=node,
        address=address,
        file=file,
    )
    return Step(sentence)


def _is_fault_of_file(data: ClusterData, fault: WrongName) -> bool:
    """Say whether a line must change.  If no node knows a better address, its owner may merely have lost this one."""
    return fault.is_loopback or _right_address(data, fault) is not None


def _resolves_rightly(data: ClusterData, node: str) -> bool:
    """Say whether a node's first address in corosync.conf is one that it has by now, so that only a restart is left."""
    conf = corosync_confs(data).get(node)
    own = next((row.addresses[0] for row in (conf.nodes if conf else ()) if row.name == node and row.addresses), None)
    if own is None:
        return False
    addresses = [entry.address for entry in entries_for(data, node, own)]
    ips = [ip for ip in map(ip_of, addresses or [own]) if ip]
    return bool(ips) and all(has_address(data, node, str(ip)) and not ip.is_loopback for ip in ips)


def _steps_to_edit_hosts(data: ClusterData, wrong: Sequence[WrongName]) -> Iterator[Step]:
    if not wrong:
        return
    edits = [(command, each.node) for each in wrong for command in _edits_of_hosts(data, each, wrong)]
    commands = [command.on([node for _, node in rows]) for command, rows in grouped(edits, lambda row: row[0]).items()]
    nodes = listed(dict.fromkeys(each.node for each in wrong))
    if all(each.is_loopback for each in wrong):
        sentence = Phrase("In /etc/hosts on {nodes}, take the node's name off the loopback address:", nodes=nodes)
    else:
        sentence = Phrase("In /etc/hosts on {nodes}, give each node its address in the cluster's network:", nodes=nodes)
    yield Step(sentence, tuple(commands))


def _edits_of_hosts(data: ClusterData, fault: WrongName, wrong: Collection[WrongName]) -> Iterator[Command]:
    """Yield the commands that remove a wrong entry, and add the right one unless the file has it."""
    address, name = fault.entry.address, fault.name
    if not (_PLAIN.fullmatch(address) and _PLAIN.fullmatch(name)):
        yield cluster_daemons.HOSTS_FILE
        return
    lines = "/^{}[[:space:]]/".format(address.replace(".", r"\."))
    names = (other for entry in system_of(data, fault.node).hosts if entry.address == address for other in entry.names)
    if all(other.partition(".")[0] == name.partition(".")[0] for other in names):
        yield networking.EDIT_HOSTS.fill(script=f"{lines}s/^/# /")
    else:
        word = name.replace(".", r"\.")
        yield networking.EDIT_HOSTS.fill(script=rf"{lines}s/[[:space:]]{word}\([[:space:]].*\)\{{0,1\}}$/\1/")
    removed = {each.entry for each in wrong}
    if all(entry in removed for entry in entries_for(data, fault.node, name)):
        right = _right_address(data, fault)
        yield repairs.ADD_NAME.fill(line=f"{right} {name}") if right else networking.ADD_HOST.fill(name=name)


def _right_address(data: ClusterData, fault: WrongName) -> str | None:
    """Return the address that the other nodes have for a name, if its node has that."""
    entries = (entry for node in corosync_confs(data) for entry in entries_for(data, node, fault.name))
    ips = {ip for entry in entries if (ip := ip_of(entry.address)) and not ip.is_loopback}
    held = [str(ip) for ip in ips if has_address(data, fault.owner, str(ip))]
    return held[0] if len(held) == 1 else None


def copy_corosync_conf(data: ClusterData, source: str, targets: Sequence[str]) -> Iterator[Step]:
    """Yield the steps that give some nodes the corosync.conf of another, with its key and the right addresses for its names."""
    conf = corosync_confs(data)[source]
    settings = conf.shared_settings
    uses_key = any(settings.get(name, "none") not in ("none", "off") for name in ("crypto_hash", "secauth"))
    names = ["corosync.conf", "authkey"] if uses_key else ["corosync.conf"]
    words = {"nodes": listed(targets), "files": listed(names), "source": source}
    copying = Step.run(
        Phrase("On {nodes}, copy {files} from {source}:", **words),
        *(networking.FETCH_COROSYNC_FILE.fill(file=f"{source}:/etc/corosync/{name}").on(targets) for name in names),
    )
    wrong = [each for node in targets for each in wrong_names_on(data, node, conf) if _is_fault_of_file(data, each)]
    changes = (copying, *_steps_to_edit_hosts(data, wrong), *_steps_to_set_cib_aside(data, targets))
    stop, *rest = restart_cluster(data, targets, *changes)
    if set(targets) <= data.stray_nodes.keys():
        yield stop
    else:
        yield Step.run(
            Phrase(
                "If the corosync.conf of {source} is the right one, stop the cluster on {nodes}. This interrupts what"
                " runs there:",
                **words,
            ),
            *stop.commands,
        )
    yield from rest


def add_nodes_to_conf(_data: ClusterData, source: str, targets: Sequence[str]) -> Iterator[Step]:
    """Yield the steps that tell a running cluster of further nodes, without stopping it."""
    words = {"nodes": listed(targets), "source": source}
    yield Step.run(
        Phrase("If {source} is meant to be a member, copy its corosync.conf to {nodes}:", **words),
        networking.FETCH_COROSYNC_FILE.fill(file=f"{source}:/etc/corosync/corosync.conf").on(targets),
    )
    yield Step.run(Phrase("Then have corosync read it on all members:"), cluster_daemons.RELOAD_COROSYNC.on(targets[0]))


def restart_stray_nodes(data: ClusterData) -> Iterator[Step]:
    """Yield the steps for nodes that have the right corosync.conf, but still run a cluster of their own."""
    nodes = list(data.stray_nodes)
    return restart_cluster(data, nodes, *_steps_to_set_cib_aside(data, nodes))


def _steps_to_set_cib_aside(data: ClusterData, nodes: Sequence[str]) -> Iterator[Step]:
    """When nodes meet, the CIB with the highest version replaces all others."""
    if strays := [node for node in nodes if node in data.stray_nodes]:
        sentence = Phrase(
            "Move the CIB of {nodes} to /var/tmp, or it may replace the cluster's configuration:", nodes=listed(strays)
        )
        yield Step.run(sentence, cluster_daemons.SET_CIB_ASIDE.on(strays))
