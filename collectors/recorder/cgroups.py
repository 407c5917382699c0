"""The limits of control groups.  Source: the kernel's admin-guide/cgroup-v2 and cgroup-v1."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from collectors.recorder.kernel_files import counter, read
from collectors.recorder.mounts import MountEntry

_IO_LIMITS = (
    "io.max",
    *(f"blkio.throttle.{way}_{unit}_device" for way in ("read", "write") for unit in ("bps", "iops")),
)


class Group(NamedTuple):
    """A control group."""

    name: str
    folder: str


def groups_of(membership: str, controller: str, mounts: Sequence[MountEntry]) -> Iterator[Group]:
    """Yield a process's group for a controller, then those above it; `membership` is the text of /proc/PID/cgroup."""
    lines = [line.split(":", 2) for line in membership.split("\n") if line]
    paths = {name: path for _, names, path in lines for name in names.split(",")}
    if controller in paths:
        fitting = (mount for mount in mounts if mount.type == "cgroup" and controller in mount.options.split(","))
    else:
        fitting = (mount for mount in mounts if mount.type == "cgroup2")
    path = paths.get(controller) or paths.get("", "")
    mount = next((mount for mount in fitting if path.startswith(mount.root)), None)
    if mount is None or "/.." in path:  # outside our namespace
        return
    names = [name for name in path.removeprefix(mount.root).split("/") if name]
    for depth in range(len(names), -1, -1):
        yield Group(names[depth - 1] if depth else "/", "/".join([mount.point, *names[:depth]]))


def throttled_s(group: Group) -> float:
    """Return how long a group's own processor limit has held it back."""
    text = read(f"{group.folder}/cpu.stat")
    return counter(text, "throttled_usec ") / 1e6 + counter(text, "throttled_time ") / 1e9


def limit_hits(membership: str, mounts: Sequence[MountEntry]) -> dict[tuple[str, Group], int]:
    """Return counters that grow while a limit acts on a process, by the limit and its group."""
    hits = {
        ("cpu", group): counter(read(f"{group.folder}/cpu.stat"), "nr_throttled ")
        for group in groups_of(membership, "cpu", mounts)
    }
    for group in groups_of(membership, "memory", mounts):
        events = read(f"{group.folder}/memory.events.local") or read(f"{group.folder}/memory.events")
        failures = counter(read(f"{group.folder}/memory.failcnt"), "")
        hits["memory", group] = counter(events, "high ") + counter(events, "max ") + failures
    return hits


def io_limited_group(membership: str, mounts: Sequence[MountEntry]) -> str:
    """Return the group that limits the I/O of a process, if any.  No counter says whether the limit is reached."""
    groups = groups_of(membership, "blkio", mounts)
    return next(
        (group.name for group in groups if any(read(f"{group.folder}/{name}").strip() for name in _IO_LIMITS)), ""
    )


def is_frozen(membership: str, mounts: Sequence[MountEntry]) -> bool:
    """Say whether the group of a process is frozen."""
    return any(
        counter(read(f"{group.folder}/cgroup.events"), "frozen ") or read(f"{group.folder}/freezer.state") == "FROZEN\n"
        for controller in ("freezer", "unified")
        for group in list(groups_of(membership, controller, mounts))[:1]
    )


def members_of(membership: str, mounts: Sequence[MountEntry]) -> list[int]:
    """Return the processes that share a unit with a process."""
    for controller in ("name=systemd", "unified"):
        for group in groups_of(membership, controller, mounts):
            return [*map(int, read(f"{group.folder}/cgroup.procs").split())] if group.name != "/" else []
    return []
