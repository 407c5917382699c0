"""The page's list of files: first each node's logs with their period, then all files, the most telling first."""

from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import HARMLESS_SKIPS, NOT_NEEDED, InputFile, NoteKind
from ha_report.common.numerals import natural_sort_key
from reports.content.report_data import Report


class NodeLogs(NamedTuple):
    """The dated logs of one node, or those that belong to no single node."""

    node: str | None
    logs: list[InputFile]  # the one with most events first

    @property
    def period_us(self) -> tuple[int, int] | None:
        """From the first line of any of them to the last."""
        times = [time for log in self.logs for time in (log.first_time_us, log.last_time_us) if time]
        return (min(times), max(times)) if times else None


class FileRow(NamedTuple):
    """A file in the table."""

    file: InputFile
    node: str | None  # not the name of an archive or a folder that is no node
    is_lost: bool  # it was skipped, and may have mattered


class FileList(NamedTuple):
    """What the view shows."""

    by_node: list[NodeLogs]
    rows: list[FileRow]
    warnings: list[str]  # the notes on the input, except those that only say what made it
    origins: list[str]


def file_list(report: Report) -> FileList:
    """Return the files of a report: what could not be read, the logs, the others, and what needed no reading."""
    rows = [
        FileRow(file, file.node if file.node in report.node_names else None, _is_lost(file)) for file in report.inputs
    ]
    rows.sort(key=lambda row: (not row.is_lost, bool(row.file.skipped), not _is_dated_log(row.file)))
    dated = grouped((row for row in rows if _is_dated_log(row.file)), lambda row: row.node)
    nodes = [*sorted(report.node_names, key=natural_sort_key), *([None] if None in dated else [])] if dated else []
    by_node = [
        NodeLogs(node, sorted((row.file for row in dated.get(node, ())), key=lambda log: -log.events)) for node in nodes
    ]
    origins = [note for note in report.notes if report.note_kinds.get(note) is NoteKind.ORIGIN]
    return FileList(by_node, rows, [note for note in report.notes if note not in origins], origins)


def _is_dated_log(file: InputFile) -> bool:
    return file.is_log and file.first_time_us is not None


def _is_lost(file: InputFile) -> bool:
    return file.skipped is not None and not (
        file.skipped.startswith(HARMLESS_SKIPS) or file.skipped.endswith(NOT_NEEDED)
    )
