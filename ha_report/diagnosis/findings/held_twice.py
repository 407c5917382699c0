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
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.client_path.network import check_alone, holders_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Claim, StateAtEnd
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
    nodes = listed(check.nodes)
    trouble = trouble_of_state(resource=resource.id, node=holders[0][0].node, time_us=holders[0][0].time_us)
    offer = state_cause(
        Phrase("{address} of {resource} is up on {nodes} at once", address=address, resource=resource.id, nodes=nodes),
        CAUSE_UNKNOWN,
        Phrase(
            "Both nodes answer for it, so connections may reach either one. The cluster runs it on one node. The other"
            " node has it from a failed stop, or from its own network configuration."
        ),
    )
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
