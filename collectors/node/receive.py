"""Receives the files of one node, holds them until all secrets are known, then writes them and their records."""

import re
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from io import BytesIO
from pathlib import Path

from collectors.node import collected_items, gaps, stream
from collectors.node.log_pieces import ReceivedLog
from collectors.node.program import shell_spans
from collectors.node.stream import escape_controls
from collectors.redaction import compressed_files
from collectors.redaction.block_reader import reader
from collectors.redaction.hold_until_masked import BlockStore, HeldFile
from collectors.redaction.mask_file import Redactor
from ha_report.files import bundle_format
from ha_report.files.bundle_format import ItemRecord, NodeRecord

ERROR_CHARACTERS = 2000  # of standard error that the manifest keeps
CONNECTION_LOST = "the connection was lost before it was sent"
NO_RESULT = "the node sent no result for it"
STATUS_WORDS = (
    bundle_format.TIMED_OUT,
    bundle_format.TRUNCATED,
    bundle_format.SKIPPED,
)  # node.sh sends these in place of an exit status
COMMANDS = {item.file: item.command for item in collected_items.ITEMS.values()}
# Always collected: it names passwords that may also be in other files.
SECRETS_SOURCE = "cib.xml"
LEFT_OUT = "left-out"  # safe_reading.sh sends it like the errors of an item
# A program that gave up waiting by itself, as systemctl does after 25 s.
_TIMEOUT_ERROR = re.compile(r"Connection timed out|[Mm]ethod call timed out")
_SIZE = re.compile(r"^ *(\d{1,18}) out/(\S+)$", re.MULTILINE)
_CLOCK_SHIFT = re.compile(r"-?\d{1,12}:-?\d{1,12}")
_JOURNAL = "journal.log"


