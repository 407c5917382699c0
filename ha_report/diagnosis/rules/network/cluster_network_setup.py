"""Reports settings that keep nodes from reaching each other: in corosync.conf, their addresses or their firewalls."""

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_window
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.membership_faults import (
    DEFAULT_PORT,
    BlockedPacket,
    WrongName,
    blocked_packets,
    corosync_confs,
    loopbacks,
    pasted_conf,
    shows_own_address,
    wrong_names,
)
from ha_report.cluster.nodes.node_network import NodeNetwork, base_interface_name, ip_of, last_networks
from ha_report.common.phrases import listed
from ha_report.common.time_bounds import is_later
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, networking
from ha_report.diagnosis.advice.membership import (
    add_nodes_to_conf,
    copy_corosync_conf,
    correct_names,
    restart_cluster,
    restart_stray_nodes,
    step_to_restore_address,
)
from ha_report.diagnosis.advice.open_port import Opening, step_to_admit_nodes
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import fault_of_network, fault_of_node
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.network.corosync_differences import differences, only_adds_nodes, source_and_targets
from ha_report.diagnosis.rules.network.links_check import links_check
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.node_views import View, last_views, nodes_with_contact
from ha_report.history.nodes.own_views import has_unjoined_view
from ha_report.history.nodes.partitions import partitions
from ha_report.history.transcripts import earlier_snapshots
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps

_NO_TRAFFIC = Phrase("This keeps corosync traffic from reaching the other nodes.")


class _MisplacedAddress(NamedTuple):
    owner: str  # by corosync.conf
    holder: str
    address: str
    link: int
    source: Source


@rule("cluster-network-setup")
def cluster_network_setup(data: ClusterData) -> Iterator[Finding]:
    """Say why nodes cannot reach each other: corosync.conf differs, a node lacks its address, or a firewall blocks it.

    The rule applies only while a node is offline in the last status.
    """
    yield from setup_findings(data)


@per_window
def setup_findings(data: ClusterData) -> list[Finding]:
    """Return the findings of the rule.  The first has the steps of all, as an outage is linked to only one cause."""
    own_views = (view.snapshot.nodes for view in last_views(data) if not _has_joined_since(data, view))
    lacks_node = any(node.is_offline for nodes in (data.nodes, *own_views) for node in nodes)
    if not (lacks_node or has_unjoined_view(data) or separated_nodes(data)):
        return []
    confs = corosync_confs(data)
    findings = [*_conf_findings(data), *_name_findings(data)]
    swaps = list(_swapped_addresses(data))
    findings += (_swap_finding(data, *swap) for swap in swaps)
    swapped = {each.address for swap in swaps for each in swap}
    for network in last_networks(data):
        if (conf := confs.get(network.node) or confs.get(None)) is not None:
            findings += _unusable_address_findings(data, network, conf, swapped)
    findings += _firewall_findings(data)
    if findings:
        findings[0] = findings[0]._replace(steps=tuple(step for each in findings for step in each.steps))
    return findings


def _has_joined_since(data: ClusterData, view: View) -> bool:
    """Return whether the later status of another node shows a node online, which outdates that node's own."""
    if (seen_us := view.snapshot.time_us) is None:
        return False
    later = (other.snapshot for other in last_views(data) if is_later(other.snapshot.time_us, seen_us))
    return any(node.name == view.node and node.is_active for snapshot in later for node in snapshot.nodes)


def _finding(
    data: ClusterData,
    node: str | None,
    title: str,
    proof: Sequence[Source],
    remedy: Steps,
    meaning: str = _NO_TRAFFIC,
    confidence: Confidence = LIKELY,
) -> Finding:
    context = fault_of_network(data, None) or (fault_of_node(data, node, None) if data.stray_nodes else ())
    trouble = trouble_of_state(TroubleKind.LINK, node=node, context=context)
    draft = Finding(
        severity="error" if confidence == CERTAIN else "warning",
        wording=FindingWording(parts=(Part(Aspect.MEANING, meaning),) if meaning else ()),
        evidence=quotes(data, proof),
        steps=remedy,
        checks=(links_check(data),),
    )
    return decided_finding(data, trouble, draft, state_cause(title, confidence))


