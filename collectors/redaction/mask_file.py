"""Masks the secrets of a file of any size, block by block: memory does not grow with it.

First pass, while the file is received: secrets found by name or pattern are masked and remembered.  Second pass, when
all files are there: every remembered value is masked in all files.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from pathlib import PurePath

from collectors.redaction.detect import MASK, Finder, Secret, inside, masked
from collectors.redaction.patterns.keys_and_settings import SECRET_FILES
from collectors.redaction.repeated_values import KnownSecrets, find_known
from ha_report.files.safe_regex import when_used

BLOCK = 1 << 21
BEHIND = 1 << 16  # bytes searched again with the next block, as a secret may continue there
LONGEST = 8 << 20  # bytes of a secret, at most
HEAD = 4096  # bytes that show whether a file is text
CIB = when_used(rb"<cib\b")
WHOLE = "the whole file"

Spans = Callable[[bytes], list[Secret]]
Read = Callable[[int], bytes]


class Redactor:
    """Masks what is secret, in the files of all nodes; `patterns` are more names of secrets, as hb_report takes them."""

    def __init__(self, patterns: Sequence[str] = ()) -> None:
        self.known = KnownSecrets()
        self.finder = Finder(patterns)

    def mask_found(self, name: str, read: Read, counts: Counter[str]) -> Iterator[bytes]:
        """Yield the contents of the file `name` without the secrets found by name or pattern, and remember these."""
        if SECRET_FILES.fullmatch(PurePath(name).name):
            yield from self._whole(read, counts)
        else:
            yield from _masked(read, self._found, counts)

    def _found(self, text: bytes) -> list[Secret]:
        if CIB.search(text, 0, HEAD):
            self.known.learn_common(text)
        found = self.finder.find(text)
        self.remember(text, found)
        return found

    def remember(self, text: bytes, found: Sequence[Secret]) -> None:
        """Remember the secrets that were found in `text`, to mask them elsewhere."""
        for secret in found:
            value = text[secret.begin : secret.end]
            if secret.elsewhere:
                self.known.learn(value, secret.name)
            for part in inside(secret.name, value):
                self.known.learn(part, secret.name)

    def _whole(self, read: Read, counts: Counter[str]) -> Iterator[bytes]:
        """Mask a file that is a secret as a whole, and remember its contents."""
        data = read(BLOCK)
        self._found(data)
        if b"\0" in data or not data.isascii():
            self.known.learn(data, WHOLE)
        if data.isascii():
            for part in (*(word.strip(b"\"'") for word in data.split()), *inside(WHOLE, data)):
                self.known.learn(part, WHOLE)
        while read(BLOCK):
            pass
        if data:
            counts[WHOLE] += 1
            yield MASK + b"\n"

    def mask_known(self, read: Read, counts: Counter[str], *, by_line: bool = False) -> Iterator[bytes]:
        """Yield the output of `mask_found` with all known values masked; `by_line`: in blocks of whole lines."""
        lookup = self.known.lookup()
        if not lookup.literals and not by_line:
            yield from iter(lambda: read(BLOCK), b"")
            return
        yield from _masked(read, lambda text: find_known(text, lookup), counts)

    def text(self, text: str) -> str:
        """Return a text, such as the standard error of a command, without its secrets."""
        data = text.encode("utf-8", "surrogateescape")
        counts: Counter[str] = Counter()
        data = masked(data, self._found(data), counts)
        return masked(data, find_known(data, self.known.lookup()), counts).decode("utf-8", "replace")


def _masked(read: Read, find: Spans, counts: Counter[str]) -> Iterator[bytes]:
    """Yield the contents that `read` returns, with the secrets that `find` finds masked."""
    waiting, binary = b"", False
    while True:
        more = read(BLOCK)
        text = waiting + more
        binary = binary or b"\0" in text[:HEAD]
        secrets = find(text)
        cut = _cut(text, secrets) if more else len(text)
        yield masked(text[:cut], [secret for secret in secrets if secret.end <= cut], counts, binary=binary)
        if not more:
            return
        waiting = text[cut:]


def _cut(text: bytes, secrets: list[Secret]) -> int:
    """Return up to where `text` can be passed on: no secret goes over that place, and none can begin before it."""
    cut = _line_before(text, len(text) - BEHIND)
    for secret in sorted(secrets, reverse=True):
        if secret.begin < cut < secret.end or secret.starts < cut <= secret.begin:
            cut = _line_before(text, min(secret.starts, secret.begin))
    if cut <= 0:
        return 0 if len(text) < LONGEST else len(text)
    return cut


def _line_before(text: bytes, place: int) -> int:
    """Return where the line at `place` begins, or `place` itself in a line that is too long to wait for."""
    place = max(0, place)
    begin = text.rfind(b"\n", max(0, place - BEHIND), place) + 1
    return begin or (place if place > BEHIND else 0)
