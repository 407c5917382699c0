"""Reads which processes use a file system: `lsof` and `fuser -v`, also several outputs in one text, each below its prompt.

    COMMAND  PID USER FD   TYPE DEVICE SIZE/OFF    NODE NAME                            lsof /srv/data
    bash    6127 root cwd   DIR  254,3     4096 1048617 /srv/data/web

                         USER        PID ACCESS COMMAND                                 fuser -vm /srv/data
    /srv/data:           root     kernel mount /srv/data
                         root       6127 ..c.. bash

Sources: print_file() and lsof.8 of lsof; print_matches() of psmisc's fuser.c.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import MachineFacts, OpenFile
from ha_report.incident.lines.shell_prompt import LONGEST, command_in
from ha_report.incident.model import Source
from parsers.text.plain_text import plain

# FD is a number with the access and the lock, or a word such as cwd; columns before it vary with the options.
_LSOF = when_used(
    r"(?P<process>\S+)\s+(?P<pid>\d{1,9})\s.{0,99}?(?:cwd|rtd|txt|mem|DEL|\d{1,9}[a-zA-Z]{0,2})\s+(?P<type>REG|DIR|BLK|CHR)\s"
    r"[^/]*?(?P<path>/.*)"
)
# lsof adds what it knows of a file: "/srv/a (deleted)", "/mnt (filer:/export)".
_REMARK = when_used(r" \((?:deleted|stat: .*|readlink: .*|[^()\s]+:/[^()]*)\)$")
_FUSER_LABEL = when_used(r"(?P<path>/.*?):(?:\s+(?P<row>\S.*))?")
_FUSER = when_used(
    r"\S+\s+(?:(?P<pid>\d{1,9})\s+[Ff.][r.][c.][e.][m.]|kernel\s+(?P<kernel>mount|knfsd|swap))\s+(?P<name>\S.*)"
)


@dataclass
class _Asked:
    """What fuser was asked about, and the processes that it lists."""

    path: str
    mount: str | None = None  # of the file system that it lists
    rows: list[OpenFile] = field(default_factory=list)

    def files(self) -> Iterator[OpenFile]:
        """Yield the rows; with -m, a directory that is not mounted stands for the file system in which it lies."""
        is_other = self.mount is not None and self.path.startswith(f"{self.mount.rstrip('/')}/")
        yield from (row._replace(path=self.mount) if is_other and self.mount else row for row in self.rows)


@dataclass
class _Reader:
    file: str
    host: str | None = None
    listed: dict[tuple[int | None, str], OpenFile] = field(default_factory=dict)  # by lsof: the first in each folder
    asked: list[_Asked] = field(default_factory=list)
    _is_open: bool = False  # the present line can be one of fuser

    def take(self, text: str, source: Source) -> None:
        """Read a line."""
        if prompt := command_in(text):
            self.host, self._is_open = prompt.host, False
        elif row := _LSOF.fullmatch(text):
            path = _REMARK.sub("", row["path"])
            # A process can have thousands of files open in a folder, and a single one keeps it from being unmounted.
            folder = path if row["type"] != "REG" else path.rpartition("/")[0]
            found = OpenFile(path, row["process"], int(row["pid"]), self.host, source)
            self.listed.setdefault((found.pid, folder), found)
        elif label := _FUSER_LABEL.fullmatch(text):
            self.asked.append(_Asked(label["path"]))
            self._is_open = True
            self._take_user(label["row"] or "", source)
        elif self._is_open:
            self._take_user(text, source)

    def _take_user(self, text: str, source: Source) -> None:
        row, asked = _FUSER.fullmatch(text), self.asked[-1]
        if row is None:
            self._is_open = not text
        elif row["kernel"] == "mount":
            asked.mount = row["name"]
        elif row["kernel"] != "swap":
            name, pid = (row["name"], int(row["pid"])) if row["pid"] else ("knfsd", None)
            asked.rows.append(OpenFile(asked.path, name, pid, self.host, source))


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the files that processes use: of each process one in each folder."""
    reader = _Reader(file)
    for number, line in enumerate(lines, start=1):
        if len(line) <= LONGEST and (text := plain(line).strip()):
            reader.take(text, Source(file, number))
    of_fuser = (found for asked in reader.asked for found in asked.files())
    return MachineFacts(open_files=(*reader.listed.values(), *of_fuser))
