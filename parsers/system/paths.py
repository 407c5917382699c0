"""Reads the status of paths: paths.txt of ha-report's bundles (bundle-files.md), and outputs of `ls -l` (ls(1))."""

from collections.abc import Iterator, Sequence
from itertools import islice

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import PathStatus, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND

_MODE = r"(?P<mode>[-dbcsp](?:[-r][-w][-xsStT]){3})"
_PATHS_TXT_ROW = lazy_compile(
    rf"{_MODE}\tuid=(?P<uid>\d+)\((?P<owner>[^\t]*)\)\tgid=(?P<gid>\d+)\((?P<group>[^\t]*)\)\t(?P<modified>-?\d{{1,11}})"
    r"\t(?P<changed>-?\d{1,11})\t(?:-|(?P<size>\d{1,20}))\t(?:(?P<checksum>[0-9a-f]+-[0-9a-f]+)|[^\t]*)\t(?P<path>/.*)"
)
_CONTENT_ROW = lazy_compile(r"content\t(?P<kind>[a-z0-9-]+)\t(?P<path>/.*)")
# With -s the blocks come first, and with -Z the context follows the group.
_LS_ROW = lazy_compile(
    rf" *(?:[\d.,]+[KMGT]? +)?{_MODE}[.+]? +\d+ +(?P<owner>\S+) +(?P<group>\S+) +(?:(?:\?|\w+:\S+) +)?(?:\d+, +)?[\d.,]+[KMGT]? "
    r"(?:[A-Z][a-z]{2} [ \d]\d [ \d][\d:]{4}|\d{4}-\d\d-\d\d \d\d:\d\d) (?P<name>.+)"
)
_MAX_LS_ROWS = 5000  # paths of one file; the directory of a database can have millions
_KINDS = {"-": "file", "d": "directory", "b": "block device", "s": "socket"}
_NO_NAME = "UNKNOWN"  # of stat(1)
_SPECIAL_BITS = {3: 0o4000, 6: 0o2000, 9: 0o1000}  # by their place in "drwxr-xr-x"


def read(lines: Sequence[str], file: str) -> SystemFacts:
    """Return one status for each existing or missing path; paths that could not be examined are omitted."""
    return SystemFacts(paths=tuple({row.path: row for row in _parse_paths_txt(lines, file)}.values()))


def read_listing(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the paths that `ls -lR` or `ls -ld` lists, but no links.  Their times are too coarse to tell what came first."""
    return SystemFacts(paths=tuple({row.path: row for row in islice(_parse_ls(lines, file), _MAX_LS_ROWS)}.values()))


def _parse_ls(lines: Sequence[str], file: str) -> Iterator[PathStatus]:
    folder = None
    for number, line in enumerate(lines, start=1):
        if line.startswith("/") and line.endswith(":"):
            folder = line[:-1].rstrip("/")
        elif (row := _LS_ROW.fullmatch(line)) and row["name"] != "..":
            name = row["name"]
            if name.startswith("/"):
                path = name
            elif folder and name != ".":
                path = f"{folder}/{name}"
            else:
                path = folder
            if path:
                yield _existing_path(path, row["mode"], Source(file, number))._replace(
                    owner=row["owner"], group=row["group"]
                )


def _parse_paths_txt(lines: Sequence[str], file: str) -> Iterator[PathStatus]:
    contents = {row["path"]: row["kind"] for row in map(_CONTENT_ROW.fullmatch, lines) if row}
    for number, line in enumerate(lines, start=1):
        if line.startswith("missing\t/"):
            yield PathStatus(line.partition("\t")[2], exists=False, source=Source(file, number))
        elif row := _PATHS_TXT_ROW.fullmatch(line):
            yield _existing_path(row["path"], row["mode"], Source(file, number))._replace(
                owner=row["uid"] if row["owner"] == _NO_NAME else row["owner"],
                group=row["gid"] if row["group"] == _NO_NAME else row["group"],
                size=int(row["size"]) if row["size"] else None,
                modified_us=int(row["modified"]) * SECOND,
                changed_us=int(row["changed"]) * SECOND,
                checksum=row["checksum"],
                content=contents.get(row["path"]),
            )


def _existing_path(path: str, mode: str, source: Source) -> PathStatus:
    bits = sum(1 << (9 - index) for index in range(1, 10) if mode[index] not in "-ST")
    bits += sum(bit for index, bit in _SPECIAL_BITS.items() if mode[index] in "sStT")
    return PathStatus(path, exists=True, source=source, kind=_KINDS.get(mode[0], "other"), mode=bits)
