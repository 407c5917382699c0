"""Faults behind IPaddr2's less telling errors: parameters that it passes on unchecked, interfaces, and its programs.

Sources: `add_interface()` and `run_send_ua()` of heartbeat/IPaddr2, and `have_binary()` of ocf-binaries, in
resource-agents; RFC 8200 for the least MTU of IPv6.
"""

from collections.abc import Iterator

from ha_report.cluster.ip_addresses import has_invalid_netmask
from ha_report.cluster.model.configuration import Address
from ha_report.cluster.nodes.node_lookups import packages_of
from ha_report.cluster.nodes.node_network import NodeNetwork, base_interface_name, ip_of, network_at, network_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.own_addresses import owner_of_address
from ha_report.common.numerals import whole_number
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    correct_address,
    correct_netmask,
    delete_parameter,
    install_package,
    set_parameter,
)
from ha_report.diagnosis.advice.doubted_values import has_run_with
from ha_report.diagnosis.advice.interfaces import remove_address
from ha_report.diagnosis.advice.own_addresses import may_remove_address, own_address_clause, steps_to_leave_own_address
from ha_report.diagnosis.advice.packages_and_files import usual_package
from ha_report.diagnosis.probes.dead_links import dead_link_fault
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.interfaces import LEAST_IPV6_MTU, step_to_raise_mtu
from ha_report.history.operations.address_failures import is_link_down, may_be_silent_link_check
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.command import Blank, Guess
from ha_report.results.finding_wording import Part
from ha_report.results.step import Step

_NO_PROGRAM = lazy_compile(r"couldn't find command: (\S+)|: ([\w-]+): (?:command )?not found")
_FINDIF_FAILED = lazy_compile(r"findif|Unable to find nic")
_ALREADY_THERE = lazy_compile(r"already assigned|File exists")
_IS_HELD = lazy_compile(rf"{_ALREADY_THERE.pattern}|available, but label missing")
# What people write in place of an address that they do not want to show: 10.x.x.5, a.b.c.d, <VIP>.
_HIDDEN_ADDRESS = lazy_compile(
    r"(?i)[*<$?#]|(?:^|[.:])(?:x+|y+|z+|n+)(?:[.:]|$)|(?:^|\.)[a-z]{1,3}\.[a-z]{1,3}\.\w{1,3}$"
)
_DEFAULT_ARP_INTERVAL_MS = 200


def address_setup_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the faults that agree with what IPaddr2 said, other than a missing interface or route."""
    failure = inquiry.trouble.failure
    if failure is None or inquiry.trouble.agent_type != "IPaddr2":
        return
    said = "\n".join([failure.reason, *(message.words for message in (*inquiry.messages, *inquiry.context))])
    found_no_link = is_link_down(failure) or may_be_silent_link_check(inquiry.data, failure)
    if found_no_link and "network_namespace" not in inquiry.parameters and (fault := dead_link_fault(inquiry)):
        yield fault
    is_refused = "Failed to add" in said
    if is_refused or (_FINDIF_FAILED.search(said) and "not valid" not in said and "netmask specification" not in said):
        yield from _malformed_values(inquiry)
    if is_refused:
        yield from _broadcast_for_ipv6(inquiry)
    if failure.timed_out and failure.operation == "start":
        yield from _long_announcement(inquiry)
    if inquiry.has_valid_facts and "network_namespace" not in inquiry.parameters:
        yield from _faults_of_node(inquiry, said, is_refused=is_refused)


def _faults_of_node(inquiry: Inquiry, said: str, *, is_refused: bool) -> Iterator[Fault]:
    """Report the fault in the node's programs or network that agrees with what the agent `said`."""
    network = network_at(inquiry.data, inquiry.node, inquiry.failed_us)
    if match := _NO_PROGRAM.search(said):
        yield from _broken_program(inquiry, match[1] or match[2], network)
    elif _IS_HELD.search(said) and (own := _own_address_fault(inquiry)):
        yield own
    elif is_refused and network:
        if _ALREADY_THERE.search(said):
            yield from _address_already_held(inquiry, network)
        else:
            yield from _small_mtu(inquiry, network)


def _fact_on_parameter(inquiry: Inquiry, name: str, sentence: str) -> tuple[Part, ...]:
    resource = inquiry.configured
    return (inquiry.fact(sentence, resource.parameter_sources.get(name) if resource else None),)


