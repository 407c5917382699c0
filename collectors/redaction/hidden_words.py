"""Replaces the words that the user names with --hide, in any case and also inside longer names."""

import html
import re
from collections.abc import Iterable, Iterator
from urllib.parse import quote

from collectors.redaction.common_words import is_common
from collectors.redaction.settings.keywords import is_in_vocabulary
from ha_report.common.safe_regex import lazy_compile

MIN_LENGTH = 3  # characters
_LETTERS = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
_HASH = lazy_compile(rb"[0-9a-fA-F-]{16}")
_CONTEXT_BYTES = 32


def why_not_hidden(word: str) -> str | None:
    """Return why replacing a word would ruin the files; None if it would not."""
    if len(word) < MIN_LENGTH or not any(map(str.isalpha, word)):
        return f"it needs at least {MIN_LENGTH} characters, including a letter"
    if not word.isprintable():
        return "it has characters that cannot be printed"
    if is_common(word.encode()):
        return "it is a common word in logs, and the diagnosis may need it"
    return None


class HiddenWords:
    """The words to hide, each with its pseudonym."""

    def __init__(self, words: Iterable[str] = ()) -> None:
        """Give each of `words` a pseudonym."""
        unique = dict.fromkeys(word.lower() for word in words)
        self.pseudonyms = {word.encode(): b"word%d" % number for number, word in enumerate(unique, 1)}
        self._patterns = [re.compile(b"".join(map(_spellings, word))) for word in unique]

    def spans_in(self, text: bytes) -> Iterator[tuple[int, int, bytes]]:
        """Yield the span and pseudonym of each occurrence.  The case stays, so that Shop and shop remain two resources."""
        for pattern, pseudonym in zip(self._patterns, self.pseudonyms.values(), strict=True):
            for match in pattern.finditer(text):
                if not _is_coincidence(match):
                    yield match.start(), match.end(), _in_case_of(match[0], pseudonym)


def _spellings(character: str) -> bytes:
    """Return a regex for a character in either case, also as it is escaped in XML and in URLs."""
    forms = set()
    for each in (character, character.upper()):
        forms |= {each, html.escape(each), quote(each)}
        if not each.isascii() and len(each) == 1:
            forms |= {f"&#x{ord(each):X};", f"&#{ord(each)};", f"\\u{ord(each):04x}"}
    return b"(?:" + b"|".join(re.escape(form.encode()) for form in sorted(forms, key=len, reverse=True)) + b")"


def _is_coincidence(match: re.Match[bytes]) -> bool:
    """Return whether the match is a part of a common word, like art in start, or of a hash."""
    before = match.string[max(0, match.start() - _CONTEXT_BYTES) : match.start()]
    after = match.string[match.end() : match.end() + _CONTEXT_BYTES]
    word = before[len(before.rstrip(_LETTERS)) :] + match[0] + after[: len(after) - len(after.lstrip(_LETTERS))]
    if word != match[0] and (is_common(word) or is_in_vocabulary(word.decode("latin-1"))):
        return True
    digits = b"0123456789abcdefABCDEF-"
    run = before[len(before.rstrip(digits)) :] + match[0] + after[: len(after) - len(after.lstrip(digits))]
    return not run.strip(digits) and bool(_HASH.match(run))


def _in_case_of(found: bytes, pseudonym: bytes) -> bytes:
    if found.isupper():
        return pseudonym.upper()
    return pseudonym.capitalize() if found[:1].isupper() else pseudonym
