"""What a service wrote to its log file about the time of a failure: nginx, httpd, PostgreSQL, MariaDB and others.

A bundle has such a log as a file, or several in one text, each below its path (service_logs.txt of ha-report's bundles).
Other files of a node may have such headings, too.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.cluster_config.lookups import parameters_of
from ha_report.incident.cluster_config.service_names import is_one_of
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.lines.timestamps import DAY_S, PartialTimestamp, stamp_at, stamp_of, stamps_of
from ha_report.incident.model.core import Evidence, Source
from ha_report.incident.nodes.service_config_differences import config_files
from ha_report.incident.operations.agent_log import begin_of_run
from ha_report.incident.troubles.model import Trouble
from ha_report.times import SECOND, instant

COLLECTED = "service_logs.txt"
_MOST_LINES = 5000  # of a file, its last ones
_BEFORE_S, _AFTER_S = 60, 10
_ZONE_STEP_S, _WEST_S = 900, 10 * 3600  # zones are whole quarters of an hour; nearly all are from UTC-10 on
# Where services write, by the last part of their agent's name or by their unit; Debian, Red Hat and SUSE.
_POSTGRESQL = r"(?:postgresql|pgsql)/|/pg_log/|postgresql-[^/]*\.log"
_MYSQL = r"mysqld?\.(?:log|err)|(?:mysql|mariadb)/[^/]*\.(?:log|err)"
_HTTPD = r"(?:apache2|httpd)/[^/]*error"
_PATHS = {
    "nginx": r"nginx/[^/]*error",
    "apache": _HTTPD,
    "apache2": _HTTPD,
    "httpd": _HTTPD,
    "pgsql": _POSTGRESQL,
    "pgsqlms": _POSTGRESQL,
    "postgresql": _POSTGRESQL,
    "mysql": _MYSQL,
    "mysqld": _MYSQL,
    "mariadb": _MYSQL,
    "galera": _MYSQL,
    "redis": r"redis/",
    "redis-server": r"redis/",
    "Squid": r"squid/cache",
    "squid": r"squid/cache",
    "tomcat": r"catalina",
    "haproxy": r"haproxy",
    "named": r"named",
    "bind9": r"named",
    "dhcpd": r"dhcpd",
    "rabbitmq-cluster": r"rabbitmq/",
    "VirtualDomain": r"libvirt/qemu/",
    "CTDB": r"ctdb",
    "SAPInstance": r"/work/sapstart",
    "SAPHana": r"/trace/(?:nameserver|daemon)",
    "SAPHanaController": r"/trace/(?:nameserver|daemon)",
}
_ANY_PATH = when_used("|".join(dict.fromkeys(path for path in _PATHS.values() if "/" in path)))
_ANY_NAME = when_used("|".join(dict.fromkeys(path for path in _PATHS.values() if "/" not in path)))
# "==> /var/log/nginx/error.log" (ha-report, tail), "# /var/log/mysqld.log - Last 500 Lines" (supportconfig), and a
# configuration test, "$ haproxy -c -f /etc/haproxy/haproxy.cfg".
_HEADING = when_used(r"^(?:==> |# )(?P<path>/\S+)(?: <==| - Last \d+ Lines)?$|^\$ (?P<test>\S.*)$")
_LOG_PATH = when_used(r"/var/log/[\w.@+~/-]+")
_TROUBLE = when_used(
    r"\[(?:\w+:)?(?:error|emerg|alert|crit)\]|\b(?:ERROR|FATAL|PANIC|SEVERE|ALERT|CRITICAL)\b|[Ff]atal|[Ee]rror\b|[Ff]ailed|[Cc]an(?:'t|not)\b"
    r"|[Cc]ould not|[Dd]enied|[Uu]n(?:known|recogni[sz]ed)|[Ii]nvalid|in use"
)


class _Section(NamedTuple):
    """One log, or the output of one configuration test."""

    path: str
    is_test: bool
    lines: tuple[Evidence, ...]


def errors_in_service_log(incident: Incident, trouble: Trouble, *, with_logs: bool = True) -> list[Evidence]:
    """Return the lines that tell of trouble, near the failure: in checks of the service, and in its logs."""
    if trouble.resource is None or not _sections(incident, trouble.node):
        return []
    kind = _kind(trouble)
    clocks, before_s = _clocks(incident, trouble), _length_s(incident, trouble)
    found: list[Evidence] = []
    for section in _sections(incident, trouble.node):
        if section.path.startswith("systemctl "):  # of all units of the cluster
            written = re.compile(rf"\s{re.escape(kind)}[\w.-]*(?:\[\d+\])?: ")
            found += [line for line in _near(section.lines, clocks, before_s) if written.search(line.text)]
        elif section.is_test:
            found += section.lines if kind and kind in section.path else ()
        elif with_logs and _is_log_of(incident, trouble, section.path):
            found += [line for line in _near(section.lines, clocks, before_s) if _TROUBLE.search(line.text)]
    return found


def service_log_between(
    incident: Incident, trouble: Trouble, node: str | None, begin_us: int, end_us: int
) -> Iterator[tuple[int, str, Evidence]]:
    """Yield the lines of a period in the service's logs on `node`, each with its time in whole seconds and its log's path."""
    if trouble.time_us is None or trouble.resource is None or not _sections(incident, node):
        return
    ahead = (clock - trouble.time_us // SECOND for clock, _ in _clocks(incident, trouble))
    zones_s = {(round(seconds / _ZONE_STEP_S) * _ZONE_STEP_S + _WEST_S) % DAY_S - _WEST_S for seconds in ahead}
    for section in _sections(incident, node):
        if not section.is_test and _is_log_of(incident, trouble, section.path):
            second = None
            for line in section.lines:
                if (written := stamp_of(line.text)) is not None:
                    second = _second_in(written, zones_s, begin_us // SECOND, end_us // SECOND)
                if second is not None:
                    yield second * SECOND, section.path, line


def _second_in(written: PartialTimestamp, zones_s: set[int], first: int, last: int) -> int | None:
    """Return the second from `first` to `last` that a clock in one of the zones shows as `written`."""
    for zone_s in sorted(zones_s):
        second = first + (written.second - zone_s - first) % DAY_S
        if second <= last:
            local = instant((second + zone_s) * SECOND)
            if written.day in (None, (local.month, local.day)):
                return second
    return None


def _kind(trouble: Trouble) -> str:
    return re.sub(r"@.*|\.service$", "", trouble.agent_type or "")


def _is_log_of(incident: Incident, trouble: Trouble, path: str) -> bool:
    """Say whether a log is where the failed service usually writes, is named after it, or is in its parameters or output."""
    kind = _kind(trouble)
    usual = _PATHS.get("tomcat" if kind.startswith("tomcat") else kind)  # Debian has a unit for each version
    named = usual or (kind and rf"/log/{re.escape(kind)}[/.]")
    configured = (
        value for value in dict(parameters_of(incident, trouble.resource or "") or {}).values() if value[:1] == "/"
    )
    is_known = bool(named and re.search(named, path)) or any(map(path.endswith, configured))
    is_named_so = any(is_one_of(part, trouble.speakers) for part in path.partition("/log/")[2].split("/") if part)
    return (
        is_known
        or is_named_so
        or (trouble.resource, path) in _logs_in_output(incident)
        or _is_configured(incident, trouble, path)
    )


def _is_configured(incident: Incident, trouble: Trouble, log: str) -> bool:
    """Say whether a configuration file that has the name of the service, or that a parameter names, names a log."""
    values = (parameters_of(incident, trouble.resource or "") or {}).values()
    return any(
        log in line.text
        for path, file in config_files(incident, trouble.node or "").items()
        if any(path in value for value in values) or any(is_one_of(part, trouble.speakers) for part in path.split("/"))
        for line in file.lines
    )


@per_incident
def _logs_in_output(incident: Incident) -> frozenset[tuple[str | None, str]]:
    """Return the logs that lines name, each with the resource that the line is about."""
    texts = {(event.resource, event.text) for event in incident.event_rows if event.resource and "/log/" in event.text}
    return frozenset((resource, path.rstrip(".")) for resource, text in texts for path in _LOG_PATH.findall(text))


@per_incident
def _sections(incident: Incident, node: str | None) -> tuple[_Section, ...]:
    """Return the logs of services that the files of a node hold."""
    return tuple(
        section
        for entry in incident.inputs
        if entry.skipped is None and (node is None or entry.node in (node, None)) and _may_hold(entry.path)
        for section in _parted(incident, entry.path, entry.lines)
    )


def _may_hold(file: str) -> bool:
    """Say whether a file can be a service's log, by the end of its path: a bundle may be named after the service, too."""
    name = file.rpartition("/log/" if "/log/" in file else "/")[2]
    return file.endswith(COLLECTED) or bool(_ANY_PATH.search(file) or _ANY_NAME.search(name))


