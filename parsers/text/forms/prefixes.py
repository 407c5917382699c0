"""Removes line prefixes: grep's file names, a terminal's timestamps, the ">" of a mail, or indentation."""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from itertools import chain, islice, takewhile
lazy from textwrap import dedent

from ha_report.common.safe_regex import lazy_compile
from parsers.text.forms.known_text import has_known_format
from parsers.text.forms.model import Form, Lines, NumberedLine, joined

_SAMPLE_LINES = 200  # examined to detect a prefix
_MIN_SHARE = 0.9  # of them must have it, which allows for a heading
_MAX_HEADING_LINES = 4  # lines that may appear above a text whose prefix is not known
_CLOCK = r"\d{1,2}:\d\d:\d\d(?:[.,:]\d{1,9})?"
_PREFIXES = tuple(
    lazy_compile(prefix)
    for prefix in (
        # Tera Term, SecureCRT, MobaXterm, iTerm, `ts`: with or without a date, in brackets or not.
        rf"\[[^\]\[]{{0,30}}{_CLOCK}[^\]\[]{{0,12}}\](?:[ \t]|$)",
        # docker logs -t, kubectl
        rf"\d{{4}}-\d\d-\d\dT{_CLOCK}(?:Z|[+-]\d\d:?\d\d)(?: std(?:out|err) [FP])?(?: |$)",
        rf"(?:[A-Z][a-z]{{2}} [ \d]\d |\d{{4}}-\d\d-\d\d )?{_CLOCK}(?: |$)",
        r"(?:[>|] ?)+",
        r"[\w.-]{1,80} +\| ?",  # docker compose logs
        r"(?:> ?)?[^\s:]{1,200}:(?:\d{1,9}:)?",  # grep -H, grep -Hn, Select-String
        r"(?:> ?)?[^\s:]{1,200}-\d{1,9}-",
        r" *\d{1,9}(?:[:.)|\t]|  ?| ?\| ?)",  # grep -n, cat -n, nl, editors
    )
)
# Where the header of a log may begin: at a month or a year, with a time after it.
_TIME = lazy_compile(r"(?<![^\W_])(?:[^\W\d_]{3,6}\.? {1,2}\d{1,2} |\d{4}[-/]\d\d[-/]\d\d[T_ ])\d\d:\d\d:\d\d")
_TOKEN = lazy_compile(r"[ \t]*\d+|\D", re.DOTALL)
_MAX_PREFIX_LENGTH = 200  # characters of a prefix

_Stripper = Callable[[str], str]  # returns a line without its prefix
_INDENTS = ("    ", "\t")  # of a code block in Markdown


@lru_cache(maxsize=16)
def _prefix_stripper(head: str) -> _Stripper | None:
    """Return a function that strips the prefix that makes a text unrecognisable; None if there is no such prefix."""
    if has_known_format(head):
        return None
    lines = [line for line in head.split("\n")[:_SAMPLE_LINES] if line.strip()]
    return next(
        (
            strip_prefix
            for strip_prefix in _candidate_strippers(lines)
            if has_known_format("\n".join(map(strip_prefix, lines)))
        ),
        None,
    )


def _candidate_strippers(lines: Sequence[str]) -> Iterator[_Stripper]:
    for prefix in _PREFIXES:
        if lines and sum(prefix.match(line) is not None for line in lines) >= len(lines) * _MIN_SHARE:
            yield _regex_stripper(prefix)
    yield from (_timestamp_stripper(0), _timestamp_stripper(1))
    for headings in range(min(_MAX_HEADING_LINES, len(lines) - 1)):
        common = _common_prefix(lines[headings:])
        if common:
            yield _regex_stripper(common)


def _regex_stripper(prefix: re.Pattern[str]) -> _Stripper:
    return lambda line: prefix.sub("", line, count=1)


def _timestamp_stripper(number: int) -> _Stripper:
    """Return a function that strips everything before a line's timestamp with index `number`."""

    def strip_prefix(line: str) -> str:
        match = next(islice(_TIME.finditer(line, 0, _MAX_PREFIX_LENGTH), number, None), None)
        return line[match.start() :] if match else line

    return strip_prefix


def _common_prefix(lines: Sequence[str]) -> re.Pattern[str] | None:
    """Return a regex for the lines' common prefix, in which numbers may vary; None if it is blank."""
    common = _TOKEN.findall(lines[0][:_MAX_PREFIX_LENGTH])
    for line in lines[1:]:
        pairs = zip(common, (token[0] for token in _TOKEN.finditer(line, 0, _MAX_PREFIX_LENGTH)), strict=False)
        common = [token for token, _ in takewhile(lambda pair: _equal_or_both_numbers(*pair), pairs)]
    if not "".join(common).strip():
        return None
    return lazy_compile("".join(r"[ \t]*\d+" if token.strip().isdigit() else re.escape(token) for token in common))


def _equal_or_both_numbers(first: str, second: str) -> bool:
    return first == second or (first.strip().isdigit() and second.strip().isdigit())


def _without_prefix(lines: Lines) -> Iterator[NumberedLine]:
    rest = iter(lines)
    first = list(islice(rest, _SAMPLE_LINES))
    strip_prefix = _prefix_stripper("\n".join(text for _, text in first))
    all_lines = chain(first, rest)
    if strip_prefix:
        return ((number, strip_prefix(text)) for number, text in all_lines)
    return all_lines


PREFIXED = Form(
    "lines with a prefix", lambda head: _prefix_stripper(head) is not None, _without_prefix, applies_to_large_files=True
)


def _is_indented(head: str) -> bool:
    return head.lstrip("\n").startswith(_INDENTS) and all(
        line.startswith(_INDENTS) for line in head.split("\n") if line.strip()
    )


def _without_indent(lines: Lines) -> Iterator[NumberedLine]:
    kept = [(number, part) for number, text in lines for part in text.split("\n")]
    return zip((number for number, _ in kept), dedent(joined(kept)).split("\n"), strict=False)


INDENTED = Form("indented text", _is_indented, _without_indent)
