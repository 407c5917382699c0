"""Patterns that locate a service's command line or environment, in which all but harmless values are masked.

Sources: systemd.service(5), systemd.exec(5), systemctl(1), coredumpctl(1), systemd.journal-fields(7), ps(1), cron(8).
"""

from collections.abc import Iterator
from functools import lru_cache

from collectors.redaction.patterns.model import SecretPattern
from collectors.redaction.settings.line_values import LineValues
from collectors.redaction.settings.shapes import KnownNames
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span, has_safe_arguments, private_arguments

UNIT_COMMAND, PROCESS_ARGUMENTS = "command line of a unit", "arguments of a process"
CONTINUED_LINE = rb"(?P<a>(?:\\\r?\n|[^\n])+)"
EXIT_STATUS = lazy_compile(rb" \(code=\w+, [^()\n]{1,60}\)\s*$")  # of `systemctl status`
# The command follows the time that the process has used; the time of its start may come before that.
PS_ROW = lazy_compile(
    rb"(?m)^[^\n]{0,300}?\s(?:\d+-)?\d+:\d\d(?::\d\d)? +(?!(?:\d{4}|\?|pts/\d+|tty\w+|[\d:-]{4,})\s)(?:[|\\_ ]|`-)*(?P<command>[^\n]+)"
)
KERNEL_THREAD = lazy_compile(r"\[[^\]]{1,64}\](?: <defunct>)?\s*")
BRANCHES = ("├─".encode(), "└─".encode(), b"|-", b"`-")


def _command_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    result = EXIT_STATUS.search(text, max(begin, end - 100), end)
    command = text[begin : result.start() if result else end].decode("latin-1")
    return ((begin + first, begin + last) for first, last in _private_spans(command))


@lru_cache(maxsize=256)  # cron runs the same command all day
def _private_spans(command: str) -> tuple[Span, ...]:
    if has_safe_arguments(command):
        return private_arguments(command)
    if KERNEL_THREAD.fullmatch(command):
        return ()
    return tuple((part.begin, part.end) for part in LineValues(command, KnownNames()).read_command())


def _variable_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    values = LineValues(text[begin:end].decode("latin-1"), KnownNames())
    return ((begin + part.begin, begin + part.end) for part in values.read_command(has_program=False))


def _process_list_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    for row in PS_ROW.finditer(text, begin, end):
        yield from _command_spans(text, *row.span("command"))


COMMAND_LINES = (
    SecretPattern(UNIT_COMMAND, (b"ExecSt", b"ExecReload", b"ExecCondition"), rb"Exec(?:Start|Stop|Reload|Condition)(?:Pre|Post)?[ \t]*=[ \t]*(?!\{ path=)" + CONTINUED_LINE, "ExecStart=/opt/shop/bin/shop --port 8080 \\\n  «Kx7.pQ2»", narrow=_command_spans),
    SecretPattern(UNIT_COMMAND, (b"argv[]=",), rb"argv\[\]=(?P<a>[^\n]+?)(?= ; (?:ignore_errors|flags)=|$)", "ExecStart={ path=/opt/shop ; argv[]=/opt/shop -x «Kx7.pQ2» ; ignore_errors=no }", narrow=_command_spans),
    SecretPattern(UNIT_COMMAND, (b"Environment=", b"Environment ="), rb"(?:(?<![\w-])|(?<=Default))Environment ?=" + CONTINUED_LINE, "Environment=PORT=8080 SHOP=«Kx7.pQ2»", narrow=_variable_spans),
    SecretPattern(UNIT_COMMAND, (b"nvironment assignment",), rb"nvironment assignment(?:, ignoring:)? (?P<a>[^\n]+)", "Invalid environment assignment, ignoring: «Kx7.pQ2»", narrow=_variable_spans),
    SecretPattern("input of a unit", (b"StandardInputText=", b"StandardInputData=", b"SetCredential"), rb"\w+=(?!\.\.\.)" + CONTINUED_LINE, "StandardInputText=«Kx7.pQ2»"),
    SecretPattern(PROCESS_ARGUMENTS, BRANCHES, rb"(?<=[ \t])(?:" + b"|".join(BRANCHES[:2]) + rb"|[|`]-) {0,8}\d{1,8} (?P<a>[^\n]+)", "   └─812 /opt/shop/bin/shop -x «Kx7.pQ2»", narrow=_command_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b"TIME COMMAND", b"TIME CMD"), rb"TIME (?:COMMAND|CMD)\r?\n(?P<a>(?:(?![$#=])[^\n]+\n?)+)", "  PID TTY      TIME CMD\n  812 ?    00:00:01 shop -x «Kx7.pQ2»\n", narrow=_process_list_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b") CMD (", b") CMDEND ("), rb"\) CMD(?:END)? \((?P<a>[^\n]+?)\)?\r?$", "CRON[181]: (root) CMD (SHOP=«Kx7.pQ2» /usr/local/bin/backup)", narrow=_command_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b"Z process pid=",), rb"Z process pid=[^\n]{1,9000}? -- (?P<a>[^\n]+?)(?: ;)?\r?$", "10:00:00.000Z process pid=812 role=own -- /opt/shop -x «Kx7.pQ2» ;", narrow=_command_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b"_CMDLINE=", b"  Command Line: "), rb"(?:_CMDLINE=|  Command Line: )(?P<a>[^\n]+)", "_CMDLINE=/opt/shop -x «Kx7.pQ2»", narrow=_command_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b'_CMDLINE"',), rb'_CMDLINE" ?: ?"(?P<a>(?:[^"\\\n]|\\.)+)', '{"_CMDLINE":"/opt/shop -x «Kx7.pQ2»"}', narrow=_command_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b"]: Started /", b".service - /"), rb"(?:\]: Started|\.service -) (?P<a>/[^\n]+?)\.?\r?$", "systemd[1]: Started run-u7.service - /opt/shop -x «Kx7.pQ2».", narrow=_command_spans),
    SecretPattern(PROCESS_ARGUMENTS, (b"proctitle=",), rb"proctitle=(?P<a>(?:[0-9A-F]{2}){4,})\b", "type=PROCTITLE proctitle=«73686F70004B7837»", masks_everywhere=False),
)  # fmt: skip
