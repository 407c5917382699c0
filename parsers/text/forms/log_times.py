"""Normalises logs with non-syslog timestamps, and logs in reverse order."""

from collections.abc import Iterator

from ha_report.cluster.time_tolerances import LINES_OUT_OF_ORDER
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.line_headers import LineReader
from parsers.logs.timestamps_and_year_rollover import timed_lines
from parsers.text.forms.export import Entry, Export, ExportFacts, log_lines
from parsers.text.forms.log_line import first_lines, is_log
from parsers.text.forms.model import Lines, joined
from parsers.text.written_times import split_time

_CLOCK = lazy_compile(r"\d:\d\d:\d\d")
_TIMESTAMP_WIDTH = 50  # a timestamp must end within this many characters
_FACILITY = lazy_compile(r"(?<= )<?(?:kern|user|mail|daemon|auth|authpriv|syslog|cron|local\d)\.[a-z]{3,7}>? ")
_TAG = lazy_compile(r" [\w./()-]{1,100}\[\d+\]: ")  # of a line without a host
_MIN_STEPS = 2  # backward steps; a single one is a clock adjustment
_DOMINANCE = 5  # times as many steps go back as forward


def _split_timestamps(lines: Lines) -> Iterator[Entry]:
    """Split each line into its leading timestamp and the rest, dropping the syslog facility."""
    for number, text in lines:
        time_and_rest = split_time(text)
        if time_and_rest is None:
            yield Entry(number, text)
            continue
        rest = _FACILITY.sub("", f" {time_and_rest[1].lstrip(' :')}", count=1)
        header = "- " if _TAG.match(rest) else ""
        yield Entry(number, rest[1:], time_and_rest[0], header)


def _has_non_syslog_times(head: str) -> bool:
    """Return whether most lines begin with a timestamp in a non-syslog format."""
    lines = first_lines(head)
    if sum(_CLOCK.search(line, 0, _TIMESTAMP_WIDTH) is not None for line in lines) * 2 <= len(lines) or is_log(head):
        return False
    return is_log(joined(log_lines(_split_timestamps(enumerate(lines)), ExportFacts(), from_viewer=False)))


def _is_newest_first(head: str) -> bool:
    """Return whether the times of a log run backwards, as those of `journalctl --reverse` do."""
    if not is_log(head):
        return False
    forward, back = 0, list[int]()
    for step_us in _time_steps(head):
        forward += step_us > 0
        if step_us < 0:
            back.append(-step_us)
        if forward > len(back) + _MIN_STEPS:
            return False
    return len(back) >= max(_MIN_STEPS, forward * _DOMINANCE) and min(back) <= LINES_OUT_OF_ORDER


def _time_steps(head: str) -> Iterator[int]:
    """Yield the time from each line to the next one of its host: the clocks of hosts differ."""
    latest: dict[str | None, int] = {}
    for _, header, moment, _ in timed_lines(head.split("\n")):
        yield moment.time_us - latest.get(header.host, moment.time_us)
        latest[header.host] = moment.time_us


def _timed_entries(lines: Lines) -> Iterator[Entry]:
    reader = LineReader()
    for number, text in lines:
        _, second, fraction, _ = reader.split(text)
        time = f"{second}.{fraction or 0}" if second else ""
        yield Entry(number, text, time)


NON_SYSLOG_TIMES = Export(
    "lines with times in another form", _has_non_syslog_times, _split_timestamps, from_viewer=False
)
NEWEST_FIRST = Export("a log with the newest line first", _is_newest_first, _timed_entries)
