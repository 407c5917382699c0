"""Notices operations that take unusually long, and decides when to look at them."""

import re
import time
from collections.abc import Callable, Hashable
from dataclasses import dataclass

from collectors.recorder.daemons import Daemons
from collectors.recorder.kernel_files import read
from collectors.recorder.look import process_lines
from collectors.recorder.processes import Process, arguments_of, children_of, process_of, program_of, uptime_s
from collectors.recorder.unit_jobs import Job, UnitJobs, processes_of_job
from collectors.recorder.waits import WaitFinder
from ha_report.files.recorder_format import TICK_S, Fields, record_line

_SLOW_S = 3
_LONGEST_PAUSE_S = 60
_STALE_S = 20  # a look that took longer mixes different moments
_RUNS_REMEMBERED, _MAX_REMEMBERED, _LOOKS_PER_TICK = 3, 1000, 8
# An agent's environment has its passwords too.  Nothing else of it is kept.
_RESOURCE = re.compile(r"(?:^|\0)OCF_RESOURCE_INSTANCE=([^\0]{1,255})")
_TIMES_MS = re.compile(r"(?:^|\0)OCF_RESKEY_CRM_meta_(interval|timeout)=(\d{1,12})")
_ACTIONS = "start stop monitor status promote demote notify reload reload-agent migrate_to migrate_from".split()


@dataclass
class _Operation:
    subject: int | Job  # an agent's process, or a unit's job
    fields: Fields
    began_s: float
    due_s: float  # its age at the next look
    was_slow: bool = False


class Operations:
    """The running operations of agents, fence agents and units."""

    def __init__(self, daemons: Daemons, write: Callable[[str], None]) -> None:
        self.is_corosync_stuck = False
        self._daemons, self._write = daemons, write
        self._jobs = UnitJobs()
        self._running: dict[Hashable, _Operation] = {}
        self._durations_s: dict[Hashable, list[float]] = {}

    def check(self) -> None:
        """Note the operations that have ended, and look at those that are due."""
        self._daemons.refresh()
        current = self._current()
        before, self._running = self._running, current
        for key in before.keys() - current.keys():
            self._note_end(before[key])
        finder = WaitFinder()
        for operation in sorted(current.values(), key=lambda each: each.began_s + each.due_s)[:_LOOKS_PER_TICK]:
            if uptime_s() - operation.began_s >= operation.due_s:
                self._look(operation, finder)

    def _current(self) -> dict[Hashable, _Operation]:
        current: dict[Hashable, _Operation] = {}
        now_s = uptime_s()
        for role, daemon in self._daemons.pids.items():
            if role != "corosync":
                for agent in filter(None, map(process_of, children_of(daemon))):
                    if now_s - agent.began_s >= 1:
                        key = agent.pid, agent.began_s
                        current[key] = self._running.get(key) or self._of_agent(agent, role)
            elif self.is_corosync_stuck:
                current[role] = self._running.get(role) or _Operation(daemon, {"by": role}, now_s, 1)
        for job in self._jobs.current():
            fields: Fields = {"by": "systemd", "unit": job.unit, "action": job.action}
            current[job.number] = self._running.get(job.number) or _Operation(job, fields, now_s, 1)
            current[job.number].subject = job
        return current

    def _of_agent(self, agent: Process, role: str) -> _Operation:
        environment = read(f"/proc/{agent.pid}/environ")
        resource = _RESOURCE.search(environment)
        times_s = {name: int(value) / 1000 for name, value in _TIMES_MS.findall(environment)}
        fields: Fields = {
            "by": role,
            "resource": resource[1] if resource else None,
            "agent": program_of(agent),
            "action": next((word for word in arguments_of(agent.pid)[-1:] if word in _ACTIONS), None),
            **times_s,
        }
        durations_s = self._durations_s.get(frozenset(fields.items()), [])
        usual_s = min(durations_s) if len(durations_s) == _RUNS_REMEMBERED else 0
        due_s = min(max(_SLOW_S, 2 * usual_s), times_s.get("timeout", 20) / 3)
        return _Operation(agent.pid, fields, agent.began_s, due_s)

    def _note_end(self, operation: _Operation) -> None:
        age_s, kind = uptime_s() - operation.began_s, frozenset(operation.fields.items())
        if len(self._durations_s) > _MAX_REMEMBERED:
            self._durations_s.clear()
        self._durations_s[kind] = [*self._durations_s.get(kind, []), age_s][-_RUNS_REMEMBERED:]
        if operation.was_slow:
            self._write(record_line(time.time(), "ended", _heading(operation, age_s)))

    def _look(self, operation: _Operation, finder: WaitFinder) -> None:
        time_s, age_s = time.time(), uptime_s() - operation.began_s
        operation.due_s = age_s + min(max(TICK_S / 2, age_s / 6), _LONGEST_PAUSE_S)
        operation.was_slow = True
        fields, subject = _heading(operation, age_s), operation.subject
        if isinstance(subject, Job):
            fields["behind"] = behind = self._jobs.awaited_by(subject) if subject.state == "waiting" else ""
            fields["phase"], roots = processes_of_job(behind or subject.unit, finder.mounts)
            if subject.state == "waiting" and not behind:
                roots = []
        else:
            roots = [subject]
        lines = [record_line(time_s, "operation", fields), *process_lines(time_s, roots, finder)]
        if time.time() - time_s < _STALE_S:
            self._write("".join(lines))


def _heading(operation: _Operation, age_s: float) -> Fields:
    number = operation.subject.number if isinstance(operation.subject, Job) else operation.subject
    return {"id": f"{number}@{operation.began_s:.0f}", **operation.fields, "age": age_s}
