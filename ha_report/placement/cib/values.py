"""Parses the scores, booleans, numbers and times of a CIB, and adds scores.

Source: Pacemaker's lib/common/scores.c, strings.c and iso8601.c.
"""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from functools import lru_cache, reduce
from typing import TYPE_CHECKING, Any, Self

lazy from dateutil import parser as date_parser

from ha_report.cluster.config.durations import UNITS_MS, parse_duration_ms
from ha_report.common.safe_regex import lazy_compile

if TYPE_CHECKING:
    from ha_report.cluster.config.cib_tree import Element

INFINITY = 1_000_000
MAX_INSTANCES = 1000  # of a clone or bundle: each is an object, and people write 1000000 for "on all nodes"
# As libxml2 writes an attribute.  xml.sax.saxutils would load half of the standard library.
ATTRIBUTE_ESCAPES = str.maketrans(
    {"&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;", "\n": "&#10;", "\t": "&#9;", "\r": "&#13;"}
)

_TRUE = frozenset({"true", "on", "yes", "y", "1"})
_FALSE = frozenset({"false", "off", "no", "n", "0"})
_INFINITE = {"INFINITY": INFINITY, "+INFINITY": INFINITY, "-INFINITY": -INFINITY}
_NUMBER = lazy_compile(r"\s*([+-]?\d{1,18})")
_INTERVAL = lazy_compile(r"\s*(\d{1,12})\s*([a-zA-Z]*)")
_UNITS_MS = UNITS_MS | {"d": 86_400_000}
_ORDINAL = lazy_compile(r"(\d{4})-?(\d{3})(?!\d)(?:T(.*))?")
_DIGITS = lazy_compile(r"(\d+)")


class CibValue(str):
    """The value of an option or attribute, which knows its line and its nvpair in the CIB."""

    __slots__ = ("line", "pair")
    line: int
    pair: Element | None

    def __new__(cls, text: str, line: int, pair: Element | None = None) -> Self:
        """Create a value that was read from `line`."""
        value = str.__new__(cls, text)
        value.line, value.pair = line, pair
        return value


def line_of(value: str | None) -> int | None:
    """Return the CIB line of a value; None if it was not read from a file."""
    return value.line if isinstance(value, CibValue) else None


def pair_of(value: str | None) -> Element | None:
    """Return the nvpair from which a value was read, if any."""
    return value.pair if isinstance(value, CibValue) else None


def is_true(text: str | None) -> bool:
    """Return whether the cluster reads a text as true."""
    return text is not None and text.lower() in _TRUE


def boolean(text: str | None) -> bool | None:
    """Parse a Pacemaker boolean; None if `text` is not one."""
    if text is None:
        return None
    lower = text.lower()
    if lower in _TRUE:
        return True
    return False if lower in _FALSE else None


@lru_cache(maxsize=1024)  # a history repeats few values thousands of times
def whole_number(text: str | None) -> int | None:
    """Return the whole number with which a text begins."""
    if text is None:
        return None
    match = _NUMBER.match(text)
    return int(match[1]) if match else None


def instance_count(text: str | None, default: int, least: int = 0) -> int:
    """Return a count of instances from `least` to MAX_INSTANCES; the default where there is none."""
    number = whole_number(text)
    return default if number is None else min(max(number, least), MAX_INSTANCES)


def clamped(score: int) -> int:
    """Return a score within -INFINITY and INFINITY."""
    return max(-INFINITY, min(INFINITY, score))


@lru_cache(maxsize=256)  # resources share a few scores
def score_of(text: str | None, default: int = 0) -> int:
    """Parse a score; return `default` if `text` is not one."""
    if text in _INFINITE:
        return _INFINITE[text]
    number = whole_number(text)
    return default if number is None else clamped(number)


def score_sum(first: int, second: int) -> int:
    """Return the sum of two scores: -INFINITY outweighs INFINITY, which outweighs all others."""
    if first <= -INFINITY or second <= -INFINITY:
        return -INFINITY
    if first >= INFINITY or second >= INFINITY:
        return INFINITY
    return clamped(first + second)


def total_score(scores: Iterable[int]) -> int:
    """Return the sum of scores."""
    return reduce(score_sum, scores, 0)


def three_way_compare(first: Any, second: Any) -> int:
    """Return -1, 0 or 1, as `first` is below, equal to or above `second`."""
    return int(first > second) - int(first < second)


def milliseconds(text: str | None) -> int:
    """Parse a duration such as 10, 5min or PT1H; 0 if `text` is not one."""
    if not text:
        return 0
    if text.startswith("P"):
        return parse_duration_ms(text) or 0
    match = _INTERVAL.match(text)
    return int(int(match[1]) * _UNITS_MS.get(match[2].lower(), 0)) if match else 0


def parse_date(text: str | None) -> datetime | None:
    """Parse an ISO 8601 time, including ordinal dates; it is in UTC if it has no zone."""
    if not text:
        return None
    try:
        ordinal = _ORDINAL.fullmatch(text.strip())
        if ordinal:
            day = datetime(int(ordinal[1]), 1, 1, tzinfo=UTC) + timedelta(days=int(ordinal[2]) - 1)
            clock = date_parser.parse(ordinal[3]).time() if ordinal[3] else day.time()
            return datetime.combine(day.date(), clock, UTC)
        parsed = date_parser.parse(text)
    except ValueError, OverflowError:
        return None
    return parsed if parsed.tzinfo else parsed.replace(tzinfo=UTC)


def natural_order(name: str) -> tuple[tuple[int, int | str], ...]:
    """Return a key that puts node2 before node10, whatever the case of letters."""
    parts = _DIGITS.split(name.lower())
    return tuple((0, int(part)) if part.isdigit() else (1, part) for part in parts if part)
