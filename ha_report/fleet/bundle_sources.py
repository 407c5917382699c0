"""Finds bundles in folders, by patterns and at URLs, and makes them available as local files.

URLs are opened by fsspec, whose configuration holds the credentials
(https://filesystem-spec.readthedocs.io): s3://, sftp://, https://, ... with their packages installed.
"""

import hashlib
import os
import re
import stat
from collections.abc import Iterator
from contextlib import contextmanager
from glob import glob, has_magic
from pathlib import Path
from typing import NamedTuple
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from ha_report.errors import NothingToRead, UserError
from ha_report.files.bundle_format import sha256_of
from ha_report.files.destination import temporary_folder
from ha_report.fleet import remote_bundles
from ha_report.fleet.hashes import short_hash
from ha_report.fleet.remote_bundles import ARCHIVE, BUNDLE_FILES, NODE_FILES
from parsers.source_files import is_closed_folder

SECRET_PARAMETER = re.compile(r"sig|token|key|secret|passw|credential|auth", re.IGNORECASE)


class FoundBundle(NamedTuple):
    """A bundle at its source."""

    url: str  # a local path or a URL, with its password if it has one
    name: str  # the same without the password
    stamp: str | None  # hash of the names, sizes and times of its files; None: unknown
    size_bytes: int | None


class BundleDigest(NamedTuple):
    """Hash and size of a bundle's content."""

    sha256: str
    size_bytes: int
    files: int


def find_bundles(source: str) -> Iterator[FoundBundle]:
    """Yield the bundles at a path, pattern or URL, sorted by name; raises UserError if there are none."""
    if "://" in source or "::" in source:
        yield from _find_remote_bundles(source)
        return
    is_pattern = has_magic(source) and not Path(source).exists()
    paths = sorted(glob(source, recursive=True)) if is_pattern else [source]  # noqa: PTH207 - pathlib takes no absolute pattern
    bundle_paths = [*bundles_at(Path(path)) for path in paths]
    if not bundle_paths:
        raise NothingToRead(f"{source}: no bundle there.\nGive a bundle, a directory of bundles, a pattern, or a URL.")
    yield from map(_describe_bundle, dict.fromkeys(bundle_paths))


def _find_remote_bundles(url: str) -> Iterator[FoundBundle]:
    bundles = remote_bundles.bundles(url)
    if not bundles:
        raise NothingToRead(
            f"{without_password(url)}: no bundle there.\nGive a bundle, a directory of bundles, or a pattern."
        )
    for bundle in bundles:
        yield FoundBundle(bundle.url, without_password(bundle.url), bundle.stamp, bundle.size_bytes)


def bundles_at(path: Path) -> Iterator[Path]:
    """Yield the bundles at or below `path`; a file that is named directly always counts as a bundle."""
    try:
        status = path.stat()
    except OSError as problem:
        reason = (problem.strerror or str(problem)).lower()
        raise UserError(f"{path}: {reason}.\nGive a bundle, a directory of bundles, a pattern, or a URL.") from problem
    if stat.S_ISDIR(status.st_mode):
        yield from _bundles_in_folder(path)
    else:
        yield path


def _bundles_in_folder(folder: Path) -> Iterator[Path]:
    """Yield the folder if it is a bundle, else the archives and bundles in it."""
    if is_closed_folder(folder):
        yield folder  # it may hold bundles, so the attempt to read it must tell why it cannot
        return
    entries = _entries(folder)
    subfolders = {entry: _entries(Path(entry)) for entry in entries if entry.is_dir(follow_symlinks=False)}
    names = [entry.name for entry in entries]
    if is_bundle(names, [[entry.name for entry in below] for below in subfolders.values()]):
        yield folder
        return
    for entry in entries:
        if entry in subfolders:
            yield from _bundles_in_folder(Path(entry))
        elif ARCHIVE.search(entry.name) and entry.is_file():
            yield Path(entry)


