"""Formats the answer of a query as a table for the terminal, as CSV or as JSON.

Anybody may have written a name in a log: no control character reaches the terminal, and no cell is a formula.
"""

import csv
import io
import json
from collections.abc import Iterator, Sequence
from datetime import datetime
from itertools import zip_longest
from typing import Any

from ha_report.fleet.run_query import QueryResult, json_value
from reports.exports.events_csv import formula_safe
from reports.terminal.style import display_width, padded, wrapped
from reports.text.control_characters import one_line

MAX_CELL_WIDTH = 60  # characters of a cell, where the width of the output is not known
MIN_COLUMN_WIDTH = 19  # a column is not wrapped to less; a time has as many characters
GAP = "  "


def format_answer(answer: QueryResult, form: str, width: int | None = None) -> str:
    """Return an answer as "table", "csv" or "json"; a table fits `width` columns."""
    if form == "table":
        return table(answer, width)
    return {"csv": as_csv, "json": as_json}[form](answer)


def table(answer: QueryResult, width: int | None = None) -> str:
    """Return aligned columns with their names above, numbers to the right; long cells are wrapped to fit `width`.

    Columns of times get "(UTC)" in their heading.
    """
    names = [
        f"{name} (UTC)" if any(isinstance(row[index], datetime) for row in answer.rows) else name
        for index, name in enumerate(answer.columns)
    ]
    cells = [names, *([cell_text(value, whole=bool(width)) for value in row] for row in answer.rows)]
    widths = _fitted_widths([max(map(display_width, column)) for column in zip(*cells, strict=True)], width)
    if widths is None:
        return _as_records(cells, width or MAX_CELL_WIDTH)
    numeric = [
        any(row[index] is not None for row in answer.rows)
        and all(isinstance(row[index], int | float | None) for row in answer.rows)
        for index in range(len(answer.columns))
    ]
    return "".join(f"{line.rstrip()}\n" for row in cells for line in _row_lines(row, widths, numeric))


def _fitted_widths(widths: list[int], width: int | None) -> list[int] | None:
    """Return the widths of the columns, the widest reduced until all fit; None if they cannot."""
    if width is None:
        return widths
    room = width - len(GAP) * (len(widths) - 1)
    limits = range(max(room, MIN_COLUMN_WIDTH), MIN_COLUMN_WIDTH - 1, -1)
    most = next((limit for limit in limits if sum(min(column_width, limit) for column_width in widths) <= room), None)
    if most is None:
        return None
    return [min(column_width, most) for column_width in widths]


def _row_lines(row: Sequence[str], widths: Sequence[int], numeric: Sequence[bool]) -> Iterator[str]:
    parts = [
        [text] if display_width(text) <= width else wrapped(text, width, "", "")
        for text, width in zip(row, widths, strict=True)
    ]
    for texts in zip_longest(*parts, fillvalue=""):
        yield GAP.join(
            text.rjust(width) if right else padded(text, width)
            for text, width, right in zip(texts, widths, numeric, strict=True)
        )


def _as_records(cells: Sequence[Sequence[str]], width: int) -> str:
    """Return each row as a block with a line for each column, for tables with too many columns."""
    names, *rows = cells
    indent = min(max(map(display_width, names)), width // 2) + len(GAP)
    blocks = (
        "".join(
            f"{line}\n"
            for name, text in zip(names, row, strict=True)
            for line in wrapped(text or "-", width, padded(name + GAP, indent), " " * indent)
        )
        for row in rows
    )
    return "\n".join(blocks) or "No rows.\n"


def cell_text(value: Any, *, whole: bool = False) -> str:
    """Return a value as text for the terminal."""
    if value is None:
        return "-"
    text = f"{value:%Y-%m-%d %H:%M:%S}" if isinstance(value, datetime) else one_line(str(json_value(value)))
    if whole or len(text) <= MAX_CELL_WIDTH:
        return text
    return f"{text[: MAX_CELL_WIDTH - 1]}…"


def as_csv(answer: QueryResult) -> str:
    """Return CSV with a header; a list is JSON in its cell, and what is unknown an empty cell."""
    file = io.StringIO()
    writer = csv.writer(file, lineterminator="\n")
    writer.writerow(map(formula_safe, answer.columns))
    for row in answer.rows:
        values = map(json_value, row)
        writer.writerow([_csv_cell(value) for value in values])
    return file.getvalue()


def _csv_cell(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, list | dict):
        value = json.dumps(value, ensure_ascii=False)
    return formula_safe(value)


def as_json(answer: QueryResult) -> str:
    """Return a JSON list with an object for each row."""
    rows = [dict(zip(answer.columns, map(json_value, row), strict=True)) for row in answer.rows]
    return json.dumps(rows, ensure_ascii=False, indent=1) + "\n"
