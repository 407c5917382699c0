"""Keeps the texts that somebody has edited when a command writes a report or a bundle anew."""

import shutil
from pathlib import Path

from ha_report.commands.incomplete_input import print_problems
from ha_report.files.bundle_format import DESCRIPTION
from ha_report.files.edited_texts import POSTMORTEM, copy_beside, edited_texts_in
lazy from collectors.description import is_filled_in


def save_beside(dest: Path) -> None:
    """Copy the edited texts out of the directory `dest`, whose report is about to be replaced."""
    for text in edited_texts_in(dest):
        print_problems([copy_beside(text, dest)])


def save_description(dest: Path) -> None:
    """Copy the description out of the bundle `dest`, which is about to be replaced, if it has been filled in."""
    form = dest / DESCRIPTION
    if form.is_file() and is_filled_in(form.read_text("utf-8", "replace")):
        print_problems([copy_beside(form, dest)])


def carry_over(dest: Path, folder: Path) -> None:
    """Carry an edited postmortem of the bundle `dest` over to `folder`, which is the same bundle after a retry.

    An edited report.md is saved beside it instead, as the new one tells of more files.
    """
    for old in edited_texts_in(dest):
        if old.name != POSTMORTEM:
            print_problems([copy_beside(old, dest)])
            continue
        new = folder / POSTMORTEM
        new_draft = f"; the new draft is in {dest / 'index.html'}" if new.exists() else ""
        new.unlink(missing_ok=True)
        shutil.copy2(old, new, follow_symlinks=False)
        print_problems([f"{old} may have been edited, so it was kept{new_draft}."])
