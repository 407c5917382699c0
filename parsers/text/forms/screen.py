"""The rows of a terminal, on which a cursor moves, writes, inserts and erases.

Source: ECMA-48, section 8.3, whose abbreviations the comments use.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from parsers.text.forms.model import NumberedLine

_MAX_ROWS = 200  # that the cursor can reach; no window has more


@dataclass
class _Row:
    number: int  # of the line of the recording in which it began
    text: str = ""
    is_wrapped: bool = False  # the next row continues it


class Screen:
    """Keeps the rows that may still change.  Nothing scrolls away or is cleared unread."""

    def __init__(self, width: int, number: int) -> None:
        self.width = width
        self.number = number  # of the line of the recording that is being played
        self.row = self.column = 0
        self._rows = [_Row(number)]
        self._region = 0, _MAX_ROWS - 1  # its first and last row

    @property
    def text(self) -> str:
        """The row of the cursor."""
        return self._rows[self.row].text

    def write(self, text: str) -> None:
        """Overwrite what is at the cursor.  After the last column, only a further character begins the next row."""
        written = 0
        while written < len(text):
            if self.column >= self.width:
                self._rows[self.row].is_wrapped = True
                self.new_line()
            part = text[written : written + self.width - self.column]
            self._replace(len(part), part)
            self.column += len(part)
            written += len(part)

    def new_line(self) -> None:
        """Go to the beginning of the next row."""
        self.move_to(self.row + 1, 0)

    def move_to(self, row: int, column: int) -> None:
        """Put the cursor somewhere; 0 is the first row or column."""
        self.row, self.column = max(row, 0), min(max(column, 0), self.width - 1)
        self._rows += [_Row(self.number) for _ in range(self.row + 1 - len(self._rows))]

    def move_down(self, count: int) -> None:
        """Go down, but not beyond the last row of the window: only a new line scrolls (CUD)."""
        last_row = max(len(self._rows), _MAX_ROWS) - 1
        self.move_to(min(self.row + count, last_row), self.column)

    def jump_to(self, row: int, column: int) -> None:
        """Go to a position that a program names."""
        self.move_to(min(row, _MAX_ROWS - 1), column)

    def wrap_before_cursor(self) -> None:
        """Take the character before the cursor as the first of the next row: the window is narrower than assumed."""
        self.width = self.column - 1
        self.column = self.width
        overflow = self.text[self.width :]
        self.erase_in_row(0)
        self.write(overflow)

    def insert(self, count: int) -> None:
        """Push the rest of the row to the right (ICH)."""
        self._replace(0, " " * count)

    def delete(self, count: int) -> None:
        """Pull the rest of the row to the left (DCH)."""
        self._replace(count, "")

    def erase(self, count: int) -> None:
        """Blank some characters (ECH)."""
        self._replace(count, " " * count)

    def erase_in_row(self, part: int) -> None:
        """Blank the row from the cursor on (0), up to it (1) or wholly (2) (EL)."""
        row = self._rows[self.row]
        if part == 1:
            row.text = " " * (self.column + 1) + row.text[self.column + 1 :]
        else:
            row.text = row.text[: self.column] if part == 0 else ""
            row.is_wrapped = False

    def erase_below(self) -> None:
        """Blank all from the cursor on (ED)."""
        self.erase_in_row(0)
        del self._rows[self.row + 1 :]

    def set_region(self, first: int, last: int) -> None:
        """Choose the rows that scroll (DECSTBM)."""
        self._region = min(first, _MAX_ROWS - 1), min(last, _MAX_ROWS - 1)

    def scroll(self, count: int, first: int | None = None) -> None:
        """Move the region up by some rows, or down if `count` is negative; from the row `first` on (SU, SD, DL, IL)."""
        top, bottom = self._region
        if first is None:
            first = top
        end = bottom + 1
        self._rows += [_Row(self.number) for _ in range(end - len(self._rows))]
        rows = self._rows[first:end]
        empty = [_Row(self.number) for _ in rows[: abs(count)]]
        if count > 0:
            self._rows[first:end] = [*rows[len(empty) :], *empty]
        else:
            self._rows[first:end] = [*empty, *rows[: len(rows) - len(empty)]]

    def feed_in_region(self, step: int) -> None:
        """Go a row down (1) or up (-1); at the edge of the region, scroll instead (LF, RI)."""
        top, bottom = self._region
        edge = bottom if step > 0 else top
        if self.row == edge:
            self.scroll(step)
        else:
            self.jump_to(self.row + step, self.column)

    def take_settled(self) -> Iterator[NumberedLine]:
        """Remove and yield the lines that the cursor can no longer reach."""
        if self.row < 2 * _MAX_ROWS:
            return
        count = self.row - _MAX_ROWS
        while count < self.row and self._rows[count - 1].is_wrapped:
            count += 1
        settled, self._rows, self.row = self._rows[:count], self._rows[count:], self.row - count
        yield from _lines_of(settled)

    def take_all(self) -> Iterator[NumberedLine]:
        """Remove and yield all lines, up to the last that has text."""
        rows, self._rows = self._rows, [_Row(self.number)]
        self.row = self.column = 0
        while rows and not rows[-1].text:
            rows.pop()
        return _lines_of(rows)

    def _replace(self, count: int, text: str) -> None:
        row = self._rows[self.row]
        if not row.text and self.row == len(self._rows) - 1:
            row.number = self.number
        row.text = (row.text[: self.column].ljust(self.column) + text + row.text[self.column + count :])[: self.width]


def _lines_of(rows: list[_Row]) -> Iterator[NumberedLine]:
    """Join the wrapped rows.  The empty rows that one line of the recording has skipped become one."""
    parts: list[_Row] = []
    previous = None
    for row in rows:
        parts.append(row)
        if not row.is_wrapped or row is rows[-1]:
            text = "".join(part.text for part in parts)
            line = parts[0].number, text
            if text or line != previous:
                yield line
            parts, previous = [], line
