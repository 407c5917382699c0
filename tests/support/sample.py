"""The sample of cases on which CI runs a costly check.  Samples are numbered, and CI always takes the first."""

import zlib
from collections import defaultdict
from typing import NamedTuple

import pytest

ONE_IN = 10
LARGE = 400_000  # bytes
LARGE_FOR_SHARE = 100_000  # `share` reads a bundle several times


class Turn(NamedTuple):
    """A place in the rotation: the samples whose number leaves this remainder."""

    remainder: int
    period: int

    def is_in(self, sample):
        return sample % self.period == self.remainder

    def split(self, count):
        """Return the turns of several checks that take this turn one after the other."""
        return [Turn(self.remainder + self.period * number, self.period * count) for number in range(count)]

    @property
    def mark(self):
        return pytest.mark.sampled(self)


def checksum(text):
    return zlib.crc32(text.encode())


def kind_of(name):
    """Return the file of a paste, or the folder that holds similar cases."""
    if ": " in name:
        return name.partition(": ")[0]
    if name.startswith(("rules/", "symptoms/")):
        return name.partition("/")[0]
    return name.rpartition("/")[0]


def turns_of(sizes, large=LARGE):
    """Return the turn of each case, given its size.

    The cases of a kind are dealt out from the smallest up, so the first sample is the quickest.  Each sample has a tenth
    of each kind, and at least one case.  The exception is a kind's first turn, whose large cases move to the second.
    """
    kinds = defaultdict(list)
    for name in sorted(sizes, key=lambda name: (sizes[name], name)):
        kinds[kind_of(name)].append(name)
    turns = {}
    for names in kinds.values():
        period = min(len(names), ONE_IN)
        turns |= {name: Turn(place % period, period) for place, name in enumerate(names)}
        turns |= {name: Turn(1, max(period, 2)) for name in names[::period] if sizes[name] > large}
    return turns


def in_turns(values):
    """Return the parameters of a costly test, of which each sample takes a tenth, and at least one."""
    period = min(len(values), ONE_IN)
    return [pytest.param(value, marks=Turn(place % period, period).mark) for place, value in enumerate(values)]
