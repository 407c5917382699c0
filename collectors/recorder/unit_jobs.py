"""The start and stop jobs of the units that Pacemaker manages.

/proc does not show jobs, and systemctl costs as much as ten ticks.  But Pacemaker writes a drop-in before it starts a
unit, and removes it before it stops one (lib/services/systemd.c), so systemd is asked mainly after such a change.
"""

import os
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

from collectors.recorder import cgroups
from collectors.recorder.mounts import MountEntry
from collectors.recorder.processes import oldest_first, uptime_s

RUNTIME_UNITS = "/run/systemd/system"
_AFTER_CHANGE_S = 6  # a reload of systemd comes before the job
_ROUTINE_S = 30  # a unit that Pacemaker found running has no drop-in
_ANSWER_S = 3
_MAX_AWAITED = 3
_CLUSTER_UNITS = ("pacemaker.service", "pacemaker_remote.service", "corosync.service")


class Job(NamedTuple):
    """A job of systemd."""

    number: str
    unit: str
    action: str
    state: str  # "running", or "waiting" for other jobs


class UnitJobs:
    """Follows systemd's jobs."""

    def __init__(self) -> None:
        self._drop_ins: dict[str, int] = {}
        self._changed_s = self._asked_s = 0.0
        self._all: list[Job] = []
        self._managed: list[Job] = []

    def current(self) -> list[Job]:
        """Return the jobs that the cluster may be waiting for."""
        now_s = uptime_s()
        try:
            with os.scandir(RUNTIME_UNITS) as entries:
                folders = (entry for entry in entries if entry.name.endswith(".d"))
                drop_ins = {entry.name[:-2]: entry.stat(follow_symlinks=False).st_mtime_ns for entry in folders}
        except OSError:
            return []
        if drop_ins != self._drop_ins:
            self._drop_ins, self._changed_s = drop_ins, now_s
        if self._managed or now_s - self._changed_s < _AFTER_CHANGE_S or now_s - self._asked_s > _ROUTINE_S:
            self._asked_s = now_s
            lines = map(str.split, _systemctl("list-jobs", "--no-legend", "--full"))
            self._all = [Job(*words) for words in lines if len(words) == len(Job._fields)]
            # Up to 3.0.0, Pacemaker appends ".service" to the agent's name even if that has a suffix.
            units = {*drop_ins, *(name.removesuffix(".service") for name in drop_ins)}
            jobs = (job for job in self._all if job.unit in units or (job.action, job.state) == ("stop", "running"))
            self._managed = [job for job in jobs if job.unit not in _CLUSTER_UNITS]
        return self._managed

    def awaited_by(self, job: Job) -> str:
        """Return the unit whose running job a waiting one is ordered behind; empty if there is none."""
        order = "Before" if job.action == "stop" else "After"
        for _ in range(_MAX_AWAITED):
            earlier = _properties(job.unit, order).get(order, "").split()
            jobs = [other for other in self._all if other.unit in earlier]
            if not jobs:
                break
            job = min(jobs, key=lambda other: other.state != "running")
            if job.state == "running":
                return job.unit
        return ""


def processes_of_job(unit: str, mounts: Sequence[MountEntry]) -> tuple[str, list[int]]:
    """Return a unit's state, and what its job waits for: a command such as ExecStop, the main process, or the rest."""
    properties = _properties(unit, "SubState,ControlPID,MainPID,ControlGroup")
    pids = [pid for name in ("ControlPID", "MainPID") if (pid := int(properties.get(name, 0)))][:1]
    if not pids and (group := properties.get("ControlGroup")):
        pids = oldest_first(cgroups.members_of(f"1:name=systemd:{group}\n0::{group}", mounts))
    return properties.get("SubState", ""), pids


def _properties(unit: str, names: str) -> dict[str, str]:
    return dict(line.partition("=")[::2] for line in _systemctl("show", f"--property={names}", "--", unit))


def _systemctl(*arguments: str) -> list[str]:
    with suppress(OSError, subprocess.TimeoutExpired):
        command = ["systemctl", "--no-pager", *arguments]
        answer = subprocess.run(command, capture_output=True, timeout=_ANSWER_S, check=False)  # noqa: S603 - no shell
        return answer.stdout.decode("utf-8", "replace").splitlines()
    return []
