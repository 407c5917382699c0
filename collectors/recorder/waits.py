"""Finds what one process waits for, and which processes could end that wait."""

import os
import re
import time
from collections.abc import Iterable, Sequence
from functools import cached_property
from typing import NamedTuple

from collectors.recorder import cgroups
from collectors.recorder.kernel_files import counter, link, read, rows
from collectors.recorder.mounts import MountEntry, infer_mount, mount_of, mounts_of, types_of_channel
from collectors.recorder.processes import (
    Process,
    arguments_of,
    children_of,
    descriptors_of,
    oldest_first,
    process_of,
    scheduled_s,
    threads_of,
    users_of,
)
from collectors.recorder.sockets import Sockets
from collectors.recorder.system_calls import Call, call_of
from ha_report.files.recorder_format import Fields

_LOCK_CHANNEL = re.compile(r"locks_|flock|setlk|lock_file_wait")
_MEMORY_CHANNEL = re.compile(r"mem_cgroup|over_high|reclaim|shrink_|swap")
_FROZEN_MOUNT_CHANNEL = re.compile(r"sb_start_write|percpu_rwsem_wait")
_STORAGE_CHANNEL = re.compile(
    r"io_sched|folio|page|buffer|bio|blk|dio|jbd2|xfs|xlog|ext4|btrfs|rq_qos|wb_wait|drbd|dm_|md_"
)
_MEASURE_S, _MAX_MEASURED = 0.25, 4
_STARVED_SHARE = 0.1  # of a processor, for a process that is ready to run
_MAX_OTHERS, _MAX_CONNECTIONS = 3, 32
_MAX_LOCK_HOLDERS = 16
_STANDARD_STREAMS = (0, 1, 2)


class Wait(NamedTuple):
    """What a process waits for."""

    fields: Fields
    blockers: Sequence[int] = ()  # the holder of a lock, a server, a tracer, the other end of a pipe
    clients: Sequence[int] = ()  # others that use the same server


