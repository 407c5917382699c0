"""Reads the conditions and the verdict of one rule. Whatever is not understood becomes a condition on "other".

Sources: nft(8), iptables(8), iptables-extensions(8).
"""

from collections.abc import Iterator, Mapping

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.firewall import Destination, FirewallRule, PacketCondition
from ha_report.common.safe_regex import lazy_compile

PROTOCOL_NAMES = {"0": "all", "1": "icmp", "6": "tcp", "17": "udp", "58": "icmpv6", "ipv6-icmp": "icmpv6"}
_NFT_FIELDS = {
    "saddr": "sender",
    "daddr": "receiver",
    "sport": "sender-port",
    "dport": "port",
    "protocol": "protocol",
    "nexthdr": "protocol",
    "l4proto": "protocol",
    "nfproto": "family",
    "state": "state",
    "type": "icmp-type",
    "flags": "tcp-flags",
    "daddr type": "receiver-type",
}
_NFT_CONDITION = lazy_compile(
    r"(?<!\S)(?:(?P<header>ip6?|tcp|udp|sctp|th|icmp|icmpv6|meta|ct|fib) (?P<key>daddr type|\w+)|[io]if(?:name)?)"
    r" (?P<negation>!= )?(?P<values>\{[^{}]*\}|\S+)"
)
_NFT_VERDICT = lazy_compile(
    r'(?<!\S)(?:(?P<verdict>accept|drop|return)|(?P<reject>reject\b.*|(?:xt target "?|# xt_)REJECT"?)'
    r"|(?P<call>jump|goto) (?P<target>\S+)|(?:queue|vmap|dnat (?:ip6? )?to|redirect|tproxy|notrack|synproxy)\b.*"
    r'|(?:xt target "?|# xt_)(?!LOG|NFLOG|MARK|CONNMARK|TCPMSS)[A-Z]+"?)$'
)
# The ways in which nft has printed `--syn` of iptables.
_NFT_SYN = lazy_compile(
    r"tcp flags (?:(!= )?syn / fin,syn,rst,ack|& \(fin ?\| ?syn ?\| ?rst ?\| ?ack\) (?:== |(!= ))syn)(?!\S)"
)
_NFT_SET_NAME = lazy_compile(r"(?<= )@(\S+)")
_NFT_VERDICT_MAP = lazy_compile(r" vmap \{([^{}]*)\}$")
_NFT_NO_CONDITION = lazy_compile(
    r'(?<!\S)(?<!jump )(?<!goto )(?:counter\b|log\b(?: prefix "[^"]*"| (?:level|flags|group) \w+)*)'
)
_NFT_OPERATOR = lazy_compile(r" [.&|<>!/]=? ")
_IPTABLES_FIELDS = {
    "-p": "protocol",
    "-s": "sender",
    "-d": "receiver",
    "-i": "interface",
    "-o": "interface",
    "--sport": "sender-port",
    "--sports": "sender-port",
    "--dport": "port",
    "--dports": "port",
    "--state": "state",
    "--ctstate": "state",
    "--icmp-type": "icmp-type",
    "--icmpv6-type": "icmp-type",
    "--src-range": "sender",
    "--dst-range": "receiver",
    "--dst-type": "receiver-type",
    "--tcp-flags FIN,SYN,RST,ACK": "tcp-flags",
}
_IPTABLES_CONDITION = lazy_compile(rf"(?<!\S)(! )?({'|'.join(_IPTABLES_FIELDS)}) (!?)(\S+)")
_IPTABLES_NO_CONDITION = lazy_compile(
    r"^-A \S+|-m (?:tcp|udp|sctp|icmp6?|multiport|state|conntrack|iprange|addrtype)\b"
)
_IPTABLES_TARGET = lazy_compile(r" -([jg]) (\S+)")
_IPTABLES_VERDICTS = {"ACCEPT": "accept", "DROP": "drop", "REJECT": "drop", "RETURN": "return"}
_TARGETS_THAT_DIVERT = ("DNAT", "REDIRECT", "TPROXY", "NOTRACK", "CT")
_DESTINATION = lazy_compile(
    r"(?:(?:dnat (?:ip6? )?to|redirect to|-j DNAT --to-destination) \[?(?P<address>[\d.]{7,15}|[0-9a-f:]{2,39}(?=\]))?\]?:"
    r"|-j REDIRECT --to-ports )(?P<port>\d{1,5})$"
)
_TARGETS_WITHOUT_VERDICT = ("LOG", "NFLOG", "AUDIT", "TRACE", "MARK", "CONNMARK", "TCPMSS", "DSCP")


