"""Defines Syntax: where a format has room for a mask, and what must be the same afterwards."""

from collections.abc import Callable, Iterable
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
    """A part of a document that may change: a value or a comment, without its delimiters."""

    begin: int
    end: int
    quoting: Quoting = Quoting.NEVER


class Syntax(NamedTuple):
    """A format of documents."""

    outline: Callable[[bytes], object]  # the elements and keys of a text; None if it does not parse
    slots: Callable[[bytes], Iterable[Slot]]  # of a text that parses, in order
    escape: bytes  # a regex for what a mask must not split


def is_secret_key(key: str) -> bool:
    """Return whether a key may be masked, since it is generated like those in a table of tokens, or has been masked."""
    return looks_like_password(key) or has_token(key) or MASKED.search(key) is not None


def outline_of_key(key: str) -> str | None:
    """Return what must stay of a key."""
    return None if is_secret_key(key) else key
