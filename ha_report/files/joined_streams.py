"""Decodes bzip2 and xz files of several streams, as pbzip2 and `cat` make them.

`BZ2File` and `LZMAFile` take a later stream that is damaged in its first 128 kB for trailing garbage, and end without an
error.  `LZMAFile` also ends at the padding that the format allows between streams.
"""

from bz2 import BZ2Decompressor
from lzma import LZMADecompressor
from typing import BinaryIO

_READ_BYTES = 1 << 17


class JoinedStreams:
    """The content of all streams of a file; data after a stream is ignored only if it does not begin like another."""

    def __init__(self, file: BinaryIO, decoder_class: type[BZ2Decompressor | LZMADecompressor], magic: bytes) -> None:
        self._file, self._decoder_class, self._magic = file, decoder_class, magic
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
        while len(data) < len(self._magic) and (more := self._file.read(_READ_BYTES)):
            data = (data + more).lstrip(b"\0")
        return data if self._magic.startswith(data[: len(self._magic)]) else b""
