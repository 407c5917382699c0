"""Reads the active zones in `firewall-cmd --list-all[-zones]` as one filter for incoming packets.

Sources: firewall-cmd(1); config/services/ of firewalld.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.configuration import MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.firewall import FirewallRule, PacketCondition, PacketFilter
from ha_report.common.safe_regex import lazy_compile
from parsers.machine.firewall.summaries import with_summaries

_ZONE = lazy_compile(r"\S+(?: \(([a-z, ]+)\))?")
_PORT = lazy_compile(r"(\d{1,5}(?:-\d{1,5})?)/(\w+)")
_UNKNOWN = (PacketCondition("other"),)
# Any other service may open any port.
_SERVICE_PORTS = {
    "high-availability": "2224/tcp 3121/tcp 5403/tcp 5404-5412/udp 9929/tcp 9929/udp 21064/tcp",
    "ssh": "22/tcp",
    "cockpit": "9090/tcp",
    "dhcpv6-client": "546/udp",
    "mdns": "5353/udp",
    "samba-client": "137-138/udp",
    "http": "80/tcp",
    "https": "443/tcp",
    "nfs": "2049/tcp",
    "mysql": "3306/tcp",
    "postgresql": "5432/tcp",
}


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return a filter that refuses what no active zone accepts."""
    rules: list[FirewallRule] = []
    policies = []
    is_active, name, active_names = False, "", []
    for number, line in enumerate(lines, start=1):
        text, source = line.strip(), Source(file, number)
        if zone := _ZONE.fullmatch(line.rstrip()):
            is_active, name = zone[1] is not None, text.split()[0]
        elif is_active:
            rules += [FirewallRule(text, conditions, "accept", source) for conditions in _openings(text)]
            if text.startswith("services:"):
                policies.append(FirewallRule(text, (), "drop", source))
                active_names.append(name)
    if not policies:
        return MachineFacts()
    if len(policies) > 1 or any(line.lstrip().startswith("rule ") for line in lines):
        # The packet may belong to another zone, or a rich rule may refuse it first.
        rules = [rule._replace(conditions=(*rule.conditions, *_UNKNOWN)) for rule in rules]
    replies = policies[0]._replace(conditions=(PacketCondition("state", ("established",)),), verdict="accept")
    zones = PacketFilter(
        direction="in",
        first_chain="zones",
        chains={"zones": [replies, *rules]},
        policy=policies[0],
        ip_versions=(4, 6),
        is_firewalld=True,
        is_from_zones=True,
        table=active_names[0] if len(active_names) == 1 else "",
    )
    return with_summaries([zones])


def _openings(setting: str) -> Iterator[tuple[PacketCondition, ...]]:
    """Yield the conditions of each kind of packet that a line of a zone accepts."""
    key, _, value = setting.partition(":")
    if key == "services":
        for service in value.split():
            if service in _SERVICE_PORTS:
                yield from _port_conditions("port", _SERVICE_PORTS[service])
            else:
                yield _UNKNOWN
    elif key == "ports":
        yield from _port_conditions("port", value)
    elif key == "source-ports":
        yield from _port_conditions("sender-port", value)
    elif key == "protocols" and value:
        yield (PacketCondition("protocol", tuple(value.split())),)
    elif setting == "target: ACCEPT":
        yield ()
    elif "accept" in setting.split():
        yield _UNKNOWN


def _port_conditions(field: str, text: str) -> Iterator[tuple[PacketCondition, ...]]:
    for ports, protocol in _PORT.findall(text):
        yield PacketCondition("protocol", (protocol,)), PacketCondition(field, (ports,))
