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
_NFT_HOOK = lazy_compile(r"type (filter|nat) hook (\w+) ")
_NFT_SET = lazy_compile(r"(?:set|map) (\S+) \{")
_SAVING_PROGRAM = lazy_compile(r"ip6?tables(?:-legacy)?")
_IPTABLES_CHAIN = lazy_compile(r"(?:-[ANP] |:)(\S+) ?(.*)")
_DIRECTIONS: dict[str, Direction] = {
    "ingress": "in",
    "prerouting": "in",
    "input": "in",
    "output": "out",
    "postrouting": "out",
}
_IP_VERSIONS = {"ip": (4,), "ip6": (6,), "inet": (4, 6), "netdev": (4, 6)}
_IPTABLES_PROGRAMS = {"ip": "iptables", "ip6": "ip6tables"}
_IPTABLES_TABLES = ("filter", "mangle", "raw", "security", "nat")
_LISTED_CHAIN = lazy_compile(r"Chain (\S+) \((?:policy (\w+))?")
# Packets, bytes, target, protocol, options, interfaces in and out, source, destination, and further conditions.
_LISTED_RULE = lazy_compile(r"\d+\w? +\d+\w? +(\S+) +(\S+) +(?:-- +)?(\S+) +(\S+) +(\S+) +(\S+) *(.*)")
_LISTED_PORTS = lazy_compile(r"(udp|tcp|multiport) ([sd])p(?:ts?:|orts )")
_LISTED_OPTIONS = {"state": "--state", "ctstate": "--ctstate", "icmptype": "--icmp-type"}


class _TableReader:
    """Collects the chains of one table."""

    def __init__(self, program: str, name: str, ip_versions: tuple[int, ...]) -> None:
        self.program = program
        self.name = name
        self.ip_versions = ip_versions
        self.chains: dict[str, list[FirewallRule]] = {}
        self.hooks: dict[str, str] = {}
        self.policies: dict[str, FirewallRule] = {}
        self.nat_chains: set[str] = set()
        self.sets: dict[str, str] = {}
        self.open_chain: str | None = None
        self.open_set: str | None = None

    def read(self, text: str, line: str, source: Source) -> None:
        """Take in a line, of which `text` is the part without annotations."""
        if row := _IPTABLES_CHAIN.fullmatch(text):
            chain, rest = row.groups()
            self._add(chain, iptables_rules(text, source), line, source)
            if chain.isupper():
                self.hooks[chain] = chain.lower()
            if rest in ("ACCEPT", "DROP"):
                self.policies[chain] = FirewallRule(text, (), rest.lower(), source)
        else:
            self._read_nft(text, line, source)

    def _read_nft(self, text: str, line: str, source: Source) -> None:
        if text.startswith("chain "):
            self.open_chain = text.split()[1]
            self.chains[self.open_chain] = []
        elif text == "}":
            self.open_chain = self.open_set = None
        elif named_set := _NFT_SET.fullmatch(text):
            self.open_set = named_set[1]
        elif self.open_set:
            self._add_elements(self.open_set, text)
        elif text.startswith("flags dormant"):
            self.ip_versions = ()
        elif self.open_chain and (hook := _NFT_HOOK.match(text)):
            self.hooks[self.open_chain] = hook[2]
            if hook[1] == "nat":
                self.nat_chains.add(self.open_chain)
            action = "drop" if "policy drop" in text else "accept"
            self.policies[self.open_chain] = FirewallRule(text, (), action, source)
        elif self.open_chain:
            self._add(self.open_chain, nft_rules(text, source, self.sets), line, source)

    def _add_elements(self, name: str, text: str) -> None:
        """Take in a line of a set.  A set that is long, or whose elements expire, stays unknown."""
        if text.startswith("elements = ") or not self.sets.get(name, "}").endswith("}"):
            self.sets[name] = f"{self.sets.get(name, '')} {text.removeprefix('elements = ')}".strip()
            if len(self.sets[name]) > _MAX_LENGTH or " expires " in text:
                del self.sets[name]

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
            is_nat = chain in self.nat_chains or self.name == "nat"
            if hook in _DIRECTIONS and (hook == "prerouting" or not is_nat):
                program, table = self._owner(chain)
                yield PacketFilter(
                    direction=_DIRECTIONS[hook],
                    first_chain=chain,
                    chains=self.chains,
                    policy=self.policies.get(chain),
                    ip_versions=self.ip_versions,
                    is_firewalld="firewalld" in self.name or "INPUT_ZONES" in self.chains,
                    hook=hook,
                    program=program,
                    table=table,
                    is_nat=is_nat,
                )

    def _owner(self, chain: str) -> tuple[str, str]:
        """Return the program that manages a chain, and its name for the table.  nft also lists those of iptables."""
        family, _, name = self.name.partition(" ")
        if family in _IPTABLES_PROGRAMS and name in _IPTABLES_TABLES and chain == self.hooks[chain].upper():
            return _IPTABLES_PROGRAMS[family], name
        return self.program, self.name


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the packet filters of all tables."""
    texts = _in_iptables_save_syntax([_ANNOTATIONS.sub("", line[:_MAX_LENGTH]).strip() for line in lines])
    iptables = "iptables"
    tables = [_iptables_table(iptables, "filter")]
    for number, (text, line) in enumerate(zip(texts, lines, strict=True), start=1):
        if text.startswith("table "):
            words = text.split()
            tables.append(_TableReader("nft", " ".join(words[1:3]), _IP_VERSIONS.get(words[1], ())))
        elif text.startswith(("#", "$")) and tables[-1].open_chain is None and (named := _SAVING_PROGRAM.search(text)):
            if text.startswith("$") or not iptables.startswith(named[0]):  # its own heading omits "-legacy"
                iptables = named[0]
            tables.append(_iptables_table(iptables, "filter"))
        elif text.startswith("*"):
            tables.append(_iptables_table(iptables, text[1:]))
        else:
            tables[-1].read(text, line, Source(file, number))
    return with_summaries([*table.filters() for table in tables])


def _iptables_table(program: str, name: str) -> _TableReader:
    return _TableReader(program, name, (6,) if program.startswith("ip6") else (4,))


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
