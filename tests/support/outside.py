"""The outside cases that the tests use.  A new one is not used until it is listed in tests/data/outside_cases.txt."""

import re

from tests.support.paths import SHARED, listed_in

LISTED = sorted(listed_in("outside_cases.txt"))
_REWORDED = {"over by": "resolved by", "in the program's words": "unconfirmed"}


def in_current_words(expectations):
    """Replace the labels of earlier releases: a pattern that forbids one of those could never match."""
    for old, new in _REWORDED.items():
        expectations = re.sub(rf"\b{old}\b", new, expectations)
    return expectations


def outside_cases(folder):
    """Return the listed cases below a folder of the outside data, if they are there."""
    paths = (SHARED / name for name in LISTED if name.startswith(f"{folder}/"))
    return [path for path in paths if path.exists()]


def outside_files(folder, pattern):
    """Return the files that match a pattern in each of these cases."""
    return [path for case in outside_cases(folder) for path in sorted(case.glob(pattern))]
