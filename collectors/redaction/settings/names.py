"""Infers the kind of a setting's value from its name."""

from enum import Enum
from functools import lru_cache

from collectors.redaction.secret_names import HARMLESS_LAST, PASSES_ON
from collectors.redaction.settings.keywords import words_of
from ha_report.files.safe_regex import when_used


class Takes(Enum):
    """The kind of value that a setting's name implies."""

    UNKNOWN = "anything"
    SECRET = "a secret"  # noqa: S105 - not a password
    MAYBE_SECRET = "a secret, or a way to authenticate"  # noqa: S105 - not a password
    WORD = "one word: a keyword, an account, a host"
    PATH = "a path"
    AMOUNT = "a number of any size"


SECRETS = (Takes.SECRET, Takes.MAYBE_SECRET)
_SECRET = when_used(
    r"\w*(?:passw|passphr|passcode|secret|credential|kennwort)\w*|\w*(?:(?<!by)(?<!com)pass|pwd|pw|psk|token|phrase)"
    r"|pins?|pincode|creds?|tok|tokens|pwds|community|communities|r[ow]community|salt|pepper|otp|totp|bearer"
)
_MAYBE_SECRET = when_used(
    r"\w*(?:keys?|auth)|authentication|authorization|cookie|hash|seed|codes?|licen[cs]e|sig|signature|hmac|login|magic"
    r"|cleartext|plaintext|encrypt|unlock|nonce|identified|eap|pap|chap|md|sha|des|aes|crypt"
)
_PATH = when_used(
    r"\w*(?:files?|filename|paths?|dirs?|directory|directories|folder|root|home|socket|log)"
    r"|location|include|alias|program|script|chdir|cwd|pgdata|mountpoint|base"
)
ACCOUNT = when_used(r"\w*(?:user|username|group)|users|groups|owner|role|uid|gid|account")
HOST = when_used(
    r"\w*(?:host|hostname|domain)|hosts|servers?|address|addresses|addr|listen|realm|upstream|peers?|nodes?|endpoints?"
)
_WORD = when_used(
    rf"{ACCOUNT.pattern}|{HOST.pattern}|\w*(?:level|zone)"
    r"|mode|type|method|methods|driver|policy|format|engine|protocols?|proto|backend|frontend|facility|class|listener"
    r"|scheme|provider|plugins?|modules?|database|db|dbname|schema|name|locale|lang|charset|encoding|interfaces?|dev|device"
    r"|service|unit|severity|ciphers|ciphersuites|algorithm|mechanisms?|balance|strategy|profile|region|queue|table|version"
)
_AMOUNT = when_used(
    r"\w*(?:size|timeout|limit|memory|bytes|interval|max|buffers?|files|conn|connections)\w*"
    r"|min|mem|count|length|time|age|ttl|ms|sec|seconds|rate|delay|lifetime|quota|threshold|lag|nofile|mask|period"
)
_MEASURES = (
    "size",
    "bits",
    "buffer",
    "buffers",
    "port",
    "time",
    "cache",
    "limit",
    "mechanism",
    "mechanisms",
    "methods",
)


@lru_cache(8192)
def takes(name: str) -> Takes:
    """Return the kind of value that follows a name; its last word counts most, as in password_file and file_password."""
    words = [word for word in words_of(name) if not word.isdigit()]
    if not words:
        return Takes.UNKNOWN
    if PASSES_ON.fullmatch("".join(words).encode()):
        return Takes.WORD
    secrecy, last = _secrecy(words), words[-1]
    if secrecy and _secrecy([last]):
        return secrecy
    if _PATH.fullmatch(last):
        return Takes.PATH
    if secrecy:
        return _beside_secret(secrecy, last)
    if _WORD.fullmatch(last):
        return Takes.WORD
    return Takes.AMOUNT if any(map(_AMOUNT.fullmatch, words)) else Takes.UNKNOWN


def _secrecy(words: list[str]) -> Takes | None:
    if any(map(_SECRET.fullmatch, words)):
        return Takes.SECRET
    return Takes.MAYBE_SECRET if any(map(_MAYBE_SECRET.fullmatch, words)) else None


def _beside_secret(secrecy: Takes, last: str) -> Takes:
    """Classify a name in which a word for a secret precedes the `last` word, as in password_encryption."""
    if last in ("user", "username", "host", "server"):
        return Takes.WORD
    describes = last in _MEASURES or (last.encode() in HARMLESS_LAST and last not in ("id", "name", "number", "num"))
    return Takes.UNKNOWN if describes else secrecy
