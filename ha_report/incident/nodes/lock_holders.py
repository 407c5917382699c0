"""Which processes held file locks when a node's files were gathered, and which processes had started them."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.lookups import machine_facts
from ha_report.incident.incident import Incident
from ha_report.incident.lines.gathered_sections import gathered_sections
from ha_report.incident.model.configuration import RunningProcess
from ha_report.incident.model.core import Source

_LOCK = lazy_compile(r"(\d{1,9}) +(\S+) +(/.*)")


class HeldLock(NamedTuple):
    """A lock on a file, and the process that holds it."""

    pid: int
    program: str
    path: str
    source: Source


def held_locks(incident: Incident, node: str) -> Iterator[HeldLock]:
    """Yield the file locks of a node."""
    for line in gathered_sections(incident, node, "culprits.txt").get("locks", ()):
        if lock := _LOCK.fullmatch(line.text.strip()):
            yield HeldLock(int(lock[1]), lock[2], lock[3], Source(line.file, line.line))


def process_and_ancestors(incident: Incident, node: str, pid: int) -> Iterator[RunningProcess]:
    """Yield a process, its parent, and so on, without init. Only lists that have the column PPID are used."""
    machines = (facts for name, facts in machine_facts(incident) if name == node)
    by_pid = {process.pid: process for facts in machines for process in facts.processes if process.parent_pid}
    process = by_pid.pop(pid, None)
    while process:
        yield process
        process = by_pid.pop(process.parent_pid, None)
