"""Finds all that is not known to be the software's own in a text.

Most lines of a log differ only in their digits.  So each line is examined once with zeros for its digits, and only the
tokens whose digits matter are looked at again.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from enum import IntEnum, auto
from functools import lru_cache
from typing import NamedTuple

from collectors.redaction.vocabulary import numbers
from collectors.redaction.vocabulary.compounds import Compounds
from collectors.redaction.vocabulary.labelled_names import LabelledNames
from collectors.redaction.vocabulary.terms import is_term
from collectors.redaction.vocabulary.tokens import Token, neighbours, tokens_in
from collectors.redaction.vocabulary.words import Vocabulary
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import STAND_IN

_AS_ZEROS = bytes.maketrans(b"123456789", b"0" * 9)
_ESCAPE_WITH_DIGITS = lazy_compile(rb"\\u|&#|#0[0-3]|#(?<!\d#)\d{3}")  # its value says whether it is a letter
_LIKE_ESCAPE = lazy_compile(rb"\\u|&#|#000")  # the same, with zeros
# Such as the ID of a mail in its queue.  It is found whatever its letters are, and `parts_of` then looks at them.
_HEXADECIMAL_ID = lazy_compile(rb" (?=[A-Fa-f]*0)(?=0*[A-Fa-f])(?:[0A-F]{8,64}|[0a-f]{8,64})(?=:?(?: |\Z))")
_CACHED_LINES, _CACHED_BYTES = 1 << 16, 1000
_MIN_PERSONAL_DIGITS = 4
_HEXADECIMAL = lazy_compile(r"(?:0x)?(?:[0-9a-f]{7,}|[0-9A-F]{7,})")
# Positions in a log, pointers, and what stands in for a digest or a MAC address.
_POSITION_OR_DIGEST = lazy_compile(r"(?:0x)?(?:0{6}.*|[fF]{8}.*)|0x(?:5[56]|7f)[0-9a-f]{10}|02[0-9a-f]{10}")
_PART_OF_ADDRESS = lazy_compile(r"[0-9a-f]{2,4}|[0-9A-F]{2,4}")
# An IPv6 or MAC address, or the two numbers of a device.  In rsc:db01 and db01:5432, db01 is a name.
_ADDRESS = lazy_compile(
    r"(?i)(?<![^\W_])(?:(?:[0-9a-f]{0,4}:){2,16}[0-9a-f]{0,4}|[0-9a-f]{2}:[0-9a-f]{2}|\d{4}:[0-9a-f]{4})(?![^\W_])"
)
_AFTER_NUMBER_AND_DOT = lazy_compile(r"(?<=\d\.)")
_OPTION = lazy_compile(r"(?<=\s-)[A-Za-z]{2,3}(?![\w-])")
_ISO_DURATION = lazy_compile(r"P(?=.*\d)(?:\d{1,5}[YMWDHS]){0,4}(?:T(?:\d{1,5}[HMS]){1,3})?")
_LABEL_OF_DURATION = lazy_compile(
    r"(?:interval|timeout|delay|delay[_-](?:base|max)|dampen|lifetime)(?:\" value)?(?:=|: )[\"']?\Z"
)
_PSEUDONYM = lazy_compile(r"(?i)(?:host|user|domain|cluster|org|account|(?<!pass)word)\d+")
# The software has some of these as variables and examples.
_LIKE_HOST_OR_PASSWORD = lazy_compile(
    r"(?i)(?:admin|agent|data|engine|fake|foobar|instance|key|magic|master|pass|power|redis|server|service|simple|standby|super"
    r"|system|test)\d+"
)
_DESCRIPTION = lazy_compile(r"description\d{1,4}")
_LIKE_STAND_IN = lazy_compile(STAND_IN)
_REST_OF_SEGMENT = lazy_compile(r"[\w.+-]{0,255}?(?:(?P<folder>/)|(?P<suffix>\.[a-z]{2,7})?(?![\w.+-]))")
# Pacemaker logs the names of its functions, which differ from version to version.
_FUNCTION = lazy_compile(
    r"(?:pacemaker[\w-]{0,20} {0,20}\[\d+\] \(|\b(?:crmd|pengine|cib|lrmd|attrd|stonith-ng|pacemakerd)(?:\[\d+\])?: +(?:\[\d+\]: )?\w+: +)"
    r"([a-z]+(?:_+[a-z]+)+)[):@]"
)
_AFTER_SLASH = lazy_compile(r"/[\w.+-]*\Z")


class Kind(IntEnum):
    """What a token is.  For a word that is found as several kinds, the first counts."""

    RESOURCE = auto()
    DIRECTORY = auto()
    FILE = auto()
    NAME = auto()  # by its label
    WORD = auto()
    PERSONAL_NUMBER = auto()  # by its label, or as it is written in groups
    MEASURE = auto()  # a long number that its label or column explains
    NUMBER = auto()
    IN_PHRASE = auto()  # a word that stays, unless the bundle has it as a name elsewhere
    LIKE_STAND_IN = auto()  # it stays, so no stand-in may equal it


class Find(NamedTuple):
    """A token of a line that may need a stand-in."""

    begin: int
    end: int
    kind: Kind

    @property
    def is_plain_measure(self) -> bool:
        """Whether this is a measure, whatever its digits are."""
        return self.kind is Kind.MEASURE and self.end - self.begin < numbers.MIN_CARD_DIGITS


class WordFinder:
    """Searches texts for the words that the vocabulary lacks."""

    def __init__(
        self,
        vocabulary: Vocabulary,
        pseudonyms: frozenset[str],
        logins: frozenset[str],
        names: frozenset[str],
        resources: Collection[str],
        compounds: Compounds,
    ) -> None:
        """Take the bundle's `pseudonyms` and `names` in lower case, its `logins` that are free words, and its `resources`."""
        self._vocabulary, self._pseudonyms, self._logins, self._names = vocabulary, pseudonyms, logins, names
        self._resources, self._places_in_ids = resources, _places_in_ids(resources, vocabulary)
        self._compounds = compounds
        self._cached_finds = lru_cache(_CACHED_LINES)(self._finds_in_shape)
        self._unknown_parts = lru_cache(_CACHED_LINES)(self._unknown_parts_of)
        self._is_known = lru_cache(_CACHED_LINES)(self._is_known_word)

    def with_names(self, words: Iterable[str]) -> WordFinder:
        """Return a finder that also finds the free ones of `words` everywhere, unless ha-report looks for them."""
        names = {word.lower() for word in words if word in self._vocabulary.free} - self._vocabulary.own - self._names
        if not names:
            return self
        names |= self._names  # the compounds must remain those that have got stand-ins
        return WordFinder(
            self._vocabulary, self._pseudonyms, self._logins, frozenset(names), self._resources, self._compounds
        )

    def alike_lines(self, text: bytes) -> Iterator[tuple[list[int], list[Find]]]:
        """Yield the indexes of the lines of `text` that differ only in digits, with what may be unknown in them."""
        indexes_by_shape = defaultdict(list)
        for index, shape in enumerate(text.translate(_AS_ZEROS).split(b"\n")):
            indexes_by_shape[shape].append(index)
        if with_escapes := [shape for shape in indexes_by_shape if _LIKE_ESCAPE.search(shape)]:
            lines = text.split(b"\n")
            for shape, indexes in [(shape, indexes_by_shape.pop(shape)) for shape in with_escapes]:
                for index in indexes:
                    indexes_by_shape[lines[index] if _ESCAPE_WITH_DIGITS.search(lines[index]) else shape].append(index)
        for shape, indexes in indexes_by_shape.items():
            finds_in = self._cached_finds if len(shape) <= _CACHED_BYTES else self._finds_in_shape
            if finds := finds_in(_HEXADECIMAL_ID.sub(_plain_id, shape)):
                yield indexes, finds

    def _finds_in_shape(self, shape: bytes) -> list[Find]:
        line = shape.decode("utf-8", "surrogateescape")
        tokens = tokens_in(line)
        spans = [*self._compounds.unknown_in(line, tokens)]
        if spans and (function := _FUNCTION.search(line)):
            spans = [span for span in spans if span[0] not in range(*function.span(1))]
        compounds = [Token(begin, end, line[begin:end], is_groups=False) for begin, end in spans]
        in_compounds = {*range(compound.begin, compound.end) for compound in compounds}
        finds = [Find(compound.begin, compound.end, _kind_by_place(line, compound)) for compound in compounds]
        return sorted([*finds, *self._finds_of_words(line, tokens, in_compounds)])

    def _finds_of_words(self, line: str, tokens: list[Token], in_compounds: set[int]) -> list[Find]:
        finds, names = [], LabelledNames(line, self._vocabulary.own)
        for index, token in enumerate(tokens):
            begin, end, word, is_groups = token
            if begin in in_compounds:
                continue
            if is_groups:
                finds.append(Find(begin, end, Kind.PERSONAL_NUMBER))
            elif word.isascii() and word.isdigit():
                if len(word) >= _MIN_PERSONAL_DIGITS and (kind := _kind_of_number(line, token)):
                    finds.append(Find(begin, end, kind))
            elif names.has(word, begin):
                finds.append(Find(begin, end, min(Kind.NAME, _kind_by_place(line, token))))
            elif not self._is_known(word) and not _is_known_by_place(line, token):
                finds.append(self._find_of_word(line, tokens, index))
        return finds

    def _is_known_word(self, word: str) -> bool:
        """Return whether `word` stays anywhere, whatever its digits are."""
        if word in self._logins or word.lower() in self._names or _LIKE_STAND_IN.fullmatch(word):
            return False
        is_free = word in self._vocabulary.free and "0" not in word
        return is_free or is_term(word, self._vocabulary) or _DESCRIPTION.fullmatch(word) is not None

    def _find_of_word(self, line: str, tokens: list[Token], index: int) -> Find:
        begin, end, word, _ = tokens[index]
        before, after = neighbours(line, tokens, index)
        if self._vocabulary.is_in_phrase(before, word, after) and not self._is_name(line, tokens[index]):
            return Find(begin, end, Kind.IN_PHRASE)
        return Find(begin, end, _kind_by_place(line, tokens[index]))

    def _is_name(self, line: str, token: Token) -> bool:
        """Return whether `token` is a name anywhere, or at this place in `line`, as the id of a resource or a part of one."""
        places = self._places_in_ids.get(token.text, ())
        return token.text.lower() in self._names or any(
            line.startswith(resource, token.begin - offset) for resource, offset in places if offset <= token.begin
        )

    def parts_of(self, text: str, kind: Kind) -> list[Find]:
        """Return what remains of a find of `kind`, a word or a measure, whose `text` has its real digits.

        The offsets are those in `text`.
        """
        whole = Find(0, len(text), kind)
        if kind is Kind.MEASURE:
            return [whole._replace(kind=Kind.PERSONAL_NUMBER) if numbers.is_card(text) else whole]
        if kind is Kind.IN_PHRASE or text.isalpha():
            return [whole]
        return [Find(begin, end, other or kind) for begin, end, other in self._unknown_parts(text)]

    def _unknown_parts_of(self, word: str) -> list[tuple[int, int, Kind | None]]:
        """Return the spans of a `word` with digits that need stand-ins; a pseudonym inside it stays."""
        is_free = word in self._vocabulary.free and not _LIKE_HOST_OR_PASSWORD.fullmatch(word)
        is_known = is_free or is_term(word, self._vocabulary) or word.lower() in self._pseudonyms
        if is_known and _LIKE_STAND_IN.fullmatch(word):
            return [(0, len(word), Kind.LIKE_STAND_IN)]
        if is_known or (_HEXADECIMAL.fullmatch(word) and _POSITION_OR_DIGEST.fullmatch(word)):
            return []
        for pseudonym in _PSEUDONYM.finditer(word):
            if pseudonym[0].lower() in self._pseudonyms:
                rests = (0, word[: pseudonym.start()]), (pseudonym.end(), word[pseudonym.end() :])
                parts = ((offset, part) for offset, rest in rests if rest for part in self._unknown_parts(rest))
                return [(offset + begin, offset + end, kind) for offset, (begin, end, kind) in parts]
        return [(0, len(word), None)]


