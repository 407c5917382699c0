r"""Finds logins with the domain of a Windows directory, in any wording: CORP\ann, and Samba's [CORP]\[ann]."""

from collections.abc import Iterator
from typing import NamedTuple

from collectors.redaction.common_words import is_common
from collectors.redaction.settings.keywords import is_keyword
from ha_report.common.safe_regex import lazy_compile

_LOGIN = lazy_compile(
    rb"\\(?!\\?(?:x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}))\\?(\[?)([A-Za-z][\w-]{2,63}(?:\.[\w-]{1,64}){0,4})(?![\w\\-])"
)
_DOMAIN = lazy_compile(rb"(?<![\w\\/$.%-])([A-Za-z][A-Za-z0-9-]{1,14})(\]?)\Z")  # NetBIOS allows 15 characters
_ANNOUNCEMENT = lazy_compile(
    rb"""(?i)\b(?:user(?:name)?|login|logon|account|for|by|as|login of)[ =:]{1,2}\\?["'\[(<]?\Z"""
)
_BUILT_IN = frozenset(b"AUTHORITY BUILTIN SERVICE HKLM HKCU".split())
_ESCAPE_LETTERS = b"nrt"
_CONTEXT_BYTES = 32


class _Candidate(NamedTuple):
    """Two words with a backslash between them."""

    domain: bytes
    separator: bytes  # JSON doubles the backslash of a login, but not that of an escape
    login: bytes
    is_announced: bool


def domain_logins_in(text: bytes) -> Iterator[bytes]:
    """Yield each login, with its domain unless that is a word of other texts, too."""
    candidates = list(_candidates_in(text))
    known_prefixes = set()
    for candidate in candidates:
        if _is_login(candidate) and not _is_word(candidate.domain):
            known_prefixes.add((candidate.domain, candidate.separator))
    for candidate in candidates:
        domain, login = candidate.domain, candidate.login
        if _is_login(candidate, has_known_domain=(domain, candidate.separator) in known_prefixes):
            yield login if _is_word(domain) else domain + b"\\" + login


def _candidates_in(text: bytes) -> Iterator[_Candidate]:
    for match in _LOGIN.finditer(text):
        bracket, login = match.groups()
        before = text[max(0, match.start() - _CONTEXT_BYTES) : match.start()]
        domain_match = _DOMAIN.search(before)
        if domain_match is None:
            continue
        domain, closing_bracket = domain_match.groups()
        if bool(bracket) != bool(closing_bracket) or domain in _BUILT_IN or is_common(login):
            continue
        is_announced = _ANNOUNCEMENT.search(before[: domain_match.start()]) is not None
        yield _Candidate(domain, match[0].removesuffix(login), login, is_announced)


def _is_login(candidate: _Candidate, *, has_known_domain: bool = False) -> bool:
    domain, separator, login, is_announced = candidate
    is_expected = is_announced or has_known_domain
    may_be_escape = not separator.endswith(b"[") and login[0] in _ESCAPE_LETTERS  # as in FAILED\nretrying
    if may_be_escape:
        return is_expected and domain.isupper() and not _is_word(login[1:])
    return is_expected or domain.isupper()


def _is_word(word: bytes) -> bool:
    return is_common(word) or is_keyword(word.decode())
