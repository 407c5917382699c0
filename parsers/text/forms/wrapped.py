"""Joins the lines of a log that a terminal or a mail program broke at its width."""

from collections import Counter
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.prose import is_divider, is_plain_sentence, is_prose
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from parsers.system.sar_signatures import is_sar_text
from parsers.text.forms.known_text import XML_BEGIN
from parsers.text.forms.model import Form, Lines, NumberedLine

_SAMPLE_LINES = 400  # examined to detect wrapping
_MIN_WIDTH, _MAX_WIDTH = 60, 320
_USUAL_WIDTHS = (*range(66, 81), 100, 120, 132)  # of mails and terminals
_BROKEN_WORD = lazy_compile(r"\w- ?$")  # programs break after a hyphen, too
_QUOTE = lazy_compile(r"^(?:> ?)+")  # the quote marks of a mail reply
_MIN_SHARE = 0.8  # of the broken lines must fit a width
_LENGTH_SPREAD, _MIN_BREAKS = 25, 4  # allowed spread in line length; broken lines needed as evidence
_MIN_EQUAL_LENGTHS = 4  # this many broken lines of equal length suggest that width
_USUAL_TERMINAL_WIDTH = 80
_MIN_FULL_SHARE = 0.7  # of a terminal's broken lines; the others have lost a blank at their end
_MAX_PARTS = 40  # of one line
_WIDEST_MAIL, _SHORTEST_PART = 80, 45  # a header with a long word after it leaves a short line
_TAG = lazy_compile(r"\[\d+\]:|\d\d:\d\d:\d\d\S* [\w.-]+ [a-z][\w.-]*:")  # of a program; a table of times has none
_OTHER_OUTPUT = lazy_compile(
    r"[<{*#]|[A-Z][\w/ ]{1,30}:(?: |$)|(?:primitive|location|colocation|order|group|clone|ms) \S+ "
)
_ENDS_WITH_HEADER = lazy_compile(r"(?:\[\d+\]|\s(?i:error|crit|warn|warning|notice|info)): ?$")
_LOG_LINE_START = lazy_compile(
    r"(?:[>\s]*)(?:<\d{1,3}>1? ?)?(?:\[?\d{1,2}:\d\d:\d\d|[^\W\d_]{3,6}\.? {1,2}\d{1,2} \d\d:\d\d:\d\d|\d{4}[-/]\d\d[-/]\d\d[T_ ]\d\d:\d\d"
    r"|[A-Z][a-z]{2} \d{4}-\d\d-\d\d \d\d:\d\d|\d{1,2}月 *\d{1,2}|[\w/.-]{1,60}(?:\([^()\s]+\))?\[\d+\](?::\s|:?$)|-- |==> "
    r"|\S{1,200}(?::\d+:|-\d+-(?=[A-Z][a-z]{2} |\d{4}[-/]\d\d[-/]\d\d[T_ ])))"  # grep's file and line
)
_LINE_OF_XML = lazy_compile(r"\s*<[/A-Za-z].*>\s*")
_STATUS_LINE_START = lazy_compile(r" {2,}\* |Last (?:updated|change): ")  # of a status beside the log


class _Break(NamedTuple):
    """A line that seems to continue on the next one."""

    length: int
    next_word: int  # length of the next line's first word
    is_soft: bool  # it ends with a blank, which marks a break in a mail (RFC 3676, format=flowed)


@lru_cache(maxsize=4)
def _breaks(head: str) -> tuple[list[str], list[_Break]]:
    """Return the first lines of a log, and where they may have been broken."""
    lines = [line.strip("\r\0") for line in head.split("\n")[:_SAMPLE_LINES]]
    begins_log_line = [_LOG_LINE_START.match(line) is not None for line in lines]
    if not any(begins_log_line) or is_sar_text(head):
        return lines, []
    breaks = []
    for index, (line, following) in enumerate(pairwise(lines)):
        if begins_log_line[index + 1] or _STATUS_LINE_START.match(following) or is_divider(following):
            continue
        may_be_broken = begins_log_line[index] or len(line) >= _MIN_WIDTH
        if may_be_broken and line.strip() and following.strip():
            breaks.append(_Break(len(line), len(following.partition(" ")[0]), line.endswith(" ")))
    return lines, breaks


