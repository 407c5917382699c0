"""The rules of a firewall, in one form for nftables, iptables and firewalld."""

from collections.abc import Mapping
from typing import Literal, NamedTuple

from ha_report.cluster.model.core import Source

Direction = Literal["in", "out"]


class PacketCondition(NamedTuple):
    """A property of a packet, and the values for which a rule applies."""

    # "protocol", "family", "sender", "receiver", "sender-port", "port", "state", "interface", "icmp-type",
    # "receiver-type", "tcp-flags"; "other" for all that is not understood
    field: str
    values: tuple[str, ...] = ()
    is_negated: bool = False

    def port_ranges(self) -> list[range] | None:
        """Return the values as ports; None if one is the name of a set or a service."""
        ranges = []
        for value in self.values:
            bounds = value.replace(":", "-").split("-")
            if not all(bound.isdecimal() for bound in bounds):
                return None
            ranges.append(range(int(bounds[0]), int(bounds[-1]) + 1))
        return ranges


class Destination(NamedTuple):
    """Where a rule of DNAT or REDIRECT sends a packet."""

    address: str | None  # None: the rule names only a port, so the packet stays on the node
    port: int


class FirewallRule(NamedTuple):
    """A rule that decides on a packet or passes it to another chain, or the policy of a chain."""

    text: str  # without counters and comments
    conditions: tuple[PacketCondition, ...]
    verdict: str  # "accept", "drop" (also for a reject), "return", "jump", "goto", "unknown"
    source: Source
    target: str | None = None  # the chain of a jump or goto
    packets: int | None = None  # how many it has matched; None: not counted
    destination: Destination | None = None  # if it sends the packet to one port; its verdict is then "unknown"

    def condition(self, field: str) -> PacketCondition | None:
        """Return the rule's first condition on a field."""
        return next((condition for condition in self.conditions if condition.field == field), None)


class PacketFilter(NamedTuple):
    """A chain that the kernel calls, with the chains of its table. A packet must pass every filter of its direction."""

    direction: Direction
    first_chain: str
    chains: Mapping[str, list[FirewallRule]]
    policy: FirewallRule | None  # None: the listing does not show it
    ip_versions: tuple[int, ...]
    is_firewalld: bool = False
    is_from_zones: bool = False  # firewalld's own summary, which omits its policies and direct rules
    hook: str = "input"  # where the kernel calls it: "ingress", "prerouting", "input", "output", "postrouting"
    program: str | None = None  # that manages its table: "nft", "iptables", "ip6tables-legacy", ...
    table: str = "filter"  # as that program names it, such as "inet filter"; of a summary, its only active zone
    is_nat: bool = False  # it rewrites packets; the rules that do so have the verdict "unknown"
