"""Receives a file, compressed or not, and writes it into the bundle without its secrets.

A compressed log is decompressed to mask it; if nothing was masked, the original file is written.
"""

from __future__ import annotations

import bz2
import gzip
import io
import lzma
import os
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from dataclasses import dataclass, field
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, BinaryIO, cast

from collectors.archives.limits import Limits
from collectors.redaction.hold_until_masked import BlockStore, HeldFile, reader
from collectors.redaction.mask_file import BLOCK, Redactor
from ha_report.files.compression import DAMAGE, MAGIC_BYTES, compression_of, decompressed
from ha_report.files.destination import new_private
from ha_report.files.zstandard import zstd

if TYPE_CHECKING:
    from typing_extensions import Buffer

XZ_PRESET = 2


def _gzip_writer(file: BinaryIO) -> BinaryIO:
    """Return what packs into `file`, the same whenever it is done."""
    packed = gzip.GzipFile(filename="", fileobj=file, mode="wb", compresslevel=6, mtime=0)
    return cast("BinaryIO", packed)


WRITERS: dict[str, Callable[[BinaryIO], BinaryIO]] = {
    "gzip": _gzip_writer,
    "bzip2": lambda file: cast("BinaryIO", bz2.BZ2File(file, "wb")),
    "xz": lambda file: cast("BinaryIO", lzma.LZMAFile(file, "wb", preset=XZ_PRESET)),  # noqa: SIM115 - whoever asks for it closes it
    "zstd": lambda file: cast("BinaryIO", zstd.ZstdFile(file, "wb")),
}


@dataclass
class ReceivedFile:
    """A file that was received, and is not in the bundle yet."""

    plain: HeldFile  # without the secrets found by name or pattern
    packed: HeldFile | None  # the original, if that was compressed
    compression: str | None
    redacted: Counter[str] = field(default_factory=Counter)
    problem: str | None = None  # why it is incomplete


def receive(
    redactor: Redactor | None, store: BlockStore, name: str, read: Callable[[int], bytes], mtime: float
) -> ReceivedFile:
    """Return the file `name`, with the contents that `read` returns."""
    head = read(BLOCK)
    contents = chain([head], iter(lambda: read(BLOCK), b""))
    kind = compression_of(head[:MAGIC_BYTES]) if redactor else None
    received = ReceivedFile(HeldFile(store, mtime), None, kind)
    if redactor is None:
        received.plain.fill(contents)
    elif kind is None:
        received.plain.fill(redactor.mask_found(name, reader(contents), received.redacted))
    else:
        received.packed = HeldFile(store, mtime)
        received.packed.fill(contents)
        unpacked = _unpacked(received.packed, received)
        received.plain.fill(redactor.mask_found(name, reader(unpacked), received.redacted))
    return received


def _unpacked(packed: HeldFile, received: ReceivedFile) -> Iterator[bytes]:
    """Yield the decompressed contents up to damage, and no more than the limits allow."""
    file = _HeldStream(packed)
    position, limits = 0, Limits()
    try:
        stream = decompressed(cast("BinaryIO", file))
        while data := stream.read1(BLOCK):
            yield data
            position += len(data)
            if position > max(limits.ratio_from_bytes, file.position * limits.ratio):
                received.problem = f"it unpacks to more than {limits.ratio} times its size, and is cut off"
                return
    except DAMAGE as error:
        received.problem = f"it is damaged, and the rest is unreadable ({error})"


class _HeldStream(io.RawIOBase):
    """A held file as a stream; decompressors look at its first bytes, and go back to the start."""

    def __init__(self, held: HeldFile) -> None:
        self.held = held
        self.seek(0)

    def read(self, size: int = -1) -> bytes:
        given = self._read(sys.maxsize if size < 0 else size)
        self.position += len(given)
        return given

    def readinto(self, buffer: Buffer, /) -> int:
        view = memoryview(buffer)
        data = self.read(len(view))
        view[: len(data)] = data
        return len(data)

    def readable(self) -> bool:
        return True

    def tell(self) -> int:
        return self.position

    def seek(self, place: int, whence: int = 0) -> int:
        if place or whence:
            raise io.UnsupportedOperation("it is read once")
        self._read, self.position = reader(self.held.look()), 0
        return 0


def write_masked(
    redactor: Redactor | None, received: ReceivedFile, path: Path, renamed: Callable[[bytes], bytes] | None = None
) -> None:
    """Write the file to `path`, which is new, with all that is known now masked; it is dated as it was on the node.

    `renamed` gives what is inside pseudonyms.
    """
    contents = received.plain.take()
    if redactor is None:
        write(path, contents, received.plain.mtime)
        return
    contents = redactor.mask_known(reader(contents), received.redacted, by_line=renamed is not None)
    if renamed:
        contents = map(renamed, contents)
    if received.packed is None or received.compression is None:
        write(path, contents, received.plain.mtime)
        return
    masked = HeldFile(received.plain.store, received.plain.mtime)
    masked.fill(contents)
    if received.redacted or received.problem or renamed:
        write(path, masked.take(), received.plain.mtime, WRITERS[received.compression])
    else:
        write(path, received.packed.take(), received.plain.mtime)


def write(
    path: Path, contents: Iterator[bytes], mtime: float, packing: Callable[[BinaryIO], BinaryIO] | None = None
) -> None:
    """Write a new file that only its owner may read."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with new_private(path) as file, packing(file) if packing else nullcontext(file) as writer:
        writer.writelines(contents)
    os.utime(path, (mtime, mtime))
