"""Reads the user's sources into one `ClusterData`, and reports missing and unreadable files."""

import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from datetime import tzinfo
from pathlib import Path

from collectors.archives.limits import UnpackLimits
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Readings, Window
from ha_report.cluster.model.core import (
    EMPTY_FILE,
    NOT_IN_BUNDLE,
    NOT_NEEDED,
    OUTSIDE_WINDOW,
    PARTLY_READ,
    InputFile,
    NoteKind,
)
from ha_report.cluster.requested_window import AskedWindow
from ha_report.common.phrases import listed
from ha_report.common.processes import cores
from ha_report.common.times import DAY, local_zone
from ha_report.common.translation import Phrase
from ha_report.diagnosis.messages.symptom_search import has_error
from ha_report.errors import NothingToRead, ReversedWindow
from ha_report.files import bundle_format
from ha_report.files.bundle_format import first_names
from ha_report.files.destination import NoTemporaryDirectory, temporary_folder
from ha_report.masking.log_sieve import sifting_finder
from ha_report.reading.build import build, covered_period, zone_of
from ha_report.reading.chosen_cluster import select_cluster
from ha_report.reading.open_sources import (
    BEYOND_LIMIT,
    OpenedSource,
    SourceOpener,
    needs_scratch,
    refusal_messages,
    source_display_name,
)
from ha_report.reading.saved_status import complete_saved_statuses
from ha_report.reading.source_names import distinct_names
from parsers.logs.collector_noise import drop_crm_report_events, drop_events_before_window
from parsers.logs.parallel import OnRead, ignore_progress
from parsers.read import ReadOptions, read
from parsers.readers_by_format import SYSTEM_READERS
from parsers.recognise import MANIFEST, NON_CLUSTER_FORMATS
from parsers.text.file_head import NESTED_ARCHIVE
from parsers.text.journal_file import NOT_CONVERTED
lazy from ha_report.reading.series.one_history import as_one_history

_SKIP_MESSAGES = {
    EMPTY_FILE: "the file is empty",
    "binary": "the file is binary, and not an archive that ha-report can open",
}
_NOTHING_READABLE = "nothing in it that ha-report can read"
_ONLY_SYSTEM = "it describes a machine, and is of use only together with the files of its cluster"
_NO_CLUSTER_MESSAGES = "a log without any message of a cluster"
# People remove these before they pass a bundle on: they describe the site and the hardware, and the logs have the kernel's lines.
_OPTIONAL_FILES = ("/dmesg.txt", "/resolv.conf")
_OPTIONAL_FILE_MISSING = f"{NOT_IN_BUNDLE}; {NOT_NEEDED}"
_DAMAGED_MANIFEST = "damaged, so files that are missing or shortened go unnoticed"
_NEEDS_MANUAL_STEP = (BEYOND_LIMIT, NOT_CONVERTED)  # valid input that needs a manual step; the result is incomplete
_MAX_UNOPENED = 100  # files and directories that a note names; supportconfig has some 60
# A manifest's file name, its content, and the bundle's files by relative path.
_BundleContents = tuple[str, bundle_format.Manifest, dict[str, InputFile]]


