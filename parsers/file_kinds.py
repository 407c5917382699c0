"""Recognises the files of a bundle, and decides how to read each one."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import TYPE_CHECKING

from ha_report.cluster.cluster_data import SecretSource
from ha_report.cluster.model.core import (
    CLUSTER_STOPPED,
    OUTSIDE_WINDOW,
    PARTLY_READ,
    SAME_FILE_AS,
    WRITTEN_BY_HA_REPORT,
    InputFile,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from parsers import bundle_layouts
from parsers.logs.collector_noise import command_output_lines
from parsers.logs.convert_to_utc import DateClues
from parsers.logs.parsed_log import ParsedLog
from parsers.own_bundles import with_origins
from parsers.readers_by_format import SAR, SYSTEM_READERS, TITLE, system_format
from parsers.recognise import (
    CLUSTER_CONF,
    HEAD_BYTES,
    MANIFEST,
    OWN_FILES,
    formats_in,
    has_sections,
    is_cluster_stopped,
    is_document,
    is_json,
    is_own_report,
    is_saved_scheduler_input,
    text_format,
    xml_format,
)
from parsers.source_files import Bundle, FoundFile, Origin
from parsers.status.printed_times import offset_in_status
from parsers.status.recognise import looks_like_status
from parsers.text import journal_file
from parsers.text.dates import end_of_journal, latest_date, utc_offset
from parsers.text.file_head import BINARY, read_head
from parsers.text.forms.html_page import HTML_PAGE
from parsers.text.forms.wrapped import looks_wrapped
from parsers.text.later_outputs import head_with_later_outputs
from parsers.text.restored_text import RestoredText, restore
from parsers.text.xml_beside_text import separate_xml

if TYPE_CHECKING:
    from parsers.documents import ParsedDocument

HTML_SKIP_REASON = "HTML: give the text or XML output of crm_mon (crm_mon -1, crm_mon --output-as=xml)"
_LAST_DUMMY_YEAR = 1980  # reproducible archives date their files to 1970, or to 1980 if they are ZIP files
_DATE_SECTION = lazy_compile(r"^# (?:\S*/)?date\n(.*)", re.MULTILINE)  # of supportconfig
# The number of the line at which reading ended.
_LINE_NUMBER_IN_REASON = lazy_compile(rf"(?:(?<=^{PARTLY_READ}: line )|(?<=the rest begins on line ))\d+")
_UNMARKED_OWN_FILES = ("report.md", "postmortem.md", "events.csv")  # only their neighbours show that they are ours
_MAX_KEY_BYTES = 1 << 16
_PER_HOST_FORMATS = {"ip-addr", "ip-route", "ip-neigh", "ifconfig", "ping", "date", "versions", "system-release"}


@dataclass(eq=False, repr=False)
class BundleFile:
    """The state of a file while it is being read."""

    found: FoundFile
    input: InputFile  # its entry in the report
    head: str = ""  # the beginning of its text, and any outputs that were pasted further down
    log: ParsedLog | None = None  # None if it is not read as a log
    has_snapshot: bool = False  # it contains crm_mon text, or is an XML document with a snapshot
    has_later_output: bool = False  # the scanner found the output of a command in a long log
    clues: DateClues = field(default_factory=DateClues)
    former_offset_s: int | None = None  # the UTC offset of a time in its status that lies long before that status
    layout_node: str | None = None  # its node according to the bundle's layout
    aliases: Mapping[str, str] = field(default_factory=dict)  # the cluster's names for the hosts of its lines
    restored: RestoredText | None = None  # its text, if the file is not plain text
    looks_wrapped: bool = False  # its lines seem to be broken, and could not be joined
    is_journal: bool = False  # it is a binary journal, and its text is journalctl's
    journal_damage: str | None = None  # why the journal was converted only in part
    is_scheduler_input: bool = False  # as Pacemaker has saved it; `head` is then only its first line
    document: ParsedDocument | None = None  # of a scheduler input, which is read together with the others
    folder: Path = field(init=False)  # of the original; `found` has the path of the converted text

    def __post_init__(self) -> None:
        self.folder = self.found.path.parent

    @property
    def is_document(self) -> bool:
        """Whether it contains a snapshot or facts; supportconfig's logs do not count, despite their section headings."""
        if self.input.format in SYSTEM_READERS:
            return True
        return self.found.kind != bundle_layouts.LOG and (
            self.has_snapshot or self.has_later_output or is_document(self.head, self.input.format)
        )

    @property
    def host_folder(self) -> str | None:
        """The parent directory of a per-host output such as `ip addr`, which does not name its host."""
        if self.input.format in _PER_HOST_FORMATS and self.found.folders:
            return self.found.folders[-1]
        return None

    @property
    def has_viewer_times(self) -> bool:
        """Whether the times of its lines are in the zone of a log viewer, or in the journal's UTC."""
        return self.restored is not None and (self.restored.export.has_viewer_times or bool(self.journal_form))

    @property
    def shows_zone_of_node(self) -> bool:
        """Whether any zone in it is that of its node; a service's own log is often in UTC, whatever the node's zone."""
        is_in_utc = self.log is not None and self.log.clock.offsets == [0]
        may_be_service_log = self.input.format in (None, "dated", "date")
        return not self.has_viewer_times and not (is_in_utc and may_be_service_log)

    @property
    def is_collected(self) -> bool:
        """Whether it is in a bundle or a node's folder, as opposed to an excerpt that a person selected."""
        return bool(self.found.bundles) or self.input.node in self.found.folders

    @property
    def journal_form(self) -> str | None:
        """The output format of journalctl from which its text was restored, if it was."""
        forms = self.restored.forms if self.restored else ()
        return next((form for form in forms if form.startswith("journal-")), None)

    def may_label_secrets(self) -> bool:
        """Return whether it is a text or possibly a key, even one that the diagnosis has no use for."""
        if self.input.skipped == BINARY:
            return self.found.path.stat().st_size <= _MAX_KEY_BYTES
        # The daily reports of sysstat hold only numbers and the names of devices, and are many megabytes long.
        return bool(self.head) and self.found.kind != SAR

    def secret_source(self, jobs: int) -> SecretSource:
        """Return what is needed to learn its secrets."""
        return SecretSource(
            name=self.found.name,
            path=self.found.path,
            is_log=bool(self.log and self.log.first) or self.input.skipped == OUTSIDE_WINDOW,
            has_sections=has_sections(self.head),
            passages=self.log.secret_passages if self.log and self.log.first else None,
            jobs=jobs,
        )

    def modified_us(self) -> int:
        """Return when the file was last written, in naive local time; the present if that is unknown."""
        try:
            moment = datetime.fromtimestamp(self.found.path.stat().st_mtime).astimezone()
        except OSError, OverflowError, ValueError:
            moment = None
        if moment is None or moment.year <= _LAST_DUMMY_YEAR:
            return int(datetime.now(UTC).timestamp()) * SECOND
        offset = moment.utcoffset() or timedelta(0)
        return int(moment.timestamp() + offset.total_seconds()) * SECOND


