"""Tells the long numbers that are times, sizes, process IDs or codes from those that may identify somebody."""

from collectors.redaction.vocabulary.terms import UNIT
from ha_report.common.safe_regex import lazy_compile

MIN_DIGITS = 5  # a shorter number stays, unless its label shows that it is somebody's
MIN_CARD_DIGITS = 15
_CONTEXT = 60  # characters on each side
_MEASURES = (
    "p?pids?|pgid|tid|[a-z]?uid|gid|process|proc|child|thread|kill|fd|inode|ino|port|spt|dpt|size|bytes?|len|length|blocks?|sectors?"
    "|pages?|offset|pos|position|lsn|loc|seq|seqno|sequence|committed|epoch|updates|call|transition|action|input|warn|rc|status|exit"
    "|errno|error|score|stickiness|priority|master|weight|time|timeout|interval|delay|consensus|age|elapsed|uptime|ms|usec"
    "|msec|n?sec|seconds|count|total|free|used|avail|available|limit|max|min|mem|memory|rss|vm|swap|cache|anon|\\d of|packets|errors|dropped"
    "|rx|tx|read|written|sent|received|line|ring|nodeid|node|members?|left|joined|born|seen|generation|version|build|mtu|qlen|segs|speed"
    "|slot|job|lag|rate|capacity|threshold|connections|ns|nr|dw|dr|oos|xid|dc|crmd|tengine|pengine|cib|lpt|[ui]\\d\\d|controld|fenced|stonith_admin|api"
)
_AFTER_LABEL = lazy_compile(
    rf"(?i)(?<![a-z])(?:{_MEASURES})(?:[-_ ](?:id|[kmg]b|number))?(?:[-_][\w.#-]*\" value)?[\"')\]]?[\s.:=(\[#/\"'<>-]{{0,24}}\Z"
    rf"|(?<![a-z])(?:{_MEASURES})\" value=\"-?\Z|(?-i:[a-z](?:Size|Max|Limit|Current|USec|NSec|PID|Bytes|Monotonic|Count)|Limit\w+)[:=]\s*\Z"
    r"| (?!value|description)[a-z_-]+=\"-?\Z(?<! name=\")"  # an attribute that Pacemaker writes
    r"|(?:\d[.\]]\d{0,3}|\*|localhost|host\d+|example):\Z|_(?:monitor|status)_\Z|/(?:proc|task)/\Z"
    r"|(?-i:[A-Z]{2})-\Z"  # the code of an error, since the number of a ticket is a part of its word
)
_BEFORE_UNIT = lazy_compile(
    rf"\)? ?(?:{UNIT}|(?i:bytes?|blocks?|sectors?|pages?|packets?|(?:milli|micro)?seconds?|ticks|times|files|inodes|messages|ops))\b"
)
_PID = lazy_compile(r"[\w\s:][\[(]\s*\d{5,7}[\]),.]")
_COLUMN_BEFORE = lazy_compile(r"(?:\t|[^:]\s\s|:\s{3}|\d[/:,;#@]|(?:\A|\s)[\d.]+[%KMG]? [\d.]+[%KMG]? )-?\Z")
_COLUMN_AFTER = lazy_compile(r"\t|\s\s|[/:,;#@]-?\d|\.\d|(?: -?[\d.]+){2}| [A-Z][a-z]{2} +\d\d? ")  # the last is of ls
_DIGIT_AND_BLANK, _BLANK_AND_DIGIT = lazy_compile(r"\d \Z"), lazy_compile(r" -?\d")
_CARD = lazy_compile(r"[3-6]\d{14,15}")
_PERSONAL_LABEL = lazy_compile(
    r"(?i)(?<![a-z])(?:ticket|case|incident|issue|bug|order|invoice|contract|account|acct|customer|tenant|patient|employee|badge|card"
    r"|phone|tel|mobile|ext|extension|pin|otp|(?:door|access|unlock|security) code|inc|chg|jira)s?(?:[ _-]?(?:id|no|nr|number))?[ .:=#_/\"'-]{1,3}\Z|(?<!\d)#\Z"
)
_TIME = lazy_compile(
    r"(?:1[2-9]|2[01])\d{8}(?:\d{3}){0,3}"  # since 1970, in seconds or their fractions
    r"|20[0-3]\d(?:0[1-9]|1[0-2])(?:[0-2]\d|3[01])(?:[0-2]\d[0-5]\d(?:[0-5]\d)?)?"
)
_ROUND = lazy_compile(
    r"\d{1,3}0{3,}|\d{3}00|0+\d{0,3}|9{4,}\d{0,2}|0{7}\d{9,25}"
)  # or a position in a log of PostgreSQL
_BLOCK = 4096


def is_measure(line: str, begin: int, end: int) -> bool:
    """Return whether the text of `line` around `begin`:`end` shows a number to be a measure or a code."""
    before = line[max(0, begin - _CONTEXT) : begin]
    return bool(
        _PID.match(line, max(0, begin - 2))
        or _COLUMN_BEFORE.search(before)
        or (_DIGIT_AND_BLANK.search(before) and _BLANK_AND_DIGIT.match(line, end))
        or _COLUMN_AFTER.match(line, end)
        or _BEFORE_UNIT.match(line, end)
        or _AFTER_LABEL.search(before)
    )


def has_personal_label(line: str, begin: int) -> bool:
    """Return whether the number at `begin` of `line` is called that of a ticket, an account or the like."""
    return _PERSONAL_LABEL.search(line[max(0, begin - _CONTEXT // 2) : begin]) is not None


def is_card(digits: str) -> bool:
    """Return whether `digits` have the form and the check digit of a payment card (ISO/IEC 7812)."""
    if not _CARD.fullmatch(digits):
        return False
    products = (int(digit) * (1 + place % 2) for place, digit in enumerate(reversed(digits)))
    return sum(sum(divmod(product, 10)) for product in products) % 10 == 0


def is_blank(number: str) -> bool:
    """Return whether `number` has no bit or every bit set, as a UUID or an address does that is nobody's."""
    return not number.strip("0-:fF")


def is_impersonal(digits: str) -> bool:
    """Return whether the value of `digits` is that of a time, a round number or a limit of the machine."""
    if _TIME.fullmatch(digits) or _ROUND.fullmatch(digits):
        return True
    return len(digits) <= len(str(2**64)) and any((int(digits) + step) % _BLOCK == 0 for step in (0, 1, 2))
