"""Reads how DRBD replicates and fences, from drbd.conf and the files of drbd.d.  Source: drbd.conf(5) of DRBD 8 and 9.

resource r0 {
    net { protocol C; fencing resource-only; }
}
"""

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import DrbdResource, MachineFacts
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting

_PIECE = when_used(r'"[^"]*"|#.*|[{};]|[^\s{};"#]+')
_OPTIONS = ("protocol", "fencing", "fence-peer", "outdate-peer", "quorum")


def read(lines: Sequence[str], file: str) -> MachineFacts:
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
