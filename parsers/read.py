"""Reads all files of the sources into events, operation records, snapshots and facts.

Logs are read first, since they show the zone and the nodes' names, which the other files may lack.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from datetime import timedelta, tzinfo
from itertools import count
from pathlib import Path
from typing import Any, NamedTuple

from ha_report.cluster.cluster_data import ALL_TIMES, FileFacts, Readings, Window
from ha_report.cluster.model.configuration import TYPED_COMMANDS, Configuration
from ha_report.cluster.model.core import IDLE_INPUT, OUTSIDE_WINDOW, Event, InputFile, NoteKind, Snapshot, Source
from ha_report.cluster.model.node_system import SudoCommand, SystemFacts
from ha_report.common.times import instant
from ha_report.files.bundle_format import MANIFEST
from ha_report.files.compression import is_compressed
from ha_report.files.rotation import file_order, unrotated
from ha_report.knowledge.base import is_harmless
from parsers.bundle_layouts import OUTPUT
from parsers.choose_year_and_zone import BundleDates, DatedFile
from parsers.encoding_notes import encoding_caveats, undecoded_notes
from parsers.file_kinds import (
    BundleFile,
    add_original_size,
    add_text_clues,
    apply_layout,
    drop_command_output,
    recognise_file,
    recognise_files,
    set_log_format,
)
from parsers.logs import event_limit
from parsers.logs.convert_to_utc import DatedLog, LogCalendar, clues_of
from parsers.logs.daylight_saving import changing_zone
from parsers.logs.line_counts import LineCounter
from parsers.logs.line_headers import fields_of
from parsers.logs.node_names import file_node, localhost_aliases, node_aliases
from parsers.logs.parallel import Log, OnRead, Sift, ignore_progress, read_logs
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.rotated_logs import LogHead, logs_outside, remove_overlap, remove_quoted
from parsers.logs.timestamps_and_year_rollover import CachedZone
from parsers.logs.unpacked_copy import planned_copies
from parsers.logs.window import LogSection, ReadWindow, find_section
from parsers.pasted_sessions import configuration_in, mark_filtered_status, session_facts
from parsers.readers_by_format import METRIC_READERS, pasted_outputs
from parsers.recognise import has_sections, is_routine_input_name
from parsers.source_files import FoundFile, files_of
from parsers.system import sudo_lines
from parsers.system.local_times import NodeTime
lazy from parsers.documents import add_document, load_document, read_document
lazy from parsers.idle_inputs import open_needed_inputs, open_newest_inputs
lazy from parsers.metric_files import metric_file
lazy from parsers.pasted_files import ha_cf_in, hosts_files_in
lazy from parsers.scheduler_inputs import inputs_in_logs, read_scheduler_inputs

_FEW_INPUTS = 100  # so many scheduler inputs of a source are all read, which takes less than a second
_WHOLE_LOG = ReadWindow(None, None, None)
_NODE_MARKERS = ("RUNNING", "STOPPED")  # hb_report and its successors put one into the directory of each node


class ReadOptions(NamedTuple):
    """What to read, and how."""

    window: Window = ALL_TIMES  # the times that the report covers
    jobs: int = 1  # worker processes for large inputs
    scratch: Path | None = None  # directory for restored and unpacked texts; None: only plain text is read
    on_read: OnRead = ignore_progress
    converts_journals: bool = True  # convert binary journals with journalctl
    sift: Sift | None = None  # looks for secrets in large logs
    trusts_logs: bool = False  # do not work out the state in the scheduler inputs whose transitions the logs have
    skips_idle_inputs: bool = False  # do not open the scheduler inputs that add nothing to the logs
    encoding: str | None = None  # of the text that is not UTF-8; None: it is guessed


_DEFAULT_OPTIONS = ReadOptions()


def read(
    sources: Sequence[tuple[Path, str]],
    zone: tzinfo | None,
    local: tzinfo,
    options: ReadOptions = _DEFAULT_OPTIONS,
) -> Readings:
    """Return the content of all `sources`: pairs of a directory or file, and the name to put before its files.

    Events outside the window of `options` may be missing, and so may the content of files that lie outside.

    `zone` is the user's choice for times without a zone.  If it is None, the files' own clues show the zone, and
    without clues it is `local`.

    Lines can be quoted for as long as the directory `options.scratch` exists.
    """
    files, notes = _recognise_files(sources, options)
    note_kinds = dict.fromkeys(notes, NoteKind.ORIGIN)
    window = ReadWindow(options.window.begin_us, options.window.end_us, zone)
    _skip_rotated_logs(files, window)
    has_status = any(file.has_snapshot for file in files)
    _read_logs([file for file in files if file.log is not None], window, options, has_status=has_status)
    logs = [file.log for file in files if file.log is not None]
    event_limit.trim_events(logs, event_limit.MAX_EVENTS)
    notes += event_limit.dropped_event_notes(logs, event_limit.MAX_EVENTS)
    notes += [
        f"{file.found.name}: its lines look broken, so parts of messages may be missing. Provide the file they were copied from."
        for file in files
        if file.looks_wrapped and file.log is not None and file.log.first is not None
    ]
    for file in files:
        add_text_clues(file)
    readings = Readings(
        inputs=[file.input for file in files],
        paths={file.found.name: (file.log and file.log.unpacked) or file.found.path for file in files},
        manifest_folders={file.found.name: file.folder for file in files if file.found.path.name == MANIFEST},
        line_offsets={file.found.name: file.log.all_line_offsets() for file in files if file.log is not None},
        fields_of=fields_of,
        is_harmless=is_harmless,
        notes=notes,
        note_kinds=note_kinds,
        line_maps={
            file.found.name: file.restored.lines for file in files if file.restored and file.restored.lines.is_needed
        },
    )
    _set_nodes(files)
    dates = BundleDates(files, zone, local)
    dates.date(readings, lambda file: _read_logs([file], _WHOLE_LOG, options))
    quoted = remove_quoted(
        [dated.events for dated in dates.files if dated.file.found.kind == OUTPUT],
        [dated.events for dated in dates.files if dated.file.found.kind != OUTPUT],
    )
    _read_scheduler_inputs(dates.files, options)
    for rotated in _group_rotated(dates.files):
        duplicates = remove_overlap([dated.events for dated in rotated]) if len(rotated) > 1 else set()
        for dated in rotated:
            _add_content(dated, duplicates | quoted, dates.collected_us(dated), readings)
            _add_sudo_commands(dated, dates.collected_us(dated), readings)
            add_original_size(dated.file)
    guesses, undecoded = encoding_caveats(files), undecoded_notes(files)
    readings.caveats += guesses
    readings.partly_read_logs = [file.found.name for file in files if _is_read_in_part(file)]
    readings.notes += undecoded
    readings.encoding_doubts = [*guesses, *undecoded]
    readings.changing_zone = _changing_zone(dates.files)
    readings.has_zone = dates.is_zone_known or not any(map(_has_local_times, files))
    _drop_needless_commands(readings)
    _date_facts(dates.files, readings)
    _assign_to_listed_nodes(files, readings)
    readings.secret_sources = [file.secret_source(options.jobs) for file in files if file.may_label_secrets()]
    return readings


def _recognise_files(sources: Sequence[tuple[Path, str]], options: ReadOptions) -> tuple[list[BundleFile], list[str]]:
    """Return the files of all sources, and notes on the programs that collected them."""
    files: list[BundleFile] = []
    notes: list[str] = []
    numbers = count()

    def recognise(found: FoundFile) -> BundleFile:
        if found.name in unopened:
            return BundleFile(found, InputFile(found.name, skipped=IDLE_INPUT))
        scratch = options.scratch and options.scratch / str(next(numbers))
        return recognise_file(found, scratch, converts_journals=options.converts_journals, encoding=options.encoding)

    for source, name in sources:
        all_found = list(files_of(source, name))
        unopened = _inputs_to_open_later(all_found) if options.skips_idle_inputs else set()
        source_files = recognise_files(all_found, recognise)
        if unopened:
            open_newest_inputs(source_files)
        files += source_files
        notes += apply_layout(source_files, name or source.name)
    return files, notes


def _inputs_to_open_later(files: Iterable[FoundFile]) -> set[str]:
    """Return the names of the scheduler inputs among `files` that are opened only if the logs show a need."""
    readable = (file for file in files if not (file.unreadable or file.same_as))
    names = {file.name for file in readable if is_routine_input_name(file.path.name)}
    return names if len(names) > _FEW_INPUTS else set()


def _skip_rotated_logs(files: list[BundleFile], window: ReadWindow) -> None:
    """Skip the compressed logs that lie outside the window."""
    if window.begin_us is None and window.end_us is None:
        return
    heads = [
        LogHead(
            number=number,
            folder=file.found.folders,
            name=file.found.path.name,
            text=file.head,
            modified_us=file.modified_us(),
            compressed=is_compressed(file.found.path),
        )
        for number, file in enumerate(files)
        if file.log is not None and not file.has_snapshot
    ]
    for number in logs_outside(heads, window):
        files[number].log, files[number].input.skipped = None, OUTSIDE_WINDOW


def _read_logs(files: list[BundleFile], window: ReadWindow, options: ReadOptions, *, has_status: bool = False) -> None:
    """Read the files that may be logs, each into its `log`."""
    copies = planned_copies([file.found.path for file in files], options.scratch)
    logs = [
        Log(file.found.path, file.input, _section_to_read(file, window, has_status=has_status), options.sift, copy)
        for file, copy in zip(files, copies, strict=True)
    ]
    for file, log in zip(files, read_logs(logs, options.jobs, options.on_read), strict=True):
        file.log = log
        drop_command_output(file, log)
        set_log_format(file)
        file.clues = clues_of(log)


def _read_scheduler_inputs(files: Sequence[DatedFile], options: ReadOptions) -> None:
    if unopened := [dated.file for dated in files if dated.file.input.skipped == IDLE_INPUT]:
        open_needed_inputs(unopened, [*dated.events for dated in files])
    if inputs := [dated.file for dated in files if dated.file.is_scheduler_input]:
        events = [*dated.events for dated in files] if options.trusts_logs else []
        read_scheduler_inputs(inputs, settings_only=inputs_in_logs(inputs, events))


def _section_to_read(file: BundleFile, window: ReadWindow, *, has_status: bool) -> LogSection | None:
    """Return the section of a log that may concern the window; None for the whole log."""
    try:
        if is_compressed(file.found.path):
            return None
        return find_section(file.found.path, window, file.modified_us(), has_status=has_status)
    except OSError:
        return None


def _is_read_in_part(file: BundleFile) -> bool:
    """Say whether `file` is a log with lines that were left unread, as they lie outside the window."""
    section = file.log.section if file.log else None
    return section is not None and section.end - section.begin < file.found.path.stat().st_size


def _set_nodes(files: Sequence[BundleFile]) -> None:
    """Set the node of each file, by the name that the cluster uses."""
    known_nodes = _known_nodes(files)
    aliases = node_aliases(file.log for file in files if file.log is not None)
    localhosts = localhost_aliases({file.found.name: file.log for file in files if file.log is not None})
    for file in files:
        file.aliases = aliases | localhosts.get(file.found.name, {})
        node = file_node(file.found.folders, file.log, known_nodes) or file.layout_node or file.host_folder
        file.input.node = file.aliases.get(node or "localhost", node)
    _set_nodes_without_logs(files)


def _set_nodes_without_logs(files: Sequence[BundleFile]) -> None:
    """Name a node after the directory with its RUNNING or STOPPED marker, if it logged nothing that would name it."""
    marked = {file.found.folders for file in files if file.found.folders and file.found.path.name in _NODE_MARKERS}
    silent = marked - {file.found.folders for file in files if file.log is not None and file.log.hosts}
    for file in files:
        if file.input.node is None and file.found.folders in silent:
            file.input.node = file.aliases.get(file.found.folders[-1], file.found.folders[-1])


def _known_nodes(files: Iterable[BundleFile]) -> Counter[str]:
    """Return the hosts that wrote log lines, and the nodes whose state the logs report."""
    known_nodes: Counter[str] = Counter()
    for file in files:
        if file.log is not None:
            known_nodes.update(file.log.hosts)
            known_nodes.update(
                event.node for event in file.log.event_fields if event.node and event.kind == "node-state"
            )
    return known_nodes


def _group_rotated(files: Iterable[DatedFile]) -> list[list[DatedFile]]:
    """Group the rotated files of each log, oldest first; any other file forms a group of one."""
    groups: dict[object, list[DatedFile]] = defaultdict(list)
    for dated in files:
        found = dated.file.found
        key = found.folders, unrotated(found.path.name), dated.file.input.node
        group_key = key if dated.events else id(dated)
        groups[group_key].append(dated)
    return [sorted(group, key=lambda dated: file_order(dated.file.found.name)) for group in groups.values()]


def _add_content(dated: DatedFile, duplicates: set[Source], collected_us: int, readings: Readings) -> None:
    """Add the content of a file to `readings`, except the `duplicates` lines."""
    file = dated.file
    if file.input.skipped is not None and file.log is None:
        return
    if file.log is not None and dated.log is not None:
        readings.events += dated.events
        readings.records += [record for record in dated.log.records() if record.source not in duplicates]
        file.input.events -= len(file.log.times) - len(dated.events)
        _add_log(file, file.log, dated.log, dated.events, readings)
    if file.is_collected:
        readings.collected.add(file.found.name)
    if file.input.format in METRIC_READERS:
        readings.metric_files[file.found.name] = metric_file(file, dated.zone)
    known_count = len(readings.snapshots)
    _add_document(file, dated.document_zone, collected_us, readings)
    if not file.is_collected:
        _add_session(file, NodeTime(dated.document_zone, collected_us), readings.snapshots[known_count:], readings)
    local = instant(file.input.last_time_us or file.modified_us()).astimezone(dated.zone)
    readings.offsets[local.utcoffset() or timedelta(0)] += 1 + file.input.events


def _add_log(file: BundleFile, log: ParsedLog, dated_log: DatedLog, events: list[Event], readings: Readings) -> None:
    if _is_unrelated_log(file, log):
        readings.foreign.add(file.found.name)
    readings.programs |= log.programs
    file.input.gaps_us = dated_log.gaps(events)
    file.input.first_time_us, file.input.last_time_us = dated_log.span(is_excerpt=not file.is_collected)
    if log.is_seekable and log.first is not None and not file.has_snapshot:
        readings.counters[file.found.name] = _line_counter(file.found.path, log, dated_log.calendar).lines_before


def _add_sudo_commands(dated: DatedFile, collected_us: int, readings: Readings) -> None:
    """Add the commands in a log as facts of the hosts that ran them."""
    entry, log, aliases = dated.file.input, dated.file.log, dated.file.aliases
    if log is None or dated.log is None or not log.sudo_lines:
        return
    last_us = None
    if log.last and not log.last.dated:  # the year of the last line also dates the commands before it
        last_us = log.last.in_year(dated.log.calendar.years).time_us
    time = NodeTime(dated.zone, last_us or collected_us)
    by_node: dict[str | None, list[SudoCommand]] = defaultdict(list)
    for host, command in sudo_lines.commands(sudo_lines.limit_lines(log.sudo_lines), entry.path, time):
        if host and len(log.hosts) > 1:
            ran_on: str | None = aliases.get(host, host)
        else:
            ran_on = entry.node or host
        by_node[ran_on].append(command)
    readings.facts += [
        FileFacts(entry.path, node, None, SystemFacts(sudo_commands=tuple(rows))) for node, rows in by_node.items()
    ]


def _is_unrelated_log(file: BundleFile, log: ParsedLog) -> bool:
    """Return whether a file is a completely read log without any cluster message."""
    is_log = log.first is not None and not file.is_document
    return is_log and log.section is None and not (log.event_fields or log.programs or file.input.format == "date")


def _line_counter(path: Path, log: ParsedLog, calendar: LogCalendar) -> LineCounter:
    end = log.section.end if log.section is not None else log.input.bytes
    return LineCounter(path, (*log.line_offsets.checkpoints, (end, log.input.lines)), calendar.instant)


def _add_document(file: BundleFile, zone: tzinfo, collected_us: int, readings: Readings) -> None:
    """Add the snapshots and facts in a file to `readings`."""
    entry = file.input
    all_facts: list[Any] = []
    if not file.is_document and not has_sections(file.head):
        # People paste outputs into a log, and `systemctl status` prints the end of a log itself.
        all_facts = pasted_outputs(file.head.split("\n"), file.head, entry.path)
    elif file.is_document:
        document = file.document or load_document(file.found.path, entry, zone, collected_us)
        add_document(document, file.found.path, entry, readings)
    else:  # a log of supportconfig, which may list the boots before its lines
        all_facts = read_document(file.head.encode(), None, entry.path, zone, collected_us).facts
    readings.facts += [FileFacts(entry.path, entry.node, None, facts) for facts in all_facts]


def _add_session(file: BundleFile, time: NodeTime, statuses: Sequence[Snapshot], readings: Readings) -> None:
    """Add what only a paste shows to `readings`, and to the `statuses` in it."""
    entry = file.input
    mark_filtered_status(file.head, statuses)
    if not file.is_document and (configuration := configuration_in(file.head, entry.path)):
        readings.facts.append(FileFacts(entry.path, entry.node, None, configuration))
    lines = file.head.split("\n")
    if entry.format != "ha.cf" and "ha.cf" in file.head and (settings := ha_cf_in(lines, entry.path)):
        readings.facts.append(FileFacts(entry.path, entry.node, None, settings))
    if (entry.format != "hosts" or entry.node is None) and ("localhost" in file.head or "/etc/hosts" in file.head):
        hosts_files = hosts_files_in(lines, entry.path)
        readings.facts += [FileFacts(entry.path, node, None, hosts) for node, hosts in hosts_files]
    for facts in session_facts(file.head, entry.path, time):
        entry.events += len(facts.resets)
        readings.facts.append(FileFacts(entry.path, entry.node, None, facts))


def _changing_zone(files: Sequence[DatedFile]) -> tzinfo | None:
    """Return the zone of the node with the fullest log, if daylight saving time begins or ends within its logs."""
    fullest = max(files, key=lambda dated: len(dated.events), default=None)
    if fullest is None:
        return None
    logs = [dated.file for dated in files if dated.events and dated.file.input.node == fullest.file.input.node]
    times = [time_us for file in logs for time_us in (file.input.first_time_us, file.input.last_time_us) if time_us]
    offsets_s = {*file.log.clock.offsets for file in logs if file.log}
    return changing_zone(fullest.zone, offsets_s, min(times), max(times)) if times else None


def _has_local_times(file: BundleFile) -> bool:
    """Say whether a file has times by its node's clock.  Those of a CIB count from 1970, and are true in any zone."""
    return file.input.format != "cib" and (file.input.first_time_us is not None or file.has_snapshot)


