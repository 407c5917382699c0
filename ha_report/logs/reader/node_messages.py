"""Asks the reader what one node logged in a period.  The work is bounded, however busy its logs are."""

import re
from collections.abc import Callable
from functools import partial
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.model.core import Evidence, InputFile
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below
from ha_report.cluster.nodes.node_system import denials_near
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONG_JOB, SIGN_TO_FAILURE
from ha_report.common.times import SECOND, end_of_moment
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.log_text import LineFilter, few_repeats
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.sessions import is_session_line
from ha_report.logs.reader.unit_names import with_units

MAX_LINES_READ = 50_000  # of a period, from its end
MAX_MESSAGES = 600  # that are parsed of these
_REPEATS = 2  # of a line, that are parsed before the last messages
_MAX_SYSTEM_LINES = 3000  # of each system log, for one of the many questions that the rules ask
_SYSTEM_LOG_FORMATS = ("syslog", "journal")
_SYSTEM_LOG_NAMES = ("syslog", "messages", "ha-log", "journal", "kern", "daemon.log")


class SearchedMessages(NamedTuple):
    """The result of a search for all that was logged in a period."""

    messages: list[LogMessage]
    skipped: frozenset[str]  # the logs that had too much to be searched in full


def whole_seconds(period: TimeRange) -> Window:
    """Widen a period to the seconds that it touches."""
    return Window(period.begin_us // SECOND * SECOND, end_of_moment(period.end_us // SECOND * SECOND))


def node_messages(
    data: ClusterData, node: str | None, period: TimeRange, wanted: LineFilter, own_logs: Callable[[str], bool] = bool
) -> list[LogMessage]:
    """Return the last messages of a period in any log of a node, in order.  See `LogReader.messages` for the filters."""
    return _last_messages(data, node, period, wanted, own_logs=own_logs)


def distinct_node_messages(
    data: ClusterData, node: str | None, period: TimeRange, wanted: LineFilter
) -> SearchedMessages:
    """Return the last `wanted` messages of `node` in `period`, and the earlier ones without their many repeats."""
    cut: set[str] = set()
    latest = _last_messages(data, node, period, wanted, skipped=cut)
    if not cut:
        return SearchedMessages(latest, frozenset())
    skipped: set[str] = set()
    distinct = _last_messages(data, node, period, wanted, also_wanted=few_repeats(_REPEATS), skipped=skipped)
    log_reader(data).partly_searched |= skipped
    known = {source for message in latest for source in (message.source, *message.twins)}
    earlier = [message for message in distinct if message.source not in known]
    return SearchedMessages(sorted([*earlier, *latest], key=attrgetter("time_us")), frozenset(skipped))


def _last_messages(
    data: ClusterData,
    node: str | None,
    period: TimeRange,
    wanted: LineFilter,
    *,
    own_logs: Callable[[str], bool] = bool,
    also_wanted: LineFilter | None = None,
    skipped: set[str] | None = None,
) -> list[LogMessage]:
    latest = log_reader(data).messages(
        Window(whole_seconds(period).begin_us, end_of_moment(period.end_us)),
        files=_logs_of(data, node),
        wanted=wanted,
        also_wanted=also_wanted,
        own_logs=own_logs,
        backwards=True,
        most_lines=MAX_LINES_READ,
        most_messages=MAX_MESSAGES,
        skipped=skipped,
    )
    messages = [message for message in latest if _is_of_node(data, message, node)][::-1]
    return with_units(data, node, messages, partial(_systemd_messages, data, node, period)) if node else messages


def service_messages(
    data: ClusterData, node: str | None, period: TimeRange, own_logs: Callable[[str], bool]
) -> list[LogMessage]:
    """Return the last messages of a period in some services' own logs, and in the collected statuses of units."""
    files = _service_logs_of(data, node)
    latest = log_reader(data).messages(
        whole_seconds(period), files=files, own_logs=own_logs, backwards=True, most_messages=MAX_MESSAGES
    )
    return [message for message in latest if _is_of_node(data, message, node)][::-1]


@per_cluster
def command_outputs(data: ClusterData, node: str | None) -> list[tuple[str, list[Evidence]]]:
    """Return the commands that stand between the services' logs of a node, each with what it printed."""
    outputs = []
    for log in log_reader(data).logs.values():
        if not log.name.endswith(SERVICE_LOGS_FILE) or not log.covers(Window(), [node] if node else []):
            continue
        if log.name in data.series.outdated:
            continue
        file = log.open().file
        for numbers, _ in log.open().sections:
            if (heading := file.line(numbers.start)).startswith("$ "):
                lines = [Evidence(log.name, line, file.line(line)[:MAX_QUOTE_LENGTH]) for line in numbers[1:]]
                outputs.append((heading.removeprefix("$ "), lines))
    return outputs


def system_messages(
    data: ClusterData, node: str | None, period: TimeRange, wanted: LineFilter, *, from_end: bool = True
) -> list[LogMessage]:
    """Return the messages of a period in a node's system logs, in order; of a busy log, those at one end of it."""
    if node is None:
        return []
    messages = _read_system_logs(data, node, period, wanted, from_end=from_end)
    return with_units(data, node, messages, partial(_systemd_messages, data, node, period))


@per_cluster
def _systemd_messages(data: ClusterData, node: str, period: TimeRange) -> list[LogMessage]:
    """Return what systemd logged in a period, and after it, where the jobs of the period end."""

    def is_from_systemd(line: str) -> bool:
        return " systemd[1]: " in line or " systemd: " in line

    after = TimeRange(period.end_us // SECOND * SECOND + SECOND, period.end_us + LONG_JOB)
    return [
        *_read_system_logs(data, node, period, is_from_systemd, from_end=True),
        *_read_system_logs(data, node, after, is_from_systemd, from_end=False),
    ]


def _read_system_logs(
    data: ClusterData, node: str, period: TimeRange, wanted: LineFilter, *, from_end: bool
) -> list[LogMessage]:
    files = _system_logs_of(data, node)
    found = log_reader(data).messages(
        whole_seconds(period), files=files, wanted=wanted, backwards=from_end, most_lines=_MAX_SYSTEM_LINES * len(files)
    )
    messages = [message for message in found if message.node in (node, None)]
    return messages[::-1] if from_end else messages


def system_lines(data: ClusterData, node: str | None, time_us: int | None, pattern: re.Pattern[str]) -> list[Evidence]:
    """Return the matching lines near a time in a node's system logs and audit log, without those of logins and cron."""

    def matches(line: str) -> bool:
        return pattern.search(line, 0, MAX_QUOTE_LENGTH) is not None and not is_session_line(line)

    messages = []
    if time_us is not None:
        before, after = (
            TimeRange(time_us - SIGN_TO_FAILURE, time_us),
            TimeRange(time_us + SECOND, time_us + SIGN_TO_FAILURE),
        )
        messages += system_messages(data, node, before, matches)
        messages += system_messages(data, node, after, matches, from_end=False)
    by_text: dict[str, Evidence] = {}
    for message in messages:
        for line in message.quoted_lines:
            by_text.setdefault(line.text, line)
    return [line for line in (*by_text.values(), *denials_near(data, node, time_us)) if matches(line.text)]


@per_cluster
def _logs_of(data: ClusterData, node: str | None) -> set[str]:
    """Return the logs to which a node may have written."""
    has_shared_storage = bool(cluster_mounts(data))
    return {
        name
        for name, log in log_reader(data).logs.items()
        if node is None or log.covers(Window(), [node]) or (has_shared_storage and name.endswith(SERVICE_LOGS_FILE))
    }


@per_cluster
def _system_logs_of(data: ClusterData, node: str | None) -> set[str]:
    return _logs_of(data, node) & {file.path for file in data.inputs if _is_system_log(file)}


@per_cluster
def _service_logs_of(data: ClusterData, node: str | None) -> set[str]:
    return {name for name in _logs_of(data, node) if log_reader(data).logs[name].is_of_services}


def _is_system_log(file: InputFile) -> bool:
    """Say whether all programs write to a log: by its format, or by its usual name."""
    if file.path.endswith(SERVICE_LOGS_FILE):
        return False
    if file.format and file.format.startswith(_SYSTEM_LOG_FORMATS):
        return True
    return any(name in file.path.rpartition("/")[2] for name in _SYSTEM_LOG_NAMES)


def _is_of_node(data: ClusterData, message: LogMessage, node: str | None) -> bool:
    """Say whether a node may have written a message.  A log on shared storage is collected where that is mounted by then."""
    if node is None or message.node in (node, None):
        return True
    return message.origin is not None and is_below(message.origin, *cluster_mounts(data))
