"""A line of an operation holds for that attempt only.  Within one second, the order of its log decides."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import between, events_about, results_of, timed_between
from ha_report.cluster.model.core import OcfRc, Source
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LOG_LAG, ROUNDING, TROUBLE_ONSET, USUAL_TIMEOUT
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.operations.agent_log import is_of_other_operation
from ha_report.history.run_intervals import RunInterval
from ha_report.logs.reader.message import LogMessage

_COMPLAINT_LEVELS = ("crit", "error", "warning")


def since_known_well(data: ClusterData, trouble: Trouble, period: TimeRange) -> TimeRange:
    """Extend the period of a first monitor back to the start.  Other operations can hold it up for longer than its interval."""
    if trouble.operation != "monitor" or not trouble.resource:
        return period
    results = between(results_of(data, trouble.resource), period.begin_us - TROUBLE_ONSET, period.end_us)
    good = [event for event in results if event.node == trouble.node and event.rc in (OcfRc.OK, OcfRc.RUNNING_PROMOTED)]
    if good and good[-1].operation == "start" and (started_us := good[-1].time_us):
        return period._replace(begin_us=min(period.begin_us, started_us - ROUNDING))
    return period


def launched_us(data: ClusterData, run: RunInterval) -> int:
    """Return from when on a service's lines belong to a run: it already logs while the agent waits for it to start."""
    requests = events_about(data, [run.resource], "operation-started", "operation-requested")
    earlier = timed_between(requests, run.begin_us - USUAL_TIMEOUT, run.begin_us - 1)
    last = next((event for event in reversed(earlier) if event.node == run.node), None)
    return last.time_us if last and last.operation == "start" else run.begin_us


def of_attempt(data: ClusterData, trouble: Trouble, messages: list[LogMessage]) -> list[LogMessage]:
    """Drop those of a resource's messages that belong to the operations before and after the failed one."""
    if trouble.operation == "start":
        messages = _after_previous_stop(messages)
    messages = [message for message in messages if not _is_of_passed_monitor(trouble, message)]
    messages = [message for message in messages if not _is_of_other_run(data, trouble, message)]
    if not messages:
        return []
    earlier = list(_earlier_results(data, trouble, messages[0].second_us))
    return [
        message
        for message in messages
        if not is_of_recovery(trouble, message.source) and not any(_led_to(message, result) for result in earlier)
    ]


def is_of_recovery(trouble: Trouble, source: Source) -> bool:
    """Say whether a line follows the result of a failed monitor.  A failed start can still log its reason then."""
    return trouble.operation == "monitor" and follows_report(trouble, source)


def follows_report(trouble: Trouble, *copies: Source) -> bool:
    """Say whether a line stands below the report of a trouble, in any log that has both."""
    if trouble.failure:
        reported = dict(sorted(trouble.failure.first.sources))
    else:
        reported = {event.file: event.line for event in trouble.reports[:1]}
    return any(line > reported.get(file, line) for file, line in copies)


def _after_previous_stop(messages: list[LogMessage]) -> list[LogMessage]:
    """Drop the end of the previous run, which a restart logs right before the start."""
    was_stopped = False
    for index, message in enumerate(messages):
        if message.program == "systemd" and message.text.startswith(("Starting ", "Started ")):
            return messages[index:] if was_stopped else messages
        was_stopped |= message.program == "systemd" and message.text.startswith("Stopped ")
    return messages


def _is_of_passed_monitor(trouble: Trouble, message: LogMessage) -> bool:
    """Say whether the agent made a remark a whole interval before it found the service gone, which takes no time."""
    interval_ms = trouble.failure.first.interval_ms if trouble.failure else None
    if not (interval_ms and trouble.time_us) or trouble.rc != OcfRc.NOT_RUNNING:
        return False
    is_remark = bool(message.resource) and message.level not in _COMPLAINT_LEVELS
    return is_remark and trouble.time_us - message.time_us > max(interval_ms * 1000, LOG_LAG)


def _is_of_other_run(data: ClusterData, trouble: Trouble, message: LogMessage) -> bool:
    """Say whether a log shows that the agent wrote `message` in another operation.  Its service may log at any time."""
    if trouble.failure is None or not message.resource:
        return False
    return any(is_of_other_operation(data, copy, trouble.failure.first) for copy in (message.source, *message.twins))


def _earlier_results(data: ClusterData, trouble: Trouble, since_us: int) -> Iterator[TimedEvent]:
    """Yield the results of the resource's other operations that its node logged above the failure."""
    if trouble.failure is None or trouble.time_us is None:
        return
    reported = dict(sorted(trouble.failure.first.sources, reverse=True))
    for result in timed_between(results_of(data, trouble.resource), since_us, trouble.time_us):
        may_be_same = result.operation == trouble.operation and trouble.time_us - result.time_us <= LOG_LAG
        is_local = result.node == result.writer == trouble.node
        if is_local and result.rc is not None and result.line < reported.get(result.file, 0) and not may_be_same:
            yield result


def _led_to(message: LogMessage, result: TimedEvent) -> bool:
    """Say whether the agent wrote a message before a result.  A start that complained may only have seemed to work."""
    if not message.resource:
        return False
    if (result.operation, result.rc) == ("start", OcfRc.OK) and message.level in _COMPLAINT_LEVELS:
        return False
    return not message.follows(result.time_us - ROUNDING, {result.file: result.line})
