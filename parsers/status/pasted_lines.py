"""Restores lines of crm_mon's output that were changed by copying and pasting.

Pasted text contains colours, CRLF, the "> " of a mail, and above all lines that a terminal broke at its width.  A broken
line is joined again where that is certain: after an open list or quote, or after a line of full width if the next line
cannot begin anything.  A line that was broken at a space has lost it, and is one column shorter than the width.
"""

import itertools
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from parsers.status.failed_actions import BULLET, ENTRY_START

NARROWEST_TERMINAL = 80  # shorter lines were broken by a mail program, which breaks between words
MAX_PARTS = 6  # lines that a printed line may be broken into

_CONTROL = lazy_compile(r"[\x00-\x08\x0b-\x1f\x7f\ufeff\u200b]")
_ESCAPES_AND_CONTROL = lazy_compile(
    r"(?:\x1b|\^\[)\[[0-9;?]*[ -/]*[@-~]"  # colours and other escape sequences, also as ^[
    r"|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)?|\x1b[()][A-Z0-9]|" + _CONTROL.pattern
)
_MAIL_QUOTE = lazy_compile(r"(?:> ?)+")

AGENT = r"(?:ocf|lsb|stonith|systemd|upstart|service|heartbeat|nagios)::?[^\s()]+"
# How lines of crm_mon begin.  Any other line may be the rest of the line before it.
_LINE_START = lazy_compile(
    r"[*+•·-]\s|=====|\*\*\*|$"
    r"|[A-Za-z][\w ()/-]*:\s*(?:\[|$)"  # headings, and lists of nodes
    r"|(?:Stack|Current DC|Version|Last updated|Last change|Cluster name|Status of pacemakerd|Node|Resource Group|WARNING)\b[^:]*:"
    r"|(?:Node|RemoteNode|GuestNode|ContainerNode) \S+"
    r"|(?:Clone|Master/Slave) Set:|\w+ (?:container|bundle)(?: set)?:|Replica\[|Using the original"
    r"|\d+ (?:of \d+ )?(?:[Nn]odes?|[Rr]esources?)\b|No (?:in)?active resources|Resource management is"
    rf"|\S.*\({AGENT}(?: ORPHANED)?\)|\S+: (?:migration-threshold=|orphan)|\S+ +:\s"
    rf"|(?:{ENTRY_START.pattern})|\S+_\d+ (?:on |\(node=)"
)
_UNFINISHED_LINE = lazy_compile(rf"\[[^\[\]]*$|='[^']*$|\({AGENT}\):$|Current DC: (?!NONE)(?!.*(?:quorum|NONE)).*$")
_FAILED_ACTION_START = lazy_compile(r"\S+_\d+ (?:on|\(node=)|\S+ (?:\S+-interval )?[a-z_-]+ on \S+ (?:returned|could)")


class StatusLine(NamedTuple):
    """A line of crm_mon's output, rejoined if a terminal or a mail program broke it."""

    number: int  # of its first line; 1 is the first
    indent: int  # columns before the bullet or the text
    bare: str  # without indentation and bullet
    bullet: bool
    width: int  # in columns; for a rejoined line, that of its last part
    starts_entry: bool  # whether it begins like a line of crm_mon
    separator: str | None = None  # text that a terminal removed when it broke the line: "" or a space; None: not broken

    @property
    def blank(self) -> bool:
        """Whether the line is empty."""
        return not self.bare


def has_control_characters(text: str) -> bool:
    """Return whether a text contains colours or other control characters, which may appear inside words."""
    return _CONTROL.search(text) is not None or ("^[" in text and _ESCAPES_AND_CONTROL.search(text) is not None)


def restore_lines(lines: Sequence[str]) -> list[StatusLine]:
    """Return the pasted `lines` as originally printed by crm_mon."""
    raw = [_parse_line(number, text) for number, text in enumerate(lines, start=1)]
    width = _terminal_width(raw)
    if width:
        separators = {width: "", width - 1: " "}
        raw = [line._replace(separator=separators.get(line.width)) for line in raw]
    return list(_join_wrapped_lines(raw))


