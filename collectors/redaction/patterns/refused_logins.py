"""Patterns for passwords that somebody typed in place of a login, and that the refusal quotes.

They cover the messages of sshd, login and pam_succeed_if.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import SecretPattern
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

# No login has these.  A machine's account ends in $, and that of a directory has a domain after the @.
_NOT_OF_A_LOGIN = lazy_compile(rb"[!#%&*+=?^~]|\$.|@\d")
_TYPED = rb"(?P<a>[^\n]{1,200}?)"
_ADDRESS_OF_CLIENT = rb"(?: from \S{1,253}(?: port \d|\r?$)| [\da-f.:]{3,45} port \d)"


def _password_spans(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield the refused name if it cannot be a login."""
    if _NOT_OF_A_LOGIN.search(text, begin, end):
        yield begin, end


def _refusal(trigger: bytes, regex: bytes, example: str) -> SecretPattern:
    """Return a pattern that masks only in its own line, as anybody who reaches the prompt can choose the text."""
    return SecretPattern("password", (trigger,), regex, example, masks_everywhere=False, narrow=_password_spans)


REFUSED_LOGINS = (
    _refusal(b"nvalid user ", rb"nvalid user " + _TYPED + _ADDRESS_OF_CLIENT, "Invalid user «Kx7!pQ2» from 192.0.2.7 port 5122"),
    _refusal(b"userauth_request: ", rb"userauth_request: invalid user " + _TYPED + rb"(?: \[preauth\])?\r?$", "input_userauth_request: invalid user «Kx7!pQ2» [preauth]"),
    _refusal(b"information about user ", rb"information about user " + _TYPED + rb"\r?$", "error retrieving information about user «Kx7!pQ2»"),
    _refusal(b"FAILED LOGIN ", rb"FAILED LOGIN [^\n]{1,300}? FOR '?" + _TYPED + rb"'?, [A-Z]", "FAILED LOGIN 1 FROM tty1 FOR «Kx7!pQ2», Authentication failure"),
)  # fmt: skip
