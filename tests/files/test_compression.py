"""A fast decoder gives what the standard one does: the same bytes, the same defects, and all that stands before them."""

import bz2
import gzip
import io
import lzma
import random
from compression import zstd
from functools import partial
from itertools import cycle

import pytest

from ha_report.files import compression
from ha_report.files.compression import (
    DECOMPRESSION_ERRORS,
    DecompressedStream,
    compression_of,
    decompressed,
    is_compressed,
    open_decompressed,
)
from ha_report.files.joined_streams import has_data_after_bzip2_stream
from parsers.recognise import HEAD_BYTES
from parsers.text.file_head import read_beginning
from tests.support.missing_package import hide_package

pytestmark = pytest.mark.bulk

PACK = {
    "gzip": gzip.compress,
    "bzip2": partial(bz2.compress, compresslevel=1),
    "xz": partial(lzma.compress, preset=0),
    "zstd": zstd.compress,
}
FAST = {"gzip": "isal", "bzip2": "indexed_bzip2"}  # which module reads them fast
LINES = random.Random(7)  # noqa: S311 - no secret
TEXT = b"".join(b"%d %x\n" % (number, LINES.getrandbits(64)) for number in range(30_000))  # several blocks of bzip2


def read(packed, kind, *, fast, room=1 << 16):
    """Return what can be had of packed bytes, and what is said of their defect."""
    found = bytearray()
    with DecompressedStream(io.BytesIO(packed), kind, fast=fast) as stream:
        try:
            while part := stream.read1(room):
                found += part
        except DECOMPRESSION_ERRORS as problem:
            return bytes(found), f"{type(problem).__name__}: {problem}"
    return bytes(found), None


@pytest.mark.parametrize("kind", PACK)
def test_the_contents_are_read_in_full(kind, tmp_path):
    (tmp_path / "log").write_bytes(PACK[kind](TEXT))
    assert compression_of(PACK[kind](TEXT)) == kind
    with open_decompressed(tmp_path / "log") as stream:
        assert stream.read() == TEXT


@pytest.mark.parametrize("kind", FAST)
def test_a_fast_decoder_is_used_if_available(kind, monkeypatch):
    pytest.importorskip(FAST[kind])
    monkeypatch.delattr(compression, "_standard_decoder")
    assert read(PACK[kind](TEXT), kind, fast=True) == (TEXT, None)


@pytest.mark.parametrize("kind", FAST)
def test_the_standard_decoder_is_the_fallback(kind, monkeypatch):
    hide_package(monkeypatch, FAST[kind], compression)
    assert read(PACK[kind](TEXT), kind, fast=True) == (TEXT, None)


def intact_length(found):
    wrong = (place for place, (byte, original) in enumerate(zip(found, cycle(TEXT))) if byte != original)
    return next(wrong, len(found))


@pytest.mark.parametrize("streams_after", [0, 1])
@pytest.mark.parametrize("fast", [True, False])
@pytest.mark.parametrize("kind", ["bzip2", "xz"])
def test_damage_in_a_later_stream_is_not_the_end(kind, fast, streams_after):
    stream = PACK[kind](TEXT[:20_000])
    for place in (*range(12), *range(20, len(stream) - 20, 997)):
        garbled = stream[:place] + bytes([stream[place] ^ 0xFF]) + stream[place + 1 :]
        found, defect = read(stream + garbled + stream * streams_after, kind, fast=fast)
        assert found.startswith(TEXT[:20_000])
        assert defect


@pytest.mark.parametrize("padding", [0, 8, 1 << 18])
def test_the_padding_between_xz_streams_is_skipped(padding):
    padded = lzma.compress(b"line\n") + bytes(padding)
    assert read(padded * 2, "xz", fast=False) == (b"line\nline\n", None)


@pytest.mark.parametrize("kind", ["bzip2", "xz"])
def test_other_data_after_the_last_stream_is_damage_that_loses_nothing(kind):
    found, defect = read(PACK[kind](b"line\n") + b"-- signature", kind, fast=True)
    assert found == b"line\n"
    assert defect


def test_one_byte_after_a_bzip2_stream_is_seen_at_every_bit_offset():
    for length in range(100):
        stream = bz2.compress(TEXT[:length])
        assert not has_data_after_bzip2_stream(io.BytesIO(stream))
        assert has_data_after_bzip2_stream(io.BytesIO(stream + b"B"))


