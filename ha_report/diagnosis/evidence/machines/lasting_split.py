"""Says how to end a split brain that lasts: let one side run, find what separates the nodes, and join them again."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import has_pacemaker, is_1_0, networking, show_links, start_cluster, stop_cluster
from ha_report.diagnosis.advice.tools_and_versions import is_heartbeat
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import ADDRESS_AGENTS
from ha_report.incident.configuration_lookups import agent_of, agent_type, parameters_of
from ha_report.incident.history.stays import doubles_during
from ha_report.incident.phrases import clock, listed
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.incident.incident import Incident
    from ha_report.incident.nodes.partitions import Partition


def join_sides(incident: Incident, partition: Partition, names: list[str]) -> Iterator[str]:
    """Yield the steps; to stop one side is urgent, as the data of both differs more and more."""
    given_up = (
        Phrase("the node that you take down")
        if all(len(side) == 1 for side in partition.sides)
        else Phrase("each node on the side that you take down")
    )
    yield from _choose_side(incident, partition, names)
    yield Phrase("Stop the cluster on the other side. This interrupts what runs there:")
    yield stop_cluster(incident, given_up)
    yield from _find_fault(incident)
    yield Phrase(
        "Once the network is working again, save or merge what the stopped side has written since {time}, if you need it. DRBD and replicated databases there need a resync from the side that you kept, which overwrites it.",
        time=clock(partition.begin_us),
    )
    yield (
        Phrase("Then start the cluster there, which also starts corosync:")
        if _starts_corosync(incident)
        else Phrase("Then start the cluster there:")
    )
    yield start_cluster(incident).on(given_up)


def _choose_side(incident: Incident, partition: Partition, names: list[str]) -> Iterator[str]:
    """Yield how to choose the side that goes on, and which one clients reach, as far as the files show it."""
    yield Phrase(
        "Decide quickly which side to keep: both are running {names}, and their data is diverging. Keep the side that"
        " clients use, unless the other has newer data.",
        names=listed(names) if names else Phrase("the same resources"),
    )
    for _, later in doubles_during(incident, partition):
        if agent_type(agent_of(incident, later.resource)) in ADDRESS_AGENTS:
            # A start announces the address to the network: run_arp_sender in heartbeat/IPaddr2 of resource-agents.
            yield Phrase(
                "{node} was the last to start {resource}, at {time}, so clients most likely reach {node}. On a client in the same network, check which MAC address it uses:",
                node=later.node,
                resource=later.resource,
                time=clock(later.begin_us),
            )
            address = (parameters_of(incident, later.resource) or {}).get("ip")
            yield networking.NEIGHBOUR.given(ip=address).on(Phrase("a client"))
            return


def _find_fault(incident: Incident) -> Iterator[str]:
    """Yield how to find what separates the nodes."""
    if is_heartbeat(incident):
        yield Phrase("On each node, check which links are down:")
        yield show_links(incident)
    else:
        yield Phrase(
            "On each node, check which links are down, and whether a firewall drops corosync traffic (UDP 5404 to 5412):"
        )
        yield from (show_links(incident), networking.NFTABLES_RULES, networking.IPTABLES_RULES)


def _starts_corosync(incident: Incident) -> bool:
    """Say whether pacemaker.service requires corosync.service, as it does from Pacemaker 1.1.10 on."""
    return not is_heartbeat(incident) and not is_1_0(incident) and has_pacemaker(incident, 1, 1, 10)