def _plain_id(match: re.Match[bytes]) -> bytes:
    """Return one word for all IDs of the same length and case that begin with a digit, and one for the others."""
    word = (b" 0c0c" if match[0].startswith(b" 0") else b" c0c0").ljust(len(match[0]), b"0")
    return word.upper() if match[0].isupper() else word


def _places_in_ids(resources: Iterable[str], vocabulary: Vocabulary) -> dict[str, list[tuple[str, int]]]:
    """Return where the ids of `resources` have words that ha-report looks for: each id, with zeros, and the offset.

    Such a word stays in phrases.  But "vip_partner cannot run" has no phrase, or the resource would get two names.
    For the same reason, a word that is a whole id stays nowhere.
    """
    places = defaultdict(list)
    for resource in {name.translate(_AS_ZEROS) for name in resources}:
        line = f"/{resource}"  # an id does not begin a sentence
        tokens = tokens_in(line)
        for index, (begin, _, word, _) in enumerate(tokens):
            if word.lower() in vocabulary.own:
                before, after = neighbours(line, tokens, index)
                if not vocabulary.is_in_phrase(before, word, after):
                    places[word].append((resource, begin - 1))
    return places


def _kind_of_number(line: str, token: Token) -> Kind | None:
    if numbers.has_personal_label(line, token.begin):
        return Kind.PERSONAL_NUMBER
    if len(token.text) < numbers.MIN_DIGITS:
        return None
    return Kind.MEASURE if numbers.is_measure(line, token.begin, token.end) else Kind.NUMBER


