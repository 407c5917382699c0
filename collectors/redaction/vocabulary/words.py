"""The words of the software, as `tools/vocabulary` has written them into packages.txt and own.txt.

A line with only a word makes that word *free*: it stays anywhere.  A word that could as well be a name, such as Mark or
harvest, is *bound*: its line lists the words that the software puts before it and after it, and it stays only beside
one of those.  A neighbour such as and_ counts only inside an identifier.  Case matters, except in the other neighbours.

compounds.txt and own.txt also have the words that the software joins with signs, with a zero for each number.  A line that
begins with a plus has a pair from any longer text: two words with a dot between them, or "user" and its next word.
"""

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile

PACKAGES, COMPOUNDS, OWN = (Path(__file__).with_name(f"{name}.txt") for name in ("packages", "compounds", "own"))
NUMBER = "0"  # as a neighbour, it stands for any word that begins with a digit
START = "^"  # the neighbour before the first word of a sentence
PAIR = "+"
_DIGITS = lazy_compile(r"\d+")


def as_compound(text: str) -> str:
    """Return the form in which the joined words `text` are listed."""
    return _DIGITS.sub(NUMBER, text)


def as_neighbour(word: str) -> str:
    """Return the form in which `word` is listed as a neighbour."""
    return NUMBER if word[:1].isdigit() else word.lower().rstrip("0123456789")


@dataclass
class Vocabulary:
    """The free words, and the neighbours of the bound ones."""

    free: set[str] = field(default_factory=set)
    own: set[str] = field(default_factory=set)  # what ha-report looks for, in lower case
    _bound_lines: list[str] = field(default_factory=list)  # sorted; taking all apart would cost more than most searches

    def read(self, lines: Sequence[str]) -> None:
        """Add the words of `lines`."""
        self.free.update([line for line in lines if "\t" not in line])
        self._bound_lines += [line for line in lines if "\t" in line]
        self._bound_lines.sort()

    def _lines_with_neighbours(self, word: str) -> list[str]:
        lines = self._bound_lines
        return lines[bisect_left(lines, word + "\t") : bisect_left(lines, word + "\n")]  # "\n" sorts just after a tab

    def has(self, word: str) -> bool:
        """Return whether `word` is free, or is one that ha-report looks for."""
        return word in self.free or word in self.own

    def may_keep(self, word: str) -> bool:
        """Return whether `word` is free or bound."""
        return word in self.free or bool(self._lines_with_neighbours(word))

    def is_also_a_name(self, word: str) -> bool:
        """Return whether a free `word` is also a name in English.  Only such a word has neighbours as well."""
        return word in self.free and bool(self._lines_with_neighbours(word))

    def is_in_phrase(self, before: Iterable[str], word: str, after: str) -> bool:
        """Return whether the software writes `word` after one of the neighbours `before`, or before `after`."""
        for line in self._lines_with_neighbours(word):
            _, earlier, later = line.split("\t")
            if any(f" {each} " in f" {earlier} " for each in before if each) or (
                after and f" {after} " in f" {later} "
            ):
                return True
        return False


def lines_of(path: Path) -> list[str]:
    """Return the lines of the vocabulary in `path`, without its title."""
    return path.read_text("utf-8").splitlines()[1:]


@cache
def software_words() -> Vocabulary:
    """Return the vocabulary that comes with ha-report."""
    own = lines_of(OWN)
    vocabulary = Vocabulary(own={line.partition("\t")[0].lower() for line in own})
    vocabulary.read([*lines_of(PACKAGES), *own])
    return vocabulary


class KnownCompounds(NamedTuple):
    """What the software joins."""

    whole: frozenset[str]
    pairs: frozenset[str]


@cache
def software_compounds() -> KnownCompounds:
    """Return the compounds of the packages, and all pairs.  ha-report's own are among the free words."""
    lines = lines_of(COMPOUNDS)
    pairs = (line.removeprefix(PAIR) for line in (*lines, *lines_of(OWN)) if line.startswith(PAIR))
    return KnownCompounds(frozenset(lines), frozenset(pairs))
