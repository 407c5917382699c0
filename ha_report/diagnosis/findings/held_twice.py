"""Reports an address that is up on several nodes, with the steps that leave it to the right one."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.ip_addresses import address_resources, duplicate_addresses
from ha_report.cluster.model.client_path import Check
from ha_report.cluster.model.configuration import Address, ConfiguredResource
from ha_report.cluster.nodes.node_network import (
    NodeNetwork,
    base_interface_name,
)
from ha_report.cluster.nodes.own_addresses import owner_of_address
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import locate, networking
from ha_report.diagnosis.advice.nodes import remove_stray_address
from ha_report.diagnosis.advice.own_addresses import own_address_clause, steps_to_leave_own_address
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.causes.triggers.of_client_paths import adding_command
from ha_report.diagnosis.causes.triggers.wording import triggering_change_part
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.evidence.peoples_commands import commands_before
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.client_path.network import check_alone, holders_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.results.claim import Basis, Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.step import Step, Steps


def held_twice_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each address that several nodes have, although only one resource is configured with it."""
    shared: set[str] = set()
    for resources in duplicate_addresses(data).values():
        shared.update(resource.id for resource in resources)
    for resource, address in address_resources(data):
        if resource.id in shared:
            continue
        check = check_alone(data, resource.id, address)
        if not check.is_fault:
            continue
        owner = owner_of_address(data, address)
        if owner:
            yield _own_address_finding(data, resource, address, check, owner[0])
        else:
            yield _up_twice_finding(data, resource, address, check)


def one_holder_check(address: str) -> Steps:
    """Return the check that only one node has an address."""
    return (
        Step.run(
            Phrase("Check on each node; only one of them should have the address:"),
            networking.ADDRESS_HELD.fill(ip=address).on(Place.EACH_NODE),
        ),
    )


def _own_address_finding(
    data: ClusterData, resource: ConfiguredResource, address: str, check: Check, owner: str
) -> Finding:
    network = next(network for network, _ in holders_of(data, address) if network.node == owner)
    trouble = trouble_of_state(resource=resource.id, node=owner, time_us=network.time_us)
    details = Phrase("It is up on {nodes} at once, so connections may reach either one.", nodes=listed(check.nodes))
    draft = Finding(
        evidence=quotes(data, check.sources),
        claim=Claim(at_end=StateAtEnd(is_live_warning=True)),
        steps=steps_to_leave_own_address(data, resource.id, address, owner),
        checks=one_holder_check(address),
    )
    offer = state_cause(own_address_clause(resource.id, address, owner), LIKELY, details)
    return decided_finding(data, trouble, draft, offer)


def _up_twice_finding(data: ClusterData, resource: ConfiguredResource, address: str, check: Check) -> Finding:
    holders = [(network, held) for network, held in holders_of(data, address) if network.node in check.nodes]
    running = present_state(data).location(resource.id).running
    stray = next((network for network, _ in holders if network.node not in running), holders[0][0])
    trouble = trouble_of_state(resource=resource.id, node=stray.node, time_us=stray.time_us)
    words = {"address": address, "resource": resource.id, "nodes": listed(check.nodes)}
    offer = _up_twice_cause(data, trouble, address, Phrase("{address} of {resource} is up on {nodes} at once", **words))
    draft = Finding(
        evidence=quotes(data, check.sources),
        claim=Claim(at_end=StateAtEnd(is_live_warning=True)),
        steps=(
            Step.run(
                Phrase(
                    "Check where the cluster runs {resource}. Do not remove the address from that node:",
                    resource=resource.id,
                ),
                locate(data, resource.id),
            ),
            Step.run(
                Phrase(
                    "Remove {address} on a node only if the cluster is not running it there. This interrupts"
                    " connections to that node:",
                    address=address,
                ),
                *remove_stray_address(data, resource.id, address, [network for network, _ in holders]),
            ),
            *_announcing_steps(data, resource.id, address, holders),
        ),
        checks=one_holder_check(address),
    )
    return decided_finding(data, trouble, draft, offer)


def _up_twice_cause(data: ClusterData, trouble: Trouble, address: str, title: str) -> Cause:
    """Return who gave the node of `trouble` the address.  The usual causes are listed only if nobody did anything there."""
    details = Phrase("Both nodes answer for it, so connections may reach either one.")
    if command := adding_command(data, trouble.resource, address, str(trouble.node)):
        title = Phrase("{title}, as {user} added it on {node}", title=title, user=command.user, node=command.node)
        cause = state_cause(title, CERTAIN, details, basis=Basis.CONFIRMED)
        return cause._replace(parts=(triggering_change_part(data, command),))
    if not commands_before(data, trouble):
        usual_causes = Phrase(
            "The cluster runs it on one node. The other may have it from a command, a failed stop or its own network"
            " configuration."
        )
        details = Phrase.joined([details, usual_causes])
    return state_cause(title, CAUSE_UNKNOWN, details)


def _announcing_steps(
    data: ClusterData, resource: str, address: str, holders: list[tuple[NodeNetwork, Address]]
) -> Iterator[Step]:
    """Yield the step without which clients would keep the MAC address of the wrong node for a while."""
    for network, held in holders:
        if ":" not in address and network.node in present_state(data).location(resource).running:
            yield Step.run(
                Phrase("Tell the other hosts that {node} has {address}:", node=network.node, address=address),
                networking.ANNOUNCE.fill(nic=base_interface_name(held.interface), ip=address).on(network.node),
            )
