"""Replaces the words that the user names with --hide, in any case and also inside longer names."""

import html
import re
import unicodedata
from collections.abc import Iterable, Iterator
from ipaddress import IPv6Address
from urllib.parse import quote

from collectors.redaction.common_words import is_common
from collectors.redaction.settings.keywords import is_in_vocabulary
from ha_report.common.safe_regex import lazy_compile

MIN_LENGTH = 3  # characters
MIN_DIGITS = 7  # of a number, such as a phone's; shorter ones are common in logs
_LETTERS = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
_HEX_DIGITS = b"0123456789abcdefABCDEF"
_HASH = lazy_compile(rb"(?i)[0-9a-f]{16,}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_MONTH = rb"(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
_DATE = lazy_compile(
    rb"\b(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? (?:\d\d?\b|%b\b)|%b[ /-]{1,2}(?:\d\d?|\d{4})(?!\d))" % (_MONTH, _MONTH)
)
_NUMBER_OF_LOGS = lazy_compile(
    r"\d:\d|^(?:\d{1,3}\.){2,3}\d{0,3}(?:/\d+)?$"  # a time, or an address or its start
    r"|(?:19|20)\d\d[-/.]\d\d[-/.]\d\d\b|^\d\d?[/.]\d\d?[/.]\d{4}\b|^[+-]?1000000$"
)
_BEFORE_NUMBER = (
    rb"(?:(?<!\d)|(?<=#0\d\d)|(?<=%[0-9A-Fa-f]{2})|(?<=\\u[0-9A-Fa-f]{4}))"  # no digit, or that of an escape
)
_MAX_CHANCE_BYTES = 7  # a longer word is not in a hash by chance
_ENTITY = lazy_compile(rb"&(?:amp|apos|quot);")
_FORMS_OF_I = "iIİı"  # Turkish pairs them differently
_CONTEXT_BYTES = 40


def why_not_hidden(word: str) -> str | None:
    """Return why replacing a word would ruin the files; None if it would not."""
    if _is_number(word) and (sum(map(str.isdigit, word)) < MIN_DIGITS or _NUMBER_OF_LOGS.search(word)):
        return f"it needs a letter, or {MIN_DIGITS} digits that are no date, time, address or score"
    if len(word) < MIN_LENGTH:
        return f"it needs at least {MIN_LENGTH} characters"
    if not word.isprintable():
        return "it has characters that cannot be printed"
    if is_common(word.encode()):
        return "it is a common word in logs, and the diagnosis may need it"
    return None


def _is_number(word: str) -> bool:
    return not any(map(str.isalpha, word))


class HiddenWords:
    """The words to hide, each with its pseudonym."""

    def __init__(self, words: Iterable[str] = ()) -> None:
        """Give each of `words` a pseudonym."""
        unique = {word.lower(): unicodedata.normalize("NFC", word) for word in words}
        self.pseudonyms = {word.encode(): b"word%d" % number for number, word in enumerate(unique, 1)}
        self._patterns = [_pattern_of(word) for word in unique.values()]
        self.used: set[bytes] = set()

    def spans_in(self, text: bytes) -> Iterator[tuple[int, int, bytes]]:
        """Yield the span and pseudonym of each occurrence.  The case stays, so that Shop and shop remain two resources."""
        for pattern, pseudonym in zip(self._patterns, self.pseudonyms.values(), strict=True):
            for match in pattern.finditer(text):
                if not _is_coincidence(match):
                    self.used.add(pseudonym)
                    yield match.start(), match.end(), _in_case_of(match[0], pseudonym)

    def warnings(self) -> Iterator[str]:
        """Yield a message for each word that has not been replaced so far."""
        for word, pseudonym in self.pseudonyms.items():
            if pseudonym not in self.used:
                yield f'--hide replaced nothing for "{word.decode()}"; give it as it is in the original files'


def _pattern_of(word: str) -> re.Pattern[bytes]:
    """Return the regex for a word.  A number must be whole, since a time or an ID can have its digits."""
    spellings = b"".join(map(_spellings, word))
    return re.compile(_BEFORE_NUMBER + spellings + rb"(?!\d)" if _is_number(word) else spellings)


def _spellings(character: str) -> bytes:
    """Return a regex for a character in either case, also as it is escaped in XML and in URLs."""
    cases = _FORMS_OF_I if character in _FORMS_OF_I else (character, character.lower(), character.upper())
    forms = set()
    for each in cases:
        forms |= {each, unicodedata.normalize("NFD", each), html.escape(each), quote(each)}
        if not each.isascii() and len(each) == 1:
            code = ord(each)
            forms |= {f"&#x{code:X};", f"&#x{code:x};", f"&#{code};", f"\\u{code:04x}", f"\\u{code:04X}"}
            forms.add(quote(each).lower())
    if character == "'":
        forms |= {"&apos;", "&#39;"}
    return b"(?:" + b"|".join(re.escape(form.encode()) for form in sorted(forms, key=len, reverse=True)) + b")"


def _is_coincidence(match: re.Match[bytes]) -> bool:
    """Return whether the match is a part of a common word, like art in start, or of a hash, date, entity or address."""
    word = _extended(match, _LETTERS)
    if word != match[0] and (is_common(word) or is_in_vocabulary(word.decode("latin-1"))):
        return True
    begin, end = match.span()
    may_be_in_hash = len(match[0]) <= _MAX_CHANCE_BYTES
    for pattern in (_HASH, _DATE, _ENTITY) if may_be_in_hash else (_DATE, _ENTITY):
        around = pattern.finditer(match.string, max(0, begin - _CONTEXT_BYTES), end + _CONTEXT_BYTES)
        if any(other.start() <= begin and end <= other.end() for other in around):
            return True
    return _is_address(_extended(match, _HEX_DIGITS + b":"))


def _extended(match: re.Match[bytes], characters: bytes) -> bytes:
    """Return the match with the adjoining `characters` on both sides."""
    before = match.string[max(0, match.start() - _CONTEXT_BYTES) : match.start()]
    after = match.string[match.end() : match.end() + _CONTEXT_BYTES]
    return before[len(before.rstrip(characters)) :] + match[0] + after[: len(after) - len(after.lstrip(characters))]


def _is_address(text: bytes) -> bool:
    """Return whether a text is an IPv6 address, which gets its pseudonym only as long as it is whole."""
    try:
        return not IPv6Address(text.decode("latin-1")).is_reserved
    except ValueError:
        return False


def _in_case_of(found: bytes, pseudonym: bytes) -> bytes:
    text = found.decode()
    if text.isupper():
        return pseudonym.upper()
    return pseudonym.capitalize() if text[:1].isupper() else pseudonym
