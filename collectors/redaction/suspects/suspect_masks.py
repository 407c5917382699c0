"""Masks chosen words in a copy of finished files.  Equal words get equal masks, so that nodes can still be compared."""

import shutil
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import pairwise
from pathlib import Path

from collectors.redaction.check.finished_files import blocks_of, count_in, regular_files
from collectors.redaction.check.searches import SecretSearch, Span
from collectors.redaction.compressed_files import write
from collectors.redaction.detect import Secret
from collectors.redaction.settings.masking import SettingsMask
from collectors.redaction.structure.documents import mask_document
from collectors.redaction.suspects.word_shapes import looks_random
from ha_report.files.compression import MAGIC_BYTES, compression_of

_PIECE_BYTES = 100  # a search for a much longer literal would take too much memory


def search_for(words: Iterable[str]) -> SecretSearch:
    """Return the search for some suspects.  Only an ordinary word or number must stand alone."""
    pieces = {piece for word in words for piece in _pieces_of(word.encode("latin-1"))}
    odd = {piece for piece in pieces if len(piece) >= _PIECE_BYTES or looks_random(piece.decode("latin-1"))}
    return SecretSearch(pieces, unmistakable=odd)


def _pieces_of(word: bytes) -> Iterator[bytes]:
    cuts = (0, *range(_PIECE_BYTES, len(word) - _PIECE_BYTES, _PIECE_BYTES), len(word))
    return (word[begin:end] for begin, end in pairwise(cuts))


def _joined(spans: Iterable[Span]) -> list[Span]:
    joined: list[Span] = []
    for begin, end in spans:
        first = joined.pop()[0] if joined and joined[-1][1] == begin else begin
        joined.append((first, end))
    return joined


def write_masked_copy(source: Path, into: Path, words: Iterable[str], masks: SettingsMask) -> None:
    """Copy a directory to a new one, without the `words`, in which each character is a byte."""
    search = search_for(words)
    shutil.copytree(source, into, symlinks=True)
    for name, path in regular_files(source).items():
        if count_in(path, search.spans_in):
            with path.open("rb") as file:
                compression = compression_of(file.read(MAGIC_BYTES))
            (into / name).unlink()
            write(into / name, _masked_blocks(path, search, masks), path.stat().st_mtime, compression)


def _masked_blocks(path: Path, search: SecretSearch, masks: SettingsMask) -> Iterator[bytes]:
    for block in blocks_of(path):
        secrets = [
            masks.with_numbered_mask(block, Secret(begin, end, "suspect", masks_everywhere=False, context_begin=begin))
            for begin, end in _joined(search.spans_in(block))
        ]
        yield mask_document(path.name, block, secrets, Counter()).text
