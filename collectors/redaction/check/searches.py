"""Searches a finished text for the secrets, names and addresses of the original, as literals."""

import html
import json
import re
from collections.abc import Collection, Iterable, Iterator
from urllib.parse import quote_from_bytes

from ha_report.common.literal_search import literal_finder

Span = tuple[int, int]
MIN_LENGTH = 5  # shorter words occur by chance
_MIN_LENGTH_INSIDE_WORDS = 8
_ESCAPE = re.compile(rb"(?:\\[nrt]|\\x[0-9a-f]{2}|\\u[0-9a-f]{4}|#0[0-3][0-7]|%[0-9A-F]{2}|\[[\d;]{0,4}m)\Z")
_MAC, _IPV4_OF_HOST = re.compile(rb"\w\w(?:[:-]\w\w){5}"), re.compile(rb"(?:\d+\.){3}[1-9]\d*")
_WORD_BYTES = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"
_CONTEXT_BYTES = 40


class SecretSearch:
    """Finds values, also as XML, JSON and URLs escape them.  Those that are `unmistakable` count inside any word."""

    def __init__(self, values: Iterable[bytes], unmistakable: Collection[bytes] = ()) -> None:
        self._unmistakable = unmistakable
        self._literals = sorted({*_escaped(value) for value in values})
        self._find = literal_finder(self._literals)

    def spans_in(self, text: bytes, markup: Collection[bytes] = ()) -> Iterator[Span]:
        """Yield each find, except in the names of XML.  A word or number that is part of a longer one is a coincidence."""
        for number, begin, end in self._find(text) if self._literals else ():
            value = self._literals[number]
            is_plain = value.isalpha() or value.isdigit() or len(value) < _MIN_LENGTH_INSIDE_WORDS
            is_meant = not is_plain or value in self._unmistakable or _stands_alone(text, begin, end)
            if is_meant and word_around(text, begin, end) not in markup:
                yield begin, end


class NameSearch:
    """Finds names in any case and inside longer words, except in `usual_words`, and addresses in their usual spellings."""

    def __init__(self, names: Iterable[bytes], addresses: Iterable[bytes], usual_words: Iterable[bytes] = ()) -> None:
        self._addresses = {*_spellings(address.lower()) for address in addresses}
        wanted = {name.lower() for name in names if len(name) >= MIN_LENGTH} | self._addresses
        self._usual_words = set(usual_words) - wanted
        self._literals = [*wanted, *self._usual_words]  # the longest match wins
        self._find = literal_finder(self._literals)

    def spans_in(self, text: bytes) -> Iterator[Span]:
        """Yield each find."""
        for number, begin, end in self._find(text.lower()) if self._literals else ():
            if self._literals[number] in self._usual_words:
                continue
            is_in_number = text[end : end + 1].isdigit() or text[begin - 1 : begin].isdigit()
            if not (is_in_number and self._literals[number] in self._addresses) or _stands_alone(text, begin, end):
                yield begin, end


def word_around(text: bytes, begin: int, end: int) -> bytes:
    """Return the whole word of which a span is a part."""
    before, after = text[max(0, begin - _CONTEXT_BYTES) : begin], text[end : end + _CONTEXT_BYTES]
    begin -= len(before) - len(before.rstrip(_WORD_BYTES))
    end += len(after) - len(after.lstrip(_WORD_BYTES))
    return text[begin:end]


def _stands_alone(text: bytes, begin: int, end: int) -> bool:
    before = text[max(0, begin - len(r"\u0000")) : begin]
    begins_word = not re.match(rb"\w", before[-1:]) or _ESCAPE.search(before)
    return bool(begins_word) and not re.match(rb"\w", text[end : end + 1])


def _escaped(value: bytes) -> Iterator[bytes]:
    text = value.decode("utf-8", "replace")
    in_xml = html.escape(text, quote=False).replace('"', "&quot;")
    yield value
    yield from (form.encode() for form in (in_xml, html.escape(text), json.dumps(text)[1:-1], quote_from_bytes(value)))
    yield in_xml.encode("ascii", "xmlcharrefreplace")
    yield "".join(letter if letter.isascii() else f"&#x{ord(letter):X};" for letter in in_xml).encode()


def _spellings(address: bytes) -> Iterator[bytes]:
    yield address
    if _MAC.fullmatch(address):
        yield from (re.sub(rb"[:-]", separator, address) for separator in (b"", b":", b"-", b"_"))
    elif _IPV4_OF_HOST.fullmatch(address):
        number = int.from_bytes(map(int, address.split(b".")), "big")
        yield from (address.replace(b".", b"_"), address.replace(b".", b"-"), b"%d" % number, b"0x%08x" % number)
