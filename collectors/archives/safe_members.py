"""Unpacks archives of strangers safely: every file, folder and link is made here, below one folder.

Python's tarfile and zipfile read the headers, and nothing more.  Everything up to the damage is kept, and what is not taken is named.
"""

import errno
import os
import tarfile
import unicodedata
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path, PurePosixPath
from posixpath import normpath
from typing import Any, NamedTuple

from collectors.archives.limits import UnpackLimits
from collectors.archives.tar_source import Stop, TarSource
from ha_report.files.safe_regex import when_used

MOST_LINKS = 40  # that lead from one to the next; Linux follows no more
SHOWN_CHARACTERS = 200  # of a refused name, which can be as long as HEADER_BYTES
_UNUSUAL = when_used(r"/(?:\.{0,2}/|\.\.?$)")  # in a path with a slash before it
# Errors of the system for names that are impossible, or that conflict with each other.
BY_NAMES = (errno.ENAMETOOLONG, errno.EEXIST, errno.ENOTDIR, errno.EISDIR, errno.ELOOP, errno.EINVAL, errno.EILSEQ,
            errno.ENOENT, errno.EPERM, errno.EMLINK)  # fmt: skip


class RefusedMember(NamedTuple):
    """A member that was not unpacked."""

    name: str  # as the archive names it, control characters escaped
    why: str
    is_beyond_limit: bool = False  # nothing else is wrong with it


@dataclass
class Unpacked:
    """The result of unpacking an archive.

    Below `root` are only folders, files of mode 600 with the times in the archive,
    and symbolic links that end below it.
    """

    root: Path  # the archive's one top folder, or else the folder that it was unpacked into
    members: list[str]  # files, then links, as the archive names them, in its order
    refused: list[RefusedMember]
    damage: str | None  # why it was not read to its end, and how far it was
    cut: Path | None = None  # the file in which the damage lies
    dangling: dict[str, str] = field(default_factory=dict)  # refused links: path -> path of what is not there


class Refused(Exception):  # no error: the member is left where it is
    """Says why a member is not unpacked."""


class BeyondLimit(Refused):
    """Says which limit keeps a member from being unpacked."""


