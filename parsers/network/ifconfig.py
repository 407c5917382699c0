"""Reads ifconfig's output, in the older wording (net-tools 1.60, until 2012) and the newer (2.10).

Locales translate only the field names, not the flags or their order (see po/ in net-tools).  So masks and prefixes are
recognised by their values.
"""

import re
from collections.abc import Iterator

from ha_report.cluster.model.configuration import Address, Interface
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.recognise import IFCONFIG_HEADS

_MAC = r"[0-9A-Fa-f]{2}(?::[0-9A-Fa-f]{2}){5,}"
_OLD_HEAD = lazy_compile(rf"(?P<name>\S+)\s+(?:{'|'.join(IFCONFIG_HEADS)}):.*")
_OLD_MAC = lazy_compile(rf"\s(?P<mac>{_MAC})")
_OLD_INET = lazy_compile(r"inet(?![6\d])[^:\d]{0,20}:\s*(?P<address>[\d.]+).*")
_OLD_MASK = lazy_compile(
    r":(?P<mask>(?:255|254|252|248|240|224|192|128|0)(?:\.\d{1,3}){3})\s*$"
)  # it is the last field
_OLD_INET6 = lazy_compile(
    r"(?:inet6[^:]{0,20}|[^\s:]{1,20} inet6):\s*(?P<address>[0-9A-Fa-f:.]+)(?:/(?P<prefix>\d{1,3}))?(?:\s+[^\s:]{1,30}:(?P<scope>\S+))?.*"
)
_OLD_FLAGS = lazy_compile(r"(?P<flags>(?:\[[^\]]{1,30}\]|[A-Z]+(?: [A-Z]+)*) +)?MTU:(?P<mtu>\d{1,9})\b.*")
_NEW_HEAD = lazy_compile(r"(?P<name>\S+?): flags=\d+<(?P<flags>[^>]*)>\s+(?:metric \d+\s+)?mtu (?P<mtu>\d{1,9}).*")
_NEW_INET = lazy_compile(r"inet (?P<address>[\d.]+)\s+[^\d]{1,40}? (?P<mask>[\d.]+).*")
_NEW_INET6 = lazy_compile(
    r"inet6 (?P<address>[0-9A-Fa-f:.]+)(?:%\S+)?\s+[^\d]{1,40}? (?P<prefix>\d{1,3})(?:\s+[^\d]{1,40}? 0x[0-9a-f]+<(?P<scope>[^<>]*)>)?.*"
)
_NEW_MAC = lazy_compile(rf"(?:ether|infiniband) (?P<mac>{_MAC})\b.*")
_IGNORED_LINE = lazy_compile(
    r"[RT]X[ -]?[^\W\d_]+.*|(?:collisions|衝突)[(:（].*|collisions:.*|loop .*txqueuelen.*|unspec .*"
    r"|(?:Interrupt|Base address|Memory|割り込み|メモリ):.*|device (?:interrupt|memory) .*"
)
# Also in German, French, Portuguese, Czech, Estonian and Swedish.
_SCOPES = {
    "リンク": "link", "ホスト": "host", "グローバル": "global", "compat": "compat", "verbindung": "link", "maschine": "host",
    "lien": "link", "hôte": "host", "máquina": "host", "linka": "link", "värd": "host", "länk": "link",
}  # fmt: skip


class IfconfigReader:
    """Reads lines in order, and remembers the interface."""

    _name: str | None = None  # as ifconfig prints it: "eth0:0" is an address of eth0

    def take(self, text: str, source: Source) -> list[Address | Interface] | None:
        """Return the interface and address in a line; None if ifconfig does not print such lines."""
        if found := _OLD_HEAD.fullmatch(text) or _NEW_HEAD.fullmatch(text):
            self._name = found["name"]
        if self._name is None:
            return None
        rows: list[Address | Interface] = [*_interface(text, source, self._name), *_address(text, source, self._name)]
        return rows if rows or _IGNORED_LINE.fullmatch(text) else None


def _interface(text: str, source: Source, name: str) -> Iterator[Interface]:
    """Read the properties of the interface itself."""
    base = name.partition(":")[0]
    if _OLD_HEAD.fullmatch(text):
        found = _OLD_MAC.search(text)
        mac = found["mac"].lower() if found else None
        yield Interface(base, None, mac, None, source)
    elif found := _NEW_HEAD.fullmatch(text) or _OLD_FLAGS.fullmatch(text):
        flags = (found["flags"] or "").replace(",", " ").split()
        up = "UP" in flags
        yield Interface(
            name=base, up=up, mac=None, mtu=int(found["mtu"]), source=source, carrier="RUNNING" in flags if up else None
        )
    elif found := _NEW_MAC.fullmatch(text):
        yield Interface(base, None, found["mac"].lower(), None, source)


def _address(text: str, source: Source, name: str) -> Iterator[Address]:
    base = name.partition(":")[0]
    label = name if ":" in name else None
    if found := _OLD_INET.fullmatch(text):
        mask = _OLD_MASK.search(text)
        netmask = mask["mask"] if mask else ""
        yield Address(
            interface=base,
            address=found["address"],
            prefix=prefix_of(netmask),
            family=4,
            secondary=None,
            scope=None,
            label=label,
            source=source,
        )
    elif found := _NEW_INET.fullmatch(text):
        yield Address(
            interface=base,
            address=found["address"],
            prefix=prefix_of(found["mask"]),
            family=4,
            secondary=None,
            scope=None,
            label=label,
            source=source,
        )
    elif "inet6" in text and (found := _NEW_INET6.fullmatch(text) or _OLD_INET6.fullmatch(text)):
        scope = None
        if found["scope"]:
            word = found["scope"].lower()
            scope = _SCOPES.get(word, word)
        prefix = int(found["prefix"]) if found["prefix"] else None
        yield Address(
            interface=base,
            address=found["address"],
            prefix=prefix,
            family=6,
            secondary=None,
            scope=scope,
            label=None,
            source=source,
        )


def prefix_of(mask: str) -> int | None:
    """Return the prefix length of a netmask such as 255.255.255.0; None if it is not a netmask."""
    parts = mask.split(".")
    if len(parts) != 4 or not all(re.fullmatch(r"[0-9]{1,3}", part) and int(part) < 256 for part in parts):  # noqa: PLR2004 - bytes
        return None
    bits = "".join(f"{int(part):08b}" for part in parts)
    return bits.count("1") if "01" not in bits else None
