"""Opens plain and compressed files alike; the first bytes tell which, never the name.

A fast decoder reads what is large.  Where it fails the standard one goes on from the same byte: it gives all that stands before
a defect, and says what that is.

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

from ha_report.processes import cores

_STANDARD: dict[str, Callable[[BinaryIO], Any]] = {"gzip": gzip.open, "bzip2": bz2.BZ2File, "xz": lzma.LZMAFile}
_MAGIC = {b"\x1f\x8b": "gzip", b"BZh": "bzip2", b"\xfd7zXZ\x00": "xz", b"\x28\xb5\x2f\xfd": "zstd"}
_SKIPPABLE_FRAME = b"\x2a\x4d\x18"  # pzstd puts one first; the byte before it varies
_LARGE = 1 << 18  # bytes of a packed file, from which on the fast decoder is worth starting
_BUFFER = 1 << 15  # bytes; who asks for more is given it without a copy
_SKIPPED = 1 << 17  # bytes at a time
AT_ONCE = 1 << 16  # bytes to ask a standard decoder for: of a file that is cut off so many may be lost
# Of bzip2.  Two at least, as a single one gives blocks before it has proved their sums; of a bomb each holds up to 100 MB.
_THREADS = 2, 4
MAGIC_BYTES = 6  # that tell the format

DAMAGE = (EOFError, OSError)  # what a damaged or truncated stream raises, whichever decoder reads it


def compression_of(head: bytes) -> str | None:
    """Return "gzip", "bzip2", "xz" or "zstd", or None for anything else."""
    if head[1:4] == _SKIPPABLE_FRAME:
        return "zstd"
    return next((name for magic, name in _MAGIC.items() if head.startswith(magic)), None)


def is_compressed(path: Path) -> bool:
    """Say whether a file is compressed."""
    with path.open("rb") as file:
        return compression_of(file.read(MAGIC_BYTES)) is not None


class DecompressedStream(io.BufferedReader):
    """The contents of a compressed file, as a stream; `fast` says to try a fast decoder first."""

    def __init__(self, file: BinaryIO, kind: str, *, fast: bool) -> None:
        self._decoding = _Decoding(file, kind, fast=fast)
        self._damage: Exception | None = None
        super().__init__(self._decoding, _BUFFER)

    def fill(self, room: memoryview) -> int:
        """Fill `room` and return how far; less than all is the end, or damage, which the next call raises."""
        size = 0
        while size < len(room) and self._damage is None:
            try:
                more = self.readinto1(room[size:])
            except Exception as problem:  # noqa: BLE001 - raised again below
                self._damage = problem
            else:
                size += more
                if not more:
                    break
        if self._damage is not None and not size:
            raise self._damage
        return size

    def packed(self) -> int:
        """Return how many bytes of the file were read for what was given, or a few more."""
        return self._decoding.packed()


def decompressed(file: BinaryIO, *, whole: bool = True) -> io.BufferedReader:
    """Return a stream of the contents of `file`, whatever it is compressed by; itself if it is not.

    Where not the `whole` of it is wanted, no fast decoder is begun: it would read ahead for nothing.
    """
    kind = compression_of(file.read(MAGIC_BYTES))
    file.seek(0)
    return DecompressedStream(file, kind, fast=whole and _is_large(file)) if kind else cast("io.BufferedReader", file)


def _is_large(file: BinaryIO) -> bool:
    with suppress(OSError, AttributeError):  # it is no file of the system
        return os.fstat(file.fileno()).st_size >= _LARGE
    return False


@contextmanager
def opened(path: Path, *, whole: bool = True) -> Iterator[io.BufferedReader]:
    """Give the file's bytes as they were before compression, to be read as a stream; `whole` is as above."""
    with path.open("rb") as file, decompressed(file, whole=whole) as plain:
        yield plain


def _standard_decoder(kind: str, file: BinaryIO) -> Any:
    if kind != "zstd":
        return _STANDARD[kind](file)
    from ha_report.files.zstandard import zstd  # noqa: PLC0415 - few files need it

    return zstd.ZstdFile(file)


