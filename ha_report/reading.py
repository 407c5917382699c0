"""Reads the sources that a user names into one incident, and says what of them is missing or was not read."""

import os
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from datetime import tzinfo
from pathlib import Path

from collectors.archives.limits import UnpackLimits
from ha_report.diagnosis.chosen_cluster import select_cluster
from ha_report.diagnosis.investigation.symptom_search import has_error
from ha_report.errors import NothingToRead, ReversedWindow
from ha_report.files import bundle_format
from ha_report.files.bundle_format import some_of
from ha_report.files.destination import NoScratch, temporary_folder
from ha_report.incident.build import build, period_of, zone_of
from ha_report.incident.incident import ALL_TIMES, Incident, Readings, Window
from ha_report.incident.model.core import NOT_IN_BUNDLE, InputFile
from ha_report.incident.requested_window import AskedWindow
from ha_report.processes import cores
from ha_report.sources import BEYOND_LIMIT, Opened, Opener, needs_scratch, refusals, shown
from ha_report.times import local_zone
from ha_report.translation import Phrase
from parsers.logs.collector_noise import drop_run_of_crm_report
from parsers.logs.parallel import OnRead, ignore_progress
from parsers.logs.rotated_logs import OUTSIDE_WINDOW
from parsers.logs.window import MIN_SIZE
from parsers.read import ReadOptions, read
from parsers.readers_by_format import SYSTEM_READERS
from parsers.recognise import MANIFEST, NOT_READ
from parsers.text.file_head import NESTED_ARCHIVE
from parsers.text.journal_file import NOT_CONVERTED

_IN_WORDS = {"empty": "the file is empty", "binary": "the file is binary, and not an archive that ha-report can open"}
_UNKNOWN = "nothing in it that ha-report can read"
_FOREIGN = "a log without any message of a cluster"
# People remove these before they pass a bundle on: they describe the site and the hardware, and the logs have the kernel's lines.
_DISPENSABLE = ("/dmesg.txt", "/resolv.conf")
_REMOVED = f"{NOT_IN_BUNDLE}; the report can do without it"
_LEFT_FOR_LATER = (BEYOND_LIMIT, NOT_CONVERTED)  # sound input that needs another step: the result is incomplete
_MOST_UNOPENED = 100  # files and folders that a note names; supportconfig has some 60
# The name of a manifest, its content, and the files of its bundle by their paths in that.
_OfBundle = tuple[str, bundle_format.Manifest, dict[str, InputFile]]


@contextmanager
def read_incident(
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
) -> Iterator[tuple[Incident, list[str]]]:
    """Give the incident that `sources` describe, and a line for each part of them that could not be read.

    Unpacked archives, and what pipes contained, are kept until the context ends, so that lines can be quoted.  A pipe is
    standard input (the source `-`) or a shell's `<(...)`.

    Times without a zone are in `zone`; if that is None, in the zone that the files name, else in the user's.  `progress` is
    called with what is being opened, and `on_read` with how much is read.  Events outside `window` are left out.  Raises
    NothingToRead if no source can be read.

    Of several clusters in the files, the incident is of that with the name or node `cluster`, else of that with most trouble.

    With `on_open`, archives are unpacked whole, and it is called with each folder or file and the name that stands before
    its files.  Without `converts_journals` no other program is run, so binary journals stay unread.
    """
    problems: list[str] = []
    with _scratch(sources) as folder:
        opener = Opener(folder or Path(os.devnull), progress, limits or UnpackLimits(), whole=on_open is not None)
        opened = list(opener.sources(sources, problems))
        opened += opener.nested(opened) if folder else ()
        alone = sum(not source.inside for source in opened) == 1 and opened[0].root.is_dir()
        named = [(source.root, _label(source, alone)) for source in opened]
        if on_open:
            on_open(named)
        options = ReadOptions(ALL_TIMES, jobs or cores(), folder and folder / "texts", on_read, converts_journals)
        readings, window = _read_window(named, zone, window, options)
        drop_run_of_crm_report(readings)
        _name_archives(opened, alone, readings.inputs)
        for source in opened:
            readings.inputs += _refused(source, alone)
            readings.notes += _unopened(source)
            problems += source.problems
        manifests = list(_manifests(readings))
        problems += _absent_files(manifests, readings)
        readings.notes += _cut_documents(readings)
        problems += _changed_files(manifests, readings)
        _mark_cut_statuses(readings)
        problems += _unread(readings.inputs, given={source.given for source in opened if not source.inside})
        silent = [f"{name}: {_UNKNOWN}" for name in _silent_sources(opened, alone, readings.inputs)]
        silent += [f"{name}: {_FOREIGN}" for name in sorted(readings.foreign & {source.given for source in opened})]
        if any(_was_read(entry) or (entry.skipped or "").startswith(_LEFT_FOR_LATER) for entry in readings.inputs):
            readings = select_cluster(readings, window, cluster)
            yield build([shown(source) for source in sources], readings, window), problems + silent
            return
        incident = build([shown(source) for source in sources], readings, window)
        if problems or not has_error(incident):
            refused = (line for source in opened for line in refusals(source.given, source.refused))
            raise NothingToRead(_nothing(sources, [*dict.fromkeys((*problems, *silent, *refused))]))
        yield incident, problems


