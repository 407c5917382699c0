"""Reads which processes run: `ps`, `top -b`, `pstree` and `pgrep -a`, also several outputs in one text, each below its prompt.

    USER       PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND              ps aux
    root      2158  0.0  0.1  10232  1200 ?        Ss   10:02   0:00 /usr/sbin/httpd -DFOREGROUND

    systemd-+-httpd---5*[httpd]                                                           pstree
            `-sshd(812)

Sources: ps(1) and pgrep(1) of procps; dump_tree() of psmisc's pstree.c.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import MachineFacts, RunningProcess
from ha_report.incident.lines.shell_prompt import LONGEST, command_in
from ha_report.incident.model import Source
from parsers.recognise import PS_HEAD, PS_ROW, PS_TREE, TTY
from parsers.text.plain_text import plain

_CALLED = when_used(r"(?:sudo +)?(?:/\S*/)?(?P<program>pstree|pgrep)\b")
_HEAD, _ROW = when_used(PS_HEAD), when_used(PS_ROW)
_PID = when_used(r"\d{1,9}")
# The command follows the time that the process has used; the time of its start comes before the year, the terminal or that.
_TIME = r"(?:\d+-)?\d+:\d\d(?::\d\d|\.\d\d)?"
_AFTER_TIME = when_used(rf"\s{_TIME}\s+(?!(?:\d{{4}}|{TTY}|{_TIME})\s)(?P<command>\S.*)")
_OF_PGREP = when_used(r"(?P<pid>\d{1,9}) (?P<command>\S.*)")
_BRANCHES = when_used(r"^[\s│|]*(?:[├└]─|[|`]-)?|─[┬─]─|-[+-]-")
_IN_TREE = when_used(r"(?:\d+\*\[)*(?P<name>[^\s{}()\[\]]+)(?:\((?P<pid>\d+)?[^)]*\))?\]*(?:\s.*)?")


@dataclass
class _Reader:
    file: str
    found: list[RunningProcess] = field(default_factory=list)
    host: str | None = None
    program: str = ""  # that the prompt calls
    head: list[str] = field(default_factory=list)  # the columns of ps

    def take(self, text: str, source: Source) -> None:
        """Read a line."""
        if prompt := command_in(text.strip()):
            self.host, self.head = prompt.host, []
            called = _CALLED.match(prompt.command)
            self.program = called["program"] if called else ""
        elif _HEAD.fullmatch(text.rstrip()):
            self.head = text.split()
        elif not text.strip():
            self.head = []
        elif self.program == "pstree" or re.match(PS_TREE, text):
            self.program = "pstree"
            self._take_tree(text, source)
        elif self.program == "pgrep":
            if row := _OF_PGREP.fullmatch(text.strip()):
                self._add(row["command"], row["pid"], source)
        elif self.head or _ROW.match(text):
            self._take_row(text, source)

    def _take_row(self, text: str, source: Source) -> None:
        """Read a row of ps: without a heading, the PID is the first number."""
        words = text.split()
        place = self.head.index("PID") if self.head else next(i for i, word in enumerate(words) if word.isdigit())
        if len(words) <= place or not _PID.fullmatch(words[place]):
            return
        if not self.head or self.head[-2].startswith("TIME"):
            after = _AFTER_TIME.search(text)
            command = after["command"] if after else ""
        else:
            command = text.split(None, len(self.head) - 1)[-1] if len(words) >= len(self.head) else ""
        state = dict(zip(self.head, words, strict=False)).get("STAT")
        self._add(command, words[place], source, state[0] in "Tt" if state else None)

    def _take_tree(self, text: str, source: Source) -> None:
        for part in _BRANCHES.split(text.rstrip()):
            if process := _IN_TREE.fullmatch(part):
                self._add(process["name"], process["pid"], source)

    def _add(self, command: str, pid: str | None, source: Source, is_stopped: bool | None = None) -> None:
        if name := _program(command):
            self.found.append(RunningProcess(name, int(pid) if pid else None, self.host, source, is_stopped))


def _program(command: str) -> str | None:
    """Return the name of the program that a command line runs; None for threads of the kernel and dead processes.

    `ps f` draws a tree before it.  Daemons write what they do behind their name: "postgres: checkpointer".
    """
    first = next(iter(command.lstrip("|\\_ -").split()), "")
    return None if first[:1] in ("", "[", "(", "<") else first.rstrip(":").rpartition("/")[2] or None


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the processes in the lists."""
    reader = _Reader(file)
    for number, line in enumerate(lines, start=1):
        reader.take(plain(line)[:LONGEST], Source(file, number))
    return MachineFacts(processes=tuple(reader.found))
