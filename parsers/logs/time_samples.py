"""Samples line times, to find when a log begins and ends, and where it has long gaps.

A large plain log is probed after it has been read, so that the result does not depend on how it was split.  Other logs
are sampled while they are read: the first blocks densely, later ones by their last line, and densely again if a block
spans a long time.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path

from ha_report.cluster.time_tolerances import LONG_SILENCE
from parsers.logs.line_headers import LineReader
from parsers.logs.newlines import Buffer
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.time_probes import Probe, Prober
from parsers.logs.timestamps_and_year_rollover import LineTime
from parsers.logs.unknown_errors import DAEMONS
from parsers.text.plain_text import without_terminal_codes

PROBED_SIZE = 2 << 20  # minimum size of a plain log that is probed
_PROBES = 1024
_MIN_STEP = 1 << 16  # bytes between two probes
_EDGE_LINES = 200  # searched for the first and the last time of a file
_TAIL_BYTES = 1 << 15  # bytes in which the last time is searched
_DENSE_BLOCKS = 4  # the first blocks are sampled densely
_SAMPLES_PER_BLOCK = 256  # per densely sampled block
_SAMPLE_STEP = 1 << 11  # bytes between them
_MAX_SAMPLES = 1 << 16  # of one file
_MAX_LINE_BYTES = 1 << 12  # bytes of a line that are read


def probe_log(path: Path, log: ParsedLog, begin: int, end: int) -> None:
    """Add time samples from a byte range of a plain log to `log`, with extra samples around long gaps."""
    step = max((end - begin) // _PROBES, _MIN_STEP)
    previous: Probe | None = None
    with path.open("rb") as file:
        prober = Prober(file.fileno())
        for probe in prober.probes_every(step, begin, end):
            if previous is not None:
                log.samples += [between.moment for between in prober.probes_between(previous, probe)]
                gap_us = abs(probe.moment.time_us - previous.moment.time_us) * _SAMPLE_STEP // step
                log.usual_gaps[gap_us] += step // _SAMPLE_STEP
            log.samples.append(probe.moment)
            previous = probe
        log.programs |= prober.programs & DAEMONS


class Sampler:
    """Samples the blocks of one file, in order."""

    def __init__(self, log: ParsedLog, lines: LineReader, *, edges_only: bool) -> None:
        self._log = log
        self._edges_only = edges_only
        self._line_reader = lines
        self._block_count = 0
        self._has_no_times = False  # the first block has few lines, and none of them has a time
        self._tail = b""

    def watch(self, blocks: Iterable[Buffer]) -> Iterator[Buffer]:
        """Yield the blocks unchanged, and sample their times."""
        clock = self._log.clock
        for block in blocks:
            if not self._block_count:
                lines = bytes(block).split(b"\n", _EDGE_LINES)
                self._log.first = self._first_time(lines[:_EDGE_LINES])
                self._has_no_times = self._log.first is None and len(lines) <= _EDGE_LINES
            begin = clock.position
            if not self._edges_only and (self._block_count or not self._has_no_times):
                self._sample(block)
            end = clock.position
            self._block_count += 1
            tail = bytes(block[-_TAIL_BYTES:])
            self._tail = tail if len(tail) == _TAIL_BYTES else (self._tail + tail)[-_TAIL_BYTES:]
            # Events are read from the start of the block again; that step back must not count as a year rollover.
            clock.move_to(begin)
            yield block
            if end != begin:
                clock.move_to(end)

    def finish(self) -> None:
        """Read the last time."""
        if self._has_no_times and self._block_count == 1:
            return
        lines = self._tail.rsplit(b"\n", _EDGE_LINES)
        whole_lines = lines if len(lines) <= _EDGE_LINES else lines[1:]  # the first piece may hold many lines
        last = self._first_time(whole_lines[::-1])
        self._log.last = last or (self._log.samples[-1] if self._log.samples else None)

    def _sample(self, block: Buffer) -> None:
        """Add the time of the last line, or many times if much time passed since the latest sample."""
        if self._block_count >= _DENSE_BLOCKS:
            samples, last = self._log.samples, self._time_at(block, _begin_of_last_line(block))
            span = abs(last.time_us - samples[-1].time_us) if last and samples else 0
            if span < LONG_SILENCE or len(samples) > _MAX_SAMPLES:
                if last:
                    samples.append(last)
                    self._log.usual_gaps[span // _SAMPLES_PER_BLOCK] += _SAMPLES_PER_BLOCK
                return
        self._sample_densely(bytes(block))

    def _sample_densely(self, block: bytes) -> None:
        previous_begin = -1
        for offset in range(0, len(block), max(len(block) // _SAMPLES_PER_BLOCK, 1)):
            begin = block.find(b"\n", offset) + 1
            if begin == previous_begin:  # a block of few lines
                continue
            previous_begin = begin
            moment = self._time_at(block, begin)
            if moment is not None:
                self._log.samples.append(moment)

    def _time_at(self, block: Buffer, begin: int) -> LineTime | None:
        """Return the time of the line that begins at the byte `begin`."""
        raw = bytes(block[begin : begin + _MAX_LINE_BYTES]).partition(b"\n")[0]
        header, second, fraction, _ = self._line_reader.split(without_terminal_codes(raw.decode("utf-8", "replace")))
        self._log.note_program(header)
        return self._log.clock.read_text(second, fraction, header.offset_s)

    def _first_time(self, lines: list[bytes]) -> LineTime | None:
        for raw in lines:
            header, second, fraction, _ = self._line_reader.split(
                without_terminal_codes(raw.decode("utf-8", "replace"))
            )
            self._log.formats[header.format] += 1
            if not self._edges_only:
                self._log.note_program(header)
            if moment := self._log.clock.read_text(second, fraction, header.offset_s):
                self._log.edge_host = self._log.edge_host or header.host
                return moment
        return None


def _begin_of_last_line(block: Buffer) -> int:
    """Return where the last line of a block begins, if it is not overlong."""
    tail = bytes(block[-_MAX_LINE_BYTES:])
    return len(block) - len(tail) + tail.rstrip(b"\n").rfind(b"\n") + 1
