"""Patterns for passwords that somebody typed in place of a login, and that the refusal quotes.

They cover the messages of sshd, login and PAM.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import SecretPattern
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

REFUSED_LOGIN = "refused login"

_DOMAIN = lazy_compile(rb"@(?:[A-Za-z][\w-]{0,62}\.){1,8}[A-Za-z]{2,63}$")  # of a directory's account
_NOT_OF_A_LOGIN = lazy_compile(rb"[!#%&*+=?^~]|\$.|@\d")  # a machine's account ends in $
_REQUIRED_IN_PASSWORDS = (lazy_compile(rb"[A-Z]"), lazy_compile(rb"[a-z]"), lazy_compile(rb"\d"))

_CHARACTER = rb'(?:(?!", ?"\w{1,64}" ?:)[^\n])'  # any but the end of a field in JSON
_TYPED = rb"(?P<a>" + _CHARACTER + rb"{1,200}?)"
# Agents and tools also say "invalid user specified!" and "invalid user uid=7", with no client after it.
_WORD_WITH_DIGIT = rb"(?![gu]id=)(?P<a>(?=[^\s\d]{0,200}\d)\S{1,200}?)"

_END_OF_FIELD = rb'(?<!\\)"(?: ?[]}]{0,4}(?:,?\r?$|, ?["{])|,? [\w.]{1,64}=)'  # an export puts the message in quotes
_END = rb"(?: ?\r?$|" + _END_OF_FIELD + rb")"
_END_OF_SSHD = rb"(?: \[preauth\]|" + _END + rb")"
_FROM_CLIENT = rb' from \S{1,253}(?: port \d| ?\r?$|")'  # the login is already over, so any quote will do
# sshd describes a connection as "invalid user NAME HOST port N", after one of these words.
_IN_CONNECTION = rb"(?:(?<=by i)|(?<=from i)|(?<=with i)|(?<=Disconnecting i))"
_PAM_FIELDS = rb"(?<!success); logname=\S{0,200} uid=\d{1,10} euid=\d{1,10} tty=\S{0,200} ruser=\S{0,200} rhost=\S{0,253} {1,2}user="
_TERMINAL = rb"(?:\S{1,253} ){1,5}?FOR "  # with the number of the attempt
# A password can have a comma, so PAM's reason is known by its first word, or by being last.
_BARE_LOGIN = rb"(?!'[^\n]{1,200}', )" + _TYPED + rb', (?:Authentication |User |Permission |Have |(?![^\n"]{0,200}, ))'


def _closed_by(suffix: bytes) -> bytes:
    """Return a regex for the `suffix` after a login, at the end of the line or of a quoted field.

    A password can itself contain the suffix and a quote, as in [ab]"Cd7].  The later suffix then ends the login.
    """
    return suffix + rb"(?:" + _END + rb'|"(?![^\s,;"\[\]}]{1,64}' + suffix + rb"))"


_QUOTED_LOGIN = rb"'" + _TYPED + rb"(?:', |" + _closed_by(rb"'") + rb")"


def _password_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield the refused name if it cannot be a login, or if it meets the usual rules for a password."""
    name = _DOMAIN.sub(b"", text[begin:end])
    if all(kind.search(name) for kind in _REQUIRED_IN_PASSWORDS) or _NOT_OF_A_LOGIN.search(name):
        yield begin, end


def _refusal(trigger: bytes, regex: bytes, example: str) -> SecretPattern:
    """Return a pattern that masks only in its own line, as anybody who reaches the prompt can choose the text."""
    return SecretPattern(REFUSED_LOGIN, (trigger,), regex, example, masks_everywhere=False, narrow=_password_spans)


