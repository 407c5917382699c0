"""Picks the passages that reveal a secret from a large log, while the log is read for its events.

`Mask` learns from these passages what `redact` learns from the whole log, which takes it many times as long.
"""

from contextlib import suppress
from functools import lru_cache, partial
from itertools import chain, pairwise
from pathlib import Path

from collectors.redaction.detect import is_harmless_key, search_rows
from collectors.redaction.mask_file import Redactor
from ha_report.common.processes import map_in_processes, may_fork
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from parsers.logs.anchor_search import Finder, finder
from parsers.logs.newlines import MAX_LINE_BYTES, Buffer, Hits
from parsers.logs.parallel import split_offsets
from parsers.logs.scan import blocks_of
lazy from collectors.redaction.hints import COMMAND_HINTS, hints

HINTS_FROM_BYTES = 16 << 20  # size of a log from which compiling the hints pays
_OVERLAP_BYTES = 1 << 14  # enough for a private key
_MAX_SHAPES, _MAX_SHAPE_BYTES = 20_000, 1000
_DIGITS_AS_ZERO = bytes.maketrans(b"123456789", b"000000000")
_NEXT_MESSAGE = lazy_compile(rb"\n[^\n:]{0,30}:\d\d:\d\d")
_KEY_OR_PROCESS_LIST = lazy_compile(rb"-- ?BEGIN |TIME C")  # these continue in lines that have a time


def sifting_finder(anchors: tuple[bytes, ...], passages: list[bytes], log_size: int) -> Finder:
    """Return a finder of `anchors` that, in the same pass, adds each passage with another secret to `passages`.

    It must get the blocks of one log, in order and in whole lines.
    """
    find_both = _hint_finder(anchors) if log_size >= HINTS_FROM_BYTES else _literal_finder(anchors)
    sieve, anchor_count = _Sieve(passages), len(anchors)

    def find(block: Buffer) -> Hits:
        hits = find_both(block)
        sieve.examine_block(block, [end - 1 for end, number in hits if number >= anchor_count])
        return [hit for hit in hits if hit[1] < anchor_count]

    return find


def sift_file(path: Path, jobs: int) -> list[bytes]:
    """Return the passages of a log that was not read whole; `jobs` processes share a large one."""
    parts = list(pairwise(split_offsets(path, None, jobs)))
    if not parts or not may_fork():
        return _sift_part(path, (0, None))
    by_part = map_in_processes(partial(_sift_part, path), parts, min(jobs, len(parts)), range(len(parts)))
    return list(chain.from_iterable(by_part))


def _sift_part(path: Path, part: tuple[int, int | None]) -> list[bytes]:
    """Return the passages between two offsets, or up to any damage."""
    begin, end = part
    limit = None if end is None else end - begin + _OVERLAP_BYTES
    passages: list[bytes] = []
    with suppress(*DECOMPRESSION_ERRORS), open_decompressed(path) as file:
        if limit:
            file.seek(begin + limit)
            limit += len(file.readline(MAX_LINE_BYTES))  # half a secret must not be learnt
            file.seek(begin)
        sift = sifting_finder((), passages, path.stat().st_size)
        for block in blocks_of(file.readinto, limit):
            sift(block)
    return passages


class _Sieve:
    """Examines passages, except those that differ from an earlier one only in digits outside its secrets."""

    def __init__(self, passages: list[bytes]) -> None:
        self._passages = passages
        self._redactor = Redactor(uses_run_id=False)
        self._secrets_by_shape: dict[bytes, list[tuple[bytes, int]]] = {}  # values and their offsets
        self._unfinished = b""

    def examine_block(self, block: Buffer, offsets: list[int]) -> None:
        """Examine the passage that the previous block left unfinished, and those at the sorted `offsets`."""
        if self._unfinished:
            head = bytes(block[:_OVERLAP_BYTES])
            text = self._unfinished + head[: head.rfind(b"\n") + 1]
            self.examine(text[: _end_of_passage(text, 0, len(self._unfinished) - 1)])
        self._unfinished = self._examine_at(block, offsets)

    def _examine_at(self, block: Buffer, offsets: list[int]) -> bytes:
        """Examine the passages at the sorted `offsets`; return the last one if the next block may continue it."""
        if not offsets:
            return b""
        text, begin, end = bytes(block), 0, 0
        for offset in offsets:
            if offset >= end and not is_harmless_key(text, offset - len("key")):
                begin = text.rfind(b"\n", 0, offset) + 1
                end = _end_of_passage(text, begin, offset)
                self.examine(text[begin:end])
        if end < len(text):
            return b""
        return text[max(begin, text.rfind(b"\n", 0, -_OVERLAP_BYTES) + 1) :]

    def examine(self, passage: bytes) -> None:
        """Keep a passage if there is anything to learn from it."""
        shape = passage.translate(_DIGITS_AS_ZERO)
        earlier = self._secrets_by_shape.get(shape)
        if earlier == [] or (earlier and all(passage.startswith(*secret) for secret in earlier)):
            return
        text, learnt = b"\n" + passage, self._learnt()  # some patterns begin with the end of the previous line
        secrets = self._redactor.find_and_remember(text)
        if self._learnt() > learnt:
            self._passages.append(text)
        if len(self._secrets_by_shape) >= _MAX_SHAPES:
            self._secrets_by_shape.clear()
        if len(shape) <= _MAX_SHAPE_BYTES:
            self._secrets_by_shape[shape] = [(text[secret.begin : secret.end], secret.begin - 1) for secret in secrets]

    def _learnt(self) -> int:
        return self._redactor.known.count + len(self._redactor.settings.lines) + len(self._redactor.excerpts)


def _end_of_passage(text: bytes, begin: int, offset: int) -> int:
    """Return the end of the line at `offset`, or of the following lines that may continue it."""
    following = _NEXT_MESSAGE.search(text, offset)
    if following is None or _KEY_OR_PROCESS_LIST.search(text, begin, following.start()):
        return len(text)
    return following.start() + 1


def _literals() -> list[bytes]:
    return [literal for literal, _, _ in search_rows()]


@lru_cache(maxsize=4)
def _literal_finder(anchors: tuple[bytes, ...]) -> Finder:
    return finder([*anchors, *_literals()])


@lru_cache(maxsize=4)
def _hint_finder(anchors: tuple[bytes, ...]) -> Finder:
    of_secrets_alone = {literal: hint for literal, hint in COMMAND_HINTS.items() if literal not in anchors}
    return finder([*anchors, *_literals()], of_secrets_alone, [*map(_as_expression, anchors), *hints()])


def _as_expression(literal: bytes) -> bytes:
    return b"".join(rb"\x%02x" % byte for byte in literal)
