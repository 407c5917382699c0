"""Finds the words that a label shows to be names of the site, even though the software has the same words."""

import re
from collections.abc import Container

from collectors.redaction.common_words import SYSTEM_USERS
from collectors.redaction.settings.keywords import is_in_vocabulary
from collectors.redaction.vocabulary.words import software_compounds
from ha_report.common.safe_regex import lazy_compile

_NAME = r"([\w-]+)"
_OWNERS = r"(?:[Tt]enant|[Cc]ustomer|[Pp]roject|[Cc]ompany)"
# Only a name can stand there.
_CERTAIN = lazy_compile(
    rf"(?:(?:atabase|chema) [\"'`]|{_OWNERS}(?:(?:: |=)[\"'`]?| [\"'`]| (?=[A-Z][a-z]))|(?:[Oo]wner|[Cc]ontact|[Cc]lient)(?:: |=)(?=[A-Z][a-z]+\b)"
    rf"|/(?:home|customers|tenants|projects)/|(?i:(?:tenant|customer|project|database)(?:_name)?|pgdb|db_?name)(?:\" value)?=[\"']?"
    rf"|postgres: (?:\S{{1,64}}: )?\S{{1,64}} (?=\S{{1,64}} (?:\[local\]|\S{{1,64}}\(\d+\))))([\w-]+(?: [A-Z][a-z]+){{0,3}})"
)
_LIKELY = lazy_compile(
    rf"(?:(?:[Tt]able|role|ucket) [\"'`]|{_OWNERS} |(?<![\w/])/(?:srv|data|exports?|mnt|opt|backups?)/"
    rf"|(?:db|vgname|volgrpname)(?:\" value)?=[\"']?){_NAME}"
)
_LOGIN = lazy_compile(r"\b(?:[Uu]ser|USER)(?:name)?(?:(?P<sign>: |=| (?=[\"'`]))[\"'`]?| )([A-Za-z]+)(?![\w=(-])")
_PARTICIPLE = lazy_compile(r"[a-z]{3,}(?:ed|ing)")
_HOST = lazy_compile(
    r"\b(?:host (?=[a-z]+ port \d)|resolve host(?:name|:) |nfs: server )(?!localhost)([a-z]+)(?![\w.-])"
)
_FIRST_NAMES = frozenset({"mark", "grant", "max", "robin"})  # that are keywords, too
_DEFAULTS = frozenset({"default", "template", "test", "replication", "public", "none", "unknown", "user", "cluster"})


class LabelledNames:
    """The names in one line."""

    def __init__(self, line: str, own: Container[str]) -> None:
        """Search `line`.  The `own` words of ha-report count only where nothing but a name can stand."""
        self._own = own
        self._certain, self._likely = (
            {*range(*name.span(1)) for name in pattern.finditer(line)} for pattern in (_CERTAIN, _LIKELY)
        )
        self._hosts_and_logins = {host.start(1) for host in _HOST.finditer(line)}
        self._hosts_and_logins |= {login.start(2) for login in _LOGIN.finditer(line) if _is_login(login)}

    def has(self, word: str, begin: int) -> bool:
        """Return whether the `word` at `begin` is a name, or a part of one."""
        if begin in self._hosts_and_logins:
            return True
        if begin not in self._certain and begin not in self._likely:
            return False
        lower = word.lower()
        if not word.isalpha() or len(word) == 1 or lower in _DEFAULTS or lower.encode(errors="replace") in SYSTEM_USERS:
            return False
        return begin in self._certain or lower not in self._own


def _is_login(match: re.Match[str]) -> bool:
    """Return whether the word after "user" is somebody's login: not a role, nor a part of a sentence of the software."""
    word = match[2].lower()
    if word in _DEFAULTS or word.encode() in SYSTEM_USERS:
        return False
    if word in _FIRST_NAMES:
        return True
    if len(word) == 1 or is_in_vocabulary(word):
        return False
    return bool(match["sign"]) or not (f"user {word}" in software_compounds().pairs or _PARTICIPLE.fullmatch(word))
