"""The link below an address that IPaddr2 found dead: which one it is, by the interface's state or the kernel's line.

Source: `ip_served()` in heartbeat/IPaddr2 of resource-agents 4.17 and 4.18, which looks for DOWN and LOWERLAYERDOWN.
"""

from collections.abc import Mapping

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, logged_by
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.configuration import Interface
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.nodes.node_network import NodeNetwork, base_interface_name, network_at
from ha_report.cluster.time_tolerances import DEFAULT_TIMEOUT, ROUNDING
from ha_report.common.phrases import abbreviated_list, format_time, listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.interfaces import step_to_bring_up, step_to_restore_link
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.history.client_path.network import interface_named, lacks_link
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.step import Purpose, Step

_LOST = ("down", "lost", "unavailable")
_REGAINED = ("up", "gained")
_LONG_INTERVAL_MS = 60_000  # assumed for a monitor whose interval the files do not give


def dead_link_fault(inquiry: Inquiry) -> Fault | None:
    """Return the fault of the link that an address depends on; None if the files show none."""
    if inquiry.node != inquiry.trouble.node:
        return None
    network = network_at(inquiry.data, inquiry.node, inquiry.failed_us)
    nic = interface_of_address(inquiry)
    interface = interface_named(network, nic) if network and nic else None
    loss = _logged_loss(inquiry, network, nic)
    if network and interface and inquiry.has_valid_facts and lacks_link(inquiry.data, network, interface):
        return _fault_by_state(inquiry, network, interface, loss)
    if loss is None:
        return None
    if network and interface:  # a bond has its carrier back with any one of its ports
        interface = interface_named(network, str(loss.reason)) or interface
    return _fault_by_line(inquiry, loss, is_own=nic is not None, is_back=bool(interface and interface.carrier))


def interface_of_address(inquiry: Inquiry) -> str | None:
    """Return the interface in the parameter nic, or else the node's only one in the network of the address."""
    return _interface_by(inquiry.parameters, network_at(inquiry.data, inquiry.node, inquiry.failed_us))


def _interface_by(parameters: Mapping[str, str], network: NodeNetwork | None) -> str | None:
    if nic := parameters.get("nic"):
        return base_interface_name(nic)
    in_segment = network.in_segment(parameters.get("ip", "")) if network else []
    names = {base_interface_name(name) for name, _ in in_segment}
    return names.pop() if len(names) == 1 else None


def _addresses_on(inquiry: Inquiry, nic: str) -> list[str]:
    """Return the address resources that use an interface on the node."""
    return _addresses_by_interface(inquiry.data, inquiry.node).get(nic) or [inquiry.resource]


@per_cluster
def _addresses_by_interface(data: ClusterData, node: str) -> dict[str | None, list[str]]:
    network = network_at(data, node, None)
    by_interface: dict[str | None, list[str]] = {}
    for resource, _ in address_resources(data):
        by_interface.setdefault(_interface_by(resource.parameters, network), []).append(resource.id)
    return by_interface


def _lower_interfaces(network: NodeNetwork, interface: Interface) -> list[Interface]:
    """Return the parent of a VLAN, or the ports of a bond or bridge."""
    return [each for each in network.interfaces if each.name == interface.parent or each.master == interface.name]


def _fault_by_state(inquiry: Inquiry, network: NodeNetwork, interface: Interface, loss: Event | None) -> Fault:
    """Follow the interface down to the cards, as long as all that is below it is dead, too."""
    data, node = inquiry.data, inquiry.node
    dead = [interface]
    for _ in network.interfaces:  # limits the depth, in case the interfaces form a loop
        lower = _lower_interfaces(network, dead[0])
        if len(dead) > 1 or dead[0].up is False or not lower:
            break
        if not all(lacks_link(data, network, each) for each in lower):
            break
        dead = lower
    names = [each.name for each in dead]
    words = {"nic": interface.name, "node": node, "cards": listed(names)}
    is_turned_off = all(each.up is False for each in dead)
    if dead == [interface]:
        title = Phrase("{nic} of {node} has no carrier", **words)
        if is_turned_off:
            title = Phrase("{nic} of {node} is down", **words)
    elif is_turned_off:
        title = Phrase("{nic} of {node} has no carrier, with {cards} below it down", **words)
    else:
        title = Phrase("there is no carrier on {cards}, below {nic} of {node}", **words)
    dependent = _addresses_on(inquiry, interface.name)
    sentence = Phrase.counted(
        "{addresses} depends on it, and it still had no link when the files were collected.",
        "{addresses} depend on it, and it still had no link when the files were collected.",
        len(dependent),
        addresses=abbreviated_list(dependent),
    )
    sources = dict.fromkeys(each.source for each in (interface, *dead))
    parts = [inquiry.fact(sentence, *sources)]
    if loss:
        parts.append(inquiry.fact(_loss_sentence(loss), Source(loss.file, loss.line)))
    step = step_to_bring_up(data, node, *names) if is_turned_off else step_to_restore_link(node, *names)
    return Fault(CERTAIN, interface.name, title, tuple(parts), (step,))


def _logged_loss(inquiry: Inquiry, network: NodeNetwork | None, nic: str | None) -> Event | None:
    """Return the line on a link that was lost since the last good monitor, and was still dead at the failure."""
    failure, failed_us = inquiry.trouble.failure, inquiry.failed_us
    if failure is None or failed_us is None:
        return None
    since_us = failed_us - (failure.first.interval_ms or _LONG_INTERVAL_MS) * 1000 - DEFAULT_TIMEOUT
    losses: dict[str | None, Event] = {}  # by interface, which such an event has as its `reason`
    for event in logged_by(inquiry.data, inquiry.node, since_us, failed_us + ROUNDING, "nic-link"):
        if event.value_text.lower() in _LOST:
            losses[event.reason] = event
        elif event.value_text.lower() in _REGAINED and (event.time_us or 0) < failed_us - ROUNDING:
            losses.pop(event.reason, None)
    if nic is None:
        return next(iter(losses.values())) if len(losses) == 1 else None
    interface = interface_named(network, nic) if network else None
    lower = []
    if network and interface:
        lower = [port.name for port in _lower_interfaces(network, interface)]
    for name in (nic, nic.partition(".")[0], *lower):  # the interface, the parent of a VLAN, the ports below it
        if name in losses:
            return losses[name]
    return None


def _fault_by_line(inquiry: Inquiry, loss: Event, *, is_own: bool, is_back: bool) -> Fault:
    """Return the fault of a link whose loss only a log line shows.

    `is_own`: the address is known to depend on that link.  `is_back`: it has a carrier again.
    """
    nic, node = str(loss.reason), inquiry.node
    changes = logged_by(inquiry.data, node, loss.time_us or 0, END_OF_TIME, "nic-link")
    states = [event.value_text.lower() for event in changes if event.reason == nic]
    step = step_to_restore_link(node, nic)
    if is_back or states[-1] in _REGAINED:
        sentence = Phrase("The link of {nic} on {node} is back. Check its cable and switch port.", nic=nic, node=node)
        step = Step(sentence, purpose=Purpose.PREVENT)
    part = inquiry.fact(_loss_sentence(loss), Source(loss.file, loss.line))
    title = Phrase("{nic} of {node} lost its link", nic=nic, node=node)
    return Fault(CERTAIN if is_own else LIKELY, nic, title, (part,), (step,))


def _loss_sentence(loss: Event) -> Phrase:
    return Phrase("The link of {nic} went down at {time}.", nic=loss.reason, time=format_time(loss.time_us))
