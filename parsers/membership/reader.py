"""Reads files about the membership layer: corosync.conf, ha.cf, corosync-cfgtool, corosync-quorumtool, cl_status, and lists of members.

Typical lines show which of them a file is.  Sources: corosync's corosync.conf(5), votequorum(5), tools/corosync-cfgtool.c and
corosync-quorumtool.c of 1.4 to 3.1; Heartbeat's ha.cf(5) and tools/cl_status.c.
"""

from collections.abc import Callable, Sequence
from functools import partial

from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Source
from parsers.membership import corosync_conf, corosync_tools, heartbeat, members_seen
from parsers.membership.builder import FactsBuilder, StrippedLine
from parsers.text.plain_text import without_terminal_codes

# For each kind of file: the lines that occur only in it, its stack, and its reader.
_FORMATS = (
    (corosync_tools.QUORUMTOOL_SIGNATURE, "corosync", corosync_tools.read_quorumtool),
    (corosync_tools.CFGTOOL_SIGNATURE, "corosync", corosync_tools.read_cfgtool),
    (heartbeat.CL_STATUS_SIGNATURE, "heartbeat", heartbeat.read_cl_status),
    (corosync_conf.SIGNATURE_LINE, "corosync", corosync_conf.read),
    (heartbeat.HA_CF_SIGNATURE, "heartbeat", heartbeat.read_ha_cf),
    (members_seen.SIGNATURE_LINE, None, members_seen.read_members),
)


def read(lines: Sequence[str], file: str) -> StackFacts:
    """Return the facts in the lines; empty facts for any other text."""
    return reader_for(lines)(lines, file)


def reader_for(lines: Sequence[str]) -> Callable[[Sequence[str], str], StackFacts]:
    """Return the reader for the kind of file or output that `lines` are."""
    texts = [text for raw in lines if (text := without_terminal_codes(raw).strip())]
    for signature, stack, read_lines in _FORMATS:
        if any(map(signature.fullmatch, texts)):
            return partial(_read_with, read_lines, stack)
    return lambda _lines, file: StackFacts(Source(file, 1))


def _read_with(
    read_lines: Callable[[Sequence[StrippedLine], FactsBuilder], None],
    stack: str | None,
    lines: Sequence[str],
    file: str,
) -> StackFacts:
    stripped = (
        StrippedLine(Source(file, number), without_terminal_codes(raw).strip())
        for number, raw in enumerate(lines, start=1)
    )
    text_lines = [line for line in stripped if line.text]
    if not text_lines:
        return StackFacts(Source(file, 1))
    facts = FactsBuilder(text_lines[0].source, stack)
    read_lines(text_lines, facts)
    facts.values["members_seen"] = members_seen.members_per_output(text_lines)
    return facts.build()
