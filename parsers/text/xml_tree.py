"""Parses XML into a tree whose elements know their line, so that a report can point at them.

XML in bundles may be damaged: cut off by a full disk, with bytes that are not UTF-8, or after a line of a shell.
The part before the damage is read, and the error says what stopped the parser.  Documents that declare entities are
refused: Pacemaker writes none, and they can make a small file grow without end or read other files
(https://docs.python.org/3/library/xml.html#xml-security).
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple
from xml.parsers import expat
lazy from xml.etree import ElementTree as ET

from parsers.text.encodings import text_of_xml

UTF_16_MARKS = (b"\xff\xfe", b"\xfe\xff")


@dataclass(slots=True)
class XmlElement:
    """An element, without its text: Pacemaker puts all data into attributes."""

    tag: str
    attrib: dict[str, str]
    line: int  # of its start tag; 1 is the first
    children: list[XmlElement] = field(default_factory=list, repr=False)
    # All elements of the document, in order.  This element and its descendants are those from _begin to _end.
    _document: list[XmlElement] = field(default_factory=list, repr=False, compare=False)
    _begin: int = field(default=0, repr=False, compare=False)
    _end: int | None = field(default=None, repr=False, compare=False)  # None: the document ends within this element

    @property
    def is_cut_off(self) -> bool:
        """Whether the document ends within this element."""
        return self._end is None and bool(self._document)

    def get(self, name: str) -> str | None:
        """Return the attribute `name`, or None."""
        return self.attrib.get(name)

    def find(self, tag: str) -> XmlElement | None:
        """Return the first child `tag`, or None."""
        return next(self.findall(tag), None)

    def findall(self, tag: str) -> Iterator[XmlElement]:
        """Yield the children `tag`."""
        return (child for child in self.children if child.tag == tag)

    def with_first_child(self, child: XmlElement) -> XmlElement:
        """Return a copy of this element that begins with an element of another document."""
        copy = XmlElement(self.tag, self.attrib, self.line, [child, *self.children])
        _, *descendants = self.iter()
        copy._document = [copy, *child.iter(), *descendants]
        copy._end = len(copy._document)
        return copy

    def as_standard(self) -> ET.Element:
        """Return this element and its descendants as elements of the standard library."""
        root = ET.Element(self.tag, self.attrib)
        to_copy = [(self, root)]
        while to_copy:
            element, copy = to_copy.pop()
            to_copy.extend((child, ET.SubElement(copy, child.tag, child.attrib)) for child in element.children)
        return root

    def iter(self, *tags: str) -> Iterator[XmlElement]:
        """Return this element and its descendants in the order of the document; with `tags`, only these."""
        elements = self._document[self._begin : self._end] or [self]
        if tags:
            return (element for element in elements if element.tag in tags)
        return iter(elements)


class XmlDocument(NamedTuple):
    """The part of a document that could be read, and the error that ended it."""

    root: XmlElement | None
    error: str | None


class _EntityDeclared(Exception):
    """The document declares an entity, so that nothing of it is used."""


def parse(data: bytes) -> XmlDocument:
    """Parse a document; if it is damaged, return the part before the damage."""
    skipped = _bytes_before_markup(data)
    markup, lines_before = data[skipped:], data.count(b"\n", 0, skipped)
    document = _parse(markup, lines_before, None)
    if document.error is None or (document.root is not None and _is_utf_8(data)):
        return document
    if (text := text_of_xml(markup)) is not None:  # expat knows few encodings, and editors keep the declaration
        return _parse(text.encode(errors="replace"), lines_before, "UTF-8")
    return _parse_damaged(markup, lines_before, document)


def _bytes_before_markup(data: bytes) -> int:
    """Return how many bytes appear before the first tag: an empty line, or output of a shell."""
    return 0 if data.startswith(UTF_16_MARKS) else max(data.find(b"<"), 0)


def _is_utf_8(data: bytes) -> bool:
    try:
        data.decode()
    except UnicodeDecodeError:
        return False
    return True


def _parse_damaged(data: bytes, lines_before: int, first: XmlDocument) -> XmlDocument:
    """Parse again with U+FFFD for every byte that is not UTF-8; return the `first` result if that gives nothing."""
    repaired = _parse(data.decode(errors="replace").encode(), lines_before, "UTF-8")
    if repaired.root is None:
        return first
    return XmlDocument(repaired.root, repaired.error or "bytes that are not UTF-8 were replaced")


def _parse(data: bytes, lines_before: int, encoding: str | None) -> XmlDocument:
    parser = expat.ParserCreate(encoding)
    open_elements: list[XmlElement] = []
    elements: list[XmlElement] = []

    def start(tag: str, attrib: dict[str, str]) -> None:
        element = XmlElement(tag, attrib, parser.CurrentLineNumber + lines_before, [], elements, len(elements))
        if open_elements:
            open_elements[-1].children.append(element)
        open_elements.append(element)
        elements.append(element)

    def end(_tag: str) -> None:
        open_elements.pop()._end = len(elements)  # noqa: SLF001 - defined in this module

    parser.StartElementHandler = start
    parser.EndElementHandler = end
    parser.EntityDeclHandler = _refuse_entity
    try:
        parser.Parse(data, True)
    except _EntityDeclared:
        return XmlDocument(None, "the document declares entities, which are not read")
    except (expat.ExpatError, ValueError, LookupError) as problem:
        return XmlDocument(
            elements[0] if elements else None, _error_text(problem, data, parser.ErrorByteIndex, lines_before)
        )
    return XmlDocument(elements[0] if elements else None, None)


def _refuse_entity(*_declaration: object) -> None:
    raise _EntityDeclared


def _error_text(problem: Exception, data: bytes, offset: int, lines_before: int) -> str:
    if not isinstance(problem, expat.ExpatError):
        return str(problem)
    is_at_mask = data.startswith(b"***", offset)
    reason = "masking has damaged its XML" if is_at_mask else expat.ErrorString(problem.code)
    return f"line {problem.lineno + lines_before}: {reason}"
