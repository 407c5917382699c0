"""Judges the answers of a database.  Only what two samples show is a fault.

Sources: processCommand() and getMaxmemoryState() of Redis, for when it refuses a write; Galera's status variables.
"""

from collections.abc import Iterator, Mapping

from ha_report.cluster.model.core import Evidence
from ha_report.evidence.unnoticed.model import Ailment, UnnoticedFault
from ha_report.history.nodes.database_samples import DatabaseLook, Sample

_STILL_FULL = 0.95  # of the connections
# A value that is a fault by itself.
_BAD_VALUES = (
    ("aof_last_write_status", "err", Ailment.CANNOT_SAVE),
    ("wsrep_ready", "OFF", Ailment.NOT_READY),
    ("result", "silent", Ailment.SILENT),
    ("replay_paused", "true", Ailment.REPLAY_PAUSED),
)


def sampled_faults(look: DatabaseLook, peers: Mapping[str, DatabaseLook]) -> Iterator[UnnoticedFault]:
    """Yield the faults of an instance.  `peers` are the looks at all instances of its resource, by node."""
    for name, value, ailment in _BAD_VALUES:
        if line := look.lasting(name).get(value):
            yield UnnoticedFault(ailment, (line,))
    if _stays_full(look):
        limit = max(sample.number("limit_in_files") for sample in look)
        yield UnnoticedFault(
            Ailment.AT_LIMIT if limit else Ailment.NO_SLOTS,
            (*look.last.proof("connections", "result"), *look.first.proof("limit_in_files")),
            value=look.last.number("connections"),
            limit=limit,
        )
    yield from _stuck_processes(look)
    if "master" in look.lasting("role"):
        yield from _refused_writes(look)
    if "true" in look.lasting("wsrep_flow_control_active") and not look.growth("wsrep_last_committed"):
        asking = {node: line for node, peer in peers.items() if (line := _request_for_pause(peer))}
        proof = (*asking.values(), *look.last.proof("wsrep_flow_control_active"))
        yield UnnoticedFault(Ailment.FLOW_CONTROL, proof, culprit=next(iter(asking), ""))


def _stays_full(look: DatabaseLook) -> bool:
    """Say whether a server was full or stuck at first, and then full.  A few clients always come and go."""
    first, last = look
    was_bad = first.text("result") in ("full", "silent") or bool(first.text("waiting_commit"))
    is_full = last.text("result") == "full" and last.number("connections") >= _STILL_FULL * first.number("connections")
    return first is not last and was_bad and is_full


def _request_for_pause(look: DatabaseLook) -> Evidence | None:
    return look.lasting("wsrep_flow_control_requested").get("true")


def _stuck_processes(look: DatabaseLook) -> Iterator[UnnoticedFault]:
    lines = {text.partition(" ")[0]: line for text, line in look.lasting("suspended").items()}
    suspended = {pid: line for pid, line in lines.items() if pid.isdecimal()}
    if waiting := list(look.lasting("waiting_commit").values()):
        senders = {pid: line for pid, line in suspended.items() if line.text.endswith(" walsender")}
        yield UnnoticedFault(Ailment.COMMITS_WAIT, (*senders.values(), waiting[0]), pids=tuple(senders))
    if suspended:
        yield UnnoticedFault(Ailment.SUSPENDED, tuple(suspended.values()), pids=tuple(suspended))


def _refused_writes(look: DatabaseLook) -> Iterator[UnnoticedFault]:
    last = look.last
    is_at_limit = "noeviction" in look.lasting("maxmemory_policy") and all(map(_exceeds_maxmemory, look))
    if is_at_limit or look.growth("errorstat_OOM") > 0:
        proof = last.proof("maxmemory", "used_memory", "maxmemory_policy", "errorstat_OOM")
        yield UnnoticedFault(
            Ailment.OUT_OF_MEMORY, proof, value=last.number("used_memory"), limit=last.number("maxmemory")
        )
    if look.growth("errorstat_MISCONF") > 0:  # a failed snapshot alone is harmless with some settings
        yield UnnoticedFault(Ailment.CANNOT_SAVE, last.proof("rdb_last_bgsave_status", "errorstat_MISCONF"))
    if line := look.lasting("min_slaves_good_slaves").get("0"):
        yield UnnoticedFault(Ailment.NO_REPLICA, (line,))


def _exceeds_maxmemory(sample: Sample) -> bool:
    return 0 < sample.number("maxmemory") < sample.number("used_memory") - sample.number("mem_not_counted_for_evict")
