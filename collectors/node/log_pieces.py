"""Puts a log together from the pieces that a node sends, in one session or in several."""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from collectors.node import stream
from collectors.node.journal_text import plain_entries
from collectors.redaction.hold_until_masked import BlockStore, HeldFile

_BLOCK = 1 << 20
_MAX_ENTRY_BYTES = 4 << 20
_ENTRY_BEGINS = re.compile(rb"(?<=\n)(?=[^ ])")  # journalctl indents the further lines of an entry
_PLACE = re.compile(r"(\S+) (-?\d{1,18}):(\d{1,18})\n")


class Place(NamedTuple):
    """Where a part of a log lies: in bytes of a file, or in seconds of the journal."""

    source: str = ""  # differs if the file was replaced between two sessions
    begin: int = 0
    end: int = 0


class LogPieces:
    """The pieces in which a node sends one part of a log, from its end backwards.

    Even if the transfer breaks off, the received pieces form a contiguous tail of the part.  They are not masked yet,
    since a secret may span two pieces; the store never writes them to disk unencrypted.
    """

    def __init__(self, store: BlockStore, kind: str, mtime: float) -> None:
        self.store = store
        self.is_reversed = kind == stream.REVERSED
        self.mtime = mtime
        self.newest_first: list[HeldFile] = []
        self.oldest_entry = b""  # in a reversed log; it may continue in the next piece
        self.is_broken = False  # its beginning is missing, so older pieces would not adjoin

    def add(self, read: Callable[[int], bytes]) -> None:
        """Take the next piece; if `read` raises, those before it stay."""
        blocks = iter(lambda: read(_BLOCK), b"")
        if not self.is_reversed:
            self._hold(blocks)
            return
        for block in blocks:
            *entries, self.oldest_entry = _ENTRY_BEGINS.split(self.oldest_entry + block)
            self._hold(iter([plain_entries(entries[::-1])]))
            if len(self.oldest_entry) > _MAX_ENTRY_BYTES:
                self._hold(iter([plain_entries([self.oldest_entry])]))
                self.oldest_entry = b""

    def contents(self, *, is_whole: bool, known_bytes: int = 0) -> Iterator[bytes]:
        """Yield the part after its first `known_bytes`; unless it is whole, without the line or entry that was cut."""
        if is_whole:
            yield plain_entries([self.oldest_entry])
        is_cut = not is_whole and not self.is_reversed and not known_bytes
        for piece in reversed(self.newest_first):
            for block in piece.peek():
                yield block.partition(b"\n")[2] if is_cut and b"\n" in block else block[known_bytes:]
                is_cut, known_bytes = False, max(known_bytes - len(block), 0)

    def _hold(self, blocks: Iterator[bytes]) -> None:
        piece = HeldFile(self.store, self.mtime)
        piece.fill(blocks)
        self.newest_first.append(piece)


class ReceivedLog:
    """The parts of a log that have come."""

    def __init__(self, store: BlockStore) -> None:
        self.store = store
        self.parts: list[tuple[Place, LogPieces]] = []
        self.place = Place()
        self.open_part: LogPieces | None = None

    def move_to(self, line: str) -> None:
        """Note the place of the pieces that follow."""
        if (match := _PLACE.fullmatch(line)) and (place := Place(match[1], int(match[2]), int(match[3]))) != self.place:
            self.place, self.open_part = place, None

    def part_for(self, member: stream.StreamMember) -> LogPieces:
        """Return the part that a piece belongs to."""
        if self.open_part is None:
            self.open_part = LogPieces(self.store, member.kind, member.mtime)
            self.parts.append((self.place, self.open_part))
        return self.open_part

    def close(self, *, is_whole: bool) -> None:
        """End a session's transfer."""
        if self.open_part and not is_whole:
            self.open_part.is_broken = True
        self.open_part = None

    def contents(self) -> Iterator[bytes]:
        """Yield the parts in order; bytes of a file that came twice are given once."""
        by_source: dict[str, list[tuple[int, int, LogPieces]]] = {}
        for place, part in self.parts:
            begin = place.begin if part.is_reversed else place.end - sum(piece.size for piece in part.newest_first)
            if part.newest_first:
                by_source.setdefault(place.source, []).append((begin, place.end, part))
        for parts in by_source.values():
            parts.sort(key=lambda row: row[:2])
            reached = parts[0][0]
            for begin, end, part in parts:
                known_bytes = 0 if part.is_reversed else max(reached - begin, 0)
                yield from part.contents(is_whole=not part.is_broken, known_bytes=known_bytes)
                reached = max(reached, end)
