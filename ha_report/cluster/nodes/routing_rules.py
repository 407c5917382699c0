"""Follows a packet that a node sends through the output of `ip rule show`.

Source: ip-rule(8).
"""

from collections.abc import Iterable, Iterator
from itertools import zip_longest
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.model.firewall import FirewallRule, PacketCondition
from ha_report.cluster.nodes.firewall import Packet, rule_applies
from ha_report.common.safe_regex import lazy_compile

_RULE = lazy_compile(r"(?P<priority>\d{1,10}):\s+(?P<text>\S.{0,400})")
_ACTION = lazy_compile(r" (blackhole|unreachable|prohibit|lookup|goto|nop)\b")
_REJECTIONS = ("blackhole", "unreachable", "prohibit")
_FIELDS = {"from": "sender", "to": "receiver", "ipproto": "protocol", "sport": "sender-port", "dport": "port"}


class RoutingRule(NamedTuple):
    """A rule of the routing policy."""

    priority: str
    action: str
    text: str
    source: Source
    is_first: bool  # of those with its priority and action; `ip rule del` takes the first that fits


def rejecting_rule(lines: Iterable[Evidence], packet: Packet) -> RoutingRule | None:
    """Return the rule that drops an IPv4 packet for another machine; None if an earlier rule may route it."""
    passed: set[tuple[str, str]] = set()
    for line in lines:
        row = _RULE.match(line.text)
        if row is None or row["text"].rstrip().endswith(" lookup local"):
            continue
        text, source = row["text"].rstrip(), Source(line.file, line.line)
        action = _ACTION.search(text)
        if action is None or text.startswith("not "):
            return None
        conditions = tuple(_conditions(text[: action.start()].split()))
        applies = rule_applies(FirewallRule(text, conditions, "unknown", source), packet)
        if action[1] in _REJECTIONS:
            key = row["priority"], action[1]
            if applies:
                return RoutingRule(*key, text, source, is_first=key not in passed)
            passed.add(key)
        elif applies is not False:
            return None
    return None


def _conditions(words: list[str]) -> Iterator[PacketCondition]:
    for name, value in zip_longest(words[::2], words[1::2], fillvalue=""):
        if (name, value) != ("from", "all"):
            yield PacketCondition(_FIELDS.get(name, "other"), (value,))
