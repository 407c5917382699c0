"""Tells whether somebody typed a line of a pasted session, and joins the lines of a continued command."""

from collections.abc import Iterator

from collectors.redaction.patterns.model import DecodedText
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import has_safe_arguments

MAX_PREFIX_BYTES = 4096  # of a line, before the place of interest
# A continued line may begin with the second prompt of the shell, or with the quotation marks of a mail.
_CONTINUATION = lazy_compile(rb"\\\r?\n(?:>+(?: >+)*(?=\s))?")
_CONTINUED_LINES = lazy_compile(rb"\\\r?\n(?:[^\n]*\\\r?\n)*[^\n]*")
_TERMINAL_CODE = lazy_compile(rb"\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*\x07|\x1b\(B")
_PROMPT = lazy_compile(
    rb"(?:(?:\[[\d:. T/-]{5,26}\]|\d\d:\d\d(?::\d\d)?|\([\w.-]{1,40}\)) ?){0,2}"  # the time, or an environment
    rb"(?:\[[^\]]{1,300}\][#$%> ]"  # [root@node01 ~]#
    rb"|crm\([\w/.-]{1,300}\)[a-z ]{0,40}#"
    rb"|[\w.-]{1,64}@[\w.-]{1,255}:[^#$>]{0,255}[#$>]"  # root@node01:~#
    rb"|[\w.@-]{0,320}(?:[ :]?[~/]\S{0,255}?)? ?[#$%>] )"  # node01:~ #, node01%, $
)
_TIME_IN_BRACKETS = lazy_compile(rb"\[[^@\]]*\] (?![^@ ]*@)")  # of a log, unless a prompt follows
_TYPED_PROGRAMS = (b"sudo", b"echo", b"printf", b"sed")


def line_before(text: bytes, offset: int) -> bytes:
    """Return the line up to `offset`, without colours."""
    line = text[max(0, offset - MAX_PREFIX_BYTES) : offset].rpartition(b"\n")[2]
    return _TERMINAL_CODE.sub(b"", line) if b"\x1b" in line else line


def begins_with_prompt(line: bytes) -> bool:
    """Return whether a line begins with a shell's prompt, which may be indented or quoted in a mail."""
    line = line.lstrip(b" \t>")
    return _PROMPT.match(line) is not None and not _TIME_IN_BRACKETS.match(line)


def continued_commands(text: bytes) -> Iterator[DecodedText]:
    """Yield each typed command that backslashes spread over several lines, as one line."""
    if b"\\" not in text:
        return
    for rest in _CONTINUED_LINES.finditer(text):
        first_line = line_before(text, rest.start())
        program = first_line.partition(b" ")[0]
        if (
            program in _TYPED_PROGRAMS
            or has_safe_arguments(program.decode("latin-1"))
            or begins_with_prompt(first_line)
        ):
            line_start = text.rfind(b"\n", 0, rest.start()) + 1
            yield _joined(text, line_start, rest.end())


def _joined(text: bytes, begin: int, end: int) -> DecodedText:
    """Drop the line breaks as a shell does, and all but one of the blanks around each."""
    kept: list[int] = []  # the offsets of the bytes that stay
    for line_break in _CONTINUATION.finditer(text, begin, end):
        kept += range(begin, line_break.start())
        begin = line_break.end()
        if b">" in line_break[0] and text.startswith(b" ", begin):  # the blank of the prompt
            begin += 1
        while begin < end and text[begin] in b" \t":
            if kept and text[kept[-1]] not in b" \t":
                kept.append(begin)
            begin += 1
    kept += range(begin, end)
    return DecodedText(bytes(text[offset] for offset in kept), [(offset, offset + 1) for offset in kept])
