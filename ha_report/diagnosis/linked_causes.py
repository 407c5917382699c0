"""Adds to a finding what others know: why its node is down or the nodes are apart, and what follows from that.

The gravest finding comes first, and is often all that people read.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from ha_report.diagnosis.evidence.inactive_cluster import needs_quorum
from ha_report.diagnosis.evidence.network_cards import pasted_card_fault
from ha_report.diagnosis.evidence.offline_nodes import no_reason
from ha_report.diagnosis.evidence.pasted_lines import is_excerpt
from ha_report.diagnosis.evidence.start_refused import RULE as START_REFUSED
from ha_report.diagnosis.impact import names_in
from ha_report.diagnosis.rules.cluster_network_setup import RULE as NETWORK_SETUP
from ha_report.incident.event_lookups import events_of, quotes
from ha_report.incident.fencing import fencings
from ha_report.incident.history.last_state import is_node_up
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident

_OF_NETWORK = ("split-brain", "network-link-lost", "node-lost")
_OF_ABSENT_NODES = (*_OF_NETWORK, START_REFUSED)
_WHY_ABSENT = ("daemon-unanswering", "daemon-error", "daemon-died", "disk-full", "fenced-alive", "sbd-slot-not-clear")
_WHY_APART = ("corosync-loopback", "corosync-crypto-differs", "corosync-foreign-address", "heartbeat-keys-differ")
_WITHOUT_CAUSE = ("unexplained", "operation-timeout")
_QUOTED = 2  # lines of the cause


def with_linked_cause(incident: Incident, findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings, which are in order, with the cause of the first one added to it."""
    if not findings:
        return []
    first, others = findings[0], findings[1:]
    cause = _cause_of(incident, first, others)
    first = _with_cause(first, cause) if cause else _with_card_fault(incident, first)
    return [_with_lost_quorum(incident, _with_planned_fencing(incident, first)), *others]


def _with_card_fault(incident: Incident, first: Finding) -> Finding:
    """Return a finding on lost nodes or lost quorum with the fault of a network card in a few pasted lines."""
    is_of_network = first.rule in _OF_NETWORK or (first.rule == START_REFUSED and needs_quorum(incident))
    card = pasted_card_fault(incident) if is_of_network else None
    if card is None or card.lines[0] in first.evidence:
        return first
    sentence = Phrase(
        "The kernel of {node|the node} reports a likely cause: {fault}.", node=card.node, fault=card.fault
    )
    return first._replace(
        cause=Phrase.joined([first.cause, sentence]),
        evidence=(*first.evidence, *card.lines),
        remedy=(*first.remedy, *card.remedy),
    )


def _with_planned_fencing(incident: Incident, first: Finding) -> Finding:
    """Return a finding on lost links with the nodes that were to be fenced, if a few pasted lines end before the result."""
    if first.rule != "network-link-lost" or fencings(incident) or not is_excerpt(incident):
        return first
    planned = {(event.writer, event.node): event for event in events_of(incident, "fencing-scheduled") if event.node}
    sentences = [
        Phrase("{writer|The cluster} decided to fence {node}.", writer=writer, node=node) for writer, node in planned
    ]
    if any((node, writer) in planned for writer, node in planned if node != writer):
        sentences.append(Phrase("This is a fence race: without a delay on one side, both nodes can be switched off."))
    if not sentences:
        return first
    return first._replace(
        cause=Phrase.joined([first.cause, *sentences]), evidence=(*first.evidence, *quotes(incident, planned.values()))
    )


def _with_lost_quorum(incident: Incident, first: Finding) -> Finding:
    """Return a finding on absent nodes with the worst consequence, if it does not have it yet."""
    if first.rule not in _OF_NETWORK or "quorum" in first.title + first.cause or not needs_quorum(incident):
        return first
    sentence = Phrase("Quorum is lost, too. Without it, nodes by default run no resources.")
    return first._replace(cause=Phrase.joined([first.cause, sentence]))


def _with_cause(first: Finding, cause: Finding) -> Finding:
    """Return a finding with its cause; one that knows no reason of its own takes the remedy of the cause, too."""
    first = first._replace(evidence=(*first.evidence, *cause.evidence[:_QUOTED]))
    sentence = Phrase("Most likely cause: {why}.", why=cause.title)
    if first.node is None or first.cause != no_reason(first.node):
        return first._replace(cause=Phrase.joined([first.cause, sentence]))
    return first._replace(confidence="likely", cause=Phrase.joined([sentence, cause.cause]), remedy=cause.remedy)


def _cause_of(incident: Incident, first: Finding, others: Sequence[Finding]) -> Finding | None:
    if first.rule not in _OF_ABSENT_NODES:
        return _error_on_resource(first, others)
    names = names_in(first)
    absent = {
        node.name for node in incident.nodes if node.name in names and is_node_up(incident, node.name) is not True
    }
    is_apart = first.rule in ("split-brain", "network-link-lost")
    for other in others:
        if (other.rule == NETWORK_SETUP and (absent or is_apart)) or (is_apart and other.symptom in _WHY_APART):
            return other
        if other.rule in _WHY_ABSENT and other.severity == "error" and other.node in absent:
            return other
    return None


def _error_on_resource(first: Finding, others: Sequence[Finding]) -> Finding | None:
    """Return for a failure without a known cause the error of a daemon on its node that names its resource."""
    if first.rule not in _WITHOUT_CAUSE or first.symptom or first.resource is None:
        return None
    errors = (other for other in others if other.rule == "daemon-error" and other.node in (first.node, first.resource))
    return next((other for other in errors if first.resource in names_in(other)), None)