def _read_window(
    named: Sequence[tuple[Path, str]], zone: tzinfo | None, asked: Window | AskedWindow, options: ReadOptions
) -> tuple[Readings, Window]:
    """Return the content of the files and the window, which depends on their period if a time has no date."""
    guess = asked if isinstance(asked, Window) else asked.today()
    readings = read(named, zone, local_zone(), options._replace(window=guess))
    if isinstance(asked, Window) or not asked.depends_on_logs:
        return readings, guess
    window = asked.for_logs(period_of(readings.inputs, []), zone_of(readings))
    if window.is_reversed:
        raise ReversedWindow
    is_partial = any(entry.bytes >= MIN_SIZE or entry.skipped == OUTSIDE_WINDOW for entry in readings.inputs)
    if window != guess and is_partial:
        scratch = options.scratch and options.scratch.with_name("texts-of-window")
        readings = read(named, zone, local_zone(), options._replace(window=window, scratch=scratch))
    return readings, window


@contextmanager
def _scratch(sources: Sequence[str]) -> Iterator[Path | None]:
    """Give a folder for what has to be unpacked; None if no disk can be written to, and plain files are all there is."""
    with ExitStack() as stack:
        folder = None
        try:
            folder = stack.enter_context(temporary_folder())
        except NoScratch:
            if any(map(needs_scratch, sources)):
                raise
        yield folder


def name_of(source: str) -> str:
    """Return the last part of a path as it was given, also of a link; for `.` and `..` the name of the folder."""
    path = Path(shown(source))
    return path.name if path.name not in ("", "..") else path.resolve().name


def _label(source: Opened, alone: bool) -> str:
    """Return what stands before the names of a source's files, so that those of several sources differ."""
    if source.inside:
        return source.given if alone else str(Path(name_of(source.inside), source.given))
    if alone:
        return ""
    return source.given if not source.root.is_dir() else name_of(source.given)


def _refused(source: Opened, alone: bool) -> list[InputFile]:
    """Return what was left in an archive; of one that lies in another, with its name."""
    if source.inside:
        for entry in source.refused:
            entry.path = f"{_label(source, alone)}/{entry.path}"
    return source.refused


def _name_archives(opened: Sequence[Opened], alone: bool, inputs: Sequence[InputFile]) -> None:
    """Say of each archive in a source where its files are listed, or why they are not; mark the files in which one ends."""
    reasons = {
        str(Path(_label(source, alone), file)): why for source in opened for file, why in source.archives.items()
    }
    cut = {str(Path(_label(source, alone), source.cut)) for source in opened if source.cut}
    for entry in inputs:
        entry.is_cut_off |= entry.path in cut
        if entry.path in reasons:
            entry.skipped = reasons[entry.path]
        elif entry.skipped == NESTED_ARCHIVE:
            entry.skipped = f"{NESTED_ARCHIVE}: give it by itself"


def _unopened(source: Opened) -> Iterator[str]:
    """Yield a note on the files that the layout of a bundle shows as unrelated, the largest folders first."""
    counts = sorted(source.unopened.items(), key=lambda row: (-row[1], row[0]))
    if counts:
        yield Phrase.counted(
            "{source}: {count} file is not about the cluster and was not opened: {names}. To have it read, give it by itself.",
            "{source}: {count} files are not about the cluster and were not opened: {names}. To have one read, give it by itself.",
            source.unopened.total(),
            source=source.given if source.inside else name_of(source.given),
            names=some_of(
                [f"{name} ({count:,})" if name.endswith("/") else name for name, count in counts], _MOST_UNOPENED
            ),
        )


