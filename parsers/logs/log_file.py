"""Reads one log into events and operation records, with naive times.

Only candidate lines are parsed: those that contain the literal anchor of a known message.  parsers.logs.convert_to_utc
completes times and nodes once all files are read.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import nullcontext
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.model.core import PARTLY_READ, Evidence
from ha_report.cluster.quotes import CONTEXT_LINES, NEARBY_LINES
from ha_report.files.compression import DECOMPRESSION_ERRORS, DecompressedStream, open_decompressed
from ha_report.files.kept_lines import KeptLines
from ha_report.knowledge.base import cached_by_site
from parsers.logs import event_limit, listed_failures, output_anchors
from parsers.logs.anchor_search import Finder
from parsers.logs.context_lines import ContextRecorder
from parsers.logs.line_headers import AroundTime, LineHeader, LineReader
from parsers.logs.message_matching import EventFields, MatchedMessage, matched_message, message_matcher, scanner
from parsers.logs.newlines import Buffer, CandidateLine
from parsers.logs.operation_records import ctime_stamp, has_plausible_numbers
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.scan import Scanner, blocks_of
from parsers.logs.time_samples import PROBED_SIZE, Sampler
from parsers.logs.timestamps_and_year_rollover import FileClock, LineTime
from parsers.logs.unknown_errors import (
    AGENT_EVENT_KINDS,
    DAEMONS,
    ROUTINE_MONITOR,
    device_output,
    is_logged_by_fence_agent,
    kind_of,
)
from parsers.logs.unpacked_copy import UnpackedCopy
from parsers.system import sudo_lines
from parsers.text.plain_text import without_terminal_codes
lazy from parsers.logs.decompression import blocks_ahead

MAX_EXAMPLES = 20  # unmatched lines that are kept to be shown
EXAMPLE_LENGTH = 300  # characters of such a line
_OUTPUT_ANCHOR_COUNT = len(output_anchors.ANCHORS)  # they have the lowest numbers
_EPOCH_DIGITS = 10  # a longer number is damage, not a time
_MAX_CACHED_LINES = 10_000  # lines
_MAX_CACHED_LENGTH = 2000  # characters of a line
_HEADER_BATCH_SIZE = 1000  # distinct headers that are collected before their counts are added up
# Lines kept around a failure in a compressed file: enough for the quotes of other events near it.
_FAILURE_CONTEXT_LINES = NEARBY_LINES + 40
UNPACKED_RATIO = 8  # size of an unpacked log, in multiples of the compressed one
_READ_AHEAD_MIN_BYTES = 1 << 20  # compressed size from which a separate thread decompresses the file
_CONTEXT_SIZE = 96 << 20  # bytes of lines that are kept of a compressed file: events and the lines around them


def read_log(
    path: Path, log: ParsedLog, part: slice | None = None, find: Finder | None = None, copy: UnpackedCopy | None = None
) -> None:
    """Read the log at `path` into `log`.

    A damaged or truncated compressed file is read as far as possible, and `log.input.skipped` gives the reason.
    `part` limits a plain file to a range of bytes that begins and ends with whole lines.  `find` replaces the usual
    search for the anchors.  The text of a compressed file is saved to `copy`, if it fits.
    """
    with open_decompressed(path) as file:
        if not isinstance(file, DecompressedStream):
            first = part.start if part else 0
            file.seek(first)
            size = part.stop - part.start if part else path.stat().st_size
            probed = part is not None or size >= PROBED_SIZE
            read_blocks(blocks_of(file.readinto, size), log, probed=probed, first=first, find=find)
            if log.input.bytes != size:
                log.line_offsets.checkpoints = []
            return
        large = path.stat().st_size >= _READ_AHEAD_MIN_BYTES
        with blocks_ahead(file.fill) if large else nullcontext(file.fill) as readinto:
            blocks = blocks_of(readinto)
            read_blocks(copy.watch(blocks) if copy else blocks, log, keep_context=True, find=find)
    if copy and copy.is_usable:
        log.unpacked, log.line_offsets.kept = copy.path, KeptLines()
    else:
        log.line_offsets.checkpoints = []


def read_blocks(
    blocks: Iterable[Buffer],
    log: ParsedLog,
    *,
    keep_context: bool = False,
    probed: bool = False,
    first: int = 0,
    find: Finder | None = None,
) -> None:
    """Read blocks of complete lines into `log`, up to any damage; they start at byte `first` of their file.

    `keep_context` keeps the lines around events, to quote them later.  Times are sampled unless the file is `probed`.
    """
    reader = _CandidateReader(log, _CONTEXT_SIZE if keep_context else 0, probed=probed)
    try:
        reader.read(blocks, first, Scanner([], find) if find else scanner())
    except DECOMPRESSION_ERRORS as problem:
        log.input.skipped = f"{PARTLY_READ}: {problem}"
    reader.finish()


class _LineContent(NamedTuple):
    """The content of a candidate line, except its time."""

    header: LineHeader
    event: EventFields | None
    message: MatchedMessage | None  # None when no pattern row matches
    unmatched: str | None = None  # the message of a cluster daemon that makes no event


def _line_content(header: LineHeader, text: str, message: MatchedMessage | None) -> _LineContent:
    # Its exit reason may quote any other message.
    if (fields := listed_failures.listed_failure(header, text)) and has_plausible_numbers(fields):
        message = matched_message(listed_failures.KIND, fields, text)
    if message is not None and not is_logged_by_fence_agent(header, message.event.kind):
        event = message.event
        if event.kind == "agent-output" and event.node and header.host:
            event = _split_at_host(event, header.host)
        if event.resource is None and event.kind in AGENT_EVENT_KINDS:
            event = event._replace(resource=header.instance)
        return _LineContent(header, event, message)
    if output := device_output(header, text):
        event = EventFields("fence-agent-output", reason=output["text"], value=output["device"], text=text)
        return _LineContent(header, event, None)
    kind = kind_of(header, text)
    if kind is not None:
        event = EventFields(kind, resource=header.instance, text=text)
        return _LineContent(header, event, None)
    return _LineContent(header, None, None, text if header.program in DAEMONS else None)


# Membership changes.  corosync 2 logs them without a time, but Pacemaker reacts at once in the same file.
_MEMBERSHIP_KINDS = frozenset({"membership", "node-left-unclean", "quorum", "token-lost"})


@cached_by_site()
def _content_cache() -> dict[AroundTime | None, _LineContent]:
    """Return the cache that all logs share, since the parts of one log and the logs of one node repeat each other."""
    return {}


class _CandidateReader:
    """Reads the candidate lines of one file, or of a part of it."""

    def __init__(self, log: ParsedLog, context_size: int, *, probed: bool) -> None:
        self.log = log
        self.context = ContextRecorder(log.line_offsets.kept, context_size) if context_size else None
        self.lines = LineReader()
        self.sampler = Sampler(log, self.lines, edges_only=probed)
        self.matcher = message_matcher()
        self.contents = _content_cache()
        self.headers: defaultdict[LineHeader, int] = defaultdict(int)  # of the latest candidate lines
        self.undated: list[int] = []  # events of corosync that get the time of Pacemaker's next line

    def read(self, blocks: Iterable[Buffer], first: int, scan: Scanner) -> None:
        """Read all candidate lines."""
        entry = self.log.input
        try:
            watched = self.sampler.watch(self._count_and_trim(blocks))
            if self.context is not None:
                watched = self.context.watch(watched)
            for candidates in scan.candidates(watched, first):
                for candidate in candidates:
                    if candidate.anchors[0] < _OUTPUT_ANCHOR_COUNT:
                        self._notice_output(candidate)
                    if candidate.anchors[-1] >= _OUTPUT_ANCHOR_COUNT:
                        self.read_candidate(candidate)
        finally:
            entry.lines += scan.lines
            self.log.line_offsets.checkpoints = scan.checkpoints

    def _count_and_trim(self, blocks: Iterable[Buffer]) -> Iterator[Buffer]:
        for block in blocks:
            self.log.input.bytes += len(block)
            if len(self.headers) > _HEADER_BATCH_SIZE:
                self._count_headers()
            if len(self.log.sudo_lines) > 2 * sudo_lines.MAX_COMMANDS:
                self.log.sudo_lines = sudo_lines.limit_lines(self.log.sudo_lines)
            if event_limit.trim_if_full(self.log):
                self.undated.clear()
            yield block

    def finish(self) -> None:
        """Read the last time, and name the file's format."""
        self._count_headers()
        self.sampler.finish()
        set_majority_format(self.log)
        self.log.input.events = len(self.log.times)

    def read_candidate(self, candidate: CandidateLine) -> None:
        """Add the event of a candidate line, or count the line as unmatched."""
        text = candidate.text.decode("utf-8", "replace")
        if "debug: " in text and ROUTINE_MONITOR.search(candidate.text):
            return
        if "; COMMAND=" in text and "sudo" in text:  # split later, and only those that are kept
            self.log.sudo_lines.append((candidate.number, text[: sudo_lines.MAX_LINE_LENGTH]))
            return
        text = without_terminal_codes(text)
        cache_key, second, fraction = self.lines.split_at_time(text)
        content = self.contents.get(cache_key)
        if content is None:
            content, second, fraction = self._read_line(text, candidate.anchors, cache_key)
        header, event, message, unmatched = content
        self.headers[header] += 1
        if event is None:
            if unmatched is not None:
                self._count_unmatched(unmatched, candidate.number)
            return
        moment = self.log.clock.read_text(second, fraction, header.offset_s)
        self.log.add(moment, candidate.number, candidate.begin, header, event)
        if moment is None and header.format == "corosync-2" and event.kind in _MEMBERSHIP_KINDS:
            self.undated.append(len(self.log.times) - 1)
        elif moment is not None and self.undated:
            self.log.date(self.undated, moment)
            self.undated.clear()
        if message is not None:
            failed = message.groups is not None and self._add_record(message, message.groups, moment)
            if self.context is not None:
                # If a start or stop fails, the diagnosis also reads the lines around its request.
                is_request = event.kind == "operation-requested" and event.operation in ("start", "stop")
                is_in_diff = event.kind in ("cib-diff", "ticket-changed")
                lines = _FAILURE_CONTEXT_LINES if failed or is_request or is_in_diff else CONTEXT_LINES
                self.context.note(candidate.number, candidate.begin, lines)

    def _notice_output(self, candidate: CandidateLine) -> None:
        """Record in the log whether `candidate` is of a command's output, which is then read with the documents."""
        line = without_terminal_codes(candidate.text.decode("utf-8", "replace"))
        self.log.has_status_line |= output_anchors.is_status_line(line)
        self.log.has_output_line = self.log.has_output_line or output_anchors.is_output_line(line)

    def _read_line(
        self, text: str, anchors: tuple[int, ...], cache_key: AroundTime | None
    ) -> tuple[_LineContent, str | None, str | None]:
        """Return the content of a line that is not in the cache, its time and the fraction; cache the content."""
        same_format_parts = self.lines.split_with_last_format(text)
        header, second, fraction, message = same_format_parts or self.lines.split(text)
        content = _line_content(header, message, self.matcher.match(message, anchors))
        if same_format_parts and len(text) <= _MAX_CACHED_LENGTH:  # `cache_key` is of that format
            if len(self.contents) >= _MAX_CACHED_LINES:
                self.contents.clear()
            self.contents[cache_key] = content
        return content, second, fraction

    def _count_headers(self) -> None:
        """Add up the formats, hosts and programs of the latest candidate lines."""
        log = self.log
        for header, count in self.headers.items():
            log.formats[header.format] += count
            if header.host:
                log.hosts[header.host] += count
            log.note_program(header)
        self.headers.clear()

    def _count_unmatched(self, text: str, number: int) -> None:
        entry = self.log.input
        entry.undecoded_count += 1
        if len(entry.undecoded) < MAX_EXAMPLES:
            entry.undecoded.append(Evidence(entry.path, number, text[:EXAMPLE_LENGTH]))

    def _add_record(self, message: MatchedMessage, groups: dict[str, str], moment: LineTime | None) -> bool:
        """Add the failed operation that the latest event reports; return whether it reports one."""
        log, index, kind = self.log, len(self.log.times) - 1, message.event.kind
        epoch = groups.get("epoch")
        if epoch and len(epoch) <= _EPOCH_DIGITS and moment is not None:
            log.epochs.append((index, int(epoch)))
        if kind == "operation-requested":
            if "rc" in groups:  # syslog lacks it
                log.expected_rcs[operation_key(groups)] = int(groups["rc"])
            return False
        expected_rc = None
        if kind == "operation-result":
            expected_rc = log.expected_rcs.get(operation_key(groups))
            if expected_rc is None and log.unrequested is not None:
                log.unrequested.append(index)
        record = message.record(expected_rc)
        if record is not None:
            # The time of a scheduler's record is that of its line, unless the line gives the time of the failure.
            failed_at = ctime_stamp(groups["failed_at"]) if "failed_at" in groups else None
            when = FileClock().read(failed_at) if failed_at is not None else moment
            log.records.append((index, log.located_record(record, index, when and when.time_us), failed_at is not None))
        return record is not None


def operation_key(groups: dict[str, str]) -> tuple[str, str, str]:
    """Return the operation of a message; the request and the result of an operation have the same key."""
    return groups.get("resource", ""), groups.get("operation", ""), groups.get("interval_ms", "")


def set_majority_format(log: ParsedLog) -> None:
    """Set a file's format to the most common format of its lines."""
    known_formats = [name for name, _ in log.formats.most_common() if name not in ("unknown", "dated")]
    fallback = "dated" if "dated" in log.formats else None
    log.input.format = known_formats[0] if known_formats else fallback


def _split_at_host(event: EventFields, host: str) -> EventFields:
    """Split "db-2-mysql" after the host's name: the dashes do not show where a node's name ends."""
    name = f"{event.node}-{event.resource}"
    if name.startswith(f"{host}-"):
        return event._replace(node=host, resource=name[len(host) + 1 :])
    return event
