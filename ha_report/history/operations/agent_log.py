"""Finds the lines that an agent logged, at any level, while its operation ran."""

import re

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_about, timed_between
from ha_report.cluster.model.core import Evidence, FailedOperation, Source, base_name
from ha_report.cluster.time_tolerances import LOG_LAG, LONG_TIMEOUT
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.reader.positions import lines_from, lines_upwards

_LINES_BEFORE = 400  # how far above the result the agent's lines are searched for
_LEVEL_PREFIX = lazy_compile(r"^\s*(?:<\d>\s*)?(?:info|debug|warning|error|crit)\s*:\s*", re.IGNORECASE)
_RUN_EVENTS = ("operation-started", "operation-requested", "operation-result")


def begin_of_run(data: ClusterData, operation: FailedOperation, end_us: int) -> int | None:
    """Return when the run that ended at `end_us` began; None if the last logged request already has an earlier result."""
    events = timed_between(
        events_about(data, [base_name(operation.resource)], *_RUN_EVENTS), end_us - LONG_TIMEOUT, end_us
    )
    for event in reversed(events):
        if event.operation != operation.operation or operation.node not in (event.node, event.writer):
            continue
        if event.kind != "operation-result":
            return event.time_us
        if event.time_us < end_us - LOG_LAG:
            break
    return None


def agent_lines_before_result(data: ClusterData, resource: str, result: Source) -> tuple[Evidence, ...]:
    """Return what the agent of `resource` logged before the line with the result, each text once, in order."""
    written_by_agent = re.compile(rf"\({re.escape(resource)}\)\[\d+\]: ")
    by_message: dict[str, Evidence] = {}
    for line in reversed([*lines_from(data, result, 0), *lines_upwards(data, result, _LINES_BEFORE)]):
        if resource in line.text and written_by_agent.search(line.text) and (message := agent_line_message(line)):
            by_message.pop(message, None)
            by_message[message] = line
    return tuple(by_message.values())


def agent_line_message(line: Evidence) -> str:
    """Return the message of an agent's line, without its header and level."""
    return _LEVEL_PREFIX.sub("", line.text.partition("]: ")[2]).strip()