class WaitFinder:
    """Serves one look, during which it reads each of the node's tables at most once."""

    def __init__(self) -> None:
        self._measured = 0

    @cached_property
    def mounts(self) -> list[MountEntry]:
        """The recorder's own mounts, by which it finds the control groups."""
        return mounts_of(os.getpid())

    @cached_property
    def _sockets(self) -> Sockets:
        return Sockets()

    def wait_of(self, process: Process) -> Wait:
        """Return the wait of a process; without the field "wait" if it is idle, waits for a child, or nothing tells."""
        thread, call = _waiting_thread(process)
        wait = self._wait(process.pid, thread, call) or Wait({})
        return wait._replace(fields={"channel": call.channel, **wait.fields})

    def _wait(self, pid: int, thread: Process, call: Call) -> Wait | None:
        membership = read(f"/proc/{pid}/cgroup")
        file = "" if call.descriptor is None else link(f"/proc/{pid}/fd/{call.descriptor}")
        if thread.state in "Tt":
            return Wait({"wait": "stopped"}, oldest_first([counter(read(f"/proc/{pid}/status"), "TracerPid:")]))
        if "refrigerator" in call.channel or cgroups.is_frozen(membership, self.mounts):
            return Wait({"wait": "frozen"})
        if _LOCK_CHANNEL.search(call.channel):
            return Wait({"wait": "lock", "object": file}, _lock_holders(pid, file))
        if types_of_channel(call.channel):
            return _storage_wait(pid, call, file)
        if thread.state in "RD" or _MEMORY_CHANNEL.search(call.channel):
            return self._starvation(thread, call, membership) or self._kernel_wait(thread, call, file, membership)
        return self._ordinary_wait(pid, call, file)

    def _ordinary_wait(self, pid: int, call: Call, file: str) -> Wait | None:
        if call.kind == "sleep":
            return _sleep(pid)
        if file.startswith("pipe:") or re.search(r"pipe|fifo|wait_for_partner", call.channel):
            return _pipe_wait(pid, file)
        if file.startswith("/dev/"):
            return Wait({"wait": "device", "object": file})
        if file:
            return self._connection_wait([file])
        if call.kind == "poll":
            files = descriptors_of(pid)
            return self._connection_wait(files[number] for number in files if number not in _STANDARD_STREAMS)
        return Wait({"wait": "semaphore"}) if "semtimedop" in call.channel else None

    def _starvation(self, thread: Process, call: Call, membership: str) -> Wait | None:
        """Watch a thread for a moment, to see whether it gets to run and whether a limit acts."""
        self._measured += 1
        if self._measured > _MAX_MEASURED:
            return None
        hits, (ran_s, _) = cgroups.limit_hits(membership, self.mounts), scheduled_s(thread.pid)
        time.sleep(_MEASURE_S)
        share = (scheduled_s(thread.pid)[0] - ran_s) / _MEASURE_S
        needs_memory = _MEMORY_CHANNEL.search(call.channel) is not None
        for (limit, group), count in cgroups.limit_hits(membership, self.mounts).items():
            has_grown = count > hits.get((limit, group), count)
            if limit == "cpu":
                is_held = has_grown and thread.state == "R"
            else:  # a group that only fills its cache hits the limit too, but then the thread is in a system call
                is_held = count > 0 if needs_memory else has_grown and thread.state == "D" and not call.kind
            if is_held:
                return Wait({"wait": f"{limit}-limit", "object": group.name})
        if needs_memory:
            return Wait({"wait": "memory"})
        later = process_of(thread.pid)
        if later and thread.state == later.state == "R":
            return Wait({"wait": "cpu" if ran_s and share < _STARVED_SHARE else "busy"})
        return None

    def _kernel_wait(self, thread: Process, call: Call, file: str, membership: str) -> Wait | None:
        if thread.state != "D" or re.search(r"fork|clone", call.channel):  # vfork waits for the child
            return None
        wait = _storage_wait(thread.pid, call, file)
        if _FROZEN_MOUNT_CHANNEL.search(call.channel) and wait.fields.get("object"):
            return Wait(wait.fields | {"wait": "frozen-mount"})
        if file.startswith("/") or _STORAGE_CHANNEL.search(call.channel):
            return wait._replace(fields=wait.fields | {"io_limit": cgroups.io_limited_group(membership, self.mounts)})
        return Wait({"wait": "kernel", "object": call.channel})

    def _connection_wait(self, files: Iterable[str]) -> Wait | None:
        """Return the wait for a connection that is stalled, or else for a client's newest one."""
        inodes = [int(file[len("socket:[") : -1]) for file in files if file.startswith("socket:[")]
        connections = [found for inode in inodes[-_MAX_CONNECTIONS:] if (found := self._sockets.connection(inode))]
        stalled = [connection for connection in connections if connection.is_stalled]
        if not stalled and (not connections or self._sockets.has_listener(inodes)):
            return None
        candidates = stalled or connections
        chosen = candidates[-1]
        others = {connection.address for connection in candidates} - {chosen.address}
        fields: Fields = {
            "wait": chosen.wait,
            "object": chosen.address,
            "protocol": chosen.protocol,
            "queue": chosen.queue,
            "retransmits": chosen.retransmits or None,
            "others": ",".join(sorted(others)[:_MAX_OTHERS]),
        }
        servers = _socket_users([chosen.server])
        if chosen.wait == "server":  # a server that forks may keep the connection that its child serves
            servers.reverse()
        return Wait(fields, servers[:1], _socket_users(chosen.other_clients)[-_MAX_OTHERS:])


