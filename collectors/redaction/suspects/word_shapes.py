"""Tells generated words and passwords from the names that people and programs give to things.

A name falls into syllables where its kind of character changes (grpStonith1); a generated word falls into scraps.
"""

from collections import Counter
from functools import cache, lru_cache
from itertools import pairwise

from collectors.redaction.pseudonyms import PSEUDONYM_WORD
from collectors.redaction.settings.keywords import is_in_vocabulary, is_keyword, vocabulary
from ha_report.common.safe_regex import lazy_compile

MIN_LENGTH = 8
SYMBOLS = "!#$%&*+?@^~"  # that passwords have, and that seldom join the parts of a name
PART = lazy_compile(r"[A-Za-z0-9]+")
HEXADECIMAL = lazy_compile(r"(?:0x)?(?:[0-9a-f]+|[0-9A-F]+)")
_PIECE = lazy_compile(r"IPv[46]|[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+")
_SWITCH = lazy_compile(r"[a-z](?=[A-Z\d])|\d(?=[A-Za-z])|[A-Z](?=\d|[A-Z][a-z])")
_SYMBOL_RUN = lazy_compile(f"[{SYMBOLS}]+")
_RARE_SIGNS = SYMBOLS + ";<=>)]}|`\\"
_KNOWN_PART = lazy_compile(
    rf"{PSEUDONYM_WORD}|0x[0-9A-Fa-f]+|\d+(?:[kKMGT]i?B|[kMG]Hz|[kKMG]b(?:it|ps)|ms)|\d{{2,8}}T\d{{2,6}}Z?"
    r"|(?:en|wl|ib)(?:[Ppsfdnovi]{1,2}\d+)+|enx[0-9a-f]{12}|nvme[\dcnp]+|(?:TLS|SSL|NFS|SNMP|IP)v\d[a-z]*|lib[A-Z]?[a-z\d]+"
    r"|\d*git[0-9a-f]+|sap[A-Z][A-Z\d]{2}|hdaudioC\dD\d|[a-z][0-9a-f]{16,}|SyS|i6300ESB|PNP[0-9A-Fa-f]{4}|(?:oO0O)+[oO0]*"  # the last is the banner of Redis
)
_WORDS = r"(?:[A-Z][a-z]{2,20}[_.-]?){1,4}"
_WITH_NUMBER = lazy_compile(rf"({_WORDS})(?:(?<![_.-])\d{{3,6}}|[_.-](?:19|20)\d\d)")
_PHRASE = lazy_compile(r"(?:[A-Z][a-z]{2,12}\d{0,2}[-.]){2,6}(?:[A-Z][a-z]{2,12}\d{0,4}|\d{2,4})")
_WITH_SYMBOL_OR_123 = lazy_compile(
    rf"{_WORDS}(?:123\d*|[!#$%&*?@+]{{1,5}}\d{{2,6}}[A-Za-z]{{0,12}}[!#$%&*?]{{0,5}}|\d{{1,6}}[A-Za-z]{{0,12}}[!#$%&*?]{{1,5}}[A-Za-z\d]{{0,4}})"
    rf"|{_WORDS}[!#$%&*]{{1,5}}{_WORDS}\d{{1,6}}[!#$%&*?]{{0,5}}|[a-z]{{4,20}}(?:\d{{2,6}}[!$*]{{1,3}}|[!$]\d{{2,6}})"
)
_DIGIT_AS_LETTER = lazy_compile(r"[A-Za-z][013457@$]{1,2}(?=[a-z])")
_UNSPEAKABLE = lazy_compile(r"^[^aeiouy]+$|[^aeiouy]{5}")
_SHORTEST_WORD, _SHORTEST_UNLISTED_WORD = 3, 4
_MIN_USES = 3  # of a pair of letters in the vocabulary
_MIN_SWITCHES = 2
_LONG_KEY, _MIN_SWITCHES_IN_ONE_CASE = 12, 4


@lru_cache(1 << 14)
def is_plain(part: str) -> bool:
    """Return whether a run of letters and digits is a word, a name made of words, a digest or a known kind of identifier."""
    is_digest = len(part) >= MIN_LENGTH and HEXADECIMAL.fullmatch(part)
    if is_digest or _KNOWN_PART.fullmatch(part) or (len(part) >= _SHORTEST_WORD and is_in_vocabulary(part)):
        return True
    pieces = _PIECE.findall(part)
    if len(pieces) > 1 and all(len(piece) > 1 and is_in_vocabulary(piece) for piece in pieces):  # UpToDate
        return True
    words = [*filter(_is_readable, pieces)]
    share_of_words = sum(map(len, words)) / (sum(map(str.isalpha, part)) or 1)
    if any(len(word) > _SHORTEST_UNLISTED_WORD and is_keyword(word) for word in words):  # hardly by chance
        return share_of_words > 2 / 5
    return len(pieces) <= 3 * len(words) and share_of_words > 1 / 2


