"""The shapes of values that are known to be harmless: numbers, switches, paths, addresses, known names and keywords.

A number is harmless if it has a unit, is round or at most 65535, or stands under a name such as max_size.  A URL stays
without its login, its query and any generated part.  A path stays if it has a usual directory or ending, or stands under a
name such as data_directory, unless a part of it looks generated.  The bundle's nodes, resources, hosts and accounts are
harmless in configurations, but not in command lines.
"""

import ipaddress
import re
from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from collectors.redaction.settings.keywords import SWITCHES, is_keyword
from collectors.redaction.settings.names import SECRET_KINDS, SettingKind, setting_kind
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import MASKED
from ha_report.files.sudo_arguments import Span, looks_generated
lazy from collectors.redaction.host_names import AMBIGUOUS_TLDS, CERTAIN_TLDS


class KnownNames(NamedTuple):
    """The names that occur in a bundle, in lower case."""

    nodes: frozenset[str] = frozenset()
    others: frozenset[str] = frozenset()  # hosts, accounts and resources

    def has(self, word: str) -> bool:
        """Return whether a word is one of these names."""
        return word.lower() in self.nodes or word.lower() in self.others


_UNIT = r"(?i:[kmgtp]i?(?:b(?:it|ps)?)?s?|b|bytes?|[mun]?s|secs?|mins?|[hdwy]|r/[sm]|%)"
_NUMBER = lazy_compile(rf"[+-]?(?P<whole>\d{{1,20}})(?:\.\d{{1,3}}){{0,2}}(?P<unit>{_UNIT})?|\d{{1,5}}-\d{{1,5}}")
_HIGHEST_PORT = 65535
_IPV4 = lazy_compile(r"(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?:/\d{1,2})?(?![\w.])")
_IPV6 = lazy_compile(r"-?\[?(?P<address>[0-9A-Fa-f:.]{2,45})\]?(?:[:/]\d{1,5})?")
_LISTENER = lazy_compile(r"(?:\*|::|\d{1,3}(?:\.\d{1,3}){3})?:(?P<port>\d{1,5})(?:-\d{1,5})?")
_MAC = lazy_compile(r"[0-9A-Fa-f]{2}(?::[0-9A-Fa-f]{2}){5}")
_HOST = lazy_compile(r"(?:\*?\.)?[a-z0-9][a-z0-9-]{0,62}(?:\.[a-z0-9][a-z0-9-]{0,62}){0,8}\.(?P<ending>[a-z]{2,12})\.?")
_PATH = lazy_compile(r"[-+!@]{0,2}(?:~|\.{1,2}|\$\{?\w+\}?|%\w)?/[\w./@+*%${}~-]*")
_USUAL_FOLDER = lazy_compile(
    r"[^/]*/(?:etc|var|usr|run|opt|srv|home|root|tmp|dev|proc|sys|mnt|media|s?bin|lib|lib64|boot|data|u0\d|hana|sapmnt)(?:/|$)"
)
_FILE = lazy_compile(
    r"[\w./*@%${}+-]*\.(?:conf|cfg|cnf|cf|ini|xml|ya?ml|toml|json|properties|env|ora|d|ext|log|pid|sock|socket|service|target"
    r"|mount|timer|pem|crt|cer|key|jks|p12|pfx|keytab|so|jar|war|py|sh|pl|rb|js|php|html?|txt|db|rdb|aof|sql|lock|types|load)"
)
_SEGMENT = lazy_compile(r"[A-Za-z0-9]{8,}")
_TOKEN = lazy_compile(r"(?=.*\d[A-Za-z]+\d)\w{12,}")
_RANDOM = lazy_compile(rf"{_TOKEN.pattern}|[A-Za-z]+\d{{4,}}")
_UUID = lazy_compile(r"[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}")
_VARIABLE = lazy_compile(r"\$[A-Z_]{2,40}\d?|\$\{[A-Za-z_][\w.]{0,60}\}")
_SHORT_TOKEN = lazy_compile(
    r"[%$\\]?[A-Za-z0-9]?|(?:%[>-]?\d?[A-Za-z]|\\[nrt])+|-[A-Za-z0-9]|-(?![pP])[A-Za-z]{2,4}|-X(?:m[sxn]|ss)\d{1,6}[kKmMgG]?"
)
_LONG_OPTION = lazy_compile(r"--[a-z]{2,20}\d?(?:[-_.][a-z]{1,20}\d?){0,8}")
_WELL_KNOWN = lazy_compile(
    r"(?:C|[a-z]{2}_[A-Z]{2})\.(?i:utf-?8)|(?:Etc|Europe|America|Asia|Africa|Australia)/[A-Z][A-Za-z_]{2,20}"
    r"|(?:TLS|SSL)v\d(?:\.\d)?|(?:org|com|java|javax|jakarta)(?:\.[a-z][a-z0-9]{1,20}){1,8}\.[A-Z][A-Za-z0-9]{2,60}"
    r"|[a-z]{2,4}\.sap[A-Z][A-Z0-9]{2}_[A-Z]{1,7}\d\d"  # a process of an SAP instance
    r"|v4v6|v6only|X-(?:Frame-Options|XSS-Protection|Robots-Tag)|(?:Referrer|Permissions)-Policy|nosniff|SAMEORIGIN"  # of HAProxy and HTTP
)
_ONE_WORD = lazy_compile(r"[A-Za-z_][\w.-]{0,62}")
_IDENTIFIER = lazy_compile(r"[-$@!.\\]{0,2}[\w./*-]{1,100}")
_ATOM = lazy_compile(r"\$\{[\w.]*\}[^,:;=|()\[\]<>@&]*|[^,:;=|(){}\[\]<>@&`]+")
_URL = lazy_compile(
    r"(?P<scheme>(?:[a-z]{2,12}:)?[a-z][a-z0-9+]{1,20}://)(?:(?P<login>.*)@)?(?P<host>[^/?#]*)(?P<path>[^?#]*)[?#]?(?P<query>.*)"
)
_URL_HOST = lazy_compile(r"(?:(?:[a-z0-9$_.*-]{0,253}|\[[0-9a-f:]{2,45}\])(?::\d{1,5})?(?:,|$)){1,16}")
_DATABASE_URL = lazy_compile(r"jdbc:|postgres|mysql|mariadb|mongodb|amqp|redis")
_LOGIN = lazy_compile(
    r"(?<![\w/.-])(?:admin|administrator|root|user|guest|monitor|operator|test)[:%][^/]|^(?:[^:/]*:){3}[^/]*$"
)
_SHORTEST_PASSWORD = 8
_MAX_SYMBOLS = 4  # a longer run of symbols may be a password
_MAX_WORD_LENGTH = 1000  # longer words are masked whole