def nft_rules(text: str, source: Source, sets: Mapping[str, str]) -> Iterator[FirewallRule]:
    """Yield the rule of a line if it has a verdict, or one rule for each entry of its verdict map.

    `sets` has the elements of the table's named sets and maps, in braces.
    """
    expanded = _NFT_SET_NAME.sub(lambda name: sets.get(name[1], name[0]), text)
    expanded = _NFT_SYN.sub(r"tcp flags \1\2syn", expanded)
    statements = [expanded]
    if verdict_map := _NFT_VERDICT_MAP.search(expanded):
        key = expanded[: verdict_map.start()]
        statements = [f"{key} {entry.strip().replace(' : ', ' ')}" for entry in verdict_map[1].split(",")]
    for statement in statements:
        words = _NFT_NO_CONDITION.sub("", statement).strip()
        if end := _NFT_VERDICT.search(words):
            verdict = "drop" if end["reject"] else end["verdict"] or end["call"] or "unknown"
            conditions = tuple(_nft_conditions(words[: end.start()]))
            yield FirewallRule(text, conditions, verdict, source, end["target"], destination=_destination(end[0]))


def _destination(text: str) -> Destination | None:
    match = _DESTINATION.search(text)
    return Destination(match["address"], int(match["port"])) if match else None


def _nft_conditions(text: str) -> Iterator[PacketCondition]:
    if operator := _NFT_OPERATOR.search(text.replace(" != ", " == ")):
        yield PacketCondition("other")
        text = text[: operator.start()]
    for match in _NFT_CONDITION.finditer(text):
        header, key = match["header"], match["key"]
        if header in ("ip", "ip6"):
            family = "ipv4" if header == "ip" else "ipv6"
            yield PacketCondition("family", (family,))
        elif header in ("tcp", "udp", "sctp", "icmp", "icmpv6"):
            yield PacketCondition("protocol", (header,))
        if header is None:
            field = "interface"
        elif match[0] == "ct status dnat":
            field = "state"
        elif header == "fib" and key != "daddr type":
            field = "other"
        else:
            field = _NFT_FIELDS.get(key, "other")
        yield _condition(field, match["values"], is_negated=bool(match["negation"]))
    if _NFT_CONDITION.sub("", text).strip():
        yield PacketCondition("other")


def iptables_rules(text: str, source: Source) -> Iterator[FirewallRule]:
    """Yield the rule of a line of `iptables-save` if it has a verdict."""
    end = _IPTABLES_TARGET.search(text)
    if end is None or end[2] in _TARGETS_WITHOUT_VERDICT or (end[2] == "CT" and "--notrack" not in text):
        return
    options = _IPTABLES_NO_CONDITION.sub("", text[: end.start()])
    conditions = [
        _condition(_IPTABLES_FIELDS[option], values, is_negated=bool(before or behind))
        for before, option, behind, values in _IPTABLES_CONDITION.findall(options)
    ]
    if _IPTABLES_CONDITION.sub("", options).strip():
        conditions.append(PacketCondition("other"))
    if end[2] in _IPTABLES_VERDICTS:
        yield FirewallRule(text, tuple(conditions), _IPTABLES_VERDICTS[end[2]], source)
    elif end[2] in _TARGETS_THAT_DIVERT:
        yield FirewallRule(text, tuple(conditions), "unknown", source, destination=_destination(text))
    else:
        action = "goto" if end[1] == "g" else "jump"
        yield FirewallRule(text, tuple(conditions), action, source, end[2])


def _condition(field: str, text: str, *, is_negated: bool) -> PacketCondition:
    values = [value.strip('{}" ').lower() for value in text.split(",")]
    if any(value.startswith(("@", "$")) for value in values):
        return PacketCondition("other")
    if field == "protocol":
        values = [PROTOCOL_NAMES.get(value, value) for value in values]
    return PacketCondition(field, tuple(values), is_negated)
