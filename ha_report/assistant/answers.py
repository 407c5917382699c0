"""Formats the answers of tools: limited in size, with bundle content inside <bundle-data> tags and remarks outside."""

from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from itertools import accumulate, takewhile

from ha_report.common.safe_regex import lazy_compile
from ha_report.errors import UserError
from ha_report.files.bundle_format import first_names
from reports.text.control_characters import visible

MAX_ANSWER_LENGTH = 16_000  # characters of quoted text in an answer: some 6,000 tokens of log lines
LONG_LINE, SHORT_LINE = 4000, 500  # characters of a line: when read directly, and in a list
BEGIN, END = "<bundle-data>", "</bundle-data>"
_DATA_TAG = lazy_compile(r"(?i)<(?=\s*/?\s*bundle-data)")
_MAX_NAMED = 30


class BadArgument(UserError):
    """An invalid tool argument; the message says how to correct the call."""


def unknown_name_error(what: str, argument: str, names: Iterable[str]) -> BadArgument:
    """Return the error for a name that the bundle does not have, with the closest ones first."""
    known = list(dict.fromkeys(names))
    ordered = list(dict.fromkeys((*get_close_matches(argument[:SHORT_LINE], known, 5), *known)))
    choice = "The bundle names none."
    if known:
        choice = f"Use one of: {visible(first_names(ordered, _MAX_NAMED))}."
    return BadArgument(f"There is no {what} {truncate(argument, 100)!r}. {choice}")


def truncate(line: str, most: int = SHORT_LINE, at: int = 0) -> str:
    """Return at most `most` characters of a line, including position `at`, with a note on how many were cut."""
    begin = 0 if len(line) <= most or at < most * 3 // 4 else min(at - most // 4, len(line) - most)
    rest = len(line) - begin - most
    before = after = ""
    if begin > 0:
        before = f"[{begin:,} characters cut] "
    if rest > 0:
        after = f" [{rest:,} characters cut]"
    return before + line[begin : begin + most] + after


def count_fitting(rows: Iterable[str], room: int = MAX_ANSWER_LENGTH) -> int:
    """Return how many of the rows fit into an answer; the first always does."""
    sizes = accumulate(len(visible(row)) + 1 for row in rows)
    return max(sum(1 for _ in takewhile(lambda size: size <= room, sizes)), 1)


def tagged_answer(heading: str, rows: Sequence[str], *remarks: str) -> str:
    """Return an answer with `rows` inside the data tags, escaped so that they cannot close the tags."""
    data = [BEGIN, _DATA_TAG.sub("&lt;", "\n".join(rows)), END] if rows else []
    heading, *after = (_DATA_TAG.sub("&lt;", text.replace("\n", " ")) for text in (heading, *remarks))
    return visible("\n".join(filter(None, (heading, *data, *after))))


def paged_answer(
    heading: str, rows: Sequence[str], skip: int, unit: str, *remarks: str, room: int = MAX_ANSWER_LENGTH
) -> str:
    """Return an answer with as many rows after the first `skip` as fit, and how to get the others."""
    if skip and skip >= len(rows):
        raise BadArgument(f"There are only {len(rows):,} {unit}: give a smaller skip.")
    end = skip + count_fitting(rows[skip:], room)
    more = ""
    if end < len(rows):
        more = f"Cut: {len(rows) - end:,} more {unit}. To go on, repeat the call with skip={end}."
    return tagged_answer(heading, rows[skip:end], more, *remarks)


def paged_text(heading: str, text: str, skip: int, *remarks: str) -> str:
    """Return an answer with the output of a command."""
    return paged_answer(
        heading,
        [truncate(line, LONG_LINE) for line in text.splitlines()],
        skip,
        "lines",
        *remarks,
        room=2 * MAX_ANSWER_LENGTH,
    )
