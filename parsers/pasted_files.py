"""Finds the configuration files of a node in a paste, so that they get the same checks as collected ones.

A file begins below the command that prints it or, for /etc/hosts, at its line for localhost.
"""

import re
from collections.abc import Iterator, Sequence

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.node_system import SystemFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import name_in_caption, parse_any_prompt
from parsers.readers_by_format import reader_of
from parsers.session_outputs import read_output

_PRINTS_HOSTS = lazy_compile(r"\b(?:cat|less|more|[ef]?grep|tail|head)\b[^|;]*/etc/hosts\s*(?:$|\|)")
_PRINTS_HA_CF = lazy_compile(r"\b(?:cat|less|more|[ef]?grep)\b[^|;]*\bha\.cf\s*(?:$|\|)")
_LOCALHOST = lazy_compile(r"\s*(?:127\.0\.0\.1|::1)\s.{0,300}?localhost")
_LINE_OF_HOSTS = lazy_compile(
    r"\s*(?:$|#(?! *(?:cat|pcs|crm\w*) )|[\d.]{7,15}\s+\w|[\da-f]{0,4}:[\da-f]{0,4}:[\da-f:]{0,40}\s+\w)"
)
_LINE_OF_HA_CF = lazy_compile(r"\s*(?:$|#(?! *(?:cat|tail|service|/etc/init)\b)|[a-z_]+(?:\s|$))")
_LOOPBACK_PREFIXES = ("127.", "::1")
_LOOPBACK_NAMES = ("localhost", "ip6-", "loopback")


def hosts_files_in(lines: Sequence[str], file: str) -> Iterator[tuple[str, SystemFacts]]:
    """Yield each /etc/hosts among `lines` whose node is known, with that node."""
    host, end = None, 0
    for index, line in enumerate(lines):
        prompt = parse_any_prompt(line.strip()) if index >= end else None
        if index < end or not line.strip():
            continue
        if prompt and _PRINTS_HOSTS.search(prompt.command):
            host, first = prompt.host, index + 1
        elif _LOCALHOST.match(line):
            first = index
        else:
            host = None if prompt else name_in_caption(line.strip())
            continue
        end = _end_of_block(lines, first, _LINE_OF_HOSTS)
        facts: SystemFacts = read_output(reader_of("hosts"), lines, range(first + 1, end + 1), file)
        if facts.hosts and (node := _owner(facts, host)):
            yield node, facts
        host = None


def _owner(facts: SystemFacts, host: str | None) -> str | None:
    """Return `host` if the file has its name, or else the only machine that the file gives a loopback address."""
    if host and any(short_host_name(name) == short_host_name(host) for entry in facts.hosts for name in entry.names):
        return host
    local = (entry for entry in facts.hosts if entry.address.startswith(_LOOPBACK_PREFIXES))
    names = {short_host_name(name) for entry in local for name in entry.names if not name.startswith(_LOOPBACK_NAMES)}
    return names.pop() if len(names) == 1 and host is None else None


def ha_cf_in(lines: Sequence[str], file: str) -> StackFacts | None:
    """Return the facts in the last ha.cf that a command among `lines` has printed."""
    for index in reversed(range(len(lines))):
        prompt = parse_any_prompt(lines[index].strip()) if "ha.cf" in lines[index] else None
        if prompt and _PRINTS_HA_CF.search(prompt.command):
            numbers = range(index + 2, _end_of_block(lines, index + 1, _LINE_OF_HA_CF) + 1)
            facts: StackFacts = read_output(reader_of("ha.cf"), lines, numbers, file)
            return facts if facts.stack == "heartbeat" else None
    return None


def _end_of_block(lines: Sequence[str], first: int, pattern: re.Pattern[str]) -> int:
    """Return the index of the first line from `first` on that does not match `pattern`."""
    return next((index for index in range(first, len(lines)) if not pattern.match(lines[index])), len(lines))
