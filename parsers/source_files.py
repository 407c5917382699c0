"""Lists the files to read in a source, and counts those that a known bundle layout marks as unrelated.

A file that occurs twice, through a hard or symbolic link, is read once (hb_report links the files that all nodes share).
"""

import os
import re
from collections import Counter
from collections.abc import Collection, Iterator
from enum import Enum, auto
from functools import lru_cache
from pathlib import Path
from stat import S_ISREG
from typing import NamedTuple

from parsers.bundle_layouts import BY_CONTENT, LAYOUTS, UNITS, UNRELATED, Layout, layout_of
lazy from ha_report.files.reservation import is_lock_file

_MAX_DEPTH = 8  # directory levels of an archive that are searched for a bundle
_DENIED = "permission denied"

type _Identity = tuple[int, int, Path | None]  # of a file: its device, inode and, if it has hard links, directory


class Bundle(NamedTuple):
    """A directory that a known collector wrote."""

    folder: str  # within the source, with a slash at its end; empty for the source itself
    layout: Layout

    def kind_of(self, path: str) -> str:
        """Return the kind of a file, given its path within the source."""
        return self.layout.kind_of(path[len(self.folder) :])

    def has_node_directory(self, folder: str, apparent_layout: Layout) -> bool:
        """Return whether a directory that looks like another collector's bundle is that of one of its own nodes."""
        return self.top_level_entry(folder) == folder and self.layout.imitates(apparent_layout)

    def top_level_entry(self, path: str) -> str:
        """Return the bundle's top-level entry that contains `path`; a directory ends with a slash."""
        return self.folder + "".join(path[len(self.folder) :].partition("/")[:2])


class Origin(Enum):
    """Who wrote a file last, which limits the forms that its text can have."""

    UNKNOWN = auto()  # anybody, with any program
    COLLECTED_LOG = auto()  # a program on a node, in a format of its own
    COLLECTED_OUTPUT = auto()  # ha-report's collector, as plain text


class FoundFile(NamedTuple):
    """A file to read."""

    path: Path
    name: str  # in the report
    same_as: str | None = None  # name of an earlier file that is the same one, through a link
    unreadable: str | None = None  # the reason why it cannot be opened
    kind: str = BY_CONTENT  # according to the layout
    bundles: tuple[Bundle, ...] = ()  # the bundles that contain it, outermost first
    origin: Origin = Origin.UNKNOWN

    @property
    def folders(self) -> tuple[str, ...]:
        """The directories in its name, outermost first; one of them may be named after a node."""
        return _folders_in(self.name)


@lru_cache(maxsize=1024)  # each stage of reading asks again
def _folders_in(name: str) -> tuple[str, ...]:
    return Path(name).parts[:-1]


def files_of(source: Path, name: str, unopened: Counter[str] | None = None) -> Iterator[FoundFile]:
    """Yield the files of `source`, a directory or a file, in order of their names; count the unrelated ones in `unopened`.

    `name` is put before the names of a directory's files; it is empty if the directory is the only source.  If the
    source itself is a link, it is followed anywhere, since the user chose it.  Links in a directory are followed only
    within the directory.
    """
    first_names: dict[_Identity, str] = {}
    if not source.is_dir():
        yield _found_file(source, name or str(source), None, first_names)
        return
    if is_closed_folder(source):
        yield FoundFile(source, name or str(source), unreadable=_DENIED)
        return
    root = source.resolve()
    for path, bundles in _walk(source):
        if path.endswith("/"):  # the layout cannot tell what a closed folder holds
            yield FoundFile(source / path, str(Path(name, path)), unreadable=_DENIED)
            continue
        kinds = [bundle.kind_of(path) for bundle in bundles]
        is_unit_alias = UNITS in kinds and path.endswith(".service") and (source / path).is_symlink()
        if UNRELATED not in kinds and not is_unit_alias:
            found = _found_file(source / path, str(Path(name, path)), root, first_names)
            yield found._replace(kind=kinds[-1] if kinds else BY_CONTENT, bundles=bundles)
        elif unopened is not None:
            unopened[bundles[0].top_level_entry(path)] += 1


def is_closed_folder(folder: Path) -> bool:
    """Return whether this user may not read the files in `folder`.  lost+found is exempt: it holds no logs."""
    return folder.name != "lost+found" and not os.access(folder, os.R_OK | os.X_OK)


def _walk(source: Path) -> Iterator[tuple[str, tuple[Bundle, ...]]]:
    """Yield the path of each file and closed folder in `source`, with its bundles.  A folder's path ends in a slash."""
    enclosing: dict[str, tuple[Bundle, ...]] = {}
    top = os.path.join(source, "")  # noqa: PTH118 - with a slash at its end
    for directory, folders, files in os.walk(top):
        folder = f"{directory[len(top) :]}/".lstrip("/")
        bundles = enclosing.pop(folder, ())
        layout = layout_of([*folders, *files])
        if layout and not (bundles and bundles[-1].has_node_directory(folder, layout)):
            bundles += (Bundle(folder, layout),)
        paths = (Path(directory, name) for name in folders)
        closed = {path.name for path in paths if is_closed_folder(path) and not path.is_symlink()}
        folders[:] = sorted(set(folders) - closed)
        enclosing.update((f"{folder}{name}/", bundles) for name in folders)
        yield from ((folder + name, bundles) for name in sorted(files) if not is_lock_file(name))
        yield from ((f"{folder}{name}/", bundles) for name in sorted(closed))


