"""Reads whole messages from a range of lines of one log."""

from collections import defaultdict
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import compress
from math import inf
from pathlib import PurePosixPath
from typing import NamedTuple

from ha_report.cluster.cluster_data import ALL_TIMES, Window
from ha_report.cluster.model.core import Evidence, LineFields
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.message_form import numbered_services
from ha_report.logs.lines.prose import is_divider, is_plain_sentence, is_prose
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from ha_report.logs.reader.continuations import PROCESS_TAG, continues_behind_header
from ha_report.logs.reader.line_times import LineTimes, Trace
from ha_report.logs.reader.message import LogMessage, is_cluster_program, text_and_level

LineFilter = Callable[[str], object]  # says whether a message is wanted, given its first line
MAX_MESSAGE_LINES = 500  # further lines make another message
_MAX_SEARCHED_LINES = 4096
_MAX_KEPT_MESSAGES = 8192
# Most lines of a system log: no agent, and no level.  systemd logs as "(name)" before it runs a unit's program.
_PLAIN_LINE = lazy_compile(
    r"(?:[A-Z][a-z]{2} [ \d]\d |\d{4}-\d\d-\d\dT)\d\d:\d\d:\d\d\S* (?P<host>[\w.-]+) (?P<program>\w[\w./-]*|\(\S+\))"
    r"(?:(?<=\))(?:\[\d+\])?: |\[\d+\]: (?![\s<]|[A-Za-z]+ ?:|\[\d*\]:))"
)
# The two forms of a system log's time.  What follows tells them apart: a blank, or a zone.
_TIME_OF_SYSTEM_LOG = lazy_compile(
    r"[A-Z][a-z][a-z] [ \d]\d \d\d:\d\d:\d\d(?:\.\d{1,9}|)(?= )"
    r"|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9}|)(?=(?:Z|[+-][\d:]+) )"
)
_ANY_BSD_TIME, _ANY_ISO_TIME = "Jan  1 00:00:00", "2000-01-01T00:00:00"
_LOCALHOST = "localhost"


def short_host(name: str) -> str:
    """Return what the spellings of a host's name have in common."""
    return name if name[:1].isdigit() else name.partition(".")[0].lower()


def tag_of(line: str) -> str:
    """Guess quickly which program wrote a line of a system log."""
    return line.partition(": ")[0].rpartition(" ")[2].partition("[")[0]


def few_repeats(most: int) -> LineFilter:
    """Return a filter that lets `most` of the lines pass that differ only in their digits, other than a service's."""
    counts: dict[tuple[object, ...], int] = {}

    def is_wanted(line: str) -> bool:
        head = line[:MAX_QUOTE_LENGTH]
        key = head.encode().translate(None, b"0123456789"), *numbered_services(head)
        count = counts[key] = counts.get(key, 0) + 1
        return count <= most

    return is_wanted


@dataclass(frozen=True, eq=False)
class _Section:
    """What holds for all lines between two headings of a file."""

    log: LineTimes
    origin: str | None
    trace: Trace | None
    is_of_one_service: bool


class _Content(NamedTuple):
    """What the first line of a message says, apart from the time."""

    node: str | None
    program: str | None
    resource: str | None
    level: str | None
    text: str
    origin: str | None


