"""Finds the firewall or routing rule, on either node, that cuts a replica's IPv4 connection to its primary."""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.configuration import Address
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.firewall import Packet, probe_firewall
from ha_report.cluster.nodes.node_network import ip_of, network_at, network_of
from ha_report.cluster.nodes.routing_rules import RoutingRule, rejecting_rule
from ha_report.cluster.nodes.service_needs import ports_of
from ha_report.common.translation import Phrase
from ha_report.copies.model import ReplicationGap
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.triggers.wording import triggering_change_part
from ha_report.evidence.activities import changes_on_node
from ha_report.history.nodes.last_look import is_current, latest_lines
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Basis
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step

_MAX_WAYS = 20


def blocking_cause(data: ClusterData, gap: ReplicationGap) -> Cause | None:
    """Return the rule behind a gap that lasts, if every way that the replica may take is blocked."""
    requests = [*islice(_requests(data, gap), _MAX_WAYS + 1)]
    if not 0 < len(requests) <= _MAX_WAYS:
        return None
    causes = [next(_obstacles(data, gap, request), None) for request in requests]
    return causes[0] if all(causes) else None


def _requests(data: ClusterData, gap: ReplicationGap) -> Iterator[Packet]:
    """Yield a first packet for each port of the primary, and its address for replicas or else each that it has."""
    own, other = (network_at(data, node, None) for node in (gap.copy.node, gap.primary))
    if own is None or other is None:
        return
    configured = (parameters_of(data, gap.resource) or {}).get("master_ip")
    ports = sorted({row.port for row in ports_of(data, gap.primary, gap.resource) if row.protocol == "tcp"})
    for server in other.addresses:
        is_remote_ipv4 = ":" not in server.address and not server.address.startswith("127.")
        if is_remote_ipv4 and configured in (None, server.address):
            sender = next((each.address for each in own.addresses if _is_on_link(server.address, each)), None)
            yield from (Packet("out", "tcp", port, sender, server.address) for port in ports)


def _is_on_link(address: str, own: Address) -> bool:
    ip, network = ip_of(address), network_of(own.address, own.prefix or 32)
    return ip in network if ip and network else False


def _obstacles(data: ClusterData, gap: ReplicationGap, request: Packet) -> Iterator[Cause]:
    reply = Packet("out", "tcp", sender=request.receiver, receiver=request.sender, sender_port=request.port)
    for node, packet in ((gap.copy.node, request), (gap.primary, reply)):
        if routing := rejecting_rule(latest_lines(data, node, "ip_route_all.txt"), packet):
            yield _routing_cause(data, node, routing, str(request.port))
    for node, packet in ((gap.copy.node, request), (gap.primary, request._replace(direction="in"))):
        rule = probe_firewall(data, node, packet).blocked_by
        if rule and is_current(data, rule.source.file):
            words = {"node": node, "port": str(request.port), "replica": gap.copy.node, "primary": gap.primary}
            clause = Phrase("the firewall on {node} blocks port {port}", **words)
            sentence = Phrase(
                "Let {replica} reach port {port} of {primary} in the firewall of {node}, and in its saved rules.",
                **words,
            )
            yield _cause(clause, Step(sentence), _rule_part(data, rule.text, rule.source))


def _routing_cause(data: ClusterData, node: str, rule: RoutingRule, port: str) -> Cause:
    clause = Phrase("a routing rule on {node} blocks port {port}", node=node, port=port)
    additions = [change for change in changes_on_node(data, node) if _adds(change.command_text, rule)]
    changes = (triggering_change_part(data, change) for change in additions[-1:])
    return _cause(clause, _deletion_step(node, rule), _rule_part(data, rule.text, rule.source), *changes)


def _deletion_step(node: str, rule: RoutingRule) -> Step:
    if not rule.is_first:
        sentence = Phrase(
            'On {node}, delete the rule "{rule}", but keep the others with the priority {priority}.',
            node=node,
            rule=rule.text,
            priority=rule.priority,
        )
        return Step(sentence)
    deletion = networking.DELETE_ROUTING_RULE.fill(priority=rule.priority, kind=rule.action).on(node)
    return Step.run(Phrase("Delete the {action} rule on {node}:", action=rule.action, node=node), deletion)


def _adds(command: str, rule: RoutingRule) -> bool:
    words = {word.removesuffix("/32") for word in command.split()}
    return words.issuperset(("ip", "rule", "add", *rule.text.removeprefix("from all ").split()))


def _rule_part(data: ClusterData, text: str, source: Source) -> Part:
    sentence = Phrase('The rule "{rule}" stops the packets of the replication.', rule=text)
    return Part(Aspect.CAUSE, sentence, quotes(data, [source]))


def _cause(clause: str, step: Step, *parts: Part) -> Cause:
    return Cause(CauseKind.RULE, Basis.CONFIRMED, CERTAIN, clause, parts=parts, fix=(step,))
