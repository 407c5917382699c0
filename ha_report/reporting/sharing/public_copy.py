"""Masks the suspects in the anonymised copy, except those without which the files would tell another story.

The copy is diagnosed with and without the masks to find these.  After _MAX_TRIALS the rest is masked, and the user is
warned if the diagnosis still differs.
"""

from collections.abc import Callable, Sequence
from datetime import tzinfo
from pathlib import Path
from typing import NamedTuple

from collectors.redaction.check.finished_files import blocks_of, regular_files
from collectors.redaction.clean_bundle import BundleCleaner
from collectors.redaction.suspects.suspect_masks import search_for, write_masked_copy
from ha_report.cluster.cluster_data import ClusterData
from ha_report.errors import UserError
from ha_report.files.destination import remove_folder
from ha_report.masking.text_fields import encoded
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.sharing.manifest_updates import note_changes
from ha_report.reporting.sharing.story_outline import StoryOutline, outline_of
from ha_report.reporting.sharing.suspect_search import suspects_in

_MAX_TRIALS = 24  # each is a diagnosis


class SuspectOutcome(NamedTuple):
    """What became of the words that may be secrets."""

    masked_count: int
    staying: list[str]  # as WORD (FILE:LINE)
    keeps_story: bool  # false if a word that the diagnosis needs is masked all the same


def mask_suspects(copy: Path, data: ClusterData, cleaner: BundleCleaner, zone: tzinfo | None) -> SuspectOutcome:
    """Mask the suspects in a copy that `cleaner` has made; `data` is that of the original."""
    suspects = suspects_in(copy, data, cleaner)
    words = sorted(suspects.to_mask)
    needed: list[str] = []
    keeps_story = True
    if words:
        needed, keeps_story = _mask_all_but_needed(copy, words, cleaner, zone)
    staying = _places_of({*suspects.to_list, *needed}, copy)
    return SuspectOutcome(len(words) - len(needed), staying, keeps_story)


def _mask_all_but_needed(
    copy: Path, words: list[str], cleaner: BundleCleaner, zone: tzinfo | None
) -> tuple[list[str], bool]:
    """Return the words that stay, and whether the copy tells the same story in the end."""
    note_changes(copy)
    story = _story_of(copy, zone)
    unmasked = copy.rename(cleaner.scratch / "unmasked")

    def keeps_story(masked: Sequence[str]) -> bool:
        if copy.exists():
            remove_folder(copy)
        write_masked_copy(unmasked, copy, masked, cleaner.redactor.settings)
        note_changes(copy)
        return _story_of(copy, zone) == story

    if keeps_story(words):
        return [], True
    needed = needed_words(words, keeps_story)
    return needed, keeps_story([word for word in words if word not in needed])


def needed_words(words: list[str], keeps_story: Callable[[Sequence[str]], bool]) -> list[str]:
    """Find the words whose masks change the story, by halving.  Those for which no trial is left are not needed."""
    needed: list[str] = []
    harmful, trials = [words], 0
    while harmful:
        group = harmful.pop()
        if len(group) == 1:
            needed += group
        elif trials < _MAX_TRIALS:
            halves = group[: len(group) // 2], group[len(group) // 2 :]
            harmful += [half for half in halves if not keeps_story(half)]
            trials += len(halves)
    return needed


def _story_of(folder: Path, zone: tzinfo | None) -> StoryOutline | None:
    try:
        with read_cluster_data([str(folder)], zone, lambda _: None) as (data, _):
            return outline_of(data)
    except UserError:  # nothing can be read any more
        return None


def _places_of(words: set[str], copy: Path) -> list[str]:
    """Return the words that the files still have, each with its first place."""
    search = search_for(words)
    places: dict[bytes, str] = {}
    files_to_read = regular_files(copy) if words else {}
    for name, path in files_to_read.items():
        line = 1
        for block in blocks_of(path):
            counted_to = 0
            for begin, end in search.spans_in(block):
                line += block.count(b"\n", counted_to, begin)
                counted_to = begin
                places.setdefault(block[begin:end], f"{name}:{line}")
            line += block.count(b"\n", counted_to)
    for name in regular_files(copy):
        for begin, end in search.spans_in(encoded(name)):
            places.setdefault(encoded(name)[begin:end], name)
    return [f"{word.decode('utf-8', 'replace')} ({place})" for word, place in sorted(places.items())]
