"""Reads /proc and /sys.  What is gone or refused is empty.

Links such as /proc/PID/fd/3 are read but never followed, as even `stat` hangs on a dead mount.  A read can still block:
that of a command line waits for a lock of its process.  Such a file is skipped by other threads until the read returns.
"""

# ruff: noqa: PTH115, PTH123 - pathlib triples the cost of a pass over all processes

import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import islice

BLOCKED_S = 1.5
MAX_THREADS = 8  # of one task
_MAX_BYTES = 1 << 20
_MAX_ROWS = 20_000

_reads: dict[int, tuple[str, float]] = {}  # by thread: the file that it is reading, and since when


def blocked_reads() -> dict[int, str]:
    """Return the files whose reads hang, by thread."""
    return {thread: path for thread, (path, since) in _reads.copy().items() if time.monotonic() - since > BLOCKED_S}


def _guarded(path: str, fetch: Callable[[], bytes]) -> str:
    if _reads and path in blocked_reads().values():
        return ""
    thread = threading.get_ident()
    _reads[thread] = path, time.monotonic()
    try:
        return fetch().decode("utf-8", "replace")
    except OSError:
        return ""
    finally:
        del _reads[thread]


def read(path: str, limit: int = _MAX_BYTES) -> str:
    """Return the beginning of a file."""

    def fetch() -> bytes:
        descriptor, content = os.open(path, os.O_RDONLY), b""
        try:
            while len(content) < limit and (block := os.read(descriptor, min(limit, 16384))):
                content += block
        finally:
            os.close(descriptor)
        return content

    return _guarded(path, fetch)


def link(path: str) -> str:
    """Return the text of a link."""
    return _guarded(path, lambda: os.readlink(os.fsencode(path)))


def rows(path: str) -> Iterator[list[str]]:
    """Yield the words of each line of one of the kernel's tables, which can be too large to hold."""
    with suppress(OSError), open(path, encoding="utf-8", errors="replace", newline="\n") as table:
        yield from map(str.split, islice(table, _MAX_ROWS))


def numbers_in(folder: str, limit: int | None = None) -> list[int]:
    """Return the entries of a directory that are numbers: processes, threads or descriptors."""
    try:
        with os.scandir(folder) as entries:
            return [int(entry.name) for entry in islice(entries, limit) if entry.name.isdigit()]
    except OSError:
        return []


def counter(text: str, name: str) -> int:
    """Return the number after a name that begins a line; 0 if there is none."""
    word = f"\n{text}".partition(f"\n{name}")[2].partition("\n")[0].split()[:1]
    return int(word[0]) if word and word[0].isdigit() else 0


class BackgroundTask:
    """Work that runs in a thread, so that a blocked read stops neither the caller nor the next run."""

    def __init__(self, work: Callable[[], None]) -> None:
        self._work = work
        self._threads: list[threading.Thread] = []

    def start(self) -> None:
        """Begin a run, unless the last one is still making progress or too many hang."""
        self._threads = [thread for thread in self._threads if thread.is_alive()]
        blocked = blocked_reads()
        if len(self._threads) < MAX_THREADS and all(thread.ident in blocked for thread in self._threads):
            with suppress(RuntimeError):  # the node has no room for a thread now
                self._threads.append(threading.Thread(target=self._work, daemon=True))
                self._threads[-1].start()
