"""The description of a daemon: how to set it up, and what a fault can aim at."""

import tomllib
from dataclasses import dataclass, field
from pathlib import Path
from posixpath import dirname
from shlex import quote

FOLDER = Path(__file__).parent / "programs"


@dataclass(frozen=True)
class Program:
    """One TOML file. A fault applies only if the fields that it needs are set."""

    name: str
    language: str
    packages: list[str]
    unit: str
    files: dict[str, str]  # path and text; the first is the main configuration
    setup: str = ""  # shell code, run last
    user: str = ""  # made if the package does not make it
    root: bool = False  # opens its files as root, so that permissions do not stop it
    port: int = 0  # on the first 127.0.0.1 in its files
    udp: bool = False
    resolves: bool = False  # accepts a host name for that address
    directive: str = ""  # a word to misspell
    value: list[str] = field(default_factory=list)  # a directive, its value, and a bad one
    reads: str = ""  # another file that it needs
    tls: str = ""  # gets a pair of files: this path with .crt and .key
    data: str = ""  # a folder that it needs
    state: str = ""  # a file that it writes, and reads at the next start
    log: str = ""
    pid: str = ""
    lock: str = ""
    module: str = ""  # a library or module that no other program of its set needs
    survives: list[str] = field(default_factory=list)  # faults that are not worth trying
    never: list[str] = field(default_factory=list)  # faults that would bring back a default which names an outside host

    @property
    def config(self) -> str:
        """The path of the main configuration."""
        return next(iter(self.files))

    def setup_code(self) -> str:
        """Return shell code that configures the program on a node, with files that look a month old."""
        owner = self.user or "root"
        code = [f"id {owner} >/dev/null 2>&1 || useradd --system {owner}"]
        code += [write(path, text) for path, text in self.files.items()]
        code += [
            f"install -d -o {owner} {path}" for path in (self.data, dirname(self.log)) if path not in ("", "/var/log")
        ]
        if self.tls:
            code += [
                f"install -o {owner} -m {mode} /tmp/tls.{end} {self.tls}.{end}"
                for end, mode in (("crt", 644), ("key", 600))
            ]
        code.append(self.setup)
        old = [*self.files, self.reads, self.data, f"{self.tls}.*" if self.tls else ""]
        code.append(f"touch -c -d '30 days ago 12:00' {' '.join(old)}")
        return "\n".join(code)


def write(path: str, text: str) -> str:
    """Return shell code that writes a file."""
    return f"mkdir -p {dirname(path)}; printf %s {quote(text)} >{path}"


def load(set_name: str) -> list[Program]:
    """Return the programs of a set."""
    return [
        Program(name=path.stem, **tomllib.loads(path.read_text())) for path in sorted(FOLDER.glob(f"{set_name}/*.toml"))
    ]
