r"""Reads the output of iproute2's ip (addr, link, route, neigh), and of route -n and arp, which print the same facts.

With -o each address has a single line, in which backslashes replace line ends.  With -br each interface has a single line.
"""

import re

from ha_report.cluster.model.configuration import Address, Interface, Neighbour, Route
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.network.ifconfig import prefix_of

_MAC = r"[0-9A-Fa-f]{2}(?::[0-9A-Fa-f]{2}){5,}"
_IP = r"(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*:?[0-9A-Fa-f.]*)"
_HEAD = lazy_compile(r"\d+: (?P<name>[^\s:@]+)(?:@(?P<parent>[^\s:]+))?: <(?P<flags>[^>]*)>(?P<rest>.*)")
_UNNAMED_PARENT = lazy_compile(r"if\d+|NONE")  # it is in another namespace, or there is none
_MTU = lazy_compile(r"\bmtu (?P<mtu>\d{1,9})")
_LINK = lazy_compile(rf"\blink/(?P<type>\S+)(?: (?P<mac>{_MAC}))?")
_INET = lazy_compile(
    rf"(?:\d+: (?P<name>[^\s:@]+)(?:@\S+)?\s+)?inet(?P<six>6)? (?P<address>{_IP})(?:/(?P<prefix>\d{{1,3}}))?"
    rf"(?: peer {_IP}(?:/(?P<peer_prefix>\d{{1,3}}))?)?(?P<rest>(?:\s.*)?)"
)
_SCOPE = lazy_compile(r"\bscope (?P<scope>\S+)(?P<words>[^\\\\]*)")
_FLAGS = frozenset(
    "secondary temporary dynamic noprefixroute deprecated tentative permanent mngtmpaddr optimistic dadfailed nodad home"
    " autojoin stable-privacy".split()
)
_BRIEF = lazy_compile(
    rf"(?P<name>[^\s@]+)(?:@\S+)?\s{{2,}}(?P<state>UP|DOWN|UNKNOWN|LOWERLAYERDOWN|DORMANT)"
    rf"(?P<rest>(?:\s+(?:(?:{_IP} peer )?{_IP}/\d{{1,3}}|metric \d+))*)"
)
_BRIEF_ADDRESS = lazy_compile(rf"(?P<address>{_IP})(?: peer {_IP})?/(?P<prefix>\d{{1,3}})")
_BRIEF_LINK = lazy_compile(rf"(?P<name>[^\s@]+)(?:@\S+)?\s+[A-Z]+\s+(?P<mac>{_MAC})\s+<(?P<flags>[A-Z,_0-9-]*)>")
_IGNORED_LINE = lazy_compile(
    r"(?:valid_lft|altname|alias|vlan|bond|bridge|bridge_slave|bond_slave|veth|tun|promiscuity)\b.*|[RT]X(?: errors)?: .*|\d+(?: +\d+){3,}"
)

_ROUTE = lazy_compile(
    rf"(?P<type>(?:unicast|local|broadcast|multicast|anycast|unreachable|blackhole|prohibit|throw) )?"
    rf"(?P<destination>default|{_IP}(?:/\d+)?)(?P<rest>(?: (?:via|dev|proto|scope|src|metric|table|nhid|inet6?)\b.*)?)"
)
_NEXT_HOP = lazy_compile(r"nexthop (?P<rest>.*)")
_VIA = lazy_compile(rf"\bvia (?:inet6? )?(?P<gateway>{_IP})")
_WORD_AFTER = {name: lazy_compile(rf"\b{name} (\S+)") for name in ("dev", "scope", "src", "table")}
_MASTER = lazy_compile(r"\bmaster (\S+)")
_TABLE_ROW = lazy_compile(
    rf"(?P<destination>default|{_IP})\s+(?P<gateway>{_IP}|\*|-)\s+(?P<mask>[\d.]+)\s+(?P<flags>[A-Z!]+)"
    r"\s+\d+\s+[\d-]+\s+\d+\s+(?P<interface>\S+)"
)
_TABLE_HEAD = lazy_compile(
    r"Kernel IP routing table|Destination\s+Gateway\s+Genmask\s+.*|Address\s+HWtype\s+HWaddress\s+.*"
)

