"""Reads an entry of a list of failed actions that may be spread over several lines.

Pacemaker itself breaks entries: before last-rc-change in 1.1.14 to 2.0.2, and three times in 1.1.8 to 1.1.11, by the
newline of ctime().  A terminal breaks them at its width, also inside words, and a mail program between words.  So the
lines are joined both with and without a space, and the result with more fields is used.  If both have as many, the
widths of the lines decide.  Some terminals copy a broken line as one, with blanks up to their width where it was broken.
"""

import itertools
from collections.abc import Iterator, Sequence

from ha_report.common.safe_regex import lazy_compile
from parsers.status.failed_actions import CONTINUATION, FailedAction, read_failure
from parsers.status.pasted_lines import MAX_PARTS, StatusLine

_PADDING = lazy_compile(r"(?<=\S) {24,}(?=\S)")
_MIN_EQUAL_WIDTHS, _MIN_EQUAL_WIDTHS_WITH_PATH = 3, 2


def read_entry(lines: Sequence[StatusLine], position: int) -> tuple[FailedAction | None, int]:
    """Return the failure that begins at `position` in `lines`, and the number of lines used.

    Further lines are used only if they make the failure more complete.
    """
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
    """Split `line` wherever a terminal inserted padding; usually there is only one part."""
    texts = _PADDING.split(line.bare, maxsplit=MAX_PARTS - 1)
    if len(texts) == 1:
        return [line]
    return [
        line._replace(bare=text, indent=0 if index else line.indent, separator="") for index, text in enumerate(texts)
    ]


def _most_complete_parse(parts: Sequence[StatusLine]) -> FailedAction | None:
    """Return the failure in `parts`, the pieces of one entry, joined in the way that yields the most fields."""
    parts = parts[:MAX_PARTS]
    separators = _best_separators(parts)
    if width := _narrow_terminal_width(parts, separators):
        parts = [part._replace(separator="") if part.width == width else part for part in parts]
        separators = _best_separators(parts)
    return read_failure(_joined(parts, separators))


def _best_separators(parts: Sequence[StatusLine]) -> tuple[str, ...]:
    """Return what to put between the lines for the most fields; of equally good ways, the most likely."""
    ways = list(itertools.product(*itertools.starmap(_separators, itertools.pairwise(parts))))
    if len(ways) == 1:
        return ways[0]
    return max(ways, key=lambda separators: _completeness(read_failure(_joined(parts, separators))))


def _narrow_terminal_width(parts: Sequence[StatusLine], separators: Sequence[str]) -> int | None:
    """Return the width at which a terminal broke `parts`, for lines as short as a mail's; None if no terminal did.

    A mail program breaks a word only after a hyphen, and rarely makes several lines of the same width.
    """
    width = max(part.width for part in parts)
    full = [(part, separator) for part, separator in zip(parts, separators, strict=False) if part.width == width]
    splits_word = any(not separator and not part.bare.endswith("-") for part, separator in full)
    ends_in_path = any("/" in part.bare.rpartition(" ")[2] for part, _ in full)
    needed_count = _MIN_EQUAL_WIDTHS_WITH_PATH if ends_in_path else _MIN_EQUAL_WIDTHS
    return width if splits_word or len(full) >= needed_count else None


def _continuation_candidates(lines: Sequence[StatusLine], position: int) -> Iterator[tuple[int, StatusLine]]:
    """Yield the `lines` that may continue the entry at `position`.

    After an empty line, only a line that plainly continues an entry qualifies.
    """
    after_blank = False
    for index, line in enumerate(lines[position + 1 : position + MAX_PARTS], start=position + 1):
        if line.blank:
            after_blank = True
            continue
        continues = CONTINUATION.match(line.bare) is not None
        if not continues and (line.starts_entry or after_blank):
            return
        yield index, line


def _joined(parts: Sequence[StatusLine], separators: Sequence[str]) -> str:
    return parts[0].bare + "".join(separator + part.bare for separator, part in zip(separators, parts[1:], strict=True))


def _separators(part: StatusLine, after: StatusLine) -> tuple[str, str]:
    """Return both possible separators between the line `part` and the line `after`, the likelier one first."""
    return ("", " ") if part.separator == "" and not after.indent else (" ", "")


def _completeness(failure: FailedAction | None) -> int:
    return failure.completeness if failure else -1
