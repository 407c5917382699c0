"""The recorder's clock: a sample at each tick.  All that can block runs in other threads."""

import os
import signal
import sys
import time

from collectors.recorder import cgroups
from collectors.recorder.daemons import Daemons
from collectors.recorder.kernel_files import BackgroundTask, read
from collectors.recorder.measures import TopUsers, measures_between, read_counters
from collectors.recorder.mounts import mounts_of
from collectors.recorder.operations import Operations
from collectors.recorder.processes import scheduled_s, uptime_s
from collectors.recorder.store import Store
from ha_report.files.recorder_format import TICK_S, UNIT, Fields, record_line

_CORE_SHARE, _SAVED_CPU_S = 0.2, 2.0
_STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT)


class ProcessorBudget:
    """Keeps the recorder to its share of a core, also where its unit can have no quota."""

    def __init__(self) -> None:
        self._left_s, self._used_s = _SAVED_CPU_S, 0.0

    def allows_work(self, used_s: float) -> bool:
        """Say, once per tick, whether time is left; `used_s` is the processor time since the start."""
        self._left_s = min(_SAVED_CPU_S, self._left_s + _CORE_SHARE * TICK_S - (used_s - self._used_s))
        self._used_s = used_s
        return self._left_s > 0


class Lateness:
    """Measures how late each tick is, apart from what the recorder's own processor limit explains."""

    def __init__(self, own_group: cgroups.Group | None) -> None:
        self._own_group = own_group
        self._last = self._clocks_s()

    def _clocks_s(self) -> tuple[float, ...]:
        throttled_s = cgroups.throttled_s(self._own_group) if self._own_group else 0
        return uptime_s(), time.time(), scheduled_s(os.getpid())[1], throttled_s

    def measure(self) -> Fields:
        """Return the delay since the last tick, how much of it was a wait for a processor, and any jump of the date."""
        before, self._last = self._last, self._clocks_s()
        passed_s, dated_s, queued_s, throttled_s = (new - old for old, new in zip(before, self._last, strict=True))
        return {
            "lateness": max(0, passed_s - TICK_S - throttled_s),
            "queued": round(max(0, queued_s - throttled_s), 1) or None,
            "throttled": round(throttled_s, 1) or None,
            "jump": round(dated_s - passed_s) or None,
        }


def main(folder: str) -> None:
    """Record into a directory until it is removed, or a signal ends the process."""
    try:
        store = Store(folder)
    except BlockingIOError:
        sys.exit(f"Error: a recorder is already writing to {folder}.")
    except OSError as error:
        sys.exit(f"Error: cannot record in {folder}: {error.strerror}.")
    os.chdir("/")  # keeps no mount busy
    for number in _STOP_SIGNALS:
        signal.signal(number, _stop)
    store.write(record_line(time.time(), "start", {"uptime": uptime_s()}))
    try:
        _tick(store)
    finally:
        store.write(record_line(time.time(), "stop", {}))
        store.close()


def _stop(*_arguments: object) -> None:
    """Exit in order, even if the signal comes again: timeout(1) sends it to the process, and then to its group."""
    for number in _STOP_SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    sys.exit(0)


def _tick(store: Store) -> None:
    groups = cgroups.groups_of(read("/proc/self/cgroup"), "cpu", mounts_of(os.getpid()))
    lateness = Lateness(next((group for group in groups if group.name == UNIT), None))
    daemons, top_users = Daemons(), TopUsers(store.write)
    operations = Operations(daemons, store.write)
    check, search = BackgroundTask(operations.check), BackgroundTask(top_users.search)
    counters, budget = read_counters(), ProcessorBudget()
    while not store.is_removed:
        if budget.allows_work(sum(os.times()[:4])):  # with that of systemctl
            check.start()
        time.sleep(TICK_S)
        before, counters = counters, read_counters()
        sample = lateness.measure() | measures_between(before, counters) | {"corosync": daemons.corosync_state()}
        store.write(record_line(time.time(), "sample", sample))
        operations.is_corosync_stuck = sample["corosync"] not in ("ran", "absent", "")
        if top_users.is_due(sample):
            search.start()
