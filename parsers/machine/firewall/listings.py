"""Reads the tables and chains of `nft list ruleset`, `iptables-save`, `iptables -S` and `iptables -vnxL`.

Sources: nft(8), iptables(8).
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.configuration import MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.firewall import Direction, FirewallRule, PacketFilter
from ha_report.common.safe_regex import lazy_compile
from parsers.machine.firewall.rule_syntax import PROTOCOL_NAMES, iptables_rules, nft_rules
from parsers.machine.firewall.summaries import with_summaries

_MAX_LENGTH = 2000  # characters of a line; the verdict of a longer rule is unknown
_ANNOTATIONS = lazy_compile(
    r"counter packets \d+ bytes \d+ | ?\[\d+:\d+\]| # (?:handle \d+|progname ).*"
    r'| -m comment --comment (?:"[^"]*"|\S+)| comment "[^"]*"|/\* [^*]* \*/'
)
_PACKETS = lazy_compile(r"(?:counter packets |^\[|^ *)(\d{1,20})[ :]")
_NFT_HOOK = lazy_compile(r"type filter hook (\w+) ")
_IPTABLES_CHAIN = lazy_compile(r"(?:-[ANP] |:)(\S+) ?(.*)")
_DIRECTIONS: dict[str, Direction] = {"prerouting": "in", "input": "in", "output": "out", "postrouting": "out"}
_IP_VERSIONS = {"ip": (4,), "ip6": (6,), "inet": (4, 6)}
_LISTED_CHAIN = lazy_compile(r"Chain (\S+) \((?:policy (\w+))?")
# Packets, bytes, target, protocol, options, interfaces in and out, source, destination, and further conditions.
_LISTED_RULE = lazy_compile(r"\d+\w? +\d+\w? +(\S+) +(\S+) +(?:-- +)?(\S+) +(\S+) +(\S+) +(\S+) *(.*)")
_LISTED_PORTS = lazy_compile(r"(udp|tcp|multiport) ([sd])p(?:ts?:|orts )")
_LISTED_OPTIONS = {"state": "--state", "ctstate": "--ctstate", "icmptype": "--icmp-type"}


class _TableReader:
    """Collects the chains of one table."""

    def __init__(self, heading: str, ip_versions: tuple[int, ...]) -> None:
        self.heading = heading
        self.ip_versions = ip_versions
        self.chains: dict[str, list[FirewallRule]] = {}
        self.hooks: dict[str, str] = {}
        self.policies: dict[str, FirewallRule] = {}
        self.open_chain: str | None = None

    def read(self, text: str, line: str, source: Source) -> None:
        """Take in a line, of which `text` is the part without annotations."""
        if row := _IPTABLES_CHAIN.fullmatch(text):
            chain, rest = row.groups()
            self._add(chain, iptables_rules(text, source), line, source)
            if chain.isupper():
                self.hooks[chain] = chain.lower()
            if rest in ("ACCEPT", "DROP"):
                self.policies[chain] = FirewallRule(text, (), rest.lower(), source)
        elif text.startswith("chain "):
            self.open_chain = text.split()[1]
            self.chains[self.open_chain] = []
        elif text == "}":
            self.open_chain = None
        elif text.startswith("flags dormant"):
            self.ip_versions = ()
        elif self.open_chain and (hook := _NFT_HOOK.match(text)):
            self.hooks[self.open_chain] = hook[1]
            action = "drop" if "policy drop" in text else "accept"
            self.policies[self.open_chain] = FirewallRule(text, (), action, source)
        elif self.open_chain:
            self._add(self.open_chain, nft_rules(text, source), line, source)

    def _add(self, chain: str, rules: Iterator[FirewallRule], line: str, source: Source) -> None:
        known = self.chains.setdefault(chain, [])
        if len(line) > _MAX_LENGTH:
            known.append(FirewallRule(line[:_MAX_LENGTH], (), "unknown", source))
        elif counter := _PACKETS.search(line):
            known.extend(rule._replace(packets=int(counter[1])) for rule in rules)
        else:
            known.extend(rules)

    def filters(self) -> Iterator[PacketFilter]:
        """Yield the chains that see the node's own packets."""
        for chain, hook in self.hooks.items():
            if hook in _DIRECTIONS and self.heading != "*nat":
                yield PacketFilter(
                    direction=_DIRECTIONS[hook],
                    first_chain=chain,
                    chains=self.chains,
                    policy=self.policies.get(chain),
                    ip_versions=self.ip_versions,
                    is_firewalld="firewalld" in self.heading or "INPUT_ZONES" in self.chains,
                )


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the packet filters of all tables."""
    texts = _in_iptables_save_syntax([_ANNOTATIONS.sub("", line[:_MAX_LENGTH]).strip() for line in lines])
    iptables_versions = (4,)
    tables = [_TableReader("", iptables_versions)]
    for number, (text, line) in enumerate(zip(texts, lines, strict=True), start=1):
        if text.startswith("table "):
            tables.append(_TableReader(text, _IP_VERSIONS.get(text.split()[1], ())))
        elif text.startswith(("#", "$")) and "tables" in text and tables[-1].open_chain is None:
            iptables_versions = (6,) if "ip6tables" in text else (4,)
            tables.append(_TableReader("", iptables_versions))
        elif text.startswith("*"):
            tables.append(_TableReader(text, iptables_versions))
        else:
            tables[-1].read(text, line, Source(file, number))
    return with_summaries([packet_filter for table in tables for packet_filter in table.filters()])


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
    options = {
        "-s": source,
        "-d": destination,
        "-i": inward,
        "-o": outward,
        "-p": PROTOCOL_NAMES.get(protocol, protocol),
    }
    conditions = [f"{name} {value}" for name, value in options.items() if value not in ("*", "all", "0.0.0.0/0")]
    words = _LISTED_PORTS.sub(r"-m \1 --\2port ", rest.partition("reject-with")[0]).split()
    conditions += [_LISTED_OPTIONS.get(word, word) for word in words if word != "[goto]"]
    jump_option = "-g" if "[goto]" in words else "-j"
    return " ".join(["-A", chain, *conditions, jump_option, target])