def recognise_files(found: Sequence[FoundFile], recognise: Callable[[FoundFile], BundleFile]) -> list[BundleFile]:
    """Recognise the files of a source; earlier reports of ha-report are skipped, since they quote the other files."""
    found = with_origins(found)
    recognised = {file.name: recognise(file) for file in found if file.path.name not in _UNMARKED_OWN_FILES}
    report_folders = {
        file.found.folders
        for file in recognised.values()
        if file.input.skipped == WRITTEN_BY_HA_REPORT or file.input.format == MANIFEST
    }
    files = []
    for file in found:
        if file.folders in report_folders and file.path.name in OWN_FILES:
            files.append(BundleFile(file, InputFile(path=file.name, skipped=WRITTEN_BY_HA_REPORT)))
        else:
            files.append(recognised.get(file.name) or recognise(file))
    return files


def recognise_file(
    found: FoundFile, scratch: Path | None, *, converts_journals: bool = True, encoding: str | None = None
) -> BundleFile:
    """Detect a file's format from its beginning, or record why it is skipped.

    Text that needs conversion (from UTF-16, mail, JSON and so on) is written to the directory `scratch`.
    `encoding` is the user's choice for text that is not UTF-8.
    """
    file = BundleFile(found, InputFile(path=found.name))
    reason = found.unreadable
    if not reason and found.same_as:
        reason = f"{SAME_FILE_AS} {found.same_as}"
    file.input.skipped = reason or _read_head(file, scratch, encoding, converts_journals=converts_journals)
    if file.is_scheduler_input:
        _set_scheduler_input(file)
    elif file.input.skipped is None:
        _set_format(file)
    return file


def open_scheduler_input(file: BundleFile) -> None:
    """Recognise a `file` that was taken for a scheduler input by its name, and left unopened."""
    file.input.skipped = _read_head(file, None, None, converts_journals=False)
    if file.is_scheduler_input:
        _set_scheduler_input(file)
    elif file.input.skipped is None and xml_format(file.head) == "cib":  # such as one that is not all ASCII
        _set_format(file)
        add_text_clues(file)
    elif file.input.skipped is None:
        file.input.skipped = "damaged: it is not a CIB"


