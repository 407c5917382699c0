"""The shape that all forms have."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

NumberedLine = tuple[int, str]  # the line of the original file on which it begins, and its text without the newline
Lines = Iterable[NumberedLine]


class Form(NamedTuple):
    """A change that a program makes to text when it saves, sends or shows it."""

    name: str  # for people, as in "saved as NAME"
    has_sign: Callable[[str], bool]  # whether the beginning of a text has this form
    undo: Callable[[Lines], Iterator[NumberedLine]]
    of_any_size: bool = False  # also for files that are too large to be pasted


def numbered(text: str) -> Iterator[NumberedLine]:
    """Yield the lines of a text."""
    return enumerate(text.removesuffix("\n").split("\n"), start=1)


def joined(lines: Lines) -> str:
    """Return lines as one text."""
    return "\n".join(text for _, text in lines)


def changing(change: Callable[[str], str]) -> Callable[[Lines], Iterator[NumberedLine]]:
    """Return the `undo` of a form that changes each line by itself."""

    def undo(lines: Lines) -> Iterator[NumberedLine]:
        return ((number, change(text)) for number, text in lines)

    return undo
