"""Tells the name of a site from that of a file, a unit or a setting, by the Public Suffix List.

Many top-level domains are also ordinary words or end file names, so the suffix alone proves nothing.
"""

from functools import cache, lru_cache

lazy from publicsuffixlist import PublicSuffixList

from collectors.redaction.common_words import is_common
from collectors.redaction.settings.keywords import is_keyword
from ha_report.common.safe_regex import lazy_compile

# Top-level domains that far more often end the name of a file, a unit, a setting or a program.
_OTHER_ENDINGS = frozenset(
    b"ac am bz cab cc cf do gs id im in io java la lease link lv map md mk ml mm mo mov ms name network new next org"
    b" pid pl pm prof properties ps pub py rs run save sh so st sv target tf zip zone".split()
)
_USUAL_HOST = lazy_compile(rb"(?:www|mail|smtp|imap|mx|ns|vpn|ftp|webmail|intranet|portal)\d{0,3}")
_NUMBERED_HOST = lazy_compile(rb"[a-z][a-z-]{0,40}\d{1,4}")
_OWNER = lazy_compile(rb"(?=.*[a-z]{3})[a-z0-9-]{4,63}")
_SYSLOG_FACILITY = lazy_compile(rb"kern|authpriv|cron|news|uucp|local\d")  # as in kern.info


@cache
def _suffix_list() -> PublicSuffixList:
    """Return the list that comes with the library, which fetches nothing."""
    return PublicSuffixList(accept_unknown=False, only_icann=True)


@lru_cache(8192)
def public_suffix(name: bytes) -> bytes:
    """Return the end of a name below which anybody can register a domain, such as co.uk; b"" if it has none."""
    suffix = _suffix_list().publicsuffix(name.decode("latin-1")) or ""
    return suffix.encode("latin-1")


@lru_cache(8192)
def is_site_name(name: bytes) -> bool:
    """Return whether a dotted name is that of a site, without any help from its context."""
    suffix = public_suffix(name)
    if not suffix or suffix == name.lower():
        return False
    *hosts, owner = name[: -len(suffix) - 1].split(b".")
    if hosts and _USUAL_HOST.fullmatch(hosts[0].lower()):
        return not _is_word(owner) or suffix not in _OTHER_ENDINGS
    if suffix in _OTHER_ENDINGS or not _may_be_owner(owner):
        return False
    if suffix != b"info" and _is_word(suffix):  # billing.data may be anything, unlike db1.billing.data
        return bool(hosts and _NUMBERED_HOST.fullmatch(hosts[0]))
    return True


def _may_be_owner(label: bytes) -> bool:
    """Return whether the label before a public suffix can be the name of an organisation."""
    return bool(_OWNER.fullmatch(label)) and not _SYSLOG_FACILITY.fullmatch(label) and not _is_word(label)


def _is_word(label: bytes) -> bool:
    return is_common(label) or is_keyword(label.decode("latin-1"))
