"""Writes results safely: atomically, readable only by their owner, and never through a symbolic link."""

import errno
import os
import shutil
import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory, gettempdir, mkdtemp, mkstemp
from typing import BinaryIO
lazy import ctypes

from ha_report.errors import DestinationExists, UserError
from ha_report.files.interrupts import uninterrupted

REPORT_FILES = ("index.html", "report.json", "report.md", "postmortem.md", "events.csv")
_PAGE_START = b"<!doctype html>"
# Constants of Linux's renameat2(2), and the errors of kernels and file systems that do not support it.
AT_FDCWD, RENAME_EXCHANGE = -100, 2
EXCHANGE_UNSUPPORTED_ERRORS = (errno.EINVAL, errno.ENOSYS, errno.EOPNOTSUPP)


class DestinationIsALink(DestinationExists):
    """DEST is a symbolic link, whose target another user may control.  Exit status 2, as for a usage error."""

    exit_code = 2

    def __init__(self, dest: Path) -> None:
        super().__init__(f"{dest} is a symbolic link, and nothing is written through one: choose another name.")


class NoTemporaryDirectory(UserError):
    """No temporary directory can be created."""

    def __init__(self, error: OSError) -> None:
        super().__init__(
            f"No directory for temporary files could be made: {error.strerror or error}.\n"
            "Set TMPDIR to a directory that has room and may be written to."
        )


def refuse_links(*paths: Path | None) -> None:
    """Raise DestinationIsALink if one of the paths is a symbolic link."""
    for path in paths:
        if path is not None and path.is_symlink():
            raise DestinationIsALink(path)


def refuse_sources(outputs: Iterable[Path], sources: Sequence[str | Path]) -> None:
    """Raise DestinationExists if writing one of `outputs` would replace one of `sources`, or a file in such a directory.

    A directory may hold an earlier page or report on it, which is no input.
    """
    for output in filter(os.path.exists, outputs):
        for source in (Path("/dev/stdin" if source == "-" else source) for source in sources):
            is_source = os.path.exists(source) and output.samefile(source)  # noqa: PTH110 - pathlib raises if access is denied
            is_inside = output.resolve().is_relative_to(os.path.realpath(source))
            if is_source or (is_inside and not _is_earlier_output(output)):
                raise DestinationExists(f"{output} exists and is among the sources.\nChoose another place with -o.")


def _is_earlier_output(path: Path) -> bool:
    if path.name in REPORT_FILES or not path.is_file():
        return True
    with path.open("rb") as file:
        return file.read(len(_PAGE_START)).lower() == _PAGE_START


@contextmanager
def temporary_folder(prefix: str = "ha-report-", parent: str | None = None) -> Iterator[Path]:
    """Yield a private temporary directory; raises NoTemporaryDirectory if none can be created.

    Errors during its removal are ignored, so that the result is not lost.
    """
    try:
        directory = TemporaryDirectory(prefix=prefix, dir=parent, ignore_cleanup_errors=True)
    except OSError as error:
        raise NoTemporaryDirectory(error) from error
    try:
        yield Path(directory.name)
    finally:
        with uninterrupted():
            directory.cleanup()


def remove_folder(folder: Path) -> None:
    """Remove a private directory if it exists; Ctrl-C waits until it is gone."""
    with uninterrupted():
        shutil.rmtree(folder, ignore_errors=True)


def create_private_file(path: Path) -> BinaryIO:
    """Open a new file that only its owner may read."""
    return open(path, "xb", opener=partial(os.open, mode=0o600))  # "x" is O_EXCL, which follows no link


def write_private(path: Path, text: str | Iterable[str]) -> None:
    """Write a text, or a sequence of chunks, to a new file that only its owner may read."""
    with create_private_file(path) as file:
        file.writelines(map(str.encode, [text] if isinstance(text, str) else text))


@contextmanager
def atomic_file(path: Path) -> Iterator[BinaryIO]:
    """Yield a private temporary file that replaces `path` on success; on an error, `path` is unchanged."""
    descriptor, name = mkstemp(prefix=".ha-report-", dir=path.parent)
    try:
        with os.fdopen(descriptor, "wb") as file:
            yield file
        Path(name).replace(path)
    except BaseException:
        with suppress(OSError):  # report the original error instead
            Path(name).unlink()
        raise


def write_atomically(path: Path, text: str) -> None:
    """Write a text atomically; raises OSError."""
    with atomic_file(path) as file:
        file.write(text.encode())


def write_page(page: Path, text: str) -> None:
    """Write the output file named by -o, creating its parent directories; raises UserError."""
    try:
        page.parent.mkdir(parents=True, exist_ok=True)
        write_atomically(page, text)
    except OSError as error:
        raise UserError(f"{page} could not be written: {error.strerror}.\nChoose another name with -o.") from error


def exchange(new: Path, old: Path) -> None:
    """Swap two files or directories on one file system, atomically if the system supports it.

    On OSError both are unchanged, unless the rollback of a non-atomic swap fails too; then `old` is left in a hidden
    sibling directory.
    """
    if sys.platform != "linux" or not _try_atomic_exchange(new, old):
        exchange_in_steps(new, old)


def _try_atomic_exchange(new: Path, old: Path) -> bool:
    library = ctypes.CDLL(None, use_errno=True)
    if not hasattr(library, "renameat2"):
        return False
    if library.renameat2(AT_FDCWD, os.fsencode(new), AT_FDCWD, os.fsencode(old), RENAME_EXCHANGE) == 0:
        return True
    number = ctypes.get_errno()
    if number in EXCHANGE_UNSUPPORTED_ERRORS:
        return False
    raise OSError(number, os.strerror(number), str(old))


def exchange_in_steps(new: Path, old: Path) -> None:
    """Swap two paths with three renames; for a moment, `old` does not exist."""
    folder = Path(mkdtemp(prefix=f".{old.name[:80]}-old-", dir=old.parent))
    try:
        old.rename(folder / "old")
        try:
            new.rename(old)
        except BaseException:
            (folder / "old").rename(old)
            raise
        (folder / "old").rename(new)
    finally:
        with suppress(OSError):  # keep the directory if it is not empty
            folder.rmdir()


def free_temporary_bytes() -> int:
    """Return the free space in the temporary directory."""
    try:
        return shutil.disk_usage(gettempdir()).free
    except OSError, AttributeError:  # not every platform can tell
        return 0