def _drop_needless_commands(readings: Readings) -> None:
    """Drop the configuration that was inferred from typed commands if any file shows the real resources."""
    configurations = [file.facts for file in readings.facts if isinstance(file.facts, Configuration)]
    typed = [each for each in configurations if each.source_format == TYPED_COMMANDS]
    if typed and any(each.resources and each.source_format != TYPED_COMMANDS for each in configurations):
        readings.facts = [file for file in readings.facts if file.facts not in typed]


def _date_facts(files: Sequence[DatedFile], readings: Readings) -> None:
    """Set the time of facts to the latest time of a snapshot or date in the same directory.

    A scheduler input keeps its own time, since its directory may span months.
    """
    folders = {dated.file.found.name: dated.file.found.folders for dated in files}
    times = [
        (folders[snapshot.file], snapshot.time_us) for snapshot in readings.snapshots if snapshot.time_us is not None
    ]
    times += [
        (dated.file.found.folders, CachedZone(dated.zone).to_utc(naive_us))
        for dated in files
        if dated.file.input.format in ("date", "quorum")
        for naive_us in dated.file.clues.dates
    ]
    latest: dict[tuple[str, ...], int] = {}
    for folder, time_us in times:
        latest[folder] = max(time_us, latest.get(folder, time_us))
    cib_times = {snapshot.file: snapshot.time_us for snapshot in readings.snapshots if snapshot.file in readings.cibs}
    readings.facts = [
        facts._replace(time_us=cib_times.get(facts.file) or latest.get(folders[facts.file])) for facts in readings.facts
    ]


def _assign_to_listed_nodes(files: Iterable[BundleFile], readings: Readings) -> None:
    """Assign facts, and signs of a stopped cluster, to the node of their directory, if only a status mentions that node."""
    known_nodes = Counter(node.name for snapshot in readings.snapshots for node in snapshot.nodes)
    nodes = {file.found.name: file_node(file.found.folders, None, known_nodes) for file in files}
    readings.facts = [facts._replace(node=facts.node or nodes[facts.file]) for facts in readings.facts]
    for entry in readings.inputs:
        if entry.node is None and entry.marks_stopped_cluster:
            entry.node = nodes[entry.path]
