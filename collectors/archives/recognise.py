"""Detects archives without importing the unpacking modules, which few reports need."""

import io
from contextlib import suppress
from pathlib import Path
lazy import tarfile

from ha_report.files.compression import DECOMPRESSION_ERRORS, compression_of, decompressed

BLOCK = 512  # tar's block size
HEAD_BYTES = 1 << 20  # enough for is_archive: bzip2 yields nothing before its first block, up to 900 kB
_OFFICE_MEMBERS = (b"[Content_Types].xml", b"mimetype")  # first members of documents, which are zip archives, too


def is_zip(head: bytes) -> bool:
    """Return whether a file that begins with `head` is a zip archive, and not a document of an office program."""
    return head.startswith(b"PK\x03\x04") and not head[30:].startswith(_OFFICE_MEMBERS)


def is_archive(head: bytes) -> bool:
    """Return whether a file that begins with `head` is a tar archive, compressed or not, or a zip archive.

    A compressed log is not an archive.  `head` is HEAD_BYTES long, or the whole file.
    """
    if is_zip(head):
        return True
    stream, block = decompressed(io.BytesIO(head)), b""
    with suppress(*DECOMPRESSION_ERRORS):
        while len(block) < BLOCK and (more := stream.read1(BLOCK - len(block))):
            block += more
    if b"\0" not in block:  # tar headers are padded with NULs; text has none
        return False
    try:
        tarfile.TarInfo.frombuf(block, "utf-8", "surrogateescape")  # verifies the header's checksum
    except tarfile.TarError:
        return False
    return True


def is_archive_file(path: Path) -> bool:
    """Return whether a file is a tar or zip archive; raises OSError."""
    with path.open("rb") as file:
        head = file.read(BLOCK)
        if compression_of(head):
            head += file.read(HEAD_BYTES - BLOCK)
        return is_archive(head)
