"""Reads the commands that sudo ran, from its lines in any log.

    Nov 23 02:01:35 node01 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/systemctl stop nginx

A command that was refused has the reason before these fields, and is left out.  Sources: "Log format" of sudoers(5);
log_command_execution() of sudo-rs.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fnmatch import fnmatchcase
from functools import lru_cache
from itertools import groupby

from ha_report.files.safe_regex import when_used
from ha_report.files.sudo_programs import LEFT_OUT, ON_FILES, WITH_ARGUMENTS
from ha_report.incident.model import Source
from ha_report.incident.system_facts import SudoCommand, SystemFacts
from parsers.logs.headers import LineReader
from parsers.system.local_times import NodeTime
from parsers.text.plain_text import plain

MOST = 2000  # commands of one file; some services run sudo every second
LONGEST = 2000  # characters of a line
Lines = list[tuple[int, str]]  # with their numbers
_RAN = when_used(r"(?P<user>[^\s:;]+) : +(?:HOST|TTY|CHROOT|PWD)=.*? ; COMMAND=(?P<command>\S.*)")


def thinned(lines: Lines) -> Lines:
    """Return at most MOST lines: first those of commands that were typed at a terminal, and of each kind the latest."""
    if len(lines) <= MOST:
        return lines
    return sorted(sorted(lines, key=lambda line: "TTY=" in line[1] and "TTY=unknown" not in line[1])[-MOST:])


def read(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the commands in a log of logins."""
    found = [(number, line[:LONGEST]) for number, line in enumerate(lines, start=1) if "COMMAND=" in line]
    return SystemFacts(sudo_commands=tuple(command for _, command in commands(thinned(found), file, time)))


def read_collected(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the commands in sudo.txt, whose arguments the collector has chosen."""
    found = ((number, line[:LONGEST]) for number, line in enumerate(lines, start=1))
    return SystemFacts(sudo_commands=tuple(command for _, command in _whole_commands(found, file, time)))


def commands(lines: Iterable[tuple[int, str]], file: str, time: NodeTime) -> Iterator[tuple[str | None, SudoCommand]]:
    """Yield the command of each line that has one, with the host that wrote it."""
    for host, row in _whole_commands(lines, file, time):
        yield host, row._replace(command=_without_private_arguments(row.command))


def _whole_commands(
    lines: Iterable[tuple[int, str]], file: str, time: NodeTime
) -> Iterator[tuple[str | None, SudoCommand]]:
    reader = LineReader()
    for number, text in lines:
        line = reader.read(plain(text))
        if line.program in ("sudo", "sudo-rs") and (ran := _RAN.match(line.message)):
            yield line.host, SudoCommand(time.instant(line.stamp), ran["user"], ran["command"], Source(file, number))


def _without_private_arguments(command: str) -> str:
    """Return a command; of one whose program says nothing about a cluster, only the program and the paths."""
    program, *arguments = command.split()
    if program.startswith(("/etc/init.d/", "/usr/lib/ocf/")) or _has_arguments(program.rpartition("/")[2]):
        return command
    kept = (word if word.startswith("/") else LEFT_OUT for word in arguments)
    return " ".join((program, *(word for word, _ in groupby(kept))))


@lru_cache(maxsize=256)
def _has_arguments(program: str) -> bool:
    return program in ON_FILES or any(fnmatchcase(program, pattern) for pattern in WITH_ARGUMENTS)
