"""Splits log lines into header, time and message; headers are cached, since most differ only in their time.

One regular expression finds the time of a line, and another its message.  The header's fields are taken from their
groups, once for each distinct header.
"""

from dataclasses import dataclass
from functools import lru_cache

from ha_report.cluster.model.core import LineFields
from ha_report.common.numerals import whole_number
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.formats import FORMATS, REST_OF_HEADER, STAMPS, YEARS, LineFormat, LogLine, LogTimestamp
from parsers.text.dates import month_number, offset_s

_TIME_OF_DAY = lazy_compile(r"\d\d:\d\d:\d\d")
_FORMATS_WITHOUT_TIME = tuple(line_format for line_format in FORMATS if not line_format.has_time)
# Text before the log line itself: grep's file name and line number, a mail's ">", a priority that some loggers write.
_PREFIX = lazy_compile(
    r"[>\s]{0,8}(?:[a-z0-9]{1,9}\.[a-z]{1,7}<\d{1,3}>: |[^\s:]{1,200}:)?(?:\d{1,9}[:\s-]\s{0,8})?"
    r"(?=[A-Z][a-z]{2} [ \d]\d \d\d:|\d{4}[-/]\d\d[-/]\d\d[T_ ]|[\w.-]{1,80}\([^()\s]{1,80}\)\[\d|<\d{1,3}>1 )"
)
_LEADING_LABEL = lazy_compile(
    r"^[a-zA-Z]+(?<!\wError)(?<!Exception):\s+(?=\S)"
)  # a non-standard level, or the program's name repeated
# These match lines of other formats too, so the others are always tried first.
_CATCH_ALL_FORMATS = ("dated", "headless", "hostless")
_LEVELS = {"emerg": "crit", "alert": "crit", "err": "error", "warn": "warning", "trace": "debug"}
_POSTGRESQL_LEVELS = {"LOG": "info", "WARNING": "warning", "ERROR": "error", "FATAL": "crit", "PANIC": "crit"}
# In PostgreSQL's own log, a zone and one of these stand where syslog has host and program.
_POSTGRESQL_LABELS = {*_POSTGRESQL_LEVELS, "NOTICE", "INFO", "DEBUG", "DETAIL", "HINT", "CONTEXT", "STATEMENT", "QUERY"}
_ZONE_NAME = lazy_compile(r"[A-Z]{3,5}|[+-]\d\d(?:\d\d)?")
_PID_DIGITS = 9
_UNKNOWN_NAME = "-"  # of a host or program, also in the lines that are restored from an export
# With chain_hostnames(yes), syslog-ng puts its source before the local host, and each relay adds the sender that it saw.
_CHAINED_HOSTS = lazy_compile(r"(?:[\w.-]+@)?(?P<origin>\w[\w.-]*)(?:/[\w.:-]+)*")
_STAMPS = tuple(map(lazy_compile, STAMPS))
_MAX_CACHED = 10_000  # headers; a log of connections has a new pid in each


@dataclass(eq=False)
class LineHeader:
    """The fields before a message, except the time.  All lines with the same header share one object."""

    format: str  # name of the row that matched
    host: str | None = None
    program: str | None = None
    instance: str | None = None
    level: str | None = None
    pid: int | None = None
    offset_s: int | None = None  # of the time's zone, seconds east of UTC


UNKNOWN = LineHeader("unknown")
_HEADER_CACHE: dict[
    tuple[str, str, str], LineHeader
] = {}  # of all logs: by format, and the text before and after the time
LineParts = tuple[LineHeader, str | None, str | None, str]  # header, time to the second, its fraction, message
AroundTime = tuple[str, str, str]  # format of a line, and its text before and after the time


