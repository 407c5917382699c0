"""Reads the beginning of a file, compressed or not, and gives the reason if it is damaged or not text."""

from pathlib import Path

from ha_report.cluster.model.core import EMPTY_FILE, NO_CONTENT
from ha_report.files.compression import DECODE_CHUNK, DECOMPRESSION_ERRORS, compression_of, open_decompressed
from parsers.recognise import HEAD_BYTES, describe_unsupported, is_binary
from parsers.system.sar_signatures import describe_other_output

NESTED_ARCHIVE = "an archive inside an archive"
BINARY = "binary"


def read_head(path: Path) -> tuple[bytes, str | None]:
    """Return the first HEAD_BYTES of a file, and why the file cannot be read; None if it is text.

    Text that is damaged after its first line can be read up to the damage.
    """
    data, damage = read_beginning(path, HEAD_BYTES)
    try:
        if damage and b"\n" not in data:
            return data, damage
        return data, _why_not_text(path, data)
    except OSError as problem:
        return data, _reason(problem)


def read_beginning(path: Path, limit: int) -> tuple[bytes, str | None]:
    """Return up to `limit` bytes of a file, and the error if damage stopped the read."""
    data, damage = bytearray(), None
    try:
        with open_decompressed(path, whole=limit > HEAD_BYTES) as stream:
            # read1 returns what was unpacked before a defect; read would discard it.
            while len(data) < limit and (more := stream.read1(DECODE_CHUNK)):
                data += more
    except DECOMPRESSION_ERRORS as problem:
        damage = _reason(problem)
    return bytes(data[:limit]), damage


def _why_not_text(path: Path, data: bytes) -> str | None:
    """Return why a file that begins with `data` is not text; None if it is."""
    if not data:
        return EMPTY_FILE if path.stat().st_size == 0 else NO_CONTENT
    if kind := describe_unsupported(data) or describe_other_output(data):
        return kind
    if compression_of(data) is not None or data[257:262] == b"ustar" or data.startswith(b"PK\x03\x04"):
        return NESTED_ARCHIVE
    return BINARY if is_binary(data) else None


def _reason(problem: Exception) -> str:
    """Return in a few words why a file could not be read."""
    if isinstance(problem, PermissionError):
        return "permission denied"
    if not isinstance(problem, FileNotFoundError):
        return f"damaged: {problem}"
    return "no such file"
