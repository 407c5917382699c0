"""The measures of the whole node, and who uses most of it.  Sources: proc(5), the kernel's psi and iostats documents."""

import heapq
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import NamedTuple

from collectors.recorder.kernel_files import counter, numbers_in, read
from collectors.recorder.look import identity
from collectors.recorder.processes import Process, process_of, uptime_s
from ha_report.files.recorder_format import Fields, record_line

_PRESSED = {
    "cpu_pressure": 50,
    "io_pressure": 30,
    "memory_pressure": 10,
    "cpu_busy": 95,
    "iowait": 30,
    "swap_out": 100,
    "lateness": 1,
}
_SEARCH_SHARE, _SAVED_CPU_S = (
    0.0007,
    0.15,
)  # of a core for the search of top users, and how much of that can be saved up
_SEARCH_PAUSE_S, _MEASURE_S, _MAX_CANDIDATES = 5, 0.5, 200


class _Disk(NamedTuple):
    requests: int
    waited_ms: int
    in_flight: int


class Counters(NamedTuple):
    """The kernel's counters at one moment."""

    time_s: float
    stalled_us: dict[str, int]
    cpu_ticks: list[int]
    swapped_pages: dict[str, int]
    disks: dict[str, _Disk]
    link_errors: dict[str, int]


def read_counters(proc: str = "/proc") -> Counters:
    """Return the counters.  None of these files waits for a process or a device."""
    pressures = {name: read(f"{proc}/pressure/{name}").partition("\n")[0] for name in ("cpu", "io", "memory")}
    paging = read(f"{proc}/vmstat")
    disks = (line.split() for line in read(f"{proc}/diskstats").splitlines())
    links = (line.replace(":", " ").split() for line in read(f"{proc}/net/dev").splitlines()[2:])
    return Counters(
        time_s=uptime_s(),
        stalled_us={name: int(line.rpartition("=")[2]) for name, line in pressures.items() if line},
        cpu_ticks=[int(word) for word in read(f"{proc}/stat", 256).split()[1:9]],
        swapped_pages={"swap_in": counter(paging, "pswpin "), "swap_out": counter(paging, "pswpout ")},
        disks={
            row[2]: _Disk(int(row[3]) + int(row[7]), int(row[6]) + int(row[10]), int(row[11]))
            for row in disks
            if row[12:]
        },
        link_errors={row[0]: int(row[3]) + int(row[11]) for row in links if row[12:]},
    )


def measures_between(old: Counters, new: Counters) -> Fields:
    """Return the measures of an interval; of disks and links only the worst."""
    span_s = new.time_s - old.time_s
    fields: Fields = {"span": span_s}
    for name, stalled_us in new.stalled_us.items():
        fields[f"{name}_pressure"] = min(100, round((stalled_us - old.stalled_us.get(name, stalled_us)) / span_s / 1e4))
    ticks = [max(0, after - before) for before, after in zip(old.cpu_ticks, new.cpu_ticks, strict=False)]
    if total := sum(ticks):
        idle, iowait, steal = (100 * ticks[column] / total for column in (3, 4, 7))
        fields |= {"cpu_busy": round(100 - idle - iowait - steal), "iowait": round(iowait), "steal": round(steal)}
    fields |= {name: max(0, pages - old.swapped_pages[name]) / span_s for name, pages in new.swapped_pages.items()}
    waits = ((_wait_ms(old.disks.get(name, disk), disk, span_s), name) for name, disk in new.disks.items())
    wait_ms, disk_name = max(waits, default=(0, ""))
    errors, link = max(
        ((count - old.link_errors.get(name, count), name) for name, count in new.link_errors.items()), default=(0, "")
    )
    fields |= {"disk_wait": wait_ms, "disk": disk_name if wait_ms else None}
    return fields | {"link_errors": max(0, errors) / span_s, "link": link if errors > 0 else None}


def _wait_ms(old: _Disk, new: _Disk, span_s: float) -> float:
    if new.requests > old.requests:
        return max(0, new.waited_ms - old.waited_ms) / (new.requests - old.requests)
    return span_s * 1000 if old.in_flight and new.in_flight else 0  # a disk that hangs completes nothing


class TopUsers:
    """Notes who uses most under pressure.  That reads every process, so it has a budget of processor time."""

    def __init__(self, write: Callable[[str], None]) -> None:
        self._write = write
        self._saved_s, self._searched_s = _SAVED_CPU_S, 0.0

    def is_due(self, sample: Fields) -> bool:
        """Say whether a sample shows pressure, and the budget allows a search."""
        is_pressed = any(float(sample.get(name) or 0) >= limit for name, limit in _PRESSED.items())
        return is_pressed and uptime_s() - self._searched_s >= _SEARCH_PAUSE_S and self._budget_s() > 0

    def _budget_s(self) -> float:
        return min(_SAVED_CPU_S, self._saved_s + (uptime_s() - self._searched_s) * _SEARCH_SHARE)

    def search(self) -> None:
        """Write a line each for the top user of the processors, the disks and the memory."""
        self._saved_s, self._searched_s = self._budget_s(), uptime_s()
        began_s, time_s = time.thread_time(), time.time()
        self._write("".join(record_line(time_s, "top", fields) for fields in _top_users()))
        self._saved_s -= time.thread_time() - began_s


def _top_users() -> Iterator[Fields]:
    everyone = filter(None, map(process_of, numbers_in("/proc")))
    candidates = heapq.nlargest(
        _MAX_CANDIDATES, everyone, key=lambda process: (process.state in "RD", process.memory_mb)
    )
    before = [(fresh, _io_mb(fresh), uptime_s()) for process in candidates if (fresh := process_of(process.pid))]
    time.sleep(_MEASURE_S)
    uses: dict[str, dict[Process, float]] = defaultdict(dict)
    for old, io_mb, since_s in before:
        if new := process_of(old.pid):
            uses["cpu"][new] = 100 * (new.cpu_s - old.cpu_s) / (uptime_s() - since_s)
            uses["io"][new] = (_io_mb(new) - io_mb) / (uptime_s() - since_s)
            uses["memory"][new] = new.memory_mb
    for resource, amounts in uses.items():
        totals: dict[str, float] = defaultdict(float)
        for process, amount in amounts.items():  # the processes of one program often share their memory
            totals[process.name] = (
                max(totals[process.name], amount) if resource == "memory" else totals[process.name] + amount
            )
        top = max(amounts, key=lambda process: (totals[process.name], amounts[process]))
        if totals[top.name] >= 1:
            yield {"of": resource, "amount": round(totals[top.name]), "pid": top.pid, **identity(top)}


def _io_mb(process: Process) -> float:
    text = read(f"/proc/{process.pid}/io")
    return (counter(text, "read_bytes:") + counter(text, "write_bytes:")) / 2**20
