"""`events.csv`: every event with every column, for spreadsheets and scripts.

A cell that begins like a formula gets an apostrophe in front (OWASP, "CSV Injection"): anybody may have
written a log line, and a spreadsheet runs what it takes for a formula.  Where the decimal sign is a comma, spreadsheets
separate cells at semicolons, even inside the quotes of a later cell.  So the text after a semicolon is guarded, too.
Tabs, at which they may do the same, become spaces.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.model.core import Event
from reports.text.control_characters import one_line
from reports.text.formatting import LINES_AT_ONCE, convert_column, iso_times

# A Japanese spreadsheet takes full-width signs for the start of a formula, too.
FORMULA = lazy_compile(r"\s*[=+\-@＝＋－＠]")
FORMULA_IN_CELL = lazy_compile(r"(;[\s\"]*)(?=[=+\-@＝＋－＠])")
SPECIAL_CHARACTERS = ('"', ",", "\r", "\n")  # characters that need quotes around the cell
COLUMNS = ("time", *Event._fields[1:])


def render(events: Sequence[Sequence[Any]]) -> Iterator[str]:
    """Yield the text of events.csv in parts, with a header; `events` are the columns of an Event.

    This avoids pandas, which takes longer to load than writing tens of thousands of events.
    """
    times_us, *others = events
    rows = map(",".join, zip(iso_times(times_us), *(convert_column(cell_of, column) for column in others), strict=True))
    yield ",".join(COLUMNS) + "\n"
    while lines := "\n".join(islice(rows, LINES_AT_ONCE)):
        yield lines + "\n"


def cell_of(value: str | int | None) -> str:
    """Return a cell: safe text, a number as it is, "" for an unknown value."""
    if isinstance(value, str):
        return quoted(formula_safe(value))
    return "" if value is None else str(value)


def formula_safe(cell: Any) -> str:
    """Return the text of a cell, escaped so that no spreadsheet evaluates it as a formula."""
    if not isinstance(cell, str):
        return str(cell)
    shown = one_line(cell)
    if ";" in shown:
        shown = FORMULA_IN_CELL.sub(r"\1'", shown)
    return f"'{shown}" if FORMULA.match(shown) else shown


def quoted(cell: str) -> str:
    """Return a cell in quotes if it needs them (RFC 4180)."""
    return '"' + cell.replace('"', '""') + '"' if any(sign in cell for sign in SPECIAL_CHARACTERS) else cell
