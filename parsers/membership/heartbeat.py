"""Reads Heartbeat's ha.cf, and the state of links in the output of cl_status.

    keepalive 1                     seconds, or with unit: 500ms
    deadtime 6
    ucast eth0 192.168.100.102      also bcast, mcast, serial
    node node01

    node01 eth1 dead                cl_status hblinkstatus, with the node and the link before it

Source: Heartbeat's ha.cf(5), heartbeat/config.c (get_msec); tools/cl_status.c.
"""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import Link, Member
from ha_report.common.safe_regex import lazy_compile
from parsers.membership.builder import FactsBuilder, StrippedLine

_DIRECTIVE = lazy_compile(r"(?P<name>[a-z_]+)(?:\s+|=\s*)(?P<value>(?:[^#\s]+(?:\s+[^#\s]+)*)?)\s*(?:#.*)?")
_TIME = lazy_compile(r"(?P<number>[0-9]{1,9}(?:\.[0-9]{1,9})?)\s*(?P<unit>ms|us|s|sec|m|min|h)?")
_SECONDS = {"us": 1e-6, "ms": 1e-3, None: 1.0, "s": 1.0, "sec": 1.0, "m": 60.0, "min": 60.0, "h": 3600.0}
_MEDIA = ("bcast", "ucast", "mcast", "mcast6", "serial")
HA_CF_SIGNATURE = lazy_compile(r"(?:keepalive|deadtime|initdead|auto_failback|udpport|crm)(?:\s+|=\s*)[^#\s].*")
_IGNORED_DIRECTIVES = frozenset(
    "keepalive warntime initdead udpport auto_failback logfacility debugfile debug debuglevel use_logd crm baud stonith"
    " stonith_host watchdog ping ping_group hbaping hopfudge deadping respawn apiauth autojoin compression"
    " compression_threshold traditional_compression conn_logd_time logd syslogmsgfmt coredumps cpu_load realtime rtprio"
    " nice_failback uuidfrom msgfmt max_rexmit_delay max_swapouts memreserve release2 pacemaker deadtime_ping include"
    " record_config_changes record_pengine_inputs enable_config_writes quorum_server env normalpoll".split()
)
_LINK = lazy_compile(r"(?P<node>\S+) (?P<link>\S+) (?P<state>up|dead)")
CL_STATUS_SIGNATURE = lazy_compile(r"Heartbeat is (?:running|stopped) on this machine\.?")


def read_ha_cf(lines: Sequence[StrippedLine], facts: FactsBuilder) -> None:
    """Add the facts in ha.cf."""
    nodes: list[Member] = []
    links: list[Link] = []
    for source, text in lines:
        match = _DIRECTIVE.fullmatch(text)
        name, value = match.groups() if match else ("", "")
        if name == "node":
            nodes += [Member(word, None, (), None, source) for word in value.split()]
        elif name in _MEDIA:
            links += [Link(device, None, address, None, source) for device, address in _media(name, value)]
            media = facts.values.get("transport", "").split()
            facts.set("transport", " ".join(dict.fromkeys([*media, name])), source)
        elif name == "deadtime":
            facts.set("deadtime_s", _seconds(value), source)
        elif name == "cluster":
            facts.set("cluster_name", value or None, source)
        elif name == "logfile":
            facts.set("logfile", value or None, source)
        elif name not in _IGNORED_DIRECTIVES and not text.startswith("#"):
            facts.undecoded.append(source)
    facts.values |= {"nodes": tuple(nodes), "links": tuple(links)}


def _media(name: str, value: str) -> list[tuple[str, str | None]]:
    """Return each device of a directive, with the peer's address; bcast and serial may have several devices."""
    words = value.split()
    if name in ("bcast", "serial"):
        return [(word, None) for word in words]
    if not words:
        return []
    if len(words) == 1:
        return [(words[0], None)]
    return [(words[0], words[1])]


def _seconds(value: str) -> float | None:
    match = _TIME.fullmatch(value)
    return float(match["number"]) * _SECONDS[match["unit"]] if match else None


def read_cl_status(lines: Sequence[StrippedLine], facts: FactsBuilder) -> None:
    """Add the links and their state; other lines of the tool do not show what their states belong to."""
    matches = ((_LINK.fullmatch(text), source) for source, text in lines)
    if links := tuple(Link(row["link"], row["node"], None, row["state"], source) for row, source in matches if row):
        facts.set("links", links, links[0].source)
