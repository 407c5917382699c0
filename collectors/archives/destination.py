"""Puts a bundle at its destination: it is made in a private directory next to it, and renamed once complete.

Nothing half-written stays behind, and -Z replaces only what ha-report made.
"""

import os
import shutil
import tarfile
import tempfile
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ha_report.errors import DestinationExists, UserError
from ha_report.files import bundle_format
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from ha_report.files.destination import REPORT_FILES, exchange, refuse_links, remove_folder


def archive_of(dest: Path, ending: str) -> Path:
    """Return the path of the archive of `dest`."""
    return dest.with_name(f"{dest.name}.tar.{ending}")


def check_name(dest: Path) -> None:
    """Raise DestinationExists unless a new directory can have the name of `dest`."""
    if dest.name in ("", ".", "..") or not dest.name.isprintable():
        raise DestinationExists(
            f"{str(dest)!r} cannot be the name of a bundle, which needs a new directory.\nGive a name, such as {dest / 'incident'}."
        )


def check(dest: Path, archive: Path | None, *, force: bool) -> None:
    """Raise DestinationExists unless a bundle may be written to `dest`, and its archive to `archive`."""
    refuse_links(dest, archive)
    if dest.exists() and not dest.is_dir():
        raise DestinationExists(f"{dest} exists and is not a directory.\nChoose another name for the bundle.")
    if foreign_name := foreign_file(dest):
        raise DestinationExists(
            f"{dest} contains files that ha-report did not create ({foreign_name}), so it is not replaced, not even by -Z/--force.\n"
            "Choose another name for the bundle."
        )
    if force and (folder_name := _changed_folder(dest)):
        raise DestinationExists(
            f"{dest} may contain files that ha-report did not create ({folder_name} has changed), so it is not replaced.\n"
            "Choose another name for the bundle."
        )
    if not force and (dest.exists() and any(dest.iterdir())):
        raise DestinationExists(
            f"{dest} already contains a bundle.\nChoose another name, or replace it with -Z/--force."
        )
    if archive and archive.exists() and not (force and is_bundle_archive(archive, dest.name)):
        advice = "Remove it, choose another name for the bundle"
        if is_bundle_archive(archive, dest.name):
            advice += ", or replace it with -Z/--force"
        raise DestinationExists(f"{archive} already exists.\n{advice}.")


def foreign_file(dest: Path) -> str | None:
    """Return the name of a file in `dest` that does not belong to a bundle, None if there is none."""
    names = {entry.name for entry in dest.iterdir()} if dest.is_dir() else set()
    if not bundle_format.is_bundle(dest):
        return min(names, default=None)
    own = {bundle_format.MANIFEST, bundle_format.DESCRIPTION, bundle_format.DIFFERENCES, *REPORT_FILES}
    for node in bundle_format.load(dest).nodes:
        own |= {node.name, *(f"{node.name}/{item.name}" for item in node.items)}
        folders = tuple(f"{node.name}/{item.name}" for item in node.items if item.is_folder)
        paths = (path.relative_to(dest).as_posix() for path in _files_below(dest / node.name))
        names.update(path for path in paths if not path.startswith(folders))
    return min(names - own, default=None)


def _changed_folder(dest: Path) -> str | None:
    """Return a folder of a node in `dest` that differs from the manifest, which has only one hash for all files there."""
    for node in bundle_format.load(dest).nodes if bundle_format.is_bundle(dest) else ():
        for item in node.items:
            files = _files_below(dest / node.name / item.name) if item.is_folder else []
            if files and bundle_format.sha256_of(files) != item.sha256:
                return f"{node.name}/{item.name}"
    return None


def _files_below(folder: Path) -> list[Path]:
    return sorted((path for path in folder.rglob("*") if path.is_file()), key=str)


def is_bundle_archive(archive: Path, name: str) -> bool:
    """Return whether `archive` is that of a bundle called `name`, by its first member."""
    with suppress(*DECOMPRESSION_ERRORS, tarfile.TarError):
        with open_decompressed(archive, whole=False) as plain, tarfile.open(fileobj=plain, mode="r|") as tar:
            first = tar.next()
        return first is not None and first.name == f"{name}/{bundle_format.MANIFEST}"
    return False


@contextmanager
def staging(dest: Path) -> Iterator[Path]:
    """Yield a private directory next to `dest`, and remove it at the end if it still exists."""
    try:
        dest.parent.mkdir(parents=True, exist_ok=True)
        folder = Path(tempfile.mkdtemp(prefix=f".{dest.name[:80]}-", dir=dest.parent))
    except OSError as error:
        raise write_error(dest, error) from error
    try:
        yield folder
    except OSError as error:
        raise write_error(dest, error) from error
    finally:
        remove_folder(folder)


def move_into_place(folder: Path, dest: Path) -> None:
    """Rename `folder` to `dest`.  An existing `dest` takes the place of `folder`, and is removed with the staging directory."""
    try:
        if dest.is_dir():
            exchange(folder, dest)
        else:
            folder.rename(dest)
    except OSError as error:
        raise write_error(dest, error) from error


def copy_bundle(source: Path, folder: Path, leave: Collection[str]) -> None:
    """Copy the files of `source` to `folder`, except those named in `leave`."""
    for directory, _, files in os.walk(source):
        relative_path = Path(directory).relative_to(source)
        (folder / relative_path).mkdir(mode=0o700, exist_ok=True)
        for name in files:
            if str(relative_path / name) not in leave:
                shutil.copy2(Path(directory, name), folder / relative_path / name)


def write_error(dest: Path, error: OSError) -> UserError:
    """Return the error for the user when `dest` cannot be written."""
    return UserError(f"{dest} could not be written: {error.strerror or error}.\nChoose another place for the bundle.")
