"""Finds the Redis primaries whose log shows that they keep failing to save their data.

Such a server refuses all writes, unless stop-writes-on-bgsave-error is off.  Source: rdb.c and server.c of Redis.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.model.core import UNPROMOTED
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import ONE_BURST
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import Bounds, at, within
from ha_report.common.translation import Phrase
from ha_report.evidence.repeated_errors import repeated_error
from ha_report.evidence.voice import voice_of_resource
from ha_report.facts.lapse import Lapse
from ha_report.history.nodes.database_samples import database_looks
from ha_report.history.run_intervals import RunInterval, all_run_intervals
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import service_messages

_FAILED_SAVE = lazy_compile(r"RDB file .{1,300} for saving: |Write error saving DB on disk|Error moving temp DB file")


def failed_save_lapses(data: ClusterData) -> Iterator[Lapse]:
    """Yield a possible outage for each such primary.  A server that was asked has said whether it takes writes."""
    for run in all_run_intervals(data):
        if not _is_running_primary(data, run) or (run.resource, run.node) in database_looks(data):
            continue
        repeats = repeated_error(data, run, _is_failed_save)
        if repeats and _is_failed_save(first := repeats[0]):
            why = Phrase("{resource} on {node} could not save its data", resource=run.resource, node=run.node)
            begin = _onset(data, run, first)
            yield Lapse(run.resource, begin, None, is_certain=False, why=why, node=run.node, sources=(first.source,))


def _onset(data: ClusterData, run: RunInterval, first: LogMessage) -> Bounds:
    """Return when the saves of `run` began to fail.  That may be before the `first` one, if the log begins with it."""
    if first.time_us <= run.begin_us:
        return within(run.begin_us if run.first.is_exact else None, run.begin_us)
    voice = voice_of_resource(data, run.resource)
    earlier = service_messages(data, run.node, TimeRange(run.begin_us, first.time_us - ONE_BURST), voice.has_log)
    if any(message.origin == first.origin for message in earlier):
        return at(first.time_us)
    return within(run.begin_us if run.first.is_exact else None, first.time_us)


def _is_running_primary(data: ClusterData, run: RunInterval) -> bool:
    is_redis = agent_type(agent_of(data, run.resource)) == "redis"
    return is_redis and run.end_us is None and run.role not in UNPROMOTED


def _is_failed_save(message: LogMessage) -> bool:
    return _FAILED_SAVE.search(message.text) is not None