def looks_random(word: str) -> bool:
    """Return whether a word without plain parts keeps switching between capitals, small letters, digits and symbols."""
    if len(word) < MIN_LENGTH:
        return False
    parts = PART.findall(word)
    mixed = [part for part in parts if part not in (part.lower(), part.upper())]
    symbols = len(_SYMBOL_RUN.findall(word))
    if has_all_kinds(word) and (mixed or symbols):
        return symbols + len(_SWITCH.findall(word)) >= _MIN_SWITCHES + (not mixed)
    if mixed:
        return symbols + len(_SWITCH.findall(word)) > _MIN_SWITCHES
    return any(map(_is_key_in_one_case, parts)) or (
        symbols > 0 and any(sign in word for sign in "!$&^") and len(_SWITCH.findall(word)) > _MIN_SWITCHES
    )


def is_jumble(text: str) -> bool:
    """Return whether a text without blanks was drawn from all printable characters, so that its punctuation divides nothing."""
    if len(text) < MIN_LENGTH or text in (text.lower(), text.upper()):
        return False
    signs = set(text).intersection(_RARE_SIGNS)
    parts = PART.findall(text)
    mixed = [part for part in parts if part[1:] != part[1:].lower() and part != part.upper()]
    marks = len(signs) + has_all_kinds(text) + bool(mixed) - signs.isdisjoint(SYMBOLS)
    return marks > _MIN_SWITCHES and not any(map(_is_certainly_plain, parts))


def looks_chosen(word: str) -> bool:
    """Return whether a word is built as people build passwords: Autumn2031!, or with digits for letters."""
    if len(word) < MIN_LENGTH or is_keyword(word):
        return False
    if _WITH_SYMBOL_OR_123.fullmatch(word):
        return True
    if with_number := _WITH_NUMBER.fullmatch(word):
        return not is_keyword(with_number[1])
    if _PHRASE.fullmatch(word):
        return has_all_kinds(word) and sum(map(is_keyword, _PIECE.findall(word))) <= 1
    parts = [part for part in PART.findall(word) if not _KNOWN_PART.fullmatch(part) and not HEXADECIMAL.fullmatch(part)]
    signs = len(_DIGIT_AS_LETTER.findall(" ".join(parts))) + any(symbol in word for symbol in "!$&")
    if any(symbol in word for symbol in "!$%&*^") and not any(map(_is_certainly_plain, PART.findall(word))):
        return has_all_kinds(word)
    if word.isalnum():
        return signs >= _MIN_SWITCHES or (signs > 0 and is_doubtful(word))
    return word[0].isupper() and has_all_kinds(word) and signs >= _MIN_SWITCHES


def is_doubtful(part: str) -> bool:
    """Return whether a part switches as often as a generated word, but happens to have syllables."""
    switches = len(_SWITCH.findall(part))
    if len(part) < MIN_LENGTH or switches < _MIN_SWITCHES or not has_all_kinds(part) or _KNOWN_PART.fullmatch(part):
        return False
    listed = [piece for piece in _PIECE.findall(part) if len(piece) >= _SHORTEST_WORD and is_keyword(piece)]
    return 2 * sum(map(len, listed)) < sum(map(str.isalpha, part))


def has_all_kinds(word: str) -> bool:
    """Return whether a word has a capital, a small letter and a digit."""
    return word not in (word.lower(), word.upper()) and any(map(str.isdigit, word))


def _is_certainly_plain(part: str) -> bool:
    if len(part) < _SHORTEST_UNLISTED_WORD:
        return False
    if part.isdigit() or is_keyword(part) or _KNOWN_PART.fullmatch(part):
        return True
    has_keyword = any(len(piece) >= _SHORTEST_UNLISTED_WORD and is_keyword(piece) for piece in _PIECE.findall(part))
    is_steady = not has_all_kinds(part) or len(_SWITCH.findall(part)) < _MIN_SWITCHES
    return len(part) > _SHORTEST_UNLISTED_WORD + 1 and is_plain(part) and (has_keyword or is_steady)


def _is_key_in_one_case(part: str) -> bool:
    is_digest = HEXADECIMAL.fullmatch(part[_SHORTEST_UNLISTED_WORD:])  # perhaps with a prefix, as from git describe
    needed = _MIN_SWITCHES_IN_ONE_CASE + (len(part) < _LONG_KEY)
    return len(part) >= MIN_LENGTH and not is_digest and len(_SWITCH.findall(part)) >= needed


@lru_cache(8192)
def _is_readable(piece: str) -> bool:
    word = piece.lower()
    if len(word) < _SHORTEST_WORD or word.isdigit():
        return False
    if is_keyword(word):
        return True
    rare_pairs = sum(pair not in _usual_pairs() for pair in pairwise(word))
    return (
        len(word) >= _SHORTEST_UNLISTED_WORD and rare_pairs <= len(word) // MIN_LENGTH and not _UNSPEAKABLE.search(word)
    )


@cache
def _usual_pairs() -> frozenset[tuple[str, str]]:
    uses = Counter(pair for word in vocabulary() if len(word) > _SHORTEST_UNLISTED_WORD for pair in pairwise(word))
    return frozenset(pair for pair, count in uses.items() if count >= _MIN_USES)
