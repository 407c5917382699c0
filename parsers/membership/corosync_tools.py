"""Reads corosync-cfgtool -s (and -n), corosync-quorumtool -s, and the state in corosync-qdevice-tool -s.

    LINK ID 0 udp                       RING ID 0                                          until 2.4
        addr    = 192.168.100.101           id      = 10.0.0.1
        status:                             status  = Marking ringid 0 interface 10.0.0.1 FAULTY
            nodeid:          2: connected

    Quorate:          Yes
    Flags:            2Node Quorate WaitForAll

Sources: corosync's tools/corosync-cfgtool.c and corosync-quorumtool.c of 1.4, 2.4, 3.0 and 3.1.
"""

import re
from collections.abc import Sequence

from ha_report.cluster.model.configuration import Link, Member
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.placement.cib.values import boolean
from parsers.membership.builder import FactsBuilder, StrippedLine, number

_LOCAL = lazy_compile(r"Local node ID (?P<id>\d{1,10})(?:, transport (?P<transport>\S+))?")
_LINK = lazy_compile(r"(?:RING|LINK) ID (?P<id>\d+)(?: .*)?")
_ADDRESS = lazy_compile(r"(?:id|addr)\s*=\s*(?P<address>\S+)")
_STATUS = lazy_compile(r"status\s*=\s*(?P<state>.*)")
_PEER = lazy_compile(r"(?:nodeid:?|node)\s+(?P<id>\d{1,10}):\s*(?P<state>.+)")
_PEER_HEAD = lazy_compile(r"nodeid: (?P<id>\d{1,10})(?: (?:reachable|remote|external).*)?")
_PEER_LINK = lazy_compile(r"LINK: (?P<id>\d+) \S+ \((?P<address>[^()]*?)->[^()]*\) ?(?P<state>.*?)(?: mtu: .*)?")
_RAW_STATE = lazy_compile(r"link enabled:(?P<enabled>\d)\s+link connected:(?P<connected>\d)")
_IGNORED_LINE = lazy_compile(r"Printing (?:ring|link) status\.|status:|onwire \(min/max/cur\).*")
CFGTOOL_SIGNATURE = lazy_compile(r"Printing (?:ring|link) status\.|Local node ID \d.*")

_SETTING = lazy_compile(r"(?P<name>[A-Z][A-Za-z ]*?):\s*(?P<value>.*)")
_MEMBER = lazy_compile(
    r"(?P<id>\d{1,10}|0x[0-9a-fA-F]{1,8})\s+(?P<votes>\d{1,6})\s+(?:(?:[A-Z,]+)\s+)?(?P<name>\S+)(?P<local> \(local\))?"
)
QUORUMTOOL_SIGNATURE = lazy_compile(
    r"(?:Quorum provider|Quorum type|Highest expected|Total votes):.*|(?:Quorum|Votequorum|Qdevice-net) information"
)
_DEVICE_HEADINGS = ("Qdevice information", "Qdevice-net information", "QNetd information")
_DEVICE_STATE = lazy_compile(r"State:\s+(?P<state>Connect\w*(?: \w+)?)")
_IGNORED_FIELDS = frozenset(
    {
        "Date",
        "Quorum provider",
        "Quorum type",
        "Nodes",
        "Ring ID",
        "Highest expected",
        "Quorum",
        "Version",
        "Node votes",
    }
)
_TABLE = lazy_compile(r"-+|(?:Quorum|Votequorum|Membership) information|Nodeid\s+Votes.*")
# The quorum device's row; "(votes 1)" is what it could give.  `pcs quorum status` marks nodes as NR also without a device.
DEVICE_ROW = lazy_compile(r"0(?:x0{8})?\s+(?P<votes>\d{1,6})\s+Qdevice\b.*")


def read_cfgtool(lines: Sequence[StrippedLine], facts: FactsBuilder) -> None:
    """Add the links with their state, for each node if the output has it."""
    links: list[Link] = []
    name, address, peer = "", None, None  # in the headings above the current line
    for source, text in lines:
        if match := _LOCAL.fullmatch(text):
            facts.set("local_id", int(match["id"]), source)
            facts.set("transport", match["transport"], source)
        elif match := _LINK.fullmatch(text):
            name, address = match["id"], None
        elif match := _ADDRESS.fullmatch(text):
            address = match["address"]
        elif match := _PEER_HEAD.fullmatch(text):
            peer = match["id"]
        elif match := _STATUS.fullmatch(text):
            links.append(Link(name, None, address, match["state"] or None, source))
        elif match := _PEER.fullmatch(text):
            links.append(Link(name, match["id"], address, _state(match["state"]), source))
        elif match := _PEER_LINK.fullmatch(text):
            links.append(Link(match["id"], peer, match["address"], _state_of_peer_link(match["state"]), source))
        elif not _IGNORED_LINE.fullmatch(text):
            facts.undecoded.append(source)
    facts.values["links"] = tuple(links)


def _state(text: str) -> str:
    """Return a link's state as corosync 3.1 names it; 3.0 prints digits."""
    match = _RAW_STATE.match(text)
    if match is None:
        return text
    return "connected" if match["connected"] == "1" else "disconnected"


def _state_of_peer_link(text: str) -> str:
    """Return a link's state in `cfgtool -n`, which prints nothing for a link that is not connected."""
    return "connected" if "connected" in text.split() else "disconnected"


def read_quorumtool(lines: Sequence[StrippedLine], facts: FactsBuilder) -> None:
    """Add the votes and the members, and whether the quorum device is connected."""
    members: list[Member] = []
    is_about_device = False
    for source, text in lines:
        if text in _DEVICE_HEADINGS or QUORUMTOOL_SIGNATURE.fullmatch(text):
            is_about_device = text in _DEVICE_HEADINGS
        if text.startswith("State:") and (match := _DEVICE_STATE.fullmatch(text)):
            facts.set("device_connected", match["state"] == "Connected", source)
        elif is_about_device:
            continue
        elif match := DEVICE_ROW.fullmatch(text):  # first, as the row of a device that votes looks like a member's
            facts.set("device_votes", int(match["votes"]), source)
        elif match := _MEMBER.fullmatch(text):
            member = Member(match["name"], _node_id(match["id"]), (), int(match["votes"]), source)
            members.append(member)
            local_id = member.id if match["local"] else None
            facts.set("local_id", local_id, source)
        elif (setting := _SETTING.fullmatch(text)) and _read_setting(setting["name"], setting["value"], source, facts):
            continue
        elif not _TABLE.fullmatch(text):
            facts.undecoded.append(source)
    facts.values["nodes"] = tuple(members)


def _node_id(text: str) -> int | None:
    """Return a node id; with -H it is hexadecimal."""
    return int(text, 16) if re.fullmatch(r"0x[0-9a-fA-F]{1,8}", text) else number(text)


def _read_setting(name: str, value: str, source: Source, facts: FactsBuilder) -> bool:
    """Add a setting to the facts; return whether its name is known."""
    match name:
        case "Quorate":
            facts.set("quorate", boolean(value), source)
        case "Node ID":
            facts.set("local_id", _node_id(value), source)
        case "Expected votes":
            facts.set("expected_votes", number(value), source)
        case "Total votes":
            facts.set("total_votes", number(value), source)
        case "Quorum" if "Activity blocked" in value and "quorate" not in facts.values:  # its line was left out
            facts.set("quorate", False, source)
        case "Flags":
            flags = value.split()
            facts.set("two_node", "2Node" in flags, source)
            facts.set("wait_for_all", "WaitForAll" in flags, source)
        case _:
            return name in _IGNORED_FIELDS
    return True
