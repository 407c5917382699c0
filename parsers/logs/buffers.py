"""Counts and finds a byte in any buffer; the fallback for stringzilla, which is three times as fast."""

import re
from functools import cache

_STEP = 1 << 12  # bytes that are searched at a time from the end


def count(buffer: bytes | bytearray | memoryview, byte: bytes, begin: int, end: int) -> int:
    """Return how often `byte` occurs from `begin` to `end`."""
    return bytes(buffer[begin:end]).count(byte)


def find(buffer: bytes | bytearray | memoryview, byte: bytes, begin: int) -> int:
    """Return the first offset of `byte` from `begin` on; -1 if there is none."""
    match = _byte_regex(byte).search(buffer, begin)
    return match.start() if match else -1


@cache
def _byte_regex(byte: bytes) -> re.Pattern[bytes]:
    return re.compile(re.escape(byte))


def rfind(buffer: bytes | bytearray | memoryview, byte: bytes, begin: int, end: int) -> int:
    """Return the last offset of `byte` between `begin` and `end`; -1 if there is none."""
    while end > begin:
        start = max(end - _STEP, begin)
        offset = bytes(buffer[start:end]).rfind(byte)
        if offset >= 0:
            return start + offset
        end = start
    return -1
