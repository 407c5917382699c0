"""Reads the firewall rules that block a node's outgoing pings and TCP connections.

A rule counts only if all its conditions are understood, and no earlier rule may let the packets through.
"""

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.model.core import Source
from ha_report.incident.model.node_system import OutgoingBlock

_DESTINATION = r"(?P<destination>[\d.]{7,15}(?:/\d\d?)?)"
_BLOCKS = (
    lazy_compile(
        rf"(?:ip daddr {_DESTINATION} )?(?:(?P<icmp>icmp type echo-request|(?:ip protocol|meta l4proto) icmp) "
        r"|tcp dport (?P<ports>[\d-]+|\{[\d, -]+\}) )?(?:drop|reject\b.*)"
    ),
    lazy_compile(
        rf"-A OUTPUT (?:-d {_DESTINATION} )?(?:-p (?P<icmp>icmp) (?:(?:-m icmp --icmp-type|icmptype) (?:8|any) )?"
        r"|-p tcp -m \w+ --dports? (?P<ports>[\d,:]+) )?-j (?:DROP|REJECT\b.*)"
    ),
)
_PORT_RANGE = lazy_compile(r"(\d{1,5})(?:[-:](\d{1,5}))?")
_MAY_ACCEPT = lazy_compile(r"\b(?:accept|jump|goto|return|vmap)\b|-[jg] (?!DROP|REJECT|LOG)")
_LOCAL_OR_ESTABLISHED = lazy_compile(
    r'(?i)oif(?:name)? "lo" |OUTPUT -o lo |state (?:related,)?established(?:,related)? '
)
_NEVER_MATCHED = lazy_compile(r"counter packets 0 |^\[0:0\]|^ *0 +0 ")


def outgoing_blocks(rules: Sequence[str], lines: Sequence[str], file: str) -> Iterator[OutgoingBlock]:
    """Yield the blocking rules of the output chains; `rules` are the `lines` without counters and comments."""
    for number, text in _reached_output_rules(rules):
        match = next(filter(None, (pattern.fullmatch(text) for pattern in _BLOCKS)), None)
        if match and not _NEVER_MATCHED.search(lines[number - 1]):
            ports = tuple(
                range(int(first), int(last or first) + 1) for first, last in _PORT_RANGE.findall(match["ports"] or "")
            )
            protocol = None
            if match["icmp"]:
                protocol = "icmp"
            elif match["ports"]:
                protocol = "tcp"
            if protocol or match["destination"]:
                yield OutgoingBlock(text, protocol, ports or None, match["destination"], Source(file, number))


def _reached_output_rules(rules: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Yield the numbered rules of each output chain, up to the first that may accept a new connection."""
    is_output, is_reached = False, True
    for number, text in enumerate(rules, start=1):
        if " hook " in text or text in ("}", "COMMIT"):
            is_output, is_reached = " hook output " in text, True
        elif is_reached and (is_output or text.startswith("-A OUTPUT ")):
            yield number, text
            is_reached = not _MAY_ACCEPT.search(text) or bool(_LOCAL_OR_ESTABLISHED.search(text))
