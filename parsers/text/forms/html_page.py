"""Extracts the text from saved web pages, such as those of ticket systems."""

import re
from collections.abc import Iterator
lazy from html import escape

from ha_report.common.safe_regex import lazy_compile
from parsers.recognise import xml_format
from parsers.text.forms.model import Form, Lines, NumberedLine, joined
lazy from parsers.text.forms.page_text import shown_lines

_PAGE = lazy_compile(
    r"\s*(?:<!--.*?-->\s*)*<(?:!doctype\s+html|html|head|body|div|p|pre|span|table|br|meta|code|font)\b",
    re.IGNORECASE | re.DOTALL,
)
_XML = lazy_compile(r"<(?:\?xml|[a-z][\w:-]{0,40}>)")
_CDATA = lazy_compile(r"<!\[CDATA\[(.*?)\]\]>", re.DOTALL)
_TAG = lazy_compile(r"<(?:p|br|div|pre|code)\b[^<>]{0,200}>", re.IGNORECASE)


def _visible_lines(lines: list[NumberedLine], page: str) -> list[NumberedLine]:
    """Return the visible lines of a page, with their original line numbers from `lines`."""
    return [(lines[min(line_number, len(lines)) - 1][0], text) for line_number, text in shown_lines(page)]


def _extract_html_text(lines: Lines) -> Iterator[NumberedLine]:
    raw = list(lines)
    return iter(_visible_lines(raw, joined(raw)))


def _is_xml_page(head: str) -> bool:
    """Return whether a text is XML of an unknown format; a lone "<snip>" without a closing tag is not."""
    start = head.lstrip("\ufeff \t\r\n")
    return _XML.match(start) is not None and "</" in start and xml_format(start) is None


def _extract_xml_text(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the text in an XML document of a ticket system; the description in it may be a page itself."""
    raw = list(lines)
    texts = _visible_lines(raw, _CDATA.sub(lambda match: escape(match[1]), joined(raw)))
    if any(_TAG.search(text) for _, text in texts):
        return _extract_html_text(texts)
    return iter(texts)


HTML_PAGE = Form(
    "a saved web page", lambda head: "<" in head[:2000] and _PAGE.match(head) is not None, _extract_html_text
)
XML_PAGE = Form("a saved XML document", _is_xml_page, _extract_xml_text)
