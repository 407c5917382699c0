"""Gives each unknown word one stand-in, which keeps its kind, its case and, for a number, its shape."""

import html
import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from itertools import count, filterfalse
from urllib.parse import unquote

from collectors.redaction.vocabulary.numbers import is_blank, is_impersonal
from collectors.redaction.vocabulary.tokens import words_and_compounds_in, words_in
from collectors.redaction.vocabulary.unknown_words import Kind, WordFinder
from ha_report.common.safe_regex import lazy_compile

_STEMS = {Kind.RESOURCE: "rsc", Kind.DIRECTORY: "dir", Kind.FILE: "file"}
_NAMES = (Kind.RESOURCE, Kind.DIRECTORY, Kind.FILE, Kind.NAME)  # these are replaced even inside the software's phrases
_DIGITS = lazy_compile(r"(?:0x)?(?=.*\d)[0-9A-Fa-f]{7,}|[0-9 .,()+-]+|[0-9A-Fa-f]+(?:[:-][0-9A-Fa-f]+){2,}")
_DIGIT = lazy_compile(r"(?!\A0x)[0-9A-Fa-f]")
_SYSTEM_ID = lazy_compile(r"[A-Z][A-Z0-9]{2}")  # of SAP, whose agents insist on this form
_NAME_OF_SERVICE = lazy_compile(r"[A-Za-z]{3,}")
_PROGRAM = lazy_compile(r"(.+?)(d|ctl|adm|admin)")  # the diagnosis takes shopd and shopctl for programs of shop
_DRBD_UUID = lazy_compile(r"[0-9A-F]{16}")


@dataclass
class FoundWords:
    """The finds of some texts."""

    kinds: dict[str, Kind] = field(default_factory=dict)  # of the words, in the order in which they came
    numbers: set[str] = field(default_factory=set)
    personal_numbers: set[str] = field(default_factory=set)
    measures: set[str] = field(default_factory=set)
    like_stand_ins: set[str] = field(default_factory=set)

    def add(self, word: str, kind: Kind) -> None:
        """Note that `word` was found as `kind`."""
        if kind is Kind.MEASURE:
            self.measures.add(word)
        elif kind is Kind.PERSONAL_NUMBER:
            self.personal_numbers.add(word)
        elif kind is Kind.LIKE_STAND_IN:
            self.like_stand_ins.add(word.lower())
        elif kind is not Kind.IN_PHRASE:
            self.kinds[word] = min(kind, self.kinds.get(word, kind))

    def update(self, other: FoundWords) -> None:
        """Add the finds of `other`."""
        for word, kind in other.kinds.items():
            self.add(word, kind)
        self.numbers |= other.numbers
        self.personal_numbers |= other.personal_numbers
        self.measures |= other.measures
        self.like_stand_ins |= other.like_stand_ins


def words_found_in(finder: WordFinder, text: bytes) -> FoundWords:
    """Return what `finder` finds in `text`."""
    found, lines = FoundWords(), _lines_of(text)
    for indexes, finds in finder.alike_lines(text):
        for find in finds:
            words = dict.fromkeys([lines[index][find.begin : find.end] for index in indexes])
            if find.is_plain_measure:
                found.measures.update(words)
            elif find.kind is Kind.NUMBER:
                found.numbers.update(words)
            elif find.kind is Kind.PERSONAL_NUMBER:
                found.personal_numbers.update(filterfalse(is_blank, words))
            else:
                for word in words:
                    for begin, end, kind in finder.parts_of(word, find.kind):
                        found.add(word[begin:end], kind)
    return found


def _lines_of(text: bytes) -> list[str]:
    return text.decode("utf-8", "surrogateescape").split("\n")


@dataclass(frozen=True)
class StandIns:
    """The stand-ins of one bundle."""

    finder: WordFinder
    by_word: dict[str, str]
    _names: frozenset[str]
    _explained: frozenset[str]  # numbers that stay, except after a personal label

    def applied_to(self, text: bytes) -> bytes:
        """Return `text` with its stand-ins."""
        lines = _lines_of(text)
        for indexes, finds in self.finder.alike_lines(text):
            for begin, end, kind in (find for find in reversed(finds) if not find.is_plain_measure):
                words = [lines[index][begin:end] for index in indexes]
                published = self._published_forms(set(words), kind)
                for index, word in zip(indexes, words, strict=True):
                    if word in published:
                        lines[index] = lines[index][:begin] + published[word] + lines[index][end:]
        return "\n".join(lines).encode("utf-8", "surrogateescape")

    def _published_forms(self, words: set[str], kind: Kind) -> dict[str, str]:
        """Return the new form of each of the `words` of `kind` that changes."""
        if kind is Kind.PERSONAL_NUMBER:
            return {word: self.by_word[word] for word in words if word in self.by_word}
        if kind is Kind.NUMBER:
            return {word: self.by_word[word] for word in words - self._explained if word in self.by_word}
        return {word: new for word in words if (new := self._published(word, kind)) != word}

    def _published(self, text: str, kind: Kind) -> str:
        for begin, end, kind_of_part in reversed(self.finder.parts_of(text, kind)):
            word = text[begin:end]
            if word in self.by_word and self._is_replaced(word, kind_of_part):
                text = text[:begin] + self.by_word[word] + text[end:]
        return text

    def _is_replaced(self, word: str, kind: Kind) -> bool:
        if kind is Kind.IN_PHRASE:
            return word in self._names
        return kind is Kind.PERSONAL_NUMBER or word not in self._explained

    def without(self, words: Collection[str]) -> StandIns:
        """Return the same stand-ins, except those of `words`, which are in lower case."""
        by_word = {word: stand_in for word, stand_in in self.by_word.items() if plain_form(word) not in words}
        return StandIns(self.finder, by_word, self._names, self._explained)


