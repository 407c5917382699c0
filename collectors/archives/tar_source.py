"""Reads the decompressed bytes of an archive, up to damage or a limit."""

from typing import BinaryIO

from collectors.archives.limits import UnpackLimits
from ha_report.files.compression import DECOMPRESSION_ERRORS, DecompressedStream, decompressed
from ha_report.files.read_ahead import ReadAhead

HEADER_BYTES = 1 << 20  # a member's headers, long names and attributes included; tarfile keeps them in memory
CUT_OFF = "the archive has no end marker, so it is truncated"


class StopUnpacking(Exception):  # what was read so far is kept
    """Reading ends early because of damage or a limit; the message gives the reason."""


class TooManyMembers(StopUnpacking):
    """The archive is refused as a whole."""

    def __init__(self, limit: int) -> None:
        super().__init__(f"the archive has more than {limit} members")


class TarSource:
    """The bytes of the tar inside the compression, up to damage or a limit."""

    def __init__(self, file: BinaryIO, limits: UnpackLimits, ahead: ReadAhead | None = None) -> None:
        self.file = file
        self.limits = limits
        self.stream = ahead or decompressed(file)
        self.position = 0  # in the tar
        self.header_limit = HEADER_BYTES  # a header must end before this position
        self.implied_bytes = 0  # of sparse files and hard links; they are not in the tar
        self.defect: str | None = None

    def read(self, size: int) -> bytes:
        """Return up to `size` bytes; none at the end, or at a defect."""
        if self.defect:
            raise StopUnpacking(self.defect)  # else tarfile would loop until the position that a crafted size gives
        try:
            # read1 gives what was unpacked before a defect; read would throw it away.
            data = self.stream.read1(size)
        except DECOMPRESSION_ERRORS as error:
            self.defect = str(error)
            return b""
        if not data:
            self.defect = CUT_OFF  # tarfile never reads past the end marker
        self.position += len(data)
        if self.position > self.header_limit:
            raise StopUnpacking(f"a header is longer than {HEADER_BYTES} bytes")
        if why := self.exceeded_limit(0):
            raise StopUnpacking(why)
        return data

    def close(self) -> None:
        """Close the decompressor, which may have threads."""
        self.stream.close()

    def compressed_bytes(self) -> int:
        """Return how many compressed bytes were read."""
        if isinstance(self.stream, DecompressedStream | ReadAhead):
            return self.stream.compressed_bytes()
        return self.file.tell()

    def exceeded_limit(self, more: int) -> str | None:
        """Return the limit that `more` additional bytes would exceed, as a message; None if they fit."""
        unpacked = self.position + self.implied_bytes + more
        if unpacked > self.limits.total_bytes:
            return f"the archive unpacks to more than {self.limits.total_bytes} bytes, see --unpack-limit"
        if unpacked > max(self.limits.ratio_from_bytes, self.compressed_bytes() * self.limits.ratio):
            return f"the archive unpacks to more than {self.limits.ratio} times its size, see --unpack-limit"
        return None
