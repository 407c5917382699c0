"""Finds the rule in a node's firewall that blocks its pings or its connection to the quorum server."""

from collections.abc import Iterator, Sequence

from ha_report.diagnosis.advice import networking
from ha_report.incident.cluster_config.lookups import known_nodes, machine_facts, stack_facts
from ha_report.incident.incident import Incident
from ha_report.incident.model.node_system import OutgoingBlock
from ha_report.incident.nodes.node_network import ip_of, network_of
from ha_report.placement.reasons.reason import Reason
from ha_report.translation import Phrase

_QNETD_PORT = "5403"


def blocked_ping_reasons(incident: Incident, node: str | None, hosts: Sequence[str]) -> Iterator[Reason]:
    """Yield the first rule that blocks a node's pings to any of `hosts`."""
    for host in hosts:
        if rule := _blocking_rule(incident, node, host, "icmp"):
            yield _firewall_reason(rule, node, Phrase("pings to {host}", host=host))
            return


def blocked_quorum_server_reasons(incident: Incident) -> Iterator[Reason]:
    """Yield for each node the rule that keeps it from the qnetd server that corosync.conf names."""
    settings = {setting.name: setting.value for facts in stack_facts(incident) for setting in facts.settings}
    host, port = settings.get("quorum.device.net.host"), settings.get("quorum.device.net.port", _QNETD_PORT)
    if not host or not port.isdecimal():
        return
    for node in known_nodes(incident):
        if rule := _blocking_rule(incident, node, host, "tcp", int(port[:9])):
            yield _firewall_reason(rule, node, Phrase("connections to the quorum server {host}", host=host))


def _blocking_rule(
    incident: Incident, node: str | None, host: str, protocol: str, port: int = 0
) -> OutgoingBlock | None:
    for rule in (rule for owner, facts in machine_facts(incident) if owner == node for rule in facts.outgoing_blocks):
        has_port = rule.ports is None or any(port in ports for ports in rule.ports)
        if rule.protocol in (None, protocol) and has_port and _covers(rule, host):
            return rule
    return None


def _covers(rule: OutgoingBlock, host: str) -> bool:
    if rule.destination is None:
        return rule.protocol != "icmp" or ":" not in host  # IPv6 has an ICMP of its own
    address, _, prefix = rule.destination.partition("/")
    ip, network = ip_of(host), network_of(address, prefix or "32")
    return ip is not None and network is not None and ip in network


def _firewall_reason(rule: OutgoingBlock, node: str | None, traffic: str) -> Reason:
    words = {"node": node, "traffic": traffic, "rule": rule.text}
    text = Phrase('The firewall rule "{rule}" on {node} blocks {traffic}', **words)
    clause = Phrase("the firewall on {node} blocks {traffic}", **words)
    steps = (
        Phrase(
            "Allow {traffic} in the firewall, and in its saved rules. List the rules on each node:", traffic=traffic
        ),
        networking.IPTABLES_RULES if rule.text.startswith("-A ") else networking.NFTABLES_RULES,
    )
    return Reason("firewall", text, rule.source.line, node=node, file=rule.source.file, clause=clause, steps=steps)
