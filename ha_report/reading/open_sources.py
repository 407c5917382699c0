"""Opens the user's sources: saves piped input, joins split archives and unpacks archives.

The archive modules are imported on demand, because they load tarfile and zipfile.
"""

import errno
import os
import shutil
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from typing import BinaryIO, NamedTuple

from collectors.archives.limits import UnpackLimits
from collectors.archives.recognise import is_archive_file
from collectors.archives.split_parts import ArchiveParts, join, parts_of
from ha_report import demo
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import UNPACKED_AS, InputFile
from ha_report.errors import UserError
from ha_report.files.bundle_format import first_names
from parsers.recognise import is_routine_input_name
from parsers.source_files import MemberChoice, files_of
lazy from collectors.archives.safe_members import UnpackResult
lazy from collectors.archives.unpack import unpack

MAX_NESTED = 100  # archives inside the sources that are unpacked
MAX_NESTING_DEPTH = 3  # levels of archives within archives
STDIN = "-"  # the source that is standard input
_MAX_REASONS = 5  # each refused link has a reason of its own
BEYOND_LIMIT = "an archive that is not unpacked"
_FIRST_PARTS = ("00", "01", "aa")  # name endings of the first part of a split archive


@dataclass(eq=False, repr=False)
class OpenedSource:
    """A source or nested archive, available as a readable directory or file."""

    display_name: str
    root: Path
    inside: str = ""  # the source that contains this archive
    name: str = ""  # of that source, or else of itself, in the names of files
    refused: list[InputFile] = field(default_factory=list)  # members of an archive that were not unpacked
    problems: list[str] = field(default_factory=list)
    unopened: Counter[str] = field(default_factory=Counter)  # counts of unrelated files, by top-level entry
    archives: dict[str, str] = field(default_factory=dict)  # path of a nested archive -> why it is not read as a file
    cut: str | None = None  # the file in which a damaged archive ends


class SourceOpener(NamedTuple):
    """Opens sources, writing temporary files to `scratch`."""

    scratch: Path
    progress: Callable[[str], None]
    limits: UnpackLimits
    whole: bool = False  # also unpack files that are unrelated to the cluster

    def sources(self, sources: Sequence[str], problems: list[str]) -> Iterator[OpenedSource]:
        """Yield the sources that can be opened; add a message to `problems` for each that cannot."""
        split = {source: parts for source in sources if (parts := _split_archive_parts(Path(source)))}
        later_parts = {path for parts in split.values() for path in (*parts.paths[1:], *parts.after_gap)}
        for number, source in enumerate(sources):
            try:
                if Path(source) not in later_parts:
                    yield self._open(source, split.get(source), self.scratch / str(number))
            except OSError as problem:
                problems.append(f"{source_display_name(source)}: {_error_message(source, problem)}")

    def _open(self, source: str, parts: ArchiveParts | None, into: Path) -> OpenedSource:
        path, display_name = Path(source), source_display_name(source)
        if source == STDIN or path.is_fifo():
            self.progress(f"Reading {display_name}")
            path = _save_pipe(source, into.with_suffix(".piped"))
        if path.is_dir() or not (parts or is_archive_file(path)):
            return OpenedSource(display_name, path)
        self.progress(f"Unpacking {display_name}")
        return self._open_archive(display_name, parts or path, into)

    def nested(self, sources: Sequence[OpenedSource]) -> list[OpenedSource]:
        """Unpack the archives inside the sources; an sos report, for example, contains a crm_report."""
        queue = [(source, source, Path(), 1) for source in sources if source.root.is_dir()]
        unpacked: list[OpenedSource] = []
        while queue:
            source, container, parent_path, depth = queue.pop(0)
            over_limit: dict[str, list[str]] = {}
            for file, archive in _archives_in(container):
                name = parent_path / file
                if limit := _exceeded_limit(len(unpacked), depth):
                    container.archives[file] = f"{BEYOND_LIMIT}: {limit}; give it by itself"
                    over_limit.setdefault(limit, []).append(str(name))
                    continue
                self.progress(f"Unpacking {Path(source.display_name, name)}")
                unpacked.append(self._open_archive(str(name), archive, self.scratch / "nested" / str(len(unpacked))))
                unpacked[-1].inside = source.display_name
                container.archives[file] = f"{UNPACKED_AS} {name}/"
                queue.append((source, unpacked[-1], name, depth + 1))
            source.problems += [
                f"{source.display_name}: {limit}; give these by themselves: {first_names(names)}"
                for limit, names in over_limit.items()
            ]
        return unpacked

    def _open_archive(self, display_name: str, files: Path | ArchiveParts, into: Path) -> OpenedSource:
        """Unpack the relevant members of an archive."""
        path = files if isinstance(files, Path) else _join_parts(display_name, files, into.with_suffix(".joined"))
        archive, unopened = _unpack_relevant(path, into, self.limits, whole=self.whole)
        refused = [InputFile(member.name, skipped=f"left in the archive: {member.why}") for member in archive.refused]
        problems = [f"{display_name}: {archive.damage}"] if archive.damage else []
        over_limit = [entry for entry, member in zip(refused, archive.refused, strict=True) if member.is_beyond_limit]
        problems += refusal_messages(display_name, over_limit)
        if not isinstance(files, Path) and files.after_gap:
            problems.append(
                f"{display_name}: the part after {files.paths[-1].name} is missing, so the later ones are not read"
            )
        cut = os.path.relpath(archive.cut, archive.root) if archive.cut else None
        return OpenedSource(display_name, archive.root, refused=refused, problems=problems, unopened=unopened, cut=cut)


