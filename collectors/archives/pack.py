"""Packs bundles and directories.  An archive gets its name once it is complete.

The files of the nodes are packed while the report is made, which is added at the end.
"""

import bz2
import gzip
import lzma
import tarfile
from collections.abc import Callable, Iterable, Iterator
from compression import zstd
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from functools import partial
from io import BytesIO
from pathlib import Path
from queue import SimpleQueue
from threading import Event
from typing import Any, BinaryIO, cast

from collectors.archives.destination import write_error
from ha_report.errors import UserError
from ha_report.files import bundle_format
from ha_report.files.destination import REPORT_FILES, atomic_file, create_private_file

# In a busy log, the preset's own depth of search saves a tenth, and takes three times as long.
_XZ_FILTERS = ({"id": lzma.FILTER_LZMA2, "preset": 2, "depth": 2},)
_COMPRESSION_BY_SUFFIX = {".gz": "gzip", ".bz2": "bzip2", ".xz": "xz", ".zst": "zstd"}
_WRITERS: dict[str | None, Callable[[BinaryIO], Any]] = {
    "gzip": lambda file: gzip.GzipFile("", "wb", 6, file, mtime=0),  # reproducible output
    "bzip2": partial(bz2.BZ2File, mode="wb"),
    "xz": partial(lzma.LZMAFile, mode="wb", filters=_XZ_FILTERS),
    "zstd": partial(zstd.ZstdFile, mode="wb"),
    None: nullcontext,
}


def compressing(file: BinaryIO, compression: str | None) -> AbstractContextManager[BinaryIO]:
    """Return a writer that compresses into `file`, unless `compression` is None; `file` stays open."""
    return cast("AbstractContextManager[BinaryIO]", _WRITERS[compression](file))


def compressed(data: bytes, compression: str | None) -> bytes:
    """Return what `compressing` would write."""
    file = BytesIO()
    with compressing(file, compression) as writer:
        writer.write(data)
    return file.getvalue()


def pack(bundle: Path, archive: Path) -> None:
    """Write the archive of the folder `bundle`, the manifest first; an incomplete one is removed."""
    try:
        with _open_tar(atomic_file(archive), _COMPRESSION_BY_SUFFIX.get(archive.suffix)) as tar:
            _add_paths(tar, bundle.iterdir(), f"{bundle.name}/")
    except OSError as error:
        raise write_error(archive, error) from error


def pack_new(bundle: Path, archive: Path) -> None:
    """Like `pack`, but replace no file, and name the directory after the archive; raises OSError.

    It uses gzip unless the name asks for another compression, or for none.
    """
    compression = None if archive.suffix == ".tar" else _COMPRESSION_BY_SUFFIX.get(archive.suffix, "gzip")
    name = archive.stem.removesuffix(".tar").strip(".") or "bundle"
    file = create_private_file(archive)
    try:
        with _open_tar(file, compression) as tar:
            _add_paths(tar, bundle.iterdir(), f"{name}/")
    except BaseException:
        archive.unlink()
        raise


def pack_folder(folder: Path, archive: Path, compression: str | None) -> None:
    """Write a new archive of the files in `folder`."""
    with _open_tar(create_private_file(archive), compression) as tar:
        _add_paths(tar, folder.iterdir(), "")


class BackgroundPacker:
    """Packs a bundle in the background.  Call `finish` or `drop`, or it waits forever."""

    def __init__(self, folder: Path, dest: Path, archive: Path) -> None:
        """Begin to pack what is in `folder`, which will be the bundle `dest`."""
        self._dest, self._archive = dest, archive
        self._folder_was_read, self._dropped = Event(), Event()
        self._should_finish: SimpleQueue[bool] = SimpleQueue()
        self._pool = ThreadPoolExecutor(1)
        self._future = self._pool.submit(self._pack, folder)

    def wait(self) -> None:
        """Wait until the directory has been read, so that it may be moved."""
        self._folder_was_read.wait()

    def finish(self) -> None:
        """Add the report, which is in the bundle now, and give the archive its name."""
        self._should_finish.put(True)
        try:
            self._future.result()
        except OSError as error:
            previous_bundle_note = ""
            if self._archive.exists():
                previous_bundle_note = f"; {self._archive} still holds the previous bundle"
            raise UserError(
                f"{self._archive} could not be written: {error.strerror or error}.\n"
                f"{self._dest} is complete{previous_bundle_note}. Free some space, and archive that directory yourself."
            ) from error

    def drop(self) -> None:
        """Stop packing, and remove the incomplete archive."""
        self._dropped.set()
        self._should_finish.put(False)
        self._pool.shutdown()

    def _pack(self, folder: Path) -> None:
        prefix = f"{self._dest.name}/"
        try:
            with (
                suppress(_Dropped),
                _open_tar(atomic_file(self._archive), _COMPRESSION_BY_SUFFIX[self._archive.suffix]) as tar,
            ):
                _add_paths(
                    tar, [path for path in folder.iterdir() if path.name not in REPORT_FILES], prefix, self._dropped
                )
                self._folder_was_read.set()
                if not self._should_finish.get():
                    raise _Dropped
                _add_paths(
                    tar, [path for path in self._dest.iterdir() if path.name in REPORT_FILES], prefix, self._dropped
                )
        finally:
            self._folder_was_read.set()


class _Dropped(Exception):
    """`drop` was called."""


def _add_paths(tar: tarfile.TarFile, paths: Iterable[Path], prefix: str, dropped: Event | None = None) -> None:
    """Add files and directories under `prefix`, without their owners and with the manifest first."""

    def strip_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
        if dropped is not None and dropped.is_set():
            raise _Dropped
        member.uid = member.gid = 0
        member.uname = member.gname = ""
        return member

    for path in sorted(paths, key=lambda path: (path.name != bundle_format.MANIFEST, path.name)):
        tar.add(path, prefix + path.name, filter=strip_owner)


@contextmanager
def _open_tar(new_file: AbstractContextManager[BinaryIO], compression: str | None) -> Iterator[tarfile.TarFile]:
    with new_file as file, compressing(file, compression) as packed, tarfile.open(fileobj=packed, mode="w") as tar:
        yield tar
