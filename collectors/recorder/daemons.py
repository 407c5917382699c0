"""Finds the cluster's daemons without reading every process again and again."""

import os

from collectors.recorder.kernel_files import numbers_in, read
from collectors.recorder.processes import oldest_first, scheduled_s, uptime_s

_ROLES = {  # the kernel keeps 15 characters of a name
    **dict.fromkeys(("pacemaker-execd", "pacemaker-remot", "pacemaker_remot", "lrmd"), "executor"),
    **dict.fromkeys(("pacemaker-fence", "stonithd"), "fencer"),
    "corosync": "corosync",
}
_SEARCH_S, _SEARCH_S_PER_PROCESS = 3, 0.003
_STATES = {"T": "stopped", "t": "stopped", "D": "blocked", "R": "queued", "S": "still"}


class Daemons:
    """The daemons that run agents, and corosync."""

    def __init__(self) -> None:
        self.pids: dict[str, int] = {}  # by role
        self._listed: set[int] = set()
        self._strangers: set[int] = set()
        self._next_search_s = 0.0
        self._corosync_ran_s = 0.0

    def refresh(self) -> None:
        """Forget the daemons that have ended, and look for missing ones among the new processes."""
        pids = {role: pid for role, pid in self.pids.items() if _role_of(pid) == role}
        if pids.keys() != set(_ROLES.values()) and uptime_s() >= self._next_search_s:
            listed = set(numbers_in("/proc"))
            found = {pid: role for pid in listed - self._strangers if (role := _role_of(pid)) and _is_of_this_node(pid)}
            for pid in oldest_first(found):
                pids.setdefault(found[pid], pid)
            # Each process is read twice, as it may not have called exec the first time.
            self._strangers, self._listed = (listed & self._listed) - found.keys(), listed
            self._next_search_s = uptime_s() + _SEARCH_S + _SEARCH_S_PER_PROCESS * len(listed)
        self.pids = pids

    def corosync_state(self) -> str:
        """Return whether corosync "ran" since the last call, as its timers make it do, or why not; empty if unknown."""
        pid = self.pids.get("corosync")
        state = read(f"/proc/{pid}/status").partition("\nState:\t")[2][:1] if pid else ""
        if pid is None or state not in _STATES:
            return "absent"
        before_s, self._corosync_ran_s = self._corosync_ran_s, scheduled_s(pid)[0]
        if self._corosync_ran_s != before_s:
            return "ran"
        return _STATES[state] if before_s or state in "TtD" else ""


def _role_of(pid: int) -> str | None:
    return _ROLES.get(read(f"/proc/{pid}/comm").rstrip("\n"))


def _is_of_this_node(pid: int) -> bool:
    """Say whether a process is outside the containers of bundles, and is not another user's namesake."""
    status = dict(line.partition(":")[::2] for line in read(f"/proc/{pid}/status").split("\n"))
    return len(status.get("NSpid", "").split()) <= 1 and int((status.get("Uid") or "0").split()[0]) in (0, os.getuid())
