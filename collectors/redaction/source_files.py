"""Lists and reads the files that are to be redacted, and says why one cannot be read."""

import os
from collections.abc import Callable, Iterator
from itertools import filterfalse
from pathlib import Path
from stat import S_ISLNK, S_ISREG

from collectors.redaction.mask_file import BLOCK
from ha_report.files.reservation import is_lock_file

HEAD_BYTES = 16  # bytes needed to detect compression and archives
UNREADABLE = "it could not be read"


class Unreadable(Exception):  # the file is skipped and reported
    """A file could not be read completely; the message gives the reason."""


def unreadable_reason(error: OSError) -> str:
    """Return why a file or a directory is left out."""
    return f"{UNREADABLE}: {error.strerror or error}"


def raw_blocks(path: Path) -> Iterator[bytes]:
    """Yield the bytes of a file; raises Unreadable, so that errors of reading differ from errors of writing."""
    try:
        with path.open("rb") as file:
            yield from iter(lambda: file.read(BLOCK), b"")
    except OSError as error:
        raise Unreadable(unreadable_reason(error)) from error


def files_of(
    source: Path, on_error: Callable[[str, str], object] = lambda _name, _why: None
) -> Iterator[tuple[Path, str]]:
    """Yield the files and links under `source` with their relative names, in order; pipes and devices are skipped.

    If `source` is a file, it is the only one.  `on_error` is called with each directory that cannot be listed, or file
    that cannot be reached, and the reason.
    """
    if source.is_file():
        yield source, source.name
        return

    def report_folder(error: OSError) -> None:
        on_error(f"{os.path.relpath(error.filename, source)}/", unreadable_reason(error))

    for directory, folders, names in os.walk(source, onerror=report_folder):
        folders.sort()
        links = [name for name in folders if Path(directory, name).is_symlink()]
        for name in sorted([*filterfalse(is_lock_file, names), *links]):
            path = Path(directory, name)
            try:
                mode = path.lstat().st_mode
            except OSError as error:
                on_error(str(path.relative_to(source)), unreadable_reason(error))
                continue
            if S_ISLNK(mode) or S_ISREG(mode):
                yield path, str(path.relative_to(source))


def head_of(path: Path) -> bytes:
    """Return the first bytes of the file `path`."""
    with path.open("rb") as file:
        return file.read(HEAD_BYTES)
