"""Parts of sentences: lists of names, numbers with a noun, times of day, and messages of agents."""

from collections.abc import Callable, Iterable, Sequence
from functools import reduce
from itertools import islice

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase

_UNITS = ((1, "{count} s"), (60, "{count} min"), (3600, "{count} h"), (86400, "{count} days"))
_DECIMALS_BELOW_S = 10
_MAX_OF_A_UNIT = 100  # "95 s", but "1.8 min"

_QUOTE = lazy_compile(r"(?<!\w)['`]|'(?!\w)")  # not the apostrophe in a word
_MAX_QUOTE_LENGTH = 200  # characters; a longer message is a dump
MAX_ABBREVIATED_NAMES = 8
MAX_LISTED_NAMES = 100  # building a list takes quadratic time, and a crafted CIB can have tens of thousands of names


def format_time(time_us: int | None) -> str:
    """Return the time of day in UTC: "02:01:35"; outputs show it in the cluster's zone."""
    return Phrase("an unknown time") if time_us is None else TimeWord(time_us)


def format_date_time(time_us: int | None) -> str:
    """Return the date and the time of day: "2026-11-23 02:01:35"."""
    return format_time(None) if time_us is None else TimeWord(time_us, dated=True)


def plural(number: int, noun: str) -> str:
    """Return "1 node", "2 nodes"."""
    return Phrase.counted(f"{{count}} {noun}", f"{{count}} {noun}s", number)


def listed(names: Iterable[str], most: int = MAX_LISTED_NAMES) -> str:
    """Return "a", "a and b" or "a, b and c".  Names beyond the first `most` are only counted."""
    distinct = list(dict.fromkeys(names))
    if len(distinct) < 2:  # noqa: PLR2004 - a single name needs no "and"
        return distinct[0] if distinct else ""
    if len(distinct) > most:
        return Phrase(
            "{items} and {count} more", items=_join_with_commas(distinct[:most]), count=f"{len(distinct) - most:,}"
        )
    return Phrase("{items} and {last}", items=_join_with_commas(distinct[:-1]), last=distinct[-1])


def alternatives(names: Iterable[str]) -> str:
    """Return "a", "a or b" or "a, b or c", for a list that follows a negation."""
    distinct = list(dict.fromkeys(names))
    if not 1 < len(distinct) <= MAX_LISTED_NAMES:
        return listed(distinct)
    return Phrase("{items} or {final}", items=_join_with_commas(distinct[:-1]), final=distinct[-1])


def abbreviated_list(names: Sequence[str]) -> str:
    """Return a list of names for a sentence; a long list ends with "and N more"."""
    if len(names) == 1:
        return names[0]
    return abbreviated_list_of(names, len(names))


def abbreviated_list_of(names: Iterable[str], count: int) -> str:
    """Like `abbreviated_list`, for an iterable of `count` names; consumes only the names that it shows."""
    first = list(islice(names, MAX_ABBREVIATED_NAMES))
    if count <= MAX_ABBREVIATED_NAMES:
        return listed(first)
    return listed([*first[:-1], Phrase("{count} more", count=f"{count - MAX_ABBREVIATED_NAMES + 1:,}")])


def _join_with_commas(names: Iterable[str]) -> str:
    return reduce(lambda before, name: Phrase("{items}, {item}", items=before, item=name), names)


def strip_trailing_punctuation(value: str) -> str:
    """Strip trailing punctuation and an unpaired quote from `value`, so that it fits into a sentence."""
    value = value.strip().rstrip(" .,;:")
    quote_count = len(_QUOTE.findall(value)) if value.endswith("'") else value.count(value[-1:])
    if value.endswith(("'", '"')) and quote_count % 2:
        return value[:-1].rstrip(" .,;:")
    return value


def join_escaped_lines(text: str) -> str:
    """Return the text that an agent printed, with "; " for the line breaks that the log encodes."""
    return "; ".join(filter(None, map(str.strip, text.replace("#012", r"\n").split(r"\n"))))


def shortened(text: str) -> str:
    """Return a message for quoting in a sentence: truncated if long, and without its full stop."""
    return (text if len(text) <= _MAX_QUOTE_LENGTH else text[:_MAX_QUOTE_LENGTH].rsplit(" ", 1)[0]).rstrip(".! ")


def duration_text(seconds: float, rounded: Callable[[float], int] = round) -> str:
    """Return "0.2 s", "45 s", "2.6 min", "5 h", "4.5 days".  A lower bound has to be `rounded` down, an upper one up."""
    size, template = next(unit for unit in _UNITS if seconds < _MAX_OF_A_UNIT * unit[0] or unit is _UNITS[-1])
    if size == 1 and seconds >= _DECIMALS_BELOW_S:
        return Phrase(template, count=str(rounded(seconds)))
    return Phrase(template, count=f"{rounded(seconds * 10 / size) / 10:,.1f}".removesuffix(".0"))


def offset_text(seconds: float) -> str:
    """Return a clock's offset or step with its sign: "+0.2 s", "-5 min"."""
    return Phrase.joined(["-" if seconds < 0 else "+", duration_text(abs(seconds))], "")


def interval_text(interval_ms: int) -> str:
    """Return a configured time, which is never rounded: "10 s", "1.5 s", "5 min"."""
    minutes, rest = divmod(interval_ms, 60_000)
    if rest or not minutes:
        return Phrase("{count} s", count=f"{interval_ms / 1000:.10g}")
    return Phrase("{count} min", count=str(minutes))
