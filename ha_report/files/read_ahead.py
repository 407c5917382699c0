"""Decompresses a large xz archive in a thread, ahead of its reader.

Decoding a sosreport takes nearly as long as all the rest of its report (0.4 s and 0.55 s in `make bench`), and half of
that rest is spent on loading modules.  So the program starts the thread before it loads them.
"""

import io
import threading
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from queue import Empty, Queue

from ha_report.common.processes import has_threads
from ha_report.files.compression import MAGIC_BYTES, DecompressedStream, compression_of

_LARGE_BYTES = 1 << 20  # of the compressed file
_BLOCK_BYTES, _MAX_BLOCKS = 1 << 20, 32
_started_streams: dict[Path, ReadAhead] = {}


class ReadAhead:
    """The content of an xz file; a decoder error is raised only after all earlier data has been read."""

    def __init__(self, path: Path) -> None:
        self._blocks: Queue[tuple[bytes, int] | Exception] = Queue(_MAX_BLOCKS)
        self._block, self._compressed_offset = io.BytesIO(), 0
        self._is_finished = False
        self._thread = threading.Thread(target=self._decode, args=(path,), daemon=True)
        self._thread.start()

    def read1(self, size: int) -> bytes:
        """Return up to `size` bytes; none at the end."""
        if (data := self._block.read(size)) or self._is_finished:
            return data
        block = self._blocks.get()
        if isinstance(block, Exception):
            self._is_finished = True
            raise block
        data, self._compressed_offset = block
        self._block, self._is_finished = io.BytesIO(data), not data
        return self._block.read(size)

    def compressed_bytes(self) -> int:
        """Return roughly how many compressed bytes have been consumed."""
        return self._compressed_offset

    def close(self) -> None:
        """End the thread."""
        self._is_finished = True
        with suppress(Empty):
            while True:
                self._blocks.get_nowait()
        self._thread.join()

    def _decode(self, path: Path) -> None:
        try:
            with path.open("rb") as file, DecompressedStream(file, "xz", fast=False) as stream:
                while not self._is_finished and (data := stream.read1(_BLOCK_BYTES)):
                    self._blocks.put((data, stream.compressed_bytes()))
            self._blocks.put((b"", path.stat().st_size))
        except Exception as problem:  # noqa: BLE001 - the reader raises it
            self._blocks.put(problem)


def start_early(paths: Iterable[str]) -> None:
    """Start decompressing the large xz files among `paths`."""
    for path in map(Path, paths):
        if stream := read_ahead(path):
            _started_streams[path] = stream


def read_ahead(path: Path) -> ReadAhead | None:
    """Return the contents of a large xz file, which the caller must close; None for other files, or without threads."""
    if path in _started_streams:
        return _started_streams.pop(path)
    with suppress(OSError):  # it is reported when the file is opened in the usual way
        if path.stat().st_size >= _LARGE_BYTES and has_threads():
            with path.open("rb") as file:
                if compression_of(file.read(MAGIC_BYTES)) != "xz":
                    return None
                return ReadAhead(path)
    return None
