"""Reads the rules of a firewall that block UDP ports or hosts: `nft list ruleset`, `iptables-save` and `iptables -S`.

Rules with any other condition are left out: it is not known whether they apply to the cluster's packets.
Sources: nft(8), iptables(8), iptables-extensions(8).
"""

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import BlockingRule, MachineFacts
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting

_PORTS = r"(?P<first>\d{1,5})(?:[-:](?P<last>\d{1,5}))?"
_ADDRESS = r"(?P<address>[0-9a-f.:]{3,45})"
_RULES = (
    when_used(
        rf"(?:ip6? [sd]addr {_ADDRESS} )?(?:udp [sd]port {_PORTS} )?(?:counter packets \d+ bytes \d+ )?(?:drop|reject\b.*)"
    ),
    when_used(
        rf"-A (?:INPUT|OUTPUT) (?:-[sd] {_ADDRESS}/(?:32|128) )?(?:-p udp (?:-m \w+ --[sd]ports? {_PORTS} )?)?-j (?:DROP|REJECT\b.*)"
    ),
)
_VERDICT = when_used(r"\b(?:accept|drop|reject|ACCEPT|DROP|REJECT)\b")
_COUNTERS = when_used(r"counter packets \d+ bytes \d+ | ?\[\d+:\d+\]")
_POLICY = when_used(r"hook input .*policy drop|^(?::|-P )INPUT DROP|^(?:-A INPUT -j )?(?i:drop|reject)\b")


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the rules that block the cluster's packets, and the texts of all that decide on any."""
    return MachineFacts(blocking_rules=tuple(_rules(lines, file)), firewall_rules=tuple(_verdicts(lines, file)))


def _verdicts(lines: Sequence[str], file: str) -> Iterator[Setting]:
    for number, line in enumerate(lines, start=1):
        if verdict := _VERDICT.search(line):
            text = _COUNTERS.sub("", line).strip()
            kind = "accept" if verdict[0].lower() == "accept" else "policy" if _POLICY.search(text) else "block"
            yield Setting(text, kind, Source(file, number))


def _rules(lines: Sequence[str], file: str) -> Iterator[BlockingRule]:
    for number, line in enumerate(lines, start=1):
        rule = next(filter(None, (pattern.fullmatch(line.strip()) for pattern in _RULES)), None)
        if rule and (rule["first"] or rule["address"]):
            ports = range(int(rule["first"]), int(rule["last"] or rule["first"]) + 1) if rule["first"] else None
            yield BlockingRule(ports, rule["address"], Source(file, number))
