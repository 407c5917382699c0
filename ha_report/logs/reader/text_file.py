"""The text of one file, in pages of whole lines, so that any line is found without reading all before it."""

import weakref
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise
from operator import attrgetter
from pathlib import Path
from tempfile import SpooledTemporaryFile
from typing import IO, NamedTuple

from ha_report.cluster.line_map import LineMap
from ha_report.cluster.quotes import LineOffsets
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed

PAGE_BYTES = 1 << 16  # bytes, and the rest of the last line
LONGEST_LINE = 1 << 20  # bytes that are kept of a line
CUT_MARK = b" [ha-report has cut this line here]"
_MAX_IN_MEMORY = 2 << 20  # bytes of an unpacked log; a larger one goes to a temporary file
_EDGE_BYTES = 1 << 11
_FIRST_LINE = attrgetter("first")
ReadBytes = Callable[[int, int], bytes]  # from an offset, so many


class TextPage(NamedTuple):
    """Some lines of a file."""

    read: ReadBytes
    begin: int  # bytes before it
    size: int
    first: int  # the number of its first line
    length: int  # in lines
    is_cut: bool = False  # its last line is longer than what is kept

    def text(self) -> bytes:
        """Return its lines, with a newline between them."""
        text = self.read(self.begin, self.size)
        if b"\r" in text:  # many times as fast as a search for two bytes
            text = text.replace(b"\r\n", b"\n")
        return text + CUT_MARK if self.is_cut else text.removesuffix(b"\n")

    @property
    def numbers(self) -> range:
        """The numbers of its lines."""
        return range(self.first, self.first + self.length)


@dataclass(eq=False, repr=False)
class TextFile:
    """An input, or its masked copy.  The pages may cover only parts of it."""

    name: str
    node: str | None = None
    format: str | None = None
    pages: Sequence[TextPage] = ()
    remarks: list[str] = field(default_factory=list)  # how its text differs from the file, or why it has none
    line_map: LineMap | None = None  # of a text that was restored from a mail, an export or the like
    link_target: TextFile | None = None  # the file to which it is a link
    is_text: bool = True
    offsets: LineOffsets = field(default_factory=LineOffsets)  # of its events
    # Most lines that are asked for are on the page that was decoded last.
    _last_page: TextPage | None = field(default=None, init=False, repr=False)

    @property
    def length(self) -> int:
        """How many lines it has."""
        return self.pages[-1].numbers[-1] if self.pages else 0

    @property
    def size(self) -> int:
        """How many bytes it has."""
        return self.pages[-1].begin + self.pages[-1].size if self.pages else 0

    def line(self, number: int) -> str:
        """Return a line, by its number from 1 to `length`; it is empty if no page has it."""
        page = self._last_page
        if page and 0 <= number - page.first < page.length:
            return _lines_of(page)[number - page.first]
        page = self._page_at(number)
        index = number - page.first
        if 0 < index < page.length - 1:
            self._last_page = page
            return _lines_of(page)[index]
        return _line_at_edge(page, index) if number in page.numbers else ""

    def line_of_event(self, number: int) -> str:
        """Like `line`, but without reading a whole page if the scanner has noted where the line begins."""
        if self._last_page and number in self._last_page.numbers:
            return self.line(number)
        begin, lines_before = self.offsets.before(number)
        if self.offsets.checkpoints and lines_before == number - 1:
            line, newline, _ = self._page_at(number).read(begin, _EDGE_BYTES).partition(b"\n")
            if newline:
                return line.removesuffix(b"\r").decode("utf-8", "replace")
        return self.line(number)

    def cut(self, numbers: range, size: int) -> list[range]:
        """Cut a range into parts of about `size` lines.  Long ones consist of whole pages, whose ends are quick to read."""
        begins = set()
        for number in numbers[size::size]:
            page = self._page_at(number)
            begins.add(page.first if page.length < size and number in page.numbers else number)
        return [range(begin, end) for begin, end in pairwise(sorted({numbers.start, *begins, numbers.stop}))]

    def lines(self, numbers: range) -> list[str]:
        """Return consecutive lines."""
        lines: list[str] = []
        while (number := numbers.start + len(lines)) < numbers.stop:
            page = self._page_at(number)
            if number in page.numbers:
                lines += _lines_of(page)[number - page.first : numbers.stop - page.first]
            else:
                lines.append("")
        return lines

    def _page_at(self, number: int) -> TextPage:
        return self.pages[bisect_right(self.pages, number, key=_FIRST_LINE) - 1]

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
    lines = page.text().decode("utf-8", "replace").split("\n")
    return lines + [""] * (page.length - len(lines))  # a live log may have been rotated meanwhile


