"""Finds the words that a label shows to be names of the site, even though the software has the same words."""

from collections.abc import Container

from collectors.redaction.common_words import SYSTEM_USERS
from ha_report.common.safe_regex import lazy_compile

_NAME = r"([\w-]+)"
_OWNERS = r"(?:[Tt]enant|[Cc]ustomer|[Pp]roject)"
# Only a name can stand there.
_CERTAIN = lazy_compile(
    rf"(?:(?:atabase|chema) [\"'`]|{_OWNERS}(?:(?:: |=)[\"'`]?| [\"'`]| (?=[A-Z][a-z]))|(?:[Oo]wner|[Cc]ontact|[Cc]lient)(?:: |=)(?=[A-Z][a-z]+\b)"
    rf"|/(?:home|customers|tenants|projects)/|(?i:(?:tenant|customer|project|database)(?:_name)?|pgdb|db_?name)(?:\" value)?=[\"']?"
    rf"|postgres: (?:\S{{1,64}}: )?\S{{1,64}} (?=\S{{1,64}} (?:\[local\]|\S{{1,64}}\(\d+\)))){_NAME}"
)
_LIKELY = lazy_compile(
    rf"(?:(?:[Tt]able|role|ucket) [\"'`]|{_OWNERS} |(?<![\w/])/(?:srv|data|exports?|mnt|opt|backups?)/"
    rf"|(?:db|vgname|volgrpname)(?:\" value)?=[\"']?){_NAME}"
)
_DEFAULTS = frozenset({"default", "template", "test", "replication", "public", "none", "unknown", "user", "cluster"})


class LabelledNames:
    """The names in one line."""

    def __init__(self, line: str, own: Container[str]) -> None:
        """Search `line`.  The `own` words of ha-report count only where nothing but a name can stand."""
        self._own = own
        self._certain, self._likely = (
            {*range(*name.span(1)) for name in pattern.finditer(line)} for pattern in (_CERTAIN, _LIKELY)
        )

    def has(self, word: str, begin: int) -> bool:
        """Return whether the `word` at `begin` is a name, or a part of one."""
        if begin not in self._certain and begin not in self._likely:
            return False
        lower = word.lower()
        if not word.isalpha() or len(word) == 1 or lower in _DEFAULTS or lower.encode(errors="replace") in SYSTEM_USERS:
            return False
        return begin in self._certain or lower not in self._own
