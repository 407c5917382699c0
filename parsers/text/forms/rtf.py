"""Extracts the text from Rich Text Format, as WordPad, Outlook and TextEdit save it.

Source: Microsoft, "Rich Text Format (RTF) Specification", version 1.9.1.
"""

import codecs
import re
from collections.abc import Iterator
from contextlib import suppress

from ha_report.common.safe_regex import lazy_compile
from parsers.text.forms.model import Form, Lines, NumberedLine

_TOKEN = lazy_compile(
    r"\\(?P<word>[a-z]{1,32})(?P<number>-?\d{1,10})? ?|\\'(?P<byte>[0-9a-f]{2})|\\(?P<symbol>[^a-z])|(?P<brace>[{}])|(?P<newline>\r?\n)"
    r"|(?P<text>[^\\{}\r\n]+)|\r",
    re.IGNORECASE | re.DOTALL,
)
# Groups without text of the document.
_HIDDEN_GROUPS = {
    "fonttbl",
    "colortbl",
    "stylesheet",
    "info",
    "pict",
    "themedata",
    "listtable",
    "generator",
    "object",
    "header",
    "footer",
}
_CHARACTERS = {
    "tab": "\t", "lquote": "'", "rquote": "'", "ldblquote": '"', "rdblquote": '"', "endash": "-", "emdash": "--", "bullet": "*",
}  # fmt: skip
_NEW_LINE = {"par", "line", "row", "sect", "page"}
_MAC_PAGE = "10000"


class _Reader:
    """Reads the tokens of a document in order."""

    def __init__(self, codec: str) -> None:
        self._codec = codec
        self._groups: list[tuple[bool, int]] = []  # whether the text is hidden, and characters after each \\u to skip
        self._hidden, self._fallback_length, self._to_skip = False, 1, 0
        self._pending_bytes = b""  # of characters that are written as bytes
        self.text = ""

    def read_token(self, token: re.Match[str]) -> bool:
        """Read a token; return whether it ends a line."""
        if token["byte"]:
            self._add_byte(bytes.fromhex(token["byte"]))
            return False
        self._flush()
        if token["brace"] == "{":
            self._groups.append((self._hidden, self._fallback_length))
        elif token["brace"] and self._groups:
            self._hidden, self._fallback_length = self._groups.pop()
        elif token["word"]:
            return self._read_word(token["word"].lower(), int(token["number"] or 0))
        elif token["symbol"]:
            self._hidden = self._hidden or token["symbol"] == "*"
            self._add({"~": " ", "_": "-", "*": "", "-": ""}.get(token["symbol"], token["symbol"].strip("\r\n")))
            return token["symbol"] in "\r\n" and not self._hidden
        elif token["text"]:
            self._add(token["text"])
        return False

    def _read_word(self, word: str, number: int) -> bool:
        if word == "uc":
            self._fallback_length = number
        elif word == "u":
            self._add(chr(number % 0x10000))
            self._to_skip = self._fallback_length
        elif word in _HIDDEN_GROUPS:
            self._hidden = True
        else:
            self._add(_CHARACTERS.get(word, ""))
        return word in _NEW_LINE and not self._hidden

    def _add(self, text: str) -> None:
        skipped = min(self._to_skip, len(text))
        self._to_skip -= skipped
        if not self._hidden:
            self.text += text[skipped:]

    def _add_byte(self, code: bytes) -> None:
        if self._to_skip:
            self._to_skip -= 1
        elif not self._hidden:
            self._pending_bytes += code

    def _flush(self) -> None:
        if self._pending_bytes:
            self.text += self._pending_bytes.decode(self._codec, "replace")
            self._pending_bytes = b""

    def end_line(self) -> str:
        """Return the current line, and begin the next one."""
        self._flush()
        line, self.text = self.text, ""
        return line


def _codec_of(document: str) -> str:
    """Return the codec of a document's code page; that of Windows if it names none, or one that Python lacks."""
    page = re.search(r"\\ansicpg(\d{3,5})", document[:2000])
    if page:
        with suppress(LookupError):
            codec = "mac_roman" if page[1] == _MAC_PAGE else f"cp{page[1]}"
            return codecs.lookup(codec).name
    return "cp1252"


def _extract_text(lines: Lines) -> Iterator[NumberedLine]:
    raw = list(lines)
    document = "\n".join(text for _, text in raw)
    reader = _Reader(_codec_of(document))
    row = 0
    line_number = raw[0][0] if raw else 1
    for token in _TOKEN.finditer(document):
        if reader.read_token(token):
            yield line_number, reader.end_line()
            line_number = 0
        row += token[0].count("\n")
        if not (line_number and reader.text):
            line_number = raw[min(row, len(raw) - 1)][0]
    if last := reader.end_line().strip("\0"):
        yield line_number, last


RTF = Form("a rich text document (RTF)", lambda head: head.lstrip().startswith("{\\rtf"), _extract_text)
