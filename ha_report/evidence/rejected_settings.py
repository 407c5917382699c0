"""Finds a file that PostgreSQL rejected in its last reload.  The server ran on with the old settings, but cannot start.

Sources: the messages of SIGHUP_handler(), load_hba() and ProcessConfigFileInternal() in PostgreSQL.
"""

from collections.abc import Iterator
from itertools import takewhile
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.cluster.time_order import TimeRange
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later
from ha_report.copies.postgresql_layout import settings_files
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.run_intervals import next_start
from ha_report.logs.lines.message_form import clause_of
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import service_messages

_READS_FILES = lazy_compile(r"received SIGHUP|database system is ready to accept")
_ACCESS_FILE_KEPT = "pg_hba.conf was not reloaded"
_ACCESS_LINE = lazy_compile(r'line (?P<line>\d{1,9}) of configuration file "(?P<path>/[^"]{0,300}pg_hba\.conf)"')
_SETTINGS_KEPT = "contains errors; no changes were applied"
_SETTINGS_LINE = lazy_compile(r' in file "(?P<path>/[^"]{1,300})" line (?P<line>\d{1,9})')


class RejectedLine(NamedTuple):
    """A line of a configuration file, and what the server said of it."""

    path: str
    number: str
    reason: str
    time_us: int


def rejected_lines(data: ClusterData, resource: str, node: str) -> Iterator[RejectedLine]:
    """Yield the lines of the files that are known to be unchanged since."""
    if not settings_files(data, resource):
        return
    for line in _rejections(_since_last_reload(data, resource, node)):
        status = status_of(data, node, line.path)
        changed_us = status.changed_us if status else None
        is_unchanged = changed_us is not None and not is_later(changed_us, line.time_us)
        if is_unchanged and next_start(data, resource, node, line.time_us) is None:
            yield line


def _since_last_reload(data: ClusterData, resource: str, node: str) -> list[LogMessage]:
    voice = voice_of_resource(data, resource)
    logged = service_messages(data, node, TimeRange(0, end_of_logs(data)), voice.has_log)
    own = (each for each in reversed(logged) if each.node == node and voice.wrote(each))
    return list(takewhile(lambda each: not _READS_FILES.search(each.text), own))[::-1]


def _rejections(messages: list[LogMessage]) -> Iterator[RejectedLine]:
    found, above = [], ""
    for message in messages:
        for _, text in message.line_texts:
            if place := _ACCESS_LINE.search(text):  # the context of the line above
                found.append(RejectedLine(place["path"], place["line"], clause_of(above), message.time_us))
            elif place := _SETTINGS_LINE.search(text):
                found.append(
                    RejectedLine(place["path"], place["line"], clause_of(text[: place.start()]), message.time_us)
                )
            elif _ACCESS_FILE_KEPT in text or _SETTINGS_KEPT in text:
                yield from found
                found = []
            if "HINT: " not in text:
                above = text
