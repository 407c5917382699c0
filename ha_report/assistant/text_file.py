"""The masked text of one file, in pages of whole lines, so that any line is found without reading all before it."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from ha_report.incident.lines.line_map import LineMap

PAGE_BYTES = 1 << 16  # bytes, and the rest of the last line
LONGEST_LINE = 1 << 20  # bytes that are kept of a line


class TextPage(NamedTuple):
    """Some lines of a file."""

    path: Path
    begin: int  # bytes before it
    size: int
    first: int  # the number of its first line
    length: int  # in lines

    def text(self) -> bytes:
        """Return its lines, with a newline between them."""
        with self.path.open("rb") as file:
            file.seek(self.begin)
            return file.read(self.size).replace(b"\r\n", b"\n").removesuffix(b"\n")

    @property
    def numbers(self) -> range:
        """The numbers of its lines."""
        return range(self.first, self.first + self.length)


@dataclass(eq=False)
class TextFile:
    """A file as an assistant sees it.  Its name and text are masked."""

    name: str
    node: str | None = None
    format: str | None = None
    pages: Sequence[TextPage] = ()
    remarks: list[str] = field(default_factory=list)  # how its text differs from the file, or why it has none
    line_map: LineMap | None = None  # of a text that was restored from a mail, an export or the like
    link_target: "TextFile | None" = None  # the file to which it is a link
    is_text: bool = True

    @property
    def length(self) -> int:
        """How many lines it has."""
        return self.pages[-1].numbers[-1] if self.pages else 0

    @property
    def size(self) -> int:
        """How many bytes it has."""
        return self.pages[-1].begin + self.pages[-1].size if self.pages else 0

    def line(self, number: int) -> str:
        """Return a line, by its number from 1 to `length`."""
        page = self.pages[bisect_right(self.pages, number, key=lambda page: page.first) - 1]
        return _lines_of(page)[number - page.first]

    def original_line_number(self, number: int) -> int:
        """Return the number that a line has in the original file, as in a report."""
        return self.line_map.original(number) if self.line_map else number

    def numbers(self, first: int, last: int) -> Sequence[int]:
        """Return the numbers of the lines whose original numbers range from `first` to `last`."""
        if self.line_map is None:
            return range(first, min(last, self.length) + 1)
        return [number for number in range(1, self.length + 1) if first <= self.original_line_number(number) <= last]


@lru_cache(maxsize=32)
def _lines_of(page: TextPage) -> list[str]:
    return page.text().decode("utf-8", "replace").split("\n")


def pages_of(path: Path) -> Iterator[TextPage]:
    """Yield the pages of a plain file; the part of a line beyond LONGEST_LINE is skipped."""
    first, begin = 1, 0
    with path.open("rb") as file:
        while text := file.read(PAGE_BYTES):
            rest = b"\n" if text.endswith(b"\n") else file.readline(LONGEST_LINE)
            text += b"" if text.endswith(b"\n") else rest
            length = text.count(b"\n") + (not text.endswith(b"\n"))
            yield TextPage(path, begin, len(text), first, length)
            while rest and not rest.endswith(b"\n"):
                rest = file.readline(LONGEST_LINE)
            first, begin = first + length, file.tell()


def has_cut_lines(pages: Sequence[TextPage]) -> bool:
    """Return whether the pages lack the end of a very long line."""
    return bool(pages) and sum(page.size for page in pages) < pages[0].path.stat().st_size
