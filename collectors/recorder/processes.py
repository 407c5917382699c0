"""What /proc says about a process.  Source: proc(5)."""

import os
import re
import time
from collections.abc import Collection, Iterator
from typing import NamedTuple

from collectors.recorder.kernel_files import MAX_THREADS, blocked_reads, link, numbers_in, read

_TICKS_PER_S = os.sysconf("SC_CLK_TCK")
_PAGE_MB = os.sysconf("SC_PAGE_SIZE") / 2**20
_MAX_THREADS, _MAX_DESCRIPTORS, _MAX_ANCESTORS, _MAX_COMMAND_BYTES = 64, 1024, 12, 1024
_SEARCH_CPU_S = 0.4
_INTERPRETER = re.compile(r"(?:ba|da|k|z|t?c)?sh|(?:platform-)?python[\d.]*|perl|ruby")
_SCRIPT = re.compile(r"/[\w./@+-]*\w(?= |$)|[\w./-]+\.(?:py|sh|pl|rb)$")
_WRAPPERS = frozenset("sh bash dash flock nice ionice timeout env run-parts su sudo runuser".split())


class Process(NamedTuple):
    """A process or a thread at one moment."""

    pid: int
    name: str  # at most 15 characters
    state: str
    parent: int
    began_s: float  # since the boot
    cpu_s: float
    memory_mb: float


def uptime_s() -> float:
    """Return the time since the boot, which no change of the date affects."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def process_of(pid: int) -> Process | None:
    """Return a process; None if it has ended."""
    head, _, tail = read(f"/proc/{pid}/stat").rpartition(") ")
    words = tail.split(maxsplit=22)
    if not words or words[0] in "ZX":
        return None
    return Process(
        pid=pid,
        name=head.partition("(")[2],
        state=words[0],
        parent=int(words[1]),
        began_s=int(words[19]) / _TICKS_PER_S,
        cpu_s=(int(words[11]) + int(words[12])) / _TICKS_PER_S,
        memory_mb=int(words[21]) * _PAGE_MB,
    )


def threads_of(pid: int) -> list[int]:
    """Return the first threads of a process."""
    return numbers_in(f"/proc/{pid}/task", _MAX_THREADS)


def children_of(pid: int) -> list[int]:
    """Return the children of a process, the oldest first."""
    return [int(child) for thread in threads_of(pid) for child in read(f"/proc/{pid}/task/{thread}/children").split()]


def scheduled_s(pid: int) -> tuple[float, float]:
    """Return how long a thread has run, and how long it has waited for a processor; zeros if the kernel does not count."""
    ran, queued, *_ = read(f"/proc/{pid}/schedstat").split() or ["0", "0"]
    return int(ran) / 1e9, int(queued) / 1e9


def arguments_of(pid: int) -> list[str]:
    """Return a command line; none while many reads hang, as this is the one that is most likely to."""
    if len(blocked_reads()) >= MAX_THREADS // 2:
        return []
    return [word for word in read(f"/proc/{pid}/cmdline", _MAX_COMMAND_BYTES).split("\0") if word]


def command_line(arguments: list[str]) -> str:
    """Join arguments.  Those with spaces are quoted, so that masking sees where a secret ends."""
    words = arguments[:1]
    for word in arguments[1:]:
        quote = '"' if "'" in word else "'"
        words.append(f"{quote}{word}{quote}" if re.search(r"[\s;&|]", word) else word)
    return " ".join(words).strip()


def program_of(process: Process) -> str:
    """Return the name by which people know a process: that of the script, if it runs one."""
    first, *others = arguments_of(process.pid) or [""]
    is_title = first.startswith(f"{process.name}: ")  # which a server sets itself, and which can end with any path
    program = process.name if is_title else first.rpartition("/")[2]
    operand = next((word for word in others if not word.startswith("-")), "")
    if _INTERPRETER.fullmatch(program) and (script := _SCRIPT.match(operand)):
        return script[0].rpartition("/")[2]
    return program.split()[0].rstrip(":") if program.strip() and program.startswith(process.name) else process.name


def unit_of(pid: int) -> str:
    """Return the systemd unit of a process, if any."""
    units = re.findall(r"/([^/\n]+\.(?:service|scope|mount))(?=/|$)", read(f"/proc/{pid}/cgroup"), re.MULTILINE)
    return units[-1] if units else ""


def cron_job_of(process: Process) -> str:
    """Return the program that cron started, if a process descends from one."""
    lineage = [process]
    while len(lineage) < _MAX_ANCESTORS and (parent := process_of(lineage[-1].parent)):
        if parent.name.lower() in ("cron", "crond", "anacron"):
            programs = [program_of(ancestor) for ancestor in reversed(lineage)]
            return next((program for program in programs if program not in _WRAPPERS), programs[-1])
        lineage.append(parent)
    return ""


def descriptors_of(pid: int) -> dict[int, str]:
    """Return the names of the files that a process has open."""
    return {number: link(f"/proc/{pid}/fd/{number}") for number in numbers_in(f"/proc/{pid}/fd", _MAX_DESCRIPTORS)}


def users_of(names: Collection[str]) -> Iterator[tuple[int, int]]:
    """Yield each process and descriptor that has one of these files open, as far as a short search gets."""
    deadline_s = time.thread_time() + _SEARCH_CPU_S
    for pid in _from_both_ends(numbers_in("/proc") if names else []):
        if time.thread_time() > deadline_s:
            return
        yield from ((pid, number) for number, name in descriptors_of(pid).items() if name in names)


def _from_both_ends(pids: list[int]) -> Iterator[int]:
    """Yield new and old processes in turn: a holder is most often a recent job or a daemon, not one of a crowd."""
    for turn in range(len(pids)):
        yield pids[turn // 2] if turn % 2 else pids[-1 - turn // 2]


def oldest_first(pids: Collection[int]) -> list[int]:
    """Sort processes by their start, and drop those that have ended.

    A child often starts in the same clock tick as its parent, and has the lower number if the numbers have wrapped around.
    """
    distinct = set(pids)
    alive = [process for process in map(process_of, sorted(distinct)) if process]
    alive.sort(key=lambda process: (process.began_s, process.parent in distinct))
    return [process.pid for process in alive]
