"""A compressed log comes whole, whoever unpacks it; of a damaged one, all before the damage comes, and then the damage."""

import bz2
import gzip
import hashlib
import lzma
from compression import zstd
from contextlib import nullcontext
from functools import partial

import pytest

from ha_report.files.compression import DECODE_CHUNK, DECOMPRESSION_ERRORS, open_decompressed
from parsers.logs.decompression import blocks_ahead
from parsers.logs.scan import BLOCK

pytestmark = pytest.mark.bulk

TEXT = b"".join(b"%d line %s\n" % (number, b"x" * (number % 97)) for number in range(60_000))
NOISE = b"".join(hashlib.sha512(b"%d" % number).digest() for number in range(50_000))  # cannot be packed
PACK = {
    "gzip": partial(gzip.compress, compresslevel=1),
    "bzip2": bz2.compress,
    "xz": partial(lzma.compress, preset=0),
    "zstd": zstd.compress,
}


@pytest.fixture(scope="module", params=PACK)
def packed(request):
    """The text, and the noise, packed one way."""
    return {contents: PACK[request.param](contents) for contents in (TEXT, NOISE)}


def read(path, ahead):
    """Return the blocks that were read, and what was raised behind them."""
    found, room = [], memoryview(bytearray(BLOCK))
    with open_decompressed(path) as file, ahead(file.fill) as readinto:
        try:
            while size := readinto(room):
                found.append(bytes(room[:size]))
        except DECOMPRESSION_ERRORS as problem:
            return found, problem
    return found, None


@pytest.mark.parametrize("ahead", [nullcontext, blocks_ahead])
def test_data_arrives_complete_and_in_full_blocks(tmp_path, packed, ahead):
    (tmp_path / "log").write_bytes(packed[TEXT])
    found, problem = read(tmp_path / "log", ahead)
    assert (b"".join(found), problem) == (TEXT, None)
    assert {len(block) for block in found[:-1]} == {BLOCK}


@pytest.mark.in_turns
@pytest.mark.parametrize("ahead", [nullcontext, blocks_ahead])
@pytest.mark.long
def test_intact_data_is_returned_before_the_error(tmp_path, packed, ahead):
    cut_off = packed[NOISE][: len(packed[NOISE]) * 2 // 3]
    (tmp_path / "log").write_bytes(cut_off)
    found, problem = read(tmp_path / "log", ahead)
    assert isinstance(problem, DECOMPRESSION_ERRORS)
    assert NOISE.startswith(b"".join(found))
    assert len(b"".join(found)) > len(cut_off) - max(DECODE_CHUNK, 900_000)  # bzip2 unpacks blocks of 900 kB


def test_reading_can_stop_early(tmp_path):
    (tmp_path / "log").write_bytes(gzip.compress(3 * TEXT, 1))
    with open_decompressed(tmp_path / "log") as file:
        with blocks_ahead(file.fill) as readinto:
            assert readinto(memoryview(bytearray(BLOCK))) == BLOCK
        assert file.tell() < 2 * len(TEXT)
