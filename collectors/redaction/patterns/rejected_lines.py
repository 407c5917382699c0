"""Patterns for secrets in configuration lines that error messages quote; the file itself may not be in the bundle.

Such a line is often rejected for a typo, so misspelt secret names count too.  Values before the secret's name are kept,
since they are what the error is about.
"""

from collections.abc import Iterator
from functools import lru_cache

from collectors.redaction.patterns.model import SecretPattern
from collectors.redaction.settings.keywords import is_keyword, words_of
from collectors.redaction.settings.names import SECRET_KINDS, SettingKind, setting_kind
from collectors.redaction.settings.shapes import is_switch_or_reference
from ha_report.common.near_words import deletion_variants
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

REJECTED_SETTING = "setting in an error"
_LOCATION_MARKERS = (
    b"line ",
    b"Line ",
    b".conf:",
    b".cfg:",
    b".cnf:",
    b".ini:",
    b".yaml:",
    b".yml:",
    b".toml:",
    b".properties:",
)
_QUOTE = lazy_compile(rb"""(?<![^\s:=(\[])(?:['`](.{0,400}?)'|"(.{0,400}?)")(?=[.,:;)\]]*(?:\s|$))""")
_NAME = lazy_compile(rb"""(?<![^\s"'`{,;])([A-Za-z][\w.-]{1,80})["']?(?:[ \t]*[=:][ \t]*|[ \t]+)""")
_LONG_NAMES = ("password", "passwd", "passphrase", "secret", "credentials", "community", "requirepass", "masterauth")
_MISSPELT = frozenset(near for name in _LONG_NAMES for near in deletion_variants(name))
_LONGEST_LINE = 1000


@lru_cache(1024)
def suggests_secret(name: str) -> bool:
    """Return whether a name denotes a secret, allowing for a one-letter typo."""
    if setting_kind(name) is not SettingKind.UNKNOWN:
        return setting_kind(name) in SECRET_KINDS
    last = words_of(name)[-1]
    return last == "pas" or not _MISSPELT.isdisjoint(deletion_variants(last))


def _setting_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield all that follows the first name of a secret in a setting; mere keywords, as in "auth failed", stay."""
    for name in _NAME.finditer(text, begin, end):
        if suggests_secret(name[1].decode()):
            value = text[name.end() : end].rstrip().decode("latin-1")
            if not all(is_switch_or_reference(word.strip("\"';")) or is_keyword(word) for word in value.split()):
                yield name.end(), name.end() + len(value)
            return


def _quoted_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield the secrets in a message's quoted strings, before or after the line number at `begin`."""
    earliest = max(0, begin - _LONGEST_LINE)
    for quote in _QUOTE.finditer(text, max(earliest, text.rfind(b"\n", earliest, begin)), end):
        yield from _setting_spans(text, *quote.span(quote.lastindex or 0))


REJECTED_LINES = (
    SecretPattern(REJECTED_SETTING, _LOCATION_MARKERS, rb"(?:\b[Ll]ine |\.\w+: ?)(?P<a>\d[^\n]{0,1000})", "shop.cfg:9: error in 'stats auth «ops:Kx7.pQ2»'", narrow=_quoted_spans),
    SecretPattern(REJECTED_SETTING, (b">>> '",), rb">>> '(?P<a>[^\n]{1,1000})'", ">>> 'requirepas «Kx7.pQ2»'", narrow=_setting_spans),
    SecretPattern(REJECTED_SETTING, (b"Bungled ",), rb"Bungled \S{1,400} line \d+: (?!cache_peer |cachemgr_passwd |auth_param |acl )(?P<a>[^\n]{1,1000})", "Bungled squid.conf line 9: cachemgr_paswd «Kx7.pQ2 all»", narrow=_setting_spans),
)  # fmt: skip
