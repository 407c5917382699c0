"""Finds the keys and passwords that only their surroundings give away, such as hexadecimal and lower-case ones.

unsealing the vault with 0f1e2d3c4b5a6978        running shopctl -k tulips4ever
"""

import re
from collections.abc import Iterator
from functools import lru_cache

from collectors.redaction.pseudonyms import PSEUDONYM_WORD
from collectors.redaction.settings.keywords import is_keyword
from collectors.redaction.suspects.word_shapes import HEXADECIMAL, MIN_LENGTH, PART
from ha_report.common.literal_search import text_finder
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED, REPLACED_DIGEST_PREFIX

_HINTS = (
    *"pass pw secret token cred key auth login logon licen psk chap community bearer cookie session unlock unseal".split(),
    *"crypt hmac signature signing snmp salt seed otp phrase kennwort hook".split(),
    *("logging in", "log in", "logged in"),
)
_find_hints = text_finder(_HINTS)
_find_labels = text_finder(("pass", "kennwort", "secret", "pin ", "auth "))
_NO_HINT = lazy_compile(
    r"(?:(?:transition|operation|op|public|host|kernel|reservation).?key|bypass|compass|rdseed|/[\w.-]*(?<!login)|\blib\w*)\Z"
)
_NEXT_WORDS = lazy_compile(r"(?!file|ring|board|ed |ive)[\w.-]{0,64}((?:[^\s<]{0,200} {1,16}){0,6}[^\s<]{0,1000})")
_QUOTED = lazy_compile(r"""(?<![^ ])["'](\S{8,100})["'] (?:[a-z]{1,12} ){0,5}\Z""")
_ARGUMENT = lazy_compile(
    r"""(?: --?[A-Za-z][a-z-]{0,30}[ =]|(?:export|\+) \w{1,40}=|(?:user\d{1,9}|admin|root)[:/%]| admin |[?&][a-z]{1,20}=)["']?([^\s"'-]\S{7,400})"""
)
# Where it can begin.  Each starts with a literal, so that all are found in a fifth of the time.
_ARGUMENT_STARTS = tuple(
    map(lazy_compile, (" --?[A-Za-z]", "export ", r"\+ ", r"user\d", "admin", "root", " admin", r"\?[a-z]", "&[a-z]"))
)
# A plain word or a number counts only right after a certain label, and at the end of its clause.
_LABELLED = lazy_compile(
    r"(?:(?i:passwor[dt]|passphrase|kennwort|secret|\bpin)(?: for \S{1,64})?(?: (?:is|was|now|set|reset|changed|to)){0,3}"
    r"""|\b(?:PASS|AUTH)(?: \w{1,40})?):? ["']?([A-Za-z][a-z]{6,40}|\d{6,20})(?:["']|\.?\s*\]?$)""",
    re.MULTILINE,
)
_LIKE_A_MESSAGE = lazy_compile(r".*(?:ed|ing|ble|ions?|ly|[ae]nts?|ory|ary|ity|ive|ure|ect|ete|ous|ies)")
# A verbose fence agent logs all that it types, and the device's prompt may be missing or in any language.
_TYPED = lazy_compile(
    r"(?m)(?:DEBUG|fence_)[^\n]{0,120}?\bSent: (\S{6,400}?)(?:#01[25]|\\[nr]){0,4}(?: {1,8}\])?[ \r]{0,8}$"
)
_URL_PATH = lazy_compile(r"""https?://[^\s/]{1,300}/([^\s"'<>]{8,1000})""")
_WORD = lazy_compile(r"""(?:&amp;|[^\s"'`=:,;/\\|()\[\]{}<>])+""")
_NOT_WORDS = lazy_compile(
    rf"{MASKED.pattern}|&(?:quot|apos|lt|gt|#\w+);|#01[125]|\\[nrt]|&(?:amp;)?(?=\w+=)|@?\b(?:{PSEUDONYM_WORD}|\d+(?:\.\d+){{3}})\b"
    r"""|(?<![\w:/*])/[\w./@+-]+|(?i:(?:uuid|wwid|digest|sha\d+|commit|build|\bid)["']?[ =:]{1,3}["']?[\w-]+)"""
    r"|\b\d+:\d+:[0-9a-f-]{36}|(?<!\w)\$(?:[A-Z_]+|[a-z_]+)\b|\\x[0-9a-f]{2}"  # Pacemaker's transitions, variables, and systemd's escapes
)
_GROUPS = lazy_compile(r"[A-Z0-9]{4,6}(?:-[A-Z0-9]{4,6}){2,}|[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}")
_PHRASE = lazy_compile(r"[A-Za-z]{3,12}(?:-[A-Za-z]{3,12}){2,}(?:-?\d+)?|[A-Za-z]{3,12}-[A-Za-z]{3,12}-\d{2,4}")
_PASSWORD = lazy_compile(r"(?=.*[A-Za-z])(?=.*(?:\d|[!$%&*^][A-Za-z]))[A-Za-z0-9!#$%&;*+?@^~\x80-\xff]+")
_JOINED_PASSWORD = lazy_compile(r"(?=.*\d)[A-Za-z][A-Za-z\d]{3,20}(?:[._-][A-Za-z\d]{2,20}){1,3}[!#$%*?]{0,3}")
_UNSPEAKABLE = lazy_compile(r"(?=.*[^aeiouy]{5})[a-z]{16,}|(?=.*[^AEIOUY]{5})[A-Z]{16,}")
_AMOUNT_OR_CODE = lazy_compile(r"lib[a-z]+\d{1,2}|[A-Z]{2,8}\d{3,8}[A-Z]?|\d+[A-Za-z]{1,4}|\d+T\d+Z?|0x\w{1,16}")
_MIN_KEY_LENGTH = 16
_LONGEST_QUALIFIER, _LONGEST_LEAD = 16, 140  # characters before a hint