def _found_file(path: Path, name: str, root: Path | None, first_names: dict[_Identity, str]) -> FoundFile:
    """Return a file with its earlier name if it was found before, or the reason if it cannot be opened."""
    try:
        if root and path.is_symlink() and root not in path.resolve(strict=True).parents:
            return FoundFile(path, name, unreadable="a link that points outside the bundle")
        status = path.stat()
        if not S_ISREG(status.st_mode):
            return FoundFile(path, name, unreadable="not a regular file")
        if not os.access(path, os.R_OK):
            return FoundFile(path, name, unreadable=_DENIED)
    except OSError as problem:
        return FoundFile(path, name, unreadable=problem.strerror or "a broken link")
    # Hard links between directories only save space, as after deduplication: each node still had its own file.
    folder = path.resolve().parent if status.st_nlink > 1 else None
    first = first_names.setdefault((status.st_dev, status.st_ino, folder), name)
    return FoundFile(path, name, same_as=None if first == name else first)


class MemberChoice:
    """Chooses the members of an archive that are worth unpacking.

    A tar archive has no index, so the layout is guessed from the names seen so far, and verified afterwards.
    """

    def __init__(self, needed: Collection[str] = ()) -> None:
        self.needed = needed  # otherwise unrelated files that relevant links point to
        self.unopened: Counter[str] = Counter()  # as `files_of` counts them, by paths within the archive
        self._guessed_bundles: dict[str, Bundle] = {}  # by their directories
        self._bundles_with_skips: set[Bundle] = set()  # the bundles in which a member was skipped
        self._last_lookup: tuple[str, Bundle | None] = (
            "",
            None,
        )  # a directory and its bundle: members come directory by directory

    def wants(self, path: str) -> bool:
        """Return whether to unpack a member; the path of a directory ends with a slash."""
        folder = path[: path.rfind("/") + 1]
        if folder != self._last_lookup[0] or self._last_lookup[1] is None:
            self._last_lookup = folder, self._bundle_of(path)
        bundle = self._last_lookup[1]
        if bundle is None or bundle.kind_of(path) != UNRELATED or path in self.needed:
            return True
        self._bundles_with_skips.add(bundle)
        if path != folder:
            self.unopened[bundle.top_level_entry(path)] += 1
        return path == folder and bundle.top_level_entry(path) == path  # the top-level directories identify the layout

    def skips(self, path: str) -> bool:
        """Return whether a file is unrelated, according to the layouts guessed so far."""
        bundle = self._bundle_of(path)
        return bundle is not None and bundle.kind_of(path) == UNRELATED

    def follows(self, link: str) -> bool:
        """Return whether the target of a link is needed."""
        bundle = self._bundle_of(link)
        return bundle is None or bundle.kind_of(link) not in (UNRELATED, UNITS)

    def layouts_match(self, unpacked: Path) -> bool:
        """Return whether the directories in `unpacked` have the layouts that were guessed."""
        try:
            return all(
                layout_of([entry.name for entry in (unpacked / bundle.folder).iterdir()]) == bundle.layout
                for bundle in self._bundles_with_skips
            )
        except OSError, ValueError:
            return False

    def _bundle_of(self, path: str) -> Bundle | None:
        """Return the outermost bundle that seems to contain a path."""
        folder, parent = "", ""
        for name in path.split("/", _MAX_DEPTH)[:_MAX_DEPTH]:
            if folder not in self._guessed_bundles and (
                layout := _guess_layout(parent, name, is_top=folder.count("/") <= 1)
            ):
                self._guessed_bundles[folder] = Bundle(folder, layout)
            if folder in self._guessed_bundles:
                return self._guessed_bundles[folder]
            folder, parent = f"{folder}{name}/", name
        return None


@lru_cache(maxsize=256)
def _guess_layout(folder: str, name: str, *, is_top: bool) -> Layout | None:
    """Guess the layout from a directory's name or one of its entries; only layouts with a `folder` regex qualify.

    `Layout.early_folders` count only at the top of an archive, since directories named sys are common.
    """
    candidates = [row for row in LAYOUTS if row.folder]
    by_folder = (row for row in LAYOUTS if row.folder and re.fullmatch(row.folder, folder))
    by_name = (row for row in candidates if (is_top and name in row.early_folders) or re.fullmatch(row.marker, name))
    return next(by_folder, None) or next(by_name, None)
