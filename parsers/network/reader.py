r"""Reads the output of network tools: ip addr, ip link, ip route, ip neigh, ifconfig, route -n, arp, ping.

The meaning of a line follows from its own words, not from its position or indentation, which mails and web pages lose.
So files with several outputs (sysstats.txt of hb_report) can be read, too.

    2: eth0@if6: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP      ip addr
        inet 192.168.200.50/24 brd 192.168.200.255 scope global secondary eth1:vip
    2: eth0    inet 192.168.28.101/24 scope global eth0\       valid_lft forever        ip -o addr
    eth0      Link encap:Ethernet  HWaddr 52:54:00:1A:2B:00                             ifconfig until 2012
     inet addr:192.168.28.101  Bcast:192.168.28.255  Mask:255.255.255.0
    eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500                          ifconfig since then

Facts of several programs about the same interface or address are merged.  Sources: iproute2's ip/ipaddress.c, iproute.c,
ipneigh.c; net-tools' lib/interface.c of 1.60 and 2.10.
"""

import re
from collections.abc import Iterable, Sequence

from ha_report.cluster.model.configuration import Address, Interface, Neighbour, NetworkFacts, Route
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.network.ifconfig import IfconfigReader
from parsers.network.ip import IpReader, Row
from parsers.network.ping import PingReader
from parsers.text.plain_text import without_terminal_codes

MAX_NETWORK_LINE = 10_000  # characters of a line that is read: with -br it has all addresses of an interface
_COMMAND_MARKS = ("+ ", "$ ", "# ", "#####")  # before a command, in files with several outputs
_INTERFACE = lazy_compile(r"^ *\d+: [^\s:]+: <", re.MULTILINE)
_VALID_LAST_LINE = lazy_compile(
    r"valid_lft \w+ preferred_lft (?:forever|\d+sec)|link/\w+ \S+ (?:brd|peer) \S{7,}.*|link/none"
)
_PARTIAL_LINE = lazy_compile(
    r"\d+(?::|$)|(?:l|li|lin|i|in|ine|v|va|val|vali|valid_?|valid_l)$|link|valid_lf|inet(?!.* scope \w)"
)  # the start of a truncated line


def read(lines: Sequence[str], file: str) -> NetworkFacts:
    """Return the network facts; unknown lines count as undecoded only if they are between known ones."""
    ifconfig, ip, ping = IfconfigReader(), IpReader(), PingReader()
    rows: list[Row] = []
    undecoded: list[Source] = []
    unknown: list[Source] = []  # since the last known line
    saw_known_line = False
    for number, raw in enumerate(lines, start=1):
        text, source = without_terminal_codes(raw).strip(), Source(file, number)
        if not text or len(text) > MAX_NETWORK_LINE or text.startswith(_COMMAND_MARKS):
            unknown.clear()
            continue
        line_rows: Sequence[Row] | None = ifconfig.take(text, source)
        if line_rows is None:
            line_rows = ip.take(text, source)
        if line_rows is not None or ping.take(text, source):
            rows += line_rows or ()
            undecoded += unknown
            unknown, saw_known_line = [], True
        elif saw_known_line:
            unknown.append(source)
    network = NetworkFacts(
        interfaces=tuple(row for row in rows if isinstance(row, Interface)),
        addresses=tuple(row for row in rows if isinstance(row, Address)),
        routes=tuple(row for row in rows if isinstance(row, Route)),
        neighbours=tuple(row for row in rows if isinstance(row, Neighbour)),
        pings=tuple(run.build() for run in ping.runs),
        undecoded=tuple(undecoded),
    )
    return without_repeats(network)


def without_repeats(network: NetworkFacts) -> NetworkFacts:
    """Return `network` with one row for each interface and each address."""
    return network._replace(
        interfaces=_merge_by_key((row.name, row) for row in network.interfaces),
        addresses=_merge_by_key(((row.interface, row.address), row) for row in network.addresses),
    )


def is_truncated(text: str) -> bool:
    """Return whether `ip addr` output is truncated: it ends before a link line or before the address lifetimes."""
    before, _, last = text.rstrip().rpartition("\n")
    last = last.strip()
    if _VALID_LAST_LINE.fullmatch(last) or not _INTERFACE.search(f"{before}\n{last}"):
        return False
    is_unfinished = _INTERFACE.match(last) or (last.startswith("inet") and "valid_lft" in before)
    return "\\" not in last and bool(is_unfinished or (not text.endswith("\n") and _PARTIAL_LINE.match(last)))


def _merge_by_key[Merged: (Interface, Address)](rows: Iterable[tuple[object, Merged]]) -> tuple[Merged, ...]:
    """Return one row for each key; later rows fill the missing fields of the first."""
    merged: dict[object, Merged] = {}
    for key, row in rows:
        merged[key] = _fill_missing_fields(merged[key], row) if key in merged else row
    return tuple(merged.values())


def _fill_missing_fields[Merged: (Interface, Address)](row: Merged, later: Merged) -> Merged:
    missing = [name for name, value in row._asdict().items() if value is None]
    return row._replace(**{name: getattr(later, name) for name in missing})