def _set_scheduler_input(file: BundleFile) -> None:
    """Take all that is needed from the head of `file`, since the heads of thousands would fill the memory."""
    file.input.format, file.has_snapshot = "cib", True
    file.clues.add([latest_date(file.head)], [])
    file.head = file.head.partition("\n")[0]


def _read_head(file: BundleFile, scratch: Path | None, encoding: str | None, *, converts_journals: bool) -> str | None:
    """Set the head of a file that has text; return the reason if it has none."""
    path = file.found.path
    head, reason = read_head(path)
    if head.startswith(journal_file.SIGNATURE):
        output_folder = scratch if converts_journals else None
        text, reason = journal_file.convert(path, output_folder)
        if text is None:
            return reason
        file.found = file.found._replace(path=text, kind=bundle_layouts.LOG)
        file.is_journal, file.journal_damage = True, reason
        file.head = read_head(text)[0].decode("utf-8", "replace")
        return None
    if reason is None and is_saved_scheduler_input(path.name, head):
        file.is_scheduler_input, file.head = True, head.decode()
        return None
    if reason is None and is_own_report(head):
        reason = WRITTEN_BY_HA_REPORT
    # Our collector's titled files may quote HTML or JSON from a service's configuration; do not convert them.
    may_need_conversion = head and reason in (None, BINARY) and not head.startswith(TITLE) and file.found.kind != SAR
    if scratch and may_need_conversion and (restored := restore(path, head, scratch, file.found.origin, encoding)):
        file.restored, file.found = restored, file.found._replace(path=restored.path)
        head, reason = read_head(restored.path)
        if not head:
            reason = "contains only NUL bytes"
    file.head = head.decode("utf-8", "replace") if reason is None else ""
    return reason


def _set_format(file: BundleFile) -> None:
    """Set a text file's format from the bundle layout, or else from its content."""
    kind = file.found.kind
    if file.found.origin is Origin.COLLECTED_OUTPUT and file.found.path.name == "sysinfo.txt":
        kind = "system-release"  # other collectors list the packages under that name
    if kind in (bundle_layouts.BY_CONTENT, bundle_layouts.OUTPUT):
        kind = system_format(file.head) or kind
    if kind not in bundle_layouts.NON_FORMAT_KINDS:
        file.input.format = kind
        return
    if kind == bundle_layouts.LOG:
        file.log = ParsedLog(file.input)
        return
    _set_format_by_content(file)


def _set_format_by_content(file: BundleFile) -> None:
    is_paste = not (file.found.bundles or file.found.folders)
    beginning = file.head
    if not file.found.bundles:
        file.head = head_with_later_outputs(file.found.path, beginning)
    if not file.found.bundles and separate_xml(file.head):
        file.has_snapshot, file.log = True, ParsedLog(file.input)
        return
    has_other_parts = is_paste and "\n\n" in file.head.strip() and xml_format(file.head) is None
    if is_cluster_stopped(file.head) and not (has_other_parts or looks_like_status(file.head)):
        file.input.format = CLUSTER_STOPPED
        return
    file.input.format = xml_format(file.head)
    if file.input.format == "html":
        file.input.skipped = HTML_SKIP_REASON
    elif file.input.format is not None:
        file.has_snapshot = file.input.format != CLUSTER_CONF
    elif is_json(file.head) and formats_in(file.head, (MANIFEST,)):
        file.input.format = MANIFEST  # it quotes command errors, which are not log lines
    elif is_json(file.head):
        file.input.skipped = "JSON: neither a log nor an output of crm_mon"
    else:
        file.has_snapshot = looks_like_status(file.head)
        file.log = ParsedLog(file.input)
        # The lines that systemctl status indents only look wrapped.
        is_output = file.has_snapshot or file.found.name.endswith(SERVICE_LOGS_FILE)
        file.looks_wrapped = not is_output and looks_wrapped(beginning)


def apply_layout(files: Sequence[BundleFile], name: str) -> list[str]:
    """Assign nodes to files from the bundle layout; return notes that name the collecting programs."""
    single_node_bundles: dict[Bundle, list[BundleFile]] = {}
    cluster_layouts: set[bundle_layouts.Layout] = set()
    for file in files:
        bundle = next((bundle for bundle in reversed(file.found.bundles) if bundle.layout.node), None)
        if bundle is not None:
            single_node_bundles.setdefault(bundle, []).append(file)
        else:
            cluster_layouts.update(bundle.layout for bundle in file.found.bundles)
    notes = []
    for layout in bundle_layouts.LAYOUTS:
        if layout in cluster_layouts:
            notes.append(f"{name}: collected by {layout.name}")
            break
    for bundle, bundle_files in single_node_bundles.items():
        node = _node_of(bundle.layout, bundle_files)
        for file in bundle_files:
            file.layout_node = node
        on_node = f" on {node}" if node else ""
        notes.append(f"{Path(name, bundle.folder)}: collected by {bundle.layout.name}{on_node}")
    return notes


