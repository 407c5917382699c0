"""The list for a terminal."""

import shlex
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, dropwhile, zip_longest

from reports.incident_list.model import IncidentList
from reports.incident_list.sections import ListSection, sections_of
from reports.terminal.style import Terminal, display_width, padded
from reports.text.control_characters import one_line
from reports.text.local_times import in_zone

_GAP = "  "
_INDENT = " " * 5


def lines(listing: IncidentList, terminal: Terminal, arguments: Sequence[str]) -> Iterator[str]:
    """Return the tables, and the next command, which begins with `arguments`."""
    listing = in_zone(listing, listing.zone)
    sections = (_section_lines(section, terminal) for section in sections_of(listing))
    everything = chain(*sections, _note_lines(listing, terminal), _next_command(listing, terminal, arguments))
    return dropwhile(lambda line: not line, everything)


def _section_lines(section: ListSection, terminal: Terminal) -> Iterator[str]:
    if section.title:
        yield from ("", *terminal.wrapped(section.title, style="head"))
    if section.rows:
        yield from _table_lines(section, terminal)
    yield from terminal.wrapped(section.remark, cuts_words=False)


def _table_lines(section: ListSection, terminal: Terminal) -> Iterator[str]:
    """Yield a table.  The columns that do not fit go below their row."""
    heads, *rows = ([one_line(terminal.say.text(cell)) for cell in row] for row in (section.heads, *section.rows))
    widths = [max(map(display_width, column)) for column in zip(heads, *rows, strict=True)]
    while len(widths) > 1 and sum(widths) + len(_GAP) * (len(widths) - 1) > terminal.width:
        widths.pop()
    yield terminal.paint(_aligned(heads, widths), "soft")
    for cells, further in zip_longest(rows, section.further_lines, fillvalue=()):
        yield _aligned(cells, widths)
        for text in _texts_below(section, heads, cells, len(widths), map(terminal.say.text, further)):
            yield from terminal.wrapped(one_line(text), _INDENT, _INDENT + _GAP, cuts_words=False)


def _texts_below(
    section: ListSection, heads: Sequence[str], cells: Sequence[str], fitting: int, further: Iterable[str]
) -> Iterator[str]:
    """Yield the `cells` after the first `fitting` ones, and the `further` lines of that row."""
    for column, cell in enumerate(cells):
        if cell and column >= fitting:
            yield cell if section.heads[column] in section.sentences else f"{heads[column]}: {cell}"
        if section.heads[column] in section.sentences[:1]:
            yield from further


def _aligned(cells: Sequence[str], widths: Sequence[int]) -> str:
    return _GAP.join(padded(cell or "-", width) for cell, width in zip(cells, widths, strict=False)).rstrip()


def _note_lines(listing: IncidentList, terminal: Terminal) -> Iterator[str]:
    if listing.notes:
        yield ""
    for note in listing.notes:
        yield from terminal.wrapped(note, "! ", "  ", cuts_words=False)


def _next_command(listing: IncidentList, terminal: Terminal, arguments: Sequence[str]) -> Iterator[str]:
    words = ["ha-report", *arguments]
    if listing.incidents:
        yield from terminal.heading(terminal.say("To explain an incident"))
        words += "--incident", str(listing.incidents[-1].number)
    else:
        yield from terminal.heading(terminal.say("To see the state of the cluster"))
    yield "  " + one_line(shlex.join(words))
