"""Reads which processes use a file system: `lsof` and `fuser -v`, also several outputs in one text, each below its prompt.

    COMMAND  PID USER FD   TYPE DEVICE SIZE/OFF    NODE NAME                            lsof /srv/data
    bash    6127 root cwd   DIR  254,3     4096 1048617 /srv/data/web

                         USER        PID ACCESS COMMAND                                 fuser -vm /srv/data
    /srv/data:           root     kernel mount /srv/data
                         root       6127 ..c.. bash

Sources: print_file() and lsof.8 of lsof; print_matches() of psmisc's fuser.c.
"""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import MachineFacts, OpenFile
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import MAX_PROMPT_LENGTH, parse_any_prompt
from parsers.text.plain_text import without_terminal_codes

# FD is a number with the access and the lock, or a word such as cwd; columns before it vary with the options.
_LSOF = lazy_compile(
    r"(?P<process>\S+)\s+(?P<pid>\d{1,9})\s.{0,99}?(?:cwd|rtd|txt|mem|DEL|\d{1,9}[a-zA-Z]{0,2})\s+(?P<type>REG|DIR|BLK|CHR)\s"
    r"[^/]*?(?P<path>/.*)"
)
# lsof adds what it knows of a file: "/srv/a (deleted)", "/mnt (filer:/export)".
_REMARK = lazy_compile(r" \((?:deleted|stat: .*|readlink: .*|[^()\s]+:/[^()]*)\)$")
_FUSER_LABEL = lazy_compile(r"(?P<path>/.*?):(?:\s+(?P<row>\S.*))?")
_FUSER = lazy_compile(
    r"\S+\s+(?:(?P<pid>\d{1,9})\s+[Ff.][r.][c.][e.][m.]|kernel\s+(?P<kernel>mount|knfsd|swap))\s+(?P<name>\S.*)"
)


class _FuserQuery:
    """A path that was passed to fuser, and the processes listed for it."""

    def __init__(self, path: str, host: str | None) -> None:
        self._path, self._host = path, host
        self._mount: str | None = None  # of the file system that it lists
        self._rows: list[OpenFile] = []

    def read_row(self, text: str, source: Source) -> bool:
        """Read a row; return whether the list may continue."""
        row = _FUSER.fullmatch(text)
        if row and row["kernel"] == "mount":
            self._mount = row["name"]
        elif row and row["kernel"] != "swap":
            name, pid = (row["name"], int(row["pid"])) if row["pid"] else ("knfsd", None)
            self._rows.append(OpenFile(self._path, name, pid, self._host, source))
        return bool(row) or not text

    def files(self) -> list[OpenFile]:
        """Return the rows; with -m, a directory that is not a mount point is replaced by its mount point."""
        if self._mount and self._path.startswith(f"{self._mount.rstrip('/')}/"):
            return [row._replace(path=self._mount) for row in self._rows]
        return self._rows


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the open files, at most one per process and directory."""
    lsof_files: dict[tuple[str, str], OpenFile] = {}  # by lsof: the first of a process in each directory
    queries: list[_FuserQuery] = []
    host, in_fuser_output = None, False
    for number, line in enumerate(lines, start=1):
        text, source = without_terminal_codes(line).strip(), Source(file, number)
        if len(line) > MAX_PROMPT_LENGTH or not text:
            continue
        if prompt := parse_any_prompt(text):
            host, in_fuser_output = prompt.host, False
        elif row := _LSOF.fullmatch(text):
            path = _REMARK.sub("", row["path"])
            # A process can have thousands of files open in a directory, and a single one keeps it from being unmounted.
            folder = path if row["type"] != "REG" else path.rpartition("/")[0]
            lsof_files.setdefault((row["pid"], folder), OpenFile(path, row["process"], int(row["pid"]), host, source))
        elif label := _FUSER_LABEL.fullmatch(text):
            queries.append(_FuserQuery(label["path"], host))
            in_fuser_output = queries[-1].read_row(label["row"] or "", source)
        elif in_fuser_output:
            in_fuser_output = queries[-1].read_row(text, source)
    return MachineFacts(
        open_files=(*lsof_files.values(), *(open_file for query in queries for open_file in query.files()))
    )
