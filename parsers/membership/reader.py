"""Reads files about the membership layer: corosync.conf, ha.cf, corosync-cfgtool, corosync-quorumtool, cl_status, and lists of members.

Typical lines show which of them a file is.  Sources: corosync's corosync.conf(5), votequorum(5), tools/corosync-cfgtool.c and
corosync-quorumtool.c of 1.4 to 3.1; Heartbeat's ha.cf(5) and tools/cl_status.c.
"""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.incident.configuration import StackFacts
from ha_report.incident.model import Source
from parsers.membership.builder import StrippedLine
from parsers.membership.corosync_conf import is_corosync_conf_line, read_corosync_conf
from parsers.membership.corosync_tools import is_cfgtool_line, is_quorumtool_line, read_cfgtool, read_quorumtool
from parsers.membership.heartbeat import is_cl_status_line, is_ha_cf_line, read_cl_status, read_ha_cf
from parsers.membership.members_seen import is_line_of_members, members_seen, read_members
from parsers.text.plain_text import plain

# For each kind of file: whether a line is typical of it, and its reader.
_FORMATS = (
    (is_quorumtool_line, read_quorumtool),
    (is_cfgtool_line, read_cfgtool),
    (is_cl_status_line, read_cl_status),
    (is_corosync_conf_line, read_corosync_conf),
    (is_ha_cf_line, read_ha_cf),
    (is_line_of_members, read_members),
)


def read(lines: Sequence[str], file: str) -> StackFacts:
    """Return the facts in the lines; empty facts for any other text."""
    text_lines = [
        StrippedLine(number, text) for number, raw in enumerate(lines, start=1) if (text := plain(raw).strip())
    ]
    for is_typical, read_lines in _FORMATS:
        if any(is_typical(line.text) for line in text_lines):
            return replace(read_lines(text_lines, file), members_seen=members_seen(text_lines, file))
    return StackFacts(Source(file, 1))
