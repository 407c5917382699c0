"""Chooses, masks and packs the files that open in the page: those that are cited, the status and the configuration."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from itertools import compress
from math import inf
from pathlib import PurePosixPath
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.core import Evidence, InputFile, Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.files.vendor_traces import is_vendor_trace
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.merged_logs import LogReader
from ha_report.masking.mask import Mask
from ha_report.reporting.page_logs.packed_messages import Packed
from reports.content.report_data import Report
from reports.html.embedded_data import data_block

LineTest = Callable[[Evidence], bool]  # sees a line unmasked, numbered as reports cite it
MAX_FILE_BYTES = 1_000_000
_PATH_IN_HEADING = lazy_compile(r"(?:#|==>) (/\S+)")
_STATUS_AND_CONFIGURATION = ("crm_mon", "pcs", "crm-configure", "cib", "corosync.conf", "ha.cf")  # formats


class PageFile(NamedTuple):
    """A masked file."""

    name: str
    node: str | None
    lines: list[str]
    numbers: list[int] | None  # of the lines in the original file, if they are a part of it or were restored from it

    @property
    def numbered_lines(self) -> list[Evidence]:
        """Its lines, as reports cite them."""
        numbers = self.numbers or range(1, len(self.lines) + 1)
        return [Evidence(self.name, number, text) for number, text in zip(numbers, self.lines, strict=True)]


def wanted_files(report: Report, places: Sequence[Source], candidates: Sequence[InputFile]) -> list[InputFile]:
    """Return the cited files, then the status and the configuration, then what other nodes have under a cited name."""
    cited = {place.file for place in places} | {setting.source.file for setting in report.settings}
    cited.update(line.file for evidence in report.proofs for line in evidence)
    cited_names = {PurePosixPath(path).name for path in cited}
    wanted = [entry for entry in candidates if entry.path in cited]
    for prefix in _STATUS_AND_CONFIGURATION:
        wanted += [entry for entry in candidates if _is_current(entry, prefix)]
    wanted += [entry for entry in candidates if entry.format and PurePosixPath(entry.path).name in cited_names]
    return list({entry.path: entry for entry in wanted}.values())


def _is_current(entry: InputFile, prefix: str) -> bool:
    """Say whether a file has a format, and is not one of the many earlier CIBs that a node keeps."""
    is_earlier = PurePosixPath(entry.path).name.startswith(("pe-", "cib-"))
    return entry.format is not None and entry.format.startswith(prefix) and not is_earlier


def masked_files(
    data: ClusterData,
    entries: Sequence[InputFile],
    mask: Mask,
    names: Mapping[str, str],
    *,
    most_bytes: float,
    with_traces: bool,
    keeps: LineTest | None = None,
) -> list[PageFile]:
    """Return those of the files that fit into `most_bytes`, with all lines or those that `keeps` accepts."""
    files = []
    for entry, node in zip(entries, mask([entry.node for entry in entries]), strict=True):
        text = _text_of(data, entry, int(min(most_bytes, MAX_FILE_BYTES)))
        if text is None or (not with_traces and _has_trace(entry.path, text)):
            continue
        if (lines := mask.file(entry.path, text)) is None:
            continue
        most_bytes -= len(text)
        numbers = None
        if line_map := data.line_maps.get(entry.path):
            numbers = [*map(line_map.original, range(1, len(lines) + 1))]
        file = PageFile(name=names[entry.path], node=node, lines=lines, numbers=numbers)
        files.append(_with_kept_lines(file, entry.path, text, keeps) if keeps else file)
    return files


def _with_kept_lines(file: PageFile, path: str, unmasked: bytes, keeps: LineTest) -> PageFile:
    numbers = file.numbers or range(1, len(file.lines) + 1)
    texts = unmasked.decode("utf-8", "replace").split("\n")
    kept = [keeps(Evidence(path, number, text)) for number, text in zip(numbers, texts, strict=False)]
    if all(kept):
        return file
    return file._replace(lines=[*compress(file.lines, kept)], numbers=[*compress(numbers, kept)])


def undated_logs(
    data: ClusterData, reader: LogReader, mask: Mask, names: Mapping[str, str], keeps: LineTest | None = None
) -> list[PageFile]:
    """Return the logs of services that have no times, and so no place among the merged lines.  Vendors' traces stay out."""
    wanted: set[Evidence] = set()
    for part in reader.undated_parts():
        if part.file.endswith(SERVICE_LOGS_FILE) and not is_vendor_trace(part.origin):
            file = reader.logs[part.file].open().file
            numbered = [Evidence(part.file, number, file.line(number)) for number in part.numbers]
            heading, *lines = in_original_lines(numbered, data.line_maps)
            if kept := [line for line in lines if keeps is None or keeps(line)]:
                wanted.update((heading, *kept))
    places, paths = {line[:2] for line in wanted}, {line.file for line in wanted}
    entries = [entry for entry in data.inputs if entry.path in paths]
    return masked_files(
        data, entries, mask, names, most_bytes=inf, with_traces=True, keeps=lambda line: line[:2] in places
    )


def _has_trace(path: str, text: bytes) -> bool:
    """Say whether a file is a vendor's trace, or has one as a section."""
    return any(map(is_vendor_trace, (path, *_PATH_IN_HEADING.findall(text.decode("utf-8", "replace")))))


def _text_of(data: ClusterData, entry: InputFile, most_bytes: int) -> bytes | None:
    path = data.quotes.path_of(entry.path)
    if path is None or entry.bytes > most_bytes:
        return None
    with suppress(OSError, *DECOMPRESSION_ERRORS), open_decompressed(path) as file:
        text = file.read(most_bytes + 1)
        if len(text) <= most_bytes:
            return text.replace(b"\r\n", b"\n")
    return None


def packed_files(files: Sequence[PageFile]) -> Packed:
    """Return the files as data of the page."""
    lines = {file.name: set(file.numbers or range(1, len(file.lines) + 1)) for file in files}
    return Packed((data_block("files-data", [file._asdict() for file in files]),), lines)