@dataclass
class NodeReceiver:
    """Receives the files of one node, and writes them into the bundle.

    A further session adds its periods to the logs.  Of any other item the first file counts, unless it is forgotten.
    """

    record: NodeRecord
    folder: Path
    redactor: Redactor | None
    store: BlockStore
    files: dict[str, compressed_files.ReceivedFile] = field(default_factory=dict)
    errors: dict[str, str] = field(default_factory=dict)
    status: dict[str, tuple[str, float | None, str]] = field(default_factory=dict)  # exit status or word, seconds, path
    logs: dict[str, ReceivedLog] = field(default_factory=dict)
    earlier_status: dict[str, tuple[str, float | None, str]] = field(
        default_factory=dict
    )  # of logs that were incomplete
    masked: dict[str, Counter[str]] = field(default_factory=dict)  # in each file, as it was last written
    clock_shift: str = ""  # that the node has applied to the periods
    announced: dict[str, int] = field(default_factory=dict)  # the bytes of a file, or the files of a directory
    arrived: Counter[str] = field(default_factory=Counter)  # bytes, before masking
    logs_received: bool = False
    has_ended: bool = False  # the node has said so; no lost connection then explains what is missing

    def session_settings(self) -> str:
        """Return the line to put before a program, so that its periods adjoin those of the earlier sessions."""
        parts = self.logs[_JOURNAL].parts if _JOURNAL in self.logs else []
        received = shell_spans((place.begin, place.end) for place, _ in parts)
        return f"clock_shift={self.clock_shift} journal_sent={received}\n"

    def receive(self, member: stream.StreamMember) -> None:
        """Keep a file, an error text or status lines; a second file of the same name is ignored."""
        if member.kind in ("out", stream.OLDER, stream.REVERSED):
            self.receive_data(member)
        elif member.kind == stream.PART:
            self.logs.setdefault(member.name, ReceivedLog(self.store)).move_to(member.text())
            self.status.pop(member.name, None)
        elif member.kind == stream.CLOCK:
            self.clock_shift = member.name if _CLOCK_SHIFT.fullmatch(member.name) else ""
        elif member.kind == stream.SIZES:
            for count, name in _SIZE.findall(member.text()):
                self.announced[name] = int(count) + (self.announced.get(name, 0) if name in self.logs else 0)
        elif member.kind == "err":
            earlier, text = self.errors.get(member.name, ""), member.text()
            known = set(earlier.split("\n"))
            new = [line for line in text.split("\n") if not line or line not in known]
            self.errors[member.name] = earlier + "\n".join(new)
        else:
            self.logs_received |= member.name == "logs"
            for line in member.text().splitlines():
                self.read_status(line)
            for name in self.logs.keys() & self.status.keys():
                self.join_pieces(name)

    def receive_data(self, member: stream.StreamMember) -> None:
        """Keep a file or a piece of a log, and count its bytes; not if the node could read only a part of it."""
        sizes = []

        def read(size: int) -> bytes:
            data = member.read(size)
            sizes.append(len(data))
            return data

        pieces = None
        if member.kind != "out" or member.name in self.logs:
            pieces = self.logs.setdefault(member.name, ReceivedLog(self.store)).part_for(member)
        try:
            if pieces is None and not self.is_name_taken(member.name):
                self.hold(member.name, read, member.mtime)
            elif pieces and not pieces.is_broken:
                pieces.add(read)
        except stream.ShortRead:
            if pieces:
                pieces.is_broken = True
        else:
            self.arrived[member.name] += sum(sizes)

    def hold(self, name: str, read: Callable[[int], bytes], mtime: float) -> None:
        """Keep a file until all secrets are known."""
        self.files[name] = compressed_files.receive(self.redactor, self.store, name, read, mtime)

    def adopt(self, name: str, content: bytes, mtime: float) -> None:
        """Take an item that the node has sent in an earlier session."""
        self.hold(name, BytesIO(content).read, mtime)
        self.status[name] = ("0", None, "")

    def take_over_gaps(self, second: NodeReceiver, name: str) -> None:
        """Note the gaps that an item had in a second session, whose output is appended to this one's."""
        _, reasons = gaps.split_errors(second.errors.get(name, ""))
        if second.status.get(name, (bundle_format.TIMED_OUT,))[0] == bundle_format.TIMED_OUT:
            reasons.append("the node did not answer the second round of questions")
        self.errors[name] = self.errors.get(name, "") + "".join(map(gaps.as_error, reasons))

    def join_pieces(self, name: str) -> None:
        """Make a file of the pieces of a log, if new ones have come."""
        log = self.logs[name]
        if log.open_part is None:
            return
        mtime = log.open_part.mtime
        log.close(is_whole=self.status.get(name, ("",))[0] == "0")
        self.files.pop(name, None)
        if not self.is_name_taken(name):
            self.hold(name, reader(log.contents()), mtime)

    def end(self) -> None:
        """End a session: keep the received part of each log.  One that was incomplete after an earlier session stays so."""
        for name in self.logs:
            self.join_pieces(name)
        for name, (_, _, path) in list(self.status.items()):
            if (
                name in self.logs
                and (suffix := Path(path).suffix)
                and self.status.get(name + suffix, ())[::2] == ("0", path)
            ):
                self.forget(name)  # another session has sent the whole compressed file
        self.status |= self.earlier_status
        self.earlier_status = {
            name: status
            for name, status in self.status.items()
            if status[0] != "0" and (name in self.logs or (status[2] and not name.endswith("/")))
        }
        self.earlier_status |= dict.fromkeys(self.logs.keys() - self.status.keys(), (bundle_format.TRUNCATED, None, ""))

    def forget(self, name: str) -> None:
        """Drop an item, or with "NAME/" a directory, so that a further session can send it anew."""
        below = [file for file in self.files if name.endswith("/") and file.startswith(name)]
        for table in (
            self.files,
            self.errors,
            self.status,
            self.earlier_status,
            self.logs,
            self.announced,
            self.arrived,
        ):
            for key in (name, *below):
                table.pop(key, None)

    def is_name_taken(self, name: str) -> bool:
        """Return whether `name` is taken: by a file, or by a directory where a file is to be."""
        parents = name.split("/")[:-1]
        folders = {"/".join(parents[: depth + 1]) for depth in range(len(parents))}
        return (
            name in self.files
            or not folders.isdisjoint(self.files)
            or any(received.startswith(f"{name}/") for received in self.files)
        )

    def read_status(self, line: str) -> None:
        """Read a line of node.sh: NAME STATUS BEGIN END, then the path that a log has there."""
        name, status, begin, end, *path = [*line.split(" ", 4), "", "", ""][:5]
        if end and not (name in self.status and status == "127"):  # a directory may be at one of several places
            self.status[name] = (status, _seconds(begin, end), " ".join(path))

    def write_files(self, only: Collection[str] | None, *, keep: bool = False) -> None:
        """Write the files into the directory, now that all secrets are known; `only` names the items that were wanted.

        With `keep`, they can be written again, into another directory.
        """
        if only is not None and SECRETS_SOURCE not in only:
            self.files.pop(SECRETS_SOURCE, None)
            self.status.pop(SECRETS_SOURCE, None)
        for name, file in self.files.items():
            written = _copy_of(file) if keep else file
            compressed_files.write_masked(self.redactor, written, self.folder / name)
            self.masked[name] = written.redacted
        if self.redactor:
            self.errors = {name: self.redactor.mask_text(text) for name, text in self.errors.items()}
            self.record.problem = self.record.problem and self.redactor.mask_text(self.record.problem)

    def left_out(self) -> list[dict[str, str]]:
        """Return the paths that the node did not read, each with the reason."""
        lines = (line.partition("\t") for line in self.errors.get(LEFT_OUT, "").split("\n"))
        return [{"path": escape_controls(path), "why": escape_controls(why)} for path, _, why in lines if why]

    def count_left_out(self, folder: str) -> int:
        """Return how many files below a directory of the node are reported as left out."""
        return sum(file["path"].startswith(f"{folder}/") for file in self.left_out())

    def records(self, expected: Mapping[str, str], *, written: bool) -> list[ItemRecord]:
        """Return a record for each item, including `expected` ones that never arrived; empty files are removed."""
        records = [self.item_record(name, written=written) for name in self.status]
        folders = tuple(name for name in self.status if name.endswith("/"))
        unfinished = [
            self.cut_off_record(name, written=written)
            for name in self.files.keys() - self.status.keys()
            if not name.startswith(folders)
        ]
        recorded_names = {record.name for record in (*records, *unfinished)}
        announced_logs = {name: None for name in self.announced if name not in COMMANDS and stream.is_safe_path(name)}
        unfinished += [
            ItemRecord(name, bundle_format.FAILED, command=command, problem=CONNECTION_LOST)
            for name, command in (announced_logs | dict(expected)).items()
            if name not in recorded_names and not (name == bundle_format.LOGS and self.logs_received)
        ]
        for record in unfinished if self.has_ended else ():
            record.problem = record.gap = NO_RESULT
        records += unfinished
        gaps.add_derived_gaps(records)
        return sorted(records, key=lambda record: record.name)

    def cut_off_record(self, name: str, *, written: bool) -> ItemRecord:
        """Return the record of a file whose status was never received."""
        record = ItemRecord(name, bundle_format.FAILED, command=COMMANDS.get(name), problem=bundle_format.CUT_OFF)
        self.record_size(record, [name], written=written)
        return record

    def item_record(self, name: str, *, written: bool) -> ItemRecord:
        """Return the record of an item whose status was received."""
        status, seconds, path = self.status[name]
        file_names = sorted(
            file_name
            for file_name in self.files
            if file_name == name or (name.endswith("/") and file_name.startswith(name))
        )
        exit_status = int(status) if status.isdigit() else None
        record = ItemRecord(name, "", exit_status, seconds=seconds)
        record.command = path or COMMANDS.get(name)
        self.record_size(record, file_names, written=written)
        record.status = _status_word(status, record.bytes)
        errors, noted_gaps = gaps.split_errors(escape_controls(self.errors.get(name, "")))
        if status == gaps.NO_ROOM:
            noted_gaps = [gaps.NO_ROOM_REASON]
        if not record.bytes and _TIMEOUT_ERROR.search(errors):
            record.status = bundle_format.TIMED_OUT
        record.problem = errors.strip()[:ERROR_CHARACTERS] or None
        noted_gaps += dict.fromkeys(filter(None, (self.files[file_name].problem for file_name in file_names)))
        arrived = len(file_names) + self.count_left_out(path) if record.is_folder else self.arrived[name]
        if gap := gaps.gap_of(record, noted_gaps, announced=self.announced.get(name, 0), arrived=arrived):
            record.note_gap(gap[:ERROR_CHARACTERS])
        if written and not record.bytes:
            for file_name in file_names:
                (self.folder / file_name).unlink(missing_ok=True)
        return record

    def record_size(self, record: ItemRecord, names: Sequence[str], *, written: bool) -> None:
        """Note the size of the files `names`; once they are written, also their hash and what was masked."""
        paths = [self.folder / name for name in names]
        if not written:
            record.bytes = sum(self.files[name].plain.size for name in names)
            return
        record.bytes = sum(path.stat().st_size for path in paths)
        record.sha256 = bundle_format.sha256_of(paths) if record.bytes else None
        record.redacted = dict(sum((self.masked[name] for name in names), Counter[str]()))


class _KeptFile(HeldFile):
    """A view of a held file that reading does not use up."""

    take = HeldFile.peek


def _copy_of(file: compressed_files.ReceivedFile) -> compressed_files.ReceivedFile:
    packed = _KeptFile(**vars(file.packed)) if file.packed else None
    return replace(file, plain=_KeptFile(**vars(file.plain)), packed=packed, redacted=file.redacted.copy())


def _status_word(status: str, size: int) -> str:
    """Return the manifest's word for a status of node.sh."""
    if status in STATUS_WORDS:
        return status
    if status == "127" and not size:
        return bundle_format.MISSING
    if status not in ("0", "127"):
        return bundle_format.FAILED
    return bundle_format.OK if size else bundle_format.EMPTY


def _seconds(begin: str, end: str) -> float | None:
    try:
        return round(float(end) - float(begin), 3)
    except ValueError:
        return None  # a date(1) without nanoseconds
