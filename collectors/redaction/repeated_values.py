"""Remembers the values of secrets, and finds them in other files, in any spelling.

A short value, or a word that is in every bundle, is masked only where it stands as a value (`recurring_values`): a log
without each "root" would be hard to read.  A well-known name, such as an attribute of the CIB, also stays where it is used as a name.
"""

import base64
import re
import threading
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import NamedTuple
from urllib.parse import quote_from_bytes

from collectors.redaction.common_words import PUNCTUATION, is_common
from collectors.redaction.detect import NAME_BYTES, PRIVATE_KEY, Secret, apply_masks
from collectors.redaction.encodings import base64_of, decodings, encoded_forms
from collectors.redaction.recurring_values import RecurringValues
from collectors.redaction.structure.known_names import is_known_name
from ha_report.common.literal_search import literal_finder
from ha_report.common.safe_regex import lazy_compile

MIN_SECRET_LENGTH = 5  # bytes; shorter values appear everywhere by chance
UNBOUNDED_LENGTH = 8  # from this length on, a non-alphabetic value needs no word boundaries
MIN_DIGITS = 8  # shorter numbers may be PIDs, line numbers or times
MAX_VALUES = 3000  # further values are searched for only as they are written, since each has many encoded forms
LITERALS_PER_SEARCH, GROUPS = 64, 10  # literals per search; beyond this many groups, a single search is faster
MAX_ESCAPED_LENGTH = 200  # bytes: a longer value is a key or a certificate, which is hardly ever escaped

ALPHANUMERIC = lazy_compile(rb"[0-9A-Za-z\x80-\xff]")  # a value of punctuation alone appears in too many places
SHORT_VALUE = lazy_compile(rb"(?=.*[0-9A-Za-z\x80-\xff])[^\s*/]{1,40}")
BASE64 = lazy_compile(rb"[A-Za-z0-9+/_-]")
BASE64_TAIL = lazy_compile(rb"[A-Za-z0-9+/_-]?={0,2}")
INSERTED_CHARACTERS = b"\"'\\\r\n"  # what shells, JSON and lines of base64 put inside a value
MIN_JOINED_LENGTH = 8
# It begins with the equals sign, which is found several times as fast as a word.
IDENTIFIER = lazy_compile(
    rb"=(?<=[cdenrsty]=)(?:(?<=\bid=)|(?<=\brsc=)|(?<=\b(?:type|node|host|name)=)|(?<=\b(?:uname|class)=)"
    rb"""|(?<=\bstandby=)|(?<=\bprovider=)|(?<=\boperation=)|(?<=\bdescription=))["']([^"'<>]{1,64})["']"""
)
ARCHIVE_SUFFIX = lazy_compile(rb"\.(?:tar(?:\.\w+)?|t[bgx]z|zip)$")
MAX_NAME_BYTES = 64
# What precedes and follows a name: in an assignment, a tag, JSON, and the sections of corosync.conf.
NAME_CONTEXTS = tuple(
    (lazy_compile(before), lazy_compile(rb"[\w.-]{0,64}" + after))
    for before, after in (
        (rb"(?:\A|[\s@,;(])\Z", rb"=[^=\s]"),
        (rb"</\Z", rb">"),
        (rb"<\Z", rb"(?:/>|\s+[\w:-]+=[\"'])"),
        (rb'[{,]\s*"\Z', rb'":'),
        (rb"(?:\A|\n)[ \t]+\Z", rb": \S+\r?\n"),
        (rb"(?:\A|\n)[ \t]*\Z", rb" \{"),
    )
)
MIN_KEY_LINE_BYTES = 60  # bytes; the lines of a private key are known one by one


class Literal(NamedTuple):
    """One encoded form of a known secret."""

    text: bytes
    name: str  # of the secret
    bounded: bool  # whether it counts only without a letter or digit next to it
    base64: bool


