"""Strips terminal colours and stray control characters from text."""

from ha_report.common.safe_regex import lazy_compile

_ANSI = lazy_compile(r"\x1b\[[0-9;]*[A-Za-z]")


def without_terminal_codes(text: str) -> str:
    """Return `text` without terminal colours, carriage returns and the NULs that a crash leaves."""
    if "\x1b" in text:
        text = _ANSI.sub("", text)
    return text.strip("\r\n\0 ")