def is_bundle(names: list[str], subfolder_listings: list[list[str]]) -> bool:
    """Return whether a folder is a bundle or the folder of a node, from its names and the names in each subfolder."""
    if any(BUNDLE_FILES.match(name) or NODE_FILES.match(name) for name in names):
        return True
    return any(
        any(map(NODE_FILES.match, inside)) and not any(map(BUNDLE_FILES.match, inside)) for inside in subfolder_listings
    )


def _entries(folder: Path) -> list[os.DirEntry[str]]:
    """Return the entries of a folder by name, or none if it cannot be read.  The analysis names such a folder."""
    if is_closed_folder(folder):
        return []
    try:
        return sorted(os.scandir(folder), key=lambda entry: entry.name)
    except OSError:
        return []


def _describe_bundle(path: Path) -> FoundBundle:
    listing = []
    size = 0
    for name, status in _walk_files(path):
        listing.append(f"{name}\0{status.st_size}\0{status.st_mtime_ns}\0".encode("utf-8", "surrogateescape"))
        if stat.S_ISREG(status.st_mode):
            size += status.st_size
    absolute = os.path.abspath(path)  # noqa: PTH100 - pathlib leaves ".." in
    return FoundBundle(absolute, _encodable(absolute), short_hash(listing, 16), size)


def _walk_files(path: Path) -> Iterator[tuple[str, os.stat_result]]:
    """Yield name and status of all files below a folder, in a fixed order, without following links; or of a single file."""
    if not path.is_dir():
        yield "", path.stat()
        return
    waiting = [""]
    while waiting:
        subfolder = waiting.pop()
        for entry in _entries(path / subfolder):
            name = f"{subfolder}/{entry.name}" if subfolder else entry.name
            if entry.is_dir(follow_symlinks=False):
                waiting.append(name)
            else:
                yield name, entry.stat(follow_symlinks=False)


def digest_of(path: Path) -> BundleDigest:
    """Return the hash of a file, or of all names and contents in a folder, with size and number of files."""
    if not path.is_dir():
        return BundleDigest(sha256_of([path]), path.stat().st_size, 1)
    digest, size, files = hashlib.sha256(), 0, 0
    for name, status in _walk_files(path):
        digest.update(f"{name}\0{_content_fingerprint(path / name, status)}\0".encode("utf-8", "surrogateescape"))
        if stat.S_ISREG(status.st_mode):
            size, files = size + status.st_size, files + 1
    return BundleDigest(digest.hexdigest(), size, files)


def _content_fingerprint(path: Path, status: os.stat_result) -> str:
    """Return a hash of a file, the target of a link, or a note on other kinds; a fifo is not opened, as that could block for ever."""
    try:
        if stat.S_ISLNK(status.st_mode):
            return f"link {path.readlink()}"
        if not stat.S_ISREG(status.st_mode):
            return "not a regular file"
        return sha256_of([path])
    except OSError as problem:
        return problem.strerror or "cannot be read"


@contextmanager
def local_copy(url: str) -> Iterator[Path]:
    """Yield the local path of a bundle; a copy from a URL is removed at the end of the context."""
    if "://" not in url and "::" not in url:
        yield Path(url)
        return
    with temporary_folder("ha-report-fleet-") as folder:
        yield remote_bundles.copy_bundle(url, folder)


def without_password(url: str) -> str:
    """Return a URL without its password and without keys and tokens in its query."""
    if "::" in url:
        return "::".join(map(without_password, url.split("::")))
    parts = urlsplit(url)
    login, at, _ = parts.netloc.rpartition("@")
    if ":" in login:
        url = url.replace(login + at, f"{login.partition(':')[0]}:***@", 1)
    if SECRET_PARAMETER.search(parts.query):
        pairs = parse_qsl(parts.query, keep_blank_values=True)
        masked = [(name, "***" if SECRET_PARAMETER.search(name) else value) for name, value in pairs]
        url = url.replace(parts.query, urlencode(masked, safe="*", quote_via=quote), 1)
    return _encodable(url)


def _encodable(text: str) -> str:
    r"""Return a name as valid UTF-8; other bytes become \udcff and the like."""
    return text.encode("utf-8", "backslashreplace").decode()
