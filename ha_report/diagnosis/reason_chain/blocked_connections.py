"""Finds the rule in a node's firewall that blocks its pings or its connection to the quorum server."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes, stack_facts
from ha_report.cluster.model.firewall import FirewallRule
from ha_report.cluster.nodes.firewall import Packet, probe_firewall, rule_against_connection
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.knowledge.actions import Place
from ha_report.placement.reasons.reason import Reason
from ha_report.results.step import Step

_QNETD_PORT = "5403"


def blocked_ping_reasons(data: ClusterData, node: str | None, hosts: Sequence[str]) -> Iterator[Reason]:
    """Yield the first rule that blocks a node's pings to any of `hosts`."""
    for host in hosts:
        protocol = "icmpv6" if ":" in host else "icmp"
        ping = Packet("out", protocol, receiver=host)
        if rule := probe_firewall(data, node, ping).blocked_by:
            yield _firewall_reason(rule, node, Phrase("pings to {host}", host=host))
            return


def blocked_quorum_server_reasons(data: ClusterData) -> Iterator[Reason]:
    """Yield for each node the rule that keeps it from the qnetd server that corosync.conf names."""
    settings = {setting.name: setting.value for facts in stack_facts(data) for setting in facts.settings}
    host, port = settings.get("quorum.device.net.host"), settings.get("quorum.device.net.port", _QNETD_PORT)
    if not host or not port.isdecimal():
        return
    for node in known_nodes(data):
        if rule := rule_against_connection(data, node, host, int(port[:9])):
            yield _firewall_reason(rule, node, Phrase("connections to the quorum server {host}", host=host))


def _firewall_reason(rule: FirewallRule, node: str | None, traffic: str) -> Reason:
    words = {"node": node, "traffic": traffic, "rule": rule.text}
    text = Phrase('The firewall rule "{rule}" on {node} blocks {traffic}', **words)
    clause = Phrase("the firewall on {node} blocks {traffic}", **words)
    list_rules = networking.IPTABLES_RULES if rule.text.startswith(("-", ":")) else networking.NFTABLES_RULES
    step = Step.by_hand(
        Phrase(
            "Allow {traffic} in the firewall, and in its saved rules. List the rules on each node:", traffic=traffic
        ),
        list_rules.on(Place.EACH_NODE),
    )
    return Reason("firewall", text, rule.source.line, node=node, file=rule.source.file, clause=clause, steps=(step,))
