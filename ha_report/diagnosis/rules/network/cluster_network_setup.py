"""Finds settings that keep nodes from reaching each other: in corosync.conf, their addresses or their firewalls.

corosync logs nothing of these faults: it only receives no packets.  Source: corosync.conf(5).
"""

from collections.abc import Iterator, Mapping

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.firewall import Packet, filters_of, probe_firewall
from ha_report.cluster.nodes.node_network import NodeNetwork, base_interface_name, ip_of, last_networks
from ha_report.common.numerals import whole_number
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import fault_of_network
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.network.links_check import links_check
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.nodes.own_views import has_unjoined_view
from ha_report.knowledge.confidence import LIKELY
from ha_report.results.finding import Aspect, Finding, Part
from ha_report.results.step import Step, Steps

_DEFAULT_PORT = 5405
_DEFAULTS = {"mcastport": str(_DEFAULT_PORT), "knet_transport": "udp"}  # the others depend on the version


@rule("cluster-network-setup")
def cluster_network_setup(data: ClusterData) -> Iterator[Finding]:
    """Say why nodes cannot reach each other: corosync.conf differs, a node lacks its address, or a firewall blocks it.

    The rule applies only while a node is offline in the last status.
    """
    lacks_node = has_unjoined_view(data) or any(node.is_offline for node in data.nodes)
    if separated_nodes(data) is None and not lacks_node:
        return
    configured = {file.path for file in data.inputs if file.format == "corosync.conf"}
    files = {
        file.node: file.facts for file in data.facts if file.file in configured and isinstance(file.facts, StackFacts)
    }
    yield from _config_difference_findings(data, {node: facts for node, facts in files.items() if node})
    for network in last_networks(data):
        if (facts := files.get(network.node) or files.get(None)) is not None:
            yield from _unusable_address_findings(data, network, facts)
    for node in dict.fromkeys(owner for owner, machine in machine_facts(data) if machine.packet_filters):
        yield from _firewall_findings(data, node, files.get(node) or next(iter(files.values()), None))


def _finding(data: ClusterData, node: str | None, title: str, proof: list[Source], remedy: Steps) -> Finding:
    trouble = trouble_of_state(TroubleKind.LINK, node=node, context=fault_of_network(data, None))
    offer = state_cause(title, LIKELY)
    draft = Finding(
        severity="warning",
        parts=(Part(Aspect.MEANING, Phrase("This keeps corosync traffic from reaching the other nodes.")),),
        evidence=quotes(data, proof),
        steps=remedy,
        checks=(links_check(data),),
    )
    return decided_finding(data, trouble, draft, offer)


def _settings(facts: StackFacts) -> dict[str, tuple[str, Source]]:
    """Return the settings that must match on all nodes, with their lines. Node entries are keyed by name."""
    settings = {
        name: (value, facts.sources.get(name, facts.source))
        for name, value in (_DEFAULTS | facts.shared_settings).items()
    }
    for member in facts.nodes:
        words = list(member.addresses)
        if member.id:
            words.append(f"nodeid {member.id}")
        settings[f"node {member.name or member.id}"] = ", ".join(words), member.source
    return settings


def _config_difference_findings(data: ClusterData, files: Mapping[str, StackFacts]) -> Iterator[Finding]:
    """Report the first setting that is not the same on all nodes."""
    settings = {node: _settings(facts) for node, facts in sorted(files.items())}
    for name in dict.fromkeys(name for node_settings in settings.values() for name in node_settings):
        values = {
            node: node_settings.get(name, (Phrase("not set"), files[node].source))
            for node, node_settings in settings.items()
        }
        if len({value for value, _ in values.values()}) > 1:
            description = listed(
                Phrase("{value} on {node}", value=value, node=node) for node, (value, _) in values.items()
            )
            title = Phrase("corosync.conf differs between the nodes: {name} is {values}", name=name, values=description)
            remedy = Step(
                Phrase(
                    "Copy the correct corosync.conf to all nodes. Then restart the cluster where it changed. This"
                    " interrupts what runs there."
                )
            )
            yield _finding(data, None, title, [source for _, source in values.values()], (remedy,))
            return


