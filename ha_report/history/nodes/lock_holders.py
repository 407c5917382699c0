"""Which processes held file locks when a node's files were collected."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.collected_sections import collected_sections

_LOCK = lazy_compile(r"(\d{1,9}) +(\S+) +(/.*)")


class HeldLock(NamedTuple):
    """A lock on a file, and the process that holds it."""

    pid: int
    program: str
    path: str
    source: Source


def held_locks(data: ClusterData, node: str) -> Iterator[HeldLock]:
    """Yield the file locks of a node."""
    for line in collected_sections(data, node, "culprits.txt").get("locks", ()):
        if lock := _LOCK.fullmatch(line.text.strip()):
            yield HeldLock(int(lock[1]), lock[2], lock[3], Source(line.file, line.line))
