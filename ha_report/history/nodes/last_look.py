"""Reads what a node showed at the latest collection: the collector's files, and the list of processes.

A *look* is a direct check of a node at the time of collection, as opposed to a log. When several bundles are read
together, the files of the earlier ones are out of date, and this module ignores them.
"""

from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.safe_regex import lazy_compile

_MAX_LINES = 20_000
_MAX_ANCESTORS = 20
_PS_HEADER = lazy_compile(r"^\s*(?:USER\s+)?PID\s.*(?:COMMAND|CMD)\s*$")
# A row of ps as the collector calls it.  The command follows the start and the processor time.
_PS_ROW = lazy_compile(
    r" *(?P<pid>\d{1,9}) +(?P<parent>\d{1,9}) +(?P<user>\S+)(?: +\S+){3} +(?P<state>\S+) +(?P<channel>\S+)"
    r"(?: +\S+){9} (?:[ |]*\\_ )?(?P<command>\S.*)"
)
_SUSPENDED_IN_TOP = lazy_compile(r" *(?P<pid>\d{1,9})(?: +\S+){6} +T +\d")
# In the usual formats of ps and top, the command follows the processor time.
_AFTER_TIME = lazy_compile(r"\d:\d\d(?:[.,]\d\d)? [ |]*(?:\\_ )?(?P<program>[^\s\d|]\S*)")


class ListedProcess(NamedTuple):
    """A row of the collector's list of processes."""

    pid: int
    parent: int
    user: str  # ps cuts a name that is too long for its column, and ends it with "+"
    state: str
    channel: str  # the kernel function in which the process sleeps: WCHAN of ps
    command: str
    line: Evidence

    @property
    def program(self) -> str:
        """The program's name, without a path or a process title."""
        return self.command.split()[0].rpartition("/")[2].rstrip(":")


def is_current(data: ClusterData, file: str) -> bool:
    """Say whether `file` was collected with the last status, and not for an earlier bundle."""
    times_us = _status_times(data)
    own_us = times_us.get(file.rpartition("/")[0])
    return own_us is None or max(times_us.values()) - own_us <= ONE_COLLECTION


@per_cluster
def _status_times(data: ClusterData) -> dict[str, int]:
    """Return the time of the status output in each directory of the inputs."""
    outputs = (each for each in data.snapshots if each.format != "cib")
    return {each.file.rpartition("/")[0]: each.time_us for each in outputs if each.time_us}


def latest_lines(data: ClusterData, node: str, name: str) -> list[Evidence]:
    """Return the lines of the file `name` of `node`; none if the file is incomplete or from an earlier collection."""
    named = (entry for entry in data.inputs if entry.path.endswith(f"/{name}") and entry.is_whole)
    own = [entry.path for entry in named if entry.node == node or f"/{entry.path}".endswith(f"/{node}/{name}")]
    file = max(own, key=lambda path: _status_times(data).get(path.rpartition("/")[0], 0), default=None)
    return list(data.quotes.line_range(file, 1, _MAX_LINES)) if file and is_current(data, file) else []


@per_cluster
def latest_sections(data: ClusterData, node: str, name: str) -> list[tuple[list[str], list[Evidence]]]:
    """Return the sections of the latest file `name` of `node`, each as the heading's words and the lines below."""
    sections: list[tuple[list[str], list[Evidence]]] = []
    for line in latest_lines(data, node, name):
        if line.text.startswith("==> ") and (heading := line.text.split()[1:]):
            sections.append((heading, []))
        elif sections and line.text:
            sections[-1][1].append(line)
    return sections


@per_cluster
def process_lines(data: ClusterData, node: str) -> list[Evidence]:
    """Return the process list of `node`, header first, as saved by crm report or by our collector."""
    lines = latest_lines(data, node, "sysstats.txt")
    return next((lines[number:] for number, line in enumerate(lines) if _PS_HEADER.match(line.text)), [])


@per_cluster
def _processes_by_parent(data: ClusterData, node: str) -> dict[int, list[ListedProcess]]:
    return grouped(_processes(data, node).values(), lambda process: process.parent)


@per_cluster
def _processes(data: ClusterData, node: str) -> dict[int, ListedProcess]:
    processes = {}
    for line in process_lines(data, node):
        if row := _PS_ROW.match(line.text):
            pid = int(row["pid"])
            processes[pid] = ListedProcess(
                pid, int(row["parent"]), row["user"], row["state"], row["channel"], row["command"], line
            )
    return processes


def listed_process(data: ClusterData, node: str | None, pid: int | None) -> ListedProcess | None:
    """Return the process `pid` of `node`, if the list of processes has it."""
    return _processes(data, node).get(pid) if node and pid else None


def with_descendants(data: ClusterData, node: str, pids: Iterable[int]) -> list[ListedProcess]:
    """Return the processes `pids` on `node`, followed by all descendants."""
    family = [process for pid in sorted(pids) if (process := _processes(data, node).get(pid))]
    seen = {process.pid for process in family}
    for process in family:
        children = [child for child in _processes_by_parent(data, node).get(process.pid, ()) if child.pid not in seen]
        seen.update(child.pid for child in children)
        family += children
    return family


def common_ancestor(data: ClusterData, node: str, pids: Iterable[int]) -> ListedProcess | None:
    """Return the nearest process on `node`, other than init, that is or is an ancestor of each of `pids`."""
    first, *others = [_lineage(data, node, pid) for pid in set(pids)] or [{}]
    return next((process for pid, process in first.items() if all(pid in other for other in others)), None)


def _lineage(data: ClusterData, node: str, pid: int) -> dict[int, ListedProcess]:
    """Return the process `pid` on `node` and the ancestors below init, nearest first, by process ID."""
    lineage = {}
    for _ in range(_MAX_ANCESTORS):
        if pid == 1 or (process := _processes(data, node).get(pid)) is None:
            break
        lineage[pid], pid = process, process.parent
    return lineage


def processes_of(data: ClusterData, resource: str, node: str) -> list[ListedProcess]:
    """Return the processes of a resource on a node."""
    return with_descendants(data, node, needs_of(data, node, resource).pids)


def running_programs(data: ClusterData, node: str) -> list[str]:
    """Return the names of the programs that run on `node`; none if the process list has an unknown format."""
    if processes := _processes(data, node):
        return [process.program for process in processes.values()]
    lines = process_lines(data, node)
    if not (lines and lines[0].text.split()[-2].startswith("TIME")):
        return []
    rows = (_AFTER_TIME.search(line.text) for line in lines)
    return [row["program"].rpartition("/")[2] for row in rows if row]


@per_cluster
def suspended_twice(data: ClusterData, node: str) -> set[int]:
    """Return the IDs of the processes on `node` that both ps and the later top show as suspended."""
    in_top = {int(row["pid"]) for line in process_lines(data, node) if (row := _SUSPENDED_IN_TOP.match(line.text))}
    return in_top & {pid for pid, process in _processes(data, node).items() if process.state.startswith("T")}
