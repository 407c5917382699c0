"""Reads the stream that node.sh sends, while it arrives: one line, then tar in compressed frames.

A node may be compromised, or print a login message first.  So only ordinary files with plain names are accepted,
and no more than the limits allow.
"""

import io
import os
import re
import select
import tarfile
import time
import zlib
from collections.abc import Callable, Iterator
from compression import zstd
from contextlib import contextmanager
from typing import IO, Any, NamedTuple, cast

from ha_report.common.safe_regex import lazy_compile

FIRST_LINE = re.compile(
    rb"ha-report-stream 1 (?P<compressor>[a-z]+) (?P<time>\d{1,12})(?P<fraction>\.\d{1,12})?\S* (?P<node>\S+)(?: (?P<user_id>\d{1,10}))?\n"
)
GREETING_BYTES = 1 << 20  # allowed for a login banner
CHUNK_BYTES = 1 << 17
MAX_OUTPUT_BYTES = 1 << 20  # output per read; a small piece of a bomb could expand to gigabytes
HEADER_BYTES = 1 << 20  # a member's headers, long names and attributes included; tarfile keeps them in memory
OLDER, REVERSED = "old", "rev"  # pieces of a log; sending.sh describes all kinds
PART, SIZES, CLOCK, END = "part", "size", "clock", "end"
KINDS = ("out", "err", "status", OLDER, REVERSED, PART, SIZES, CLOCK, END)
MARKED, END_MARK = "marked/", b"<ha-report-end>"
PLAIN_NAME = lazy_compile(r"[A-Za-z0-9._@+=:,~-]+")
STREAM_ERRORS = (
    tarfile.TarError,
    zlib.error,
    zstd.ZstdError,
    EOFError,
    ValueError,
    LookupError,
    OverflowError,
    RecursionError,
)


class Stalled(Exception):
    """The node sent nothing for too long."""


class TransferTooSlow(Stalled):
    """The node still sends, but would never finish."""


class Garbled(Exception):
    """The stream is damaged, or not from node.sh."""


class ShortRead(Exception):
    """The node could not read all of a member.  The stream itself goes on."""


class TransferTooLarge(Exception):
    """The node sent more than the limits allow."""


class StreamLimits(NamedTuple):
    """What one node may send."""

    plain_bytes: int = 4 << 30  # after decompression
    members: int = 20_000  # files, their errors and status lists
    grace_s: float = 1800.0  # after this, a node slower than slowest_bytes_s is abandoned
    slowest_bytes_s: int = 2000


LIMITS = StreamLimits()


class _Gzip:
    """A gzip member, with the interface of the other decompressors."""

    eof, unused_data, needs_input = False, b"", True

    def __init__(self) -> None:
        self.stream = zlib.decompressobj(31)

    def decompress(self, data: bytes, max_length: int) -> bytes:
        plain = self.stream.decompress(self.stream.unconsumed_tail + data, max_length)
        self.eof, self.unused_data = self.stream.eof, self.stream.unused_data
        self.needs_input = not self.stream.unconsumed_tail
        return plain


class _Stored:
    """A frame that is not compressed, with the interface of the decompressors."""

    MARK, HEADER_BYTES = b"=", 16
    eof, unused_data, needs_input = False, b"", True

    def __init__(self) -> None:
        self.header = b""
        self.given = 0

    def decompress(self, data: bytes, _max_length: int) -> bytes:
        missing = self.HEADER_BYTES - len(self.header)
        self.header, data = self.header + data[:missing], data[missing:]
        if len(self.header) < self.HEADER_BYTES:
            return b""
        left = max(int(self.header[1:]) - self.given, 0)
        self.given += len(data)
        self.eof, self.unused_data = len(data) >= left, data[left:]
        return data[:left]


_Decoder = _Gzip | _Stored | zstd.ZstdDecompressor
DECODERS: dict[str, Callable[[], _Decoder]] = {
    "zstd": zstd.ZstdDecompressor,
    "gzip": _Gzip,
}


class Greeting(NamedTuple):
    """The first line of a stream."""

    compressor: str
    node: str  # its uname
    clock_offset_s: float  # the node's clock minus ours; latency makes it a few milliseconds too small
    user_id: int | None  # the uid that collects on the node; 0 is root


class StreamMember(NamedTuple):
    """A member of the stream: a file or a piece of one, status lines, or the standard error of a command."""

    kind: str  # one of KINDS
    name: str
    read: Callable[[int], bytes]  # reads the contents, until the next member is asked for
    mtime: float

    def text(self) -> str:
        """Return the contents of a short file."""
        return self.read(CHUNK_BYTES).decode("utf-8", "replace")


class _MarkedData:
    """The data of a member that the node read while it sent it."""

    def __init__(self, read: Callable[[int], bytes], size: int) -> None:
        self._read = read
        self._left = max(size - len(END_MARK), 0)

    def read(self, size: int) -> bytes:
        """Return up to `size` bytes; in place of the last ones, raises ShortRead unless the mark follows them."""
        if not self._left:
            return b""
        data = self._read(self._left if size < 0 else min(size, self._left))
        self._left -= len(data)
        if not self._left and self._read(len(END_MARK)) != END_MARK:
            raise ShortRead
        return data


