"""Decides whether a known name is meant where its letters occur: after an escape, in a longer word, or as a key."""

from collections.abc import Container
from functools import lru_cache

from collectors.redaction.settings.keywords import is_keyword
from ha_report.common.safe_regex import lazy_compile

# Of URLs, systemd, JSON, rsyslog and terminals.
_ESCAPE = lazy_compile(
    rb"(?:%[0-9A-Fa-f]{2}|\\x[0-9a-f]{2}|\\u[0-9a-fA-F]{4}|\\[nrt]|[#\\]0[0-4][0-7]|\[[\d;]{0,5}m)\Z"
)
_LONGEST_ESCAPE = 7
_GENERIC = lazy_compile(rb"[0-9a-f]+|(?:node|host|server|cluster|user|account|org)[-_]?\d+|domain\d+\.example")
_MIN_LENGTH, _MIN_LETTERS = 5, 8
SYSCTL_ROOTS = frozenset(b"abi crypto dev fs net sunrpc vm".split())  # those that are no common words
_REST_OF_KEY = lazy_compile(rb"\.([a-z][\w-]{0,63}(?:\.[\w-]{1,63}){0,8})")


def follows_escape(text: bytes, begin: int) -> bool:
    """Return whether the letter or digit before `begin` ends an escape, so that a word begins here."""
    return _ESCAPE.search(text, max(0, begin - _LONGEST_ESCAPE), begin) is not None


@lru_cache(8192)
def is_telling(name: bytes) -> bool:
    """Return whether a name says something about a site, unlike node01 and backup-server."""
    return len(name) >= _MIN_LENGTH and not _GENERIC.fullmatch(name) and not is_keyword(name.decode("latin-1"))


def is_unmistakable(name: bytes, *, is_of_site: bool) -> bool:
    """Return whether no longer word has a name by chance.  Mere letters must be those of a node or its organisation."""
    has_digit = len(name.translate(None, b"0123456789")) < len(name)
    return is_telling(name) and (has_digit or (is_of_site and len(name) >= _MIN_LETTERS))


def begins_sysctl(text: bytes, begin: int, end: int, domains: Container[bytes]) -> bool:
    """Return whether one of SYSCTL_ROOTS begins a key, as in vm.swappiness, and not a qualified host name."""
    rest = _REST_OF_KEY.match(text, end)
    return text.endswith(b"/sys/", 0, begin) or (rest is not None and rest[1] not in domains)


def names_parameter(text: bytes, begin: int, end: int) -> bool:
    """Return whether a word stands where a parameter's name does; the texts of a report have it on a line of its own."""
    is_alone = text[begin - 1 : begin] in b"\n" and text[end : end + 1] in b"\n"
    return is_alone or text.startswith(b"=", end) or text.endswith((b' name="', b" name='", b"@name='"), 0, begin)
