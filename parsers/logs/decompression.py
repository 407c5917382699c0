"""Decompresses a large log in a thread, a few blocks ahead of the scan; both release the GIL while they work."""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
lazy from concurrent.futures import ThreadPoolExecutor

from ha_report.common.processes import has_threads
from parsers.logs.scan import BLOCK

_READ_AHEAD_BLOCKS = 6  # blocks; with only one, the two threads wait for each other, and take a sixth longer

Readinto = Callable[[memoryview], int]  # fills a buffer and returns the byte count; 0 at the end


@contextmanager
def blocks_ahead(fill: Readinto) -> Iterator[Readinto]:
    """Yield a read-ahead version of `fill`, for buffers of at least BLOCK bytes."""
    if not has_threads():
        yield fill
        return
    with ThreadPoolExecutor(1) as thread:
        blocks = (memoryview(bytearray(BLOCK)) for _ in range(_READ_AHEAD_BLOCKS))
        pending = deque((block, thread.submit(fill, block)) for block in blocks)

        def readinto(buffer: memoryview) -> int:
            block, future = pending[0]
            size = future.result()
            buffer[:size] = block[:size]
            pending.popleft()
            pending.append((block, thread.submit(fill, block)))
            return size

        yield readinto
