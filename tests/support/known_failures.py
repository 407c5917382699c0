"""Lists of cases that fail a test today.  They are strict: a listed case that passes fails, until it is taken off its list."""

import pytest

from tests.support.paths import ROOT


def listed_in(name):
    """Return the lines of a file in tests/data, less its comments."""
    lines = (ROOT / "tests/data" / name).read_text(encoding="utf-8").splitlines()
    return {line for line in lines if line and not line.startswith("#")}


def marks_for(case, listed):
    """Return the marks of a case; only a failed assertion is known, any other exception is not."""
    known = pytest.mark.xfail(
        reason="a known failure; if it passes, take it off its list", raises=AssertionError, strict=True
    )
    return [known] if case in listed else []


_LINES = (ROOT / "tests/data/known_misses.txt").read_text().splitlines()
KNOWN_MISSES = dict(line.split() for line in _LINES if not line.startswith("#"))
