"""Reads the recorder's lines on demand; ha_report/files/recorder_format.py describes them."""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from operator import attrgetter
from typing import NamedTuple
from urllib.parse import unquote

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from ha_report.files.recorder_format import COMMAND_MARK, END_MARK, VERSION
from ha_report.logs.reader.input_texts import text_of

_START = lazy_compile(r"(2\d{3}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3})Z ([a-z]+)(?= )")
_NUMBER = lazy_compile(r"-?[0-9]{1,9}(?:\.[0-9]{1,6})?")
_TIME = attrgetter("time_us")


class RecorderLine(NamedTuple):
    """A line of the recorder.  Few of them are ever needed, so its fields are parsed when they are asked for."""

    time_us: int
    kind: str
    text: str  # after the kind
    source: Source

    @property
    def fields(self) -> Mapping[str, str]:
        """Its fields, still escaped."""
        return dict(pair.partition("=")[::2] for pair in self.text.partition(COMMAND_MARK)[0].split())

    @property
    def command(self) -> str:
        """The command line of a process."""
        return self.text.partition(COMMAND_MARK)[2]

    def word(self, name: str) -> str:
        """Return a field; empty if the line lacks it."""
        value = self.text.partition(COMMAND_MARK)[0].partition(f" {name}=")[2].partition(" ")[0]
        return " ".join(unquote(value).split())

    def number(self, name: str) -> float:
        """Return a numeric field; 0 if the line lacks it."""
        return number_in(self.word(name)) or 0


def number_in(word: str) -> float | None:
    """Return the value of a field; None if it is not a plausible number."""
    return float(word) if _NUMBER.fullmatch(word) else None


def parse_records(lines: Iterable[str], file: str, shift_us: int = 0) -> Iterator[RecorderLine]:
    """Yield the whole lines that are in a known version of the format."""
    is_known = False
    for number, line in enumerate(map(str.rstrip, lines), 1):
        if line.startswith("format "):
            is_known = line == f"format {VERSION}"
        elif is_known and line.endswith(END_MARK) and (start := _START.match(line)):
            with suppress(ValueError):
                time_us = microseconds(datetime.fromisoformat(f"{start[1]}+00:00")) + shift_us
                yield RecorderLine(time_us, start[2], line[start.end() : -len(END_MARK)], Source(file, number))


@per_cluster
def records_of(data: ClusterData, node: str | None) -> list[RecorderLine]:
    """Return the lines of a node in order of time; those of one look stay together."""
    records: list[RecorderLine] = []
    known: set[tuple[int, str, str]] = set()  # several bundles can have the same lines
    for file in data.recorder_files:
        if file.node == node:
            text = text_of(data, file.path)
            lines = (line for page in text.pages for line in text.lines(page.numbers))
            parsed = parse_records(lines, file.path, data.clock_shifts.get(node or "", 0))
            new = [record for record in parsed if record[:3] not in known]
            if data.series.earlier:
                known.update(record[:3] for record in new)
            records += new
    return sorted(records, key=_TIME)


def records_between(data: ClusterData, node: str | None, begin_us: int, end_us: int, *kinds: str) -> list[RecorderLine]:
    """Return a node's lines of some kinds in a period."""
    records = records_of(data, node)
    period = slice(bisect_left(records, begin_us, key=_TIME), bisect_right(records, end_us, key=_TIME))
    return [record for record in records[period] if record.kind in kinds]
