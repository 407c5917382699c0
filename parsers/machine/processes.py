"""Reads which processes run: `ps`, `top -b`, `pstree` and `pgrep -a`, also several outputs in one text, each below its prompt.

    USER       PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND              ps aux
    root      2158  0.0  0.1  10232  1200 ?        Ss   10:02   0:00 /usr/sbin/httpd -DFOREGROUND

    systemd-+-httpd---5*[httpd]                                                           pstree
            `-sshd(812)

Sources: ps(1) and pgrep(1) of procps; dump_tree() of psmisc's pstree.c.
"""

import re
from collections.abc import Sequence

from ha_report.cluster.model.configuration import MachineFacts, RunningProcess
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import MAX_PROMPT_LENGTH, parse_any_prompt
from parsers.recognise import PS_HEAD, PS_ROW, PS_TREE, TTY
from parsers.text.plain_text import without_terminal_codes

_COMMAND = lazy_compile(r"(?:sudo +)?(?:/\S*/)?(?P<program>pstree|pgrep)\b")
_HEAD, _ROW = lazy_compile(PS_HEAD), lazy_compile(PS_ROW)
_PID = lazy_compile(r"\d{1,9}")
# The command follows the CPU time.  The start time looks alike, but is followed by a year, a TTY or the CPU time.
_TIME = r"(?:\d+-)?\d+:\d\d(?::\d\d|\.\d\d)?"
_COMMAND_AFTER_TIME = lazy_compile(rf"\s{_TIME}\s+(?!(?:\d{{4}}|{TTY}|{_TIME})\s)(?P<command>\S.*)")
_PGREP_ROW = lazy_compile(r"(?P<pid>\d{1,9}) (?P<command>\S.*)")
_BRANCHES = lazy_compile(r"^[\s│|]*(?:[├└]─|[|`]-)?|─[┬─]─|-[+-]-")
_TREE_ENTRY = lazy_compile(r"(?:\d+\*\[)*(?P<name>[^\s{}()\[\]]+)(?:\((?P<pid>\d+)?[^)]*\))?\]*(?:\s.*)?")
_Row = tuple[str, str | None, bool | None]  # command line, PID, and whether the process is stopped


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the processes in the lists."""
    processes: list[RunningProcess] = []
    host, program, columns = None, "", list[str]()  # the prompt's host and program, and the columns of ps
    for number, line in enumerate(lines, start=1):
        text, rows = without_terminal_codes(line)[:MAX_PROMPT_LENGTH], list[_Row]()
        if prompt := parse_any_prompt(text.strip()):
            command_match = _COMMAND.match(prompt.command)
            host, columns = prompt.host, []
            program = command_match["program"] if command_match else ""
        elif _HEAD.fullmatch(text.rstrip()) or not text.strip():
            columns = text.split()
        elif program == "pstree" or re.match(PS_TREE, text):
            program, matches = "pstree", map(_TREE_ENTRY.fullmatch, _BRANCHES.split(text.rstrip()))
            rows = [(row["name"], row["pid"], None) for row in matches if row]
        elif program == "pgrep":
            rows = []
            if row := _PGREP_ROW.fullmatch(text.strip()):
                rows = [(row["command"], row["pid"], None)]
        elif columns or _ROW.match(text):
            rows = _parse_ps_row(text, columns)
        processes += [
            RunningProcess(
                name=name,
                pid=int(pid) if pid else None,
                host=host,
                source=Source(file, number),
                is_stopped=is_stopped,
                parent_pid=_parent_pid(text, columns),
            )
            for command, pid, is_stopped in rows
            if (name := _program_name(command))
        ]
    return MachineFacts(processes=tuple(processes))


def _parse_ps_row(text: str, columns: list[str]) -> list[_Row]:
    """Read a row of ps: without a heading, the PID is the first number."""
    words = text.split()
    pid_column = columns.index("PID") if columns else next(i for i, word in enumerate(words) if word.isdigit())
    if len(words) <= pid_column or not _PID.fullmatch(words[pid_column]):
        return []
    if not columns or columns[-2].startswith("TIME"):
        after = _COMMAND_AFTER_TIME.search(text)
        command = after["command"] if after else ""
    else:
        command = text.split(None, len(columns) - 1)[-1] if len(words) >= len(columns) else ""
    state = dict(zip(columns, words, strict=False)).get("STAT")
    is_stopped = state[0] in "Tt" if state else None
    return [(command, words[pid_column], is_stopped)]


def _parent_pid(text: str, columns: list[str]) -> int | None:
    parent = dict(zip(columns, text.split(), strict=False)).get("PPID", "")
    return int(parent) if _PID.fullmatch(parent) else None


def _program_name(command: str) -> str | None:
    """Return the name of the program that a command line runs; None for threads of the kernel and dead processes.

    `ps f` draws a tree before the name, and daemons append their activity: "postgres: checkpointer".
    """
    first = next(iter(command.lstrip("|\\_ -").split()), "")
    if first[:1] in ("", "[", "(", "<"):
        return None
    return first.rstrip(":").rpartition("/")[2] or None
