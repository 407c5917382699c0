"""Writes the messages that `ha-report lines` has chosen: as text for a terminal, or as one JSON object each."""

import json
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta, timezone, tzinfo
from functools import lru_cache
from heapq import merge
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.times import SECOND, guess_mark, instant, is_known
from ha_report.logs.reader.message import LogMessage
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line, visible
from reports.text.local_times import in_zone

_STYLES = {"crit": "error", "error": "error", "warning": "warning"}
_LEVEL_COLUMNS = 80  # in which a text may name its level itself
_INDENT = " " * len("* 12:00:00.000 ")


class ShownMessage(NamedTuple):
    """A masked message, with the names and line numbers that reports cite."""

    message: LogMessage
    is_unusual: bool
    is_cited: bool  # it has the line that --around names
    is_trouble: bool
    is_standing: bool  # an error that is also logged while the cluster is healthy
    repeats: int = 0  # later messages that are folded into it
    last_us: int | None = None  # of these

    @property
    def time_us(self) -> int:
        """When it was logged."""
        return self.message.time_us


class Landmark(NamedTuple):
    """What the cluster did or suffered at a moment, masked."""

    time_us: int
    sentence: str
    is_trouble: bool


def text_lines(
    messages: Iterable[ShownMessage], landmarks: Sequence[Landmark], zone: tzinfo, terminal: Terminal
) -> Iterator[str]:
    """Yield the messages, the landmarks between them, and a heading for each day.  Nothing is wrapped, for grep's sake."""
    last_day, last_second, clock = None, None, ""
    rows: Iterable[Landmark | ShownMessage] = merge(landmarks, messages, key=attrgetter("time_us"))
    for row in rows:
        second, fraction_us = divmod(row.time_us, SECOND)
        if second != last_second:
            written = _written_time(row.time_us, zone)
            last_second, clock = second, written[11:19]
            day = f"{written[:10]} UTC{written[23:]}" if is_known(zone) else written[:10]
            if day != last_day:
                legend = terminal.say("{day}; * marks unusual lines, ! those that report trouble", day=day)
                yield terminal.paint(legend, "head")
                if last_day is None:
                    yield from _first_trouble(landmarks, zone, terminal)
                last_day = day
        time = f"{clock}.{fraction_us // 1000:03}"
        if isinstance(row, Landmark):
            yield terminal.paint(f"= {time} == {_sentence_of(row, zone, terminal)} ==", "head")
        else:
            yield from _message_lines(row, time, zone, terminal)


def _written_time(time_us: int, zone: tzinfo) -> str:
    return instant(time_us).astimezone(zone).isoformat(" ", "milliseconds")


def _sentence_of(landmark: Landmark, zone: tzinfo, terminal: Terminal) -> str:
    offset = instant(landmark.time_us).astimezone(zone).utcoffset() or timedelta(0)
    return one_line(terminal.say.text(in_zone(landmark.sentence, timezone(offset))))


def _first_trouble(landmarks: Sequence[Landmark], zone: tzinfo, terminal: Terminal) -> Iterator[str]:
    if first := next((landmark for landmark in landmarks if landmark.is_trouble), None):
        time, what = _written_time(first.time_us, zone)[11:19], _sentence_of(first, zone, terminal)
        yield terminal.paint(terminal.say("The first trouble below is at {time}: {what}", time=time, what=what), "head")


def _message_lines(shown: ShownMessage, time: str, zone: tzinfo, terminal: Terminal) -> list[str]:
    message, sign, style = shown.message, " ", "soft"
    if shown.is_cited:
        sign, style = ">", "mark"
    elif shown.is_trouble:
        sign, style = "!", _STYLES.get(str(message.level), "warning")
    elif shown.is_unusual:
        sign, style = "*", ""
    first, *rest = visible(message.text.replace("\t", " ")).split("\n")
    level = message.level
    adds_level = level in _STYLES and level[:4] not in message.text[:_LEVEL_COLUMNS].lower()
    header = _header(message.node, message.program, message.resource, level if adds_level else None)
    head = f"{sign} {time} {header} {first}"
    if shown.last_us is not None:
        last = _written_time(shown.last_us, zone)[:19].removeprefix(_written_time(shown.time_us, zone)[:11])
        head += "  " + terminal.say("[{count} like this, the last at {time}]", count=shown.repeats + 1, time=last)
    file, number, _ = message.lines[0]
    lines = [f"{terminal.paint(head, style)}  {terminal.paint(one_line(f'{file}:{number}'), 'soft')}"]
    if rest:
        lines += (_INDENT + terminal.paint(line, style) for line in rest)
    return lines


@lru_cache(maxsize=1024)  # a log has few writers
def _header(node: str | None, program: str | None, resource: str | None, level: str | None) -> str:
    header = node or "-"
    if program:
        header += f" {program}({resource}):" if resource else f" {program}:"
    if level:
        header += f" {level}:"
    return one_line(header)


def json_lines(messages: Iterable[ShownMessage], zone: tzinfo) -> Iterator[str]:
    """Yield an object for each message, in ASCII, so that no control character reaches a terminal."""
    for message, is_unusual, *_ in messages:
        entry = {
            "time": instant(message.time_us).astimezone(zone).isoformat(),
            "node": message.node,
            "program": message.program,
            "resource": message.resource,
            "level": message.level,
            "text": message.text,
            "unusual": is_unusual,
            "file": message.source.file,
            "line": message.source.line,
            "raw": [line.text for line in message.lines],
            "also_in": [twin._asdict() for twin in message.twins],
            **guess_mark(zone),
        }
        yield json.dumps(entry)


def undated_text(lines: Iterable[Evidence], cited: int, terminal: Terminal) -> Iterator[str]:
    """Yield lines of one file as they stand there, each after its place."""
    for file, number, text in lines:
        sign, style = (">", "mark") if number == cited else (" ", "")
        place = terminal.paint(one_line(f"{file}:{number}"), "soft")
        yield f"{sign} {place}  {terminal.paint(visible(text).expandtabs(4), style)}"


def undated_json(lines: Iterable[Evidence]) -> Iterator[str]:
    """Yield an object for each line, with the fields of a message."""
    unknown = dict.fromkeys(("time", "node", "program", "resource", "level"))
    for file, number, text in lines:
        known = {"text": text, "unusual": False, "file": file, "line": number, "raw": [text], "also_in": []}
        yield json.dumps(unknown | known)
