"""Checks a report's page with its embedded logs.  Its own styles and scripts are not searched."""

import base64
import gzip
import re
from collections.abc import Iterable, Iterator
from functools import cached_property
from pathlib import Path

from collectors.redaction.check.finished_files import FinalCheck, finds_in_blocks, with_masks
from collectors.redaction.check.searches import NameSearch, SecretSearch

_ELEMENT = re.compile(rb"(?s)(<(script|style)\b[^>]*>)(.*?)(?=</\2>)")
_TAG = re.compile(rb"<[^<>]*>")
_FREE_VALUE = re.compile(rb'\s(?:title|alt|value|href|aria-label|data-[\w-]+)=("[^"]*")')
_JSON_KEY = re.compile(rb'[{,]"(\w+)":')
_WORD_WITHOUT_DIGITS = re.compile(rb"(?<![\w-])[A-Za-z_-]+(?![\w-])")


def check_page(check: FinalCheck, path: Path, secrets: SecretSearch) -> None:
    """Mask the `secrets` in a page, and note those that stay."""
    pieces, line = [], 1
    for tag, piece in _pieces(path.read_bytes()):
        text = _unpacked(tag, piece)
        if _is_code(tag) or not (spans := list(secrets.spans_in(text))):
            pieces.append(piece)
        else:
            text = with_masks(text, spans)
            check.masked[path.name] += len(spans)
            for begin, _ in secrets.spans_in(text):
                lines_before = text.count(b"\n", 0, begin)
                check.staying_secrets.append(f"{path.name}:{line + lines_before}")
            pieces.append(base64.b64encode(gzip.compress(text, mtime=0)) if _is_packed(tag) else text)
        line += piece.count(b"\n")
    if check.masked[path.name]:
        path.write_bytes(b"".join(pieces))


def note_names_in_reports(check: FinalCheck, page: Path, texts: Iterable[Path], names: NameSearch) -> None:
    """Note the `names` in a page and in the texts of the same report, except in words of the page's code and markup."""
    pieces = list(_pieces(page.read_bytes()))
    markup = _MarkupWords(pieces)
    line = 1
    for tag, piece in pieces:
        if not _is_code(tag):
            check.note_words(page.name, finds_in_blocks([_unpacked(tag, piece)], names.spans_in, line), markup)
        line += piece.count(b"\n")
    for path in texts:
        check.note_names(path.name, path, names, markup)


class _MarkupWords:
    """The words of a page's code and markup.  They are collected only if a name is found, which is rare."""

    def __init__(self, pieces: list[tuple[bytes, bytes]]) -> None:
        self._pieces = pieces

    @cached_property
    def _words(self) -> set[bytes]:
        words = {word for tag, piece in self._pieces for word in _WORD_WITHOUT_DIGITS.findall(_markup_of(tag, piece))}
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
    copied_to = 0
    for element in _ELEMENT.finditer(page):
        yield b"", page[copied_to : element.end(1)]
        yield element[1], element[3]
        copied_to = element.end()
    yield b"", page[copied_to:]
