"""Parses the configuration of a CIB once, however many scheduler inputs repeat it."""

from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile
from parsers.text import xml_tree
from parsers.text.xml_tree import XmlDocument, XmlElement

_ROOT_TAG = lazy_compile(rb'<cib(?: [\w-]+="[^"<]*")*>\s*(?=<configuration>)')
_END_TAG = b"</configuration>"


def parse(data: bytes) -> XmlDocument:
    """Return what `xml_tree.parse` does.  CIBs share their equal configurations, so callers must not change them."""
    if span := configuration_span(data):
        begin, end = span
        configuration = _section(data[begin:end], data.count(b"\n", 0, begin))
        rest = xml_tree.parse(data[:begin] + b"\n" * data.count(b"\n", begin, end) + data[end:])
        if configuration and rest.root and rest.error is None:
            return XmlDocument(rest.root.with_first_child(configuration), None)
    return xml_tree.parse(data)


def without_status(data: bytes) -> bytes:
    """Return a CIB up to the end of its configuration, if Pacemaker wrote it; any other text stays whole."""
    span = configuration_span(data)
    return data[: span[1]] + b"</cib>" if span else data


def configuration_span(data: bytes) -> tuple[int, int] | None:
    """Return where the configuration begins and ends in `data`; None unless that is a CIB as Pacemaker writes it."""
    root_tag = _ROOT_TAG.match(data)
    if root_tag is None or b"\r" in data or b"<!" in data:  # a CR may end a line, and a comment may hold tags
        return None
    end = data.find(_END_TAG, root_tag.end())
    return (root_tag.end(), end + len(_END_TAG)) if end >= 0 else None


@lru_cache(maxsize=2)
def _section(text: bytes, lines_before: int) -> XmlElement | None:
    root, error = xml_tree.parse(b"\n" * lines_before + text)
    return None if error else root