def _node_of(layout: bundle_layouts.Layout, files: Sequence[BundleFile]) -> str | None:
    """Return the node of a single-node bundle, from the file in which its layout records the name."""
    path_regex, name_regex = layout.node or ("", "")
    for file in files:
        if re.fullmatch(path_regex, file.found.name) and (match := re.search(name_regex, file.head, re.MULTILINE)):
            return match[1]
    return None


def drop_command_output(file: BundleFile, log: ParsedLog) -> None:
    """Drop the events without a timestamp from command outputs: they answer the collector, and were not logged.

    Cluster statuses are exempt, since their messages are about the cluster.
    """
    if file.found.kind == bundle_layouts.OUTPUT and not file.has_snapshot:
        log.keep([index for index, time_us in enumerate(log.times) if time_us is not None])
        file.input.events = len(log.times)
        if log.first is None:
            file.input.undecoded, file.input.undecoded_count = [], 0
    elif None in log.times and has_sections(file.head):
        untimed = {line for line, time_us in zip(log.lines, log.times, strict=True) if time_us is None}
        output_lines = command_output_lines(untimed, file.found.path)
        log.keep([index for index, line in enumerate(log.lines) if line not in output_lines])
        file.input.events = len(log.times)


def set_log_format(file: BundleFile) -> None:
    """Set the final format of a file that was tentatively read as a log."""
    entry = file.input
    if file.log and entry.bytes > HEAD_BYTES and not file.found.bundles:
        file.has_snapshot |= file.log.has_status_line
        file.has_later_output = file.log.has_output_line
    if file.journal_form:
        entry.format = file.journal_form
    elif file.has_snapshot:
        entry.format = "crm_mon-text" if entry.format in (None, "dated") else f"crm_mon-text, {entry.format}"
    elif entry.format in (None, "dated", "headless") and not entry.events:
        fallback = entry.format if entry.format == "headless" else None
        entry.format = text_format(file.head) or fallback
    elif entry.format is None:
        entry.format = "headless"


def add_text_clues(file: BundleFile) -> None:
    """Add the dates and the zone in a file that is not a log."""
    kind = file.found.kind
    if file.is_journal:
        file.clues.offsets.clear()  # a journal stores no zone
    elif kind in (bundle_layouts.UNAME, bundle_layouts.UTC_DATE):
        file.input.format = kind
    elif kind == bundle_layouts.SECTIONS:
        date = "".join(_DATE_SECTION.findall(file.head))
        file.clues.add([latest_date(date)], [utc_offset(date)])
    elif not file.is_scheduler_input and file.input.format not in SYSTEM_READERS:  # their times may be years old
        _add_clues_of_head(file)
        end_us, offset = end_of_journal(file.head)
        file.clues.add([end_us], [offset])


def _add_clues_of_head(file: BundleFile) -> None:
    has_log_lines = file.log is not None and file.log.first is not None
    if file.input.skipped is None and (file.has_snapshot or not has_log_lines):
        file.clues.add([latest_date(file.head)], [])
    if file.has_snapshot and file.input.format != "cib" and (offset := offset_in_status(file.head)):
        if offset.is_recent:
            file.clues.add([], [offset.seconds])
        else:
            file.former_offset_s = offset.seconds
    if file.restored is not None:
        file.clues.add(file.restored.export.dates, file.restored.export.offsets)
    if file.input.format is None and file.head:
        file.clues.add([], [utc_offset(file.head[:400])])
        if file.clues.offsets:
            file.input.format = "date"


def add_original_size(file: BundleFile) -> None:
    """Set the size, the lines and the damage of a restored file to those of the original."""
    file.input.skipped = file.input.skipped or file.journal_damage
    if file.restored is None or not file.input.bytes:
        return
    if HTML_PAGE.name in file.restored.forms and file.input.format is None and not file.input.events:
        file.input.skipped = HTML_SKIP_REASON
    if file.input.skipped:
        original = file.restored.lines.original
        file.input.skipped = _LINE_NUMBER_IN_REASON.sub(
            lambda number: str(original(int(number[0]))), file.input.skipped
        )
    file.input.bytes, file.input.lines = file.restored.size.bytes, file.restored.size.lines
    if file.restored.size.damage:
        file.input.skipped = f"{PARTLY_READ}: {file.restored.size.damage}"
