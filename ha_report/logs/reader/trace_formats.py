"""Reads the times, texts and levels in the traces of SAP, HANA, Oracle and Db2.

HANA and Db2 begin each entry with its time.  SAP and Oracle write the time in a line of its own, for all lines up to the
next.  ha_report/files/vendor_traces.py names the sources.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta, timezone, tzinfo
from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import MONTH_NAMES, microseconds
from ha_report.files.vendor_traces import DB2, HANA, ORACLE, SAP
from ha_report.logs.reader.message import text_and_level
from ha_report.logs.reader.text_file import TextFile

_HEAD_LENGTH = 200  # characters in which a line has its time
_BLOCK_LINES = 512  # that are dated together
_MAX_LINES_BELOW_TIME = 2048

_CLOCK = r"(?P<hour>\d\d)[:.](?P<minute>\d\d)[:.](?P<second>\d\d)(?:[:.,](?P<fraction>\d{1,6})\d*)?"
_NUMERIC = rf"(?P<year>\d{{4}})[-/](?P<month>\d\d)[-/](?P<day>\d\d)[T -]{_CLOCK}"
_CTIME = rf"[A-Z][a-z]{{2}} (?P<month>[A-Z][a-z]{{2}}) +(?P<day>\d\d?) {_CLOCK} (?:[A-Z]{{3,5}} )?(?P<year>\d{{4}})\s*$"
_THREAD = r"(?:\[Thr +\w+\] ?|[A-Za-z](?: {1,2}|$))?"  # or the letter of a work process's component
_HANA_ORIGIN = r"(?:\[\d+\]\{-?\d+\}\[[-\d/]+\] )?"
# Each matches the header of a dated line.
_HEADERS = {
    SAP: (
        lazy_compile(_THREAD + _CTIME),
        lazy_compile(rf"{_THREAD}{_NUMERIC}:?"),
        lazy_compile(rf"\(\d+\) \*+ {_NUMERIC}"),
        lazy_compile(rf"(?=.* at {_NUMERIC}\s*$)"),
    ),
    HANA: (lazy_compile(rf"{_HANA_ORIGIN}\[?{_NUMERIC}\]?(?: (?P<level>[diwef]) \S+ +(?:\S+ +: )?)?"),),
    ORACLE: (
        lazy_compile(rf"{_NUMERIC}(?P<sign>[+-])(?P<hours>\d\d):(?P<minutes>\d\d)\s*$"),
        lazy_compile(_CTIME),
        lazy_compile(rf"(?P<day>\d\d)-(?P<month>[A-Z]{{3}})-(?P<year>\d{{4}}) {_CLOCK} \*"),
    ),
    DB2: (lazy_compile(rf"{_NUMERIC}(?P<sign>[+-])(?P<minutes>\d{{3}}) +\S+ +(?:LEVEL: (?P<level>\w+).*)?"),),
}
_LEVELS = {
    "d": "debug", "i": "info", "w": "warning", "e": "error", "f": "crit",
    "Info": "info", "Event": "info", "Warning": "warning", "Error": "error", "Severe": "crit", "Critical": "crit",
}  # fmt: skip
_SAP_THREAD = lazy_compile(_THREAD)
_ORACLE_ERROR = lazy_compile(
    r"\s*(?:[A-Z]{3}-\d{3,5}:|Linux\S* Error: |Errors? (?:in file|listening)|Additional information: )"
)
_DB2_CONTEXT = lazy_compile(r"(?:PID|INSTANCE|APPHDL|UOWID|AUTHID|HOSTNAME|EDUID|FUNCTION|DATA #\d+) *:")


class TraceTimes:
    """The times of the lines of one trace."""

    def __init__(self, file: TextFile, numbers: range, product: str, zone: tzinfo) -> None:
        self._file, self._numbers, self._product, self._zone = file, numbers, product, zone
        self._times_in_block = lru_cache(maxsize=64)(self._date_block)

    def time_of(self, number: int) -> int | None:
        """Return the time of the entry that a line begins; None if it continues one."""
        if self._product in (HANA, DB2):
            return self._written_time(number)
        return self._times_in_block(number - (number - self._numbers.start) % _BLOCK_LINES).get(number)

    def _date_block(self, first: int) -> dict[int, int]:
        above = range(first - 1, self._numbers.start - 1, -1)[:_MAX_LINES_BELOW_TIME]
        time_us = next(filter(None, map(self._written_time, above)), None)
        times = {}
        for number in range(first, min(first + _BLOCK_LINES, self._numbers.stop)):
            time_us = self._written_time(number) or time_us
            if time_us is not None and not self._continues_errors(number):
                times[number] = time_us
        return times

    def _continues_errors(self, number: int) -> bool:
        """Say whether a line belongs to a stack of Oracle's errors that began above it."""
        return bool(_ORACLE_ERROR.match(self._file.line(number)) and _ORACLE_ERROR.match(self._file.line(number - 1)))

    def _written_time(self, number: int) -> int | None:
        fields, _ = _split_header(self._product, self._file.line(number))
        if not fields:
            return None
        try:
            return microseconds(_moment_of(fields, self._zone))
        except ValueError, OverflowError:  # no such date
            return None


def entry_of(product: str, lines: Sequence[str]) -> tuple[str, str | None]:
    """Return the text and the level of an entry.  The text is empty if the entry is only a time."""
    fields, first = _split_header(product, lines[0])
    texts = [first, *lines[1:]]
    if product == SAP and not fields:
        texts[0] = _SAP_THREAD.sub("", first, count=1)
    elif product == DB2:
        texts = [text for text in texts if text.strip() and not _DB2_CONTEXT.match(text)] or texts
    text = "\n".join(filter(None, map(str.strip, texts)))
    if fields.get("level"):
        return text, _LEVELS.get(fields["level"])
    if _ORACLE_ERROR.match(text):
        return text, "error"
    return text, text_and_level(text)[1]


def _split_header(product: str, line: str) -> tuple[dict[str, str], str]:
    for header in _HEADERS[product]:
        if match := header.match(line, 0, _HEAD_LENGTH):
            return match.groupdict(""), line[match.end() :]
    return {}, line


def _moment_of(fields: dict[str, str], zone: tzinfo) -> datetime:
    if "sign" in fields:
        offset = timedelta(hours=int(fields.get("hours", 0)), minutes=int(fields["minutes"]))
        zone = timezone(-offset if fields["sign"] == "-" else offset)
    month = fields["month"]
    return datetime(
        year=int(fields["year"]),
        month=int(month) if month.isdigit() else MONTH_NAMES.index(month.title()) + 1,
        day=int(fields["day"]),
        hour=int(fields["hour"]),
        minute=int(fields["minute"]),
        second=int(fields["second"]),
        microsecond=int(fields["fraction"].ljust(6, "0")),
        tzinfo=zone,
    )