class Literals:
    """A search for many literals at once."""

    def __init__(self, literals: Iterable[Literal]) -> None:
        all_literals = list(literals)
        size = LITERALS_PER_SEARCH if len(all_literals) <= LITERALS_PER_SEARCH * GROUPS else len(all_literals)
        groups = (all_literals[start : start + size] for start in range(0, len(all_literals), size))
        self._searches = [(group, literal_finder([literal.text for literal in group])) for group in groups]

    def __bool__(self) -> bool:
        return bool(self._searches)

    def hits(self, text: bytes) -> Iterator[tuple[Literal, int, int]]:
        """Yield each literal that occurs in `text`, with its start and end."""
        return ((group[number], begin, end) for group, find in self._searches for number, begin, end in find(text))


class Lookup(NamedTuple):
    """The searches for all secret values known at one time."""

    literals: Literals
    joined: Literals  # the literals without quotes, backslashes and line ends
    short: Literals  # the literals that are too short for `joined`
    recurring: RecurringValues

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to search for."""
        return not self.literals and not self.recurring


class KnownSecrets:
    """The values of secrets that all threads have found."""

    def __init__(self) -> None:
        self.values: dict[bytes, str] = {}  # value -> name
        self.labelled: dict[bytes, str] = {}  # the same, for those that are masked only where they stand as values
        self.common: set[bytes] = set()  # names of this bundle's nodes and resources, in lower case
        self._unencoded: set[bytes] = set()  # the values beyond the limit
        self._limit = MAX_VALUES
        self.lock = threading.Lock()
        self._lookups: dict[tuple[int, int], Lookup] = {}  # by the numbers of values and names, which only grow

    @property
    def count(self) -> int:
        """How many values are known."""
        return len(self.values) + len(self.labelled)

    @property
    def has_been_full(self) -> bool:
        """Whether the encoded forms of any value are ignored."""
        return bool(self._unencoded)

    def make_room(self) -> None:
        """Search for the encoded forms of as many further values as at the beginning."""
        self._limit = len(self.values) + MAX_VALUES

    def learn(self, value: bytes, name: str) -> None:
        """Remember a value, also unescaped and unquoted."""
        for decoded in decodings(value.strip()):
            if len(decoded) >= MIN_SECRET_LENGTH and decoded not in self.values:
                with self.lock:
                    if len(self.values) >= self._limit:
                        self._unencoded.add(decoded)
                    self.values[decoded] = name

    def learn_labelled(self, value: bytes, name: str, *, is_certain: bool = True) -> None:
        """Remember a value that has stood under its label, however short.  If in doubt, it may be a word of a sentence."""
        if is_certain:
            self.learn(value, name)
        value = value.strip() if is_certain else value.rstrip(PUNCTUATION)
        is_found_anywhere = value in self.values and self.needs_word_boundaries(value) is not None
        if not is_found_anywhere and SHORT_VALUE.fullmatch(value):
            with self.lock:
                self.labelled.setdefault(value, name)

    def learn_common(self, text: bytes) -> None:
        """Remember the names of nodes, resources and agents in a CIB: such a word is not masked elsewhere."""
        with self.lock:
            self.common.update(map(bytes.lower, set(IDENTIFIER.findall(text))))

    def learn_bundle_name(self, name: bytes) -> None:
        """Keep the name of a bundle, which can look like a password among the arguments of its collector."""
        with self.lock:
            self.common.update((name.lower(), ARCHIVE_SUFFIX.sub(b"", name.lower())))

    def lookup(self) -> Lookup:
        """Return the searches for the currently known values."""
        with self.lock:
            sizes = self.count, len(self.common)
            if sizes not in self._lookups:
                self._lookups = {sizes: self._build_lookup()}
            return self._lookups[sizes]

    def _build_lookup(self) -> Lookup:
        literals: dict[bytes, Literal] = {}
        for value, name in self.values.items():
            for literal in self._literals_for(value, name):
                literals.setdefault(literal.text, literal)
        joined: dict[bytes, Literal] = {}
        short: list[Literal] = []
        for literal in literals.values():
            text = literal.text.translate(None, INSERTED_CHARACTERS)
            if len(text) < MIN_JOINED_LENGTH:
                short.append(literal)
            else:
                joined.setdefault(text, literal._replace(text=text))
        labelled = {value: name for value, name in self.labelled.items() if value.lower() not in self.common}
        return Lookup(
            Literals(literals.values()), Literals(joined.values()), Literals(short), RecurringValues(labelled)
        )

    def _literals_for(self, value: bytes, name: str) -> Iterable[Literal]:
        bounded = self.needs_word_boundaries(value)
        if bounded is None:
            return
        if value in self._unencoded:
            yield Literal(value, name, bounded, base64=False)
            return
        is_key_line = name == PRIVATE_KEY and len(value) >= MIN_KEY_LINE_BYTES
        if is_key_line or len(value) > MAX_ESCAPED_LENGTH:
            forms = {value, value.hex().encode(), *(quote_from_bytes(value, safe).encode() for safe in ("", "/"))}
            if not is_key_line:
                forms.add(base64.b64encode(value).rstrip(b"="))
            yield from (Literal(text, name, bounded=False, base64=True) for text in base64_of(value) if is_key_line)
            yield from (Literal(text, name, bounded=False, base64=False) for text in forms)
            return
        yield from (Literal(text, name, bounded and text == value, base64=False) for text in encoded_forms(value))
        yield from (Literal(text, name, bounded=False, base64=True) for text in base64_of(value))

    def needs_word_boundaries(self, value: bytes) -> bool | None:
        """Return whether a value needs boundaries around it; None: it is not masked elsewhere at all."""
        lower = value.lower()
        if len(value) < MIN_SECRET_LENGTH or is_common(value) or lower in self.common or not ALPHANUMERIC.search(value):
            return None
        if value.isdigit():
            return True if len(value) >= MIN_DIGITS else None
        return value.isalpha() or len(value) < UNBOUNDED_LENGTH


def find_known(text: bytes, lookup: Lookup) -> list[Secret]:
    """Find the known values in `text`, whose labelled secrets are already masked."""
    return [*_find_anywhere(text, lookup), *lookup.recurring.secrets_in(text)]


def _find_anywhere(text: bytes, lookup: Lookup) -> list[Secret]:
    """Find the values that are masked in any place.  A quick search comes first, since most texts contain none."""
    matched_literals = {literal for literal, _, _ in lookup.joined.hits(text.translate(None, INSERTED_CHARACTERS))}
    if not matched_literals:
        return _secrets_from_hits(text, lookup.short.hits(text))
    secrets = _secrets_from_hits(text, lookup.literals.hits(text))
    rest = apply_masks(text, secrets, Counter(), binary=True)
    return secrets + _secrets_from_hits(rest, _find_split_values(rest, matched_literals))


def _find_split_values(text: bytes, literals: Iterable[Literal]) -> Iterator[tuple[Literal, int, int]]:
    """Yield the places of values in `text` that are split by quotes, backslashes or line ends."""
    between = b"[" + re.escape(INSERTED_CHARACTERS) + b"]{0,8}"
    for literal in literals:
        letters = (re.escape(bytes([letter])) for letter in literal.text)
        yield from ((literal, *match.span()) for match in re.finditer(between.join(letters), text))


def _secrets_from_hits(text: bytes, hits: Iterable[tuple[Literal, int, int]]) -> list[Secret]:
    return [secret for hit in hits if (secret := _secret_from_hit(text, *hit))]


def _secret_from_hit(text: bytes, literal: Literal, begin: int, end: int) -> Secret | None:
    if literal.bounded and (_is_word_character(text[begin - 1 : begin]) or _is_word_character(text[end : end + 1])):
        return None
    if is_known_name(literal.text) and _is_in_name(text, begin, end):
        return None
    if literal.base64:  # the characters next to it contain some of its bits
        begin -= bool(BASE64.match(text[max(0, begin - 1) : begin]))
        tail = BASE64_TAIL.match(text, end)
        if tail:
            end = tail.end()
    return Secret(begin, end, literal.name, masks_everywhere=False, context_begin=begin)


def _is_in_name(text: bytes, begin: int, end: int) -> bool:
    """Return whether a word is the name of a setting, an attribute or an element, or a part of one."""
    before = text[max(0, begin - MAX_NAME_BYTES) : begin].rstrip(NAME_BYTES)
    return any(before_name.search(before) and after.match(text, end) for before_name, after in NAME_CONTEXTS)


def _is_word_character(neighbour: bytes) -> bool:
    return neighbour.isalnum() or neighbour == b"_"