class MessageParser:
    """Makes messages of the lines of a cluster's logs."""

    def __init__(
        self,
        fields_of: Callable[[str], LineFields],
        nodes: Mapping[str, str],
        other_hosts: Container[str] = (),
        pasted_files: Container[str] = (),
    ) -> None:
        self.fields_of = fields_of
        self._pasted_files = pasted_files  # a person may have written between their lines
        self._other_hosts = other_hosts  # of other clusters; they may have the short name of a node
        self.nodes = nodes  # by `short_host`
        # Many questions are asked about one period.
        self._times_in = lru_cache(maxsize=1024)(LineTimes.written_times)
        self._short_messages: defaultdict[LineTimes, dict[int, LogMessage]] = defaultdict(dict)
        self._section = lru_cache(maxsize=256)(_Section)  # one object for each, as a quick key
        # Half of the lines of a busy log differ from an earlier one only in their time.
        self._kept_content = lru_cache(maxsize=1024)(self._content_after_time)

    def messages_in(
        self,
        log: LineTimes,
        numbers: range,
        period: Window,
        direction: int,
        wanted: LineFilter | None,
        also_wanted: LineFilter | None,
    ) -> list[LogMessage]:
        """Return the messages of a period that begin in some lines of one section; they may end after them."""
        # Dating a line costs more than a filter, but a filter that counts must not see other periods.
        lines = self._lines_of_period(log, numbers, period)[::direction]
        if wanted and lines and not log.is_of_one_service(numbers.start):
            lines = [line for line in lines if wanted(line[1])]
        if also_wanted:
            lines = [line for line in lines if also_wanted(line[1])]
        if not lines:
            return []
        messages = self._messages_at(log, numbers, lines)
        return messages if period == ALL_TIMES else [message for message in messages if period.holds(message.time_us)]

    def _lines_of_period(self, log: LineTimes, numbers: range, period: Window) -> list[tuple[int, str]]:
        """Return the numbers and texts of those lines that may be of a period."""
        span, lines = log.span_of(numbers, 0), zip(numbers, log.file.lines(numbers), strict=True)
        if span is not None and period.holds(span[0]) and period.holds(span[1]):
            return list(lines)
        begin_us, end_us = period.begin_us or -inf, period.end_us or inf
        are_inside = [time_us is None or begin_us <= time_us <= end_us for time_us in self._times_in(log, numbers)]
        return list(compress(lines, are_inside))

    def _messages_at(self, log: LineTimes, numbers: range, lines: Sequence[tuple[int, str]]) -> list[LogMessage]:
        """Return the messages that have the times of `lines`, which are among `numbers`."""
        section, kept = self._section_at(log, numbers.start), self._short_messages_of(log)
        beginnings = _beginnings_among(log, numbers, lines, kept)
        messages = []
        for number, text in beginnings.items():
            if number in kept:
                messages.append(kept[number])
                continue
            first, time_us = Evidence(log.file.name, number, text), log.written_time(number) or 0
            parts = [[first]] if number + 1 in beginnings else list(self._lines_from(log, first))
            for part in parts:
                message = self._message_in(section, time_us, part)
                if message.text or not section.trace:
                    messages.append(message)
                    if parts == [[first]] and len(text) <= MAX_QUOTE_LENGTH:
                        kept[number] = message
        return messages

    def _short_messages_of(self, log: LineTimes) -> dict[int, LogMessage]:
        """Return the messages of one short line that were read from `log` lately, by the numbers of these lines."""
        if sum(map(len, self._short_messages.values())) >= _MAX_KEPT_MESSAGES:
            self._short_messages.clear()
        return self._short_messages[log]

    def _lines_from(self, log: LineTimes, first: Evidence) -> Iterator[list[Evidence]]:
        """Yield the lines of a message, and of those after it that have no time of their own.

        In a paste, a message ends where a person's text begins, which is no message.
        """
        lines, is_pasted, follows_gap, is_over = [first], first.file in self._pasted_files, False, False
        for number in range(first.line + 1, log.section_at(first.line).numbers.stop):
            text, has_time = log.file.line(number), log.written_time(number) is not None
            if has_time and not continues_behind_header(log, number, text):
                break
            if not text.strip() or text.startswith("-- "):  # journalctl's remarks
                follows_gap = True
                continue
            has_own_header = not (has_time or self._lacks_header(text))
            if has_own_header:
                is_over = False
            elif is_pasted and not (has_time or is_over):
                is_over = _ends_excerpt(text, follows_gap=follows_gap, is_of_service=_is_of_own_log(log, first))
            follows_gap = False
            if is_over:
                continue
            if len(lines) == MAX_MESSAGE_LINES or has_own_header:
                yield lines
                lines = []
            lines.append(Evidence(first.file, number, text))
        yield lines

    def _lacks_header(self, text: str) -> bool:
        return text[0].isspace() or not is_cluster_program(self.fields_of(text[:MAX_QUOTE_LENGTH]).program)

    def message_of(self, log: LineTimes, time_us: int, lines: Sequence[Evidence]) -> LogMessage:
        """Return the message in some lines of a log."""
        return self._message_in(self._section_at(log, lines[0].line), time_us, lines)

    def _section_at(self, log: LineTimes, number: int) -> _Section:
        return self._section(log, log.section_at(number).origin, log.trace_at(number), log.is_of_one_service(number))

    def _message_in(self, section: _Section, time_us: int, lines: Sequence[Evidence]) -> LogMessage:
        if section.trace:
            return _message_of_trace(section.log, section.trace, time_us, lines)
        first = lines[0].text
        is_short_system_line = not section.is_of_one_service and len(first) <= MAX_QUOTE_LENGTH
        if is_short_system_line and (time := _TIME_OF_SYSTEM_LOG.match(first)):
            content = self._kept_content(section, first[time.end() :])
        else:
            content = self._read_content(section, first)
        node, program, resource, level, text, origin = content
        if len(lines) > 1:
            text = "\n".join((text, *(_continuation(line.text) for line in lines[1:])))
        return LogMessage(time_us, node, program, resource, level, text, tuple(lines), (), origin)

    def _content_after_time(self, section: _Section, rest: str) -> _Content:
        """Return the content of a line from the `rest` after its time."""
        return self._read_content(section, (_ANY_BSD_TIME if rest[0] == " " else _ANY_ISO_TIME) + rest)

    def _read_content(self, section: _Section, line: str) -> _Content:
        log, origin = section.log, section.origin
        fields = self._fields_in(line)
        node = self._node_of(log, fields.node)
        if not section.is_of_one_service or node in self.nodes.values():
            program, text = fields.program, fields.message
        else:  # a service's own log, whose first words only look like a host and a program
            origin = origin or log.file.name
            node, program, text = None, PurePosixPath(origin).name, line
        level = None
        if not is_cluster_program(program):
            text, level = text_and_level(text)
        return _Content(node or log.file.node, program, fields.resource, fields.level or level, text, origin)

    def _fields_in(self, line: str) -> LineFields:
        if ("]: " in line or "): " in line) and (plain := _PLAIN_LINE.match(line)):
            return LineFields(line[plain.end() :].rstrip(), plain["host"], plain["program"])
        fields = self.fields_of(line[:MAX_QUOTE_LENGTH])
        message = after_header(line, fields)
        return fields if message == fields.message else fields._replace(message=message)

    def _node_of(self, log: LineTimes, host: str | None) -> str | None:
        if host in log.node_of_host:
            return log.node_of_host[host]
        if host is None or host in self.nodes.values() or host in self._other_hosts:
            return host
        name = short_host(host)
        return log.file.node if name == _LOCALHOST else self.nodes.get(name, host)


