"""The kinds of rows in needs.txt, with names for their words.  docs/reference/bundle-files.md describes the file.

An `origin` is the file that names the thing, OBSERVED or DECLARED.  A word that a row lacks is empty, or 0.
"""

from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Need

OBSERVED = "process"  # the origin of a need that a running process shows
DECLARED = "-"  # the origin of one in the parameters or the unit


class PathNeed(NamedTuple):
    """A file or directory of a service; `kind` says what the service does with it."""

    kind: str
    path: str
    origin: str
    name_in_script: str  # of a module or command
    source: Source

    @classmethod
    def of(cls, row: Need) -> PathNeed:
        """Read a row whose kind is about a path."""
        path, origin, name_in_script = _words(row, 3)
        return cls(row.kind, path, origin, name_in_script, row.source)


class EndpointNeed(NamedTuple):
    """A server that a service names or is connected to, or an address that it listens on."""

    kind: str
    endpoint: str  # HOST or HOST:PORT
    origin: str
    source: Source

    @classmethod
    def of(cls, row: Need) -> EndpointNeed:
        """Read a row of the kind host, peer or binds."""
        endpoint, origin = _words(row, 2)
        return cls(row.kind, endpoint, origin, row.source)

    @property
    def host(self) -> str:
        """The name or address."""
        return self.endpoint.partition(":")[0]

    @property
    def port(self) -> int | None:
        """The port, if one is given."""
        port = self.endpoint.partition(":")[2][:5]
        return int(port) if port.isdecimal() else None


class NamedNeed(NamedTuple):
    """An account, a group, a setting, or the directory of a Python distribution."""

    name: str
    origin: str
    source: Source

    @classmethod
    def of(cls, row: Need) -> NamedNeed:
        """Read a row whose kind is about a name."""
        name, origin = _words(row, 2)
        return cls(name, origin, row.source)


class NumericNeed(NamedTuple):
    """A configured port or limit, or a measurement of the running service."""

    value: int
    origin: str
    source: Source

    @classmethod
    def of(cls, row: Need) -> NumericNeed:
        """Read a row whose kind is about a number."""
        value, origin = _words(row, 2)
        return cls(_number(value), origin, row.source)


class ServiceProcess(NamedTuple):
    """A running process of a service."""

    pid: int
    program: str

    @classmethod
    def of(cls, row: Need) -> ServiceProcess:
        """Read a row of the kind process."""
        pid, program = _words(row, 2)
        return cls(_number(pid), program)


class Checksums(NamedTuple):
    """The keyed checksums of the parts of a file; "-" for a part that it lacks."""

    key_name: str  # only checksums with the same key can be compared
    settings: str
    neutral_settings: str  # without the node's own name, addresses and ID
    secrets: str
    names: str
    values: str


class FileDigest(NamedTuple):
    """What can be compared of a file whose text stays on its node."""

    path: str
    checksums: Checksums
    source: Source

    @classmethod
    def of(cls, row: Need) -> FileDigest:
        """Read a row of the kind digest."""
        path, *checksums = _words(row, 1 + len(Checksums._fields))
        return cls(path, Checksums(*checksums), row.source)


class FileSyntax(NamedTuple):
    """The rules of common syntaxes that a file of settings breaks."""

    path: str
    broken_rules: tuple[str, ...]
    source: Source

    @classmethod
    def of(cls, row: Need) -> FileSyntax:
        """Read a row of the kind syntax."""
        path, *broken_rules = row.thing.split()
        return cls(path, tuple(broken_rules), row.source)


class PublicKey(NamedTuple):
    """The public key in a key file or certificate."""

    checksum: str
    path: str
    source: Source

    @classmethod
    def of(cls, row: Need) -> PublicKey:
        """Read a row of the kind key or certified."""
        checksum, path = _words(row, 2)
        return cls(checksum, path, row.source)


class PathAccess(NamedTuple):
    """What an account may do with a path."""

    path: str
    account: str
    letters: str  # the flags of test(1) that passed; "-" if none did
    source: Source

    @classmethod
    def of(cls, row: Need) -> PathAccess:
        """Read a row of the kind access."""
        path, account, letters = _words(row, 3)
        return cls(path, account, letters, row.source)


class Ownership(NamedTuple):
    """The owner, mode and times of a tested path."""

    owner: str
    group: str
    mode: str  # in octal
    modified_s: int
    created_s: int  # 0: the file system does not record it
    source: Source

    @classmethod
    def of(cls, row: Need) -> Ownership:
        """Read a row of the kind status."""
        _path, owner, group, mode, modified, created = _words(row, 6)
        return cls(owner, group, mode, _number(modified), _number(created), row.source)

    @property
    def rights(self) -> str:
        """Owner, group and mode, such as "root:adm 640"."""
        return f"{self.owner}:{self.group} {self.mode}"


class SymbolicLink(NamedTuple):
    """A symbolic link, and where it finally leads."""

    path: str
    target: str
    source: Source

    @classmethod
    def of(cls, row: Need) -> SymbolicLink:
        """Read a row of the kind link."""
        path, target = _words(row, 2)
        return cls(path, target, row.source)


class PackagedFile(NamedTuple):
    """A file, and the package that owns it."""

    path: str
    package: str

    @classmethod
    def of(cls, row: Need) -> PackagedFile:
        """Read a row of the kind package."""
        return cls(*_words(row, 2))


class NameLookup(NamedTuple):
    """What a host name resolves to."""

    answers: tuple[str, ...]  # addresses; or "none" if there is no such name, and "unknown" if the look-up failed
    source: Source

    @classmethod
    def of(cls, row: Need) -> NameLookup:
        """Read a row of the kind address."""
        _name, *answers = row.thing.split()
        return cls(tuple(answers), row.source)

    @property
    def first_answer(self) -> str:
        """The address that a client would try first, or why there is none."""
        return next(iter(self.answers), "")


class ConfigTestResult(NamedTuple):
    """How a service's own test of a configuration file ended."""

    exit_status: str
    program: str
    source: Source

    @classmethod
    def of(cls, row: Need) -> ConfigTestResult:
        """Read a row of the kind config-test."""
        _path, exit_status, program = _words(row, 3)
        return cls(exit_status, program, row.source)


def _words(row: Need, count: int) -> list[str]:
    """Return exactly `count` words; another version's collector may have written more or fewer."""
    words = row.thing.split(" ", count)[:count]
    return words + [""] * (count - len(words))


def _number(word: str) -> int:
    digits = word[:20]
    return int(digits) if digits.isdecimal() else 0