class LineReader:
    """Splits lines, trying first the format that matched the line before."""

    def __init__(self) -> None:
        self._last_format = FORMATS[0]

    def split_at_time(self, text: str) -> tuple[AroundTime | None, str | None, str | None]:
        """Return the text around the time, the time to the second, and its fraction, by the last format that matched.

        All three are None if that format does not match.  The text around the time serves as a cache key.
        """
        line_format = self._last_format
        if line_format.name in _CATCH_ALL_FORMATS or (match := line_format.time.match(text)) is None:
            return None, None, None
        before, second, fraction = match.group("before", "second", "fraction")
        return (line_format.name, before, text[match.end() :]), second, fraction

    def split_with_last_format(self, text: str) -> LineParts | None:
        """Split `text` with the previous line's format; None if that does not match."""
        if self._last_format.name in _CATCH_ALL_FORMATS:
            return None
        return _split_with_format(self._last_format, text)

    def split(self, text: str) -> LineParts:
        """Return the parts of `text`; a line of no known format is all message."""
        if parts := self.split_with_last_format(text):
            return parts
        if prefix := _PREFIX.match(text):
            text = text[prefix.end() :]
        for line_format in FORMATS if _TIME_OF_DAY.search(text) else _FORMATS_WITHOUT_TIME:
            if line_format.marker in text and (parts := _split_with_format(line_format, text)):
                self._last_format = line_format
                return parts
        return UNKNOWN, None, None, text

    def read(self, text: str) -> LogLine:
        """Return all fields of a line."""
        header, second, fraction, message = self.split(text)
        stamp = parse_stamp(second, fraction, header.offset_s) if second else None
        return LogLine(
            stamp,
            host=header.host,
            program=header.program,
            instance=header.instance,
            level=header.level,
            message=message,
            format=header.format,
            pid=header.pid,
        )


def _split_with_format(line_format: LineFormat, text: str) -> LineParts | None:
    time = line_format.time.match(text)
    if time is None or (after := line_format.after.match(text, time.end())) is None:
        return None
    before, second, fraction = time.group("before", "second", "fraction")
    key = line_format.name, before, text[time.end() : after.start("message")]
    header = _HEADER_CACHE.get(key)
    if header is None:
        if len(_HEADER_CACHE) >= _MAX_CACHED:
            _HEADER_CACHE.clear()
        header = _HEADER_CACHE[key] = header_of(line_format, time.groupdict() | after.groupdict())
    return header, second or None, fraction, after["message"].strip()


def fields_of(text: str) -> LineFields:
    """Return the fields of one line; for an unknown format, parse whatever remains of a header."""
    text = text.lstrip("> \t")
    header, second, _, message = LineReader().split(text)
    if header.program is None and (rest := REST_OF_HEADER.match(message)):
        level = _normalised_level(rest["level"]) or header.level
        header = LineHeader(header.format, header.host, rest["program"], rest["instance"], level)
        message = rest["message"]
    if header.program in _POSTGRESQL_LEVELS:
        return LineFields(message, level=_POSTGRESQL_LEVELS[header.program], has_time=second is not None)
    if header.program not in (None, "kernel") and not header.level:  # the kernel names its subsystem there
        message = _LEADING_LABEL.sub("", message)
    return LineFields(message, header.host, header.program, header.instance, header.level, second is not None)


def header_of(line_format: LineFormat, groups: dict[str, str | None]) -> LineHeader:
    """Return the header of a line in which the expressions of `line_format` have found `groups`."""
    host, program = (None if name == _UNKNOWN_NAME else name for name in (groups.get("host"), groups.get("program")))
    if program in _POSTGRESQL_LABELS and host and _ZONE_NAME.fullmatch(host):
        host = None
    if host and (chain := _CHAINED_HOSTS.fullmatch(host)):
        host = chain["origin"]
    return LineHeader(
        line_format.name,
        host=host,
        program=program,
        instance=groups.get("instance"),
        level=_normalised_level(groups.get("level")),
        pid=whole_number(groups.get("pid"), _PID_DIGITS),
        offset_s=offset_s(groups.get("zone")),
    )


def _normalised_level(word: str | None) -> str | None:
    return word and _LEVELS.get(word.lower(), word.lower())


def parse_stamp(text: str, fraction: str | None = None, offset: int | None = None) -> LogTimestamp | None:
    """Parse a timestamp such as "Nov 23 02:01:35"; None if it is invalid."""
    match = next((match for stamp in _STAMPS if (match := stamp.fullmatch(text))), None)
    if match is None:
        return None
    part = match.groupdict()
    month = int(part["month"]) if "month" in part else month_number(part["mon"].rstrip(".")) or 0
    day, hms = int(part["day"]), part["hms"]
    hour, minute, second = int(hms[:2]), int(hms[3:5]), int(hms[6:])
    if not (month in range(1, 13) and day in range(1, 32)):
        return None
    if not (hour in range(24) and minute in range(60) and second in range(61)):  # 60 is a leap second
        return None
    year = int(part["year"] or 0)
    stamp = LogTimestamp(
        year, month, day, second=hour * 3600 + minute * 60 + second, microsecond=microseconds(fraction), offset_s=offset
    )
    return stamp if year in YEARS or not year else None


@lru_cache(maxsize=4096)
def microseconds(fraction: str | None) -> int:
    """Return the microseconds in the digits of a second's fraction."""
    return int(fraction[:6].ljust(6, "0")) if fraction else 0
