"""A message of any log, and how its text and level are read: plain, JSON or logfmt."""

import json
import re
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, NamedTuple

from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, ZONE_OFFSETS_S
from ha_report.logs.lines.message_form import with_numbers_zeroed

_LEVEL_WORDS = {
    "crit": "emerg emergency alert crit critical fatal panic severe",
    "error": "err error",
    "warning": "warn warning",
    "notice": "notice note",
    "info": "info information",
    "debug": "debug trace",
}
_LEVELS = {word: level for level, words in _LEVEL_WORDS.items() for word in words.split()}
_ANY_LEVEL = "|".join(_LEVELS)
# A word is a level if it is in capitals or in brackets, or opens the message with a colon.
_LEVEL = lazy_compile(rf"\b({_ANY_LEVEL.upper()})\b|[\[<:]((?i:{_ANY_LEVEL})) ?[\]>]|^((?i:{_ANY_LEVEL})):")
_LEVEL_COLUMNS = 80
_LEVEL_KEYS = ("level", "lvl", "severity", "levelname", "log.level", "@level")
_TEXT_KEYS = ("msg", "message", "@message", "event")
_ERROR_KEYS = ("error", "err", "exception", "reason")
_HEADER_KEYS = frozenset("t ts time timestamp @timestamp caller pid hostname stacktrace stack".split())
_LOGFMT_START = lazy_compile(r"(?:t|ts|time|timestamp|level|lvl|msg)=")
_LOGFMT_PAIR = lazy_compile(r'([\w.@-]+)=(?:"((?:[^"\\]|\\.)*)"|(\S*))\s*')
_ZONE_NAME = "|".join((*ZONE_OFFSETS_S, r"[A-Z]{1,2}[SD]T(?= \[\d+\] )"))  # "IST" is told from "POST" by what follows
# A program's own time, which the header of the system log or the column of times repeats.  PostgreSQL adds its PID.
_OWN_TIME = lazy_compile(
    r"(?:[\d\[/ ._-]|\b[A-Z][a-z]{2}\b|(?<=\d)T){0,30}?(?<![\d:])\d?\d:\d\d:\d\d(?:[.,]\d+)?"
    rf"(?:Z| ?[+-]\d\d:?\d\d| (?:{_ZONE_NAME})(?: \[\d+\])?)?"
    r"(?: \d{4}\b)?\]?[:,|]?\s+(?=\S)"
)
_ESCAPED_BLANKS = lazy_compile(r"(?:#01[12])+")  # rsyslog's tab and newline
_VARYING = lazy_compile(r"(?=[\da-f])(?<!rc=)(?<!status=)(?:\b(?:0x)?[a-f]{0,8}\d[\da-f]*\b|\d+)")
_SHAPE_LENGTH = 400  # characters that are compared
CLUSTER_PROGRAMS = r"(?:pacemaker[\w-]*|corosync|crmd|pengine|tengine|lrmd|attrd|cib|stonith(?:d|-ng)|ccm|heartbeat|openais|crm_\w+|cibadmin)\b"
_CLUSTER_HEADER = lazy_compile(rf" {CLUSTER_PROGRAMS}(?: *\[\d|: | [a-z]+ +\[)")
_HEADER_COLUMNS = 100
_PID = lazy_compile(r"\[(\d{1,9})\]")
UNIT = lazy_compile(r"(?<![\w@.:\\-])[\w@.:\\-]+\.(?:service|socket|mount)\b")
Shape = tuple[str | None, str]


