"""Duplicate addresses: on another host, on two nodes, or configured for two resources.

Sources: heartbeat/IPaddr2 of resource-agents (`run_arping`, `ip_stop`).
"""

import re
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, parameters_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import address_resources, duplicate_addresses
from ha_report.cluster.model.configuration import Address, ConfiguredResource
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.nodes.node_network import (
    base_interface_name,
    ip_of,
    last_networks,
)
from ha_report.cluster.nodes.own_addresses import owner_of_address
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, set_parameter, status_check
from ha_report.diagnosis.advice.own_addresses import own_address_clause, steps_to_leave_own_address
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.address_attempts import attempt_of
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import finding_from, related_failures
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.held_twice import held_twice_findings, one_holder_check
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.addresses.route_steps import has_worked
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.client_path.network import check_alone, holders_of
from ha_report.history.operations.address_failures import is_address, monitor_found_stopped, preceding_address_stop
from ha_report.history.operations.folded_failures import lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.results.claim import Basis, Claim, ClaimScope
from ha_report.results.command import Blank, Command
from ha_report.results.finding import Finding
from ha_report.results.step import Step, Steps

_COLLISION = lazy_compile(
    r"address collision (?P<address>\S+) \[DAD\]|IPv6 duplicate address|dadfailed|duplicate address"
)
# The agent checks only whether the address exists, and removes it on a stop, whichever resource added it.
_REFERENCE = "IPaddr2: an address that is up already is taken for its own, and ip_stop removes it whoever set it"


@rule("ipaddr2-duplicate-address")
def duplicate_address(data: ClusterData) -> Iterator[Finding]:
    """Say that an address is up on two nodes, that another host has it, or that two resources share it.

    Addresses that were up on both sides of a partition belong to the finding on the partition.
    """
    sharing = {resource.id for resources in duplicate_addresses(data).values() for resource in resources}
    for address, resources in duplicate_addresses(data).items():
        yield from _shared_address_findings(data, address, resources)
    for failures in related_failures(data, lambda failure: is_address(failure) and failure.operation == "start"):
        collided = [
            failure for failure in failures if _reports_collision(data, failure) and failure.resource not in sharing
        ]
        if collided:
            yield _collision_finding(data, collided)
    yield from held_twice_findings(data)


def _shared_address_findings(data: ClusterData, address: str, resources: list[ConfiguredResource]) -> Iterator[Finding]:
    """Yield findings for the failures that a shared address caused, or a warning if there are none yet."""
    names = {resource.id for resource in resources}
    groups = list(
        related_failures(data, lambda failure: failure.resource in names and _fits_shared_address(data, failure))
    )
    for related in groups:
        yield finding_from(data, related, _shared_address_conclusion(data, address, resources, related))
    latest = next(configurations(data), None)
    if not groups and latest is not None and names <= {resource.id for resource in latest.resources}:
        yield _shared_address_risk_finding(data, address, resources)


def _fits_shared_address(data: ClusterData, failure: Failure) -> bool:
    """Say whether a shared address can explain a failure: the other resource held the address, or removed it."""
    return monitor_found_stopped(failure) or (
        failure.operation == "start" and not failure.timed_out and _reports_collision(data, failure)
    )


def _shared_address_conclusion(
    data: ClusterData, address: str, resources: list[ConfiguredResource], failures: list[Failure]
) -> Cause:
    """Return the conclusion; it is certain if the log has the stop of the other resource just before."""
    names = {resource.id for resource in resources}
    stops = [stop for failure in failures if (stop := preceding_address_stop(data, failure)) and stop.resource in names]
    others = listed(resource.id for resource in resources if resource.id != failures[0].resource)
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.CONFIRMED if stops else Basis.STATED,
        confidence=CERTAIN if stops else LIKELY,
        clause=Phrase("{others} is configured with the same address {address}", others=others, address=address),
        details=Phrase.joined([*(_removal_sentence(stop, address) for stop in stops[:1]), _SHARED_ADDRESS]),
        evidence=quotes(data, (*stops, *_ip_sources(resources), *(row.source for _, row in holders_of(data, address)))),
        fix=tuple(_change_address_steps(data, resources)),
        verify=(*one_holder_check(address), status_check(data)),
        references=(_REFERENCE,),
    )


_SHARED_ADDRESS = Phrase(
    "The cluster treats them as two separate resources and may run them on two nodes. On the same node, each mistakes"
    " the other's address for its own and removes it when it stops."
)


def _removal_sentence(stop: Event, address: str) -> Phrase:
    return Phrase(
        "When the cluster stopped {other} on {node}, {address} was removed with it.",
        other=stop.resource,
        node=stop.node,
        address=address,
    )


