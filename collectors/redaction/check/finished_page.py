"""Checks a report's page with its embedded logs.  Its own styles and scripts are not searched."""

import base64
import gzip
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from pathlib import Path

from collectors.redaction.check.finished_files import FinalCheck, finds_in_blocks, with_masks
from collectors.redaction.check.searches import NameSearch, SecretSearch

_START_OF_ELEMENT = re.compile(rb"<(script|style)\b[^>]*>")
_TAG = re.compile(rb"<[^<>]*>")
_FREE_VALUE = re.compile(rb'\s(?:title|alt|value|href|aria-label|data-[\w-]+)=("[^"]*")')
_JSON_KEY = re.compile(rb'[{,]"(\w+)":')
_WORD_WITHOUT_DIGITS = re.compile(rb"(?<![\w-])[A-Za-z_-]+(?![\w-])")


def check_page(
    check: FinalCheck, page: Path, secrets: SecretSearch, names: NameSearch | None = None, texts: Iterable[Path] = ()
) -> None:
    """Mask the `secrets` in a `page` and in the `texts` of the same report, and note those that stay.

    Also note the `names`, except in words of the page's code and markup.
    """
    pieces = list(_pieces(page.read_bytes()))
    markup, checked, line = _MarkupWords(pieces), [], 1
    for tag, piece in pieces:
        masked = piece
        if not _is_code(tag):
            text = _unpacked(tag, piece)
            if spans := list(secrets.spans_in(text)):
                text = with_masks(text, spans)
                check.masked[page.name] += len(spans)
                staying = finds_in_blocks([text], secrets.spans_in, line)
                check.staying_secrets += [f"{page.name}:{number}" for number, _ in staying]
                masked = base64.b64encode(gzip.compress(text, mtime=0)) if _is_packed(tag) else text
            if names:
                check.note_words(page.name, finds_in_blocks([text], names.spans_in, line), markup)
        checked.append(masked)
        line += piece.count(b"\n")
    if check.masked[page.name]:
        page.write_bytes(b"".join(checked))
    for path in texts:
        check.check_texts({path.name: path}, secrets)
        if names:
            check.note_names(path.name, path, names, markup)


class _MarkupWords:
    """The words of a page's code and markup.  They are collected only if a name is found, which is rare."""

    def __init__(self, pieces: list[tuple[bytes, bytes]]) -> None:
        self._pieces = pieces

    @cached_property
    def _words(self) -> set[bytes]:
        words = {*_WORD_WITHOUT_DIGITS.findall(_markup_of(tag, piece)) for tag, piece in self._pieces}
        return words | {word.capitalize() for word in words}  # headings

    def __contains__(self, word: object) -> bool:
        return word in self._words


def _markup_of(tag: bytes, piece: bytes) -> bytes:
    if _is_code(tag):
        return piece
    if tag:
        return b" ".join(set(_JSON_KEY.findall(_unpacked(tag, piece))))
    return _FREE_VALUE.sub(lambda match: match[0].removesuffix(match[1]), b"".join(_TAG.findall(piece)))


def _is_code(tag: bytes) -> bool:
    return bool(tag) and b'type="application/' not in tag


def _is_packed(tag: bytes) -> bool:
    return b"gzip+base64" in tag


def _unpacked(tag: bytes, piece: bytes) -> bytes:
    return gzip.decompress(base64.b64decode(piece)) if _is_packed(tag) else piece


def _pieces(page: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Yield all of a page: the content of each script or style with its start tag, and the rest with none."""
    copied_to = position = 0
    while start := _START_OF_ELEMENT.search(page, position):
        position = start.end()
        if (end := page.find(b"</%b>" % start[1], position)) >= 0:
            yield b"", page[copied_to:position]
            yield start[0], page[position:end]
            copied_to = position = end
    yield b"", page[copied_to:]
