"""Receives a file, compressed or not, and writes it into the bundle without its secrets.

A compressed log is decompressed to mask it; if nothing was masked, the original file is written.
"""

import os
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import chain
from pathlib import Path
from typing import BinaryIO, Literal, cast

from collectors.archives.limits import LIMITS
from collectors.archives.pack import compressing
from collectors.redaction.block_reader import reader
from collectors.redaction.hold_until_masked import BlockStore, HeldFile
from collectors.redaction.mask_file import BLOCK, Redactor
from ha_report.files.compression import DECOMPRESSION_ERRORS, DecompressedStream, compression_of
from ha_report.files.destination import create_private_file


@dataclass
class ReceivedFile:
    """A file that was received, and is not in the bundle yet."""

    name: str
    plain: HeldFile  # without the secrets found by name or pattern
    packed: HeldFile | None  # the original, if that was compressed
    compression: str | None
    redacted: Counter[str] = field(default_factory=Counter)
    problem: str | None = None  # why it is incomplete


def receive(
    redactor: Redactor | None,
    store: BlockStore,
    name: str,
    read: Callable[[int], bytes],
    mtime: float,
    *,
    needs_search: bool = True,
    learns_digests: bool = True,
) -> ReceivedFile:
    """Return the file `name`, with the contents that `read` returns.  One that had no secret in `first_pass` needs no search.

    Digests need not be learnt if pseudonyms replace all of them.
    """
    head = read(BLOCK)
    contents: Iterator[bytes] = chain([head], iter(lambda: read(BLOCK), b""))
    received = ReceivedFile(name, HeldFile(store, mtime), None, compression_of(head) if redactor else None)
    if received.compression:
        received.packed = HeldFile(store, mtime)
        received.packed.fill(contents)
        contents = _unpacked(received.packed, received.compression, received)
    if redactor and needs_search:
        contents = redactor.first_pass(name, reader(contents), received.redacted)
        if learns_digests:
            contents = redactor.digests.learn_from(name, contents)
    received.plain.fill(contents)
    return received


class _Rewindable:
    """A held file with all that the standard decoders need: they read, and may go back to the start."""

    def __init__(self, file: HeldFile) -> None:
        self._file = file
        self.read = reader(file.peek())

    def seek(self, _start: Literal[0]) -> None:
        self.read = reader(self._file.peek())


def _unpacked(packed: HeldFile, compression: str, received: ReceivedFile) -> Iterator[bytes]:
    """Yield the decompressed contents up to damage, and no more than the limits allow."""
    stream = DecompressedStream(cast("BinaryIO", _Rewindable(packed)), compression, fast=False)
    bytes_left = max(LIMITS.ratio_from_bytes, packed.size * LIMITS.ratio)
    try:
        while data := stream.read1(BLOCK):
            yield data
            if (bytes_left := bytes_left - len(data)) < 0:
                received.problem = f"it unpacks to more than {LIMITS.ratio} times its size, and is cut off"
                return
    except DECOMPRESSION_ERRORS as error:
        received.problem = f"it is damaged, and the rest is unreadable ({error})"


def write_masked(
    redactor: Redactor | None, received: ReceivedFile, path: Path, pseudonymise: Callable[[bytes], bytes] | None = None
) -> None:
    """Write the file to the new `path` with all known secrets masked, keeping its modification time.

    `pseudonymise` replaces the names in the content with pseudonyms.
    """
    contents, mtime = received.plain.take(), received.plain.mtime
    changed_before = redactor.digests.changed_lines if redactor else 0
    if redactor:
        contents = redactor.last_pass(received.name, reader(contents), received.redacted, pseudonymise)
    elif pseudonymise:
        contents = map(pseudonymise, contents)
    if received.packed is None:
        write(path, contents, mtime)
        return
    masked = HeldFile(received.plain.store, mtime)
    masked.fill(contents)
    has_other_digests = redactor is not None and redactor.digests.changed_lines > changed_before
    is_changed = bool(received.redacted or pseudonymise) or has_other_digests
    if is_changed or received.problem:
        write(path, masked.take(), mtime, received.compression)
    else:
        write(path, received.packed.take(), mtime)


def write(path: Path, contents: Iterator[bytes], mtime: float, compression: str | None = None) -> None:
    """Write a new file that only its owner may read."""
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with create_private_file(path) as file, compressing(file, compression) as writer:
        writer.writelines(contents)
    os.utime(path, (mtime, mtime))


def new_file(path: Path, mtime: float) -> Callable[[bytes], None]:
    """Create the empty file `path` with the time `mtime`, and return a function that appends to it."""

    def append(block: bytes) -> None:
        with path.open("ab") as file:
            file.write(block)
        os.utime(path, (mtime, mtime))

    write(path, iter(()), mtime)
    return append
