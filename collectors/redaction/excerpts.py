"""Finds the masked words of a line in an excerpt, which may lack what marked them as secret.

    (root) CMD (/opt/shop/sync sunflower)        cron ran /opt/shop/sync sunflower

A plain word cannot be masked everywhere, so it is recognised by the words before it.
"""

from collections.abc import Iterable, Iterator

from collectors.redaction.common_words import is_common
from collectors.redaction.detect import MASK, Secret
from ha_report.common.literal_search import literal_finder
from ha_report.common.safe_regex import lazy_compile

_WORD = lazy_compile(rb"""[^\s"'`=:;,!()\[\]{}]+""")
_ELLIPSIS = "…".encode()
_CONTEXT_BYTES, _MAX_SECRET_BYTES = 300, 2000
_NO_WORD = b""  # before the first word of a line or an excerpt


class Excerpts:
    """The masked words, each with the two words before it."""

    def __init__(self) -> None:
        self._secrets: dict[tuple[bytes, bytes, bytes], Secret] = {}  # their offsets refer to the last word
        self._anchors: set[bytes] = set()

    def __len__(self) -> int:
        return len(self._secrets)

    def learn(self, text: bytes, secrets: Iterable[Secret]) -> None:
        """Remember the words of the `secrets` in a text."""
        for secret in secrets:
            earliest = max(0, secret.begin - _CONTEXT_BYTES)
            begin = max(earliest, text.rfind(b"\n", earliest, secret.begin))
            end = min(secret.end, secret.begin + _MAX_SECRET_BYTES)
            for offset, words in _words_in_context(text, begin, end + _CONTEXT_BYTES):
                if offset >= end:
                    break
                first, last = max(0, secret.begin - offset), min(secret.end - offset, len(words[-1]))
                if first < last and words[1] and MASK not in words[-1]:
                    part = secret._replace(begin=first, end=last, context_begin=0)
                    self._add(words, part, begins_secret=offset <= secret.begin)

    def _add(self, words: tuple[bytes, bytes, bytes], secret: Secret, *, begins_secret: bool) -> None:
        _, previous, word = words
        self._anchors.add(word)
        self._secrets[words] = secret
        self._secrets[_ELLIPSIS, previous, word] = secret
        if begins_secret:
            self._secrets[_NO_WORD, previous, word] = secret
        if not is_common(word):
            self._secrets[_NO_WORD, _ELLIPSIS, word] = secret

    def candidate_offsets(self, text: bytes) -> list[int]:
        """Return where masked words occur, in whatever context."""
        if not self._anchors:
            return []
        return [begin for _, begin, _ in literal_finder(sorted(self._anchors))(text)]

    def within(self, text: bytes) -> Iterator[Secret]:
        """Yield the masked words that a text quotes."""
        for offset, words in _words_in_context(text, 0, len(text)):
            if secret := self._secrets.get(words):
                yield secret.moved(offset)


def _words_in_context(text: bytes, begin: int, end: int) -> Iterator[tuple[int, tuple[bytes, bytes, bytes]]]:
    """Yield the offset of each word, and the three words that end with it; none count that precede an omission."""
    earlier = previous = _NO_WORD
    for match in _WORD.finditer(text, begin, end):
        word = match[0].rstrip(b".")
        if word == _ELLIPSIS:
            earlier, previous = _NO_WORD, _ELLIPSIS
        elif word:
            yield match.start(), (earlier, previous, word)
            earlier, previous = previous, word
