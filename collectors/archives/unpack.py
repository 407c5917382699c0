"""Opens tar and zip archives of strangers safely, and as far as they are whole."""

import contextlib
import errno
import io
import tarfile
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO, cast

from collectors.archives.limits import Limits
from collectors.archives.safe_members import Unpacked
from collectors.archives.source import Source
from collectors.archives.tar_archive import BLOCK, TarUnpacking
from collectors.archives.zip_archive import ZipSource, ZipUnpacking, is_zip
from ha_report.errors import UserError
from ha_report.files.compression import DAMAGE, decompressed

HEAD_BYTES = 1 << 20  # is_archive can decide on these: bzip2 gives nothing before its first block, up to 900 kB
LIMITS = Limits()
NO_ROOM = (errno.ENOSPC, errno.EDQUOT)


def is_archive(head: bytes) -> bool:
    """Return whether a file that begins with `head` is a tar archive, compressed or not, or a zip archive.

    A compressed log is none.  `head` is HEAD_BYTES long, or the whole file.
    """
    if is_zip(head):
        return True
    stream = decompressed(cast("BinaryIO", io.BytesIO(head)))
    block = b""
    with contextlib.suppress(*DAMAGE):
        while len(block) < BLOCK and (more := stream.read1(BLOCK - len(block))):
            block += more
    try:
        tarfile.TarInfo.frombuf(block, "utf-8", "surrogateescape")  # proves the header's checksum
    except tarfile.TarError:
        return False
    return True


def unpack(path: Path, into: Path, limits: Limits = LIMITS, wants: Callable[[str], bool] | None = None) -> Unpacked:
    """Unpack the archive at `path` into the folder `into`, which is made if it is not there.

    With `wants`, only the members are unpacked for whose paths it is true; the path of a folder ends with a slash.
    Damage is noted in the result; UserError is raised if there is no room.
    """
    into.mkdir(parents=True, exist_ok=True)
    with path.open("rb") as file, contextlib.closing(_source(file, limits)) as source:
        unpacking = ZipUnpacking if isinstance(source, ZipSource) else TarUnpacking
        try:
            return unpacking(source, into.resolve(), limits, wants).run()
        except OSError as error:
            if error.errno in NO_ROOM:
                raise UserError(
                    f"No room to unpack {path}: {source.position} bytes of it filled the file system of {into}.\n"
                    "Set TMPDIR to a folder with more room."
                ) from error
            raise UserError(
                f"{path} could not be unpacked into {into}: {error.strerror or error}.\nSet TMPDIR to another folder."
            ) from error


def _source(file: BinaryIO, limits: Limits) -> Source:
    head = file.read(BLOCK)
    file.seek(0)
    return ZipSource(file, limits) if is_zip(head) else Source(file, limits)
