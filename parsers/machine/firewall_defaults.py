"""Finds default-deny firewalls, and the UDP ports that they leave open.

A rule that is not understood counts as accepting, so that no port is wrongly reported as closed.  Sources: nft(8),
iptables(8), firewall-cmd(1); config/services/high-availability.xml of firewalld.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.model.configuration import ClosedFirewall
from ha_report.incident.model.core import Source

_Chains = dict[str, list[tuple[str, int]]]  # the rules of each chain of a table, with their line numbers

_ALL_PORTS = range(1 << 16)
_CHAIN = lazy_compile(r"(?:chain |-[ANP] |:)(\S+) ?(.*)")
_DEFAULT_DENY = lazy_compile(r"type .* policy drop;|DROP|drop|(?:reject|-j REJECT|-j DROP)\b.*")
_JUMP = lazy_compile(r"(?:\bjump|\bgoto|-[jg]) (?!(?:ACCEPT|DROP|REJECT|RETURN|LOG)\b)([\w.-]+)")
_ACCEPTING = lazy_compile(r"(?<!policy )\baccept\b|-j ACCEPT|vmap @")
_NOT_FOR_NEW_UDP = lazy_compile(
    r'\biif(?:name)? "?lo\b|-i lo\b|ct status dnat|(?i:state (?!.*\bnew\b).*established)|^(?!.*\budp\b).*\b(?:tcp|sctp|icmp\w*|igmp)\b'
)
_DESTINATION_PORTS = lazy_compile(r"dports? (\{[\d, -]+\}|\d[\d,:-]*)")
_ZONE = lazy_compile(r"\S+(?: \(([a-z, ]+)\))?")
_HIGH_AVAILABILITY = range(5404, 5413)
# Common services that open no cluster port; any other service may open any port.
_OTHER_SERVICES = {
    "ssh",
    "cockpit",
    "dhcpv6-client",
    "mdns",
    "samba-client",
    "http",
    "https",
    "nfs",
    "mysql",
    "postgresql",
}


def default_deny_chains(rules: Sequence[str], file: str) -> Iterator[ClosedFirewall]:
    """Yield each chain for incoming IPv4 packets that ends in a drop or a reject."""
    for table, chains in _tables(rules).items():
        input_chains = [
            name for name in chains if name == "INPUT" or any("hook input" in text for text, _ in chains[name])
        ]
        deny_rules = [
            (name, line) for name in input_chains for text, line in chains[name] if _DEFAULT_DENY.fullmatch(text)
        ]
        if deny_rules and "ip6" not in table:
            name, line = deny_rules[-1]
            ports = tuple(ports for text in _reachable_rules(chains, name) for ports in _accepted_ports(text))
            is_firewalld = "firewalld" in table or "INPUT_ZONES" in chains
            yield ClosedFirewall(ports, Source(file, line), is_firewalld)


def _tables(rules: Sequence[str]) -> dict[str, _Chains]:
    tables: dict[str, _Chains] = defaultdict(lambda: defaultdict(list))
    program = table = chain = ""
    for number, text in enumerate(rules, start=1):
        if "tables-" in text and text.startswith(("#", "$")):
            program = text
        elif text.startswith(("table ", "*")):
            table, chain = f"{program} {text}" if text.startswith("*") else text, ""
        elif match := _CHAIN.fullmatch(text):
            chain = match[1]
            tables[table][chain].append((match[2], number))
        elif chain and text:
            tables[table][chain].append((text, number))
    return tables


def _reachable_rules(chains: _Chains, first: str) -> list[str]:
    """Return the rules of a chain and of the chains it jumps to; all rules of the table if a target is missing."""
    reached, waiting = {first}, [first]
    while waiting:
        targets = {name for text, _ in chains[waiting.pop()] for name in _JUMP.findall(text)} - reached
        if not targets <= chains.keys():
            reached = set(chains)
            break
        reached |= targets
        waiting += targets
    return [text for name in sorted(reached) for text, _ in chains[name]]


def _accepted_ports(rule: str) -> list[range]:
    """Return the UDP ports on which a rule may accept the first packet from another machine."""
    if not _ACCEPTING.search(rule):
        return []
    if "!" in rule:
        return [_ALL_PORTS]
    if _NOT_FOR_NEW_UDP.search(rule):
        return []
    ports = _DESTINATION_PORTS.search(rule)
    return _port_ranges(ports[1]) if ports else [_ALL_PORTS]


def _port_ranges(text: str) -> list[range]:
    return [
        range(int(first), int(last or first) + 1) for first, last in re.findall(r"(\d{1,5})(?:[-:](\d{1,5}))?", text)
    ]


def default_deny_zones(lines: Sequence[str], file: str) -> Iterator[ClosedFirewall]:
    """Yield the active zones of firewalld as one firewall, with the ports that any of them opens."""
    ports: list[range] = []
    is_active, source = False, None
    for number, line in enumerate(lines, start=1):
        if zone := _ZONE.fullmatch(line.rstrip()):
            is_active = zone[1] is not None
        elif is_active:
            key, _, value = line.strip().partition(":")
            ports += _ports_opened_by_setting(key, value.split())
            if key == "services":
                source = source or Source(file, number)
    if source:
        yield ClosedFirewall(tuple(ports), source, is_firewalld=True)


def _ports_opened_by_setting(key: str, words: list[str]) -> list[range]:
    if key == "services":
        unusual = (word for word in words if word not in _OTHER_SERVICES)
        return [_HIGH_AVAILABILITY if word == "high-availability" else _ALL_PORTS for word in unusual]
    if key in ("ports", "source-ports"):
        return [ports for word in words if word.endswith("/udp") for ports in _port_ranges(word)]
    return [_ALL_PORTS] if {"ACCEPT", "accept", "udp"} & {*key.split(), *words} else []
