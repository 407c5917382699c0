"""Undoes what a terminal records: colours, cursor movements, and text that was drawn over.

Source: ECMA-48, sections 5.4 (control sequences) and 8.3; xterm's "Control Sequences".
"""

import re
from collections.abc import Iterator

from ha_report.common.safe_regex import lazy_compile
from parsers.text.forms.model import Form, Lines, per_line

_CURSOR_JUMP = lazy_compile(r"\x1b\[[0-9;]*[HfdEF]|\x1b\[[23]?J|\x1b[Mc]")
_SEQUENCE = lazy_compile(
    r"\x1b\[[0-?]*[ -/]*[@-~]"  # colours and the like
    r"|\x1b[\]P_^][^\x07\x1b]*(?:\x07|\x1b\\)?"  # titles of windows
    r"|\x1b[()*+][A-Za-z0-9]|\x1b[=>78DENZ]|[\x07\x0e\x0f]"
)
# How pagers, syslog and programs render ESC [, and the equivalent 8-bit CSI character.
_CSI_SPELLINGS = ("^[[", "\\033[", "\\x1b[", "\\x1B[", "\\u001b[", "\\u001B[", "\\e[", "␛[", "#033[", "\x9b")
_COLOUR, _END_OF_COLOUR = lazy_compile(r"\[\d{1,3}(?:;\d{1,3}){0,4}m(?:\[K)?"), lazy_compile(r"\[0?m(?:\[K)?")
_RETURN_INSIDE = lazy_compile(r"\r(?!\r*(?:\n|\Z))")


def _without_sequences(lines: Lines) -> Iterator[tuple[int, str]]:
    """Yield what is left of lines without control sequences; a jump of the cursor begins a new line."""
    for number, raw in lines:
        text = raw
        for spelling in _CSI_SPELLINGS:
            text = text.replace(spelling, "\x1b[")
        if "\x1b" not in text:
            yield number, text
            continue
        for part in _CURSOR_JUMP.split(text):
            yield number, _SEQUENCE.sub("", part)


def _has_bare_colours(head: str) -> bool:
    """Return whether a text has colour codes that lost their escape character."""
    return "m[K" in head or (
        ("[0m" in head or "[m" in head) and _COLOUR.search(_END_OF_COLOUR.sub("", head)) is not None
    )


def _without_bare_colours(text: str) -> str:
    return _END_OF_COLOUR.sub("", _COLOUR.sub("", text)) if "[" in text else text


def _apply_overwrites(text: str) -> str:
    """Return what a line finally shows: text after a carriage return or backspace overwrites earlier text."""
    shown: list[str] = []
    column = 0
    for part in re.split(r"([\r\b])", text.rstrip("\r")):
        if part == "\r":
            column = 0
        elif part == "\b":
            column = max(column - 1, 0)
        else:
            shown[column : column + len(part)] = part
            column += len(part)
    return "".join(shown)


def _with_returns_as_newlines(lines: Lines) -> Iterator[tuple[int, str]]:
    """Split `lines` at carriage returns, and number the parts as an editor does."""
    returns_above = 0
    for number, text in lines:
        parts = text.removesuffix("\r").split("\r")
        yield from enumerate(parts, number + returns_above)
        returns_above += len(parts) - 1


def _ends_lines_with_returns(head: str) -> bool:
    """Return whether a carriage return ends each line, as on the first Macs: there is hardly a newline."""
    return head.count("\r") > 1 and head.count("\n") <= 1 and _RETURN_INSIDE.search(head) is not None


def _is_redrawn(head: str) -> bool:
    return "\b" in head or ("\r" in head and _RETURN_INSIDE.search(head) is not None)


ESCAPE_SEQUENCES = Form(
    "a terminal's record",
    lambda head: "\x1b" in head or any(spelling in head for spelling in _CSI_SPELLINGS),
    _without_sequences,
    applies_to_large_files=True,
)
BARE_COLOURS = Form(
    "a terminal's record", _has_bare_colours, per_line(_without_bare_colours), applies_to_large_files=True
)
MAC_LINE_ENDINGS = Form("text with Mac line endings", _ends_lines_with_returns, _with_returns_as_newlines)
REDRAWN = Form(
    "a terminal's record",
    _is_redrawn,
    per_line(lambda text: _apply_overwrites(text) if "\r" in text or "\b" in text else text),
)
