"""Addresses with the parameter nic on nodes that do not have that interface.

Sources: heartbeat/findif.sh of resource-agents 3.9.4 to 4.18, tools/findif.c before it.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import CLEAN_UP, cleanup, delete_parameter, journal, networking
from ha_report.diagnosis.build_finding import Conclusion, finding_from, related_failures
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import Attempt, may_be_findif
from ha_report.diagnosis.evidence.machines.lost_interfaces import attempts_without_nic, is_gone, start_without_nic
from ha_report.diagnosis.rule import Rule
from ha_report.incident.configuration_lookups import resource_of
from ha_report.incident.finding import Finding
from ha_report.incident.model import Source
from ha_report.incident.nodes.node_network import last_networks
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import failure_title
from ha_report.incident.operations.failures import failures as all_failures
from ha_report.incident.phrases import clock, listed
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def no_nic(incident: Incident) -> Iterator[Finding]:
    """Say that the parameter nic names an interface that the node does not have.

    The agent returns 6 (not configured), which is fatal for the whole cluster: nodes with the interface are not tried,
    either.
    """
    for failures in related_failures(incident, may_be_findif):
        attempts = attempts_without_nic(incident, failures)
        if attempts:
            yield _no_nic_finding(incident, attempts)


def _no_nic_finding(incident: Incident, attempts: list[Attempt]) -> Finding:
    failures = [attempt.failure for attempt in attempts]
    first = attempts[0]
    lost = [
        failure
        for failure in all_failures(incident)
        if is_gone(failure) and start_without_nic(incident, failure) in failures
    ]
    nic = first.missing_nic or first.nic or "nic"
    named = listed(failure.node or Phrase("the node") for failure in failures)
    sure = any(attempt.missing_nic for attempt in attempts) or bool(first.lacks_nic and first.findif_failed)
    interfaces = (
        [name for name, _ in first.network.in_segment(first.address)] if first.network and first.address else []
    )
    why = Conclusion(
        rule="ipaddr2-nic-missing",
        confidence="certain" if sure else "likely",
        title=failure_title(
            failures,
            Phrase.counted(
                "{nodes} has no interface {nic}, which is set as nic",
                "{nodes} have no interface {nic}, which is set as nic",
                len(failures),
                nodes=named,
                nic=nic,
            ),
        ),
        cause=Phrase.joined(
            [
                *_no_nic_cause(incident, first, nic, interfaces),
                *(
                    [
                        Phrase(
                            "The interface existed earlier. The address was lost with it at {time}.",
                            time=clock(lost[0].time_us),
                        )
                    ]
                    if lost
                    else []
                ),
            ]
        ),
        sources=tuple(_no_nic_sources(incident, first)),
        remedy=(
            *(_bring_back(incident, nic, lost[0]) if lost else ()),
            *_no_nic_remedy(incident, attempts, nic, interfaces),
        ),
        verify=(Phrase("On each node, this must show the interface as UP:"), networking.INTERFACE.given(nic=nic)),
        references=("findif.sh of resource-agents: an interface that does not exist is OCF_ERR_CONFIGURED (6)",),
    )
    return finding_from(incident, [*lost, *failures], why)


def _no_nic_cause(incident: Incident, attempt: Attempt, nic: str, interfaces: list[str]) -> Iterator[str]:
    node = attempt.failure.node or Phrase("The node")
    if attempt.network is not None and attempt.network.is_whole and attempt.network.names():
        yield Phrase("{node} has {names}.", node=node, names=listed(attempt.network.names()))
    if interfaces:
        yield Phrase(
            "Its interface in the network segment of {address} is {here}.",
            address=attempt.address,
            here=listed(interfaces),
        )
    having = [network.node for network in last_networks(incident) if nic in network.names()]
    others = [name for name in having if name != attempt.failure.node]
    if others:
        yield Phrase("{nic} exists on {others}.", nic=nic, others=listed(others))
    elif len(networks := last_networks(incident)) > 1 and all(network.is_whole for network in networks):
        yield Phrase("No node has {nic}.", nic=nic)


def _no_nic_sources(incident: Incident, attempt: Attempt) -> Iterator[Source]:
    resource = resource_of(incident, attempt.failure.resource)
    if resource is not None:
        yield resource.parameter_sources.get("nic", resource.source)
    if attempt.network is not None:
        yield from [interface.source for interface in attempt.network.interfaces if interface.name != "lo"][:3]


def _bring_back(incident: Incident, nic: str, lost: Failure) -> tuple[str, ...]:
    node = lost.node or Phrase("the node")
    return (
        Phrase("Restore {nic} on {node}, and check the log for what removed it:", nic=nic, node=node),
        networking.INTERFACES,
        journal(incident, lost.time_us, words=(nic,)),
    )


def _no_nic_remedy(incident: Incident, attempts: list[Attempt], nic: str, interfaces: list[str]) -> tuple[str, ...]:
    resource, nodes = attempts[0].failure.resource, dict.fromkeys(attempt.failure.node for attempt in attempts)
    lines: list[str] = [
        Phrase(
            "Give the interface the same name on every node, here {nic}{instead}, or omit nic, so that each node uses"
            " its own interface in that segment:",
            nic=nic,
            instead=Phrase(" instead of {interfaces}", interfaces=listed(interfaces)) if interfaces else "",
        )
    ]
    lines += [*delete_parameter(incident, resource, "nic"), CLEAN_UP]
    return (*lines, *(cleanup(incident, resource, node) for node in nodes))


RULES = (
    Rule(
        id="ipaddr2-nic-missing",
        find=no_nic,
        looks_at=(
            "a failed start of IPaddr2 with rc 6 (2 of IPaddr)",
            'the agent\'s messages "Invalid interface name [NIC]", "Device NIC does not exist", "NIC: unknown interface"',
            "the parameter nic, and the interfaces of all nodes",
        ),
        example='Nov 23 02:01:53  IPaddr2(r_ip)[169]:    ERROR: Invalid interface name [eth1]: Device "eth1" does not exist.',
    ),
)