@contextmanager
def read_cluster_data(
    sources: Sequence[str],
    zone: tzinfo | None,
    progress: Callable[[str], None],
    window: Window | AskedWindow = ALL_TIMES,
    limits: UnpackLimits | None = None,
    jobs: int | None = None,
    *,
    cluster: str | None = None,
    on_read: OnRead = ignore_progress,
    on_open: Callable[[Sequence[tuple[Path, str]]], None] | None = None,
    converts_journals: bool = True,
    trusts_logs: bool = False,
    skips_idle_inputs: bool = False,
    encoding: str | None = None,
) -> Iterator[tuple[ClusterData, list[str]]]:
    """Yield the cluster data in `sources`, and a message for each part that could not be read.

    Unpacked archives, and what pipes contained, are kept until the context ends, so that lines can be quoted.  A pipe is
    standard input (the source `-`) or a shell's `<(...)`.

    Times without a zone are in `zone`; if that is None, in the zone that the files name, else in the user's.  `progress` is
    called with what is being opened, and `on_read` with how much is read.  Events outside `window` are left out.  Raises
    NothingToRead if no source can be read.

    If the files cover several clusters, `cluster` selects one by its name or a node; the default is the cluster with
    the most failures.

    If `on_open` is given, archives are unpacked completely, and it is called with the path and name prefix of each
    source.  If `converts_journals` is false, no external program is run, so binary journals are not read.
    With `trusts_logs`, the scheduler inputs whose transitions are logged give only their settings, which is much faster.
    With `skips_idle_inputs`, those that add nothing to the logs are not opened, so no output may quote or copy them.
    `encoding` is that of the text which is not UTF-8; by default it is guessed.
    """
    problems: list[str] = []
    with _scratch(sources) as folder:
        opener = SourceOpener(folder or Path(os.devnull), progress, limits or UnpackLimits(), whole=on_open is not None)
        opened = list(opener.sources([*dict.fromkeys(sources)], problems))
        if folder:
            opened += opener.nested(opened)
        _name_sources(opened)
        is_only_folder = sum(not source.inside for source in opened) == 1 and opened[0].root.is_dir()
        named_roots = [(source.root, _name_prefix(source, is_only_folder)) for source in opened]
        if on_open:
            on_open(named_roots)
        options = ReadOptions(
            window=ALL_TIMES,
            jobs=jobs or cores(),
            scratch=folder and folder / "texts",
            on_read=on_read,
            converts_journals=converts_journals,
            sift=sifting_finder,
            trusts_logs=trusts_logs,
            skips_idle_inputs=skips_idle_inputs,
            encoding=encoding,
        )
        asked = window
        readings, window = _read_window(named_roots, zone, asked, options)
        drop_crm_report_events(readings)
        _annotate_archives(opened, is_only_folder, readings.inputs)
        for source in opened:
            readings.inputs += _refused_members(source, is_only_folder)
            unopened = dict.fromkeys(_unopened_notes(source), NoteKind.UNOPENED)
            readings.notes += unopened
            readings.note_kinds |= unopened
            problems += source.problems
        manifests = list(_manifests(readings))
        readings.manifests = {file.removesuffix(bundle_format.MANIFEST): manifest for file, manifest, _ in manifests}
        complete_saved_statuses(readings)
        drop_events_before_window(readings, [manifest.begin for _, manifest, _ in manifests])
        readings.caveats += (*_window_caveats(readings), *_uncollected_caveats(manifests, readings))
        problems += _record_absent_files(manifests, readings)
        readings.notes += _truncation_notes(readings)
        _record_gaps(manifests, readings)
        problems += _record_changed_files(manifests, readings)
        _mark_truncated_statuses(readings)
        problems += _unread_messages(
            readings.inputs, source_names={source.display_name for source in opened if not source.inside}
        )
        reasons = dict(_sources_without_cluster(opened, is_only_folder, readings.inputs))
        unrecognised = [f"{name}: {reason}" for name, reason in reasons.items() if reason != _ONLY_SYSTEM]
        unrecognised += [
            f"{name}: {_NO_CLUSTER_MESSAGES}"
            for name in sorted(readings.foreign & {source.display_name for source in opened})
        ]
        if any(_was_read(entry) or (entry.skipped or "").startswith(_NEEDS_MANUAL_STEP) for entry in readings.inputs):
            encoding_doubts = readings.encoding_doubts
            readings = _merged_bundles(select_cluster(readings, window, cluster), opened, cluster)
            data = build([source_display_name(source) for source in sources], readings, window)
            data.encoding_doubts = encoding_doubts
            if isinstance(asked, AskedWindow):
                data.caveats = [*data.caveats, *asked.zone_caveats(data)]
            yield data, problems + unrecognised
            return
        data = build([source_display_name(source) for source in sources], readings, window)
        if problems or not has_error(data):
            refused = (line for source in opened for line in refusal_messages(source.display_name, source.refused))
            unrecognised += [f"{name}: {reason}" for name, reason in reasons.items() if reason == _ONLY_SYSTEM]
            raise NothingToRead(
                _nothing_to_read_message(sources, [*dict.fromkeys((*problems, *unrecognised, *refused))])
            )
        yield data, problems


