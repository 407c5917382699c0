"""Reads which processes run: `ps`, `top -b`, `pstree` and `pgrep -a`, also several outputs in one text, each below its prompt.

    USER       PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND              ps aux
    root      2158  0.0  0.1  10232  1200 ?        Ss   10:02   0:00 /usr/sbin/httpd -DFOREGROUND

    systemd-+-httpd---5*[httpd]                                                           pstree
            `-sshd(812)

Sources: ps(1) and pgrep(1) of procps; dump_tree() of psmisc's pstree.c.
"""

import re
from collections.abc import Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.lines.shell_prompt import MAX_PROMPT_LENGTH, command_in
from ha_report.incident.model.configuration import MachineFacts, RunningProcess
from ha_report.incident.model.core import Source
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
_Row = tuple[str, str | None, bool | None]  # command line, PID, and whether the process is stopped


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the processes in the lists."""
    found: list[RunningProcess] = []
    host, program, head = None, "", list[str]()  # of the prompt, the program that it calls, and the columns of ps
    for number, line in enumerate(lines, start=1):
        text, rows = plain(line)[:MAX_PROMPT_LENGTH], list[_Row]()
        if prompt := command_in(text.strip()):
            called = _CALLED.match(prompt.command)
            host, program, head = prompt.host, called["program"] if called else "", []
        elif _HEAD.fullmatch(text.rstrip()) or not text.strip():
            head = text.split()
        elif program == "pstree" or re.match(PS_TREE, text):
            program, matches = "pstree", map(_IN_TREE.fullmatch, _BRANCHES.split(text.rstrip()))
            rows = [(row["name"], row["pid"], None) for row in matches if row]
        elif program == "pgrep":
            rows = [(row["command"], row["pid"], None)] if (row := _OF_PGREP.fullmatch(text.strip())) else []
        elif head or _ROW.match(text):
            rows = _row_of_ps(text, head)
        found += [
            RunningProcess(name, int(pid) if pid else None, host, Source(file, number), is_stopped)
            for command, pid, is_stopped in rows
            if (name := _program(command))
        ]
    return MachineFacts(processes=tuple(found))


def _row_of_ps(text: str, head: list[str]) -> list[_Row]:
    """Read a row of ps: without a heading, the PID is the first number."""
    words = text.split()
    place = head.index("PID") if head else next(i for i, word in enumerate(words) if word.isdigit())
    if len(words) <= place or not _PID.fullmatch(words[place]):
        return []
    if not head or head[-2].startswith("TIME"):
        after = _AFTER_TIME.search(text)
        command = after["command"] if after else ""
    else:
        command = text.split(None, len(head) - 1)[-1] if len(words) >= len(head) else ""
    state = dict(zip(head, words, strict=False)).get("STAT")
    return [(command, words[place], state[0] in "Tt" if state else None)]


def _program(command: str) -> str | None:
    """Return the name of the program that a command line runs; None for threads of the kernel and dead processes.

    `ps f` draws a tree before it.  Daemons write what they do behind their name: "postgres: checkpointer".
    """
    first = next(iter(command.lstrip("|\\_ -").split()), "")
    return None if first[:1] in ("", "[", "(", "<") else first.rstrip(":").rpartition("/")[2] or None
