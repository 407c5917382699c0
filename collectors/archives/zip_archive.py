"""Reads zip archives, which Windows and ticket systems make.

Format: PKWARE's APPNOTE.TXT 6.3.10.
"""

import contextlib
import lzma
import os
import stat
import tarfile
import time
import zipfile
import zlib
from collections.abc import Iterator
from compression import zstd
from pathlib import Path
from typing import Any, BinaryIO

from collectors.archives.safe_members import Refused, Unpacker
from collectors.archives.tar_source import StopUnpacking, TarSource, TooManyMembers
from collectors.archives.zip_without_directory import LocalEntry, local_entries

_CHUNK_BYTES = 1 << 20
_LONGEST_LINK = 4096  # bytes of a link's target; Linux allows no more
_END_BYTES = 1 << 17  # searched for the end-of-directory record, which a 64 KiB comment may follow
_ZIP64_END_BYTES = 76  # the zip64 end record and its locator, which precede that record
_CUT_OFF = "the zip archive is damaged or truncated"
_ENCRYPTED = 0x1  # flag
_MS_DOS = 0  # the system that made a member: its names may contain backslashes
_DECODER_ERRORS = (zlib.error, lzma.LZMAError, zstd.ZstdError)
# What zipfile raises for damaged members, and for kinds of compression that it does not know.
_ZIP_ERRORS = (
    zipfile.BadZipFile,
    *_DECODER_ERRORS,
    EOFError,
    ValueError,
    NotImplementedError,
    RuntimeError,
    LookupError,
)


class ZipSource(TarSource):
    """Counts the bytes that come out of a zip archive."""

    def count(self, data: bytes) -> None:
        """Count unpacked bytes; raise StopUnpacking at a limit."""
        self.position += len(data)
        if why := self.exceeded_limit(0):
            raise StopUnpacking(why)

    def compressed_bytes(self) -> int:
        """Return the size of the file, as its members can be read in any order."""
        return os.fstat(self.file.fileno()).st_size


class ZipUnpacker(Unpacker):
    """Unpacks one zip archive."""

    source: ZipSource

    def headers(self) -> Iterator[tuple[Any, tarfile.TarInfo]]:
        """Yield each member with a tar-style header."""
        self.check_count(_declared_member_count(self.source.file))
        archive = _open_by_central_directory(self.source.file)
        if archive is None:
            yield from (
                ((entry, entry.info), _as_tar_header(None, entry.info)) for entry in self.entries_from_local_headers()
            )
            return
        with archive:
            self.check_count(len(archive.infolist()))
            for member in archive.infolist():
                yield (archive, member), _as_tar_header(archive, member)

    def check_count(self, members: int) -> None:
        """Raise TooManyMembers if there are too many members."""
        if members > self.limits.members:
            raise TooManyMembers(self.limits.members)

    def entries_from_local_headers(self) -> Iterator[LocalEntry]:
        """Yield the members of a truncated archive from their local headers, then raise StopUnpacking."""
        with contextlib.suppress(*_ZIP_ERRORS):
            for count, entry in enumerate(local_entries(self.source.file, self.source.count), start=1):
                self.check_count(count)
                yield entry
        raise StopUnpacking(_CUT_OFF)

    def write(self, archive: Any, member: tarfile.TarInfo, destination: Path) -> None:
        """Write the contents of a member; refuse it if it is encrypted."""
        if archive[1].flag_bits & _ENCRYPTED:
            raise Refused("it is encrypted; unpack it with its password, and pass the directory")
        super().write(archive, member, destination)

    def contents(self, archive: Any, member: tarfile.TarInfo) -> Iterator[bytes]:
        """Yield the contents of a member, up to damage."""
        file, entry = archive
        if isinstance(file, LocalEntry):
            try:
                yield from file.contents
            except _ZIP_ERRORS as error:
                self.source.defect = _CUT_OFF
                raise StopUnpacking(_CUT_OFF) from error
            return
        try:
            with file.open(entry) as stream:
                while data := stream.read1(_CHUNK_BYTES):
                    self.source.count(data)
                    yield data
        except _ZIP_ERRORS as error:
            self.source.defect = f"{member.name} is damaged ({error})"
        except OSError as error:
            if error.errno:
                raise  # a problem of the disk; bzip2's own error has no number
            self.source.defect = f"{member.name} is damaged ({error})"


def _declared_member_count(file: BinaryIO) -> int:
    """Return how many members the record at the end of the directory states; 0 if there is none.

    This is checked first, since zipfile would create an object for every member.
    """
    file.seek(max(file.seek(0, 2) - _END_BYTES, 0))
    tail = file.read()
    end = tail.rfind(b"PK\x05\x06")
    if end < 0:
        return 0
    zip64 = tail[max(end - _ZIP64_END_BYTES, 0) : end]
    if zip64.startswith(b"PK\x06\x06"):
        return int.from_bytes(zip64[32:40], "little")
    return int.from_bytes(tail[end + 10 : end + 12], "little")


def _open_by_central_directory(file: BinaryIO) -> zipfile.ZipFile | None:
    """Return the archive as its directory describes it; None if that is missing."""
    try:
        archive = zipfile.ZipFile(file)
    except _ZIP_ERRORS:
        return None
    # A directory that lacks the first member belongs to a nested zip archive just before the truncation.
    if not any(member.header_offset == 0 for member in archive.infolist()):
        return None
    return archive


def _as_tar_header(archive: zipfile.ZipFile | None, member: zipfile.ZipInfo) -> tarfile.TarInfo:
    """Convert a member's header to a TarInfo."""
    name = member.filename.replace("\\", "/") if member.create_system == _MS_DOS else member.filename
    header = tarfile.TarInfo(name)
    header.size, header.mtime = member.file_size, _mtime(member)
    if name.endswith("/"):
        header.type = tarfile.DIRTYPE
    elif archive and stat.S_ISLNK(member.external_attr >> 16) and member.file_size <= _LONGEST_LINK:
        header.type, header.linkname = tarfile.SYMTYPE, _link_target(archive, member)
    return header


def _link_target(archive: zipfile.ZipFile, member: zipfile.ZipInfo) -> str:
    try:
        with archive.open(member) as stream:
            return stream.read(_LONGEST_LINK).decode("utf-8", "surrogateescape")
    except _ZIP_ERRORS:
        return ""


def _mtime(member: zipfile.ZipInfo) -> float:
    """Return a member's modification time; zip stores no zone, so the local one is assumed."""
    try:
        return time.mktime((*member.date_time, 0, 0, -1))
    except ValueError, OverflowError:
        return 0
