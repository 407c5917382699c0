"""Decodes bzip2 and xz files of several streams, as pbzip2 and `cat` make them.

`BZ2File` and `LZMAFile` take a later stream that is damaged in its first 128 kB for trailing garbage, and end without an
error.  `LZMAFile` also ends at the padding that the format allows between streams.
"""

import os
from bz2 import BZ2Decompressor
from lzma import LZMADecompressor
from typing import BinaryIO

_READ_BYTES = 1 << 17
# A bzip2 stream ends with this mark of 48 bits and a checksum of 32, at any bit offset.  Five of its bytes are always whole.
_END_MARK, _MARK_BYTES = 0x177245385090, 5
_END_MARKS = [(_END_MARK << shift).to_bytes(7)[1 : 1 + _MARK_BYTES] for shift in range(8)]
_LAST_BYTES = 6  # of a stream: they begin with the last of those five


class JoinedStreams:
    """The content of all streams of a file; as in gzip, anything but zeros between or after them is damage."""

    def __init__(self, file: BinaryIO, decoder_class: type[BZ2Decompressor | LZMADecompressor]) -> None:
        self._file, self._decoder_class = file, decoder_class
        self._decoder: BZ2Decompressor | LZMADecompressor | None = decoder_class()

    def readinto1(self, buffer: memoryview) -> int:
        """Decode some bytes into `buffer`, and return their number; 0 at the end."""
        while self._decoder and buffer:
            data = b""
            if self._decoder.eof:
                data = self._beginning_of_next_stream(self._decoder.unused_data)
                if not data:
                    self.close()
                    break
                self._decoder = self._decoder_class()
            elif self._decoder.needs_input:
                data = self._file.read(_READ_BYTES)
                if not data:
                    raise EOFError("Compressed file ended before the end-of-stream marker was reached")
            if content := self._decoder.decompress(data, len(buffer)):
                buffer[: len(content)] = content
                return len(content)
        return 0

    def close(self) -> None:
        """Release the decoder; the file stays open."""
        self._decoder = None

    def _beginning_of_next_stream(self, unused: bytes) -> bytes:
        """Skip the padding, and return what has been read of the next stream; nothing if none follows."""
        data = unused.lstrip(b"\0")
        while not data and (more := self._file.read(_READ_BYTES)):
            data = more.lstrip(b"\0")
        return data


def has_data_after_bzip2_stream(file: BinaryIO) -> bool:
    """Say whether anything follows the end of the first stream, without decoding it; rewinds the file."""
    left = file.seek(0, os.SEEK_END) - _LAST_BYTES
    file.seek(0)
    data, is_found = b"", False
    while left > 0 and not is_found and (more := file.read(min(left, _READ_BYTES))):
        data = data[-_MARK_BYTES:] + more
        is_found = any(mark in data for mark in _END_MARKS)
        left -= len(more)
    file.seek(0)
    return is_found
