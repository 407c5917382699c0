"""Extracts paths, addresses, ports, accounts and other names from the message of any program."""

import posixpath
from typing import NamedTuple

from ha_report.cluster.nodes.node_network import Ip, ip_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.error_classes import Error as Error  # noqa: PLC0414 - used together with Message

_HIGHEST_PORT = 65535
_PATH_CHARACTER = r"[\w.+@%~/-]|&(?![a-z]+;)(?=\w)"  # R&D, but no entity of XML and no operator of the shell
# A space counts as part of a directory's name if the path goes on after it, up to a colon or a quote.  A program's does not.
_SPACED_PATH = r"(?!\S{0,40}bin/|/dev/)/[\w.+@/-]{0,200}\w(?: (?!read/)[\w-]{2,40}/[\w.+@/-]{1,200}){1,3}(?=[:'\"])"
_PATH = lazy_compile(
    rf"(?:(?<![\w.:/*~-])|(?<=\bunix:))(?=/)(?:{_SPACED_PATH}|/[\w.+@%~-](?:{_PATH_CHARACTER})*)(?!{_PATH_CHARACTER}|\()"
)
_RELATIVE_PATH = lazy_compile(r"(?<![\w./])\./([\w.+-]*\w)")
_ADDRESS = lazy_compile(
    r"(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}(?!\.?\d)|(?<![\w:])(?:[0-9a-fA-F]{0,4}:){2,7}[0-9a-fA-F]{1,4}\b"
)
_PORT = lazy_compile(
    r"(?i)(?:\d\.\d{1,3}|[\]*]|localhost|::|tcp )[:@#](\d{2,5})\b|\bport\W{1,3}(?:is |number )?(\d{2,5})\b|\btcp/(\d{2,5})\b|\b(\d{2,5})/tcp|-(\d{4,5})[\"\]]"
    r"|\([\w.*:'\"]{1,45}, (\d{2,5})\)"
)
_WORD = lazy_compile(r"(?<![\w./-])[A-Za-z][\w.-]*\w")
_FILE_AND_LINE = lazy_compile(
    rf"(?P<path>(?<![\w./-])(?=/){_SPACED_PATH}|/[\w.+@/-]+)"
    r"(?::|\W{1,3}(?:at )?line )(?P<line>\d{1,6})\b|\bline (?P<line_2>\d{1,6}),? (?:of|in) (?:file )?\W?(?P<path_2>/[\w.+@/-]*\w)"
)
_PROGRAM = lazy_compile(
    r"(?i)\b(?:command|program|executable|binary):? ['\"]?([\w.+-]+)['\"]?\W*$|(?<![\w/.-])([\w.+-]+): (?:command )?not found"
)
_ACCOUNT = lazy_compile(r"(?i)\b(?:for user |(?:user|role|account) (?=['\"]))['\"]?(\w[\w.-]*)")
_HOST = lazy_compile(
    r"(?i)(?:\b(?:host(?: ?name)?|resolve|lookup|connect to|reach|upstream|address)[:=]? ?['\"]?|://)([a-z][\w-]*(?:\.[\w-]+)+)"
)
_LIBRARY = lazy_compile(r"(?<![\w/])lib[\w+.-]{1,60}?\.so\b(?:\.\d+)*")


class Message(NamedTuple):
    """A text, with the errors that it reports."""

    words: str
    errors: frozenset[Error] = frozenset()

    @property
    def paths(self) -> list[str]:
        """The absolute paths in it."""
        return list(dict.fromkeys(posixpath.normpath(path.rstrip(".")) for path in _PATH.findall(self.words)))

    @property
    def lines(self) -> list[tuple[str, int]]:
        """The files in it that come with the number of a line."""
        matches = _FILE_AND_LINE.finditer(self.words)
        return [(match["path"] or match["path_2"], int(match["line"] or match["line_2"])) for match in matches]

    @property
    def file_names(self) -> list[str]:
        """The words in it that look like the name of a file without its folder."""
        unit = self.words.partition(".service: ")[0] + ".service"  # systemd begins each message with its unit
        return [*_RELATIVE_PATH.findall(self.words), *(name for name in self.names if "." in name and name != unit)]

    @property
    def addresses(self) -> list[Ip]:
        """The addresses in it, except loopback and unspecified ones."""
        addresses = filter(None, map(ip_of, _ADDRESS.findall(self.words)))
        return [ip for ip in dict.fromkeys(addresses) if not (ip.is_loopback or ip.is_unspecified)]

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

    @property
    def accounts(self) -> list[str]:
        """The accounts in it."""
        return _ACCOUNT.findall(self.words)

    @property
    def hosts(self) -> list[str]:
        """The qualified host names in it."""
        return _HOST.findall(self.words)
