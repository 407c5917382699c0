"""Passwords after their Japanese labels, in the bytes of each encoding: the lines of one syslog can be in several.

Sources: JIS X 0208 with its annexes on Shift_JIS and EUC-JP, and RFC 1468.
"""

import re
from collections.abc import Iterable

from collectors.redaction.patterns.model import SecretPattern

_WORDS = ("パスワード", "ﾊﾟｽﾜｰﾄﾞ", "パスフレーズ", "暗証番号", "合言葉")
_SIGNS = (":", "=", "\N{FULLWIDTH COLON}", "\N{FULLWIDTH EQUALS SIGN}", "は", "を", "が")
_GAPS = (" ", "\t", "\N{IDEOGRAPHIC SPACE}", "、", ":", "\N{FULLWIDTH COLON}")
# ISO-2022-JP switches between character sets with these; syslog writes the escape as #033.
_SHIFT = rb"(?:\x1b|#033)(?:\$[B@]|\([BJI])"
_TO_ASCII = rb"(?:\x1b|#033)\([BJ]"
_ISO_2022 = "iso2022_jp_ext"  # it also has the half-width letters
_EXAMPLE = "hacluster のパスワードは「«Kx7.pQ2»」です"


def _in_bytes(text: str, encoding: str) -> bytes:
    return re.sub(_SHIFT, b"", text.encode(encoding))


def _any_of(texts: Iterable[str], encoding: str) -> bytes:
    alternatives = b"|".join(re.escape(_in_bytes(text, encoding)) for text in texts)
    return b"(?:(?:%b)?(?:%b))" % (_SHIFT, alternatives)


def _pattern(encoding: str) -> SecretPattern:
    """Return the pattern for `encoding`.  A sentence may follow the label, so only a quoted value can be other than ASCII."""
    words, signs, gap, opening, closing = (
        _any_of(texts, encoding) for texts in (_WORDS, _SIGNS, _GAPS, "「『", "」』")
    )
    in_brackets = rb"%b(?:%b)?(?P<a>[^\n]{1,200}?)%b" % (opening, _TO_ASCII, closing)
    in_ascii = rb"""(?:"(?P<b>[^"\n]{1,200})"|'(?P<c>[^'\n]{1,200})'|(?P<d>(?:(?!#033)[!#-&(-;=?-~]){4,200}))"""
    if encoding == _ISO_2022:  # its Japanese letters consist of the bytes of ASCII, too
        in_ascii = rb"(?:%b|(?<=[ \t:=]))%b" % (_TO_ASCII, in_ascii)
    regex = rb"%b%b{0,8}%b%b{0,8}(?:%b|%b)" % (words, gap, signs, gap, in_brackets, in_ascii)
    triggers = tuple(_in_bytes(word, encoding) for word in _WORDS)
    return SecretPattern("password", triggers, regex, _EXAMPLE, encoding=encoding)


JAPANESE_LABELS = tuple(map(_pattern, ("utf-8", "shift_jis", "euc_jp", _ISO_2022)))
