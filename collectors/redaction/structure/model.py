"""Defines Syntax: where a format has room for a mask, and what must be the same afterwards."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from enum import Enum, auto
from typing import NamedTuple

from collectors.redaction.settings.shapes import has_token, looks_like_password
from ha_report.files.masked_values import MASKED


class Quoting(Enum):
    """When a mask needs quotes; it then replaces the whole value."""

    NEVER = auto()
    AT_START = auto()  # YAML takes a leading asterisk for an alias
    ALWAYS = auto()  # a number or a switch


class Slot(NamedTuple):
    """A part of a document that may change: a value, a comment or a key, without its delimiters."""

    begin: int
    end: int
    quoting: Quoting = Quoting.NEVER
    is_name: bool = False  # an ordinary key, which changes only for a secret of its own


class Syntax(NamedTuple):
    """A format of documents."""

    outline: Callable[[bytes], object]  # the elements and keys of a text; None if it does not parse
    slots: Callable[[bytes], Iterable[Slot]]  # of a text that parses, in order
    escape: bytes  # a regex for what a mask must not split


def is_secret_key(key: str) -> bool:
    """Return whether a key is masked like a value, since it is generated like those in a table of tokens, or has been masked."""
    return looks_like_password(key) or has_token(key) or MASKED.search(key) is not None


@dataclass(eq=False)
class Key:
    """A key in an outline; one with a mask equals any other."""

    text: str

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Key) and (self.text == other.text or bool(MASKED.search(f"{self.text} {other.text}")))

    def __hash__(self) -> int:
        return 0
