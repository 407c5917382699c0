"""Reads tar archives, up to any damage.

hb_report, crm report, crm_report, sos and supportconfig pack what they collect into a tar archive; a full disk or a mail gateway cuts it off.
Formats: POSIX.1-2017 pax and ustar, and GNU tar's manual, "Tar Internals".
"""

import itertools
import re
import tarfile
import zlib
from typing import Any, BinaryIO, NamedTuple, Self, cast
lazy from collections.abc import Iterator

from collectors.archives.recognise import BLOCK
from collectors.archives.safe_members import Unpacker
from collectors.archives.tar_source import CUT_OFF, HEADER_BYTES, StopUnpacking, TarSource, TooManyMembers
from ha_report.common.safe_regex import lazy_compile

SKIP_LIMIT_FACTOR = 10  # skipped members use no disk, so their limit is this many times higher
CHUNK_BYTES = 1 << 20
TRAILING_BYTES = 1 << 16  # checked after the end marker: tar pads to 10 KB, tapes to 64 KB
# Errors that tarfile raises on a crafted header, besides its own.
HEADER_ERRORS = (ValueError, LookupError, OverflowError, RecursionError)
_READ_BYTES = 1 << 16
_MAX_EXTENDED_HEADER_BYTES = 1 << 13  # longer names and pax records are left to tarfile
_TYPES_WITHOUT_CONTENTS = (tarfile.DIRTYPE, tarfile.SYMTYPE, tarfile.LNKTYPE)
_PAX_PATH = lazy_compile(rb"^(\d+) path=(.*)\n", re.MULTILINE)
_OCTAL = lazy_compile(rb"([0-7]+)[ \0]*")


class _Header(tarfile.TarInfo):
    """A member's header.  A damaged one is an error; tarfile would take it for the end of the archive."""

    @classmethod
    def fromtarfile(cls, archive: tarfile.TarFile) -> Self:
        try:
            return super().fromtarfile(archive)
        except tarfile.InvalidHeaderError as error:  # type: ignore[attr-defined]  # the stubs lack it
            raise StopUnpacking("a header is damaged") from error


class TarUnpacker(Unpacker):
    """Unpacks one tar archive."""

    def headers(self) -> Iterator[tuple[tarfile.TarFile, tarfile.TarInfo]]:
        """Yield each member of the archive, and the tar that gives its contents until the next one."""
        try:
            stream = TarStream(self.source)
            with tarfile.open(fileobj=cast("BinaryIO", stream), mode="r:", tarinfo=_Header) as tar:
                for count in itertools.count(1):
                    member = tar.next()
                    if member is None:
                        self.check_trailing_data(cast("BinaryIO", tar.fileobj))
                        return
                    if member.size < 0:
                        raise StopUnpacking("a header is damaged")  # tarfile would go back, and take that for the end
                    if count > self.limits.members:
                        raise TooManyMembers(self.limits.members)
                    self.source.header_limit = tar.offset + HEADER_BYTES  # the next header is at tar.offset
                    cast("Any", tar).members.clear()  # tarfile keeps all: much memory for a bomb of empty files
                    yield tar, member
                    self.skip_unwanted(tar, stream)
        except HEADER_ERRORS as error:
            raise StopUnpacking("a header is damaged") from error

    def skip_unwanted(self, tar: tarfile.TarFile, stream: TarStream) -> None:
        """Advance `tar` past unwanted members without fully parsing their headers."""
        if self.wants is None or not tar.pax_headers.keys() <= {"comment"}:  # global ones can change any member
            return
        while (member := stream.peek_member(tar.offset)) and not self.is_wanted(
            member.name, is_folder=member.is_folder
        ):
            tar.offset += member.bytes
            self.source.header_limit = tar.offset + HEADER_BYTES
            if self.unwanted > self.limits.members * SKIP_LIMIT_FACTOR:
                raise TooManyMembers(self.limits.members * SKIP_LIMIT_FACTOR)

    def check_trailing_data(self, stream: BinaryIO) -> None:
        """Raise StopUnpacking if there is more than padding after the end mark."""
        if self.source.defect:
            return
        self.source.header_limit = self.source.position + HEADER_BYTES
        trailing = stream.read(TRAILING_BYTES)
        if self.source.defect == CUT_OFF:
            self.source.defect = None  # nothing can be cut off there
        if any(trailing):
            raise StopUnpacking("the data after its end marker is ignored")

    def contents(self, archive: tarfile.TarFile, member: tarfile.TarInfo) -> Iterator[bytes]:
        """Yield the contents of `member`, the header of which was the last thing read from `archive`."""
        if member.issparse():
            sparse_file = cast("BinaryIO", archive.extractfile(member))
            while data := sparse_file.read(CHUNK_BYTES):
                yield data
            return
        # extractfile would lose the data before the damage.
        stream, bytes_left = cast("BinaryIO", archive.fileobj), member.size
        while bytes_left > 0:
            data = stream.read(min(bytes_left, CHUNK_BYTES))
            yield data
            bytes_left -= len(data)
            if not data:
                raise StopUnpacking("unexpected end of data")


