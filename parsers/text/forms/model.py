"""The Form type, which describes how to detect and undo a change to a text, and functions for numbered lines."""

from collections.abc import Callable, Iterable, Iterator
from typing import AnyStr, NamedTuple

NumberedLine = tuple[int, str]  # the line of the original file on which it begins, and its text without the newline
Lines = Iterable[NumberedLine]


class Form(NamedTuple):
    """A change that a program makes to text when it saves, sends or shows it."""

    name: str  # for people, as in "saved as NAME"
    detect: Callable[[str], bool]  # whether the beginning of a text has this form
    undo: Callable[[Lines], Iterator[NumberedLine]]
    applies_to_large_files: bool = False  # also for files that are too large to be pasted


def numbered(text: str) -> Iterator[NumberedLine]:
    """Yield the lines of a text."""
    return enumerate(text.removesuffix("\n").split("\n"), start=1)


def joined(lines: Lines) -> str:
    """Return lines as one text."""
    return "\n".join(text for _, text in lines)


def lines_in[AnyStr: (bytes, str)](
    pieces: Iterable[tuple[int, AnyStr]], newline: AnyStr
) -> Iterator[tuple[int, AnyStr]]:
    """Reassemble chunks of text into lines, each with the number of the chunk in which it begins."""
    pending: list[AnyStr] = []
    first_number, empty = 0, newline[:0]
    for number, piece in pieces:
        if not pending:
            first_number = number
        parts = piece.split(newline)
        for end in parts[:-1]:
            yield first_number, empty.join(pending) + end
            pending, first_number = [], number
        pending += filter(None, parts[-1:])
    if pending:
        yield first_number, empty.join(pending)


def per_line(change: Callable[[str], str]) -> Callable[[Lines], Iterator[NumberedLine]]:
    """Return an `undo` function that applies `change` to each line."""

    def undo(lines: Lines) -> Iterator[NumberedLine]:
        return ((number, change(text)) for number, text in lines)

    return undo
