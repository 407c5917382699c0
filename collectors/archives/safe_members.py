"""Unpacks untrusted archives safely: this module creates every file and link itself, inside one directory.

tarfile and zipfile only parse the archive.  Everything before any damage is kept, and refused members are listed.
"""

import errno
import os
import shutil
import tarfile
import unicodedata
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from posixpath import normpath
from typing import Any, NamedTuple

from collectors.archives.limits import UnpackLimits
from collectors.archives.tar_source import StopUnpacking, TarSource, TooManyMembers
from ha_report.common.safe_regex import lazy_compile

COUNT_AHEAD_AFTER = 2000  # unpacked members; few archives have more, so few are read twice
MAX_LINKS = 40  # in a chain of symbolic links, as in Linux
SHOWN_CHARACTERS = 200  # of a refused name, which can be as long as HEADER_BYTES
_NON_CANONICAL_PATH = lazy_compile(r"/(?:\.{0,2}/|\.\.?$)")  # in a path with a slash before it
# OS errors caused by invalid or conflicting member names.
NAME_ERRORS = (errno.ENAMETOOLONG, errno.EEXIST, errno.ENOTDIR, errno.EISDIR, errno.ELOOP, errno.EINVAL, errno.EILSEQ,
            errno.ENOENT, errno.EPERM, errno.EMLINK)  # fmt: skip


class RefusedMember(NamedTuple):
    """A member that was not unpacked."""

    name: str  # as the archive names it, control characters escaped
    why: str
    is_beyond_limit: bool = False  # nothing else is wrong with it


@dataclass
class UnpackResult:
    """The result of unpacking an archive.

    `root` contains only directories, files with mode 600 and their archived times, and symbolic links that stay inside
    it.
    """

    root: Path  # the archive's one top directory, or else the directory that it was unpacked into
    members: list[str]  # files, then links, as the archive names them, in its order
    refused: list[RefusedMember]
    damage: str | None  # why and where reading ended early
    cut: Path | None = None  # the file that the damage truncated
    dangling: dict[str, str] = field(default_factory=dict)  # refused link -> its missing target


class Refused(Exception):  # the member is skipped
    """A member is not unpacked; the message gives the reason."""


class BeyondLimit(Refused):
    """A member is not unpacked because it exceeds a limit."""


