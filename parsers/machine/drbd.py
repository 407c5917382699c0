"""Reads the connections of DRBD (/proc/drbd of DRBD 8, `drbdadm status` of DRBD 9), and drbd.conf with the files of drbd.d.

Sources: drbd_seq_show() of DRBD 8; resource_status() of user/v9/drbdsetup.c in drbd-utils, which leaves out what is normal;
drbd.conf(5) of DRBD 8 and 9.
"""

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import DrbdConnection, DrbdResource, MachineFacts
from ha_report.incident.lines.shell_prompt import command_in
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting

_PROC = when_used(r"^\s*(?P<device>\d+): cs:(?P<state>\w+)(?: (?:ro|st):(?P<role>\w+)/\S+)?(?: ds:(?P<disk>\w+)/\S+)?")
_RESOURCE = when_used(r"^(?P<name>[^\s:]+) (?:node-id:\d+ )?role:(?P<role>\w+)")
_DISK = when_used(r"^\s+(?:volume:\d+ )?(?:minor:\d+ )?disk:(?P<disk>\w+)")
_PEER = when_used(r"^\s+[^\s:]+ (?:node-id:\d+ )?(?:connection:(?P<state>\w+)|role:\w+)")
_PIECE = when_used(r'"[^"]*"|#.*|[{};]|[^\s{};"#]+')
_OPTIONS = ("protocol", "fencing", "fence-peer", "outdate-peer", "quorum")


def read_state(lines: Sequence[str], file: str) -> MachineFacts:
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


def read_conf(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the resources and the common section; in which inner section an option stands differs between versions."""
    sections: list[tuple[str | None, list[Setting], Source]] = []
    options: list[Setting] = []
    depth = 0
    for words, end, source in _statements(lines, file):
        if end == "{" and depth == 0:
            options = []
            if words == ["common"] or words[-2:-1] == ["resource"]:
                sections.append((words[-1] if words[1:] else None, options, source))
        elif end == ";" and depth and words[1:] and words[0] in _OPTIONS:
            options.append(Setting(words[0], words[1], source))
        depth = max(0, depth + (end == "{") - (end == "}"))
    return MachineFacts(drbd_resources=tuple(DrbdResource(name, tuple(rows), at) for name, rows, at in sections))


def _statements(lines: Sequence[str], file: str) -> Iterator[tuple[list[str], str, Source]]:
    """Yield the words before each brace or semicolon, that character, and its line."""
    words: list[str] = []
    for number, line in enumerate(lines, start=1):
        for piece in () if line.startswith("==> ") else _PIECE.findall(line):  # a bundle names each file so
            if piece in "{};":
                yield words, piece, Source(file, number)
                words = []
            elif not piece.startswith("#"):
                words.append(piece.strip('"'))
