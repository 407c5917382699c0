"""The mounts of a process, and which of them it hangs on."""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from collectors.recorder.kernel_files import rows

# Kernel functions in which a process sleeps, and the file systems that they belong to.
_FILE_SYSTEMS = (
    (r"fuse|request_wait_answer", ("fuse",)),
    (r"nfs|rpc_", ("nfs",)),
    (r"cifs|smb|wait_for_response", ("cifs", "smb3")),
    (r"gfs2|ocfs2", ("gfs2", "ocfs2")),
    (r"ceph", ("ceph",)),
    (r"autofs", ("autofs",)),
)
_WITHOUT_STORAGE = frozenset("proc sysfs tmpfs devtmpfs devpts cgroup cgroup2 fusectl nfsd".split())


class MountEntry(NamedTuple):
    """A line of mountinfo."""

    point: str
    root: str
    type: str
    source: str
    options: str


def mounts_of(pid: int) -> list[MountEntry]:
    """Return the mounts that a process sees."""
    mounts = []
    for row in rows(f"/proc/{pid}/mountinfo"):
        words = [re.sub(r"\\([0-7]{3})", lambda code: chr(int(code[1], 8)), word) for word in row]
        tail = words[words.index("-") + 1 :]
        mounts.append(MountEntry(words[4], words[3], tail[0], tail[1], tail[-1]))
    return mounts


def mount_of(path: str, mounts: Sequence[MountEntry]) -> MountEntry | None:
    """Return the mount that a path lies on, by its name alone."""
    above = [mount for mount in reversed(mounts) if f"{path}/".startswith(mount.point.rstrip("/") + "/")]
    return max(above, key=lambda mount: len(mount.point), default=None)


def types_of_channel(channel: str) -> tuple[str, ...]:
    """Return the types of file system that a wait channel belongs to; none if it does not tell."""
    return next((types for pattern, types in _FILE_SYSTEMS if re.search(pattern, channel)), ())


def infer_mount(channel: str, hints: Iterable[Sequence[str]], mounts: Sequence[MountEntry]) -> MountEntry | None:
    """Return the only mount that fits a wait channel and the first useful list of paths; None if several or none do."""
    if types := types_of_channel(channel):
        fitting = {mount for mount in mounts if mount.type.startswith(types)}
    else:
        fitting = {mount for mount in mounts if mount.point != "/"}  # every process names something on the root
    fitting = {mount for mount in fitting if mount.type not in _WITHOUT_STORAGE}
    for paths in hints:
        if named := fitting.intersection(mount_of(path, mounts) for path in paths):
            return next(iter(named)) if len(named) == 1 else None
    return fitting.pop() if types and len(fitting) == 1 else None