def damaged(kind):
    """Yield packed contents that are cut off, changed, or longer than they should be."""
    packed, chance = PACK[kind](TEXT), random.Random(kind)  # noqa: S311 - as above
    yield b""
    yield packed[:10]
    yield packed[:-1]
    yield packed + packed
    yield packed + bytes(1000)
    yield packed + packed[: len(packed) // 2]
    for _ in range(12):
        place = chance.randrange(len(packed))
        yield packed[:place]
        yield packed[:place] + bytes([packed[place] ^ 1 << chance.randrange(8)]) + packed[place + 1 :]


@pytest.mark.parametrize("kind", FAST)
@pytest.mark.long
def test_a_fast_decoder_loses_nothing_before_the_damage(kind):
    for packed in damaged(kind):
        fast, fast_defect = read(packed, kind, fast=True)
        standard, standard_defect = read(packed, kind, fast=False)
        assert fast_defect == standard_defect
        # How much of a garbled block precedes the error depends on where the reads begin.
        assert intact_length(fast) == intact_length(standard)
        assert fast_defect or fast == standard


@pytest.mark.parametrize("fast", [True, False])
@pytest.mark.parametrize("kind", PACK)
def test_reading_resumes_at_any_offset(kind, fast):
    with DecompressedStream(io.BytesIO(PACK[kind](TEXT)), kind, fast=fast) as stream:
        for place in (400_000, 5, 200_000, 0):
            assert stream.seek(place) == stream.tell() == place
            assert stream.read(100) == TEXT[place : place + 100]
        assert stream.seek(1 << 40) == len(TEXT)


@pytest.mark.parametrize("kind", PACK)
def test_it_reports_how_far_the_file_was_read(kind, tmp_path):
    packed = PACK[kind](TEXT)
    (tmp_path / "log").write_bytes(packed)
    with open_decompressed(tmp_path / "log") as stream:
        stream.read(len(TEXT) * 3 // 4)
        assert 0.3 * len(packed) <= stream.compressed_bytes() <= len(packed)
        stream.read()
        assert 0.9 * len(packed) <= stream.compressed_bytes() <= len(packed)


@pytest.mark.parametrize("kind", FAST)
def test_peeking_does_not_start_a_fast_decoder(kind, tmp_path, monkeypatch):
    (tmp_path / "log").write_bytes(PACK[kind](TEXT))
    begun = []
    monkeypatch.setattr(compression, "_fast_decoder", lambda kind, _file: begun.append(kind))
    assert read_beginning(tmp_path / "log", HEAD_BYTES) == (TEXT[:HEAD_BYTES], None)
    assert begun == []
    with open_decompressed(tmp_path / "log") as stream:
        assert stream.read() == TEXT
    assert len(begun) == 1


def test_zstd_may_begin_with_a_frame_that_is_skipped():
    """As pzstd writes it."""
    packed = b"\x50\x2a\x4d\x18\x04\0\0\0size" + zstd.compress(b"a line\n")
    with decompressed(io.BytesIO(packed)) as stream:
        assert stream.read() == b"a line\n"


@pytest.mark.parametrize(
    ("name", "data", "is_packed"),
    [("log", gzip.compress(b"x"), True), ("log.gz", b"x", False)],
    ids=["packed", "plain"],
)
def test_compression_is_detected_from_the_contents(tmp_path, name, data, is_packed):
    (tmp_path / name).write_bytes(data)
    assert is_compressed(tmp_path / name) == is_packed


def test_every_frame_of_zstd_is_read():
    skipped = b"\x50\x2a\x4d\x18\x03\x00\x00\x00abc"
    packed = skipped + zstd.compress(TEXT) + skipped + zstd.compress(b"") + zstd.compress(TEXT)
    assert read(packed, "zstd", fast=False) == (TEXT + TEXT, None)


SMALL = bz2.compress(b"<cib/>\n")


@pytest.mark.parametrize(
    ("packed", "content", "is_damaged"),
    [
        (SMALL, b"<cib/>\n", False),
        (SMALL * 2, b"<cib/>\n" * 2, False),
        (bz2.compress(b"\n" * 1_000_000), b"\n" * 1_000_000, False),
        (SMALL + SMALL[:20], b"<cib/>\n", True),
        (SMALL[:20], b"", True),
        (SMALL[:4] + bytes(30), b"", True),
    ],
    ids=["one stream", "two streams", "large content", "second stream cut off", "cut off", "garbled"],
)
def test_a_small_bzip2_file_reads_the_same_each_time(packed: bytes, content: bytes, is_damaged: bool) -> None:
    for _ in range(2):
        found, damage = read(packed, "bzip2", fast=False)
        assert (found, damage is not None) == (content, is_damaged)