@dataclass
class Unpacker(ABC):
    """Unpacks one archive."""

    source: TarSource
    into: Path
    limits: UnpackLimits
    wants: Callable[[str], bool] | None = None  # filters members by path; a directory's ends with "/"
    count_ahead: Callable[[], None] = lambda: None  # raises TooManyMembers
    members: dict[Path, str] = field(default_factory=dict)  # path -> name, in archive order
    links: dict[Path, tuple[str, str]] = field(default_factory=dict)  # path -> name and target; created last
    refused: list[RefusedMember] = field(default_factory=list)
    unwanted: int = 0  # members
    skipped_top_entries: set[str] = field(default_factory=set)  # first parts of the paths that were not wanted
    cut: Path | None = None
    dangling: dict[str, str] = field(default_factory=dict)
    folders: dict[tuple[str, ...], Path] = field(default_factory=dict)  # those created so far; they are never replaced

    def run(self) -> UnpackResult:
        """Unpack all members, then the links."""
        damage = None
        try:
            for count, (archive, member) in enumerate(self.wanted_members()):
                if count == COUNT_AHEAD_AFTER:
                    self.count_ahead()
                self.unpack_member(archive, member)
        except TooManyMembers as error:
            damage = str(error)
            self.discard()
        except (tarfile.TarError, StopUnpacking) as error:
            damage = str(error)
        damage = self.source.defect or damage
        for destination, (name, target) in self.links.items():
            self.make_link(destination, name, target)
        for destination, (name, target) in self.links.items():
            self.check_link(destination, name, target)
        top_entries = list(self.into.iterdir())
        has_single_top = len(top_entries) == 1 and self.skipped_top_entries <= {top_entries[0].name}
        if has_single_top and top_entries[0].is_dir() and not top_entries[0].is_symlink():
            top = top_entries[0]
        else:
            top = self.into
        names = list(self.members.values())
        return UnpackResult(
            root=top,
            members=names,
            refused=self.refused,
            damage=damage and self.describe_damage(damage),
            cut=self.cut,
            dangling=self.dangling,
        )

    def wanted_members(self) -> Iterator[tuple[Any, tarfile.TarInfo]]:
        """Yield those of `headers` that are to be unpacked."""
        return (row for row in self.headers() if self.is_wanted(row[1].name, is_folder=row[1].isdir()))

    def discard(self) -> None:
        """Remove all that was unpacked."""
        for top in {parts[0] for parts in self.folders if parts}:
            shutil.rmtree(self.into / top)
        for path in self.members:
            if path.parent == self.into:
                path.unlink()
        self.members, self.links, self.refused, self.dangling = {}, {}, [], {}

    def is_wanted(self, name: str, *, is_folder: bool) -> bool:
        """Return whether to process a member; unusual names always pass, so that they are checked and reported."""
        path = name.removeprefix("./")
        if self.wants is None or not path.isprintable() or _NON_CANONICAL_PATH.search(f"/{path}"):
            return True
        listed_path = path.removesuffix("/") + "/" if is_folder else path
        if self.wants(listed_path):
            return True
        self.unwanted += 1
        self.skipped_top_entries.add(path.partition("/")[0])
        return False

    def describe_damage(self, damage: str) -> str:
        """Return the damage, and how far the archive was read."""
        if not self.members:
            return f"{damage}; nothing could be read"
        return (
            f"{damage}; {len(self.members)} files could be read, the last is {_printable([*self.members.values()][-1])}"
        )

    @abstractmethod
    def headers(self) -> Iterator[tuple[Any, tarfile.TarInfo]]:
        """Yield each member's tar-style header, with the handle that `contents` needs."""

    @abstractmethod
    def contents(self, archive: Any, member: tarfile.TarInfo) -> Iterator[bytes]:
        """Yield the contents of `member`, which `headers` has just yielded."""

    def unpack_member(self, archive: Any, member: tarfile.TarInfo) -> None:
        """Unpack a member, or note why it is refused."""
        try:
            parts = self.parts_of(member.name)
            if member.isdir():
                self.ensure_folder(parts)
                return
            destination = self.ensure_folder(parts[:-1]).joinpath(*parts[-1:])
            self.remove_earlier(destination)
            if member.issym():
                self.links[destination] = member.name, member.linkname
            elif member.islnk():
                self.make_hard_link(destination, member.name, member.linkname)
            else:
                self.write(archive, member, destination)
        except Refused as why:
            self.refused.append(RefusedMember(_printable(member.name), str(why), isinstance(why, BeyondLimit)))
        except OSError as error:
            if error.errno not in NAME_ERRORS:
                raise  # a problem of the disk, not of the member
            self.refuse(member.name, error.strerror or str(error))

    def refuse(self, name: str, why: str) -> None:
        """Note a member that is not unpacked."""
        self.refused.append(RefusedMember(_printable(name), why))

    def parts_of(self, name: str) -> tuple[str, ...]:
        """Return the parts of the path `name`; raise Refused if it leads outside or cannot be shown."""
        if name.startswith("/"):
            raise Refused("its name is absolute")
        if not name.isprintable() and any(unicodedata.category(character) == "Cc" for character in name):
            raise Refused("its name has control characters")
        # Escape bytes that are not UTF-8, so that outputs can encode the name.
        escaped = name.encode("utf-8", "surrogateescape").decode("utf-8", "backslashreplace")
        parts = PurePosixPath(escaped).parts
        if ".." in parts:
            raise Refused("its path points outside the archive")
        if len(parts) > self.limits.depth:
            raise BeyondLimit(f"it is nested deeper than {self.limits.depth} directories")
        return parts

    def ensure_folder(self, parts: tuple[str, ...]) -> Path:
        """Return the directory `parts`, made if need be."""
        if parts in self.folders:
            return self.folders[parts]
        current = self.into
        for part in parts:
            current = current / part
            try:
                current.mkdir(mode=0o700)
            except FileExistsError:
                if current.is_symlink() or not current.is_dir():
                    raise Refused("a file is in the place of its parent directory") from None
        self.folders[parts] = current
        return current

    def remove_earlier(self, destination: Path) -> None:
        """Remove an earlier member at `destination`: in a tar the last one counts."""
        if destination.is_dir():
            raise Refused("a directory of that name already exists")
        destination.unlink(missing_ok=True)
        earlier = self.members.pop(destination, None) or self.links.pop(destination, ("", ""))[0]
        if earlier:
            self.refuse(earlier, "a later member of the same name replaces it")

    def make_hard_link(self, destination: Path, name: str, target: str) -> None:
        """Make a hard link to an earlier member."""
        original = self.into.joinpath(*self.parts_of(target))
        if original not in self.members:
            self.dangling[normpath(name)] = normpath(target)
            raise Refused(f"it is a link to {_printable(target)}, which is not an earlier member")
        if original.parent != destination.parent:  # it is then read as a file of its own
            self.count_implied_bytes(original.stat().st_size, "a hard link")
        os.link(original, destination)
        self.members[destination] = name

    def count_implied_bytes(self, size: int, kind: str) -> None:
        """Count contents that the archive does not hold towards its limits."""
        if why := self.source.exceeded_limit(size):
            raise BeyondLimit(f"it is {kind}, and with it {why}")
        self.source.implied_bytes += size

    def write(self, archive: Any, member: tarfile.TarInfo, destination: Path) -> None:
        """Write the contents of `member`, up to damage."""
        if not member.isfile():
            raise Refused(f"it is not a file, directory or link (type {member.type!r})")
        if member.issparse():
            self.count_implied_bytes(member.size, "sparse")
        # Ignore the owner and mode, so that an untrusted archive cannot create a setuid program.
        with os.fdopen(os.open(destination, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            self.members[destination] = member.name
            try:
                for data in self.contents(archive, member):
                    file.write(data)
            finally:
                if self.source.defect and file.tell() != member.size:
                    self.cut = destination
                file.flush()
                self.set_mtime(file.fileno(), member.mtime)

    def set_mtime(self, descriptor: int, mtime: float) -> None:
        """Set a file's time to that in the archive: it gives the year to logs without one."""
        try:
            os.utime(descriptor, (mtime, mtime))
        except OverflowError, ValueError, OSError:
            # The time is invalid, such as NaN.  Fall back to the archive's modification time.
            archive_mtime = os.fstat(self.source.file.fileno()).st_mtime
            os.utime(descriptor, (archive_mtime, archive_mtime))

    def make_link(self, destination: Path, name: str, target: str) -> None:
        """Make a symbolic link."""
        try:
            destination.symlink_to(target)
        except (OSError, ValueError) as error:
            self.refuse(name, getattr(error, "strerror", None) or str(error))
        else:
            self.members[destination] = name

    def check_link(self, destination: Path, name: str, target: str) -> None:
        """Remove the link at `destination` if it leads outside or nowhere.

        Call this after all links exist: links that are harmless alone can escape in combination.
        """
        if destination in self.members and (why := self.link_problem(destination)):
            self.dangling[normpath(name)] = normpath(f"{name}/../{target}")
            destination.unlink()
            del self.members[destination]
            self.refuse(name, f"it is a link to {_printable(target)}, which {why}")

    def link_problem(self, link: Path) -> str | None:
        """Return why a link's target is unacceptable; None if it is fine.

        The link is resolved step by step, without touching anything outside the directory.  os.path.realpath would
        follow a chain of any length.
        """
        root, current = str(self.into), str(link.parent)
        steps, links = _target_parts(str(link)), 1
        while steps:
            step = steps.pop()
            if step == "/":
                return "points outside the archive"
            current = os.path.dirname(current) if step == ".." else f"{current}/{step}"  # noqa: PTH120 - many times as fast
            if current != root and not current.startswith(f"{root}/"):
                return "points outside the archive"
            target_parts = _target_parts(current)
            if target_parts and (links := links + 1) > MAX_LINKS:
                return "leads nowhere"
            steps += target_parts
            if target_parts:
                current = os.path.dirname(current)  # noqa: PTH120
        end = Path(current)
        if not end.exists():
            return "leads nowhere"
        if not link.is_relative_to(end):
            return None
        return "points to one of its own parent directories"


def _target_parts(link: str) -> list[str]:
    """Return the parts of a link's target, the last one first; none if `link` is not a link."""
    try:
        target = os.readlink(link)  # noqa: PTH115 - many times as fast
    except OSError:
        return []
    if target.startswith("/"):
        return ["/"]
    return [step for step in reversed(target.split("/")) if step not in ("", ".")] or ["."]


def _printable(name: str) -> str:
    """Escape and shorten `name` for safe display on a terminal."""
    escaped = "".join(c if c.isprintable() else c.encode("unicode_escape").decode() for c in name[:SHOWN_CHARACTERS])
    if len(name) > SHOWN_CHARACTERS:
        return escaped + "…"
    return escaped
