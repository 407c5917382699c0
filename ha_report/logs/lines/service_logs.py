"""Finds the lines around a failure in a service's own log file: nginx, httpd, PostgreSQL, MariaDB and others.

A bundle has such a log as a file, or several in one text, each below its path (service_logs.txt of ha-report's bundles).
Other files of a node may have such headings, too.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.config.service_names import matches_program_name
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.nodes.service_config_differences import config_files
from ha_report.cluster.operations.agent_log import begin_of_run
from ha_report.files.safe_regex import lazy_compile
from ha_report.files.service_log_paths import SERVICE_LOG_PATHS, log_path_regex
from ha_report.files.vendor_traces import is_trace_of, place_of
from ha_report.logs.lines.timestamps import DAY_S, PartialTimestamp, stamp_at, stamp_of, stamps_of
from ha_report.times import SECOND, instant
from ha_report.troubles.model import Trouble

SERVICE_LOGS_FILE = "service_logs.txt"
_MAX_LINES = 5000  # read from the end of each file
_BEFORE_S, _AFTER_S = 60, 10
_ZONE_STEP_S, _MAX_WEST_OFFSET_S = 900, 10 * 3600  # zones are whole quarters of an hour; nearly all are from UTC-10 on
_KNOWN_LOG_PATH = lazy_compile("|".join(row.regex for row in SERVICE_LOG_PATHS if "/" in row.regex))
_KNOWN_LOG_NAME = lazy_compile("|".join(row.regex for row in SERVICE_LOG_PATHS if "/" not in row.regex))
# "==> /var/log/nginx/error.log" (ha-report, tail), "# /var/log/mysqld.log - Last 500 Lines" (supportconfig), and a
# configuration test, "$ haproxy -c -f /etc/haproxy/haproxy.cfg".
_HEADING = lazy_compile(r"^(?:==> |# )(?P<path>/\S+)(?: <==| - Last \d+ Lines)?$|^\$ (?P<test>\S.*)$")
_LOG_PATH = lazy_compile(r"/var/log/[\w.@+~/-]+")
_ERROR_WORDS = lazy_compile(
    r"\[(?:\w+:)?(?:error|emerg|alert|crit)\]|\b(?:ERROR|FATAL|PANIC|SEVERE|ALERT|CRITICAL)\b|[Ff]atal|[Ee]rror\b|[Ff]ailed|[Cc]an(?:'t|not)\b"
    r"|[Cc]ould not|[Dd]enied|[Uu]n(?:known|recogni[sz]ed)|[Ii]nvalid|in use"
)


class _Section(NamedTuple):
    """One log, or the output of one configuration test."""

    path: str
    is_test: bool
    lines: tuple[Evidence, ...]


def errors_in_service_log(data: ClusterData, trouble: Trouble, *, with_logs: bool = True) -> list[Evidence]:
    """Return the error lines near the failure, from the service's configuration tests and logs."""
    if not trouble.resource or not _log_sections(data, trouble.node):
        return []
    service = _service_name(trouble)
    failure_stamps, before_s = _failure_stamps(data, trouble), _operation_duration_s(data, trouble)
    errors: list[Evidence] = []
    for section in _log_sections(data, trouble.node):
        if section.path.startswith("systemctl "):  # of all units of the cluster
            service_tag = re.compile(rf"\s{re.escape(service)}[\w.-]*(?:\[\d+\])?: ")
            errors += [
                line
                for line in _lines_near_failure(section.lines, failure_stamps, before_s)
                if service_tag.search(line.text)
            ]
        elif section.is_test:
            if service and service in section.path:
                errors += section.lines
        elif with_logs and is_log_of(data, trouble, section.path):
            errors += [
                line
                for line in _lines_near_failure(section.lines, failure_stamps, before_s)
                if _ERROR_WORDS.search(line.text)
            ]
    return errors


