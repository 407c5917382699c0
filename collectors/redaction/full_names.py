"""Finds people's full names: before a mail address, in a login such as ann.lee, and in the GECOS field of passwd(5)."""

import re
from collections.abc import Iterator
from itertools import takewhile

from collectors.redaction.common_words import SYSTEM_USERS, is_common
from collectors.redaction.settings.keywords import is_in_vocabulary
from collectors.redaction.system_accounts import FIRST_ID_OF_PEOPLE
from collectors.redaction.user_names import USER
from ha_report.common.safe_regex import lazy_compile

_ADDRESS = lazy_compile(rb" (?:<|&lt;)([A-Za-z0-9][\w.+-]{0,63})@[\w.-]{1,253}(?:>|&gt;)")
_QUOTED_NAME = lazy_compile(r'(?:"|&quot;)([^"=<>&\\]{1,64}?)\\?(?:"|&quot;)\Z')
_LAST_WORDS = lazy_compile(r"(?:[^\W\d_]|[ '.-])*\Z")
_PASSWD = lazy_compile(rb"\n(" + USER + rb"):[x*!]:(\d{1,10}):\d{1,10}:([^:,\n]{1,64})[:,]")
_FIRST_DOT_LAST = lazy_compile(rb"([A-Za-z]{2,})\.([A-Za-z]{2,}(?:-[A-Za-z]{2,})?)\d{0,4}")
_WORD = lazy_compile(r"[^\W\d_]+(?:['-][^\W\d_]+)*|[A-Z]\.")
_PARTICLES = frozenset("al bin da de del den der di du la le ten ter van von".split())
_MAX_NAME_BYTES, _MAX_WORDS = 80, 4


def full_names_in(text: bytes) -> Iterator[tuple[bytes, bytes]]:
    """Yield each account or mailbox with its owner's name.  A name of one word is yielded with the bracket after it."""
    for address in _ADDRESS.finditer(text):
        before = text[max(0, address.start() - _MAX_NAME_BYTES) : address.start()].rpartition(b"\n")[2]
        name = _display_name(before.decode("utf-8", "replace"), address[1].decode().lower())
        if " " in name:
            yield address[1], name.encode()
        elif name and name.lower().encode() in address[1].lower():
            yield address[1], name.encode() + text[address.start() : address.start(1)]
    for account, number, name in _PASSWD.findall(b"\n" + text):
        is_person = int(number) >= FIRST_ID_OF_PEOPLE and account not in SYSTEM_USERS
        if is_person and _is_full_name(name.decode("utf-8", "replace").split(), account.decode().lower()):
            yield account, name


def names_from_login(login: bytes) -> list[bytes]:
    """Return the ways to write the name in a login such as ann.lee; none if it has a common word, like db.admin."""
    match = _FIRST_DOT_LAST.fullmatch(login)
    if not match or any(map(is_common, match.groups())) or all(is_in_vocabulary(p.decode()) for p in match.groups()):
        return []
    first, last = match.groups()
    return [first + b" " + last, last + b" " + first, last + b", " + first, first + b"." + last]


def _display_name(before: str, mailbox: str) -> str:
    """Return the name at the end of a text; "" if there is none."""
    if quoted := _QUOTED_NAME.search(before):
        return quoted[1] if _is_full_name(quoted[1].replace(",", " ").split(), mailbox) else ""
    run = _LAST_WORDS.search(before)
    candidates = run[0].lstrip("'").split(" ")[-_MAX_WORDS:] if run else []
    words = [*takewhile(lambda word: word in _PARTICLES or _is_name(word, mailbox), reversed(candidates))]
    while words and words[-1] in _PARTICLES:
        words.pop()
    return " ".join(reversed(words))


def _is_full_name(words: list[str], account: str) -> bool:
    names = [word for word in words if word not in _PARTICLES]
    return len(names) > 1 and all(_is_name(word, account) for word in names)


def _is_name(word: str, account: str) -> bool:
    """Return whether a word can be part of a name.  A common one, such as Mark, must also be part of the account."""
    if not _WORD.fullmatch(word) or word[0].islower():
        return False
    is_ordinary = is_common(word.encode()) or is_in_vocabulary(word)
    parts = re.split(r"[._]", account)
    is_initial = word.endswith(".")
    return (
        is_initial
        or not is_ordinary
        or (len(parts) > 1 and word.lower() == parts[0] and not is_common(parts[1].encode()))
    )
