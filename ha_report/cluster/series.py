"""What the cluster data keeps of earlier bundles, if several of one cluster were read."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, TypeVar

from ha_report.cluster.line_map import with_moved_lines

if TYPE_CHECKING:
    from ha_report.cluster.cluster_data import ClusterData, FileFacts
    from ha_report.cluster.model.core import Snapshot

T = TypeVar("T")
Copies = dict[str, tuple[str, int]]  # by file: the file that has all its lines, and how many more precede them there


@dataclass(eq=False, repr=False)
class EarlierBundle:
    """A bundle that shows the nodes as they were before the end of the files."""

    time_us: int
    build: Callable[[], ClusterData]

    @cached_property
    def data(self) -> ClusterData:
        """The bundle, read by itself."""
        return self.build()


@dataclass(repr=False)
class Series:
    """The bundles before the latest; empty if there is only one."""

    earlier: list[EarlierBundle] = field(default_factory=list)  # in order of time
    positions: dict[str, int] = field(default_factory=dict)  # by file: how many bundles precede its own
    outdated: set[str] = field(default_factory=set)  # the files that say nothing about the present
    outdated_facts: list[FileFacts] = field(default_factory=list)
    copies: Copies = field(default_factory=dict)

    def position_of(self, snapshot: Snapshot) -> int:
        """Return how many bundles precede a snapshot.  A collected CIB has no time by which to order it."""
        if snapshot.time_us and (snapshot.input_name or snapshot.file not in self.positions):
            return bisect_left(self.earlier, snapshot.time_us, key=lambda bundle: bundle.time_us)
        return self.positions.get(snapshot.file, len(self.earlier))

    def with_copies(self, files: set[str]) -> set[str]:
        """Return some files together with those that were skipped in their favour."""
        return files | {copy for copy, (kept, _) in self.copies.items() if kept in files}

    def citing_kept_files(self, value: T) -> T:
        """Return a result on an earlier bundle, with the lines of skipped copies cited from the files that were kept."""
        return with_moved_lines(value, self.copies) if self.copies else value
