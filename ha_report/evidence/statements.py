"""Joins the lines in which a program states one thing, and weighs a message by the level that its program gave it."""

from collections.abc import Iterable
from enum import IntEnum

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.lines.message_gist import is_banner
from ha_report.logs.reader.message import LogMessage

# PostgreSQL's fields of a message: send_message_to_server_log() in src/backend/utils/error/elog.c.
_FIELD = lazy_compile(r"(?:^|[\] ])(?P<name>DETAIL|HINT|QUERY|CONTEXT|LOCATION|STATEMENT):  ")
_POSTGRESQL_NOTE = lazy_compile(r"(?:^|[\] ])LOG:  ")
# Redis's process, role, time and level.  It has no level above "#": serverLogRaw() in src/server.c.
_REDIS_HEADER = lazy_compile(r"\d+:[MSCX] \d\d \w{3} (?:\d{4} )?[\d:.]{12} (?P<mark>[.*#-]) ")
# What a server tells the clients that it turns away, and what a client says when its server is gone.
_CLIENTS_COMPLAINT = lazy_compile(
    r"(?i)is (?:starting up|shutting down|in recovery mode)|not (?:yet )?accepting connections|due to administrator command"
    r"|because of crash of another|server closed the connection|connection to server was lost|server has gone away"
    r"|aborted connection \d|psql: error: connection to server on socket \S+ failed: No such file"
)
_CRASH = lazy_compile(r"\b(?:terminated|crashed) by signal:? \d|\bgot signal (?:6|11)\b")
_HEADER_COLUMNS = 120
_MAX_LINES = 6  # of a statement


class Gravity(IntEnum):
    """How much a message weighs by its level."""

    CHATTER = 0
    UNMARKED = 1  # it has no level, or is a warning
    ERROR = 2
    FATAL = 3


def gravity_of(message: LogMessage) -> Gravity:
    """Return the weight of a message.  A client's complaint is chatter, even if it is marked FATAL."""
    if is_clients_complaint(message.text) or is_addition(message):
        return Gravity.CHATTER
    if redis := _REDIS_HEADER.match(message.text):
        return Gravity.ERROR if redis["mark"] == "#" else Gravity.CHATTER
    if message.level in ("crit", "error"):
        return Gravity.FATAL if message.level == "crit" else Gravity.ERROR
    is_note = message.level in ("notice", "info", "debug") or _POSTGRESQL_NOTE.search(message.text, 0, _HEADER_COLUMNS)
    return Gravity.CHATTER if is_note else Gravity.UNMARKED


def is_clients_complaint(text: str) -> bool:
    """Say whether the first line of a message only shows what became of a client."""
    return _CLIENTS_COMPLAINT.search(text.partition("\n")[0]) is not None


def reports_crash(message: LogMessage) -> bool:
    """Say whether a server itself says that a signal has ended one of its processes."""
    return not message.resource and _CRASH.search(message.text) is not None


def is_addition(message: LogMessage) -> bool:
    """Say whether a message only adds a detail, a hint or the query to the one before it."""
    return _field_of(message) is not None


def without_redis_header(text: str) -> str:
    """Return a message without the process and time that Redis writes before it."""
    header = _REDIS_HEADER.match(text)
    return text[header.start("mark") :] if header else text


def joined_statements(messages: Iterable[LogMessage]) -> list[LogMessage]:
    """Join each message with its DETAIL, and each banner with the lines that follow it at once."""
    statements: list[LogMessage] = []
    for message in messages:
        if statements and _completes(statements[-1], message):
            head = statements[-1]
            statements[-1] = head._replace(text=f"{head.text}\n{message.text}", lines=(*head.lines, *message.lines))
        else:
            statements.append(message)
    return statements


def _completes(head: LogMessage, message: LogMessage) -> bool:
    last = head.lines[-1]
    is_next_line = message.source == (last.file, last.line + 1) and len(head.lines) < _MAX_LINES
    is_same_writer = (message.program, message.pid) == (head.program, head.pid)
    if not (is_next_line and is_same_writer) or message.time_us - head.time_us > SECOND:
        return False
    return _field_of(message) == "DETAIL" or is_banner(head.text.partition("\n")[0])


def _field_of(message: LogMessage) -> str | None:
    field = _FIELD.search(message.text.partition("\n")[0], 0, _HEADER_COLUMNS)
    return field["name"] if field else None