class MemberSummary(NamedTuple):
    """The name and size of a member, which are enough to skip it."""

    name: str
    is_folder: bool
    bytes: int  # of its headers and contents


class TarStream:
    """A forward-only file; seeking back would let a crafted size make tarfile loop forever.

    tarfile takes 2 s for the 14,000 headers of a sosreport, of which 70 are wanted; `peek_member` takes 0.2 s.
    """

    def __init__(self, source: TarSource) -> None:
        self._source = source
        self._buffer, self._begin = b"", 0  # `_begin` is the buffer's position in the tar
        self._position = 0

    def tell(self) -> int:
        """Return the position."""
        return self._position

    def seek(self, position: int) -> None:
        """Go forward."""
        if position < self._position:
            raise tarfile.StreamError("a header is damaged")
        self._position = position

    def read(self, size: int) -> bytes:
        """Return the next `size` bytes, or those up to the end."""
        data = self._peek(self._position, max(size, 0))
        self._position += len(data)
        return data

    def peek_member(self, position: int) -> MemberSummary | None:
        """Return the member whose headers begin at `position`; None if it is anything but a plain file, directory or link."""
        self.seek(max(position - 1, self._position))  # tarfile reads that byte, to see that the contents are whole
        header, name, length = self._peek(position, BLOCK), None, BLOCK
        kind, size = header[156:157], _size(header)
        if (
            kind in (tarfile.XHDTYPE, tarfile.GNUTYPE_LONGNAME)
            and size is not None
            and size <= _MAX_EXTENDED_HEADER_BYTES
        ):
            length += _padded_size(size) + BLOCK
            headers = self._peek(position, length)
            name = _extended_name(kind, headers[BLOCK : BLOCK + size])
            header = headers[length - BLOCK :] if name is not None else b""
            kind, size = header[156:157], _size(header)
        if size is None or not (kind == tarfile.REGTYPE or (kind in _TYPES_WITHOUT_CONTENTS and not size)):
            return None
        text = (name or _name(header)).decode("utf-8", "surrogateescape")
        return MemberSummary(text, kind == tarfile.DIRTYPE, length + _padded_size(size))

    def _peek(self, position: int, size: int) -> bytes:
        """Return bytes at or after the current position, without advancing it."""
        end = self._begin + len(self._buffer)
        if end < position + size:
            self._fill(end, position + size)
        return self._buffer[position - self._begin : position - self._begin + size]

    def _fill(self, end: int, wanted_end: int) -> None:
        pieces = [self._buffer[self._position - self._begin :]]
        while end < wanted_end and (data := self._source.read(_READ_BYTES)):
            if kept := data[max(self._position - end, 0) :]:
                pieces.append(kept)
            end += len(data)
        self._buffer = b"".join(pieces)
        self._begin = end - len(self._buffer)


def _size(header: bytes) -> int | None:
    """Return the size in a header; None if it is damaged or unusual."""
    size, checksum = _OCTAL.fullmatch(header, 124, 136), _OCTAL.fullmatch(header, 148, 156)
    if len(header) < BLOCK or size is None or checksum is None:
        return None
    # The lower half of Adler-32 is 1 plus the sum of the bytes, modulo 65521; the checksum itself counts as spaces.
    total = (zlib.adler32(header) & 0xFFFF) - 1 - sum(header[148:156]) + 8 * ord(" ")
    return int(size[1], 8) if total == int(checksum[1], 8) else None


def _name(header: bytes) -> bytes:
    name = header[:100].partition(b"\0")[0]
    return header[345:500].partition(b"\0")[0] + b"/" + name if header[345] else name


def _extended_name(kind: bytes, extension: bytes) -> bytes | None:
    """Return the name in an extended header, b"" if it has none; None if tarfile has to parse it."""
    if kind == tarfile.GNUTYPE_LONGNAME:
        return extension.partition(b"\0")[0]
    if b" size=" in extension or b" GNU.sparse" in extension or extension.count(b" path=") > 1:
        return None
    path = _PAX_PATH.search(extension)
    if path is None:
        return b""
    return path[2] if int(path[1][:6]) == len(path[0]) else None


def _padded_size(size: int) -> int:
    return -(-size // BLOCK) * BLOCK
