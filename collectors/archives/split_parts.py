"""Finds and joins the parts of an archive that was split for a mail or an upload.

7-Zip numbers them from .001; split(1) ends their names with aa, ab, ... or with 00, 01, ...
"""

import os
import re
import shutil
from pathlib import Path
from typing import NamedTuple

from collectors.archives.recognise import BLOCK, HEAD_BYTES, is_archive
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import compression_of

_FIRST_PART_NAME = lazy_compile(r"(?P<stem>.*\D)(?P<digits>0+[01])|(?P<stem_of_letters>.+)aa", re.DOTALL)


class ArchiveParts(NamedTuple):
    """The files of an archive."""

    paths: list[Path]  # in order, up to the first that is missing
    after_gap: list[Path]


def parts_of(first: Path) -> ArchiveParts | None:
    """Return the parts of the archive that begins in `first`; None if it is not the first of several."""
    match = _FIRST_PART_NAME.fullmatch(first.name)
    if match is None:
        return None
    stem = match["stem"] or match["stem_of_letters"]
    ending = rf"[0-9]{{{len(match['digits'])}}}" if match["digits"] else "[a-z]{2}"
    names = sorted(name for name in os.listdir(first.parent) if re.fullmatch(re.escape(stem) + ending, name))  # noqa: PTH208 - only names
    paths = [path for name in names if (path := first.with_name(name)).is_file() and not path.is_symlink()]
    if len(paths) < 2 or paths[0] != first or not _continues(first, paths[1]) or not is_archive(_head(paths)):  # noqa: PLR2004
        return None
    numbers = [int(path.name[len(stem) :]) if match["digits"] else _letter_suffix_number(path.name) for path in paths]
    contiguous_count = sum(number - numbers[0] == index for index, number in enumerate(numbers))
    return ArchiveParts(paths[:contiguous_count], paths[contiguous_count:])


def join(parts: ArchiveParts, into: Path) -> Path:
    """Write the archive to the new file `into`, and return that."""
    into.parent.mkdir(parents=True, exist_ok=True)
    with into.open("xb") as output:
        for path in parts.paths:
            with path.open("rb") as part:
                shutil.copyfileobj(part, output)
    return into


def _letter_suffix_number(name: str) -> int:
    return (ord(name[-2]) - ord("a")) * 26 + ord(name[-1]) - ord("a")


def _continues(first: Path, second: Path) -> bool:
    """Return whether `second` continues `first`, rather than being a separate archive with a numbered name."""
    head = _head([second])
    if not is_archive(head):
        return True
    with first.open("rb") as file:  # a plain tar can be split just before a header; a whole one ends with empty blocks
        file.seek(max(first.stat().st_size - 2 * BLOCK, 0))
        return compression_of(head) is None and not head.startswith(b"PK") and any(file.read())


def _head(paths: list[Path]) -> bytes:
    head = b""
    for path in paths:
        if len(head) < HEAD_BYTES:
            with path.open("rb") as file:
                head += file.read(HEAD_BYTES - len(head))
    return head
