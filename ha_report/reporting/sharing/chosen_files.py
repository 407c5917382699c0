"""Chooses the files to share: the texts that were read, in the form in which they were read.

Names can be replaced only in plain text.  So binary files are left out, and a mail, an export or a binary journal is
replaced with the text that was taken from it.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from collectors.redaction.pseudonyms import SCHEMA as MAP_SCHEMA
from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.core import (
    EMPTY_FILE,
    NO_CONTENT,
    UNPACKED_AS,
    WRITTEN_BY_HA_REPORT,
    InputFile,
)
from ha_report.common.times import SECOND
from ha_report.files.compression import MAGIC_BYTES, compression_of
from ha_report.files.destination import REPORT_FILES
from ha_report.reading.multiple_clusters import OTHER_CLUSTER_SKIP_REASON
from ha_report.reporting.sharing.neutral_names import neutral_name
from parsers.file_kinds import HTML_SKIP_REASON
from parsers.source_files import FoundFile, files_of
from parsers.text.file_head import read_head

NamedRoots = Sequence[tuple[Path, str]]  # each opened source, and what the report puts before the names of its files
_NOT_TEXT = "not plain text, so names cannot be replaced"
_PSEUDONYM_MAP = "a list of pseudonyms"


class SharedFile(NamedTuple):
    """A file of the copy."""

    name: str  # in the report on the sources
    target: PurePosixPath  # in the copy
    text: Path
    compression: str | None  # that it has in the copy
    mtime: float  # the year of a log may follow from it
    same_as: str | None = None  # the name of the file to which it is a link
    original: Path | None = None  # if `text` was taken from another form, and not merely unpacked


class FileChoice(NamedTuple):
    """Which files are shared."""

    files: list[SharedFile]
    left_out: dict[str, list[str]]  # names by reason
    unshared_targets: list[PurePosixPath]  # where those files would be in the copy
    unrelated_count: int


def chosen_files(data: ClusterData, roots: NamedRoots) -> FileChoice:
    """Return the files of the opened sources that can be shared, and those that cannot."""
    unrelated = Counter[str]()
    found = list(_files_with_targets(data, roots, unrelated))
    name_counts = Counter(file.name for file, _ in found)
    files, left_out, unshared = [], dict[str, list[str]](), []
    for file, target in found:
        entry = _entries_by_name(data).get(file.name) or InputFile(file.name)
        is_ambiguous = name_counts[file.name] > 1  # two sources have the same name
        text = file.path if is_ambiguous else data.quotes.path_of(file.name) or file.path
        if reason := _reason_to_leave_out(file, entry, text):
            left_out.setdefault(reason, []).append(file.name)
            unshared.append(target)
        else:
            files.append(_shared_file(file, entry, target, text))
    return FileChoice(files, left_out, unshared, unrelated.total())


def _files_with_targets(
    data: ClusterData, roots: NamedRoots, unrelated: Counter[str]
) -> Iterator[tuple[FoundFile, PurePosixPath]]:
    """Yield each file with its place in the copy.

    Each source and each bundle goes to the top, under a neutral name; if there is only one, it is the top.
    """
    parts: dict[tuple[Path, str], list[tuple[FoundFile, PurePosixPath]]] = {}
    for root, prefix in roots:
        for file in files_of(root, prefix, unrelated):
            if _is_replaced(file, data):
                continue
            folder = root / file.bundles[0].folder if file.bundles else root
            name = PurePosixPath(prefix).name if folder == root else folder.name
            parts.setdefault((folder, name), []).append((file, PurePosixPath(file.path.relative_to(folder))))
    nodes = {*known_nodes(data), *(event.writer for event in data.event_rows if event.writer)}
    taken = {path.parts[0] for (_, name), files in parts.items() if not name for _, path in files}
    for (folder, name), files in parts.items():
        is_top = not name or (len(parts) == 1 and folder.is_dir() and name not in nodes)
        place = "" if is_top else neutral_name(name, nodes, taken)
        taken.add(place)
        yield from ((file, place / path) for file, path in files)


def _is_replaced(file: FoundFile, data: ClusterData) -> bool:
    """Return whether the copy has the file in another form: a new report, or the members of an archive."""
    skipped = _entries_by_name(data).get(file.name, InputFile(file.name)).skipped or ""
    is_report = skipped == WRITTEN_BY_HA_REPORT and file.path.name in REPORT_FILES
    return is_report or skipped.startswith((UNPACKED_AS, "a part of "))


@per_cluster
def _entries_by_name(data: ClusterData) -> dict[str, InputFile]:
    return {entry.path: entry for entry in data.inputs}


def _reason_to_leave_out(file: FoundFile, entry: InputFile, text: Path) -> str | None:
    if file.unreadable:
        return file.unreadable
    if entry.skipped in (OTHER_CLUSTER_SKIP_REASON, WRITTEN_BY_HA_REPORT):
        return entry.skipped
    head, problem = read_head(text)
    if MAP_SCHEMA.encode() in head:
        return _PSEUDONYM_MAP
    if entry.skipped == HTML_SKIP_REASON or problem not in (None, EMPTY_FILE, NO_CONTENT):
        return _NOT_TEXT
    return None


def _shared_file(file: FoundFile, entry: InputFile, target: PurePosixPath, text: Path) -> SharedFile:
    with file.path.open("rb") as original:
        compression = compression_of(original.read(MAGIC_BYTES))
    mtime = file.path.stat().st_mtime
    if text != file.path and entry.last_time_us:  # a mail's header or an export may have given the year
        mtime = entry.last_time_us / SECOND
    is_converted = text != file.path and (not compression or read_head(text) != read_head(file.path))
    return SharedFile(file.name, target, text, compression, mtime, file.same_as, file.path if is_converted else None)
