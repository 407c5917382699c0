"""Recognises log text, and formats the fields of a log entry as a syslog line."""

import re
from collections.abc import Mapping
from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant
from parsers.logs.line_headers import LineReader

LEVELS = ("emerg", "alert", "crit", "error", "warning", "notice", "info", "debug")
_HAS_LEVEL = lazy_compile(r"\s*(?:\w+: )?\s*(?:" + "|".join(LEVELS) + r")\s*:", re.IGNORECASE)

_SAMPLE_LINES = 20  # lines that show whether a text is a log
_CATCH_ALL = ("unknown", "dated", "headless")


def first_lines(head: str) -> list[str]:
    """Return the first lines of a text that are not empty."""
    return [line for line in head[:20_000].split("\n") if line.strip()][:_SAMPLE_LINES]


@lru_cache(maxsize=16)
def is_log(head: str) -> bool:
    """Return whether most of the first lines have the header of a log."""
    reader, lines = LineReader(), first_lines(head)
    return sum(reader.split(line)[0].format not in _CATCH_ALL for line in lines) * 2 > len(lines)


def syslog_header(host: str | None, program: str | None, pid: str | None) -> str:
    """Return the host, program and PID part of a syslog line."""
    tag = (program or "journal").replace(" ", "_")
    if "[" not in tag:
        tag += f"[{pid}]" if pid else "[]"
    return f"{host or '-'} {tag}: "


def iso_time(microseconds: str | None) -> str | None:
    """Format microseconds since 1970 as ISO 8601; None if the value is invalid."""
    if microseconds is None:
        return None
    try:
        return instant(int(microseconds)).isoformat()
    except ValueError, OverflowError:
        return None


def journal_line(fields: Mapping[str, str]) -> str:
    """Return the syslog line of an entry of the journal (systemd.journal-fields(7))."""
    time = iso_time(fields.get("_SOURCE_REALTIME_TIMESTAMP") or fields.get("__REALTIME_TIMESTAMP"))
    message, priority = fields.get("MESSAGE", ""), fields.get("PRIORITY", "")
    if time and re.fullmatch(r"[0-7]", priority) and not _HAS_LEVEL.match(message):
        message = f"{LEVELS[int(priority)]}: {message}"
    program = fields.get("SYSLOG_IDENTIFIER") or fields.get("_COMM")
    header = syslog_header(fields.get("_HOSTNAME"), program, fields.get("SYSLOG_PID") or fields.get("_PID"))
    line = f"{time} {header}{message}" if time else message
    return line.replace("\n", " ")
