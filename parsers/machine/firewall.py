"""Reads the rules of a firewall: `nft list ruleset`, `iptables-save`, `iptables -S`, `iptables -vnxL` and firewalld's zones.

A rule counts as blocking only if its conditions are just UDP ports or a host; other rules may not apply to the cluster.
Sources: nft(8), iptables(8), iptables-extensions(8).
"""

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.model.configuration import BlockingRule, MachineFacts
from ha_report.incident.model.core import Source
from ha_report.incident.model.node_system import Setting
from parsers.machine.firewall_defaults import default_deny_chains, default_deny_zones
from parsers.machine.firewall_outgoing_blocks import outgoing_blocks

_MAX_LENGTH = 2000  # characters of a line
_PORTS = r"(?P<first>\d{1,5})(?:[-:](?P<last>\d{1,5}))?"
_ADDRESS = r"(?P<address>[0-9a-f.:]{3,45})"
_BLOCKING_RULES = (
    lazy_compile(rf"(?:ip6? [sd]addr {_ADDRESS} )?(?:udp [sd]port {_PORTS} )?(?:drop|reject\b.*)"),
    lazy_compile(
        rf"-A (?:INPUT|OUTPUT) (?:-[sd] {_ADDRESS}(?:/32|/128)? )?(?:-p udp (?:-m \w+ --[sd]ports? {_PORTS} )?)?-j (?:DROP|REJECT\b.*)"
    ),
)
_VERDICT = lazy_compile(r"\b(?:accept|drop|reject|ACCEPT|DROP|REJECT)\b")
_ANNOTATIONS = lazy_compile(
    r'counter packets \d+ bytes \d+ | ?\[\d+:\d+\]| # (?:handle \d+|progname ).*| comment "[^"]*"'
)
_POLICY = lazy_compile(r"hook input .*policy drop|^(?::|-P )INPUT DROP|^(?:-A INPUT -j )?(?i:drop|reject)\b")
_LISTED_CHAIN = lazy_compile(r"Chain (\S+) \((?:policy (\w+))?")
# Packets, bytes, target, protocol, options, interfaces in and out, source, destination, and further conditions.
_LISTED_RULE = lazy_compile(r"\d+\w? +\d+\w? +(\S+) +(\S+) +(?:-- +)?(\S+) +(\S+) +(\S+) +(\S+) *(.*)")
_LISTED_PORTS = lazy_compile(r"(udp|tcp|multiport) ([sd])p(?:ts?:|orts )")
_PROTOCOLS = {"0": "all", "1": "icmp", "6": "tcp", "17": "udp"}


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the blocking rules, all rules with a verdict, and the tables that deny by default."""
    rules = list(_in_iptables_save_syntax([_ANNOTATIONS.sub("", line[:_MAX_LENGTH]).strip() for line in lines]))
    return MachineFacts(
        blocking_rules=tuple(_blocking_rules(rules, file)),
        firewall_rules=tuple(_rules_with_verdict(rules, file)),
        outgoing_blocks=tuple(outgoing_blocks(rules, lines, file)),
        closed_firewalls=tuple(default_deny_chains(rules, file)),
    )


def read_zones(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the active firewalld zones and their open UDP ports, from `firewall-cmd --list-all[-zones]`."""
    return MachineFacts(closed_firewalls=tuple(default_deny_zones(lines, file)))


def _in_iptables_save_syntax(lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines, converting `iptables -vnxL` output to the syntax of `iptables -S`."""
    chain = None
    for line in lines:
        if heading := _LISTED_CHAIN.match(line):
            chain = heading[1]
            yield f"-P {chain} {heading[2]}" if heading[2] else f"-N {chain}"
        elif chain and (row := _LISTED_RULE.fullmatch(line)):
            yield _rule_from_columns(chain, row.groups())
        else:
            yield line


def _rule_from_columns(chain: str, columns: Sequence[str]) -> str:
    target, protocol, inward, outward, source, destination, rest = columns
    options = {"-s": source, "-d": destination, "-i": inward, "-o": outward, "-p": _PROTOCOLS.get(protocol, protocol)}
    conditions = [f"{name} {value}" for name, value in options.items() if value not in ("*", "all", "0.0.0.0/0")]
    extra_conditions = _LISTED_PORTS.sub(r"-m \1 --\2port ", rest.partition("reject-with")[0])
    return " ".join(["-A", chain, *conditions, *extra_conditions.split(), "-j", target])


def _rules_with_verdict(rules: Sequence[str], file: str) -> Iterator[Setting]:
    for number, text in enumerate(rules, start=1):
        if verdict := _VERDICT.search(text):
            if verdict[0].lower() == "accept":
                kind = "accept"
            elif _POLICY.search(text):
                kind = "policy"
            else:
                kind = "block"
            yield Setting(text, kind, Source(file, number))


def _blocking_rules(rules: Sequence[str], file: str) -> Iterator[BlockingRule]:
    for number, text in enumerate(rules, start=1):
        rule = next(filter(None, (pattern.fullmatch(text) for pattern in _BLOCKING_RULES)), None)
        if rule and (rule["first"] or rule["address"]):
            ports = range(int(rule["first"]), int(rule["last"] or rule["first"]) + 1) if rule["first"] else None
            yield BlockingRule(ports, rule["address"], Source(file, number))
