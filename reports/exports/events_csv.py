"""`events.csv`: every event with every column, for spreadsheets and scripts.

A cell that begins like a formula gets an apostrophe in front (OWASP, "CSV Injection"): anybody may have
written a log line, and a spreadsheet runs what it takes for a formula.  Where the decimal sign is a comma, spreadsheets
separate cells at semicolons, even inside the quotes of a later cell.  So the text after a semicolon is guarded, too.
Tabs, at which they may do the same, become spaces.
"""

import csv
import io
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, tzinfo
from itertools import islice, repeat
from typing import Any

from ha_report.cluster.model.core import Event
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import guess_mark
from reports.text.control_characters import one_line
from reports.text.formatting import LINES_AT_ONCE, iso_times

# A Japanese spreadsheet takes full-width signs for the start of a formula, too.
FORMULA = lazy_compile(r"\s*[=+\-@＝＋－＠]")
FORMULA_IN_CELL = lazy_compile(r"(;[\s\"]*)(?=[=+\-@＝＋－＠])")
COLUMNS = ("time", *Event._fields[1:])


def render(events: Sequence[Sequence[Any]], zone: tzinfo = UTC) -> Iterator[str]:
    """Yield the text of events.csv in parts, with a header; `events` are the columns of an Event.

    If the `zone` of the logs is a guess, a last column says so.
    This avoids pandas, which takes longer to load than writing tens of thousands of events.
    """
    times_us, *columns_after_time = events
    mark = guess_mark(zone)
    marks = (repeat("yes", len(times_us)) for _ in mark)
    rows = zip(iso_times(times_us), *map(_safe_column, columns_after_time), *marks, strict=True)
    yield csv_text([(*COLUMNS, *mark)])
    while text := csv_text(islice(rows, LINES_AT_ONCE)):
        yield text


def _safe_column(column: Sequence[Any]) -> Iterable[Any]:
    """Return `column` with the texts escaped; few of them change."""
    texts = (value for value in set(column) if isinstance(value, str))
    escaped = {text: safe for text in texts if (safe := formula_safe(text)) != text}
    return map(escaped.get, column, column, strict=False) if escaped else column


def csv_text(rows: Iterable[Iterable[object]]) -> str:
    """Return `rows` as CSV; None is an empty cell."""
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(rows)
    return text.getvalue()


def safe_value(value: object) -> object:
    """Return `value`, escaped if it is a text."""
    return formula_safe(value) if isinstance(value, str) else value


def formula_safe(cell: Any) -> str:
    """Return the text of a cell, escaped so that no spreadsheet evaluates it as a formula."""
    if not isinstance(cell, str):
        return str(cell)
    shown = one_line(cell)
    if ";" in shown:
        shown = FORMULA_IN_CELL.sub(r"\1'", shown)
    return f"'{shown}" if FORMULA.match(shown) else shown
