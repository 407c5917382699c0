"""Keeps a postmortem that somebody has edited when a command writes the report anew."""

import shutil
from pathlib import Path

from ha_report.commands.incomplete_input import print_problems
from ha_report.files.postmortem_draft import POSTMORTEM, copy_beside, is_edited


def save_beside(dest: Path) -> None:
    """Copy an edited postmortem out of the directory `dest`, whose report is about to be replaced."""
    if is_edited(dest / POSTMORTEM):
        print_problems([copy_beside(dest / POSTMORTEM, dest)])


def carry_over(dest: Path, folder: Path) -> None:
    """Carry an edited postmortem of the bundle `dest` over to `folder`, which is the same bundle after a retry."""
    old, new = dest / POSTMORTEM, folder / POSTMORTEM
    if not is_edited(old):
        return
    new_draft = f"; the new draft is in {dest / 'index.html'}" if new.exists() else ""
    new.unlink(missing_ok=True)
    shutil.copy2(old, new, follow_symlinks=False)
    print_problems([f"{old} may have been edited, so it was kept{new_draft}."])