class PipeReader:
    """Reads available data from a pipe, with timeouts, and counts the bytes.

    While nothing arrives, `is_progressing` is called once a second with the time of the last data; returning true
    resets the timeout.
    """

    def __init__(
        self, descriptor: int, limits: StreamLimits = LIMITS, is_progressing: Callable[[float], bool] = lambda _: False
    ) -> None:
        self.is_progressing = is_progressing
        self.descriptor = descriptor
        self.limits = limits
        self.received_bytes = 0
        self.ended = False
        self.begin = time.monotonic()

    def read(self, idle_timeout_s: float) -> bytes:
        """Return the bytes that have arrived, b"" at the end; raises Stalled after `idle_timeout_s` without progress."""
        last_data = last_progress = time.monotonic()
        while True:
            ready, _, _ = select.select([self.descriptor], [], [], min(1.0, idle_timeout_s))
            now = time.monotonic()
            if (now - self.begin - self.limits.grace_s) * self.limits.slowest_bytes_s > self.received_bytes:
                raise TransferTooSlow
            if ready:
                break
            if self.is_progressing(last_data):
                last_progress = now
            elif now - last_progress >= idle_timeout_s:
                raise Stalled
        data = os.read(self.descriptor, CHUNK_BYTES)
        self.received_bytes += len(data)
        self.ended = not data
        return data


class Frames:
    """The tar inside the compressed frames."""

    def __init__(self, pipe: PipeReader, compressor: str, initial_bytes: bytes, idle_timeout_s: float) -> None:
        self.pipe = pipe
        self.idle_timeout_s = idle_timeout_s
        self.new_decoder = DECODERS.get(compressor)
        self.decoder: _Decoder | None = None  # of the current frame
        self.pending = initial_bytes  # received, not yet decompressed
        self.plain = io.BytesIO()  # decompressed, not yet read
        self.position = 0  # in the tar
        self.header_limit = HEADER_BYTES  # a header must end before this position

    def read(self, size: int = -1) -> bytes:
        """Return up to `size` bytes without waiting for more than the first; b"" at the end."""
        while not (chunk := self.plain.read(size)) and size:
            data, self.pending = self.pending, b""
            if not data and (self.decoder is None or self.decoder.needs_input):
                data = self.pipe.read(self.idle_timeout_s)
                if not data:
                    break
            self.plain = io.BytesIO(self._decompressed(data))
        self.position += len(chunk)
        if self.position > self.pipe.limits.plain_bytes:
            raise TransferTooLarge(f"it sent more than {self.pipe.limits.plain_bytes >> 20} MB (see --node-limit)")
        if self.position > self.header_limit:
            raise Garbled(f"a header is longer than {HEADER_BYTES} bytes")
        return chunk

    def _decompressed(self, data: bytes) -> bytes:
        if self.new_decoder is None:
            return data
        if self.decoder is None:
            self.decoder = _Stored() if data.startswith(_Stored.MARK) else self.new_decoder()
        plain = self.decoder.decompress(data, MAX_OUTPUT_BYTES)
        if self.decoder.eof:
            self.pending = self.decoder.unused_data
            self.decoder = None
        return plain


def read_greeting(pipe: PipeReader, idle_timeout_s: float) -> tuple[Greeting, bytes]:
    """Return the first line, and the bytes received after it; raises Garbled if there is no such line."""
    data = b""
    while not (match := FIRST_LINE.search(data)):
        more = pipe.read(idle_timeout_s)
        if not more or len(data) > GREETING_BYTES:
            raise Garbled(data[:200].decode("utf-8", "replace").strip())
        data += more
    node_time = float(match["time"] + (match["fraction"] or b""))
    user_id = int(match["user_id"]) if match["user_id"] else None
    return Greeting(
        match["compressor"].decode(),
        match["node"].decode("utf-8", "replace"),
        node_time - time.time(),
        user_id,
    ), data[match.end() :]


def stream_members(frames: Frames) -> Iterator[StreamMember]:
    """Yield the ordinary files of the stream that have plain names.  Read each before asking for the next."""
    with _damage_as_garbled(), tarfile.open(fileobj=cast("IO[bytes]", frames), mode="r|", ignore_zeros=True) as tar:
        for count, member in enumerate(iter(tar.next, None), start=1):
            cast("Any", tar).members.clear()  # tarfile keeps all: much memory for many small ones
            frames.header_limit = tar.offset + HEADER_BYTES
            if count > frames.pipe.limits.members:
                raise TransferTooLarge(f"it sent more than {frames.pipe.limits.members} files")
            kind, _, name = member.name.removeprefix(MARKED).partition("/")
            content = tar.extractfile(member) if member.isreg() and not member.issparse() else None
            if content is not None and kind in KINDS and is_safe_path(name):
                read: Callable[[int], bytes] = _damage_as_garbled()(content.read)
                if member.name.startswith(MARKED):
                    read = _MarkedData(read, member.size).read
                yield StreamMember(kind, name, read, member.mtime)


@contextmanager
def _damage_as_garbled() -> Iterator[None]:
    try:
        yield
    except STREAM_ERRORS as error:
        raise Garbled(str(error)) from error


def is_safe_path(name: str) -> bool:
    """Return whether `name` is a safe relative path, without special characters or ".."."""
    parts = name.split("/")
    return len(parts) <= 6 and all(PLAIN_NAME.fullmatch(part) and part not in (".", "..") for part in parts)  # noqa: PLR2004 - as deep as trace_ra goes, and more


def escape_controls(text: str) -> str:
    """Return a node's text with control characters escaped, so that it can be shown on a terminal."""
    return "".join(
        character if character.isprintable() or character in "\n\t" else character.encode("unicode_escape").decode()
        for character in text
    )