def hinted_words_in(text: str) -> set[str]:
    """Return the possible secrets that follow a word such as "key" or an option, or are in the path of a URL."""
    lower = _in_lower_case(text)
    words = {word for passage in set(_passages_at_hints(text, lower)) for word in _words_of(passage)}
    words.update(word for argument in set(_arguments_in(text)) for word in _words_of(argument))
    words.update(
        word
        for path in set(_URL_PATH.findall(text))
        for word in _words_of(path)
        if len(word) >= _MIN_KEY_LENGTH and not _PHRASE.fullmatch(word)
    )
    return {*filter(_may_be_key, words), *_labelled_words(text, lower), *_typed_words(text)}


def _arguments_in(text: str) -> Iterator[str]:
    done = 0
    for begin in sorted(start.start() for pattern in _ARGUMENT_STARTS for start in pattern.finditer(text)):
        if begin >= done and (match := _ARGUMENT.match(text, begin)):
            done = match.end()
            yield match[1]


def _typed_words(text: str) -> Iterator[str]:
    """Yield each lone word that a fence agent has sent, unless it is a keyword, a path, a pseudonym or a mask."""
    for word in _TYPED.findall(text) if "Sent: " in text else ():
        if not is_keyword(word) and _NOT_WORDS.sub("", word):
            yield word


def _labelled_words(text: str, lower: str) -> Iterator[str]:
    for _, begin, _ in _find_labels(lower):
        match = _LABELLED.match(text, begin)
        if match and not is_keyword(match[1]) and not _LIKE_A_MESSAGE.fullmatch(match[1]):
            yield match[1]


def _in_lower_case(text: str) -> str:
    return text.encode("latin-1").lower().decode("latin-1")


def _passages_at_hints(text: str, lower: str) -> Iterator[str]:
    """Yield the words after each hint, and one in quotes before it."""
    for _, begin, end in _find_hints(lower):
        if not _NO_HINT.search(lower, max(0, begin - _LONGEST_QUALIFIER), end):
            matches = _NEXT_WORDS.match(text, end), _QUOTED.search(text, max(0, begin - _LONGEST_LEAD), begin)
            yield from (match[1] for match in matches if match)


def possible_keys_in(value: str) -> Iterator[str]:
    """Yield the words of a value that have the shape of a key, a password or a passphrase."""
    return filter(_may_be_key, _words_of(value))


def _words_of(text: str) -> list[str]:
    return [word.strip(".") for word in _WORD.findall(_NOT_WORDS.sub(" ", text)) if len(word) >= MIN_LENGTH]


@lru_cache(8192)
def _may_be_key(word: str) -> bool:
    if (
        len(word) < MIN_LENGTH
        or word.startswith(REPLACED_DIGEST_PREFIX)
        or _AMOUNT_OR_CODE.fullmatch(word)
        or is_keyword(word)
    ):
        return False
    parts = PART.findall(word)
    if _PHRASE.fullmatch(word) and not _GROUPS.fullmatch(word):
        return 3 * sum(map(is_keyword, parts)) < len(parts)
    if _JOINED_PASSWORD.fullmatch(word) and not any(map(is_keyword, parts)):
        return True
    has_long_key = any(len(part) >= _MIN_KEY_LENGTH and _PASSWORD.fullmatch(part) for part in parts)
    if HEXADECIMAL.fullmatch(word) and len(word) == MIN_LENGTH:  # a number of 32 bits
        return False
    return has_long_key or any(shape.fullmatch(word) for shape in (_GROUPS, _PASSWORD, _UNSPEAKABLE))