def _read_window(
    named_roots: Sequence[tuple[Path, str]], zone: tzinfo | None, asked: Window | AskedWindow, options: ReadOptions
) -> tuple[Readings, Window]:
    """Read the files and resolve the time window; a time without a date depends on the period that the logs cover."""
    guess = asked if isinstance(asked, Window) else asked.today()
    readings = read(named_roots, zone, local_zone(), options._replace(window=guess))
    if isinstance(asked, Window) or not asked.depends_on_logs:
        return readings, guess
    first_us, last_us = covered_period(readings.inputs, [])
    has_skipped_logs = any(entry.skipped == OUTSIDE_WINDOW for entry in readings.inputs)
    if has_skipped_logs and first_us is not None:
        first_us -= DAY  # the rotated logs that today did not need may hold the evening before
    window = asked.for_logs((first_us, last_us), zone_of(readings))
    if window.is_reversed:
        raise ReversedWindow
    is_partial = readings.partly_read_logs or has_skipped_logs
    if window != guess and is_partial:
        scratch = options.scratch and options.scratch.with_name("texts-of-window")
        readings = read(named_roots, zone, local_zone(), options._replace(window=window, scratch=scratch))
    return readings, window


def _window_caveats(readings: Readings) -> Iterator[str]:
    """Say that what is counted in the logs is not all that they have."""
    if readings.partly_read_logs:
        yield Phrase(
            "the counts and start times cover only the hours around the period that you gave: the rest of {files} was not read",
            files=first_names(readings.partly_read_logs),
        )


@contextmanager
def _scratch(sources: Sequence[str]) -> Iterator[Path | None]:
    """Yield a temporary directory for unpacking; None if none can be created and no source needs one."""
    with ExitStack() as stack:
        folder = None
        try:
            folder = stack.enter_context(temporary_folder())
        except NoTemporaryDirectory:
            if any(map(needs_scratch, sources)):
                raise
        yield folder


def source_base_name(source: str) -> str:
    """Return the base name of a source without following links; `.` and `..` are resolved."""
    path = Path(source_display_name(source))
    return path.name if path.name not in ("", "..") else path.resolve().name


def _name_sources(opened: Sequence[OpenedSource]) -> None:
    names = distinct_names({source.inside or source.display_name for source in opened}, source_base_name)
    for source in opened:
        source.name = names[source.inside or source.display_name]


def _merged_bundles(readings: Readings, opened: Sequence[OpenedSource], cluster: str | None) -> Readings:
    """Return the readings as one history, if they may be of several bundles."""
    prefixes = [f"{source.name}/" for source in opened if source.root.is_dir() and not source.inside]
    if len(prefixes) <= 1 and len(readings.manifests) <= 1:
        return readings
    return as_one_history(readings, prefixes, cluster)


def _name_prefix(source: OpenedSource, is_only_folder: bool) -> str:
    """Return the prefix that distinguishes a source's file names from those of other sources."""
    if source.inside:
        if is_only_folder:
            return source.display_name
        return str(Path(source.name, source.display_name))
    if is_only_folder:
        return ""
    if not source.root.is_dir():
        return source.display_name
    return source.name


def _refused_members(source: OpenedSource, is_only_folder: bool) -> list[InputFile]:
    """Return the members that were not unpacked; those of a nested archive are prefixed with its name."""
    if source.inside:
        for entry in source.refused:
            entry.path = f"{_name_prefix(source, is_only_folder)}/{entry.path}"
    return source.refused


