"""One look at a slow operation: its processes, and those that they wait for."""

from collections import deque
from collections.abc import Iterator, Sequence
from itertools import islice

from collectors.recorder import cgroups, processes
from collectors.recorder.kernel_files import read
from collectors.recorder.processes import Process, process_of
from collectors.recorder.waits import WaitFinder
from ha_report.files.recorder_format import Fields, record_line

_MAX_PROCESSES, _MAX_CHILDREN, _MAX_STEPS = 40, 8, 3
_MAX_NEIGHBOURS, _MAX_STUCK_NEIGHBOURS = 300, 3
_LOOK_S = 3


def process_lines(time_s: float, roots: Sequence[int], finder: WaitFinder) -> Iterator[str]:
    """Yield a line for each process of an operation, and for those that it depends on, the nearest first."""
    pending = deque((pid, "own", 0, 0) for pid in roots[:_MAX_CHILDREN])
    neighbours = _stuck_neighbours(roots[:1], finder)
    seen: set[int] = set()
    deadline_s = processes.uptime_s() + _LOOK_S
    while len(seen) < _MAX_PROCESSES and processes.uptime_s() < deadline_s:
        if not pending:
            pending += [(pid, "neighbour", 0, _MAX_STEPS) for pid in islice(neighbours, _MAX_STUCK_NEIGHBOURS)]
            neighbours = iter(())
        if not pending:
            return
        pid, role, origin, steps = pending.popleft()
        process = None if pid in seen else process_of(pid)
        if process is None:
            continue
        seen.add(pid)
        fields = {"pid": pid, "role": role, "of": origin or None, **identity(process), "state": process.state}
        if role != "client" and pid != 1:  # everything descends from PID 1
            wait = finder.wait_of(process)
            fields |= wait.fields
            children = [(child, "child", pid, steps) for child in processes.children_of(pid)[-_MAX_CHILDREN:]]
            if steps == 0:
                pending.extendleft(reversed(children))
                pending += [
                    (client, "client", pid, _MAX_STEPS) for client in wait.clients if client not in wait.blockers
                ]
            elif steps < _MAX_STEPS:
                pending += children
            if wait.blockers and steps < _MAX_STEPS:
                fields["blocker"] = wait.blockers[0]
                pending.append((wait.blockers[0], "blocker", pid, steps + 1))
        yield record_line(time_s, "process", fields, processes.command_line(processes.arguments_of(pid)))


def identity(process: Process) -> Fields:
    """Return the fields that say who a process is."""
    return {
        "program": processes.program_of(process),
        "unit": processes.unit_of(process.pid),
        "job": processes.cron_job_of(process),
        "age": round(processes.uptime_s() - process.began_s),
    }


def _stuck_neighbours(roots: Sequence[int], finder: WaitFinder) -> Iterator[int]:
    """Yield the stopped or blocked processes of the same unit: an agent that polls may be waiting for one of them."""
    for root in roots:
        members = cgroups.members_of(read(f"/proc/{root}/cgroup"), finder.mounts)[:_MAX_NEIGHBOURS]
        yield from (process.pid for process in map(process_of, members) if process and process.state in "DTt")
