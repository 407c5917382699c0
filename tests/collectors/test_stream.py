"""What is taken of the stream that a node sends: plain names, and no more than the limits allow."""

import gzip
import os
import time
from compression import zstd

import pytest

from collectors.node import stream
from collectors.node.stream import StreamLimits
from tests.support.archives import link, member, tar_of

FIRST_LINE = b"ha-report-stream 1 none 1795399295.25 node01 0\n"
HOSTS = member("out/hosts", b"127.0.0.1 localhost\n")


@pytest.fixture
def wire(tmp_path):
    """Return a function that gives a wire on which some bytes have arrived."""
    with (tmp_path / "sent").open("w+b") as file:

        def with_bytes(data, limits=stream.LIMITS):
            (tmp_path / "sent").write_bytes(data)
            os.lseek(file.fileno(), 0, os.SEEK_SET)
            return stream.PipeReader(file.fileno(), limits)

        yield with_bytes


def files_on(wire):
    greeting, begun = stream.read_greeting(wire, 60)
    frames = stream.Frames(wire, greeting.compressor, begun, 60)
    return {arrival.name: arrival.read(1 << 22) for arrival in stream.stream_members(frames)}


@pytest.mark.parametrize("name", ["hosts", "pengine/pe-input-1.bz2", ".hidden", "a..b", "a/b/c/d/e/f"])
def test_a_plain_name_is_taken(wire, name):
    assert files_on(wire(FIRST_LINE + tar_of(member(f"out/{name}", b"x")))) == {name: b"x"}


@pytest.mark.parametrize(
    "name", ["..", ".", "../x", "a/../../x", "a/./b", "/x", "a//b", "a b", "a\n", "a\x1b[2J", "a;b", "a/b/c/d/e/f/g"]
)
def test_a_file_with_any_other_name_is_skipped(wire, name):
    assert list(files_on(wire(FIRST_LINE + tar_of(member(f"out/{name}", b"x"), HOSTS)))) == ["hosts"]


def test_links_and_unknown_types_are_skipped(wire):
    sent = tar_of(link("out/link", "hosts"), member("other/x", b"x"), HOSTS)
    assert list(files_on(wire(FIRST_LINE + sent))) == ["hosts"]


def test_as_many_files_as_the_limit_says_are_taken_and_no_more(wire):
    sent = FIRST_LINE + tar_of(HOSTS, member("out/time.txt"))
    assert list(files_on(wire(sent, StreamLimits(members=2)))) == ["hosts", "time.txt"]
    with pytest.raises(stream.TransferTooLarge, match="more than 1 files"):
        files_on(wire(sent, StreamLimits(members=1)))


def test_as_many_bytes_as_the_limit_says_are_taken_and_no_more(wire):
    sent = tar_of(HOSTS)
    assert list(files_on(wire(FIRST_LINE + sent, StreamLimits(plain_bytes=len(sent))))) == ["hosts"]
    with pytest.raises(stream.TransferTooLarge, match="--node-limit"):
        files_on(wire(FIRST_LINE + sent, StreamLimits(plain_bytes=len(sent) - 1)))


def test_a_header_may_reach_its_limit_and_not_pass_it(wire):
    frames = stream.Frames(wire(b""), "none", bytes(stream.HEADER_BYTES + 1), 60)
    assert len(frames.read(stream.HEADER_BYTES)) == stream.HEADER_BYTES
    with pytest.raises(stream.Garbled, match="a header is longer"):
        frames.read(1)


def test_a_zero_length_read_consumes_nothing(wire):
    frames = stream.Frames(wire(b"rest"), "none", b"begun", 60)
    assert [frames.read(0), frames.read(), frames.read(), frames.read()] == [b"", b"begun", b"rest", b""]


@pytest.mark.parametrize(
    ("name", "compress"),
    [("gzip", gzip.compress), ("zstd", zstd.compress), ("gzip", lambda data: b"=%015d%s" % (len(data), data))],
)
def test_each_compressed_frame_brings_its_files(wire, name, compress):
    frames = compress(tar_of(HOSTS)) + compress(tar_of(member("out/time.txt", b"now")))
    sent = FIRST_LINE.replace(b"none", name.encode()) + frames
    assert files_on(wire(sent)) == {"hosts": HOSTS[1], "time.txt": b"now"}


def test_a_stream_that_ends_inside_a_file_is_garbled(wire):
    with pytest.raises(stream.Garbled):
        files_on(wire(FIRST_LINE + tar_of(member("out/hosts", b"x" * 9000))[:5000]))


def test_a_node_is_awaited_while_it_makes_progress():
    news = [True] * 20
    read_end, write_end = os.pipe()
    with os.fdopen(read_end), os.fdopen(write_end, "w"), pytest.raises(stream.Stalled):
        stream.PipeReader(read_end, is_progressing=lambda _: bool(news and news.pop())).read(0.01)
    assert not news


@pytest.mark.parametrize(("sent", "seconds"), [("1795399295.25", 1795399295.25), ("1795399295.N", 1795399295)])
def test_the_first_line_gives_the_node_s_clock_with_or_without_a_fraction(wire, sent, seconds):
    before = time.time()
    greeting, rest = stream.read_greeting(
        wire(f"Welcome!\nha-report-stream 1 xz {sent} node01 1000\nrest".encode()), 60
    )
    assert seconds - time.time() <= greeting.clock_offset_s <= seconds - before
    assert (greeting.compressor, greeting.node, greeting.user_id, rest) == ("xz", "node01", 1000, b"rest")


def test_what_a_login_prints_instead_of_the_first_line_is_quoted(wire):
    with pytest.raises(stream.Garbled, match=r"^This account is currently not available\.$"):
        stream.read_greeting(wire(b"This account is currently not available.\n"), 60)


def test_a_login_that_prints_too_much_is_given_up(wire):
    with pytest.raises(stream.Garbled):
        stream.read_greeting(wire(b"x" * 2 * stream.GREETING_BYTES + FIRST_LINE), 60)


def test_a_node_that_still_trickles_after_its_time_is_given_up(wire):
    with pytest.raises(stream.Stalled):
        wire(FIRST_LINE, StreamLimits(grace_s=-1)).read(60)


def test_without_a_minimum_speed_no_node_is_too_slow(wire):
    assert wire(FIRST_LINE, StreamLimits(grace_s=-1, slowest_bytes_s=0)).read(60) == FIRST_LINE
