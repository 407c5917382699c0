"""Reads whole messages from a range of lines of one log."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import compress
from math import inf
from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import Window
from ha_report.cluster.model.core import Evidence, LineFields
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.message_form import numbered_services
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


class MessageParser:
    """Makes messages of the lines of a cluster's logs."""

    def __init__(self, fields_of: Callable[[str], LineFields], nodes: Mapping[str, str]) -> None:
        self.fields_of = fields_of
        self.nodes = nodes  # by `short_host`
        # Many questions are asked about one period.
        self._times_in = lru_cache(maxsize=1024)(_times_in)
        self._short_messages: dict[tuple[LineTimes, int], list[LogMessage]] = {}

    def messages_in(
        self,
        log: LineTimes,
        numbers: range,
        period: Window,
        direction: int,
        wanted: LineFilter | None,
        also_wanted: LineFilter | None,
    ) -> Iterator[LogMessage]:
        """Yield the messages of a period that begin in some lines; they may end after them."""
        # Dating a line costs more than a filter, but a filter that counts must not see other periods.
        lines = self._lines_of_period(log, numbers, period)[::direction]
        if wanted and lines and not log.is_of_one_service(numbers.start):
            lines = [line for line in lines if wanted(line[1])]
        if also_wanted:
            lines = [line for line in lines if also_wanted(line[1])]
        for number, text in lines:
            for message in self._short_messages.get((log, number)) or self._messages_at(log, number, text):
                if period.holds(message.time_us):
                    yield message

    def _lines_of_period(self, log: LineTimes, numbers: range, period: Window) -> list[tuple[int, str]]:
        """Return the numbers and texts of those lines that may be of a period."""
        span, lines = log.span_of(numbers, 0), zip(numbers, log.file.lines(numbers), strict=True)
        if span is not None and period.holds(span[0]) and period.holds(span[1]):
            return list(lines)
        begin_us, end_us = period.begin_us or -inf, period.end_us or inf
        are_inside = [time_us is None or begin_us <= time_us <= end_us for time_us in self._times_in(log, numbers)]
        return list(compress(lines, are_inside))

    def _messages_at(self, log: LineTimes, number: int, text: str) -> list[LogMessage]:
        """Return the messages that have the time of a line; keep them if they are only that line."""
        time_us = log.written_time(number)
        if time_us is None or continues_behind_header(log, number, text):
            return []
        parts = self._lines_from(log, Evidence(log.file.name, number, text))
        parsed = (self.message_of(log, time_us, lines) for lines in parts)
        messages = [message for message in parsed if message.text or not log.trace_at(number)]
        if len(messages) == 1 and len(messages[0].lines) == 1 and len(text) <= MAX_QUOTE_LENGTH:
            if len(self._short_messages) >= _MAX_KEPT_MESSAGES:
                self._short_messages.clear()
            self._short_messages[log, number] = messages
        return messages

    def _lines_from(self, log: LineTimes, first: Evidence) -> Iterator[list[Evidence]]:
        """Yield the lines of a message, and of those after it that have no time of their own."""
        lines = [first]
        for number in range(first.line + 1, log.section_at(first.line).numbers.stop):
            text, has_time = log.file.line(number), log.written_time(number) is not None
            if has_time and not continues_behind_header(log, number, text):
                break
            if not text.strip() or text.startswith("-- "):  # journalctl's remarks
                continue
            if len(lines) == MAX_MESSAGE_LINES or not (has_time or self._lacks_header(text)):
                yield lines
                lines = []
            lines.append(Evidence(first.file, number, text))
        yield lines

    def _lacks_header(self, text: str) -> bool:
        return text[0].isspace() or not is_cluster_program(self.fields_of(text[:MAX_QUOTE_LENGTH]).program)

    def message_of(self, log: LineTimes, time_us: int, lines: Sequence[Evidence]) -> LogMessage:
        """Return the message in some lines of a log."""
        if trace := log.trace_at(lines[0].line):
            return _message_of_trace(log, trace, time_us, lines)
        first, origin = lines[0].text, log.section_at(lines[0].line).origin
        fields = self._fields_in(first)
        node = self._node_of(log, fields.node)
        if node in self.nodes.values() or not log.is_of_one_service(lines[0].line):
            program, text = fields.program, fields.message
        else:  # a service's own log, whose first words only look like a host and a program
            origin = origin or log.file.name
            node, program, text = None, PurePosixPath(origin).name, first
        level = None
        if not is_cluster_program(program):
            text, level = text_and_level(text)
        if len(lines) > 1:
            text = "\n".join((text, *(_continuation(line.text) for line in lines[1:])))
        return LogMessage(
            time_us=time_us,
            node=node or log.file.node,
            program=program,
            resource=fields.resource,
            level=fields.level or level,
            text=text,
            lines=tuple(lines),
            origin=origin,
        )

    def _fields_in(self, line: str) -> LineFields:
        if plain := _PLAIN_LINE.match(line):
            return LineFields(line[plain.end() :].rstrip(), plain["host"], plain["program"])
        fields = self.fields_of(line[:MAX_QUOTE_LENGTH])
        message = after_header(line, fields)
        return fields if message == fields.message else fields._replace(message=message)

    def _node_of(self, log: LineTimes, host: str | None) -> str | None:
        if host in log.node_of_host:
            return log.node_of_host[host]
        if host is None or host in self.nodes.values():
            return host
        name = short_host(host)
        return log.file.node if name == _LOCALHOST else self.nodes.get(name, host)


def _times_in(log: LineTimes, numbers: range) -> list[int | None]:
    return list(map(log.written_time, numbers))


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
