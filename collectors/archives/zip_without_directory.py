"""Reads a zip archive from its beginning, by the header before each member; zipfile needs the directory at the end.

Format: PKWARE's APPNOTE.TXT, 4.3.7 (local file header), 4.3.9 (data descriptor) and 4.5.3 (zip64).
"""

import struct
import zipfile
import zlib
from collections import deque
from collections.abc import Callable, Iterator
from typing import BinaryIO, NamedTuple

_SIGNATURE = b"PK\x03\x04"
_HEADER = struct.Struct("<4s2xHHHHIIIHH")
_ENCRYPTED, _SIZES_FOLLOW, _UTF_8 = 0x1, 0x8, 0x800  # flags
_DESCRIPTOR_BYTES = 24  # at most, of the sizes that follow a member
_ZIP64_MARKER = 0xFFFFFFFF  # in place of a size
_CHUNK_BYTES = 1 << 16


class LocalEntry(NamedTuple):
    """A member."""

    info: zipfile.ZipInfo
    contents: Iterator[bytes]  # valid until the next member; raises EOFError, zlib.error or BadZipFile at damage


def local_entries(file: BinaryIO, count: Callable[[bytes], None]) -> Iterator[LocalEntry]:
    """Yield the members up to the first incomplete header; `count` is called with all unpacked data."""
    file.seek(0)
    while info := _read_header(file):
        contents = _contents(file, info, count)
        yield LocalEntry(info, contents)
        deque(contents, maxlen=0)  # skip the unread rest
        if info.flag_bits & _SIZES_FOLLOW:
            following = file.read(_DESCRIPTOR_BYTES + len(_SIGNATURE))
            if _SIGNATURE not in following:
                return
            file.seek(following.rindex(_SIGNATURE) - len(following), 1)


def _read_header(file: BinaryIO) -> zipfile.ZipInfo | None:
    data = file.read(_HEADER.size)
    if len(data) < _HEADER.size or not data.startswith(_SIGNATURE):
        return None
    _, flags, method, time, date, crc, packed, size, name_bytes, extra_bytes = _HEADER.unpack(data)
    name, extra = file.read(name_bytes), file.read(extra_bytes)
    if len(name) < name_bytes or len(extra) < extra_bytes:
        return None
    encoding = "utf-8" if flags & _UTF_8 else "cp437"
    info = zipfile.ZipInfo(name.decode(encoding, "replace").replace("\\", "/"))
    info.date_time = ((date >> 9) + 1980, date >> 5 & 15, date & 31, time >> 11, time >> 5 & 63, (time & 31) * 2)
    info.flag_bits, info.compress_type, info.CRC = flags, method, crc
    info.file_size, info.compress_size = _zip64_sizes(extra) if packed == _ZIP64_MARKER else (size, packed)
    return info


def _zip64_sizes(extra: bytes) -> tuple[int, int]:
    begin = extra.index(b"\x01\x00\x10\x00") + 4  # its tag and length
    return int.from_bytes(extra[begin : begin + 8], "little"), int.from_bytes(extra[begin + 8 : begin + 16], "little")


def _contents(file: BinaryIO, info: zipfile.ZipInfo, count: Callable[[bytes], None]) -> Iterator[bytes]:
    is_encrypted, crc = info.flag_bits & _ENCRYPTED, 0
    if not is_encrypted and info.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise zipfile.BadZipFile
    is_deflated = info.compress_type == zipfile.ZIP_DEFLATED and not is_encrypted
    blocks = _inflate(file) if is_deflated else _read_stored(file, info.compress_size)
    for data in blocks:
        count(data)
        crc = zlib.crc32(data, crc)
        yield data
    if not (is_encrypted or info.flag_bits & _SIZES_FOLLOW) and crc != info.CRC:
        raise zipfile.BadZipFile


def _read_stored(file: BinaryIO, size: int) -> Iterator[bytes]:
    while size:
        data = file.read(min(size, _CHUNK_BYTES))
        if not data:
            raise EOFError
        size -= len(data)
        yield data


def _inflate(file: BinaryIO) -> Iterator[bytes]:
    """Decompress a deflate stream up to its end marker, since the header may lack the size."""
    inflater = zlib.decompressobj(-zlib.MAX_WBITS)
    while not inflater.eof:
        packed = inflater.unconsumed_tail or file.read(_CHUNK_BYTES)
        data = inflater.decompress(packed, _CHUNK_BYTES)
        if not (packed or data or inflater.eof):
            raise EOFError
        yield data
    file.seek(-len(inflater.unused_data), 1)