@dataclass
class Unpacking(ABC):
    """Unpacks one archive."""

    source: TarSource
    into: Path
    limits: UnpackLimits
    wants: Callable[[str], bool] | None = None  # is asked with the path of each member; that of a folder ends with "/"
    members: dict[Path, str] = field(default_factory=dict)  # place -> name, in the order of the archive
    links: dict[Path, tuple[str, str]] = field(default_factory=dict)  # place -> name and target; made last
    refused: list[RefusedMember] = field(default_factory=list)
    unwanted: int = 0  # members
    tops: set[str] = field(default_factory=set)  # first parts of the paths that were not wanted
    cut: Path | None = None
    dangling: dict[str, str] = field(default_factory=dict)
    folders: dict[tuple[str, ...], Path] = field(default_factory=dict)  # that were made; nothing replaces one

    def run(self) -> Unpacked:
        """Unpack all members, then the links."""
        damage = None
        try:
            for archive, member in self.headers():
                if self.is_wanted(member.name, is_folder=member.isdir()):
                    self.take(archive, member)
        except (tarfile.TarError, Stop) as error:
            damage = str(error)
        damage = self.source.defect or damage
        for place, (name, target) in self.links.items():
            self.make_link(place, name, target)
        for place, (name, target) in self.links.items():
            self.check_link(place, name, target)
        inside = list(self.into.iterdir())
        is_alone = len(inside) == 1 and self.tops <= {inside[0].name}
        top = inside[0] if is_alone and inside[0].is_dir() and not inside[0].is_symlink() else self.into
        names = list(self.members.values())
        return Unpacked(top, names, self.refused, damage and self.so_far(damage), self.cut, self.dangling)

    def is_wanted(self, name: str, *, is_folder: bool) -> bool:
        """Return whether to take a member; one with an unusual name is taken, so that it is checked."""
        path = name.removeprefix("./")
        if self.wants is None or not path.isprintable() or _UNUSUAL.search(f"/{path}"):
            return True
        if self.wants(path.removesuffix("/") + "/" if is_folder else path):
            return True
        self.unwanted += 1
        self.tops.add(path.partition("/")[0])
        return False

    def so_far(self, damage: str) -> str:
        """Return the damage, and how far the archive was read."""
        if not self.members:
            return f"{damage}; nothing could be read"
        return f"{damage}; {len(self.members)} files could be read, the last is {_shown([*self.members.values()][-1])}"

    @abstractmethod
    def headers(self) -> Iterator[tuple[Any, tarfile.TarInfo]]:
        """Yield the header of each member, as tar has it, and what `contents` needs to read the member."""

    @abstractmethod
    def contents(self, archive: Any, member: tarfile.TarInfo) -> Iterator[bytes]:
        """Yield the contents of `member`, the latest that `headers` gave."""

    def take(self, archive: Any, member: tarfile.TarInfo) -> None:
        """Unpack a member, or note why it is refused."""
        try:
            parts = self.parts_of(member.name)
            if member.isdir():
                self.folder(parts)
                return
            place = self.folder(parts[:-1]).joinpath(*parts[-1:])
            self.make_room(place)
            if member.issym():
                self.links[place] = member.name, member.linkname
            elif member.islnk():
                self.link_hard(place, member.name, member.linkname)
            else:
                self.write(archive, member, place)
        except Refused as why:
            self.refused.append(RefusedMember(_shown(member.name), str(why), isinstance(why, BeyondLimit)))
        except OSError as error:
            if error.errno not in BY_NAMES:
                raise  # the disk's fault: what the archive holds is not known then
            self.refuse(member.name, error.strerror or str(error))

    def refuse(self, name: str, why: str) -> None:
        """Note a member that is not unpacked."""
        self.refused.append(RefusedMember(_shown(name), why))

    def parts_of(self, name: str) -> tuple[str, ...]:
        """Return the parts of the path `name`; raise Refused if it leads outside or cannot be shown."""
        if name.startswith("/"):
            raise Refused("its name is absolute")
        if not name.isprintable() and any(unicodedata.category(character) == "Cc" for character in name):
            raise Refused("its name has control characters")
        # Bytes that are not UTF-8 are spelled out: what names the files later must be able to write them.
        spelled = name.encode("utf-8", "surrogateescape").decode("utf-8", "backslashreplace")
        parts = PurePosixPath(spelled).parts
        if ".." in parts:
            raise Refused("its path points outside the archive")
        if len(parts) > self.limits.depth:
            raise BeyondLimit(f"it is nested deeper than {self.limits.depth} folders")
        return parts

    def folder(self, parts: tuple[str, ...]) -> Path:
        """Return the folder `parts`, made if need be."""
        if parts in self.folders:
            return self.folders[parts]
        here = self.into
        for part in parts:
            here = here / part
            try:
                here.mkdir(mode=0o700)
            except FileExistsError:
                if here.is_symlink() or not here.is_dir():
                    raise Refused("a file is in the place of its parent folder") from None
        self.folders[parts] = here
        return here

    def make_room(self, place: Path) -> None:
        """Remove an earlier member at `place`: in a tar the last one counts."""
        if place.is_dir():
            raise Refused("a folder of that name already exists")
        place.unlink(missing_ok=True)
        earlier = self.members.pop(place, None) or self.links.pop(place, ("", ""))[0]
        if earlier:
            self.refuse(earlier, "a later member of the same name replaces it")

    def link_hard(self, place: Path, name: str, target: str) -> None:
        """Make a hard link to an earlier member."""
        there = self.into.joinpath(*self.parts_of(target))
        if there not in self.members:
            self.dangling[normpath(name)] = normpath(target)
            raise Refused(f"it is a link to {_shown(target)}, which is not an earlier member")
        os.link(there, place)
        self.members[place] = name

    def write(self, archive: Any, member: tarfile.TarInfo, place: Path) -> None:
        """Write the contents of `member`, up to damage."""
        if not member.isfile():
            raise Refused(f"it is not a file, folder or link (type {member.type!r})")
        if member.issparse():
            if why := self.source.excess(member.size):
                raise BeyondLimit(f"it is sparse, and with it {why}")
            self.source.holes += member.size
        # Neither owner nor mode are taken over: a set-uid program of a stranger must not come to life here.
        with os.fdopen(os.open(place, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
            self.members[place] = member.name
            try:
                for data in self.contents(archive, member):
                    file.write(data)
            finally:
                self.cut = place if self.source.defect and file.tell() != member.size else self.cut
                file.flush()
                self.date(file.fileno(), member.mtime)

    def date(self, descriptor: int, mtime: float) -> None:
        """Set a file's time to that in the archive: it gives the year to logs without one."""
        try:
            os.utime(descriptor, (mtime, mtime))
        except (OverflowError, ValueError, OSError):
            # No time at all, such as NaN.  The archive's own is the next best: it was made after the file.
            packed = os.fstat(self.source.file.fileno()).st_mtime
            os.utime(descriptor, (packed, packed))

    def make_link(self, place: Path, name: str, target: str) -> None:
        """Make a symbolic link."""
        try:
            place.symlink_to(target)
        except (OSError, ValueError) as error:
            self.refuse(name, getattr(error, "strerror", None) or str(error))
        else:
            self.members[place] = name

    def check_link(self, place: Path, name: str, target: str) -> None:
        """Remove the link at `place` if it leads outside or nowhere.

        Only when all are there: each can look harmless alone, and lead out through another.
        """
        if place in self.members and (why := self.astray(place)):
            self.dangling[normpath(name)] = normpath(f"{name}/../{target}")
            place.unlink()
            del self.members[place]
            self.refuse(name, f"it is a link to {_shown(target)}, which {why}")

    def astray(self, link: Path) -> str | None:
        """Return what is wrong with where a link leads, None if nothing is.

        It is followed step by step, and not a step further than to the folder's edge: what is outside is not even
        looked at.  os.path.realpath takes as many steps as an archive has links.
        """
        root, here = str(self.into), str(link.parent)
        steps, links = _steps(str(link)), 1
        while steps:
            step = steps.pop()
            if step == "/":
                return "points outside the archive"
            here = os.path.dirname(here) if step == ".." else f"{here}/{step}"  # noqa: PTH120 - many times as fast
            if here != root and not here.startswith(f"{root}/"):
                return "points outside the archive"
            more = _steps(here)
            if more and (links := links + 1) > MOST_LINKS:
                return "leads nowhere"
            steps += more
            here = os.path.dirname(here) if more else here  # noqa: PTH120
        end = Path(here)
        if not end.exists():
            return "leads nowhere"
        return "points to one of its own parent folders" if link.is_relative_to(end) else None


def _steps(link: str) -> list[str]:
    """Return the parts of a link's target, the last one first; none if `link` is no link."""
    try:
        target = os.readlink(link)  # noqa: PTH115 - many times as fast
    except OSError:
        return []
    if target.startswith("/"):
        return ["/"]
    return [step for step in reversed(target.split("/")) if step not in ("", ".")] or ["."]


def _shown(name: str) -> str:
    """Return `name` in a form that does no harm on a terminal."""
    escaped = "".join(c if c.isprintable() else c.encode("unicode_escape").decode() for c in name[:SHOWN_CHARACTERS])
    return escaped + "…" * (len(name) > SHOWN_CHARACTERS)
