"""Opens plain and compressed files alike; the format is detected from the magic bytes, not the name.

The standard library decodes.  For a large gzip or bzip2 file, the extra `fast` has a decoder that is several times as fast.
If that fails, the standard decoder continues from the same offset, because it returns all data before the damage and
reports a precise error.

Formats: RFC 1952 for gzip, RFC 8878 for zstd, "The .xz File Format" 1.1 for xz.
"""

import bz2
import gzip
import io
import lzma
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, BinaryIO, cast
lazy from compression import zstd

lazy from indexed_bzip2 import IndexedBzip2FileRaw
lazy from isal import igzip

from ha_report.common.processes import cores
from ha_report.files.joined_streams import JoinedStreams, has_data_after_bzip2_stream

_STANDARD_DECODERS: dict[str, Callable[[BinaryIO], Any]] = {
    "gzip": gzip.open,
    "bzip2": lambda file: JoinedStreams(file, bz2.BZ2Decompressor),
    "xz": lambda file: JoinedStreams(file, lzma.LZMADecompressor),
}
_HAVE_FAST_DECODER = ("gzip", "bzip2")  # isal takes a third of the time, and indexed_bzip2 uses several cores
_MAGIC = {b"\x1f\x8b": "gzip", b"BZh": "bzip2", b"\xfd7zXZ\x00": "xz", b"\x28\xb5\x2f\xfd": "zstd"}
_SKIPPABLE_FRAME = b"\x2a\x4d\x18"  # pzstd puts one first; the byte before it varies
_FAST_DECODER_MIN_BYTES = 1 << 18  # compressed size from which the fast decoder pays off
_SMALL_BZIP2, _SMALL_CONTENT = 1 << 16, 1 << 21  # bytes of a file whose content is kept, and of that content
_MAX_PLAIN_BYTES, _MAX_KEPT_BYTES = 24 << 20, 96 << 20  # of all such files and contents; beyond the first, packed
_BUFFER = 1 << 15  # bytes; larger reads bypass the buffer
_SEEK_CHUNK = 1 << 17  # bytes at a time
DECODE_CHUNK = 1 << 16  # bytes per read of a standard decoder; a truncated file may lose up to this many
# Minimum and maximum threads for bzip2.  A single thread returns blocks before verifying their checksums; with a
# decompression bomb, each thread holds up to 100 MB.
_THREADS = 2, 4
MAGIC_BYTES = 6  # enough to detect the format

DECOMPRESSION_ERRORS = (EOFError, OSError)  # what a damaged or truncated stream raises, whichever decoder reads it


def compression_of(head: bytes) -> str | None:
    """Return "gzip", "bzip2", "xz" or "zstd", or None for anything else."""
    if head[1:4] == _SKIPPABLE_FRAME:
        return "zstd"
    return next((name for magic, name in _MAGIC.items() if head.startswith(magic)), None)


def is_compressed(path: Path) -> bool:
    """Return whether a file is compressed."""
    with path.open("rb") as file:
        return compression_of(file.read(MAGIC_BYTES)) is not None


class DecompressedStream(io.BufferedReader):
    """A stream of a compressed file's content; with `fast`, a fast decoder is tried first."""

    def __init__(self, file: BinaryIO, kind: str, *, fast: bool) -> None:
        self._decoding = _FallbackDecoder(file, kind, fast=fast)
        self._damage: Exception | None = None
        super().__init__(self._decoding, _BUFFER)

    def fill(self, buffer: memoryview) -> int:
        """Fill `buffer` and return the byte count; a short count means end of file, or damage that the next call raises."""
        size = 0
        while size < len(buffer) and self._damage is None:
            try:
                more = self.readinto1(buffer[size:])
            except Exception as problem:  # noqa: BLE001 - raised again below
                self._damage = problem
            else:
                size += more
                if not more:
                    break
        if self._damage is not None and not size:
            raise self._damage
        return size

    def compressed_bytes(self) -> int:
        """Return roughly how many compressed bytes have been consumed."""
        return self._decoding.compressed_bytes()


def decompressed(file: BinaryIO, *, whole: bool = True) -> io.BufferedReader:
    """Return a decompressing stream for `file`, or `file` itself if it is not compressed.

    Pass `whole=False` to read only the beginning; that avoids the fast decoders, which read ahead.
    """
    kind = compression_of(file.read(MAGIC_BYTES))
    file.seek(0)
    if kind:
        return DecompressedStream(file, kind, fast=whole and _is_large(file))
    return cast("io.BufferedReader", file)


def _is_large(file: BinaryIO) -> bool:
    with suppress(OSError, AttributeError):  # the stream has no file descriptor
        return os.fstat(file.fileno()).st_size >= _FAST_DECODER_MIN_BYTES
    return False


@contextmanager
def open_decompressed(path: Path, *, whole: bool = True) -> Iterator[io.BufferedReader]:
    """Open a file and yield its decompressed content as a stream; see `decompressed` for `whole`."""
    with path.open("rb") as file, decompressed(file, whole=whole) as plain:
        yield plain


def _standard_decoder(kind: str, file: BinaryIO) -> Any:
    if kind == "bzip2":
        data = file.read(_SMALL_BZIP2)
        if len(data) < _SMALL_BZIP2 and (content := _small_bzip2_files.content_of(data)) is not None:
            return io.BytesIO(content)
        file.seek(0)
    if kind != "zstd":
        return _STANDARD_DECODERS[kind](file)
    return zstd.ZstdFile(file)