class LogMessage(NamedTuple):
    """What a program logged at once, in one line or several.  Nothing in it is masked or escaped."""

    time_us: int
    node: str | None
    program: str | None
    resource: str | None  # for which an agent wrote it
    level: str | None  # "crit", "error", "warning", "notice", "info" or "debug"
    text: str  # without the header; a newline stands between its lines
    lines: tuple[Evidence, ...]
    twins: tuple[Source, ...] = ()  # where other logs have the same message
    origin: str | None = None  # the path of a service's own log, or the unit whose status shows the message
    has_own_time: bool = True  # False: its line has none, and `time_us` only places it among the other messages
    unit: str | None = None  # of a job that systemd names only by its description; see unit_names.py

    @property
    def source(self) -> Source:
        """Its first line."""
        return Source(self.lines[0].file, self.lines[0].line)

    @property
    def pid(self) -> int:
        """The ID of the process that wrote it; 0 if its line has none."""
        found = _PID.search(self.lines[0].text)
        return int(found[1]) if found else 0

    @property
    def second_us(self) -> int:
        """Its time in whole seconds."""
        return self.time_us // SECOND * SECOND

    @property
    def quoted_lines(self) -> list[Evidence]:
        """Its lines, cut to the length of a quotation."""
        return [Evidence(file, number, text[:MAX_QUOTE_LENGTH]) for file, number, text in self.lines]

    @property
    def line_texts(self) -> list[tuple[Evidence, str]]:
        """Its quoted lines, each with its part of the text."""
        texts = (text[:MAX_QUOTE_LENGTH].strip() for text in self.text.split("\n", len(self.lines) - 1))
        return list(zip(self.quoted_lines, texts, strict=False))

    @property
    def shape(self) -> Shape:
        """What its repeats have in common: the program, and the text without numbers other than exit codes."""
        return self.program, shape_of(self.text)

    @property
    def is_from_cluster(self) -> bool:
        """Whether a daemon or a tool of Pacemaker, corosync or Heartbeat wrote it."""
        return is_cluster_program(self.program)

    def follows(self, time_us: int, line_by_file: Mapping[str, int]) -> bool:
        """Say whether it comes after a line that some logs have.  In one of these, their order counts; else the time."""
        for file, line in (self.source, *self.twins):
            if file in line_by_file:
                return line > line_by_file[file]
        return self.time_us > time_us


@lru_cache(maxsize=256)
def is_cluster_program(program: str | None) -> bool:
    """Say whether a program belongs to Pacemaker, corosync or Heartbeat."""
    return program is not None and re.fullmatch(CLUSTER_PROGRAMS, program) is not None


def is_outside_cluster(line: str) -> bool:
    """Say quickly whether another program than Pacemaker or corosync wrote a line."""
    return _CLUSTER_HEADER.search(line, 0, _HEADER_COLUMNS) is None


def shape_of(text: str) -> str:
    """Return a text without its numbers.  Of a long one, both ends count: a stack trace has its reason at either."""
    if len(text) > 2 * _SHAPE_LENGTH:
        return (
            _without_numbers(text[: 2 * _SHAPE_LENGTH])[:_SHAPE_LENGTH]
            + _without_numbers(text[-2 * _SHAPE_LENGTH :])[-_SHAPE_LENGTH:]
        )
    return _without_numbers(text)


@lru_cache(maxsize=4096)
def _without_numbers(text: str) -> str:
    return " ".join(with_numbers_zeroed(_VARYING, text).split())


def text_and_level(message: str) -> tuple[str, str | None]:
    """Return what a program says, without its own timestamp, and the level that it names."""
    parse = _cached_text_and_level if len(message) <= _SHAPE_LENGTH else _text_and_level
    return parse(message)


def _text_and_level(message: str) -> tuple[str, str | None]:
    if "#01" in message:
        message = _ESCAPED_BLANKS.sub(" ", message).strip()
    if own_time := _OWN_TIME.match(message):
        message = message[own_time.end() :]
    record = _json_record(message) or _logfmt_record(message)
    if record and (said := [str(record.pop(key)) for key in (*_TEXT_KEYS, *_ERROR_KEYS) if record.get(key)]):
        levels = [_LEVELS.get(str(record.pop(key)).lower()) for key in _LEVEL_KEYS if key in record]
        details = (f"{key}={_written(value)}" for key, value in record.items() if key not in _HEADER_KEYS)
        text = " ".join((": ".join(said), *details))
        # JSON can spell half of a surrogate pair, which no output could encode.
        return text.encode("utf-8", "replace").decode(), next(iter(levels), None)
    named = _LEVEL.search(message, 0, _LEVEL_COLUMNS)
    return message, _LEVELS.get("".join(named.groups("")).lower()) if named else None


_cached_text_and_level = lru_cache(maxsize=4096)(_text_and_level)


def _written(value: Any) -> str:
    if isinstance(value, str) and value.split() == [value]:
        return value
    return json.dumps(value, ensure_ascii=False)


def _json_record(message: str) -> dict[str, Any]:
    if not message.startswith("{"):
        return {}
    try:
        return dict(json.loads(message))
    except ValueError, RecursionError:
        return {}


def _logfmt_record(message: str) -> dict[str, Any]:
    """Return the pairs of a message that consists of nothing else."""
    if not _LOGFMT_START.match(message):
        return {}
    record, position = {}, 0
    while pair := _LOGFMT_PAIR.match(message, position):
        key, quoted, bare = pair.groups("")
        record[key], position = bare or quoted.replace(r"\"", '"').replace(r"\n", " "), pair.end()
    return record if position == len(message) else {}