def _annotate_archives(opened: Sequence[OpenedSource], is_only_folder: bool, inputs: Sequence[InputFile]) -> None:
    """Record why each nested archive is not read as a file, and mark the files at which an archive is truncated."""
    reasons = {
        str(Path(_name_prefix(source, is_only_folder), file)): why
        for source in opened
        for file, why in source.archives.items()
    }
    truncated = {str(Path(_name_prefix(source, is_only_folder), source.cut)) for source in opened if source.cut}
    for entry in inputs:
        entry.is_cut_off |= entry.path in truncated
        if entry.path in reasons:
            entry.skipped = reasons[entry.path]
        elif entry.skipped == NESTED_ARCHIVE:
            entry.skipped = f"{NESTED_ARCHIVE}: give it by itself"


def _unopened_notes(source: OpenedSource) -> Iterator[str]:
    """Yield a note on the files that the layout of a bundle shows as unrelated, the largest directories first."""
    counts = sorted(source.unopened.items(), key=lambda row: (-row[1], row[0]))
    if counts:
        yield Phrase.counted(
            "{source}: {count} file is not about the cluster and was not opened: {names}. To have it read, give it by itself.",
            "{source}: {count} files are not about the cluster and were not opened: {names}. To have one read, give it by itself.",
            source.unopened.total(),
            source=source.display_name if source.inside else source_base_name(source.display_name),
            names=first_names(
                [f"{name} ({count:,})" if name.endswith("/") else name for name, count in counts], _MAX_UNOPENED
            ),
        )


def _truncation_notes(readings: Readings) -> Iterator[str]:
    documents = {file.file for file in readings.facts} | {snapshot.file for snapshot in readings.snapshots}
    truncated = {snapshot.file for snapshot in readings.snapshots if snapshot.is_cut_off}
    for entry in readings.inputs:
        entry.is_cut_off |= entry.path in truncated and entry.skipped is None
    paths = [entry.path for entry in readings.inputs if entry.is_cut_off and entry.path in documents]
    if len(paths) == 1:
        yield Phrase("{file} is truncated, so something may have happened that it does not show.", file=paths[0])
    elif paths:
        yield Phrase("{files} are truncated, so something may be missing from them.", files=listed(paths, len(paths)))


def _mark_truncated_statuses(readings: Readings) -> None:
    """Mark the text statuses in truncated files; the XML parser detects truncation itself."""
    truncated = {entry.path for entry in readings.inputs if entry.is_cut_off}
    for snapshot in readings.snapshots:
        snapshot.is_cut_off |= snapshot.file in truncated and snapshot.format == "crm_mon-text"


def _manifests(readings: Readings) -> Iterator[_BundleContents]:
    """Yield the manifests of ha-report's bundles, and mark those that are damaged."""
    for manifest_entry in [entry for entry in readings.inputs if entry.path in readings.manifest_folders]:
        file, folder = manifest_entry.path, readings.manifest_folders[manifest_entry.path]
        if manifest_entry.format != MANIFEST and not bundle_format.has_description(folder):
            continue
        try:
            manifest = bundle_format.load(folder)
        except bundle_format.OtherSchema:
            continue
        except bundle_format.NotABundle:
            manifest_entry.skipped = _DAMAGED_MANIFEST
            continue
        prefix = file.removesuffix(bundle_format.MANIFEST)
        present = {entry.path.removeprefix(prefix): entry for entry in readings.inputs if entry.path.startswith(prefix)}
        yield file, manifest, present


def _uncollected_caveats(manifests: list[_BundleContents], readings: Readings) -> Iterator[str]:
    """Name the nodes from which a collection got nothing, unless another source has their files."""
    nodes = [*manifest.nodes for _, manifest, _ in manifests]
    unreachable = {node.name for node in nodes if node.state == bundle_format.UNREACHABLE}
    if missing := sorted(unreachable.difference(entry.node for entry in readings.inputs)):
        yield bundle_format.uncollected_caveat(missing)


def _record_gaps(manifests: list[_BundleContents], readings: Readings) -> None:
    """Say what a collection lost, and mark the files that it got only a part of."""
    for _, manifest, present in manifests:
        for node in manifest.nodes:
            readings.caveats += bundle_format.gap_sentences(node, essential=True)
            readings.notes += bundle_format.gap_sentences(node, essential=False)
            for name in present.keys() & {f"{node.name}/{item.name}" for item in node.items if item.gap}:
                present[name].is_cut_off = True


