"""Remembers the lines of configurations and units that have masked parts, and finds them where they are quoted.

A plain word that is masked in its line cannot be masked everywhere, as it is most often just a word.
"""

import threading
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import pairwise

from collectors.redaction.detect import Secret
from ha_report.common.literal_search import Match, literal_finder
from ha_report.common.safe_regex import lazy_compile

MIN_LINE_LENGTH = 12  # shorter lines match only as a whole text, or in quotes
PREFIX_BYTES = 32  # leading bytes of a line that are searched for; a quote may be cut off after them
MAX_LINES = 100_000
BLANKS = lazy_compile(rb"\s+")
END_OF_QUOTE = lazy_compile(rb" ?(?:\xe2\x80\xa6|\.\.\.|\xe2\x80\x9d|[\"\n]|$)")


class QuotedLines:
    """The masked lines, shared by all threads."""

    def __init__(self) -> None:
        self._lines: dict[bytes, tuple[Secret, ...]] = {}
        self._lock = threading.Lock()
        self._sorted: list[bytes] = []
        self._find: Callable[[bytes], Iterable[Match]] | None = None

    def __len__(self) -> int:
        return len(self._lines)

    def learn(self, text: bytes, begin: int, end: int, secrets: Sequence[Secret]) -> None:
        """Remember the line at `begin`:`end` with its `secrets`, both verbatim and with white space collapsed."""
        if len(self._lines) >= MAX_LINES:
            return
        cuts = [begin, *(min(max(offset, begin), end) for secret in secrets for offset in secret[:2]), end]
        pieces = [text[first:last] for first, last in pairwise(cuts)]
        for form in (pieces, [BLANKS.sub(b" ", piece) for piece in pieces]):
            line, spans = _joined([form[0].lstrip(), *form[1:-1], form[-1].rstrip()], secrets)
            with self._lock:
                self._lines.setdefault(line, spans)
                if len(line) < MIN_LINE_LENGTH:
                    self._lines.setdefault(b'"%b"' % line, tuple(span.moved(1) for span in spans))

    def learn_beginning(self, line: bytes, length: int) -> None:
        """Also remember a known line truncated to `length` bytes, as a report may quote it."""
        if secrets := [secret for secret in self._lines.get(line, ()) if secret.begin < length]:
            self.learn(line, 0, length, secrets)

    def secrets_of_line(self, text: bytes) -> list[Secret]:
        """Return the secrets of a text that is one of the lines."""
        return [secret.moved(len(text) - len(text.lstrip())) for secret in self._lines.get(text.strip(), ())]

    def within(self, text: bytes) -> Iterator[Secret]:
        """Yield the secrets of the lines that a text quotes, whole or cut off."""
        if not self._lines:
            return
        for _, begin, _ in self._finder()(text):
            quote = text[begin : begin + 64 * PREFIX_BYTES]
            after = bisect_left(self._sorted, quote)
            for line in self._sorted[max(0, after - 2) : after + 1]:
                length = _common_length(line, quote)
                quotes_whole_line = length == min(len(line), len(quote)) and not quote[length : length + 1].isalnum()
                if (quotes_whole_line and _is_searchable(line)) or (
                    length >= PREFIX_BYTES and END_OF_QUOTE.match(quote, length)
                ):
                    end = len(line) if text.startswith(line, begin) else length
                    quoted_secrets = (secret for secret in self._lines[line] if secret.begin < end)
                    yield from (secret._replace(end=min(secret.end, end)).moved(begin) for secret in quoted_secrets)

    def _finder(self) -> Callable[[bytes], Iterable[Match]]:
        with self._lock:
            if self._find is None or len(self._sorted) != len(self._lines):
                self._sorted = sorted(self._lines)
                heads = sorted({line[:PREFIX_BYTES] for line in self._sorted if _is_searchable(line)})
                self._find = literal_finder(heads) if heads else lambda _text: ()
            return self._find


def _common_length(line: bytes, quote: bytes) -> int:
    """Return the number of bytes with which both begin."""
    for length, (ours, theirs) in enumerate(zip(line, quote, strict=False)):
        if ours != theirs:
            return length
    return min(len(line), len(quote))


def _is_searchable(line: bytes) -> bool:
    return len(line) >= MIN_LINE_LENGTH or line.startswith(b'"')


def _joined(pieces: Sequence[bytes], secrets: Sequence[Secret]) -> tuple[bytes, tuple[Secret, ...]]:
    """Join pieces that alternate between plain text and secrets; return the line and the secrets' new spans."""
    spans, end = [], 0
    for before, value, secret in zip(pieces[::2], pieces[1::2], secrets, strict=False):
        begin = end + len(before)
        end = begin + len(value)
        spans.append(secret._replace(begin=begin, end=end, context_begin=0))
    return b"".join(pieces), tuple(spans)