REFUSAL_PATTERNS = (
    # sshd
    _refusal(b"nvalid user ", rb"nvalid user " + _TYPED + _FROM_CLIENT, "Invalid user «Kx7!pQ2» from 192.0.2.7 port 5122"),
    _refusal(b"nvalid user ", _IN_CONNECTION + rb"nvalid user " + _TYPED + rb" \S{1,253} port \d", "Connection reset by invalid user «Kx7!pQ2» 192.0.2.7 port 5122"),
    _refusal(b"nvalid user ", rb"nvalid user " + _WORD_WITH_DIGIT + _END_OF_SSHD, "Invalid user «Kx7!pQ2»"),
    _refusal(b"illegal user ", rb"illegal user " + _TYPED + _FROM_CLIENT, "PAM: Authentication failure for illegal user «Kx7!pQ2» from 192.0.2.7"),
    _refusal(b"userauth_request: ", rb"userauth_request: invalid user " + _TYPED + _END_OF_SSHD, "input_userauth_request: invalid user «Kx7!pQ2» [preauth]"),
    _refusal(b"userauth-request for user ", rb"userauth-request for user " + _TYPED + rb" service \S{1,64} method ", "debug1: userauth-request for user «Kx7!pQ2» service ssh-connection method none"),
    _refusal(b"service not allowed: (", rb"service not allowed: \(" + _TYPED + rb",ssh-connection\)", "Change of username or service not allowed: («Kx7!pQ2»,ssh-connection)"),
    _refusal(b"-connection) -> (", rb"-connection\) -> \(" + _TYPED + rb",ssh-connection\)", "(root,ssh-connection) -> («Kx7!pQ2»,ssh-connection)"),
    # login, of shadow and of util-linux
    _refusal(b"FAILED LOGIN ", rb"FAILED LOGIN " + _TERMINAL + _QUOTED_LOGIN, "FAILED LOGIN (1) on '/dev/tty1' FOR '«Kx7!pQ2»', Authentication failure"),
    _refusal(b"LOGIN TRIES ", rb"LOGIN TRIES " + _TERMINAL + _QUOTED_LOGIN, "TOO MANY LOGIN TRIES (5) on '/dev/tty1' FOR '«Kx7!pQ2»'"),
    _refusal(b"FAILED LOGIN ", rb"FAILED LOGIN " + _TERMINAL + _BARE_LOGIN, "FAILED LOGIN 1 FROM tty1 FOR «Kx7!pQ2», Authentication failure"),
    _refusal(b"LOGIN TRIES ", rb"LOGIN TRIES " + _TERMINAL + _BARE_LOGIN, "TOO MANY LOGIN TRIES (3) FROM tty1 FOR «Kx7!pQ2», Authentication failure"),
    # PAM
    _refusal(b"; logname=", _PAM_FIELDS + _TYPED + _END, "authentication failure; logname= uid=0 euid=0 tty=ssh ruser= rhost=192.0.2.7  user=«Kx7!pQ2»"),
    _refusal(b"retrieving information about ", rb"retrieving information about user " + _TYPED + _END, "error retrieving information about user «Kx7!pQ2»"),
    _refusal(b' met by user "', rb' met by user "' + _TYPED + rb'"' + _END, 'requirement "user ingroup wheel" not met by user "«Kx7!pQ2»"'),
    _refusal(b"): User unknown: ", rb"\): User unknown: " + _TYPED + _END, "pam_faillock(sshd:auth): User unknown: «Kx7!pQ2»"),
    _refusal(b"): bad username [", rb"\): bad username \[" + _TYPED + _closed_by(rb"\]"), "pam_unix(sshd:auth): bad username [«+Kx7!pQ2»]"),
    _refusal(b"; user (", rb"; user \(" + _TYPED + rb"\) unknown", "pam_unix(sshd:auth): check pass; user («Kx7!pQ2») unknown"),
    _refusal(b"(from getpwnam(", rb"\(from getpwnam\(" + _TYPED + _closed_by(rb"\)\)"), "could not identify user (from getpwnam(«Kx7!pQ2»))"),
    _refusal(b"): received for user ", rb"\): received for user " + _TYPED + rb": \d{1,2} \(", "pam_sss(sshd:auth): received for user «Kx7!pQ2»: 10 (User not known)"),
    _refusal(b"): Access denied for user ", rb"\): Access denied for user " + _TYPED + rb": 10 \(", "pam_sss(sshd:account): Access denied for user «Kx7!pQ2»: 10 (User not known)"),
    _refusal(b"): user `", rb"\): user `" + _TYPED + rb"' not found", "pam_userdb(vsftpd:auth): user `«Kx7!pQ2»' not found in the database"),
)  # fmt: skip
