"""Opens the text of any input, with the offsets that the scanner has noted."""

from collections.abc import Iterator
from itertools import accumulate, pairwise, takewhile
from pathlib import Path

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import PARTLY_READ, InputFile
from ha_report.cluster.quotes import LineOffsets
from ha_report.files.compression import is_compressed
from ha_report.files.destination import free_temporary_bytes
from ha_report.logs.reader.text_file import (
    LONGEST_LINE,
    TextFile,
    TextPage,
    bytes_of_file,
    page_in_memory,
    pages_of,
    unpacked_pages,
)

ALWAYS_UNPACKED_BYTES = 32 << 20  # of a compressed log; a larger one needs room in the temporary directory


@per_cluster
def text_of(data: ClusterData, name: str) -> TextFile:
    """Open an input, for the look-ups by time and by position.  One that cannot be read has no lines."""
    entry, path = _inputs_by_name(data).get(name), data.quotes.path_of(name)
    if entry is None or path is None:
        return TextFile(name)
    offsets = data.quotes.offsets_of(name)
    file = TextFile(entry.path, entry.node, entry.format, line_map=data.line_maps.get(entry.path))
    try:
        if name in too_large_to_unpack(data):
            file.pages = [page_in_memory(first, text) for first, text in offsets.kept.chunks()]
            file.remarks.append("only the lines around its events are read; set TMPDIR to a directory with more room")
        elif offsets.checkpoints and not _has_overlong_line(offsets):
            file.pages = list(_pages_between_checkpoints(path, offsets))
            file.offsets = offsets
        else:
            file.pages = unpacked_pages(path) if is_compressed(path) else list(pages_of(path))
    except OSError as error:
        file.remarks.append(f"cannot be read again: {error.strerror}")
    return file


@per_cluster
def _inputs_by_name(data: ClusterData) -> dict[str, InputFile]:
    return {entry.path: entry for entry in data.inputs}


def _has_overlong_line(offsets: LineOffsets) -> bool:
    return any(end - begin > 2 * LONGEST_LINE for (begin, _), (end, _) in pairwise(offsets.checkpoints))


def _pages_between_checkpoints(path: Path, offsets: LineOffsets) -> Iterator[TextPage]:
    read = bytes_of_file(path)
    for (begin, before), (end, last) in pairwise(offsets.checkpoints):
        if last > before:
            yield TextPage(read, begin, end - begin, before + 1, last - before)
    begin, before = offsets.checkpoints[-1]
    yield from takewhile(lambda page: page.first <= offsets.total, pages_of(path, begin, before + 1))


def readable_inputs(data: ClusterData) -> Iterator[tuple[InputFile, Path]]:
    """Yield the inputs that were read at least in part, each with the place of its text."""
    for entry in data.inputs:
        path = data.quotes.path_of(entry.path)
        if path is not None and (entry.skipped is None or entry.skipped.startswith(PARTLY_READ)):
            yield entry, path


@per_cluster
def too_large_to_unpack(data: ClusterData) -> set[str]:
    """Return the largest compressed logs, as far as they would fill over half of the free temporary space."""
    packed = sorted(
        (entry.bytes, entry.path)
        for entry, path in readable_inputs(data)
        if entry.bytes > ALWAYS_UNPACKED_BYTES and is_compressed(path)
    )
    room = free_temporary_bytes() // 2 if packed else 0
    totals = accumulate(size for size, _ in packed)
    return {name for (_, name), total in zip(packed, totals, strict=True) if total > room}