def _conf_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the first setting that is not the same on all nodes, or else a file that corosync has not read."""
    strays = list(data.stray_nodes)
    own_cluster = Phrase.counted(
        "{nodes} runs a cluster of its own, in which it has quorum alone.",
        "{nodes} each run a cluster of their own, in which they have quorum alone.",
        len(strays),
        nodes=listed(strays),
    )
    if found := differences(data):
        first = found[0]
        title = Phrase(
            "corosync.conf differs between the nodes: {name} is {values}", name=first.name, values=first.description
        )
        source, targets = source_and_targets(data)
        repair = add_nodes_to_conf if only_adds_nodes(data, source, targets) else copy_corosync_conf
        remedy = tuple(repair(data, source, targets))
        if strays:
            yield _finding(data, strays[0], title, first.sources, remedy, own_cluster, CERTAIN)
        else:
            yield _finding(data, None, title, first.sources, remedy)
    elif strays and corosync_confs(data).keys() >= set(strays):
        title = Phrase("corosync on {nodes} still runs with an earlier corosync.conf", nodes=listed(strays))
        proof = [corosync_confs(data)[node].source for node in strays]
        yield _finding(data, strays[0], title, proof, tuple(restart_stray_nodes(data)), own_cluster, CERTAIN)


def _name_findings(data: ClusterData) -> Iterator[Finding]:
    """Report a loopback address that no other finding does, or else a name with an address that its node lacks."""
    if bound := loopbacks(data):
        is_told = separated_nodes(data) is not None and not partitions(data)
        if not (is_told or any(each.symptom.id == "corosync-loopback" for each in daemon_problems(data))):
            node, address, _ = bound[0]
            title = Phrase(
                "corosync on {node|a node} uses the loopback address {address}", node=node, address=str(address)
            )
            proof = [*(each.source for each in bound), *(each.entry.source for each in wrong_names(data))]
            yield _finding(data, node, title, proof, tuple(correct_names(data)), confidence=CERTAIN)
    elif local := _suspect_loopback_names(data):
        yield _loopback_name_finding(data, local)
    elif stale := [each for each in wrong_names(data) if not each.is_loopback]:
        node, name, owner, entry = stale[0]
        title = Phrase(
            "/etc/hosts on {node} maps {name} to {address}, which {owner} does not have",
            node=node,
            name=name,
            address=entry.address,
            owner=owner,
        )
        yield _finding(data, node, title, [each.entry.source for each in stale], tuple(correct_names(data)))


def _loopback_name_finding(data: ClusterData, wrong: Sequence[WrongName]) -> Finding:
    """Return the finding on pasted loopback entries.  Without corosync.conf, only a node that cannot join makes them likely."""
    node, name, _, entry = wrong[0]
    words = {"node": node, "name": name, "address": entry.address}
    title = Phrase("/etc/hosts on {node} maps {name} to the loopback address {address}", **words)
    meaning = Phrase("If corosync uses this name, it listens where no other node can reach it.")
    proof = [each.entry.source for each in wrong]
    if corosync_confs(data) or pasted_conf(data) or has_unjoined_view(data):
        return _finding(data, node, title, proof, tuple(correct_names(data)), meaning)._replace(severity="error")
    steps = (
        Step.search(Phrase("Check which address corosync uses on {node}:", node=node), LINKS.on(node)),
        Step(
            Phrase(
                "If it is {address}, take {name} off that line of /etc/hosts, and restart the cluster there.", **words
            )
        ),
    )
    return _finding(data, node, title, proof, steps, meaning, POSSIBLE)


def _suspect_loopback_names(data: ClusterData) -> list[WrongName]:
    """Return the pasted loopback entries, unless the files show the address that corosync uses, or that the nodes had met."""
    statuses = (*earlier_snapshots(data), *data.snapshots)
    have_met = departures(data) or any(sum(node.is_active for node in status.nodes) > 1 for status in statuses)
    if have_met or shows_own_address(data):
        return []
    return [each for each in wrong_names(data) if each.is_loopback and each.entry.source.file not in data.collected]


def _misplaced_addresses(data: ClusterData) -> Iterator[_MisplacedAddress]:
    """Yield the addresses that a node's corosync.conf assigns to it, but that another node has instead."""
    confs, networks = corosync_confs(data), last_networks(data)
    for network in networks:
        conf = confs.get(network.node) or confs.get(None)
        if conf is None or not network.is_whole:
            continue
        for member in (member for member in conf.nodes if member.name == network.node):
            for link, address in enumerate(member.addresses):
                if ip_of(address) and network.find_address(address) is None:
                    holders = (str(other.node) for other in networks if other.node and other.find_address(address))
                    yield from (
                        _MisplacedAddress(str(member.name), each, address, link, member.source) for each in holders
                    )


def _swapped_addresses(data: ClusterData) -> Iterator[tuple[_MisplacedAddress, _MisplacedAddress]]:
    """Yield the pairs of addresses of one link that two nodes have exchanged."""
    misplaced = {(each.owner, each.holder, each.link): each for each in _misplaced_addresses(data)}
    for (owner, holder, link), one in misplaced.items():
        other = misplaced.get((holder, owner, link))
        if other and owner < holder:
            yield one, other


