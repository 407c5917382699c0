"""Finds the lines that an agent logged, at any level, during an operation.

An agent's line often names no operation. It is placed by the *steps* around it: the lines in which the same node logged
a request or a result for the resource. A step with a return code is a result.
"""

import re
from bisect import bisect_left, bisect_right
from itertools import takewhile
from operator import attrgetter

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.event_lookups import events_about, timed_between
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Evidence, FailedOperation, OcfRc, Source, base_name
from ha_report.cluster.time_tolerances import LOG_LAG, LONG_TIMEOUT
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.history.coverage.sources import coverage_of
from ha_report.logs.lines.timestamps import PartialTimestamp, stamp_of
from ha_report.logs.reader.positions import lines_from, lines_upwards

_LINES_BEFORE = 400  # how far above the result the agent's lines are searched for
_LEVEL_PREFIX = lazy_compile(r"^\s*(?:<\d>\s*)?(?:info|debug|warning|error|crit)\s*:\s*", re.IGNORECASE)
_RUN_EVENTS = ("operation-started", "operation-requested", "operation-result")
_LINE = attrgetter("line")


def begin_of_run(data: ClusterData, operation: FailedOperation, end_us: int) -> int | None:
    """Return when the run that ended at `end_us` began.

    The result is None if the last logged request already has an earlier result, or may have one in a gap of the logs.
    """
    events = timed_between(
        events_about(data, [base_name(operation.resource)], *_RUN_EVENTS), end_us - LONG_TIMEOUT, end_us
    )
    for event in reversed(events):
        if event.operation != operation.operation or operation.node not in (event.node, event.writer):
            continue
        if event.kind != "operation-result":
            return None if coverage_of(data).has_long_gap(event.time_us, end_us) else event.time_us
        if event.time_us < end_us - LOG_LAG:
            break
    return None


def agent_lines_before_result(
    data: ClusterData, operation: FailedOperation, report: Source, end: PartialTimestamp | None, length_us: int
) -> tuple[Evidence, ...]:
    """Return what the agent logged in a run of `operation`, up to the line `report`: each text once, in order.

    The run lasted `length_us`, until `end` as the log writes that time.  A line without a time is judged by its place.
    """
    previous = _previous_result(data, operation, report)
    first_line = previous.line + 1 if previous else 1
    above = takewhile(lambda line: line.line >= first_line, lines_upwards(data, report, _LINES_BEFORE))
    by_message: dict[str, Evidence] = {}
    for line in reversed([*lines_from(data, report, 0), *above]):
        if not is_line_of_agent(data, line, operation.resource, operation.node):
            continue
        written = stamp_of(line.text)
        if end is None or written is None or written.is_near(end, length_us // SECOND + 1, LOG_LAG // SECOND):
            by_message.pop(agent_line_message(line), None)
            by_message[agent_line_message(line)] = line
    return tuple(by_message.values())


def is_of_other_operation(data: ClusterData, message: Source, operation: FailedOperation) -> bool:
    """Say whether the agent's line `message` belongs to another operation than `operation`, judging by line order.

    - `message` is above the result of `operation`: it does if another result lies between the two.
    - `message` is below that result: it does if a step of another operation lies between the two.
    - The file lacks that result: it does if it stands between the request and the result of another operation, or
      if the file ends in another operation that was requested after the failure had been reported.

    In the first and the last case, a successful start before a failed monitor does not count as another operation.
    """
    steps = _local_steps(data, base_name(operation.resource)).get((operation.node, message.file), [])
    reports = [Source(file, line) for file, line in operation.sources if file == message.file]
    report = min((each for each in reports if _has_line(steps, each.line)), default=None)
    if report is None:
        if steps and reports and min(reports).line < steps[-1].line < message.line:
            return steps[-1].rc is None and steps[-1].operation != operation.operation
        enclosing = _enclosing_result(steps, message.line)
        return (
            enclosing is not None
            and enclosing.operation != operation.operation
            and not _is_start_before_monitor(enclosing, operation)
        )
    if message.line < report.line:
        previous = _previous_result(data, operation, report)
        return (
            previous is not None and previous.line > message.line and not _is_start_before_monitor(previous, operation)
        )
    later = steps[bisect_right(steps, report.line, key=_LINE) : bisect_left(steps, message.line, key=_LINE)]
    return any(step.operation != operation.operation for step in later)


def _is_start_before_monitor(result: Event, operation: FailedOperation) -> bool:
    """Say whether `result` is a successful start before the failed monitor `operation`.

    Such a start may only have seemed to work, so the agent's lines in it can explain the monitor's failure.
    """
    return (operation.operation, result.operation, result.rc) == ("monitor", "start", OcfRc.OK)


def _enclosing_result(steps: list[Event], line: int) -> Event | None:
    """Return the result among `steps` of the operation that was running at line number `line`.

    The operation's request must be the preceding step, except for a probe, whose request is not logged there.
    """
    index = bisect_left(steps, line, key=_LINE)
    if index == len(steps) or (result := steps[index]).rc is None:
        return None
    is_probe = result.operation == "monitor" and result.interval_ms == 0
    was_requested = index > 0 and (steps[index - 1].rc, steps[index - 1].operation) == (None, result.operation)
    return result if is_probe or was_requested else None


def _has_line(steps: list[Event], line: int) -> bool:
    return bisect_left(steps, line, key=_LINE) < bisect_right(steps, line, key=_LINE)


def _previous_result(data: ClusterData, operation: FailedOperation, report: Source) -> Event | None:
    """Return the line above `report` in which the node logged the result of the resource's previous operation."""
    steps = _local_steps(data, base_name(operation.resource)).get((operation.node, report.file), [])
    for index in reversed(range(bisect_left(steps, report.line, key=_LINE))):
        step = steps[index]
        if step.rc is not None and Source(step.file, step.line) not in operation.sources:
            return step
    return None


@per_cluster
def _local_steps(data: ClusterData, resource: str) -> dict[tuple[str | None, str], list[Event]]:
    """Return the requests and results of `resource` in each node's own log, by node and file, in line order."""
    local = (event for event in events_about(data, [resource], *_RUN_EVENTS) if event.writer == event.node)
    return grouped(sorted(local, key=_LINE), attrgetter("node", "file"))


def is_line_of_agent(data: ClusterData, line: Evidence, resource: str, node: str | None) -> bool:
    """Say whether `line` is a message from the agent of `resource`, and is not from a node other than `node`.

    A host that is none of the cluster's nodes is accepted, as people disguise the names in only a part of what they
    paste.
    """
    name = base_name(resource)
    if name not in line.text or not re.search(rf"\({re.escape(name)}(?::\d+)?\)\[\d+\]: ", line.text):
        return False
    host = data.fields_of(line.text).node or _node_of_file(data).get(line.file) or ""
    writers = [other for other in known_nodes(data) if short_host_name(other) == short_host_name(host)]
    return bool(agent_line_message(line)) and (not writers or node in (*writers, None))


@per_cluster
def _node_of_file(data: ClusterData) -> dict[str, str | None]:
    return {file.path: file.node for file in data.inputs}


def agent_line_message(line: Evidence) -> str:
    """Return the message in an agent's `line`, without the header and the level."""
    return _LEVEL_PREFIX.sub("", line.text.partition("]: ")[2]).strip()
