"""How text appears in a terminal: its width, colours, language and wrapping.

No control character of a log reaches the terminal; colours are added here, and only if they are wanted.

A Japanese character takes two columns, and a line may end after it.  Punctuation that must not begin a line stays with the
character before it, and an opening bracket with what follows it (JIS X 4051, a part of kinsoku shori).
"""

import re
import textwrap
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple
from unicodedata import east_asian_width

from reports.text.control_characters import one_line
from reports.text.language import ENGLISH, Language

WIDTH = 80
COLOURS = {
    "error": "1;31",
    "warning": "1;33",
    "notice": "1;32",
    "head": "1",
    "command": "1",
    "soft": "2",
    "mark": "7",
}
NEVER_STARTS_LINE = "、。，．：；？！）］｝」』】〉》ーぁぃぅぇぉっゃゅょァィゥェォッャュョ々"
NEVER_ENDS_LINE = "（［｛「『【〈《"
_FIRST_WIDE, _LAST_WIDE = "\u2e80", "\uffe6"  # for a quick test, since _WIDE takes 4 ms to compile
_WIDE = f"[{_FIRST_WIDE}-\u9fff\uf900-\ufaff\uff01-\uff60\uffe0-{_LAST_WIDE}]"
_OPENING = rf"[{NEVER_ENDS_LINE}(\[]"
_CLOSING = rf"[{NEVER_STARTS_LINE})\]]|[:;,.](?![!-~])"  # not the start of "::1" or ".pgpass"
_NARROW_WORD = rf"(?:(?![(\[]?{_WIDE})\S)+"
# Compiled on first use, since that takes 5 ms.
_UNBREAKABLE_UNIT = rf"\s+|{_OPENING}*(?:{_WIDE}|{_NARROW_WORD})(?:{_CLOSING})*"


class Terminal(NamedTuple):
    """The terminal that text is written for."""

    colour: bool = False
    say: Language = ENGLISH
    width: int = WIDTH
    full_view_option: str = "--all"  # how the reader asks for what a short view leaves out
    script_note: str | None = None  # where the scripts of a plan are, if the reader has them already
    is_live: bool = False  # the report is on the running cluster, not on saved files
    folder: str = ""  # holds all files, so that the place of a quotation can do without it

    def paint(self, text: str, style: str | None) -> str:
        """Return `text`, which holds no control characters, in one of COLOURS, or as it is."""
        if self.colour and text and style:
            return f"\x1b[{COLOURS[style]}m{text}\x1b[0m"
        return text

    def wrapped(
        self, text: str, first: str = "", later: str | None = None, style: str | None = None, *, cuts_words: bool = True
    ) -> list[str]:
        """Translate and wrap a text; `first` is the indent of the first line, `later` that of the others."""
        plain = one_line(self.say.text(text))
        if later is None:
            later = first
        lines = _wrapped_once(plain, self.width, first, later, cuts_words=cuts_words)
        return [self.paint(line, style) for line in lines]

    def heading(self, title: str) -> tuple[str, str]:
        """Return an empty line and a title."""
        return "", self.paint(title, "head")

    def marked(self, lines: Sequence[str], words: Iterable[str]) -> list[str]:
        """Return the lines of one wrapped text with `words` highlighted, also where a line ends within them."""
        patterns = [r"\s*".join(map(re.escape, letters)) for word in words if (letters := "".join(word.split()))]
        if not (self.colour and patterns and lines):
            return list(lines)

        def paint(match: re.Match[str]) -> str:
            return re.sub(r"\S(?:.*\S)?", lambda part: self.paint(part[0], "mark"), match[0])

        return re.sub("|".join(patterns), paint, "\n".join(lines)).split("\n")


def wrapped(text: str, width: int, first: str, later: str, *, cuts_words: bool = True) -> list[str]:
    """Return lines of at most `width` columns; `first` begins the first line, `later` the others.  Longer words are cut, or stick out."""
    if not any(_FIRST_WIDE <= char <= _LAST_WIDE for char in set(text)) or not re.search(_WIDE, text):
        return textwrap.wrap(
            text,
            width,
            initial_indent=first,
            subsequent_indent=later,
            break_on_hyphens=False,
            break_long_words=cuts_words,
        )
    lines = [first]
    longest = width - max(display_width(first), display_width(later)) if cuts_words else display_width(text)
    for unit in _unbreakable_units(text, longest):
        if display_width(lines[-1]) + display_width(unit.rstrip()) > width:
            lines[-1] = lines[-1].rstrip()
            lines.append(later)
        if not (unit.isspace() and lines[-1] in (first, later)):
            lines[-1] += unit
    return [line.rstrip() for line in lines if line.strip()]


# `--brief` is laid out again and again, until it is short enough.
_wrapped_once = lru_cache(maxsize=1024)(wrapped)


def _unbreakable_units(text: str, most: int) -> Iterator[str]:
    """Yield the parts of a text within which no line may end."""
    for unit in re.findall(_UNBREAKABLE_UNIT, text):
        if display_width(unit) > most:
            yield from _cut_to_width(unit, most)
        else:
            yield unit


def _cut_to_width(word: str, most: int) -> Iterator[str]:
    """Yield the parts of a word that is wider than `most` columns."""
    start, columns = 0, 0
    for index, width in enumerate(map(display_width, word)):
        if columns + width > most:
            yield word[start:index]
            start, columns = index, 0
        columns += width
    yield word[start:]


def display_width(text: str) -> int:
    """Return how many columns of a terminal a text takes."""
    return sum(2 if east_asian_width(letter) in "WF" else 1 for letter in text)


def padded(text: str, width: int) -> str:
    """Pad a text with trailing spaces to `width` columns."""
    return text + " " * (width - display_width(text))