_STATES = "PERMANENT|NOARP|REACHABLE|STALE|NONE|INCOMPLETE|DELAY|PROBE|FAILED"
_NEIGHBOUR = lazy_compile(
    rf"(?P<address>{_IP}) dev (?P<interface>\S+)(?: lladdr (?P<mac>{_MAC}))?(?: +(?:router|proxy|extern_learn|managed|proto \S+))*"
    rf"(?: +(?:used|ref|probes) \S+)* +(?P<state>{_STATES})(?: .*)?"
)
_ARP = lazy_compile(rf"\S+ \((?P<address>{_IP})\) at (?:(?P<mac>{_MAC})|<incomplete>).* on (?P<interface>\S+)")
_ARP_ROW = lazy_compile(
    rf"(?P<address>{_IP})\s+(?:(?:ether|infiniband)\s+(?P<mac>{_MAC})\s+[A-Z]+|\(incomplete\))\s+(?P<interface>\S+)"
)

Row = Address | Interface | Neighbour | Route


class IpReader:
    """Reads lines in order, and remembers the interface and the route."""

    _name: str | None = None  # of the interface in the line above
    _destination: str | None = None  # of the route to which next hops on the lines below belong

    def take(self, text: str, source: Source) -> list[Row] | None:
        """Return the facts in a line; None if these programs do not print such lines."""
        if text.startswith("valid_lft "):  # below each address
            return []
        for read in (
            self._read_heading,
            self._read_link,
            self._read_inet,
            self._read_neighbour,
            self._read_route,
            self._read_route_table,
            self._read_brief,
        ):
            rows = read(text, source)
            if rows is not None:
                return rows
        if _IGNORED_LINE.fullmatch(text) or _TABLE_HEAD.fullmatch(text):
            return []
        return None

    def _read_heading(self, text: str, source: Source) -> list[Row] | None:
        match = _HEAD.fullmatch(text)
        if match is None:
            return None
        self._name = match["name"]
        mtu, link = _MTU.search(match["rest"]), _LINK.search(match["rest"])
        up, carrier = _up_and_carrier(match["flags"])
        master = _MASTER.search(match["rest"])
        return [
            Interface(
                name=match["name"],
                up=up,
                mac=_mac(link),
                mtu=int(mtu["mtu"]) if mtu else None,
                source=source,
                carrier=carrier,
                master=master[1] if master else None,
                parent=None if _UNNAMED_PARENT.fullmatch(match["parent"] or "") else match["parent"],
            )
        ]

    def _read_link(self, text: str, source: Source) -> list[Row] | None:
        match = _LINK.match(text)
        if match is None or self._name is None:
            return None
        return [Interface(self._name, None, _mac(match), None, source)]

    def _read_inet(self, text: str, source: Source) -> list[Row] | None:
        """Read an address; if the interface's own line is missing, the label contains its name."""
        match = _INET.fullmatch(text)
        scope = _SCOPE.search(match["rest"]) if match else None
        if match is None or not (scope or match["prefix"]):
            return None
        label = None if match["six"] else _label(scope)
        name = match["name"] or self._name
        if not name and label:
            name = label.partition(":")[0]
        if not name:
            return None
        prefix_text = match["peer_prefix"] or match["prefix"]
        prefix = int(prefix_text) if prefix_text else None
        family = 6 if match["six"] else 4
        secondary = "secondary" in match["rest"].split()
        if label == name:
            label = None
        return [
            Address(
                interface=name,
                address=match["address"],
                prefix=prefix,
                family=family,
                secondary=secondary,
                scope=scope["scope"] if scope else None,
                label=label,
                source=source,
            )
        ]

    def _read_neighbour(self, text: str, source: Source) -> list[Row] | None:
        for pattern in (_NEIGHBOUR, _ARP, _ARP_ROW):
            if match := pattern.fullmatch(text):
                mac = match["mac"].lower() if match["mac"] else None
                state = match["state"] if pattern is _NEIGHBOUR else None
                return [Neighbour(match["address"], match["interface"], mac, state, source)]
        return None

    def _read_route(self, text: str, source: Source) -> list[Row] | None:
        """Read a route; one with several next hops has a line for each of them."""
        if self._destination is not None and (match := _NEXT_HOP.fullmatch(text)):
            return [_route_to(self._destination, match["rest"], source)]
        match = _ROUTE.fullmatch(text)
        if match is None or not (match["type"] or match["rest"]):
            return None
        unicast = match["type"] in (None, "unicast ")
        self._destination = match["destination"] if unicast else match["type"] + match["destination"]
        route = _route_to(self._destination, match["rest"], source)
        if unicast and route.interface is None and route.gateway is None:
            return []
        return [route]

    def _read_route_table(self, text: str, source: Source) -> list[Row] | None:
        """Read a row of `route -n`."""
        match = _TABLE_ROW.fullmatch(text)
        if match is None:
            return None
        destination = _network(match["destination"], match["mask"])
        if "!" in match["flags"]:
            destination = f"unreachable {destination}"
        gateway = None if match["gateway"] in ("*", "-", "0.0.0.0") else match["gateway"]  # noqa: S104 - read, not bound to
        interface = None if match["interface"] in ("*", "-") else match["interface"]
        return [Route(destination, interface, gateway, scope=None, source_address=None, source=source)]

    def _read_brief(self, text: str, source: Source) -> list[Row] | None:
        """Read a line of `ip -br addr` or `ip -br link`."""
        if match := _BRIEF_LINK.fullmatch(text):
            up, carrier = _up_and_carrier(match["flags"])
            return [Interface(name=match["name"], up=up, mac=_mac(match), mtu=None, source=source, carrier=carrier)]
        if (match := _BRIEF.fullmatch(text)) is None:
            return None
        name = match["name"]
        is_up = True if match["state"] == "UP" else None
        rows: list[Row] = [Interface(name=name, up=is_up, mac=None, mtu=None, source=source, carrier=is_up)]
        for address in _BRIEF_ADDRESS.finditer(match["rest"]):
            family = 6 if ":" in address["address"] else 4
            rows.append(
                Address(
                    interface=name,
                    address=address["address"],
                    prefix=int(address["prefix"]),
                    family=family,
                    secondary=None,
                    scope=None,
                    label=None,
                    source=source,
                )
            )
        return rows