def _terminal_width(lines: Sequence[StatusLine]) -> int | None:
    """Return the width of the terminal that broke `lines`, judged by the widest broken one; None if none did.

    If the widest is one short of a usual width, such as 79, the terminal is taken to have that usual width: the line
    was broken at a space, which was then lost.
    """
    widths = [
        line.width
        for line, following in itertools.pairwise(lines)
        if line.bare and line.starts_entry and _is_continuation(following)
    ]
    widest = max(widths, default=0)
    if widest + 1 in (80, 100, 120, 132):
        widest += 1
    return widest if widest >= NARROWEST_TERMINAL else None


def _is_continuation(line: StatusLine) -> bool:
    return not line.blank and not line.starts_entry and line.indent <= 1


def _parse_line(number: int, raw: str) -> StatusLine:
    if not raw or raw.isspace():
        return StatusLine(number, 0, "", bullet=False, width=0, starts_entry=True)
    if not raw.isprintable() or "^[" in raw:
        raw = _ESCAPES_AND_CONTROL.sub("", raw.replace("\u00a0", " ")).expandtabs()
    text = raw.rstrip()
    if text.startswith(">"):
        text = _MAIL_QUOTE.sub("", text, count=1)
    bare = _HEADING.sub("", text.lstrip(), count=1)
    content = BULLET.sub("", bare, count=1)
    bullet = content != bare
    return StatusLine(
        number=number,
        indent=len(text) - len(bare),
        bare=content,
        bullet=bullet,
        width=len(text),
        starts_entry=_starts_status_line(content, bullet=bullet),
    )


# In running text, the heading of the list and its first entry share a line.
_HEADING = lazy_compile(r"^Failed (?:[Rr]esource )?[Aa]ctions:\s+(?:[*+•]\s*)?(?=\S+_\d+ (?:on |\(node=))")


def _starts_status_line(bare: str, *, bullet: bool) -> bool:
    return bullet or _LINE_START.match(bare) is not None


def _join_wrapped_lines(lines: list[StatusLine]) -> Iterator[StatusLine]:
    position = 0
    while position < len(lines):
        line, line_count = lines[position], 1
        while (
            line_count < MAX_PARTS
            and position + line_count < len(lines)
            and _continues(line, lines[position + line_count])
        ):
            line = _join(line, lines[position + line_count])
            line_count += 1
        yield line
        position += line_count


def _continues(line: StatusLine, following: StatusLine) -> bool:
    """Say whether `following` is the rest of `line`.

    `line` must begin like a line of crm_mon, and `following` must not.  Then `line` must either be visibly unfinished,
    as with an open "[", or fill the terminal's width, with `following` indented by at most one column.  Failed actions
    are not joined here, but in `failed_action_lines.py`.
    """
    if (
        line.blank
        or following.blank
        or following.starts_entry
        or _FAILED_ACTION_START.match(line.bare)
        or not line.starts_entry
    ):
        return False
    return _UNFINISHED_LINE.search(line.bare) is not None or (line.separator is not None and following.indent <= 1)


def _join(line: StatusLine, following: StatusLine) -> StatusLine:
    """Join `line` and the `following` rest, restoring a space that may have been lost at the break.

    A space is put in if `following` is indented.  Otherwise the terminal's width decides, through `line.separator`.  If
    that is unknown, a space is put in except between two digits.
    """
    inside_number = line.bare[-1].isdigit() and following.bare[0].isdigit()
    separator = line.separator
    if separator is None:
        separator = "" if inside_number else " "
    gap = " " if following.indent else separator
    bare = line.bare + gap + following.bare
    begins = _starts_status_line(bare, bullet=line.bullet)
    return following._replace(
        number=line.number, indent=line.indent, bare=bare, bullet=line.bullet, starts_entry=begins
    )