def _unusable_address_findings(data: ClusterData, network: NodeNetwork, facts: StackFacts) -> Iterator[Finding]:
    """Yield findings for a node's addresses in corosync.conf that it lacks, or whose interface is down."""
    down = {base_interface_name(nic.name): nic for nic in network.interfaces if nic.up is False or nic.carrier is False}
    for member in facts.nodes:
        if member.name != network.node or not network.addresses:
            continue
        for address in filter(ip_of, member.addresses):
            assigned, words = network.find_address(address), {"node": network.node, "address": address}
            if assigned is None and network.is_whole:
                title = Phrase("{node} does not have the address {address}, which corosync.conf assigns to it", **words)
                sentence = Phrase(
                    "Give {node} the address {address}, or correct it in corosync.conf on all nodes.", **words
                )
                yield _finding(data, network.node, title, [member.source], (Step(sentence),))
            elif assigned and (nic := down.get(base_interface_name(assigned.interface))) is not None:
                title = Phrase("{nic} of {node}, with corosync's address {address}, is down", nic=nic.name, **words)
                sentence = Phrase(
                    "Bring {nic} up on {node}, and check its cable and switch port.", nic=nic.name, node=network.node
                )
                yield _finding(data, network.node, title, [nic.source, member.source], (Step(sentence),))


def _corosync_packets(node: str | None, facts: StackFacts | None) -> Iterator[Packet]:
    """Yield what a node receives from each other node, and sends to it. Only the port of the first link is known."""
    settings = _DEFAULTS | facts.shared_settings if facts else _DEFAULTS
    protocol, first_port = settings["knet_transport"], whole_number(settings["mcastport"]) or _DEFAULT_PORT
    addresses = {member.name or member.id: member.addresses for member in facts.nodes} if facts else {}
    own = dict(enumerate(addresses.pop(node, ())))
    peers: list[tuple[str | None, ...]] = list(addresses.values())
    for peer_addresses in peers or [(None,)]:
        for link, peer in enumerate(peer_addresses):
            port = None if link else first_port
            yield Packet("in", protocol, port, sender=peer, receiver=own.get(link), sender_port=port)
            yield Packet("out", protocol, port, sender=own.get(link), receiver=peer, sender_port=port)


def _firewall_findings(data: ClusterData, owner: str | None, facts: StackFacts | None) -> Iterator[Finding]:
    """Report a rule that stops corosync's packets, or else a firewall that has no rule to accept them.

    The latter lets in replies to the node's own packets, which can be enough.  So it is blamed only where nothing
    shows that the node has had contact with another.
    """
    answers = {packet: probe_firewall(data, owner, packet) for packet in _corosync_packets(owner, facts)}
    blocked = {packet: answer.blocked_by for packet, answer in answers.items() if answer.blocked_by}
    is_firewalld = any(each.is_firewalld for each in filters_of(data, owner))
    node = owner or Phrase("the node")
    if proof := sorted({rule.source for rule in blocked.values() if rule.conditions}):
        title = Phrase("A firewall rule on {node} blocks corosync traffic", node=node)
        step = Phrase(
            "Accept the other nodes ahead of that rule, or remove it, also in the saved rules. List all rules on {node}:",
            node=node,
        )
        listing = networking.FIREWALLD_ZONES if is_firewalld else networking.IPTABLES_RULES
        yield _finding(data, owner, title, proof, (Step.run(step, networking.NFTABLES_RULES, listing),))
    elif owner and facts and owner not in _nodes_with_contact(data):
        for packet, default in blocked.items():
            if packet.port and (packet.direction, packet.protocol) == ("in", "udp"):
                title = Phrase(
                    "The firewall of {node} does not open corosync's port {port}/udp", node=node, port=str(packet.port)
                )
                remedy = _steps_to_open_port(owner, packet.port, with_firewalld=is_firewalld)
                yield _finding(data, owner, title, [default.source], remedy)._replace(parts=())
                return


def _nodes_with_contact(data: ClusterData) -> set[str | None]:
    """Return the nodes that a log or a status shows in one membership with another."""
    groups = [{event.node, event.writer} for event in events_of(data, "node-state")]
    groups += [{node.name for node in status.nodes if node.state == "online"} for status in data.snapshots]
    return {node for group in groups if len(group) > 1 for node in group}


def _steps_to_open_port(node: str, port: int, *, with_firewalld: bool) -> Steps:
    if not with_firewalld:
        return (
            Step(
                Phrase(
                    "On {node}, accept port {port}/udp from the other nodes, also in the saved rules.",
                    port=str(port),
                    node=node,
                )
            ),
        )
    opening = "service=high-availability" if port == _DEFAULT_PORT else f"port={port}/udp"
    return (
        Step.run(
            Phrase(
                "Open port {port}/udp on {node}. Add --zone if corosync's interface is not in the default zone:",
                port=str(port),
                node=node,
            ),
            networking.OPEN_FIREWALLD.fill(opening=opening).on(node),
            networking.OPEN_FIREWALLD_PERMANENTLY.fill(opening=opening).on(node),
        ),
    )
