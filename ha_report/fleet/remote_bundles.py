"""Finds and copies bundles on other machines, by fsspec.

Names in a listing are not trusted: a copy never leaves its folder.
"""

import re
from collections import defaultdict
from pathlib import Path, PurePosixPath
from typing import Any, NamedTuple

from ha_report.errors import UserError
from ha_report.fleet.hashes import short_hash
from ha_report.fleet.optional_packages import import_optional

ARCHIVE = re.compile(r"\.(?:tar(?:\.(?:gz|bz2|xz|zst))?|tgz|tbz2?|txz|tzst)$", re.IGNORECASE)
# Names that only the top folder of a bundle has.
BUNDLE_FILES = re.compile(
    r"manifest\.json|description\.txt|analysis\.txt|report\.summary|basic-environment\.txt|sos_commands"
)
# Names in the folder of a node; the folder that contains such folders is a bundle.
NODE_FILES = re.compile(
    r"(?:ha-log|ha-debug|pacemaker\.log|corosync\.log|messages|syslog|journal|cluster-log|cib\.(?:xml|txt)|crm_mon"
    r"|crm_configure|pcs[_-]|sysinfo|corosync\.conf|ha\.cf)"
)
# The metadata keys by which the various file systems show that a file has changed.
CHANGE_KEYS = ("ETag", "etag", "mtime", "LastModified", "last_modified", "updated", "md5Hash")


class RemoteBundle(NamedTuple):
    """A bundle on another machine."""

    url: str
    stamp: str | None  # None: the file system does not show changes
    size_bytes: int | None


class _RemoteFile(NamedTuple):
    path: str  # without the protocol
    info: dict[str, Any]


def bundles(url: str) -> list[RemoteBundle]:
    """Return the bundles at a URL, which may be a pattern."""
    filesystem, path = _filesystem_of(url)
    try:
        paths = sorted(filesystem.glob(path)) if re.search(r"[*\[]", path) else [path]
        remote_bundles: list[RemoteBundle] = []
        for top in paths:
            if not filesystem.isdir(top):
                remote_bundles.append(_remote_bundle(filesystem, url, top, [_RemoteFile(top, filesystem.info(top))]))
                continue
            all_files = [_RemoteFile(name, info) for name, info in sorted(filesystem.find(top, detail=True).items())]
            for root, files in _group_by_bundle(top, all_files).items():
                remote_bundles.append(_remote_bundle(filesystem, url, root, files))
    except Exception as problem:  # each file system raises errors of its library: botocore, paramiko, aiohttp, ...
        raise _read_error(url, problem) from problem
    return remote_bundles


def _group_by_bundle(top: str, files: list[_RemoteFile]) -> dict[str, list[_RemoteFile]]:
    """Return the files of each bundle, which is an archive or the outermost folder that looks like a bundle."""
    roots: set[PurePosixPath] = set()
    for file in files:
        parents = _relative_to(top, file.path).parts
        for depth, part in enumerate(parents):
            if BUNDLE_FILES.match(part):
                roots.add(PurePosixPath(*parents[:depth]))
                break
            if NODE_FILES.match(part):
                roots.add(PurePosixPath(*parents[: max(depth - 1, 0)]))
                break
    grouped: dict[str, list[_RemoteFile]] = defaultdict(list)
    for file in files:
        path = _relative_to(top, file.path)
        above = [folder for folder in reversed(path.parents) if folder in roots]
        if above:
            # As text, since a path object would join the two slashes of https://.
            grouped["/".join((top.rstrip("/"), *above[0].parts)) or "/"].append(file)
        elif ARCHIVE.search(file.path):
            grouped[file.path].append(file)
    return dict(grouped)


def _remote_bundle(filesystem: Any, url: str, root: str, files: list[_RemoteFile]) -> RemoteBundle:
    listing, shows_changes, size = [], True, 0
    for file in files:
        changes = [f"{key}={file.info[key]}" for key in CHANGE_KEYS if file.info.get(key)]
        shows_changes = shows_changes and bool(changes)
        listing.append(f"{file.path}\0{file.info.get('size')}\0{changes}\0".encode())
        size += file.info.get("size") or 0
    # Of a chain ("zip://a::s3://b") only the first part is replaced; the rest locates the archive.
    chain = url.partition("::")[2]
    full_url = filesystem.unstrip_protocol(root)
    if chain:
        full_url += f"::{chain}"
    is_given_url = root == filesystem._strip_protocol(url)  # noqa: SLF001 - fsspec has no public method for it
    bundle_url = url if is_given_url else _with_login(url, full_url)
    fingerprint = short_hash(listing, 16) if shows_changes else None
    return RemoteBundle(bundle_url, fingerprint, size or None)


def _with_login(source_url: str, bundle_url: str) -> str:
    """Return the URL `bundle_url` with user, password and port of the URL `source_url`."""
    start, _, rest = source_url.partition("://")
    host, _, _ = rest.partition("/")
    if "@" not in host:
        return bundle_url
    bare = bundle_url.partition("://")[2]
    path = bare.removeprefix(host) if bare.startswith(host) else f"/{bare.lstrip('/')}"
    return f"{start}://{host}{path}"


def copy_bundle(url: str, folder: Path) -> Path:
    """Return the path of a copy of a bundle in `folder`."""
    filesystem, path = _filesystem_of(url)
    if not filesystem.isdir(path):
        copy = folder / (PurePosixPath(path).name or "bundle")
        filesystem.get_file(path, str(copy))
        return copy
    top = folder / (PurePosixPath(path).name or "bundle")
    for name in filesystem.find(path):
        copy = top / _relative_to(path, name)
        copy.parent.mkdir(parents=True, exist_ok=True)
        filesystem.get_file(name, str(copy))
    return top


def _relative_to(top: str, path: str) -> PurePosixPath:
    """Return a path relative to `top`; of a path that leads out of it, only the file name."""
    relative = PurePosixPath(path.removeprefix(top).lstrip("/"))
    if relative.is_absolute() or ".." in relative.parts:
        return PurePosixPath(relative.name)
    return relative


def _filesystem_of(url: str) -> tuple[Any, str]:
    fsspec = import_optional("fsspec.core")
    try:
        filesystem, path = fsspec.url_to_fs(url)
    except (ImportError, ValueError) as problem:
        raise UserError(
            f"{without_login(url.partition('?')[0])}: {problem}.\nInstall what fsspec needs for this kind of URL."
        ) from problem
    except Exception as problem:  # as above, such as a refused login
        raise _read_error(url, problem) from problem
    return filesystem, path


def _read_error(url: str, problem: Exception) -> UserError:
    words = without_login(str(problem).strip().rstrip(".")) or type(problem).__name__
    return UserError(f"{without_login(url.partition('?')[0])}: {words}.\nGive a URL that can be read.")


def without_login(text: str) -> str:
    """Return a text without user and password in its URLs, for messages."""
    return re.sub(r"//[^/@\s]*@", "//", text)