def _cut_documents(readings: Readings) -> Iterator[str]:
    documents = {file.file for file in readings.facts} | {snapshot.file for snapshot in readings.snapshots}
    cut = {snapshot.file for snapshot in readings.snapshots if snapshot.is_cut_off}
    for entry in readings.inputs:
        entry.is_cut_off |= entry.path in cut and entry.skipped is None
        if entry.is_cut_off and entry.path in documents:
            yield Phrase("{file} is truncated, so something may have happened that it does not show.", file=entry.path)


def _mark_cut_statuses(readings: Readings) -> None:
    """Mark the statuses in text files that are cut; XML shows by itself whether it is whole."""
    cut = {entry.path for entry in readings.inputs if entry.is_cut_off}
    for snapshot in readings.snapshots:
        snapshot.is_cut_off |= snapshot.file in cut and snapshot.format == "crm_mon-text"


def _manifests(readings: Readings) -> Iterator[_OfBundle]:
    for file in [entry.path for entry in readings.inputs if entry.format == MANIFEST]:
        folder = file.removesuffix(bundle_format.MANIFEST)
        present = {entry.path.removeprefix(folder): entry for entry in readings.inputs if entry.path.startswith(folder)}
        with suppress(bundle_format.NotABundle):
            yield file, bundle_format.load(readings.paths[file].parent), present


def _absent_files(manifests: list[_OfBundle], readings: Readings) -> Iterator[str]:
    """Add the files that a manifest lists and its bundle lacks to the inputs, and yield a line for each such bundle."""
    for file, manifest, present in manifests:
        absent = manifest.absent(present) if len(present) > 1 else []  # else it was given by itself
        needed = dict.fromkeys(name for name in absent if not name.endswith(_DISPENSABLE))
        readings.inputs += [
            InputFile(
                file.removesuffix(bundle_format.MANIFEST) + name, skipped=NOT_IN_BUNDLE if name in needed else _REMOVED
            )
            for name in absent
        ]
        for name in present.keys() & manifest.cut_files():
            present[name].is_cut_off = True
        if needed:
            yield f"{file} lists files that are not in the bundle: {some_of([*needed])}"


def _changed_files(manifests: list[_OfBundle], readings: Readings) -> Iterator[str]:
    """Note the files that differ from their manifest; yield a line on the shorter ones, which may lack something."""
    for file, manifest, present in manifests:
        shorter, edited = manifest.changed(readings.paths[file].parent, present)
        for name in shorter:
            present[name].is_cut_off |= present[name].format not in ("cib", "crm_mon-xml")
        if shorter or edited:
            names = some_of([*shorter, *edited])
            readings.notes.append(
                Phrase("Files that differ from {file}, and were read as they are: {names}.", file=file, names=names)
            )
        if shorter:
            yield f"{file} lists files that are shorter than when they were collected: {some_of(shorter)}"


def _unread(inputs: list[InputFile], given: set[str]) -> Iterator[str]:
    """Yield a line for each file that should have been read: damaged ones, and those that were named one by one."""
    for entry in inputs:
        if entry.skipped not in (None, OUTSIDE_WINDOW) and (entry.path in given or _is_damage(entry.skipped)):
            yield f"{entry.path}: {_IN_WORDS.get(entry.skipped, entry.skipped)}"


def _silent_sources(opened: Sequence[Opened], alone: bool, inputs: Sequence[InputFile]) -> Iterator[str]:
    """Yield the sources in which there are files, but nothing that could be read, and of which no problem is known."""
    for source in opened:
        label = _label(source, alone)
        entries = [entry for entry in inputs if label in ("", entry.path) or entry.path.startswith(f"{label}/")]
        named = any(entry.skipped and entry.path == source.given for entry in entries) or source.problems
        if entries and not (source.inside or named or any(map(_was_read, entries))):
            yield source.given


def _is_damage(reason: str) -> bool:
    return reason.startswith(("not read to its end", "damaged", "permission denied", NOT_CONVERTED))


def _was_read(entry: InputFile) -> bool:
    is_made_by_daemon = entry.format not in (None, *NOT_READ, *SYSTEM_READERS)
    return entry.bytes > 0 and (is_made_by_daemon or entry.events > 0)


def _nothing(sources: Sequence[str], problems: list[str]) -> str:
    reasons = "\n".join(problems) or f"{', '.join(sources)}: {_UNKNOWN}"
    return f"{reasons}\nGive a bundle of hb_report or crm report, a node's folder, a log, or an output of crm_mon."
