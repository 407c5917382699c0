"""Finds the error that a running service has begun to repeat in its own log, and still repeats at the end."""

from collections import defaultdict
from collections.abc import Callable, Sequence
from itertools import pairwise
lazy from statistics import median_high

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LASTING_STATE, ONE_BURST, ONE_COLLECTION
from ha_report.common.message_clarity import Clarity, clarity
from ha_report.common.times import SECOND
from ha_report.evidence.routine import reports_trouble
from ha_report.evidence.validity.attempts import launched_us
from ha_report.evidence.validity.errors import valid_at
from ha_report.evidence.voice import voice_of_resource
from ha_report.facts.model import FactKind
from ha_report.facts.of_runs import runs_of
from ha_report.history.run_intervals import RunInterval
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import service_messages

_MIN_REPEATS = 5


def repeated_error(data: ClusterData, run: RunInterval, is_fault: Callable[[LogMessage], bool]) -> Sequence[LogMessage]:
    """Return the repeats of the first such error that gives a reason; empty if there is none.

    A message that `is_fault` recognises comes first, and need not be new: it may fill all that was kept of the log.
    """
    voice, end_us = voice_of_resource(data, run.resource), end_of_logs(data)
    started_us = _start_of(data, run)
    log_begins: dict[str | None, int] = {}
    by_shape = defaultdict(list)
    period = TimeRange(max(0, started_us - LASTING_STATE), end_us)
    logged = list(filter(voice.wrote, service_messages(data, run.node, period, voice.has_log)))
    for message in logged:
        log_begins.setdefault(message.origin, max(message.time_us, started_us))
    for message in valid_at(data, run.resource, logged):
        by_shape[message.shape].append(message)
    end_us = collected_us(data) or end_us
    lasting = [repeats for repeats in by_shape.values() if _lasts(repeats, end_us)]
    for repeats in lasting:
        if _lasts([message for message in repeats if message.time_us >= started_us], end_us) and is_fault(repeats[-1]):
            return repeats
    for repeats in lasting:
        first = repeats[0]
        quiet_us = first.time_us - log_begins[first.origin]
        if quiet_us >= max(LASTING_STATE, _long_pause(repeats)) and _is_error_with_reason(first):
            return repeats
    return ()


def collected_us(data: ClusterData) -> int | None:
    """Return when a collector took the status.  It reads the services' logs right after, and slow items much later."""
    statuses = (status for status in data.current_snapshots if status.format != "cib" and status.file in data.collected)
    return max((status.time_us for status in statuses if status.time_us), default=None)


def _start_of(data: ClusterData, run: RunInterval) -> int:
    """Return when a run began; 0 if the files only find the service running, as its start precedes them."""
    runs = [each.fact for each in runs_of(data, FactKind.RAN).get(run.resource, ()) if each.fact.node == run.node]
    return 0 if len(runs) == 1 and not runs[0].was_started else launched_us(data, run)


def _long_pause(repeats: Sequence[LogMessage]) -> int:
    """Return a time that is too long to lie between two repeats."""
    return 2 * (repeats[-1].time_us - repeats[0].time_us) // (len(repeats) - 1)


def _lasts(repeats: Sequence[LogMessage], end_us: int) -> bool:
    if len(repeats) < _MIN_REPEATS or repeats[-1].time_us - repeats[0].time_us < ONE_BURST:
        return False
    # One long pause between two bursts raises the mean, but is not the pace of the error.
    seconds = sorted({message.time_us // SECOND for message in repeats})
    usual_us = median_high(later - earlier for earlier, later in pairwise(seconds)) * SECOND
    return end_us - repeats[-1].time_us <= min(_long_pause(repeats), 2 * usual_us) + ONE_COLLECTION


def _is_error_with_reason(message: LogMessage) -> bool:
    return message.level != "warning" and reports_trouble(message) and clarity(message.text) >= Clarity.REASON