def _ip_sources(resources: list[ConfiguredResource]) -> list[Source]:
    return [resource.parameter_sources["ip"] for resource in resources]


def _change_address_steps(data: ClusterData, resources: list[ConfiguredResource]) -> Steps:
    """Return the steps to give the resources different addresses. It is not known which one is wrong."""
    last = resources[-1].id
    return (
        Step.run(
            Phrase(
                "Give {resources} different addresses, or delete one that was added by mistake:",
                resources=listed(resource.id for resource in resources),
            ),
            *set_parameter(data, last, "ip", Blank("ADDRESS")),
        ),
    )


def _shared_address_risk_finding(data: ClusterData, address: str, resources: list[ConfiguredResource]) -> Finding:
    """Return the finding about a shared address without a failure; it is an error if two nodes have the address now."""
    check = check_alone(data, resources[0].id, address)
    is_up_twice, nodes = check.is_fault, listed(check.nodes)
    held = Phrase("{address} is up on {nodes} at once.", address=address, nodes=nodes) if is_up_twice else ""
    trouble = trouble_of_state(resource=resources[0].id)
    offer = state_cause(
        Phrase(
            "{resources} are configured with the same address {address}",
            resources=listed(resource.id for resource in resources),
            address=address,
        ),
        CERTAIN,
        Phrase.joined([held, _SHARED_ADDRESS]),
    )
    draft = Finding(
        severity="error" if is_up_twice else "warning",
        evidence=quotes(data, [*_ip_sources(resources), *check.sources]),
        steps=_change_address_steps(data, resources),
        checks=one_holder_check(address),
        references=(_REFERENCE,),
        claim=Claim(scope=ClaimScope(setting="ip")),
    )
    return decided_finding(data, trouble, draft, offer)


def _collision_reports(data: ClusterData, failure: Failure) -> list[re.Match[str]]:
    messages = (failure.reason, *map(agent_message, lines_of_agent(data, failure)))
    return [match for message in messages if (match := _COLLISION.search(message))]


def _reports_collision(data: ClusterData, failure: Failure) -> bool:
    return bool(_collision_reports(data, failure))


def _commands_to_find_holder(data: ClusterData, failure: Failure, address: str | None) -> tuple[Command, ...]:
    """Return the commands that show the MAC address of the host that answers."""
    if address is None or ":" in address:  # IPv6 has no ARP; a ping fills the neighbour table for both versions
        return networking.REACHABLE.fill(ip=address), networking.NEIGHBOUR.fill(ip=address)
    node_networks = (network for network in last_networks(data) if network.node == failure.node)
    names = {base_interface_name(name) for network in node_networks for name, _ in network.in_segment(address)}
    in_segment = names.pop() if len(names) == 1 else Blank("INTERFACE")
    nic = base_interface_name((parameters_of(data, failure.resource) or {}).get("nic", "")) or in_segment
    return (networking.OTHER_HOLDER.fill(nic=nic, ip=address),)


def _collision_finding(data: ClusterData, failures: list[Failure]) -> Finding:
    first = failures[0]
    configured = (ip for resource, ip in address_resources(data) if resource.id == first.resource)
    reported = (match["address"] for match in _collision_reports(data, first) if ip_of(match["address"] or ""))
    address = next(configured, None) or next(reported, None)
    if address and (owner := owner_of_address(data, address)):
        return finding_from(data, failures, _own_address_cause(data, first.resource, address, *owner))
    fix = Step.by_hand(
        Phrase("Find the other host by its MAC address, and remove the IP address there:"),
        *_commands_to_find_holder(data, first, address),
    )
    attempt = attempt_of(data, first)
    if attempt.address and not has_worked(data, attempt):  # a log alone does not show that it is new
        sentence = Phrase("If the address belongs to that host, give {resource} a free one:", resource=first.resource)
        fix = Step.run(sentence, *set_parameter(data, first.resource, "ip", Blank("ADDRESS"))).or_else(fix)
    conclusion = Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=CERTAIN,
        clause=Phrase("another host answers for {address}", address=address or Phrase("its address")),
        details=Phrase(
            "The agent probes the network before it adds an address, and another host answered. That host is either an"
            " unrelated machine or a cluster node that could not stop the resource."
        ),
        fix=(fix,),
        references=("IPaddr2: run_arping; duplicate address detection of IPv6",),
    )
    return finding_from(data, failures, conclusion)


def _own_address_cause(data: ClusterData, resource: str, address: str, owner: str, held: Address) -> Cause:
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=own_address_clause(resource, address, owner),
        details=Phrase("The agent probes the network before it adds an address, and got an answer."),
        evidence=quotes(data, [held.source]),
        fix=steps_to_leave_own_address(data, resource, address, owner),
    )
