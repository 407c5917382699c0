"""What a message names, and which kind of error it reports, whichever program wrote it."""

import posixpath
from enum import Enum
from typing import NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.nodes.node_network import Ip, ip_of

_SEARCHED = 2048  # characters of a message
_HIGHEST_PORT = 65535
_IN_PATH = r"[\w.+@%~/-]|&(?![a-z]+;)(?=\w)"  # R&D, but no entity of XML and no operator of the shell
_PATH = when_used(rf"(?<![\w.:/*~-])/[\w.+@%~-](?:{_IN_PATH})*(?!{_IN_PATH}|\()")
_RELATIVE = when_used(r"(?<![\w./])\./([\w.+-]*\w)")
_ADDRESS = when_used(
    r"(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}(?!\.?\d)|(?<![\w:])(?:[0-9a-fA-F]{0,4}:){2,7}[0-9a-fA-F]{1,4}\b"
)
_PORT = when_used(
    r"(?i)(?:\d\.\d{1,3}|[\]*]|localhost):(\d{2,5})\b|\bport\W{1,3}(?:is |number )?(\d{2,5})\b|\btcp/(\d{2,5})\b|\b(\d{2,5})/tcp|-(\d{4,5})[\"\]]"
)
_WORD = when_used(r"(?<![\w./-])[A-Za-z][\w.-]*\w")
_LINE = when_used(
    r"(?P<path>/[\w.+@/-]+)(?::|\W{1,3}(?:at )?line )(?P<line>\d{1,6})\b|\bline (?P<line_2>\d{1,6}),? (?:of|in) (?:file )?\W?(?P<path_2>/[\w.+@/-]*\w)"
)
_PROGRAM = when_used(
    r"(?i)\b(?:command|program|executable|binary):? ['\"]?([\w.+-]+)['\"]?\W*$|(?<![\w/.-])([\w.+-]+): (?:command )?not found"
)
_LIBRARY = when_used(r"(?<![\w/])lib[\w+.-]{1,60}?\.so\b(?:\.\d+)*")


class Error(Enum):
    """Kinds of errors that the facts of a node can confirm; the values find them, mostly by strerror(3) and gai_strerror(3)."""

    MISSING = r"no such file|not found|(?:not|n't) exist|\bmissing\b|(?:not|n't|unable to) (?:find|locate)|ENOENT|not installed|open shared object"
    DENIED = (
        r"permission|not permitted|access denied|EACCES|(?:not|n't) (?:be )?(?:writ|read|execut|accessible)|un(?:writ|read)able|must be (?:writ|read)"
        r"|\bownership|owned by|world access|errno[:= ]+13\b"
    )
    NO_SPACE = r"no space|is full|disk full|ENOSPC|out of (?:disk )?space|errno[:= ]+28\b"
    READ_ONLY = r"read-?only file ?system|EROFS"
    EXHAUSTED = r"too many open files|cannot allocate memory|resource temporarily unavailable|E[MN]FILE|ENOMEM"
    IN_USE = r"already in use|address in use|EADDRINUSE"
    NOT_LOCAL = r"cannot assign requested address|address not available|EADDRNOTAVAIL"
    UNREACHABLE = r"network is unreachable|no route to host|E(?:NET|HOST)UNREACH"
    NO_ANSWER = r"connection (?:refused|timed out)|(?:not|n't|unable to|failed to) connect"
    UNRESOLVED = (
        r"name or service not known|name resolution|(?:not|n't|unable to|failed to) (?:resolve|translate)|unknown host"
        r"|host not found|no address associated|getaddrinfo|gethostbyname|no such host"
    )


_ERRORS = {error: when_used(error.value.lower()) for error in Error}  # for lower case: to ignore case is much slower


class Message(NamedTuple):
    """A text, with the errors that it reports."""

    words: str
    errors: frozenset[Error] = frozenset()

    @classmethod
    def of(cls, text: str) -> "Message":
        """Return the message that a program wrote."""
        words = text[:_SEARCHED].replace(" /run/systemd/unit-root/", " /")  # where systemd prepares a sandbox
        lower = words.lower()
        return cls(words, frozenset(error for error, pattern in _ERRORS.items() if pattern.search(lower)))

    @property
    def paths(self) -> list[str]:
        """The absolute paths in it."""
        return list(dict.fromkeys(posixpath.normpath(path.rstrip(".")) for path in _PATH.findall(self.words)))

    @property
    def lines(self) -> list[tuple[str, int]]:
        """The files in it that come with the number of a line."""
        matches = _LINE.finditer(self.words)
        return [(match["path"] or match["path_2"], int(match["line"] or match["line_2"])) for match in matches]

    @property
    def file_names(self) -> list[str]:
        """The words in it that look like the name of a file without its folder."""
        speaker = self.words.partition(".service: ")[0] + ".service"  # systemd begins each message with its unit
        return [*_RELATIVE.findall(self.words), *(name for name in self.names if "." in name and name != speaker)]

    @property
    def addresses(self) -> list[Ip]:
        """The addresses in it that can be of another machine."""
        found = filter(None, map(ip_of, _ADDRESS.findall(self.words)))
        return [ip for ip in dict.fromkeys(found) if not (ip.is_loopback or ip.is_unspecified)]

    @property
    def ports(self) -> list[int]:
        """The ports in it."""
        numbers = (int("".join(groups)) for groups in _PORT.findall(self.words))
        return [port for port in dict.fromkeys(numbers) if port <= _HIGHEST_PORT]

    @property
    def names(self) -> list[str]:
        """Its words outside paths: any of them can be the name of a host, an account or a program."""
        return list(dict.fromkeys(_WORD.findall(self.words)))

    @property
    def programs(self) -> list[str]:
        """The programs in it that have no path: the shell searches for these."""
        return ["".join(groups) for groups in _PROGRAM.findall(self.words)]

    @property
    def libraries(self) -> list[str]:
        """The shared libraries in it that have no path: the loader searches for these."""
        return list(dict.fromkeys(_LIBRARY.findall(self.words)))
