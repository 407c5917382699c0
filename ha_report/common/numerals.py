"""Reads decimal numbers in texts that other programs wrote, and sorts names by the numbers in them.

`int` also accepts signs, blanks and underscores, and raises an error for more than 4,300 digits.
"""

import re
from functools import lru_cache

_MAX_DIGITS = 30  # no program writes more
_TEXT_AND_DIGITS = re.compile(r"([^0-9]*)([0-9]*)")


def whole_number(text: str | None, limit: int = _MAX_DIGITS) -> int | None:
    """Return a decimal number without a sign; None for any other text, and for more than `limit` digits."""
    if text and len(text) <= limit and text.isascii() and text.isdecimal():
        return int(text)
    return None


def natural_sort_key(name: str) -> tuple[list[tuple[str, int, str]], str]:
    """Return a sort key that compares digits numerically: node2 comes before node10."""
    parts = ((word, digits.lstrip("0")) for word, digits in _TEXT_AND_DIGITS.findall(name))
    return [(word, len(digits), digits) for word, digits in parts], name


@lru_cache(maxsize=1024)  # a history repeats few values thousands of times
def integer(text: str | None) -> int | None:
    """Return a decimal number that may have a sign; None for other text and for more than 15 digits."""
    return int(text) if text and re.fullmatch(r"[+-]?\d{1,15}", text) else None