def looks_wrapped(head: str) -> bool:
    """Return whether a log looks wrapped, but has no consistent width at which to rejoin its lines."""
    lines, broken = _breaks(head)
    widest = max(map(len, lines))
    near_widest_count = sum(widest - _LENGTH_SPREAD <= line.length for line in broken)
    return (
        _MIN_WIDTH <= widest <= _MAX_WIDTH
        and len(broken) >= _MIN_BREAKS
        and near_widest_count >= len(broken) * _MIN_SHARE
        and _wrap_width(head) is None
    )


def _wrap_width(head: str) -> int | None:
    """Return the width at which the lines of a log were broken; None if they were not."""
    lines, broken = _breaks(head)
    if not broken:
        return None
    # Mail programs do not break long paths, so a few lines may exceed the width.
    lengths = sorted((len(line) for line in lines if " " in line.strip()), reverse=True) or [0]
    widest = lengths[0]
    next_widest = lengths[1 : 1 + len(lengths) // 20]  # a twentieth of the lines
    usual_widths = [length for length in dict.fromkeys(next_widest) if length in _USUAL_WIDTHS]
    # A terminal breaks at exactly its width, whatever that is.
    frequent_widths = [
        length for length, count in Counter(line.length for line in broken).items() if count >= _MIN_EQUAL_LENGTHS
    ]
    for width in (widest, *usual_widths, *frequent_widths):
        if _explains_breaks(width, broken, is_usual=width in _USUAL_WIDTHS):
            return width
    return None


def _explains_breaks(width: int, broken: list[_Break], *, is_usual: bool) -> bool:
    """Return whether lines were broken at a width, by the lengths of broken lines and of the words that follow them."""
    fits = sum(length <= width < length + 1 + word + 1 for length, word, _ in broken)
    return _MIN_WIDTH <= width <= _MAX_WIDTH and fits >= len(broken) * _MIN_SHARE and (len(broken) > 1 or is_usual)


def _unwrap(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the lines as they were before they were broken."""
    all_lines = list(lines)
    head = "\n".join(text for _, text in all_lines[:_SAMPLE_LINES])
    width = _wrap_width(head)
    splits_words = width is not None and _is_of_terminal(width, _breaks(head)[1])
    line_number, joined_line, last, part_count = 0, "", "", 0
    for number, text in all_lines:
        if width and 0 < part_count < _MAX_PARTS and _continues(last, text, width):
            if _BROKEN_WORD.search(joined_line):
                joined_line = joined_line.rstrip()
            else:
                joined_line += _separator(last, text, width, splits_words=splits_words)
            continuation = _QUOTE.sub("", text) if joined_line.startswith(">") else text
            joined_line += continuation.lstrip(" ")
            part_count += 1
        else:
            if part_count:
                yield line_number, joined_line
            line_number, joined_line, part_count = number, text, 1
        last = text
    if part_count:
        yield line_number, joined_line


def _continues(before: str, text: str, width: int) -> bool:
    if not text.strip(" \r\0") or _LOG_LINE_START.match(text) or not before.strip():
        return False
    if is_divider(before) or is_divider(text) or (_LOG_LINE_START.match(before) and _begins_own_text(text)):
        return False
    if XML_BEGIN.match(text) or (_LINE_OF_XML.fullmatch(before) and _LINE_OF_XML.fullmatch(text)):
        return False  # of a document beside the log
    return len(before) <= width < len(before) + len(text.partition(" ")[0]) + 2


def _is_of_terminal(width: int, broken: list[_Break]) -> bool:
    """Say whether a terminal broke the lines: they are wider than those of a mail, or nearly all have the full width."""
    full_count = sum(line.length == width for line in broken)
    return width >= _USUAL_TERMINAL_WIDTH or full_count >= max(len(broken) * _MIN_FULL_SHARE, _MIN_EQUAL_LENGTHS)


def _separator(before: str, text: str, width: int, *, splits_words: bool) -> str:
    """Return the separator lost at a break: a terminal breaks inside words, a mail program between them."""
    if before.endswith(" "):
        return ""
    if text.startswith(" "):
        return " "
    return "" if len(before) == width and splits_words else " "


def _is_flowed(head: str) -> bool:
    """Return whether nearly all broken lines of a log end with a blank."""
    _, broken = _breaks(head)
    return sum(line.is_soft for line in broken) >= max(len(broken) * _MIN_SHARE, _MIN_BREAKS)


def _join_flowed(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the lines of a log, joining each line that ends with a blank to the next."""
    line_number, parts = 0, list[str]()
    for number, text in lines:
        may_continue = 0 < len(parts) < _MAX_PARTS and parts[-1].endswith(" ") and _LOG_LINE_START.match(parts[0])
        if not (may_continue and text.strip() and not _LOG_LINE_START.match(text)):
            if parts:
                yield (line_number, "".join(parts))
            line_number, parts = number, []
        unquoted = _QUOTE.sub("", text) if parts and parts[0].startswith(">") else text
        parts.append(unquoted)
    if parts:
        yield (line_number, "".join(parts))


def _may_be_rest(text: str) -> bool:
    """Say whether a line below a log line is neither another one, nor an output, nor a person's own text."""
    is_other = _LOG_LINE_START.match(text) or XML_BEGIN.match(text) or parse_any_prompt(text.strip())
    return bool(text[:1].strip()) and not (is_other or _begins_own_text(text) or is_divider(text))


def _begins_own_text(text: str) -> bool:
    return (text[:1].isupper() and is_prose(text)) or is_plain_sentence(text)


def _is_narrow(lines: Iterable[str]) -> bool:
    """Say whether all log lines fit into a mail.  Those of a cluster's daemons do not, unless they were broken."""
    return all(len(line) <= _WIDEST_MAIL for line in lines if _LOG_LINE_START.match(line))


def _is_broken_in_prose(head: str) -> bool:
    """Return whether an excerpt has broken lines, though too few or too uneven ones to show a width."""
    lines, broken = _breaks(head)
    return bool(broken) and len(list(_rejoin(enumerate(lines)))) < len(lines)


def _rejoin(lines: Lines) -> Iterator[NumberedLine]:
    """Join each log line that ends with its header to the next, and in a narrow excerpt each that is nearly full."""
    all_lines = list(lines)
    is_narrow = _is_narrow(text for _, text in all_lines)
    line_number, parts = 0, list[str]()
    for number, text in all_lines:
        is_log_line = 0 < len(parts) < _MAX_PARTS and _LOG_LINE_START.match(parts[0]) and _TAG.search(parts[0])
        is_full = is_log_line and is_narrow and _is_full(parts[-1], text)
        if not (is_log_line and (is_full or _ENDS_WITH_HEADER.search(parts[-1])) and _may_be_rest(text)):
            if parts:
                yield line_number, _joined_parts(parts)
            line_number, parts = number, []
        parts.append(text)
    if parts:
        yield line_number, _joined_parts(parts)


def _is_full(line: str, following: str) -> bool:
    """Say whether the next word would hardly have fitted into a line of a mail, and nothing new begins there."""
    if _OTHER_OUTPUT.match(following) or (line.rstrip().endswith((".", "!")) and following[:1].isupper()):
        return False
    with_next_word = len(line) + 1 + len(following.partition(" ")[0])
    do_both_fit = max(len(line), len(following)) <= _WIDEST_MAIL
    return do_both_fit and len(line) >= _SHORTEST_PART and with_next_word > _MIN_WIDTH


def _joined_parts(parts: list[str]) -> str:
    return " ".join(part.rstrip() for part in parts) if len(parts) > 1 else parts[0]


BROKEN_IN_PROSE = Form("log lines broken within a text", _is_broken_in_prose, _rejoin)
FLOWED = Form("lines wrapped by a mail client", _is_flowed, _join_flowed)
WRAPPED = Form("lines wrapped at a fixed width", lambda head: _wrap_width(head) is not None, _unwrap)