@lru_cache(maxsize=256)
def _line_at_edge(page: TextPage, index: int) -> str:
    """Return the first or the last line of a page, if possible without reading the rest."""
    if _EDGE_BYTES < page.size <= LONGEST_LINE:
        begin, position = (page.begin + page.size - _EDGE_BYTES, -1) if index else (page.begin, 0)
        lines = page._replace(begin=begin, size=_EDGE_BYTES).text().split(b"\n")
        if len(lines) > 1:
            return lines[position].decode("utf-8", "replace")
    return _lines_of(page)[index]


def bytes_of_file(path: Path) -> ReadBytes:
    """Return a function that reads from a plain file; it reads nothing once the file is gone."""

    def read(begin: int, size: int) -> bytes:
        with suppress(OSError), path.open("rb", buffering=0) as file:
            file.seek(begin)
            return file.read(size)
        return b""

    return read


def pages_of(path: Path, begin: int = 0, first: int = 1) -> Iterator[TextPage]:
    """Yield the pages of a plain file from the line `first`, which is at the byte `begin`."""
    with path.open("rb") as file:
        yield from _pages_in(file, bytes_of_file(path), begin, first)


def page_in_memory(first: int, text: bytearray) -> TextPage:
    """Return a page of whole lines."""
    length = text.count(b"\n") + (not text.endswith(b"\n"))
    return TextPage(lambda begin, size: bytes(text[begin : begin + size]), 0, len(text), first, length)


def unpacked_pages(path: Path) -> list[TextPage]:
    """Return the pages of a compressed file.  It is unpacked once, into a nameless file that lasts as long as they do."""
    plain = SpooledTemporaryFile(_MAX_IN_MEMORY)  # noqa: SIM115 - closed with its last page

    def read(begin: int, size: int) -> bytes:
        plain.seek(begin)
        return plain.read(size)

    weakref.finalize(read, plain.close)
    for block in _unpacked_blocks(path):
        plain.write(block)
    return list(_pages_in(plain, read, 0, 1))


def _unpacked_blocks(path: Path) -> Iterator[bytes]:
    with suppress(*DECOMPRESSION_ERRORS), open_decompressed(path) as packed:  # the scanner has reported any damage
        while block := packed.read1(LONGEST_LINE):
            yield block


def _pages_in(file: IO[bytes], read: ReadBytes, begin: int, first: int) -> Iterator[TextPage]:
    """Yield the pages of an open file; the part of a line beyond LONGEST_LINE is skipped."""
    file.seek(begin)
    while text := file.read(PAGE_BYTES):
        rest = b"\n" if text.endswith(b"\n") else file.readline(LONGEST_LINE)
        if not text.endswith(b"\n"):
            text += rest
        length = text.count(b"\n") + (not text.endswith(b"\n"))
        is_cut = False
        while rest and not rest.endswith(b"\n"):
            rest = file.readline(LONGEST_LINE)
            is_cut = is_cut or bool(rest.rstrip(b"\r\n"))
        yield TextPage(read, begin, len(text), first, length, is_cut)
        first, begin = first + length, file.tell()
