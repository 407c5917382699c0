"""Patterns for passwords that somebody typed in place of a login, and that the refusal quotes.

They cover the messages of sshd, login and the modules of Linux-PAM.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import SecretPattern
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

REFUSED_LOGIN = "refused login"

_DOMAIN = lazy_compile(rb"@(?:[A-Za-z][\w-]{0,62}\.){1,8}[A-Za-z]{2,63}$")  # of a directory's account
_NOT_OF_A_LOGIN = lazy_compile(rb"[!#%&*+=?^~]|\$.|@\d")  # a machine's account ends in $
_REQUIRED_IN_PASSWORDS = (lazy_compile(rb"[A-Z]"), lazy_compile(rb"[a-z]"), lazy_compile(rb"\d"))

_TYPED = rb"(?P<a>[^\n]{1,200}?)"
_WORD_WITH_DIGIT = rb"(?![a-z]{1,20}=)(?P<a>(?=[^\s\d]{0,200}\d)\S{1,200}?)"  # unlike "specified!" and "uid=7"
_END_OF_JSON_STRING = rb'"(?:, ?"| ?\})'
_END_OF_TEXT = rb"(?: ?\r?$|" + _END_OF_JSON_STRING + rb")"
_END_OF_MESSAGE = rb"(?: \[preauth\]|" + _END_OF_TEXT + rb")"
_FROM_CLIENT = rb" from \S{1,253}(?: port \d|" + _END_OF_TEXT + rb")"
_CLIENT_AT_END = rb' \S{1,253} port \d{1,5}(?:[:"]|' + _END_OF_MESSAGE + rb")"
_CLIENT = rb"(?:" + _FROM_CLIENT + rb"|" + _CLIENT_AT_END + rb"| [\da-f.:]{3,45} port \d)"
_NEXT_LOGIN = rb",ssh-connection\) -> \((?P<b>[^\n]{1,200}?),ssh-connection\)"
_BEFORE_REASON = rb"""'?, (?![^\n"]{0,200}, )"""  # the last comma, as a password can have one


def _password_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield the refused name if it cannot be a login, or if it meets the usual rules for a password."""
    name = _DOMAIN.sub(b"", text[begin:end])
    is_complex_word = b" " not in name and all(kind.search(name) for kind in _REQUIRED_IN_PASSWORDS)
    if is_complex_word or _NOT_OF_A_LOGIN.search(name):
        yield begin, end


def _refusal(trigger: bytes, regex: bytes, example: str) -> SecretPattern:
    """Return a pattern that masks only in its own line, as anybody who reaches the prompt can choose the text."""
    return SecretPattern(REFUSED_LOGIN, (trigger,), regex, example, masks_everywhere=False, narrow=_password_spans)


REFUSAL_PATTERNS = (
    _refusal(b"nvalid user ", rb"nvalid user " + _TYPED + _CLIENT, "Invalid user «Kx7!pQ2» from 192.0.2.7 port 5122"),
    _refusal(b"nvalid user ", rb"nvalid user " + _WORD_WITH_DIGIT + _END_OF_MESSAGE, "Invalid user «Kx7!pQ2»"),
    _refusal(b"illegal user ", rb"illegal user " + _TYPED + _CLIENT, "PAM: Authentication failure for illegal user «Kx7!pQ2» from 192.0.2.7"),
    _refusal(b"userauth_request: ", rb"userauth_request: invalid user " + _TYPED + _END_OF_MESSAGE, "input_userauth_request: invalid user «Kx7!pQ2» [preauth]"),
    _refusal(b"retrieving information about ", rb"retrieving information about user " + _TYPED + _END_OF_TEXT, "error retrieving information about user «Kx7!pQ2»"),
    _refusal(b"): User unknown: ", rb"\): User unknown: " + _TYPED + _END_OF_TEXT, "pam_faillock(sshd:auth): User unknown: «Kx7!pQ2»"),
    _refusal(b"): bad username [", rb"\): bad username \[" + _TYPED + rb"\]" + _END_OF_TEXT, "pam_unix(sshd:auth): bad username [«+Kx7!pQ2»]"),
    _refusal(b"): user `", rb"\): user `" + _TYPED + rb"' not found", "pam_userdb(vsftpd:auth): user `«Kx7!pQ2»' not found in the database"),
    # With its option "audit", pam_unix names an unknown user in two lines.
    _refusal(b"; user (", rb"; user \(" + _TYPED + rb"\) unknown", "pam_unix(sshd:auth): check pass; user («Kx7!pQ2») unknown"),
    _refusal(b"; logname=", rb"; logname=[^\n]{0,600}?  user=" + _TYPED + _END_OF_TEXT, "pam_unix(sshd:auth): authentication failure; logname= uid=0 euid=0 tty=ssh ruser= rhost=192.0.2.7  user=«Kx7!pQ2»"),
    _refusal(b"service not allowed: (", rb"service not allowed: \(" + _TYPED + _NEXT_LOGIN, "Change of username or service not allowed: («Kx7!pQ2»,ssh-connection) -> («Zr4#mW9»,ssh-connection)"),
    _refusal(b"FAILED LOGIN ", rb"FAILED LOGIN [^\n]{1,300}? FOR '?" + _TYPED + _BEFORE_REASON, "FAILED LOGIN 1 FROM tty1 FOR «Kx7!pQ2», Authentication failure"),
    _refusal(b"LOGIN TRIES ", rb"LOGIN TRIES [^\n]{1,300}? FOR '?" + _TYPED + rb"(?:'\r?$|" + _BEFORE_REASON + rb")", "TOO MANY LOGIN TRIES (5) on '/dev/tty1' FOR '«Kx7!pQ2»'"),
)  # fmt: skip
