"""Reads the status of paths: paths.txt of ha-report's bundles (docs/bundle.md)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.model import Source
from ha_report.incident.system_facts import PathStatus, SystemFacts
from ha_report.times import SECOND

_MODE = r"(?P<mode>[-dbcsp](?:[-r][-w][-xsStT]){3})"
_COLLECTED = when_used(
    rf"{_MODE}\tuid=(?P<uid>\d+)\((?P<owner>[^\t]*)\)\tgid=(?P<gid>\d+)\((?P<group>[^\t]*)\)\t(?P<modified>-?\d{{1,11}})"
    r"\t(?P<changed>-?\d{1,11})\t(?:-|(?P<size>\d{1,20}))\t(?:(?P<checksum>[0-9a-f]+-[0-9a-f]+)|[^\t]*)\t(?P<path>/.*)"
)
_KINDS = {"-": "file", "d": "directory", "b": "block device", "s": "socket"}
_NO_NAME = "UNKNOWN"  # of stat(1)
_SPECIAL_BITS = {3: 0o4000, 6: 0o2000, 9: 0o1000}  # by their place in "drwxr-xr-x"


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return each path that exists or is missing once; those that could not be looked at have no row."""
    return SystemFacts(paths=tuple({row.path: row for row in _collected(lines, file)}.values()))


def _collected(lines: Sequence[str], file: str) -> Iterator[PathStatus]:
    for number, line in enumerate(lines, start=1):
        if line.startswith("missing\t/"):
            yield PathStatus(line.partition("\t")[2], exists=False, source=Source(file, number))
        elif row := _COLLECTED.fullmatch(line):
            yield _existing(row["path"], row["mode"], Source(file, number))._replace(
                owner=row["uid"] if row["owner"] == _NO_NAME else row["owner"],
                group=row["gid"] if row["group"] == _NO_NAME else row["group"],
                size=int(row["size"]) if row["size"] else None,
                modified_us=int(row["modified"]) * SECOND,
                changed_us=int(row["changed"]) * SECOND,
                checksum=row["checksum"],
            )


def _existing(path: str, mode: str, source: Source) -> PathStatus:
    bits = sum(1 << (9 - place) for place in range(1, 10) if mode[place] not in "-ST")
    bits += sum(bit for place, bit in _SPECIAL_BITS.items() if mode[place] in "sStT")
    return PathStatus(path, exists=True, source=source, kind=_KINDS.get(mode[0], "other"), mode=bits)