def _is_known_by_place(line: str, token: Token) -> bool:
    """Return whether `token` is a command's options, a build, a duration, or a part of an address with its pseudonym."""
    if _PART_OF_ADDRESS.fullmatch(token.text) and _is_in_address(line, token):
        return True
    if _HEXADECIMAL.fullmatch(token.text) and line.endswith(("Build: ", "build ", "| build="), 0, token.begin):
        return True
    if _ISO_DURATION.fullmatch(token.text):  # without its label, P1D may be a system of SAP
        return _LABEL_OF_DURATION.search(line, max(0, token.begin - 64), token.begin) is not None
    return _OPTION.match(line, token.begin) is not None


def _is_in_address(line: str, token: Token) -> bool:
    if _AFTER_NUMBER_AND_DOT.match(line, token.begin):
        return True
    nearby = _ADDRESS.finditer(line, max(0, token.begin - 64), token.end + 64)
    return any(address.start() <= token.begin < address.end() for address in nearby)


def _kind_by_place(line: str, token: Token) -> Kind:
    rest = _REST_OF_SEGMENT.match(line, token.end)
    is_after_slash = _AFTER_SLASH.search(line[max(0, token.begin - 64) : token.begin])
    if rest and is_after_slash and not rest["suffix"]:
        return Kind.DIRECTORY if rest["folder"] else Kind.FILE
    return Kind.FILE if rest and rest["suffix"] else Kind.WORD
