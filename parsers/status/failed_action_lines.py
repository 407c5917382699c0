"""Reads an entry of a list of failed actions that may be spread over several lines.

Pacemaker itself breaks entries: before last-rc-change in 1.1.14 to 2.0.2, and three times in 1.1.8 to 1.1.11, by the
newline of ctime().  A terminal breaks them at its width, also inside words, and a mail program between words.  So the
lines are joined both with and without a space, and the result with more fields is used.  If both have as many, the
widths of the lines decide.  Some terminals copy a broken line as one, with blanks up to their width where it was broken.
"""

import itertools
from collections.abc import Iterator, Sequence

from ha_report.files.safe_regex import lazy_compile
from parsers.status.failed_actions import CONTINUATION, FailedAction, read_failure
from parsers.status.pasted_lines import MAX_PARTS, StatusLine

_PADDING = lazy_compile(r"(?<=\S) {24,}(?=\S)")


def read_entry(lines: Sequence[StatusLine], position: int) -> tuple[FailedAction | None, int]:
    """Return the failure that begins at `position`, and how many lines it takes."""
    parts = _without_padding(lines[position])
    failure, line_count = _most_complete_parse(parts), 1
    for index, line in _continuation_candidates(lines, position):
        if failure and failure.is_complete:
            break
        parts += _without_padding(line)
        joined = _most_complete_parse(parts)
        if _completeness(joined) > _completeness(failure):
            failure, line_count = joined, index - position + 1
    return failure, line_count


def _without_padding(line: StatusLine) -> list[StatusLine]:
    """Split a line where a terminal padded it with blanks; usually there is only one part."""
    texts = _PADDING.split(line.bare, maxsplit=MAX_PARTS - 1)
    if len(texts) == 1:
        return [line]
    return [
        line._replace(bare=text, indent=0 if index else line.indent, separator="") for index, text in enumerate(texts)
    ]


def _most_complete_parse(parts: Sequence[StatusLine]) -> FailedAction | None:
    return max(map(read_failure, _joined_texts(parts[:MAX_PARTS])), key=_completeness)


def _continuation_candidates(lines: Sequence[StatusLine], position: int) -> Iterator[tuple[int, StatusLine]]:
    """Yield the lines that may belong to the entry; after an empty line, only those that cannot begin an entry."""
    after_blank = False
    for index, line in enumerate(lines[position + 1 : position + MAX_PARTS], start=position + 1):
        if line.blank:
            after_blank = True
            continue
        continues = CONTINUATION.match(line.bare) is not None
        if not continues and (line.starts_entry or after_blank):
            return
        yield index, line


def _joined_texts(parts: Sequence[StatusLine]) -> Iterator[str]:
    """Yield the lines joined in every way, the most likely first."""
    orders = [_separators(part, after) for part, after in itertools.pairwise(parts)]
    for separators in itertools.product(*orders):
        yield parts[0].bare + "".join(
            separator + part.bare for separator, part in zip(separators, parts[1:], strict=True)
        )


def _separators(part: StatusLine, after: StatusLine) -> tuple[str, str]:
    return ("", " ") if part.separator == "" and not after.indent else (" ", "")


def _completeness(failure: FailedAction | None) -> int:
    return failure.completeness if failure else -1
