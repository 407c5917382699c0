"""Writes a report's folder so that it receives either all files or none.

The files are made in a private folder next to their destination and renamed at the end, so that neither an error nor
Ctrl-C leaves half a report.  Logs may hold secrets: only the user may read what is written.
"""

import re
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from ha_report.errors import DestinationExists, UserError
from ha_report.files.destination import REPORT_FILES, refuse_links, remove_folder
from reports.exports.report_json import SCHEMA


def check_destination(dest: Path, *, force: bool) -> None:
    """Raise DestinationExists unless a report may be written to `dest`."""
    refuse_links(dest)
    if dest.exists() and not dest.is_dir():
        raise DestinationExists(f"{dest} is a file.\nA report is a directory: choose another name with -o.")
    names = names_in(dest)
    if names and not is_report(dest):
        raise DestinationExists(
            f"{dest} holds other things than a report ({names[0]}), so nothing in it is replaced, not even by "
            "-Z/--force.\nChoose another directory with -o."
        )
    if names and not force:
        raise DestinationExists(
            f"{dest} holds a report already.\nChoose another directory with -o, or replace that report with -Z/--force."
        )


def names_in(folder: Path) -> list[str]:
    """Return the names in a folder; none if the folder does not exist."""
    try:
        return sorted(entry.name for entry in folder.iterdir())
    except FileNotFoundError:
        return []
    except OSError as error:
        raise write_error(folder, error) from error


def is_report(folder: Path) -> bool:
    """Return whether ha-report made the folder: report.json has our schema, and no file of the report is a link or folder."""
    if any((folder / name).is_symlink() or (folder / name).is_dir() for name in REPORT_FILES):
        return False
    marker = folder / "report.json"
    if not marker.is_file():
        return False
    beginning = rb'\s*\{\s*"schema"\s*:\s*"' + SCHEMA.encode() + rb'"'
    with marker.open("rb") as file:
        return re.match(beginning, file.read(200)) is not None


def fill_folder(dest: Path, write_files: Callable[[Path], None]) -> None:
    """Run `write_files` in a staging folder and move its files to `dest`; on an error `dest` is unchanged."""
    new_parents = missing_parents(dest)
    try:
        _stage_and_move(dest, write_files)
    except BaseException as error:
        remove_empty_folders(new_parents)
        if isinstance(error, OSError):
            raise write_error(dest, error) from error
        raise


def _stage_and_move(dest: Path, write_files: Callable[[Path], None]) -> None:
    dest.parent.mkdir(parents=True, exist_ok=True)
    # An existing folder is kept: it may be the working directory of a shell, and its parent may belong to another user.
    # If a link took its place since check_destination, the rename fails.
    exists = dest.is_dir() and not dest.is_symlink()
    staging = Path(tempfile.mkdtemp(prefix=".ha-report-", dir=dest if exists else dest.parent))
    try:
        write_files(staging)
        if exists:
            replace_files(staging, dest)
        else:
            staging.rename(dest)
    finally:
        remove_folder(staging)


def replace_files(staging: Path, dest: Path) -> None:
    """Move the new files over the old ones in `dest`; on any failure restore the old ones.

    Each file is replaced atomically, so it is complete even if restoring fails.
    """
    backup = staging / "old"
    backup.mkdir()
    for name in REPORT_FILES:
        if (dest / name).exists():
            _back_up(dest / name, backup / name)
    moved: list[str] = []
    try:
        for name in REPORT_FILES:
            (staging / name).rename(dest / name)
            moved.append(name)
    except BaseException:
        for name in moved:
            if (backup / name).exists():
                (backup / name).rename(dest / name)
            else:
                (dest / name).unlink()
        raise


def _back_up(path: Path, backup: Path) -> None:
    """Keep the content of a file under a second name."""
    try:
        backup.hardlink_to(path)
    except OSError:  # not every file system has hard links
        shutil.copy2(path, backup)


def missing_parents(dest: Path) -> list[Path]:
    """Return the folders above `dest` that do not exist yet, the innermost first."""
    return [parent for parent in dest.absolute().parents if not parent.exists()]


def remove_empty_folders(folders: list[Path]) -> None:
    """Remove the folders that were created for a report that was not written."""
    for folder in folders:
        try:
            folder.rmdir()
        except OSError:
            return  # it was not created yet, or another program put a file into it


def write_error(dest: Path, error: OSError) -> UserError:
    """Return the user-facing error for an OSError."""
    reason = error.strerror or str(error)
    place = ""
    if error.filename and Path(str(error.filename)) != dest:
        place = f" ({error.filename})"
    return UserError(f"{dest} could not be written: {reason}{place}.\nChoose another directory with -o.")
