"""What the pending operations waited for when the files were collected.  collectors/node/pending.sh describes the file."""

from typing import Literal, NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.bundle_format import PENDING_FILE
from ha_report.history.nodes.last_look import latest_sections, processes_of, with_descendants
from ha_report.history.nodes.lock_holders import held_locks

_HOLDER = lazy_compile(r"(?P<pid>\d{1,9}) (?P<program>\S+) (?P<unit>\S+) (?P<path>/.*)")
_LOCK = lazy_compile(r"lock \d+ \S+ (?P<file>\S+)")
_CONNECTION = lazy_compile(r"connection \d+ \S+ \S+ (?P<address>\S+) (?P<port>\d+)")
_LOCK_CHANNELS = ("locks_lock_inode_wai", "flock_lock_", "fcntl_setlk")  # as ps shortens them


class Holder(NamedTuple):
    """A process that holds a lock, or keeps a file system busy."""

    pid: int
    program: str
    unit: str | None  # the systemd unit whose main process it is
    path: str
    line: Evidence


class PendingWait(NamedTuple):
    """What an operation waits for."""

    kind: Literal["lock", "connection", "mount"]
    proof: tuple[Evidence, ...]
    holders: tuple[Holder, ...] = ()
    address: str = ""
    port: str = ""


def wait_of(data: ClusterData, resource: str, node: str, operation: str) -> PendingWait | None:
    """Return what the pending `operation` of `resource` waits for, if the files of `node` show that."""
    for line in _section(data, node, "waits", resource, operation):
        if (lock := _LOCK.fullmatch(line.text)) and (holders := _holders(data, node, "holders", lock["file"])):
            return PendingWait("lock", (holders[0].line, line), holders)
        if connection := _CONNECTION.fullmatch(line.text):
            return PendingWait("connection", (line,), address=connection["address"], port=connection["port"])
    if operation == "stop" and (users := mount_users(data, resource, node)):
        return PendingWait("mount", (users[0].line,), users)
    return _wait_in_process_list(data, resource, node)


def mount_users(data: ClusterData, resource: str, node: str) -> tuple[Holder, ...]:
    """Return the processes that use a file system whose stop is pending or has failed."""
    return _holders(data, node, "users", resource)


def _section(data: ClusterData, node: str, *words: str) -> list[Evidence]:
    """Return the lines below the heading `words` in the collector's file on the pending operations of `node`."""
    return next((lines for heading, lines in latest_sections(data, node, PENDING_FILE) if (*heading,) == words), [])


def _holders(data: ClusterData, node: str, *heading: str) -> tuple[Holder, ...]:
    return tuple(
        Holder(int(row["pid"]), row["program"], None if row["unit"] == "-" else row["unit"], row["path"], line)
        for line in _section(data, node, *heading)
        if (row := _HOLDER.fullmatch(line.text))
    )


def _wait_in_process_list(data: ClusterData, resource: str, node: str) -> PendingWait | None:
    """Return the lock that a process of `resource` waits for, if other processes lock just one of the open files."""
    own = processes_of(data, resource, node)
    waiter = next((each for each in own if each.channel.startswith(_LOCK_CHANNELS)), None)
    if waiter is None:
        return None
    paths, pids = (
        {need.path for need in needs_of(data, node, resource).paths("reads", "writes")},
        {each.pid for each in own},
    )
    locks = [lock for lock in held_locks(data, node) if lock.path in paths and lock.pid not in pids]
    family = with_descendants(data, node, (lock.pid for lock in locks))
    if len({lock.path for lock in locks}) != 1 or not family:
        return None
    holders = tuple(Holder(each.pid, each.program, None, locks[0].path, each.line) for each in family)
    return PendingWait("lock", (*quotes(data, [locks[0].source]), waiter.line), holders)
