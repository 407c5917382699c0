"""Escapes text for Markdown, so that GitHub and GitLab show logs and sentences literally.

GitHub turns plain text into links, mentions and emoji, even inside words: `ocf:heartbeat:IPaddr2` gets a heart emoji.
Only code spans prevent that, so the affected words are put into code spans.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from reports.text.control_characters import one_line, visible
from reports.text.language import Language
from reports.text.time_marks import MARK

# Characters with a meaning in GitHub Flavored Markdown; "_" has none inside of a word.
_SPECIAL = lazy_compile(r"[\\*\[\]<>~#$]|(?<![^\W_])_|_(?![^\W_])|&(?=#?\w+;)")
_LIST_OR_RULE = lazy_compile(r"(\d{0,9})([-+.)=])(?=\s|$|[-=])")  # at the start of a line
_QUOTED = lazy_compile(r"(?<!`)`([^`\n]+)`(?!`)")
_SEPARATORS = lazy_compile(r"([^\x21-\x7e]+|[\"'(),;<>|]+)")
# @person, #12, GH-12, :heart:, URLs, and an unmatched backtick
_NEEDS_CODE_SPAN = lazy_compile(r"@\w|#\d|\bGH-\d|:(?!\d\d:)[\w+-]+:|://|^www\.|`", re.IGNORECASE)


class MarkdownSection(NamedTuple):
    """A part of `report.md`; of its pieces, as many are printed as there is room for."""

    title: str  # without words from logs, as no Markdown is read in a <summary>
    pieces: Sequence[str]  # each complete in itself: a row, an item of a list, a finding
    head: str = ""  # before the pieces
    omitted_count: int = 0  # the number of further pieces that were not built because they cannot fit
    weight: int = 1  # its share of the room
    is_folded: bool = False

    def render_within(self, room: int, say: Language) -> str:
        """Return the section in at most `room` bytes; "" if that is too little for a piece."""
        used, count = byte_size(self._text(0, say)) + 2, 0
        for piece in self.pieces:
            used += byte_size(piece) + 1
            if used > room:
                break
            count += 1
        return self._text(count, say) if count else ""

    def _text(self, count: int, say: Language) -> str:
        missing = len(self.pieces) + self.omitted_count - count
        lines = list(self.pieces[:count])
        if self.head:
            lines.insert(0, self.head)
        if missing:
            lines += ["", say.counted("{count} more is in report.json.", "{count} more are in report.json.", missing)]
        body = "\n".join(lines).strip("\n")
        if self.is_folded:
            return f"<details>\n<summary>{self.title}</summary>\n\n{body}\n\n</details>\n\n"
        return f"**{self.title}**\n\n{body}\n\n"


def byte_size(text: str) -> int:
    """Return the length of a text in bytes; a mark counts like the one byte that it stands for."""
    unmarked = text if text.isascii() else MARK.sub("0", text)
    return len(unmarked.encode(errors="replace"))


def table_section(title: str, names: Sequence[str], rows: Iterable[Sequence[str]]) -> MarkdownSection:
    """Return a section that is a table."""
    return MarkdownSection(title, [row(cells) for cells in rows], "\n".join(header(names)))


@lru_cache(maxsize=1024)  # findings of one rule share most of their sentences
def escaped(text: str) -> str:
    """Escape a text so that Markdown shows it literally; its `quoted` parts become code spans."""
    shown = ""
    for number, part in enumerate(_QUOTED.split(one_line(visible(text)))):
        pieces = [code(part)] if number % 2 else _escaped_words(part)
        for piece in pieces:
            # Two code spans without a space between them would be one.
            if piece.startswith("`") and shown.endswith("`"):
                shown += " "
            shown += piece
    if _LIST_OR_RULE.match(shown):
        return _LIST_OR_RULE.sub(r"\1\\\2", shown, count=1)
    return shown


def _escaped_words(text: str) -> Iterator[str]:
    """Yield the words of a text and their separators, each escaped or put in a code span."""
    for word in _SEPARATORS.split(text):
        if word.isalnum() or word == " ":  # nearly all
            yield word
        elif word:
            if _NEEDS_CODE_SPAN.search(word):
                name = word.rstrip(".")  # a full stop belongs to the sentence
                yield code(name) + word[len(name) :]
            else:
                yield _SPECIAL.sub(r"\\\g<0>", word)


def code(text: str) -> str:
    """Return a code span that shows the text as it is."""
    shown = one_line(text)
    ticks = "`" * (_longest_backtick_run(shown) + 1)
    pad = " " if shown.startswith("`") or shown.endswith("`") else ""
    return f"{ticks}{pad}{shown}{pad}{ticks}" if shown else ""


def code_in_cell(text: str) -> str:
    r"""Return a text as code, for a cell of a table; no code span in a cell can hold "\|"."""
    return escaped(text) if "\\|" in text else code(text)


def code_block(lines: Sequence[str], language: str = "text") -> Iterator[str]:
    """Yield lines in a code fence that is longer than any run of backticks in them."""
    fence = "`" * max(3, _longest_backtick_run("".join(lines)) + 1)
    yield from (f"{fence}{language}", *lines, fence, "")


def row(cells: Iterable[str]) -> str:
    """Return a row of a table; a "|" inside of a cell would end it, even in a code span."""
    return f"| {' | '.join(cell.replace('|', chr(92) + '|') for cell in cells)} |"


def header(names: Sequence[str]) -> tuple[str, str]:
    """Return the head of a table."""
    return row(names), f"|{' --- |' * len(names)}"


def shortened(text: str, most: int) -> str:
    """Return a text of at most `most` characters, which ends with "…" if it was longer."""
    return text if len(text) <= most else f"{text[: most - 1]}…"


def _longest_backtick_run(text: str) -> int:
    return max((len(run) for run in re.findall("`+", text)), default=0)
