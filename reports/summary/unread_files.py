"""Summarises the files that could not be read, for the outputs that do not list every file."""

from collections import defaultdict

from ha_report.cluster.model.core import COLLECTED_BY, HARMLESS_SKIPS
from ha_report.common.translation import Phrase
from reports.content.report_data import Report
from reports.text.formatting import list_text

_MAX_FILES = 3  # that are named for each reason


def unread_file_notes(report: Report, folder: str = "") -> list[str]:
    """Return the skipped files, without `folder`, in a line for each reason; then the notes on the input."""
    by_reason: dict[str, list[str]] = defaultdict(list)
    for entry in report.inputs:
        if entry.skipped and not entry.skipped.startswith(HARMLESS_SKIPS):
            by_reason[entry.skipped].append(entry.path.removeprefix(folder))
    skipped = (
        Phrase("{path}: skipped, {why}", path=list_text(paths, _MAX_FILES), why=why) for why, paths in by_reason.items()
    )
    return [*skipped, *(note for note in report.notes if COLLECTED_BY not in note)]
