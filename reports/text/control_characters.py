"""Makes terminal escapes, control characters and direction characters visible.

Anybody may have written a log line.  An escape sequence in it must not reach a
terminal (such as CVE-2003-0063), a direction override must not reverse a command
on a page (Unicode TR36), and a lone surrogate cannot be encoded at all.
"""

import re

from ha_report.common.safe_regex import lazy_compile

BIDI = "\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069"
INVISIBLE = lazy_compile(f"[\x00-\x08\x0b-\x1f\x7f-\x9f{BIDI}\u2028\u2029\ufeff\ud800-\udfff]")
SURROGATE = lazy_compile("[\ud800-\udfff]")


def visible(text: str) -> str:
    r"""Return `text` with such characters as \x1b or \u202e; tab and newline stay."""
    is_plain = text.isprintable() or text.replace("\n", "").replace("\t", "").isprintable()
    return text if is_plain else INVISIBLE.sub(escape_of, text)


def escape_of(match: re.Match[str]) -> str:
    """Return the escape of one character; a byte that was not UTF-8 shows as that byte (PEP 383)."""
    try:
        [code] = match[0].encode("latin-1", "surrogateescape")
    except UnicodeEncodeError:
        return f"\\u{ord(match[0]):04x}"
    return f"\\x{code:02x}"


def one_line(text: str) -> str:
    r"""Return `text` on one line: visible, and with spaces for line ends and tabs."""
    if text.isprintable():
        return text.strip()
    return visible(re.sub(r"[\t\r\n]+", " ", text)).strip()


def encodable(text: str) -> str:
    """Return `text` with lone surrogates replaced, so that it can be written as UTF-8."""
    try:
        text.encode()  # ten times as fast as a search
    except UnicodeEncodeError:
        return SURROGATE.sub("\ufffd", text)
    return text