def service_log_between(
    data: ClusterData, trouble: Trouble, node: str | None, begin_us: int, end_us: int
) -> Iterator[tuple[int, str, Evidence]]:
    """Yield the lines of a period in the service's logs on `node`, each with its time in whole seconds and its log's path."""
    if trouble.time_us is None or not trouble.resource or not _log_sections(data, node):
        return
    offsets_s = (second_of_day - trouble.time_us // SECOND for second_of_day, _ in _failure_stamps(data, trouble))
    zones_s = {
        (round(seconds / _ZONE_STEP_S) * _ZONE_STEP_S + _MAX_WEST_OFFSET_S) % DAY_S - _MAX_WEST_OFFSET_S
        for seconds in offsets_s
    }
    for section in _log_sections(data, node):
        if not section.is_test and is_log_of(data, trouble, section.path):
            second = None
            for line in section.lines:
                if (stamp := stamp_of(line.text)) is not None:
                    second = _resolve_timestamp(stamp, zones_s, begin_us // SECOND, end_us // SECOND)
                if second is not None:
                    yield second * SECOND, section.path, line


def _resolve_timestamp(stamp: PartialTimestamp, zones_s: set[int], first: int, last: int) -> int | None:
    """Return the second from `first` to `last` that reads as `stamp` in one of the zones."""
    for zone_s in sorted(zones_s):
        second = first + (stamp.second - zone_s - first) % DAY_S
        if second <= last:
            local = instant((second + zone_s) * SECOND)
            if stamp.day in (None, (local.month, local.day)):
                return second
    return None


def _service_name(trouble: Trouble) -> str:
    return re.sub(r"@.*|\.service$", "", trouble.agent_type)


def is_log_of(data: ClusterData, trouble: Trouble, path: str) -> bool:
    """Say whether a log is where the failed service usually writes, is named after it, or is in its parameters or output."""
    place = place_of(path)
    if place and trouble.resource and trouble.agent_type in place.agents:
        parameters = parameters_of(data, trouble.resource)
        return not parameters or is_trace_of(trouble.agent_type, parameters, path)
    service = _service_name(trouble)
    usual_path = log_path_regex(service) or (service and rf"/log/{re.escape(service)}[/.]")
    configured = (value for value in dict(parameters_of(data, trouble.resource) or {}).values() if value[:1] == "/")
    is_expected_path = bool(usual_path and re.search(usual_path, path)) or any(map(path.endswith, configured))
    has_service_name = any(
        matches_program_name(part, trouble.speakers) for part in path.partition("/log/")[2].split("/") if part
    )
    return (
        is_expected_path
        or has_service_name
        or (trouble.resource, path) in _logs_in_output(data)
        or _is_named_in_config(data, trouble, path)
    )


def _is_named_in_config(data: ClusterData, trouble: Trouble, log: str) -> bool:
    """Say whether one of the service's configuration files mentions the path `log`."""
    if trouble.node is None:
        return False
    values = (parameters_of(data, trouble.resource) or {}).values()
    return any(
        log in line.text
        for path, file in config_files(data, trouble.node).items()
        if any(path in value for value in values)
        or any(matches_program_name(part, trouble.speakers) for part in path.split("/"))
        for line in file.lines
    )


@per_cluster
def _logs_in_output(data: ClusterData) -> frozenset[tuple[str | None, str]]:
    """Return the log paths that events mention, each with the event's resource."""
    texts = {(event.resource, event.text) for event in data.event_rows if event.resource and "/log/" in event.text}
    return frozenset((resource, path.rstrip(".")) for resource, text in texts for path in _LOG_PATH.findall(text))


@per_cluster
def _log_sections(data: ClusterData, node: str | None) -> tuple[_Section, ...]:
    """Return the logs of services that the files of a node hold."""
    return tuple(
        section
        for entry in data.inputs
        if entry.skipped is None and (node is None or entry.node in (node, None)) and _may_be_service_log(entry.path)
        for section in _split_sections(data, entry.path, entry.lines)
    )


def _may_be_service_log(file: str) -> bool:
    """Say whether a file can be a service's log, by the end of its path: a bundle may be named after the service, too."""
    name = file.rpartition("/log/" if "/log/" in file else "/")[2]
    return file.endswith(SERVICE_LOGS_FILE) or bool(_KNOWN_LOG_PATH.search(file) or _KNOWN_LOG_NAME.search(name))


def _split_sections(data: ClusterData, file: str, count: int) -> Iterator[_Section]:
    """Split a file at its headings; a file without any is one section."""
    first = max(count - _MAX_LINES, 1)
    path, is_test = f"/{file}", False
    lines: list[Evidence] = []
    for line in data.quotes.around(Source(file, first), 0, _MAX_LINES):
        if heading := _HEADING.match(line.text):
            yield _Section(path, is_test, tuple(lines))
            path, is_test, lines = heading["path"] or heading["test"], heading["test"] is not None, []
        else:
            lines.append(line)
    yield _Section(path, is_test, tuple(lines))


def _failure_stamps(data: ClusterData, trouble: Trouble) -> list[PartialTimestamp]:
    """Return the time of the failure as a service may log it: in the node's time zone, and in UTC."""
    stamps = list(stamps_of(data, trouble))
    if trouble.time_us is not None:
        stamps.append(stamp_at(trouble.time_us))
    return stamps


def _operation_duration_s(data: ClusterData, trouble: Trouble) -> int:
    """Return the duration of the failed operation, or a default if the log does not show its start."""
    end_us = trouble.time_us
    begin_us = None if end_us is None or trouble.failure is None else begin_of_run(data, trouble.failure.first, end_us)
    if begin_us is None or end_us is None:
        return _BEFORE_S
    return (end_us - begin_us) // SECOND + 1


def _lines_near_failure(
    lines: tuple[Evidence, ...], failure_stamps: list[PartialTimestamp], before_s: int
) -> Iterator[Evidence]:
    """Yield the lines written around the failure.  A line without a time takes that of the previous line."""
    is_near = False
    for line in lines:
        if (stamp := stamp_of(line.text)) is not None:
            is_near = any(stamp.is_near(failed, before_s, _AFTER_S) for failed in failure_stamps)
        if is_near:
            yield line
