"""Finds the passwords and passphrases that consist of plain words, and have no quotes to show where they end."""

import re

from collectors.redaction.settings.keywords import is_in_vocabulary
from collectors.redaction.vocabulary.words import software_words
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.secret_names import holds_password

_WORD = rb"""(?![\w.-]{1,64}=|-)[^\s\0"'<>,;|&()\[\]{}\\]{1,64}(?![^\s"'<>,;|&()\[\]{}\\])"""
_WORDS = lazy_compile(rb"(?P<sign>: {1,8}| ?= ?|(?P<verb> (?:is|was):? ))(?P<words>%b(?: %b){0,23})" % (_WORD, _WORD))
_FIRST_WORDS = 3  # show whether a program is saying something
_BEFORE_NAMES = (b"user", b"host", b"file")


def password_of_words(text: bytes, begin: int, end: int) -> tuple[int, int] | None:
    """Return the span of the words after the label at `begin`:`end` of `text`, if they all belong to the secret."""
    match = _words_after(text, begin, end)
    if match is None:
        return None
    name, words = text[begin:end], match["words"].split()
    if match["verb"]:
        is_secret = _has_unknown_word(words[:_FIRST_WORDS])
    elif name.lower().endswith(b"passphrase"):
        is_variable = match["sign"] == b"=" and name.isupper()  # of a shell, so a command follows
        is_secret = len(words) > 1 and not is_variable
    else:
        is_secret = b":" in match["sign"] and words[0].isalpha() and _has_unknown_word(words[1:_FIRST_WORDS])
    return match.span("words") if is_secret else None


def only_begins_like_error(text: bytes, begin: int, end: int) -> bool:
    """Return whether the label at `begin`:`end` of `text` is a password's, and a word follows that no program uses."""
    match = _words_after(text, begin, end)
    return match is not None and _has_unknown_word(match["words"].split()[:_FIRST_WORDS])


def _words_after(text: bytes, begin: int, end: int) -> re.Match[bytes] | None:
    match = _WORDS.match(text, end)
    return match if match and holds_password(text[begin:end]) and not text.endswith(b"/", 0, begin) else None


def _has_unknown_word(words: list[bytes]) -> bool:
    """Return whether `words` have a plain word that the software lacks, other than the name of a user, host or file."""
    for word in words:
        if word in _BEFORE_NAMES:
            return False
        plain = word.rstrip(b".:").decode("latin-1")
        if re.fullmatch("[A-Z]?[a-z]+", plain) and not (is_in_vocabulary(plain) or software_words().has(plain.lower())):
            return True
    return False
