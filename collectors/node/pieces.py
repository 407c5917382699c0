"""Puts together a log that a node sends in pieces, from its end backwards.

However few pieces come, they are the end of the log without a gap.  They are not masked yet, as a secret may lie across
two of them; the store keeps them unreadable.
"""

import re
from collections.abc import Callable, Iterator

from collectors.node.stream import REVERSED
from collectors.redaction.hold_until_masked import BlockStore, HeldFile

_BLOCK = 1 << 20
_LONGEST_ENTRY = 4 << 20
_ENTRY_BEGINS = re.compile(rb"(?<=\n)(?=[^ ])")  # journalctl indents the further lines of an entry


class Pieces:
    """The pieces of one log."""

    def __init__(self, store: BlockStore, kind: str, mtime: float) -> None:
        self.store = store
        self.is_reversed = kind == REVERSED
        self.mtime = mtime
        self.newest_first: list[HeldFile] = []
        self.oldest_entry = b""  # of a reversed log; the next piece may have more of it

    def add(self, read: Callable[[int], bytes]) -> None:
        """Take the next piece; if `read` raises, those before it stay."""
        blocks = iter(lambda: read(_BLOCK), b"")
        if not self.is_reversed:
            self._hold(blocks)
            return
        for block in blocks:
            *entries, self.oldest_entry = _ENTRY_BEGINS.split(self.oldest_entry + block)
            self._hold(iter([b"".join(reversed(entries))]))
            if len(self.oldest_entry) > _LONGEST_ENTRY:
                self._hold(iter([self.oldest_entry]))
                self.oldest_entry = b""

    def contents(self, *, is_whole: bool) -> Iterator[bytes]:
        """Yield the log from its start; unless it is whole, without the line or entry that was cut."""
        if is_whole:
            yield self.oldest_entry
        is_cut = not is_whole and not self.is_reversed
        for piece in reversed(self.newest_first):
            for block in piece.take():
                yield block.partition(b"\n")[2] if is_cut and b"\n" in block else block
                is_cut = False

    def _hold(self, blocks: Iterator[bytes]) -> None:
        piece = HeldFile(self.store, self.mtime)
        piece.fill(blocks)
        self.newest_first.append(piece)
