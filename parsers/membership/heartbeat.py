"""Reads Heartbeat's ha.cf, and the state of links in the output of cl_status.

    keepalive 1                     seconds, or with unit: 500ms
    deadtime 6
    ucast eth0 192.168.100.102      also bcast, mcast, serial
    node node01

    node01 eth1 dead                cl_status hblinkstatus, with the node and the link before it

Source: Heartbeat's ha.cf(5), heartbeat/config.c (get_msec); tools/cl_status.c.
"""

from collections.abc import Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import Link, Member, StackFacts
from parsers.membership.builder import FactsBuilder, StrippedLine

_DIRECTIVE = when_used(r"(?P<name>[a-z_]+)(?:\s+|=\s*)(?P<value>(?:[^#\s]+(?:\s+[^#\s]+)*)?)\s*(?:#.*)?")
_TIME = when_used(r"(?P<number>[0-9]{1,9}(?:\.[0-9]{1,9})?)\s*(?P<unit>ms|us|s|sec|m|min|h)?")
_SECONDS = {"us": 1e-6, "ms": 1e-3, None: 1.0, "s": 1.0, "sec": 1.0, "m": 60.0, "min": 60.0, "h": 3600.0}
_MEDIA = ("bcast", "ucast", "mcast", "mcast6", "serial")
_TYPICAL = ("keepalive", "deadtime", "initdead", "auto_failback", "udpport", "crm")
_NOT_KEPT = frozenset(
    "keepalive warntime initdead udpport auto_failback logfacility debugfile debug debuglevel use_logd crm baud stonith"
    " stonith_host watchdog ping ping_group hbaping hopfudge deadping respawn apiauth autojoin compression"
    " compression_threshold traditional_compression conn_logd_time logd syslogmsgfmt coredumps cpu_load realtime rtprio"
    " nice_failback uuidfrom msgfmt max_rexmit_delay max_swapouts memreserve release2 pacemaker deadtime_ping include"
    " record_config_changes record_pengine_inputs enable_config_writes quorum_server env normalpoll".split()
)
_LINK = when_used(r"(?P<node>\S+) (?P<link>\S+) (?P<state>up|dead)")
_RUNS = when_used(r"Heartbeat is (?:running|stopped) on this machine\.?")


def is_ha_cf_line(text: str) -> bool:
    """Return whether a line occurs only in ha.cf."""
    found = _DIRECTIVE.fullmatch(text)
    return found is not None and found["name"] in _TYPICAL and found["value"] != ""


def is_cl_status_line(text: str) -> bool:
    """Return whether a line occurs only in cl_status's output."""
    return _RUNS.fullmatch(text) is not None


def read_ha_cf(lines: Sequence[StrippedLine], file: str) -> StackFacts:
    """Return the facts in ha.cf."""
    facts = FactsBuilder(file)
    facts.values["stack"] = "heartbeat"
    nodes: list[Member] = []
    links: list[Link] = []
    for line in lines:
        if line.text.startswith("#"):
            continue
        found = _DIRECTIVE.fullmatch(line.text)
        if found is None or not _take(found["name"], found["value"], line, facts, nodes, links):
            facts.undecoded.append(facts.source(line))
    facts.values |= {"nodes": tuple(nodes), "links": tuple(links)}
    return facts.build(lines[0])


def _take(
    name: str, value: str, line: StrippedLine, facts: FactsBuilder, nodes: list[Member], links: list[Link]
) -> bool:
    """Read a directive; return whether its name is known."""
    source = facts.source(line)
    if name == "node":
        nodes += [Member(word, None, (), None, source) for word in value.split()]
    elif name in _MEDIA:
        links += [Link(device, None, address, None, source) for device, address in _media(name, value)]
        media = facts.values.get("transport", "").split()
        facts.set("transport", " ".join(dict.fromkeys([*media, name])), line)
    elif name == "deadtime":
        facts.set("deadtime_s", _seconds(value), line)
    elif name == "cluster":
        facts.set("cluster_name", value or None, line)
    elif name == "logfile":
        facts.set("logfile", value or None, line)
    else:
        return name in _NOT_KEPT
    return True


def _media(name: str, value: str) -> list[tuple[str, str | None]]:
    """Return each device of a directive, with the peer's address; bcast and serial may have several devices."""
    words = value.split()
    if name in ("bcast", "serial"):
        return [(word, None) for word in words]
    return [(words[0], words[1] if len(words) > 1 else None)] if words else []


def _seconds(value: str) -> float | None:
    found = _TIME.fullmatch(value)
    return float(found["number"]) * _SECONDS[found["unit"]] if found else None


def read_cl_status(lines: Sequence[StrippedLine], file: str) -> StackFacts:
    """Return the links and their state; other lines of the tool do not show what their states belong to."""
    facts = FactsBuilder(file)
    facts.values["stack"] = "heartbeat"
    matches = [(line, match) for line in lines if (match := _LINK.fullmatch(line.text))]
    links = [Link(match["link"], match["node"], None, match["state"], facts.source(line)) for line, match in matches]
    if matches:
        facts.set("links", tuple(links), matches[0][0])
    return facts.build(lines[0])