def _parted(incident: Incident, file: str, count: int) -> Iterator[_Section]:
    """Yield a file as one log, or what stands below each heading."""
    first = max(count - _MOST_LINES, 1)
    path, is_test = f"/{file}", False
    lines: list[Evidence] = []
    for line in incident.quotes.around(Source(file, first), 0, _MOST_LINES):
        if heading := _HEADING.match(line.text):
            yield _Section(path, is_test, tuple(lines))
            path, is_test, lines = heading["path"] or heading["test"], heading["test"] is not None, []
        else:
            lines.append(line)
    yield _Section(path, is_test, tuple(lines))


def _clocks(incident: Incident, trouble: Trouble) -> list[PartialTimestamp]:
    """Return when it failed as a service may write it: in the time of its node, and in UTC."""
    return [*stamps_of(incident, trouble), *(() if trouble.time_us is None else [stamp_at(trouble.time_us)])]


def _length_s(incident: Incident, trouble: Trouble) -> int:
    """Return how long before its end the operation began, where the cluster's log tells it."""
    end_us = trouble.time_us
    begin_us = (
        None if end_us is None or trouble.failure is None else begin_of_run(incident, trouble.failure.first, end_us)
    )
    return _BEFORE_S if begin_us is None or end_us is None else (end_us - begin_us) // SECOND + 1


def _near(lines: tuple[Evidence, ...], clocks: list[PartialTimestamp], before_s: int) -> Iterator[Evidence]:
    """Yield the lines written shortly before a time or at it; one without a time belongs to the line before it."""
    near = False
    for line in lines:
        if (written := stamp_of(line.text)) is not None:
            near = any(written.is_near(clock, before_s, _AFTER_S) for clock in clocks)
        if near:
            yield line