class _SmallBzip2Files:
    """Keeps the contents of small bzip2 files: the first as they are, the rest in zstd, which decodes ten times as fast.

    Each of thousands of scheduler inputs is opened four times, and bzip2 decodes a whole block to give its first byte.
    """

    def __init__(self) -> None:
        self._contents: dict[bytes, Callable[[], bytes]] = {}
        self._size = 0

    def content_of(self, data: bytes) -> bytes | None:
        """Return the content of `data`, if that is a single, sound stream; None for any other, or a large one."""
        if kept := self._contents.get(data):
            return kept()
        decoder = bz2.BZ2Decompressor()
        try:
            content = decoder.decompress(data, _SMALL_CONTENT)
        except OSError:
            return None
        if not decoder.eof or decoder.unused_data:
            return None
        self._keep(data, content)
        return content

    def _keep(self, data: bytes, content: bytes) -> None:
        if self._size > _MAX_KEPT_BYTES:
            self._contents, self._size = {}, 0
        if self._size < _MAX_PLAIN_BYTES:
            self._contents[data] = lambda: content
            self._size += len(data) + len(content)
            return
        packed = zstd.compress(content, level=1)
        self._contents[data] = lambda: zstd.decompress(packed)
        self._size += len(data) + len(packed)


_small_bzip2_files = _SmallBzip2Files()


def _fast_decoder(kind: str, file: BinaryIO) -> Any:
    """Return the fast decoder of a format; raises an error if it is not installed, or unfit for the file."""
    if kind == "gzip":
        return igzip.IGzipFile(fileobj=file)  # type: ignore[no-untyped-call]
    if has_data_after_bzip2_stream(file):
        raise ValueError("indexed_bzip2 would skip a damaged stream without an error")
    return _Bzip2(file)


class _FallbackDecoder(io.RawIOBase):
    """A raw stream that uses the fast decoder, if any, and falls back to the standard one."""

    def __init__(self, file: BinaryIO, kind: str, *, fast: bool) -> None:
        super().__init__()
        self._file, self._kind, self._fast = file, kind, fast and kind in _HAVE_FAST_DECODER
        # Created on the first read, since its threads would not survive a fork.
        self._decoder: Any = None
        self._position = 0  # in the decompressed content

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def readinto(self, buffer: Any, /) -> int:
        """Decode one chunk into `buffer` and return its size; 0 at the end."""
        size = self._read_fast(buffer) if self._fast else None
        if size is None:
            size = self._read_standard(buffer)
        self._position += size
        return size

    def seek(self, offset: int, whence: int = os.SEEK_SET, /) -> int:
        """Seek to `offset` in the decompressed content, or to its end, by reading up to there."""
        if whence != os.SEEK_SET:
            raise io.UnsupportedOperation("from where its contents begin only")
        if offset < self._position:
            self._rewind()
        while self._position < offset and self.readinto(
            memoryview(bytearray(min(offset - self._position, _SEEK_CHUNK)))
        ):
            pass
        return self._position

    def tell(self) -> int:
        return self._position

    def compressed_bytes(self) -> int:
        if isinstance(self._decoder, _Bzip2):
            return self._decoder.compressed_bytes()
        return self._file.tell()

    def close(self) -> None:
        self._close_decoder()
        super().close()

    def _read_fast(self, buffer: Any) -> int | None:
        """Read with the fast decoder; if it fails, switch to the standard decoder and return None."""
        try:
            self._decoder = self._decoder or _fast_decoder(self._kind, self._file)
            size: int = self._decoder.readinto1(buffer)
            if not size and not self._position:
                raise EOFError  # noqa: TRY301 - nothing at all may be a defect
        except Exception:  # noqa: BLE001 - it is missing, or met a defect, which the standard one names
            self._fast, offset = False, self._position
            self._rewind()
            self.seek(offset)
            return None
        return size

    def _read_standard(self, buffer: Any) -> int:
        try:
            self._decoder = self._decoder or _standard_decoder(self._kind, self._file)
            return cast("int", self._decoder.readinto1(memoryview(buffer)[:DECODE_CHUNK]))
        except (*DECOMPRESSION_ERRORS, MemoryError):
            raise
        except Exception as problem:  # each decoder has a different exception class
            raise OSError(str(problem)) from problem

    def _rewind(self) -> None:
        self._close_decoder()
        self._file.seek(0)
        self._position = 0

    def _close_decoder(self) -> None:
        if self._decoder is not None:
            self._decoder.close()
            self._decoder = None


class _Bzip2(io.BufferedReader):
    """The multi-threaded bzip2 decoder, whose progress cannot be taken from the file position."""

    def __init__(self, file: BinaryIO) -> None:
        fewest, most = _THREADS
        raw = IndexedBzip2FileRaw(file, max(fewest, min(cores(), most)))
        super().__init__(raw, _BUFFER)
        self._file, self._tell_bits = file, raw.bz2reader.tell_compressed

    def compressed_bytes(self) -> int:
        """Return where in the file the latest block begins."""
        return self._tell_bits() // 8 or (
            os.fstat(self._file.fileno()).st_size if self.tell() else 0
        )  # 0 is the end, too
