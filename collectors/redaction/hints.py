"""Expressions for Hyperscan, of which one matches wherever a secret is found that must also be masked elsewhere.

Some of the literals that announce a secret are in every fifth line of a syslog.  A hint adds what must be next to such a
literal, so that few lines reach Python.  It may match too much, but never too little.
"""

import re

from collectors.redaction.detect import search_rows
from collectors.redaction.patterns.refused_logins import REFUSAL_PATTERNS

# Of a command line, only words that look like passwords are masked elsewhere, and these have a capital.
_CAPITAL_IN_LINE = rb"[^\nA-Z\xc0-\xde]*[A-Z\xc0-\xde]"  # the first one; words are decoded as Latin-1
_OPTION_IN_LINE = rb"""[^\n]*[\s"',\[]-"""
_END_OF_PARAMETER = rb"""\w*["'=]"""
_REST_OF_SENTENCE = rb"(?:\S+ ){0,3}\S+(?:: | (?:is|was|will|has|remains|to)[ :])"
_COMMON_PROGRAMS = (b"curl", b"snmp", b"mysql", b"mariadb", b"ldap", b"fence_", b"rabbit", b"mongo")


def _anything_but(harmless: bytes) -> bytes:
    """Return an expression for any text that does not begin with `harmless`; Hyperscan has no look-ahead."""
    return b"(?:%s)" % b"|".join(b"%s[^%c]" % (harmless[:length], byte) for length, byte in enumerate(harmless))


# These still match when the digits are removed from a line, so the search without Hyperscan uses them, too.
COMMAND_HINTS = {
    **{program: program + _OPTION_IN_LINE for program in _COMMON_PROGRAMS},
    b"stonith ": rb"stonith (?:-|%s)" % _OPTION_IN_LINE,
    b") CMD (": rb"\) CMD \(" + _CAPITAL_IN_LINE,
    b") CMDEND (": rb"\) CMDEND \(" + _CAPITAL_IN_LINE,
}
_HINT_BY_LITERAL = {
    **COMMAND_HINTS,
    **{suffix: suffix + _END_OF_PARAMETER for suffix in (b"_opt", b"_param", b"_cmd", b"_command")},
    # sshd's "password for" counts only in SQL's assignment and in a sentence.  One hint for all makes the search a fifth faster.
    b"passw": rb"passw(?:%s|ord for (?:[^\s=]+ *=|%s))" % (_anything_but(b"ord for "), _REST_OF_SENTENCE),
    b"assword for ": rb"[^p]assword for ",
    # Hyperscan compares the last eight bytes first, and sshd's lines have those.
    **{words + b"word ": words for words in (b"LibdbiPass", b"insecure-pass", b"set pass")},
    b"credential": b"credential" + _anything_but(b"s authenticated "),  # libqb, for each connection
    b"onnect(": rb"onnect\(" + _anything_but(b"/dev/shm/"),  # the same
    b"connect to ": rb"connect to \S+ [uU]",
    **{word: word + rb"(?:\w+ )?[\w$#]+/" for word in (b"connect ", b"CONNECT ", b"conn ", b"CONN ")},
    b"://": rb"://\S*(?:[@?]|hooks?/)",
    b"line ": rb"line \d",
    b"432:": rb":\d\d?432:",
    b"]:25": rb"\]:25\d?[ \t]",
}


def hints() -> list[bytes]:
    """Return a hint for each literal that announces a secret.  A refused login needs none, as it is not masked elsewhere."""
    of_refusals = {*pattern.triggers for pattern in REFUSAL_PATTERNS}
    literals = [literal for literal, _, _ in search_rows() if literal not in of_refusals]
    return [_HINT_BY_LITERAL.get(literal, re.escape(literal)) for literal in literals]
