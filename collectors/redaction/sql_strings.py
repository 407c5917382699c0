"""Finds the passwords of SQL statements, however they are quoted.

    ALTER ROLE shop PASSWORD E'x'        ALTER USER shop IDENTIFIED BY 'x' REPLACE 'y'

The forms are those of PostgreSQL (E'', U&'', dollar quotes), MySQL (character sets) and SQL Server (N'').
"""

from collections.abc import Iterator

from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

# Syslog writes a line break as #012, or continues in a message of its own, which PostgreSQL numbers [5-2].
GAP = rb"(?:\r?\n[^\n]{0,160}?: \[\d{1,9}-\d{1,4}\] |\s|#01[125]|\\[nrt]){1,80}"
_PREFIX = rb"(?:[EeNn]|[Uu]&|_[a-z0-9]{3,10} ?)"
_STRING = lazy_compile(
    rb"(?s)(?P<tag>\$(?:[A-Za-z_]\w{0,30})?\$)(?P<dollars>.{1,400}?)(?P=tag)"
    rb"|" + _PREFIX + rb"?'(?P<single>(?:[^'\\\n]|\\.|''){1,400})'(?!')"
    rb"|" + _PREFIX + rb"?'(?P<standard>(?:[^'\n]|''){1,400})'"  # in which a backslash escapes nothing
    rb'|"(?P<double>(?:[^"\\\n]|\\.){1,400})"'
)
# A string whose closing quote is missing, of the other kind, doubled or escaped ends at a quote or with its line.
_DAMAGED_STRING = lazy_compile(
    _PREFIX + rb"""?(?:''(?=\w)|\\{0,3}['"])(?=[^\s'"])(?P<value>(?P<word>[^\s'";,)\\]{0,400})"""
    rb"""(?:[^'"\\\r\n]|['"](?=\w)|\\(?![\\'"])){0,400})"""
)
# Forms that only SQL has; a plain string on the same line is found like any other setting.
_AFTER_PASSWORD = lazy_compile(
    rb"(?:" + GAP + rb"|[ \t]*=[ \t]*)(?=" + _PREFIX + rb"'|\$(?:[A-Za-z_]\w{0,30})?\$)"
    rb"|(?![ \t]+')" + GAP + rb"(?=')"
    rb"|[ \t]+(?='\w[^'\n]{0,400}(?:\n|\Z))"  # without a closing quote
    rb"|(?:[ \t]+|[ \t]*=[ \t]*)(?='[^'\s][^'\n]{0,400}(?:''|\\'|'" + GAP + rb"(?i:replace)\b))"
)
_REPLACE = lazy_compile(GAP + rb"(?i:replace)" + GAP)
_BARE_WORD = lazy_compile(rb"\w[^\s\"';]{1,200}")  # Oracle takes a password without quotes


def after_password(text: bytes, offset: int) -> list[Span]:
    """Return the passwords that follow the keyword PASSWORD, which ends at `offset`."""
    gap = _AFTER_PASSWORD.match(text, offset)
    return [*passwords_at(text, gap.end())] if gap else []


def passwords_at(text: bytes, begin: int, _end: int = 0) -> Iterator[Span]:
    """Yield the quoted password at `begin`, and the old one that it replaces."""
    string = _STRING.match(text, begin)
    yield from [string.span(string.lastindex or 0)] if string else _damaged_string(text, begin)
    password = string or _BARE_WORD.match(text, begin)
    replace = _REPLACE.match(text, password.end()) if password else None
    if replace:
        old = _STRING.match(text, replace.end()) or _BARE_WORD.match(text, replace.end())
        yield from [old.span(old.lastindex or 0)] if old else _damaged_string(text, replace.end())


def _damaged_string(text: bytes, begin: int) -> Iterator[Span]:
    """Yield all that may be the password, and its first word if that alone looks like one."""
    if string := _DAMAGED_STRING.match(text, begin):
        yield string.span("value")
        if string["word"] not in (b"", string["value"]) and not string["word"].isalpha():
            yield string.span("word")
