"""Finds the faults that a node's processes, mounts and service logs show without any query.

Sources: SyncRepWaitForLSN(), RecoveryRequiresIntParameter() and InitPostgres() of PostgreSQL; ps(1).
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, quotes
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.cluster.nodes.node_paths import cluster_mounts
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import ONE_BURST, SETTLED
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.evidence.repeated_errors import collected_us
from ha_report.evidence.unnoticed.model import Ailment, UnnoticedFault
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.model import has_exact_begin
from ha_report.history.nodes.full_file_systems import full_file_systems, mount_point_of
from ha_report.history.nodes.last_look import is_current, processes_of, suspended_twice
from ha_report.history.periods import history_of
from ha_report.logs.lines.named_things import Message
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import service_messages

_WAITING_COMMIT = lazy_compile(r"(?:\d\)|\[local\]) [A-Z ]{1,40} waiting for ")
_WAL_SENDER = lazy_compile(r" wal ?sender ")
_NO_SLOT = lazy_compile(r"FATAL: .{0,20}(?:remaining connection slots are reserved|too many clients already)")
_LOW_SETTING = lazy_compile(
    r"(?P<name>max_[a-z_]+) = (?P<value>\d{1,9}) is a lower setting than on the primary server, where its value was (?P<limit>\d{1,9})"
)
_NEW_RUN = lazy_compile(r"database system is (?:ready to accept|shut down)")
_NO_SPACE = lazy_compile(r"(?i)(?<!add_watch: )no space left on device|disk (?:is )?full|short write")
_MIN_REFUSALS = 3
_READ_ONLY_TYPES = ("iso9660", "squashfs", "udf", "erofs")


def process_faults(data: ClusterData, resource: str, node: str) -> Iterator[UnnoticedFault]:
    """Yield what the lists of processes prove.

    Any commit waits for a moment, and all do while a standby reconnects, so that alone is no fault.  Nor is a suspended
    job that the service has merely started.
    """
    processes, own_pids = processes_of(data, resource, node), set(needs_of(data, node, resource).pids)
    programs = {each.program for each in processes if each.pid in own_pids}
    suspended = [each for each in processes if each.program in programs and each.pid in suspended_twice(data, node)]
    servers = [each for each in processes if each.program == "postgres"]
    waiting = [each for each in servers if _WAITING_COMMIT.search(each.command)]
    senders = [each for each in servers if _WAL_SENDER.search(each.command)]
    stuck = [each for each in senders if each.pid in suspended_twice(data, node)]
    has_piled_up = 2 * len(waiting) > len(servers)  # the standby may have a second sender by now
    is_held_up = has_piled_up or stuck == senders
    if stuck and waiting and is_held_up:
        proof = tuple(each.line for each in (*stuck, waiting[0]))
        yield UnnoticedFault(Ailment.COMMITS_WAIT, proof, pids=tuple(str(each.pid) for each in stuck))
    if suspended:
        proof = tuple(each.line for each in suspended)
        yield UnnoticedFault(Ailment.SUSPENDED, proof, pids=tuple(str(each.pid) for each in suspended))


def mount_faults(data: ClusterData, resource: str, node: str) -> Iterator[UnnoticedFault]:
    """Yield a file system that is read-only, although the cluster mounted it for writing or a service writes to it."""
    mounts = [mount_of(data, node, need.path) for need in needs_of(data, node, resource).paths("writes")]
    mounts = [mount for mount in mounts if mount and mount.directory not in cluster_mounts(data)]
    parameters = parameters_of(data, resource) or {}
    if agent_type(agent_of(data, resource)) == "Filesystem" and "ro" not in parameters.get("options", "").split(","):
        directory = parameters.get("directory", "").rstrip("/")
        own = mount_of(data, node, directory) if directory else None
        mounts = [own] if own and own.directory == directory else []
    for mount in filter(None, mounts):
        is_read_only = "ro" in mount.options and mount.type not in _READ_ONLY_TYPES
        if is_read_only and is_current(data, mount.source.file):
            yield UnnoticedFault(Ailment.READ_ONLY, quotes(data, [mount.source]), culprit=mount.directory)


def space_faults(data: ClusterData, resource: str, node: str) -> Iterator[UnnoticedFault]:
    """Yield a file system that is full, if the service has complained since its start that it cannot write to it."""
    if not (full := full_file_systems(data).get(node)):
        return
    # Redis and other servers save their data in their working directory, and keep no such file open.
    written = [need.path for need in needs_of(data, node, resource).paths("writes", "cwd") if need.path != "/"]
    for message in reversed(_own_messages(data, resource, node, margin_us=0)):
        paths = (Message(message.text).paths or written) if _NO_SPACE.search(message.text) else ()
        for mount_point in (mount_point_of(data, node, path) for path in paths):
            if mount_point and mount_point in full:
                proof = (message.lines[0], *quotes(data, [full[mount_point].source]))
                yield UnnoticedFault(Ailment.NO_SPACE, proof, culprit=mount_point, time_us=message.time_us)
                return


def _own_messages(data: ClusterData, resource: str, node: str, margin_us: int) -> list[LogMessage]:
    """Return the last messages of a service, from a margin before its start."""
    voice, run = voice_of_resource(data, resource), history_of(data).last(resource).get(node)
    begin_us = run.begin_us - margin_us if run and has_exact_begin(run) else START_OF_TIME
    logged = service_messages(data, node, TimeRange(begin_us, end_of_logs(data)), voice.has_log)
    return [each for each in logged if each.node == node and voice.wrote(each)]


def postgresql_messages(data: ClusterData, resource: str, node: str) -> list[LogMessage]:
    """Return the last messages of a PostgreSQL server since its start; none for any other resource."""
    if agent_type(agent_of(data, resource)) not in ("pgsql", "pgsqlms") or collected_us(data) is None:
        return []
    own = reversed(_own_messages(data, resource, node, SETTLED))
    return list(takewhile(lambda each: not _NEW_RUN.search(each.text), own))[::-1]


def slot_faults(data: ClusterData, messages: Sequence[LogMessage]) -> Iterator[UnnoticedFault]:
    """Yield that the server was still turning clients away, in more than one burst, when its log was collected."""
    since_us = (collected_us(data) or END_OF_TIME) - ONE_BURST if messages else END_OF_TIME
    refusals = [each for each in messages if each.time_us >= since_us and _NO_SLOT.search(each.text)]
    if len({each.time_us // SECOND for each in refusals}) >= _MIN_REFUSALS:
        yield UnnoticedFault(Ailment.NO_SLOTS, refusals[-1].lines[:1])


def setting_faults(messages: Sequence[LogMessage]) -> Iterator[UnnoticedFault]:
    """Yield the setting for which a standby has paused its replay.  Only a restart ends such a pause."""
    lines = [(message, line) for message in messages for line in message.lines]
    pauses = [line for _, line in lines if "recovery has paused" in line.text]
    for message, line in lines if pauses else ():
        if low := _LOW_SETTING.search(line.text):
            yield UnnoticedFault(
                Ailment.SETTING_TOO_LOW,
                (line, pauses[-1]),
                culprit=low["name"],
                value=int(low["value"]),
                limit=int(low["limit"]),
                time_us=message.time_us,
            )
