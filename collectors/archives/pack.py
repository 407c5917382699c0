"""Packs bundles and folders.  An archive gets its name once it is complete.

The files of the nodes are packed while the report is made, which is added at the end.
"""

import tarfile
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from queue import SimpleQueue
from threading import Event

from collectors.archives.destination import REPORT, cannot_write
from ha_report.errors import UserError
from ha_report.files import bundle
from ha_report.files.destination import drafted
from ha_report.files.zstandard import zstd

XZ_PRESET = 2  # of logs, 9 saves a tenth and takes five times as long


def pack(dest: Path, archive: Path) -> None:
    """Write the archive of the bundle `dest`, the manifest first; an incomplete one is removed."""
    try:
        with drafted(archive) as file, _writing(file, archive.suffix) as tar:
            _add(tar, dest, dest.name, [entry.name for entry in dest.iterdir()])
    except OSError as error:
        raise cannot_write(archive, error) from error


class Packing:
    """Packs a bundle in the background.  Call `finish` or `drop`, or it waits for ever."""

    def __init__(self, folder: Path, dest: Path, archive: Path) -> None:
        """Begin to pack what is in `folder`, which will be the bundle `dest`."""
        self._dest, self._archive = dest, archive
        self._was_read, self._dropped = Event(), Event()
        self._follows: SimpleQueue[bool] = SimpleQueue()
        self._pool = ThreadPoolExecutor(1)
        self._packed = self._pool.submit(self._pack, folder)

    def wait(self) -> None:
        """Wait until the folder has been read, so that it may be moved."""
        self._was_read.wait()

    def finish(self) -> None:
        """Add the report, which is in the bundle now, and give the archive its name."""
        self._follows.put(True)
        try:
            self._packed.result()
        except OSError as error:
            earlier = f"; {self._archive} still holds the previous bundle" if self._archive.exists() else ""
            raise UserError(
                f"{self._archive} could not be written: {error.strerror or error}.\n"
                f"{self._dest} is complete{earlier}. Free some space, and archive that folder yourself."
            ) from error

    def drop(self) -> None:
        """Stop packing, and remove the incomplete archive."""
        self._dropped.set()
        self._follows.put(False)
        self._pool.shutdown()

    def _pack(self, folder: Path) -> None:
        try:
            with suppress(_Dropped), drafted(self._archive) as file, _writing(file, self._archive.suffix) as tar:
                names = {entry.name for entry in folder.iterdir()} - {*REPORT}
                _add(tar, folder, self._dest.name, names, self._dropped)
                self._was_read.set()
                if not self._follows.get():
                    raise _Dropped
                names = {name for name in REPORT if (self._dest / name).exists()}
                _add(tar, self._dest, self._dest.name, names, self._dropped)
        finally:
            self._was_read.set()


class _Dropped(Exception):
    """`drop` was called."""


def _add(tar: tarfile.TarFile, folder: Path, as_name: str, names: Iterable[str], dropped: Event | None = None) -> None:
    """Add the files of a folder, the manifest first."""

    def passed(member: tarfile.TarInfo) -> tarfile.TarInfo:
        if dropped is not None and dropped.is_set():
            raise _Dropped
        return _nobodys(member)

    for name in sorted(names, key=lambda entry: (entry != bundle.MANIFEST, entry)):
        tar.add(folder / name, f"{as_name}/{name}", filter=passed)


def pack_folder(folder: Path, archive: Path, compression: str | None) -> None:
    """Write a new archive of the files in `folder`."""
    ending = {"gzip": ".gz", "xz": ".xz", "zstd": ".zst", "bzip2": ".bz2", None: ""}[compression]
    with archive.open("xb") as file, _writing(file, ending) as tar:
        for entry in sorted(folder.iterdir()):
            tar.add(entry, entry.name, filter=_nobodys)
    archive.chmod(0o600)


def _nobodys(member: tarfile.TarInfo) -> tarfile.TarInfo:
    """Remove the owner."""
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    return member


@contextmanager
def _writing(file: object, suffix: str) -> Iterator[tarfile.TarFile]:
    options = {"fileobj": file}
    if suffix == ".zst":
        with zstd.ZstdFile(file, "wb") as packed, tarfile.open(fileobj=packed, mode="w|") as tar:  # type: ignore[call-overload]
            yield tar
    elif suffix in ("", ".tar", ".bz2"):
        with tarfile.open(mode="w:bz2" if suffix == ".bz2" else "w", **options) as tar:  # type: ignore[call-overload]
            yield tar
    elif suffix == ".gz":
        with tarfile.open(mode="w:gz", compresslevel=6, **options) as tar:  # type: ignore[call-overload]
            yield tar
    else:
        with tarfile.open(mode="w:xz", preset=XZ_PRESET, **options) as tar:  # type: ignore[call-overload]
            yield tar
