"""Counts how texts use their words, and writes the lines of a vocabulary."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator

from collectors.redaction.vocabulary.words import NUMBER, as_neighbour

GAP = "\0"  # stands for a text that is not known
_NUMBER_FORMAT = re.compile(r"%[-+#0-9.*']*(?:hh?|ll?|[zjtL])?[diufxX]")
_OTHER_FORMAT = re.compile(r"%(?:\(\w+\))?[-+#0-9.*]*(?:p[A-Za-z0-9]*|[A-Za-z])|\{\w*\}")
_ESCAPE = re.compile(r"\\[nrt]")
_WORD = re.compile(rf"[^\W_]+|{GAP}")


class WordUses:
    """The words of some texts."""

    def __init__(self) -> None:
        self.counts = Counter[str]()  # of texts
        self.alone: set[str] = set()  # words that some text has without a neighbour
        self._before: dict[str, set[str]] = defaultdict(set)
        self._after: dict[str, set[str]] = defaultdict(set)

    def add(self, texts: Iterable[str]) -> Counter[str]:
        """Note the words of `texts`, which may be format strings, and return how many texts have each."""
        counts = Counter[str]()
        for text in texts:
            words = _WORD.findall(with_gaps(text, number=f" {NUMBER} "))
            counts.update({word for word in words if word != GAP and not word.isdigit()})
            for before, word, after in zip([GAP, *words], words, [*words[1:], GAP], strict=False):
                self._before[word].add(before)
                self._after[word].add(after)
                if before == after == GAP:
                    self.alone.add(word)
        self.counts.update(counts)
        return counts

    def neighbours(self, word: str) -> tuple[set[str], set[str]]:
        """Return the neighbours before and after `word`."""
        return set(map(as_neighbour, self._before[word] - {GAP})), set(map(as_neighbour, self._after[word] - {GAP}))


def with_gaps(text: str, number: str) -> str:
    """Return the format string `text` with `number` for each number that it takes, and a gap for each other value."""
    return _OTHER_FORMAT.sub(f" {GAP} ", _NUMBER_FORMAT.sub(number, _ESCAPE.sub(" ", text)))


def bound_line(word: str, before: set[str], after: set[str]) -> Iterator[str]:
    """Yield the line that binds `word` to the neighbours `before` and `after`, if there are any."""
    if before or after:
        yield "\t".join([word, " ".join(sorted(before)), " ".join(sorted(after))])
