"""Reads a sequence of blocks like a file."""

from collections.abc import Callable, Iterator


def reader(blocks: Iterator[bytes]) -> Callable[[int], bytes]:
    """Return a function that reads from `blocks` as from a file: b"" at the end."""
    pending = b""

    def read(size: int) -> bytes:
        nonlocal pending
        while not pending:
            more = next(blocks, None)
            if more is None:
                return b""
            pending = more
        chunk, pending = pending[:size], pending[size:]
        return chunk

    return read
