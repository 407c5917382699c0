"""Reads how full file systems are: `df`, `df -h`, `df -i`, also with -T (coreutils src/df.c)."""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import FileSystem, MachineFacts
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile

# Without -P, older versions put a long name of a device on a line of its own.
_ROW = lazy_compile(r"^\S*(?:\s+\S+){2,3}\s+(?P<free>\S+)\s+(?P<used>\d{1,3})%\s+(?P<mount>/.*?)\s*$")
_NEXT_TO_NOTHING = lazy_compile(r"\d{1,3}|-\S+|(?P<thousands>[\d.,]+[Kk])")  # a full XFS still shows some kilobytes
_INODES = lazy_compile(r"^Filesystem\s+(?:Type\s+)?Inodes")
_HEADING = lazy_compile(r"^Filesystem\s")


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the file systems with the share that is used, of blocks or of inodes."""
    file_systems: list[FileSystem] = []
    of_inodes = False
    for number, line in enumerate(lines, start=1):
        if _HEADING.match(line):
            of_inodes = _INODES.match(line) is not None
        elif row := _ROW.match(line):
            is_exhausted = row["used"] == "100" and _is_next_to_nothing(row["free"], of_inodes=of_inodes)
            file_systems.append(
                FileSystem(row["mount"], int(row["used"]), of_inodes, Source(file, number), is_exhausted)
            )
    return MachineFacts(file_systems=tuple(file_systems))


def _is_next_to_nothing(free: str, *, of_inodes: bool) -> bool:
    """Say whether the free amount is too small to use.  Some kilobytes are, but some thousand inodes are not."""
    match = _NEXT_TO_NOTHING.fullmatch(free)
    return match is not None and not (of_inodes and match["thousands"])


def read_last_output(lines: Sequence[str], file: str) -> MachineFacts:
    """Like `read`, where other outputs come first: crm report, crm_report and hb_report end sysstats.txt with df."""
    for index, line in enumerate(lines):
        if _HEADING.match(line) and "Mounted on" in line:
            return read([*[""] * index, *lines[index:]], file)
    return MachineFacts()
