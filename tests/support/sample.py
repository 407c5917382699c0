"""The samples of cases on which CI and the release check run a costly check.  `make weekly` runs the rest.

Samples are numbered like the releases, so each release brings other cases, and any run can be repeated.
"""

import zlib
from collections import defaultdict
from typing import NamedTuple

import pytest

from tests.contracts.releases import RELEASES
from tests.support.exceptions import failed_cases

LAST_RELEASE = len(RELEASES)  # its serial number
ONE_IN = 10  # parameters of a costly test
CASES_IN_CI = 20  # one in so many
CASES_IN_RELEASE = 4
LARGE_FOR_CI = 50_000  # bytes of a case as it is stored


class Turn(NamedTuple):
    """A place in a rotation: the samples whose number leaves the same remainder as this place."""

    place: int
    period: int

    def is_in(self, sample):
        return sample % self.period == self.place % self.period


ALWAYS = Turn(0, 1)


class Turns(NamedTuple):
    """When CI runs a test, if ever, and when the release check runs it otherwise."""

    ci: Turn | None
    release: Turn = ALWAYS

    def marker_in(self, sample):
        """Return the marker that takes the test out of CI; None if CI runs it."""
        if self.ci and self.ci.is_in(sample):
            return None
        return "sweeps" if self.release.is_in(sample) else "weekly"

    @property
    def mark(self):
        return pytest.mark.sampled(self)


def checksum(text):
    return zlib.crc32(text.encode())


def turns_of(sizes, failed=(), large=LARGE_FOR_CI, variant=""):
    """Return the turns of each case, given its size.

    The name decides, so a new case moves no other.  A case that has failed the check is in every sample.  CI leaves
    the large cases to the release check, but always takes the smallest case, so that it runs each check.
    A `variant` of a check, such as one distribution, has turns of its own, which come half as often.
    """
    rarity = 2 if variant else 1
    smallest = min(sorted(sizes), key=sizes.get, default=None)
    turns = {}
    for name, size in sizes.items():
        if name == smallest:
            turns[name] = Turns(ALWAYS)
        elif name in failed:
            turns[name] = Turns(ALWAYS if size <= large else None)
        else:
            place = checksum(name + variant)
            in_ci = Turn(place, CASES_IN_CI * rarity) if size <= large else None
            turns[name] = Turns(in_ci, Turn(place, CASES_IN_RELEASE * rarity))
    return turns


def one_of_each_folder(names):
    """Return a turn for each case, so that a sample has one case of each folder."""
    folders = defaultdict(list)
    for name in sorted(names):
        folders[name.rpartition("/")[0]].append(name)
    turns = {}
    for cases in folders.values():
        for place, name in enumerate(cases):
            turns[name] = Turn(place, len(cases))
    return turns


def turns_of_parameters(count):
    """Return turns for the parameters of a costly test: CI takes a tenth, and at least one.  A release takes all."""
    period = min(count, ONE_IN)
    return [Turns(Turn(place, period)) for place in range(count)]


def in_some_releases(name, check, one_in):
    """Return the mark of a test that is too slow for CI, and for most release checks, unless it has ever failed."""
    if name in failed_cases(check):
        return Turns(None).mark
    return Turns(None, Turn(checksum(name), one_in)).mark
