"""`events.csv`: every event with every column, for spreadsheets and scripts.

A cell that begins like a formula gets an apostrophe in front (OWASP, "CSV Injection"): anybody may have
written a log line, and a spreadsheet runs what it takes for a formula.  Where the decimal sign is a comma, spreadsheets
separate cells at semicolons, even inside the quotes of a later cell.  So the text after a semicolon is guarded, too.
Tabs, at which they may do the same, become spaces.
"""

from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from itertools import islice
from typing import Any

from ha_report.cluster.model.core import Event
from ha_report.common.safe_regex import lazy_compile
from reports.text.control_characters import one_line
from reports.text.formatting import LINES_AT_ONCE, iso_times

# A Japanese spreadsheet takes full-width signs for the start of a formula, too.
FORMULA = lazy_compile(r"\s*[=+\-@＝＋－＠]")
FORMULA_IN_CELL = lazy_compile(r"(;[\s\"]*)(?=[=+\-@＝＋－＠])")
SPECIAL_CHARACTERS = ('"', ",", "\r", "\n")  # characters that need quotes around the cell
_MAX_CACHED_MESSAGES = 20_000
COLUMNS = ("time", *Event._fields[1:])


def render(events: Sequence[Sequence[Any]]) -> Iterator[str]:
    """Yield the text of events.csv in parts, with a header; `events` are the columns of an Event.

    This avoids pandas, which takes longer to load than writing tens of thousands of events.
    """
    times_us, *repeating, line_numbers, pids = events
    cell = cache(cell_of)

    @lru_cache(maxsize=_MAX_CACHED_MESSAGES)
    def cells(*values: str | int | None) -> str:
        return ",".join(map(cell, values))

    columns = iso_times(times_us), map(cells, *repeating), map(str, line_numbers), map(cell, pids)
    rows = map(",".join, zip(*columns, strict=True))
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
    if any(map(cell.__contains__, SPECIAL_CHARACTERS)):
        return '"' + cell.replace('"', '""') + '"'
    return cell
