"""Holds received files until all secrets are known, so that no unmasked file is readable on the disk.

A later file may name a secret that an earlier one contains.  So files are kept compressed in memory, and beyond
MEMORY_BYTES in a file without a name, encrypted with a key that is only in memory: after a crash nobody can read it.
The cipher is SHAKE-256 as a stream (FIPS 202), each block with a number of its own.
"""

import hashlib
import os
import secrets
import tempfile
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import BinaryIO
lazy from compression import zstd

MEMORY_BYTES = 128 << 20  # compressed: some 2 GB of logs
COMPRESSION_LEVEL = 1


class BlockStore:
    """Stores blocks in memory, and when that is full in an unnamed file in `folder`."""

    def __init__(self, folder: Path, memory_bytes: int = MEMORY_BYTES) -> None:
        self.folder = folder
        self.free_memory_bytes = memory_bytes
        self.key = secrets.token_bytes(32)
        self.lock = threading.Lock()
        self.file: BinaryIO | None = None
        self.end = 0

    def put(self, data: bytes) -> bytes | tuple[int, int]:
        """Store `data`; return a handle: the data itself, or its offset and length in the file."""
        with self.lock:
            if self.free_memory_bytes >= len(data):
                self.free_memory_bytes -= len(data)
                return data
            if self.file is None:
                self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
                self.file = tempfile.TemporaryFile(dir=self.folder)  # noqa: SIM115 - closed by close()
            offset, self.end = self.end, self.end + len(data)
            written = 0
            encrypted = self._apply_cipher(data, offset)
            while written < len(encrypted):
                written += os.pwrite(self.file.fileno(), encrypted[written:], offset + written)
            return offset, len(data)

    def get(self, handle: bytes | tuple[int, int]) -> bytes:
        """Return a stored block."""
        if isinstance(handle, bytes):
            return handle
        assert self.file is not None  # noqa: S101 - it holds what was put
        return self._apply_cipher(os.pread(self.file.fileno(), handle[1], handle[0]), handle[0])

    def drop(self, handle: bytes | tuple[int, int]) -> None:
        """Free the memory of a block."""
        if isinstance(handle, bytes):
            with self.lock:
                self.free_memory_bytes += len(handle)

    def close(self) -> None:
        """Remove all blocks."""
        if self.file is not None:
            self.file.close()

    def _apply_cipher(self, data: bytes, offset: int) -> bytes:
        """Encrypt or decrypt; each block has a unique offset, so no key stream is used twice."""
        stream = hashlib.shake_256(self.key + offset.to_bytes(16, "big")).digest(len(data))
        return (int.from_bytes(data, "big") ^ int.from_bytes(stream, "big")).to_bytes(len(data), "big")


@dataclass
class HeldFile:
    """A file in a BlockStore, waiting to be masked."""

    store: BlockStore
    mtime: float
    size: int = 0  # bytes before compression
    blocks: list[bytes | tuple[int, int]] = field(default_factory=list)

    def fill(self, contents: Iterator[bytes]) -> None:
        """Store the contents."""
        for data in contents:
            if data:
                self.blocks.append(self.store.put(zstd.compress(data, level=COMPRESSION_LEVEL)))
                self.size += len(data)

    def peek(self) -> Iterator[bytes]:
        """Yield the contents, and keep them."""
        for handle in self.blocks:
            yield zstd.decompress(self.store.get(handle))

    def take(self) -> Iterator[bytes]:
        """Yield the contents, and free each block."""
        for number, handle in enumerate(self.blocks):
            yield zstd.decompress(self.store.get(handle))
            self.store.drop(handle)
            self.blocks[number] = b""
