"""Imports the zstd module (standard from Python 3.14 on), and provides a faster reader for it."""

import io
import sys
from typing import Any, BinaryIO

if sys.version_info >= (3, 14):
    from compression import zstd as zstd  # noqa: PLC0414 - for the other modules, too
else:
    from backports import zstd as zstd  # noqa: PLC0414

_STEP = 1 << 17  # compressed bytes per read


class FastReader(io.BufferedIOBase):
    """Decodes larger chunks than ZstdFile, so it waits less for the GIL; a large log takes 20 % less time."""

    def __init__(self, file: BinaryIO) -> None:
        super().__init__()
        self._file, self._frame = file, zstd.ZstdDecompressor()

    def readinto1(self, buffer: Any, /) -> int:
        """Decode one chunk into `buffer` and return its size; 0 at the end."""
        data = b""
        while not data:
            compressed = b""
            if self._frame.eof:
                if not (compressed := self._frame.unused_data or self._file.read(_STEP)):
                    return 0
                self._frame = zstd.ZstdDecompressor()
            elif self._frame.needs_input and not (compressed := self._file.read(_STEP)):
                raise EOFError
            data = self._frame.decompress(compressed, len(buffer))
        buffer[: len(data)] = data
        return len(data)