def _record_absent_files(manifests: list[_BundleContents], readings: Readings) -> Iterator[str]:
    """Add files that a manifest lists but its bundle lacks to the inputs; yield a message for each such bundle."""
    for file, manifest, present in manifests:
        absent = manifest.absent(present) if len(present) > 1 else []  # a manifest passed alone lacks nothing
        needed = dict.fromkeys(name for name in absent if not name.endswith(_OPTIONAL_FILES))
        readings.inputs += [
            InputFile(
                file.removesuffix(bundle_format.MANIFEST) + name,
                skipped=NOT_IN_BUNDLE if name in needed else _OPTIONAL_FILE_MISSING,
            )
            for name in absent
        ]
        for name in present.keys() & manifest.cut_files():
            present[name].is_cut_off = True
        if needed:
            yield f"{file} lists files that are not in the bundle: {first_names([*needed])}"


def _record_changed_files(manifests: list[_BundleContents], readings: Readings) -> Iterator[str]:
    """Note the files that differ from their manifest; yield a message about those that have become shorter."""
    for file, manifest, present in manifests:
        shorter, edited = manifest.changed(readings.manifest_folders[file], present)
        for name in shorter:
            present[name].is_cut_off |= present[name].format not in ("cib", "crm_mon-xml")
        if shorter or edited:
            names = first_names([*shorter, *edited])
            note = Phrase("Files that differ from {file}, and were read as they are: {names}.", file=file, names=names)
            readings.notes.append(note)
            statuses = {snapshot.file for snapshot in readings.snapshots}
            if not (shorter or any(present[name].events or present[name].path in statuses for name in edited)):
                readings.note_kinds[note] = NoteKind.EDITED
        if shorter:
            yield f"{file} lists files that are shorter than when they were collected: {first_names(shorter)}"


def _unread_messages(inputs: list[InputFile], source_names: set[str]) -> Iterator[str]:
    """Yield a message for each skipped file that is damaged or was named explicitly."""
    for entry in inputs:
        if entry.skipped not in (None, OUTSIDE_WINDOW) and (entry.path in source_names or _is_damage(entry.skipped)):
            yield f"{entry.path}: {_SKIP_MESSAGES.get(entry.skipped, entry.skipped)}"


def _sources_without_cluster(
    opened: Sequence[OpenedSource], is_only_folder: bool, inputs: Sequence[InputFile]
) -> Iterator[tuple[str, str]]:
    """Yield the sources that say nothing about a cluster and have no other reported problem, each with what it has."""
    for source in opened:
        label = _name_prefix(source, is_only_folder)
        entries = [entry for entry in inputs if label in ("", entry.path) or entry.path.startswith(f"{label}/")]
        has_reported_problem = (
            any(entry.skipped and entry.path == source.display_name for entry in entries) or source.problems
        )
        if entries and not (source.inside or has_reported_problem or any(map(_was_read, entries))):
            is_of_system = any(entry.format in SYSTEM_READERS for entry in entries)
            yield source.display_name, _ONLY_SYSTEM if is_of_system else _NOTHING_READABLE


def _is_damage(reason: str) -> bool:
    return reason.startswith((PARTLY_READ, "damaged", "permission denied", NOT_CONVERTED))


def _was_read(entry: InputFile) -> bool:
    has_cluster_format = entry.format not in (None, *NON_CLUSTER_FORMATS, *SYSTEM_READERS)
    return entry.bytes > 0 and (has_cluster_format or entry.events > 0)


def _nothing_to_read_message(sources: Sequence[str], problems: list[str]) -> str:
    reasons = "\n".join(problems) or f"{', '.join(sources)}: {_NOTHING_READABLE}"
    return f"{reasons}\nGive a bundle of hb_report or crm report, a node's directory, a log, or an output of crm_mon."