def _waiting_thread(process: Process) -> tuple[Process, Call]:
    """Return a thread that hangs on a file, or else the first that does not merely wait for another thread."""
    others = filter(None, (process_of(thread) for thread in threads_of(process.pid) if thread != process.pid))
    calls = [(thread, call_of(thread.pid)) for thread in (process, *others)]
    for thread, call in calls:
        if thread.state == "D" or _LOCK_CHANNEL.search(call.channel) or types_of_channel(call.channel):
            return thread, call
    if "futex" not in calls[0][1].channel:
        return calls[0]
    return next(((thread, call) for thread, call in calls if call.kind in ("descriptor", "poll")), calls[0])


def _socket_users(inodes: Iterable[int]) -> list[int]:
    return oldest_first([pid for pid, _ in users_of({f"socket:[{inode}]" for inode in inodes if inode})])


def _lock_holders(pid: int, file: str) -> list[int]:
    """Return who holds a lock.  The kernel's table names who took it, but `flock 9` leaves it to its shell and ends."""
    taker = 0
    for row in rows("/proc/locks"):
        if row[1] != "->":
            taker = int(row[4])
        elif row[5] == str(pid) and file in descriptors_of(taker).values():
            return [taker]
    holders = [user for user, number in users_of({file}) if "\nlock:" in read(f"/proc/{user}/fdinfo/{number}")]
    return oldest_first(set(holders) - {pid})[:1]


def _sleep(pid: int) -> Wait:
    """Return a sleep, with an open file that another process has locked: SQLite, for one, polls for its locks.

    Files that the parent has open, too, were merely inherited.
    """
    files = {name for name in descriptors_of(pid).values() if name.startswith("/")}
    files -= set(descriptors_of(counter(read(f"/proc/{pid}/status"), "PPid:")).values())
    locks = rows("/proc/locks") if files else []
    writers = {int(row[4]) for row in locks if row[1] != "->" and row[3] == "WRITE"} - {pid}
    for writer in sorted(writers)[-_MAX_LOCK_HOLDERS:]:
        for number, name in descriptors_of(writer).items():
            if name in files and " WRITE " in read(f"/proc/{writer}/fdinfo/{number}"):
                return Wait({"wait": "sleep", "object": name}, [writer])
    return Wait({"wait": "sleep"})


def _named_paths(pid: int) -> list[str]:
    return re.findall(r"(?:^|[\s=<>'\"])(/[^\s'\";]*)", " ".join(arguments_of(pid)[1:]))


def _pipe_wait(pid: int, file: str) -> Wait | None:
    if not file.startswith("pipe:"):  # while a named pipe is being opened, only the arguments can tell which
        paths = [file] if file else _named_paths(pid)
        is_known = len(paths) == 1 and (file or paths[0] not in descriptors_of(pid).values())
        return Wait({"wait": "fifo", "object": paths[0] if is_known else None})
    if children_of(pid):
        return None
    ends = {user: counter(read(f"/proc/{user}/fdinfo/{number}"), "flags:") % 2 for user, number in users_of({file})}
    return Wait({"wait": "pipe"}, oldest_first([user for user in ends if ends[user] != ends.get(pid)])[-1:])


def _storage_wait(pid: int, call: Call, file: str) -> Wait:
    if re.match(r"/dev/(?!shm/)", file):
        return Wait({} if file == "/dev/fuse" else {"wait": "device", "object": file})
    mounts = mounts_of(pid)
    if file.startswith("/"):
        mount = mount_of(file, mounts)
    else:
        open_files = [
            name for name in (link(f"/proc/{pid}/cwd"), *descriptors_of(pid).values()) if name.startswith("/")
        ]
        mount = infer_mount(call.channel, [_named_paths(pid), open_files], mounts)
    if mount is None:
        return Wait({"wait": "mount"})
    servers = []
    if mount.type.startswith("fuse"):
        servers = oldest_first([user for user, _ in users_of({"/dev/fuse"}) if mount.point in arguments_of(user)])
    return Wait({"wait": "mount", "object": mount.point, "type": mount.type, "source": mount.source}, servers[:1])