def looks_like_password(word: str) -> bool:
    """Return whether a word mixes capitals, small letters and digits, as names and keywords seldom do."""
    has_all_kinds = any(map(str.isupper, word)) and any(map(str.islower, word)) and any(map(str.isdigit, word))
    is_mixed = has_all_kinds or looks_generated(word)
    return len(word) >= _SHORTEST_PASSWORD and is_mixed and not is_keyword(word)


def has_token(name: str) -> bool:
    """Return whether a part of a name was generated, as in a table of API keys or in the host of a webhook."""
    return bool(_UUID.search(name)) or any(map(_TOKEN.fullmatch, _SEGMENT.findall(name)))


def is_switch_or_reference(value: str) -> bool:
    """Return whether a secret setting's value is just a switch, a file path, a variable or a mask."""
    path = value.removeprefix("<").removeprefix("file:")
    is_file = (
        _USUAL_FOLDER.match(path) and (_FILE.fullmatch(path) or path.startswith("/dev/")) and _has_no_random_part(path)
    )
    is_reference = _VARIABLE.fullmatch(value) and (value.startswith("${") or "_" in value)
    return bool(
        value.lower() in SWITCHES or value in ("0", "1", "...") or is_file or is_reference or MASKED.fullmatch(value)
    )


def private_parts(word: str, kind: SettingKind, known: KnownNames) -> Iterator[Span]:
    """Yield what is not known to be harmless in a word that follows a name of this `kind`."""
    if len(word) > _MAX_WORD_LENGTH:
        yield 0, len(word)
    elif url := _URL.fullmatch(word):
        yield from _private_parts_of_url(url, known)
    elif not is_harmless(word, kind, known):
        yield from _spans_around_nodes(word, known)


def _private_parts_of_url(url: re.Match[str], known: KnownNames) -> Iterator[Span]:
    for part in ("login", "query"):
        if url[part] and not MASKED.fullmatch(url[part]):
            yield url.span(part)
    is_usual_host = _URL_HOST.fullmatch(url["host"]) and not has_token(url["host"])
    if not (is_usual_host or is_harmless(url["host"], SettingKind.WORD, known)):
        yield url.span("host")
    path_kind = SettingKind.WORD if _DATABASE_URL.match(url[0]) else SettingKind.UNKNOWN
    if not (is_harmless(url["path"], path_kind, known) or is_harmless(url["path"][1:], path_kind, known)):
        yield url.start("path") + 1, url.end("path")  # the leading slash stays


