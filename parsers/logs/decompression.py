"""Unpacks a large compressed log in a thread, some blocks ahead of the scan; neither holds Python's lock while it works."""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from parsers.logs.scan import BLOCK

_AHEAD = 6  # blocks; with only one, the two threads wait for each other, and take a sixth longer

Readinto = Callable[[memoryview], int]  # fills a buffer and returns how far; 0 is the end


@contextmanager
def blocks_ahead(fill: Readinto) -> Iterator[Readinto]:
    """Give a function that does what `fill` does, for buffers of at least BLOCK bytes."""
    from concurrent.futures import ThreadPoolExecutor  # noqa: PLC0415 - only for large logs

    with ThreadPoolExecutor(1) as thread:
        blocks = (memoryview(bytearray(BLOCK)) for _ in range(_AHEAD))
        coming = deque((block, thread.submit(fill, block)) for block in blocks)

        def readinto(room: memoryview) -> int:
            block, filling = coming[0]
            size = filling.result()
            room[:size] = block[:size]
            coming.popleft()
            coming.append((block, thread.submit(fill, block)))
            return size

        yield readinto