def refusal_messages(display_name: str, refused: Iterable[InputFile]) -> list[str]:
    """Return a message for each reason why members were not unpacked, naming the first such member."""
    by_reason = grouped(refused, lambda entry: entry.skipped)
    lines = []
    for reason, (first, *others) in islice(by_reason.items(), _MAX_REASONS):
        more = f" (and {len(others):,} more)" if others else ""
        lines.append(f"{display_name}: {first.path}{more} was {reason}")
    return lines


def _unpack_relevant(path: Path, into: Path, limits: UnpackLimits, *, whole: bool) -> tuple[UnpackResult, Counter[str]]:
    """Unpack the members that the layout does not show as unrelated, and count the others."""
    if whole:
        return unpack(path, into, limits), Counter()
    choice = MemberChoice()
    archive = unpack(path, into, limits, choice.wants, choice.skips)
    if not choice.layouts_match(into):
        shutil.rmtree(into)
        return unpack(path, into, limits), Counter()
    if needed := {target for link, target in archive.dangling.items() if choice.skips(target) and choice.follows(link)}:
        shutil.rmtree(into)
        choice = MemberChoice(needed)
        archive = unpack(path, into, limits, choice.wants, choice.skips)
    # Links met before the layout was recognised dangle if their targets were skipped; do not report them.
    links = (member for member in archive.refused if member.name.removeprefix("./") in archive.dangling)
    unrelated = {member for member in links if not choice.wants(member.name.removeprefix("./"))}
    unrelated |= {member for member in archive.refused if _is_unit_alias(member.name, archive, choice)}
    archive.refused = [member for member in archive.refused if member not in unrelated]
    top = "" if archive.root == into.resolve() else f"{archive.root.name}/"
    return archive, Counter({name.removeprefix(top): count for name, count in choice.unopened.items()})


def _is_unit_alias(member: str, archive: UnpackResult, choice: MemberChoice) -> bool:
    path = member.removeprefix("./")
    return path in archive.dangling and not choice.follows(path)


def _exceeded_limit(count: int, depth: int) -> str | None:
    if depth > MAX_NESTING_DEPTH:
        return f"at most {MAX_NESTING_DEPTH} levels of inner archives are unpacked"
    if count >= MAX_NESTED:
        return f"at most {MAX_NESTED} inner archives are unpacked"
    return None


def _archives_in(container: OpenedSource) -> Iterator[tuple[str, Path | ArchiveParts]]:
    """Yield the archives in a directory; note its unrelated files, and the later parts of split archives."""
    for file in files_of(container.root, "", container.unopened):
        if file.unreadable or file.same_as or file.name in container.archives or is_routine_input_name(file.path.name):
            continue
        if parts := _split_archive_parts(file.path):
            for path in (*parts.paths[1:], *parts.after_gap):
                container.archives[str(path.relative_to(container.root))] = f"a part of {file.path.name}"
            yield file.name, parts
            continue
        with suppress(OSError):  # the error is reported when the file is read
            if is_archive_file(file.path):
                yield file.name, file.path


def _split_archive_parts(path: Path) -> ArchiveParts | None:
    if path.name.endswith(_FIRST_PARTS):
        with suppress(OSError):  # the error is reported when the file is opened
            return parts_of(path)
    return None


def _join_parts(display_name: str, parts: ArchiveParts, into: Path) -> Path:
    try:
        return join(parts, into)
    except OSError as problem:
        raise UserError(
            f"The parts of {display_name} could not be joined in {into.parent}: {problem.strerror}.\nSet TMPDIR to another directory."
        ) from problem


def source_display_name(source: str) -> str:
    """Return the name of a source in messages."""
    return "stdin" if source == STDIN else source


def needs_scratch(source: str) -> bool:
    """Return whether reading a source needs a temporary directory."""
    path = Path(source)
    try:
        return source == STDIN or path.is_fifo() or (path.is_file() and is_archive_file(path))
    except OSError:
        return False  # the error is reported when the source is opened


def _save_pipe(source: str, into: Path) -> Path:
    """Save piped input to the file `into`, since it is read more than once."""
    with _open_pipe(source) as pipe, into.open("xb") as file:
        shutil.copyfileobj(pipe, file)
    return into


def _open_pipe(source: str) -> BinaryIO:
    """Open a pipe without waiting for a writer; some daemons keep an idle FIFO among their logs."""
    if source != STDIN:
        descriptor = os.open(source, os.O_RDONLY | getattr(os, "O_NONBLOCK", 0))
        os.set_blocking(descriptor, True)
    elif sys.stdin is None:
        raise OSError(errno.EBADF, "it is closed")
    else:
        descriptor = os.dup(sys.stdin.fileno())
    return os.fdopen(descriptor, "rb")


def _error_message(source: str, problem: OSError) -> str:
    if isinstance(problem, FileNotFoundError):
        hint = f"; the samples are {', '.join(demo.SAMPLES)}" if source.startswith(demo.PREFIX) else ""
        return f"no such file or directory{hint}"
    return (problem.strerror or str(problem)).lower()
