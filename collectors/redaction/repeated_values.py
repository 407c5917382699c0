"""Remembers the values of secrets, and finds them in other files, in any spelling.

A short value, or a word that is in every bundle, is masked only next to its name: a log without each "admin" would be
hard to read, and no safer.
"""

import base64
import re
import threading
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple
from urllib.parse import quote_from_bytes

from collectors.redaction.common_words import is_common
from collectors.redaction.detect import Secret
from collectors.redaction.encodings import base64_of, meanings, spellings
from ha_report.files.safe_regex import when_used
from ha_report.literal_search import Match, literal_finder

SHORT = 5  # bytes; shorter values appear everywhere by chance
SURE = 8  # bytes of a value that is no word, from which on it needs no boundary around it
SURE_NUMBER = 8  # digits: fewer may be a process, a line, a moment
MOST_VALUES = 3000  # a bundle that has more of them is crafted to eat memory
AT_ONCE, GROUPS = 64, 10  # literals that are searched together; up to so many groups are faster than one search for all
LONG = 200  # bytes: a longer value is a key or a certificate, which is hardly ever escaped

MEANS = when_used(rb"[0-9A-Za-z\x80-\xff]")  # a value of punctuation alone appears in too many places
BASE64 = when_used(rb"[A-Za-z0-9+/_-]")
BEHIND = re.compile(rb"[A-Za-z0-9+/_-]?={0,2}")
BETWEEN = b"\"'\\\r\n"  # what shells, JSON and lines of base64 put inside a value
JOINED_AT_LEAST = 8
IDENTIFIER = when_used(
    rb"""\b(?:uname|id|type|provider|class|node|host|rsc|name|operation|standby|description)=["']([^"'<>]{1,64})["']"""
)
KEY, KEY_LINE = "private key", 60  # its lines are known one by one


class Literal(NamedTuple):
    """One spelling of a known value."""

    text: bytes
    name: str  # of the secret
    bounded: bool  # whether it counts only without a letter or digit next to it
    base64: bool


Finders = list[tuple[int, Callable[[bytes], Iterable[Match]]]]  # each with the place of its first literal


@dataclass(frozen=True)
class Lookup:
    """Finds all values that are known at one moment."""

    version: int
    literals: list[Literal]
    finders: Finders
    joined: list[Literal]  # without quotes and line ends between their letters
    joined_finders: Finders
    short: list[Literal]  # those that would be too short then
    short_finders: Finders


@dataclass
class KnownSecrets:
    """The values of secrets that all threads have found."""

    values: dict[bytes, str] = field(default_factory=dict)  # value -> name
    common: set[bytes] = field(default_factory=set)  # names of this bundle's nodes and resources, in lower case
    lock: threading.Lock = field(default_factory=threading.Lock)
    _lookup: Lookup | None = None

    def learn(self, value: bytes, name: str) -> None:
        """Remember a value, also unescaped and unquoted."""
        for meant in meanings(value.strip()):
            if len(meant) >= SHORT and len(self.values) < MOST_VALUES and meant not in self.values:
                with self.lock:
                    self.values[meant] = name

    def learn_common(self, text: bytes) -> None:
        """Remember the names of nodes, resources and agents in a CIB: such a word is not masked elsewhere."""
        with self.lock:
            self.common.update(found[1].lower() for found in IDENTIFIER.finditer(text))

    @property
    def version(self) -> int:
        """A number that changes with what is known."""
        return len(self.values) + (len(self.common) << 20)

    def lookup(self) -> Lookup:
        """Return what finds the values that are known now."""
        with self.lock:
            if self._lookup is None or self._lookup.version != self.version:
                self._lookup = self._built()
            return self._lookup

    def _built(self) -> Lookup:
        literals: dict[bytes, Literal] = {}
        for value, name in self.values.items():
            for literal in self._spelled(value, name):
                literals.setdefault(literal.text, literal)
        joined: dict[bytes, Literal] = {}
        short: list[Literal] = []
        for literal in literals.values():
            text = literal.text.translate(None, BETWEEN)
            if len(text) < JOINED_AT_LEAST:
                short.append(literal)
            else:
                joined.setdefault(text, literal._replace(text=text))
        sets = (list(literals.values()), list(joined.values()), short)
        return Lookup(self.version, *(part for group in sets for part in (group, _finders(group))))  # type: ignore[arg-type]

    def _spelled(self, value: bytes, name: str) -> Iterable[Literal]:
        bounded = self.bounded(value)
        if bounded is None:
            return
        line = name == KEY and len(value) >= KEY_LINE
        if line or len(value) > LONG:
            forms = {value, value.hex().encode(), *(quote_from_bytes(value, safe).encode() for safe in ("", "/"))}
            forms |= set() if line else {base64.b64encode(value).rstrip(b"=")}
            yield from (Literal(text, name, bounded=False, base64=True) for text in base64_of(value) if line)
            yield from (Literal(text, name, bounded=False, base64=False) for text in forms)
            return
        yield from (Literal(text, name, bounded and text == value, base64=False) for text in spellings(value))
        yield from (Literal(text, name, bounded=False, base64=True) for text in base64_of(value))

    def bounded(self, value: bytes) -> bool | None:
        """Return whether a value needs boundaries around it; None: it is not masked elsewhere at all."""
        lower = value.lower()
        if len(value) < SHORT or is_common(value) or lower in self.common or not MEANS.search(value):
            return None
        if value.isdigit():
            return True if len(value) >= SURE_NUMBER else None
        return value.isalpha() or len(value) < SURE


