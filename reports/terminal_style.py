"""How text appears in a terminal: its width, colours and language.

No control character of a log reaches the terminal; colours are added here, and only if they are wanted.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from reports import terminal_wrapping
from reports.control_characters import one_line
from reports.language import ENGLISH, Language

WIDTH = 80
COLOURS = {"error": "1;31", "warning": "1;33", "notice": "1;32", "head": "1", "soft": "2", "mark": "7"}


class Terminal(NamedTuple):
    """The terminal that text is written for."""

    colour: bool = False
    say: Language = ENGLISH
    width: int = WIDTH

    def paint(self, text: str, style: str | None) -> str:
        """Return `text`, which holds no control characters, in one of COLOURS, or as it is."""
        return f"\x1b[{COLOURS[style]}m{text}\x1b[0m" if self.colour and text and style else text

    def wrapped(self, text: str, first: str = "", later: str | None = None, style: str | None = None) -> list[str]:
        """Return a text, translated, as lines that fit the width; `first` and `later` begin them."""
        plain = one_line(self.say.text(text))
        lines = terminal_wrapping.wrapped(plain, self.width, first, first if later is None else later)
        return [self.paint(line, style) for line in lines]

    def heading(self, title: str) -> tuple[str, str]:
        """Return an empty line and a title."""
        return "", self.paint(title, "head")

    def marked(self, lines: Sequence[str], words: Iterable[str]) -> list[str]:
        """Return the lines of one wrapped text with `words` highlighted, also where a line ends within them."""
        patterns = [r"\s*".join(map(re.escape, letters)) for word in words if (letters := "".join(word.split()))]
        if not (self.colour and patterns and lines):
            return list(lines)

        def paint(found: re.Match[str]) -> str:
            return re.sub(r"\S(?:.*\S)?", lambda part: self.paint(part[0], "mark"), found[0])

        return re.sub("|".join(patterns), paint, "\n".join(lines)).split("\n")
