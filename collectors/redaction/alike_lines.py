"""Searches a large log for names without reading each of the many messages that differ only in their digits."""

import re
from collections.abc import Callable, Iterable
from itertools import chain, compress

from ha_report.common.literal_search import literal_finder
from ha_report.common.safe_regex import lazy_compile

DIGITS_AS_ZERO = bytes.maketrans(b"123456789", b"000000000")
_HEADER = lazy_compile(rb"(?:[A-Z][a-z]{2} [ 0]0 |0000-00-00T)00:00:00\S{0,20} [\w.-]{1,253} ")
_NUMBERED = lazy_compile(rb"\D\d|\d\D|\d{9}")  # a short number alone is no name
_MIN_BYTES = 1 << 16


class AlikeLines:
    """A text, with one sample of each group of alike messages.  Lines without a time stay, as they may belong together."""

    def __init__(self, text: bytes) -> None:
        self.samples = text
        self._messages: dict[bytes, bytes] = {}  # without their headers, by the shapes of their lines
        if len(text) < _MIN_BYTES:
            return
        self._lines, self._shapes = text.split(b"\n"), text.translate(DIGITS_AS_ZERO).split(b"\n")
        kept = []
        for line, shape in zip(self._lines, self._shapes, strict=True):
            if shape not in self._messages:
                kept.append(line)
                if header := _HEADER.match(shape):
                    self._messages[shape] = shape[header.end() :]
        self.samples = b"\n".join(kept)

    def search[Found: (bytes, tuple[bytes, bytes])](self, find: Callable[[bytes], Iterable[Found]]) -> list[Found]:
        """Return what `find` finds in the whole text, once each.  Where a name has a digit, all alike lines are read."""
        found = dict.fromkeys(find(self.samples))
        names = chain.from_iterable((each,) if isinstance(each, bytes) else each for each in found)
        numbered = {name.translate(DIGITS_AS_ZERO) for name in names if _NUMBERED.search(name)}
        if numbered and self._messages:
            find_numbered = literal_finder(sorted(numbered))
            shapes = {shape for shape, message in self._messages.items() if any(find_numbered(message))}
            found |= dict.fromkeys(find(self._lines_of(shapes)))
        return list(found)

    def with_any(self, pattern: re.Pattern[bytes]) -> bytes:
        """Return a text with all lines that match a regex, to which all digits must be alike, and with few others."""
        shapes = set(filter(pattern.search, self._messages))
        return self.samples + b"\n" + self._lines_of(shapes) if shapes else self.samples

    def _lines_of(self, shapes: set[bytes]) -> bytes:
        return b"\n".join(compress(self._lines, map(shapes.__contains__, self._shapes)))
