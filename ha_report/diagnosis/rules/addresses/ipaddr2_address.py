"""Cluster addresses that are alone on their interface, or were not announced.

Sources: heartbeat/IPaddr2 of resource-agents 1.0 to 4.18 (`run_send_arp()`, `run_send_ua()`);
sysctl net.ipv4.conf.*.promote_secondaries.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import distinct_events, events_of, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Event, Source, base_name
from ha_report.cluster.nodes.made_interfaces import maker_of_interface
from ha_report.cluster.nodes.node_network import (
    Ip,
    NodeNetwork,
    ip_of,
    last_networks,
    networks_of,
)
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking, set_parameter
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.history.run_intervals import next_start
from ha_report.history.transcripts import transcripts_of
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.results.claim import Claim, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step

_NOT_ANNOUNCED = lazy_compile(
    r"Could not send (?P<what>gratuitous arps|ICMPv6 Unsolicited Neighbor Advertisements): rc=(?P<rc>\d+)"
)


class _Location(NamedTuple):
    """Where an address is up, and the line that shows it."""

    node: str
    device: str
    source: Source


@rule("ipaddr2-no-static-address")
def no_static_address(data: ClusterData) -> Iterator[Finding]:
    """Say that an address of the cluster is the only one on its interface.

    The agent requires a static address on the interface.  Without it, the interface has no address on the other node, so
    connected routes are missing before the start, and several cluster addresses depend on the first one.
    """
    configured = address_resources(data)
    networks = [*networks_of(data, last.node) for last in last_networks(data)]
    cluster_addresses = {ip_of(other) for _, other in configured}
    for resource, address in configured:
        locations = []
        for network in networks:
            location = _location_if_only_address(network, address, cluster_addresses)
            if location and not maker_of_interface(data, resource.id, location.node, location.device):
                locations.append(location)
        if locations:
            yield _only_address_finding(data, resource, address, locations)


def _location_if_only_address(
    network: NodeNetwork, address: str, cluster_addresses: set[Ip | None]
) -> _Location | None:
    """Return where `address` is up, if its interface has no addresses but those of the cluster."""
    assigned = network.find_address(address)
    if assigned is None:
        return None
    device = assigned.interface.partition(":")[0]
    for other in network.addresses:
        is_on_device = other.interface.partition(":")[0] == device
        is_comparable = other.family == assigned.family and other.scope in ("global", None)
        if is_on_device and is_comparable and ip_of(other.address) not in cluster_addresses:
            return None
    return _Location(network.node, device, assigned.source)


def _only_address_finding(
    data: ClusterData, resource: ConfiguredResource, address: str, locations: list[_Location]
) -> Finding:
    places = listed(Phrase("{device} of {node}", device=device, node=node) for node, device, _ in locations)
    trouble = trouble_of_state(resource=resource.id, node=locations[0].node)
    offer = state_cause(
        Phrase(
            "{address} of {resource} is the only address on {places}",
            address=address,
            resource=resource.id,
            places=places,
        ),
        CERTAIN,
        Phrase(
            "The agent requires a static address on the interface, in the same segment. While nic and cidr_netmask are"
            " set it works without one, but there are two risks. A second cluster address on the interface becomes a"
            " secondary address of the first and is removed with it, unless promote_secondaries is on. A node that"
            " does not run the address has no route into its segment."
        ),
    )
    draft = Finding(
        severity="warning",
        evidence=quotes(data, [*(source for _, _, source in locations), resource.parameter_sources["ip"]]),
        steps=(
            Step(
                Phrase("Give {nic} a static address in the same segment on each node.", nic=locations[0].device)
            ).or_else(
                Step.run(
                    Phrase("Make the kernel keep secondary addresses:"), networking.KEEP_SECONDARIES.on(Place.EACH_NODE)
                )
            ),
        ),
        checks=(
            Step.run(
                Phrase("On each node, the interface must have another address besides the cluster's:"),
                networking.ADDRESSES_OF_INTERFACE.fill(nic=locations[0].device).on(Place.EACH_NODE),
            ),
        ),
        references=(
            'IPaddr2, meta-data: "There must be at least one static IP address, which is not managed by the cluster"',
        ),
    )
    if transcripts_of(data) and facts_of_resource(data, resource.id, FactKind.MOVED):  # somebody has tried it out
        draft = draft._replace(claim=Claim(topic=Topic.RISK, depth=Depth.ADVICE))
    return decided_finding(data, trouble, draft, offer)


@rule("ipaddr2-not-announced")
def not_announced(data: ClusterData) -> Iterator[Finding]:
    """Say that an address was started but not announced to the network, so that connections can still fail.

    Other machines keep sending to the old node until the entry in their ARP cache expires.
    """
    errors = distinct_events(event for event in events_of(data, "agent-error") if "Could not send" in event.text)
    for events in grouped(errors, lambda event: (event.resource, event.node)).values():
        if match := _NOT_ANNOUNCED.search(events[0].text):
            finding = _unannounced_finding(data, events[0], match["rc"])
            if announced_us := _next_start_us(data, events[-1]):
                finding = finding._replace(claim=finding.claim._replace(over_us=announced_us), steps=(), checks=())
            yield finding


def _next_start_us(data: ClusterData, error: Event) -> int | None:
    """Return when the node started the address again, well after the start that logged the error."""
    if error.resource is None or error.time_us is None:
        return None
    start = next_start(data, base_name(error.resource), error.node, error.time_us + SETTLED)
    return start.begin_us if start else None


def _unannounced_finding(data: ClusterData, event: Event, rc: str) -> Finding:
    resource = base_name(event.resource) if event.resource else Phrase("A service")

    parameters = parameters_of(data, resource) or {}
    announce = networking.ANNOUNCE.fill(nic=parameters.get("nic"), ip=parameters.get("ip")).on(Place.UNKNOWN)
    sentence = Phrase(
        "Where {resource} runs, announce it by hand and read what the program reports:", resource=resource
    )
    remedy = [Step.run(sentence, announce)]
    if event.resource:
        switch = set_parameter(data, resource, "arp_sender", "iputils_arping")
        remedy.append(Step.run(Phrase("Switch to a program that works:"), *switch).with_purpose(Purpose.PREVENT))
    trouble = trouble_of_state(resource=event.resource, node=event.node, time_us=event.time_us)
    offer = state_cause(
        Phrase(
            "{resource} started on {node}, but its address was not announced to the network (rc {rc}): other hosts may"
            " still send to the old node",
            resource=resource,
            node=event.node or Phrase("a node"),
            rc=rc,
        ),
        CAUSE_UNKNOWN,
        Phrase(
            "The program that sends the announcement failed. Either it is not the arping variant that the agent"
            " expects, or it has no permission for raw sockets, or the interface has no link. The agent ignores this"
            " failure."
        ),
    )
    draft = Finding(
        severity="warning",
        evidence=quotes(data, [event]),
        steps=tuple(remedy),
        checks=(
            Step.run(
                Phrase(
                    "On another machine in the network, the address must resolve to the MAC address of the node that runs"
                    " it:"
                ),
                networking.NEIGHBOUR.fill(ip=parameters.get("ip")).on(Place.UNKNOWN),
            ),
        ),
        references=("IPaddr2: arp_sender",),
    )
    return decided_finding(data, trouble, draft, offer)