def _swap_finding(data: ClusterData, one: _MisplacedAddress, other: _MisplacedAddress) -> Finding:
    words = {"node": one.owner, "address": one.address, "peer": other.owner, "other": other.address}
    title = Phrase("{node} and {peer} have each other's addresses", **words)
    meaning = Phrase("corosync.conf assigns {address} to {node}, and {other} to {peer}.", **words)
    swap = Phrase(
        "Take both addresses off the nodes. Then give {node} the address {address}, and {peer} the address {other}.",
        **words,
    )
    steps = tuple(restart_cluster(data, [one.owner, other.owner], Step(swap)))
    return _finding(data, one.owner, title, [one.source, other.source], steps, Phrase.joined([meaning, _NO_TRAFFIC]))


def _unusable_address_findings(
    data: ClusterData, network: NodeNetwork, conf: StackFacts, swapped: Collection[str]
) -> Iterator[Finding]:
    """Yield findings for a node's addresses in corosync.conf that it lacks, or whose interface is down."""
    down = {base_interface_name(nic.name): nic for nic in network.interfaces if nic.up is False or nic.carrier is False}
    node = network.node
    for member in conf.nodes:
        if member.name != node or not network.addresses:
            continue
        for address in filter(ip_of, member.addresses):
            assigned, words = network.find_address(address), {"node": node, "address": address}
            if assigned is None and network.is_whole and address not in swapped:
                title = Phrase("{node} does not have the address {address}, which corosync.conf assigns to it", **words)
                step = step_to_restore_address(node, address, "corosync.conf")
                yield _finding(data, node, title, [member.source], (step, *restart_cluster(data, [node])))
            elif assigned and (nic := down.get(name := base_interface_name(assigned.interface))) is not None:
                title = Phrase("{nic} of {node}, with corosync's address {address}, is down", nic=nic.name, **words)
                step = Step(Phrase("Check the cable and the switch port of {nic} on {node}.", nic=name, node=node))
                if nic.up is False:
                    sentence = Phrase("Bring {nic} up on {node}:", nic=name, node=node)
                    step = Step.run(sentence, networking.SET_UP.fill(nic=name).on(node))
                yield _finding(data, node, title, [nic.source, member.source], (step,))


def _firewall_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the rules that stop corosync's packets, and the firewalls that have no rule to accept them.

    The latter may let in replies to the node's own packets, which can be enough.  So such a firewall is blamed only
    where nothing shows that the node has had contact with another.
    """
    closed: dict[str, list[BlockedPacket]] = {}
    for node in dict.fromkeys(owner for owner, machine in machine_facts(data) if machine.packet_filters):
        blocked = blocked_packets(data, node)
        if by_rules := [each for each in blocked if each.rule.conditions]:
            title = Phrase("A firewall rule on {node|the node} blocks corosync traffic", node=node)
            proof = sorted({each.rule.source for each in by_rules})
            yield _finding(data, node, title, proof, (_step_against_rule(data, node, by_rules),))
        elif node and corosync_confs(data) and node not in data.stray_nodes:
            is_new = node not in nodes_with_contact(data)
            if own := [each for each in blocked if each.packet.port and (is_new or each.stops_replies)]:
                closed[node] = own
    if closed:
        packet = next(iter(closed.values()))[0].packet
        title = Phrase.counted(
            "The firewall of {nodes} does not open corosync's port {port}",
            "The firewalls of {nodes} do not open corosync's port {port}",
            len(closed),
            nodes=listed(closed),
            port=f"{packet.port}/{packet.protocol}",
        )
        remedy = tuple(_step_to_admit_peers(data, node, blocked) for node, blocked in closed.items())
        proof = [blocked[0].rule.source for blocked in closed.values()]
        yield _finding(data, next(iter(closed)), title, proof, remedy, meaning="")


def _step_against_rule(data: ClusterData, node: str | None, blocked: Sequence[BlockedPacket]) -> Step:
    if node and (step := _step_to_admit_peers(data, node, blocked)).commands:
        return step
    sentence = Phrase(
        "Accept the other nodes ahead of that rule, or remove it, also in the saved rules. List all rules on"
        " {node|the node}:",
        node=node,
    )
    return Step.by_hand(sentence, networking.NFTABLES_RULES, networking.IPTABLES_RULES)


def _step_to_admit_peers(data: ClusterData, node: str, blocked: Sequence[BlockedPacket]) -> Step:
    """Open the first link's port in each direction in which it is closed: to the peers, if their addresses are known."""
    packets = (each.packet for each in blocked if each.packet.port)
    openings = []
    for direction, alike in grouped(packets, lambda packet: packet.direction).items():
        hosts = [ip_of(packet.sender if direction == "in" else packet.receiver) for packet in alike]
        service = "high-availability" if (alike[0].protocol, alike[0].port) == ("udp", DEFAULT_PORT) else None
        openings.append(Opening(alike[0], tuple(map(str, hosts)) if all(hosts) else (), service))
    return step_to_admit_nodes(data, node, openings)