def _network(address: str, mask: str) -> str:
    """Return a network as ip writes it."""
    prefix = prefix_of(mask)
    if address in ("default", "0.0.0.0") and not prefix:  # noqa: S104 - read, not bound to
        return "default"
    return address if prefix in (None, 32) else f"{address}/{prefix}"


def _up_and_carrier(text: str) -> tuple[bool, bool | None]:
    """Return whether an interface is up, and whether it has a carrier; None if it is down, when that is unknown."""
    flags = text.split(",")
    if "UP" not in flags:
        return False, None
    return True, "LOWER_UP" in flags


def _mac(match: re.Match[str] | None) -> str | None:
    mac = match["mac"].lower() if match and match["mac"] else None
    return mac if mac is not None and mac.strip("0:") else None


def _label(scope: re.Match[str] | None) -> str | None:
    if not scope:
        return None
    words = [word for word in scope["words"].split() if word not in _FLAGS]
    return words[-1] if words else None


def _route_to(destination: str, rest: str, source: Source) -> Route:
    """Return a route from its destination and the text after it."""
    words = {
        name: match[1] for name, pattern in _WORD_AFTER.items() if name in rest and (match := pattern.search(rest))
    }
    via = _VIA.search(rest)
    return Route(
        destination=destination,
        interface=words.get("dev"),
        gateway=via["gateway"] if via else None,
        scope=words.get("scope"),
        source_address=words.get("src"),
        source=source,
        table=words.get("table"),
    )