def _fast_decoder(kind: str, file: BinaryIO) -> Any:
    """Return the fast decoder of a format; raises ImportError if it is in the extra `fast`, and not installed."""
    if kind == "gzip":
        from isal import igzip  # noqa: PLC0415 - each only for a large file of its format

        return igzip.IGzipFile(fileobj=file)  # type: ignore[no-untyped-call]
    if kind == "xz":
        from lzma_mt import LZMAFile  # noqa: PLC0415

        # On one thread: of several each holds a block, which may call itself any size.
        return LZMAFile(file)  # type: ignore[abstract]
    if kind == "zstd":
        from ha_report.files.zstandard import FastReader  # noqa: PLC0415

        return FastReader(file)
    return _Bzip2(file)


class _Decoding(io.RawIOBase):
    """What decoders give, one after the other: the fast one, if there is one, and the standard one."""

    def __init__(self, file: BinaryIO, kind: str, *, fast: bool) -> None:
        super().__init__()
        self._file, self._kind, self._fast = file, kind, fast
        # Made by the first reading: it may have threads, and those do not go along into another process.
        self._decoder: Any = None
        self._given = 0  # bytes

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def readinto(self, room: Any, /) -> int:
        """Fill `room` as far as one step of the decoder goes; 0 at the end."""
        size = self._fast_or_none(room) if self._fast else None
        if size is None:
            size = self._standard(room)
        self._given += size
        return size

    def seek(self, place: int, whence: int = os.SEEK_SET, /) -> int:
        """Go on at the byte `place` of the contents, or at their end: by reading up to there."""
        if whence != os.SEEK_SET:
            raise io.UnsupportedOperation("from where its contents begin only")
        if place < self._given:
            self._begin_again()
        while self._given < place and self.readinto(memoryview(bytearray(min(place - self._given, _SKIPPED)))):
            pass
        return self._given

    def tell(self) -> int:
        return self._given

    def packed(self) -> int:
        return self._decoder.packed() if isinstance(self._decoder, _Bzip2) else self._file.tell()

    def close(self) -> None:
        self._close_decoder()
        super().close()

    def _fast_or_none(self, room: Any) -> int | None:
        """Return what the fast decoder gives; None where the standard one has taken its place."""
        try:
            self._decoder = self._decoder or _fast_decoder(self._kind, self._file)
            size: int = self._decoder.readinto1(room)
            if not size and not self._given:
                raise EOFError  # noqa: TRY301 - nothing at all may be a defect
        except Exception:  # noqa: BLE001 - it is missing, or met a defect, which the standard one names
            self._fast, place = False, self._given
            self._begin_again()
            self.seek(place)
            return None
        return size

    def _standard(self, room: Any) -> int:
        try:
            self._decoder = self._decoder or _standard_decoder(self._kind, self._file)
            return cast("int", self._decoder.readinto1(memoryview(room)[:AT_ONCE]))
        except (*DAMAGE, MemoryError):
            raise
        except Exception as problem:  # each decoder has an error of its own
            raise OSError(str(problem)) from problem

    def _begin_again(self) -> None:
        self._close_decoder()
        self._file.seek(0)
        self._given = 0

    def _close_decoder(self) -> None:
        if self._decoder is not None:
            self._decoder.close()
            self._decoder = None


class _Bzip2(io.BufferedReader):
    """The decoder of several threads, which read elsewhere than their file stands."""

    def __init__(self, file: BinaryIO) -> None:
        from indexed_bzip2 import IndexedBzip2FileRaw  # noqa: PLC0415

        fewest, most = _THREADS
        raw = IndexedBzip2FileRaw(file, max(fewest, min(cores(), most)))
        super().__init__(raw, _BUFFER)
        self._file, self._bit = file, raw.bz2reader.tell_compressed

    def packed(self) -> int:
        """Return where in the file the latest block begins."""
        return self._bit() // 8 or (os.fstat(self._file.fileno()).st_size if self.tell() else 0)  # 0 is the end, too
