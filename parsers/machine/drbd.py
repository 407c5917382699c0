"""Reads the connections of DRBD: /proc/drbd of DRBD 8, and `drbdadm status` of DRBD 9.

Sources: drbd_seq_show() of DRBD 8; resource_status() of user/v9/drbdsetup.c in drbd-utils, which leaves out what is normal.
"""

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import DrbdConnection, MachineFacts
from ha_report.incident.lines.shell_prompt import command_in
from ha_report.incident.model import Source

_PROC = when_used(r"^\s*(?P<device>\d+): cs:(?P<state>\w+)(?: (?:ro|st):(?P<role>\w+)/\S+)?(?: ds:(?P<disk>\w+)/\S+)?")
_RESOURCE = when_used(r"^(?P<name>[^\s:]+) (?:node-id:\d+ )?role:(?P<role>\w+)")
_DISK = when_used(r"^\s+(?:volume:\d+ )?(?:minor:\d+ )?disk:(?P<disk>\w+)")
_PEER = when_used(r"^\s+[^\s:]+ (?:node-id:\d+ )?(?:connection:(?P<state>\w+)|role:\w+)")


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the connections in the output."""
    return MachineFacts(drbd_connections=tuple(_connections(lines, file)))


def _connections(lines: Sequence[str], file: str) -> Iterator[DrbdConnection]:
    name, role, disk, host = "", None, None, None
    for number, line in enumerate(lines, start=1):
        if prompt := command_in(line.strip()):
            host = prompt.host
        elif match := _PROC.match(line):
            yield DrbdConnection(
                f"drbd{match['device']}", match["state"], match["role"], match["disk"], Source(file, number), host
            )
        elif match := _RESOURCE.match(line):
            name, role, disk = match["name"], match["role"], None
        elif name and (match := _DISK.match(line)):
            disk = disk or match["disk"]
        elif name and (match := _PEER.match(line)):
            yield DrbdConnection(name, match["state"] or "Connected", role, disk, Source(file, number), host)
