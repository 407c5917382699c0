"""The parts of the suite, and the sample of cases that CI takes for a costly check."""

import zlib
from collections import defaultdict

PARTS = ("quick", "long", "cases", "cluster", "browser", "sweeps", "installers")
SAMPLE_ONE_IN = 10


def part_with(markers):
    """Return the part of a test that has these markers."""
    for part in ("installers", "sweeps", "cluster", "browser"):
        if part in markers:
            return part
    if "commands" in markers:
        return "cluster"
    if markers.isdisjoint({"long", "bulk"}):
        return "quick"
    return "long" if markers.isdisjoint({"cases", "corpus", "field", "lab"}) else "cases"


def kind_of(name):
    """Return the file of a paste, or the folder that holds similar cases."""
    if ": " in name:
        return name.partition(": ")[0]
    if name.startswith(("rules/", "symptoms/")):
        return name.partition("/")[0]
    return name.rpartition("/")[0]


def checksum(name):
    return zlib.crc32(name.encode())


def sample_of(names):
    """Return about a tenth of the cases, and at least one of each kind.  New cases do not reshuffle the sample."""
    kinds = defaultdict(list)
    for name in names:
        kinds[kind_of(name)].append(name)
    sample = set()
    for cases in kinds.values():
        sample.update([name for name in cases if checksum(name) % SAMPLE_ONE_IN == 0] or [min(cases, key=checksum)])
    return sample
