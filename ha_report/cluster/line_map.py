"""Maps line numbers of a text that was extracted from a mail or a recording to those of the original file.

Parsers count the lines of the extracted text.  Reports show the line numbers of the original file, which people open.
"""

from array import array
from bisect import bisect_right
from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from typing import Any, cast


class LineMap:
    """The original number of each line of a text; stores only the lines at which the offset changes."""

    def __init__(self) -> None:
        self._lines = array("q", [0])
        self._originals = array("q", [0])
        self._line_count = 0

    def add(self, original: int) -> None:
        """Note the original line of the next line."""
        self._line_count += 1
        if original - self._originals[-1] != self._line_count - self._lines[-1]:
            self._lines.append(self._line_count)
            self._originals.append(original)

    @property
    def is_needed(self) -> bool:
        """Whether any line number differs from that of the original file."""
        return len(self._lines) > 1

    def original(self, line: int) -> int:
        """Return where the line `line` begins in the original file."""
        position = bisect_right(self._lines, line) - 1
        return self._originals[position] + line - self._lines[position]


LineMaps = Mapping[str, LineMap]  # by the names of the files


def in_original_lines[T](value: T, maps: LineMaps) -> T:
    """Return `value`, rows and collections of rows, with the lines of the original files.

    A row that occurs several times stays one object, as pages refer to findings by their identity.
    """
    renumbered: T = _Renumberer(maps).renumbered(value) if maps else value
    return renumbered


def with_moved_lines[T](value: T, moves: Mapping[str, tuple[str, int]]) -> T:
    """Return rows and tuples of rows, with the lines of some files cited from other files, so many lines further down."""
    if not isinstance(value, tuple):
        return value
    row: Any = tuple.__new__(type(value), (with_moved_lines(member, moves) for member in value))
    if isinstance(getattr(row, "line", None), int) and getattr(row, "file", None) in moves:
        file, offset = moves[row.file]
        row = row._replace(file=file, line=row.line + offset)
    return cast("T", row)


class _Renumberer:
    """Replaces the line numbers in nested rows, converting each row only once."""

    def __init__(self, maps: LineMaps) -> None:
        self._maps = maps
        self._rows: dict[int, Any] = {}  # by the id of the unconverted row

    def renumbered(self, value: Any) -> Any:
        if value is None or isinstance(value, (str, int)):
            return value
        if isinstance(value, tuple) or is_dataclass(type(value)):
            if id(value) not in self._rows:
                self._rows[id(value)] = self._renumbered_row(value)
            return self._rows[id(value)]
        if isinstance(value, list):
            return [*map(self.renumbered, value)]
        if isinstance(value, dict):
            return {self.renumbered(key): self.renumbered(item) for key, item in value.items()}
        return value

    def _renumbered_row(self, value: Any) -> Any:
        if is_dataclass(type(value)):
            names = [field.name for field in fields(value) if field.init]
            return replace(value, **{name: self.renumbered(getattr(value, name)) for name in names})
        if not hasattr(value, "_fields"):
            return tuple(map(self.renumbered, value))
        if isinstance(getattr(value, "file", None), tuple):  # a table, with a column in each field
            return value._replace(line=tuple(map(self._original, value.file, value.line, strict=False)))
        row = type(value)(*map(self.renumbered, value))
        if isinstance(getattr(row, "line", None), int) and getattr(row, "file", None) in self._maps:
            return row._replace(line=self._original(row.file, row.line))
        return row

    def _original(self, file: str, line: int) -> int:
        return self._maps[file].original(line) if file in self._maps else line