def _is_of_own_log(log: LineTimes, line: Evidence) -> bool:
    return log.is_of_one_service(line.line) and not PROCESS_TAG.search(line.text, 0, MAX_QUOTE_LENGTH)


def _ends_excerpt(text: str, *, follows_gap: bool, is_of_service: bool) -> bool:
    """Say whether a pasted line without a header is no longer of the message above it.

    A service's own log has empty lines and dividers within a message, such as the report of a crash.
    """
    if parse_any_prompt(text.strip()):
        return True
    if text[0].isspace():
        return False
    return is_prose(text) or (not is_of_service and (follows_gap or is_divider(text) or is_plain_sentence(text)))


def _beginnings_among(
    log: LineTimes, numbers: range, lines: Sequence[tuple[int, str]], known: Container[int]
) -> dict[int, str]:
    """Return each of `lines`, from the range `numbers` of `log`, that begins a message.  The `known` lines all do."""
    first_number, _ = lines[0]
    needs_most_times = 2 * len(lines) > len(numbers) and first_number not in known
    if needs_most_times:
        log.written_times(numbers)  # `log` keeps them, and dating lines together is cheaper
    return {
        number: text
        for number, text in lines
        if number in known or not (log.written_time(number) is None or continues_behind_header(log, number, text))
    }


def _message_of_trace(log: LineTimes, trace: Trace, time_us: int, lines: Sequence[Evidence]) -> LogMessage:
    text, level = trace.entry_of([line.text for line in lines])
    return LogMessage(
        time_us=time_us,
        node=log.writer_of_trace(trace.path, time_us),
        program=PurePosixPath(trace.path).name.removesuffix(".old"),
        resource=None,
        level=level,
        text=text,
        lines=tuple(lines),
        origin=trace.path,
    )


def may_have_words(log: LineTimes, numbers: range, words: Sequence[str]) -> bool:
    """Say whether a message that begins in some lines may have one of `words`; a long range is not searched."""
    if not words or len(numbers) > _MAX_SEARCHED_LINES:
        return True
    text, after = "\n".join(log.file.lines(numbers)).lower(), numbers.stop
    if any(word in text for word in words):
        return True
    return log.written_time(after) is None or continues_behind_header(log, after, log.file.line(after))


def after_header(line: str, fields: LineFields) -> str:
    """Return the message of a line, with a label such as "bind:" that the parser of headers takes for a level."""
    tag = None if fields.level else PROCESS_TAG.search(line, 0, MAX_QUOTE_LENGTH)
    if tag and tag[1] == fields.program:
        return line[tag.end() :].strip()
    if len(line) > MAX_QUOTE_LENGTH:
        return line[max(line.rfind(fields.message, 0, MAX_QUOTE_LENGTH), 0) :]
    return fields.message


def _continuation(line: str) -> str:
    tag = None if line[0].isspace() else PROCESS_TAG.search(line, 0, MAX_QUOTE_LENGTH)
    return line[tag.end() :].rstrip() if tag else line.strip()
