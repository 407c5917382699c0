"""Tells from the manifest of an ha-report bundle what its files are, so that their form need not be guessed.

A file that still has its listed size is as the collector wrote it: nobody has mailed, pasted or wrapped it.
"""

from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

from ha_report.files import bundle_format
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from parsers.bundle_layouts import OUTPUT
from parsers.source_files import FoundFile, Origin

_SCHEDULER_INPUTS = "pengine/"  # one item of the manifest, with the size of all its files


def with_origins(files: Sequence[FoundFile]) -> list[FoundFile]:
    """Return the files of a source, with the origin of each that a manifest vouches for."""
    by_name = {file.name: file for file in files}
    origins = {
        name: origin
        for file in files
        if file.path.name == bundle_format.MANIFEST and not file.unreadable
        for name, origin in _origins(file, by_name)
    }
    return [file._replace(origin=origins.get(file.name, file.origin)) for file in files]


def _origins(manifest_file: FoundFile, by_name: dict[str, FoundFile]) -> Iterator[tuple[str, Origin]]:
    try:
        manifest = bundle_format.load(manifest_file.path.parent)
    except bundle_format.NotABundle:
        return
    yield manifest_file.name, Origin.COLLECTED_OUTPUT
    folder = manifest_file.name.removesuffix(bundle_format.MANIFEST)
    for node in manifest.nodes:
        for item in node.items:
            file = by_name.get(f"{folder}{node.name}/{item.name}")
            if file is not None and _size(file) == item.bytes:
                is_log = item.command in manifest.asked_logs() or _is_named_like_a_log(file)
                yield file.name, Origin.COLLECTED_LOG if is_log else Origin.COLLECTED_OUTPUT
            elif item.name == _SCHEDULER_INPUTS:
                inputs = [each for name, each in by_name.items() if name.startswith(f"{folder}{node.name}/{item.name}")]
                if sum(_size(each) or 0 for each in inputs) == item.bytes:
                    yield from ((each.name, Origin.COLLECTED_OUTPUT) for each in inputs)


def _is_named_like_a_log(file: FoundFile) -> bool:
    path = PurePosixPath(file.name)
    return path.name == SERVICE_LOGS_FILE or (file.kind != OUTPUT and path.suffix != ".xml")


def _size(file: FoundFile) -> int | None:
    try:
        return file.path.stat().st_size
    except OSError:
        return None
