"""Unpacks a large compressed log in a thread, one block ahead of the scan; neither holds Python's lock while it works."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from parsers.logs.scan import BLOCK

Readinto = Callable[[memoryview], int]  # fills a buffer and returns how far; 0 is the end


@contextmanager
def one_block_ahead(fill: Readinto) -> Iterator[Readinto]:
    """Give a function that does what `fill` does, for buffers of at least BLOCK bytes."""
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - only for large logs

    block = memoryview(bytearray(BLOCK))
    with ThreadPoolExecutor(1) as thread:
        coming = thread.submit(fill, block)

        def readinto(room: memoryview) -> int:
            nonlocal coming
            size = coming.result()
            room[:size] = block[:size]
            coming = thread.submit(fill, block)
            return size

        yield readinto
