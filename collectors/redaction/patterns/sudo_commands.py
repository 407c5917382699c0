"""The arguments in sudo's log lines that a diagnosis does not need, and that may hold a password without a label.

Sources: "Log format" of sudoers(5); audit_log_user_command(3), which writes a command with spaces in hex.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import SecretPattern
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span, private_arguments

SUDO_ARGUMENTS = "arguments of sudo"
MAX_PREFIX_BYTES = 600  # bytes before the command in which its message begins
JSON_STRING_BODY = lazy_compile(rb'(?:[^"\\]|\\.)*')
VARIABLE = lazy_compile(rb"[^=]*=(.*?)(?= [A-Z_][A-Z0-9_]{0,64}=|\Z)")
UNKNOWN_PROGRAM = "? "  # stands for the program of a continued command, which is in an earlier line


def _command_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    return _private_spans(text, begin, end, "")


def _continuation_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    return _private_spans(text, begin, end, UNKNOWN_PROGRAM)


def _private_spans(text: bytes, begin: int, end: int, program: str) -> Iterator[Span]:
    if _is_in_json(text, begin) and (string := JSON_STRING_BODY.match(text, begin, end)):
        end = string.end()
    offset = begin - len(program)
    for first, last in private_arguments(program + text[begin:end].decode("latin-1")):
        if text[offset + first : offset + last].strip(b".* "):  # otherwise it is masked already
            yield offset + first, offset + last


def _is_in_json(text: bytes, begin: int) -> bool:
    """Return whether the message is a JSON string, as in journal exports; it then ends at the closing quote."""
    fields = text[max(0, begin - MAX_PREFIX_BYTES) : begin].rpartition(b"\n")[2].replace(b'\\"', b"")
    return fields.rpartition(b'"')[0].rstrip().endswith((b'":', b'" :'))


def _variable_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    return (value.span(1) for value in VARIABLE.finditer(text, begin, end))


SUDO = (
    SecretPattern(SUDO_ARGUMENTS, (b"; ENV=",), rb"; ENV=(?P<a>[^\n]+?)(?= ; COMMAND=|\r?$)", "USER=root ; ENV=TOK=«Kx7 pQ2» MODE=«live» ; COMMAND=/opt/deploy", masks_everywhere=False, narrow=_variable_spans),
    SecretPattern(SUDO_ARGUMENTS, (b"; COMMAND=",), rb"; COMMAND=(?P<a>[^\n;]*(?:;(?! COMMAND=)[^\n;]*)*)", "USER=root ; COMMAND=/opt/shop/ctl --login «admin Kx7.pQ2»", masks_everywhere=False, narrow=_command_spans),
    SecretPattern(SUDO_ARGUMENTS, (b"(command continued) ",), rb"\(command continued\) (?P<a>[^\n]+)", "alice : (command continued) «admin Kx7.pQ2»", masks_everywhere=False, narrow=_continuation_spans),
    SecretPattern(SUDO_ARGUMENTS, (b'" cmd=',), rb'" cmd=(?P<a>[0-9A-F]{8,})(?= (?:exe|terminal)=)', """msg='cwd="/root" cmd=«63746C204B78372E705132» terminal=pts/0 res=success'""", masks_everywhere=False),
)  # fmt: skip