@dataclass(frozen=True)
class Likenesses:
    """The words whose stand-ins must resemble other words, as the diagnosis goes by that likeness."""

    misspellings: Mapping[str, str] = field(default_factory=dict)  # each with another one of the same word
    resources: Mapping[str, str] = field(default_factory=dict)  # their real names, and the same with pseudonyms

    def stand_in_for(self, word: str, numbered: Mapping[str, str], pseudonyms: Collection[str]) -> str:
        """Return the stand-in of `word`, by default the `numbered` one.  portald is user1d if portal is user1."""
        resource = self.resources.get(word.removesuffix("d")) if word.endswith("d") else None
        if resource is not None and (resource in numbered or resource in pseudonyms):
            return numbered.get(resource, resource) + "d"
        return self.misspellings.get(word, numbered[word])

    def staying_daemons(self, numbered: Mapping[str, str]) -> set[str]:
        """Return the daemons that are called after resources without a stand-in, as portald is after svc_portal."""
        staying = (name for name in self.resources.values() if numbered.keys().isdisjoint(words_and_compounds_in(name)))
        return {word + "d" for name in staying for word in words_in(name) if _NAME_OF_SERVICE.fullmatch(word)}


def stand_ins_for(
    finder: WordFinder, found: FoundWords, taken: Collection[str], own: Collection[str], likenesses: Likenesses
) -> StandIns:
    """Return stand-ins with the `likenesses` for all that `finder` has `found`.  None is one of the `taken`.

    A number stays if any line explains it, as a process has one ID in all lines.  The phrases of `own` words stay.
    """
    digits = {word for word, kind in found.kinds.items() if kind is not Kind.RESOURCE and _DIGITS.fullmatch(word)}
    words = {word: kind for word, kind in found.kinds.items() if word not in digits}
    numbered = _of_words(words, {*taken, *found.like_stand_ins})
    unexplained = set(filterfalse(is_impersonal, found.numbers - found.measures))
    numbered |= _of_numbers(digits | found.personal_numbers | unexplained, found.measures)
    daemons = likenesses.staying_daemons(numbered)
    by_word = {word: likenesses.stand_in_for(word, numbered, taken) for word in numbered if word not in daemons}
    explained = found.personal_numbers & (found.measures | (found.numbers - unexplained))
    names = [word for word, kind in words.items() if kind in _NAMES and word.lower() not in own]
    return StandIns(finder.with_names(names), by_word, frozenset(names), frozenset(explained))


def plain_form(word: str) -> str:
    """Return `word` in lower case, and without the escapes of XML and URLs."""
    return unquote(html.unescape(word)).lower()


def _of_words(kinds: dict[str, Kind], taken: set[str]) -> dict[str, str]:
    """Return a stand-in for each of the words in `kinds`.  Shop and shop get Rsc1 and rsc1, and so remain two names."""
    spellings: dict[str, list[str]] = defaultdict(list)
    for word in kinds:
        spellings[plain_form(word)].append(word)
    series: dict[str, Iterator[str]] = {}
    by_word: dict[str, str] = {}
    of_resources: dict[str, str] = {}  # they come first
    for plain, words in sorted(spellings.items(), key=lambda item: Kind.RESOURCE not in map(kinds.get, item[1])):
        kind = min(kinds[word] for word in words)
        form = _form_of(words, kind)
        unused = series.setdefault(form, (name for name in map(form.format, count(1)) if name not in taken))
        program = _PROGRAM.fullmatch(plain)
        stand_in = of_resources[program[1]] + program[2] if program and program[1] in of_resources else next(unused)
        if kind is Kind.RESOURCE:
            of_resources[plain] = stand_in
        for word in words:
            in_case = _case_of(unquote(html.unescape(word)))
            by_word[word] = in_case(stand_in) if in_case else stand_in if len(words) == 1 else next(unused)
    return by_word


def _form_of(words: list[str], kind: Kind) -> str:
    if any(map(_SYSTEM_ID.fullmatch, words)):
        return "x{:02}"
    if kind in _STEMS:
        return _STEMS[kind] + "{}"
    return "id{}" if re.search(r"\d", plain_form(words[0])) else "word{}"


def _case_of(word: str) -> Callable[[str], str] | None:
    return next((case for case in (str.lower, str.upper, str.capitalize) if case(word) == word), None)


def _of_numbers(numbers: set[str], taken: set[str]) -> dict[str, str]:
    """Return a stand-in for each of `numbers`, with the same length and separators; equally long ones keep their order."""
    by_word, by_digits, ranks = {}, dict[str, str](), defaultdict[int, Iterator[int]](lambda: count(1))
    for number in sorted(numbers):
        digits = number if number.isdigit() else "".join(_DIGIT.findall(number)).lower()
        # The last bit of a UUID of DRBD tells the role, and is ignored when two are compared.
        kept_end = digits[-1] if not digits.isdigit() and _DRBD_UUID.fullmatch(number) else ""
        digits = digits.removesuffix(kept_end)
        while digits not in by_digits or by_digits[digits] in taken:
            filler = "9" if digits.isdigit() else "e"
            by_digits[digits] = filler + str(next(ranks[len(digits)])).zfill(len(digits) - 1)
        by_word[number] = _in_shape_of(number, by_digits[digits] + kept_end)
    return by_word


def _in_shape_of(number: str, digits: str) -> str:
    """Return `digits` with the case and the separators of `number`."""
    if number.isdigit():
        return digits
    unused = iter(digits.upper() if number.isupper() else digits)
    return _DIGIT.sub(lambda _: next(unused), number) + "".join(unused)
