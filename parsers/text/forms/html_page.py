"""Takes the text out of saved web pages, such as those of ticket systems."""

import re
from collections.abc import Iterator
from html import escape
from html.parser import HTMLParser

from ha_report.files.safe_regex import when_used
from parsers.recognise import xml_format
from parsers.text.forms.form import Form, Lines, NumberedLine

_PAGE = when_used(
    r"\s*(?:<!--.*?-->\s*)*<(?:!doctype\s+html|html|head|body|div|p|pre|span|table|br|meta|code|font)\b",
    re.IGNORECASE | re.DOTALL,
)
_XML = when_used(r"<(?:\?xml|[a-z][\w:-]{0,40}>)")
_CDATA = when_used(r"<!\[CDATA\[(.*?)\]\]>", re.DOTALL)
_TAG = when_used(r"<(?:p|br|div|pre|code)\b[^<>]{0,200}>", re.IGNORECASE)
_BLOCKS = {
    "address", "article", "blockquote", "body", "br", "dd", "div", "dl", "dt", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "li", "ol", "p",
    "pre", "row", "section", "table", "textarea", "tr", "ul",
}  # fmt: skip
_HIDDEN = {"head", "script", "style", "template", "title"}
_KEEPS_SPACE = {"pre", "textarea"}
_FLOWING = {"p", "li", "td", "th"}  # in these, programs break lines where they like


class _TextCollector(HTMLParser):
    """Collects the lines of text that a page shows."""

    def __init__(self) -> None:
        super().__init__(convert_charrefs=True)
        self.lines: list[NumberedLine] = []
        self._open: list[str] = []  # of the elements that matter here
        self._text = ""
        self._place = 1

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

    def _add(self, text: str, place: int) -> None:
        if not self._text:
            self._place = place
        self._text += text

    def end_line(self, *, only_text: bool) -> None:
        """End the present line; an empty one is kept unless `only_text`."""
        if self._text.strip() or not only_text:
            self.lines.append((self._place, self._text.rstrip("\r")))
        self._text = ""


def shown_lines(page: str) -> list[NumberedLine]:
    """Return the lines that a page shows, each with the line of the page on which it begins."""
    collector = _TextCollector()
    collector.feed(page)
    collector.close()
    collector.end_line(only_text=True)
    return collector.lines


def _texts_of(lines: Lines) -> Iterator[NumberedLine]:
    raw = list(lines)
    return ((raw[min(place, len(raw)) - 1][0], text) for place, text in shown_lines("\n".join(text for _, text in raw)))


def _is_xml_page(head: str) -> bool:
    """Return whether a text is XML that has no reader; people write "<snip>", but do not end it."""
    start = head.lstrip("\ufeff \t\r\n")
    return _XML.match(start) is not None and "</" in start and xml_format(start) is None


def _texts_of_xml(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the text in an XML document of a ticket system; the description in it may be a page itself."""
    raw = list(lines)
    whole = _CDATA.sub(lambda found: escape(found[1]), "\n".join(text for _, text in raw))
    texts = shown_lines(whole)
    if any(_TAG.search(text) for _, text in texts):
        places = [place for place, _ in texts]
        texts = [
            (places[min(place, len(places)) - 1], text)
            for place, text in shown_lines("\n".join(text for _, text in texts))
        ]
    return ((raw[min(place, len(raw)) - 1][0], text) for place, text in texts)


HTML_PAGE = Form("a saved web page", lambda head: "<" in head[:2000] and _PAGE.match(head) is not None, _texts_of)
XML_PAGE = Form("a saved XML document", _is_xml_page, _texts_of_xml)
