"""The content of one log, in columns: its events, and the clues to when and where it was written."""

from array import array
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ha_report.cluster.model.core import InputFile, OperationRecord, Source
from ha_report.cluster.quotes import LineOffsets
from parsers.logs.line_headers import LineHeader
from parsers.logs.message_matching import EventFields
from parsers.logs.timestamps_and_year_rollover import FileClock, LineTime
from parsers.logs.unknown_errors import DAEMONS
from parsers.logs.window import LogSection


@dataclass(repr=False)
class ParsedLog:
    """The content of one log.  Its times are naive (see parsers.logs.timestamps_and_year_rollover); DatedLog converts them to UTC."""

    input: InputFile
    clock: FileClock = field(default_factory=FileClock)
    # Columns of the events, one item for each event.
    times: list[int | None] = field(default_factory=list)
    absolute: bytearray = field(default_factory=bytearray)  # whether the time's zone is known
    dated: bytearray = field(default_factory=bytearray)  # whether its year is known
    lines: list[int] = field(default_factory=list)  # line numbers
    begins: array[int] = field(default_factory=lambda: array("q"))  # bytes before the line
    headers: list[LineHeader] = field(default_factory=list)
    event_fields: list[EventFields] = field(default_factory=list)

    # Failed operations: index of the event, the record, and whether it has a time that its message gives.
    records: list[tuple[int, OperationRecord, bool]] = field(default_factory=list)
    epochs: list[tuple[int, int]] = field(default_factory=list)  # event index, its time in seconds since 1970
    sudo_lines: list[tuple[int, str]] = field(default_factory=list)  # with their numbers; they make no events
    secret_passages: list[bytes] | None = None  # the passages that reveal secrets; None if they were not looked for
    expected_rcs: dict[tuple[str, str, str], int] = field(default_factory=dict)  # by operation, of the latest request
    # In a later part of a file: indexes of the results whose request may appear in an earlier part.
    unrequested: list[int] | None = None
    hosts: Counter[str] = field(default_factory=Counter)  # the number of candidate lines by host
    edge_host: str | None = None  # of its first or last line; a log may have no candidate line
    programs: set[str] = field(default_factory=set)  # cluster daemons that wrote lines
    formats: Counter[str] = field(default_factory=Counter)  # of the candidate lines
    first: LineTime | None = None  # first time of the file
    last: LineTime | None = None
    samples: list[LineTime] = field(default_factory=list)  # times of lines spread over the file
    usual_gaps: Counter[int] = field(default_factory=Counter)  # microseconds between lines, where few were sampled
    line_offsets: LineOffsets = field(default_factory=LineOffsets)  # where lines begin
    unpacked: Path | None = None  # the plain copy of a compressed log, to which `line_offsets` then refer
    section: LogSection | None = None  # the part of the file that was read; None for all of it
    left_out: Counter[str] = field(default_factory=Counter)  # kinds of the events that exceeded the limit
    has_status_line: bool = False  # a line without a time is of a status
    has_output_line: bool = False  # one is of another output, such as of `ip`

    def add(self, moment: LineTime | None, line: int, begin: int, header: LineHeader, event: EventFields) -> None:
        """Add an event.  Without a time it counts as absolute and dated, so that it gives no clue to zone and year."""
        time_us, absolute, dated = moment or (None, True, True)
        self.times.append(time_us)
        self.absolute.append(absolute)
        self.dated.append(dated)
        self.lines.append(line)
        self.begins.append(begin)
        self.headers.append(header)
        self.event_fields.append(event)

    def keep(self, indexes: list[int]) -> None:
        """Keep only the events with these indexes, which must be ascending."""
        for name in ("times", "lines", "headers", "event_fields"):
            column = getattr(self, name)
            setattr(self, name, [column[index] for index in indexes])
        self.begins = array("q", (self.begins[index] for index in indexes))
        self.absolute, self.dated = (
            bytearray(flags[index] for index in indexes) for flags in (self.absolute, self.dated)
        )
        new_index = {index: position for position, index in enumerate(indexes)}
        self.records = [
            (new_index[index], record, time_in_message)
            for index, record, time_in_message in self.records
            if index in new_index
        ]
        self.epochs = [(new_index[index], epoch) for index, epoch in self.epochs if index in new_index]
        if self.unrequested is not None:
            self.unrequested = [new_index[index] for index in self.unrequested if index in new_index]

    def located_record(self, record: OperationRecord, index: int, time_us: int | None) -> OperationRecord:
        """Return `record` with `time_us`, and with the node, resource and source line of the event at `index`."""
        event, source = self.event_fields[index], Source(self.input.path, self.lines[index])
        resource = event.resource or record.resource
        return record._replace(node=event.node, resource=resource, time_us=time_us, source=source)

    def date(self, indexes: list[int], moment: LineTime) -> None:
        """Assign `moment`, the time of a later line, to the events at `indexes`."""
        for index in indexes:
            self.times[index], self.absolute[index], self.dated[index] = moment

    def note_program(self, header: LineHeader) -> None:
        """Remember the program of a line if it is a daemon of the cluster."""
        if header.program in DAEMONS:
            self.programs.add(header.program)

    @property
    def is_seekable(self) -> bool:
        """Whether `line_offsets` are known, and refer to the log's own file."""
        return bool(self.line_offsets.checkpoints) and self.unpacked is None

    def all_line_offsets(self) -> LineOffsets:
        """Return where lines begin, including those of the events."""
        self.line_offsets.total = self.input.lines
        if self.line_offsets.checkpoints:
            self.line_offsets.lines, self.line_offsets.begins = array("q", self.lines), self.begins
        return self.line_offsets

    def __getstate__(self) -> dict[str, Any]:
        """Pass the distinct events between processes as columns, which is several times faster than as tuples."""
        numbers: dict[EventFields, int] = {}
        order = [numbers.setdefault(event, len(numbers)) for event in self.event_fields]
        return self.__dict__ | {"event_fields": (list(zip(*numbers, strict=True)), order)}

    def __setstate__(self, state: dict[str, Any]) -> None:
        columns, order = state["event_fields"]
        distinct = [*map(EventFields._make, zip(*columns, strict=True))]
        self.__dict__ = state | {"event_fields": [distinct[number] for number in order]}
