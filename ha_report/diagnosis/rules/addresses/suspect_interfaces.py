"""Finds the interface that an address is probably meant for, on a node that has none in its network.

Source: Documentation/networking/ip-sysctl.rst of Linux.  An interface loses its IPv6 addresses when it goes down, when
IPv6 is turned off, and when its MTU falls below 1280.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.ip_addresses import interfaces_in_segment
from ha_report.cluster.model.configuration import Interface
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.connected_routes import USUAL_PREFIXES, static_addresses
from ha_report.cluster.nodes.node_lookups import sysctl_of
from ha_report.cluster.nodes.node_network import Ip, NodeNetwork, base_interface_name, ip_of, network_contains
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import networking
from ha_report.diagnosis.advice.interfaces import step_to_bring_up
from ha_report.diagnosis.causes.address_attempts import Attempt
from ha_report.diagnosis.probes.interfaces import LEAST_IPV6_MTU, step_to_raise_mtu
from ha_report.results.command import Blank, Guess
from ha_report.results.step import Step, Steps

_IPV6 = 6


class Suspect(NamedTuple):
    """An interface, with what is wrong with it."""

    name: str  # a blank if several are possible
    flaw: str = ""  # a clause
    source: Source | None = None
    repair: Steps = ()  # without which it takes no address
    is_down: bool = False  # and is not repaired, as it may be a spare


def suspect_interface(data: ClusterData, attempt: Attempt, network: NodeNetwork) -> Suspect | None:
    """Return the interface for an address; None if each has its own network, so that the address is the suspect."""
    ip = ip_of(attempt.address)
    if ip is None:
        return None
    own = static_addresses(network, ip)
    wanted = attempt.network or f"{ip}/{USUAL_PREFIXES[ip.version]}"
    for row in own:
        name = base_interface_name(row.interface)
        if attempt.nic in (name, None) and network_contains(str(wanted), ip_of(row.address)):
            words = {"nic": name, "address": f"{row.address}/{row.prefix}"}
            return Suspect(Guess(name), Phrase("{nic} has {address}, whose network is smaller", **words), row.source)
    used = {base_interface_name(row.interface) for row in own}
    free = [each for each in network.interfaces if each.name not in (*used, "lo") and not each.master]
    named = {attempt.nic, *(name for name, _ in interfaces_in_segment(data, str(ip)).values())}
    known = [each for each in free if each.name in named]
    suspects = [
        _examined(data, network, each, ip, is_known=bool(known))
        for each in known or free
        if known or each.carrier is not False
    ]
    flawed = [each for each in suspects if each.flaw]
    if ip.version == _IPV6 and own and not known:  # it is usual for an interface to have IPv4 alone
        suspects = [each for each in suspects if not _has_address(network, each.name)]
    suspects = flawed or suspects
    if len(suspects) == 1:
        return suspects[0]
    if (
        flawed
        and len(flawed) == len(free)
        and (off := sysctl_of(data, network.node, "net.ipv6.conf.all.disable_ipv6"))
        and off.value == "1"
    ):
        return _without_ipv6(network.node, "all", off.source)._replace(
            name=Blank("INTERFACE"), flaw=Phrase("IPv6 is turned off")
        )
    return Suspect(Blank("INTERFACE")) if suspects and not own else None


def _has_address(network: NodeNetwork, name: str) -> bool:
    return any(base_interface_name(each) == name for each, _, _ in network.segments())


def _examined(data: ClusterData, network: NodeNetwork, interface: Interface, ip: Ip, *, is_known: bool) -> Suspect:
    """Look for the reason why an interface has no address.  One that is down and has none at all may be a spare."""
    name, node = interface.name, network.node
    nic = name if is_known else Guess(name)  # another one may be meant, and this one be off on purpose
    if ip.version == _IPV6:
        if (off := sysctl_of(data, node, f"net.ipv6.conf.{name}.disable_ipv6")) and off.value == "1":
            return _without_ipv6(node, nic, off.source)
        if interface.mtu and interface.mtu < LEAST_IPV6_MTU:
            flaw = Phrase("the MTU of {nic}, {mtu}, is too small for IPv6", nic=name, mtu=str(interface.mtu))
            return Suspect(Guess(name), flaw, interface.source, (step_to_raise_mtu(node, name),))
    if interface.up is False and (is_known or _has_address(network, name)):
        repair = step_to_bring_up(data, node, nic)
        return Suspect(Guess(name), Phrase("{nic} is down", nic=name), interface.source, (repair,))
    if interface.carrier is False:
        sentence = Phrase("Restore the link of {nic} on {node}. Check its cable and switch port:", nic=name, node=node)
        repair = Step.by_hand(sentence, networking.CARRIER.fill(nic=name).on(node))
        return Suspect(Guess(name), Phrase("{nic} has no link", nic=name), interface.source, (repair,))
    return Suspect(Guess(name), source=interface.source, is_down=interface.up is False)


def _without_ipv6(node: str, name: str, source: Source) -> Suspect:
    sentence = Phrase("Turn IPv6 on again on {node}, also in /etc/sysctl.d:", node=node)
    repair = Step.run(sentence, networking.TURN_ON_IPV6.fill(nic=name).on(node))
    return Suspect(Guess(name), Phrase("IPv6 is turned off on {nic}", nic=name), source, (repair,))
