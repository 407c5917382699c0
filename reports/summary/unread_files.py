"""Summarises the files that could not be read, for the outputs that do not list every file."""

from collections import defaultdict
from collections.abc import Iterable

from ha_report.cluster.model.core import HARMLESS_SKIPS, NOT_NEEDED, InputFile, NoteKind
from ha_report.common.translation import Phrase
from reports.content.report_data import Report
from reports.text.formatting import list_text

_MAX_FILES = 3  # that are named for each reason


def unread_file_notes(report: Report, folder: str = "") -> list[str]:
    """Return the skipped files, without `folder`, in a line for each reason; then the notes on the input."""
    return [*_skipped_lines(report.inputs, folder), *_input_notes(report)]


def notes_on_answer(report: Report, *, is_live: bool) -> list[str]:
    """Return the notes that bear on the answer.  Unopened files matter only in a bundle, and while a cause is open."""
    needed = (entry for entry in report.inputs if not (entry.skipped or "").endswith(NOT_NEEDED))
    notes = [
        note
        for note in _input_notes(report)
        if report.note_kinds.get(note) not in (NoteKind.EDITED, NoteKind.SEARCH_LIMIT)
    ]
    causes = [block.headline.finding for block in report.answer.blocks]
    if is_live or report.answer.headline.is_healthy or all(finding and finding.basis.names_cause for finding in causes):
        notes = [note for note in notes if report.note_kinds.get(note) is not NoteKind.UNOPENED]
    return [*_skipped_lines(needed, ""), *notes]


def _input_notes(report: Report) -> list[str]:
    return [note for note in report.notes if report.note_kinds.get(note) is not NoteKind.ORIGIN]


def _skipped_lines(files: Iterable[InputFile], folder: str) -> list[str]:
    by_reason: dict[str, list[str]] = defaultdict(list)
    for entry in files:
        if entry.skipped and not entry.skipped.startswith(HARMLESS_SKIPS):
            by_reason[entry.skipped].append(entry.path.removeprefix(folder))
    return [
        Phrase("{path}: skipped, {why}", path=list_text(paths, _MAX_FILES), why=why) for why, paths in by_reason.items()
    ]
