"""Finds the secrets that are short or common words where they recur as values, and not where they occur by chance.

    login failed: tried admin and 4711        sshd[4711]: admin_epoch is 0

The more often a text has such a word anyway, the more its place must show that it is a value.
"""

from collections.abc import Iterator, Mapping
from functools import cache

from collectors.redaction.common_words import SYSTEM_USERS, is_common
from collectors.redaction.detect import Secret
from collectors.redaction.structure.known_names import is_known_name
from collectors.redaction.vocabulary.words import software_words
from ha_report.common.literal_search import literal_finder
from ha_report.common.safe_regex import lazy_compile

_CONTEXT_BYTES = 60
_MIN_RARE_LENGTH = 3
_MIN_RARE_DIGITS = 4
# It is no part of a longer word, a path, a time or an address, nor the name of a setting or a program.
_BEGINS = lazy_compile(rb"(?<![\w.@/%#$*~+\\\x80-\xff-])(?<!\d[:,])(?<!\w\[)(?<!<)|(?<=\s-p)|(?<=#01[125])")
_ENDS = lazy_compile(rb"(?![\w/=(\[%*\x80-\xff]|[.:,-]\w)")
_VERBS = rb"tr(?:y|ied|ies|ying)|entered|typed|gave|given|sent|supplied|accept(?:ed|s)|reject(?:ed|s)|refuse[ds]"
_OTHER_VALUES = rb"""(?:["'`]?[^\s"'`]{1,30}["'`]?(?:,|,? and|,? or|,? then) ){0,3}"""
_QUOTE = rb"""(?:\\?["'`]|&quot;|&apos;)?"""
_INTRODUCED = lazy_compile(
    rb"(?i)(?:\b(?:%b|with|using|value|code|pin|pass\w*|secret|key)(?: is| was)?:? %b|\s-[pPwak] ?|\becho (?:-n )?)%b\Z"
    % (_VERBS, _OTHER_VALUES, _QUOTE)
)
_ENDS_CLAUSE = lazy_compile(
    rb"""(?m)\r?$|[.,;!?)\]"'`&\\]|#01[25]| (?:[-|>(\]]|(?:and|or|then|but|again|instead|first|for|as|on|at|from|to|against"""
    rb"|is|was|did|does|failed|returned|%b)\b)" % _VERBS
)
_JUDGED = lazy_compile(rb"%b (?:is |was )?(?:not accepted|accepted|rejected|refused|wrong|incorrect)\b" % _QUOTE)
_ASSIGNED = lazy_compile(rb"""(?P<name>[\w.-]{1,40})(?:" value=|["']?(?:=| = ))%b\Z|(?<=": )"\Z""" % _QUOTE)
_QUOTED = lazy_compile(rb"""(?:(?P<name>[\w.-]{1,40}):? )?(?<![^\s(\[])["'`]\Z""")
# After these, the word names somebody or something.  A mask would hide that from the diagnosis, and betray the secret.
_NAMES_OF_THINGS = lazy_compile(
    rb"(?i).*(?:user|name|login|owner|group|account|acct|role|id|type|class|provider|operation|op|action|task|state|status"
    rb"|origin|client|unit|comm|exe|zone|mode|policy|level|service|db|dba|database|host|node|rsc|resource|res|result|for)s?"
)
_LABEL_OF_MEASURE = lazy_compile(
    rb"(?i)(?:pid|process|port|[a-z]?[ug]id|id|call|rc|status|transition|action|input|epoch|updates|line|size|seq|score|time|timeout"
    rb"|interval|delay|token|session|start|change|run|[ds]pt|len|inode|mtu)\"?(?: value)?[\s=:(\"'#]{1,3}\Z"
    rb"|(?:\d|\d\d:\d\d:\d\d [A-Z]{3,4}|\d (?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)) \Z|(?:\s\s|\t|\A|\n| [\[(])\Z"
)
_UNIT_OR_COLUMN = lazy_compile(rb"\t|  | \d| (?:[mun]?s|sec\w*|[kKMGT]i?B|bytes|blocks|times)\b")


class RecurringValues:
    """A search for such secrets."""

    def __init__(self, names_by_value: Mapping[bytes, str]) -> None:
        self._secrets = [*names_by_value.items()]
        self._find = literal_finder([*names_by_value])

    def __bool__(self) -> bool:
        return bool(self._secrets)

    def secrets_in(self, text: bytes) -> Iterator[Secret]:
        """Yield each place where `text` has one of them as a value."""
        for number, begin, end in self._find(text) if self._secrets else ():
            if _ENDS.match(text, end) and _BEGINS.match(text, begin) and _is_value(text, begin, end):
                yield Secret(begin, end, self._secrets[number][1], masks_everywhere=False, context_begin=begin)


def _is_value(text: bytes, begin: int, end: int) -> bool:
    """Return whether the whole word at `begin`:`end` is a value."""
    word, before = text[begin:end], text[max(0, begin - _CONTEXT_BYTES) : begin]
    if _JUDGED.match(text, end) and before.endswith((b": ", b'"', b"'", b"[ ")):
        return True
    if word.isdigit():
        if _LABEL_OF_MEASURE.search(before) or _UNIT_OR_COLUMN.match(text, end):
            return False
        if len(word) >= _MIN_RARE_DIGITS and not word.endswith(b"00"):
            return True
    elif _is_rare(word):
        return True
    if _ENDS_CLAUSE.match(text, end) and _INTRODUCED.search(before):
        return True
    if word.isdigit() or word in SYSTEM_USERS:  # many settings have these
        return False
    setting = _ASSIGNED.search(before) or (text.startswith(before[-1:], end) and _QUOTED.search(before))
    return not _NAMES_OF_THINGS.fullmatch(setting["name"] or b"") if setting else False


@cache
def _is_rare(word: bytes) -> bool:
    """Return whether the software would hardly write `word` by itself."""
    if len(word) < _MIN_RARE_LENGTH or is_common(word) or is_known_name(word):
        return False
    return not all(map(software_words().has, word.decode("latin-1").lower().split("-")))
