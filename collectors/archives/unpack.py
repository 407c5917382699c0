"""Unpacks untrusted tar and zip archives safely, up to any damage."""

import contextlib
import errno
import itertools
import os
import tarfile
from collections import deque
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import BinaryIO

from collectors.archives.limits import LIMITS, UnpackLimits
from collectors.archives.recognise import BLOCK, is_zip
from collectors.archives.safe_members import Unpacker, UnpackResult
from collectors.archives.tar_archive import TarUnpacker
from collectors.archives.tar_source import StopUnpacking, TarSource, TooManyMembers
from collectors.archives.zip_archive import ZipSource, ZipUnpacker
from ha_report.errors import UserError
from ha_report.files.read_ahead import read_ahead

DISK_FULL_ERRORS = (errno.ENOSPC, errno.EDQUOT)


def unpack(
    path: Path,
    into: Path,
    limits: UnpackLimits = LIMITS,
    wants: Callable[[str], bool] | None = None,
    skips: Callable[[str], bool] = lambda _path: False,
) -> UnpackResult:
    """Unpack the archive at `path` into the directory `into`, which is made if it is not there.

    `wants` filters members by path; a directory's path ends with a slash.  `skips` predicts its refusals, for counting
    members ahead.  Damage is recorded in the result.  Raises UserError if the files cannot be written.
    """
    into.mkdir(parents=True, exist_ok=True)
    with path.open("rb") as file, contextlib.closing(_source(path, file, limits)) as source:
        count_ahead = partial(_check_member_count, path, limits, skips)
        try:
            return _unpacker_class(source)(source, into.resolve(), limits, wants, count_ahead).run()
        except OSError as error:
            if error.errno in DISK_FULL_ERRORS:
                raise UserError(
                    f"No room to unpack {path}: {source.position} bytes of it filled the file system of {into}.\n"
                    "Set TMPDIR to a directory with more room."
                ) from error
            raise UserError(
                f"{path} could not be unpacked into {into}: {error.strerror or error}.\nSet TMPDIR to another directory."
            ) from error


def _check_member_count(path: Path, limits: UnpackLimits, skips: Callable[[str], bool]) -> None:
    """Raise TooManyMembers if the archive has too many; reading their headers is far faster than unpacking them."""
    numbers = itertools.count(1)

    def count(member: str) -> bool:
        if not skips(member) and next(numbers) > limits.members:
            raise TooManyMembers(limits.members)
        return False

    with path.open("rb") as file, contextlib.closing(_source(path, file, limits)) as source:
        try:
            deque(_unpacker_class(source)(source, Path(os.devnull), limits, count).wanted_members(), maxlen=0)
        except TooManyMembers:
            raise
        except tarfile.TarError, StopUnpacking:
            return  # unpacking will reach the same damage


def _unpacker_class(source: TarSource) -> Callable[..., Unpacker]:
    return ZipUnpacker if isinstance(source, ZipSource) else TarUnpacker


def _source(path: Path, file: BinaryIO, limits: UnpackLimits) -> TarSource:
    head = file.read(BLOCK)
    file.seek(0)
    if is_zip(head):
        return ZipSource(file, limits)
    return TarSource(file, limits, read_ahead(path))
