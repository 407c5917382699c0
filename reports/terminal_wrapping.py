"""Wraps text for a terminal: a Japanese character takes two columns, and a line may end after it.

Punctuation that must not begin a line stays with the character before it (JIS X 4051, a part of kinsoku shori).
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterator
from unicodedata import east_asian_width

NOT_FIRST = "、。，．：；？！）］｝」』】〉》ーぁぃぅぇぉっゃゅょァィゥェォッャュョ々"
NOT_LAST = "（［｛「『【〈《"
_WIDE = "[\u2e80-\u9fff\uf900-\ufaff\uff01-\uff60\uffe0-\uffe6]"
# Compiled by the first text that needs it: so many characters take 5 ms.
_UNIT = rf"\s+|[{NOT_LAST}]*{_WIDE}[{NOT_FIRST}]*|(?:(?!{_WIDE})\S)+[{NOT_FIRST}]*"


def wrapped(text: str, width: int, first: str, later: str) -> list[str]:
    """Return lines of at most `width` columns; `first` begins the first line, `later` the others.  Longer words are cut."""
    if not re.search(_WIDE, text):
        return textwrap.wrap(text, width, initial_indent=first, subsequent_indent=later, break_on_hyphens=False)
    lines = [first]
    for unit in _units(text, width - max(columns(first), columns(later))):
        if columns(lines[-1]) + columns(unit.rstrip()) > width:
            lines[-1] = lines[-1].rstrip()
            lines.append(later)
        lines[-1] += "" if unit.isspace() and lines[-1] in (first, later) else unit
    return [line.rstrip() for line in lines if line.strip()]


def _units(text: str, most: int) -> Iterator[str]:
    """Yield the parts of a text within which no line may end."""
    for unit in re.findall(_UNIT, text):
        yield from (unit[at : at + most] for at in range(0, len(unit), most)) if columns(unit) > most else (unit,)


def columns(text: str) -> int:
    """Return how many columns of a terminal a text takes."""
    return sum(2 if east_asian_width(letter) in "WF" else 1 for letter in text)


def padded(text: str, width: int) -> str:
    """Return a text with spaces behind it, so that it takes `width` columns."""
    return text + " " * (width - columns(text))
