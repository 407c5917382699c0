"""Spares a text the search for patterns whose words it lacks."""

import re
from collections.abc import Iterable, Iterator
from functools import cache

from ha_report.common.safe_regex import Requirement, requirement_of

_NUMBERS = b"0123456789abcdef"
_MIN_BYTES = 1 << 12  # a shorter text is searched as fast


def matches_of(patterns: Iterable[re.Pattern[bytes]], text: bytes) -> Iterator[re.Match[bytes]]:
    """Yield the matches of one pattern after another."""
    if len(text) >= _MIN_BYTES:
        # Without their numbers, most lines of a log or a table are equal.
        gist = b"\n".join(set(text.translate(None, _NUMBERS).split(b"\n"))).decode("latin-1")
        patterns = [each for each in patterns if each.flags & (re.IGNORECASE | re.VERBOSE) or _may_match(each, gist)]
    return (match for pattern in patterns for match in pattern.finditer(text))


def _may_match(pattern: re.Pattern[bytes], gist: str) -> bool:
    return _is_met(requirement_of(pattern.pattern.decode("latin-1")), gist)


def _is_met(requirement: Requirement, gist: str) -> bool:
    return any(
        all(line in gist for literal in literals for line in _gist_of(literal))
        and all(_is_met(group, gist) for group in groups)
        for literals, groups in requirement
    )


@cache
def _gist_of(literal: str) -> list[str]:
    return literal.encode("latin-1").translate(None, _NUMBERS).decode("latin-1").split("\n")
