"""Reads the journals of runs, and the stored duration of each test file.

`python -m tests.support.durations JOURNAL...` stores those of the parts that these runs had.
"""

import sys
from collections import Counter
from pathlib import Path
from typing import NamedTuple

from tests.support.paths import ROOT

JOURNAL = "tests.tsv"
STORED = ROOT / "tests/data/durations.txt"
HEADER = "# Seconds that the tests of a file take in each part, if they take long.  Written by `make durations`.\n"
LONG_S = 3


class Entry(NamedTuple):
    outcome: str
    seconds: float
    part: str
    test: str

    @property
    def line(self):
        return f"{self.outcome}\t{self.seconds:.3f}\t{self.part}\t{self.test}\n"


def file_of(test):
    return test.partition("::")[0]


def entries_in(folder):
    """Return the latest entry of each test in a journal."""
    path = folder / JOURNAL
    if not path.exists():
        return []
    entries = {}
    for line in path.read_text(encoding="utf-8").split("\n"):
        fields = line.split("\t")
        if len(fields) == len(Entry._fields):  # a run may be killed in the middle of a line
            outcome, seconds, part, test = fields
            entries[test] = Entry(outcome, float(seconds), part, test)
    return list(entries.values())


def seconds_by_file(entries):
    """Return the seconds by part and file."""
    seconds = Counter()
    for entry in entries:
        seconds[entry.part, file_of(entry.test)] += entry.seconds
    return seconds


def stored_seconds(path=STORED):
    seconds = {}
    for line in path.read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            value, part, file = line.split()
            seconds[part, file] = int(value)
    return seconds


def store(entries, path=STORED):
    """Replace the durations of the parts that the entries are from."""
    parts = {entry.part for entry in entries}
    seconds = {(part, file): value for (part, file), value in stored_seconds(path).items() if part not in parts}
    seconds |= seconds_by_file(entries)
    lines = [f"{value:5.0f} {part} {file}\n" for (part, file), value in sorted(seconds.items()) if value >= LONG_S]
    path.write_text(HEADER + "".join(lines), encoding="utf-8")


def main(folders):
    """Where several runs had a test, the latest counts."""
    journals = [Path(folder, JOURNAL) for folder in folders if Path(folder, JOURNAL).exists()]
    if not journals:
        sys.exit("There is no journal; run `make test COMPLETE=1` first.")
    entries = {}
    for journal in sorted(journals, key=lambda path: path.stat().st_mtime):
        entries |= {entry.test: entry for entry in entries_in(journal.parent)}
    store(list(entries.values()))


if __name__ == "__main__":
    main(sys.argv[1:])