def _spans_around_nodes(word: str, known: KnownNames) -> Iterator[Span]:
    """Yield the spans of a word around node names and addresses, which stay visible so that nodes can be compared."""
    visible_spans = [match.span() for match in _IPV4.finditer(word)]
    for node in known.nodes:
        begin = word.lower().find(node)
        end = begin + len(node)
        if begin >= 0 and not word[:begin][-1:].isalnum() and not word[end : end + 1].isalnum():
            visible_spans.append((begin, end))
    previous_end = 0
    end_of_word = (len(word), len(word))
    for begin, end in (*sorted(visible_spans), end_of_word):
        # The separator on either side of a visible span stays, too.
        gap_begin = previous_end + 1 if previous_end > 0 else 0
        gap_end = begin - 1 if begin < len(word) else begin
        gap = word[gap_begin:gap_end]
        if gap_begin < gap_end and (not visible_spans or not is_harmless(gap, SettingKind.UNKNOWN, known)):
            yield gap_begin, gap_end
        previous_end = max(previous_end, end)


@lru_cache(maxsize=4096)  # all nodes have nearly the same settings
def is_harmless(word: str, kind: SettingKind, known: KnownNames) -> bool:
    """Return whether a word, which may be a list or have a prefix, has only harmless parts."""
    if _is_harmless_atom(word, kind, known) or _is_address(word) or all(map(_is_any_address, word.split(","))):
        return True
    rest = MASKED.sub("", word)
    if not any(map(str.isalnum, rest)):
        return len(rest) <= _MAX_SYMBOLS or len(set(rest)) == 1
    atoms = _ATOM.findall(rest)
    if _LOGIN.search(rest) or _has_labelled_secret(atoms):
        return False
    if kind is SettingKind.WORD and not _is_list_or_endpoint(rest):
        kind = SettingKind.UNKNOWN
    lone_characters = sum(len(atom) == 1 for atom in atoms)
    return lone_characters <= _MAX_SYMBOLS and all(_is_harmless_atom(atom, kind, known) for atom in atoms)


def _has_labelled_secret(atoms: list[str]) -> bool:
    """Return whether a part of a word follows the name of a secret, as in "password=x"."""
    return any("/" not in atom and setting_kind(atom) in SECRET_KINDS for atom in atoms[:-1])


def _is_list_or_endpoint(word: str) -> bool:
    """Return whether a word is "a,b", "host:5432" or "ann@host"; in "ann:x" and "ann/x@host", x is a password."""
    if "/" in word:
        return False
    for item in word.split(","):
        host, colon, port = item.rpartition(":")
        is_endpoint = port.isdigit() and ":" not in host
        if colon and not is_endpoint:
            return False
    return True


def _is_harmless_atom(word: str, kind: SettingKind, known: KnownNames) -> bool:
    if number := _NUMBER.fullmatch(word):
        return kind is SettingKind.AMOUNT or bool(number["unit"]) or _is_port_or_round(int(number["whole"] or 0))
    if _PATH.fullmatch(word):
        return _has_no_random_part(word) and bool(
            kind is SettingKind.PATH
            or _USUAL_FOLDER.match(word)
            or _FILE.fullmatch(word)
            or is_keyword(word)
            or len(word) <= 2  # noqa: PLR2004 - / or /*
        )
    if known.has(word) or any(
        shape.fullmatch(word) for shape in (_IPV4, _SHORT_TOKEN, _VARIABLE, _LONG_OPTION, _WELL_KNOWN)
    ):
        return True
    if _IDENTIFIER.fullmatch(word) and is_keyword(word):
        return True
    is_relative_path = kind is SettingKind.PATH and "/" in word and _IDENTIFIER.fullmatch(word)
    fits_setting_kind = is_relative_path or (kind is SettingKind.WORD and _ONE_WORD.fullmatch(word))
    return bool(fits_setting_kind or _FILE.fullmatch(word) or _is_host(word, known)) and _has_no_random_part(word)


def _is_port_or_round(number: int) -> bool:
    """Return whether a number is a port or a round amount; any other may be a PIN."""
    return number <= _HIGHEST_PORT or number % 1000 == 0 or number % 1024 in (0, 1023) or number % 3600 == 0


def _has_no_random_part(word: str) -> bool:
    segments = _SEGMENT.findall(word)
    is_device = word.startswith("/dev/")
    if not is_device and (has_token(word) or any(map(_RANDOM.fullmatch, segments))):
        return False
    return not (looks_generated(word) or any(map(looks_like_password, segments)))


def _is_host(word: str, known: KnownNames) -> bool:
    host = _HOST.fullmatch(word)
    if host is None:
        return False
    return host["ending"].encode() in (*CERTAIN_TLDS, *AMBIGUOUS_TLDS) or known.has(word.partition(".")[0])


def _is_any_address(word: str) -> bool:
    """Return whether a word is a port, or a range of ports, on all addresses or on one of IPv4: *:8080."""
    match = _LISTENER.fullmatch(word)
    return match is not None and int(match["port"]) <= _HIGHEST_PORT


def _is_address(word: str) -> bool:
    """Return whether a word is an IPv6 address or a MAC address."""
    match = _IPV6.fullmatch(word)
    if match is None:
        return False
    try:
        ipaddress.IPv6Address(match["address"])
    except ValueError:
        return bool(_MAC.fullmatch(word))
    return True
