"""The evidence that belongs to a line by standing next to it, with or without a time."""

from collections.abc import Iterable, Iterator
from itertools import takewhile

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.cluster.time_tolerances import LOG_LAG, LONG_TIMEOUT, SIGN_TO_FAILURE
from ha_report.common.message_clarity import clarity
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.history.operations.agent_log import agent_lines_before_result, is_line_of_agent
from ha_report.history.operations.failed_and_healthy_periods import timed_out_run
from ha_report.history.operations.folded_failures import is_result_logged, sources_of
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.timestamps import stamp_at, stamp_of
from ha_report.logs.reader.positions import first_lines, lines_from, lines_upwards

_SCRIPT_OUTPUT_LINES = 4
_HEAD_LINES = 400  # from the beginning of a file, in which a setting is looked for
_LINES_ABOVE, _ABOVE_S = 60, 30  # searched above a daemon's message, in the same file
_TRACE_LINES = 70  # lines of a kernel trace to read
_LINES_SEARCHED_AFTER_START = 400
_COMMAND_SEARCH_LINES = 12  # lines above an agent's output to search for its command
_FENCE_AGENT = lazy_compile(r"\bfence_[a-z]\w+")
_DEFINITION_LINES = 60  # lines to search for a resource's definition
_LOG_HEADER = lazy_compile(r"\d\d:\d\d:\d\d|\b(?:info|INFO|debug): ")
_EXEC_TIME = lazy_compile(r"exec(?:-time)?=(\d{1,12})ms|execution time (\d{1,12})ms")
_WATCHDOG_TIMEOUT = lazy_compile(r"Timeout \(watchdog\) *: *(\d{1,6})\s*$")


def logged_just_before(data: ClusterData, source: Source) -> Iterator[Evidence]:
    """Yield the lines above a message, the last first, except those whose times are far from it."""
    reported = stamp_of(data.quotes.evidence(source).text)
    for line in lines_upwards(data, source, _LINES_ABOVE):
        written = stamp_of(line.text)
        if written is None or reported is None or written.is_near(reported, _ABOVE_S, LOG_LAG // SECOND):
            yield line


def kernel_trace(data: ClusterData, report: Event) -> list[Evidence]:
    """Return a report of the kernel with the lines that may hold its trace."""
    return list(lines_from(data, Source(report.file, report.line), _TRACE_LINES))


def agent_lines_since(data: ClusterData, start: Event) -> list[Evidence]:
    """Return what a resource's agent has logged since an operation began."""
    lines = lines_from(data, Source(start.file, start.line), _LINES_SEARCHED_AFTER_START)
    return [line for line in lines if is_line_of_agent(data, line, start.base_resource, start.node or start.writer)]


def agent_lines_until_timeout(data: ClusterData, failure: Failure) -> tuple[Evidence, ...]:
    """Return what the agent logged in the first run of `failure`, which timed out."""
    if not (reports := sources_of(failure)):
        return ()
    run = timed_out_run(data, failure)
    length_us = run.end_us - run.begin_us if run else LONG_TIMEOUT
    if run is None or is_result_logged(data, failure):
        end = stamp_of(data.quotes.evidence(reports[0]).text)
    else:  # a status has the time of the start, and may be printed much later
        end, length_us = stamp_at(run.end_us + length_us, data.zone), 2 * length_us
    return agent_lines_before_result(data, failure.first, reports[0], end, length_us)


def agent_lines_until_error(data: ClusterData, failure: Failure, error: Event) -> tuple[Evidence, ...]:
    """Return what the agent logged in the first run of `failure`, up to the line of `error`."""
    report = Source(error.file, error.line)
    end = stamp_of(data.quotes.evidence(report).text)
    return agent_lines_before_result(data, failure.first, report, end, SIGN_TO_FAILURE)


def script_output(data: ClusterData, result: Event) -> list[str]:
    """Return what a script of Heartbeat printed: ha-debug has it, without time and level, right above the result."""
    above = lines_upwards(data, Source(result.file, result.line), _SCRIPT_OUTPUT_LINES)
    lines = takewhile(lambda line: not _LOG_HEADER.search(line.text), above)
    return [line.text.strip() for line in lines if clarity(line.text) or "usage" in line.text.lower()][::-1]


def execution_times_ms(data: ClusterData, results: Iterable[Source]) -> list[int]:
    """Return how long some operations took.  crm_mon of Pacemaker 1.1 has that on the line after the result."""
    lines = (line for result in results for line in lines_from(data, result, 1))
    return [int(match[1] or match[2]) for line in lines if (match := _EXEC_TIME.search(line.text))]


def fence_agent_of_output(data: ClusterData, output: Event) -> str | None:
    """Return the fence agent that a line of terminal output names, or else the command a few lines above it."""
    source = Source(output.file, output.line)
    lines = [data.quotes.evidence(source), *lines_upwards(data, source, _COMMAND_SEARCH_LINES)]
    return next((match[0] for line in lines if (match := _FENCE_AGENT.search(line.text))), None)


def dumped_watchdog_timeout(data: ClusterData, node: str | None) -> tuple[int, Evidence] | None:
    """Return the watchdog timeout in seconds and its line, if the output of `sbd dump` is near the top of a file."""
    for file in data.inputs:
        if file.skipped is None and node in (None, file.node or node):
            for line in first_lines(data, file.path, _HEAD_LINES):
                if timeout := _WATCHDOG_TIMEOUT.match(line.text):
                    return int(timeout[1]), line
    return None


def setting_of_resource(data: ClusterData, definition: Source, *names: str) -> tuple[Evidence, ...]:
    """Return the first line from a resource's definition on that has one of `names`."""
    lines = lines_from(data, definition, _DEFINITION_LINES)
    return tuple(line for line in lines if any(name in line.text for name in names))[:1]


def setting_in_file(data: ClusterData, file: str, name: str) -> tuple[Evidence, ...]:
    """Return the first line near the top of a configuration that has `name`."""
    return tuple(line for line in first_lines(data, file, _HEAD_LINES) if name in line.text)[:1]