def _finders(literals: list[Literal]) -> Finders:
    texts = [literal.text for literal in literals]
    if len(texts) <= AT_ONCE * GROUPS:
        return [(start, literal_finder(texts[start : start + AT_ONCE])) for start in range(0, len(texts), AT_ONCE)]
    return [(0, literal_finder(texts))]


def find_known(text: bytes, lookup: Lookup) -> list[Secret]:
    """Return the places of known values in `text`, in which named secrets are already masked.

    First it is looked whether there is any at all, as in most texts there is none.
    """
    loose = text.translate(None, BETWEEN)
    hit = {lookup.joined[start + number] for start, find in lookup.joined_finders for number, _, _ in find(loose)}
    if not hit:
        return _plain(text, lookup.short, lookup.short_finders)
    found = _plain(text, lookup.literals, lookup.finders)
    return found + _joined(blanked(text, found), hit)


def _plain(text: bytes, literals: list[Literal], finders: Finders) -> list[Secret]:
    return [
        secret
        for start, find in finders
        for number, begin, end in find(text)
        if (secret := _secret(text, literals[start + number], begin, end))
    ]


def _joined(text: bytes, hit: Iterable[Literal]) -> list[Secret]:
    """Return the places of values in `text` that are split by quotes, backslashes or line ends."""
    found = []
    between = b"[" + re.escape(BETWEEN) + b"]{0,8}"
    for literal in hit:
        letters = (re.escape(literal.text[place : place + 1]) for place in range(len(literal.text)))
        spans = (match.span() for match in re.finditer(between.join(letters), text))
        found += [secret for span in spans if (secret := _secret(text, literal, *span))]
    return found


def _secret(text: bytes, literal: Literal, begin: int, end: int) -> Secret | None:
    if literal.bounded and (_is_word(text[begin - 1 : begin]) or _is_word(text[end : end + 1])):
        return None
    if literal.base64:  # the characters next to it contain some of its bits
        begin -= bool(BASE64.match(text[max(0, begin - 1) : begin]))
        behind = BEHIND.match(text, end)
        end = behind.end() if behind else end
    return Secret(begin, end, literal.name, elsewhere=False, starts=begin)


def _is_word(neighbour: bytes) -> bool:
    return neighbour.isalnum() or neighbour == b"_"


def blanked(text: bytes, secrets: Iterable[Secret]) -> bytes:
    """Return `text` with each secret replaced by as many asterisks."""
    pieces, done = [], 0
    for secret in sorted(secrets):
        if secret.end > done:
            begin = max(done, secret.begin)
            pieces += [text[done:begin], b"*" * (secret.end - begin)]
            done = secret.end
    return b"".join((*pieces, text[done:])) if pieces else text