def _malformed_values(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the values that the program ip does not accept, if the agent's message does not name them."""
    data, resource = inquiry.data, inquiry.resource
    for name in ("ip", "nic", "cidr_netmask"):
        value = inquiry.parameters.get(name, "")
        words = {"name": name, "value": value, "resource": resource}
        if name == "ip" and _HIDDEN_ADDRESS.search(value):
            continue
        if name == "ip" and value and not ip_of(value):
            title = Phrase('ip="{value}" is not a valid address', **words)
            commands = correct_address(data, resource, value)
        elif value.strip() and value.split() != [value]:
            title = Phrase('{name}="{value}" contains white space', **words)
            if len(value.split()) == 1:
                commands = set_parameter(data, resource, name, value.strip())
            else:
                commands = delete_parameter(data, resource, name)
        elif name == "cidr_netmask" and has_invalid_netmask(inquiry.parameters):
            title = Phrase("cidr_netmask={value} is not a prefix length", **words)
            commands = correct_netmask(data, resource, value)
        else:
            continue
        parts = _fact_on_parameter(inquiry, name, Phrase("The program ip does not accept such a value."))
        yield Fault(
            CERTAIN, name, title, parts, (Step.run(Phrase("Correct {name} of {resource}:", **words), *commands),)
        )


def _broadcast_for_ipv6(inquiry: Inquiry) -> Iterator[Fault]:
    if ":" in inquiry.parameters.get("ip", "") and inquiry.parameters.get("broadcast"):
        sentence = Phrase("Remove the parameter broadcast of {resource}:", resource=inquiry.resource)
        yield Fault(
            CERTAIN,
            "broadcast",
            Phrase("broadcast is set for an IPv6 address"),
            _fact_on_parameter(inquiry, "broadcast", Phrase("IPv6 has no broadcast addresses.")),
            (Step.run(sentence, *delete_parameter(inquiry.data, inquiry.resource, "broadcast")),),
        )


def _long_announcement(inquiry: Inquiry) -> Iterator[Fault]:
    """Report announcements that the start waits for, and that take longer than it ran."""
    parameters, failure = inquiry.parameters, inquiry.trouble.failure
    is_ipv6 = ":" in parameters.get("ip", "")
    arp_bg = parameters.get("arp_bg") or ("false" if is_ipv6 else "true")
    in_foreground = arp_bg.lower() in ("false", "no", "off", "0")
    count = whole_number(parameters.get("arp_count"))
    took_ms = failure.first.exec_ms if failure else None
    if not (in_foreground and took_ms and count):
        return
    # For IPv4, Linux's send_arp ignores the interval, and sends one a second.
    interval_ms = whole_number(parameters.get("arp_interval")) or _DEFAULT_ARP_INTERVAL_MS
    pause_ms = interval_ms if is_ipv6 else 1000
    if (count - 1) * pause_ms >= took_ms:
        sentence = Phrase("Have {resource} announce its address in the background:", resource=inquiry.resource)
        yield Fault(
            LIKELY,
            "arp_count",
            Phrase("announcing the address takes too long with arp_count={count}", count=str(count)),
            _fact_on_parameter(inquiry, "arp_count", Phrase("Without arp_bg, the start waits for all announcements.")),
            (Step.run(sentence, *set_parameter(inquiry.data, inquiry.resource, "arp_bg", "true")),),
        )


def _broken_program(inquiry: Inquiry, program: str, network: NodeNetwork | None) -> Iterator[Fault]:
    """Report a program that the agent did not find.  If that is ip, which the collector could run, blame `which`."""
    data, node = inquiry.data, inquiry.node
    installed, package = packages_of(data, node), usual_package(data, program)
    changes = (change for change in system_of(data, node).package_changes if change.package == package)
    is_changed_since = any((change.time_us or 0) > (inquiry.failed_us or 0) for change in changes)
    if is_changed_since or not (package and installed):
        return
    output_of_ip = [route.source for route in network.routes if route.scope] if network else []
    words = {"program": program, "node": node, "package": package}
    if program == "ip" and output_of_ip:
        package = words["package"] = usual_package(data, "which") or "which"
        title = Phrase("the program `which`, which the agent needs to find ip, is missing")
        if package in installed:
            title = Phrase("ip is there, so the program `which`, which the agent needs to find it, may be missing")
        culprit, fact = "which", inquiry.fact(Phrase("ip works on {node}.", **words), output_of_ip[0])
    elif package in installed:
        title = Phrase("the program {program} is missing or cannot be run", **words)
        fact = inquiry.fact(Phrase("Its package {package} is installed on {node}.", **words), installed[package].source)
        culprit = program
    else:
        title = Phrase("the program {program} is not installed", **words)
        culprit, fact = program, inquiry.fact(Phrase("{node} does not have the package {package}.", **words))
    sentence = Phrase("Install {package} on {node}:", **words)
    if package in installed:
        sentence = Phrase("Install {package} again on {node}:", **words)
    fix = Step.run(sentence, *install_package(data, package, again=package in installed))
    is_inferred = culprit != program and package in installed  # `which` is blamed although its package is there
    yield Fault(LIKELY if is_inferred else CERTAIN, culprit, title, (fact,), inquiry.on_node(fix))


def _own_address_fault(inquiry: Inquiry) -> Fault | None:
    address = inquiry.parameters.get("ip", "")
    owner = owner_of_address(inquiry.data, address)
    if owner is None:
        return None
    node, held = owner
    fact = Phrase("{node} has it on {nic}.", node=node, nic=base_interface_name(held.interface))
    return Fault(
        LIKELY,
        address,
        own_address_clause(inquiry.resource, address, node),
        (inquiry.fact(fact, held.source),),
        steps_to_leave_own_address(inquiry.data, inquiry.resource, address, node),
    )


def _address_already_held(inquiry: Inquiry, network: NodeNetwork) -> Iterator[Fault]:
    if (held := network.find_address(inquiry.parameters.get("ip", ""))) and held.prefix:
        words = {"nic": base_interface_name(held.interface), "address": f"{held.address}/{held.prefix}"}
        fact = Phrase("The agent recognises its address only with the prefix length that it would set.")
        yield Fault(
            CERTAIN,
            held.address,
            Phrase("{nic} already has {address}", **words),
            (inquiry.fact(fact, held.source),),
            (_step_to_free_address(inquiry, network, held),),
        )


def _step_to_free_address(inquiry: Inquiry, network: NodeNetwork, held: Address) -> Step:
    """Return the step for an address that the node already has.  Only one with which the resource ran is a leftover."""
    data, resource = inquiry.data, inquiry.resource
    words = {"resource": resource, "node": inquiry.node, "address": f"{held.address}/{held.prefix}"}
    commands = set_parameter(data, resource, "ip", Blank("ADDRESS"))
    segment = network_of(held.address, held.prefix)
    if inquiry.parameters.get("cidr_netmask") and segment and segment.num_addresses > 1:
        # A guess is printed as a comment.  Without the new ip, the resource would take the node's address for its own.
        commands += set_parameter(data, resource, "cidr_netmask", Guess(held.prefix))
    correct = Step.run(
        Phrase("If {node} has {address} for a purpose of its own, give {resource} a free address:", **words), *commands
    )
    if not may_remove_address(data, resource, inquiry.node, held.address):
        return correct
    sentence = Phrase(
        "If {node} does not need it, remove {address} there, and from its network configuration. This interrupts"
        " connections to it:",
        **words,
    )
    remove = Step.run(sentence, *(command.on(inquiry.node) for command in remove_address(data, network, held)))
    return remove if has_run_with(data, resource, "ip") else correct.or_else(remove)


def _small_mtu(inquiry: Inquiry, network: NodeNetwork) -> Iterator[Fault]:
    nic = base_interface_name(inquiry.parameters.get("nic", ""))
    if ":" not in inquiry.parameters.get("ip", ""):
        return
    for interface in network.interfaces:
        if interface.name == nic and interface.mtu and interface.mtu < LEAST_IPV6_MTU:
            yield Fault(
                CERTAIN,
                nic,
                Phrase("the MTU of {nic}, {mtu}, is too small for IPv6", nic=nic, mtu=str(interface.mtu)),
                (inquiry.fact(Phrase("IPv6 needs an MTU of at least 1280."), interface.source),),
                (step_to_raise_mtu(inquiry.node, nic),),
            )
