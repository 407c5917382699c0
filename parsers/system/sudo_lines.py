"""Reads the commands that sudo ran, from its lines in any log.

    Nov 23 02:01:35 node01 sudo:    alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND=/usr/bin/systemctl stop nginx

A command that was refused has the reason before these fields, and is left out.  Sources: "Log format" of sudoers(5);
log_command_execution() of sudo-rs.
"""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import SudoCommand, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.line_headers import LineReader
from parsers.system.local_times import NodeTime
from parsers.text.plain_text import without_terminal_codes

MAX_COMMANDS = 2000  # commands of one file; some services run sudo every second
MAX_LINE_LENGTH = 2000  # characters of a line
Lines = list[tuple[int, str]]  # with their numbers
_COMMAND_ENTRY = lazy_compile(
    r"(?P<user>[^\s:;]+) : +(?P<fields>(?:HOST|TTY|CHROOT|PWD)=.*?) ; COMMAND=(?P<command>\S.*)"
)


def limit_lines(lines: Lines) -> Lines:
    """Keep at most MAX_COMMANDS lines, preferring commands typed at a terminal, and then the latest."""
    if len(lines) <= MAX_COMMANDS:
        return lines
    return sorted(sorted(lines, key=lambda line: "TTY=" in line[1] and "TTY=unknown" not in line[1])[-MAX_COMMANDS:])


def read(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the commands in a log of logins, or in sudo.txt."""
    command_lines = [
        (number, line[:MAX_LINE_LENGTH]) for number, line in enumerate(lines, start=1) if "COMMAND=" in line
    ]
    return SystemFacts(sudo_commands=tuple(command for _, command in commands(limit_lines(command_lines), file, time)))


def commands(lines: Iterable[tuple[int, str]], file: str, time: NodeTime) -> Iterator[tuple[str | None, SudoCommand]]:
    """Yield the command of each line that has one, and the host that wrote it."""
    reader = LineReader()
    for number, text in lines:
        line = reader.read(without_terminal_codes(text))
        if line.program in ("sudo", "sudo-rs") and (entry := _COMMAND_ENTRY.match(line.message)):
            fields = dict(field.partition("=")[::2] for field in entry["fields"].split(" ; "))
            command = SudoCommand(
                time_us=time.instant(line.stamp),
                user=entry["user"],
                command=entry["command"],
                source=Source(file, number),
                has_terminal=fields.get("TTY", "unknown") != "unknown",
                account=fields.get("USER"),
            )
            yield line.host, command
