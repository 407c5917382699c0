"""Collects the text that a web page shows."""

import re
from html.parser import HTMLParser

from parsers.text.forms.model import NumberedLine

_BLOCKS = {
    "address", "article", "blockquote", "body", "br", "dd", "div", "dl", "dt", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "li", "ol", "p",
    "pre", "row", "section", "table", "textarea", "tr", "ul",
}  # fmt: skip
_HIDDEN = {"head", "script", "style", "template", "title"}
_KEEPS_SPACE = {"pre", "textarea"}
_FLOWING = {"p", "li", "td", "th"}  # line breaks inside these elements are just white space


class _TextCollector(HTMLParser):
    """Collects the lines of text that a page shows."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.lines: list[NumberedLine] = []
        self._open: list[str] = []  # of the elements that matter here
        self._text = ""
        self._line_number = 1

    def handle_starttag(self, name: str, attrs: list[tuple[str, str | None]]) -> None:  # noqa: ARG002 - as HTMLParser calls it
        tag = name.rpartition(":")[2]  # office programs have their own: <w:p>, <text:p>
        if tag in _BLOCKS:
            self.end_line(only_text=tag != "br")
        elif tag in ("td", "th") and self._text:
            self._text += "\t"
        if tag in _HIDDEN | _KEEPS_SPACE | _FLOWING:
            self._open.append(tag)

    def handle_endtag(self, name: str) -> None:
        tag = name.rpartition(":")[2]
        if tag in _BLOCKS:
            self.end_line(only_text=True)
        if tag in self._open:
            del self._open[len(self._open) - 1 - self._open[::-1].index(tag) :]

    def handle_data(self, data: str) -> None:
        if _HIDDEN.intersection(self._open):
            return
        inner = self._open[-1] if self._open else ""
        if inner in _FLOWING:
            self._add(re.sub(r"[ \t\r\n]+", " ", data), self.getpos()[0])
            return
        for index, part in enumerate(data.split("\n")):
            if index:
                self.end_line(only_text=inner not in _KEEPS_SPACE)
            self._add(part, self.getpos()[0] + index)

    def _add(self, text: str, line_number: int) -> None:
        if not self._text:
            self._line_number = line_number
        self._text += text

    def end_line(self, *, only_text: bool) -> None:
        """End the current line; an empty one is kept unless `only_text`."""
        if self._text.strip() or not only_text:
            self.lines.append((self._line_number, self._text.rstrip("\r")))
        self._text = ""


def shown_lines(page: str) -> list[NumberedLine]:
    """Return the lines that a page shows, each with the line of the page on which it begins."""
    collector = _TextCollector()
    collector.feed(page)
    collector.close()
    collector.end_line(only_text=True)
    return collector.lines
