"""Passwords after labels that the search for names misses, and logins of the form user/password@database.

Such a label has letters outside ASCII, several words or a full-width sign, or has no sign at all, as auth_pass.

Source of the logins: the logon string in Oracle's SQL*Plus, which other clients and sites' own agents have adopted.
"""

import re
from collections.abc import Iterator

from collectors.redaction.common_words import begins_message, is_common
from collectors.redaction.patterns.model import SecretPattern
from collectors.redaction.settings.keywords import is_in_vocabulary
from ha_report.files.secret_names import is_secret_value, reads_like_path

_WORDS = ("密码", "密碼", "口令", "비밀번호", "пароль", "Пароль")
_WIDE_SIGNS = ("\N{FULLWIDTH COLON}", "\N{FULLWIDTH EQUALS SIGN}")
_WIDE_SPACE = "\N{IDEOGRAPHIC SPACE}"
# A sentence may follow the sign as well, so only a quoted value can have other than ASCII characters.
_VALUE = (
    rb"""(?:"(?P<a>[^"\n]{1,200})"|'(?P<b>[^'\n]{1,200})'|%b(?P<c>[^\n]{1,200}?)%b|(?P<d>[!#-&(-;=?-~]{4,200}))"""
    % (
        "「".encode(),
        "」".encode(),
    )
)
_NAMES_OF_LOGINS = ("conn", "connect", "connection", "connstr", "connect_string", "dsn", "login", "logon", "userid")


def _any_of(*words: str) -> bytes:
    return b"(?:" + b"|".join(re.escape(word.encode()) for word in words) + b")"


_SPACE = _any_of(" ", "\t", _WIDE_SPACE) + b"{0,8}"
_WITH_WIDE_SIGN = tuple(f"{name}{sign}" for name in ("assword", "ASSWORD", "asswd") for sign in _WIDE_SIGNS)
_LABEL = (
    b"(?:"
    + _any_of(*_WORDS)
    + _SPACE
    + _any_of(":", "=", "是", "为", "為", "는", *_WIDE_SIGNS)
    + b"|"
    + _any_of(*_WITH_WIDE_SIGN)
    + b")"
)
_LOGINS = tuple(
    spelling.encode() + sign for name in _NAMES_OF_LOGINS for spelling in (name, name.upper()) for sign in (b"=", b'"')
)

# Labels that are a single word in ASCII are not listed: the search for names finds them, as it does `password`.
_EUROPEAN_WORDS = (
    "mot de passe", "contraseña", "clave de acceso", "palavra-passe", "parola d'ordine", "parolă", "hasło", "lösenord",
    "jelszó", "şifre", "slaptažodis", "κωδικός πρόσβασης",
)  # fmt: skip
_EUROPEAN_LABELS = tuple(
    spelling.encode()
    for word in _EUROPEAN_WORDS
    for spelling in dict.fromkeys(
        (word, word.capitalize(), word.title(), word.title().replace(" De ", " de "), word.upper())
    )
)
_BLANKS = _any_of(" ", "\t", "\N{NO-BREAK SPACE}", "\N{NARROW NO-BREAK SPACE}") + b"{0,8}"
_EUROPEAN_LABEL = b"(?:%b)" % b"|".join(map(re.escape, _EUROPEAN_LABELS)) + rb"""(?:\\?["'])?""" + _BLANKS
_BARE_WORD = rb"""(?:(?!&(?:quot|apos|lt|gt);)[^\s\0"'<>\\]){4,200}(?<![,;])"""
_QUOTED_OR_BARE = (
    rb"""(?:\\?"(?P<a>[^"\n]{1,200}?)\\?"|'(?P<b>[^'\n]{1,200})'|%b%b(?P<c>[^\n]{1,200}?)%b%b|(?P<d>%b))"""
    % ("«".encode(), _BLANKS, _BLANKS, "»".encode(), _BARE_WORD)
)
_NO_PLAIN_WORD = rb"(?![A-Za-z\x80-\xff]{1,200}[.,:;]?(?!\S))"


def _unless_message(text: bytes, begin: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the span of a value, unless it is a placeholder, a file or the start of an error message."""
    value = text[begin:end]
    is_file = reads_like_path(value) and b"." in value  # in these languages, "password file" also ends in the label
    if is_secret_value(b"password", value) and not is_file and not begins_message(text, begin):
        yield begin, end


def _unless_word(text: bytes, begin: int, end: int) -> Iterator[tuple[int, int]]:
    """Like `_unless_message`, where no sign tells a value from the next word of a sentence."""
    word = text[begin:end]
    if not is_common(word) and not is_in_vocabulary(word.decode("latin-1")):
        yield from _unless_message(text, begin, end)


LABELLED_PASSWORDS = (
    SecretPattern(
        "password", _EUROPEAN_LABELS, _EUROPEAN_LABEL + b"(?:=|:(?=" + _BLANKS + b"(?! )" + _NO_PLAIN_WORD + b"))" + _BLANKS + _QUOTED_OR_BARE,
        "acceso denegado, contraseña=«Kx7.pQ2»", narrow=_unless_message,
    ),
    # A plain word after a colon may begin a sentence, so it is masked in that place and nowhere else.
    SecretPattern(
        "password", _EUROPEAN_LABELS, _EUROPEAN_LABEL + b":" + _BLANKS + _QUOTED_OR_BARE,
        "connexion refusée, mot de passe : «cerisebleue»", masks_everywhere=False, narrow=_unless_message,
    ),
    SecretPattern(
        "auth_pass", (b"auth_pass",), rb"auth_pass(?:[ \t]|#011){1,32}(?![=:({\[]|#011)(?P<a>%b)" % _BARE_WORD,
        "(VI_1) Truncating auth_pass «heronmoss» to 8 characters", masks_everywhere=False, narrow=_unless_word,
    ),
    SecretPattern(
        "password", tuple(map(str.encode, (*_WORDS, *_WITH_WIDE_SIGN))), _LABEL + _SPACE + _VALUE,
        "连接失败 密码\N{FULLWIDTH COLON}«Kx7.pQ2»",
    ),
    SecretPattern(
        "password", _LOGINS, rb"""\w{3,14}(?:=\\?["']?|" value=")[A-Za-z][\w$#]{0,127}/(?P<a>[^\s/@"'<>]{1,200})@[\w(/]""",
        '<nvpair name="dbconn" value="scott/«Kx7.pQ2»@ORCL"/>',
    ),
)  # fmt: skip
