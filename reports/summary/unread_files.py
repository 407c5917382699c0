"""Summarises the files that could not be read, for the outputs that do not list every file."""

from collections import defaultdict

from ha_report.translation import Phrase
from reports.content.report_data import Report
from reports.text.formatting import list_text

# How the reasons begin for which a file is skipped without any loss.
_NO_LOSS = (
    "an archive: its files follow",
    "the same file as",
    "outside the time",
    "written by ha-report",
    "empty",
    "nothing in it",
)
_OF_ORIGIN = ": gathered by "  # in the note that only names the collector of a bundle
_MOST_FILES = 3  # that are named for each reason


def unread(report: Report, folder: str = "") -> list[str]:
    """Return the skipped files, without `folder`, in a line for each reason; then the notes on the input."""
    by_reason: dict[str, list[str]] = defaultdict(list)
    for entry in report.inputs:
        if entry.skipped and not entry.skipped.startswith(_NO_LOSS):
            by_reason[entry.skipped].append(entry.path.removeprefix(folder))
    skipped = (
        Phrase("{path}: skipped, {why}", path=list_text(paths, _MOST_FILES), why=why)
        for why, paths in by_reason.items()
    )
    return [*skipped, *(note for note in report.notes if _OF_ORIGIN not in note)]
