"""Finds time, host, program and message among the fields of a log viewer, by their names or by what they contain."""

import re
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.canonical_names import short_host_name
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.unknown_errors import DAEMONS
from parsers.text.forms.export import Entry
from parsers.text.forms.log_line import syslog_header
from parsers.text.written_times import interpretations_of

# Column and key names in lower case.  Dotted names are matched in full first, then by their last part.
_MESSAGE_COLUMNS = (
    "message", "_raw", "msg", "log", "line", "event", "text", "content", "body", "log_message", "textpayload", "syslogmessage", "@message", "short_message",
)  # fmt: skip
_TIME_COLUMNS = (
    "@timestamp", "timestamp", "_time", "time", "date", "datetime", "ts", "tsns", "generated_at", "received_at", "eventtime", "timegenerated",
    "timereported", "event_time", "date/time",
)  # fmt: skip
_HOST_COLUMNS = (
    "host.name", "hostname", "host", "source", "_hostname", "computer", "source_name", "node", "agent.hostname", "syslog_hostname",
    "host.hostname", "labels.compute.googleapis.com/resource_name",
)  # fmt: skip
_PROGRAM_COLUMNS = (
    "process.name", "program", "syslog_identifier", "application_name", "appname", "app_name", "ident", "tag", "process", "facility_label",
    "syslog.appname", "log.syslog.appname", "processname", "syslogtag", "programname", "app-name",
)  # fmt: skip
_PID_COLUMNS = ("process.pid", "pid", "process_id", "procid", "syslog_pid", "processid")
_HEADER = lazy_compile(
    r"(?:<\d{1,3}>\d? ?)?(?:[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d\S*) \S"
)
_TAG = lazy_compile(r"(?P<program>[\w./-]{1,60})(?:\([^()\s]{1,100}\))?(?:\[\d*\])?:?(?P<more> .*)?", re.DOTALL)
_WORD = lazy_compile(r"[\w.-]{1,253}")
_ADDRESS = lazy_compile(r"[\d.]+|[\da-f]*:[\da-f:]+")
# Priorities and facilities of syslog(3), which are not hosts.
_SYSLOG_WORDS = frozenset(
    "emerg alert crit critical err error warn warning notice info debug kern user mail daemon auth syslog lpr news uucp cron authpriv ftp".split()
    + [f"local{number}" for number in range(8)]
)
_MIN_SHARE = 0.6  # of a column's cells must match to identify it
_BOM = "\ufeff"


class Columns(NamedTuple):
    """Which column contains what; None: no column."""

    message: int
    time: int | None
    host: int | None
    program: int | None
    pid: int | None
    zone: str = ""  # what the name of the time's column has in brackets


def columns_by_name(names: Iterable[str], rows: Sequence[Sequence[str]] = ()) -> Columns | None:
    """Return the columns of a table of log entries; None for any other table.

    If several columns could be the message, the one with the most text in `rows` is used.
    """
    columns, message_columns = _named_columns(tuple(names))
    if columns is None or not rows or len(message_columns) <= 1:
        return columns
    return columns._replace(
        message=max(message_columns, key=lambda index: sum(len(row[index]) for row in rows if index < len(row)))
    )


@lru_cache(maxsize=64)
def _named_columns(names: tuple[str, ...]) -> tuple[Columns | None, list[int]]:
    """Identify the columns by name; also return the indexes of all possible message columns."""
    full_names = [
        re.sub(r"\s*[\[(].*", "", name.strip().strip(_BOM + '"`')).lower().removeprefix("fields.") for name in names
    ]
    last_parts = [name.rpartition(".")[2] for name in full_names]

    def find(known: Iterable[str]) -> int | None:
        return next((where.index(name) for where in (full_names, last_parts) for name in known if name in where), None)

    message, time, host = find(_MESSAGE_COLUMNS), find(_TIME_COLUMNS), find(_HOST_COLUMNS)
    if message is None or (time is None and host is None):
        return None, []
    label = "" if time is None else names[time].partition("[")[2].partition("]")[0]
    message_columns = [index for index, name in enumerate(full_names) if name in _MESSAGE_COLUMNS]
    return Columns(
        message, time, host, program=find(_PROGRAM_COLUMNS), pid=find(_PID_COLUMNS), zone=label
    ), message_columns


def columns_by_content(rows: Sequence[Sequence[str]]) -> Columns | None:
    """Return the columns of a table whose header is missing, or in a language that is not known here."""
    width = max(map(len, rows), default=0)
    cells = [[row[index].strip() if index < len(row) else "" for row in rows] for index in range(width)]

    def find(test: Callable[[str], object], among: Iterable[int]) -> int | None:
        return next(
            (index for index in among if sum(map(bool, map(test, cells[index]))) > len(rows) * _MIN_SHARE), None
        )

    time = find(interpretations_of, range(width))
    message = max(range(width), key=lambda index: sum(map(len, cells[index])), default=None)
    others = [index for index in range(width) if index not in (time, message)]
    program = find(_is_cluster_tag, others)
    if time is None or message is None or (program is None and not any(map(_is_message, cells[message]))):
        return None
    host = find(_is_host, (index for index in others if index != program))
    return Columns(message, time, host, program, None)


def _is_host(cell: str) -> bool:
    return _WORD.fullmatch(cell) is not None and not cell.isdigit() and cell.lower() not in _SYSLOG_WORDS


def _is_message(cell: str) -> bool:
    return is_complete_log_line(cell) or _is_cluster_tag(cell)


def _is_cluster_tag(cell: str) -> bool:
    match = _TAG.match(cell)
    return match is not None and (match["program"] in DAEMONS or "(" in match[0][:80].partition(" ")[0])


def _leading_tag(message: str) -> re.Match[str] | None:
    """Return the program with which a message begins."""
    match = _TAG.match(message)
    if match and match["more"] and message[: match.start("more")].endswith(":"):
        return match
    return None


def _is_host_of_header(word: str, tag: re.Match[str], host: str) -> bool:
    """Say whether the word before a program is its host: Graylog removes only the time from a line of syslog."""
    if not _is_host(word):
        return False
    if host and not _ADDRESS.fullmatch(host):
        return short_host_name(word) == short_host_name(host)
    return tag.string[: tag.start("more")].endswith("]:") or tag["program"] == "kernel"


def is_complete_log_line(message: str) -> bool:
    """Return whether a message is a whole line of a log, with its time."""
    return _HEADER.match(message) is not None


def row_entry(line_number: int, row: Sequence[str], columns: Columns) -> Entry:
    """Return the entry in a row; its message may be a whole line itself, or begin with host or program."""
    message, time, host, program, pid = (
        row[column].strip().replace("\n", " ") if column is not None and column < len(row) else ""
        for column in columns[:5]
    )
    if not message:
        return Entry(line_number, " ".join(filter(None, row)))
    if is_complete_log_line(message):
        return Entry(line_number, message, time, None, columns.zone)
    first_word, _, rest = message.partition(" ")
    if (tag := _leading_tag(rest)) and _is_host_of_header(first_word, tag, host):
        host, program, message = first_word, "", rest
    if not program and (match := _leading_tag(message)):
        program, message = message[: match.start("more")], match["more"].strip()
    return Entry(line_number, message, time, syslog_header(host, program.removesuffix(":") or "-", pid), columns.zone)
