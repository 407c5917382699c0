"""Finds a report's own times in a text that is already laid out, where they look just like those of quoted lines.

While the text is written, the second character of each time and of the zone's name is replaced by a private character
(Unicode, 23.5) that identifies the word.  The word keeps its length, so lines wrap and columns align as without marks.
"""

import re
from collections.abc import Iterator

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import TimeWord
from reports.text.formatting import ZoneWord

_FIRST_MARK = 0xF0000
_ANY_DIGIT = str.maketrans(dict.fromkeys("0123456789", r"\d"))
MARK = lazy_compile("[\U000f0000-\U0010fffd]")


class TimeMarks:
    """Marks the words of one text, and finds them again."""

    def __init__(self) -> None:
        self._marks: dict[tuple[str, int | None], str] = {}
        self._words: dict[str, str] = {}  # by their marks

    def marked(self, word: str) -> str:
        """Return `word` with a mark if it is a time or a zone, and else as it is."""
        if not isinstance(word, (TimeWord, ZoneWord)) or not word[1:]:
            return word
        key = word, word.time_us if isinstance(word, TimeWord) else None
        mark = self._marks.setdefault(key, chr(_FIRST_MARK + len(self._marks)))
        self._words[mark] = word
        return word[0] + mark + word[2:]

    def pieces(self, text: str) -> Iterator[tuple[str, str | None]]:
        """Yield `text` without marks, in pieces; a piece that is a whole time or zone comes with its word."""
        done = 0
        for found in MARK.finditer(text):
            word, position = self._words.get(found[0]), found.start()
            if word is None or position <= done or text[position - 1] != word[0]:
                continue  # a log has this character
            rest = re.compile(_pattern_of(word[2:])).match(text, position + 1)
            yield text[done : position - 1], None
            yield (word[:2] + rest[0], word) if rest else (word[:2], None)  # the text may be cut short within it
            done = rest.end() if rest else position + 1
        yield text[done:], None


def _pattern_of(rest: str) -> str:
    """Return a regex for the `rest` of a word, in which a line may have ended and a chart may have replaced the colons."""
    digits_alike = re.escape(rest).translate(_ANY_DIGIT)  # so that all times share two compiled patterns
    return digits_alike.replace(r"\ ", r"\s+").replace(":", "[:∶]")
