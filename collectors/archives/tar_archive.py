"""Reads tar archives, as far as they are whole.

hb_report, crm report, crm_report, sos and supportconfig pack what they gather into a tar archive; a full disk or a mail gateway cuts it off.
Formats: POSIX.1-2017 pax and ustar, and GNU tar's manual, "Tar Internals".
"""

from __future__ import annotations

import itertools
import tarfile
from typing import TYPE_CHECKING, Any, BinaryIO, cast

from collectors.archives.safe_members import Unpacking
from collectors.archives.source import CUT_OFF, HEADER_BYTES, Stop
from collectors.archives.tar_stream import BLOCK, TarStream

if TYPE_CHECKING:
    from collections.abc import Iterator

    from typing_extensions import Self

PASSED_PER_MEMBER = 10  # so many times the limit of members may be passed over, as they take no room
CHUNK_BYTES = 1 << 20
BEHIND_BYTES = 1 << 16  # that are looked at behind the end mark: tar fills up to 10 KB, tapes to 64 KB
# Errors that tarfile raises on a crafted header, besides its own.
HEADER_DEFECTS = (ValueError, LookupError, OverflowError, RecursionError)


class _Header(tarfile.TarInfo):
    """A member's header.  A damaged one is an error; tarfile would take it for the end of the archive."""

    @classmethod
    def frombuf(cls, buf: bytes | bytearray, encoding: str, errors: str) -> Self:
        try:
            return super().frombuf(buf, encoding, errors)
        except tarfile.HeaderError as error:
            if len(buf) < BLOCK or not any(buf):
                raise  # cut off, or the end mark
            raise Stop("a header is damaged") from error


class TarUnpacking(Unpacking):
    """Unpacks one tar archive."""

    def headers(self) -> Iterator[tuple[tarfile.TarFile, tarfile.TarInfo]]:
        """Yield each member of the archive, and the tar that gives its contents until the next one."""
        try:
            stream = TarStream(self.source)
            with tarfile.open(fileobj=cast("BinaryIO", stream), mode="r:", tarinfo=_Header) as tar:
                for count in itertools.count(1):
                    member = tar.next()
                    if member is None:
                        self.look_behind(cast("BinaryIO", tar.fileobj))
                        return
                    if member.size < 0:
                        raise Stop("a header is damaged")  # tarfile would go back, and take that for the end
                    if count > self.limits.members:
                        raise Stop(f"the archive has more than {self.limits.members} members")
                    self.source.header_limit = tar.offset + HEADER_BYTES  # the next header is at tar.offset
                    cast("Any", tar).members.clear()  # tarfile keeps all: much memory for a bomb of empty files
                    yield tar, member
                    self.pass_unwanted(tar, stream)
        except HEADER_DEFECTS as error:
            raise Stop("a header is damaged") from error

    def pass_unwanted(self, tar: tarfile.TarFile, stream: TarStream) -> None:
        """Move `tar` past the next members, as far as a glance shows that they are not wanted."""
        if self.wants is None or not tar.pax_headers.keys() <= {"comment"}:  # global ones can change any member
            return
        while (member := stream.glance(tar.offset)) and not self.is_wanted(member.name, is_folder=member.is_folder):
            tar.offset += member.bytes
            self.source.header_limit = tar.offset + HEADER_BYTES
            if self.unwanted > self.limits.members * PASSED_PER_MEMBER:
                raise Stop(f"the archive has more than {self.limits.members * PASSED_PER_MEMBER} members")

    def look_behind(self, stream: BinaryIO) -> None:
        """Raise Stop if there is more than padding after the end mark."""
        if self.source.defect:
            return
        self.source.header_limit = self.source.position + HEADER_BYTES
        behind = stream.read(BEHIND_BYTES)
        if self.source.defect == CUT_OFF:
            self.source.defect = None  # nothing can be cut off there
        if any(behind):
            raise Stop("the data after its end marker is ignored")

    def contents(self, archive: tarfile.TarFile, member: tarfile.TarInfo) -> Iterator[bytes]:
        """Yield the contents of `member`, the header of which was the last thing read from `archive`."""
        if member.issparse():
            holes_filled = cast("BinaryIO", archive.extractfile(member))
            while data := holes_filled.read(CHUNK_BYTES):
                yield data
            return
        # extractfile would lose the data before the damage.
        stream, left = cast("BinaryIO", archive.fileobj), member.size
        while left > 0:
            data = stream.read(min(left, CHUNK_BYTES))
            yield data
            left -= len(data)
            if not data:
                raise Stop("unexpected end of data")
